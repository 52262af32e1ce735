//go:build unix

package debugger

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"raftviz/cluster/session"
	"raftviz/internal/open/reportview"
	"raftviz/ui/internal/link"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
)

const exampleItem = "etcd's raftexample"

// countedExample is a Raftexample whose build fails.
type countedExample struct {
	isCached        bool
	lookups, builds atomic.Int32
}

// openHome returns the home screen of a role that has got this raftexample.
func (e *countedExample) openHome(t *testing.T, role screen.Role) *screentest.Driver[*screen.Model] {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	example := &screen.Raftexample{
		NeedsDownload: func(context.Context) bool { e.lookups.Add(1); return !e.isCached },
		Build: func(context.Context) (*session.Session, error) {
			e.builds.Add(1)
			return nil, errors.New("the planted failure")
		},
	}
	return screentest.Open[*screen.Model](t, 80, 24, withTools(screen.Options{Home: true, Lessons: Course, Features: screen.Features{OpenFiles: reportview.Open}, Role: role, Raftexample: example}).Probe)
}

func (e *countedExample) wantCalls(t *testing.T, lookups, builds int32) {
	t.Helper()
	if e.lookups.Load() != lookups || e.builds.Load() != builds {
		t.Fatalf("there were %d lookups and %d builds, want %d and %d", e.lookups.Load(), e.builds.Load(), lookups, builds)
	}
}

func TestTheHomeScreenAsksBeforeItDownloadsRaftexample(t *testing.T) {
	var e countedExample
	s := e.openHome(t, nil)
	s.Press("end", "enter")
	s.Shows("download raftexample?", "key-value store", "30 MB", "127.0.0.1")
	s.Press("enter", "enter", "esc")
	e.wantCalls(t, 2, 0)
	s.Press("enter", "y")
	e.wantCalls(t, 3, 1)
	s.Shows("the planted failure", exampleItem)

	e.isCached = true
	s.Press("enter")
	e.wantCalls(t, 4, 2)
}

// inheritingUser has all rights of the local user, as a presenter has.
type inheritingUser struct{ screen.Role }

func TestNoGuestOrOtherRoleCanStartRaftexample(t *testing.T) {
	for _, role := range []screen.Role{remoteUser{screen.LocalUser()}, inheritingUser{screen.LocalUser()}} {
		e := countedExample{isCached: true}
		s := e.openHome(t, role)
		s.Lacks(exampleItem)
		s.Press("end", "enter")
		e.wantCalls(t, 0, 0)
	}
}

// The page also has no Raftexample: see TestOnlyTheCommandLineCanBuildAProgram in package debug.
func TestThePageCannotStartRaftexample(t *testing.T) {
	screen.InPage = true
	t.Cleanup(func() { screen.InPage = false })
	e := countedExample{isCached: true}
	s := e.openHome(t, nil)
	s.Lacks(exampleItem)
	s.Press("end", "enter")
	e.wantCalls(t, 0, 0)
}

func TestNoScriptLinkOrLessonCanStartRaftexample(t *testing.T) {
	e := countedExample{isCached: true}
	write := func(name, text string) string {
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	for _, line := range []string{screen.StartExampleLine, screen.HomeWord, "examples raftexample", "raftexample 3.6"} {
		script := "# The nodes of this session are a program. To replay it: raftviz debug --run x.raft raftexample\ncluster\n" + line + "\n"
		lesson := "+++\ntitle = \"x\"\nlang = \"en\"\nminutes = 1\ncluster = \"nodes=3\"\n+++\n\n## One\n\nText.\n\n```raft\n" + line + "\n---\n```\n"
		for way, typed := range map[string]string{
			"script":          "open " + write("x.raft", script),
			"lesson":          "walk " + write("x.md", lesson),
			"link to session": "open https://example.org/#" + link.Link{Session: script}.String(),
			"link to lesson":  "open https://example.org/#" + link.Link{Markdown: lesson, Step: 1}.String(),
			"link to example": "open https://example.org/#" + link.Link{Example: "raftexample", Step: link.NoStep}.String(),
		} {
			t.Run(way+"/"+line, func(t *testing.T) {
				s := e.openHome(t, nil)
				s.Enter(typed)
				if isValid := strings.HasPrefix(line, "raftexample"); isValid && s.M.AtHome() {
					t.Errorf("it has not opened:\n%s", s.M.View())
				}
				e.wantCalls(t, 0, 0)
			})
		}
	}
}

// remoteUser has no rights on this machine.
type remoteUser struct{ screen.Role }

func (remoteUser) Rights() screen.Rights { return screen.Rights{Screens: 5} }
