package walkpane

import (
	"strings"
	"testing"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/debuggee/wire"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

func TestAValueSaysWhetherItIsChangedOldOrUnknown(t *testing.T) {
	all := []linelog.Variable{
		{Name: "index", Value: "5", Before: "4", IsChanged: true}, {Name: "lost"}, {Name: "shared", Value: "{}", IsOld: true}, {Name: "list", Value: "[1, …]"},
	}
	got := list(&frame.Frame{}, all)
	for _, want := range []string{"index = 4 → 5\n", "lost = unknown\n", "shared = {} (old)\n", "(old) marks", "… stands for"} {
		if !strings.Contains(got, want) {
			t.Errorf("the list lacks %q:\n%s", want, got)
		}
	}
	if got := list(&frame.Frame{}, all[:2]); strings.Count(got, "\n") != 1 {
		t.Errorf("the list explains what it does not have:\n%s", got)
	}
}

func TestOnlyAUsedOrChangedVariableTakesSeveralRows(t *testing.T) {
	long := strings.Repeat("word ", 19) + "end"
	all := []linelog.Variable{
		{Name: "used", Value: long, IsUsed: true}, {Name: "a", Value: "1"}, {Name: "b", Value: "2"}, {Name: "other", Value: long}, {Name: "c", Value: "3"},
	}
	g := grid.New(76, 4)
	count, _ := drawCells(&frame.Frame{}, g.Canvas(), all)
	rows := strings.Split(g.Render(grid.Plain()), "\n")
	if count != 4 || !strings.Contains(rows[1], "end") || strings.Index(rows[2], "b 2") != 38 || !strings.Contains(rows[3], "…") {
		t.Errorf("%d variables are drawn:\n%s", count, strings.Join(rows, "\n"))
	}
}

func TestTheListHasTheBytesOfAValue(t *testing.T) {
	v := linelog.Variable{Name: "prop", Value: "(put x=1)", Recorded: "(put x=1)" + wire.BytesBegin + `"\x1f\x7f"` + wire.BytesEnd}
	if got, want := list(&frame.Frame{}, []linelog.Variable{v}), `prop = (put x=1) "\x1f\x7f"`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
