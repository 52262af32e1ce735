package raftexample

// Sections lists the identifiers of raftexample's source. docs/raftexample.md prints them in this order.
var Sections = []NameSection{
	{Title: "Channels", Names: []Identifier{
		{
			Name: "proposeC", Of: "raftNode", Writers: "kvstore.Propose", Readers: "serveChannels", Try: ":put x 1",
			Does: "carries a put, encoded with gob, from the kvstore to raft",
		},
		{
			Name: "confChangeC", Of: "raftNode", Writers: "ServeHTTP", Readers: "serveChannels", Try: ":add 4",
			Does: "carries a membership change from the REST API to raft. It does not go through the kvstore, although many drawings show this.",
		},
		{
			Name: "commitC", Of: "raftNode", Writers: "publishEntries, publishSnapshot", Readers: "readCommits", Try: ":put x 1",
			Does: "carries committed puts to the kvstore. nil means: load the newest snapshot. Up to 3.4, nil also meant: the replay is done.",
		},
		{
			Name: "applyDoneC", Of: "commit", Versions: "≥ 3.5", Writers: "readCommits", Readers: "maybeTriggerSnapshot", Try: ":put x 1",
			Does: "is closed when the kvstore has applied the puts of a `commit`. A snapshot waits only for that of its own Ready.",
		},
		{
			Name: "errorC", Of: "raftNode", Writers: "stop, writeError", Readers: "serveHTTPKVAPI, readCommits", Try: ":stop 1",
			Does: "carries an error of the transport. When it is closed, the program ends.",
		},
		{
			Name: "snapshotterReady", Of: "raftNode", Writers: "startRaft", Readers: "main", Try: ":crash 2, :restart 2",
			Does: "carries the snapshotter, once. Up to 3.4 this comes before the replay of the WAL, from 3.5 on after it.",
		},
		{
			Name: "stopc", Of: "raftNode", Writers: "serveChannels", Readers: "serveChannels, publishEntries, maybeTriggerSnapshot", Try: ":stop 1",
			Does: "ends the event loop. It is closed when `proposeC` or `confChangeC` is closed. `main` closes them only when it returns, so only raftexample's tests stop a node in this way.",
		},
		{
			Name: "httpstopc", Of: "raftNode", Writers: "stopHTTP", Readers: "serveRaft, stoppableListener.Accept", Try: ":stop 1",
			Does: "is closed to end the server for the other nodes",
		},
		{
			Name: "httpdonec", Of: "raftNode", Writers: "serveRaft", Readers: "stopHTTP", Try: ":stop 1",
			Does: "is closed when the server for the other nodes has ended",
		},
	}},
	{Title: "Types and fields", Names: []Identifier{
		{
			Name: "httpKVAPI", Writers: "serveHTTPKVAPI", Readers: "ServeHTTP", Try: ":crash 2, :restart 2",
			Does: "is the REST API. It has the fields `store` and `confChangeC`.",
		},
		{
			Name: "store", Of: "httpKVAPI", Writers: "serveHTTPKVAPI", Readers: "ServeHTTP", Try: ":put x 1",
			Does: "is the kvstore, for PUT and GET",
		},
		{
			Name: "kvstore", Writers: "newKVStore, readCommits", Readers: "ServeHTTP, getSnapshot", Try: ":put x 1",
			Does: "is the store of one node. It also has `proposeC` and `snapshotter`.",
		},
		{
			Name: "mu", Of: "kvstore", Writers: "readCommits, recoverFromSnapshot", Readers: "Lookup, getSnapshot",
			Does: "guards the map, because HTTP requests read it while `readCommits` writes it",
		},
		{
			Name: "kvStore", Of: "kvstore", Writers: "readCommits, recoverFromSnapshot", Readers: "Lookup, getSnapshot", Try: ":put x 1",
			Does: "is the map with all keys and values",
		},
		{
			Name: "kv", Writers: "kvstore.Propose", Readers: "readCommits", Try: ":put x 1",
			Does: "is one put, with the fields `Key` and `Val`. gob encodes it.",
		},
		{
			Name: "Key", Of: "kv", Writers: "kvstore.Propose", Readers: "readCommits", Try: ":put /x 1",
			Does: "is the key: the URI of the request, with its first slash",
		},
		{
			Name: "Val", Of: "kv", Writers: "kvstore.Propose", Readers: "readCommits", Try: ":put /x 1",
			Does: "is the value: the body of the request",
		},
		{
			Name: "raftNode", Writers: "newRaftNode, startRaft", Readers: "serveChannels", Try: ":put x 1",
			Does: "runs raft for one node: it has the library's `node`, the files, the transport and the event loop",
		},
		{
			Name: "id", Of: "raftNode", Writers: "newRaftNode", Readers: "startRaft, serveRaft, publishEntries",
			Does: "is the number of the node. It is also the position of its URL in `peers`, from 1.",
		},
		{
			Name: "peers", Of: "raftNode", Writers: "newRaftNode", Readers: "startRaft, serveRaft",
			Does: "has the URLs of all nodes",
		},
		{
			Name: "join", Of: "raftNode", Writers: "newRaftNode", Readers: "startRaft", Try: ":add 4",
			Does: "says whether the node joins a running cluster. Then it starts with an empty log.",
		},
		{
			Name: "waldir", Of: "raftNode", Writers: "newRaftNode", Readers: "startRaft, loadSnapshot, openWAL", Try: ":show disk 1",
			Does: "is the directory of the WAL: `raftexample-1` for node 1",
		},
		{
			Name: "snapdir", Of: "raftNode", Writers: "newRaftNode", Readers: "startRaft", Try: ":show disk 1",
			Does: "is the directory of the snapshot files: `raftexample-1-snap`",
		},
		{
			Name: "getSnapshot", Of: "raftNode", Writers: "newRaftNode", Readers: "maybeTriggerSnapshot", Try: ":snapshot 1",
			Does: "is the function `kvstore.getSnapshot`",
		},
		{
			Name: "lastIndex", Of: "raftNode", Versions: "≤ 3.4", Writers: "replayWAL", Readers: "publishEntries", Try: ":walk nil",
			Does: "is the last index in the WAL at the start. When this entry is published, a nil follows on `commitC`.",
		},
		{
			Name: "confState", Of: "raftNode", Writers: "serveChannels, publishEntries, publishSnapshot", Readers: "maybeTriggerSnapshot, processMessages", Try: ":walk confstate",
			Does: "has the members, as of `appliedIndex`. Each snapshot has them.",
		},
		{
			Name: "snapshotIndex", Of: "raftNode", Writers: "serveChannels, publishSnapshot, maybeTriggerSnapshot", Readers: "maybeTriggerSnapshot", Try: ":snapshot 1",
			Does: "is the index of the last snapshot",
		},
		{
			Name: "appliedIndex", Of: "raftNode", Writers: "serveChannels, publishEntries, publishSnapshot", Readers: "entriesToApply, publishSnapshot, maybeTriggerSnapshot", Try: ":put x 1",
			Does: "is the index of the last entry that was published",
		},
		{
			Name: "node", Of: "raftNode", Writers: "serveChannels, Process, publishEntries", Readers: "serveChannels", Try: ":walk ready",
			Does: "is the `raft.Node` of etcd's library. It returns the next Ready only after `Advance`. raftviz uses `raft.RawNode`.",
		},
		{
			Name: "raftStorage", Of: "raftNode", Writers: "replayWAL, serveChannels, maybeTriggerSnapshot", Readers: "node, serveChannels", Try: ":put x 1",
			Does: "is raft's log in memory. Each start fills it from the snapshot and the WAL.",
		},
		{
			Name: "wal", Of: "raftNode", Writers: "serveChannels, saveSnap", Readers: "replayWAL", Try: ":show disk 1",
			Does: "is the write-ahead log on disk",
		},
		{
			Name: "snapshotter", Of: "raftNode", Writers: "saveSnap", Readers: "raftNode.loadSnapshot, kvstore.loadSnapshot", Try: ":snapshot 1",
			Does: "reads and writes snapshot files",
		},
		{
			Name: "snapCount", Of: "raftNode", Writers: "newRaftNode", Readers: "maybeTriggerSnapshot", Try: ":walk snapshot",
			Does: "is the number of applied entries after which a snapshot follows",
		},
		{
			Name: "transport", Of: "raftNode", Writers: "startRaft, serveChannels, publishEntries", Readers: "serveRaft, serveChannels", Try: ":put x 1",
			Does: "sends and receives raft's messages",
		},
		{
			Name: "logger", Of: "raftNode", Versions: "≥ 3.5", Writers: "newRaftNode", Readers: "startRaft, loadSnapshot",
			Does: "writes the log of the WAL and of the transport",
		},
		{
			Name: "commit", Versions: "≥ 3.5", Writers: "publishEntries", Readers: "readCommits", Try: ":put x 1",
			Does: "is what `commitC` carries: all puts of one Ready, with `applyDoneC`. Up to 3.4 it carries one put, as a `*string`.",
		},
		{
			Name: "data", Of: "commit", Versions: "≥ 3.5", Writers: "publishEntries", Readers: "readCommits", Try: ":put x 1",
			Does: "has the puts in a `commit`, still encoded",
		},
		{
			Name: "defaultSnapshotCount", Versions: "≥ 3.4", Try: ":walk snapshot",
			Does: "is 10,000, the value of `snapCount`. In 3.2 and 3.3 its name is `defaultSnapCount`.",
		},
		{
			Name: "snapshotCatchUpEntriesN", Try: ":walk snapshot",
			Does: "is 10,000: so many entries before a snapshot stay in memory, for slow followers",
		},
	}},
	{Title: "main.go, httpapi.go", Names: []Identifier{
		{
			Name: "main", Try: ":crash 2, :restart 2",
			Does: "creates `proposeC` and `confChangeC`, starts the raftNode, then the kvstore, then the REST API",
		},
		{
			Name: "httpKVAPI.ServeHTTP", Try: ":put x 1",
			Does: "answers a client. PUT calls `kvstore.Propose`, and GET calls `kvstore.Lookup`. POST and DELETE send a ConfChange to `confChangeC`. The answer 204 comes before the commit.",
		},
		{
			Name: "serveHTTPKVAPI", Versions: "≥ 3.6", Try: ":crash 2, :restart 2",
			Does: "listens for clients, and ends the program when `errorC` is closed. Up to 3.5 its name is `serveHttpKVAPI`.",
		},
	}},
	{Title: "kvstore.go", Names: []Identifier{
		{
			Name: "newKVStore", Try: ":crash 2, :restart 2",
			Does: "loads the snapshot, and starts `readCommits` in a goroutine. Up to 3.4 it first called `readCommits` itself, to wait for the end of the replay.",
		},
		{
			Name: "kvstore.Lookup", Try: ":get x",
			Does: "reads a key from the map of this node. The value can be stale.",
		},
		{
			Name: "kvstore.Propose", Try: ":put x 1",
			Does: "encodes a put, and sends it to `proposeC`",
		},
		{
			Name: "kvstore.readCommits", Try: ":put x 1",
			Does: "receives from `commitC`, and writes the puts into the map. For a nil it loads the newest snapshot.",
		},
		{
			Name: "kvstore.getSnapshot", Try: ":snapshot 1",
			Does: "returns the map as JSON",
		},
		{
			Name: "kvstore.loadSnapshot", Versions: "≥ 3.5", Try: ":violate load-newest-snapshot",
			Does: "reads the newest snapshot file. This can be a newer one than raft starts from.",
		},
		{
			Name: "kvstore.recoverFromSnapshot", Try: ":walk snapshot",
			Does: "replaces the map by that of a snapshot",
		},
	}},
	{Title: "raft.go", Names: []Identifier{
		{
			Name: "newRaftNode", Try: ":crash 2, :restart 2 slowly",
			Does: "creates the `raftNode`, and calls `startRaft` in a goroutine. It returns `commitC`, `errorC` and `snapshotterReady` before the node has started.",
		},
		{
			Name: "raftNode.startRaft", Try: ":crash 2, :restart 2 slowly",
			Does: "creates the snapshotter and replays the WAL. It calls `raft.RestartNode`, or `raft.StartNode` for a new cluster. Then it starts the transport, `serveRaft` and `serveChannels`.",
		},
		{
			Name: "raftNode.replayWAL", Try: ":crash 2, :restart 2 slowly",
			Does: "reads the snapshot and the WAL after it, and fills `raftStorage` with them. Up to 3.4 it also sets `lastIndex`, or sends a nil at once if the WAL has no entries.",
		},
		{
			Name: "raftNode.loadSnapshot", Try: ":crash 2, :restart 2 slowly",
			Does: "loads the newest snapshot that has a record in the WAL. Up to 3.4 it loads the newest file.",
		},
		{
			Name: "raftNode.openWAL", Try: ":crash 2, :restart 2 slowly",
			Does: "opens the WAL at the position of the snapshot. At the first start it creates the WAL.",
		},
		{
			Name: "raftNode.serveRaft", Try: "raftviz live",
			Does: "runs the HTTP server for the other nodes",
		},
		{
			Name: "raftNode.serveChannels", Try: ":stop 1",
			Does: "runs two loops, each in a goroutine: `proposals` and `event loop`",
		},
		{
			Name: "proposals", Try: ":put x 1",
			Does: "is the first loop of `serveChannels`. It receives from `proposeC` and `confChangeC`, and proposes to raft. When one of them is closed, it closes `stopc`.",
		},
		{
			Name: "event loop", Try: ":put x 1",
			Does: "is the second loop of `serveChannels`: a `select` over the ticker, `node.Ready`, `transport.ErrorC` and `stopc`. It saves, sends and publishes each Ready.",
		},
		{
			Name: "raftNode.saveSnap", Try: ":snapshot 1",
			Does: "writes a snapshot file, and then the WAL record without which `replayWAL` ignores it. It unlocks older WAL files, and deletes nothing.",
		},
		{
			Name: "raftNode.publishSnapshot", Try: ":walk snapshot",
			Does: "sends nil to `commitC`, and sets `confState`, `snapshotIndex` and `appliedIndex`",
		},
		{
			Name: "raftNode.processMessages", Versions: "≥ 3.6", Try: ":walk confstate",
			Does: "puts the current `confState` into each MsgSnap",
		},
		{
			Name: "raftNode.entriesToApply", Try: ":put x 1",
			Does: "leaves out the entries up to `appliedIndex`",
		},
		{
			Name: "raftNode.publishEntries", Try: ":put x 1",
			Does: "sends committed puts to `commitC`, and applies membership changes. It returns false if this node was removed.",
		},
		{
			Name: "raftNode.maybeTriggerSnapshot", Try: ":snapshot 1",
			Does: "takes a snapshot after `snapCount` entries, and removes old entries from `raftStorage`",
		},
		{
			Name: "raftNode.stop", Try: ":stop 1",
			Does: "calls `stopHTTP`, closes `commitC` and `errorC`, and stops raft",
		},
		{
			Name: "raftNode.stopHTTP", Try: ":stop 1",
			Does: "stops the transport, closes `httpstopc`, and waits for `httpdonec`",
		},
		{
			Name: "raftNode.writeError",
			Does: "does the same as `stop`, and also sends the error to `errorC`. It never runs: see `IsIDRemoved`.",
		},
		{
			Name: "raftNode.Process", Try: ":put x 1",
			Does: "gives a received message to raft, with `node.Step`",
		},
		{
			Name: "raftNode.IsIDRemoved",
			Does: "always returns false. So no node tells another one that it was removed, and `transport.ErrorC` never has an error.",
		},
		{
			Name: "raftNode.ReportUnreachable", Try: ":unreachable 1->2",
			Does: "tells raft that a node cannot be reached. A leader then probes it. Its next acknowledgement ends that, so there is no opposite call. Up to 3.4 it is empty.",
		},
		{
			Name: "raftNode.ReportSnapshot", Try: ":walk snapshot",
			Does: "tells raft whether a MsgSnap has arrived. That ends the state snapshot, and the leader probes again. Up to 3.4 it is empty.",
		},
	}},
	{Title: "listener.go", Names: []Identifier{
		{
			Name: "stoppableListener", Try: "raftviz live",
			Does: "is a TCP listener with the field `stopc`, which is the raftNode's `httpstopc`",
		},
		{
			Name: "newStoppableListener", Try: "raftviz live",
			Does: "begins to listen at the node's peer URL",
		},
		{
			Name: "stoppableListener.Accept", Try: "raftviz live",
			Does: "returns the next connection, or an error when `stopc` is closed",
		},
	}},
	{Title: "Calls into etcd's packages", Names: []Identifier{
		{
			Name: "node.Propose", Try: ":put x 1",
			Does: "gives a put to raft. It blocks while the node knows no leader.",
		},
		{
			Name: "node.ProposeConfChange", Try: ":add 4",
			Does: "gives a membership change to raft",
		},
		{
			Name: "node.Tick", Try: ":tick 1",
			Does: "advances raft's clock",
		},
		{
			Name: "node.Ready", Writers: "node", Readers: "serveChannels", Try: ":put x 1",
			Does: "returns what raft asks the program to do",
		},
		{
			Name: "node.Advance", Try: ":put x 1",
			Does: "tells raft that the Ready is done",
		},
		{
			Name: "node.ApplyConfChange", Try: ":add 4",
			Does: "tells raft the new members, and returns the `ConfState`",
		},
		{
			Name: "node.Campaign", Try: ":campaign 2",
			Does: "starts an election at once. raftexample does not do this.",
		},
		{
			Name: "node.ForgetLeader", Try: ":stop 2, :restart 2 raft=3.7, :forget-leader 2",
			Does: "makes a follower forget its leader. It needs raft 3.7, and raftexample does not do this.",
		},
		{
			Name: "node.TransferLeadership", Try: ":transfer 2",
			Does: "asks the leader to hand over to another node. raftexample does not do this.",
		},
		{
			Name: "node.ReadIndex", Try: ":read x",
			Does: "asks raft for a linearizable read. raftexample does not do this.",
		},
		{
			Name: "wal.Save", Try: ":put x 1",
			Does: "writes HardState and Entries to the disk. If only the commit index is new, it leaves the HardState in its buffer.",
		},
		{
			Name: "wal.Sync", Try: ":walk snapshot",
			Does: "writes the WAL's buffer to the disk. The lab calls it after a received snapshot, and raftexample does not.",
		},
		{
			Name: "wal.ReadAll", Try: ":crash 2, :restart 2 slowly",
			Does: "returns the HardState and the entries after the snapshot",
		},
		{
			Name: "raftStorage.Append", Try: ":put x 1",
			Does: "adds entries to raft's log in memory",
		},
		{
			Name: "raftStorage.SetHardState", Try: ":put x 1",
			Does: "sets the HardState that raft reads when it starts. The lab calls it for each new HardState, and raftexample only in `replayWAL`.",
		},
		{
			Name: "raftStorage.ApplySnapshot", Try: ":walk snapshot",
			Does: "replaces this log by a snapshot",
		},
		{
			Name: "raftStorage.Compact", Try: ":compact 1 3",
			Does: "removes old entries from it",
		},
		{
			Name: "transport.Send", Try: ":put x 1",
			Does: "sends messages to the other nodes",
		},
		{
			Name: "transport.AddPeer, RemovePeer", Try: ":add 4",
			Does: "connects to a new member, or forgets a removed one",
		},
		{
			Name: "transport.Handler", Try: "raftviz live",
			Does: "receives messages over TCP",
		},
		{
			Name: "log.Fatal", Try: ":fail-disk 1 at save-wal, :put x 1",
			Does: "ends the process after an error",
		},
		{
			Name: "kill -9", Try: ":crash 1",
			Does: "ends the process from outside",
		},
		{
			Name: PowerLoss, Try: ":crash 1 power",
			Does: "ends the process, and loses the data that is not fsynced",
		},
	}},
	configFields,
	entryTypes,
}
