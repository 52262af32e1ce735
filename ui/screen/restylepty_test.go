//go:build unix

package screen

import (
	"strings"
	"testing"
	"time"

	"github.com/creack/pty"

	"raftviz/ui/screen/screentest"
)

func TestTheScreenAdaptsToItsTerminal(t *testing.T) {
	t.Parallel()
	for name, tt := range map[string]struct{ variable, replies, want string }{
		"silent":       {"TERM=tmux-256color", "", darkSelection},
		"white":        {"TERM=tmux-256color", screentest.White + screentest.UsualWidths, lightSelection},
		"GNU screen":   {"TERM=screen", screentest.UsualWidths + screentest.White, "\x1b[0;30mready"},
		"wide signs":   {"LANG=zh_CN.UTF-8", screentest.WideSigns, ":ascii"},
		"no UTF-8":     {"LANG=C", screentest.NoUTF8, "UTF-8"},
		"rows are cut": {"RUNEWIDTH_EASTASIAN=1", screentest.UsualWidths, "RUNEWIDTH_EASTASIAN"},
	} {
		t.Run(name, func(t *testing.T) {
			program := screentest.Program("raftviz")
			program.Env = append(program.Env, "NO_COLOR=", "CI=", "COLORTERM=", "COLORFGBG=", tt.variable)
			tm := screentest.InReplyingTerminal(t, program, pty.Winsize{}, tt.replies) // it reports no size either
			for deadline := time.Now().Add(screentest.WaitLimit); !strings.Contains(tm.NewOutput(), tt.want); time.Sleep(10 * time.Millisecond) {
				if time.Now().After(deadline) {
					t.Fatalf("the output has no %q: %q", tt.want, tm.NewOutput())
				}
			}
			tm.TypeKeys("q")
			if code, output := tm.Exit(); code != 0 || !strings.Contains(output, "\x1b]11;?") {
				t.Errorf("want a question for the background, and status 0; got %d, %q", code, output)
			}
		})
	}
}

func TestWithoutAShellTheProgramIsNotSuspended(t *testing.T) {
	t.Parallel()
	tm := screentest.InTerminal(t, screentest.Program("raftviz"))
	tm.Wait("n1 ▪ follower")
	tm.TypeKeys("\x1a")
	tm.Wait("no shell could resume it")
	tm.TypeKeys("q")
	if code, _ := tm.Exit(); code != 0 {
		t.Errorf("the exit status is %d", code)
	}
}

func TestKeysThatAreTypedBeforeTheProgramStartsAreRun(t *testing.T) {
	t.Parallel()
	program := screentest.Program("raftviz")
	// The shell reads only the first line, while the terminal is still in its cooked mode.
	program.Path, program.Args = "/bin/sh", append([]string{"sh", "-c", `read line && exec "$@"`, "sh", program.Path}, program.Args[1:]...)
	tm := screentest.InTerminal(t, program)
	tm.TypeKeys("\r:theme\r")
	tm.Wait("the theme is auto")
	tm.TypeKeys("q")
	if code, _ := tm.Exit(); code != 0 {
		t.Errorf("the exit status is %d", code)
	}
}
