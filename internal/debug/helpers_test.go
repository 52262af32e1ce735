//go:build unix

package debug_test

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/labtest"
	"raftviz/cluster/program"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/debug"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func write(t testing.TB, path, text string) {
	t.Helper()
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
		t.Fatal(err)
	}
}

func read(path string) string { return string(must(os.ReadFile(path))) }

func runGo(t testing.TB, dir string, args ...string) string {
	t.Helper()
	cmd, complaints := exec.Command("go", args...), new(strings.Builder)
	cmd.Dir, cmd.Stderr = dir, complaints
	output, err := cmd.Output()
	if err != nil {
		t.Fatalf("go %v: %v: %s", args, err, complaints)
	}
	return strings.TrimSpace(string(output))
}

// edited returns the small node with edits, which are pairs of an old and a new text.
func edited(t testing.TB, edits ...string) string {
	t.Helper()
	source := labtest.JoinGoFiles(program.SmallNodeFiles())
	for i := 0; i < len(edits); i += 2 {
		if !strings.Contains(source, edits[i]) {
			t.Fatalf("the small node has no %q", edits[i])
		}
		source = strings.Replace(source, edits[i], edits[i+1], 1)
	}
	return source
}

// module returns a folder with a main.go and the module files of the small node.
func module(t testing.TB, source string) string {
	dir := filepath.Join(t.TempDir(), "my node")
	write(t, dir+"/main.go", source)
	for _, name := range []string{"/go.mod", "/go.sum"} {
		write(t, dir+name, read("../../cmd/raftviz/smallnode"+name+".txt"))
	}
	return dir
}

// raftexample returns a folder with upstream's unchanged source, in the version that a module pins.
func raftexample(t *testing.T, pinning string) string {
	dir, source := t.TempDir(), runGo(t, pinning, "list", "-f", "{{.Dir}}", "go.etcd.io/etcd/v3/contrib/raftexample")
	for _, path := range append(must(filepath.Glob(source+"/*.go")), pinning+"/go.mod", pinning+"/go.sum") {
		write(t, filepath.Join(dir, filepath.Base(path)), read(path))
	}
	runGo(t, dir, "mod", "edit", "-droprequire", "raftviz/cluster/recorder/raft")
	return dir
}

// patience is generous, because no test but one expects a statement to block.
const patience = 25 * time.Second

func build(t testing.TB, dir string, arguments ...string) *debuggee.Program {
	t.Helper()
	p, err := debug.BuildWith(t.Context(), dir, debug.Options{Arguments: arguments, Patience: patience})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// smallNode builds the small node with edits. It takes a snapshot after each few entries.
func smallNode(t testing.TB, edits ...string) *debuggee.Program {
	return build(t, module(t, edited(t, edits...)), "--snapshot", "4")
}

// run is a session of a program.
type run struct {
	*session.Session
	t testing.TB
}

func start(t testing.TB, p *debuggee.Program) run {
	r := run{session.OfProgram(p), t}
	t.Cleanup(func() { r.Close() })
	return r
}

const elected = "settle; campaign 1; settle; "

// do runs commands with semicolons between them, and returns their output in one line. As in a script, a violation is no error.
func (r run) do(lines string) string {
	r.t.Helper()
	var all []string
	for _, line := range labtest.Lines(lines) {
		output, err := r.Do(line)
		if err != nil && !errors.As(err, new(*cluster.Violated)) {
			r.t.Fatalf("%s: %v", line, err)
		}
		all = append(all, strings.Fields(say.English(output))...)
	}
	return strings.Join(all, " ")
}

func (r run) fails(line, want string) {
	r.t.Helper()
	if _, err := r.Do(line); err == nil || !strings.Contains(err.Error(), want) {
		r.t.Fatalf("%s: the error is %v, want %q", line, err, want)
	}
}

// events returns the sentences of all events of a kind, in lines.
func (r run) events(kind view.EventKind) string {
	var all strings.Builder
	r.Lab().Kept().Walk(0, func(_ int, events []view.Event) bool {
		for _, e := range events {
			if e.Kind == kind {
				all.WriteString(e.String() + "\n")
			}
		}
		return true
	})
	return all.String()
}

func (r run) saw(kind view.EventKind, want string) {
	r.t.Helper()
	if got := r.events(kind); !strings.Contains(got, want) {
		r.t.Errorf("the events %v lack %q:\n%s", kind, want, got)
	}
}

// findings returns the breaches, the violations and the failures of nodes.
func (r run) findings() string {
	r.do("check")
	all := r.events(view.Breached) + r.events(view.Violated)
	for _, n := range r.View().Nodes {
		all += n.Failure.String()
	}
	return all
}

func (r run) findsNothing() {
	r.t.Helper()
	if found := r.findings(); found != "" {
		r.t.Error(found)
	}
}
