package command

import (
	"cmp"
	"fmt"
	"strings"
	"unicode/utf8"

	"raftviz/cluster"
	"raftviz/cluster/condition"
	"raftviz/cluster/internal/stoppoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// anExpression is an expression of any type, up to the end of the line. Or it is a *stoppoint.Variable.
var anExpression = &Type{
	allowed: say.Word("an expression, such as node(1).commit"),
	readLine: func(rest string, v *view.View) (any, string, error) {
		text := cutComment(rest, conditionParts)
		x, err := condition.CompileExpression(text)
		if err == nil {
			return x, "", nil
		}
		variable, nodeErr := stoppoint.ParseVariable(text, runsProgram(v), func(word string) (view.NodeID, error) { return readNodeOfStop(word, v) })
		if variable == nil {
			return x, "", cmp.Or(nodeErr, err)
		}
		return variable, "", nil
	},
	write:      func(value any) string { return value.(fmt.Stringer).String() },
	candidates: conditionWords,
}

// maxPrinted is the length at which "print" cuts a value.
const maxPrinted = 1 << 16

// printValue runs the command "print".
func printValue(l *cluster.Lab, at int, a Args) (say.Sayer, error) {
	if v, isVariable := a["EXPR"].(*stoppoint.Variable); isVariable {
		return printVariable(l, at, v)
	}
	value, rest, err := a["EXPR"].(*condition.Expression).Fresh().Excerpt(&l.Step(at).View, utf8.UTFMax*maxPrinted)
	if err != nil {
		return nil, say.Errorf("%s: %w", "print", err)
	}
	if rest != "" {
		value = strings.ToValidUTF8(value, "") + "…"
	}
	return say.Line("%s", say.Cut(value, maxPrinted)), nil
}

// conditionsTopic is the argument of "help" for conditionsHelp.
const conditionsTopic = "conditions"

// conditionsHelp lists the names that conditions and expressions can use.
func conditionsHelp() say.Sayer {
	var l say.Lines
	l.Paragraph(say.Word(`A condition is true or false, such as leader == 2 && len(messages) > 0. "print" and "watch" also take other values, such as node(1).commit.`))
	for _, scope := range condition.Scopes() {
		var t say.Table
		for _, name := range scope.Names {
			t.Row("  "+name.Name, say.Word(name.Doc))
		}
		l.Linef("")
		l.Linef("names of %s", scope.Of)
		l.Append(&t)
	}
	return &l
}
