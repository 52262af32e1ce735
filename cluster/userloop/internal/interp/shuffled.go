package interp

import (
	"reflect"
	"slices"

	"raftviz/cluster/internal/random"
)

// shuffled is the scheduler for Host.Shuffle. In each turn the goroutines get random priorities, and the first one runs
// that can. So a goroutine can be late for a whole turn, which a random choice at each point would hardly ever give. At a
// few random points, the running one gets the lowest priority.
type shuffled struct {
	m      *Machine
	chance *random.Stream
	// order has all goroutines by priority, also the main one.
	order []*goroutine
	// patience is the number of time slices and timers that can still pass in this turn, while a goroutine that could run
	// does not.
	patience int
}

const (
	// syncsPerChange is the mean number of synchronisations between two changes of the priorities.
	syncsPerChange = 8
	// maxPatience keeps the time slices of a turn well below maxStatements.
	maxPatience = 1024
)

func (*shuffled) endTurn()           {}
func (*shuffled) read(reflect.Value) {}

func (s *shuffled) beforeCall()         { s.beforeSync() }
func (s *shuffled) firstCase(n int) int { return s.chance.Below(n) }

func (s *shuffled) beginTurn() {
	for i := range s.order {
		k := s.chance.Below(i + 1)
		s.order[i], s.order[k] = s.order[k], s.order[i]
	}
	// Twice the patience is half as likely, so the mean cost stays low.
	for s.patience = 0; s.patience < maxPatience && s.chance.OneIn(2); {
		s.patience = max(2*s.patience, 1)
	}
}

func (s *shuffled) started(g *goroutine) {
	s.order = slices.Insert(s.order, s.chance.Below(len(s.order)+1), g)
}

func (s *shuffled) beforeSync() {
	if s.patience == 0 && s.chance.OneIn(syncsPerChange) {
		s.demote()
	}
	if s.m.inMain() {
		s.runOthers()
	} else {
		s.m.pause()
	}
}

func (s *shuffled) interrupts() bool {
	if s.patience > 0 {
		s.patience--
		return false
	}
	s.demote()
	s.m.hurried = s.m.hurried || s.m.usesTime
	return true
}

// demote gives the current goroutine the lowest priority.
func (s *shuffled) demote() {
	s.remove(s.m.current)
	s.order = append(s.order, s.m.current)
}

func (s *shuffled) remove(g *goroutine) {
	i := slices.Index(s.order, g)
	s.order = slices.Delete(s.order, i, i+1)
}

func (s *shuffled) canRun(g *goroutine) bool {
	if g.awaited != nil && s.m.isStuck(g.awaited) {
		return false
	}
	waitsForInput := g == s.m.main && s.m.turnEnds
	return g.waitsFor <= s.m.changes && !waitsForInput
}

// firstToRun returns the first index, at least `from`, of a goroutine that can run. It returns -1 for none.
func (s *shuffled) firstToRun(from int) int {
	for i := from; i < len(s.order); i++ {
		if s.canRun(s.order[i]) {
			return i
		}
	}
	return -1
}

// runOthers runs goroutines until the main one is the first that can run, or until one is interrupted.
func (s *shuffled) runOthers() (happened bool) {
	from := 0 // no goroutine before it can run
	for before := s.m.interruptions; s.m.interruptions == before; happened = true {
		first := s.firstToRun(from)
		from = 0
		switch {
		case first > 0 && s.skipsTime(): // a goroutine before it may wait for a timer
		case first < 0 || s.order[first] == s.m.main:
			return happened
		default:
			g, changes, started := s.order[first], s.m.changes, s.m.started
			if s.m.resume(g); g.ended {
				s.remove(g)
			}
			if s.m.changes == changes && s.m.started == started {
				from = first
			}
		}
	}
	return true
}

// skipsTime lets a timer fire although a goroutine could run, if there is patience left. A real one can be that slow.
func (s *shuffled) skipsTime() bool {
	if s.patience == 0 || s.m.turnEnds && s.m.Served() || !s.m.skipToTimer(s.m.isOfTurn) {
		return false
	}
	s.patience--
	s.m.hurried = true
	return true
}
