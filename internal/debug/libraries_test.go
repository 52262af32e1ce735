//go:build unix

package debug_test

import (
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"net/url"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/server/v3/etcdserver/api/rafthttp"
	newestraft "go.etcd.io/raft/v3"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	buildpkg "raftviz/internal/debug/build"
)

// libraryCall is a row of testdata/subject/calls.go. Its name begins with the method or function that it calls.
type libraryCall struct {
	name string
	// on is the node that makes the call. kill is a node that is killed first, 0 for none.
	on, kill int
	// want is what the program observes with the real libraries.
	want string
	// A difference that must stay has the observation under debug, and the words of the manual.
	inDebug, manual string
}

const exceeded = "context deadline exceeded"

// libraryCalls run in this order on one cluster.
var libraryCalls = []libraryCall{
	{name: "context.WithTimeout", on: 1, want: "true true " + exceeded + " " + exceeded + " " + exceeded},
	{name: "context.WithTimeout that ends early", on: 1, want: "context canceled gone " + exceeded},
	{name: "time.After", on: 1, want: "early false"},
	{name: "time.Sleep", on: 1, want: "true"},
	{name: "Transport.Start", on: 1, want: "<nil> 10"},
	{name: "Transport.Handler", on: 2, want: "405 Method Not Allowed"},
	{name: "Transport.Get", on: 1, want: "true false"},
	{name: "Transport.ActivePeers", on: 3, want: "true"},
	{name: "Transport.ActivePeers", on: 1, want: "true"},
	{name: "Node.Status", on: 1, want: "1 StateFollower 1 3 (1 2 3)"},
	{name: "Node.Propose without a leader", on: 1, want: exceeded + " " + exceeded},
	{name: "Node.Campaign", on: 1, want: "<nil> true 2"},
	{name: "Node.Propose", on: 1, want: "<nil> true"},
	{name: "Node.Ready", on: 2, want: "true true"},
	{name: "Node.Advance", on: 1, want: "true 5"},
	{name: "Node.Step", on: 2, want: "<nil> <nil> <nil> true 2"},
	{name: "Node.ReadIndex", on: 2, want: "<nil> 6"},
	{name: "Node.TransferLeadership", on: 1, want: "true true true"},
	{name: "Node.ProposeConfChange", on: 1, want: "<nil> true"},
	{name: "Node.ApplyConfChange", on: 1, want: "[1 2 3] [9]"},
	{name: "Node.ReportSnapshot", on: 1, want: "StateSnapshot StateProbe"},
	{name: "Node.ReportUnreachable", on: 1, want: "StateReplicate StateProbe"},
	{name: "Node.ForgetLeader", on: 2, want: "1 <nil> 0"},
	{name: "Transport.Send", on: 1, want: "true true"},
	{name: "Transport.Pause", on: 2, want: "true true true"},
	{name: "Transport.Resume", on: 2, want: "true true"},
	{name: "Transport.CutPeer", on: 2, want: "true true true"},
	{name: "Transport.MendPeer", on: 2, want: "true"},
	{name: "Node.Stop", on: 3, want: "7 <nil> 0 []"},
	{name: "Transport.ActivePeers after a crash", on: 1, kill: 3, want: "true"},
	{name: "Transport.ActiveSince", on: 1, want: "false true true true"},
	{name: "Transport.UpdatePeer", on: 1, want: "true failed NewURLs"},
	{name: "Transport.RemovePeer", on: 1, want: "<nil> true"},
	{name: "Transport.AddPeer", on: 1, want: "true"},
	{name: "Transport.RemoveAllPeers", on: 1, want: "0 true"},
	{name: "Transport.AddRemote", on: 1, want: "<nil> true true true"},
	{name: "Transport.Stop", on: 1, want: "true transport stopped"},
	{name: "Node.Tick", on: 2, want: "StateCandidate", inDebug: "StateFollower", manual: "ignores your calls of `Tick`"},
	{name: "Transport.SendSnapshot", on: 2, want: "false", inDebug: "the program uses Transport.SendSnapshot", manual: "`SendSnapshot`"},
}

func TestEachReplacedMethodHasARow(t *testing.T) {
	t.Parallel()
	var replaced []string
	for name, library := range map[string]reflect.Type{"Node": reflect.TypeFor[newestraft.Node](), "Transport": reflect.TypeFor[*rafthttp.Transport]()} {
		for method := range library.Methods() {
			replaced = append(replaced, name+"."+method.Name)
		}
	}
	for name, functions := range buildpkg.TimerCalls {
		for _, function := range functions {
			replaced = append(replaced, name+"."+function)
		}
	}
	for _, name := range replaced {
		if !slices.ContainsFunc(libraryCalls, func(c libraryCall) bool { return c.name == name }) {
			t.Errorf("libraryCalls has no row for %s", name)
		}
	}
	manual := read("../../docs/debug-reference.md")
	for _, c := range libraryCalls {
		if c.inDebug != "" && (c.manual == "" || !strings.Contains(manual, c.manual)) {
			t.Errorf("docs/debug-reference.md does not say that %s differs", c.name)
		}
	}
}

func TestAProgramObservesTheSameAsWithTheRealLibraries(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := subjectFolder(t)
	t.Run("plain", func(t *testing.T) {
		t.Parallel()
		nodes := startPlain(t, dir)
		for _, c := range libraryCalls {
			if c.kill != 0 {
				_ = nodes[c.kill-1].Process.Kill()
			}
			if got := nodes[c.on-1].observe(t, c.name); got != c.want {
				t.Errorf("%s: got %q, want %q", c.name, got, c.want)
			}
		}
	})
	t.Run("debug", func(t *testing.T) {
		t.Parallel()
		r := start(t, build(t, dir))
		r.do("cluster; settle")
		for _, c := range libraryCalls {
			if c.kill != 0 {
				r.do(fmt.Sprint("crash ", c.kill))
			}
			got := r.observe(c)
			if c.inDebug == "" && got != c.want || !strings.HasPrefix(got, c.inDebug) {
				t.Errorf("%s: got %q, but with the real libraries %q", c.name, got, c.want)
			}
		}
	})
}

// subjectFolder returns a module with the program in testdata/subject.
func subjectFolder(t *testing.T) string {
	dir := t.TempDir()
	for _, path := range append(must(filepath.Glob("testdata/subject/*.go")), "../live/upstream/go.mod", "../live/upstream/go.sum") {
		write(t, filepath.Join(dir, filepath.Base(path)), read(path))
	}
	runGo(t, dir, "mod", "edit", "-droprequire", "raftviz/cluster/recorder/raft")
	return dir
}

// observe runs the cluster until a call has its answer. If the process ends instead, it returns the reason.
func (r run) observe(c libraryCall) string {
	lab := r.Lab()
	seen := lab.Len()
	r.do(fmt.Sprintf("get %q via %d", c.name, c.on))
	for range 2000 { // a call gives up after 1000 ticks
		for ; seen < lab.Len(); seen++ {
			for _, e := range lab.Step(seen).Events {
				switch e.Kind {
				case view.Got:
					return e.Request().Value
				case view.Stopped:
					return e.Reason.String()
				}
			}
		}
		r.do("run 1")
	}
	return "no answer"
}

// plainNode is a process of a program that was built without raftviz.
type plainNode struct {
	*exec.Cmd
	address string
}

// startPlain builds a program, and starts three nodes on loopback.
func startPlain(t *testing.T, dir string) (nodes []plainNode) {
	executable := filepath.Join(t.TempDir(), "plain")
	runGo(t, dir, "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", executable, ".")
	ports := freePorts(6)
	peers := fmt.Sprintf("http://127.0.0.1:%s,http://127.0.0.1:%s,http://127.0.0.1:%s", ports[3], ports[4], ports[5])
	for i, port := range ports[:3] {
		cmd := exec.CommandContext(t.Context(), executable, "--id", fmt.Sprint(i+1), "--cluster", peers, "--port", port)
		cmd.Dir, cmd.Stderr = t.TempDir(), t.Output()
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = cmd.Wait() })
		nodes = append(nodes, plainNode{cmd, "127.0.0.1:" + port})
	}
	for _, n := range nodes {
		n.awaitListener(t)
	}
	return nodes
}

// freePorts returns ports below those of outgoing connections, and below those of debug.
func freePorts(count int) (ports []string) {
	for port := 20000 + rand.IntN(9000); len(ports) < count; port++ {
		if listener, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port)); err == nil {
			_ = listener.Close()
			ports = append(ports, fmt.Sprint(port))
		}
	}
	return ports
}

func (n plainNode) awaitListener(t *testing.T) {
	for began := time.Now(); time.Since(began) < time.Minute; time.Sleep(10 * time.Millisecond) {
		if connection, err := net.Dial("tcp", n.address); err == nil {
			_ = connection.Close()
			return
		}
	}
	t.Fatalf("nobody listens on %s", n.address)
}

func (n plainNode) observe(t *testing.T, name string) string {
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: 2 * time.Minute}
	response, err := client.Get("http://" + n.address + "/" + url.PathEscape(name))
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	defer response.Body.Close()
	return string(must(io.ReadAll(response.Body)))
}
