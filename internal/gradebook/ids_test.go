package gradebook

import (
	"strings"
	"testing"
)

func TestTheTableEndsWithTheIDsOfTheList(t *testing.T) {
	for list, want := range map[string]string{
		"Student,SIS User ID,ID,Login,Preferred name,alias\nAnna Li,00123,4711,7a@uni.edu,Ann,anni\nBo Wu,1234567890123456,1.2E+15,=bo,,\n": "SIS User ID,ID,Login\n" +
			"Anna Li,0,,00123,4711,7a@uni.edu\nBo Wu,0,,1234567890123456,,'=bo\n",
		"Student,ID,Login\nAnna Li,301 234\u00a0567,mar23\nBo Wu,\"A  1\t2\",\"a;b\"\n": "ID,Login\nAnna Li,0,,301 234\u00a0567,mar23\nBo Wu,0,,\"A  1\t2\",\"a;b\"\n",
		"Student,ID\nAnna Li,\"=\"\"007\"\"\"\nBo Wu,2.0270101E7\n":                     "ID\nAnna Li,0,,007\nBo Wu,0,,20270101\n",
		"Student,ID\nAnna Li,\x1b[31m7001\nBo Wu,@x\n":                                  "ID\nAnna Li,0,,\\x1b[31m7001\nBo Wu,0,,'@x\n",
		"Student,ID\nAnna Li,01e5\nBo Wu,3-4\n":                                         "ID\nAnna Li,0,,01e5\nBo Wu,0,,3-4\n",
		"Anna Li 0012345 ali@uni.edu\nBo Wu 4711000\n":                                  "id,id 2\nAnna Li,0,,0012345,ali@uni.edu\nBo Wu,0,,4711000,\n",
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

func TestANameWithoutItsLettersOutsideASCIICountsIfTheIDAgrees(t *testing.T) {
	people := []Person{{Name: "Chloé Dupont", IDs: []string{"5503"}}, {Name: "Åberg, Søren", IDs: []string{"5504"}}, {Name: "Zoe\u0308 Li", IDs: []string{"5505"}}}
	for file, want := range map[string]string{
		"dupontchlo_5503_880004_task1.raft": "Chloé Dupont",
		"bergsren_LATE_5504_880005_a.raft":  "Åberg, Søren",
		"lizo_5505_880006_a.raft":           "Zoe\u0308 Li",
		"dupontchlo_5504_880004_task1.raft": "",
		"dupontchlo_7777_880004_task1.raft": "",
		"kerneva_5503_880004_task1.raft":    "",
	} {
		class := MatchClass(parseFiles("hw/"+file), people, nil)
		if class.Authors[0] != want || (len(class.Doubts) == 0) != (want != "") {
			t.Errorf("%s counts for %q, with the doubts %v", file, class.Authors[0], class.Doubts)
		}
	}
}
