package inside

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// call is a function of raftexample that runs in a step.
type call struct {
	// function is the name as in raftexample's source, with its type.
	function string
	// places are the boxes and ways of the picture through which the data goes.
	places string
	// does says what the function does there.
	does say.Word
}

// Calls that several events have, or that do not run in each of their events.
var (
	serveHTTP       = call{"httpKVAPI.ServeHTTP", "rA", "reads the client's HTTP request"}
	serveChannels   = call{"raftNode.serveChannels", "R", "waits in a select for the clock, the next Ready, an error or the end"}
	listen          = call{"serveHTTPKVAPI", "A", "begins to listen for clients"}
	triggerSnapshot = call{"raftNode.maybeTriggerSnapshot", "R", "takes a snapshot after snapCount entries"}
	publishPuts     = call{"raftNode.publishEntries", "Rm", "sends the committed puts on commitC"}
	saveSnap        = call{"raftNode.saveSnap", "RnSwW", "writes the snapshot file, and then its record in the WAL"}
	// saveRecordFirst replaces saveSnap on a node with the fault snapshot-record-before-file.
	saveRecordFirst = call{"raftNode.saveSnap", "RnSwW", "writes the record in the WAL before the snapshot file"}
)

// calls has the functions of raftexample that belong to each kind of event.
var calls = map[view.EventKind][]call{
	view.Started: {
		{"raftNode.startRaft", "RS", "creates the snapshotter and starts everything else"},
		{"raftNode.replayWAL", "SWaM", "reads the snapshot and the WAL, and fills MemoryStorage"},
		{"newKVStore", "yK", "gets the snapshotter from snapshotterReady, and loads the snapshot"},
		listen,
	},
	view.ConfigProposed:  {serveHTTP, {"raftNode.serveChannels", "cR", "receives the change from confChangeC and proposes it to raft"}},
	view.Campaigned:      {{"node.Campaign", "R", "starts an election at once; raftexample does not do this"}},
	view.TransferStarted: {{"node.TransferLeadership", "R", "asks the leader to hand over; raftexample does not do this"}},
	view.Got:             {serveHTTP, {"kvstore.Lookup", "lK", "reads the map of this node, which can be stale"}},
	view.Ticked:          {serveChannels, {"node.Tick", "R", "advances raft's clock, every 100 ms"}},
	view.Took:            {serveChannels, {"node.Ready", "R", "returns what raft asks the program to do next"}},
	view.SavedSnapshot:   {saveSnap},
	view.SavedWAL:        {{"wal.Save", "RwW", "gives HardState and Entries to the WAL"}},
	view.AppliedSnapshot: {
		{"raftStorage.ApplySnapshot", "RaM", "replaces raft's log in memory by the snapshot"},
		{"raftNode.publishSnapshot", "RmK", "sends nil on commitC, so that the store loads the snapshot"},
	},
	view.AppendedStorage: {{"raftStorage.Append", "RaM", "gives raft its saved log back, in memory"}},
	view.Sent:            {{"transport.Send", "RsTo", "sends the messages to the other nodes"}},
	view.Published:       {publishPuts},
	view.Applied:         {{"kvstore.readCommits", "mK", "decodes the entry and writes the key into the map"}},
	view.ConfigChanged:   {{"node.ApplyConfChange", "R", "tells raft the new configuration"}, {"transport.AddPeer, RemovePeer", "RsT", "connects to a new member, or forgets a removed one"}},
	view.TriggeredSnapshot: {
		triggerSnapshot,
		{"kvstore.getSnapshot", "K", "returns the map as JSON"},
		saveSnap,
	},
	view.Compacted:        {{"raftStorage.Compact", "RaM", "removes old entries from MemoryStorage"}},
	view.Advanced:         {{"node.Advance", "R", "tells raft that the Ready is done"}},
	view.Arrived:          {{"transport.Handler", "iT", "reads a message of another node from the network"}},
	view.Delivered:        {{"raftNode.Process", "iTjR", "gives the message to raft: node.Step"}},
	view.Crashed:          {{"kill -9", "R", "ends the process at once; only the files are left"}},
	view.Unreachable:      {{"raftNode.ReportUnreachable", "TjR", "tells raft that a node cannot be reached"}},
	view.SnapshotReported: {{"raftNode.ReportSnapshot", "TjR", "tells raft whether the snapshot has arrived"}},
}

// put and read are the calls for the requests that the event Proposed has.
var (
	put = []call{
		serveHTTP,
		{"kvstore.Propose", "pK", "encodes key and value with gob"},
		{"raftNode.serveChannels", "qR", "reads the text from proposeC and proposes it to raft"},
	}
	read = []call{{"node.ReadIndex", "rAR", "asks the leader for a read index; raftexample does not do this"}}
	// sendSnapshot is the call before transport.Send if one of the messages has a snapshot.
	sendSnapshot = call{"raftNode.processMessages", "R", "puts the current ConfState into the MsgSnap"}
	// removed is what happens when a node reads its own removal, and closed when proposeC is closed. Both lead to stop.
	removed = []call{{"raftNode.publishEntries", "R", "finds the removal of this node, and ends the loop"}}
	closed  = []call{{"raftNode.serveChannels", "qtR", "finds that proposeC is closed, and closes stopc, which ends the loop"}}
	stop    = []call{
		{"raftNode.stop", "Rhdme", "closes httpstopc, waits for httpdonec, and closes commitC and errorC"},
	}
	// fail is what happens after a failed write.
	fail = []call{{"log.Fatal", "R", "ends the process at once; nothing is closed"}}
)

// starts has the calls for each stage of a start that runs in stages.
var starts = map[view.Stage][]call{
	view.LoadSnapshot: {
		{"raftNode.startRaft", "RS", "creates the snapshotter and starts everything else"},
		{"raftNode.loadSnapshot", "RS", "loads the newest snapshot that has a record in the WAL"},
	},
	view.OpenWAL:     {{"raftNode.openWAL", "RwW", "opens the WAL at the position of the snapshot"}},
	view.ReadWAL:     {{"wal.ReadAll", "RwW", "reads the HardState and the entries"}},
	view.FillStorage: {{"raftNode.replayWAL", "RaM", "fills MemoryStorage with snapshot, HardState and entries"}},
	view.StartNode:   {{"raft.RestartNode", "RM", "starts raft with the content of MemoryStorage"}},
	view.LoadStore: {
		{"newKVStore", "ySK", "gets the snapshotter from snapshotterReady, and loads the snapshot"},
		listen,
	},
}

// callsOf returns the functions of raftexample that run on node id in a step, without repetitions. It returns nil if the
// node does nothing in this step.
func callsOf(s *view.Step, id view.NodeID) (list []call) {
	seen := map[string]bool{}
	for i := range s.Events {
		e := &s.Events[i]
		if e.Node != id || e.Kind == view.Started && s.Stage == view.LoadStore { // the last stage of a start has its own calls
			continue
		}
		for _, c := range callsFor(e) {
			c, runs := asItRuns(c, s, s.View.Node(id))
			if runs && !seen[c.function+c.places] {
				seen[c.function+c.places] = true
				list = append(list, c)
			}
		}
	}
	return list
}

// asItRuns returns a call as node n makes it in a step. runs is false if the node leaves it out.
func asItRuns(c call, s *view.Step, n *view.Node) (_ call, runs bool) {
	switch c {
	case saveSnap:
		if n.Broken.Has(rule.SnapshotRecordBeforeFile) || s.Stage == view.ApplySnapshot {
			return saveRecordFirst, true
		}
	case triggerSnapshot:
		if s.Stage != view.TriggerSnapshot {
			c.does = say.Word("takes a snapshot early, because a user has asked for it")
		}
	case publishPuts:
		if !slices.ContainsFunc(s.Events, func(e view.Event) bool { return e.Kind == view.Applied || e.Kind == view.Undecodable }) {
			c.places, c.does = "R", say.Word("reads the committed entries; none of them is a put for commitC")
		}
	case sendSnapshot:
		return c, !n.Broken.Has(rule.SkipSnapshotConfState)
	case listen:
		return c, !n.WaitsForNil
	}
	return c, true
}

func callsFor(e *view.Event) []call {
	switch e.Kind {
	case view.Ticked:
		if e.Subject == view.StallTimer { // only the time passes
			return nil
		}
	case view.Proposed:
		if r, ok := e.Subject.(*view.Request); ok && r.Kind == view.ReadRequest {
			return read
		}
		return put
	case view.Sent:
		if rd, ok := e.Subject.(*view.Ready); ok && slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return m.Type == raftpb.MsgSnap }) {
			return append([]call{sendSnapshot}, calls[view.Sent]...)
		}
	case view.Recovered:
		if s, ok := e.Subject.(view.Stage); ok {
			return starts[s]
		}
	case view.Stopped:
		switch e.Count {
		case 1:
			return slices.Concat(removed, stop)
		case 2:
			return slices.Concat(closed, stop)
		}
		return fail
	}
	return calls[e.Kind]
}
