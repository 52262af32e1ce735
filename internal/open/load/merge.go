package load

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
	"raftviz/internal/open/logs"
)

// evidence merges the content of all files.
func (r *reader) evidence() (*evidence.Evidence, error) {
	m := merger{e: &evidence.Evidence{}, names: view.Names{}, members: map[view.NodeID]*evidence.Member{}, withoutID: map[string]view.NodeID{}, siblings: map[string]string{}}
	m.e.Problems = r.inputs.problems
	m.separateTwins(r.logs)
	m.addNames(r)
	m.nameAfterFiles(r.logs)
	m.addLogs(r.logs)
	m.addData(r.members)
	if err := m.findCluster(); err != nil {
		return nil, err
	}
	m.finish()
	return m.e, nil
}

type merger struct {
	e       *evidence.Evidence
	names   view.Names
	members map[view.NodeID]*evidence.Member
	// withoutID has made-up IDs for the members whose IDs are unknown, by name.
	withoutID map[string]view.NodeID
	// siblings has the name of the member that wrote the logs of each origin, "" if there are several.
	siblings map[string]string
}

func (m *merger) member(id view.NodeID) *evidence.Member {
	if m.members[id] == nil {
		m.members[id] = &evidence.Member{ID: id}
	}
	return m.members[id]
}

func (m *merger) problem(file string, text *say.Text) {
	m.e.Problems = append(m.e.Problems, evidence.Problem{File: file, Text: text})
}

func (m *merger) addNames(r *reader) {
	for _, c := range r.members {
		maps.Copy(m.names, c.Data.Names)
	}
	for _, l := range r.logs {
		maps.Copy(m.names, l.Names)
	}
}

func (m *merger) addData(all []*datadir.Content) {
	m.findOwners(all)
	for _, c := range m.withoutTwins(all) {
		d := c.Data
		m.member(d.Member).Data = d
		for i := range d.Records {
			d.Records[i].File += int32(len(m.e.Files))
		}
		for i := range c.Files {
			m.e.Files = append(m.e.Files, &c.Files[i])
		}
		m.e.Problems = append(m.e.Problems, c.Problems...)
	}
}

// addLogs adds the logs, and finds out who wrote the lines that do not say it.
func (m *merger) addLogs(all []*logs.Log) {
	m.findSiblings(all)
	for _, l := range all {
		m.e.Files = append(m.e.Files, l.File)
		m.e.Problems = append(m.e.Problems, l.Problems...)
		unknown := slices.IndexFunc(l.Lines, func(l evidence.Line) bool { return l.Member == 0 })
		if unknown < 0 {
			continue
		}
		id := m.findAuthor(l)
		if id == 0 {
			m.assignByName(l.Lines)
			assignFailedStarts(l.Lines)
			m.dropUnassigned(l)
			continue
		}
		for i := range l.Lines {
			l.Lines[i].Member = cmp.Or(l.Lines[i].Member, id)
		}
		l.File.Member = cmp.Or(l.File.Member, id)
	}
	for name, id := range m.withoutID {
		m.names[id] = name
	}
	lines, ahead := logs.Order(all)
	m.e.Lines = lines
	m.addMembersIn(lines)
	for id, d := range ahead {
		m.member(id).ClockAhead = d
	}
}

// addMembersIn adds the members that some lines name. The ID for which a removed member is asked is its own new one.
func (m *merger) addMembersIn(lines []evidence.Line) {
	isRemoved := map[view.NodeID]bool{}
	for i := range lines {
		if lines[i].Kind == evidence.SelfRemoved {
			isRemoved[lines[i].Member] = true
		}
	}
	for i := range lines {
		l := &lines[i]
		m.member(l.Member).HasLog = true
		isOwnID := facts.IsIDMismatch(l) && isRemoved[l.Member]
		if l.Peer != 0 && l.Kind != evidence.WrongCluster && l.Kind != evidence.UnknownPeer && !isOwnID {
			m.member(l.Peer)
		}
		if l.Text != nil && l.Text.Config != nil {
			m.addMembersOf(l.Text.Config)
		}
	}
}

// findSiblings notes the member that each origin's logs name, unless they name several.
func (m *merger) findSiblings(all []*logs.Log) {
	for _, l := range all {
		name := cmp.Or(m.names[l.File.Member], ownName(l))
		if name == "" {
			continue
		}
		if known, ok := m.siblings[l.Origin]; ok && known != name {
			name = ""
		}
		m.siblings[l.Origin] = name
	}
}

// ownName returns the last name that the lines of a log give their writer, "" for none.
func ownName(l *logs.Log) string {
	for i := range slices.Backward(l.Lines) {
		if t := l.Lines[i].Text; t != nil && t.Name != "" {
			return t.Name
		}
	}
	return ""
}

// findAuthor returns the member that wrote the lines without a member. Its name is in the log, in another log of the
// same origin, or in the name of the file.
//
// Perhaps no file has the ID of this member, because the log is only a part, or because the process ended while it
// started. Then findAuthor makes up an ID. It returns 0 if it finds no name, and the file also has lines of known
// members.
func (m *merger) findAuthor(l *logs.Log) view.NodeID {
	last, seen := view.NodeID(0), map[view.NodeID]bool{}
	for i := range l.Lines {
		if id := l.Lines[i].Member; id != 0 && id != last {
			if seen[id] {
				return 0 // members take turns in the file, so a name in one line says nothing about the others
			}
			last, seen[id] = id, true
		}
	}
	if len(seen) > 1 && len(m.writersByName(l.Lines)) > 1 {
		return 0
	}
	name := cmp.Or(ownName(l), m.siblings[l.Origin])
	if name == "" {
		if id := m.memberInFileName(l.Origin); id != 0 {
			return id
		}
		name = l.Origin
	}
	for _, id := range slices.Sorted(maps.Keys(m.names)) {
		if m.names[id] == name {
			return id
		}
	}
	if slices.ContainsFunc(l.Lines, func(l evidence.Line) bool { return l.Member != 0 }) {
		return 0
	}
	return m.madeUpID(name)
}

// madeUpID returns an ID for a member of which only a name is known.
func (m *merger) madeUpID(name string) view.NodeID {
	if m.withoutID[name] == 0 {
		m.withoutID[name] = ^view.NodeID(len(m.withoutID)) // etcd's IDs are hashes, so they are never so high in practice
	}
	return m.withoutID[name]
}

// memberInFileName returns the member whose name is a part of the file's name, 0 for none or several.
func (m *merger) memberInFileName(origin string) (found view.NodeID) {
	for id, name := range m.names {
		if strings.Contains(origin, name) {
			if found != 0 {
				return 0
			}
			found = id
		}
	}
	return found
}

// addMembersOf adds the members of a configuration.
func (m *merger) addMembersOf(c *view.Config) {
	for _, id := range slices.Concat(c.Voters, c.Outgoing, c.Learners) {
		m.member(id)
	}
}

// name returns the name of a member, or its ID as etcd writes it if the member has no name.
func (m *merger) name(id view.NodeID) string {
	return cmp.Or(m.names[id], formatID(uint64(id)))
}

// findCluster finds the ID of the cluster. It returns an error if the files are from members of different clusters. But
// there is no error if the logs say that these members have sent each other messages, because then the report has to
// explain this. The same holds if a member has changed its cluster, for example by a restore.
func (m *merger) findCluster() error {
	clusters := map[uint64][]string{}
	mixed := false
	of := map[int32]uint64{} // the cluster of each file
	add := func(cluster uint64, member view.NodeID) {
		if name := m.name(member); cluster != 0 && !slices.Contains(clusters[cluster], name) {
			clusters[cluster] = append(clusters[cluster], name)
		}
	}
	for i := range m.e.Lines {
		switch l := &m.e.Lines[i]; l.Kind {
		case evidence.WrongCluster:
			mixed = true
		case evidence.Created: // after a restore, a member starts from a snapshot of term 1
			mixed = mixed || l.Term == 1 && l.Text != nil
		case evidence.StartedMember, evidence.Restarted:
			if l.Text != nil {
				add(l.Text.Cluster, l.Member)
				of[l.File] = cmp.Or(of[l.File], l.Text.Cluster)
				mixed = mixed || of[l.File] != l.Text.Cluster
			}
		}
	}
	for id, member := range m.members {
		if member.Data != nil {
			add(member.Data.Cluster, id)
		}
	}
	ids := slices.SortedFunc(maps.Keys(clusters), func(a, b uint64) int {
		return cmp.Or(cmp.Compare(len(clusters[b]), len(clusters[a])), cmp.Compare(a, b))
	})
	if len(ids) > 0 {
		m.e.Cluster = ids[0] // the one with the most members
	}
	if len(ids) < 2 || mixed {
		return nil
	}
	parts := say.Each(ids, func(cluster uint64) string {
		slices.Sort(clusters[cluster])
		return fmt.Sprintf("%s: %s", strings.Join(clusters[cluster], ", "), formatID(cluster))
	})
	return say.Errorf("open: the files are from members of different clusters (%s); open the members of one cluster", strings.Join(parts, "; "))
}

func formatID(id uint64) string { return fmt.Sprintf("%x", id) }

// finish names and sorts the members, and reports those without files.
func (m *merger) finish() {
	for _, member := range m.members {
		if member.Data != nil && member.Data.Config != nil {
			m.addMembersOf(member.Data.Config)
		}
	}
	for id, member := range m.members {
		member.Name = m.names[id]
		m.e.Members = append(m.e.Members, member)
	}
	slices.SortFunc(m.e.Members, func(a, b *evidence.Member) int {
		return cmp.Or(cmp.Compare(min(1, len(b.Name)), min(1, len(a.Name))), cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	for _, member := range m.e.Members {
		if !member.HasLog && member.Data == nil && len(m.e.Lines) > 0 && !m.cameBack(member) { // without logs, the report lists the directories
			m.problem("", say.New("There are no files of %v.", member.ID))
		}
	}
}

// cameBack reports whether there are files of another member with the same name. A member that is added again, or started
// with another token, has a new ID.
func (m *merger) cameBack(old *evidence.Member) bool {
	return slices.ContainsFunc(m.e.Members, func(other *evidence.Member) bool {
		return other.Name != "" && other.Name == old.Name && (other.HasLog || other.Data != nil)
	})
}

// nameAfterFiles names each member without a name after its log file or its host, unless another member has this name. Old versions
// of etcd and raft itself do not log the name.
func (m *merger) nameAfterFiles(all []*logs.Log) {
	for _, l := range all {
		f, name := l.File, nameOf(l)
		lacksName := f.Lines > 0 && f.Member != 0 && m.names[f.Member] == ""
		isUsable := name != fromStdin && m.names.Find(name) == 0
		if lacksName && isUsable {
			m.names[f.Member] = name
		}
	}
}
