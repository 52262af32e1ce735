//go:build unix

package screen

import (
	"context"
	"encoding/base64"
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftviz/cluster/session"
	"raftviz/ui/grid"
	"raftviz/ui/screen/screentest"
)

// programs are the programs that the test binary can run instead of its tests, by name.
var programs = map[string]func() error{
	"raftviz": func() error {
		return Run(context.Background(), withTools(Options{Lessons: TestLessons, Seed: 1, SeedSet: true}))
	},
	"no mouse": func() error {
		return Run(context.Background(), withTools(Options{Lessons: TestLessons, Seed: 1, SeedSet: true, Appearance: Appearance{NoMouse: true}}))
	},
	"buggy": runBuggy,
	"live":  runLive,
	"recording": func() error {
		r, err := readIncident("stalled-leader-with-data")
		if err != nil {
			return err
		}
		return Run(context.Background(), withTools(Options{Recording: r}))
	},
}

func TestMain(m *testing.M) { screentest.Main(m, programs, exitStatus) }

// raftviz starts raftviz with seed 1 in a terminal.
func raftviz(t *testing.T) *screentest.Terminal {
	t.Helper()
	return screentest.InTerminal(t, screentest.Program("raftviz"))
}

func TestARecordingInATerminal(t *testing.T) {
	t.Parallel()
	program := screentest.Program("recording")
	program.Dir = "" // it names its files relative to this package
	tm := screentest.InTerminal(t, program)
	tm.Wait("gamma lost its leadership to beta")
	tm.TypeKeys("\r")
	tm.Wait("leads term 3")
	tm.TypeKeys("q")
	if code, output := tm.Exit(); code != 0 {
		t.Errorf("the exit status is %d, want 0: %s", code, output)
	}
}

func TestElectPutGoBackAndQuitInATerminal(t *testing.T) {
	t.Parallel()
	tm := raftviz(t)
	tm.Wait("n1 ▪ follower")
	tm.TypeKeys("S")
	tm.Wait("n3 starts")
	tm.TypeKeys(":until leader != 0\r")
	tm.Wait("★ leader")
	tm.TypeKeys("Sp\r\rS")
	tm.Wait("x=1")
	tm.TypeKeys("\x1b[D")
	tm.Wait("◀ step")
	tm.TypeKeys("T")
	tm.Wait("branch-1 begins at step")
	tm.TypeKeys("\x03")
	if code, _ := tm.Exit(); code != 0 {
		t.Errorf("the exit status is %d, want 0", code)
	}
}

// changedModes are the modes that the program changes while it runs.
const changedModes = "the alternate screen, a hidden cursor, mouse drags, SGR mouse positions, bracketed paste"

// Other tests check that the program restores the modes. They can fail only if it changes them.
func TestTheProgramChangesTheModesOfTheTerminal(t *testing.T) {
	t.Parallel()
	tm := raftviz(t)
	tm.Wait("n1 ▪ follower")
	if got := tm.Modes().Changed(); got != changedModes {
		t.Errorf("the terminal has %q, want %q", got, changedModes)
	}
	tm.TypeKeys("q")
	if code, _ := tm.Exit(); code != 0 {
		t.Errorf("the exit status is %d, want 0", code)
	}
}

func TestNoMouseLeavesTheMouseToTheTerminal(t *testing.T) {
	t.Parallel()
	tm := screentest.InTerminal(t, screentest.Program("no mouse"))
	tm.Wait("n1 ▪ follower")
	tm.TypeKeys("T")
	tm.Wait("tick 1")
	tm.TypeKeys("\x03")
	if code, _ := tm.Exit(); code != 0 {
		t.Errorf("the exit status is %d, want 0", code)
	}
	for _, mode := range []string{"1000", "1002", "1003", "1006"} {
		if tm.Modes()[mode].EverOn {
			t.Errorf("the program has set the mouse mode %s", mode)
		}
	}
}

func TestCopyingWritesOSC52(t *testing.T) {
	t.Parallel()
	tm := raftviz(t)
	tm.Wait("n1 ▪ follower")
	tm.TypeKeys("\r")
	tm.Wait("y copy")
	tm.TypeKeys("y")
	sequence := regexp.MustCompile("\x1b\\]52;c;([A-Za-z0-9+/=]+)\a")
	var text []byte
	for deadline := time.Now().Add(screentest.WaitLimit); text == nil && time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		if found := sequence.FindStringSubmatch(tm.NewOutput()); found != nil {
			text, _ = base64.StdEncoding.DecodeString(found[1])
		}
	}
	if !strings.HasPrefix(string(text), "n1 follower\n") || !strings.Contains(string(text), "\n  term: 1 (currentTerm)\n") {
		t.Errorf("the copied text is %q, want the description of n1", text)
	}
	tm.Wait("asked the terminal")
}

func TestSignalsRestoreTheTerminal(t *testing.T) {
	t.Parallel()
	for _, s := range []syscall.Signal{syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT, syscall.SIGINT} {
		t.Run(s.String(), func(t *testing.T) {
			tm := raftviz(t)
			tm.Wait("n1 ▪ follower")
			tm.TypeKeys("P")
			tm.Wait("playing")
			if err := tm.Cmd.Process.Signal(s); err != nil {
				t.Fatal(err)
			}
			if code, _ := tm.Exit(); code != 128+int(s) {
				t.Errorf("the exit status is %d, want %d", code, 128+int(s))
			}
		})
	}
}

// TestSuspendAndResume suspends the program with ctrl-z in a shell with job control, and resumes
// it with fg.
func TestSuspendAndResume(t *testing.T) {
	t.Parallel()
	shell := screentest.Program("raftviz")
	shell.Path = "/bin/sh"
	shell.Args = []string{"sh", "-c", `set -m; "$0"; echo "it has stopped"; read line; fg; echo "it ended with $?"`, os.Args[0]}
	tm := screentest.InTerminal(t, shell)
	tm.Wait("n1 ▪ follower")
	tm.TypeKeys("\x1a")
	tm.Wait("it has stopped")
	tm.CheckModes()
	tm.CheckSettings()
	tm.TypeKeys("\n")
	tm.Wait("n1 ▪ follower") // the program draws the screen again
	tm.TypeKeys("T")
	tm.Wait("tick 1")
	if got := tm.Modes().Changed(); got != changedModes {
		t.Errorf("after fg, the terminal has %q, want %q", got, changedModes)
	}
	tm.TypeKeys("q")
	tm.Wait("quit without saving?")
	tm.TypeKeys("y")
	if _, output := tm.Exit(); !strings.Contains(output, "it ended with 0") {
		t.Errorf("the output ends with %q, want the exit status 0", output)
	}
}

// runBuggy runs the program with the additional keys of bugKeys, which make it panic.
func runBuggy() error {
	d := &panicking{Session: session.New("")}
	m := modelWithTools(d, grid.Plain(), "cluster seed=42")
	m.Keys.keys = append(m.Keys.keys, bugKeys(d)...)
	err := m.loop(context.Background())
	_ = m.Engine.Close()
	return err
}

func TestModesAreReadFromTheOutput(t *testing.T) {
	set := "\x1b[?1049h\x1b[?25l\x1b[?1002;1006hx\x1b[1;2H"
	if got := screentest.ModesAfter(set).Changed(); got != "the alternate screen, a hidden cursor, mouse drags, SGR mouse positions" {
		t.Errorf("the changed modes are %q", got)
	}
	reset := "\x1b[?1002l\x1b[?1006l\x1b[?25h\x1b[?1049l"
	if got := screentest.ModesAfter(set + reset).Changed(); got != "" {
		t.Errorf("after the reset, the changed modes are %q", got)
	}
}
