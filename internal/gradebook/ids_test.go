package gradebook

import (
	"strings"
	"testing"
)

func TestTheTableEndsWithTheIDsOfTheList(t *testing.T) {
	for list, want := range map[string]string{
		"Student,SIS User ID,ID,Login,Preferred name,alias\nAnna Li,00123,4711,7a@uni.edu,Ann,anni\nBo Wu,1234567890123456,1.2E+15,=bo,,\n": "SIS User ID,ID,Login\n" +
			"Anna Li,0,,00123\t,4711,7a@uni.edu\nBo Wu,0,,1234567890123456\t,,'=bo\n",
		"Student,ID\nAnna Li,01e5\nBo Wu,3-4\n":        "ID\nAnna Li,0,,01e5\t\nBo Wu,0,,3-4\t\n",
		"Anna Li 0012345 ali@uni.edu\nBo Wu 4711000\n": "id,id 2\nAnna Li,0,,0012345\t,ali@uni.edu\nBo Wu,0,,4711000,\n",
	} {
		read, err := ParseList("list", list, nil)
		if err != nil {
			t.Fatal(err)
		}
		var table strings.Builder
		b := New(nil)
		b.SetStudents(MatchClass(nil, read.People, nil))
		if err := b.WriteCSV(&table); err != nil || table.String() != "\ufeffstudent,total,doubts,"+want {
			t.Errorf("%v: the table is\n%s", err, &table)
		}
	}
}

func TestAnIDKeepsTheZerosOfItsFormat(t *testing.T) {
	var p Person
	r := record{otherForms: map[string]string{"123456": "00123456"}}
	p.addID(r, "ID", "123456")
	if got := p.idCells[0].value; got != "00123456" {
		t.Errorf("the ID is %s", got)
	}
}
