package ui

import (
	"testing"

	"raftviz/ui/glossary"
	"raftviz/walkthrough"
)

func TestOnlyANewReaderBeginsWithTheIntroduction(t *testing.T) {
	c := walkthrough.Own("en")
	for finished, want := range map[string]string{"": "five-minutes", "five-minutes": "tour", "tour": "shape"} {
		p, _ := walkthrough.OpenProgress("")
		if finished != "" {
			p.Set(c.Find(finished), walkthrough.Reached{Finished: true})
		}
		if l, begun := currentLesson(c, p); l.Name != want || begun != (finished != "") {
			t.Errorf("after %q, the lesson is %s, begun %t; want %s", finished, l.Name, begun, want)
		}
	}
}

func TestHelpGivesEtcdsNameForAWordOfThePaper(t *testing.T) {
	s := openLesson(t, 120, 40, small)
	words := map[string]string{"nextindex[]": "Progress.Next", "RequestVote RPC": "a candidate asks for a vote"}
	for _, w := range glossary.PaperWords {
		words[w.Name] = w.InEtcd
	}
	for word, want := range words {
		s.press(":help "+word, "enter")
		s.shows("is a name in the Raft paper", want)
		s.press("esc")
	}
}
