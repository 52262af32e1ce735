package whycause_test

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// The limits of an answer.
const maxCauses, maxLines = 3, 12

func TestCausesAreComparedByKindAndNode(t *testing.T) {
	down := func(id view.NodeID, text string) whycause.Cause {
		return whycause.Of(whycause.Down, id, say.New("%s", text))
	}
	apart := func(a, b view.NodeID, text string) whycause.Cause {
		return whycause.Between(whycause.Partition, a, b, say.New("%s", text))
	}
	both := whycause.Group(say.New("%s", "both"), down(1, "a"), down(2, "b"))
	for name, c := range map[string]struct {
		causes []whycause.Cause
		want   string
	}{
		"one fault in other words":      {[]whycause.Cause{down(1, "a"), down(1, "b")}, "a"},
		"two faults in the same words":  {[]whycause.Cause{down(1, "a"), down(2, "a")}, "a; a"},
		"another kind on the same node": {[]whycause.Cause{down(1, "a"), whycause.Of(whycause.Stall, 1, say.New("%s", "b"))}, "a; b"},
		"a partition from both sides":   {[]whycause.Cause{apart(1, 2, "a"), apart(2, 1, "b")}, "a"},
		"a part after its group":        {[]whycause.Cause{both, down(2, "c")}, "both"},
		"a group after a part":          {[]whycause.Cause{down(1, "c"), both}, "c; b"},
		"causes without a fault":        {[]whycause.Cause{{Text: say.New("%s", "a")}, {}, {Text: say.New("%s", "b")}}, "a; b"},
	} {
		a := whycause.Answer{First: []*say.Text{say.New("%s", "first")}}
		if a.Because(c.causes...); a.String() != "first\nbecause   "+strings.ReplaceAll(c.want, "; ", "\n          ")+"\n" {
			t.Errorf("%s: the answer is %q, want the causes %q", name, a.String(), c.want)
		}
	}
}

func TestRows(t *testing.T) {
	text := func(s string) []*say.Text { return []*say.Text{say.New("%s", s)} }
	for name, c := range map[string]struct {
		answer whycause.Answer
		causes int
		want   string
	}{
		"a ground":             {whycause.Answer{First: text("f"), Ground: text("g")[0]}, 0, "f\nbecause   g\n"},
		"a ground and a cause": {whycause.Answer{First: text("f"), Ground: text("g")[0]}, 1, "f\nbecause   g\n          but cause 0\n"},
		"the future": {whycause.Answer{First: text("f"), Next: text("n"), Try: []string{"heal", "run 1"}, Then: text("t")}, 0,
			"f\nnext      n\ntry       heal, run 1\nthen      t\n"},
	} {
		for i := range c.causes {
			c.answer.Because(whycause.Cause{Text: text(fmt.Sprint("cause ", i))[0]})
		}
		if got := c.answer.String(); got != c.want {
			t.Errorf("%s: the answer is %q, want %q", name, got, c.want)
		}
	}
}

func TestOnlyTheWholeAnswerExceedsTwelveLines(t *testing.T) {
	var manyLines say.Lines
	manyCauses := whycause.Answer{First: []*say.Text{say.New("%s", "first")}, Try: []string{"heal"}}
	for i := range 100 {
		manyLines.Linef("%s", fmt.Sprint("line ", i))
		manyCauses.Because(whycause.Cause{Text: say.New("%s", fmt.Sprint("line ", i))})
	}
	for want, a := range map[int]whycause.Answer{maxCauses + 2: manyCauses, maxLines: {Plain: &manyLines, Try: []string{"heal"}}} {
		short, whole := a.String(), say.English(a.Whole())
		if strings.Count(short, "\n") != want || !strings.HasSuffix(short, "\ntry       heal\n") || !strings.Contains(whole, "99") {
			t.Errorf("the short answer is\n%s\nand the whole one is\n%s", short, whole)
		}
	}
}

func TestTheWholeAnswerExistsOnlyIfItSaysMore(t *testing.T) {
	first, ground := []*say.Text{say.New("%s", "f")}, say.New("%s", "g")
	var facts say.Lines
	facts.Linef("%s", "fact")
	for name, c := range map[string]struct {
		answer   whycause.Answer
		hasCause bool
		want     string
	}{
		"no facts":             {whycause.Answer{First: first, Ground: ground}, true, ""},
		"facts":                {whycause.Answer{First: first, Ground: ground, Facts: facts}, false, "f\nbecause   g\n\nfact\n"},
		"it is whole":          {whycause.Answer{First: first, Facts: facts, IsWhole: true}, false, ""},
		"facts with a ground":  {whycause.Answer{First: first, Ground: ground, Facts: facts, FactsHaveGround: true}, false, "f\n\nfact\n"},
		"the same and a cause": {whycause.Answer{First: first, Ground: ground, Facts: facts, FactsHaveGround: true}, true, "f\nbecause   g\n          but c\n\nfact\n"},
	} {
		if c.hasCause {
			c.answer.Because(whycause.Cause{Text: say.New("%s", "c")})
		}
		if got := say.English(c.answer.Whole()); got != c.want || !strings.Contains(c.answer.String(), "because") && c.answer.Ground != nil {
			t.Errorf("%s: the short answer is %q, and the whole one is %q, want %q", name, c.answer.String(), got, c.want)
		}
	}
}

func TestAShortAnswerCutsItsCausesAndThenItsFirstRow(t *testing.T) {
	long := strings.Repeat("c", 55) // each cause needs a line
	for _, c := range []struct {
		firstLines, causes, nextLines int
		want                          string
	}{
		{9, 3, 0, "9 first lines, 3 causes, 0 cuts"},
		{10, 3, 0, "10 first lines, 2 causes, 0 cuts"},
		{12, 0, 0, "12 first lines, 0 causes, 0 cuts"},
		{13, 3, 0, "10 first lines, 1 causes, 1 cuts"},
		{5, 1, 12, "1 first lines, 1 causes, 1 cuts"},
	} {
		var first say.Lines
		for range c.firstLines {
			first.Linef("%s", "first")
		}
		a := whycause.Answer{Plain: &first}
		for range c.causes {
			a.Because(whycause.Cause{Text: say.New("%s", long)})
		}
		for range c.nextLines {
			a.Next = append(a.Next, say.New("%s", strings.ToUpper(long)))
		}
		text := a.String()
		if got := fmt.Sprintf("%d first lines, %d causes, %d cuts", strings.Count(text, "first"), strings.Count(text, long), strings.Count(text, "…")); got != c.want {
			t.Errorf("%+v: got %s:\n%s", c, got, text)
		}
	}
}

func TestARowWrapsAfterColumn72(t *testing.T) {
	word := strings.Repeat("w", 60)
	for last, want := range map[string]string{"a": " a\n", "ab": "\n          ab\n"} {
		a := whycause.Answer{First: []*say.Text{say.New("%s", "f"), say.New("%s", "g")}, Try: []string{word + " " + last}}
		if got := a.String(); got != "f; g\ntry       "+word+want {
			t.Errorf("the answer is %q", got)
		}
	}
}

func TestTheCauseThatDecidesComesFirst(t *testing.T) {
	of := func(kind whycause.Kind, text string) whycause.Cause { return whycause.Of(kind, 1, say.New("%s", text)) }
	down, cut, effect := of(whycause.Down, "down"), of(whycause.Link, "cut"), of(whycause.Quorum, "effect")
	root, aside := whycause.Ranked(whycause.Root, of(whycause.Alone, "root"))[0], whycause.Ranked(whycause.Aside, cut)[0]
	type causes = []whycause.Cause
	for name, c := range map[string]struct {
		causes, repaired causes
		ground           *say.Text
		want             string
	}{
		"a fault and its effect":  {causes{effect, down}, nil, nil, "because down effect"},
		"four causes":             {causes{effect, down, cut, root}, nil, nil, "because root down cut also effect"},
		"a ground":                {causes{effect, down, cut}, nil, say.New("%s", "g"), "because g but down cut also effect"},
		"an aside":                {causes{aside, down}, nil, nil, "because down also cut"},
		"a repaired aside":        {causes{down, aside, root}, causes{cut}, nil, "because root cut down"},
		"a repair of a new fault": {causes{effect}, causes{cut, down}, nil, "because cut effect"},
	} {
		a := whycause.Answer{Ground: c.ground, IsWhole: true}
		a.Because(c.causes...)
		a.Repairs(c.repaired)
		if got := strings.Join(strings.Fields(a.String()), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
