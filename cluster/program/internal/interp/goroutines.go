package interp

import (
	"iter"
	"reflect"
	"slices"

	"raftviz/cluster/say"
)

// scheduler has the goroutines of a machine. They are coroutines: only the main goroutine lets one run, and it then runs
// until it ends or waits.
type scheduler struct {
	goroutines []*goroutine
	// current is nil while the main goroutine runs.
	current *goroutine
	// turnEnds is set while the main goroutine waits for the Input.
	turnEnds bool
	// progress grows whenever a goroutine does something.
	progress int
	// blocked has the operations on channels that wait.
	blocked []*selection
	// unguarded has what goroutines have read at the end of the last turn, without any synchronisation.
	unguarded []read
}

type goroutine struct {
	// run is its call. next and stop are those of its coroutine, nil before it has run.
	run  func()
	next func() (struct{}, bool)
	stop func()
	// yield returns to the main goroutine. It reports whether the run goes on.
	yield func(struct{}) bool
	// line and depth are those of the machine when it goes on, and left is the rest of its Delay.
	line, depth, left int
	reads             []read
	synchronises      bool
}

// read is memory that a goroutine has read in a line, and its content when the goroutine stopped.
type read struct {
	memory, content reflect.Value
	line            int
}

// maxGoroutines limits the goroutines that wait. A Ready has far fewer messages.
const maxGoroutines = 10_000

// intrinsics are the functions without a body in standardSources.
var intrinsics = map[string]func(*Machine){"sync.wait": (*Machine).wait, "sync.synchronise": (*Machine).synchronise}

// start runs a go statement.
func (m *Machine) start(run func()) {
	if len(m.goroutines) == maxGoroutines {
		m.refuse(say.New("more than %d goroutines", maxGoroutines))
	}
	m.goroutines = append(m.goroutines, &goroutine{run: run, line: m.line, depth: 1, left: m.Delay})
	if m.Delay == 0 && m.current == nil {
		m.resume(m.goroutines[len(m.goroutines)-1])
	}
}

// Pass lets those goroutines run that have waited for their Delay. It does nothing in one of them.
func (m *Machine) Pass() {
	if m.current != nil {
		return
	}
	for _, g := range slices.Clone(m.goroutines) {
		if g.left--; g.left <= 0 {
			m.resume(g)
		}
	}
}

// Unawaited reports whether a goroutine runs while the main goroutine waits for the Input. So in compiled Go, it could also
// run in a later turn.
func (m *Machine) Unawaited() bool { return m.current != nil && m.turnEnds }

// resume runs a goroutine until it ends or waits.
func (m *Machine) resume(g *goroutine) {
	if g.next == nil {
		g.next, g.stop = iter.Pull(func(yield func(struct{}) bool) {
			g.yield = yield
			g.run()
		})
	}
	line, depth, inLibrary := m.line, m.depth, m.inLibrary
	m.current, m.line, m.depth, m.inLibrary = g, g.line, g.depth, false
	if _, waits := g.next(); !waits {
		m.goroutines = slices.DeleteFunc(m.goroutines, func(x *goroutine) bool { return x == g })
		m.progress++
	}
	for _, r := range g.reads {
		if !g.synchronises {
			m.unguarded = append(m.unguarded, read{r.memory, clone(r.memory), r.line})
		}
	}
	g.line, g.depth, g.left, g.reads = m.line, m.depth, m.Delay, nil
	m.current, m.line, m.depth, m.inLibrary = nil, line, depth, inLibrary
}

// resumeAll lets each goroutine run, and reports whether one of them has done something.
func (m *Machine) resumeAll() bool {
	before := m.progress
	for _, g := range slices.Clone(m.goroutines) {
		m.resume(g)
	}
	return m.progress != before
}

// wait lets other goroutines run, because the current one cannot go on. The caller must then try again.
func (m *Machine) wait() {
	switch {
	case m.current == nil && !m.resumeAll():
		m.Fail(say.Errorf("the loop waits for ever in this line, and does not come back to n.Ready()"))
	case m.current != nil && !m.current.yield(struct{}{}):
		panic("stopped")
	}
}

// stopGoroutines ends the coroutines at the end of a run.
func (m *Machine) stopGoroutines() {
	line := m.line
	for _, g := range m.goroutines {
		if g.stop != nil {
			func() {
				defer func() { _ = recover() }() // the panic of wait
				g.stop()
			}()
		}
	}
	m.line = line
}

// synchronise is called for each use of a channel or of package sync.
func (m *Machine) synchronise() {
	m.progress++
	if m.current != nil {
		m.current.synchronises = true
	}
}

// endTurn lets all goroutines run as far as they can. A real one could run later, so the next turn must not change what it
// reads.
func (m *Machine) endTurn() {
	for _, r := range m.unguarded {
		if !identical(r.memory, r.content) {
			m.line = r.line
			m.Fail(say.Errorf("data race: a goroutine can still read here what the loop changes for the next Ready; give it a copy"))
		}
	}
	m.unguarded, m.turnEnds = nil, true
	for m.resumeAll() {
	}
	m.turnEnds = false
}

func (m *Machine) noteRead(memory reflect.Value) {
	if m.Unawaited() && !m.current.synchronises {
		m.current.reads = append(m.current.reads, read{memory: memory, line: m.line})
	}
}

// noteElementsRead is noteRead for the elements of v, if it is a slice.
func (m *Machine) noteElementsRead(v reflect.Value) {
	if m.Unawaited() && v.Kind() == reflect.Slice && v.Len() > 0 {
		m.noteRead(reflect.NewAt(reflect.ArrayOf(v.Len(), v.Type().Elem()), v.UnsafePointer()).Elem())
	}
}
