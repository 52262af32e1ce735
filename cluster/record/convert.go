package record

import (
	"cmp"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/availability"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func toID(id view.NodeID) ID { return ID(id) }

// MessageOf converts a message. It does not set Sent and Due: see InFlight.
func MessageOf(m *view.Message) Message {
	out := Message{
		ID: m.ID, Type: m.Type.String(), From: ID(m.From), To: ID(m.To), Term: m.Term,
		LogTerm: m.LogTerm, Index: m.Index, Commit: m.Commit, Reject: m.Reject,
		Entries: toEntries(m.Entries),
	}
	if context := m.ReadContext(); context != "" {
		out.Entries[0].Data = "context " + context
	}
	return out
}

// InFlight converts a message in flight, with the ticks at which it was sent and is due.
func InFlight(f view.InFlight) Message {
	m := MessageOf(f.Message)
	m.Sent = new(int(f.Sent))
	if f.Due != view.OnWire {
		m.Due = new(int(f.Due))
	}
	return m
}

// EntryOf converts an entry.
func EntryOf(e *raftpb.Entry) Entry {
	return Entry{e.Term, e.Index, e.Type.String(), view.DescribeData(e)}
}

// Of converts a view, including the logs and stores of all nodes.
func Of(v *view.View) *View {
	out := withoutLists(v)
	out.Messages = say.Each(v.Messages, InFlight)
	out.Nodes = say.Each(v.Nodes, toWholeNode)
	return out
}

// withoutLists converts a view, but leaves the lists of nodes and messages empty.
func withoutLists(v *view.View) *View {
	return &View{
		Step: v.Step, Tick: v.Tick, Leader: ID(v.KnownLeader()), Term: v.Term(),
		Available:  availability.IsAvailable(v),
		Nodes:      []WholeNode{},
		Names:      v.Names,
		Messages:   []Message{},
		Links:      toLinks(v.Links),
		Requests:   say.Each(v.Requests, RequestOf),
		Violations: say.Each(v.Violations, ViolationOf),
	}
}

// ViolationOf converts a violation.
func ViolationOf(v *view.Violation) Violation {
	return Violation{v.Property.String(), say.Each(v.Nodes, toID), v.Term, v.Index, v.Steps, v.Text.String(), v.Cause.String()}
}

func toWholeNode(n *view.Node) WholeNode {
	out := WithoutLog(n)
	out.KV = n.KV.Map()
	for i := n.Log.First(); i <= n.Log.Last(); i++ {
		out.Log = append(out.Log, EntryOf(n.Log.Entry(i)))
	}
	return out
}

func toLinks(l *view.Links) Links {
	l = cmp.Or(l, &view.Links{})
	return Links{
		Cut:    say.Each(l.Cut, toLink),
		Groups: say.Each(l.Groups, func(g []view.NodeID) []ID { return say.Each(g, toID) }),
		Rules: say.Each(l.Rules, func(r view.LinkRule) LinkRule {
			return LinkRule{toLink(r.Link), r.MinDelay, r.MaxDelay, r.LossPercent}
		}),
	}
}

func toLink(l view.Link) Link { return Link{ID(l.From), ID(l.To)} }

// RequestOf converts a client's request.
func RequestOf(r *view.Request) Request {
	return Request{r.ID, r.Kind.String(), ID(r.Node), r.Key, r.Value, r.Step, r.NoWait}
}

// StepOf converts a step. The result has only the nodes that the step changed. before is the view before the
// step. If before is nil, the result has all nodes. command becomes the field Command.
func StepOf(before *view.View, s *view.Step, command string) Step {
	out := Step{
		Step: s.View.Step, Tick: s.Tick, Command: command,
		Kind: s.Kind.String(), Node: ID(s.Node), Stage: s.Stage.String(),
		Events: say.Each(s.Events, EventOf),
		Nodes:  changed(before, &s.View),
		Ready:  toTakenReady(s),
	}
	if s.Message != nil {
		out.Message = new(MessageOf(s.Message))
	}
	return out
}

// changed converts the nodes that differ between two views. It compares only the fields of Node, and not logs
// and stores. If before is nil, it converts all nodes.
func changed(before, after *view.View) []Node {
	out := []Node{}
	for _, n := range after.Nodes {
		now := NodeOf(n)
		if before == nil || before.Node(n.ID) == nil || NodeOf(before.Node(n.ID)) != now {
			out = append(out, now)
		}
	}
	return out
}

// EventOf converts an event. The result has only the number or the position of the event's Subject.
func EventOf(e view.Event) Event {
	out := EventWithoutText(e)
	out.Text = e.String()
	return out
}

// EventWithoutText is EventOf without the field Text, which can have whole values.
func EventWithoutText(e view.Event) Event {
	out := Event{
		Event: e.Kind.String(), Node: ID(e.Node), Peer: ID(e.Peer), Term: e.Term, Index: e.Index,
		Count: int(e.Count), Bytes: int(e.Bytes), Synced: e.Synced,
	}
	if m := e.Message(); m != nil {
		out.Message = m.ID
	}
	if r := e.Request(); r != nil {
		out.Request = r.ID
	}
	if entry := e.Entry(); entry != nil {
		out.Term, out.Index = entry.Term, entry.Index
	}
	if rd := e.Ready(); rd != nil {
		out.Index = uint64(rd.Number)
	}
	return out
}

// NodeOf converts a node without its log, its store and the other fields that only WholeNode has.
func NodeOf(n *view.Node) Node {
	out := Node{
		ID: ID(n.ID), Up: n.Up, Remote: n.Remote, Watched: n.Watched, Silent: n.Silent, Removed: n.Removed, WaitsForNil: n.WaitsForNil,
		Role: n.Role.String(), Learner: n.Learner,
		Term: n.Term, Vote: ID(n.Vote), Lead: ID(n.Lead), Commit: n.Commit, Applied: n.Applied,
		First: n.Log.First(), Last: n.Log.Last(),
		ElectionElapsed: int(n.ElectionElapsed), ElectionTimeout: int(n.ElectionTimeout),
		HeartbeatElapsed: int(n.HeartbeatElapsed),
		Stage:            n.Stage.String(), ReadyWaiting: n.ReadyWaiting,
		CrashAt: n.CrashAt.String(), FailDiskAt: n.FailDiskAt.String(), StalledTicks: int(n.StalledTicks),
		Broken:     n.Broken.String(),
		Transferee: ID(n.Transferee), PendingConfIndex: n.PendingConfIndex,
		Failure:   n.Failure.String(),
		ClockSkew: int(n.ClockSkew), FsyncTicks: int(n.FsyncTicks), FsyncLeft: int(n.FsyncLeft),
	}
	if n.ID > view.MaxNodes {
		out.Member = n.ID.String()
	}
	if n.Raft != view.Raft35 {
		out.Raft = n.Raft.String()
	}
	if n.Loop != (view.Loop{}) {
		out.Loop = n.Loop.String()
	}
	if n.Disk != nil {
		out.Snapshot = n.Disk.Snapshot
	}
	if n.Ready != nil {
		out.Ready = n.Ready.Number
	}
	if t := n.Threads; t != nil {
		out.AppendQueue, out.AppendStage, out.AppendStalledTicks = len(t.Append.Queue), t.Append.Stage.String(), int(t.Append.StalledTicks)
		out.ApplyQueue, out.ApplyStage, out.ApplyStalledTicks = len(t.Apply.Queue), t.Apply.Stage.String(), int(t.Apply.StalledTicks)
		out.Responses = len(t.Responses)
	}
	if p, ok := n.Places(); ok {
		out.Unstable, out.UnstableSnapshot = int(n.Backlog.Unstable), p.Snapshot
		out.UnstableOffset, out.OffsetInProgress = p.Offset, p.OffsetInProgress
		out.StorageFirst, out.StorageLast = p.StorageFirst, p.StorageLast
		out.Applying, out.RaftApplied = p.Applying, p.Applied
	}
	reads := n.WaitingReads()
	out.QueuedReads, out.PostponedReads = reads.Queued.Len, reads.Postponed.Len
	return out
}

// WithoutLog converts a node, but leaves Log and KV empty.
func WithoutLog(n *view.Node) WholeNode {
	return WholeNode{
		Node: NodeOf(n), Log: []Entry{}, KV: map[string]string{},
		Configuration: ConfigurationOf(n.Config), Progress: say.Each(n.Progress, ProgressOf), Disk: toDisk(n.Disk),
	}
}

// ConfigurationOf converts a configuration. It converts nil to an empty configuration.
func ConfigurationOf(c *view.Config) Configuration {
	c = cmp.Or(c, &view.Config{})
	return Configuration{
		Voters: say.Each(c.Voters, toID), Outgoing: say.Each(c.Outgoing, toID),
		Learners: say.Each(c.Learners, toID), LearnersNext: say.Each(c.LearnersNext, toID),
		AutoLeave: c.AutoLeave,
	}
}

// ProgressOf converts the progress of one member.
func ProgressOf(p view.Progress) Progress {
	return Progress{
		ID: ID(p.ID), State: p.State.String(), Match: p.Match, Next: p.Next, PendingSnapshot: p.PendingSnapshot,
		Inflight: int(p.Inflight), RecentActive: p.RecentActive, Paused: p.Paused, Learner: p.Learner,
	}
}

func toDisk(d *view.Disk) Disk {
	d = cmp.Or(d, &view.Disk{})
	return Disk{
		Last: d.Last, Term: d.Term, Vote: ID(d.Vote), Commit: d.Commit,
		BufferedBytes: d.BufferedBytes, UnsyncedBytes: d.UnsyncedBytes, Snapshot: d.Snapshot,
	}
}
