package explore

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// This file plays the situations of a textbook with a wrong Ready loop. Their harms are easier to understand than those of
// random runs, and need no shortening.

// situation is a script in which n1 leads. Its lines have these placeholders:
//
//	{last}   the node with the highest ID
//	{others} all other nodes
//	{away}   the nodes that the smallest majority with n1 leaves out
//	{each}   each other node of that majority, in a line of its own. A single node is its own follower.
//	{all}    each node, in a line of its own
//	{stage}  each stage, in a run of its own
type situation struct {
	settings, lines string
	// needsStages is set if the situation needs a loop of stages, in which no check of the lab stops a node early.
	needsStages bool
}

const (
	electFirst = "campaign 1; settle; "
	// leftBehind leaves a MsgSnap in flight to the last node.
	leftBehind = electFirst + "isolate {last}; put x 1; settle; snapshot 1; heal; tick 1; settle {others}; settle {last}; settle 1; "
	// overtaken lets the leader send entries after the MsgSnap, before the last node takes its next Ready.
	overtaken = "tick 1; settle {others}; deliver 1->{last} MsgHeartbeat; ready {last}; deliver MsgSnap; settle 1; deliver 1->{last}; settle"
)

// situations has the plainest one first. A check of recovery follows each, which puts x=1 if no node has it.
var situations = []situation{
	{lines: "campaign 1; settle"},
	{lines: electFirst + "partition {away}; crash {each} at {stage}; put x 1; settle; crash 1; heal; restart {each}; campaign {last}; settle"},
	{lines: electFirst + "put x 1; settle; crash {all}; restart {all}; settle; campaign 1; settle"},
	{needsStages: true, lines: electFirst + `put x 1; until node(1).stage == "append-storage" within 1; put y 2; settle`},
	{settings: " catchup=0", lines: leftBehind + "settle"},
	{settings: " catchup=0", lines: leftBehind + "settle; crash {last}; restart {last}"},
	{settings: " catchup=0", lines: leftBehind + "crash {last} at {stage}; settle; restart {last}"},
	{settings: " catchup=0", lines: leftBehind + "put y 2; " + overtaken},
	{needsStages: true, settings: " catchup=0", lines: leftBehind + "put y 2; " + overtaken + "; put z 3; settle"},
	{needsStages: true, settings: " snapshot=4", lines: electFirst + "isolate {last}; put x 1; settle; heal; run 1"},
}

func (o *Options) situations() []situation {
	setsStages := func(text string) bool {
		c := engine.Parse(text)
		return c.Spec.Does(command.SetsLoop) && c.File() == ""
	}
	if slices.ContainsFunc(o.Setup, setsStages) {
		return situations
	}
	return slices.DeleteFunc(slices.Clone(situations), func(s situation) bool { return s.needsStages })
}

// scripts returns the lines of each run of a situation, without the setup.
func (s situation) scripts(nodes int) (all [][]string) {
	ids := setting.Settings{Nodes: nodes}.NodeIDs()
	majority := view.Quorum(nodes)
	repeated := map[string][]view.NodeID{"{all}": ids, "{each}": ids[min(1, nodes-1):majority]}
	named := strings.NewReplacer("{last}", engine.ListOf(ids[nodes-1:]), "{others}", engine.ListOf(ids[:nodes-1]), "{away}", engine.ListOf(ids[majority:]))
	var lines []string
	for line := range strings.SplitSeq(named.Replace(s.lines), "; ") {
		lines = append(lines, repeat(line, repeated)...)
	}
	if !strings.Contains(s.lines, "{stage}") {
		return [][]string{lines}
	}
	for _, stage := range slices.Backward(view.Stages()) { // after a late crash, the node has done more that others rely on
		all = append(all, strings.Split(strings.ReplaceAll(strings.Join(lines, "\n"), "{stage}", stage.String()), "\n"))
	}
	return all
}

// repeat returns a line for each node of its placeholder, or the line itself if it has none.
func repeat(line string, nodes map[string][]view.NodeID) (lines []string) {
	for placeholder, ids := range nodes {
		if strings.Contains(line, placeholder) {
			for _, id := range ids {
				lines = append(lines, strings.ReplaceAll(line, placeholder, fmt.Sprintf("%d", id)))
			}
			return lines
		}
	}
	return []string{line}
}

// Textbook plays fixed situations with the nodes of o.Setup, and returns the harm that teaches most, nil for none. That is the
// first one in which no node panics. It begins with o.Nodes nodes; with o.FewerNodes, it also tries three and one.
//
// It leaves out a harm that correct nodes have too, and one for whose Story accepts returns false. accepts can be nil.
func Textbook(ctx context.Context, o Options, accepts func(*Story) bool) (*Finding, error) {
	var firstPanic *Finding
	for _, lines := range o.textbookScripts() {
		f, err := o.harmIn(lines, accepts)
		switch {
		case err != nil || ctx.Err() != nil:
			return nil, err
		case f != nil && f.Kind() != nodeFailure:
			return f, confirm(f)
		case firstPanic == nil:
			firstPanic = f
		}
	}
	if firstPanic == nil {
		return nil, nil
	}
	return firstPanic, confirm(firstPanic)
}

func (o *Options) textbookScripts() (all [][]string) {
	sizes := []int{o.Nodes}
	for _, nodes := range []int{setting.Defaults().Nodes, 1} {
		if o.FewerNodes && nodes != o.Nodes {
			sizes = append(sizes, nodes)
		}
	}
	for _, nodes := range sizes {
		for _, s := range o.situations() {
			start := fmt.Sprintf("cluster nodes=%d%s", nodes, s.settings)
			if len(o.Raft) > 0 {
				start += " raft=" + o.Raft.String()
			}
			for _, lines := range s.scripts(nodes) {
				all = append(all, slices.Concat([]string{start}, o.Setup, lines))
			}
		}
	}
	return all
}

// harmIn returns the finding of a script, if Textbook does not leave it out.
func (o *Options) harmIn(lines []string, accepts func(*Story) bool) (*Finding, error) {
	f, err := (goal{patience: hastyTimeouts, key: "x", sources: o.Sources}).inMemory().play(lines)
	if f == nil || err != nil {
		return nil, err
	}
	f.isTextbook = true
	if needs, err := needsMisbehaviour(f); !needs || err != nil {
		return nil, err
	}
	if accepts == nil {
		return f, nil
	}
	if story, err := f.Story(); err != nil || !accepts(story) {
		return nil, err
	}
	return f, nil
}
