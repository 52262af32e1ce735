//go:build unix

package sshserver

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/creack/pty"
	"go.uber.org/goleak"

	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/tools"
	"raftviz/walkthrough"
)

// asPresenter is the environment variable that makes the test binary present a lesson. Its value is a directory, where the
// binary writes the server's address.
const asPresenter = "RAFTVIZ_CLASSROOM_TEST_DIR"

// withoutSaving is the environment variable with which the presenter saves no class, so that a benchmark can show the cost.
const withoutSaving = "RAFTVIZ_TEST_UNSAVED"

func TestMain(m *testing.M) {
	dir := os.Getenv(asPresenter)
	if dir == "" {
		os.Exit(labtest.MainInMemory(m))
	}
	if err := present(dir); err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
}

// present presents a lesson until the user quits. Then it checks that no goroutine is left.
func present(dir string) error {
	disk.SetSegmentBytes(64 << 10)
	s, err := New(Options{Address: "127.0.0.1:0", HostKey: filepath.Join(dir, "key")})
	if err != nil {
		return err
	}
	if os.Getenv(withoutSaving) == "" {
		if err := s.Keep(filepath.Join(dir, "classes"), "election", nil); err != nil { // no class is saved yet
			return err
		}
	}
	if err := os.WriteFile(filepath.Join(dir, "new"), []byte(s.Addr().String()), 0o600); err != nil {
		return err
	}
	if err := os.Rename(filepath.Join(dir, "new"), filepath.Join(dir, "address")); err != nil {
		return err
	}
	course := walkthrough.Own("en")
	progress, _ := walkthrough.OpenProgress("")
	ctx, stop := context.WithCancel(context.Background())
	served := make(chan error, 1)
	go func() {
		s.Hall.AwaitPresenter(ctx)
		served <- s.Serve(ctx)
	}()
	o := s.Hall.Present(lessons.Walk{
		Lesson: course.Find("election"), Course: course, Progress: progress, Presents: walkthrough.Present(filepath.Join(dir, "notes")),
	})
	o.Lessons, o.Tools, o.StartsWithRing = lessons.Course(), tools.All, true
	err = screen.Run(ctx, o)
	stop()
	return errors.Join(err, <-served, goleak.Find(goleak.IgnoreTopFunction("os/signal.loop")))
}

// presenter is a process that presents a lesson, in a terminal.
type presenter struct {
	t       testing.TB
	cmd     *exec.Cmd
	tty     *os.File
	address string
	// output has all that the process writes. read is closed at its end.
	output []byte
	read   chan struct{}
	// seen is called with each piece of output, if it is not nil.
	seen atomic.Pointer[func([]byte)]
}

func newPresenter(t testing.TB) *presenter {
	t.Helper()
	dir := t.TempDir()
	p := &presenter{t: t, cmd: exec.Command(os.Args[0]), read: make(chan struct{})}
	p.cmd.Env = append(os.Environ(), asPresenter+"="+dir, "TERM=tmux-256color", "XDG_STATE_HOME="+dir, "HOME="+dir, "TMPDIR="+dir)
	var err error
	if p.tty, err = pty.StartWithSize(p.cmd, &pty.Winsize{Rows: 40, Cols: 120}); err != nil {
		t.Fatal(err)
	}
	go func() {
		defer close(p.read)
		piece := make([]byte, 64<<10)
		for {
			n, err := p.tty.Read(piece)
			p.output = append(p.output, piece[:n]...)
			if seen := p.seen.Load(); seen != nil {
				(*seen)(piece[:n])
			}
			if err != nil {
				return
			}
		}
	}()
	t.Cleanup(func() { _ = p.cmd.Process.Kill(); <-p.read; p.tty.Close() })
	for begin := time.Now(); p.address == ""; time.Sleep(time.Millisecond) {
		text, _ := os.ReadFile(filepath.Join(dir, "address"))
		if p.address = string(text); time.Since(begin) > waitLimit {
			t.Fatal("the presenter does not start")
		}
	}
	return p
}

func (p *presenter) press(keys string) {
	p.t.Helper()
	if _, err := io.WriteString(p.tty, keys); err != nil {
		p.t.Fatal(err)
	}
}

// quit ends the presentation. It fails if a goroutine is left.
func (p *presenter) quit() {
	p.t.Helper()
	p.press("qy")
	<-p.read
	if err := p.cmd.Wait(); err != nil {
		p.t.Errorf("%v: %s", err, p.output[max(len(p.output)-5000, 0):])
	}
}

// join connects a student to the class. The class begins a moment after the server.
func join(t testing.TB, address string, seen func([]byte)) (*client, error) {
	return open(t, address, "student", seen)
}

// toNextStep has the keys that run a step, go to its end, and show the next one. A space in place of } would go too far if
// the step has played to its end already.
const toNextStep = " } "

func TestAClassVotesBreaksOffAndComesBack(t *testing.T) {
	t.Parallel()
	p := newPresenter(t)
	first := connect(t, p.address, "student")
	first.wait("What you will see")
	for _, title := range []string{"2 of 15", "3 of 15"} {
		p.press(toNextStep)
		first.wait(title)
	}
	first.wait("ten more ticks?")

	students := labtest.Size(5, 50)
	clients := make([]*client, students)
	var all sync.WaitGroup
	for i := range clients {
		all.Go(func() {
			c, err := join(t, p.address, nil)
			for round := range 3 {
				if err == nil {
					err = c.waitFor("ten more ticks?")
				}
				if err != nil {
					t.Error(err)
					return
				}
				option := fmt.Sprint((i+round)%4 + 1) // another one each time, so that the screen changes
				c.press(option)
				if err = c.waitFor("you chose answer " + option); err != nil {
					continue
				}
				time.Sleep(time.Duration(rand.IntN(50)) * time.Millisecond)
				c.breakOff()
				c, err = open(t, p.address, c.own, nil)
			}
			if err == nil {
				err = c.waitFor("ten more ticks?")
			}
			if err != nil {
				t.Error(err)
			}
			clients[i] = c
		})
	}
	all.Wait()
	first.press("1")
	first.wait("you chose answer 1")
	p.press(" ")
	first.wait("still has one tick left")
	p.press(" ")
	for _, c := range append(clients, first) {
		if c != nil {
			c.wait("5 + 10 is 15")
		}
	}
	p.quit()
	until(t, "the class ends", first.ended)
	if !strings.Contains(first.screen.String(), "\x1b[?1049l") {
		t.Error("the end of the class does not restore the students' terminals")
	}
	if !strings.Contains(first.screen.String(), "The presenter has ended the class.") {
		t.Error("the students do not read that the class has ended")
	}
}

func TestAStudentTriesSomethingAndReturnsToTheClass(t *testing.T) {
	t.Parallel()
	p := newPresenter(t)
	c := connect(t, p.address, "anna")
	c.wait("your name")
	c.press("Anna\ra")
	c.wait("yours, student 1")
	p.press("A\rA\r")
	c.wait("the class sees your cluster")
	p.press("q")
	c.wait("yours, student 1")
	c.press(":crash 1\r")
	c.wait("crashed")
	p.press(toNextStep + toNextStep)
	c.wait("a returns to your cluster")
	c.wait("ten more ticks?")
	c.press("1")
	c.wait("you chose answer 1")
}

func TestAStudentWhoHasLeftCountsOnlyWithAVote(t *testing.T) {
	t.Parallel()
	p, w := newPresenter(t), newWatcher()
	p.seen.Store(new(w.saw))
	silent := connect(t, p.address, "ben")
	silent.wait("you: student")
	silent.breakOff()
	c := connect(t, p.address, "anna")
	c.wait("you: student")
	for _, text := range []string{"2 of 15", "5 answer"} { // the title of step 3 comes before its question
		p.press(toNextStep)
		c.wait(text)
	}
	c.press("1")
	c.wait("you chose answer 1")
	c.breakOff()
	c = connect(t, p.address, "anna") // without the code
	c.wait("ten more ticks?")
	w.want("2 of 2 have answered")
	c.press("2")
	c.wait("you chose answer 2")
	select {
	case <-w.shown:
	case <-time.After(waitLimit):
		t.Fatal("the presenter does not see the votes of two places")
	}
	p.press(" ")
	c.wait("has the longest timeout")
	p.press(" ")
	c.wait("5 + 10 is 15")
	c.press("\x03")
	p.quit()
}

func TestAFollowerGetsTheLookForTheirTerminal(t *testing.T) {
	t.Parallel()
	const dimOnDark, dimOnLight = "\x1b[0;38;5;248m", "\x1b[0;38;5;240m"
	p := newPresenter(t)
	student := connect(t, p.address, "student")
	student.wait(ansi.RequestBackgroundColor)
	student.wait("\x1b[6n")
	student.wait(dimOnDark)
	student.press("\x1b[2;7R") // as PuTTY, which does not tell its background
	student.wait("type :theme light")
	student.press("\x1b]11;rgb:ffff/ffff/ffff\a\x1b[2;9R") // as xterm -cjk_width
	student.wait(dimOnLight)
	student.wait(":ascii is on")
	student.press(":theme dark\r:ascii off\r")
	student.wait(dimOnDark)
	student.wait("──")
	p.press(toNextStep)
	student.wait("2 of ")
	p.quit()
}
