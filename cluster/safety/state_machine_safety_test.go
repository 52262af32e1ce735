package safety

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestStateMachineSafety(t *testing.T) {
	log := logOf("2", "2 x=1", "2 x=2", "2 x=3")
	cases{
		"nodes apply entries one by one, together, and after an empty entry": {frames: []frame{
			applies(follower(1, 2, log), 2),
			applies(follower(1, 2, log), 3, 4),
			applies(follower(2, 2, log), 2, 3, 4),
			left(holding(follower(3, 2, log), 1, "")),
			applies(follower(3, 2, log), 2, 3),
		}},
		"the last applied entry is empty": {frames: []frame{
			applies(follower(1, 2, log), 2, 3, 4),
			left(holding(follower(1, 3, log.Append(entry(5, "3"))), 5, "")),
		}},
		"a node applies an entry again after a restart": {frames: []frame{
			applies(follower(1, 2, log), 2, 3),
			left(down(1, log)),
			starts(holding(follower(1, 2, log), 2, "1"), view.Started),
			applies(follower(1, 2, log), 3),
		}},
		"a node applies two other entries, and one violation is reported": {
			frames: []frame{
				applies(follower(1, 2, log), 2),
				applies(follower(2, 2, logOf("2", "2 x=7", "2 x=8")), 2),
				applies(follower(1, 2, log), 3),
				applies(follower(2, 2, logOf("2", "2 x=7", "2 x=8")), 3),
			},
			want: []string{
				"log-matching is violated: n1 has 2/2 put x=1, but n2 has 2/2 put x=7 with the same term and index (steps 0 and 1)",
				"state-machine-safety is violated: n1 applied 2/2 put x=1, but n2 applied 2/2 put x=7 at the same index (steps 0 and 1)",
			},
		},
		"a node applies another entry, and again after a restart": {
			frames: []frame{
				applies(follower(1, 2, logOf("2", "2 x=1")), 2),
				applies(follower(2, 3, logOf("2", "3 x=2")), 2),
				left(down(2, logOf("2", "3 x=2"))),
				starts(follower(2, 3, logOf("2", "3 x=2")), view.Started),
				applies(follower(2, 3, logOf("2", "3 x=2")), 2),
			},
			want: []string{
				"state-machine-safety is violated: n1 applied 2/2 put x=1, but n2 applied 3/2 put x=2 at the same index (steps 0 and 1)",
				"state-machine-safety is violated: n1 applied 2/2 put x=1, but n2 applied 3/2 put x=2 at the same index (steps 0 and 4)",
			},
		},
		"a node applies an empty entry where another node applied a put": {
			frames: []frame{
				applies(follower(1, 2, logOf("2", "2 x=1")), 2),
				left(holding(follower(2, 3, logOf("2", "3")), 2, "")),
			},
			want: []string{"state-machine-safety is violated: n1 applied 2/2 put x=1, but n2 applied 3/2 empty at the same index (steps 0 and 1)"},
		},
		"a node applies an entry twice": {
			frames: []frame{applies(follower(1, 2, log), 2, 3), applies(follower(1, 2, log), 3)},
			want:   []string{"state-machine-safety is violated: n1 applied 2/3 put x=2 after it had applied up to index 3 (steps 0 and 1)"},
		},
		"a node applies entries in the wrong order": {
			frames: []frame{applies(follower(1, 2, log), 3, 2)},
			want:   []string{"state-machine-safety is violated: n1 skipped 2/2 put x=1 (steps 0 and 0)"},
		},
		"a node skips an entry": {
			frames: []frame{applies(follower(1, 2, log), 2), applies(follower(1, 2, log), 4)},
			want:   []string{"state-machine-safety is violated: n1 skipped 2/3 put x=2 (steps 0 and 1)"},
		},
		"a node skips the last entry": {
			frames: []frame{applies(follower(1, 2, log), 2), left(holding(follower(1, 2, log), 3, "1"))},
			want:   []string{"state-machine-safety is violated: n1 skipped 2/3 put x=2 (steps 0 and 1)"},
		},
	}.run(t)
}

// After a restart or a snapshot, a node has the same store and configuration as the others had at this index.
func TestStateMachinesAreEqualAfterAStartOrASnapshot(t *testing.T) {
	log := logOf("2", "2 x=1", "2 x=2")
	cases{
		"a snapshot has the same store": {frames: []frame{
			left(holding(follower(1, 2, logOf("2")), 1, "0")),
			starts(holding(follower(2, 2, logBehind(1, 2)), 1, "0"), view.AppliedSnapshot),
		}},
		"a snapshot lacks a put, and the store after a start has an old value": {
			frames: []frame{
				{nodes: []*view.Node{holding(follower(1, 2, log), 2, "1")}, events: applies(follower(1, 2, log), 2).events},
				starts(holding(follower(2, 2, logBehind(2, 2)), 2, ""), view.AppliedSnapshot),
				starts(holding(follower(3, 2, logBehind(2, 2)), 2, "0"), view.Started),
			},
			want: []string{
				`state-machine-safety is violated: at index 2, x is "1" on n1, and not set on n2 (steps 0 and 1)`,
				`state-machine-safety is violated: at index 2, x is "1" on n1, and "0" on n3 (steps 0 and 2)`,
			},
		},
		"the store after a start differs from that of a node that applies the entries later": {
			frames: []frame{
				starts(holding(follower(1, 2, log), 2, "2"), view.Started),
				{nodes: []*view.Node{holding(follower(2, 2, log), 2, "1")}, events: applies(follower(2, 2, log), 2).events},
			},
			want: []string{`state-machine-safety is violated: at index 2, x is "2" on n1, and "1" on n2 (steps 0 and 1)`},
		},
		"a snapshot has another configuration": {
			frames: []frame{
				left(holding(follower(1, 2, logOf("2")), 1, "")),
				starts(withoutNode3(follower(2, 2, logBehind(1, 2))), view.AppliedSnapshot),
			},
			want: []string{"state-machine-safety is violated: at index 1, the configuration is voters=(n1 n2 n3) on n1, and voters=(n1 n2) on n2 (steps 0 and 1)"},
		},
	}.run(t)
}

func TestConfigurationsAreEqualAfterAChange(t *testing.T) {
	log := view.NewLog(0, 0).Append(raftpb.Entry{Term: 2, Index: 1, Type: raftpb.EntryConfChangeV2})
	bootstrap := view.NewLog(0, 0).Append(raftpb.Entry{Term: 1, Index: 1, Type: raftpb.EntryConfChangeV2})
	cases{
		"both nodes change to the same configuration": {frames: []frame{
			changesConfig(follower(1, 2, log), view.ConfigChanged, "voters=(n1 n2)"),
			changesConfig(follower(2, 2, log), view.ConfigChanged, "voters=(n1 n2)"),
		}},
		"both nodes reject the change for different reasons": {frames: []frame{
			changesConfig(follower(1, 2, log), view.ConfigRejected, "one"),
			changesConfig(follower(2, 2, log), view.ConfigRejected, "two"),
		}},
		"the configurations differ after an entry of the bootstrap": {frames: []frame{
			changesConfig(follower(1, 2, bootstrap), view.ConfigChanged, "voters=(n1 n2)"),
			changesConfig(follower(2, 2, bootstrap), view.ConfigChanged, "voters=(n1)"),
		}},
		"the configurations differ after a change in term 1 of a cluster without a bootstrap": {
			timing: &view.Timing{NoBootstrap: true},
			frames: []frame{
				changesConfig(follower(1, 2, bootstrap), view.ConfigChanged, "voters=(n1 n2)"),
				changesConfig(follower(2, 2, bootstrap), view.ConfigChanged, "voters=(n1)"),
			},
			want: []string{"state-machine-safety is violated: after 1/1 leave-joint, on n1 the configuration is voters=(n1 n2), but on n2 the configuration is voters=(n1) (steps 0 and 1)"},
		},
		"a snapshot of term 1 has another configuration in a cluster without a bootstrap": {
			timing: &view.Timing{NoBootstrap: true},
			frames: []frame{
				left(holding(follower(1, 1, logOf("1")), 1, "")),
				starts(withoutNode3(follower(2, 1, logBehind(1, 1))), view.AppliedSnapshot),
			},
			want: []string{"state-machine-safety is violated: at index 1, the configuration is voters=(n1 n2 n3) on n1, and voters=(n1 n2) on n2 (steps 0 and 1)"},
		},
		"the nodes change to different configurations": {
			frames: []frame{
				changesConfig(follower(1, 2, log), view.ConfigChanged, "voters=(n1 n2)"),
				changesConfig(follower(2, 2, log), view.ConfigChanged, "voters=(n1)"),
			},
			want: []string{"state-machine-safety is violated: after 2/1 leave-joint, on n1 the configuration is voters=(n1 n2), but on n2 the configuration is voters=(n1) (steps 0 and 1)"},
		},
		"only one node rejects the change": {
			frames: []frame{
				changesConfig(follower(1, 2, log), view.ConfigChanged, "voters=(n1 n2)"),
				changesConfig(follower(2, 2, log), view.ConfigRejected, "no"),
			},
			want: []string{"state-machine-safety is violated: after 2/1 leave-joint, on n1 the configuration is voters=(n1 n2), but on n2 it was not applied (steps 0 and 1)"},
		},
		"a node skips the change": {
			frames: []frame{left(holding(follower(1, 2, log), 1, ""))},
			want:   []string{"state-machine-safety is violated: n1 skipped 2/1 leave-joint (steps 0 and 0)"},
		},
	}.run(t)
}

// starts returns a step in which a node starts (view.Started) or installs a snapshot (view.AppliedSnapshot).
func starts(n *view.Node, kind view.EventKind) frame {
	return frame{nodes: []*view.Node{n}, events: []view.Event{{Kind: kind, Node: n.ID}}}
}

// withoutNode3 sets the applied index of n to 1, removes n3 from its configuration, and returns n.
func withoutNode3(n *view.Node) *view.Node {
	n.Applied, n.Config.Voters = 1, n.Config.Voters[:2]
	return n
}

// changesConfig returns a step in which a node applies (view.ConfigChanged) or rejects (view.ConfigRejected) the
// configuration change at index 1. text is the new configuration or the reason.
func changesConfig(n *view.Node, kind view.EventKind, text string) frame {
	f := applies(n, 1)
	f.events[0].Kind, f.events[0].Reason = kind, say.New(text)
	return f
}
