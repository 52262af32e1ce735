package command

import (
	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/setting"
)

// electionSpecs decide when a node campaigns.
var electionSpecs = []*Spec{
	{
		Name:     "campaign",
		Params:   []Param{{Name: "N", Type: upNode}},
		Summary:  "make a node start an election now",
		Examples: []string{"campaign 2"},
		guessed:  "elect election vote request-vote candidate hup start-election become-leader make-leader",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.Campaign(l.Sim, a.Node("N")) },
	},
	{
		Name:    "forget-leader",
		Params:  []Param{{Name: "N", Type: upNode}},
		Summary: "make a follower forget its leader, so that it can vote at once",
		Help: "This is raft's ForgetLeader, and needs raft 3.7. With CheckQuorum, a follower ignores vote requests for an " +
			"election timeout after the leader's last message. A program that knows that the leader is dead can end this wait.",
		Examples: []string{"forget-leader 2"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, needsOwnNode},
		Run:      func(l *cluster.Lab, a Args) error { return act.ForgetLeader(l.Sim, a.Node("N")) },
	},
	{
		Name:    "timeout",
		Params:  []Param{{Name: "N", Type: upNode}, {Name: "TICKS", Type: number(1, 2*setting.MaxTicks-1)}},
		Summary: "set a node's current randomized election timeout",
		Help: `TICKS must be from E to 2*E-1, where E is the cluster's setting "election". raft chooses from the ` +
			"same range. The timeout is valid until raft chooses the next one.",
		Examples: []string{"timeout 1 12"},
		guessed:  "timer expire election-timeout",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.SetTimeout(l.Sim, a.Node("N"), a.Int("TICKS")) },
	},
}
