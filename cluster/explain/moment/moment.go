// Package moment finds the events of a run that a reader wants to know first: who was elected, what was
// committed, which node crashed.
package moment

import (
	"slices"

	"raftviz/cluster/view"
)

// Kind is the kind of an important moment of the run. Higher kinds are more important.
type Kind uint8

// The kinds.
const (
	// Committed means that the highest commit index of the cluster grew.
	Committed Kind = iota
	// Snapshotted means that a node took a snapshot of its store, or applied one from the leader.
	Snapshotted
	// Mended means that cut links work again, or that a node obeys a rule or has the usual loop again.
	Mended
	// Faulted means that a user made a link, a disk or a node fail, or changed
	// what a node does with a Ready.
	Faulted
	// Configured means that a node applied a configuration change that no other node had applied.
	Configured
	// Restarted means that a node started again.
	Restarted
	// Elected means that a node became leader.
	Elected
	// Crashed means that a node stopped, but not because it was removed.
	Crashed
	// Violated means that a safety property was violated.
	Violated
	// Kinds is the number of kinds.
	Kinds
)

// Finder finds the moments in the events of a run. The events must come in their order. The zero value is for
// a run from its first step on.
type Finder struct {
	// commit is the highest committed index, and config the highest index of an applied
	// configuration change.
	commit, config uint64
	// started are the nodes that were started at least once.
	started []view.NodeID
}

// SkipTo lets the Finder continue after a step whose events it has not read.
func (f *Finder) SkipTo(v *view.View) {
	for _, n := range v.Nodes {
		grows(&f.commit, n.Commit)
		grows(&f.config, n.Applied)
		if !slices.Contains(f.started, n.ID) {
			f.started = append(f.started, n.ID)
		}
	}
}

// Kind returns the kind of moment that an event of a step is. ok is false if the event is not important.
func (f *Finder) Kind(step int, e *view.Event) (k Kind, ok bool) {
	switch e.Kind {
	case view.CommitAdvanced:
		if step == 0 {
			grows(&f.config, e.Index) // the configuration at the start is not a change
		}
		return Committed, grows(&f.commit, e.Index) && step > 0
	case view.TriggeredSnapshot, view.AppliedSnapshot:
		return Snapshotted, true
	case view.LinksChanged, view.LoopChanged, view.ClockSet, view.DiskSet:
		if e.IsRepair() {
			return Mended, true
		}
		return Faulted, true
	case view.RuleObeyed:
		return Mended, true
	case view.Armed, view.DiskArmed, view.Stalled, view.LaneStalled, view.Wiped, view.RuleBroken:
		return Faulted, true
	case view.ConfigChanged:
		return Configured, grows(&f.config, e.Index)
	case view.Started:
		if slices.Contains(f.started, e.Node) {
			return Restarted, true
		}
		f.started = append(f.started, e.Node)
	case view.RoleChanged:
		return Elected, e.Became(view.Leader)
	case view.Crashed:
		return Crashed, true
	case view.Stopped:
		return Crashed, e.StopCause() != view.StoppedByRemoval
	case view.Violated:
		return Violated, true
	}
	return 0, false
}

// grows sets highest to index if index is higher, and reports whether it is.
func grows(highest *uint64, index uint64) bool {
	if index <= *highest {
		return false
	}
	*highest = index
	return true
}
