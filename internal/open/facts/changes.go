package facts

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Change is a change of the members. Kind is evidence.AddedMember, RemovedMember or Promoted.
type Change struct {
	Kind   evidence.Kind
	Member view.NodeID
	// Line is the first line that shows it.
	Line int
}

// findChanges sets Added and Removed of each history. It returns the changes that are not replayed.
func (f *Facts) findChanges() (changes []Change) {
	promoted := map[view.NodeID]int{}
	for _, c := range f.loggedChanges() {
		history, seen := f.LifeOf(c.Line).History, promoted
		switch c.Kind {
		case evidence.AddedMember:
			seen = history.Added
		case evidence.RemovedMember:
			seen = history.Removed
		}
		_, again := seen[c.Member]
		if f.bringsBack(c) {
			history.away.Add(c.Member, Span{f.Time(history.Removed[c.Member]), f.Time(c.Line)}, true)
			delete(history.Removed, c.Member)
			again = false
		}
		if again || c.Member == 0 || f.wasBroughtBack(c) {
			continue
		}
		seen[c.Member] = c.Line
		if !f.Replays(c.Line) && !f.mayEndStart(c) {
			changes = append(changes, c)
		}
	}
	return changes
}

// mayEndStart reports whether an addition can belong to a start that the log lacks. In another program than etcd, each start adds the first
// members again, and no line ends the start.
func (f *Facts) mayEndStart(c Change) bool {
	p := f.LifeOf(c.Line)
	isEarlyInExcerpt := !p.Begun && f.Time(c.Line)-p.From < maxReplay
	return f.OtherProgram && c.Kind == evidence.AddedMember && isEarlyInExcerpt
}

// bringsBack reports whether a change adds a removed member again. Only etcd forbids this.
func (f *Facts) bringsBack(c Change) bool {
	_, removed := f.LifeOf(c.Line).History.Removed[c.Member]
	return removed && c.Kind == evidence.AddedMember && !f.Replays(c.Line)
}

// wasBroughtBack reports whether a change is an old one of a member that has returned since.
func (f *Facts) wasBroughtBack(c Change) bool {
	return f.Replays(c.Line) && f.LifeOf(c.Line).History.away.Has(c.Member, 0, Forever)
}

// loggedChanges returns each change as often as it was logged. etcd has lines of its own for them. For other programs,
// they follow from raft's lines about the configuration.
func (f *Facts) loggedChanges() (all []Change) {
	if !f.OtherProgram {
		for _, i := range f.All(evidence.AddedMember, evidence.RemovedMember, evidence.Promoted) {
			all = append(all, Change{f.Lines[i].What(), f.Lines[i].Peer, i})
		}
		return all
	}
	own := map[*Life]*view.Config{}
	for _, i := range f.All(evidence.SwitchedConfig, evidence.CutConfig, evidence.SelfRemoved) {
		p := f.LifeOf(i)
		if f.Is(i, evidence.SelfRemoved) {
			all = append(all, Change{evidence.RemovedMember, p.Member, i})
			continue
		}
		before, after := own[p], f.configAfter(own[p], i)
		own[p] = after
		if before != nil && after != nil {
			all = append(all, changesBetween(before, after, i)...)
		}
	}
	return all
}

func changesBetween(before, after *view.Config, line int) (all []Change) {
	for _, id := range slices.Concat(after.Voters, after.Learners) {
		if !before.Has(id) {
			all = append(all, Change{evidence.AddedMember, id, line})
		} else if slices.Contains(before.Learners, id) && slices.Contains(after.Voters, id) {
			all = append(all, Change{evidence.Promoted, id, line})
		}
	}
	for _, id := range slices.Concat(before.Voters, before.Outgoing, before.Learners) {
		if !after.Has(id) {
			all = append(all, Change{evidence.RemovedMember, id, line})
		}
	}
	return all
}
