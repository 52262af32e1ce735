package subject

import (
	"testing"

	"raftviz/cluster/view"
	"raftviz/walkthrough"
)

func TestTheFrameGoesToTheNodeOfALessonsText(t *testing.T) {
	t.Parallel()
	s, _ := after(t, elected+"put x 1; ready 1") // n1 has acted
	text := func(words string, marks ...walkthrough.Mark) []walkthrough.Block {
		spans := []walkthrough.Span{{Text: words}}
		for _, m := range marks {
			spans = append(spans, walkthrough.Span{Mark: m})
		}
		return []walkthrough.Block{{Spans: spans}}
	}
	n3, entry := walkthrough.Mark{Kind: "node", Number: 3}, walkthrough.Mark{Kind: "entry", Number: 2}
	asks := &walkthrough.Question{Text: text("n3?")[0].Spans, Explanation: text("n2")}
	for name, c := range map[string]struct {
		step  walkthrough.Step
		ran   bool
		words string
		want  view.NodeID
	}{
		"no name":                {walkthrough.Step{Before: text("an2 n23")}, false, "", 1},
		"the first that exists":  {walkthrough.Step{Before: text("n7, n3 and n2")}, false, "", 3},
		"the one that has acted": {walkthrough.Step{Before: text("n3 and n1")}, false, "", 1},
		"a mark":                 {walkthrough.Step{Before: text("n1", n3)}, false, "", 3},
		"another kind of mark":   {walkthrough.Step{Before: text("n3", n3, entry)}, false, "", 1},
		"a pin":                  {walkthrough.Step{Before: text("n3")}, false, "pinned", 2},
		"the view of a Ready":    {walkthrough.Step{Before: text("n3")}, false, "ready", 1},
		"the view of the files":  {walkthrough.Step{Before: text("n3")}, false, "disk", 1},
		"the view of the inside": {walkthrough.Step{Before: text("n3")}, false, "inside", 1},
		"before the result":      {walkthrough.Step{Before: text("n3"), After: text("n2")}, false, "", 3},
		"the result":             {walkthrough.Step{Before: text("n3"), After: text("n2")}, true, "", 2},
		"no text of a result":    {walkthrough.Step{Before: text("n3")}, true, "", 3},
		"an open question":       {walkthrough.Step{Before: text("n2"), Question: asks}, false, "", 3},
		"its explanation":        {walkthrough.Step{After: text("n3"), Question: asks}, true, "", 2},
	} {
		if got := s.with(c.words).ForText(&c.step, c.ran); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
