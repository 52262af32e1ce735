package commandtests

import (
	"fmt"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/rafttest"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/node"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// The test runs each of raft's own test scenarios twice, command by command: in raft's package
// rafttest, and translated for the lab. After each command, the nodes and the messages in flight
// must be the same.
func TestLabAgreesWithRaftsOwnScenarios(t *testing.T) {
	paths, err := filepath.Glob(filepath.Join(upstreamDir(t, "go.etcd.io/etcd/raft/v3"), "*.txt"))
	if err != nil || len(paths) == 0 {
		t.Fatalf("raft's module has no scenarios; the error is %v", err)
	}
	for _, path := range paths {
		t.Run(strings.TrimSuffix(filepath.Base(path), ".txt"), func(t *testing.T) {
			env := rafttest.NewInteractionEnv(nil)
			lab := play(t, path)
			datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
				output := env.Handle(t, *d)
				theirs, ours := fromUpstream(t, env), lab(d.Pos)
				// The lab starts a new node when the change is proposed. The scenarios have
				// add-nodes directly before or after that.
				ours.nodes = ours.nodes[:min(len(ours.nodes), len(theirs.nodes))]
				got, want := ours.lines(), theirs.lines()
				for i := range max(len(got), len(want)) {
					if g, w := at(got, i), at(want, i); g != w {
						t.Errorf("%s: the states differ after %s; the first difference:\nlab  has %s\nraft has %s", d.Pos, d.Cmd, g, w)
						break
					}
				}
				return output
			})
		})
	}
}

// The output in the files is that of raft's own tests. Run compares each Ready, each delivered message, and the roles,
// progress and logs that a scenario prints.
func TestRunHasTheExpectedOutputOfRaftsOwnScenarios(t *testing.T) {
	for _, upstream := range []struct {
		module    string
		version   view.RaftVersion
		scenarios int
	}{
		{"go.etcd.io/etcd/raft/v3", view.Raft35, 10},
		{"go.etcd.io/raft/v3", view.Raft37, 28},
	} {
		paths, _ := filepath.Glob(filepath.Join(upstreamDir(t, upstream.module), "*.txt"))
		if len(paths) != upstream.scenarios {
			t.Errorf("%s has %d scenarios, want %d", upstream.module, len(paths), upstream.scenarios)
		}
		for _, path := range paths {
			t.Run(fmt.Sprint(upstream.version, "/", filepath.Base(path)), func(t *testing.T) {
				t.Parallel()
				v, err := runScenario(t, path, nil)
				if version, _ := v.RaftVersion(); err != nil || version != upstream.version {
					t.Errorf("the run on raft %v ends with %v, want %v and no error", version, err, upstream.version)
				}
			})
		}
	}
}

func TestRunNamesTheFirstDifferenceOfAScenarioOnAnotherVersion(t *testing.T) {
	path := filepath.Join(upstreamDir(t, "go.etcd.io/raft/v3"), "single_node.txt")
	_, err := runScenario(t, path, view.Versions{view.Raft35})
	want := `stabilize: the expected output has "Lead:0 State:StateCandidate", but the lab on raft 3.5 has "Lead:1 State:StateLeader"`
	if transcript.ExitStatus(err) != transcript.ExitUnmet || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("the error is %v, want %s", err, want)
	}
}

// runScenario runs a file as "raftviz run" does, and returns the last view.
func runScenario(t *testing.T, path string, versions view.Versions) (*view.View, error) {
	t.Helper()
	s, err := script.Open(path, nil)
	if err != nil {
		t.Fatal(err)
	}
	s.UseRaft(versions)
	on := session.New("")
	defer on.Close()
	err = transcript.Run(t.Context(), s, on, io.Discard, transcript.Quiet)
	return on.Lab().View(), err
}

// at returns line i, or a note that there are no more lines.
func at(lines []string, i int) string {
	if i < len(lines) {
		return lines[i]
	}
	return "nothing more"
}

// upstreamDir returns the directory with the scenarios of a raft module in go.mod.
func upstreamDir(t *testing.T, module string) string {
	t.Helper()
	out, err := exec.Command("go", "list", "-m", "-f", "{{.Dir}}", module).Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	return filepath.Join(strings.TrimSpace(string(out)), "testdata")
}

// outcome is the state after a command, in raft's own types. The data of a normal entry is the
// proposed text.
type outcome struct {
	nodes    []nodeOutcome
	messages []raftpb.Message
}

type nodeOutcome struct {
	raft.BasicStatus
	config raftpb.ConfState
	// first is the first index of the log, which can be empty.
	first   uint64
	entries []raftpb.Entry
	// ready is set if there is a Ready that is not fully processed.
	ready bool
	// progress has the ID, State, Match and Next of each member if the node is a leader.
	progress []view.Progress
}

// lines returns the compared values as text: each node, then the messages in flight.
func (o *outcome) lines() []string {
	var all []string
	for i := range o.nodes {
		for _, line := range o.nodes[i].lines() {
			all = append(all, fmt.Sprintf("n%d %s", o.nodes[i].ID, line))
		}
	}
	var inFlight []string
	for _, m := range o.messages {
		inFlight = append(inFlight, "in flight "+raft.DescribeMessage(m, nil))
	}
	// The order of messages from different nodes does not matter.
	slices.Sort(inFlight)
	return append(all, inFlight...)
}

func (n *nodeOutcome) lines() []string {
	lines := []string{
		fmt.Sprintf("role %v", n.RaftState),
		fmt.Sprintf("lead %d", n.Lead),
		fmt.Sprintf("term %d", n.Term),
		fmt.Sprintf("vote %d", n.Vote),
		fmt.Sprintf("commit %d", n.Commit),
		fmt.Sprintf("applied %d", n.Applied),
		fmt.Sprintf("has a Ready: %v", n.ready),
		fmt.Sprintf("configuration %v", &n.config),
		fmt.Sprintf("the log begins at %d", n.first),
	}
	// The text does not show the transition of a change, but the bytes do.
	for _, e := range n.entries {
		lines = append(lines, fmt.Sprintf("entry %s (%x)", raft.DescribeEntry(e, nil), e.Data))
	}
	for _, p := range n.progress {
		lines = append(lines, fmt.Sprintf("progress of n%d: %s, match %d, next %d", p.ID, p.State, p.Match, p.Next))
	}
	return lines
}

// fromUpstream returns the state of raft's test environment.
func fromUpstream(t *testing.T, env *rafttest.InteractionEnv) *outcome {
	t.Helper()
	o := &outcome{}
	for _, m := range env.Messages {
		// The lab loses messages to nodes that were not started.
		if m.To <= uint64(len(env.Nodes)) {
			o.messages = append(o.messages, m)
		}
	}
	for i := range env.Nodes {
		o.nodes = append(o.nodes, nodeFromUpstream(t, &env.Nodes[i]))
	}
	return o
}

func nodeFromUpstream(t *testing.T, n *rafttest.Node) nodeOutcome {
	t.Helper()
	status := n.Status()
	members := tracker.ProgressTracker{Config: status.Config}
	out := nodeOutcome{BasicStatus: status.BasicStatus, config: members.ConfState(), ready: n.HasReady()}
	first, err := n.FirstIndex()
	if err != nil {
		t.Fatal(err)
	}
	last, err := n.LastIndex()
	if err != nil {
		t.Fatal(err)
	}
	out.first = first
	if last >= first {
		if out.entries, err = n.Entries(first, last+1, 1<<20); err != nil {
			t.Fatal(err)
		}
	}
	for id, p := range status.Progress {
		out.progress = append(out.progress, view.Progress{ID: view.NodeID(id), State: view.ProgressState(p.State), Match: p.Match, Next: p.Next})
	}
	slices.SortFunc(out.progress, func(a, b view.Progress) int { return int(a.ID) - int(b.ID) })
	return out
}

// play opens a scenario as a script. The returned function runs the commands of one line,
// FILE:LINE, and returns the state of the lab after that.
func play(t *testing.T, path string) func(pos string) *outcome {
	t.Helper()
	commands, err := script.Open(path, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := session.New("")
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return func(pos string) *outcome {
		for len(commands.Lines) > 0 && fmt.Sprintf("%s:%d", path, commands.Lines[0].Number) == pos {
			if _, err := s.Run(commands.Lines[0].Command); err != nil {
				t.Fatalf("%s: %v", pos, err)
			}
			if commands.Lines[0].Command.StartsCluster() {
				// raft's environment has no transport that reports the status of snapshots.
				if _, err := s.Do("violate no-report-snapshot"); err != nil {
					t.Fatal(err)
				}
			}
			commands.Lines = commands.Lines[1:]
		}
		o := &outcome{}
		if s.Lab() == nil {
			return o
		}
		for _, n := range s.Lab().View().Nodes {
			if n != nil {
				o.nodes = append(o.nodes, fromView(t, n))
			}
		}
		for _, f := range s.Lab().View().Messages {
			m := node.ToMessage(f.Message)
			m.Entries = proposed(t, m.Entries)
			o.messages = append(o.messages, m)
		}
		return o
	}
}

func fromView(t *testing.T, n *view.Node) nodeOutcome {
	t.Helper()
	var entries []raftpb.Entry
	for i := n.Log.First(); i <= n.Saved(); i++ {
		entries = append(entries, *n.Log.Entry(i))
	}
	config := nodefacts.ToConfState(n.Config)
	config.AutoLeave = false // the copy of it in raft.Status is always false
	return nodeOutcome{
		BasicStatus: raft.BasicStatus{
			ID:        uint64(n.ID),
			HardState: raftpb.HardState{Term: n.Term, Vote: uint64(n.Vote), Commit: n.Commit},
			SoftState: raft.SoftState{Lead: uint64(n.Lead), RaftState: raft.StateType(n.Role)},
			Applied:   n.Applied,
		},
		config:   config,
		first:    n.Log.First(),
		entries:  proposed(t, entries),
		ready:    n.ReadyWaiting || n.Stage != view.NoStage,
		progress: n.Progress,
	}
}

// proposed returns the entries with the proposed text as data. The scripts put this text as the
// value of x.
func proposed(t *testing.T, entries []raftpb.Entry) []raftpb.Entry {
	t.Helper()
	entries = slices.Clone(entries)
	for i := range entries {
		e := &entries[i]
		if e.Type != raftpb.EntryNormal || len(e.Data) == 0 {
			continue
		}
		put, err := kv.Decode(e.Data)
		if err != nil || put.Key != "x" {
			t.Fatalf("entry %d/%d is a put of key %q, want x; the error is %v", e.Term, e.Index, put.Key, err)
		}
		e.Data = []byte(put.Val)
	}
	return entries
}
