package lessons

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// keysOfTasks solves each task of the course. "n2" stands for as many presses of tab as select that node.
var keysOfTasks = map[string]string{
	"tour 5":              "n2 e S",
	"shape 13":            "n2 e S p enter enter S",
	"election 14":         "f p enter down enter down down down enter n1 e n3 e S",
	"election 15":         "n2 e S n3 e S",
	"ready 14":            "n2 c p enter enter S n3 c",
	"replication 12":      "p enter enter r w down x S",
	"save-before-send 13": "n3 f a down enter n1 f x enter e S n3 R n2 e S",
	"crash 14":            "n2 f a down down down down enter S",
	"snapshot 14":         "n3 c p enter enter p enter enter S n1 Z n3 R S ) S",
	"loop 1":              "x down x - down down down x down down down down x",
	"loop 2":              "down down down down down x - - - -",
	"loop 3":              "down down down down down down x down x -",
	"loop 4":              "down down down down -",
	"minority 14":         "f p enter down enter down down down down enter n3 e S",
	"minority 15":         "w x x x n3 e S",
	"figure8 15":          "n1 f x down enter e ) ) ) ) ) ) n1 c n3 e e S",
	"members 15":          "m right right r S m a S",
	"prevote 15":          "m right t S n1 c",
	"reads 12":            "p enter 2 enter ) ) ) ) ) n3 g enter",
	"find-the-bug 13":     "n1 f x down enter p enter enter S n2 f w",
	"rules 2":             "n2 e n3 e S",
	"rules 4":             "n3 f i p enter enter S f h n3 e S",
	"rules 6":             "f h n3 e S",
	"rules 8":             "n1 f x down enter e ) ) ) ) ) ) ) n1 c n3 e e S",
	"clients 9":           "r c S n2 e S",
}

// openTask returns a screen of 80 by 24 cells at the task of a step.
func openTask(t *testing.T, l *walkthrough.Lesson, step int) *screentest.Driver[*screen.Model] {
	progress, _ := walkthrough.OpenProgress("")
	o := Show(Walk{Lesson: l, Progress: progress, linked: &lessonstate.Position{Step: step}})
	o.Language = lang.Of(l.Language)
	return screentest.Open(t, 80, 24, withTools(o).Probe)
}

// bottomLine returns the words of the last row.
func bottomLine(m *screen.Model) []string {
	rows := strings.Split(m.View(), "\n")
	return strings.Fields(rows[len(rows)-1])
}

// pressOffered presses a key. Outside of menus and forms, the bottom line must offer it, and the key that lets time pass.
func pressOffered(s *screentest.Driver[*screen.Model], key string) {
	s.T.Helper()
	offered := bottomLine(s.M)
	hasKeys := slices.Contains(offered, strings.Replace(key, "down", "↓", 1)) && slices.Contains(offered, ")")
	if s.M.Frame().Dialog == nil && !hasKeys {
		s.T.Fatalf("the bottom line lacks %s or ):\n%s", key, s.M.View())
	}
	if s.Press(key); s.M.Frame().Prompt != nil {
		s.T.Fatalf("%s has opened the prompt:\n%s", key, s.M.View())
	}
}

func TestTheKeysOnTheScreenSolveEachTaskOfTheCourse(t *testing.T) {
	t.Parallel()
	for _, language := range labtest.Sample([]string{"en", "zh"}, 2) {
		for _, l := range labtest.Sample(walkthrough.Own(language).All(), 12) {
			for _, step := range l.Tasks() {
				name := fmt.Sprint(l.Name, " ", step+1)
				t.Run(language+"/"+name, func(t *testing.T) {
					s := openTask(t, l, step)
					for key := range strings.FieldsSeq(keysOfTasks[name]) {
						if len(key) != 2 || key[0] != 'n' {
							pressOffered(s, key)
							continue
						}
						for tries := 0; s.M.Frame().Selected.String() != key && tries < 5; tries++ {
							pressOffered(s, "tab")
						}
					}
					if !walkOf(s.M).Attempt.Reached {
						t.Errorf("the task is not solved:\n%s", s.M.View())
					}
				})
			}
		}
	}
}

func TestATaskAboutAReadyShowsIt(t *testing.T) {
	t.Parallel()
	for _, name := range labtest.Sample([]string{"crash", "save-before-send", "snapshot", "figure8"}, 4) {
		l := walkthrough.OwnLesson("en", name)
		s := openTask(t, l, l.Tasks()[0])
		for range len(l.Steps[l.Tasks()[0]].Task.Hints) + 1 {
			if panes := s.M.Layout().Panes; panes[frame.FieldsPane].H < 4 || panes[frame.StagesPane].Empty() || s.M.Layout().Ring.Nodes == 0 {
				t.Errorf("%s lacks the Ready, its stages or the ring:\n%s", name, s.M.View())
			}
			s.Press("I")
		}
	}
}

func TestARefusedMoveSaysWhatTheTaskAllows(t *testing.T) {
	t.Parallel()
	l := walkthrough.OwnLesson("en", "shape")
	for _, keys := range [][]string{{"tab", "c"}, {"f", "p"}, {"tab", "g"}} {
		s := openTask(t, l, l.Tasks()[0])
		s.Lacks("campaign,")
		s.Press(keys...)
		if status := s.M.Status.Current(); !status.Error || !strings.Contains(status.Note, "it allows put, campaign") {
			t.Errorf("after %v, the status is %+v", keys, status)
		}
		s.Shows("does not allow this command")
	}
}

func TestTheBottomLineFollowsTheSolutionUnlessThatIsWithheld(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		solution  string
		withholds bool
		want      string
	}{
		{"campaign 2", false, ") S e tab"},
		{"transfer 2", false, ") S m"},
		{"until leader == 2", false, ") S :"},
		{"transfer 2", true, ") S e p m f tab"},
	} {
		l, err := walkthrough.Parse("a.md", strings.Replace(withTask, "campaign 2", tt.solution, 1))
		if err != nil {
			t.Fatal(err)
		}
		l.Withholds = tt.withholds
		progress, _ := walkthrough.OpenProgress("")
		o := Show(Walk{Lesson: l, Progress: progress, AtTask: true})
		o.Role = student{screen.LocalUser()}
		s := screentest.Open(t, 160, 40, withTools(o).Probe)
		s.Press("tab")
		if got := strings.Join(say.Each(s.M.Frame().Keys, func(h frame.Hint) string { return h.Key }), " "); got != tt.want {
			t.Errorf("with %+v, the keys are %s", tt, got)
		}
	}
}

func TestANarrowBottomLineOffersTheMembersInAWithheldTask(t *testing.T) {
	t.Parallel()
	for limits, want := range map[string]string{"faults=0 only=add,remove,promote,put": "m members", "faults=1": "m members  f faults"} {
		l, err := walkthrough.Parse("a.md", "+++\ntitle = \"Members\"\nlang = \"en\"\nminutes = 5\n+++\n\n## Replace n3\n\n"+
			"```raft view=ring\ncluster\nsettle\ncampaign 1\nsettle\ncrash 3\n```\n\n"+
			"```task\nRemove n3.\nstudent "+limits+"\nexpect node(1).voters == [1, 2]\nsolution:\nremove 3\nsettle\n```\n")
		if err != nil {
			t.Fatal(err)
		}
		l.Withholds = true
		progress, _ := walkthrough.OpenProgress("")
		o := Show(Walk{Lesson: l, Progress: progress, AtTask: true})
		o.Role = student{screen.LocalUser()}
		screentest.Open(t, 80, 24, withTools(o).Probe).Shows(want)
	}
}

// student is a user who gets no withheld solutions.
type student struct{ screen.Role }

func (student) Rights() screen.Rights { return screen.Rights{InClass: true, Screens: 1} }

func TestATaskAloneDoesNotCountAsReadingItsLesson(t *testing.T) {
	t.Parallel()
	l := walkthrough.OwnLesson("en", "tour")
	progress, _ := walkthrough.OpenProgress("")
	s := screentest.Open(t, 80, 24, withTools(Show(Walk{Lesson: l, Progress: progress, AtTask: true})).Probe)
	s.Do("campaign 2", "settle")
	s.Press("X")
	if r := progress.Of(l); r.Finished || r.Step != 0 || progress.Solved(l) != 1 {
		t.Errorf("after the task alone, the progress is %+v", r)
	}
	s.Press("backspace", "backspace", " ", "X")
	if r := progress.Of(l); !r.Finished {
		t.Errorf("after the step before the task too, the progress is %+v", r)
	}
}

func TestLeavingAHalfSolvedTaskAsksFirst(t *testing.T) {
	t.Parallel()
	s := openTask(t, walkthrough.OwnLesson("en", "clients"), 8)
	s.Press("r", "c", "e")
	s.Shows("n1 is down")
	s.Lacks("restarts it")
	s.Press("q")
	s.Shows("without saving?")
	file := filepath.Join(t.TempDir(), "moves.raft")
	s.Press("s", file, "enter")
	if text, err := os.ReadFile(file); err != nil || !strings.Contains(string(text), "\ncrash 1\n") {
		t.Errorf("the file has %q (%v):\n%s", text, err, s.M.View())
	}
}

func TestATaskAboutAVoteShowsItAndOffersASingleStep(t *testing.T) {
	t.Parallel()
	l := walkthrough.OwnLesson("en", "save-before-send")
	s := openTask(t, l, l.Tasks()[0])
	s.Press("tab", "e", "tab", "e", ")", ")", ")", " ")
	s.Shows(" vote match next", "  n1     –    –", "MsgVoteResp ✓", "✓ send  ▶ save-wal", "space step")
}

func TestTheMenuOfFaultsLeadsToASingleMessage(t *testing.T) {
	t.Parallel()
	s := openTask(t, walkthrough.OwnLesson("en", "replication"), 11)
	s.Press("p", "enter", "enter", "r", "f", "o", "down", "enter", "down", "enter", "S")
	s.Shows("Solved in")
}

func TestAdviceInATaskNamesNoForbiddenKey(t *testing.T) {
	t.Parallel()
	s := openTask(t, walkthrough.OwnLesson("en", "crash"), 13)
	s.Press("S", ")")
	s.Shows("is idle")
	s.Lacks("write a key")

	s = openTask(t, walkthrough.OwnLesson("en", "members"), 14)
	s.Do("add 4", "run 40", "add 5", "run 1", "add 6")
	s.Lacks("restarts it", "restarts n3")
}

func TestAdviceNamesARestartOnlyIfTheTaskAllowsIt(t *testing.T) {
	t.Parallel()
	for without, isNamed := range map[string]bool{"snapshot": true, "restart": false} {
		l, err := walkthrough.Parse("a.md", strings.Replace(withTask, "faults=1 without=snapshot", "faults=3 without="+without, 1))
		if err != nil {
			t.Fatal(err)
		}
		s := openTask(t, l, 0)
		s.Do("crash 1", "crash 2", "run 40")
		s.Press("p")
		view := s.M.View()
		if strings.Contains(view, "restarts") != isNamed {
			t.Errorf("without=%s gives\n%s", without, view)
		}
	}
}

func TestAskingWhatBreaksIsNoMoveOfATask(t *testing.T) {
	t.Parallel()
	s := openTask(t, walkthrough.OwnLesson("en", "loop"), 2)
	s.Press("!")
	s.Shows("The loop lacks saveWAL.")
	s.Press("L")
	if s.Shows("! what breaks?"); s.M.Viewer.State().Task.Moves != 0 {
		t.Error("the question counts as a move")
	}
	if branches := s.M.Viewer.State().Branches; strings.HasPrefix(branches[len(branches)-1].Name, "found") {
		t.Errorf("the branch of the harm is left: %+v", branches)
	}
	s.Press(strings.Fields(keysOfTasks["loop 3"])...)
	s.Shows("Solved in 3 moves", "space next")
	s.Press("Y")
	s.PlayToTheEnd()
	s.Shows("solution: loop all", "saveWAL(", "node.Advance(")
}

// Each task begins with a loop whose answer names what the task is about.
func TestTheLessonLoopShowsTheFailureOfEachTask(t *testing.T) {
	labtest.OnlyLong(t)
	for step, want := range map[int]string{0: "lacks send", 1: "lacks applySnapshot", 3: "send before saveWAL"} {
		s := openTask(t, walkthrough.OwnLesson("en", "loop"), step)
		s.Press("!")
		s.Shows(want)
	}
	s := openTask(t, walkthrough.OwnLesson("en", "loop"), 3)
	s.Press(strings.Fields(keysOfTasks["loop 4"] + " !")...)
	s.Shows("Nothing found")
}

func TestTheSnapshotOfTheMenuObeysATask(t *testing.T) {
	for forbidden, runs := range map[string]bool{"drop": true, "restart": false} {
		s := openLesson(t, 80, 24, strings.Replace(withTask, "without=snapshot", "without="+forbidden, 1))
		before := s.M.Viewer.At()
		if s.Press("f", "S"); (s.M.Viewer.At() > before) != runs {
			t.Errorf("without %s, the screen is\n%s", forbidden, s.M.View())
		}
	}
}

func TestSpaceMakesNoFirstMoveInATask(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"tour", "save-before-send"} {
		l := walkthrough.OwnLesson("en", name)
		s := openTask(t, l, l.Tasks()[0])
		s.Press("tab")
		if slices.Contains(bottomLine(s.M), "space") {
			t.Errorf("%s offers space:\n%s", name, s.M.View())
		}
		at, selected := s.M.Viewer.At(), s.M.Frame().Selected
		s.Press(" ", " ", " ")
		if s.M.Viewer.At() != at || s.M.Frame().Selected != selected || s.M.Viewer.State().Task.Moves != 0 {
			t.Errorf("%s: space has changed the cluster or the node:\n%s", name, s.M.View())
		}
		s.Shows("this is a task", "X skips it")
		if s.Press("right", " "); s.M.Viewer.At() != at+2 {
			t.Errorf("%s: after → and space, the step is %d, want %d", name, s.M.Viewer.At(), at+2)
		}
	}
}

func TestATaskOffersAKeyThatStepsBeforeTheFirstMove(t *testing.T) {
	t.Parallel()
	l := walkthrough.OwnLesson("en", "save-before-send")
	openTask(t, l, l.Tasks()[0]).Shows("→ step")
}

func TestSpaceGoesThroughTheSetupOfATask(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 24, withTask)
	at := s.M.Viewer.At()
	if s.Press("left", " "); s.M.Viewer.At() != at {
		t.Errorf("the step is %d, want %d", s.M.Viewer.At(), at)
	}
}
