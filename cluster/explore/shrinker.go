package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/program"
)

// target is the finding that a shorter run must still have.
type target[F any] interface {
	// NewJudge returns the judge for one attempt.
	NewJudge() runJudge[F]
	// Accepts gets each attempt that has ended, and reports whether it has the finding.
	Accepts(*attempt[F]) bool
}

// maxWork ends the shrinking after about ten seconds: see Player.Work. Only a long plain run needs so much.
const maxWork = 1_500_000

// budget is what the attempts to shorten one or more findings share.
type budget struct {
	ctx  context.Context
	work int
	// err is the first error that ends the search.
	err error
	// lastID is the id of the newest action.
	lastID int
}

// active reports whether the search continues: the context has not ended, there was no error, and work is left.
func (b *budget) active() bool { return b.err == nil && b.ctx.Err() == nil && b.work < maxWork }

// reducer removes the actions of one run that its finding does not need. It removes large parts first, and then smaller
// ones. This is delta debugging (Zeller and Hildebrandt 2002, "Simplifying and isolating failure-inducing input").
type reducer[F any] struct {
	*budget
	target target[F]
	// best is the last attempt that had the finding. The caller sets the first one.
	best *attempt[F]
	// findsAfterActions is set if Judge.Conclude has the finding, so that the last action can go too.
	findsAfterActions bool
	// failed has a key for each list of actions that has not had the finding.
	failed map[string]bool
}

// newShrinker returns a shrinker without a best attempt.
func newShrinker[F any](b *budget, t target[F]) *reducer[F] {
	return &reducer[F]{budget: b, target: t, failed: map[string]bool{}}
}

// attempt runs actions, and returns the attempt if it has the finding, else nil.
func (s *reducer[F]) attempt(actions []action) *attempt[F] {
	for i := range actions {
		if actions[i].id == 0 {
			s.lastID++
			actions[i].id = s.lastID
		}
	}
	t := perform(actions, s.target.NewJudge())
	s.work += t.player.work()
	if !errors.Is(t.err, program.ErrUnsupported) { // other actions can lead a loop in Go to a line that cannot run
		s.err = cmp.Or(s.err, t.err)
	}
	if !s.target.Accepts(t) {
		return nil
	}
	return t
}

// try is adopt while the search is active.
func (s *reducer[F]) try(actions []action) bool { return s.active() && s.adopt(actions) }

// adopt runs actions. If they have the finding, they become the best ones, and adopt returns true.
func (s *reducer[F]) adopt(actions []action) bool {
	var key strings.Builder
	for _, a := range actions {
		fmt.Fprintln(&key, a.id, a.node, a.line.text, a.through, a.takeOnly)
	}
	if s.failed[key.String()] {
		return false
	}
	t := s.attempt(actions)
	if t == nil {
		s.failed[key.String()] = true
		return false
	}
	s.best = t
	return true
}

// replace tries the best actions with others in place of those from index `from` up to, but not including, `to`.
func (s *reducer[F]) replace(from, to int, others ...action) bool {
	return s.active() && s.adopt(slices.Replace(s.best.actions(), from, to, others...))
}

// untilStable repeats a pass while it removes more than one action. Another round would seldom find more.
func (s *reducer[F]) untilStable(pass func()) {
	for before := math.MaxInt; len(s.best.done) < before-1; {
		before = len(s.best.done)
		pass()
	}
}

// beginsScene reports whether an action begins a part of the run that has a purpose of its own.
func beginsScene(a action) bool {
	return a.line.text != "" && !a.line.does(command.Settles, command.Restarts)
}

// parts returns the index of each action after the setup that begins a part, and the end of the last part.
func (s *reducer[F]) parts(begins func(action) bool) (bounds []int) {
	actions := s.best.actions()
	for i := setupOf(actions); i < len(actions); i++ {
		if len(bounds) == 0 || begins(actions[i]) {
			bounds = append(bounds, i)
		}
	}
	return append(bounds, s.removable())
}

// removable returns the number of actions before the one that has the finding.
func (s *reducer[F]) removable() int {
	if s.findsAfterActions {
		return len(s.best.done)
	}
	return len(s.best.done) - 1
}

// removeParts tries to remove half of the parts, then quarters, and so on. It ends with single parts, or with a fraction
// 1/finest of them if finest is not 0.
func (s *reducer[F]) removeParts(begins func(action) bool, finest int) {
	count, smallest := len(s.parts(begins)), 1
	if finest > 0 {
		smallest = max(1, count/finest)
	}
	for size := max(1, count/2); size >= smallest; size /= 2 {
		for at := 0; s.active(); {
			bounds := s.parts(begins)
			if at >= len(bounds)-1 {
				break
			}
			from, to := bounds[at], bounds[min(at+size, len(bounds)-1)]
			if from >= to || !s.replace(from, to) {
				at += size
			}
		}
	}
}

// removeEach tries to remove each action alone whose index is chosen. It begins with the first one, because the actions that
// depend on a removed one are not possible any more, and go with it.
func (s *reducer[F]) removeEach(chosen func(at int) bool) {
	for at := 1; at < s.removable(); {
		if !chosen(at) || !s.replace(at, at+1) {
			at++
		}
	}
}

// numberValuesInOrder gives the puts the values 1, 2, 3 and so on.
func (s *reducer[F]) numberValuesInOrder() {
	actions, puts := s.best.actions(), 0
	for i, a := range actions {
		if _, writes := a.line.Args["VALUE"]; writes {
			puts++
			actions[i].line = a.line.with("VALUE", fmt.Sprint(puts))
		}
	}
	if !slices.EqualFunc(actions, s.best.actions(), func(a, b action) bool { return a.line.text == b.line.text }) {
		s.try(actions)
	}
}
