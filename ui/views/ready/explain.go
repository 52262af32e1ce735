package ready

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

const (
	maxTextWidth  = 96 // longer lines are hard to read
	minGapsHeight = 14 // the least height of a pane with blank rows between the paragraphs
)

// explain draws what the chosen stage does, and what a crash would lose now. It leaves out the paragraphs
// that do not fit.
func (v *readyView) explain(c grid.Canvas) {
	y := 0
	for i, p := range v.paragraphs() {
		lines := grid.Wrap(p.Text, min(c.W()-6, maxTextWidth))
		if i > 0 && c.H() > minGapsHeight {
			lines = slices.Insert(lines, 0, "")
		}
		if y+len(lines) > c.H() {
			return
		}
		for _, line := range lines {
			c.Text(3, y, paint.Accent, "▏")
			c.Text(5, y, p.Style, line)
			y++
		}
	}
}

// paragraphs returns the explanation of the chosen stage. There must be a Ready.
func (v *readyView) paragraphs() []paint.Piece {
	s := v.chosen()
	if s == view.NoStage {
		return []paint.Piece{paint.Plain(v.F("%s calls RawNode.Ready. It returns everything that must be saved, sent and applied now.", v.Key("stage", "s")))}
	}
	var ps []paint.Piece
	if v.state(s) != done || v.Cursors[frame.StagesPane] == v.stageItem(s) { // else the note of the stage says the same
		ps = append(ps, paint.Plain(v.sentence(s)))
	}
	if text := v.brokenRules(); text != "" {
		ps = append(ps, paint.In(paint.Warn, text))
	}
	if v.InProgress() && !v.rd.IsStart() {
		ps = append(ps, paint.Label(v.crashNow()))
	}
	return ps
}

// sentence returns what a stage did or will do, or why it did not run.
func (v *readyView) sentence(s view.Stage) string {
	switch v.state(s) {
	case skipped:
		return v.F("The stage %v is skipped: %s.", s, v.whySkipped(s))
	case lost:
		if v.rd.IsStart() {
			return v.F("%v %s before the stage %v. The files have not changed, so the next start runs all stages again.", v.node.ID, v.whyDown(), s)
		}
		return v.F("%v %s before the stage %v. A restart recovers only the part of Ready #%d that is on disk.", v.node.ID, v.whyDown(), s, v.rd.Number)
	case failed:
		return v.F("The stage %v failed, so %v stopped. A node must not send or apply data that it could not save. %s.", s, v.node.ID, v.node.Failure)
	case done:
		if step := v.ran[s]; step != nil {
			var events []string
			for _, e := range step.Events {
				if e.Kind != view.Raft {
					events = append(events, v.Say(e))
				}
			}
			return v.F("Step %d: %s.", step.View.Step, strings.Join(events, v.T("; ")))
		}
	}
	return v.does(s)
}

// purposes has the purpose of each stage in a few words.
var purposes = [...]say.Word{
	view.SaveSnapshot:    "save the leader's snapshot in a file and the WAL",
	view.SaveWAL:         "save HardState and Entries in the WAL, fsync if needed",
	view.ApplySnapshot:   "load the leader's snapshot into memory and the store",
	view.AppendStorage:   "add HardState and Entries to memory",
	view.Send:            "send the Messages to other nodes",
	view.Publish:         "apply CommittedEntries to the store",
	view.TriggerSnapshot: "snapshot the store and compact the log",
	view.Advance:         "tell raft that this Ready is done",

	view.LoadSnapshot: "load the newest snapshot with a record in the WAL",
	view.OpenWAL:      "open the WAL at the position of the snapshot",
	view.ReadWAL:      "read the HardState and the entries after the snapshot",
	view.FillStorage:  "give snapshot, HardState and entries to MemoryStorage",
	view.StartNode:    "start raft with the content of MemoryStorage",
	view.LoadStore:    "load the snapshot into the store",
}

// does returns in sentences what a stage does with the Ready: which functions it calls, and
// whether it fsyncs and why. It assumes that the node breaks no rule.
func (v *readyView) does(s view.Stage) string {
	rd := v.rd
	if rd.IsStart() {
		return v.F("This stage of the start will %s.", purposes[s])
	}
	switch s {
	case view.SaveSnapshot:
		return v.F("This stage calls Snapshotter.SaveSnap, which writes snapshot %d/%d to a file. Then it calls WAL.SaveSnapshot, which adds a record to the WAL, and fsyncs. The file comes first, so that every record has its file.",
			rd.Snapshot.Term, rd.Snapshot.Index)
	case view.SaveWAL:
		return v.doesSaveWAL()
	case view.ApplySnapshot:
		return v.F("This stage calls MemoryStorage.ApplySnapshot with snapshot %d/%d, and the store recovers from the snapshot. Both are in memory, so nothing is fsynced.",
			rd.Snapshot.Term, rd.Snapshot.Index)
	case view.AppendStorage:
		return v.F("This stage adds %s to MemoryStorage, where raft reads its log. MemoryStorage is in memory, so nothing is fsynced.", v.saved())
	case view.Send:
		text := v.F("This stage gives these messages to the network: %s. ", v.messageList(rd))
		if rd.MustSync {
			return text + v.T("Before that, HardState and Entries must be fsynced.")
		}
		return text + v.T("This Ready has no data that must be fsynced before.")
	case view.Publish:
		es := v.publishes()
		if len(es) == 1 && es[0].Type != raftpb.EntryNormal {
			return v.F("This stage calls RawNode.ApplyConfChange for %s. The node uses the new configuration from now on.", view.SayEntry(&es[0]))
		}
		return v.F("This stage applies %s to the store in memory, and answers the clients that wait for them.", paint.EntryList(es))
	case view.TriggerSnapshot:
		return v.F("This stage calls MemoryStorage.CreateSnapshot with the data of the store, and saves the snapshot with Snapshotter.SaveSnap and WAL.SaveSnapshot. Then it calls MemoryStorage.Compact, which keeps at least the last %s for slow followers.",
			view.Entries(int(v.Settings.CatchUp)))
	}
	return v.F("This stage calls RawNode.Advance. Now raft knows that Ready #%d is done, and can return the next one.", rd.Number)
}

// doesSaveWAL is the part of does for the stage save-wal.
func (v *readyView) doesSaveWAL() string {
	switch {
	case v.rd.MustSync:
		return v.F("This stage calls WAL.Save with %s and fsyncs. MustSync is true, because %s.", v.saved(), v.syncReason())
	case v.rd.Snapshot != nil:
		return v.F("This stage calls WAL.Save with %s and fsyncs. MustSync is false, but the Ready has a snapshot. A restart uses the snapshot only if the commit index is also on disk.", v.saved())
	case v.rd.Number == 1: // the first since the WAL was opened
		return v.F("This stage calls WAL.Save with %s and fsyncs, although MustSync is false. After a start, etcd's WAL does not know the saved HardState, and takes every HardState as new.", v.saved())
	}
	return v.F("This stage calls WAL.Save with %s. The data stays in the WAL's buffer. MustSync is false, because %s.", v.saved(), v.syncReason())
}

// saved returns the data that the Ready asks to save: "2 entries and HardState".
func (v *readyView) saved() any {
	switch n := len(v.rd.Entries); {
	case n == 0:
		return "HardState"
	case raft.IsEmptyHardState(v.rd.Hard):
		return view.Entries(n)
	default:
		return say.New("%s and %s", view.Entries(n), "HardState")
	}
}

// crashNow returns which fields of the Ready a crash would lose now, and the consequences.
func (v *readyView) crashNow() string {
	var crash, power []string
	for _, d := range v.durabilities() {
		switch {
		case d.saved && d.level < withOS, d.field == "Messages" && v.state(view.Send) != done:
			crash = append(crash, d.field)
		case d.saved && d.level == withOS:
			power = append(power, d.field)
		}
	}
	text := v.T("A crash now would lose nothing: a restart recovers everything.")
	if len(crash) > 0 {
		text = v.F("A crash now would lose: %s.", say.Join(crash, ", "))
	}
	if len(power) > 0 {
		text += v.F(" A power loss would also lose %s.", say.Join(power, ", "))
	}
	switch {
	case v.sentTooEarly():
		text += v.T(" The messages are already sent, so other nodes rely on the lost data.")
	case !v.rd.MustSync && !raft.IsEmptyHardState(v.rd.Hard) && v.rd.Snapshot == nil && v.hardLevel() < withOS:
		text += v.T(" In the HardState only the commit index is new, and raft learns it again.")
	}
	return text
}

// whySkipped returns why a stage has nothing to do.
func (v *readyView) whySkipped(s view.Stage) string {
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
		needed := v.Settings.Snapshot + 1 // as in etcd, exactly Settings.Snapshot entries are not enough
		if v.taken != nil {
			return v.F("a snapshot needs %d applied entries (now %d)", needed, v.sinceSnapshot())
		}
		return v.F("a snapshot needs %d applied entries", needed)
	}
	return ""
}

// publishes returns the entries that the stage publish applies. These are the CommittedEntries,
// unless the node breaks a rule.
func (v *readyView) publishes() []raftpb.Entry {
	switch {
	case v.breaks(rule.ApplyUncommittedEntries):
		return v.rd.Entries
	case v.breaks(rule.ApplyBeforeCommit) && v.taken != nil && v.taken.Role == view.Leader:
		log := v.taken.Log
		if first := max(v.taken.Applied+1, log.First()); first <= log.Last() {
			return log.Slice(first, int(log.Last()+1-first))
		}
	}
	return v.rd.CommittedEntries
}

// sinceSnapshot returns the number of entries that the node has applied since its last snapshot,
// counted after the publish stage. v.taken must not be nil.
func (v *readyView) sinceSnapshot() uint64 {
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
func (v *readyView) brokenRules() string {
	text := ""
	if gap := v.node.Loop.Gap(); gap != nil {
		text = v.F("%v: %s. ", v.node.ID, gap)
	}
	for _, r := range v.node.Broken.Rules() {
		text += v.F("%v has the fault %v: it %s. ", v.node.ID, r, r.Summary())
	}
	return text
}
