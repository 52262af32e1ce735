package why

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// application says whether a committed entry is applied, and if not, what the node must do first.
func (q *question) application() {
	n, r := q.n, q.n.Ready
	switch {
	case n.HidesApplying():
		q.handedOver()
	case !n.Up:
		q.notRunning()
	case n.Applied >= q.index && q.rejection() != nil:
		q.Linef("it has changed nothing: %s", q.rejection().Reason)
	case n.Applied >= q.index && q.skippingStart() != nil:
		start := q.skippingStart()
		q.Linef("it is not applied: %v has started with Config.Applied %d, although its store was at index %d", n.ID, start.ConfigApplied(), start.Index)
	case n.Applied >= q.index:
		q.Linef("it is applied: %v's applied index is %d", n.ID, n.Applied)
	case nodefacts.RemovalUpTo(n, q.index-1) != 0:
		q.Linef("it is not applied, and comes after %s, which removes %v", nodefacts.SayEntryAt(n, nodefacts.RemovalUpTo(n, q.index-1)), n.ID)
	case n.Removed && n.StalledLane() != view.NoLane:
		q.Linef("it is not applied; %v is stalled, and is about to stop, because it was removed", n.ID)
	case n.Threads != nil:
		q.queuedApplication()
	case !n.Loop.Has(view.Publish):
		q.Linef("it is not applied: the Ready loop of %v does not have the stage %v", n.ID, view.Publish)
	case r != nil && r.Snapshot != nil && r.Snapshot.Index >= q.index:
		q.stagesLeft(view.ApplySnapshot, say.New("in snapshot %d/%d of Ready #%d", r.Snapshot.Term, r.Snapshot.Index, r.Number))
	case n.Broken.Has(rule.ApplyUncommittedEntries) && q.index <= nodefacts.LastTaken(n):
		q.Linef("it is not applied: %v applies Entries instead of CommittedEntries, and has saved this entry before", n.ID)
	case r != nil && q.isCommittedIn(r):
		q.stagesLeft(view.Publish, say.New("in CommittedEntries of Ready #%d", r.Number))
	default:
		q.laterReady()
	}
}

// notRunning is application for a node that is down. A removed node has applied entries before it has stopped.
func (q *question) notRunning() {
	n := q.n
	if n.Removed {
		q.Linef("%v was removed and has stopped", n.ID)
		return
	}
	q.Linef("it is not applied: %v is down", n.ID)
	q.firstNames(q.obstacle(n.ID, n.ID))
	if q.leader != nil && nodefacts.LostAcknowledged(q.leader, n) {
		q.lostEntries(n)
	}
}

// rejection returns the event in which the node has skipped the entry, because it is an impossible change. It is nil for none.
func (q *question) rejection() *view.Event {
	if q.h == nil {
		return nil
	}
	_, e := q.h.Last(q.at, func(_ int, e *view.Event) bool {
		return e.Kind == view.ConfigRejected && e.Node == q.n.ID && e.Index == q.index
	})
	return e
}

// skippingStart returns the KeptStore event of a start whose Config.Applied has skipped the entry. It returns nil if there is
// none, and if the node has got the entry since.
func (q *question) skippingStart() *view.Event {
	if q.h == nil {
		return nil
	}
	_, e := q.h.Last(q.at, func(_ int, e *view.Event) bool {
		switch {
		case e.Node != q.n.ID:
			return false
		case e.Kind == view.KeptStore:
			return e.Index < q.index && q.index <= e.ConfigApplied()
		case e.Kind == view.Published:
			return e.Index-uint64(e.EntryCount()) < q.index && q.index <= e.Index
		}
		return e.Kind == view.AppliedSnapshot && q.index <= e.Index
	})
	if e == nil || e.Kind != view.KeptStore {
		return nil
	}
	return e
}

// laterReady says which Ready has a committed entry that is not in the current one.
func (q *question) laterReady() {
	n := q.n
	limit, isLimited := q.committedLimit()
	switch skipped := q.skippedIn(); {
	case skipped != nil:
		q.Linef("it is not applied: %v has skipped it in CommittedEntries of Ready #%d, and raft does not return it again", n.ID, skipped.Number)
	case n.Ready == nil && (!n.ReadyWaiting || q.wasReturned()):
		q.Linef("it is not applied, and no Ready contains it")
	case n.Ready == nil && q.isInWaitingReady():
		q.Linef("it is not applied: it is in a Ready that waits to be taken")
	case isLimited && !nodefacts.Advances(n):
		q.Linef("it is not applied: %s limits the committed entries that raft returns before Advance, and %v never calls Advance", limit, n.ID)
	case n.Ready != nil:
		q.Linef("it is not applied: it comes in a Ready after the current Ready #%d", n.Ready.Number)
	case n.Waiting.Snapshot && n.Raft != view.Raft35:
		q.Linef("it is not applied: raft 3.7 returns it only after the Ready with the snapshot")
	default:
		q.Linef("it is not applied: it comes in one of the next Readies, because %s limits their committed entries", limit)
	}
}

// committedLimit returns the setting that limits the committed entries of a Ready, and whether it is below the default.
func (q *question) committedLimit() (key string, isLimited bool) {
	key = "msgsize"
	if q.s.CommittedSize > 0 {
		key = "committedsize"
	}
	return key, nodefacts.TimingOf(q.v).CommittedBytes < setting.Defaults().MessageSize
}

// wasReturned reports whether raft has returned the entry in a Ready before the one that waits.
func (q *question) wasReturned() bool {
	w := q.n.Waiting
	return w != nil && q.index <= q.n.Commit-w.Unapplied && !q.isInWaitingReady()
}

// isInWaitingReady reports whether the Ready that waits has the entry. It is true if the source of the step does not say.
func (q *question) isInWaitingReady() bool {
	rd := q.n.Outline()
	return rd == nil || q.isCommittedIn(rd) || rd.Snapshot != nil && q.index <= rd.Snapshot.Index
}

// skippedIn returns the Ready with the entry in CommittedEntries for which the node has called Advance since its start,
// nil for none.
func (q *question) skippedIn() *view.Ready {
	if q.h == nil {
		return nil
	}
	var rd *view.Ready
	_, e := q.h.Last(q.at, func(step int, e *view.Event) bool {
		if e.Node != q.n.ID || e.Kind != view.Advanced || step == q.h.Oldest() {
			return e.Node == q.n.ID && e.Kind == view.Started
		}
		rd = q.h.Step(step - 1).View.Node(e.Node).Ready
		return rd != nil && len(rd.CommittedEntries) > 0 && rd.CommittedEntries[0].Index <= q.index
	})
	if e == nil || e.Kind == view.Started || !q.isCommittedIn(rd) {
		return nil
	}
	return rd
}

// isCommittedIn reports whether the CommittedEntries of a Ready have the entry.
func (q *question) isCommittedIn(rd *view.Ready) bool {
	return slices.ContainsFunc(rd.CommittedEntries, func(e raftpb.Entry) bool { return e.Index == q.index })
}

// stagesLeft says how many stages the node must run to apply an entry in its current Ready. applies
// is the stage that applies the entry. where says in which part of the Ready the entry is.
func (q *question) stagesLeft(applies view.Stage, where *say.Text) {
	if q.n.Ready.Foreign {
		q.Linef("it is %s; the recording does not show that it is applied", where)
		return
	}
	left := slices.Index(q.n.StagesLeft(), applies) + 1
	if left == 0 {
		q.Linef("it is not applied: it is %s, but the node does not run the stage %v for it", where, applies)
		return
	}
	next := say.New("this stage is next")
	if left > 1 {
		next = say.New("the next stage is %v", q.n.Stage)
	}
	q.Linef("it is not applied: it is %s, and stage %v applies it; %s", where, applies, next)
}
