package linelog

import (
	"slices"
	"strings"
)

// This file finds the variables that a user means by a name. "appliedIndex", "rc.appliedIndex" and "raftNode.appliedIndex" mean
// the same field. Results have their full names, so a user sees if two fields share a name.

// lastName returns "kvStore" for "s.kvStore[c.Key]".
func lastName(name string) string {
	for strings.HasSuffix(name, "]") && strings.Contains(name, "[") {
		name = name[:openingBracket(name)]
	}
	return name[strings.LastIndexByte(name, '.')+1:]
}

// openingBracket returns the position of the bracket that the end of a name closes.
func openingBracket(name string) (i int) {
	depth := 0
	for i = len(name) - 1; i > 0; i-- {
		if name[i] == ']' {
			depth++
		} else if name[i] == '[' {
			depth--
		}
		if depth == 0 {
			break
		}
	}
	return i
}

// Named returns the variables that a name means: those with exactly that name, or else with the same last part.
func Named(name string, all []Variable) []Variable {
	if exact := slices.DeleteFunc(slices.Clone(all), func(v Variable) bool { return v.Name != name }); len(exact) > 0 {
		return exact
	}
	return slices.DeleteFunc(slices.Clone(all), func(v Variable) bool { return !means(name, v) })
}

func means(name string, v Variable) bool {
	isField := strings.Contains(name, ".")
	return lastName(name) == lastName(v.Name) && (!isField || strings.Contains(v.Name, "."))
}

// Names returns the last names of all variables and fields that a program uses, in order. t can be nil.
func Names(t *Table) (all []string) {
	for _, s := range Listed(t) {
		for _, key := range s.code.Variables {
			all = append(all, variableOf(key, "").Name)
		}
		for _, p := range s.code.Operands {
			all = append(all, lastName(p.Text))
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Knows reports whether a name can mean a variable of a program.
func Knows(t *Table, name string) bool { return slices.Contains(Names(t), lastName(name)) }

// TypeOnly returns the type of a variable if the lines of some nodes have only that, as for a channel or a value of a library. It
// returns "" if the last run of a line has a value, or if no line with the variable has run. An error can get a readable value next.
func TypeOnly(logs []*Log, name string) (typeName string) {
	for _, log := range logs {
		seen := map[*Site]bool{}
		for _, l := range slices.Backward(log.Lines) {
			if seen[l.Site] {
				continue
			}
			seen[l.Site] = true
			for _, v := range Named(name, append(l.operands(), l.locals()...)) {
				if v.IsConstant && !strings.HasSuffix(v.Value, "Error)") {
					typeName = v.Value
				} else if v.Value != "nil" && v.Value != "" {
					return ""
				}
			}
		}
	}
	return typeName
}

// ChangeBy returns the change that a line has made itself, and not in a call, to a named variable. It returns nil for none.
func ChangeBy(l *Line, name string) *Variable {
	all := listOf(l.changes)
	if i := slices.IndexFunc(all, func(v Variable) bool { return !v.isOfOtherLine && means(name, v) }); i >= 0 {
		return &all[i]
	}
	return nil
}
