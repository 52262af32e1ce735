//go:build unix

package screen

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"charm.land/cvt"
	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/exp/golden"
	"github.com/creack/pty"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/config"
	"raftviz/ui/lang"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/screen/viewer"
)

func init() {
	for _, in := range lang.Languages() {
		for _, speed := range []float64{4, 64} {
			programs[fmt.Sprint("home ", in.Code(), speed)] = func() error { return Run(context.Background(), withTools(atHome(in, speed))) }
		}
	}
}

func atHome(in lang.Language, speed float64) Options {
	return Options{Lessons: TestLessons, Home: true, Appearance: Appearance{Language: in, Speed: speed}}
}

// The first steps of the README and the guide are this run. Its long form is slow enough for the motions between the Readies.
func TestANewcomerSeesEachReadyOfTheMainJobWithin55Keys(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	speed := 64.0
	if labtest.Long() {
		speed = 4
	}
	for _, in := range labtest.Sample(lang.Languages(), 2) {
		t.Run(in.Code(), func(t *testing.T) {
			u := startNewcomer(t, in, speed)
			for _, keys := range []string{"down down enter", "p enter enter", "m right r", "Z m a"} {
				u.press(strings.Fields(keys)...)
				u.watchReadies()
			}

			v := u.twin.M.Viewer.View()
			lead := v.Node(v.Leader())
			if !slices.Equal(lead.Config.Voters, []view.NodeID{2, 3, 4}) || v.Node(4).Disk.Snapshot == 0 || !strings.Contains(u.picture, "x=1") {
				t.Errorf("the job is not done:\n%s", u.picture)
			}
			if want := readiesWithWork(&u.twin.M.Viewer); !slices.Equal(u.seen, want) {
				t.Errorf("the user has seen the Readies\n%v, want\n%v", u.seen, want)
			}
			golden.RequireEqual(t, fmt.Sprintf("%s%d keys, %d Readies\n", &u.transcript, u.keys, len(u.seen)))
		})
	}
}

// newcomer uses the program in a terminal of 80×24. twin gets the same keys without a terminal. It says when a picture is
// complete, and has the steps.
type newcomer struct {
	*screentest.Terminal
	emulator *cvt.Emulator
	twin     *screen
	picture  string
	keys     int
	// seen has the Readies that the pictures have shown, such as "n1 #2", and captions their texts.
	seen, captions []string
	transcript     strings.Builder
}

func startNewcomer(t *testing.T, in lang.Language, speed float64) *newcomer {
	m, err := withTools(atHome(in, speed)).Open()
	if err != nil {
		t.Fatal(err)
	}
	m.route(m.TakeCmds()()) // the home screen reads the course
	u := &newcomer{emulator: cvt.NewEmulator(80, 24), twin: drive(t, m)}
	u.Terminal = screentest.InTerminalOf(t, screentest.Program(fmt.Sprint("home ", in.Code(), speed)), pty.Winsize{Rows: 24, Cols: 80})
	u.twin.Send(tea.WindowSizeMsg{Width: 80, Height: 24})
	u.look()
	return u
}

// look waits until the terminal shows the same as the twin.
func (u *newcomer) look() {
	u.T.Helper()
	want := u.twin.M.View()
	for deadline := time.Now().Add(screentest.WaitLimit); withoutBlanks(u.picture) != withoutBlanks(want); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			u.T.Fatalf("the terminal shows\n%s\nwant\n%s", u.picture, want)
		}
		if output := u.TakeOutput(); output != "" {
			_, _ = u.emulator.WriteString(strings.ReplaceAll(output, "\x1b[6n", "")) // nobody would read its reply
			u.picture = u.emulator.String()
		}
	}
}

func withoutBlanks(s string) string { return strings.Join(strings.Fields(s), "") }

// unwrapped returns a text without its blanks, and without the borders between its rows.
func unwrapped(s string) string { return withoutBlanks(strings.ReplaceAll(s, "│", "")) }

// offers reports whether the bottom line, the border of a dialog or a row of a menu has a key. The caption can offer Z.
func (u *newcomer) offers(key string) bool {
	if key == "Z" && strings.Contains(u.twin.M.Status.Current().Note, " Z ") {
		return true
	}
	k := regexp.QuoteMeta(config.Shown([]string{key}))
	inDialog := regexp.MustCompile(`╰─(.* )? (← )?` + k + ` \S|│  [▸ ] ` + k + `  \S`)
	return inDialog.MatchString(u.picture) || regexp.MustCompile(`(^| ) `+k+` \S`).MatchString(strings.Split(u.picture, "\n")[23])
}

func (u *newcomer) press(keys ...string) {
	u.T.Helper()
	for _, key := range keys {
		if u.keys++; u.keys > 55 || !u.offers(key) {
			u.T.Fatalf("key %d, %q, is one too many or was not offered:\n%s", u.keys, key, u.picture)
		}
		u.TypeKeys(strings.NewReplacer("down", "\x1b[B", "enter", "\r", "right", "\x1b[C").Replace(key))
		u.twin.Press(key)
		u.look()
		if m := u.twin.M; m.Overlay != nil {
			fmt.Fprintf(&u.transcript, "%s ", key)
		} else {
			fmt.Fprintf(&u.transcript, "%s  %s\n", key, m.Status.Current().Note)
			u.reads(m.Status.Current().Note, "HardState", "Messages")
			u.twin.hides(`↓\D{1,4}\d`) // no field is only counted
		}
	}
}

// reads fails unless the picture has the texts, and no sign of an error.
func (u *newcomer) reads(texts ...string) {
	u.T.Helper()
	for _, text := range texts {
		if !strings.Contains(unwrapped(u.picture), unwrapped(text)) || u.twin.M.Status.Current().Error {
			u.T.Errorf("the picture has an error, or lacks %q:\n%s", text, u.picture)
		}
	}
}

var (
	readyTitle  = regexp.MustCompile(`(?m)^├──.*Ready (#\d+).*`)
	nodeInTitle = regexp.MustCompile(`n\d`)
)

// watchReadies goes from Ready to Ready until the screen says that the cluster is idle.
func (u *newcomer) watchReadies() {
	u.T.Helper()
	idle := withoutBlanks(u.twin.M.T("The cluster is idle."))
	for u.press(")"); !strings.Contains(unwrapped(u.picture), idle); u.press(")") {
		title, caption := readyTitle.FindStringSubmatch(u.picture), u.twin.M.Status.Current().Note
		if title == nil {
			u.T.Fatalf("the picture has no Ready:\n%s", u.picture)
		}
		node := nodeInTitle.FindString(title[0])
		if nodeInTitle.FindString(caption) != node || slices.Contains(u.captions, caption) {
			u.T.Errorf("the Ready has no caption of its own:\n%s", u.picture)
		}
		u.seen, u.captions = append(u.seen, node+" "+title[1]), append(u.captions, caption)
	}
}

// readiesWithWork lists the Readies of all steps, but not those of idle heartbeats. It does not use the rule of "next".
func readiesWithWork(steps *viewer.Viewer) (all []string) {
	isWork := func(m *view.Message) bool { return m.Type != raftpb.MsgHeartbeat && m.Type != raftpb.MsgHeartbeatResp }
	for i := range steps.Len() {
		if s := steps.Step(i); s.Kind == view.KindTake {
			rd := s.View.Node(s.Node).Ready
			if !slices.Equal(rd.Plan, []view.Stage{view.Send, view.Advance}) || rd.Soft != nil || slices.ContainsFunc(rd.Messages, isWork) {
				all = append(all, fmt.Sprintf("%v #%d", s.Node, rd.Number))
			}
		}
	}
	return all
}
