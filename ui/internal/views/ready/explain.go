package ready

import (
	"cmp"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// explainer has the sentences about the stages of the shown Ready.
type explainer struct{ *readyView }

// Explain returns the stage of a line of code or of a stage's name, and says what it does and what a crash would lose now.
// The stage is NoStage for the line that waits for a Ready. The text is "" for all other items.
func Explain(f *frame.Frame, item frame.Item) (view.Stage, string) {
	if item.Step != f.At || f.Unknown().Foreign() || f.ReadyOwner() == nil {
		return view.NoStage, ""
	}
	v := explainer{newReadyView(f)}
	s := v.stageOfItem(item)
	var sentences []string
	switch {
	case s == view.NoStage && v.isWait(item):
		sentences = []string{v.aboutWait()}
	case s == view.NoStage:
		return s, ""
	case v.editsOtherLoop():
		return s, v.F("Stage %v: %s.", s, purposes[s])
	case !v.hasStage(s):
		sentences = []string{v.purpose(s)}
	default:
		sentences = v.aboutCalls(s, item)
	}
	sentences = append(sentences, v.brokenRules())
	if v.rd != nil && v.InProgress() && !v.rd.IsStart() {
		sentences = append(sentences, v.crashNow())
	}
	return s, strings.Join(strings.Fields(strings.Join(sentences, " ")), " ")
}

// aboutWait says what the call of RawNode.Ready does, "" unless it is the node's next call.
func (v explainer) aboutWait() string {
	switch {
	case v.current() != view.NoStage || !v.node.ReadyWaiting:
		return ""
	case v.hasLanes() && (v.node.BusyLane() != view.NoLane || v.node.HasResponses()): // the key runs these first
		return ""
	case v.node.StalledTicks > 0:
		return v.F("A Ready waits, but %s.", v.stall())
	case v.panicsAtReady():
		return v.T("The node calls RawNode.Ready next. raft 3.7 panics then, because the last Ready has had no Advance.")
	}
	return v.T("The node calls RawNode.Ready next. It returns everything that must be saved, sent and applied now.")
}

// purpose says what a stage is for, if no Ready with that stage is shown.
func (v explainer) purpose(s view.Stage) string {
	if isOfLoop := !s.InStart() && !s.Responds(); isOfLoop && !v.node.Loop.Has(s) {
		return v.F("The stage %v is skipped: %s.", s, v.T("the node's Ready loop does not have this stage"))
	}
	return v.F("Stage %v: %s.", s, purposes[s])
}

// aboutCalls explains a stage of the shown Ready. A user's loop can call it from several lines, and each has its own steps.
func (v explainer) aboutCalls(s view.Stage, item frame.Item) []string {
	var sentences []string
	if st := v.state(s); st == done || st == next || st == toCome { // the other sentences have the name
		sentences = []string{s.String(), "·"}
	}
	calls := v.ownCalls(item)
	for _, i := range calls {
		step := v.stepAt(i)
		if v.stateAt(i) != done || step == nil {
			return append(sentences, v.sentence(v.plan()[i]))
		}
		sentences = append(sentences, v.eventsOf(step))
	}
	if calls == nil {
		sentences = append(sentences, v.sentence(s))
	}
	return sentences
}

// eventsOf says what happened in the step of a stage.
func (v explainer) eventsOf(step *view.Step) string {
	var events []string
	for _, e := range step.Events {
		if e.Kind != view.Raft {
			events = append(events, v.Say(e))
		}
	}
	return v.F("Step %d: %s.", step.View.Step, strings.Join(events, v.T("; ")))
}

// sentence returns what a stage did or will do, or why it did not run.
func (v explainer) sentence(s view.Stage) string {
	switch v.state(s) {
	case skipped:
		return v.F("The stage %v is skipped: %s.", s, v.whySkipped(s))
	case lost, needless:
		if v.rd.IsStart() {
			return v.F("%v %s before the stage %v. The next start runs all stages again.", v.node.ID, v.whyDown(), s)
		}
		return v.F("%v %s before the stage %v. A restart recovers only the part of Ready #%d that is on disk.", v.node.ID, v.whyDown(), s, v.rd.Number)
	case failed:
		return v.F("The stage %v failed, so %v stopped. A node must not send or apply data that it could not save. %s.", s, v.node.ID, eventOf(v.ran[s], view.Stopped).Reason)
	case done:
		if step := v.ran[s]; step != nil {
			return v.eventsOf(step)
		}
		return v.F("The stage %v has run.", s) // its step is too old
	}
	return v.does(s)
}

// purposes has the purpose of each stage in a few words.
var purposes = [...]say.Word{
	view.SaveSnapshot:    "save the leader's snapshot in a file and the WAL",
	view.SaveWAL:         "save HardState and Entries in the WAL, fsync if needed",
	view.ApplySnapshot:   "load the leader's snapshot into memory and the store",
	view.AppendStorage:   "add the Entries to MemoryStorage",
	view.Send:            "send the Messages to other nodes",
	view.Publish:         "apply committed puts and ConfChanges",
	view.TriggerSnapshot: "snapshot the store and compact the log",
	view.Advance:         "tell raft that this Ready is done",

	view.LoadSnapshot: "load the newest snapshot with a record in the WAL",
	view.OpenWAL:      "open the WAL at the position of the snapshot",
	view.ReadWAL:      "read the HardState and the entries after the snapshot",
	view.FillStorage:  "give snapshot, HardState and entries to MemoryStorage",
	view.StartNode:    "start raft with the content of MemoryStorage",
	view.LoadStore:    "load the snapshot into the store",

	view.SendResponses: "deliver the votes and acknowledgements that waited for the save",
	view.ReportApplied: "tell raft which entries are applied",
}

// whySkipped returns why a stage has nothing to do.
func (v explainer) whySkipped(s view.Stage) string {
	if !v.loop().Has(s) {
		return v.T("the node's Ready loop does not have this stage")
	}
	switch s {
	case view.SaveSnapshot, view.ApplySnapshot:
		return v.T("no Snapshot in this Ready")
	case view.SaveWAL, view.AppendStorage:
		return v.T("no Entries and no HardState")
	case view.Send:
		return v.T("no Messages")
	case view.Publish:
		if v.breaks(rule.ApplyUncommittedEntries) {
			return v.T("no Entries to apply (apply-uncommitted-entries)")
		}
		if len(v.rd.CommittedEntries) > 0 {
			return v.T("already applied (apply-before-commit)")
		}
		return v.T("no CommittedEntries")
	case view.TriggerSnapshot:
		if v.Live {
			return v.F("%s, or more than %d MiB in them", v.snapshotNeeds(), liveLogMiB)
		}
		return v.snapshotNeeds()
	}
	return ""
}

// liveLogMiB limits the data in the log of a live node: see node.Config.LogBytes.
const liveLogMiB = setting.LiveLogBytes >> 20

// snapshotNeeds says after how many entries the node takes a snapshot.
func (v explainer) snapshotNeeds() string {
	needed := v.Settings.Snapshot + 1 // as in etcd, exactly Settings.Snapshot entries are not enough
	if v.taken != nil {
		return v.F("a snapshot needs %d applied entries (now %d)", needed, v.sinceSnapshot())
	}
	return v.F("a snapshot needs %d applied entries", needed)
}

// getsToPublish returns the entries that the stage publish gets. These are the CommittedEntries,
// unless the node breaks a rule.
func (v *readyView) getsToPublish() []raftpb.Entry {
	switch {
	case v.breaks(rule.ApplyUncommittedEntries):
		return v.rd.Entries
	case v.breaks(rule.ApplyBeforeCommit) && v.taken != nil:
		return node.Unapplied(v.taken.Log, v.taken.Role, v.taken.Applied, v.rd.CommittedEntries)
	}
	return v.rd.CommittedEntries
}

// skips returns the first ones of the entries for the stage publish, which a store that has survived a restart has already.
func (v *readyView) skips() []raftpb.Entry {
	return cmp.Or(v.taken, v.node).Replay().Skipped(v.getsToPublish())
}

// publishes returns the entries that the stage publish applies.
func (v *readyView) publishes() []raftpb.Entry { return v.getsToPublish()[len(v.skips()):] }

// sinceSnapshot returns the number of entries that the node has applied since its last snapshot,
// counted after the publish stage. v.taken must not be nil.
func (v explainer) sinceSnapshot() uint64 {
	last, snapshot := v.taken.Applied, v.taken.Disk.Snapshot
	if s := v.rd.Snapshot; s != nil {
		last, snapshot = s.Index, s.Index
	}
	if es := v.publishes(); len(es) > 0 {
		last = max(last, es[len(es)-1].Index)
	}
	return last - min(snapshot, last)
}

// brokenRules returns a sentence for each rule that the node breaks, and what follows from a gap in its
// loop. It returns "" for none.
func (v explainer) brokenRules() string {
	text := ""
	if gap := v.node.LoopGap(); gap != nil {
		text = v.F("%v: %s. ", v.node.ID, gap)
	}
	broken := v.node.Broken
	if broken.HasAll(rule.Raftexample2020) {
		text += v.F("%v runs the raftexample of 2020. ", v.node.ID)
		broken &^= rule.Raftexample2020
	}
	for _, r := range broken.Rules() {
		text += v.F("%v has the fault %v: it %s. ", v.node.ID, r, r.Summary())
	}
	return text
}

// crashLoss says in one sentence what a crash would lose now.
func (v explainer) crashLoss() string {
	switch loss := view.Loss(v.node, v.node.Remains(false)); {
	case v.node.Remains(false).Unusable():
		return v.T("After a crash now, the node could not start from its files.")
	case loss != nil:
		return v.F("A crash now would lose %s.", loss)
	}
	return v.T("A crash now would lose no data.")
}

// crashNow returns what a crash would lose now. It names the loss of a power failure if that is another one.
func (v explainer) crashNow() string {
	killed, powerLost := v.node.Remains(false), v.node.Remains(true)
	text, loss := v.crashLoss(), view.Loss(v.node, killed)
	switch powerLoss := view.Loss(v.node, powerLost); {
	case powerLost == killed || killed.Unusable():
	case powerLost.Unusable():
		text += v.T(" After a power loss, the node could not start from its files.")
	case say.English(powerLoss) != say.English(loss) && powerLoss != nil:
		text += v.F(" A power loss would lose %s.", powerLoss)
	}
	switch {
	case v.sentTooEarly():
		text += v.T(" The Messages were sent before the save.")
	case len(v.rd.Messages) > 0 && v.state(view.Send) != done:
		text += v.T(" The Messages would not be sent.")
	}
	return text
}
