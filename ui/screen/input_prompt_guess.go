package screen

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
)

// This file answers a typed line that is no command, but means something on the screen, or in delve or vim.

// guessedForKeys has the words that people type for a key, besides those in its row.
var guessedForKeys = map[keyaction.ID]string{
	keyaction.Play:     "start go auto autoplay animate",
	keyaction.NextTick: "ticks nexttick steptick",
	keyaction.Faster:   "fast",
	keyaction.Slower:   "slow",
	keyaction.Members:  "member membership",
	keyaction.Faults:   "fault failure",
	keyaction.NextView: "view views",
	keyaction.NextNode: "select focus node",
	keyaction.Filter:   "grep",
	keyaction.Newest:   "end latest now",
	keyaction.Help:     "keys shortcuts legend",
	keyaction.Quit:     "bye close logout q! qa wq",

	keyaction.View(frame.ClusterPage):   "overview nodes ring row",
	keyaction.View(frame.ReadyPage):     "readies hardstate",
	keyaction.View(frame.LogsPage):      "log entries",
	keyaction.View(frame.SpaceTimePage): "messages sequence diagram timeline",
	keyaction.View(frame.KeyValuePage):  "store kvstore data values",
	keyaction.View(frame.DiskPage):      "wal files storage",
	keyaction.View(frame.EventsPage):    "history",
	keyaction.View(frame.InsidePage):    "goroutines channels",
}

// answerGuess names the key, the word or the setting that a line means. It reports false if the line is the session's to answer.
func (s Shell) answerGuess(typed command.Line) bool {
	m, line := s.m, typed.Text
	if typed.Spec != nil || strings.HasPrefix(line, "#") {
		return false
	}
	name, _, _ := strings.Cut(line, " ")
	words, commands, key := s.meantWords(name), command.Meant(line), m.Keys.meantKey(&m.State, line)
	var hint string
	switch {
	case words != nil || key != nil:
		hint = m.Keys.guessHint(&m.State, append(words, commands...), key)
	case commands == nil:
		hint = s.otherHint(name)
	}
	if hint != "" {
		m.Status.SetEcho(line)
		m.Status.Show(frame.Status{Line: line, Note: m.F("unknown command %q; %s", say.Shorten(name, MaxTermBytes), hint), Error: true})
	}
	return hint != ""
}

// otherHint returns the hint for the name of a setting, or for a misspelt word of the prompt. It returns "" for other names.
func (s Shell) otherHint(name string) string {
	for _, setting := range config.Settings {
		if setting.Name == name && !s.m.role.Rights().Files {
			return s.m.T("it is a setting of the server; you can change only :theme and :ascii")
		}
		if setting.Name == name && !InPage {
			return s.m.F("it is a setting, which raftviz reads at its start; the help (%s) lists the settings", s.m.Keys.Of(keyaction.Help))
		}
	}
	if word := say.Intended(name, say.Each(s.words, func(w PromptWord) string { return w.Name })); word != "" {
		return s.m.F("did you mean %s?", word)
	}
	return ""
}

// meantWords returns the words of the prompt for which people use a name.
func (s Shell) meantWords(name string) (words []string) {
	for _, w := range s.words {
		if slices.Contains(strings.Fields(w.guessed), strings.ToLower(name)) {
			words = append(words, w.Name)
		}
	}
	return words
}

// meantKey returns the key of this screen that a line describes, nil for none. "view logs" and "view 3" describe that view.
func (km *Keymap) meantKey(m *State, line string) *Binding {
	line = strings.ToLower(line)
	first, _, _ := strings.Cut(line, " ")
	for _, word := range []string{strings.TrimPrefix(line, "view "), first} {
		if b := km.Find(func(b *Binding) bool { return b.Place == OnMain && b.isCalled(word) && !b.Impossible(m) }); b != nil {
			return b
		}
	}
	return nil
}

var withoutGaps = strings.NewReplacer(" ", "", "-", "", "…", "")

// isCalled reports whether a word is the key's caption or one of its synonyms. The key of a view is also its name.
func (b *Binding) isCalled(word string) bool {
	names := append(strings.Fields(string(b.Synonyms)+" "+guessedForKeys[b.ID]), withoutGaps.Replace(strings.ToLower(b.Does)))
	if b.showsView() {
		names = append(names, b.key)
	}
	return slices.Contains(names, withoutGaps.Replace(word))
}

func (b *Binding) showsView() bool {
	p, ok := frame.ParsePage(b.Does)
	return ok && b.ID == keyaction.View(p)
}

// guessHint names a key and some lines to type. Each can be nil.
func (km *Keymap) guessHint(m *State, lines []string, key *Binding) string {
	switch {
	case key == nil && lines == nil:
		return ""
	case key == nil:
		return m.F("did you mean %s?", say.Join(lines, " or "))
	case lines == nil:
		return km.pressHint(m, key)
	}
	return m.F("%s, or type %s", km.pressHint(m, key), say.Join(lines, " or "))
}

func (km *Keymap) pressHint(m *State, b *Binding) string {
	if !b.showsView() {
		return m.F("press %s (%s)", km.Of(b.ID), strings.TrimRight(km.KeyText(b.Texts(m).Does), " …"))
	}
	if w := m.mode.Lesson(); w != nil && w.OpenQuestion() != nil { // a digit would answer it
		return m.F("%s and %s show other views", km.Of(keyaction.PreviousView), km.Of(keyaction.NextView))
	}
	return m.F("press %s for the view %s", km.Of(b.ID), m.T(b.Does))
}

// opensBreakpoints opens the menu of the breakpoints for a line that asks for one, but does not say where. It reports
// whether it has.
func opensBreakpoints(m *Model, line string) bool {
	if line != "breakpoint" && line != "break" {
		return false
	}
	m.Perform(keyaction.Breakpoint)
	return true
}

// HintFor names the words, the commands and the key that a name can mean, "" for none.
func (s Shell) HintFor(name string) string {
	return s.m.Keys.guessHint(&s.m.State, append(s.meantWords(name), command.Meant(name)...), s.m.Keys.meantKey(&s.m.State, name))
}
