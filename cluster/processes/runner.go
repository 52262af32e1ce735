package processes

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// runner is the sim.Mode, the sim.Runner and the act.Service of a Group. It wraps the Mode of virtual time.
type runner struct {
	*Group
	sim.Mode
}

var _ act.Service = runner{}

func (g runner) Close() error { return g.Debuggee.Close() }

func (g runner) StartEmpty(id view.NodeID, _ view.Start, _ []view.NodeID) error {
	return g.Reopen(id, nil)
}

// Reopen starts the process of a node. If it does not start, that is an error in step 0, and later a node that stays down.
func (g runner) Reopen(id view.NodeID, _ *node.KeptStore) error {
	m, isFirstStep := g.sim.Members.Ensure(id), g.sim.Log.Len() == 0
	if _, hasRun := g.places[id]; !hasRun {
		last := max(g.sim.Members.All[len(g.sim.Members.All)-1].ID, slices.Max(g.sim.Starter.First))
		g.places[id] = debuggee.Place{ID: id, LastPeer: last, Joins: !isFirstStep}
	}
	setOfNode(&g.sim.Log.ChangeTiming().CrashedBefore, id, nil)
	p, err := g.Debuggee.Launch(g.places[id])
	switch {
	case err != nil:
		return err
	case p.Err() != nil && p.Crashed() == nil && isFirstStep:
		return debuggee.WithFolderHint(say.Errorf("%v does not start: %w", id, p.Err()))
	case p.Err() != nil:
		g.failedToLaunch(m, p)
		return nil
	}
	start, how := p.Peek(), debuggee.StartOf(p, g.places[id])
	if !g.hasAdopted {
		g.adopt(start.Config)
	}
	g.running[m.ID] = &stepped{Process: p, answeredEarly: map[uint64]bool{}}
	stored := disk.Recovered{Hard: start.Hard, Entries: start.Entries}
	stored.Snapshot.Metadata = raftpb.SnapshotMetadata{Term: start.Term, Index: start.Index}
	n, err := node.Start(g.sim.Starter.Config(id, nil), g.sim.Dir.Closed(id), stored, g.sim.Starter.First) // it bootstraps only if the program has
	if err == nil {
		err = g.sim.Starter.Started(id, n, how, nil)
	}
	if err != nil {
		g.Disconnect(id)
		return err
	}
	g.compareLoads(id, p, start)
	g.sim.Host.Update(m, nil)
	return nil
}

func (g *Group) failedToLaunch(m *sim.Member, p *debuggee.Process) {
	m.Now.Raft = g.Debuggee.Raft // a new member has none yet
	g.stopped(m, p.Err())
	for note := p.Next(); note != nil; note = p.Next() {
		if note.Kind == wire.Output {
			g.sim.Log.Emit(view.Event{Kind: view.Logged, Node: m.ID, Reason: say.New("%s", note.Text)})
		}
	}
}

func (g runner) Configure(c *node.Config) {
	p := g.running[c.ID]
	c.Process = p.Process
	// A lost message is reported to its sender, so the node must first have read all its notes.
	c.Send = func(ms []*view.Message) { p.outbox = append(p.outbox, ms...) }
}

func (g runner) Disconnect(id view.NodeID) {
	if p := g.running[id]; p != nil {
		p.Kill()
		delete(g.running, id)
	}
}

func (g runner) Update(m *sim.Member, failure error) {
	p := g.running[m.ID]
	failure = cmp.Or(failure, p.Follow())
	g.sim.Host.Refresh(m)
	if failure == nil {
		g.warnOfHalt(m)
	}
	g.readAnswers(m)
	outbox := p.outbox
	p.outbox = nil
	if g.sim.Wire.Send(m, outbox); failure != nil && m.Node != nil {
		g.stopped(m, failure)
	}
}

// warnOfHalt emits a warning when a program has stopped its raft, or its loop begins to wait in Propose.
func (g *Group) warnOfHalt(m *sim.Member) {
	p := g.running[m.ID]
	if at := cmp.Or(p.StoppedAt, p.BlockedAt); at != nil && at != p.halt {
		p.halt = at
		g.sim.Log.Emit(view.Event{Kind: view.Warned, Node: m.ID, Reason: say.New("warning: %s", nodefacts.Halt(&m.Now))})
	}
}

// stopped records the end of a process that no command has killed.
func (g *Group) stopped(m *sim.Member, why error) {
	if errors.Is(why, context.Canceled) {
		g.sim.Log.FailWith(why)
	}
	if crash, hasCrashed := errors.AsType[*debuggee.Crash](why); hasCrashed {
		g.crashed(m, crash)
		return
	}
	reason := say.OfError(why)
	exit, hasExited := errors.AsType[*debuggee.Exit](why)
	if hasExited {
		reason = exit.Say()
	}
	if hasExited && exit.IsClean && m.Removed {
		g.sim.Log.Emit(view.StoppedEvent(m.ID, view.StoppedByRemoval, reason))
		g.sim.Host.Down(m, nil)
		m.Now.Disk.Closed = true
		return
	}
	e := view.StoppedEvent(m.ID, view.StoppedByFailure, reason)
	if hasExited && exit.Place != nil {
		e.SetSubject(exit.Place)
	}
	g.sim.Log.Emit(e)
	g.sim.Host.Down(m, reason)
}

func (g runner) RunStage(m *sim.Member, _ view.Lane) error { return g.Take(m) }

// Take lets a program take its Ready or run its next statement. It makes no step while that still runs.
func (g runner) Take(m *sim.Member) error {
	if err := g.running[m.ID].Run(); err != nil {
		return say.Errorf(`%v is %w; the next step waits for it again, and "crash %d" ends it`, m.ID, err, m.ID)
	}
	if m.Now.Ready == nil {
		return g.sim.Host.Done(m, nil, view.Step{Kind: view.KindTake})
	}
	if crash := g.running[m.ID].Crashed(); crash != nil && crash.IsAtMark {
		return g.sim.Host.Done(m, nil, view.Step{Kind: view.KindControl})
	}
	g.sim.Host.Update(m, m.Node.RunStage())
	return g.sim.Log.Record(view.Step{Kind: view.KindStage, Stage: stageOf(g.sim.Log.Events), Node: m.ID})
}

var stagesOfEvents = map[view.EventKind]view.Stage{
	view.SavedSnapshot: view.SaveSnapshot, view.SavedWAL: view.SaveWAL, view.AppliedSnapshot: view.ApplySnapshot,
	view.AppendedStorage: view.AppendStorage, view.Sent: view.Send, view.TriggeredSnapshot: view.TriggerSnapshot,
	view.Advanced: view.Advance,
}

// stageOf returns the first stage whose work a statement has done, NoStage for none.
func stageOf(events []view.Event) view.Stage {
	return cmp.Or(say.Each(events, func(e view.Event) view.Stage { return stagesOfEvents[e.Kind] })...)
}

func (g runner) BeforeStep() {
	if g.newest != nil {
		g.sim.Log.SetAnswer(g.newest.Answer())
	}
	for _, e := range g.sim.Log.Events {
		if e.Kind == view.Duplicated {
			g.Debuggee.Duplicate(e.Message().ID, e.CopyID())
		}
	}
	g.dropMissedCrashes()
	g.Debuggee.Forget(g.sim.Net.InFlight())
	g.Debuggee.EndStep(g.sim.Log.Len(), g.sim.Log.History.Oldest())
	debuggee.LinesOf(g.Debuggee).EndStep(g.sim.Log.Len(), g.sim.Log.History.Oldest())
}
