package diagnose

import (
	"cmp"
	"slices"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// This file finds the histories that snapshots hide. A member that got a snapshot lacks the entries before it, and can have
// had other ones.

// withWholeLogs returns evidence in which a log that begins with a snapshot also has the entries before it, if two histories
// part there. They come from another member. Without them, the log would seem to continue both histories.
func withWholeLogs(e *evidence.Evidence) *evidence.Evidence {
	whole := *e
	whole.Members = say.Each(e.Members, func(m *evidence.Member) *evidence.Member {
		if m.Data == nil {
			return m
		}
		before := disputedBeginning(e, m.Data.Log)
		if before == nil {
			return m
		}
		member, data := *m, *m.Data
		member.Data, data.Log = &data, before
		if count := int(m.Data.Log.Last() - before.Last()); count > 0 {
			data.Log = before.AppendAll(m.Data.Log.Slice(before.Last()+1, count))
		}
		return &member
	})
	return &whole
}

// disputedBeginning returns the entries up to the snapshot with which a log begins. It returns nil if no member has them, or
// if no member has others.
func disputedBeginning(e *evidence.Evidence, log *view.Log) *view.Log {
	for _, d := range dataWhere(e, func(d *evidence.Data) bool { return d.Log.First() < log.First() }) {
		if log.CompactedTerm == 0 || d.Log.Term(log.Compacted) != log.CompactedTerm {
			continue
		}
		before := d.Log.UpTo(log.Compacted)
		if dataWhere(e, func(other *evidence.Data) bool { return differsAt(other.Log, before) > 0 }) != nil {
			return before
		}
	}
	return nil
}

// replacedLogs returns the logs that a member had before snapshots of a leader replaced them. The WAL keeps them until
// its old files are deleted.
func replacedLogs(d *evidence.Data) (all []repair.Source) {
	first := slices.IndexFunc(d.Records, func(r evidence.Record) bool { return len(r.Entries) > 0 })
	if first < 0 || d.Records[first].Entries[0].Index >= d.Log.First() {
		return nil
	}
	var log *view.Log
	for i, r := range d.Records {
		if log != nil && r.SnapshotIndex > log.Compacted && log.Term(r.SnapshotIndex) != r.SnapshotTerm {
			all, log = append(all, repair.Source{ID: d.Member, Log: log, Committed: commitBefore(d.Records[:i], r.SnapshotIndex)}), nil
		}
		for _, e := range r.Entries {
			if log == nil || e.Index < log.First() || e.Index > log.Last()+1 {
				log = view.NewLog(e.Index-1, 0)
			}
			log = log.Append(e)
		}
	}
	return all
}

// commitBefore returns the last commit index in some records that is before a snapshot. Old versions of etcd save the
// commit index of the snapshot first.
func commitBefore(records []evidence.Record, snapshot uint64) uint64 {
	for _, r := range slices.Backward(records) {
		if 0 < r.Hard.Commit && r.Hard.Commit < snapshot {
			return r.Hard.Commit
		}
	}
	return 0
}

// overwrittenHistories returns an incident for each member whose committed entries a leader has replaced by others.
func overwrittenHistories(h *history) (all []Incident) {
	for _, d := range dataWhere(h.Evidence, func(*evidence.Data) bool { return true }) {
		for _, old := range replacedLogs(d) {
			rivals := dataWhere(h.Evidence, func(other *evidence.Data) bool {
				at := differsAt(old.Log, other.Log)
				return at > 0 && at <= min(old.Committed, other.Committed())
			})
			if rivals != nil {
				earliest := slices.MinFunc(rivals, func(a, b *evidence.Data) int { return cmp.Compare(a.Log.First(), b.Log.First()) })
				all = append(all, h.describeOverwritten(old, earliest))
			}
		}
	}
	return all
}

func (h *history) describeOverwritten(old repair.Source, rival *evidence.Data) Incident {
	at, end, loss := differsAt(old.Log, rival.Log), old.Log.Last(), repair.Lost([]repair.Source{old}, rival.Log)
	return Incident{
		Cause: DataLost, involved: []view.NodeID{old.ID}, weight: grave,
		Headline:    say.New("the cluster has lost committed entries of %v: a snapshot of another history has replaced them", old.ID),
		Explanation: whyTwoHistories,
		Because: []Reason{
			{Text: say.New("%v had %s, and knew that index %d is committed", old.ID, view.SayEntry(old.Log.Entry(at)), old.Committed)},
			h.entry(rival, at),
		},
		Fix: texts(say.New("stop the clients, and copy the data directory of %v now. Only its WAL still has the entries %s to %s, and etcd deletes old WAL files; %s",
			old.ID, position(old.Log.Term(at), at), position(old.Log.Term(end), end), loss.Text()),
			say.New("write these keys again. `raftviz open --values DIR` shows the entries, if you step back to the time before the snapshot")),
	}
}
