package lessons

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/walkthrough"
)

func TestInATaskTheAnswerBlamesNoCallThatComesLater(t *testing.T) {
	t.Parallel()
	const putOff = "Nothing found that this task asks for"
	for _, tt := range labtest.Sample([]struct {
		step       int
		loop, want string
	}{
		{1, "append-storage send publish apply-snapshot advance", "calls storage.Append before applySnapshot"},
		{0, "append-storage send publish advance", putOff},
		{0, "append-storage send advance", "lacks publish"},
		{1, "append-storage send publish advance", "lacks applySnapshot"},
		{1, "apply-snapshot append-storage send publish advance save-wal", putOff},
		{2, "apply-snapshot append-storage send publish advance save-wal", "lacks saveSnapshot"},
		{2, "apply-snapshot append-storage send publish advance save-wal save-snapshot", "calls saveWAL before saveSnapshot"},
		{2, "apply-snapshot append-storage send publish advance save-snapshot save-wal", putOff},
		{3, "save-snapshot apply-snapshot append-storage publish save-wal send advance", "calls publish before saveWAL"},
	}, 9) {
		s := openTask(t, walkthrough.OwnLesson("en", "loop"), tt.step)
		s.Do("loop all " + tt.loop)
		s.Press("!")
		if got := s.M.Status.Current().Note; !strings.Contains(got, tt.want) {
			t.Errorf("step %d, %s: got %q, want %q", tt.step, tt.loop, got, tt.want)
		}
	}
}

func TestAnEarlyAdvanceIsNotBlamedForAMissingSnapshot(t *testing.T) {
	s := openTask(t, walkthrough.OwnLesson("en", "loop"), 0)
	s.Do("loop all advance append-storage publish send")
	s.Press("!")
	s.PlayToTheEnd()
	if got := s.M.Status.Current().Note; !strings.Contains(got, "a second time") {
		t.Errorf("the story is %q", got)
	}
}
