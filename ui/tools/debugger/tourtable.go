package debugger

import (
	"slices"

	"raftviz/ui/screen"
	"raftviz/ui/screen/keyaction"
)

// withLeader returns the commands that start a cluster in which n1 leads, and further ones.
func withLeader(cluster string, further ...string) []string {
	return slices.Concat([]string{cluster, "settle", "campaign 1", "settle"}, further)
}

// withSnapshots starts a cluster that takes a snapshot at index 4, after its election, and the next one at index 8.
const withSnapshots = "cluster snapshot=3 catchup=1"

// lineTours are the tours in the order of their menu.
var lineTours = []lineTour{{
	title: "The start", scene: []string{"cluster"}, action: []string{"settle", "campaign 1", "settle"},
	stops: []tourStop{
		{1, "main", "newRaftNode(", "main has made proposeC and confChangeC, gives them to the raftNode, and gets commitC back."},
		{1, "newRaftNode", "startRaft(", "The node starts in a goroutine, so newRaftNode returns before raft exists."},
		{1, "raftNode.openWAL", "wal.Create(", "n1 has no WAL yet, so it creates an empty one."},
		{1, "raftNode.startRaft", "StartNode(", "Without a WAL and without --join, StartNode gives the log one entry for each member."},
		{1, "newKVStore", "readCommits(", "The kvstore begins with an empty map, and this goroutine will fill it from commitC."},
		{1, "raftNode.serveChannels", "wal.Save(", "The loop has its first Ready, and saves the three entries that add the members."},
		{1, "raftNode.publishEntries", "ApplyConfChange(", "These entries count as committed without an election, so n1 applies them at once."},
		{1, "raftNode.serveChannels", "Advance(", "Advance tells raft that this Ready is done, so raft can return the next one."},
	},
	next: adviseOwnPut,
}, {
	title: "A put", scene: withLeader("cluster"), action: []string{"put x 1", "settle"},
	stops: []tourStop{
		{1, "httpKVAPI.ServeHTTP", "Propose(", "The leader n1 has got PUT /x, and its handler passes it to the kvstore."},
		{1, "kvstore.Propose", "proposeC <-", "The kvstore sends the encoded pair to proposeC, and does not write its map."},
		{1, "raftNode.serveChannels.func", "node.Propose(", "Another goroutine has received the put, and gives it to raft."},
		{1, "httpKVAPI.ServeHTTP", "WriteHeader(", "The client gets its 204 before the entry is saved or committed, and hears nothing more."},
		{1, "raftNode.serveChannels", "wal.Save(", "A Ready has the put in Entries, and the leader saves it in its WAL."},
		{1, "raftNode.serveChannels", "transport.Send(", "The leader sends the entry to both followers, each in a MsgApp."},
		{2, "raftNode.serveChannels", "wal.Save(", "The follower n2 runs the same loop, and saves the entry before it answers."},
		{1, "raftNode.publishEntries", "commitC <-", "A majority has the entry, so a later Ready has it in CommittedEntries, and it goes to commitC."},
		{1, "kvstore.readCommits", "kvStore[", "Only this line puts the pair into the map, where a GET on n1 can find it."},
	},
	next: adviseOwnPut,
}, {
	title: "A membership change", scene: withLeader("cluster"), action: []string{"add 4", "until caughtUp", "settle"},
	stops: []tourStop{
		{1, "httpKVAPI.ServeHTTP", "confChangeC <-", "POST /4 becomes a ConfChange with n4's URL, and does not go through the kvstore."},
		{1, "raftNode.serveChannels.func", "ProposeConfChange(", "The change is proposed like a put, and the members stay the same for now."},
		{4, "raftNode.startRaft", "RestartNode(", "n4 starts with --join, so it calls RestartNode with an empty log, and knows no members."},
		{1, "raftNode.publishEntries", "ApplyConfChange(", "The old members have committed the entry, and only this call makes n4 a voter for n1."},
		{1, "raftNode.publishEntries", "AddPeer(", "raft knows only IDs, so the program gives n4's URL to the transport."},
		{4, "raftNode.Process", "Step(", "The first message reaches n4, and its transport hands it to raft."},
		{4, "raftNode.publishEntries", "ApplyConfChange(", "n4 has got the leader's log, and learns the members by applying it from the first entry on."},
	},
	next: func(m *screen.Model) string {
		return m.F("Press %s to add or remove a member yourself.", m.Keys.Of(keyaction.Members))
	},
}, {
	title: "A snapshot", scene: withLeader(withSnapshots, "put a 1", "put b 2", "put c 3", "settle"), action: []string{"put d 4", "settle"},
	stops: []tourStop{
		{1, "kvstore.readCommits", "kvStore[", "The kvstore applies d=4, the fourth put since the last snapshot."},
		{1, "raftNode.maybeTriggerSnapshot", "snapCount", "Four entries are more than snapCount, which snapshot=3 has lowered from 10,000."},
		{1, "kvstore.getSnapshot", "Marshal(", "The data of the snapshot is the whole map, as JSON."},
		{1, "raftNode.maybeTriggerSnapshot", "CreateSnapshot(", "The storage adds the index, the term and the members, and keeps the snapshot for slow followers."},
		{1, "raftNode.saveSnap", "SaveSnap(", "The file comes first, so that the WAL never names a snapshot that does not exist."},
		{1, "raftNode.saveSnap", "SaveSnapshot(", "The WAL gets a record of the snapshot, from which a restart will read on."},
		{1, "raftNode.maybeTriggerSnapshot", "Compact(", "The log in memory keeps one entry, as catchup=1 says, and no file is deleted."},
	},
	next: func(m *screen.Model) string {
		return m.F("Four puts of your own cause the next snapshot: press %s for each, then %s and %s.",
			m.Keys.Of(keyaction.Put), m.Keys.Of(keyaction.Settle), m.Keys.Of(keyaction.NextLine))
	},
}, {
	title:  "A restart",
	scene:  withLeader(withSnapshots, "put a 1", "put b 2", "put c 3", "put d 4", "settle", "put e 5", "settle", "crash 2"),
	action: []string{"restart 2", "until caughtUp", "settle"},
	stops: []tourStop{
		{2, "raftNode.loadSnapshot", "LoadNewestAvailable(", "n2 was killed after five puts, and now loads the newest snapshot that its WAL names."},
		{2, "raftNode.replayWAL", "ReadAll(", "The WAL returns the HardState, and the entries after that snapshot."},
		{2, "raftNode.replayWAL", "Append(", "A new MemoryStorage has got the snapshot and the HardState, and now gets the entry with e=5."},
		{2, "raftNode.startRaft", "RestartNode(", "n2 has a WAL, so RestartNode takes the log and the members from the storage."},
		{2, "newKVStore", "recoverFromSnapshot(", "The kvstore reads the snapshot file itself, and gets the first four puts back."},
		{2, "raftNode.publishEntries", "commitC <-", "raft returns the committed entries after the snapshot again, so e=5 goes to commitC a second time."},
		{2, "kvstore.readCommits", "kvStore[", "After this line, the map is as it was before the crash."},
	},
	next: func(m *screen.Model) string {
		return m.F("Press %s to crash a node yourself, then %s and %s.", m.Keys.Of(keyaction.Crash), m.Keys.Of(keyaction.Restart), m.Keys.Of(keyaction.NextLine))
	},
}, {
	title: "A crash between two lines",
	scene: withLeader(withSnapshots, "put a 1", "settle", "put c 2", "settle", "crash 3", "put a 3", "settle", "put b 4", "settle",
		"restart 3", "settle"),
	action:    []string{"crash 3 at raft.go:131", "until !node(3).up", "restart 3", "settle"},
	filesStop: 3,
	stops: []tourStop{
		{3, "raftNode.saveSnap", "SaveSnap(", "n3 has missed a=3 and b=4, so the leader has sent its snapshot of index 8. This line writes the file."},
		{3, "raftNode.saveSnap", "SaveSnapshot(", "n3 dies before this line. The file of index 8 exists, but the WAL has no record of it."},
		{3, "raftNode.saveSnap", "SaveSnapshot(", "These are n3's files. LoadNewestAvailable returns the snapshot of index 4, but Load that of index 8."},
		{3, "raftNode.loadSnapshot", "LoadNewestAvailable(", "n3 restarts. walSnaps has the WAL's records, and only a file with such a record counts."},
		{3, "raftNode.openWAL", "wal.Open(", "This is why the record exists: the WAL is read from it on. For index 8, it has no place to begin."},
		{3, "raftNode.replayWAL", "ApplySnapshot(", "So raft takes the older snapshot of index 4, which fits the log and the HardState."},
		{3, "kvstore.loadSnapshot", "Load(", "The kvstore does not ask the WAL, and takes the newest file."},
		{3, "newKVStore", "recoverFromSnapshot(", "That is the file of index 8, with a=3 and b=4. The store is now ahead of raft."},
		{3, "kvstore.readCommits", "kvStore[", "raft replays the old a=1. Until n3 catches up, it serves a=1 with b=4, which never existed."},
	},
	next: func(m *screen.Model) string {
		return m.F("In any walk or tour, %s crashes the node before the shown line.", m.Keys.Of(keyaction.Crash))
	},
}}

func adviseOwnPut(m *screen.Model) string {
	if screen.ServesCurl(&m.State) {
		return m.F("Put a key with %s, or with curl in another terminal; :save FILE keeps both.", m.Keys.Of(keyaction.Put))
	}
	return m.F("Press %s to put a key yourself, and %s for its lines.", m.Keys.Of(keyaction.Put), m.Keys.Of(keyaction.NextLine))
}
