package harmstory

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
	if b == nil || b.Source != nil {
		return Mistake{}
	}
	for _, m := range mistakes[b.Obligation] {
		switch {
		case !loop.Has(m.Needed):
			return Mistake{Needed: m.Needed}
		case m.IsIn(loop):
			return m
		}
	}
	return Mistake{}
}

// IsIn reports whether a loop has a mistake, or even lacks the stage that is needed. No loop has the zero Mistake.
func (m Mistake) IsIn(loop view.Loop) bool {
	early, needed := slices.Index(loop.Stages(), m.Early), slices.Index(loop.Stages(), m.Needed)
	return m != Mistake{} && (needed < 0 || 0 <= early && early < needed)
}
