package ready

import (
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/ready/readystate"
)

// explainer has the sentences about the stages of the shown Ready.
type explainer struct{ *readystate.Shown }

// Explain returns the stage of a line of code or of a stage's name, and says what it does and what a crash would lose now.
// The stage is NoStage for the line that waits for a Ready. The text is "" for all other items.
func Explain(f *frame.Frame, item frame.Item) (view.Stage, string) {
	if item.Step != f.At || f.Unknown().Foreign() || f.ReadyOwner() == nil {
		return view.NoStage, ""
	}
	v := explainer{readystate.Of(f)}
	s := v.StageOfItem(item)
	var sentences []string
	switch {
	case s == view.NoStage && v.IsWait(item):
		sentences = []string{v.aboutWait()}
	case s == view.NoStage:
		return s, ""
	case v.EditsOtherLoop():
		return s, v.F("Stage %v: %s.", s, purposes[s])
	case !v.HasStage(s):
		sentences = []string{v.purpose(s)}
	default:
		sentences = v.aboutCalls(s, item)
	}
	sentences = append(sentences, v.brokenRules())
	if v.Value != nil && v.InProgress() && !v.Value.IsStart() {
		sentences = append(sentences, v.crashNow())
	}
	return s, strings.Join(strings.Fields(strings.Join(sentences, " ")), " ")
}

// aboutWait says what the call of RawNode.Ready does, "" unless it is the node's next call.
func (v explainer) aboutWait() string {
	switch {
	case v.CurrentStage() != view.NoStage || !v.Owner.ReadyWaiting:
		return ""
	case v.HasLanes() && (v.Owner.BusyLane() != view.NoLane || v.Owner.HasResponses()): // the key runs these first
		return ""
	case v.Owner.StalledTicks > 0:
		return v.F("A Ready waits, but %s.", v.SayStall())
	case v.PanicsAtReady():
		return v.T("The node calls RawNode.Ready next. raft 3.7 panics then, because the last Ready has had no Advance.")
	}
	return v.T("The node calls RawNode.Ready next. It returns everything that must be saved, sent and applied now.")
}

// purpose says what a stage is for, if no Ready with that stage is shown.
func (v explainer) purpose(s view.Stage) string {
	if isOfLoop := !s.InStart() && !s.Responds(); isOfLoop && !v.Owner.Loop.Has(s) {
		return v.F("The stage %v is skipped: %s.", s, v.T("the node's Ready loop does not have this stage"))
	}
	return v.F("Stage %v: %s.", s, purposes[s])
}

// aboutCalls explains a stage of the shown Ready. A user's loop can call it from several lines, and each has its own steps.
func (v explainer) aboutCalls(s view.Stage, item frame.Item) []string {
	var sentences []string
	if st := v.StateOf(s); st == readystate.Done || st == readystate.Next || st == readystate.ToCome { // the other sentences have the name
		sentences = []string{s.String(), "·"}
	}
	calls := v.OwnCalls(item)
	for _, i := range calls {
		step := v.StepAt(i)
		if v.StateAt(i) != readystate.Done || step == nil {
			return append(sentences, v.sentence(v.Plan()[i]))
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
	switch v.StateOf(s) {
	case readystate.Skipped:
		return v.F("The stage %v is skipped: %s.", s, v.whySkipped(s))
	case readystate.Lost, readystate.Needless:
		if v.Value.IsStart() {
			return v.F("%v %s before the stage %v. The next start runs all stages again.", v.Owner.ID, v.WhyDown(), s)
		}
		return v.F("%v %s before the stage %v. A restart recovers only the part of Ready #%d that is on disk.", v.Owner.ID, v.WhyDown(), s, v.Value.Number)
	case readystate.Failed:
		return v.F("The stage %v failed, so %v stopped. A node must not send or apply data that it could not save. %s.", s, v.Owner.ID, readystate.EventOf(v.Ran[s], view.Stopped).Reason)
	case readystate.Done:
		if step := v.Ran[s]; step != nil {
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
	if !v.LoopOfReady().Has(s) {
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
		if v.Breaks(rule.ApplyUncommittedEntries) {
			return v.T("no Entries to apply (apply-uncommitted-entries)")
		}
		if len(v.Value.CommittedEntries) > 0 {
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
	if v.Taken != nil {
		return v.F("a snapshot needs %d applied entries (now %d)", needed, v.sinceSnapshot())
	}
	return v.F("a snapshot needs %d applied entries", needed)
}

// sinceSnapshot returns the number of entries that the node has applied since its last snapshot,
// counted after the publish stage. v.taken must not be nil.
func (v explainer) sinceSnapshot() uint64 {
	last, snapshot := v.Taken.Applied, v.Taken.Disk.Snapshot
	if s := v.Value.Snapshot; s != nil {
		last, snapshot = s.Index, s.Index
	}
	if es := v.Publishes(); len(es) > 0 {
		last = max(last, es[len(es)-1].Index)
	}
	return last - min(snapshot, last)
}

// brokenRules returns a sentence for each rule that the node breaks, and what follows from a gap in its
// loop. It returns "" for none.
func (v explainer) brokenRules() string {
	text := ""
	if gap := v.Owner.LoopGap(); gap != nil {
		text = v.F("%v: %s. ", v.Owner.ID, gap)
	}
	broken := v.Owner.Broken
	if broken.HasAll(rule.Raftexample2020) {
		text += v.F("%v runs the raftexample of 2020. ", v.Owner.ID)
		broken &^= rule.Raftexample2020
	}
	for _, r := range broken.Rules() {
		text += v.F("%v has the fault %v: it %s. ", v.Owner.ID, r, r.Summary())
	}
	return text
}

// crashLoss says in one sentence what a crash would lose now.
func (v explainer) crashLoss() string {
	switch loss := view.Loss(v.Owner, v.Owner.Remains(false)); {
	case v.Owner.Remains(false).Unusable():
		return v.T("After a crash now, the node could not start from its files.")
	case loss != nil:
		return v.F("A crash now would lose %s.", loss)
	}
	return v.T("A crash now would lose no data.")
}

// crashNow returns what a crash would lose now. It names the loss of a power failure if that is another one.
func (v explainer) crashNow() string {
	killed, powerLost := v.Owner.Remains(false), v.Owner.Remains(true)
	text, loss := v.crashLoss(), view.Loss(v.Owner, killed)
	switch powerLoss := view.Loss(v.Owner, powerLost); {
	case powerLost == killed || killed.Unusable():
	case powerLost.Unusable():
		text += v.T(" After a power loss, the node could not start from its files.")
	case say.English(powerLoss) != say.English(loss) && powerLoss != nil:
		text += v.F(" A power loss would lose %s.", powerLoss)
	}
	switch {
	case v.SentTooEarly():
		text += v.T(" The Messages were sent before the save.")
	case len(v.Value.Messages) > 0 && v.StateOf(view.Send) != readystate.Done:
		text += v.T(" The Messages would not be sent.")
	}
	return text
}
