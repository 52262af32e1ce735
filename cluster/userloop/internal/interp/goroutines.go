package interp

import (
	"iter"
	"reflect"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/userloop/internal/vclock"
)

// threads has the goroutines of a machine. They are coroutines: only the main goroutine lets one run, and it then runs
// until it ends or pauses.
type threads struct {
	scheduler scheduler
	// goroutines does not have the main one.
	goroutines    []*goroutine
	main, current *goroutine
	// started is the number of go statements so far.
	started int
	// turnEnds is set while the main goroutine waits for the Input.
	turnEnds bool
	// progress grows whenever a goroutine does something, and changes only if that can end the wait of another one.
	progress, changes int
	// closes is the number of closed channels.
	closes int
	// blocked has the operations on channels that wait.
	blocked []*selection
	// preempts is set if a goroutine that runs for long is interrupted. interruptions counts that for the other goroutines
	// than the main one, in this turn.
	preempts      bool
	interruptions int
}

// scheduler decides which goroutine runs.
type scheduler interface {
	// beginTurn is called with each value of the Input, and endTurn before the goroutines finish their work on it.
	beginTurn()
	endTurn()
	// started is called with a new goroutine.
	started(*goroutine)
	// beforeCall is called before a call of the host, and beforeSync before a synchronisation. Others can run meanwhile.
	beforeCall()
	beforeSync()
	// runOthers is called while the main goroutine waits. It reports whether anything has happened.
	runOthers() bool
	// interrupts reports whether the current goroutine must let the others run, at the end of its time slice.
	interrupts() bool
	// firstCase returns the case with which a select of n cases begins.
	firstCase(n int) int
	// read is called for each read of memory.
	read(memory reflect.Value)
}

type goroutine struct {
	// run is its call. next and stop are those of its coroutine, nil before it has run.
	run  func()
	next func() (struct{}, bool)
	stop func()
	// yield returns to the main goroutine. It reports whether the run goes on.
	yield func(struct{}) bool
	ended bool
	// line and depth are those of the machine when it goes on.
	line, depth int
	// slice is the number of statements since it has waited or was interrupted.
	slice int
	// waitsFor is the value of threads.changes from which it may be able to go on.
	waitsFor int
	// awaited is nil, or the selection that it waits for: see waitForChannels.
	awaited *selection
	now     vclock.Moment
	delayState
}

const (
	// maxGoroutines limits the goroutines that wait. A Ready has far fewer messages.
	maxGoroutines = 10_000
	// sliceStatements is the length of a time slice. A goroutine that polls wastes it, so it is short.
	sliceStatements = 30
)

func (m *Machine) inMain() bool { return m.current == m.main }

// start starts a goroutine, before which `past` happens.
func (m *Machine) start(run func(), past vclock.Clock) {
	if len(m.goroutines) == maxGoroutines {
		m.refuse(say.New("more than %d goroutines", maxGoroutines))
	}
	m.started++
	g := &goroutine{run: run, line: m.line, depth: 1}
	if m.races != nil {
		g.now = vclock.Moment{Epoch: m.races.nextEpoch(m.started), Past: past}
	}
	m.goroutines = append(m.goroutines, g)
	m.scheduler.started(g)
}

// Pass lets other goroutines run before a call of the host.
func (m *Machine) Pass() { m.scheduler.beforeCall() }

// Unawaited reports whether a goroutine runs while the main goroutine waits for the Input. So in compiled Go, it could also
// run in a later turn.
func (m *Machine) Unawaited() bool { return !m.inMain() && m.turnEnds }

// resume runs a goroutine until it ends or pauses.
func (m *Machine) resume(g *goroutine) {
	if g.next == nil {
		g.next, g.stop = iter.Pull(func(yield func(struct{}) bool) {
			g.yield = yield
			g.run()
		})
	}
	line, depth, inLibrary := m.line, m.depth, m.inLibrary
	m.current, m.line, m.depth, m.inLibrary = g, g.line, g.depth, false
	if _, pauses := g.next(); !pauses {
		m.goroutines = slices.DeleteFunc(m.goroutines, func(x *goroutine) bool { return x == g })
		g.ended = true
		m.progress++
	}
	g.line, g.depth = m.line, m.depth
	m.current, m.line, m.depth, m.inLibrary = m.main, line, depth, inLibrary
}

// pause returns from another goroutine to the main one.
func (m *Machine) pause() {
	if !m.current.yield(struct{}{}) {
		panic("stopped")
	}
}

// wait lets other goroutines run, because the current one cannot go on. The caller must then try again.
func (m *Machine) wait() {
	m.current.slice, m.current.waitsFor = 0, m.changes+1
	if !m.inMain() {
		m.pause()
	} else if !m.scheduler.runOthers() && !m.skipToTimer(anyTimer) {
		m.Fail(say.Errorf("the loop waits for ever in this line, and does not come back to n.Ready()"))
	}
	m.current.waitsFor = 0
}

// endSlice interrupts a goroutine that has run for long. It may poll for the work of another one, or for the time.
func (m *Machine) endSlice() {
	m.current.slice = 0
	if !m.scheduler.interrupts() {
		return
	}
	if m.inMain() {
		m.scheduler.runOthers()
	} else {
		m.interruptions++
		m.pause()
	}
	m.advance(sliceTime)
}

// exceedStatements is called at the limit of statements. The delayed scheduler interrupts goroutines only from here on,
// so that all runs within the limit keep their order.
func (m *Machine) exceedStatements() {
	canPoll := len(m.goroutines) > 0 || m.usesTime
	switch {
	case canPoll && !m.preempts:
		m.preempts, m.statements = true, 0
	case m.Shuffle != nil && (m.interruptions > 0 || !m.inMain()):
		m.refuse(say.New("goroutines that are still busy after %d statements for one Ready", m.largest.maxStatements()))
	default:
		m.Fail(say.Errorf("the loop does not come back to n.Ready(): it has run %d statements for one Ready", m.largest.maxStatements()))
	}
}

// stopGoroutines ends the coroutines at the end of a run.
func (m *Machine) stopGoroutines() {
	line := m.line
	for _, g := range m.goroutines {
		if g.stop != nil {
			func() {
				defer func() { _ = recover() }() // the panic of pause
				g.stop()
			}()
		}
	}
	m.line = line
}

// synchronise is called for each use of a channel or of package sync.
func (m *Machine) synchronise() {
	m.progress++
	m.changes++
	m.current.synchronises = true
}

// finishTurn lets all goroutines run as far as they can. One that polls never waits, so it runs only until the host
// has all that it expects.
func (m *Machine) finishTurn() {
	m.scheduler.endTurn()
	m.turnEnds = true
	for before := m.interruptions; m.scheduler.runOthers(); {
		if m.interruptions > before+len(m.goroutines) && m.Served() {
			break
		}
	}
	m.turnEnds = false
}
