package script

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Comparison compares the run of a test scenario with the output that the file expects. It writes the steps as raft's
// package rafttest would, and compares the facts in both texts: see fact. It finds no difference in other scripts.
type Comparison struct {
	script *Script
	// output is the text for the steps since the last line.
	output strings.Builder
	// before is the view after the last step.
	before view.View
	// written has the entry that each node has saved last at each index.
	written map[written]raftpb.Entry
}

// written is an index in the WAL of a node.
type written struct {
	node  view.NodeID
	index uint64
}

// Difference is the error for a command of a test scenario whose result is not the expected output.
type Difference struct{ *say.Text }

func (d *Difference) Error() string { return d.String() }

// Compare returns a Comparison for a run of the script. Its Step must be called with each step, and its Ran after each line.
func (s *Script) Compare() *Comparison {
	return &Comparison{script: s, written: map[written]raftpb.Entry{}}
}

// Step adds a step.
func (c *Comparison) Step(s *view.Step) {
	if c.script.scenario == nil {
		return
	}
	for i := range s.Events {
		switch e := &s.Events[i]; e.Kind {
		case view.Took:
			fmt.Fprintln(&c.output, describeReady(e.Ready()))
		case view.SavedWAL:
			for _, entry := range e.Ready().Entries {
				c.written[written{e.Node, entry.Index}] = entry
			}
		case view.Delivered, view.Dropped, view.SentByHand:
			fmt.Fprintln(&c.output, raft.DescribeMessage(node.ToMessage(e.Message()), noData))
		}
	}
	if rd := s.AsyncReady(&c.before); rd != nil {
		c.output.WriteString(describeThreads(s, c.before.Node(s.Node), rd))
	}
	c.before = s.View
}

// Ran is called after Lines[i] has run, with the view after it. If the line ends a command of the scenario whose output
// differs, Ran returns a *Difference for the first fact that differs.
func (c *Comparison) Ran(i int, v *view.View) error {
	lines := c.script.Lines
	d := c.script.scenario[lines[i].Number]
	if d == nil || i+1 < len(lines) && lines[i+1].Number == d.line {
		return nil
	}
	got, want := facts(c.output.String()+c.describeState(d, v)), facts(d.output)
	c.output.Reset()
	if d.isQuiet() || slices.Equal(got, want) {
		return nil
	}
	at := 0
	for at < min(len(got), len(want)) && got[at] == want[at] {
		at++
	}
	version, _ := v.RaftVersion()
	return &Difference{say.New("%s: the expected output has %s, but the lab on raft %s has %s", d.name, factAt(want, at), version.String(), factAt(got, at))}
}

func factAt(all []string, i int) any {
	if i < len(all) {
		return strconv.Quote(all[i])
	}
	return say.Word("nothing more")
}

// fact matches the parts of rafttest's output that are compared. The data of a normal entry is not, because the lab
// proposes puts. raft's log is not either.
var fact = regexp.MustCompile(strings.Join([]string{
	`Ready MustSync=\w+`,
	`Lead:\d+ State:\w+`,
	`HardState Term:\d+( Vote:\d+)? Commit:\d+`,
	`(?m:^ *(Entries|CommittedEntries|Messages):$)`,
	`\d+/\d+ Entry(Normal|ConfChange(V2)?( [vlru]\d+)*)`,
	`\w+->\w+ Msg\w+ Term:\d+ Log:\d+/\d+( Rejected \(Hint: \d+\))?( Commit:\d+)?( Vote:\d+)?`,
	`Index:\d+ Term:\d+ ConfState:.* AutoLeave:\w+`,
	`\d+: State\w+ [^\[\n]*`, // a role or a progress, without the mark [full]
}, "|"))

var logLine = regexp.MustCompile(`(?m)^ *(DEBUG|INFO|WARN|ERROR) .*$`)

// facts returns the facts in an output, in their order.
func facts(output string) []string {
	return say.Each(fact.FindAllString(logLine.ReplaceAllString(output, ""), -1), strings.TrimSpace)
}

func noData([]byte) string { return "" }

func describeReady(rd *view.Ready) string {
	out := raft.Ready{SoftState: rd.Soft, HardState: rd.Hard, Entries: rd.Entries, CommittedEntries: rd.CommittedEntries, MustSync: rd.MustSync}
	if rd.Snapshot != nil {
		out.Snapshot = node.ToSnapshot(rd.Snapshot)
	}
	out.Messages = say.Each(rd.Messages, node.ToMessage)
	text := raft.DescribeReady(out, noData)
	if hasStorageMessage := len(rd.Plan) > 1; rd.Async && hasStorageMessage && len(rd.Messages) == 0 {
		text += "Messages:\n"
	}
	return text
}

// describeState returns the output of the commands that print the state of nodes, "" for other commands.
func (c *Comparison) describeState(d *directive, v *view.View) string {
	switch d.name {
	case "raft-state":
		return describeRoles(d, v)
	case "status":
		return describeProgress(nodeOf(v, d.values["0"]))
	case "raft-log", "compact":
		return c.describeLog(nodeOf(v, d.values["0"]))
	}
	return ""
}

// nodeOf returns the node with a number. A node that the lab has not started yet is empty, as in rafttest.
func nodeOf(v *view.View, number string) *view.Node {
	id, _ := strconv.ParseUint(number, 10, 64)
	if n := v.Node(view.NodeID(id)); n != nil {
		return n
	}
	return &view.Node{ID: view.NodeID(id), Config: &view.Config{}, Log: view.NewLog(0, 0), Disk: &view.Disk{}}
}

// describeRoles has a line for each node in the expected output.
func describeRoles(d *directive, v *view.View) string {
	var text strings.Builder
	for _, expected := range facts(d.output) {
		number, _, _ := strings.Cut(expected, ":")
		n, votes := nodeOf(v, number), "Non-Voter"
		if n.Config.IsVoter(n.ID) {
			votes = "Voter"
		}
		fmt.Fprintf(&text, "%s: %v (%s) Term:%d Lead:%d\n", number, raft.StateType(n.Role), votes, n.Term, uint64(n.Lead))
	}
	return text.String()
}

// describeProgress follows Progress.String in raft's package tracker.
func describeProgress(n *view.Node) string {
	var text strings.Builder
	for _, p := range n.Progress {
		fmt.Fprintf(&text, "%d: %v match=%d next=%d", uint64(p.ID), tracker.StateType(p.State), p.Match, p.Next)
		if p.Learner {
			text.WriteString(" learner")
		}
		if p.Paused {
			text.WriteString(" paused")
		}
		if p.PendingSnapshot > 0 {
			fmt.Fprintf(&text, " pendingSnap=%d", p.PendingSnapshot)
		}
		if !p.RecentActive {
			text.WriteString(" inactive")
		}
		if p.Inflight > 0 {
			fmt.Fprintf(&text, " inflight=%d", p.Inflight)
		}
		text.WriteString("\n")
	}
	return text.String()
}

// describeLog has the saved entries of a node, also those that its raft has replaced since.
func (c *Comparison) describeLog(n *view.Node) string {
	var entries []raftpb.Entry
	for i := n.Log.First(); i <= min(n.Saved(), n.Log.Last()); i++ {
		entries = append(entries, *n.Log.Entry(i))
	}
	for i := n.Disk.Last - uint64(n.Overwritten) + 1; i <= n.Disk.Last; i++ {
		entries = append(entries, c.written[written{n.ID, i}])
	}
	return raft.DescribeEntries(entries, noData)
}
