package subject

import (
	"strings"
	"testing"

	"raftviz/cluster/explain/readycause"
)

func TestAReasonFollowsTheStoryOfItsStep(t *testing.T) {
	t.Parallel()
	const window = 256
	s, _ := after(t, elected+strings.Repeat("put x 1; ", window-1)+"put last 1")
	if reasons := readycause.At(s.Lab.Kept(), s.At).Reasons(s.At - 1); len(reasons) == 0 {
		t.Fatal("the put has no reason")
	}
	text := s.with("n1").Subject().Caption(voiceOf("put last 1", "narrates story")).Text("")
	if !strings.HasPrefix(text, "<story>") || !strings.Contains(text, "is full") {
		t.Errorf("the caption is %q", text)
	}
}
