package command

import (
	"reflect"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// programUse says whether a command works if the nodes are processes of a user's program. Each value but the first is a reason
// why it does not.
type programUse uint8

const (
	withPrograms programUse = iota + 1
	needsChangedFiles
	needsFsyncs
	needsFailingWrite
	needsOwnNode
	needsStages
	needsRequest
	needsReplays
	needsOtherCluster
	needsThreshold
)

var programRefusals = map[programUse]say.Word{
	needsChangedFiles: `raftviz only reads the files of a program, and never changes them; "show disk N" lists them`,
	needsFsyncs:       `the fsyncs of a program do not run under raftviz; "crash N" kills a process, and "stall N TICKS" pauses it`,
	needsFailingWrite: `raftviz cannot make a write of a program fail; "crash N at FILE:LINE" kills it before one`,
	needsOwnNode:      "this needs raftviz's own node, and a program does only what its source says",
	needsStages:       `a program has no named stages; give a line, as in "crash 2 at raft.go:131"`,
	needsRequest:      "raftexample's REST API has no request for this",
	needsReplays:      "this replays raftviz's own nodes, and not a program",
	needsOtherCluster: "this needs a live cluster or a lab from data directories, and not a program",
	needsThreshold:    `a program takes its snapshots by itself; "fill COUNT" proposes the entries for one`,
}

// CheckProgram returns an error if the command does not work with a user's program.
func (c Command) CheckProgram() error {
	c = c.Whole()
	if c.Spec.programs != withPrograms {
		return say.Errorf("%s: %s", c.Spec.Name, programRefusals[c.Spec.programs])
	}
	for _, p := range c.Spec.Params {
		if stage, _ := c.Args[p.key()].(view.Stage); p.Type == aStageOrLine && stage != view.NoStage {
			p.programs = needsStages
		}
		if value := c.Args[p.key()]; p.programs != 0 && value != nil && !reflect.ValueOf(value).IsZero() {
			return say.Errorf(`%s: "%s" is not possible here; %s`, c.Spec.Name, p.key(), programRefusals[p.programs])
		}
	}
	return nil
}
