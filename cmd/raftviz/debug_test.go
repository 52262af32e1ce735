//go:build linux

package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"

	"raftviz/cluster/labtest"
)

// processesBelow counts the processes whose working directory is below a folder.
func processesBelow(dir string) (count int) {
	links, _ := filepath.Glob("/proc/[0-9]*/cwd")
	for _, link := range links {
		if cwd, _ := os.Readlink(link); strings.HasPrefix(cwd, dir+"/") {
			count++
		}
	}
	return count
}

func awaitProcesses(t *testing.T, dir string, want int) {
	t.Helper()
	for began := time.Now(); processesBelow(dir) != want; time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > 10*time.Minute {
			t.Fatalf("there are %d processes, want %d", processesBelow(dir), want)
		}
	}
}

// programWithChild writes the small node, and lets each of its processes start another one.
func programWithChild(t *testing.T) string {
	dir := t.TempDir()
	if err := writeProgram(dir); err != nil {
		t.Fatal(err)
	}
	const source = `package main; import "os/exec"; func init() { must(exec.Command("sleep", "1200").Start()) }`
	if err := os.WriteFile(dir+"/child.go", []byte(source), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestNoProcessOfAProgramOutlivesRaftviz(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := programWithChild(t)
	// SIGQUIT ends raftviz as a panic in any goroutine does.
	for _, signal := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGQUIT, syscall.SIGKILL} {
		c := startChild(t, "run 100000\n", "debug", "--quiet", "--run", "-", dir)
		awaitProcesses(t, c.tmp, 6)
		if err := c.Process.Signal(signal); err != nil {
			t.Fatal(err)
		}
		_ = c.Wait()
		if awaitProcesses(t, c.tmp, 0); signal == syscall.SIGINT || signal == syscall.SIGTERM {
			checkEmpty(t, c.tmp)
		}
	}

	tmp, screen := t.TempDir(), exec.Command("raftviz", "debug", dir)
	screen.Env = append(os.Environ(), "TMPDIR="+tmp, "TERM=screen", "XDG_STATE_HOME="+t.TempDir())
	terminal, err := pty.StartWithSize(screen, &pty.Winsize{Cols: 120, Rows: 36})
	if err != nil {
		t.Fatal(err)
	}
	defer terminal.Close()
	for word := ""; !strings.Contains(word, "follower"); {
		if _, err := fmt.Fscan(terminal, &word); err != nil {
			t.Fatal(err)
		}
	}
	fmt.Fprint(terminal, "q")
	_, _ = io.Copy(io.Discard, terminal)
	if err := screen.Wait(); err != nil {
		t.Error(err)
	}
	awaitProcesses(t, tmp, 0)
	checkEmpty(t, tmp)
}

func TestDebugHasTheExitStatusOfRun(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := programWithChild(t)
	for status, script := range []string{"until leader != 0\ncontract\n", "expect leader == 1\n", "wipe 1\n"} {
		c := startChild(t, script, "debug", "--quiet", "--run", "-", dir)
		if _ = c.Wait(); c.ProcessState.ExitCode() != status {
			t.Errorf("%q: %v, want status %d: %s", script, c.ProcessState, status, &c.stderr)
		}
		checkEmpty(t, c.tmp)
	}
}

func TestDebugServesHTTPOnlyOnLoopback(t *testing.T) {
	for address, isAllowed := range map[string]bool{
		"": true, "127.0.0.1:12380": true, "[::1]:0": true, ":12380": false, "0.0.0.0:12380": false, "[::]:1": false, "127.0.0.1": false,
	} {
		if err := checkLoopback(address); (err == nil) != isAllowed {
			t.Errorf("%q: %v", address, err)
		}
	}
	for want, flags := range map[string][]string{"not a loopback address": {"--http=:0"}, "needs the screen": {"--http", "--run", "-"}} {
		_, err := execute(append([]string{"debug", "no-such-folder"}, flags...))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: the error is %v", flags, err)
		}
	}
}
