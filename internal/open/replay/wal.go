package replay

import (
	"bytes"
	"cmp"
	"math"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// maxSteps is about the maximum number of steps for the records of one member. If the member has more records,
// one step has several of them.
const maxSteps = 20_000

// maxApplied is the maximum number of records whose entries are applied to the store. For more records, this
// would need too much time and memory. Then the content of the store is known only at the end, from the
// database.
const maxApplied = 100_000

// recordMerger merges the WAL records of all members into the steps.
//
// Records have no times, so their order comes from raft's rules. Records of a lower term come first. In one
// term, the members save the same index at about the same time, and after that one of them saves that the
// index is committed.
type recordMerger struct {
	player *player
	wals   []*memberWAL
	// indexes is the result of findIndexes.
	indexes map[int]uint64
	// entries is a buffer of append.
	entries []raftpb.Entry
}

// memberWAL is the WAL of one member. The embedded member has the state after the last merged record.
type memberWAL struct {
	*member
	data *evidence.Data
	// records are the records that are not merged yet.
	records []evidence.Record
	// perStep is the maximum number of records in one step.
	perStep int
	hard    raftpb.HardState
	log     *view.Log
	// final is the log after all records. Equal entries of several members share their memory.
	final *view.Log
	// config is the applied configuration, nil if it is unknown. If hasLog is set, the member's log file says
	// more exactly when the configuration changed, and view.Node gets it from there.
	config *view.Config
	hasLog bool
	// readies is the number of steps so far.
	readies int
}

func newRecordMerger(p *player) recordMerger {
	a := recordMerger{player: p, indexes: findIndexes(p.evidence.Lines)}
	for _, m := range p.evidence.Members {
		if m.Data != nil {
			a.wals = append(a.wals, &memberWAL{
				member: p.member(m.ID), data: m.Data, records: m.Data.Records, perStep: 1 + len(m.Data.Records)/maxSteps, log: view.NewLog(0, 0),
				final: a.sharedLog(m.Data.Log), config: firstConfig(m.Data), hasLog: m.HasLog,
			})
		}
	}
	return a
}

// firstConfig returns the configuration before a member's first record, nil if it is unknown.
func firstConfig(d *evidence.Data) *view.Config {
	if d.Program == "raftviz" {
		return d.First
	}
	return &view.Config{}
}

// sortKey gives the order of the records of all members.
type sortKey struct {
	term, index uint64
	// commits is 1 for a record without entries that advances the commit index, else 0.
	commits int
}

func (k sortKey) compare(other sortKey) int {
	return cmp.Or(cmp.Compare(k.term, other.term), cmp.Compare(k.index, other.index), cmp.Compare(k.commits, other.commits))
}

// nextKey returns the sortKey of the next record. There must be one.
func (w *memberWAL) nextKey() sortKey {
	r := &w.records[0]
	k := sortKey{max(w.hard.Term, r.Hard.Term), w.log.Last(), 0}
	switch n := len(r.Entries); {
	case n > 0:
		k.index = r.Entries[n-1].Index
		k.term = max(k.term, r.Entries[n-1].Term)
	case r.Hard.Commit > w.hard.Commit:
		k.commits = 1
	}
	return k
}

// next returns the WAL that has the next record, nil if there are no more records.
func (a *recordMerger) next() (first *memberWAL) {
	for _, w := range a.wals {
		if len(w.records) > 0 && (first == nil || w.nextKey().compare(first.nextKey()) < 0) {
			first = w
		}
	}
	return first
}

// addAll adds the steps for all remaining records.
func (a *recordMerger) addAll() { a.addBelowTerm(math.MaxUint64) }

// addAllOf adds the steps up to the last record of a member.
func (a *recordMerger) addAllOf(id view.NodeID) {
	w := a.walOf(id)
	for w != nil && len(w.records) > 0 {
		a.add(a.next(), 0)
	}
}

// addBelowTerm adds the steps for all records of lower terms.
func (a *recordMerger) addBelowTerm(term uint64) {
	for w := a.next(); w != nil && w.nextKey().term < term; w = a.next() {
		a.add(w, 0)
	}
}

// addUntilCommitted adds the steps up to the one in which a member saves that an index is committed.
func (a *recordMerger) addUntilCommitted(index uint64) {
	knows := func(w *memberWAL) bool { return w.hard.Commit >= index }
	if !slices.ContainsFunc(a.wals, func(w *memberWAL) bool { return w.data.Hard.Commit >= index }) {
		return // no data directory shows when this was
	}
	for w := a.next(); w != nil && !slices.ContainsFunc(a.wals, knows); w = a.next() {
		a.add(w, 0)
	}
}

// addBefore adds the steps for the records that were written before lines[i].
func (a *recordMerger) addBefore(lines []evidence.Line, i int) {
	l := &lines[i]
	switch l.Kind {
	case evidence.HigherTerm:
		a.addBelowTerm(l.LogTerm)
	case evidence.BecameFollower, evidence.BecameCandidate, evidence.BecameLeader, evidence.StartedElection:
		a.addBelowTerm(l.Term)
	case evidence.CommitLost:
		a.addUntilCommitted(l.Index)
	}
	w, index := a.walOf(l.Member), a.indexes[i]
	for w != nil && len(w.records) > 0 && w.log.Last() < index && a.next().nextKey().term <= max(w.now.Term, l.Term) {
		a.add(a.next(), 0)
	}
}

// addVote adds the step in which a member saves its vote. The member's last lines, which have this time, mention
// the vote. raft saves a vote before it sends it.
func (a *recordMerger) addVote(m *member, time int64) {
	w := a.walOf(m.now.ID)
	for w != nil && len(w.records) > 0 {
		r := &w.records[0]
		if len(r.Entries) > 0 || r.SnapshotIndex > 0 || r.Hard.Term != m.now.Term || r.Hard.Term == w.hard.Term && r.Hard.Vote == w.hard.Vote {
			return
		}
		a.add(w, time)
	}
}

// noteLeader forgets what the WAL says about a member that has become leader, if the WAL ends before that term. A leader has
// saved its term. So the files were copied earlier, or are cut off, and the member has had more entries.
func (a *recordMerger) noteLeader(m *member) {
	if w := a.walOf(m.now.ID); w != nil && w.data.Hard.Term < m.now.Term {
		m.now.Unknown |= view.FactLog | view.FactCommit | view.FactApplied | view.FactStore | view.FactDisk
		m.now.Log, m.now.Commit, m.now.Applied, m.now.KV, m.now.Disk = &view.Log{}, 0, 0, a.player.empty, &view.Disk{}
	}
}

// findIndexes returns, for the lines that show it, the last index that the member had in its raft log at that
// time. The keys are the indexes of the lines. For the last lines of a process, this is the index with which the
// next process starts.
func findIndexes(lines []evidence.Line) map[int]uint64 {
	indexes := map[int]uint64{}
	next := map[view.NodeID]uint64{}
	for i := len(lines) - 1; i >= 0; i-- {
		switch l := &lines[i]; l.Kind {
		case evidence.Created:
			indexes[i], next[l.Member] = l.Index, l.Index
		case evidence.SentVoteRequest, evidence.RejectedVote, evidence.SavedSnapshot:
			indexes[i] = l.Index
		case evidence.Starting, evidence.Stopping, evidence.Stopped, evidence.Signal, evidence.Exited, evidence.Panicked:
			indexes[i] = next[l.Member]
		}
	}
	return indexes
}

// walOf returns the WAL of a member, nil if there is none.
func (a *recordMerger) walOf(id view.NodeID) *memberWAL {
	if i := slices.IndexFunc(a.wals, func(w *memberWAL) bool { return w.now.ID == id }); i >= 0 {
		return a.wals[i]
	}
	return nil
}

// add adds a step for the next records of a member. time is the time of the step, 0 if it is unknown.
func (a *recordMerger) add(w *memberWAL, time int64) {
	n := w.joinable()
	records := w.records[:n]
	w.records = w.records[n:]
	r := &records[n-1]
	p := a.player
	before := w.hard
	if w.now.Unknown.Has(view.FactUp) && !w.hasLog { // a log says when the member runs
		w.now.Up = true
		w.setKnown(view.FactUp)
	}
	if w.readies == 0 && w.config != nil && len(w.config.Voters) > 0 {
		w.setConfig(p, w.config)
	}
	w.readies++
	rd := &view.Ready{Number: w.readies, MustSync: true}
	first, count, bytes := uint64(0), 0, 0
	for i := range records {
		entries := records[i].Entries
		for k := range entries {
			first = cmp.Or(first, entries[k].Index)
			bytes += len(entries[k].Data)
		}
		count += len(entries)
		if !raft.IsEmptyHardState(records[i].Hard) {
			w.hard, rd.Hard = records[i].Hard, records[i].Hard
		}
	}
	if count > 0 {
		if first > w.log.Last()+1 { // the older segments are purged
			w.forgetConfig()
		}
		a.append(w, records, first)
		// Saves without a HardState between them are one record, so an index can come several times.
		first = min(first, w.log.Last())
		rd.Entries = w.log.Slice(first, int(w.log.Last()+1-first))
	}
	var hard *say.Text
	if !raft.IsEmptyHardState(rd.Hard) {
		hard = say.New("HardState")
	}
	if r.SnapshotIndex > 0 {
		a.snapshot(w, r)
		p.emit(view.Event{Kind: view.SavedSnapshot, Node: w.now.ID, Term: r.SnapshotTerm, Index: r.SnapshotIndex, Synced: true, Reason: say.New("the record in the WAL")})
	}
	if len(rd.Entries) > 0 || hard != nil {
		p.emit(view.Event{Kind: view.SavedWAL, Node: w.now.ID, Count: int32(len(rd.Entries)), Bytes: int32(bytes), Synced: true, Reason: hard}.About(rd))
	}
	if len(rd.Entries) > 0 {
		if overwrote, ok := view.OverwriteEvent(w.now.ID, w.now.Log, &rd.Entries[0]); ok {
			p.emit(overwrote)
		}
	}
	a.update(w, before)
	from := &view.Source{File: p.evidence.Files[r.File].Path, Offset: r.Offset}
	p.step(view.Step{View: view.View{Origin: &view.Origin{Time: time, Source: from}}, Kind: view.KindStage, Stage: view.SaveWAL, Node: w.now.ID})
}

// joinable returns the number of records in the next step. A step has several records only if all of them append
// entries and keep the term and the vote.
func (w *memberWAL) joinable() int {
	last := w.log.Last()
	for n := 0; n < min(w.perStep, len(w.records)); n++ {
		r := &w.records[n]
		changes := !raft.IsEmptyHardState(r.Hard) && (r.Hard.Term != w.hard.Term || r.Hard.Vote != w.hard.Vote || r.Hard.Commit < w.hard.Commit)
		if changes || r.SnapshotIndex > 0 || len(r.Entries) > 0 && r.Entries[0].Index != last+1 {
			return max(n, 1)
		}
		last += uint64(len(r.Entries))
	}
	return min(w.perStep, len(w.records))
}

// append appends the entries of records to the log of a member. first is the index of the first entry. If entries before it
// are missing, the log now begins with it.
func (a *recordMerger) append(w *memberWAL, records []evidence.Record, first uint64) {
	a.entries = a.entries[:0]
	for i := range records {
		a.entries = append(a.entries, records[i].Entries...)
	}
	// Usually, the log is the beginning of the final log. This is so if both have the last entry (log matching).
	if last := &a.entries[len(a.entries)-1]; w.final.Entry(last.Index) != nil && w.final.Term(last.Index) == last.Term {
		w.log = w.final.UpTo(last.Index)
		return
	}
	if first < w.log.First() || first > w.log.Last()+1 {
		w.log = view.NewLog(first-1, 0)
	}
	for i := range a.entries {
		a.entries[i] = *a.shared(&a.entries[i], func(w *memberWAL) *view.Log { return w.log })
	}
	w.log = w.log.AppendAll(a.entries)
}

// sharedLog returns a log with the same entries. If an earlier WAL has an equal entry, both share its memory.
func (a *recordMerger) sharedLog(log *view.Log) *view.Log {
	if len(a.wals) == 0 || log.Last() < log.First() {
		return log
	}
	out := view.NewLog(log.Compacted, log.CompactedTerm)
	for next := log.First(); next <= log.Last(); {
		a.entries = a.entries[:0]
		for ; next <= log.Last() && len(a.entries) < 4096; next++ { // it is faster to append many at once
			a.entries = append(a.entries, *a.shared(log.Entry(next), func(w *memberWAL) *view.Log { return w.final }))
		}
		out = out.AppendAll(a.entries)
	}
	return out
}

// shared returns the equal entry in one of the members' logs if there is one, else e. The members then share the memory
// of their entries, so that the safety checks can compare pointers, which is fast.
func (a *recordMerger) shared(e *raftpb.Entry, logOf func(*memberWAL) *view.Log) *raftpb.Entry {
	for _, w := range a.wals {
		if o := logOf(w).Entry(e.Index); o != nil && o.Term == e.Term && o.Type == e.Type && bytes.Equal(o.Data, e.Data) {
			return o
		}
	}
	return e
}

// snapshot handles a snapshot record. If the log lacks the snapshot's last entry, the snapshot replaces the log. It does
// not if the member stopped before it saved a commit index that covers the snapshot.
func (a *recordMerger) snapshot(w *memberWAL, r *evidence.Record) {
	last := w.log.Entry(r.SnapshotIndex)
	lacks := r.SnapshotIndex > w.log.Last() || last != nil && last.Term != r.SnapshotTerm
	if lacks && r.SnapshotIndex <= w.data.Committed() {
		w.log = view.NewLog(r.SnapshotIndex, r.SnapshotTerm)
		w.hard.Commit = max(w.hard.Commit, r.SnapshotIndex)
		w.now.Unknown |= view.FactStore
		w.forgetConfig()
		if s := w.data.Snapshot; s != nil && s.Index == r.SnapshotIndex {
			w.setConfig(a.player, &s.Config)
		}
	}
	w.now.Disk = &view.Disk{Snapshot: r.SnapshotIndex}
}

// update sets the state of a member after its records, and emits an event for each change. before is the
// HardState before the records.
func (a *recordMerger) update(w *memberWAL, before raftpb.HardState) {
	p, n := a.player, &w.now
	vote := view.NodeID(w.hard.Vote)
	if w.hard.Term > n.Term || n.Unknown.Has(view.FactTerm) {
		p.setTerm(w.member, w.hard.Term)
	}
	if w.hard.Term == n.Term && vote != 0 && vote != n.Vote {
		p.setVote(w.member, vote)
	}
	n.Disk = &view.Disk{Last: w.log.Last(), Term: w.hard.Term, Vote: vote, Commit: w.hard.Commit, Snapshot: n.Disk.Snapshot}
	n.Log, n.Commit = w.log, w.hard.Commit
	w.setKnown(view.FactLog | view.FactCommit | view.FactApplied | view.FactDisk)
	if n.Commit > before.Commit {
		p.emit(view.Event{Kind: view.CommitAdvanced, Node: n.ID, Index: n.Commit})
	}
	w.apply(p)
	if len(w.records) == 0 && w.config == nil && w.data.Config != nil {
		w.setConfig(p, w.data.Config)
	}
	p.setChanged(w.member)
}

// apply applies the committed entries.
func (w *memberWAL) apply(p *player) {
	n := &w.now
	from, to := max(n.Applied, n.Log.Compacted)+1, min(n.Commit, n.Log.Last())
	if n.Log.Compacted == 0 && n.Applied == 0 && len(w.data.Records) <= maxApplied {
		w.setKnown(view.FactStore)
	}
	for i := from; i <= to; i++ {
		e := n.Log.Entry(i)
		if e.Type != raftpb.EntryNormal {
			w.configure(p, e)
		} else if !n.Unknown.Has(view.FactStore) && len(e.Data) > 0 {
			if next, err := n.KV.Apply(e.Data); err == nil {
				n.KV = next
			}
		}
	}
	if to >= from {
		n.Applied = to
		p.emit(view.Event{Kind: view.Published, Node: n.ID, Count: int32(to - from + 1), Term: n.Log.Term(to), Index: to})
	}
	if n.Applied == w.data.Applied && w.data.Keys != nil {
		n.KV = w.data.Keys
		w.setKnown(view.FactStore)
	}
}

// configure applies a change of the configuration.
func (w *memberWAL) configure(p *player, e *raftpb.Entry) {
	change, err := view.DecodeConfChange(e)
	if w.config == nil || err != nil {
		return
	}
	c, err := node.Reconfigure(w.config, change)
	if err != nil {
		return // etcd ignores an impossible change
	}
	w.setConfig(p, c)
	p.emit(view.Event{Kind: view.ConfigChanged, Node: w.now.ID, Reason: say.New("%v", c)}.About(e))
}

// forgetConfig is called if the WAL lacks entries, which may have changed the configuration.
func (w *memberWAL) forgetConfig() {
	w.config = nil
	if !w.hasLog {
		w.now.Config, w.now.Learner = &view.Config{}, false
		w.now.Unknown |= view.FactConfig
	}
}

func (w *memberWAL) setConfig(p *player, c *view.Config) {
	w.config = c
	if !w.hasLog {
		p.setConfig(w.member, c)
	}
}
