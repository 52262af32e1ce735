//go:build unix

package main

import (
	"context"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftviz/cluster/labtest"
)

// hasFile reports whether there is a regular file below a directory.
func hasFile(dir string) (found bool) {
	_ = filepath.WalkDir(dir, func(_ string, e fs.DirEntry, err error) error {
		found = found || err == nil && e.Type().IsRegular()
		return nil
	})
	return found
}

// hasBegun reports whether a command has made what it must remove from the temporary directory.
func hasBegun(line, tmp string) bool {
	if strings.HasPrefix(line, "explore") { // its clusters are in memory, so it only has the directory of the process
		entries, _ := os.ReadDir(tmp)
		return len(entries) > 0
	}
	return hasFile(tmp)
}

func TestEachSubcommandEndsAndCleansUpAtEachSignal(t *testing.T) {
	t.Parallel()
	signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP) // so that the children do not ignore it, even below nohup
	dir, long := t.TempDir(), strings.Repeat("run 100000\n", 1000)
	for name, text := range map[string]string{
		"long.raft": long,
		"goal.raft": "student\n" + long + "expect true\n",
		"long.md":   "+++\ntitle = \"A\"\nlang = \"en\"\nminutes = 1\n+++\n## A\n```raft\n" + long + "```\n",
		"slow.go":   "package main\nimport \"go.etcd.io/etcd/raft/v3\"\ntype Node interface{ Ready() <-chan raft.Ready }\nfunc readyLoop(n Node) { b := make([]byte, 1<<24); for { copy(b, b[1:]) } }\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, line := range labtest.Sample([]string{
		"run long.raft", "explore --time 1h", "loop check --time 1h slow.go", "grade --time 1h goal.raft long.raft", "open --report -",
		"screenshot long.raft -o a.txt", "record long.raft -o a.cast", "walk check long.md", "walk export long.md -o a.html",
	}, 5) {
		for _, signal := range labtest.Sample([]syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP}, 3) {
			t.Run(line+"/"+signal.String(), func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				tmp := t.TempDir()
				c := exec.CommandContext(ctx, "raftviz", strings.Fields(line)...)
				c.Dir, c.Env = dir, append(os.Environ(), "TMPDIR="+tmp)
				stdin, _ := c.StdinPipe() // it stays open
				if err := c.Start(); err != nil {
					t.Fatal(err)
				}
				go func() { _, _ = io.WriteString(stdin, strings.Repeat("a line of a log\n", 100_000)) }()
				for !hasBegun(line, tmp) && ctx.Err() == nil {
					time.Sleep(time.Millisecond)
				}
				_ = c.Process.Signal(signal)
				err := c.Wait()
				if status := c.ProcessState.ExitCode(); status != 130 && status != 128+int(signal) {
					t.Errorf("the process ended with %v", err)
				}
				checkEmpty(t, tmp)
			})
		}
	}
}
