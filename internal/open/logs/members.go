package logs

import (
	"cmp"
	"strings"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
)

// findMembers sets the member of the lines that do not say which member wrote them. It looks for the nearest other line
// of the same process that says it: first before the line, but not before the start of the process, and then after it.
// If the file has lines of only one member, this member wrote all lines. If several members wrote a file, and the names
// of their processes are missing, some lines stay without a member.
func (r *reader) findMembers() {
	lines := r.log.Lines
	members := map[view.NodeID]bool{}
	known := map[int32]view.NodeID{}
	mixed := map[int32]bool{}
	for i := range lines {
		l, source := &lines[i], r.sources[i]
		switch {
		case l.Member == 0 && facts.StartStage(l) > 0:
			delete(known, source)
		case l.Member != 0:
			mixed[source] = mixed[source] || known[source] != 0 && known[source] != l.Member
			known[source] = l.Member
			members[l.Member] = true
		}
	}
	clear(known)
	for i := range lines {
		l, source := &lines[i], r.sources[i]
		switch {
		case l.Member != 0:
			known[source] = l.Member
		case facts.StartStage(l) > 0 && (l.Detail != evidence.SimpleTokens || i == 0 || !isLateInStart(&lines[i-1])):
			delete(known, source)
		case !mixed[source]:
			l.Member = known[source]
		}
	}
	r.assignFailedRestarts(mixed)
	clear(known)
	for i := len(lines) - 1; i >= 0; i-- {
		l, source := &lines[i], r.sources[i]
		if l.Member == 0 && !mixed[source] {
			l.Member = known[source]
		}
		known[source] = l.Member
	}
	// A last start can fail before it logs an ID.
	for i := 1; i < len(lines); i++ {
		if lines[i].Member == 0 && r.sources[i] == r.sources[i-1] && !mixed[r.sources[i]] {
			lines[i].Member = lines[i-1].Member
		}
	}
	r.log.File.Member = 0
	if len(members) != 1 {
		return
	}
	for only := range members {
		r.log.File.Member = only
		for i := range lines {
			lines[i].Member = only
		}
	}
}

// assignFailedRestarts gives a start that found files, and failed before it logged an ID, to the member that ran before
// it. The next start can be that of a new member. mixed has the sources with lines of several members.
func (r *reader) assignFailedRestarts(mixed map[int32]bool) {
	lines := r.log.Lines
	begin, foundFiles := 0, false // begin is the first line after the last one with a member
	for i := range lines {
		l := &lines[i]
		foundFiles = foundFiles || l.Kind == evidence.Starting && l.Text != nil && l.Text.Initialized
		failed := foundFiles && l.Kind == evidence.Panicked
		if failed && begin > 0 && r.sources[begin-1] == r.sources[i] && !mixed[r.sources[i]] {
			for k := begin; k <= i; k++ {
				lines[k].Member = cmp.Or(l.Member, lines[begin-1].Member)
			}
		}
		if l.Member != 0 {
			begin, foundFiles = i+1, false
		}
	}
}

// isLateInStart reports whether a starting process writes a line after it has logged its ID.
func isLateInStart(l *evidence.Line) bool {
	return l.Kind == evidence.Created || l.Kind == evidence.SwitchedConfig || l.Detail == evidence.StoredMember
}

// findNames finds the names of the members. When a member starts, it logs its own name, the names and addresses of the
// first members of the cluster, and the IDs and addresses of all members. So a name and an ID with the same address
// belong together.
func (r *reader) findNames() {
	byAddress := map[string]string{}
	for i := range r.log.Lines {
		l := &r.log.Lines[i]
		if l.Text == nil {
			continue
		}
		if l.Text.Name != "" && l.Member != 0 {
			r.log.Names[l.Member] = l.Text.Name
		}
		if l.Kind != evidence.AddedMember {
			for pair := range strings.SplitSeq(l.Text.Addresses, ",") {
				if name, address, ok := strings.Cut(pair, "="); ok {
					byAddress[address] = name
				}
			}
		}
	}
	for i := range r.log.Lines {
		l := &r.log.Lines[i]
		if l.Kind != evidence.AddedMember || l.Text == nil || r.log.Names[l.Peer] != "" {
			continue
		}
		for address := range strings.SplitSeq(l.Text.Addresses, ",") {
			if name := byAddress[address]; name != "" {
				r.log.Names[l.Peer] = name
			}
		}
	}
}
