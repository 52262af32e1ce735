// Package condition evaluates the conditions of expect, until and breakpoints: expressions of
// github.com/expr-lang/expr about a view.
//
// The names in a condition are declared once, in the tags of the structs in names.go and in
// package record. The compiler, the error messages, completion and the reference page read
// them from there.
package condition

import (
	"errors"
	"math"
	"strings"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/file"
	"github.com/expr-lang/expr/vm"

	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// maxLength is the maximum length of a condition, in bytes.
const maxLength = 4096

// Condition is a compiled condition. It caches values of the last view, so that it is fast enough
// to be evaluated after every step. It is not safe for concurrent use.
type Condition struct{ source }

// source has what a Condition and an Expression have in common.
type source struct {
	text    string
	mistake error
	// evaluator is nil before the first evaluation, because a long script has many conditions.
	*evaluator
}

// evaluator evaluates one condition.
type evaluator struct {
	program *vm.Program
	// distance is nil before the first call of Distance.
	distance *vm.Program
	machine  vm.VM
	reader   reader
	budget   budget
	// held estimates the bytes of all values that the evaluations have made. The machine can still point to them.
	held int
}

// maxHeld limits evaluator.held between two evaluations.
const maxHeld = 1 << 20

// reusable ends an evaluation. It returns the evaluator for the next one, or nil if it may keep too much memory.
func (e *evaluator) reusable() *evaluator {
	const elementBytes = 16
	if e.held += e.budget.bytes + elementBytes*(e.budget.work+e.budget.ranges) + e.reader.entries.bytes; e.held > maxHeld {
		return nil
	}
	return e
}

// run evaluates a program in the view that the reader has read.
func (e *evaluator) run(program *vm.Program) (any, error) {
	return e.machine.Run(program, &e.reader.env)
}

// Compile compiles a condition. The error is one line with the column of the mistake. For an
// unknown name it lists the names that exist.
func Compile(text string) (*Condition, error) {
	text = say.NarrowCode(strings.TrimSpace(text))
	switch {
	case text == "":
		return nil, say.Errorf("a condition is missing; it is an expression such as leader == 2")
	case len(text) > maxLength:
		return nil, say.Errorf("the condition is too long; at most %d bytes are allowed", maxLength)
	}
	mistake, err := checked.check(text)
	if err != nil {
		return nil, err
	}
	return &Condition{text: text, mistake: mistake}, nil
}

func newEvaluator(text string, options ...expr.Option) (e *evaluator, err error) {
	e = &evaluator{reader: reader{used: make(map[string]bool), nodes: make(map[view.NodeID]cached), readies: make(map[view.NodeID][]*ready)}}
	e.machine.MemoryBudget = math.MaxUint // e.budget has the limits
	if e.program, err = e.budget.compile(text, &e.reader, options...); err != nil {
		return nil, explainCompile(text, err)
	}
	if e.reader.uncalled > 0 {
		return nil, say.Errorf("ready and readies need a node, as in ready(2)")
	}
	return e, e.reader.wrongNode
}

// Fresh returns the same condition without cached values. A command that is kept evaluates a fresh one, so that it does
// not keep a view in memory.
func (c *Condition) Fresh() *Condition { return &Condition{text: c.text, mistake: c.mistake} }

// begin prepares an evaluation in v.
func (c *Condition) begin(v *view.View) {
	if c.evaluator == nil {
		c.evaluator, _ = newEvaluator(c.text, expr.AsBool()) // Compile has checked the text
	}
	c.budget = budget{}
	c.reader.read(v)
}

func (c *Condition) end() { c.evaluator = c.reusable() }

// String returns the text.
func (s *source) String() string { return s.text }

// Holds reports whether the condition is true in v. It returns an error if the condition
// cannot be evaluated there, for example because it reads a field of an entry that does not
// exist. The error is ErrLimit if the evaluation needs too much work, and it matches ErrUnknown if the
// evaluation reads a value that the source of v does not know.
func (c *Condition) Holds(v *view.View) (bool, error) {
	return c.HoldsWith(v, pin.Pin{})
}

// HoldsWith is Holds with the meaning that a name had when a session was saved.
func (c *Condition) HoldsWith(v *view.View, p pin.Pin) (bool, error) {
	c.begin(v)
	defer c.end()
	if p.Available != nil && c.reader.used["available"] {
		c.reader.env.Available = p.Available(v)
	}
	out, err := c.run(c.program)
	if err != nil {
		return false, c.runtimeError(err)
	}
	return out.(bool), nil
}

// runtimeError returns the error of an evaluation in one line.
func (e *evaluator) runtimeError(err error) error {
	at, hasPlace := errors.AsType[*file.Error](err)
	if !hasPlace {
		return err
	}
	if unknown, ok := errors.AsType[unknownValue](err); ok {
		return unknown
	}
	switch {
	case e.budget.exceeded():
		return ErrLimit
	case missingName.MatchString(at.Message): // expr does not check the arguments of a function with several signatures
		return atColumn(at.Column, rephrase(missingName.ReplaceAllString(at.Message, "unknown name $1")))
	case e.budget.ranges > maxRanges:
		return exprLimit{atColumn(at.Column, say.New("the ranges are too long; one evaluation can have %d elements of ranges", maxRanges))}
	case at.Message == overBudget:
		return exprLimit{atColumn(at.Column, say.New("repeat makes at most %d copies", maxCopies))}
	}
	return atColumn(at.Column, oneLine(withoutAddresses(shorten(at.Message))))
}

// exprLimit is the error for a million elements of ranges or repetitions. It matches ErrLimit.
type exprLimit struct{ error }

func (exprLimit) Is(target error) bool { return target == ErrLimit }

// shorten cuts a text that can contain a value of any size.
func shorten(text string) string {
	if len(text) <= maxLength {
		return text
	}
	return strings.ToValidUTF8(text[:maxLength], "") + "…"
}
