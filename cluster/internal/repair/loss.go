package repair

import (
	"bytes"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Source is the data of one member before a repair.
type Source struct {
	ID view.NodeID
	// Log is nil if the data directory was not opened.
	Log       *view.Log
	Committed uint64
	// Config and Files can be nil.
	Config *view.Config
	Files  *Files
	// Damaged is set if the log can have had more entries.
	Damaged bool
}

// Loss is what a repair loses.
type Loss struct {
	// Entries is the number of lost entries that the files show as committed. Writes has those that write keys.
	Entries int
	Writes  view.Writes
	// Perhaps has further lost writes. Clients may have got an answer for them, because etcd saves the commit index late.
	Perhaps view.Writes
	// Unknown says why even more can be lost, nil if the files rule this out.
	Unknown *say.Text
}

// AtLeast reports whether more than Writes can be lost.
func (l Loss) AtLeast() bool { return l.Perhaps.Count > 0 || l.Unknown != nil }

// Text describes the loss.
func (l Loss) Text() *say.Text {
	text := say.New("lost writes: %d", l.Writes.Count)
	switch {
	case l.AtLeast() && l.Writes.Count == 0:
		text = say.New("lost writes: none known")
	case l.AtLeast():
		text = say.New("lost writes: at least %d", l.Writes.Count)
	}
	if l.Writes.Count > 0 {
		text = say.New("%s (%s)", text, l.Writes)
	}
	if l.Perhaps.Count > 0 {
		text = say.New("%s; %d more may have been acknowledged (%s)", text, l.Perhaps.Count, l.Perhaps)
	}
	if l.Unknown != nil {
		text = say.New("%s; %s", text, l.Unknown)
	}
	return text
}

// Forced returns the part of the log that --force-new-cluster keeps.
func (s Source) Forced() *view.Log {
	return s.Log.UpTo(max(s.Log.Compacted, min(s.Committed, s.Log.Last())))
}

// Lost returns what the sources have and the last log in kept lacks. For entries that this log has compacted, the log
// before it counts.
func Lost(sources []Source, kept ...*view.Log) (l Loss) {
	newest := newestOf(sources)
	committed, perhaps := writes{&l.Writes, map[kv.Range]bool{}}, writes{&l.Perhaps, map[kv.Range]bool{}}
	for i, s := range sources {
		if started := newest.Files == nil || newest.Files.Members[s.ID].Name != ""; s.Log == nil && started || s.Damaged {
			l.Unknown = say.New("the files of %v are damaged or were not opened", s.ID)
		}
		for _, other := range sources[:i] {
			if differ, _ := Differ(s.Files, other.Files); differ {
				l.Unknown = say.New("the databases of %v and %v differ", other.ID, s.ID)
			}
		}
		for index := s.Log.First(); index <= s.Log.Last(); index++ {
			e := s.Log.Entry(index)
			has := func(s Source) bool { return same(s.Log.Entry(index), e) }
			switch {
			case Keeps(e, kept...), slices.ContainsFunc(sources[:i], has):
			case slices.ContainsFunc(sources, func(s Source) bool { return index <= s.Committed && has(s) }):
				l.Entries++
				committed.add(e)
			case s.mayHaveCommitted(e, sources, newest):
				perhaps.add(e)
			}
		}
	}
	// Committed entries that no log has any more are lost too, unless a later entry is kept.
	for index := newest.Committed; index >= kept[0].First(); index-- {
		i := slices.IndexFunc(sources, func(s Source) bool { return index <= s.Committed && s.Log.Entry(index) != nil })
		if i >= 0 && Keeps(sources[i].Log.Entry(index), kept...) {
			break
		}
		if i < 0 {
			l.Entries += int(index - min(index, kept[0].Last()))
			l.Unknown = say.New("no log has the committed entry %d any more", index)
			break
		}
	}
	return l
}

// newestOf returns the opened source with the highest committed index.
func newestOf(sources []Source) (newest Source) {
	for _, s := range sources {
		if newest.Log == nil || s.Committed > newest.Committed {
			newest = s
		}
	}
	return newest
}

// mayHaveCommitted reports whether a quorum can have had an entry of s. A member that lacks committed entries counts,
// because its files can be an old copy.
func (s Source) mayHaveCommitted(e *raftpb.Entry, sources []Source, newest Source) bool {
	return s.Config == nil || s.Config.Majority(func(id view.NodeID) bool {
		return !slices.ContainsFunc(sources, func(o Source) bool {
			return o.ID == id && !o.Damaged && o.Log.Last() >= newest.Committed && !Keeps(e, o.Log)
		})
	})
}

// Keeps reports whether the last of the logs has an entry. If it has compacted the entry, the log before it counts.
func Keeps(e *raftpb.Entry, logs ...*view.Log) bool {
	for _, log := range slices.Backward(logs) {
		if e.Index >= log.First() {
			return same(log.Entry(e.Index), e)
		}
	}
	return true
}

// same also compares the data, because --force-new-cluster uses a term and an index a second time. a can be nil.
func same(a, b *raftpb.Entry) bool {
	return a != nil && a.Term == b.Term && a.Type == b.Type && bytes.Equal(a.Data, b.Data)
}

// writes collects the entries that write keys.
type writes struct {
	to   *view.Writes
	seen map[kv.Range]bool
}

func (w writes) add(e *raftpb.Entry) {
	written := kv.WrittenKeys(e.Data)
	w.to.Count += min(len(written), 1)
	for _, keys := range written {
		if !w.seen[keys] {
			w.seen[keys], w.to.Keys = true, append(w.to.Keys, keys.String())
		}
	}
}
