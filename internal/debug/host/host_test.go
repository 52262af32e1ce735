//go:build unix

package host

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
)

// endCommand ends a command in a shell script, as the agent does.
const endCommand = `; printf '\0raftviz\0\n'; echo '{"Kind":"done"}' >&4; read next <&3`

// shellHost returns a host whose program is a shell script. Its $1 is the node's port.
func shellHost(t *testing.T, script string) *Host {
	t.Helper()
	h, err := New(t.Context(), Config{Executable: "/bin/sh", Arguments: []string{"-c", "read command <&3; " + script, "sh", "{port}"}, ShownNames: shownNames})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = h.Close() })
	return h
}

// firstExchange starts n1, and returns the texts of its first notes and its error, each in a line.
func firstExchange(t *testing.T, h *Host) string {
	t.Helper()
	p, err := h.Start(debuggee.Place{ID: 1, LastPeer: 1})
	if err != nil {
		t.Fatal(err)
	}
	defer p.Kill()
	notes, err := p.Exchange(wire.Command{Kind: wire.Start})
	var lines []string
	for _, n := range notes {
		lines = append(lines, n.Text)
	}
	if err != nil {
		lines = append(lines, "error: "+err.Error())
	}
	return strings.Join(lines, "\n")
}

func TestOutputAndNotesAreTheSameInEachRun(t *testing.T) {
	for script, want := range map[string]string{
		`echo "2027/01/02 03:04:05.678 listens on :$1" >&2`:                        "listens on :{port of n1}",
		`echo "{\"Kind\":\"listens\",\"Text\":\":$1\"}" >&4`:                       ":{port of n1}",
		`printf 'no \033[2J line break'`:                                           `no \x1b[2J line break`,
		`printf '%s\n' '{"Kind":"stack","Text":"main.f()\n\tnode/main.go:3"}' >&4`: "f (dir/main.go:3)",
		`for i in $(seq 52); do echo x; done`:                                      "(raftviz has left out 2 lines)" + strings.Repeat("\nx", maxLines),
	} {
		if got := firstExchange(t, shellHost(t, script+endCommand)); got != want {
			t.Errorf("%s: got %q, want %q", script, got, want)
		}
	}
}

func TestTheEndOfAProcessIsExplained(t *testing.T) {
	const trace = `goroutine 1 [running]:\nlog.Panic(0x1)\n\tlog/log.go:9 +0x1\nmain.f()\n\tnode/main.go:3 +0x1\nmain.main()\n\tnode/main.go:8 +0x1\n`
	labelled := strings.Replace(trace, "]:", "] {job: raft}:", 1) // with labels of runtime/pprof
	for script, want := range map[string]string{
		`printf 'panic: boom\n\n` + labelled + `'; exit 2`: "panic: boom\n  at dir/main.go:3\n  at dir/main.go:8\nerror: panic: boom (dir/main.go:3)",
		`exit 3`:                 "error: the program ended with exit status 3",
		`echo a; echo b; exit 1`: "error: the program ended with exit status 1; its last output is: b",
		`printf 'panic: boom\n\n` + trace + `'; exit 2`:               "panic: boom\n  at dir/main.go:3\n  at dir/main.go:8\nerror: panic: boom (dir/main.go:3)",
		`echo flag provided but not defined: -id; echo Usage; exit 2`: "error: flag provided but not defined: -id; give the program's flags after --",
		`echo invalid value x; echo Usage; exit 2`:                    "its last output is: invalid value x",
		`yes '{"Kind":"sync"}' >&4`:                                   "it made over 100000 calls",
	} {
		if got := firstExchange(t, shellHost(t, script)); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", script, got, want)
		}
	}
}

func TestAFolderIsEmptyAtFirstAndLastsUntilClose(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("TMPDIR", "relative")
	if err := os.Mkdir("relative", 0o700); err != nil {
		t.Fatal(err)
	}
	h := shellHost(t, `ls; touch wal; test -d "$TMPDIR" || echo no temporary folder`+endCommand)
	for _, want := range []string{"", "wal"} {
		if got := firstExchange(t, h); got != want {
			t.Errorf("the process prints %q, want %q", got, want)
		}
	}
	err := h.Close()
	if left, _ := filepath.Glob("relative/*"); err != nil || left != nil {
		t.Errorf("Close leaves %v: %v", left, err)
	}
}

// The process ends by itself, as after a write to a pipe that nobody reads. So it cannot end its child.
func TestABlockOfPortsIsClaimedAndChecked(t *testing.T) {
	h := shellHost(t, "")
	if second, err := listen(h.first); err == nil {
		second.Close()
		t.Error("another host can claim the block")
	}
	taken, err := listen(h.clientPort(2))
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	if err := h.checkFree(); !strings.Contains(fmt.Sprint(err), fmt.Sprint(h.clientPort(2))) {
		t.Errorf("the check of a block with a used port returns %v", err)
	}
}

func TestTheFilesOfANodeHaveNoLink(t *testing.T) {
	dir := t.TempDir()
	if CheckNodeFiles(dir) != nil || CheckNodeFiles(dir+"/missing") == nil {
		t.Error("only a folder must be accepted")
	}
	if err := os.Symlink(dir, dir+"/link"); err != nil || CheckNodeFiles(dir) == nil {
		t.Errorf("a link is accepted (%v)", err)
	}
}

func TestOnlyAFailureBetweenTwoCommandsNamesTheRealClock(t *testing.T) {
	const ends = `; printf '\0raftviz\0\n'; exec 3<&-; echo '{"Kind":"done"}' >&4; exit `
	for script, namesClock := range map[string]bool{":" + ends + "1": true, ":" + ends + "0": false, ":" + endCommand + "; exit 1": false} {
		p, err := shellHost(t, script).Start(debuggee.Place{ID: 1, LastPeer: 1})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := p.Exchange(wire.Command{Kind: wire.Start}); err != nil {
			t.Fatal(err)
		}
		_, err = p.Exchange(wire.Command{Kind: wire.Tick})
		if p.Kill(); err == nil || strings.Contains(err.Error(), "its own timers use the real clock") != namesClock {
			t.Errorf("%s: the error is %v", script, err)
		}
	}
}
