package command

import (
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// Vocabulary returns the words that can begin a line, with the aliases, and the words that stand for a node. Complete has the
// other words of the language.
func Vocabulary() (first, forNodes []string) {
	first = commandNames()
	for _, s := range specs {
		if s.alias != "" {
			first = append(first, s.alias)
		}
	}
	return first, say.Each(roles, func(r role) string { return r.word })
}

// addition has the words that a release has added to scripts. Earlier releases refuse a line with one of them.
type addition struct {
	release string
	// topics are those of "show", names are those in conditions, and keys are those of arguments such as applied=.
	commands, roles, topics, names, keys []string
	// moves are the words in allow= and only=.
	moves []string
}

// additions begins with the newest release. `make marks` fails if a word is missing.
var additions = []addition{
	{release: "0.16.0", topics: []string{"exact", "lines", "variables"}},
	{release: "0.14.0", moves: []string{restartApplied}},
	{release: "0.13.0", keys: []string{"applied"}},
	{release: "0.12.0", roles: []string{crashedWord}, topics: []string{"readies"}},
	{
		release: "0.11.0", commands: []string{"clock", "slow-disk", "seeds"}, roles: []string{"leader", "follower"},
		names: []string{"clockSkew", "fsyncTicks", "fsyncLeft"},
	},
}

// Addition names the newest addition to the language that the command uses. It is "" if 0.10.0 could read the command. All
// topics of "help" count as one addition, because the glossary grows in each release.
func (c Command) Addition() string {
	c = c.Whole()
	if slices.ContainsFunc(c.Spec.Params, func(p Param) bool { return p.Type == aHelpTopic }) {
		return "glossary"
	}
	for _, a := range additions {
		isAdded := func(p Param) bool {
			value := c.Args[p.key()]
			hasNewKey := slices.Contains(a.keys, p.Key) && value != nil && value != p.fallback()
			return hasNewKey || a.includes(p.Type, value)
		}
		if slices.Contains(a.commands, c.Spec.Name) || slices.ContainsFunc(c.Spec.Params, isAdded) {
			return a.release
		}
	}
	return ""
}

var identifier = regexp.MustCompile(`\w+`)

// includes reports whether the value of an argument has one of the added words.
func (a addition) includes(t *Type, value any) bool {
	if value == nil {
		return false
	}
	switch text := t.write(value); {
	case t.names:
		return slices.ContainsFunc(roles, func(r role) bool { return slices.Contains(a.roles, r.word) && strings.Contains(text, r.placeholder) })
	case t == permissions, t == actingCommands:
		return slices.ContainsFunc(strings.Split(text, ","), func(move string) bool { return slices.Contains(a.moves, move) })
	case t == aTopic:
		return slices.Contains(a.topics, text)
	case t.readLine != nil && !t.asTyped:
		return slices.ContainsFunc(identifier.FindAllString(text, -1), func(name string) bool { return slices.Contains(a.names, name) })
	}
	return false
}
