// Package interp runs one file of Go without a compiler. go/types checks the file, and go/ssa turns it into simple
// instructions. So these two packages decide the scopes and the order of evaluation, and no source is rewritten.
//
// Values are those of package reflect, so the file can call compiled functions: see Library. A run is deterministic, and has
// limits. If the package cannot run a form as Go defines it, it says so with an *Unsupported.
package interp

import (
	"fmt"
	"reflect"
	"runtime"
	"strings"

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
	// depth is the number of calls that have not returned.
	depth int
	// inLibrary is set while a compiled function runs.
	inLibrary bool
	// mapRanges is the number of ranges over a map so far.
	mapRanges int
	scheduler
}

// The limits for one turn.
const (
	maxStatements = 100_000
	maxDepth      = 5_000
	maxAllocated  = 64 << 20
)

// NewMachine returns a machine that has run nothing.
func NewMachine(h Host) *Machine { return &Machine{Host: h, globals: map[*global]reflect.Value{}} }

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
	c.init.call(m, nil)
	c.entry.call(m, []reflect.Value{as(reflect.ValueOf(argument), c.parameter)})
	return nil
}

// Line returns the line of the current statement, or of the one that has failed. It is 0 before the first one.
func (m *Machine) Line() int { return m.line }

// Fail ends the run with an error. Only a function that the machine has called may call it.
func (m *Machine) Fail(err error) {
	m.note(err)
	panic(m.err)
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

// The texts of panics are parts of released states.
const (
	nilPointer = "nil pointer dereference"
	outOfRange = "index out of range"
)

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

// at is called before each statement.
func (m *Machine) at(line int) {
	m.line = line
	m.progress++
	if m.statements++; m.statements > maxStatements {
		m.Fail(say.Errorf("the loop does not come back to n.Ready(): it has run %d statements for one Ready", maxStatements))
	}
}

// allocate is called before the file gets memory for count values of a size.
func (m *Machine) allocate(count, size int) {
	if count < 0 {
		m.panics("make with a negative size")
	}
	if m.allocated += min(count, maxAllocated+1) * size; m.allocated > maxAllocated {
		m.refuse(tooMuchMemory())
	}
}

func tooMuchMemory() *say.Text {
	return say.New("a loop that needs more than %d MiB for one Ready", maxAllocated>>20)
}
