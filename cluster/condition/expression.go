package condition

import (
	"math"
	"reflect"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Expression is like a Condition, but its value can have any type. It is not safe for concurrent use.
type Expression struct{ source }

// CompileExpression compiles an expression. Its errors are like those of Compile.
func CompileExpression(text string) (*Expression, error) {
	text = say.NarrowCode(strings.TrimSpace(text))
	switch {
	case text == "":
		return nil, say.Errorf("an expression is missing, such as node(1).commit")
	case len(text) > maxLength:
		return nil, say.Errorf("the expression is too long; at most %d bytes are allowed", maxLength)
	}
	e, err := newEvaluator(text)
	if err != nil {
		return nil, err
	}
	return &Expression{text: text, mistake: e.findMistake(text)}, nil
}

// Fresh returns the same expression without cached values: see Condition.Fresh.
func (x *Expression) Fresh() *Expression { return &Expression{text: x.text, mistake: x.mistake} }

// Value returns the whole value in v, in one line. A node, an entry and a message have all their fields, with ? for one that
// the source of v does not know. The errors are those of Condition.Holds.
func (x *Expression) Value(v *view.View) (string, error) {
	text, _, err := x.Excerpt(v, math.MaxInt)
	return text, err
}

// Excerpt returns at most limit bytes of what Value returns, without making the rest. digest tells values with the same
// beginning apart. It is "" if the text is complete.
func (x *Expression) Excerpt(v *view.View, limit int) (text, digest string, err error) {
	if x.evaluator == nil {
		x.evaluator, _ = newEvaluator(x.text) // CompileExpression has checked the text
		if !x.isScalar() {
			x.reader.useWholeValues()
		}
	}
	defer func() { x.evaluator = x.reusable() }()
	value, err := x.evaluate(v)
	if mayUseEntries := x.budget.readEntries || x.reader.computesField; mayUseEntries && !x.isScalar() && !x.reader.used["entries"] {
		x.reader.used["entries"] = true // they can be large, so the first evaluation has left them out
		value, err = x.evaluate(v)
	}
	if err != nil {
		return "", "", err
	}
	out := excerpt{reader: &x.reader, limit: limit}
	out.value(value)
	return string(out.text), out.digest(), nil
}

// ReadyArguments returns the nodes for which the expression calls ready(N) in v, in the order of the calls.
func (x *Expression) ReadyArguments(v *view.View) []view.NodeID {
	e, _ := newEvaluator(x.text) // CompileExpression has checked the text
	_, _ = e.evaluate(v)         // the calls before an error count too
	return e.reader.readyArguments
}

// evaluate returns the value in v, if the budget also allows reading all of it.
func (e *evaluator) evaluate(v *view.View) (any, error) {
	e.budget = budget{}
	e.reader.read(v)
	value, err := e.run(e.program)
	if err != nil {
		return nil, e.runtimeError(err)
	}
	if !e.budget.canRead(value) {
		return nil, ErrLimit
	}
	return value, nil
}

func (e *evaluator) isScalar() bool {
	switch e.program.Node().Type().Kind() {
	case reflect.Bool, reflect.Int, reflect.Uint64, reflect.String:
		return true
	}
	return false
}

// useWholeValues makes the reader also fill the fields that an expression does not name, except the entries of messages.
func (r *reader) useWholeValues() {
	names := []string{"kv", "progress"}
	if r.used["$env"] {
		names = append(names, envNames...)
	}
	for _, name := range names {
		r.used[name] = true
	}
}

// useArgumentsOf makes the reader fill all fields if a builtin function reads fields that the text does not name.
func (r *reader) useArgumentsOf(builtin string) {
	if builtin == "toJSON" {
		r.useWholeValues()
		r.used["entries"] = true
	}
}

// canRead pays for reading all of a value, and reports whether the budget was enough.
func (b *budget) canRead(value any) (enough bool) {
	defer func() {
		if b.exceeded() {
			_ = recover()
		}
	}()
	b.read(reflect.ValueOf(value), 0)
	return true
}
