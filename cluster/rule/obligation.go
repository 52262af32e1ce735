package rule

import "raftviz/cluster/say"

// Obligation is something that raft requires of the program that uses it. A Rule is one way to breach an obligation on
// purpose. The zero value is none.
type Obligation uint8

// The obligations. New ones go at the end.
const (
	SaveBeforeSend Obligation = iota + 1
	SaveBeforeAdvance
	SaveInOrder
	SnapshotFirst
	AppendBeforeAdvance
	SendAll
	SaveBeforeApply
	ApplyInOrder
	ApplyConfChanges
	SnapshotApplied
	AdvanceEach
	Tick
	KeepPromises
	ApplyBeforeAdvance
	SaveBeforeRespond
)

type obligation struct {
	name    string
	summary say.Word
	source  string
	harm    say.Word
}

var obligations = [...]obligation{
	SaveBeforeSend:      {"save-before-send", "save before a vote, an acknowledgement or the commit of a new entry is sent", "raft/doc.go; Ready.Messages", "a crash can undo a vote or an acknowledgement, so a term can have two leaders, or a committed entry can be lost"},
	SaveBeforeAdvance:   {"save-before-advance", "save the snapshot, the entries and the HardState of each Ready before Advance", "raft/doc.go", "raft does not hand out the data again, so the node can restart without a vote or an entry that it has confirmed"},
	SaveInOrder:         {"save-in-order", "save the snapshot first, then the entries in order, and no commit index before its entry", "loadState in raft/raft.go; raftexample since etcd 3.6", "a crash between the writes can leave files from which the node cannot start"},
	SnapshotFirst:       {"snapshot-first", "apply a snapshot before the entries of its Ready are appended or applied", "raft/doc.go; MemoryStorage.Append", "the Storage can panic, or the snapshot can replace newer entries or values"},
	AppendBeforeAdvance: {"append-before-advance", "add the snapshot and the entries, in order, to raft's Storage before Advance", "raft/doc.go", "raft drops its own copy, and does not find the data in the Storage later"},
	SendAll:             {"send-all", "send all messages of each Ready", "raft/doc.go", "elections and replication can be delayed, or stop"},
	SaveBeforeApply:     {"save-before-apply", "as the only voter, save an entry before it is applied", "Ready.CommittedEntries", "a crash can lose a write that the node has acknowledged"},
	ApplyInOrder:        {"apply-in-order", "apply each committed entry once and in order, and no other entry", "raft/doc.go", "the stores of the nodes can differ"},
	ApplyConfChanges:    {"apply-confchanges", "call ApplyConfChange for each committed ConfChange", "Node.ApplyConfChange", "the node keeps the old members, so its quorum can miss that of the others"},
	SnapshotApplied:     {"snapshot-applied", "take a snapshot only of entries that are appended and applied", "MemoryStorage.CreateSnapshot", "the snapshot can lack entries that its index covers, or the Storage can panic"},
	AdvanceEach:         {"advance-each", "call Advance once for each Ready", "Node.Ready", "the node can stall, or get the same entries again"},
	Tick:                {"tick", "call Tick at regular intervals", "raft/doc.go", "the node sends no heartbeats, and starts no election"},
	KeepPromises:        {"keep-promises", "restart with each vote that was sent, and each entry that was acknowledged", "raft/doc.go; Storage.InitialState", "a term can have two leaders, or a committed entry can be lost"},
	ApplyBeforeAdvance:  {"apply-before-advance", "apply a ConfChange before Advance, if raft acts on the configuration", "advance and hup in raft/raft.go", "raft can act on the old members"},
	SaveBeforeRespond:   {"save-before-respond", "make the writes of a MsgStorageAppend durable before its responses are delivered", "Config.AsyncStorageWrites", "a crash can undo a vote or an acknowledgement, so a term can have two leaders, or a committed entry can be lost"},
}

// Obligations returns all obligations. The caller owns the slice.
func Obligations() (all []Obligation) {
	for o := SaveBeforeSend; int(o) < len(obligations); o++ {
		all = append(all, o)
	}
	return all
}

// String returns the name, such as "save-before-send".
func (o Obligation) String() string { return obligations[o].name }

// Summary says in one line what a program must do.
func (o Obligation) Summary() say.Word { return obligations[o].summary }

// Source names the places in raft that require it.
func (o Obligation) Source() string { return obligations[o].source }

// Harm says in one line what can happen after a breach.
func (o Obligation) Harm() say.Word { return obligations[o].harm }

// Breaches returns the obligation that a node breaches if it breaks the rule. It is 0 for a mistake that shows only in
// its effect.
func (r Rule) Breaches() Obligation { return descriptions[r].against }
