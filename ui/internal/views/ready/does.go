package ready

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/views/ready/readystate"
)

// does returns in sentences what a stage will do with the Ready: which functions it calls, and whether it fsyncs and why.
func (v explainer) does(s view.Stage) string {
	rd := v.Value
	if rd.IsStart() {
		return v.F("This stage of the start will %s.", purposes[s])
	}
	if v.InLanes() {
		if sentence := v.doesInLane(s); sentence != "" {
			return sentence
		}
	}
	if publish := slices.Index(rd.Plan, view.Publish); publish >= 0 && publish < slices.Index(rd.Plan, s) && v.removesItself() {
		return v.F("%v applies its own removal before this stage. The stage runs only if the node does not stop at once.", v.Owner.ID)
	}
	switch s {
	case view.SaveSnapshot:
		return v.doesSaveSnapshot(rd.Snapshot)
	case view.SaveWAL:
		return v.doesSaveWAL()
	case view.ApplySnapshot:
		return v.doesApplySnapshot(rd.Snapshot)
	case view.AppendStorage:
		return v.doesAppendStorage()
	case view.Send:
		return v.F("This stage gives these messages to the network: %s. ", v.MessageList(rd.MessageGroups())) + v.beforeSend()
	case view.Publish:
		return v.doesPublish()
	case view.TriggerSnapshot:
		return v.doesTriggerSnapshot()
	}
	return v.F("This stage calls RawNode.Advance. Now raft knows that Ready #%d is done, and can return the next one.", rd.Number)
}

// removesItself reports whether the stage publish removes the node from its configuration, or has done that.
func (v explainer) removesItself() bool {
	if v.StateOf(view.Publish) == readystate.Done {
		return v.Owner.Removed && v.Taken != nil && !v.Taken.Removed
	}
	if v.BreaksIn(view.Publish, rule.DropConfChangeApply) {
		return false
	}
	config := v.Owner.Config
	for _, e := range v.Publishes() {
		if e.Type == raftpb.EntryNormal || e.Index <= v.Owner.Applied {
			continue
		}
		cc, err := view.DecodeConfChange(&e)
		if err != nil {
			continue
		}
		next, err := node.Reconfigure(config, cc)
		if err != nil {
			continue
		}
		wasMember := config.Has(v.Owner.ID)
		config = next
		if wasMember && !config.Has(v.Owner.ID) {
			return true
		}
	}
	return false
}

// saved names the data that a stage saves: "2 entries and HardState".
func saved(hs raftpb.HardState, entries []raftpb.Entry) any {
	switch n := len(entries); {
	case n == 0:
		return "HardState"
	case raft.IsEmptyHardState(hs):
		return view.Entries(n)
	default:
		return say.New("%s and %s", view.Entries(n), "HardState")
	}
}

// runsBefore reports whether the Ready has two stages, and in this order.
func (v explainer) runsBefore(first, second view.Stage) bool {
	at := slices.Index(v.Value.Plan, first)
	return at >= 0 && at < slices.Index(v.Value.Plan, second)
}

func (v explainer) doesSaveSnapshot(s *view.Snapshot) string {
	switch {
	case v.BreaksIn(view.SaveSnapshot, rule.SnapshotRecordBeforeFile):
		return v.F("This stage adds the record of snapshot %v to the WAL, but does not write its file.", raftlog.At(s.Term, s.Index))
	case v.BreaksIn(view.SaveSnapshot, rule.NoFsync):
		return v.F("This stage writes snapshot %v to a file, and adds its record to the WAL. It skips the fsync, so both stay in the OS cache.", raftlog.At(s.Term, s.Index))
	}
	return v.F("This stage calls Snapshotter.SaveSnap, which writes snapshot %v to a file. Then it calls WAL.SaveSnapshot, which adds a record to the WAL, and fsyncs. The file comes first, so that every record has its file.",
		raftlog.At(s.Term, s.Index))
}

func (v explainer) doesApplySnapshot(s *view.Snapshot) string {
	if v.BreaksIn(view.SaveSnapshot, rule.SnapshotRecordBeforeFile) && v.runsBefore(view.SaveSnapshot, view.ApplySnapshot) {
		return v.F("This stage writes the missing file of snapshot %v. Then MemoryStorage and the store recover from the snapshot.", raftlog.At(s.Term, s.Index))
	}
	return v.F("This stage calls MemoryStorage.ApplySnapshot with snapshot %v, and the store recovers from the snapshot. Both are in memory, so nothing is fsynced.",
		raftlog.At(s.Term, s.Index))
}

func (v explainer) doesAppendStorage() string {
	text := v.F("This stage adds %s to MemoryStorage, where raft reads its log. Nothing is fsynced.", saved(v.Value.Hard, v.Value.Entries))
	if !raft.IsEmptyHardState(v.Value.Hard) {
		text += v.T(" The lab adds the call SetHardState.")
	}
	return text
}

// beforeSend says what must be fsynced before the messages are sent.
func (v explainer) beforeSend() string {
	switch {
	case v.Value.MustSync:
		return v.T("Before that, HardState and Entries must be fsynced.")
	case v.Value.Snapshot != nil:
		return v.T("Before that, Snapshot and HardState must be fsynced.")
	}
	return v.T("This Ready has no data that must be fsynced before.")
}

func (v explainer) doesPublish() string {
	skipped, es := v.Skips(), v.Publishes()
	if len(skipped) == 0 {
		return v.doesApply(es)
	}
	text := v.F("This stage skips the entries up to index %d, because the store has them.", skipped[len(skipped)-1].Index)
	if len(es) == 0 {
		return text
	}
	return text + " " + v.doesApply(es)
}

// doesApply is doesPublish for the entries that the store lacks.
func (v explainer) doesApply(es []raftpb.Entry) string {
	const listWidth = 40
	if len(es) != 1 || es[0].Type == raftpb.EntryNormal {
		text := v.F("This stage applies %s in memory, and answers the clients that wait for them.", v.Notation.Entries(es, nil, listWidth).String())
		if _, lastChange := v.Notation.Survey(es); lastChange > 0 {
			text += v.T(" A ConfChange is for RawNode.ApplyConfChange, not for the store.")
		}
		return text
	}
	change := v.Notation.Entry(&es[0], notate.Whole).String()
	if v.BreaksIn(view.Publish, rule.DropConfChangeApply) {
		return v.F("This stage skips %s: the node does not call RawNode.ApplyConfChange.", change)
	}
	cc, err := view.DecodeConfChange(&es[0])
	if err == nil {
		_, err = node.Reconfigure(v.Owner.Config, cc)
	}
	if err != nil {
		return v.F("This stage skips %s, because the configuration does not allow this change.", change)
	}
	return v.F("This stage calls RawNode.ApplyConfChange for %s. The node uses the new configuration from now on.", change)
}

func (v explainer) doesTriggerSnapshot() string {
	index := v.Owner.Applied
	if es := v.Publishes(); len(es) > 0 {
		index = max(index, es[len(es)-1].Index)
	}
	newest := v.Owner.Disk.Snapshot // a user can have made one since the Ready was taken
	if s := v.Value.Snapshot; s != nil && !v.runsBefore(view.ApplySnapshot, view.TriggerSnapshot) {
		index, newest = s.Index, s.Index
	}
	if v.InLanes() {
		newest = max(newest, v.Owner.Log.Compacted) // a snapshot from the leader can wait in the other queue
	}
	if index <= newest {
		return v.F("This stage makes no snapshot, because the node has one at index %d.", newest)
	}
	text := v.F("This stage calls MemoryStorage.CreateSnapshot with the data of the store, and saves the snapshot with Snapshotter.SaveSnap and WAL.SaveSnapshot. If it then calls MemoryStorage.Compact, it spares the last %s for slow followers.",
		view.Entries(int(v.Settings.CatchUp)))
	if v.Live {
		text += v.F(" It spares at most %d MiB.", liveLogMiB)
	}
	return text
}

// doesInLane is does for the sentences that differ with lanes. It returns "" for the others. What a stage will do is known
// only when its lane can begin with the Ready.
func (v explainer) doesInLane(s view.Stage) string {
	lane, rd := s.Lane(), v.Value
	switch at := v.PlaceInQueue(s); {
	case v.Owner.StalledIn(lane) > 0:
		return v.F("This stage waits, because the %s is stalled for %d more ticks.", lane.Title(), v.Owner.StalledIn(lane))
	case s == view.Send:
		return v.doesSendInLane()
	case at < 0:
		return v.F("This stage runs in the %s, after the stage send has queued the %s.", lane.Title(), lane.Message())
	case at > 0:
		return v.F("This stage waits, because the %s is still busy with Ready #%d.", lane.Title(), v.Owner.Threads.Thread(lane).Queue[0].Number)
	case lane == view.ApplyLane && s != view.ReportApplied && v.hasEntriesToApply() && v.isOvertaken():
		return v.T("The thread skips these entries, because raft has accepted a snapshot of the leader that has them.")
	case lane == view.ApplyLane && v.removesItself() && v.runsBefore(view.Publish, s):
		return ""
	case s == view.SendResponses:
		return v.F("This stage delivers the responses: %s. A vote or an acknowledgement counts only now, also the node's own.", v.AllResponses())
	case s == view.ReportApplied:
		return v.F("This stage delivers MsgStorageApplyResp. raft learns from it that index %d is applied.", rd.CommittedEntries[len(rd.CommittedEntries)-1].Index)
	}
	return ""
}

// isOvertaken reports whether a snapshot from the leader has the committed entries of the shown Ready.
func (v explainer) isOvertaken() bool {
	es := v.Value.CommittedEntries
	return max(v.Owner.Applied, v.Owner.Log.Compacted) >= es[len(es)-1].Index
}

func (v explainer) doesSendInLane() string {
	var sentences []string
	if len(v.Value.Messages) > 0 {
		sentences = append(sentences, v.F("This stage gives these messages to the network: %s. ", v.MessageList(v.Value.MessageGroups()))+
			v.T("They need not wait for a save."))
	}
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane} {
		if len(v.Value.StagesIn(lane)) > 0 {
			sentences = append(sentences, v.F("The %s gets a %s.", lane.Title(), lane.Message()))
		}
	}
	return strings.Join(sentences, " ")
}

// hasEntriesToApply reports whether the stage publish has not run yet, and has entries that the store lacks.
func (v explainer) hasEntriesToApply() bool {
	return v.StateOf(view.Publish) != readystate.Done && len(v.Publishes()) > 0
}
