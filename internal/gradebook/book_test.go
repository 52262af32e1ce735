package gradebook

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
)

func TestNamesStayTextAndTheBestAttemptCounts(t *testing.T) {
	for name, cell := range map[string]string{
		"张三": "张三", "=1+1": "'=1+1", "＝1": "'＝1", "@a": "'@a", " +1": "' +1", "007": "'007", "True": "'True",
		"a;=1": `"a;'=1"`, `Li, "Al"`: `"Li, ""Al"""`,
	} {
		b := New([]string{"-a", "b", "c"})
		for _, points := range [][]int{{0, 1}, {2, 0}, {0, 1}} {
			b.Add(name, 0, points)
		}
		var got strings.Builder
		want := "\ufeffstudent,'-a,b,c,total\n" + cell + ",2,0,,2\n"
		if err := b.WriteCSV(&got); err != nil || got.String() != want {
			t.Errorf("the table is %q (%v), want %q", &got, err, want)
		}
	}
}

func TestAWorkbookHasMarksAsNumbersAndAllElseAsText(t *testing.T) {
	b, path := New([]string{"-a", "b"}), filepath.Join(t.TempDir(), "marks.xlsx")
	b.SetStudents(MatchClass(nil, []Person{{Name: "=1+1", idCells: []idCell{{"ID", "00123"}, {"Login", "mar23"}}}}, nil))
	b.Add("=1+1", 1, []int{2})
	b.AddDoubt("=1+1", "@a; =b")
	if err := b.WriteXLSX(path); err != nil {
		t.Fatal(err)
	}
	if err := New(nil).WriteXLSX(path); !errors.Is(err, fs.ErrExist) {
		t.Errorf("the error for a second table is %v", err)
	}
	file, err := excelize.OpenFile(path)
	if err != nil {
		t.Fatal(err)
	}
	rows, _ := file.GetRows("Sheet1")
	if got, want := fmt.Sprint(rows), "[[student -a b total doubts ID Login] [=1+1  2 2 @a; =b 00123 mar23]]"; got != want {
		t.Errorf("the rows are %s, want %s", got, want)
	}
	for cell, isText := range map[string]bool{"B1": true, "A2": true, "B2": false, "C2": false, "D2": false, "E2": true, "F2": true, "G2": true} {
		if kind, err := file.GetCellType("Sheet1", cell); err != nil || (kind == excelize.CellTypeSharedString) != isText {
			t.Errorf("%s has the type %v (%v)", cell, kind, err)
		}
	}
}

func TestTheLastColumnHasTheSolutionsThatAStudentHasSeen(t *testing.T) {
	b := NewForTasks([]string{"a", "b"})
	b.Add("Anna", 1, []int{1})
	b.Add("Ben", 0, nil)
	b.SawSolution("Anna", 1, "=week 2")
	b.SawSolution("Anna", 0, "=week 1")
	b.SawSolution("Anna", 1, "=week 2")
	var got strings.Builder
	want := "\ufeffstudent,a,b,total,saw the solution\nAnna,,1,1,\"'=week 1, =week 2\"\nBen,,,0,\n"
	if err := b.WriteCSV(&got); err != nil || got.String() != want {
		t.Errorf("the table is %q (%v), want %q", &got, err, want)
	}
}

func TestTheColumnLateHasTheFirstOfTheBestLateAttempts(t *testing.T) {
	b := New([]string{"a"})
	b.AddLateColumn()
	b.Add("Ben", 0, []int{1})
	b.AddLate("Ben", 0, Late{Work: "a", Points: 1, Of: 1}) // it has cost him nothing
	for _, attempt := range []struct{ day, points int }{{1, 0}, {3, 1}, {2, 1}, {4, 1}, {5, 0}} {
		b.AddLate("Anna", 0, Late{Work: "=a", At: time.Date(2027, 3, attempt.day, 0, 0, 0, 0, time.UTC), Points: attempt.points, Of: 1})
	}
	var got strings.Builder
	want := "\ufeffstudent,a,total,late\nAnna,,0,'=a (1 of 1 points at 2027-03-02 00:00:00)\nBen,1,1,\n"
	if err := b.WriteCSV(&got); err != nil || got.String() != want {
		t.Errorf("the table is %q (%v), want %q", &got, err, want)
	}
}
