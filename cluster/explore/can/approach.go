package can

import (
	"cmp"
	"slices"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// approach is the beginning of a try, up to the step that was closest to the condition. Later tries go on from there.
type approach struct {
	distance, step int
	// actions are those after the start of the lab.
	actions []engine.Action
	// kinds and puts are those of the try.
	kinds []tryMove
	puts  int
	// uses counts the tries that have gone on from it.
	uses int
}

// measure notes a step if it is the closest one. Of equal steps it keeps the last one in the earliest line.
func (t *try) measure(v *view.View) {
	distance := t.inquiry.Wanted.Distance(v)
	isInSameLine := t.closest.step >= t.Done[len(t.Done)-1].End
	if distance < t.closest.distance || distance == t.closest.distance && isInSameLine {
		t.closest = approach{distance: distance, step: v.Step, kinds: t.kinds, puts: t.puts}
	}
}

// remember keeps the approach of a try that has come closer than it began.
func (in *inquiry) remember(t *try) {
	a := t.closest
	if a.step == 0 {
		return
	}
	for _, d := range t.Done[1:] {
		if d.Begin > a.step {
			break
		}
		if d.End > a.step+1 {
			d.Action = engine.Action{Line: d.Line.CutAfter(a.step + 1 - d.Begin)}
		}
		a.actions = append(a.actions, d.Action)
	}
	at, isKnown := slices.BinarySearchFunc(in.approaches, &a, func(x, y *approach) int {
		return cmp.Or(cmp.Compare(x.distance, y.distance), cmp.Compare(x.step, y.step))
	})
	if !isKnown {
		in.approaches = slices.Insert(in.approaches, at, &a)
	}
}

// nextApproach returns the approach from which a try goes on. The closest one can be a dead end, so each use lowers its rank.
func (in *inquiry) nextApproach() *approach {
	const usesPerRank = 2
	best := 0
	for rank, a := range in.approaches {
		if a.uses+usesPerRank*rank < in.approaches[best].uses+usesPerRank*best {
			best = rank
		}
	}
	in.approaches[best].uses++
	return in.approaches[best]
}

// extend repeats an approach, and adds a few moves. Some tries make a move before its last lines, which may have come too
// early.
func (t *try) extend() {
	a := t.inquiry.nextApproach()
	t.closest.distance, t.puts, t.kinds = a.distance, a.puts, a.kinds
	if t.kinds == nil || !t.chance.OneIn(3) {
		t.drawKinds()
	}
	rest := a.actions
	if t.chance.OneIn(3) {
		at := t.chance.Below(len(rest))
		t.repeat(rest[:at])
		t.makeMoves(1)
		rest = rest[at:]
	}
	t.repeat(rest)
	t.makeMoves(t.chance.Between(2, 5))
	t.conclude()
}

func (t *try) repeat(actions []engine.Action) {
	for _, a := range actions {
		if t.GoesOn() {
			t.Perform(a)
		}
	}
}
