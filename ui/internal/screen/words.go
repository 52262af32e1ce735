package screen

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
)

// word is a line of the prompt that the screen runs itself, because it is not about the cluster: it
// opens another screen, or leaves this one.
type word struct {
	name string
	// usage has the arguments, "" for none.
	usage string
	about say.Word
	// files is set if the word is only for files.
	files bool
	// split cuts the line into words. If it is nil, quotes work as in a shell.
	split func(line string) ([]string, error)
	// run runs the line with the words after its name.
	run func(m *Model, args []string)
	// complete returns the names that the argument can have, nil for none.
	complete func(m *Model) []string
}

// Names of words that other texts need.
const (
	homeWord     = "home"
	examplesWord = "examples"
)

// newShell returns a shell with the words that the user can type now.
func newShell(m *Model) shell {
	all := []word{
		{name: homeWord, about: "what to do first", run: withoutArguments(openHome)},
		{name: "walk", usage: "[NAME|FILE|DIR]", about: "take a lesson of the course", run: runWalk, complete: lessonNames},
		{name: examplesWord, usage: "[NAME]", about: "short examples of what can happen", run: runExample, complete: func(*Model) []string { return exampleNames() }},
		{name: "open", usage: "FILE|DIR...", about: "open your own cluster, or a script", files: true, run: openFiles},
		{name: "share", about: "copy a link to this screen", run: withoutArguments(share)},
		{name: "screenshot", usage: "FILE.svg", about: "save a picture of this screen", files: true, run: saveScreenshot},
		{name: "quit", about: "end the program", run: withoutArguments(quit)},
	}
	all = slices.Concat(all, m.role.words(), m.mode.words())
	return shell{m, slices.DeleteFunc(all, func(w word) bool { return w.files && whyNoFiles(m) != "" })}
}

// wordOf returns the word with which a line begins, nil if the session runs the line. q stands for quit.
func (s shell) wordOf(line string) *word {
	name, _, _ := strings.Cut(strings.TrimSpace(line), " ")
	if name == "q" {
		name = "quit"
	}
	if i := slices.IndexFunc(s.words, func(w word) bool { return w.name == name }); i >= 0 {
		return &s.words[i]
	}
	return nil
}

// runLine runs a line that begins with the word.
func (w *word) runLine(m *Model, line string) {
	split := w.split
	if split == nil {
		split = command.Split
	}
	args, err := split(line)
	switch {
	case err != nil:
		m.showError(m.F("%s: %v", w.name, err))
	case len(args) > 1 && w.usage == "":
		m.showError(m.F("%s: unexpected %q; it has no arguments", w.name, args[1]))
	default:
		w.run(m, args[1:])
	}
}

// completeWord returns the words, or their arguments, that complete the last word of a line.
func (s shell) completeWord(line, last string) (fitting []string) {
	var all []string
	if line == last {
		all = say.Each(s.words, func(w word) string { return w.name })
	} else if w := s.wordOf(line); w != nil && w.complete != nil {
		all = w.complete(s.m)
	}
	return slices.DeleteFunc(all, func(text string) bool { return !strings.HasPrefix(text, last) })
}

func withoutArguments(do action) func(*Model, []string) { return func(m *Model, _ []string) { do(m) } }

func runExample(m *Model, args []string) {
	switch {
	case len(args) == 0:
		openExamples(m)
	case exampleNamed(args[0]) == nil:
		m.showError(m.F("%s: there is no example %q; examples are %s", examplesWord, args[0], strings.Join(exampleNames(), ", ")))
	default:
		showExample(args[0])(m)
	}
}
