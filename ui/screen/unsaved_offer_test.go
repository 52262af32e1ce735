package screen

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/screen/screentest"
)

const offerText = "An earlier session was not saved."

// loseTerminal leaves one rescued session in a new state directory. It returns its file and its last step.
func loseTerminal(t *testing.T) (path string, step int) {
	s := withFlags(t)
	s.Do("run 20", "put x 1", "breakpoint MsgSnap", "watch leader")
	NewScreens(s.M).rescue(io.Discard)
	files, _ := filepath.Glob(config.StateFile("unsaved") + "/*")
	return files[0], s.M.Viewer.At()
}

// startAgain begins as Run does.
func startAgain(t *testing.T, o Options) *openProgram {
	o.Lessons = TestLessons
	p := &openProgram{&screen{screentest.Open(t, 80, 24, withTools(o).Probe)}}
	offerRescued(p.M, o.Script)
	return p
}

func writeRescued(t *testing.T, name, text string) {
	if err := os.WriteFile(filepath.Join(config.StateFile("unsaved"), name), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestTheHomeScreenOffersARescuedSession(t *testing.T) {
	path, step := loseTerminal(t)
	writeRescued(t, "20000101-000000-1.raft", "cluster\n")
	p := startAgain(t, Options{Home: true})
	p.Shows("2 earlier sessions were not saved. Press u")
	if menu := p.M.Frame().Home.Menu; len(menu) != 7 || menu[2].Does != "Step by hand" {
		t.Errorf("the menu is %+v", menu)
	}
	p.Press("u")
	p.Shows("put x 1")
	p.Press("enter")
	if _, err := os.Stat(path); p.M.Viewer.At() != step || err != nil {
		t.Errorf("the screen is at step %d of %d, and the file has the error %v", p.M.Viewer.At(), step, err)
	}
	if set := p.M.Viewer.State().Breakpoints; len(set) != 2 || set[0].IsWatch() || !set[1].IsWatch() {
		t.Errorf("the breakpoints are %+v", set)
	}
	startAgain(t, Options{Home: true}).Lacks("not saved.")
}

func TestARescuedSessionIsOfferedThreeTimesAndThenStaysInTheList(t *testing.T) {
	loseTerminal(t)
	for range 3 {
		p := startAgain(t, Options{Nodes: 1})
		p.Shows(offerText + " Type :unsaved")
		p.Press("tab")
		p.Lacks(offerText)
	}
	startAgain(t, Options{}).Lacks(offerText)
	writeRescued(t, "20000101-000000-1.raft", "cluster\n")
	p := startAgain(t, Options{Raft: view.Versions{view.Raft37}})
	p.Shows(offerText)
	p.Do("unsaved")
	p.Press("enter")
	if text, _ := p.M.Engine.SavedBranch(""); strings.Contains(text, "raft=") || !strings.Contains(text, "put x 1") {
		t.Errorf("the session is\n%s", text)
	}
}

func TestASessionThatTheCommandLineOpensIsNotOffered(t *testing.T) {
	path, _ := loseTerminal(t)
	startAgain(t, Options{Script: path}).Lacks(offerText)
	startAgain(t, Options{}).Lacks(offerText)
}

func TestTheListSaysWhatIsWrongWithAFile(t *testing.T) {
	loseTerminal(t)
	for _, c := range []struct{ name, text, inList, afterEnter string }{
		{"30000101-000001-1.raft", "", "it has no commands", "it has no commands"},
		{"30000101-000002-1.raft", "\x00\x00", "it cannot be read", "it cannot be read"},
		{"30000101-000003-1.raft", "cluster\nrun 2\nset", "incomplete", `"set"`},
		{"30000101-000004-1-debug.raft", "cluster\n", "raftviz debug", "raftviz debug"},
	} {
		writeRescued(t, c.name, c.text)
		p := startAgain(t, Options{Home: true})
		p.Press("u")
		p.Shows(c.inList)
		p.Press("enter")
		p.Shows(c.afterEnter)
	}
}

func TestALessonOffersNoRescuedSession(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Do("walk election")
	loseTerminal(t)
	if offerRescued(p.M, ""); p.M.Status.WithOffer(frame.Status{}).Note != "" {
		t.Errorf("the lesson says %q", p.M.Status.WithOffer(frame.Status{}).Note)
	}
}

// userWithRights is a local user with other rights.
type userWithRights struct {
	Role
	rights Rights
}

func (u userWithRights) Rights() Rights { return u.rights }

func TestAClassDoesNotSeeTheRescuedSessionsOfItsHost(t *testing.T) {
	loseTerminal(t)
	for _, rights := range []Rights{{}, {Files: true, InClass: true}} {
		p := startAgain(t, Options{Home: true, Role: userWithRights{LocalUser(), rights}})
		p.Lacks(offerText)
		p.Press("u")
		p.Lacks("put x 1")
		p.Press(":unsaved", "enter")
		p.Shows("unknown command")
	}
}
