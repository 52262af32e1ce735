package availability

import (
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// outlook is a cluster after everything that is under way has ended, but before anybody is elected: stalls and starts are
// over, messages have arrived, leaders have sent their logs, and committed changes of the configuration are applied.
//
// The nodes of its View are copies. Only the fields that decide about quorums and elections are up to date.
type outlook struct {
	view.View
	now *view.View
	// queue has the messages that the nodes receive next.
	queue []*view.Message
	// answers has the links on which an answer to a leader is under way, with the highest index that is acknowledged.
	answers map[view.Link]uint64
	// preVotes has the links on which a pre-vote has been granted.
	preVotes []view.Link
	// within is the number of ticks that the outlook covers.
	within int
	// ownLogs has the leaders whose logs are copies.
	ownLogs []view.NodeID
	// ignoresUncommitted is set by availableIn040.
	ignoresUncommitted bool
}

// outlookOf returns the outlook of a cluster. It leaves out the messages and the ends of stalls that come later than
// commitTime. A recording does not show what is under way, so its outlook is the cluster as it is.
func outlookOf(v *view.View) *outlook {
	o := &outlook{View: *v, now: v, within: commitTime(v)}
	nodes := make([]view.Node, len(v.Nodes))
	o.Nodes = make([]*view.Node, len(nodes))
	for i, n := range v.Nodes {
		nodes[i], o.Nodes[i] = *n, &nodes[i]
	}
	if v.Timing == nil {
		return o
	}
	for _, n := range o.Nodes {
		o.resume(n)
	}
	o.receiveAll()
	for _, n := range v.Nodes {
		if n.Up && n.Role == view.Leader {
			o.outrun(n)
		}
	}
	for o.work() {
	}
	return o
}

// work lets each node do its next work, and reports whether that has changed a leader.
func (o *outlook) work() (changed bool) {
	for _, n := range o.Nodes {
		if n.Up && n.Role == view.Leader {
			changed = o.lead(n) || changed
		} else {
			o.applyChanges(n)
		}
	}
	return changed
}

// resume ends the stall or the start of a node, and lets a follower apply its committed changes. A leader applies them
// in lead, after it has sent its commit index, unless it does not wait for the commit.
func (o *outlook) resume(n *view.Node) {
	n.StalledTicks, n.Threads = o.stallLeft(n.StalledTicks), withThreadStalls(n.Threads, o.stallLeft)
	if n.Starting() && !n.CrashAt.InStart() {
		n.Up, n.Stage, n.Applied = true, view.NoStage, n.Log.Compacted
		if n.Disk.Bootstraps {
			o.bootstrap(n)
		}
	}
	if nodefacts.Halt(n) != nil { // it sends nothing any more
		n.Up = false
	}
	if n.Up && n.Removed && !o.lingers(n) {
		n.Up = false
	}
	if n.Role != view.Leader || appliesUncommitted(n) {
		o.applyChanges(n)
	}
}

// stallLeft returns 0 for a stall that ends within the outlook, and else its ticks.
func (o *outlook) stallLeft(ticks int32) int32 {
	if int(ticks) <= o.within {
		return 0
	}
	return ticks
}

// bootstrap gives a node the first configuration. Its log has a committed entry of term 1 for each member.
func (o *outlook) bootstrap(n *view.Node) {
	last := uint64(len(o.Timing.First))
	n.Term, n.Commit, n.Applied = 1, last, last
	n.Log, n.Config = view.NewLog(last, 1), &view.Config{Voters: o.Timing.First}
}

// outrun makes a leader a follower if a timer ends before it can act. It still sends what the answers in time have committed.
func (o *outlook) outrun(l *view.Node) {
	later := o.Node(l.ID)
	if isReplacedInStall(o.now, l) {
		later.Role = view.Follower
		return
	}
	ticks := nodefacts.FailedCheckIn(o.now, l)
	if ticks != nodefacts.Forever && ticks != checkPassedByNewMembers(o.now, l, o.membersAfterAnswers(later)) {
		o.sendNewCommit(later)
		later.Role = view.Follower
	}
}

// membersAfterAnswers returns the configuration of a leader after its next change, if the answers under way commit that.
func (o *outlook) membersAfterAnswers(l *view.Node) *view.Config {
	change := nodefacts.NextChange(l, l.Log.Last())
	hasIt := func(id view.NodeID) bool { return id == l.ID || o.matchOf(l, id) >= change }
	if change == 0 || !appliesChanges(l) || !l.Config.Majority(hasIt) {
		return l.Config
	}
	return nodefacts.ConfigAfterEntry(l.Config, l.Log.Entry(change))
}

// applyChanges lets a node apply its committed changes of the configuration, and reports whether there were any. A node
// that applies its own removal stops.
func (o *outlook) applyChanges(n *view.Node) (applied bool) {
	if !n.Up || !appliesChanges(n) {
		return false
	}
	last := lastPublished(o.now, o.now.Node(n.ID), n.Log, lastAppliedInStalls(n, n.Commit))
	if n.Broken.Has(rule.ApplyUncommittedEntries) {
		n.Applied = max(n.Applied, nodefacts.LastTaken(o.now.Node(n.ID)))
	}
	if appliesUncommitted(n) {
		last = n.Log.Last()
	}
	for index := nodefacts.NextChange(n, last); index != 0 && n.Up; index = nodefacts.NextChange(n, last) {
		was := n.Config.Has(n.ID)
		n.Config, n.Applied, applied = nodefacts.ConfigAfterEntry(n.Config, n.Log.Entry(index)), index, true
		if n.Role == view.Leader && o.Timing.StepDown && !n.Config.IsVoter(n.ID) {
			n.Role, n.Lead = view.Follower, 0
		}
		isRemoved := was && !n.Config.Has(n.ID)
		if isRemoved && !o.missesRemoval(n, last) && !o.lingers(n) && !o.isAddedAgain(n) {
			n.Up, n.Removed = false, true
		}
	}
	return applied
}

// lingers reports whether a removed follower still runs at the end of the outlook. A view does not say when the node was
// removed, so lingers assumes that it runs for another Timing.Linger ticks.
func (o *outlook) lingers(n *view.Node) bool {
	return n.Role != view.Leader && o.within < nodefacts.TimingOf(o.now).Linger
}

// isAddedAgain reports whether a later ConfChange in the log adds a removed node again before it stops. The log can have
// two such pending changes only with DisableConfChangeValidation.
func (o *outlook) isAddedAgain(n *view.Node) bool {
	if !o.Timing.NoValidation || o.Timing.Linger < commitTime(o.now) {
		return false
	}
	l := o.Node(n.Lead)
	return l != nil && o.commits(l) && nodefacts.ConfigAfter(n, n.Log.Last()).Has(n.ID)
}

// missesRemoval reports whether a node runs on that has just applied its removal, because the same Ready has a further
// change. last is the last index that it applies. A leader takes a Ready after each commit.
func (o *outlook) missesRemoval(n *view.Node, last uint64) bool {
	if now := o.now.Node(n.ID); now.Role == view.Leader && !o.commitsBacklogAtOnce(now, n.Applied) {
		last = min(last, now.Commit)
	}
	last = lastInReady(o.now, n.Log, n.Applied, last)
	if o.Timing.NoValidation { // the node notes its removal then, unless the changes add it again
		return nodefacts.ConfigAfter(n, last).Has(n.ID)
	}
	return nodefacts.NextChange(n, last) != 0
}
