package raftexample

import (
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// OutlineWidth is the maximum width of an OutlineLine, in columns. If a line has both Code and Says, only Code counts.
const OutlineWidth = 29

// Outline lists what a function does.
type Outline struct {
	// Function is the name of its Identifier.
	Function string
	// Until is the last release of etcd with this outline, "" if the newest one has it.
	Until string
	Lines []OutlineLine
}

// OutlineLine is a line of an outline.
type OutlineLine struct {
	// Key identifies the line in its outline, in all versions. Lines that continue each other have the same key.
	Key string
	// Code has names of the source. Says follows it. One of them can be "".
	Code string
	Says say.Word
}

// The functions that have an outline.
const (
	Main            = "main"
	StartRaft       = "raftNode.startRaft"
	ReplayWAL       = "raftNode.replayWAL"
	NewKVStore      = "newKVStore"
	ReadCommits     = "kvstore.readCommits"
	ServeHTTP       = "httpKVAPI.ServeHTTP"
	Proposals       = "proposals"
	EventLoop       = "event loop"
	PublishEntries  = "raftNode.publishEntries"
	PublishSnapshot = "raftNode.publishSnapshot"
	SaveSnap        = "raftNode.saveSnap"
	TriggerSnapshot = "raftNode.maybeTriggerSnapshot"
	Stop            = "raftNode.stop"
	ServeRaft       = "raftNode.serveRaft"
)

// present has the lines of raftexample 3.6, except for the event loop.
var present = map[string][]OutlineLine{
	Main: mainLines("serveHTTPKVAPI: listen"),
	StartRaft: {
		{"create", "", "create the snapshotter"},
		{"replay", "replayWAL", ""},
		{"ready", "", "send on snapshotterReady"},
		{"node", "", "StartNode or RestartNode"},
		{"transport", "", "start the transport, AddPeer"},
		{"go", "go serveRaft, serveChannels", ""},
	},
	ReplayWAL: replay,
	NewKVStore: {
		{"load", "", "load the snapshot file"},
		{"go", "go readCommits", ""},
	},
	ReadCommits: {
		{"wait", "", "wait on commitC"},
		{"load", "", "  nil: load the snapshot"},
		{"put", "", "  puts: lock mu, set kvStore"},
		{"done", "", "    close applyDoneC"},
		{"closed", "", "  closed: read errorC, end"},
	},
	ServeHTTP: {
		{"put", "", "PUT: kvstore.Propose sends"},
		{"put", "", "  a gob on proposeC"},
		{"put answer", "", "  answer 204 at once"},
		{"get", "GET: kvstore.Lookup", ""},
		{"get answer", "", "  answer the value, or 404"},
		{"change", "POST, DELETE: confChangeC", ""},
		{"change answer", "", "  answer 204 at once"},
	},
	Proposals: {
		{"put", "proposeC: node.Propose", ""},
		{"change", "confChangeC:", ""},
		{"change", "  node.ProposeConfChange", ""},
		{"closed", "", "one is closed: close stopc"},
	},
	PublishEntries: slices.Concat(publishChanges, []OutlineLine{
		{"puts", "", "send all puts on commitC"},
		{"applied", "", "raise appliedIndex"},
	}),
	PublishSnapshot: {
		{"nil", "", "send nil on commitC"},
		{"set", "", "set confState, appliedIndex"},
		{"set", "", "  and snapshotIndex"},
	},
	SaveSnap:        {writeFile, writeRecord, releaseWAL},
	TriggerSnapshot: slices.Concat([]OutlineLine{countEntries, {"wait", "", "wait on applyDoneC"}}, takeSnapshot),
	Stop: {
		{"transport", "", "stopHTTP: stop the transport"},
		{"httpstopc", "", "  close httpstopc"},
		{"httpdonec", "", "  wait on httpdonec"},
		{"commitC", "", "close commitC"},
		{"errorC", "", "close errorC"},
		{"node", "node.Stop", ""},
	},
	ServeRaft: {
		{"listen", "", "serve the other nodes"},
		{"process", "  Process: node.Step", ""},
		{"unreachable", "  ReportUnreachable", ""},
		{"snapshot", "  ReportSnapshot", ""},
		{"end", "", "httpstopc: close httpdonec"},
	},
}

func mainLines(serve say.Word) []OutlineLine {
	return []OutlineLine{
		{"channels", "", "make proposeC, confChangeC"},
		{"raft", "newRaftNode: go startRaft", ""},
		{"wait", "", "wait on snapshotterReady"},
		{"store", "newKVStore", ""},
		{"serve", "", serve},
		{"end", "", "  until errorC is closed"},
	}
}

// Lines that the present and an old outline share.
var (
	replay = []OutlineLine{
		{"snapshot", "loadSnapshot", ""},
		{"open", "", "openWAL at that snapshot"},
		{"read", "", "wal.ReadAll after it"},
		{"fill", "", "fill raftStorage with both"},
	}
	publishChanges = []OutlineLine{
		{"new", "", "entriesToApply: new ones"},
		{"change", "ConfChange: ApplyConfChange", ""},
		{"peer", "", "  AddPeer or RemovePeer"},
		{"removed", "", "  own removal: stop"},
	}
	writeFile    = OutlineLine{"file", "", "snapshotter: write the file"}
	writeRecord  = OutlineLine{"record", "", "wal: write its record"}
	releaseWAL   = OutlineLine{"release", "", "wal: unlock older segments"}
	countEntries = OutlineLine{"count", "", "over snapCount new entries?"}
	takeSnapshot = []OutlineLine{
		{"get", "", "getSnapshot: the map as JSON"},
		{"save", "saveSnap", ""},
		{"compact", "raftStorage.Compact", ""},
		{"set", "", "set snapshotIndex"},
	}
)

// oldVersion is the outline of a function on a node that breaks a rule.
type oldVersion struct {
	rule  rule.Rule
	lines []OutlineLine
}

// old has the outlines up to etcd 3.4.
var old = map[string]oldVersion{
	Main: {rule.WaitForNil, mainLines("serveHttpKVAPI: listen")},
	ServeRaft: {rule.NoReportSnapshot, []OutlineLine{
		{"listen", "", "serve the other nodes"},
		{"process", "  Process: node.Step", ""},
		{"unreachable", "  ReportUnreachable {}", ""},
		{"snapshot", "  ReportSnapshot {}", ""},
		{"end", "", "httpstopc: close httpdonec"},
	}},
	StartRaft: {rule.WaitForNil, []OutlineLine{
		{"create", "", "create the snapshotter"},
		{"ready", "", "send on snapshotterReady"},
		{"replay", "replayWAL", ""},
		{"node", "", "StartNode or RestartNode"},
		{"transport", "", "start the transport, AddPeer"},
		{"go", "go serveRaft, serveChannels", ""},
	}},
	ReplayWAL: {rule.WaitForNil, slices.Concat(replay, []OutlineLine{
		{"last", "", "entries: set lastIndex"},
		{"nil", "", "none: send nil on commitC"},
	})},
	NewKVStore: {rule.WaitForNil, []OutlineLine{
		{"empty", "", "begin with an empty kvStore"},
		{"first", "", "readCommits until it returns"},
		{"go", "", "go readCommits a second time"},
	}},
	ReadCommits: {rule.WaitForNil, []OutlineLine{
		{"wait", "", "wait on commitC"},
		{"return", "", "  nil, no snapshot: return"},
		{"load", "", "  nil, a snapshot: load it,"},
		{"load", "", "    and wait again"},
		{"put", "", "  put: lock mu, set kvStore"},
		{"closed", "", "  closed: read errorC, end"},
	}},
	PublishEntries: {rule.WaitForNil, slices.Concat(publishChanges, []OutlineLine{
		{"puts", "", "send each put on commitC"},
		{"applied", "", "raise appliedIndex"},
		{"nil", "", "at lastIndex: nil on commitC"},
	})},
	SaveSnap:        {rule.SnapshotRecordBeforeFile, []OutlineLine{writeRecord, writeFile, releaseWAL}},
	TriggerSnapshot: {rule.SnapshotBeforeApply, slices.Concat([]OutlineLine{countEntries}, takeSnapshot)},
}

// stages has the lines of the Ready case. Their keys are the names of the stages.
var stages = [view.Advance + 1]OutlineLine{
	view.SaveSnapshot:    {Code: "  saveSnap", Says: "if the leader has sent a snapshot"},
	view.SaveWAL:         {Code: "  wal.Save", Says: "HardState and Entries to the disk"},
	view.ApplySnapshot:   {Code: "  publishSnapshot", Says: "after raftStorage has the snapshot"},
	view.AppendStorage:   {Code: "  raftStorage.Append", Says: "Entries to raft's log in memory"},
	view.Send:            {Code: "  transport.Send", Says: "Messages to the other nodes"},
	view.Publish:         {Code: "  publishEntries", Says: "CommittedEntries to the kvstore"},
	view.TriggerSnapshot: {Code: "  maybeTriggerSnapshot", Says: "after snapCount entries"},
	view.Advance:         {Code: "  node.Advance", Says: "allows the next Ready"},
}

// StageLine returns the line of the event loop that runs a stage of a Ready.
func StageLine(s view.Stage) OutlineLine {
	line := stages[s]
	line.Key = s.String()
	return line
}

// The keys of the cases in the select of the event loop.
const (
	TickCase  = "tick"
	ReadyCase = "ready"
	ErrorCase = "error"
	StopCase  = "stop"
)

// usualLoop has the lines of the event loop of a node that has the usual order of the stages.
var usualLoop = loopLines(view.Loop{})

func loopLines(loop view.Loop) []OutlineLine {
	lines := append(make([]OutlineLine, 0, len(stages)+3), OutlineLine{Key: TickCase, Code: "ticker.C: node.Tick"})
	if loop != view.EmptyLoop {
		lines = append(lines, OutlineLine{Key: ReadyCase, Code: "node.Ready:"})
	}
	for _, s := range loop.Stages() {
		lines = append(lines, StageLine(s))
	}
	return append(lines, OutlineLine{Key: ErrorCase, Code: "transport.ErrorC: writeError"}, OutlineLine{Key: StopCase, Code: "stopc: stop"})
}

// OutlineOf returns the outline of a function on a node with a Ready loop and broken rules. It has no lines if the function
// has no outline. The caller must not change them.
func OutlineOf(function string, loop view.Loop, broken rule.Set) Outline {
	o := Outline{Function: function, Lines: present[function]}
	if broken.Has(rule.WaitForNil) { // its commitC has no applyDoneC, on which a snapshot could wait
		broken = broken.With(rule.SnapshotBeforeApply)
	}
	version, hasOld := old[function]
	switch {
	case hasOld && broken.Has(version.rule):
		o.Until, o.Lines = "3.4", version.lines
	case function == EventLoop && !loop.Own:
		o.Lines = usualLoop
	case function == EventLoop:
		o.Lines = loopLines(loop)
		if broken.Has(rule.SaveHardStateBeforeSnapshot) {
			o.Until = "3.5"
		}
	}
	return o
}

// UsualOutline returns the outline of a function in raftexample 3.6.
func UsualOutline(function string) Outline { return OutlineOf(function, view.Loop{}, 0) }
