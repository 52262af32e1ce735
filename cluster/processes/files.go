package processes

import (
	"cmp"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/disk"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// This file has what the files of a user's program add to the steps.

// compareLoads warns if Snapshotter.Load has returned a newer snapshot than the one with which raft starts. That is no
// violation: the program may skip the entries that the snapshot has.
func (g *Group) compareLoads(id view.NodeID, p *debuggee.Process, start *wire.Note) {
	applied := start.Index
	if start.State != nil {
		applied = max(applied, start.State.Applied) // Config.Applied
	}
	var text *say.Text
	if p.Loaded.Index > applied {
		text = say.New("%v has loaded snapshot %v at %s in step %d, but its raft has started after index %d, so older entries can be applied over it",
			id, p.Loaded, p.LoadAt, g.sim.Log.Len(), applied)
		g.sim.Log.Emit(view.Event{Kind: view.Warned, Node: id, Reason: say.New("warning: %s", text)})
	}
	setOfNode(&g.sim.Log.ChangeTiming().OtherSnapshots, id, text)
}

func (g runner) TakeFiles(m *sim.Member, step int) (*disk.Taken, error) {
	return g.Debuggee.FilesOf(m.ID).Past.Take(step)
}

func (g runner) Recover(m *sim.Member, _ *node.Node, failure *say.Text) (damaged bool) {
	m.Now = downProcess(g.lastSeen(m))
	m.Now.Failure, m.Now.Removed = failure, m.Removed
	g.readFiles(m)
	g.sim.Log.Change(&m.Now)
	return false
}

// lastSeen returns a member without the values of readFiles.
func (g *Group) lastSeen(m *sim.Member) *view.Node {
	if seen := g.sim.Log.ChangeTiming().LastSeen[m.ID]; seen != nil && !m.Now.Up {
		return seen
	}
	return &m.Now
}

// readFiles gives a node that was killed or has failed the term, the commit index and the log of its files.
func (g runner) readFiles(m *sim.Member) {
	n, files := &m.Now, g.Debuggee.FilesOf(m.ID)
	setOfNode(&g.sim.Log.ChangeTiming().LastSeen, m.ID, new(*n))
	r, ok := files.Recover()
	if !ok || g.hasShutDown(n) {
		return
	}
	n.Term, n.Vote, n.Commit = r.Hard.Term, view.NodeID(r.Hard.Vote), r.Hard.Commit
	n.Log = view.NewLog(r.Snapshot.Metadata.Index, r.Snapshot.Metadata.Term).AppendAll(r.Entries)
	n.Disk = disk.Describe(r)
	n.Disk.Killed, n.Disk.PowerLost = files.Remains(), files.Remains()
	n.Unknown &^= view.FactTerm | view.FactLog | view.FactCommit
}

// hasShutDown reports whether a process has ended in order: with status 0, or after its removal. It then closes its WAL, and
// that flush can race with its exit. So its files stay out of the step, which must be the same in a replay.
func (g runner) hasShutDown(n *view.Node) bool {
	exit := g.Debuggee.Exits[n.ID]
	if exit == nil {
		return n.Removed
	}
	return exit.IsClean || !g.HasCodeFailed(n)
}

// downProcess returns a node whose process has ended. It keeps its last values, which are marked as unknown.
func downProcess(last *view.Node) view.Node {
	const unknown = view.FactTerm | view.FactLog | view.FactCommit | view.FactConfig |
		view.FactApplied | view.FactDisk | view.FactStore | view.FactStages
	commit := last.Commit
	if last.Role == view.Leader { // see view.Committed.With
		commit = min(commit, last.Saved())
	}
	saved := *cmp.Or(last.Disk, &view.Disk{})
	saved.Killed, saved.PowerLost = nil, nil
	return view.Node{
		ID: last.ID, Kind: view.SteppedProgram, Raft: last.Raft, Unknown: unknown, Term: last.Term, Vote: last.Vote, Commit: commit,
		Log: cmp.Or(last.Log, view.NewLog(0, 0)), Config: cmp.Or(last.Config, &view.Config{}), Disk: &saved,
	}
}
