package why

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// hints are commands that would help, without duplicates. They can be run in their order.
type hints []string

// add adds a command. It leaves out a second removal, because raft takes one change of the members at a time.
func (h *hints) add(command string) {
	isSecondRemoval := isRemoval(command) && slices.ContainsFunc(*h, isRemoval)
	if command != "" && !slices.Contains(*h, command) && !isSecondRemoval {
		*h = append(*h, command)
	}
}

func isRemoval(command string) bool { return strings.HasPrefix(command, "remove ") }

// lateCommands come after all others, in this order. A Ready can stop its node, and the clock also delivers messages and
// finishes Readies. The replacement of a member begins with "remove", and runs the clock too.
var lateCommands = []string{"ready", "remove", "run"}

// String lists the commands. It leaves out "mend" beside "heal", which mends all links.
func (h hints) String() string {
	if slices.Contains(h, "heal") {
		h = slices.DeleteFunc(slices.Clone(h), func(command string) bool { return strings.HasPrefix(command, "mend ") })
	}
	rank := func(command string) int {
		word, _, _ := strings.Cut(command, " ")
		return slices.Index(lateCommands, word)
	}
	return strings.Join(slices.SortedStableFunc(slices.Values(h), func(a, b string) int { return rank(a) - rank(b) }), ", ")
}

// offer returns the hints as the end of a sentence, nil for none.
func (q *question) offer(h hints) *say.Text {
	if len(h) == 0 {
		return nil
	}
	q.offered = append(q.offered, h...)
	return say.New("; try: %s", h.String())
}

// try returns the command for a node, such as "ready 1". If the node is stalled, it returns the command that ends
// this.
func (q *question) try(command string, n *view.Node) string {
	if n.StalledTicks > 0 {
		return fmt.Sprintf("run %d", n.StalledTicks)
	}
	return command + " " + q.v.Word(n.ID)
}

// tryHeartbeat returns the command that makes a leader send its next heartbeats.
func (q *question) tryHeartbeat(l *view.Node) string {
	if ticks := heartbeatIn(q.v, l); ticks > 1 && l.StalledTicks == 0 {
		return fmt.Sprintf("%s %d", q.try("tick", l), ticks)
	}
	return q.try("tick", l)
}

// takesChange reports whether the leader accepts a change of the members now, and can commit and apply it.
func (q *question) takesChange() bool {
	l := q.leader
	// The change must be valid even if raft does not check that.
	if l == nil || !q.takesPuts(l) || l.DeniesChange(nil, 0, false) != view.NoDenial || !appliesChanges(l) {
		return false
	}
	isBusy := l.Ready != nil || !l.Loop.Has(view.Advance)
	isChallenged := slices.ContainsFunc(q.v.Nodes, asksForVotes)
	return !isBusy && !isChallenged && threadsRest(l) && AvailabilityOf(q.v).State == Available
}

// tryReplacement returns the commands that remove a member and add a new one. raft accepts the second change only after the
// first is applied, so a `run` comes between them. The result is only the removal if link rules or an election can delay
// the commit, or if a node skips the change: that violates safety, which interrupts `run`.
func (q *question) tryReplacement(n *view.Node) string {
	remove := "remove " + q.v.Word(n.ID)
	unused := slices.DeleteFunc(q.v.Unused(), q.leader.Config.Has)
	hasLinkRules := q.v.Links != nil && len(q.v.Links.Rules) > 0
	interferes := func(n *view.Node) bool { return n.Up && !appliesChanges(n) || q.timesOutInCommit(n) }
	if len(unused) == 0 || hasLinkRules || slices.ContainsFunc(q.v.Nodes, interferes) {
		return remove
	}
	return fmt.Sprintf("%s, run %d, add %d", remove, commitTime(q.v), unused[0])
}

// timesOutInCommit reports whether a node has missed a heartbeat, and its election timeout can end while the leader commits
// an entry. It allows one more tick, because the command `run` first finishes the current round.
func (q *question) timesOutInCommit(n *view.Node) bool {
	hasMissedHeartbeat := n.Up && n.Role != view.Leader && int(n.ElectionElapsed) > timing(q.v).Heartbeat
	return hasMissedHeartbeat && timeoutIn(n) <= commitTime(q.v)+1
}

// remedy returns the command that removes an obstacle, "" for none.
func (q *question) remedy(o view.Obstacle) string {
	n := q.v.Node(o.Node)
	switch o.Kind {
	case view.NodeNeverStarted:
		return q.tryStart(o.Node)
	case view.NodeDown:
		return q.tryRestart(n)
	case view.LinkCut:
		mended := view.Links{Groups: q.v.Links.Groups}
		if mended.Between(o.From, o.To) == nil {
			return "mend " + q.v.Word(o.From) + "->" + q.v.Word(o.To)
		}
		return "heal"
	case view.LinkLosesAll:
		return "heal"
	case view.NodeMute:
		if !n.Remote {
			return "loop " + q.v.Word(n.ID) + " default"
		}
	case view.NodeStalled:
		return q.try("run", n)
	}
	return ""
}

// tryStart returns the command that starts a member for the first time, "" if no node that is up knows the member.
func (q *question) tryStart(id view.NodeID) string {
	if slices.ContainsFunc(q.v.Nodes, func(n *view.Node) bool { return n.Up && n.Config.Has(id) }) {
		return "restart " + q.v.Word(id)
	}
	return ""
}

// tryRestart returns the command that brings up a node that is down. It is "" if the node belongs to another process, or
// was removed.
func (q *question) tryRestart(n *view.Node) string {
	switch {
	case n.Starting():
		return q.try("ready", n)
	case n.Up || n.Remote || n.Removed, q.h != nil && trouble.At(q.h, q.at).IsUnwanted(n), q.lacksUsableFiles(n):
		return ""
	}
	return "restart " + q.v.Word(n.ID)
}

// lacksUsableFiles reports whether a lab from data directories began with damaged files of a member or without any, and has
// not replaced them. A restart would fail, or would let an empty member vote.
func (q *question) lacksUsableFiles(n *view.Node) bool {
	if q.h == nil || q.h.Oldest() > 0 {
		return false
	}
	first := q.h.Step(0).View.Node(n.ID)
	if first == nil || first.Up {
		return false
	}
	isStillDamaged := n.Failure != nil && n.Failure == first.Failure
	hasRunBefore := q.v.Names[n.ID] != ""
	return isStillDamaged || hasRunBefore && n.Log.Last() == 0
}
