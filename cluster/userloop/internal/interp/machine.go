// Package interp runs one file of Go without a compiler. go/types checks the file, and go/ssa turns it into simple
// instructions. So these two packages decide the scopes and the order of evaluation.
//
// Values are those of package reflect, so the file can call compiled functions: see Library. A run is deterministic, and has
// limits. If the package cannot run a form as Go defines it, it says so with an *Unsupported.
package interp

import (
	"fmt"
	"reflect"
	"runtime"
	"strings"
	"sync/atomic"
	"weak"

	"raftviz/cluster/internal/random"
	"raftviz/cluster/say"
)

// Unsupported is the error for a form that the interpreter does not run. The file need not be wrong.
type Unsupported struct {
	// What names the form.
	What any
}

func (u *Unsupported) Error() string { return fmt.Sprint("cannot run ", u.What) }

// Host connects a Machine to the program that runs it.
type Host struct {
	// Print gets what the file prints.
	Print func(string)
	// Input is the channel with the host's values. The machine calls Next in place of a receive from it. Each value begins a
	// turn, for which the limits count.
	Input reflect.Value
	Next  func() reflect.Value
	// Delay is the number of calls of Pass for which a goroutine waits. It runs earlier if the main goroutine waits.
	Delay int
	// Shuffle replaces Delay by random choices of goroutines and of cases, unless it is nil. Data races are errors then.
	Shuffle *random.Stream
	// Strict refuses the forms for which one run does not show what compiled Go does.
	Strict bool
	// Waits is called whenever the main goroutine offers to receive from the Input.
	Waits func()
	// Served reports whether the file has made all calls that the host expects in this turn.
	Served func() bool
	// Ticks returns the number of ticks since the start.
	Ticks func() int
	// Reached is nil, or has a flag for each of File.Places, which the machine sets. Machines can share it.
	Reached []atomic.Bool
}

// Machine is one run of a Code, with its variables and goroutines.
type Machine struct {
	Host
	line    int
	globals map[*global]reflect.Value
	// err is the first reason to end the run. It is kept here, because fmt recovers from the panics of methods.
	err error
	// statements and allocated count for the current turn.
	statements, allocated int
	// largest determines their limits.
	largest inputSize
	// depth is the number of calls that have not returned.
	depth int
	// inLibrary is set while a compiled function runs.
	inLibrary bool
	// mapRanges is the number of ranges over a map so far.
	mapRanges int
	// turn is the number of values from the Input so far.
	turn int
	// races is nil without Shuffle.
	races *races
	threads
	clock
	kept
}

// NewMachine returns a machine that has run nothing.
func NewMachine(h Host) *Machine {
	m := &Machine{Host: h, globals: map[*global]reflect.Value{}, kept: kept{samples: map[weak.Pointer[byte]]int{}}}
	m.main = &goroutine{}
	m.current, m.scheduler = m.main, &delayed{m: m}
	if h.Shuffle != nil {
		m.scheduler = &shuffled{m: m, chance: h.Shuffle, order: []*goroutine{m.main}}
		m.races, m.preempts = newRaces(), true
	}
	return m
}

// beginTurn is called after each value of the Input.
func (m *Machine) beginTurn() {
	m.turn++
	m.statements, m.allocated, m.interruptions, m.lateSkips, m.main.slice = 0, 0, 0, 0, 0
	if m.races != nil && m.turn%periodTurns == 0 {
		m.races.beginPeriod()
	}
	m.scheduler.beginTurn()
	m.followTicks()
}

// Run initialises the package variables, and calls the entry of the code. It returns nil if the entry returns. After a panic
// it runs no deferred calls.
func (m *Machine) Run(c *Code, argument any) (err error) {
	defer m.stopGoroutines()
	defer func() {
		if value := recover(); value != nil {
			m.note(m.errorOf(value))
			err = m.err
		}
	}()
	for _, initialise := range c.inits {
		initialise.call(m, nil)
	}
	c.entry.call(m, []reflect.Value{as(reflect.ValueOf(argument), c.parameter)})
	m.beforeExit()
	return nil
}

// Line returns the line of the current statement, or of the one that has failed. It is 0 before the first one.
func (m *Machine) Line() int { return m.line }

// Fail ends the run with an error. Only a function that the machine has called may call it.
func (m *Machine) Fail(err error) {
	m.note(err)
	panic(m.err)
}

// FailIn is Fail for another line than the current one.
func (m *Machine) FailIn(line int, err error) {
	m.line = line
	m.Fail(err)
}

func (m *Machine) note(err error) {
	if m.err == nil {
		m.err = err
	}
}

// refuse ends the run at a form that the interpreter does not run.
func (m *Machine) refuse(what any) { m.Fail(&Unsupported{what}) }

// maxPanicColumns limits the text of a panic, which is a part of an event.
const maxPanicColumns = 200

// panics ends the run with a panic that compiled Go has too.
func (m *Machine) panics(value any) {
	m.Fail(say.Errorf("panic: %v", say.Cut(say.Printable(strings.TrimSpace(fmt.Sprint(value))), maxPanicColumns)))
}

// nilPointer is the text of a panic.
const nilPointer = "nil pointer dereference"

// errOutOfRange has no arguments, because the checksums of older sessions cover this form.
var errOutOfRange = say.Errorf("panic: index out of range")

// beforeExit is called before the file ends its run on purpose. That is no mistake if it reacts to a timeout that the
// scheduler has caused.
func (m *Machine) beforeExit() {
	if m.hurried {
		m.refuse(say.Word("a loop that stops after a timeout, because the check lets each call take any time; remove the timeout"))
	}
}

// sharedPanics are parts of the panics that the interpreter leaves to Go's runtime.
var sharedPanics = []string{"divide by zero", "entry in nil map", "unhashable", "uncomparable", "closed channel", "nil channel"}

// errorOf tells the panics that compiled Go has too from those of the interpreter.
func (m *Machine) errorOf(value any) error {
	e, ok := value.(runtime.Error)
	if !ok {
		return &Unsupported{say.Word("this statement")}
	}
	text := strings.TrimPrefix(e.Error(), "runtime error: ")
	for _, part := range sharedPanics {
		if strings.Contains(text, part) {
			return say.Errorf("panic: %s", text)
		}
	}
	if m.inLibrary && strings.Contains(text, nilPointer) {
		return say.Errorf("panic: %s", nilPointer)
	}
	return &Unsupported{say.Word("this statement")}
}

// reach notes that the run has come to one of File.Places.
func (m *Machine) reach(place int) {
	if m.Reached != nil && !m.Reached[place].Load() { // a write would slow down the other cores
		m.Reached[place].Store(true)
	}
}

// at is called before each statement.
func (m *Machine) at(line int) {
	m.line = line
	m.progress++
	if m.statements++; m.statements > m.largest.maxStatements() {
		m.exceedStatements()
	}
	if m.current.slice++; m.preempts && m.current.slice > sliceStatements {
		m.endSlice()
	}
}

// allocate is called before the file gets memory for count values of a size.
func (m *Machine) allocate(count, size int) {
	if count < 0 {
		m.Fail(say.Errorf("panic: %s", "make with a negative size"))
	}
	limit := m.largest.maxAllocated()
	if m.allocated += min(count, limit+1) * size; m.allocated > limit {
		m.refuse(tooMuchMemory(limit))
	}
}

func tooMuchMemory(limitBytes int) *say.Text {
	return say.New("a loop that needs more than %d MiB for one Ready", limitBytes>>20)
}
