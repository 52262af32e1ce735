package command

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

var memberSpecs = []*Spec{
	{
		Name:    "add",
		Params:  []Param{{Name: "N", Type: newNode}, {Word: "learner", Type: yesOrNo, Optional: true, programs: needsRequest}, {Word: "again", Type: yesOrNo, Optional: true, programs: needsRequest, fault: true}},
		Summary: "propose a ConfChange that adds a voter or a learner",
		Help: "A new node starts with an empty log, and the leader sends it the entries. If the node is a " +
			`learner, "add" makes it a voter. An ID cannot be used a second time, so "add" refuses the ID of a ` +
			`removed node. With "again", "add" uses the old ID anyway, to show the damage. "restart" then starts ` +
			`the node from its old files, or, after "wipe", with an empty log.`,
		Examples: []string{"add 4", "add 4 learner", "add 3 again"},
		guessed:  "join new-node new-member create-node spawn grow scale learner",
		respell:  numberFirst,
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
		Run: func(l *cluster.Lab, a Args) error {
			if a.Bool("again") {
				return act.AddAgain(l.Sim, a.Node("N"), a.Bool("learner"))
			}
			return act.Add(l.Sim, a.Node("N"), a.Bool("learner"))
		},
	},
	{
		Name:     "promote",
		Params:   []Param{{Name: "N", Type: aNode}},
		Summary:  "propose a ConfChange that makes a learner a voter",
		Examples: []string{"promote 4"},
		guessed:  "voter",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, needsRequest},
		Run:      func(l *cluster.Lab, a Args) error { return act.Promote(l.Sim, a.Node("N")) },
	},
	{
		Name:     "remove",
		Params:   []Param{{Name: "N", Type: aNode}},
		Summary:  "propose a ConfChange that removes a node",
		Help:     "The node stops when it has applied the change. If the change does not reach the node, the node keeps running.",
		Examples: []string{"remove 3"},
		guessed:  "rm leave kick evict shrink decommission delete-node delete-member del-node",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.Remove(l.Sim, a.Node("N")) },
	},
	{
		Name: "change",
		Params: []Param{
			{Name: "+4 ~5 -1", Type: changes},
			{Name: "auto|implicit|explicit", Type: oneOf("auto", "implicit", "explicit"), Optional: true, Default: "auto"},
			via,
		},
		Summary: "propose several membership changes in one ConfChangeV2",
		Help: `+N makes N a voter, ~N makes it a learner, and -N removes it. With "auto", raft uses a joint ` +
			`configuration if there is more than one change. With "implicit" and "explicit", raft always uses ` +
			`one. After "explicit", the command "leave-joint" ends the joint configuration. Otherwise raft ends ` +
			"it automatically.",
		Examples: []string{"change +4 +5 -1", "change ~4", "change +4 -1 explicit"},
		guessed:  "conf-change reconfigure reconfig membership joint demote replace",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, needsRequest},
		Run: func(l *cluster.Lab, a Args) error {
			return act.Change(l.Sim, a.Node("via"), a["+4 ~5 -1"].([]raftpb.ConfChangeSingle), transitions[a.Text("auto|implicit|explicit")])
		},
	},
	{
		Name:     "leave-joint",
		Params:   []Param{via},
		Summary:  "propose to leave the joint configuration",
		Examples: []string{"leave-joint"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, needsRequest},
		Run:      func(l *cluster.Lab, a Args) error { return act.LeaveJoint(l.Sim, a.Node("via")) },
	},
	{
		Name:     "transfer",
		Params:   []Param{{Name: "N", Type: upNode}},
		Summary:  "transfer leadership to a node",
		Examples: []string{"transfer 2"},
		guessed:  "move-leader step-down resign abdicate handover takeover failover",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.Transfer(l.Sim, a.Node("N")) },
	},
}

var transitions = map[string]raftpb.ConfChangeTransition{
	"auto":     raftpb.ConfChangeTransitionAuto,
	"implicit": raftpb.ConfChangeTransitionJointImplicit,
	"explicit": raftpb.ConfChangeTransitionJointExplicit,
}

// changes is the type of a list of membership changes: "+4 ~5 -1".
var changes = &Type{
	allowed: say.New("+N makes N a voter, ~N a learner, -N removes it; %s", nodesAllowed),
	zero:    []raftpb.ConfChangeSingle(nil),
	names:   true,
	read:    readChanges,
	write: func(value any) string {
		var words []string
		for _, c := range value.([]raftpb.ConfChangeSingle) {
			for sign, kind := range changeSigns {
				if kind == c.Type {
					words = append(words, sign+writeNode(view.NodeID(c.NodeID)))
				}
			}
		}
		return strings.Join(words, " ")
	},
	candidates: changeWords,
}

var changeSigns = map[string]raftpb.ConfChangeType{
	"+": raftpb.ConfChangeAddNode,
	"~": raftpb.ConfChangeAddLearnerNode,
	"-": raftpb.ConfChangeRemoveNode,
}

// readChanges reads changes until a word is not a change. The first word must be a change, and no node
// can have two changes.
func readChanges(words []string) (any, int, error) {
	var changes []raftpb.ConfChangeSingle
	for i, word := range words {
		kind, ok := changeSigns[word[:min(len(word), 1)]]
		if !ok && i > 0 {
			break
		}
		if !ok {
			return nil, 1, isNot("a change", say.New("+N makes N a voter, ~N a learner, -N removes it"))
		}
		id, err := readNode(word[1:])
		if err != nil {
			return nil, i + 1, isNot("a change", nodesAllowed)
		}
		if slices.ContainsFunc(changes, func(c raftpb.ConfChangeSingle) bool { return c.NodeID == uint64(id) }) {
			return nil, i + 1, say.Errorf("changes node %d twice; once is allowed", id)
		}
		changes = append(changes, raftpb.ConfChangeSingle{Type: kind, NodeID: uint64(id)})
	}
	return changes, len(changes), nil
}

// changeWords offers "-N" for each node of the cluster, and "+N" for all other numbers. It leaves out
// the nodes that before already changes.
func changeWords(v *view.View, before []string) []string {
	var words []string
	for _, node := range nodeWords(v, func(*view.Node) bool { return true }) {
		sign := "+"
		if v != nil && v.Find(node) != 0 {
			sign = "-"
		}
		if !slices.ContainsFunc(before, func(word string) bool { return strings.HasSuffix(word, node) }) {
			words = append(words, sign+node)
		}
	}
	return words
}

// numberFirst turns "learner n4", as a log shows it, into "n4 learner".
func numberFirst(words []string) []string {
	if len(words) < 2 || !strings.EqualFold(words[0], "learner") {
		return nil
	}
	return append([]string{words[1], words[0]}, words[2:]...)
}
