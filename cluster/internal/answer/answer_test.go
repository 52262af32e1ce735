package answer

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestCausesAreComparedByKindAndNode(t *testing.T) {
	down := func(id view.NodeID, text string) trouble.Cause {
		return trouble.Of(trouble.Down, id, say.New("%s", text))
	}
	apart := func(a, b view.NodeID, text string) trouble.Cause {
		return trouble.Between(trouble.Partition, a, b, say.New("%s", text))
	}
	both := trouble.Group(say.New("%s", "both"), down(1, "a"), down(2, "b"))
	for name, c := range map[string]struct {
		causes []trouble.Cause
		want   string
	}{
		"one fault in other words":      {[]trouble.Cause{down(1, "a"), down(1, "b")}, "a"},
		"two faults in the same words":  {[]trouble.Cause{down(1, "a"), down(2, "a")}, "a; a"},
		"another kind on the same node": {[]trouble.Cause{down(1, "a"), trouble.Of(trouble.Stall, 1, say.New("%s", "b"))}, "a; b"},
		"a partition from both sides":   {[]trouble.Cause{apart(1, 2, "a"), apart(2, 1, "b")}, "a"},
		"a part after its group":        {[]trouble.Cause{both, down(2, "c")}, "both"},
		"a group after a part":          {[]trouble.Cause{down(1, "c"), both}, "c; b"},
		"causes without a fault":        {[]trouble.Cause{{Text: say.New("%s", "a")}, {}, {Text: say.New("%s", "b")}}, "a; b"},
	} {
		a := Answer{First: []*say.Text{say.New("%s", "first")}}
		if a.Because(c.causes...); a.String() != "first\nbecause   "+c.want+"\n" {
			t.Errorf("%s: the answer is %q, want the causes %q", name, a.String(), c.want)
		}
	}
}

func TestRows(t *testing.T) {
	text := func(s string) []*say.Text { return []*say.Text{say.New("%s", s)} }
	for name, c := range map[string]struct {
		answer Answer
		causes int
		want   string
	}{
		"a ground":             {Answer{First: text("f"), Ground: text("g")[0]}, 0, "f\nbecause   g\n"},
		"a ground and a cause": {Answer{First: text("f"), Ground: text("g")[0]}, 1, "f\nbecause   g; but cause 0\n"},
		"the future": {Answer{First: text("f"), Next: text("n"), Try: []string{"heal", "run 1"}, Then: text("t")}, 0,
			"f\nnext      n\ntry       heal, run 1\nthen      t\n"},
	} {
		for i := range c.causes {
			c.answer.Because(trouble.Cause{Text: text(fmt.Sprint("cause ", i))[0]})
		}
		if got := c.answer.String(); got != c.want {
			t.Errorf("%s: the answer is %q, want %q", name, got, c.want)
		}
	}
}

func TestOnlyTheWholeAnswerExceedsTwelveLines(t *testing.T) {
	var manyLines say.Lines
	manyCauses := Answer{First: []*say.Text{say.New("%s", "first")}, Try: []string{"heal"}}
	for i := range 100 {
		manyLines.Linef("%s", fmt.Sprint("line ", i))
		manyCauses.Because(trouble.Cause{Text: say.New("%s", fmt.Sprint("line ", i))})
	}
	for _, a := range []Answer{manyCauses, {Plain: &manyLines, Try: []string{"heal"}}} {
		short, whole := a.String(), say.English(a.Whole())
		if lines(short) != maxLines || !strings.HasSuffix(short, "…\ntry       heal\n") || !strings.Contains(whole, "99") {
			t.Errorf("the short answer is\n%s\nand the whole one is\n%s", short, whole)
		}
	}
}
