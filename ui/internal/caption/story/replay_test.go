package story_test

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/internal/caption/story"
)

func TestTheCaptionsAfterARestartSayWhereTheEntriesComeFrom(t *testing.T) {
	const (
		withPut = "; settle; campaign 1; settle; put n 7; settle; "
		unsaved = "put m 1; ready 1; settle 2,3; settle 1; deliver ->2; stage 2; stop 2; "
	)
	for script, want := range map[string]string{
		"cluster" + withPut + "stop 2; restart 2":                             "n2 gets 1/1…2/5 again: its store was only in memory, and Config.Applied is 0. It must call ApplyConfChange again",
		"cluster committedsize=1" + withPut + "stop 2; restart 2":             "n2 gets 2/5 again: its store was only in memory, and Config.Applied is 0.|",
		"cluster" + withPut + "crash 2; restart 2; run 1":                     "n2 gets 2/5 again",
		"cluster" + withPut + "stop 2; restart 2 applied=0":                   "n2 gets 1/1…2/5 again, because Config.Applied is 0. It must skip",
		"cluster" + withPut + unsaved + "restart 2 applied=store":             "n2 has read from its disk that the entry 2/6 (m=1) is committed.",
		"cluster committedsize=1" + withPut + unsaved + "restart 2; settle 2": "n2 has read from its disk that the entry 2/6 (m=1) is committed.",
	} {
		s := session.New("")
		for _, line := range labtest.Lines(script + "; settle") {
			if _, err := s.Do(line); err != nil {
				t.Fatal(err)
			}
		}
		var captions string
		for at := range s.Lab().Len() {
			if step := s.Lab().Step(at); step.View.Node(2).Down() {
				captions = ""
			} else if step.Node == 2 && step.NewReady() != nil {
				captions += story.ReadyAt(s.Lab().Step, 0, at).String() + "|"
			}
		}
		if !strings.Contains(captions, want) || strings.Contains(captions, "now knows") {
			t.Errorf("%s: the captions are %s", script, captions)
		}
		s.Close()
	}
}
