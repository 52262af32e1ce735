package command

import (
	"raftviz/cluster"
	"raftviz/cluster/fromcopies"
	"raftviz/cluster/say"
)

var repairSpecs = []*Spec{
	{
		Name:    "plan",
		Summary: "print the commands that do the rehearsed repair in production",
		Help: "This works in a lab from data directories of etcd: `raftviz open --lab`. The plan says whether the repair " +
			"works and what it loses. Each step has its host, its commands and a check. raftviz never runs them.",
		Examples: []string{"plan"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, needsOtherCluster},
		Look: func(l *cluster.Lab, at int, _ Args) (say.Sayer, error) {
			plan, err := fromcopies.Plan(l.Sim, at)
			if err != nil {
				return nil, err
			}
			return plan, nil
		},
	},
	{
		Name:     "disarm",
		Summary:  "end etcd's alarms NOSPACE and CORRUPT, in a lab from data directories",
		Examples: []string{"disarm"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, needsOtherCluster},
		Run:      func(l *cluster.Lab, _ Args) error { return fromcopies.Disarm(l.Sim) },
	},
}
