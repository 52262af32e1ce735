package lessons

import (
	"os"
	"testing"

	"raftviz/cluster/grade"
	"raftviz/ui/screen/screentest"
)

// workInLessons has ways to work in the lesson withTask, whose first step is the task.
var workInLessons = map[string]struct {
	keys   []string
	isLost bool
}{
	"reading":              {[]string{"X"}, false},
	"a question":           {[]string{"X", ":print 1", "enter", "esc"}, false},
	"single steps":         {[]string{"X", ":step 3", "enter"}, false},
	"a command":            {[]string{"X", ":crash 1", "enter"}, true},
	"a command, then back": {[]string{"X", ":crash 1", "enter", ":return", "enter"}, true},
	"a saved command":      {[]string{"X", ":crash 1", "enter", ":save a.raft", "enter"}, false},
	"a command taken back": {[]string{"X", ":crash 1", "enter", ":undo", "enter"}, false},
	"a move":               {[]string{"T"}, true},
	"a move, then on":      {[]string{"T", "X"}, true},
	"a saved move":         {[]string{"T", ":save a.raft", "enter", "X"}, false},
}

func TestEachWayOutOfALessonKeepsWorkOrAsks(t *testing.T) {
	for name, tt := range workInLessons {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			screentest.WriteFiles(t, map[string]string{"ours.md": withTask})
			p := openAtHome(t, 120, 40)
			p.Enter("walk ours.md")
			p.Press(tt.keys...)
			work := p.M
			if work.Work.WouldBeLost(work) != tt.isLost {
				t.Fatalf("LosesWork is %v", work.Work.WouldBeLost(work))
			}
			if !tt.isLost {
				p.Press("q")
				p.Shows("Explore a cluster")
				return
			}
			p.Press("q")
			p.Shows("leave without saving?")
			p.Press("n", ":walk election", "enter")
			p.Shows(" lost")
			p.Press("n")
			p.Paste(testPage + "#v=1&lesson=ready")
			p.Shows("What you will see")
			if p.Press("q"); p.M != work {
				t.Fatal("the link has closed the lesson")
			}
			p.Press(":walk election", "enter", "y", "q")
			p.Shows("Explore a cluster")
		})
	}
}

func TestMovesOfAnEarlierTaskAreSavedWithItsHeader(t *testing.T) {
	s := openLesson(t, 80, 24, withTask)
	s.Press("T", "X", "q", "b")
	file := s.savedFile()
	if got, want := grade.ParseHeader(readFile(t, file)), (grade.Header{Task: walkOf(s.M).Lesson.TaskID(0)}); got != want || s.M.Work.WouldBeLost(s.M) {
		t.Errorf("the header is %+v, want %+v; LosesWork is %v", got, want, s.M.Work.WouldBeLost(s.M))
	}
}

func TestALaterTaskAsksBeforeItDiscardsMoves(t *testing.T) {
	s := openLesson(t, 80, 24, withTask+"\n## Second\n```task\nCrash n3.\nstudent faults=1\nexpect !node(3).up\nsolution:\ncrash 3\n```\n")
	s.Press("T", "X")
	for i := 0; i < 5 && !s.hasOverlay(); i++ {
		s.Press(" ")
	}
	s.Shows("leave the task?", "the branch task is lost")
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
