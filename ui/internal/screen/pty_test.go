//go:build unix

package screen

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/grid"
)

// programs are the programs that the test binary can run instead of its tests, by name. Tests start
// the binary again in a terminal, with the name in the variable asProgram.
var programs = map[string]func() error{
	"raftviz": func() error { return Run(context.Background(), Options{Seed: 1, SeedSet: true}) },
	"no mouse": func() error {
		return Run(context.Background(), Options{Seed: 1, SeedSet: true, Appearance: Appearance{NoMouse: true}})
	},
	"buggy": runBuggy,
	"live":  runLive,
	"recording": func() error {
		r, err := readIncident("stalled-leader-with-data")
		if err != nil {
			return err
		}
		return Run(context.Background(), Options{Recording: r})
	},
	"lesson": runLesson,
	"notes":  func() error { return RunNotes(context.Background(), "/nonexistent/presented.toml", Appearance{}) },
}

// asProgram is the environment variable with the name of the program.
const asProgram = "RAFTVIZ_UI_TEST_PROGRAM"

func TestMain(m *testing.M) {
	run, ok := programs[os.Getenv(asProgram)]
	if !ok {
		labtest.MainWithSmallWAL(m)
		return
	}
	if err := run(); err != nil {
		if text := err.Error(); !strings.HasPrefix(text, "exit status") {
			fmt.Fprintln(os.Stderr, text)
		}
		os.Exit(exitStatus(err))
	}
}

// program returns the command that starts one of the programs. The program does not ask the
// terminal for its colours, and saves no command history.
func program(name string) *exec.Cmd {
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), asProgram+"="+name, "TERM=tmux-256color", "NO_COLOR=1",
		"XDG_STATE_HOME=", "HOME=")
	return cmd
}

// raftviz starts raftviz with seed 1 in a terminal.
func raftviz(t *testing.T) *terminal {
	t.Helper()
	return inTerminal(t, program("raftviz"))
}

func TestARecordingInATerminal(t *testing.T) {
	t.Parallel()
	tm := inTerminal(t, program("recording"))
	tm.wait("gamma lost its leadership to beta")
	tm.typeKeys("\r")
	tm.wait("leads term 3")
	tm.typeKeys("q")
	if code, output := tm.exit(); code != 0 {
		t.Errorf("the exit status is %d, want 0: %s", code, output)
	}
}

func TestElectPutGoBackAndQuitInATerminal(t *testing.T) {
	t.Parallel()
	tm := raftviz(t)
	tm.wait("no leader")
	tm.typeKeys("S")
	tm.wait("settle")
	tm.typeKeys(":until leader != 0\r")
	tm.wait("leader ★ n")
	tm.typeKeys("Sp\r\rS")
	tm.wait("x=1")
	tm.typeKeys("\x1b[D")
	tm.wait("◀ step")
	tm.typeKeys("T")
	tm.wait("branch-1 begins at step")
	tm.typeKeys("\x03")
	if code, _ := tm.exit(); code != 0 {
		t.Errorf("the exit status is %d, want 0", code)
	}
}

// changedModes are the modes that the program changes while it runs.
const changedModes = "the alternate screen, a hidden cursor, mouse drags, SGR mouse positions, bracketed paste"

// Other tests check that the program restores the modes. They can fail only if it changes them.
func TestTheProgramChangesTheModesOfTheTerminal(t *testing.T) {
	t.Parallel()
	tm := raftviz(t)
	tm.wait("no leader")
	if got := tm.modes().changed(); got != changedModes {
		t.Errorf("the terminal has %q, want %q", got, changedModes)
	}
	tm.typeKeys("q")
	if code, _ := tm.exit(); code != 0 {
		t.Errorf("the exit status is %d, want 0", code)
	}
}

func TestNoMouseLeavesTheMouseToTheTerminal(t *testing.T) {
	t.Parallel()
	tm := inTerminal(t, program("no mouse"))
	tm.wait("no leader")
	tm.typeKeys("T")
	tm.wait("tick 1")
	tm.typeKeys("\x03")
	if code, _ := tm.exit(); code != 0 {
		t.Errorf("the exit status is %d, want 0", code)
	}
	for _, mode := range []string{"1000", "1002", "1003", "1006"} {
		if tm.modes()[mode].everOn {
			t.Errorf("the program has set the mouse mode %s", mode)
		}
	}
}

func TestCopyingWritesOSC52(t *testing.T) {
	t.Parallel()
	tm := raftviz(t)
	tm.wait("no leader")
	tm.typeKeys("\r")
	tm.wait("y copy")
	tm.typeKeys("y")
	sequence := regexp.MustCompile("\x1b\\]52;c;([A-Za-z0-9+/=]+)\a")
	var text []byte
	for deadline := time.Now().Add(waitLimit); text == nil && time.Now().Before(deadline); time.Sleep(10 * time.Millisecond) {
		if found := sequence.FindStringSubmatch(tm.newOutput()); found != nil {
			text, _ = base64.StdEncoding.DecodeString(found[1])
		}
	}
	if !strings.HasPrefix(string(text), "n1 follower\n") || !strings.Contains(string(text), "\n  term: 1\n") {
		t.Errorf("the copied text is %q, want the description of n1", text)
	}
	tm.wait(fmt.Sprintf("copied %d bytes", len(text)))
}

func TestSignalsRestoreTheTerminal(t *testing.T) {
	t.Parallel()
	for _, s := range []syscall.Signal{syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT, syscall.SIGINT} {
		t.Run(s.String(), func(t *testing.T) {
			tm := raftviz(t)
			tm.wait("no leader")
			tm.typeKeys("P")
			tm.wait("playing")
			if err := tm.cmd.Process.Signal(s); err != nil {
				t.Fatal(err)
			}
			if code, _ := tm.exit(); code != 128+int(s) {
				t.Errorf("the exit status is %d, want %d", code, 128+int(s))
			}
		})
	}
}

// TestSuspendAndResume suspends the program with ctrl-z in a shell with job control, and resumes
// it with fg.
func TestSuspendAndResume(t *testing.T) {
	t.Parallel()
	shell := program("raftviz")
	shell.Path = "/bin/sh"
	shell.Args = []string{"sh", "-c", `set -m; "$0"; echo "it has stopped"; read line; fg; echo "it ended with $?"`, os.Args[0]}
	tm := inTerminal(t, shell)
	tm.wait("no leader")
	tm.typeKeys("\x1a")
	tm.wait("it has stopped")
	tm.checkModes()
	tm.checkSettings()
	tm.typeKeys("\n")
	tm.wait("no leader") // the program draws the screen again
	tm.typeKeys("T")
	tm.wait("tick 1")
	if got := tm.modes().changed(); got != changedModes {
		t.Errorf("after fg, the terminal has %q, want %q", got, changedModes)
	}
	tm.typeKeys("q")
	tm.wait("quit without saving?")
	tm.typeKeys("y")
	if _, output := tm.exit(); !strings.Contains(output, "it ended with 0") {
		t.Errorf("the output ends with %q, want the exit status 0", output)
	}
}

func TestWithoutATerminalTheErrorSaysWhatToRun(t *testing.T) {
	t.Parallel()
	file, err := os.Create(t.TempDir() + "/out")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	for name, prepare := range map[string]func(*exec.Cmd){
		"no terminal":      func(*exec.Cmd) {},
		"input is a pipe":  func(c *exec.Cmd) { c.Stdin = strings.NewReader("q") },
		"output is a file": func(c *exec.Cmd) { c.Stdout = file },
	} {
		t.Run(name, func(t *testing.T) {
			cmd := program("raftviz")
			var output strings.Builder
			cmd.Stdout, cmd.Stderr = &output, &output
			prepare(cmd)
			_ = cmd.Run()
			checkRefused(t, cmd.ProcessState.ExitCode(), output.String())
		})
	}
	if info, err := file.Stat(); err != nil || info.Size() > 0 {
		t.Errorf("the program has written to the file: %v, %v", info, err)
	}
}

// The program needs a terminal for its input and its output, and the terminal must not be dumb.
func TestAnUnsuitableTerminalIsRefused(t *testing.T) {
	t.Parallel()
	for name, script := range map[string]string{
		"output is a file": `"$0" > /dev/null`, "input is a file": `"$0" < /dev/null`,
		"TERM is dumb": `TERM=dumb "$0"`, "TERM is empty": `TERM= "$0"`, "TERM is not set": `unset TERM; "$0"`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			shell := program("raftviz")
			shell.Path, shell.Args = "/bin/sh", []string{"sh", "-c", script, os.Args[0]}
			tm := inTerminal(t, shell)
			code, output := tm.exit()
			checkRefused(t, code, output)
			if changed := tm.modes(); len(changed) > 0 {
				t.Errorf("the program has set or reset the modes %v", changed)
			}
		})
	}
}

// checkRefused fails unless the program has ended with status 2 and one line that names the command
// for a run without a terminal.
func checkRefused(t *testing.T, code int, output string) {
	t.Helper()
	if code != 2 || !strings.Contains(output, "raftviz run") || strings.Count(strings.TrimSpace(output), "\n") > 0 {
		t.Errorf("the exit status is %d, the output %q; want 2, and one line with \"raftviz run\"", code, output)
	}
}

// runBuggy runs the program with the additional keys of bugKeys, which make it panic.
func runBuggy() error {
	d := &panicking{Session: session.New("")}
	m := newModel(d, grid.Plain(), "cluster seed=42")
	m.keys = append(m.keys, bugKeys(d)...)
	err := m.loop(context.Background())
	_ = m.engine.Close()
	return err
}
