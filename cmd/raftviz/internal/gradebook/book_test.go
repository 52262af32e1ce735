package gradebook

import (
	"strings"
	"testing"
)

func TestNamesStayTextAndTheBestAttemptCounts(t *testing.T) {
	for name, cell := range map[string]string{
		"张三": "张三", "=1+1": "'=1+1", "＝1": "'＝1", "@a": "'@a", " +1": "' +1", "007": "'007", "True": "'True",
		"a;=1": "a;'=1", `Li, "Al"`: `"Li, ""Al"""`,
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
