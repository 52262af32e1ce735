// Package command is the command language. It has one table, with a row for each command.
// Parsing, printing, completion, help and the reference page all read the rows.
//
// A row calls methods of a cluster.Lab. The package keeps no state: package session decides
// on which Lab a command runs.
package command

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Spec is one row of the table: one command.
type Spec struct {
	// Name is the first word of the line.
	Name string
	// alias is another first word that Find accepts, "" for none. Lines are always printed with the name.
	alias string
	// guessed has words that people try for the command, separated by blanks. They only lead to a suggestion. With
	// "logs=log", the suggestion has the argument log. A hyphen also stands for a blank, or for nothing.
	guessed string
	// Params are its arguments in the order in which they are printed. The positional ones
	// come first.
	Params []Param
	// Summary says in one line what the command does.
	Summary say.Word
	// Help adds whole sentences, "" if the summary is enough.
	Help say.Word
	// Examples are complete lines.
	Examples []string
	// Run changes the cluster. A row has a Run, a Look or both. If it has neither, package
	// session runs the command.
	Run func(l *cluster.Lab, a Args) error
	// Look changes nothing. It returns text about the cluster after step at, nil for none.
	// If a row has both, Run is called first. While an older step is shown, only Look is
	// called.
	Look func(l *cluster.Lab, at int, a Args) (output say.Sayer, err error)
	// Checks is set if the command fails unless something is true of the cluster.
	Checks bool
	// Each row must set its traits.
	traits
	// actsAs names the commands whose effect this one has with some arguments, separated by blanks. A goal that forbids
	// one of them forbids this use too. It can be nil.
	actsAs func(Args) string
	// differsIn is as Command.DiffersIn. It is nil if the command has never changed. Run must obey the Release of its pin.
	differsIn func(a Args, r pin.Release, ofProgram bool) bool
	// Fault is set if the command causes a fault, such as a crash or a lost message. Rows do not set it: it follows from
	// harm. For one line with its arguments, see Command.IsFault.
	Fault bool
	// ReadsFiles is set if the command reads files that it names. Lessons cannot have such commands.
	ReadsFiles bool
	// NeedsNoCluster is set if the command also works before there is a cluster. Then l is nil.
	NeedsNoCluster bool
	// OnlyPauses is set if the command only pauses or resumes a live cluster. Such a command also
	// works while an older step is shown.
	OnlyPauses bool
	// checkArgs returns an error if the arguments do not fit together. It can be nil.
	checkArgs func(*Spec, Args) error
	// respell returns the usual words for arguments in another notation, nil for none. It only gets words that are wrong
	// as they stand. It can be nil.
	respell func(words []string) []string
	// remark returns the output of a Run that has succeeded, nil for none. It gets the view after it, and can be nil.
	remark func(*view.View, Args) say.Sayer
}

// OfSession reports whether package session runs the command.
func (s *Spec) OfSession() bool { return s.Run == nil && s.Look == nil }

// NamesFiles reports whether each line with this command names a file. The screen does not offer such commands to
// users without access to files. For the file of one line, see Command.File.
func (s *Spec) NamesFiles() bool {
	return slices.ContainsFunc(s.Params, func(p Param) bool { return p.Type == aFile || p.Type == aDirectory })
}

// NamesBranches reports whether the command needs a branch, or a step of one.
func (s *Spec) NamesBranches() bool {
	return slices.ContainsFunc(s.Params, func(p Param) bool { return !p.Optional && (p.Type == aBranch || p.Type == aPlace) })
}

// Usage returns the command with its arguments: "get KEY [via N]".
func (s *Spec) Usage() string {
	return strings.Join(append([]string{s.Name}, say.Each(s.Params, Param.Written)...), " ")
}

// Param is one argument of a command.
type Param struct {
	// Name stands for the value in the usage: "N", "TICKS".
	Name string
	// Word comes before the value, such as "via" in "via N". The word alone is a flag if the
	// type is yesOrNo.
	Word string
	// Key makes the argument key=value.
	Key string
	// Doc says what the value means, "" if the command's help says it.
	Doc say.Word
	// Type says which values are allowed.
	Type *Type
	// An Optional argument that is left out has the value Default. If Default is nil, it has
	// the zero value of the Type, and Command.Full does not print it.
	Optional bool
	Default  any
	// fault is set for an argument that makes a fault of a command that otherwise is none.
	fault bool
	// programs is set if the argument does not work with a user's program.
	programs programUse
	// since is the first version of raft that has a setting.
	since view.RaftVersion
	// isThreshold is set for a setting that replaces a value of raftexample as soon as the user gives it.
	isThreshold bool
	// isForLine is set if only a crash at a line has the argument. Completion leaves it out, because it fits no stage.
	isForLine bool
}

// key returns the argument's name in Args.
func (p Param) key() string { return cmp.Or(p.Word, p.Key, p.Name) }

func (p Param) positional() bool { return p.Word == "" && p.Key == "" }

func (p Param) isFlag() bool { return p.Word != "" && p.Type == yesOrNo }

// isNamedBy reports whether a word of a line begins this argument: "via" or "delay=3".
func (p Param) isNamedBy(word string) bool {
	return p.Word != "" && word == p.Word || p.Key != "" && strings.HasPrefix(word, p.Key+"=")
}

// fallback returns the value of an optional argument that is left out.
func (p Param) fallback() any { return cmp.Or(p.Default, p.Type.zero) }

// subject returns the beginning of an error about the argument. It has the words that the user
// gave: `COUNT "0"` or "nodes=12".
func (p Param) subject(words []string) string {
	text := say.Excerpt(strings.Join(words, " "))
	switch {
	case p.Key != "":
		return p.Key + "=" + text
	case p.Word == "" && strings.ContainsAny(p.Name, " |"):
		return strconv.Quote(text)
	}
	return fmt.Sprintf("%s %q", cmp.Or(p.Word, p.Name), text)
}

// with returns the argument as it is written in a line: "2", "via 2", "power" or "delay=3".
func (p Param) with(value string) string {
	switch {
	case p.isFlag():
		return p.Word
	case p.Word != "":
		return p.Word + " " + value
	case p.Key != "":
		return p.Key + "=" + value
	}
	return value
}

// Written returns the argument as the usage line has it: "[via N]".
func (p Param) Written() string {
	value := p.Name
	if p.Key != "" && p.Default != nil {
		value = p.Type.write(p.Default)
	}
	if p.Optional {
		return "[" + p.with(value) + "]"
	}
	return p.with(value)
}

// Allowed says what the argument means, which values it can have, and its default.
func (p Param) Allowed() say.Sayer {
	text := p.Type.allowed
	if p.isFlag() {
		text = say.Word("a word without a value")
	}
	if p.Default != nil {
		text = say.New("%s; default %s", text, p.Type.write(p.Default))
	}
	if p.since > view.Raft35 {
		return say.New("%s; needs raft=%s (%s)", p.Doc, p.since.String(), text)
	}
	if p.Doc != "" {
		text = say.New("%s (%s)", p.Doc, text)
	}
	return text
}

// group is a section of the reference page.
type group struct {
	Name  say.Word
	Specs []*Spec
}

// init sets groups and specs. They cannot have initial values, because the command "help" is in them
// and also reads them.
var (
	groups []group
	specs  []*Spec
)

func init() {
	groups = []group{
		{say.Word("Set up"), setupSpecs},
		{say.Word("Time"), timeSpecs},
		{say.Word("Messages"), messageSpecs},
		{say.Word("Clients"), clientSpecs},
		{say.Word("Members"), memberSpecs},
		{say.Word("Nodes"), slices.Concat(electionSpecs, processSpecs, storageSpecs, speedSpecs, behaviourSpecs)},
		{say.Word("Repairs"), repairSpecs},
		{say.Word("Looking and checking"), lookingSpecs},
		{say.Word("History"), historySpecs},
	}
	for _, g := range groups {
		specs = append(specs, g.Specs...)
	}
	for _, s := range specs {
		s.Fault = s.harm != causesNoFault
		s.resolveRolesFirst()
		if s.SetsBehaviour() {
			RuleBreakers = append(RuleBreakers, s.Name)
		}
	}
}

// Specs returns all commands in the order of the reference page. The caller must not change
// them.
func Specs() []*Spec { return specs }

// Find returns the command with this name or alias, nil if there is none.
func Find(name string) *Spec {
	if i := slices.IndexFunc(specs, func(s *Spec) bool { return s.Name == name || s.alias != "" && s.alias == name }); i >= 0 {
		return specs[i]
	}
	return nil
}

// SpecOf returns the command with which a line begins, nil for none. The rest of the line can be wrong or incomplete.
func SpecOf(line string) *Spec {
	name, _ := cutName(strings.TrimSpace(line))
	return findTyped(name)
}

// findTyped is Find for a name that can have capitals and full-width punctuation.
func findTyped(name string) *Spec { return Find(strings.ToLower(say.Narrow(name))) }
