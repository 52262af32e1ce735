package screen

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/command"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// helpInScript returns the output of "help" in one line, "" if the name is unknown. "raftviz help" prints the same.
func helpInScript(name string) string {
	c, err := command.Parse("help " + name)
	if err != nil {
		return ""
	}
	text, _ := c.Spec.Look(nil, 0, c.Args)
	return strings.Join(strings.Fields(say.English(text)), " ")
}

func TestHelpKnowsEachNameOfTheTables(t *testing.T) {
	t.Parallel()
	want := map[string]string{}
	for k := range view.EventKind(view.NumEventKinds()) {
		want[k.String()] = ""
	}
	for _, o := range rule.Obligations() {
		want[o.String()] = string(o.Summary()) + " harm of a breach: " + string(o.Harm())
	}
	want[rule.Tick.String()] = "unit of time" // it is also a term and a command
	want[view.ConnectionLost.String()] = "kind of event"
	want[view.SavedSnapshot.String()] = "This stage saves a snapshot"
	for _, r := range rule.Every.Rules() {
		want[r.String()] = string(r.Summary())
	}
	names := say.Each(view.AllStages(), view.Stage.String)
	for _, table := range []map[int32]string{raftpb.MessageType_name, raftpb.EntryType_name, raftpb.ConfChangeType_name, raftpb.ConfChangeTransition_name} {
		for _, name := range table {
			names = append(names, name)
		}
	}
	for _, name := range append(names, view.PropertyNames()...) {
		want[name] = ""
	}
	for name, part := range want {
		if got := helpInScript(name); got == "" || !strings.Contains(got, part) {
			t.Errorf("help %s says %q, want %q", name, got, part)
		}
	}
}

func TestHelpExplainsAFieldOnlyForItsOwnType(t *testing.T) {
	t.Parallel()
	const commitIndex = "The commit index is the highest index"
	for name, want := range map[string]string{
		"HardState.Commit": commitIndex, "state.commit": commitIndex, "raftpb.HardState.Commit": commitIndex, "raftLog.committed": commitIndex,
		"Message.Commit": "The leader announces", "Message.Term": "term of the sender", "Ready.Entries": "new entries of the log",
		"Progress.IsLearner": "A learner receives", "node.commit": commitIndex, "rd.MustSync": "must be fsynced", "Progress.Next": "The next index", "Entry.Type": "EntryNormal", "Status.Applied": "The applied index",
		"Snapshot.Metadata.Index": "position in the log", "raft.state": "pre-candidate", "raft.Ready": "A Ready has everything",
		"raft.Config.PreVote": "Config.PreVote", "raftpb.EntryNormal": "EntryNormal", "rc.appliedIndex": "last entry that was published",
		"rc.node.Advance": "node.Advance", "MemoryStorage.Append": "raftStorage.Append", "commit.data": "still encoded", "kvstore.mu": "guards the map",
	} {
		if got := helpInScript(name); !strings.Contains(got, want) {
			t.Errorf("help %s says %q, want %q", name, got, want)
		}
	}
	for _, name := range []string{
		"Snapshot.Data", "HardState.Match", "HardState.Index", "Progress.Commit", "SoftState.State", "ConfChange.Context", "Status.ID", "Entry.Key",
		"kvstore.snapCount", "rc.commit", "Ready.Applied", "Config.Commit", "raft.id", "raft.match", "wal.Append", "Banana.Term", "Message.probe",
	} {
		if got := helpInScript(name); got != "" {
			t.Errorf("help %s says %q", name, got)
		}
	}
}

func TestTheScreenAnswersAFieldAndAnObligationAsAScriptDoes(t *testing.T) {
	t.Parallel()
	for asked, want := range map[string]string{
		"state.commit": "The commit index is", "Snapshot.Data": `there is no term or command "Snapshot.Data"`,
		"save-in-order": "save the snapshot first", "saved-wal": "kind of event",
	} {
		s := open(t, 120, 40, "cluster seed=1")
		s.Press(":help "+asked, "enter")
		s.Shows(want)
	}
}
