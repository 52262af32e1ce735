package load

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
	"raftviz/internal/open/logs"
)

// This file is about logs that several members share, without a host before each line.

// assignByName sets the member of the lines that have the name of their writer, but not its ID. It leaves out the names
// that several members of the log have.
func (m *merger) assignByName(lines []evidence.Line) {
	ids := m.writersByName(lines)
	for i := range lines {
		if l := &lines[i]; l.Member == 0 && l.Text != nil {
			l.Member = ids[l.Text.Name]
		}
	}
}

// assignFailedStarts sets the member of the first and the last line of a start that fails at once. Such a start closes
// its server in between, and that line has its name.
func assignFailedStarts(lines []evidence.Line) {
	var launched *evidence.Line
	var closed view.NodeID
	for i := range lines {
		switch l := &lines[i]; {
		case l.Detail == evidence.Launched && l.Member == 0:
			launched, closed = l, 0
		case launched == nil || l.Time-launched.Time > facts.Moment:
		case l.Kind == evidence.Signal: // a running member closes its server too
			launched = nil
		case l.Kind == evidence.Stopped:
			closed = l.Member
		case l.Kind == evidence.Panicked && l.Member == 0:
			launched.Member, l.Member = closed, closed
			launched = nil
		}
	}
}

// writersByName returns the named members that wrote some lines. The ID is 0 if several have the name.
func (m *merger) writersByName(lines []evidence.Line) map[string]view.NodeID {
	ids := map[string]view.NodeID{}
	for i := range lines {
		id := lines[i].Member
		name := m.names[id]
		if name == "" {
			continue
		}
		if other, ok := ids[name]; ok && other != id {
			id = 0
		}
		ids[name] = id
	}
	return ids
}

// dropUnassigned removes the lines without a member, and reports them.
func (m *merger) dropUnassigned(l *logs.Log) {
	if end := lastUnassignedEnd(l.Lines); end != nil {
		l.File.UnassignedEnd = end.Time
		text := say.New("Line %d says that a process ends, but not which one", end.Number)
		if end.Kind == evidence.Panicked {
			text = say.New("%s: %s", text, facts.Mask(end.Text.Reason))
		}
		m.problem(l.File.Path, text)
	}
	all := len(l.Lines)
	l.Lines = slices.DeleteFunc(l.Lines, func(l evidence.Line) bool { return l.Member == 0 })
	if len(l.Lines) < all {
		m.problem(l.File.Path, say.New("The file has lines of several members, and some lines do not say which member wrote them. These lines are not shown."))
	}
}

// lastUnassignedEnd returns the last line about the end of an unknown process, nil for none. A signal does not count if
// a known member then begins to stop.
func lastUnassignedEnd(lines []evidence.Line) *evidence.Line {
	nextStop := facts.Forever
	for i := range slices.Backward(lines) {
		switch l := &lines[i]; l.Kind {
		case evidence.Signal:
			if l.Member == 0 && nextStop-l.Time > facts.Moment {
				return l
			}
		case evidence.Stopping, evidence.Stopped, evidence.Panicked, evidence.CommitLost, evidence.Exited, evidence.SelfRemoved:
			if l.Member == 0 {
				return l
			}
			nextStop = l.Time
		}
	}
	return nil
}
