package walkpane

import (
	"strings"
	"testing"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

func TestAValueSaysWhetherItIsChangedOrUnknown(t *testing.T) {
	all := []linelog.Variable{
		{Name: "index", Value: "5", Before: "4", IsChanged: true}, {Name: "lost"}, {Name: "shared", IsUnreadable: true}, {Name: "list", Value: "[1, …]"},
	}
	got := list(&frame.Frame{}, all)
	for _, want := range []string{"index = 4 → 5\n", "lost = unknown\n", "shared = unknown\n", "is unknown while", "… stands for"} {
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
	count := drawCells(&frame.Frame{}, g.Canvas(), all)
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

func TestAListOfRaftHasARowForEachItemAndOpensAsATable(t *testing.T) {
	table := "len 2\n  [0] To:2 Context:(1 bytes)" + wire.BytesBegin + `"\x00"` + wire.BytesEnd + "\n      Entries len 1\n  [1] To:3"
	all := []linelog.Variable{{Name: "a", Value: "1"}, {Name: "ms", Value: "[2, 3]", Table: table, IsUsed: true}, {Name: "other", Value: "[2, 3]", Table: table}}
	g := grid.New(80, 5)
	drawCells(&frame.Frame{}, g.Canvas(), all)
	rows := say.Each(strings.Split(g.Render(grid.Plain()), "\n"), func(row string) string { return strings.TrimRight(row, " ") })
	if got, want := strings.Join(rows, "\n"), "a 1\nms len 2\n  [0] To:2 Context:(1 bytes)\n  [1] To:3\nother [2, 3]"; got != want {
		t.Errorf("the pane has\n%s\nwant\n%s", got, want)
	}
	if got, want := list(&frame.Frame{}, all[1:2]), "ms               len 2\n  [0] To:2 Context:(1 bytes) \"\\x00\"\n      Entries len 1\n  [1] To:3"; got != want {
		t.Errorf("the list has\n%s\nwant\n%s", got, want)
	}
}

func TestAStoreThatCouldNotBeReadIsNotShown(t *testing.T) {
	if m := findMap([]*linelog.Map{{Name: "values", IsOld: true}}, "values"); m != nil {
		t.Errorf("got %+v", m)
	}
}
