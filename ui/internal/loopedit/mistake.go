package loopedit

import (
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// Mistake says that a loop runs the stage Early before the stage Needed. If Early is NoStage, the loop lacks Needed. The
// zero value is no mistake.
type Mistake struct{ Early, Needed view.Stage }

// mistakes has the ways in which a list of stages can breach each obligation. If a loop has several of them, the first one
// affects more Readies.
var mistakes = map[rule.Obligation][]Mistake{
	rule.SaveBeforeSend:      {{view.Send, view.SaveWAL}, {view.Send, view.SaveSnapshot}},
	rule.KeepPromises:        {{view.Send, view.SaveWAL}, {view.Send, view.SaveSnapshot}},
	rule.SaveBeforeAdvance:   {{view.Advance, view.SaveWAL}, {view.Advance, view.SaveSnapshot}},
	rule.SaveInOrder:         {{view.SaveWAL, view.SaveSnapshot}},
	rule.SnapshotFirst:       {{view.AppendStorage, view.ApplySnapshot}, {view.Publish, view.ApplySnapshot}},
	rule.AppendBeforeAdvance: {{view.Advance, view.AppendStorage}, {view.Advance, view.ApplySnapshot}},
	rule.SaveBeforeApply:     {{view.Publish, view.SaveWAL}},
	rule.SnapshotApplied:     {{view.TriggerSnapshot, view.Publish}, {view.TriggerSnapshot, view.AppendStorage}},
	rule.ApplyBeforeAdvance:  {{view.Advance, view.Publish}},
	rule.SendAll:             {{Needed: view.Send}},
	rule.ApplyInOrder:        {{Needed: view.Publish}, {Needed: view.Advance}},
	rule.AdvanceEach:         {{Needed: view.Advance}},
}

// MistakeOf returns the mistake of a loop that explains a breach, if there is one. A breach in a user's Go file has its line instead.
func MistakeOf(loop view.Loop, b *view.Breach) Mistake {
	if b.Source != nil {
		return Mistake{}
	}
	stages := loop.Stages()
	for _, m := range mistakes[b.Obligation] {
		early, needed := slices.Index(stages, m.Early), slices.Index(stages, m.Needed)
		if needed < 0 {
			return Mistake{Needed: m.Needed}
		}
		if early >= 0 && early < needed {
			return m
		}
	}
	return Mistake{}
}

// RareMistakeOf returns a mistake that only a Ready with a snapshot and entries shows. Few runs have such a Ready.
func RareMistakeOf(loop view.Loop) Mistake {
	if !loop.Has(view.ApplySnapshot) {
		return Mistake{}
	}
	return MistakeOf(loop, &view.Breach{Obligation: rule.SnapshotFirst})
}

// GapOf returns the first stage that a loop lacks among those without which no put is answered.
func GapOf(loop view.Loop) Mistake {
	for _, s := range []view.Stage{view.Advance, view.AppendStorage, view.Send, view.Publish} {
		if !loop.Has(s) {
			return Mistake{Needed: s}
		}
	}
	return Mistake{}
}

// Blame returns the mistake behind the last breach before a harm, and the first breach that the same node has made with
// it. before and end are the cluster before and after the step of the harm. The results are zero if the loops explain no breach.
func Blame(before, end *view.View, breaches []*view.Breach) (m Mistake, first *view.Breach) {
	last := lastExplained(before, end, breaches)
	if last == nil {
		return Mistake{}, nil
	}
	loop := end.Node(last.Node).Loop
	m = MistakeOf(loop, last)
	isSame := func(b *view.Breach) bool { return b.Node == last.Node && MistakeOf(loop, b) == m }
	return m, breaches[slices.IndexFunc(breaches, isSame)]
}

// lastExplained returns the last breach that its node's loop explains, nil for none. If the harm is that a node has stopped,
// only the breaches of that node count. A start reads only the node's files, so no early send makes it fail.
func lastExplained(before, end *view.View, breaches []*view.Breach) *view.Breach {
	hasStopped := func(n *view.Node) bool { return n.Failure != nil }
	isFailure := len(end.Violations) == 0 && slices.ContainsFunc(end.Nodes, hasStopped)
	var lateSave *view.Breach
	for _, b := range slices.Backward(breaches) {
		n := end.Node(b.Node)
		switch m := MistakeOf(n.Loop, b); {
		case m == Mistake{}, isFailure && !hasStopped(n):
		case isFailure && m.Early == view.Send && before.Node(n.ID).Down():
		case b.Obligation == rule.SaveBeforeAdvance && m.Early != view.NoStage:
			lateSave = b // it does harm through an earlier send or apply, which has a breach of its own
		default:
			return b
		}
	}
	return lateSave
}
