// Package help explains the keys, the signs and the terms of the screen. It owns the dialogs of the help. It calls package
// screen, rest for the requests of curl, and inspector.
package help

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/internal/pane/signs"
	"raftviz/ui/paint"
	"raftviz/ui/screen"
	"raftviz/ui/screen/keyaction"
)

// Tool is the help of a screen.
type Tool struct{ screen.NoHooks }

// Equip binds the key of the help.
func (Tool) Equip(m *screen.Model, _ screen.Options) error {
	m.Keys.Bind(keyaction.Help, openHelp)
	return nil
}

// Takes answers a typed "help TERM" and "curl".
func (Tool) Takes(m *screen.Model, in screen.Input) bool {
	return in.Way == screen.ByPrompt && (explainCurl(m, in.Lines[0].Text) || explainTerm(m, in.Lines[0]))
}

// helpPage is the text of the help.
type helpPage struct {
	width int
	lines []frame.Line
	// words has more words that a search finds in a line, by the number of the line.
	words map[int]string
	// definitions has the line of each term, by its name in lower case.
	definitions map[string]int
	topics      []helpTopic
	// shownSigns has the signs that the screen below the help has.
	shownSigns []signs.Sign
}

// helpTopic is a section to which the user can jump. line is the number of the line with its title.
type helpTopic struct {
	name string
	line int
}

// These are columns of the help: for the command line of a key, and for descriptions.
const (
	helpCommand = 13
	helpName    = 16 // for the description of a command without a key
	helpText    = 30
	helpRule    = 72 // the end of the line after a title
)

// title begins a section.
func (h *helpPage) title(text string) {
	if len(h.lines) > 0 {
		h.lines = append(h.lines, nil)
	}
	line := frame.Words(paint.AccentStrong, text)
	if x := grid.Width(text) + 1; x < min(h.width, helpRule) {
		line = append(line, frame.Part{At: x, Style: paint.Frame, Text: strings.Repeat("─", min(h.width, helpRule)-x)})
	}
	h.lines = append(h.lines, line)
}

// beginTopic begins a section, and lists it among the topics.
func (h *helpPage) beginTopic(title string) {
	h.title(title)
	h.listTopic(title)
}

// listTopic lists the section that has just begun among the topics.
func (h *helpPage) listTopic(name string) {
	h.topics = append(h.topics, helpTopic{name, len(h.lines) - 1})
}

// text adds a paragraph.
func (h *helpPage) text(text string) {
	for _, line := range grid.Wrap(text, h.width) {
		h.lines = append(h.lines, frame.Words(paint.Dim, line))
	}
}

// row adds a row whose description begins in a column. It wraps the description.
func (h *helpPage) row(parts frame.Line, column int, text string) {
	style := paint.Dim // the name stands out
	if parts[0].Style == paint.Key {
		style = paint.Text
	}
	for _, p := range parts {
		column = max(column, p.At+grid.Width(p.Text)+1) // a long name moves the description
	}
	for i, line := range grid.Wrap(text, h.width-column) {
		if i > 0 {
			parts = nil
		}
		h.lines = append(h.lines, append(parts, frame.Part{At: column, Style: style, Text: line}))
	}
}

// key adds a row for a key. label is the key as the screen shows it, and line the command that it runs.
func (h *helpPage) key(m *screen.Model, b *screen.Binding, label, line string) {
	text := b.Texts(&m.State)
	h.words[len(h.lines)] = strings.Join([]string{text.Does, m.Keys.KeyText(text.Does), string(b.Synonyms), m.Say(b.Synonyms)}, " ")
	h.row(frame.Line{{At: 0, Style: paint.Key, Text: label}, {At: helpCommand, Style: paint.Command, Text: line}},
		helpText, m.Keys.KeyText(cmp.Or(text.More, text.Does)))
}

// newHelpPage returns the whole text of the help: first the keys for what is selected now and the signs on the screen, then all
// keys, and then what has no key.
func newHelpPage(m *screen.Model, width int) *helpPage {
	h := &helpPage{width: width, words: map[int]string{}, definitions: map[string]int{}, shownSigns: findShownSigns(m)}
	h.addNow(m)
	h.beginTopic(m.T("signs on this screen"))
	h.addSigns(m, h.shownSigns...)
	h.addKeys(m)
	h.addCommands(m)
	h.title(m.T("curl and the REST API"))
	if !m.HasLesson() { // the lesson's keys have that row of the topics
		h.listTopic(m.T("curl and the REST API"))
	}
	h.addCurl(m)
	h.beginTopic(m.T("your terminal"))
	for _, w := range screen.LookWords() {
		h.row(frame.Line{{At: 0, Style: paint.Command, Text: ":" + w.Name}}, helpName, m.Say(w.About))
	}
	h.text(m.T("To select text, drag with shift (option or fn on a Mac)."))
	if !screen.InPage && m.Role().Rights().Files {
		h.beginTopic(m.T("settings"))
		h.text(m.T("Start raftviz with a flag, like --theme dark, or write a line into the configuration file."))
		for _, s := range config.Settings {
			h.row(frame.Line{{At: 0, Style: paint.Command, Text: s.Name}}, helpCommand, m.Say(s.About))
		}
	}
	h.beginTopic(m.T("other signs"))
	h.addSigns(m, omitSigns(signs.Table, h.shownSigns)...)
	h.beginTopic(m.T("terms"))
	for _, t := range glossary.Terms {
		h.definitions[strings.ToLower(t.Name)] = len(h.lines)
		h.row(frame.Line{{At: 0, Style: paint.Strong, Text: t.Name}}, helpName, m.Say(t.InFull()))
	}
	h.beginTopic(m.T("names in the Raft paper, and in etcd's raft"))
	for _, w := range glossary.PaperWords {
		h.row(frame.Line{{At: 0, Style: paint.Strong, Text: w.Name}}, helpName, w.InEtcd)
	}
	return h
}

// addNow adds what is selected, and the keys that are useful now. The bottom line has the first of them.
func (h *helpPage) addNow(m *screen.Model) {
	f := m.Drawn()
	hints, _ := m.Keys.UsefulKeys(m)
	if d := inspect.Describe(f, m.Viewer.Cursor(f.Focus)); d != nil {
		h.title(m.Say(d.Title))
		h.listTopic(m.F("selected now: %s", m.Say(d.Title)))
		h.text(d.About())
		for _, id := range []keyaction.ID{keyaction.Copy, keyaction.Inspect} { // they work for all items, but often have no hint
			if !slices.ContainsFunc(hints, func(h frame.Hint) bool { return h.Action == id.Name() }) {
				hints = slices.Insert(hints, 0, frame.Hint{Key: m.Keys.Of(id), Action: id.Name()})
			}
		}
	} else {
		h.title(m.T(f.Focus.String()))
		h.listTopic(m.F("selected now: %s", m.T(f.Focus.String())))
		h.text(m.AboutView())
	}
	h.addWhatRuns(m)
	h.lines = append(h.lines, nil)
	for _, hint := range hints {
		b := m.Keys.Named(hint.Action)
		if b == nil { // one hint for several keys
			h.row(frame.Line{{At: 0, Style: paint.Key, Text: hint.Key}}, helpText, hint.Does)
			continue
		}
		line := b.Texts(&m.State).Line
		if hint.Target != "" {
			line = screen.LineFor(&m.Viewer, strings.Replace(line, screen.NodeTarget, " "+m.Viewer.View().Word(b.Node(&m.State)), 1))
		}
		h.key(m, b, hint.Key, line)
	}
}

// addWhatRuns says for the visible code and goroutines that the nodes do not run them.
func (h *helpPage) addWhatRuns(m *screen.Model) {
	if m.Viewer.RunsProgram() || m.Viewer.Recorded() {
		return
	}
	switch panes := m.Layout().Panes; {
	case !panes[frame.InsidePane].Empty():
		h.text(m.T("raftviz's own node runs here, and the goroutines are derived from its steps."))
	case !panes[frame.SourcePane].Empty():
		h.text(m.T("raftviz's own node runs here. The small node, a program with the same stages, is only shown."))
	default:
		return
	}
	h.text(m.T("To step etcd's real program, start: raftviz debug raftexample"))
}

// addKeys adds all keys of the session.
func (h *helpPage) addKeys(m *screen.Model) {
	h.beginTopic(m.T("all keys"))
	h.text(m.T("Many keys run a command, which the middle column shows."))
	h.text(m.T("You can also type a command after a colon; :help lists all commands."))
	h.text(m.Say(m.Mode().Traits().Past))
	group := say.Word("")
	for i, b := range m.Keys.Rows() {
		if b.Impossible(&m.State) || b.Group == group && b.Label == m.Keys.Rows()[i-1].Label && b.Does == m.Keys.Rows()[i-1].Does {
			continue // several keys with the same text, such as 1 … 9, have one row
		}
		if screen.InPage && (b.ID == keyaction.Suspend || b.ID == keyaction.QuitAnywhere) {
			continue
		}
		if b.Group != group {
			group = b.Group
			h.title(m.Say(group))
			if b.Place == screen.OnMain || b.Place == screen.InProgram || b.Place == screen.OnLesson && m.HasLesson() { // the other places show their keys themselves
				h.listTopic("  " + m.Say(group))
			}
		}
		h.key(m, &b, m.Keys.Charset.Keys(b.Label), b.Texts(&m.State).Line)
	}
}

// addCommands adds the commands that no key runs.
func (h *helpPage) addCommands(m *screen.Model) {
	h.beginTopic(m.T("commands without a key"))
	for _, w := range screen.LearnWords() {
		h.row(frame.Line{{At: 0, Style: paint.Command, Text: ":" + w.Name}}, helpName, m.Say(w.About))
	}
	for _, s := range command.Specs() {
		hasKey := m.Keys.Find(func(b *screen.Binding) bool { return strings.HasPrefix(b.Line+" ", s.Name+" ") }) != nil
		if !hasKey && m.Offers(s) && (!m.Viewer.Recorded() || s.InRecordings()) {
			h.row(frame.Line{{At: 0, Style: paint.Command, Text: ":" + s.Name}}, helpName, m.Say(s.Summary))
		}
	}
}
