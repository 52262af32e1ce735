package walkthrough

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

func TestAStepHasTheMarksOfItsVisibleText(t *testing.T) {
	l := lessonWith(t, "[n1 **leads**](raft:node/1) [now](https://example.org).\n\n```raft\nsettle\n```\n\n[a](raft:entry/4)[b](raft:stage/send)\n")
	s := &l.Steps[0]
	if got, want := fmt.Sprint(s.Marks(false), s.Marks(true)), "[raft:node/1] [raft:entry/4 raft:stage/send]"; got != want {
		t.Errorf("the marks are %s, want %s", got, want)
	}
	if got := l.HandoutIn(say.Printer{}, []int{-1}, func(int) string { return "a.svg" }); !strings.Contains(got, "\nn1 **leads** now.\n") {
		t.Errorf("the handout does not have only the words:\n%s", got)
	}
}

func TestAWrongMarkIsAnError(t *testing.T) {
	for text, want := range map[string]string{
		"[a](raft:nodes/1)": "is not a mark", "[a](raft:node/x)": "is not a mark", "[a](raft:field)": "is not a mark",
		"```question\nWho?\n- [n1](raft:node/1) :: true\n- n2 :: false\n```\n```raft\nsettle\n```": "cannot have a mark",
	} {
		if _, err := Parse("a.md", frontMatter+"## A\n\n"+text+"\n"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("for %q, the error is %v, want %q", text, err, want)
		}
	}
}
