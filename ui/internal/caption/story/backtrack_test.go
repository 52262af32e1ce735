package story

import (
	"strings"
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

func TestTheCaptionsSayWhyTheLeaderGoesBack(t *testing.T) {
	s := session.New("")
	defer s.Close()
	for _, line := range []string{
		"cluster", "given logs=1,1,4,4 | 1,1,2,3,3 | 1,1,4,4", "campaign 1", "until any(messages, .reject)", "deliver 2->1 MsgAppResp",
	} {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	step, at := s.Lab().Step, s.At()
	if _, err := s.Do("ready 1"); err != nil {
		t.Fatal(err)
	}
	for _, text := range []*say.Text{Step(&step(at-1).View, step(at)), ReadyAt(step, 0, at+1)} {
		if text == nil || !strings.HasPrefix(text.String(), "n1 goes back to index 3 for n2") {
			t.Errorf("the caption is %v", text)
		}
	}
}
