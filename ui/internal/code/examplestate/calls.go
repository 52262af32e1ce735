package examplestate

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	example "raftviz/ui/internal/code/raftexample"
)

// calls has the calls that can belong to each kind of event, in their order.
var calls = map[view.EventKind][]Call{
	view.Started:           only(startsAtOnce, slices.Concat(beginStart, openWAL, readWAL, fillStorage, startNode, loadStore)...),
	view.Recovered:         stagesOfStart(),
	view.Proposed:          slices.Concat(only(isPut, putCalls...), only(isRead, readIndex)),
	view.Got:               getCalls,
	view.ConfigProposed:    changeCalls,
	view.Refused:           {refuseClient},
	view.SavedSnapshot:     saveSnap,
	view.AppliedSnapshot:   applySnapshot,
	view.Published:         publish,
	view.SkippedApplied:    {{Function: example.PublishEntries, Line: Line{example.PublishEntries, "new"}, Does: "drops the entries that are applied already"}},
	view.Applied:           applyPuts,
	view.Undecodable:       {sendPuts},
	view.Omitted:           append(only(endsReplay, lateNil, loadOnNil), omitReport),
	view.ConfigChanged:     applyChange,
	view.TriggeredSnapshot: slices.Concat(takeSnapshot, saveSnap, only(not(compacts), setSnapshotIndex)),
	view.Stopped:           stopCalls,

	view.Filled:          {{Function: "node.Propose", Does: "proposes no-op entries; raftexample does not do this"}},
	view.Campaigned:      {{Function: "node.Campaign", Does: "starts an election at once; raftexample does not do this"}},
	view.ToldToForget:    {{Function: "node.ForgetLeader", Does: "makes a follower forget its leader; raftexample does not do this"}},
	view.SentByHand:      {{Function: "transport.Send", Way: "transport.Send", cargo: messageCargo, Does: "sends a snapshot for which raft has not asked; raftexample does not do this"}},
	view.TransferStarted: {{Function: "node.TransferLeadership", Does: "asks the leader to hand over; raftexample does not do this"}},
	view.Ticked:          {{Function: "node.Tick", Line: Line{example.EventLoop, example.TickCase}, when: ticksRaft, Does: "advances raft's clock, every 100 ms"}},
	view.Crashed: {
		{Function: "kill -9", when: not(losesPower), Does: "ends the process at once; only the files are left"},
		{Function: example.PowerLoss, when: losesPower, Does: "ends the process at once; only the fsynced data is left"},
	},
	view.Took: {{
		Function: "node.Ready", Line: Line{example.EventLoop, example.ReadyCase}, Way: "node.Ready", cargo: readyCargo,
		Does: "returns what raft asks the program to do next",
	}},
	view.SavedWAL: {
		{Function: "wal.Save", Line: StageLine(view.SaveWAL), Way: "wal.Save", cargo: savedCargo, Does: "gives HardState and Entries to the WAL"},
		{Function: "wal.Sync", when: syncsForSnapshot, Does: "is added by the lab if wal.Save has not fsynced after a snapshot"},
	},
	view.AppendedStorage: {{
		Function: "raftStorage.SetHardState", when: setsHardState, Does: "is added by the lab; raftexample's loop lacks it",
	}, {
		Function: "raftStorage.Append", Line: StageLine(view.AppendStorage), Way: "raftStorage.Append", cargo: appendedCargo,
		when: appendsEntries, Does: "gives raft its saved log back, in memory",
	}},
	view.Sent: {
		{Function: "raftNode.processMessages", Line: StageLine(view.Send), when: renewsConfState, Does: "puts the current ConfState into the MsgSnap"},
		{Function: "transport.Send", Line: StageLine(view.Send), Way: "transport.Send", cargo: sentCargo, Does: "sends the messages to the other nodes"},
	},
	view.Compacted: {{
		Function: "raftStorage.Compact", Line: Line{example.TriggerSnapshot, "compact"}, Way: "raftStorage.Append", cargo: compactedCargo,
		Does: "removes old entries from MemoryStorage",
	}, setSnapshotIndex},
	view.Advanced: {{Function: "node.Advance", Line: StageLine(view.Advance), Does: "tells raft that the Ready is done"}},

	view.Arrived: {{Function: "transport.Handler", Line: Line{example.ServeRaft, "listen"}, Does: "reads a message of another node from the network"}},
	view.Delivered: {{
		Function: "raftNode.Process", Line: Line{example.ServeRaft, "process"}, Way: "transport.Send", Back: true, cargo: messageCargo,
		Does: "gives the message to raft: node.Step",
	}},
	view.Unreachable: {{
		Function: "raftNode.ReportUnreachable", Line: Line{example.ServeRaft, "unreachable"}, Way: "transport.Send", Back: true, cargo: peerCargo,
		when: not(hasEmptyReports), Does: "tells raft that a node cannot be reached",
	}, {
		Function: "raftNode.ReportUnreachable", Line: Line{example.ServeRaft, "unreachable"}, when: hasEmptyReports,
		Does: "is empty in this version, but raftviz tells raft",
	}},
	view.SnapshotReported: {{
		Function: "raftNode.ReportSnapshot", Line: Line{example.ServeRaft, "snapshot"}, Way: "transport.Send", Back: true, cargo: peerCargo,
		when: not(hasEmptyReports), Does: "tells raft whether the snapshot has arrived",
	}, {
		Function: "raftNode.ReportSnapshot", Line: Line{example.ServeRaft, "snapshot"}, when: hasEmptyReports,
		Does: "is empty in this version, but raftviz tells raft",
	}},
}

var omitReport = Call{
	Function: "raftNode.ReportSnapshot", Line: Line{example.ServeRaft, "snapshot"}, when: omitsReport,
	Does: "is empty, so raft does not learn whether the snapshot has arrived",
}

// changePeers is the identifier of the two calls that change the peers of the transport.
const changePeers = "transport.AddPeer, RemovePeer"

// Callee returns the function that runs. It differs from Function if that identifier stands for two.
func (c *Call) Callee() string {
	if c.Function != changePeers {
		return c.Function
	}
	adds, removes := false, false
	for i := range c.step.Events {
		for _, change := range appliedChanges(&c.step.Events[i]) {
			isRemoval := change.Type == raftpb.ConfChangeRemoveNode
			adds, removes = adds || !isRemoval, removes || isRemoval
		}
	}
	switch {
	case adds == removes:
		return changePeers
	case adds:
		return "transport.AddPeer"
	}
	return "transport.RemovePeer"
}

// appliedChanges returns the membership changes that an event applies.
func appliedChanges(e *view.Event) []raftpb.ConfChangeSingle {
	if !isAboutChange(e) {
		return nil
	}
	cc, err := view.DecodeConfChange(e.Entry())
	if err != nil {
		return nil
	}
	return cc.AsV2().Changes
}

// StageLine returns the line of the event loop that runs a stage of a Ready.
func StageLine(s view.Stage) Line { return Line{example.EventLoop, s.String()} }

// only returns calls that run only if a condition holds, besides their own conditions.
func only(holds func(occasion) bool, list ...Call) []Call {
	list = slices.Clone(list)
	for i := range list {
		own := list[i].when
		list[i].when = func(o occasion) bool { return holds(o) && (own == nil || own(o)) }
	}
	return list
}

// The requests of clients.
var (
	putCalls = []Call{
		{Function: example.ServeHTTP, Line: Line{example.ServeHTTP, "put"}, Way: Request, cargo: requestCargo, Does: "reads the client's HTTP request"},
		{Function: "kvstore.Propose", Line: Line{example.ServeHTTP, "put"}, Way: "kvstore.Propose", cargo: putCargo, Does: "encodes key and value with gob"},
		{Function: "node.Propose", Line: Line{example.Proposals, "put"}, Way: "proposeC", cargo: putCargo, Does: "gives raft the put from proposeC"},
		{
			Function: example.ServeHTTP, Line: Line{example.ServeHTTP, "put answer"}, Way: Answer, cargo: fixed("204"), when: not(isRefused),
			Does: "raftexample answers 204 here, and does not wait for the commit",
		},
	}
	getCalls = []Call{
		{Function: example.ServeHTTP, Line: Line{example.ServeHTTP, "get"}, Way: Request, cargo: requestCargo, Does: "reads the client's HTTP request"},
		{
			Function: "kvstore.Lookup", Line: Line{example.ServeHTTP, "get"}, Way: "kvstore.Propose", Back: true, cargo: foundCargo,
			Does: "reads the map of this node, which can be stale",
		},
		{Function: example.ServeHTTP, Line: Line{example.ServeHTTP, "get answer"}, Way: Answer, cargo: foundCargo, Does: "answers without asking raft"},
	}
	changeCalls = []Call{
		{Function: example.ServeHTTP, Line: Line{example.ServeHTTP, "change"}, Way: Request, cargo: methodCargo, when: comesByHTTP, Does: "reads the client's HTTP request"},
		{
			Function: "node.ProposeConfChange", Line: Line{example.Proposals, "change"}, Way: "confChangeC", cargo: changeCargo,
			Does: "gives raft the change from confChangeC; the kvstore has no part in it",
		},
		{
			Function: example.ServeHTTP, Line: Line{example.ServeHTTP, "change answer"}, Way: Answer, cargo: fixed("204"),
			when: func(o occasion) bool { return comesByHTTP(o) && !isRefused(o) },
			Does: "raftexample answers 204 here, and does not wait for the commit",
		},
	}
	readIndex    = Call{Function: "node.ReadIndex", Does: "asks the leader for a read index; raftexample does not do this"}
	refuseClient = Call{
		Function: "serveHTTPKVAPI", Way: Answer, cargo: fixed("✗"), when: findsPortClosed,
		Does: "has not begun to listen, so the client gets no connection",
	}
)

// The stages of a Ready that have several calls.
var (
	saveSnap = []Call{
		{Function: example.SaveSnap, Line: Line{example.SaveSnap, "record"}, Way: "wal.Save", cargo: snapshotCargo, when: writesRecordFirst, Does: "writes the record in the WAL before the snapshot file"},
		{Function: example.SaveSnap, Line: Line{example.SaveSnap, "file"}, Way: example.SaveSnap, cargo: snapshotCargo, when: writesFile, Does: "writes the snapshot file"},
		{Function: example.SaveSnap, Line: Line{example.SaveSnap, "record"}, Way: "wal.Save", cargo: snapshotCargo, when: writesRecordLast, Does: "writes the snapshot's record in the WAL"},
	}
	applySnapshot = []Call{
		{
			Function: "raftStorage.ApplySnapshot", Line: StageLine(view.ApplySnapshot), Way: "raftStorage.Append", cargo: snapshotCargo,
			Does: "replaces raft's log in memory by the snapshot",
		},
		{Function: example.PublishSnapshot, Line: Line{example.PublishSnapshot, "nil"}, Way: "commitC", cargo: fixed("nil"), Does: "sends nil on commitC, so that the store loads the snapshot"},
		loadOnNil,
	}
	publish = []Call{
		{Function: example.PublishEntries, Line: Line{example.PublishEntries, "new"}, when: not(hasPuts), Does: "reads the committed entries; none of them is a put for commitC"},
	}
	sendPuts  = Call{Function: example.PublishEntries, Line: Line{example.PublishEntries, "puts"}, Way: "commitC", cargo: appliedCargo, Does: "sends the committed puts on commitC"}
	applyPuts = []Call{
		sendPuts,
		{Function: example.ReadCommits, Line: Line{example.ReadCommits, "put"}, Way: "kvStore", cargo: appliedCargo, Does: "decodes the entry and writes the key into the map"},
		{Function: example.ReadCommits, Line: Line{example.ReadCommits, "done"}, Way: "applyDoneC", cargo: fixed("close"), when: not(runsOld), Does: "closes applyDoneC, because the map has the puts"},
	}
	applyChange = []Call{
		{Function: "node.ApplyConfChange", Line: Line{example.PublishEntries, "change"}, Way: "confState", cargo: entryCargo, Does: "tells raft the new configuration"},
		{
			Function: changePeers, Line: Line{example.PublishEntries, "peer"}, Way: "transport.Send", cargo: entryCargo,
			Does: "connects to a new member, or forgets a removed one",
		},
	}
	setSnapshotIndex = Call{
		Function: example.TriggerSnapshot, Line: Line{example.TriggerSnapshot, "set"}, Way: "snapshotIndex", cargo: snapshotIndexCargo,
		when: takesSnapshot, Does: "sets snapshotIndex",
	}
	takeSnapshot = []Call{
		{Function: example.TriggerSnapshot, Line: Line{example.TriggerSnapshot, "count"}, when: inStage(view.TriggerSnapshot), Does: "takes a snapshot after snapCount entries"},
		{Function: example.TriggerSnapshot, Line: Line{example.TriggerSnapshot, "get"}, when: not(inStage(view.TriggerSnapshot)), Does: "takes a snapshot early, because a user has asked for it"},
		{Function: "kvstore.getSnapshot", Line: Line{example.TriggerSnapshot, "get"}, Way: "kvStore", Back: true, cargo: fixed("JSON"), Does: "returns the map as JSON"},
	}
)

// The nil on commitC.
var (
	lateNil   = Call{Function: example.PublishEntries, Line: Line{example.PublishEntries, "nil"}, Way: "commitC", cargo: fixed("nil"), Does: "sends nil after the entry at lastIndex"}
	loadOnNil = Call{
		Function: example.ReadCommits, Line: Line{example.ReadCommits, "load"}, Way: "kvStore", cargo: fileCargo,
		Does: "takes the nil as \"load the snapshot\", and waits on commitC again",
	}
	returnOnNil = []Call{
		{Function: example.ReadCommits, Line: Line{example.ReadCommits, "return"}, Does: "finds no snapshot file, and takes the nil as \"the replay is done\""},
		{Function: example.NewKVStore, Line: Line{example.NewKVStore, "go"}, Does: "starts readCommits a second time, in a goroutine"},
	}
)

// The stages of a start. startRaft runs its lines in the stages up to start-node. main runs beside it, and finishes newKVStore
// in load-store.
var (
	beginStart = []Call{
		{Function: "newRaftNode", Line: Line{example.Main, "raft"}, Does: "starts startRaft in a goroutine, and returns the channels"},
		{Function: example.StartRaft, Line: Line{example.StartRaft, "create"}, Does: "creates the snapshotter and starts everything else"},
		only(runsOld, sendSnapshotter)[0],
		{Function: example.NewKVStore, Line: Line{example.NewKVStore, "first"}, when: runsOld, Does: "calls readCommits itself, to wait for the end of the replay"},
		loadSnapshot(not(runsOld), "loads the newest snapshot that has a record in the WAL"),
		loadSnapshot(runs2020, "loads the newest snapshot file"),
		loadSnapshot(runsOldInPart, "loads the newest snapshot file; raftviz skips an invalid one"),
	}
	openWAL = []Call{{Function: "raftNode.openWAL", Line: Line{example.ReplayWAL, "open"}, Way: "wal.Save", Does: "opens the WAL at the position of the snapshot"}}
	readWAL = []Call{{
		Function: "wal.ReadAll", Line: Line{example.ReplayWAL, "read"}, Way: "wal.Save", Back: true, cargo: recoveredCargo,
		Does: "reads the HardState and the entries",
	}}
	fillStorage = []Call{{
		Function: example.ReplayWAL, Line: Line{example.ReplayWAL, "fill"}, Way: "raftStorage.Append", cargo: recoveredCargo,
		Does: "fills MemoryStorage with snapshot, HardState and entries",
	}, {
		Function: example.ReplayWAL, Line: Line{example.ReplayWAL, "last"}, when: setsLastIndex,
		Does: "sets lastIndex to the last entry of the WAL",
	}, {
		Function: example.ReplayWAL, Line: Line{example.ReplayWAL, "nil"}, Way: "commitC", cargo: fixed("nil"), when: getsNilAtOnce,
		Does: "sends nil at once, because the WAL has no entries to replay",
	}}
	startNode = []Call{
		only(not(runsOld), sendSnapshotter)[0],
		{Function: example.StartRaft, Line: Line{example.StartRaft, "node"}, Way: "raftStorage.Append", Back: true, cargo: recoveredCargo, Does: "starts raft with the content of MemoryStorage"},
		{Function: example.StartRaft, Line: Line{example.StartRaft, "transport"}, Does: "starts the transport, and adds each other URL of peers"},
		{Function: example.StartRaft, Line: Line{example.StartRaft, "go"}, Does: "starts serveRaft and serveChannels"},
	}
	loadStore = slices.Concat(
		only(not(runsOld),
			Call{Function: example.NewKVStore, Line: Line{example.NewKVStore, "load"}, Way: "kvStore", cargo: fileCargo, Does: "loads the snapshot if there is one, and starts readCommits"}),
		only(setsLastIndex, Call{Function: example.ReadCommits, Line: Line{example.ReadCommits, "wait"}, Does: "waits on commitC for the entries of the replay"}),
		only(getsNilAtOnce, slices.Concat(only(waitsForNil, loadOnNil), only(not(waitsForNil), returnOnNil...))...),
		only(not(waitsForNil), listen),
	)
	sendSnapshotter = Call{Function: example.StartRaft, Line: Line{example.StartRaft, "ready"}, Way: "snapshotterReady", cargo: fixed("snapshotter"), Does: "hands the snapshotter to main"}
	listen          = Call{Function: "serveHTTPKVAPI", Line: Line{example.Main, "serve"}, Way: "httpKVAPI", Does: "begins to listen for clients"}
)

func loadSnapshot(when func(occasion) bool, does say.Word) Call {
	return Call{
		Function: "raftNode.loadSnapshot", Line: Line{example.ReplayWAL, "snapshot"}, Way: example.SaveSnap, Back: true, cargo: fileCargo,
		when: when, Does: does,
	}
}

// stagesOfStart returns the calls for the event Recovered. The publish stage has this event if a nil ends the replay.
func stagesOfStart() []Call {
	return slices.Concat(
		only(inStage(view.LoadSnapshot), beginStart...), only(inStage(view.OpenWAL), openWAL...), only(inStage(view.ReadWAL), readWAL...),
		only(inStage(view.FillStorage), fillStorage...), only(inStage(view.StartNode), startNode...), only(inStage(view.LoadStore), loadStore...),
		only(inStage(view.Publish), slices.Concat([]Call{lateNil}, returnOnNil, []Call{listen})...),
	)
}

// stopBetweenStages replaces stopCalls if a user stops a node that has stages left. The select of raftexample would see
// stopc only after them.
var stopBetweenStages = Call{Function: "raftNode.serveChannels", Does: "would finish its stages first; raftviz stops at once"}

// stopCalls end the process. A closed proposeC and the node's own removal both lead to raftNode.stop.
var stopCalls = slices.Concat(
	only(stoppedBy(view.StoppedByFailure), Call{Function: "log.Fatal", Does: "ends the process at once; nothing is closed"}),
	only(stoppedBy(view.StoppedByRemoval), Call{Function: example.PublishEntries, Line: Line{example.PublishEntries, "removed"}, Does: "finds the removal of this node, and ends the loop"}),
	only(stoppedBy(view.StoppedByUser),
		Call{Function: "raftNode.serveChannels", Line: Line{example.Proposals, "closed"}, Way: "proposeC", cargo: closing, Does: "finds that proposeC is closed"},
		Call{Function: "raftNode.serveChannels", Line: Line{example.EventLoop, example.StopCase}, Way: "stopc", cargo: closing, Does: "closes stopc, which ends the event loop"}),
	only(not(stoppedBy(view.StoppedByFailure)),
		Call{Function: "raftNode.stopHTTP", Line: Line{example.Stop, "httpstopc"}, Way: "httpstopc", cargo: closing, Does: "closes httpstopc, which ends serveRaft"},
		Call{Function: example.ServeRaft, Line: Line{example.ServeRaft, "end"}, Way: "httpdonec", cargo: closing, Does: "closes httpdonec, for which stopHTTP waits"},
		Call{Function: example.Stop, Line: Line{example.Stop, "commitC"}, Way: "commitC", cargo: closing, Does: "closes commitC, which ends readCommits"},
		Call{Function: example.Stop, Line: Line{example.Stop, "errorC"}, Way: "errorC", cargo: closing, Does: "closes errorC, which ends main"}),
)
