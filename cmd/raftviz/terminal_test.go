//go:build unix

package main

import (
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/creack/pty"
)

func TestACommandWithoutAScreenAsksTheTerminalNothing(t *testing.T) {
	t.Parallel()
	c := exec.Command("raftviz", "info")
	c.Env = append(os.Environ(), "TERM=putty", "CI=", "NO_COLOR=", "COLORTERM=", "XDG_CONFIG_HOME="+t.TempDir())
	tty, err := pty.Start(c)
	if err != nil {
		t.Skip("this machine has no pseudo terminals: ", err)
	}
	defer tty.Close()
	output, _ := io.ReadAll(tty) // Linux ends it with an error
	knowsTerminal := regexp.MustCompile(`(?s)colours +ANSI\b.*terminal +putty`).Match(output)
	if err := c.Wait(); err != nil || strings.Contains(string(output), "\x1b") || !knowsTerminal {
		t.Errorf("%v; the output is %q", err, output)
	}
}
