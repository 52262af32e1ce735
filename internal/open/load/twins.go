package load

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/view"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/facts"
	"raftviz/internal/open/logs"
)

// This file finds the processes and directories that have the ID of another member, because its files were copied.

// writer has the lines that one origin has written with one ID and one name.
type writer struct {
	origin, name string
	id           view.NodeID
	lines        []*evidence.Line
	// place is its first line, or its last start from existing files.
	place view.Source
}

func writersOf(all []*logs.Log) (writers []*writer) {
	current := map[string]map[view.NodeID]*writer{}
	for _, log := range all {
		if current[log.Origin] == nil {
			current[log.Origin] = map[view.NodeID]*writer{}
		}
		byID := current[log.Origin]
		for i := range log.Lines {
			l, name := &log.Lines[i], nameInStart(log.Lines[i:])
			w := byID[l.Member]
			if w == nil || name != "" && w.name != "" && name != w.name {
				w = &writer{origin: log.Origin, id: l.Member}
				byID[l.Member], writers = w, append(writers, w)
			}
			if w.lines == nil || l.Kind == evidence.Restarted {
				w.place = view.Source{File: log.File.Path, Line: int(l.Number), Offset: l.Offset}
			}
			w.name, w.lines = cmp.Or(name, w.name), append(w.lines, l)
		}
	}
	return slices.DeleteFunc(writers, func(w *writer) bool { return w.id == 0 })
}

// nameInStart returns the name of a process that starts with the first line, or else "". It is in that line or the next one.
func nameInStart(lines []evidence.Line) string {
	if kind := lines[0].What(); kind != evidence.Launched && kind != evidence.Starting {
		return ""
	}
	return ownName(&logs.Log{Lines: lines[:min(len(lines), 2)]})
}

// has reports whether a line of a kind is about a peer, which is 0 for none.
func (w *writer) has(kind evidence.Kind, peer view.NodeID) bool {
	return slices.ContainsFunc(w.lines, func(l *evidence.Line) bool { return l.Kind == kind && l.Peer == peer })
}

// expectedID returns the ID for which the others have asked the process in vain, 0 for none.
func (w *writer) expectedID() view.NodeID {
	if i := slices.IndexFunc(w.lines, facts.IsIDMismatch); i >= 0 {
		return w.lines[i].Peer
	}
	return 0
}

// separateTwins notes each twin in the logs, and gives its lines to the member in whose place it runs.
func (m *merger) separateTwins(all []*logs.Log) {
	writers := writersOf(all)
	for _, w := range writers {
		t := repair.Twin{ID: w.id, Place: w.place}
		if i := slices.IndexFunc(writers, w.wasPeerOf); i >= 0 {
			t.Host = writers[i].id
		}
		original := &writer{}
		if i := slices.IndexFunc(writers, w.mayBeCopyOf); i >= 0 {
			original = writers[i]
		}
		if t.Original = original.place; t.Host == 0 && original.id != 0 {
			t.Host, t.Probable = w.expectedID(), true
			if t.Host == 0 {
				t.Host = m.madeUpID(w.name)
			}
		}
		if t.Host != 0 {
			m.e.Twins = append(m.e.Twins, t)
			w.moveTo(t.Host, original.name, all)
		}
	}
}

// wasPeerOf reports whether the same host ran with another ID before, and had a connection to the ID that it has now.
func (w *writer) wasPeerOf(former *writer) bool {
	isSameHost := former.origin == w.origin && w.name != "" && former.name == w.name
	ranBefore := former.lines[0].Time < w.lines[0].Time
	return isSameHost && ranBefore && former.has(evidence.StreamEstablished, w.id) && !w.has(evidence.StartedMember, 0)
}

// mayBeCopyOf reports whether another process with the same ID exists, and two signs show that w runs beside it.
func (w *writer) mayBeCopyOf(other *writer) bool {
	if other.id != w.id || other == w || other.expectedID() != 0 {
		return false
	}
	begin, end := other.lines[0].Time, other.lines[len(other.lines)-1].Time
	overlaps := w.lines[0].Time < end && begin < w.lines[len(w.lines)-1].Time
	namesDiffer := w.name != "" && other.name != "" && w.name != other.name
	if w.expectedID() != 0 {
		return overlaps || namesDiffer
	}
	return overlaps && namesDiffer && begin < w.lines[0].Time && !other.has(evidence.Signal, 0)
}

// moveTo gives the lines to another member, and the ID its original name.
func (w *writer) moveTo(host view.NodeID, originalName string, all []*logs.Log) {
	for _, l := range w.lines {
		l.Member = host
	}
	for _, log := range all {
		if log.Origin != w.origin {
			continue
		}
		log.Names[w.id], log.Names[host] = originalName, cmp.Or(w.name, w.origin)
		maps.DeleteFunc(log.Names, func(_ view.NodeID, name string) bool { return name == "" })
		if log.File.Member == w.id {
			log.File.Member = host
		}
	}
}

// withoutTwins returns one directory for each member, and notes the others. A directory that is named after another
// member is that member's copy. Otherwise the first one counts.
func (m *merger) withoutTwins(all []*datadir.Content) (kept []*datadir.Content) {
	for i, c := range all {
		d, host := c.Data, m.hostOfDirectory(c, all)
		original := slices.IndexFunc(all, func(other *datadir.Content) bool {
			return other.Data.Member == d.Member && m.hostOfDirectory(other, all) == 0
		})
		isLogged := slices.ContainsFunc(m.e.Twins, func(t repair.Twin) bool { return t.ID == d.Member && t.Host == host })
		isFirst := !slices.ContainsFunc(kept, func(other *datadir.Content) bool { return other.Data.Member == d.Member })
		if original == i || original < 0 && !isLogged && isFirst {
			kept = append(kept, c)
			continue
		}
		t := repair.Twin{ID: d.Member, Host: host, Place: view.Source{File: d.Dir}, Log: d.Log}
		if original >= 0 {
			t.Original.File = all[original].Data.Dir
			if m.names[d.Member] == m.names[host] { // the twin has announced its own name for the ID
				m.names[d.Member] = filepath.Base(folderOf(all[original].Data))
			}
		}
		m.e.Twins = append(m.e.Twins, t)
	}
	return kept
}

// hostOfDirectory returns the member without a directory of its own whose name is in the path, 0 for none.
func (m *merger) hostOfDirectory(c *datadir.Content, all []*datadir.Content) view.NodeID {
	candidates := maps.Clone(m.names)
	maps.DeleteFunc(candidates, func(id view.NodeID, _ string) bool {
		hasDirectory := slices.ContainsFunc(all, func(other *datadir.Content) bool { return other.Data.Member == id })
		return hasDirectory || c.Data.Config != nil && !c.Data.Config.Has(id)
	})
	return memberInPath(ownPath(c, all), candidates)
}
