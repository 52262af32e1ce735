package subject

import (
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/summary"
)

const elected = "settle; campaign 1; settle; "

// after runs commands on three nodes. It returns the situation at the last step with the frame on n2, and the step before
// the last command.
func after(t *testing.T, commands string) (s Situation, before int) {
	t.Helper()
	lab, err := cluster.NewInMemory(setting.Defaults())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { lab.Close() })
	for _, line := range labtest.Lines(commands) {
		before = lab.View().Step
		c, err := command.Parse(line)
		if err == nil {
			_, err = c.Do(lab)
		}
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	var sum summary.Summary
	sum.Grow(lab, lab.Len())
	return Situation{Steps{Lab: lab, Kept: lab.Kept(), Summary: &sum, At: lab.View().Step}, Choice{Framed: 2}}, before
}

// with returns a situation with some words in effect, such as "pinned plays". A name such as n1 frames that node.
func (s Situation) with(words string) Situation {
	flags := map[string]*bool{
		"pinned": &s.Pinned, "skimmed": &s.Skimmed, "plays": &s.Plays, "passes": &s.Passes, "live": &s.Live, "recorded": &s.Recorded, "lesson": &s.InLesson,
	}
	pages := map[string]frame.Page{"ready": frame.ReadyPage, "disk": frame.DiskPage, "inside": frame.InsidePage}
	for word := range strings.FieldsSeq(words) {
		if word[0] == 'n' {
			s.Framed = view.NodeID(word[1] - '0')
		} else if page, isPage := pages[word]; isPage {
			s.Page = page
		} else {
			*flags[word] = true
		}
	}
	return s
}

func TestTheSubjectIsTheFramedNodeUnlessTheClusterPlays(t *testing.T) {
	t.Parallel()
	s, _ := after(t, elected+"put x 1; stage 1")
	for words, want := range map[string]view.NodeID{"": 2, "plays": 1, "passes": 1, "plays pinned": 2, "plays disk": 2, "plays ready": 1} {
		var f frame.Frame
		s := s.with(words)
		s.Subject().Show(&f)
		if f.Acting != want || f.Ready[0].Node != want || f.Selected != 2 || f.Pinned != s.Pinned || f.Skims != s.Plays {
			t.Errorf("%q: the frame is on %v, and is about %v, want %v; pinned %t, skims %t", words, f.Selected, f.Acting, want, f.Pinned, f.Skims)
		}
		if got := s.IsOfOther(s.Kept.Step(s.At)); got != (want != 1) {
			t.Errorf("%q: IsOfOther is %t for a step of n1", words, got)
		}
	}
}
