package repair

import (
	"bytes"
	"cmp"
	"math"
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
	// Damaged is set if the member cannot start from its files.
	Damaged bool
}

// Loss is what a repair loses.
type Loss struct {
	// Entries is the number of lost entries that the files show as committed. Writes has those that write keys.
	Entries int
	Writes  view.Writes
	// Unread is the number of Entries that cannot be read. Writes includes them only as far as a database shows them.
	Unread int
	// Newer is the newest database that is discarded, nil if none is known to be newer than the kept data.
	Newer *Newer
	// Perhaps has further lost writes. Clients may have got an answer for them, because etcd saves the commit index late.
	Perhaps view.Writes
	// Unknown says why even more can be lost, nil if the files rule this out.
	Unknown *say.Text

	// maybeRestored is set if the kept database comes from a snapshot that can have the Writes.
	maybeRestored bool
	// unreadQuorum is set if the members whose logs are not known can have committed entries without the others.
	unreadQuorum bool
	// keyless is the number of lost requests in which no written key was found.
	keyless int
	// holder has the lost data with the highest index, which is heldIndex. inDatabase says which of its files has it.
	holder     Source
	heldIndex  uint64
	inDatabase bool
}

// File returns the path of etcd's WAL or database with the newest lost data, "" if none is known.
func (l Loss) File() string {
	switch f := l.holder.Files; {
	case f == nil:
		return ""
	case l.inDatabase:
		return f.Database.Path
	default:
		return f.WAL.Path
	}
}

// HowToKeep says how to keep the data in File. It returns nil if there is none.
func (l Loss) HowToKeep(sources []Source) *say.Text {
	if l.File() == "" {
		return nil
	}
	h := l.holder.Holds(sources)
	var lacked view.Writes
	if h.Way == AsItIs || h.Revival() != nil {
		lacked = Lost(sources, h.Log).Writes
	}
	switch {
	case h.Way == AsItIs && l.heldIndex > h.Committed:
		return say.New("%v can start from its files, but without a quorum, raftviz knows no way to keep its entries after index %d", h.ID, h.Committed)
	case lacked.Count > 0:
		return say.New("%v has another history, so a repair that keeps it loses other writes: %d (%s). Choose one history", h.ID, lacked.Count, lacked)
	case h.Way == AsItIs:
		return say.New("%v can start from its files, so try a repair that keeps them", h.ID)
	case h.Revival() != nil:
		return say.New("To keep this data, stop all members and copy their files. Then, %s. The report has all steps", h.Revival())
	case l.inDatabase:
		return say.New("The report says how to restore a database that has the newest data")
	}
	return NoWayToKeep(l.File())
}

// isAvoidable reports whether writes are lost that a damaged member could still start with. l can be nil.
func (l *Loss) isAvoidable(sources []Source) bool {
	return l != nil && l.Writes.Count > 0 && l.holder.Holds(sources).Revival() != nil
}

// noteHolder notes who has a lost entry, if it is the newest write so far. It prefers files that can be used.
func (l *Loss) noteHolder(e *raftpb.Entry, sources []Source) {
	if e.Index <= l.heldIndex || len(kv.WrittenKeys(e.Data)) == 0 {
		return
	}
	for _, s := range sources {
		isBetter := l.heldIndex < e.Index || s.isMoreUsable(l.holder)
		if isBetter && same(s.Log.Entry(e.Index), e) {
			l.holder, l.heldIndex = s, e.Index
		}
	}
}

// isMoreUsable prefers a member that can start, then a complete log, and then the higher commit index.
func (s Source) isMoreUsable(other Source) bool {
	switch {
	case s.Damaged != other.Damaged:
		return other.Damaged
	case s.incomplete() != other.incomplete():
		return other.incomplete()
	}
	return s.Committed > other.Committed
}

// AtLeast reports whether more than Writes can be lost.
func (l Loss) AtLeast() bool { return l.Perhaps.Count > 0 || l.Unknown != nil }

// Count returns the number of lost writes. It is 0 only if the files rule out a loss.
func (l Loss) Count() any {
	switch {
	case !l.AtLeast():
		return l.Writes.Count
	case l.Writes.Count > 0:
		return say.New("at least %v", l.Writes.Count)
	case l.Unread > 0, l.unreadQuorum, l.Newer != nil:
		return say.New("unknown")
	}
	return say.New("none known")
}

// Discards says that a repair discards newer data or may do so, nil if nothing points to it. l can be nil.
func (l *Loss) Discards() *say.Text {
	var text *say.Text
	switch {
	case l == nil:
		return nil
	case l.Writes.Count > 0 && !l.maybeRestored, l.Newer != nil && l.Newer.Continues:
		text = say.New("it discards newer data")
	case l.Writes.Count > 0, l.Perhaps.Count > 0, l.Unread > 0, l.unreadQuorum, l.Newer != nil:
		text = say.New("it may discard newer data")
	}
	if text != nil && l.File() != "" {
		text = say.New("%s, which is in %s", text, l.File())
	}
	if n := l.Newer; n != nil {
		return say.New("%s: the database of %v has revision %d, and the repair keeps at most revision %d", text, n.ID, n.Revision, n.Kept)
	}
	return text
}

// Text describes the loss.
func (l Loss) Text() *say.Text {
	text := say.New("lost writes: %v", l.Count())
	if len(l.Writes.Keys) > 0 {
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
func Lost(sources []Source, kept ...*view.Log) Loss {
	return lostEntries(sources, kept[0].Last(), kept...)
}

// lostEntries is Lost for logs whose entries after the index lastOld are not from before the repair.
func lostEntries(sources []Source, lastOld uint64, kept ...*view.Log) (l Loss) {
	newest := newestOf(sources)
	committed, perhaps := &writes{to: &l.Writes, seen: map[kv.Range]bool{}}, &writes{to: &l.Perhaps, seen: map[kv.Range]bool{}}
	var incomplete []view.NodeID
	for i, s := range sources {
		if started := newest.Files == nil || newest.Files.Members[s.ID].Name != ""; s.Log == nil && started || s.incomplete() {
			incomplete = append(incomplete, s.ID)
			l.Unknown = say.New("the files of %v are damaged or were not opened", say.Join(incomplete, ", "))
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
				l.noteHolder(e, sources)
			case s.mayHaveCommitted(e, sources, newest):
				perhaps.add(e)
				l.noteHolder(e, sources)
			}
		}
	}
	l.keyless, l.unreadQuorum = committed.keyless, isQuorumUnread(sources, newest.Config)
	l.Unread = unread(sources, lastOld, newest.Committed)
	l.Entries += l.Unread
	if l.Unread > 0 {
		l.Unknown = sayUnread(sources, l.Unread, newest.Committed)
	} else if index := unconfirmed(sources, newest.Committed, kept); index > 0 {
		l.Unknown = say.New("no log has the committed entry %d any more", index)
	}
	return l
}

// sayUnread describes the result of unread. A log can have such an entry, but after its own commit index.
func sayUnread(sources []Source, count int, committed uint64) *say.Text {
	if slices.ContainsFunc(sources, func(s Source) bool { return s.Committed < committed && s.Log.Entry(committed) != nil }) {
		return say.New("no log confirms %d committed entries", count)
	}
	return say.New("%d committed entries cannot be read in any log", count)
}

// incomplete reports whether the log can have had more entries.
func (s Source) incomplete() bool {
	onlyDatabaseIsBroken := s.hasWholeWAL() && s.Files.Database.State == Broken
	mayHaveDamagedLog := s.Damaged && !onlyDatabaseIsBroken
	hasUnreadRecords := s.Files != nil && s.Files.UnreadWAL
	return mayHaveDamagedLog || hasUnreadRecords || s.Committed > s.Log.Last()
}

// isQuorumUnread reports whether the logs of a majority are missing or incomplete. config can be nil.
func isQuorumUnread(sources []Source, config *view.Config) bool {
	return config != nil && config.Majority(func(id view.NodeID) bool {
		return slices.ContainsFunc(sources, func(s Source) bool { return s.ID == id && (s.Log == nil || s.incomplete()) })
	})
}

// unread counts the indexes after one and up to another that are not in the committed part of any log.
func unread(sources []Source, after, upTo uint64) int {
	missing := upTo - min(after, upTo)
	for _, s := range slices.SortedFunc(slices.Values(sources), func(a, b Source) int { return cmp.Compare(a.Log.First(), b.Log.First()) }) {
		from, to := max(after, s.Log.First()-1), min(s.Committed, s.Log.Last())
		if from < to {
			missing -= to - from
			after = to
		}
	}
	return int(min(missing, math.MaxInt32)) // a damaged database can have any index
}

// unconfirmed returns a committed index at which the kept entry cannot be compared, 0 if there is none. A later entry
// that is kept confirms all entries before it.
func unconfirmed(sources []Source, committed uint64, kept []*view.Log) uint64 {
	for index := committed; index >= max(kept[0].First(), 1); index-- {
		i := slices.IndexFunc(sources, func(s Source) bool { return index <= s.Committed && s.Log.Entry(index) != nil })
		if i < 0 {
			return index
		}
		if Keeps(sources[i].Log.Entry(index), kept...) {
			break
		}
	}
	return 0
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
// because its files can be an old copy, or can have replaced those that it has lost.
func (s Source) mayHaveCommitted(e *raftpb.Entry, sources []Source, newest Source) bool {
	lastCommitted := s.Log.Entry(s.Committed)
	hasCommitted := func(o Source) bool {
		return o.Log.Last() >= newest.Committed && (lastCommitted == nil || Keeps(lastCommitted, o.Log))
	}
	return s.Config == nil || s.Config.Majority(func(id view.NodeID) bool {
		return !slices.ContainsFunc(sources, func(o Source) bool {
			return o.ID == id && !o.incomplete() && hasCommitted(o) && !Keeps(e, o.Log)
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
	// keyless counts the other requests.
	keyless int
}

func (w *writes) add(e *raftpb.Entry) {
	written := kv.WrittenKeys(e.Data)
	if len(written) == 0 && isRequest(e) {
		w.keyless++
	}
	w.to.Count += min(len(written), 1)
	for _, keys := range written {
		if !w.seen[keys] {
			w.seen[keys], w.to.Keys = true, append(w.to.Keys, keys.String())
		}
	}
}
