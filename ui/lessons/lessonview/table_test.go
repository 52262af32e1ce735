package lessonview

import (
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

func TestATableFitsItsPlace(t *testing.T) {
	l, err := walkthrough.Parse("a.md", "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 5\n+++\n## A\n"+
		"| nodes | 多数 | survives |\n|---|--:|---|\n| three | 2 | the failure of one node |\n| four | | one too |\n")
	if err != nil {
		t.Fatal(err)
	}
	for columns, want := range map[int]string{
		80: `
nodes  多数  survives
─────  ────  ───────────────────────
three     2  the failure of one node
four         one too`,
		30: `
nodes  多数  survives
─────  ────  ─────────────
three     2  the failure
             of one node
four         one too`,
		22: `
• nodes: three
  多数: 2
  survives: the
  failure of one
  node
• nodes: four
  多数:
  survives: one
  too`,
	} {
		got := ""
		for _, r := range text(lang.English, &frame.Lesson{Step: &l.Steps[0]}, columns, false).rows {
			got += "\n"
			for _, p := range r.pieces {
				got += p.Text
			}
			got = strings.TrimRight(got, " ")
		}
		if got != want {
			t.Errorf("in %d columns, the table is%s\nwant%s", columns, got, want)
		}
	}
}
