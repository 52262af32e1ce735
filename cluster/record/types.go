// Package record has the types of raftviz's JSON, and converts steps and views into them. They hold plain values: strings,
// numbers and lists of them. The modules in cluster/recorder record the nodes of other programs.
//
// Each field is declared once, with its name and its documentation. JSON, conditions, the commands show
// and diff, and the reference pages use these declarations. The number of a node, a message or a request
// is 0 if there is none.
package record

import (
	"fmt"

	"raftviz/cluster/view"
)

// ID is the ID of a member. In JSON it is a number of up to 64 bits. A program that reads numbers as
// floating point, such as jq, does not get all digits of a large one: see Node.Member.
type ID uint64

// String returns the word for the member in a command: "2", or an ID above view.MaxNodes in hex.
func (id ID) String() string { return fmt.Sprintf("%d", view.NodeID(id)) }

// Step is one step. The command "raftviz run --json" prints one line for each Step.
type Step struct {
	Step    int    `json:"step" doc:"the step's number; 0 is the cluster's start"`
	Tick    int    `json:"tick" doc:"the virtual clock, in ticks"`
	Command string `json:"command,omitempty" doc:"the command that caused the step; only the first step of a command has it"`
	Kind    string `json:"kind" doc:"what the step did: start, tick, take, stage, deliver, network, responses, request, member, control or note"`
	Node    ID     `json:"node" doc:"the node of the step; 0 if the step belongs to the network or to the whole cluster"`
	Stage   string `json:"stage,omitempty" doc:"the stage that ran, in a step of kind stage"`

	Message *Message `json:"message,omitempty" doc:"the message that was delivered, dropped, duplicated or delayed"`
	Events  []Event  `json:"events" doc:"what happened, in order; the first says what the step did"`
	Nodes   []Node   `json:"nodes" doc:"the nodes that the step changed, with their new values"`
	Ready   *Ready   `json:"ready,omitempty" doc:"the Ready that the node has taken, in a step of kind take"`
}

// Final is the last line that "raftviz run --json" prints.
type Final struct {
	Final *View `json:"final" doc:"the whole view after the last step; null if no cluster was started"`
}

// Event is one event of a step. JSON leaves out fields that are 0, false or empty.
type Event struct {
	Event   string `json:"event" doc:"what happened, one of the names below"`
	Node    ID     `json:"node,omitempty" doc:"the node that it happened to"`
	Peer    ID     `json:"peer,omitempty" doc:"the other node that it concerns"`
	Term    uint64 `json:"term,omitempty" doc:"a term, or the term of the entry at index"`
	Index   uint64 `json:"index,omitempty" doc:"an index in the log, or the number of a Ready"`
	Count   int    `json:"count,omitempty" doc:"a number, for example of entries, messages or ticks"`
	Bytes   int    `json:"bytes,omitempty" doc:"a size in bytes; in a ticked event, the timeout in ticks"`
	Synced  bool   `json:"synced,omitempty" doc:"whether the written data was fsynced"`
	Message int    `json:"message,omitempty" doc:"the number of the message in question"`
	Request uint64 `json:"request,omitempty" doc:"the number of the client's request in question"`
	Text    string `json:"text" doc:"the event in words"`
}

// Message is one raft message.
type Message struct {
	ID      int     `json:"id" expr:"id" doc:"its number"`
	Type    string  `json:"type" expr:"type" doc:"raft's name of the type, such as MsgApp"`
	From    ID      `json:"from" expr:"from" doc:"its sender"`
	To      ID      `json:"to" expr:"to" doc:"its receiver"`
	Term    uint64  `json:"term" expr:"term" doc:"its term"`
	LogTerm uint64  `json:"logTerm" expr:"logTerm" doc:"the term of the entry at index, or 0; in a MsgAppResp that rejects, the term at raft's RejectHint"`
	Index   uint64  `json:"index" expr:"index" doc:"in a MsgApp, the index before its entries; in a vote request, the candidate's last index; in a MsgAppResp, the acknowledged or rejected index; in a MsgReadIndexResp, the read index"`
	Commit  uint64  `json:"commit" expr:"commit" doc:"its commit index"`
	Reject  bool    `json:"reject" expr:"reject" doc:"whether the sender rejects the request that it answers"`
	Entries []Entry `json:"entries" expr:"entries" doc:"its entries"`
	Sent    *int    `json:"sent,omitempty" expr:"sent" doc:"the tick in which it was sent; only for a message in flight"`
	Due     *int    `json:"due,omitempty" expr:"due" doc:"the tick in which it arrives; only for a message in flight that is not sent over TCP"`
}

// Entry is one entry of a log.
type Entry struct {
	Term  uint64 `json:"term" expr:"term" doc:"its term"`
	Index uint64 `json:"index" expr:"index" doc:"its index"`
	Type  string `json:"type" expr:"type" doc:"raft's name: EntryNormal, EntryConfChange or EntryConfChangeV2"`
	Data  string `json:"data" expr:"data" doc:"its content, such as put x=1 or add n4"`
}

// Node has the state of one node without its log, store and files: see WholeNode. The tag fact says when a field is
// unknown: see Knows.
type Node struct {
	ID                 ID     `json:"id" expr:"id" fact:"-" doc:"its number"`
	Member             string `json:"member,omitempty" fact:"-" doc:"its ID in hex, as etcd prints it; only for an ID above 9"`
	Up                 bool   `json:"up" expr:"up" fact:"up" doc:"whether its process runs and has finished its start"`
	Remote             bool   `json:"remote,omitempty" expr:"remote" fact:"-" doc:"whether it runs in another process; unless it is watched, only its role, term and learner are known, and the other values are 0 in JSON"`
	Watched            bool   `json:"watched,omitempty" expr:"watched" fact:"-" doc:"whether it runs in another process that sends its steps to this one"`
	Silent             bool   `json:"silent,omitempty" expr:"silent" fact:"-" doc:"whether it runs in another process and does not answer"`
	Removed            bool   `json:"removed" expr:"removed" fact:"-" doc:"whether it has applied its own removal"`
	WaitsForNil        bool   `json:"waitsForNil,omitempty" expr:"waitsForNil" fact:"stages" doc:"whether it serves no clients, because its store waits for the nil that ends the replay: see the rule wait-for-nil"`
	Role               string `json:"role" expr:"role" fact:"role,inferred" doc:"follower, pre-candidate, candidate or leader"`
	Learner            bool   `json:"learner" expr:"learner" fact:"config,inferred" doc:"whether its applied configuration has it as a learner"`
	Term               uint64 `json:"term" expr:"term" fact:"term,inferred" doc:"its term"`
	Vote               ID     `json:"vote" expr:"vote" fact:"term" doc:"the node for which it voted in this term, or 0"`
	Lead               ID     `json:"lead" expr:"lead" fact:"role" doc:"the leader that it follows, or 0"`
	Commit             uint64 `json:"commit" expr:"commit" fact:"commit" doc:"raft's commit index"`
	Applied            uint64 `json:"applied" expr:"applied" fact:"applied" doc:"the last index that its store has applied"`
	First              uint64 `json:"first" expr:"first" fact:"log" doc:"the index of its log's first entry"`
	Last               uint64 `json:"last" expr:"last" fact:"log" doc:"the index of its log's last entry"`
	Snapshot           uint64 `json:"snapshot" expr:"snapshot" fact:"disk" doc:"the index of the last snapshot that it has saved or loaded, or 0"`
	ElectionElapsed    int    `json:"electionElapsed" expr:"electionElapsed" fact:"timers" doc:"raft's electionElapsed: the ticks since its timer was reset, for example by the leader, by its vote or by a new term"`
	ElectionTimeout    int    `json:"electionTimeout" expr:"electionTimeout" fact:"timers" doc:"its randomized election timeout, in ticks"`
	HeartbeatElapsed   int    `json:"heartbeatElapsed" expr:"heartbeatElapsed" fact:"timers" doc:"for a leader, the ticks since it last sent heartbeats"`
	Ready              int    `json:"ready" expr:"ready" fact:"ready" doc:"the number of the Ready that it processes now, or 0"`
	Stage              string `json:"stage" expr:"stage" fact:"ready,stages" doc:"the next stage of that Ready, or of its start"`
	ReadyWaiting       bool   `json:"readyWaiting" expr:"readyWaiting" fact:"ready,stages,stepped" doc:"whether a Ready is waiting to be taken"`
	CrashAt            string `json:"crashAt" expr:"crashAt" fact:"stages" doc:"the stage before which it will crash"`
	FailDiskAt         string `json:"failDiskAt" expr:"failDiskAt" fact:"stages" doc:"the stage in which its next write will fail"`
	StalledTicks       int    `json:"stalledTicks,omitempty" expr:"stalledTicks" fact:"stages,stepped" doc:"how many more ticks it is stalled"`
	Broken             string `json:"broken" expr:"broken" fact:"stages" doc:"the rules that it breaks on purpose, separated by commas"`
	Loop               string `json:"loop,omitempty" expr:"loop" fact:"stages" doc:"the stages that it runs for each Ready, separated by blanks, or empty; only if this is not the usual loop"`
	Transferee         ID     `json:"transferee" expr:"transferee" fact:"progress" doc:"the node to which it is transferring its leadership, or 0"`
	PendingConfIndex   uint64 `json:"pendingConfIndex" expr:"pendingConfIndex" fact:"progress" doc:"for a leader, the highest index at which a configuration change may be pending; else 0"`
	Raft               string `json:"raft,omitempty" expr:"raft" fact:"stages,stepped" doc:"the version of raft that it runs; only if this is not 3.5"`
	AppendQueue        int    `json:"appendQueue,omitempty" expr:"appendQueue" fact:"stages" doc:"with async=true, the number of MsgStorageAppends that its append thread has not finished"`
	AppendStage        string `json:"appendStage,omitempty" expr:"appendStage" fact:"stages" doc:"the next stage of its append thread"`
	AppendStalledTicks int    `json:"appendStalledTicks,omitempty" expr:"appendStalledTicks" fact:"stages" doc:"how many more ticks its append thread is stalled"`
	ApplyQueue         int    `json:"applyQueue,omitempty" expr:"applyQueue" fact:"stages" doc:"with async=true, the number of MsgStorageApplies that its apply thread has not finished"`
	ApplyStage         string `json:"applyStage,omitempty" expr:"applyStage" fact:"stages" doc:"the next stage of its apply thread"`
	ApplyStalledTicks  int    `json:"applyStalledTicks,omitempty" expr:"applyStalledTicks" fact:"stages" doc:"how many more ticks its apply thread is stalled"`
	Responses          int    `json:"responses,omitempty" expr:"responses" fact:"stages" doc:"with async=true, the number of finished storage messages whose responses wait for its raft"`
	Failure            string `json:"failure" expr:"failure" fact:"up" doc:"the error that stopped it"`
	Unstable           int    `json:"unstable,omitempty" expr:"unstable" fact:"backlog" doc:"the number of entries in raft's unstable log. This field and the following ones are 0 unless the node is up"`
	UnstableOffset     uint64 `json:"unstableOffset,omitempty" expr:"unstableOffset" fact:"backlog" doc:"raft's unstable.offset: the entries from this index on are unstable"`
	OffsetInProgress   uint64 `json:"offsetInProgress,omitempty" expr:"offsetInProgress" fact:"backlog" doc:"with raft 3.7, the index after the unstable entries that were in a Ready"`
	UnstableSnapshot   uint64 `json:"unstableSnapshot,omitempty" expr:"unstableSnapshot" fact:"backlog" doc:"the index of the snapshot in raft's unstable log, or 0"`
	StorageFirst       uint64 `json:"storageFirst,omitempty" expr:"storageFirst" fact:"backlog" doc:"the FirstIndex of its MemoryStorage"`
	StorageLast        uint64 `json:"storageLast,omitempty" expr:"storageLast" fact:"backlog" doc:"the LastIndex of its MemoryStorage"`
	Applying           uint64 `json:"applying,omitempty" expr:"applying" fact:"backlog" doc:"with raft 3.7, the last index that raft has handed out to be applied"`
	RaftApplied        uint64 `json:"raftApplied,omitempty" expr:"raftApplied" fact:"backlog" doc:"the last index that raft knows to be applied"`
	QueuedReads        int    `json:"queuedReads,omitempty" expr:"queuedReads" fact:"backlog" doc:"the number of reads that wait in its raft for a quorum"`
	PostponedReads     int    `json:"postponedReads,omitempty" expr:"postponedReads" fact:"backlog" doc:"the number of reads that wait in its raft until it commits an entry of its term as the leader"`
	ClockSkew          int    `json:"clockSkew,omitempty" expr:"clockSkew" fact:"stages" doc:"the percentage by which its clock is too fast; -100 for a stopped clock"`
	FsyncTicks         int    `json:"fsyncTicks,omitempty" expr:"fsyncTicks" fact:"stages" doc:"how many ticks each of its fsyncs takes"`
	FsyncLeft          int    `json:"fsyncLeft,omitempty" expr:"fsyncLeft" fact:"stages" doc:"how many more ticks its Ready loop waits for the disk"`
}

// WholeNode is a node with its log, store and files.
type WholeNode struct {
	Node
	Log           []Entry           `json:"log" fact:"log" doc:"the entries from first to last"`
	KV            map[string]string `json:"kv" fact:"store" doc:"the keys and values in its store"`
	Configuration Configuration     `json:"configuration" fact:"config" doc:"the configuration that it has applied"`
	Progress      []Progress        `json:"progress" fact:"progress" doc:"for a leader, the replication progress of each member"`
	Disk          Disk              `json:"disk" fact:"disk" doc:"the state in its WAL and snapshot files"`
}

// Configuration is a raft configuration.
type Configuration struct {
	Voters       []ID `json:"voters" expr:"voters" doc:"the voters; in a joint configuration, the incoming voters"`
	Outgoing     []ID `json:"outgoing" expr:"outgoing" doc:"the outgoing voters of a joint configuration"`
	Learners     []ID `json:"learners" expr:"learners" doc:"the learners"`
	LearnersNext []ID `json:"learnersNext" expr:"learnersNext" doc:"the nodes that become learners when the joint configuration ends"`
	AutoLeave    bool `json:"autoLeave" expr:"autoLeave" doc:"whether raft leaves the joint configuration by itself"`
}

// Progress is the replication state of one member, as the leader knows it.
type Progress struct {
	ID              ID     `json:"id" expr:"id" doc:"the member's number"`
	State           string `json:"state" expr:"state" doc:"probe, replicate or snapshot"`
	Match           uint64 `json:"match" expr:"match" doc:"the last index that the leader knows it to have"`
	Next            uint64 `json:"next" expr:"next" doc:"the index of the next entry that the leader sends to it"`
	PendingSnapshot uint64 `json:"pendingSnapshot" expr:"pendingSnapshot" doc:"the index of the snapshot that raft has chosen for it; the leader may send a newer one"`
	Inflight        int    `json:"inflight" expr:"inflight" doc:"in the state replicate, the number of MsgApps with entries that count as unacknowledged"`
	RecentActive    bool   `json:"recentActive" expr:"recentActive" doc:"whether the leader got a MsgAppResp or MsgHeartbeatResp from it, or added it, since the election or the last quorum check"`
	Paused          bool   `json:"paused" expr:"paused" doc:"whether the leader sends it no entries now"`
	Learner         bool   `json:"learner" expr:"learner" doc:"whether it is a learner"`
}

// Disk is the state in a node's files.
type Disk struct {
	Last          uint64 `json:"last" doc:"the index of the last saved entry, or of the snapshot if that is newer"`
	Term          uint64 `json:"term" doc:"the saved term"`
	Vote          ID     `json:"vote" doc:"the saved vote"`
	Commit        uint64 `json:"commit" doc:"the saved commit index, which may be only in the WAL's buffer"`
	BufferedBytes int    `json:"bufferedBytes" doc:"the number of bytes in the WAL's buffer; a crash loses them"`
	UnsyncedBytes int    `json:"unsyncedBytes" doc:"the number of written bytes that should have been fsynced but were not; a power loss loses them"`
	Snapshot      uint64 `json:"snapshot" doc:"the index of the last snapshot that it has saved or loaded, or 0"`
}

// View is the whole cluster.
type View struct {
	Step       int         `json:"step" doc:"the number of the last step"`
	Tick       int         `json:"tick" doc:"the virtual clock, in ticks"`
	Leader     ID          `json:"leader" doc:"the leader with the highest term, or 0"`
	Term       uint64      `json:"term" doc:"the highest term of any node that is up"`
	Available  bool        `json:"available" doc:"an estimate of whether a leader can commit, kept for stored files; check leader or the result of a put instead"`
	Nodes      []WholeNode `json:"nodes" doc:"all nodes that were ever started, in the order of their numbers"`
	Names      view.Names  `json:"names,omitempty" doc:"the names of the members that have one, by number"`
	Messages   []Message   `json:"messages" doc:"the messages in flight, oldest first"`
	Links      Links       `json:"links" doc:"the links that are cut, partitioned, slow or lossy"`
	Requests   []Request   `json:"requests" doc:"the client requests without an answer"`
	Violations []Violation `json:"violations" doc:"the violated safety properties, in the order of their detection"`
}

// Violation is a safety property that did not hold after a step.
type Violation struct {
	Property string `json:"property" doc:"the name of the property, such as election-safety"`
	Nodes    []ID   `json:"nodes" doc:"the nodes in question"`
	Term     uint64 `json:"term" doc:"the term in question, or 0"`
	Index    uint64 `json:"index" doc:"the index in question, or 0"`
	Steps    [2]int `json:"steps" doc:"the two steps that contradict each other; the violation was found in the second"`
	Text     string `json:"text" doc:"what is wrong, in words"`
	Cause    string `json:"cause,omitempty" doc:"why it happened although each node kept the Ready contract; missing if no such cause is known"`
}

// Links says which links are cut, partitioned, slow or lossy.
type Links struct {
	Cut    []Link     `json:"cut" doc:"the links that were cut one by one"`
	Groups [][]ID     `json:"groups" doc:"the groups of the partition; empty if there is no partition"`
	Rules  []LinkRule `json:"rules" doc:"the links with their own delay or loss; from and to are 0 in the rule for all links"`
}

// Link is one direction between two nodes.
type Link struct {
	From ID `json:"from" doc:"the sender"`
	To   ID `json:"to" doc:"the receiver"`
}

// LinkRule has the delay and the loss of one link. From and To are 0 in the rule for all links.
type LinkRule struct {
	Link
	MinDelay int `json:"minDelay" doc:"the shortest delay of a message, in ticks"`
	MaxDelay int `json:"maxDelay" doc:"the longest delay of a message, in ticks"`
	Loss     int `json:"loss" doc:"the percentage of messages that get lost"`
}

// Request is a client's request that waits for its answer.
type Request struct {
	ID     uint64 `json:"id" doc:"its number"`
	Kind   string `json:"kind" doc:"put or read"`
	Node   ID     `json:"node" doc:"the node that was asked"`
	Key    string `json:"key" doc:"the key"`
	Value  string `json:"value" doc:"the value of a put"`
	Step   int    `json:"step" doc:"the step in which the client asked"`
	NoWait bool   `json:"noWait,omitempty" doc:"whether the client of a put has got its 204 at once"`
}

// String returns the position and the content: "2/5 put x=1".
func (e Entry) String() string { return fmt.Sprintf("%d/%d %s", e.Term, e.Index, e.Data) }

// String returns "match 4, next 5, replicate".
func (p Progress) String() string {
	return fmt.Sprintf("match %d, next %d, %s", p.Match, p.Next, p.State)
}
