package stoppoint

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has what only a program that records its lines can stop at. No step has these lines, so Hits does not find them.

// Site is such a line. File has no folder. Function is "" unless the line is the head of one, such as "kvstore.Propose".
type Site struct {
	File     string
	Line     int
	Function string
}

// function stops at each call of a function of a program.
type function struct {
	name string
	// hasKeyword is set for "func send". Without it, that word means a stage.
	hasKeyword bool
}

func (f function) String() string {
	if f.hasKeyword {
		return "func " + f.name
	}
	return f.name
}

func (function) hits(*view.Step, *view.Node) []Hit { return nil }

func (f function) isAt(s Site) bool {
	return s.Function == f.name || strings.HasSuffix(s.Function, "."+f.name)
}

// nameForm matches a function or a variable.
var nameForm = regexp.MustCompile(`^(func |var )?([\pL_][\pL\d_]*(?:\.[\pL_][\pL\d_]*)*)(?:\(\))?(?: on (\S+))?$`)

// parseName reads a name after a keyword, which is optional if mayBeBare is set. Both results are nil for another text.
func parseName(keyword, text string, mayBeBare bool, readNode func(string) (view.NodeID, error)) (v *Variable, err error) {
	m := nameForm.FindStringSubmatch(strings.Join(strings.Fields(say.Narrow(text)), " "))
	if m == nil || m[1] != keyword && !(m[1] == "" && mayBeBare) {
		return nil, nil
	}
	v = &Variable{Name: m[2], hasKeyword: m[1] != ""}
	if m[3] != "" {
		v.Node, err = readNode(m[3])
	}
	if err != nil {
		return nil, err
	}
	return v, nil
}

// ParseFunction is Parse for a function. The word "func" is optional if mayBeBare is set.
func ParseFunction(text string, mayBeBare bool, readNode func(word string) (view.NodeID, error)) (*Point, error) {
	v, err := parseName("func ", text, mayBeBare, readNode)
	if v == nil {
		return nil, err
	}
	return &Point{function{v.Name, v.hasKeyword}, v.Node}, nil
}

// resolveFunction also knows the name of a method with its receiver's variable, as in "rc.replayWAL".
func (c Cluster) resolveFunction(f function) (_ target, reason *say.Text) {
	short := function{f.name[strings.LastIndexByte(f.name, '.')+1:], true}
	switch {
	case slices.ContainsFunc(c.Sites, f.isAt):
		return f, nil
	case slices.ContainsFunc(c.Sites, short.isAt):
		short.hasKeyword = f.hasKeyword || parseTarget(short.name) != nil
		return short, nil
	case c.Sites == nil:
		return field(anyReady), say.New("only a program that records its lines can stop at a function")
	}
	names := say.Each(c.Sites, func(s Site) string { return s.Function[strings.LastIndexByte(s.Function, '.')+1:] })
	reason = say.New("the program has no function %s", say.Cut(f.name, maxEchoColumns))
	if meant := say.Intended(short.name, slices.DeleteFunc(names, func(name string) bool { return name == "" })); meant != "" {
		return function{meant, parseTarget(meant) != nil}, reason
	}
	if meant := guessTarget([]string{strings.ToLower(f.name)}); meant != nil {
		return meant, reason
	}
	return function{name: "main"}, reason
}

// IsRecorded reports whether a point stops at a Site.
func (p *Point) IsRecorded() bool {
	l, _ := p.target.(line)
	_, isFunction := p.target.(function)
	return l.isRecorded || isFunction
}

// IsAtSite reports whether a point stops a node at a Site.
func (p *Point) IsAtSite(id view.NodeID, s Site) bool {
	if f, isFunction := p.target.(function); isFunction {
		return f.isAt(s) && (p.node == 0 || p.node == id)
	}
	return p.IsRecorded() && p.IsAtLine(id, s.File, s.Line)
}

// Variable names a variable of a program, on one node or on all.
type Variable struct {
	Name string
	// Node is 0 for all nodes.
	Node view.NodeID
	// hasKeyword is set for "var term". Without it, that word has its meaning in conditions.
	hasKeyword bool
}

// IsOf reports whether the variable is meant on a node.
func (v *Variable) IsOf(id view.NodeID) bool { return v.Node == 0 || v.Node == id }

// String returns the variable as ParseVariable reads it.
func (v *Variable) String() string {
	text := v.Name
	if v.hasKeyword {
		text = "var " + text
	}
	if v.Node != 0 {
		text += fmt.Sprintf(" on %d", v.Node)
	}
	return text
}

// ParseVariable reads a variable. The word "var" is optional if mayBeBare is set. Both results are nil for another text.
func ParseVariable(text string, mayBeBare bool, readNode func(word string) (view.NodeID, error)) (*Variable, error) {
	return parseName("var ", text, mayBeBare, readNode)
}
