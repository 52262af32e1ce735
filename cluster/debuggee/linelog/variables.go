package linelog

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
)

// Variable is a variable, a field or an element with its value at one moment.
type Variable struct {
	// Name is as in the source, such as "rd.Entries". A field for which a line has no name has that of its receiver's type, such
	// as "raftNode.appliedIndex".
	Name string
	// Value is "" if it is unknown. It says what it leaves out, as in "{… 12 keys}".
	Value string
	// Recorded is Value with all that was recorded, and with the marks of wire.BytesBegin.
	Recorded string
	// Table has a value of raft in rows, with the same marks as Recorded. It is "" for other values.
	Table string
	// Before is the value before a change, "" for a new variable, and unknownBefore if it could not be read.
	Before            string
	IsUsed, IsChanged bool
	// IsConstant is set if no line assigns it, and it has not changed since the step in which its process has started. It is
	// also set for a value of a library, of which only the type is known.
	IsConstant bool
	// IsUnreadable is set if the value is unknown because another goroutine could have been writing it.
	IsUnreadable bool
	// IsReady is set for a raft.Ready.
	IsReady bool
	// isOfOtherLine is set for a change that a callee or another goroutine has made.
	isOfOtherLine bool
}

const unknownBefore = "?"

// lasting is a wire.Variable with the marks of its text.
type lasting struct {
	wire.Variable
	isConstant bool
}

// maxValueColumns limits the text of a value.
const maxValueColumns = 400

func cut(text string) string { return say.English(say.Cut(text, maxValueColumns)) }

// bytesInText matches the bytes of some data with their marks.
var bytesInText = regexp.MustCompile("(" + wire.BytesBegin + "[^" + wire.BytesEnd + "]*)?" + wire.BytesEnd)

// short returns a text without the bytes of its data, within maxValueColumns.
func short(text string) string {
	if strings.Contains(text, wire.BytesEnd) {
		text = bytesInText.ReplaceAllString(text, "")
	}
	if len(text) <= maxValueColumns {
		return text
	}
	return cut(text)
}

var showsBytes = strings.NewReplacer(wire.BytesBegin, " ", wire.BytesEnd, "")

// Whole returns all that was recorded of a value, with the bytes of its data.
func Whole(v Variable) string { return showsBytes.Replace(cmp.Or(v.Table, v.Recorded, v.Value)) }

// Items returns the rows of a table that begin the items of a list, without the bytes of their data.
func Items(v Variable) []string {
	return slices.DeleteFunc(strings.Split(bytesInText.ReplaceAllString(v.Table, ""), "\n"), func(row string) bool { return !strings.HasPrefix(row, "  [") })
}

// variableOf reads the marks of a text.
func variableOf(key, text string) Variable {
	v := Variable{}
	v.Name, _, _ = strings.Cut(key, "#")
	if v.IsUnreadable = strings.HasPrefix(text, wire.Unreadable); v.IsUnreadable {
		return v // the last known text follows, but it only serves to find a change
	}
	text, v.Table, _ = strings.Cut(text, wire.TableMark)
	text, v.IsReady = strings.CutPrefix(text, wire.IsReady)
	if text, v.IsConstant = strings.CutPrefix(text, wire.Opaque); v.IsConstant {
		text = "(" + text + ")"
	}
	v.Value, v.Recorded = short(text), text
	return v
}

// changeOf returns false unless a value is known to have changed. before is "" for a new variable.
func changeOf(key, before, now string) (v Variable, isChanged bool) {
	if before == now {
		return v, false
	}
	lastKnown, wasUnreadable := strings.CutPrefix(before, wire.Unreadable)
	old, v := variableOf(key, lastKnown), variableOf(key, now)
	if v.Before, v.IsChanged = old.Value, true; wasUnreadable {
		v.Before = unknownBefore
	}
	return v, v.Value != old.Value && v.Value != "" && !v.IsConstant
}

// isSame reports whether two variables with different names can be one, such as "rc.appliedIndex" and "raftNode.appliedIndex".
func isSame(a, b Variable) bool {
	areFields := strings.Contains(a.Name, ".") && strings.Contains(b.Name, ".")
	return a.Name == b.Name || areFields && a.Value == b.Value && lastName(a.Name) == lastName(b.Name)
}

// add adds the variables that a list lacks.
func add(list []Variable, more ...Variable) []Variable {
	known := len(list)
	for _, v := range more {
		if !slices.ContainsFunc(list[:known], func(other Variable) bool { return isSame(other, v) }) {
			list = append(list, v)
		}
	}
	return list
}

// operands returns what the line uses.
func (l *Line) operands() (all []Variable) {
	for i, p := range l.code.Operands {
		if text := l.values[l.code.Locals+i]; text != "" {
			all = append(all, variableOf(p.Text, text))
			all[len(all)-1].IsUsed = true
		}
	}
	return all
}

// locals returns the newest variables first.
func (l *Line) locals() (all []Variable) {
	for i := l.code.Locals - 1; i >= 0; i-- {
		all = append(all, variableOf(l.code.Variables[i], l.values[i]))
	}
	return all
}

// valueOf returns the value of an operand or a local variable, "" if it is unknown.
func (l *Line) valueOf(name string) string {
	for _, v := range append(l.operands(), l.locals()...) {
		if v.Name == name {
			return v.Value
		}
	}
	return ""
}

func variablesOf(all []*lasting) []Variable {
	return say.Each(all, func(l *lasting) Variable {
		v := variableOf(l.Name, l.Text)
		v.IsConstant = l.isConstant
		return v
	})
}

// Variables returns the variables as they are before the line runs. Those that it uses come first, then those that have just
// changed, the other local ones, the lasting ones, and the constants.
func (l *Line) Variables() []Variable {
	used := slices.DeleteFunc(l.operands(), func(v Variable) bool { return v.IsConstant }) // the values of libraries
	return sorted(add(used, withFields(l.locals(), variablesOf(l.lasting))...), listOf(l.news))
}

// withFields joins local and lasting variables. A receiver gives its name to its fields, which take its place.
func withFields(locals, lasting []Variable) (all []Variable) {
	for _, local := range locals {
		// Its value is "(*raftNode)", or "(*kvStore = store)" if a variable of a package has the fields.
		owner, isReplaced := strings.Trim(local.Value[strings.LastIndexByte(local.Value, ' ')+1:], "(*)")+".", false
		for i, v := range lasting {
			if field, isOwned := strings.CutPrefix(v.Name, owner); isOwned && local.IsConstant {
				lasting[i].Name, isReplaced = local.Name+"."+field, true
			}
		}
		if !isReplaced {
			all = append(all, local)
		}
	}
	return add(all, lasting...)
}

// Changes returns what has changed while the line ran, as far as that was in its step. An element stands for its map or slice.
func (l *Line) Changes() []Variable {
	all := listOf(l.changes)
	return slices.DeleteFunc(slices.Clone(all), func(whole Variable) bool {
		isElement := func(v Variable) bool {
			return strings.HasSuffix(v.Name, "]") && lastName(v.Name) == lastName(whole.Name)
		}
		return !isElement(whole) && slices.ContainsFunc(all, isElement)
	})
}

// Variables returns the lasting variables after a step, and the local ones of the Ready loop while it has a Ready. Those that
// the step has changed come first, and the constants last.
func (g *Log) Variables(step int) []Variable {
	m, before := g.After(step), cmp.Or(g.After(step-1), &Memory{})
	if m == nil {
		return nil
	}
	all, news := variablesOf(m.lasting), lastingChanges(before.lasting, m.lasting)
	if m.held != nil {
		all, news = add(m.held.locals(), all...), append(localChanges(before.held, m.held), news...)
	}
	return sorted(all, news)
}

// sorted marks the changed variables, and sorts the list.
func sorted(all, changes []Variable) []Variable {
	for i := range all {
		v := &all[i]
		if k := slices.IndexFunc(changes, func(c Variable) bool { return isSame(c, *v) && c.Value == v.Value }); k >= 0 {
			v.Before, v.IsChanged = changes[k].Before, true
		}
	}
	slices.SortStableFunc(all, func(a, b Variable) int { return rank(a) - rank(b) })
	return all
}

func rank(v Variable) int {
	switch {
	case v.IsUsed:
		return 0
	case v.IsChanged:
		return 1
	case !v.IsConstant:
		return 2
	}
	return 3
}

// localChanges compares two runs of one call. before can be nil.
func localChanges(before, now *Line) (all []Variable) {
	for i, key := range now.code.Variables[:now.code.Locals] {
		old := before.textOfLocal(key)
		if v, isChanged := changeOf(key, old, now.values[i]); isChanged && (old != "" || !before.hides(key)) {
			all = append(all, v)
		}
	}
	return all
}

// hides reports whether the line has a later variable with the name of another one. l can be nil.
func (l *Line) hides(key string) bool {
	name, position := splitKey(key)
	return l != nil && slices.ContainsFunc(l.code.Variables, func(other string) bool {
		otherName, otherPosition := splitKey(other)
		return otherName == name && otherPosition > position
	})
}

// splitKey reads one of wire.Site.Variables.
func splitKey(key string) (name string, position int) {
	name, number, _ := strings.Cut(key, "#")
	position, _ = strconv.Atoi(number) // a variable of a package has none
	return name, position
}

// textOfLocal returns "" if the line lacks the variable. l can be nil.
func (l *Line) textOfLocal(key string) string {
	if l == nil {
		return ""
	}
	if i := slices.Index(l.code.Variables[:l.code.Locals], key); i >= 0 {
		return l.values[i]
	}
	return ""
}

// lastingChanges leaves out the variables that are new, or that now belong to another receiver.
func lastingChanges(before, now []*lasting) (all []Variable) {
	for i, l := range now {
		if i < len(before) && before[i] == l {
			continue
		}
		if old := findLasting(before, l.Variable); old != nil {
			if v, isChanged := changeOf(l.Name, old.Text, l.Text); isChanged {
				all = append(all, v)
			}
		}
	}
	return all
}

func findLasting(all []*lasting, v wire.Variable) *lasting {
	if i := slices.IndexFunc(all, func(l *lasting) bool { return l.Name == v.Name && l.Instance == v.Instance }); i >= 0 {
		return all[i]
	}
	return nil
}
