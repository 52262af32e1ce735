package view

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
)

// Some kinds of events keep a code in Count or Reason. Other packages use the functions of this file for them. The codes
// must not change, because JSON has them.

// StopCause says why a node has stopped.
type StopCause int32

// The causes of a stop.
const (
	NotStopped       StopCause = -1 // the event is of another kind
	StoppedByFailure StopCause = 0  // also any stop in a recording
	StoppedByRemoval StopCause = 1
	StoppedByUser    StopCause = 2
)

// StoppedEvent returns the event of a node that has stopped.
func StoppedEvent(id NodeID, cause StopCause, why *say.Text) Event {
	return Event{Kind: Stopped, Node: id, Count: int32(cause), Reason: why}
}

// StopCause returns why the event's node has stopped.
func (e *Event) StopCause() StopCause {
	if e.Kind != Stopped {
		return NotStopped
	}
	return StopCause(e.Count)
}

var powerLoss = say.New("lost power")

// CrashedEvent returns the event of a crash or a power loss. The caller adds the subject.
func CrashedEvent(id NodeID, lostPower bool, lostBytes int32) Event {
	how := say.New("crashed")
	if lostPower {
		how = powerLoss
	}
	return Event{Kind: Crashed, Node: id, Bytes: lostBytes, Reason: how}
}

// LostPower reports whether the event is a power loss.
func (e *Event) LostPower() bool {
	return e.Kind == Crashed && e.Reason != nil && e.Reason.Format == powerLoss.Format
}

// LinksChangedEvent returns the event of a change of the network.
func LinksChangedEvent(isRepair bool, how *say.Text) Event {
	return Event{Kind: LinksChanged, Count: codeOf(isRepair), Reason: how}
}

// LoopChangedEvent returns the event of a node that gets another Ready loop. The ID 0 stands for all nodes.
func LoopChangedEvent(id NodeID, isUsual bool, loop *say.Text) Event {
	return Event{Kind: LoopChanged, Node: id, Count: codeOf(isUsual), Reason: loop}
}

// IsRepair reports whether the event mends links, or gives a node the usual Ready loop, clock or disk again.
func (e *Event) IsRepair() bool {
	switch e.Kind {
	case ClockSet:
		return e.Count == 100
	case DiskSet:
		return e.Count == 0
	}
	return e.isFlagged(LinksChanged) || e.isFlagged(LoopChanged)
}

// ReplacedChangeEvent returns the refusal in which raft replaces a configuration change with the empty entry term/index.
func ReplacedChangeEvent(id NodeID, term, index uint64, why *say.Text) Event {
	return Event{Kind: Refused, Node: id, Count: codeOf(true), Term: term, Index: index, Reason: why}
}

// ReplacedChange reports whether raft has replaced a configuration change with an empty entry.
func (e *Event) ReplacedChange() bool { return e.isFlagged(Refused) }

// AdvancedEvent returns the event of a Ready that is done. isAsync is set with AsyncStorageWrites.
func AdvancedEvent(id NodeID, ready int, isAsync bool) Event {
	return Event{Kind: Advanced, Node: id, Index: uint64(ready), Count: codeOf(isAsync)}
}

// KeptStoreEvent returns the event of a node that starts with its old store, which is at an index.
func KeptStoreEvent(id NodeID, index, configApplied uint64) Event {
	return Event{Kind: KeptStore, Node: id, Index: index, Count: int32(configApplied)}
}

// ConfigApplied returns the value of Config.Applied in a KeptStore event.
func (e *Event) ConfigApplied() uint64 { return uint64(e.Count) }

// SetLastIndex sets the Index of a Started event. isKnown is false if a recording does not have it.
func (e *Event) SetLastIndex(index uint64, isKnown bool) { e.Index, e.Count = index, codeOf(!isKnown) }

// KnowsLastIndex reports whether the event is a start whose Index is certain.
func (e *Event) KnowsLastIndex() bool { return e.Kind == Started && !e.isFlagged(Started) }

// SetWroteSnapshotFile says whether the file of a SavedSnapshot event is written.
func (e *Event) SetWroteSnapshotFile(wrote bool) { e.Count = codeOf(wrote) }

// WroteSnapshotFile reports whether the event has saved the file of a snapshot, and not only its record in the WAL.
func (e *Event) WroteSnapshotFile() bool { return e.isFlagged(SavedSnapshot) }

// SetRejectedByProgram marks a ConfigRejected event for a change that raft would have accepted.
func (e *Event) SetRejectedByProgram() { e.Count = codeOf(true) }

// RejectedByProgram reports whether a stepped program has rejected a change that raft would have accepted.
func (e *Event) RejectedByProgram() bool { return e.isFlagged(ConfigRejected) }

func (e *Event) isFlagged(kind EventKind) bool { return e.Kind == kind && e.Count == codeOf(true) }

func codeOf(flag bool) int32 {
	if flag {
		return 1
	}
	return 0
}

// SavedHardState reports whether the event has written a HardState to the WAL.
func (e *Event) SavedHardState() bool { return e.Kind == SavedWAL && e.Reason != nil }

// IsInferred reports whether the event sends messages that are known only from their arrival.
func (e *Event) IsInferred() bool { return e.Kind == Sent && e.Reason != nil }

// RepairedFiles reports whether the event is a start that has repaired files.
func (e *Event) RepairedFiles() bool { return e.Kind == Started && e.Reason != nil }

// EndsStall reports whether the event is the last tick of a node's stall.
func (e *Event) EndsStall() bool { return e.subject == StallTimer && e.Count == e.Bytes }

// EndsTimeout reports whether the event is a tick after which the election timer or the heartbeat timer begins again.
func (e *Event) EndsTimeout() bool {
	return e.Kind == Ticked && e.subject != StallTimer && e.Count == 0
}

// SetReadContext sets the context of the read that a ReadPostponed, ReadIndexed or ReadConfirmed event is about.
func (e *Event) SetReadContext(context string) { e.subject = say.New("%s", context) }

// ReadContext returns the argument of SetReadContext. The event must have one of those kinds.
func (e *Event) ReadContext() string { return e.subject.(*say.Text).String() }

// ConfigProposedEvent returns the event of a node that is asked for a change. The change is a last argument of the Reason,
// which is not printed.
func ConfigProposedEvent(id NodeID, cc raftpb.ConfChangeI) Event {
	kind, data, _ := raftpb.MarshalConfChange(cc) // it cannot fail
	text := SayConfChange(cc)
	text.Format, text.Args = text.Format+"%.0s", append(text.Args, &raftpb.Entry{Type: kind, Data: data})
	return Event{Kind: ConfigProposed, Node: id, Reason: text}
}

// ProposedChange returns the change that the event proposes. It is nil for none.
func (e *Event) ProposedChange() (cc raftpb.ConfChangeI) {
	if e.Kind != ConfigProposed || e.Reason == nil || len(e.Reason.Args) == 0 {
		return nil
	}
	if entry, ok := e.Reason.Args[len(e.Reason.Args)-1].(*raftpb.Entry); ok {
		cc, _ = DecodeConfChange(entry)
	}
	return cc
}

// Proposes reports whether an entry has the change of a ConfigProposed event. The entry can be nil.
func (e *Event) Proposes(entry *raftpb.Entry) bool {
	proposed := e.ProposedChange()
	if proposed == nil || entry == nil || entry.Type == raftpb.EntryNormal {
		return false
	}
	cc, err := DecodeConfChange(entry)
	isSameKind := err == nil && reflect.TypeOf(cc) == reflect.TypeOf(proposed) && cc.AsV2().Transition == proposed.AsV2().Transition
	return isSameKind && slices.Equal(cc.AsV2().Changes, proposed.AsV2().Changes)
}

// ProposesChange reports whether the event proposes a ConfChange of a type. It is false for a ConfChangeV2.
func (e *Event) ProposesChange(t raftpb.ConfChangeType) bool {
	return e.Kind == ConfigProposed && e.Reason != nil && len(e.Reason.Args) > 0 && e.Reason.Args[0] == changeWords[t].verb
}

// SentMessages returns the messages that an event gives to the network, nil for none.
func (e *Event) SentMessages() []*Message {
	switch subject := e.subject.(type) {
	case *Ready:
		if e.Kind == Sent {
			return subject.Messages
		}
	case *Message:
		if e.Kind == SentByHand {
			return []*Message{subject}
		}
	}
	return nil
}

// CountsOwnVote reports whether an event is the line with which raft counts its node's own vote or pre-vote (poll in
// raft.go). raft 3.5 does that at the start of an election, and raft 3.7 when the vote is saved.
func (e *Event) CountsOwnVote() bool {
	return e.Kind == Raft && strings.Contains(e.Reason.String(), fmt.Sprintf("VoteResp from %x at term", uint64(e.Node)))
}

// OverwriteEvent returns the event for appending an entry to a node's log that has one of another term at that index.
func OverwriteEvent(id NodeID, log *Log, entry *raftpb.Entry) (e Event, overwrites bool) {
	old := log.Entry(entry.Index)
	if old == nil || old.Term == entry.Term {
		return Event{}, false
	}
	return Event{Kind: Overwrote, Node: id, subject: old, Term: entry.Term, Index: entry.Index, Count: int32(log.Last() - entry.Index)}, true
}

const finishedReady say.Word = "%v has finished the Ready that commits it"

// FinishedReadyReason returns the Reason of the Acknowledged event of a put that a stepped program has answered before its commit.
func FinishedReadyReason(id NodeID) *say.Text { return say.New(string(finishedReady), id) }

// EndsAnsweredPut reports whether the event is the Acknowledged of a put whose client has had its answer before the commit,
// as from raftexample. That client does not hear of the event.
func (e *Event) EndsAnsweredPut() bool {
	if e.Kind != Acknowledged {
		return false
	}
	if e.Reason != nil {
		return e.Reason.Format == string(finishedReady)
	}
	return e.Request().NoWait
}

// SayCrashLoss says what a node that is down has lost since the state before. damaged is set if its files are damaged.
func SayCrashLoss(before, now *Node, damaged bool) *say.Text {
	mayHaveStoreOnDisk := now.Kind == SteppedProgram || before.KV.HasDatabase()
	switch {
	case damaged:
		return say.New("its files are damaged")
	case now.Unknown.Has(FactLog):
		return say.New("its next start shows what it has kept")
	case mayHaveStoreOnDisk && Loss(before, now.Remains(false)) == nil:
		return say.New("its files have its whole log and its HardState")
	}
	return SayLoss(before, now.Remains(false))
}

// SaySnapshotStatus is the Reason of a SnapshotReported event.
func SaySnapshotStatus(hasFailed bool) *say.Text {
	if hasFailed {
		return say.New("failed")
	}
	return say.New("arrived")
}
