package ticksummary

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the news about entries that a node no longer has.

// lostEntries are an entry, and the number of those after it.
type lostEntries struct {
	first *raftpb.Entry
	more  uint64
}

// lostInCrash returns the end of a node's log that its disk lacks after it has gone down, nil for none or unknown.
func lostInCrash(was, now *view.Node) *lostEntries {
	if now.Removed || now.Unknown.Has(view.FactDisk) || now.Unknown.Has(view.FactLog) || now.Remains(false).Damaged {
		return nil
	}
	first := was.Log.Entry(now.Log.Last() + 1)
	if first == nil {
		return nil
	}
	return &lostEntries{first, was.Log.Last() - first.Index}
}

// HasLoss reports whether a node has overwritten an entry, or has lost one in a crash.
func (s *Summary) HasLoss() bool {
	return slices.ContainsFunc(s.Rows, func(r Row) bool { return r.overwrote != nil || r.unsaved != nil })
}

func (l lostEntries) say() say.Sayer {
	first := notation.Writer{}.SayEntry(l.first, maxData)
	if l.more == 0 {
		return first
	}
	return say.New("%s and %d more", first, l.more)
}

func overwrote(r *Row) *say.Text {
	e := r.overwrote
	if e == nil {
		return nil
	}
	lost := lostEntries{e.Entry(), uint64(e.RemovedEntryCount())}
	return say.New("%v has overwritten %s, because the leader has an entry of term %d there.", e.Node, lost.say(), e.Term)
}

func lostUnsaved(r *Row) *say.Text {
	if r.unsaved == nil {
		return nil
	}
	return say.New("%v has gone down, and has lost its unsaved copy of %s.", r.Now.ID, r.unsaved.say())
}
