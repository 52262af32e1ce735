package contract

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// threads has the work of the storage threads of a program with AsyncStorageWrites.
type threads struct {
	// open has the numbers of the Readies for which raft awaits an answer.
	open []int
	// queued are the Readies before the last one that are not saved.
	queued []work
}

// enqueue keeps the last Ready when the next one comes.
func (m *member) enqueue(next *view.Ready) {
	if m.showsSaves && m.rd != nil && m.unsaved(^uint64(0), m.voteUnsaved) != nil {
		m.queued = append(m.queued, m.work)
	}
	m.open = append(m.open, next.Number)
}

// findWork returns the oldest Ready up to a number for which f is true, nil for none.
func (m *member) findWork(number int, f func(*work) bool) *work {
	for i := 0; i < len(m.queued) && m.queued[i].rd.Number <= number; i++ {
		if f(&m.queued[i]) {
			return &m.queued[i]
		}
	}
	if m.rd.Number == number && f(&m.work) {
		return &m.work
	}
	return nil
}

// answered checks the last answer of the storage threads for a Ready. It takes the place of Advance.
func (m *member) answered(number int) {
	m.open = slices.DeleteFunc(m.open, func(n int) bool { return n == number })
	w := m.findWork(number, func(w *work) bool { return w.rd.Number == number && w.unsaved(^uint64(0), false) != nil })
	if w != nil && m.showsSaves {
		m.breachIn(number, rule.SaveBeforeAdvance, say.New("its append thread answered, but had not saved %s", w.unsaved(^uint64(0), false)))
	}
}

// nextToApply returns the first index that is not applied, but at most limit. A recorded program need not report
// entries without data for the state machine.
func (m *member) nextToApply(limit uint64) uint64 {
	i := max(m.applied, m.snapshot) + 1
	if !m.recorded() {
		return i
	}
	for i = max(i, m.now.Log.First()); i < limit && i <= m.now.Log.Last(); i++ {
		if e := m.now.Log.Entry(i); e.Type == raftpb.EntryNormal && len(e.Data) > 0 {
			return i
		}
	}
	return limit
}
