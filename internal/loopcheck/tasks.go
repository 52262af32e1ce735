package loopcheck

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// task is something that a cluster must be able to do. Its commands are separated by "; ".
type task struct {
	what, settings, commands string
	// longer is a second chance for the task that needs snapshots, "" for the others.
	longer string
	// slow is set if the task runs with only one schedule.
	slow bool
	// late is set for a task with large Readies. A concurrent loop runs it once for each of these stages, whose calls come late.
	late []view.Stage
	// excuses is the obligation whose breach is only a warning. Only the exceptions have one.
	excuses rule.Obligation
}

func (t task) isLarge() bool { return t.late != nil }

// isOptional reports whether raft allows a loop that does not do the task.
func (t task) isOptional() bool { return t.longer != "" }

// SnapshotEntries is the number of entries within which a loop must take a snapshot. The template states it.
const SnapshotEntries = 1000

const (
	elect = "campaign 1; settle; "
	// behind leaves a MsgSnap in flight to n3.
	behind = elect + "isolate 3; put a 1; put b 2; settle; snapshot 1; heal; tick 1; settle 1,2; settle 3; settle 1; "
	// overtake makes the leader send entries after the MsgSnap, before n3 takes its next Ready.
	overtake  = "tick 1; settle 1,2; deliver 1->3 MsgHeartbeat; ready 3; deliver MsgSnap; settle 1; deliver 1->3; settle; "
	applied   = `until all(1..3, node(#).kv["x"] == "1") within 100`
	compacted = "until all(1..3, node(#).first > 1) within "
)

// tasks are in the order in which a user can build the loop. Together they reach all shapes. With the exceptions, they
// have each type of entry, change and message that the lab can produce. "settle N" leaves the other nodes waiting, so
// that several things get into one Ready.
var tasks = []task{
	{what: "the nodes elect a leader", commands: "cut 1->3; " + elect + "expect leader == 1"},
	{what: "a put is committed, and all nodes apply it", commands: elect + "put x 1 via 2; " + applied + "; read x; read x via 3; run 2"},
	{what: "the put is still there after all nodes have lost power",
		commands: elect + "put x 1; settle; crash 1 power; crash 2 power; crash 3 power; restart 1; restart 2; restart 3; " + applied},
	{what: "a single node commits by itself", settings: " nodes=1 snapshot=1", commands: `campaign 1; put x 2; settle; put x 1; settle; expect node(1).kv["x"] == "1"`},
	{what: "many puts arrive at once", commands: elect + "isolate 3; " + strings.Repeat("put y 1; ", 20) + "put x 1; settle 1; deliver 1->2; settle; heal; " + applied, settings: " snapshot=99"},
	{what: "a leader votes for its successor", commands: elect + "cut 2->3; campaign 2; settle; expect leader == 2; heal; run 1; transfer 3; settle; expect leader == 3; put x 1; " + applied},
	{what: "a node votes after it has rejected a candidate",
		commands: elect + "isolate 3; put x 1; settle; heal; cut 3->2; campaign 3; settle; campaign 2; settle; expect leader == 2"},
	{what: "a new leader replaces the entries of the old one",
		commands: elect + "isolate 1; put x 2; put x 3; settle; campaign 2; until leader == 2 within 1; heal; settle; put x 1; " + applied},
	{what: "nodes take snapshots, so that their logs do not grow for ever", settings: " snapshot=3 catchup=1",
		commands: elect + "put x 1; put x 2; put x 3; put x 4; " + compacted + "1000",
		longer:   elect + strings.Repeat("put x 1; settle; ", SnapshotEntries+10) + compacted + "10"},
	{what: "a snapshot helps a node that is far behind", settings: " catchup=0", commands: behind + "settle; isolate 3; put x 1; settle; snapshot 1; heal; " + applied},
	{what: "a snapshot arrives together with entries", settings: " catchup=0", commands: behind + "isolate 2; put x 1; " + overtake + "heal; " + applied},
	{what: "a snapshot arrives together with committed entries", settings: " catchup=0", commands: behind + "put x 1; " + overtake + applied},
	{what: "a snapshot reaches a node that has just restarted", settings: " catchup=0",
		commands: elect + "isolate 1; campaign 2; settle; put x 1; settle; snapshot 2; heal; tick 2; settle 2,3; settle 1; settle 2; crash 1; restart 1; deliver 2->1; " + applied},
	{what: "members join and leave", settings: " prevote=true",
		commands: elect + "add 4; until 4 in node(4).voters within 100; settle; change +5 -2 explicit; run 3; leave-joint; until 5 in node(5).voters within 100; settle"},
	{what: "members become learners, and are removed",
		commands: elect + "add 4 learner; until 4 in node(4).learners within 100; settle; remove 4; settle; change ~3 via 2; settle; " +
			"expect node(1).learners == [3]"},
	{what: "a follower rejects a pre-vote, and forwards a transfer", settings: " prevote=true",
		commands: elect + "isolate 3; put x 1; settle; heal; campaign 3; settle; expect leader == 1; crash 1; transfer 3; settle"},
}

// filling is a task for a concurrent loop, whose channels can fill up.
var filling = task{
	what: "the loop still works after a thousand puts", settings: " nodes=1", slow: true,
	commands: elect + strings.Repeat("put y 1; settle; ", 1010) + `put x 1; settle; expect node(1).kv["x"] == "1"`,
}

// exceptions are clusters in which raft 3.5 needs more than its documentation says.
var exceptions = []task{
	{what: "with one voter and a learner", settings: " nodes=2 index=5 voters=1 learners=2", excuses: rule.SaveBeforeSend,
		commands: elect + "put x 1; settle"},
	// leave-joint lets the second change happen also if the excused breach has left raft in the joint configuration.
	{what: "with a joint configuration that raft ends by itself", excuses: rule.ApplyBeforeAdvance,
		commands: elect + "change +4 +5; run 3; leave-joint; settle; change -4 -5 implicit; settle"},
}

// onlyIn35 is the shape that no later version of raft has.
const onlyIn35 = "a snapshot and committed entries"

// shapes are the kinds of Readies that a loop can get wrong by themselves. was is the node's role in the Ready before.
var shapes = []struct {
	name string
	is   func(rd *view.Ready, was raft.StateType) bool
}{
	{"only messages", fields("M")},
	{"only committed entries", fields("C")},
	{"entries without a HardState", fields("EM")},
	{"a vote without entries", func(rd *view.Ready, _ raft.StateType) bool { return rd.Soft == nil && sends(rd, raftpb.MsgVoteResp) }},
	{"a commit index without MustSync", func(rd *view.Ready, _ raft.StateType) bool { return rd.Hard.Commit > 0 && !rd.MustSync }},
	{"entries that are new and committed", fields("HEC")},
	{"many entries and messages", func(rd *view.Ready, _ raft.StateType) bool { return min(len(rd.Entries), len(rd.Messages)) > 16 }},
	{"ReadStates", func(rd *view.Ready, _ raft.StateType) bool { return len(rd.ReadStates) > 0 }},
	{"a ConfChange", func(rd *view.Ready, _ raft.StateType) bool {
		return slices.ContainsFunc(rd.CommittedEntries, func(e raftpb.Entry) bool { return e.Term > 1 && e.Type != raftpb.EntryNormal })
	}},
	{"a leader that steps down and votes", stepsDown(raftpb.MsgVoteResp)},
	{"a leader that steps down and acknowledges", stepsDown(raftpb.MsgAppResp)},
	{"a MsgSnap", func(rd *view.Ready, _ raft.StateType) bool { return sends(rd, raftpb.MsgSnap) }},
	{"a snapshot", fields("SHM")},
	{"a snapshot and a SoftState", func(rd *view.Ready, _ raft.StateType) bool { return rd.Snapshot != nil && rd.Soft != nil }},
	{"a snapshot and entries", fields("SHEM")},
	{onlyIn35, fields("SHECM")},
}

// fields matches a Ready that has exactly these of Snapshot, HardState, Entries, CommittedEntries and Messages.
func fields(initials string) func(*view.Ready, raft.StateType) bool {
	return func(rd *view.Ready, _ raft.StateType) bool {
		for i, has := range []bool{rd.Snapshot != nil, !raft.IsEmptyHardState(rd.Hard), len(rd.Entries) > 0, len(rd.CommittedEntries) > 0, len(rd.Messages) > 0} {
			if has != strings.Contains(initials, "SHECM"[i:i+1]) {
				return false
			}
		}
		return true
	}
}

func stepsDown(t raftpb.MessageType) func(*view.Ready, raft.StateType) bool {
	return func(rd *view.Ready, was raft.StateType) bool {
		return was == raft.StateLeader && rd.MustSync && sends(rd, t)
	}
}

func sends(rd *view.Ready, t raftpb.MessageType) bool {
	return slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return m.Type == t && !m.Reject })
}
