package differences

import "raftviz/cluster/say"

// table has all known differences. If a step has several, the screen shows the first one.
var table = []row{
	{
		name: "no leader", of: SmallNode | Raftexample, matters: refusesProposal,
		code: say.Word("This code would wait for a leader."),
		lab:  say.Word("A node without a leader refuses a proposal, also a forwarded one."),
	},
	{
		name: "dropped read", of: SmallNode, matters: endsRead,
		code: say.Word("This code would let the read time out."),
		lab:  say.Word("It ends a read as soon as raft has dropped it."),
	},
	{
		name: "second change", of: SmallNode, matters: proposesSecondChange,
		code: say.Word("This code would answer 409: a change is pending."),
		lab:  say.Word("It gives the change to raft, which can replace it by a no-op entry."),
	},
	{
		name: "removed ID", of: SmallNode, matters: addsRemovedID,
		code: say.Word("This code would answer 400: the ID was removed."),
		lab:  say.Word("It can add a removed member again."),
	},
	{
		name: "own removal", of: SmallNode, matters: stopsAfterRemoval,
		code: say.Word("This code would run until a member rejects it."),
		lab:  say.Word("A node stops when it has applied its removal."),
	},
	{
		name: "replayed removal", of: Raftexample, matters: survivesRemoval,
		code: say.Word("raftexample would end here, at its own removal."),
		lab:  say.Word("A node goes on if the same Ready adds it again."),
	},
	{
		name: "message from a removed member", of: SmallNode, matters: hearsRemoved,
		code: say.Word("This code would reject the removed member."),
		lab:  say.Word("It delivers the message, so a removed member can disturb elections."),
	},
	{
		name: "message to a removed member", of: SmallNode | Raftexample, matters: sendsToRemoved,
		code: say.Word("This code would not reach a removed member."),
		lab:  say.Word("It delivers the message. The program has removed that peer from its transport."),
	},
	{
		name: "commit of a change", of: SmallNode, matters: skipsFsyncOfChange,
		code: say.Word("This code would fsync the commit index in send."),
		lab:  say.Word("It does not fsync in send while a membership change is pending, so a crash can lose that commit."),
	},
	{
		name: "kept store", of: SmallNode | Raftexample, matters: keepsStore,
		code: say.Word("This code would rebuild its store from the log."),
		lab:  say.Word("With applied=, a node keeps its store in a restart, and skips the entries that the store has."),
	},
	{
		name: "snapshot in a MsgSnap", of: Raftexample, alsoBeside: SmallNode, matters: sendsNewSnapshot,
		code: say.Word("The MsgSnap has a new snapshot. raftexample would send the saved one."),
		lab:  say.Word("It sends a snapshot of the applied state, like etcd and the small node. So the members and the data belong to the same index."),
	},
	{
		name: "fsync after a received snapshot", of: Raftexample, matters: syncsForSnapshot,
		code: say.Word("raftexample would only buffer this commit index."),
		lab:  say.Word("It calls wal.Sync, as etcd does. A restart uses a snapshot only up to the saved commit index, and the node acknowledges the snapshot."),
	},
	{
		name: "compaction", of: Raftexample, matters: compactsLess,
		code: say.Word("raftexample would compact more entries."),
		lab:  say.Word("It keeps the committed entries of the current Ready, because raft can read them until Advance."),
	},
	{
		name: "loop without Advance", of: SmallNode | Raftexample, matters: repeatsReady,
		code: say.Word("This code would get no further Ready."),
		lab:  say.Word("With skip-advance, the loop runs on RawNode, which does not wait for Advance."),
	},
	{
		name: "loop without Append", of: SmallNode | Raftexample, matters: stopsInAdvance,
		code: say.Word("This code would not check the storage in Advance."),
		lab:  say.Word("While a broken rule changes the loop, a node stops as soon as a stage lacks the result of another one."),
	},
	{
		name: "snapshot before publish", of: SmallNode | Raftexample, matters: snapshotsUnapplied,
		code: say.Word("This code would snapshot only what is applied."),
		lab:  say.Word("With snapshot-before-apply, the snapshot gets the last committed index of the Ready."),
	},
	{
		name: "timeout", of: SmallNode, matters: waitsTooLong,
		code: say.Word("This code would have answered 503 after 50 ticks."),
		lab:  say.Word("A request has no timeout."),
	},
	{
		name: "timeout of a pre-candidate", of: Raftexample,
		code: say.Word("raft keeps the election timeout in becomePreCandidate."),
		lab:  say.Word("The node gets a new one. Each timeout comes from the seed, the node, its term and its role."),
	},
	{
		name: "SetHardState", of: SmallNode | Raftexample,
		code: say.Word("The program calls it only at its start."),
		lab:  say.Word("append-storage calls it for each new HardState. raft reads the HardState there only when it starts."),
	},
	{
		name: "stale entries at a restart", of: Raftexample,
		code: say.Word("wal.ReadAll returns entries after the snapshot, even if a leader has replaced the log before them."),
		lab:  say.Word("It drops them if their term is lower than that of the snapshot. With them, the node could vote for a candidate that lacks acknowledged entries."),
	},
	{
		name: "second bootstrap", of: Raftexample,
		code: say.Word("After a crash before its first save, a node has no members until a leader sends them."),
		lab:  say.Word("One of the first nodes bootstraps again if its files are empty, unless it was wiped. So the cluster can still start."),
	},
}
