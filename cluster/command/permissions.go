package command

import (
	"slices"
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// MaxFaults is the maximum number of faults in the file of a student.
const MaxFaults = 1000

// RuleBreakers are the commands that change how a node follows the Ready contract. Students need a permission for them.
var RuleBreakers []string

// behaviours returns the permissions that are no settings.
func behaviours() []string {
	return slices.Concat(RuleBreakers, []string{restartApplied}, rule.Algorithm.Names())
}

// permissions is a list of what a student may choose: settings of the cluster, and behaviours.
var permissions = oneWord(say.Word("settings of cluster, and violate, obey, raftexample, loop, restart-applied, and rules of the algorithm, separated by commas"), []string(nil),
	func(word string) ([]string, error) {
		names := strings.Split(word, ",")
		for _, name := range names {
			if setting.Find(name) == nil && !slices.Contains(behaviours(), name) {
				return nil, say.Errorf("has an unknown name, %q; allowed are the settings of cluster, and %s", say.Excerpt(name), strings.Join(behaviours(), ", "))
			}
		}
		return names, nil
	},
	func(names []string) string { return strings.Join(names, ",") },
).withCandidates(func(*view.View) []string { return behaviours() })

// actingCommands is a list of commands that change the cluster, and can have restartApplied. forbiddenMoves can have each
// form of a command that is a fault, such as "restart-alone".
var (
	actingCommands = commandList(isRestartApplied)
	forbiddenMoves = commandList(isFaultyForm)
)

// commandList returns the type of a list of commands that change the cluster, and of further words.
func commandList(isFurther func(word string) bool) *Type {
	parse := func(word string) (names []string, _ error) {
		for name := range strings.SplitSeq(word, ",") {
			switch spec := Find(name); {
			case spec != nil && spec.Run != nil:
				names = append(names, spec.Name)
			case isFurther(name):
				names = append(names, name)
			default:
				return nil, say.Errorf("has %q, which is no command that changes the cluster", say.Excerpt(name))
			}
		}
		return names, nil
	}
	write := func(names []string) string { return strings.Join(names, ",") }
	return oneWord(say.Word("commands that change the cluster, separated by commas"), []string(nil), parse, write)
}

// Different returns the names of the arguments that have another value in the command d. Both must have the same Spec.
func (c Command) Different(d Command) (names []string) {
	for _, p := range c.Spec.Params {
		if p.Type.write(c.Args[p.key()]) != p.Type.write(d.Args[p.key()]) {
			names = append(names, p.key())
		}
	}
	return names
}

// File returns the path of the file or directory that the command names, also behind "first". It returns "" if there is
// none.
func (c Command) File() string {
	c = c.Whole()
	for _, p := range c.Spec.Params {
		switch value := c.Args[p.key()].(type) {
		case goFile:
			return string(value)
		case Directory:
			return value.Path
		case string:
			if p.Type == aFile {
				return value
			}
		}
	}
	return ""
}
