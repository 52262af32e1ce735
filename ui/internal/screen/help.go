package screen

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/glossary"
	"raftviz/ui/grid"
	"raftviz/ui/inspect"
	"raftviz/ui/internal/act"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/paint"
	"raftviz/ui/scene"
	"raftviz/ui/views/timeline"
)

// openHelp opens the first page of the help. The whole help follows it.
func openHelp(m *Model) {
	width, rows := scene.DialogText(m.width, m.height)
	first, h := m.basics(width, rows), m.helpPage(width) // before the overlay is open: some reasons need the frame below it
	rest := &dialog.Pager{Title: m.T("help"), Lines: func(int) []frame.Line { return h.lines }, Words: h.words}
	m.overlay = &pager{dialog.Pager{Title: rest.Title, Lines: func(int) []frame.Line { return first }, Rest: rest}}
}

// helpPage is the text of the help.
type helpPage struct {
	width int
	lines []frame.Line
	// words has more words that a search finds in a line, by the number of the line.
	words map[int]string
}

// These are columns of the help: for the command line of a key, and for descriptions.
const (
	helpCommand = 13
	helpName    = 16 // for the description of a command without a key
	helpText    = 30
)

// title begins a section.
func (h *helpPage) title(text string) {
	if len(h.lines) > 0 {
		h.lines = append(h.lines, nil)
	}
	h.lines = append(h.lines, frame.Words(paint.Title, text))
}

// text adds a paragraph.
func (h *helpPage) text(text string) {
	for _, line := range grid.Wrap(text, h.width) {
		h.lines = append(h.lines, frame.Words(paint.Dim, line))
	}
}

// row adds a row whose description begins in a column. It wraps the description.
func (h *helpPage) row(parts frame.Line, column int, text string) {
	for _, p := range parts {
		column = max(column, p.At+grid.Width(p.Text)+1) // a long name moves the description
	}
	for i, line := range grid.Wrap(text, h.width-column) {
		if i > 0 {
			parts = nil
		}
		h.lines = append(h.lines, append(parts, frame.Part{At: column, Text: line}))
	}
}

// key adds a row for a key. label is the key as the screen shows it, and line the command that it runs.
func (h *helpPage) key(m *Model, b *binding, label, line string) {
	text := b.texts(m)
	h.words[len(h.lines)] = strings.Join([]string{text.does, m.keyText(text.does), string(b.synonyms), m.Say(b.synonyms)}, " ")
	h.row(frame.Line{{At: 0, Style: paint.Key, Text: label}, {At: helpCommand, Style: paint.Command, Text: line}},
		helpText, m.keyText(cmp.Or(text.more, text.does)))
}

// helpPage returns the help after its first page: first the keys for what is selected now and the signs on the screen, then all
// keys, and then what has no key.
func (m *Model) helpPage(width int) *helpPage {
	h := &helpPage{width: width, words: map[int]string{}}
	h.addNow(m)
	h.title(m.T("signs on this screen"))
	h.addSigns(m, true)
	h.addKeys(m)
	h.addCommands(m)
	if !inPage {
		h.title(m.T("settings"))
		h.text(m.T("Start raftviz with a flag, like --theme dark, or write a line into the configuration file."))
		for _, s := range config.Settings {
			h.row(frame.Line{{At: 0, Style: paint.Command, Text: s.Name}}, helpCommand, m.Say(s.About))
		}
	}
	h.title(m.T("other signs"))
	h.addSigns(m, false)
	h.title(m.T("terms"))
	for _, t := range glossary.Terms {
		h.row(frame.Line{{At: 0, Style: paint.Strong, Text: t.Name}}, helpName, m.Say(t.InFull()))
	}
	h.title(m.T("names in the Raft paper, and in etcd's raft"))
	for _, w := range glossary.PaperWords {
		h.row(frame.Line{{At: 0, Style: paint.Strong, Text: w.Name}}, helpName, w.InEtcd)
	}
	return h
}

// addNow adds what is selected, and the keys that are useful now. The bottom line has the first of them.
func (h *helpPage) addNow(m *Model) {
	f := m.drawn()
	hints, _ := m.usefulKeys()
	if d := inspect.Describe(f, m.cursor(f.Focus)); d != nil {
		h.title(m.Say(d.Title))
		h.text(d.About())
		for _, id := range []act.ID{act.Copy, act.Inspect} { // they work for all items, but often have no hint
			if !slices.ContainsFunc(hints, func(h frame.Hint) bool { return h.Action == id.Name() }) {
				hints = slices.Insert(hints, 0, frame.Hint{Key: m.KeyOf(id), Action: id.Name()})
			}
		}
	} else {
		h.title(m.T(f.Focus.String()))
		h.text(m.aboutView())
	}
	h.lines = append(h.lines, nil)
	for _, hint := range hints {
		b := m.named(hint.Action)
		if b == nil { // one hint for several keys
			h.row(frame.Line{{At: 0, Style: paint.Key, Text: hint.Key}}, helpText, hint.Does)
			continue
		}
		line := b.texts(m).line
		if hint.Target != "" {
			line = m.lineFor(strings.Replace(line, nodeTarget, " "+m.view().Word(b.node(m)), 1))
		}
		h.key(m, b, hint.Key, line)
	}
}

// addKeys adds all keys of the session.
func (h *helpPage) addKeys(m *Model) {
	h.title(m.T("all keys"))
	h.text(m.T("Many keys run a command, which the middle column shows."))
	h.text(m.T("You can also type a command after a colon; :help lists all commands."))
	h.text(m.Say(m.mode.Traits().Past))
	group := say.Word("")
	for i, b := range m.keys {
		if b.impossible(m) || b.group == group && b.label == m.keys[i-1].label && b.does == m.keys[i-1].does {
			continue // several keys with the same text, such as 1 … 9, have one row
		}
		if inPage && (b.id == act.Suspend || b.id == act.QuitAnywhere) {
			continue
		}
		if b.group != group {
			group = b.group
			h.title(m.Say(group))
		}
		h.key(m, &b, b.label, b.texts(m).line)
	}
}

// addCommands adds the commands that no key runs.
func (h *helpPage) addCommands(m *Model) {
	h.title(m.T("commands without a key"))
	for _, s := range command.Specs() {
		hasKey := m.binding(func(b *binding) bool { return strings.HasPrefix(b.line+" ", s.Name+" ") }) != nil
		if !hasKey && m.offers(s) && (!m.recorded() || s.InRecordings()) {
			h.row(frame.Line{{At: 0, Style: paint.Command, Text: ":" + s.Name}}, helpName, m.Say(s.Summary))
		}
	}
}

// sign explains a symbol. panes are the panes that have it, none for the header.
type sign struct {
	panes        []frame.Pane
	glyph, means say.Word
}

// logPanes are the panes that draw logs.
var logPanes = []frame.Pane{frame.NodesPane, frame.LogsPane, frame.ProgressPane}

// signs has the most important ones first, because the first page of the help has room for only a few.
var signs = []sign{
	{[]frame.Pane{frame.NodesPane}, "★ ◆ ◇ ● ○", "leader, candidate, pre-candidate, follower, learner"},
	{[]frame.Pane{frame.NodesPane}, "┏━┓", "keys act on the node with the heavy frame"},
	{logPanes, "▐2▌ ▕2▏", "entries of term 2: known to be committed, and not yet"},
	{nil, "2/7", "a position in the log: term 2, index 7"},
	{[]frame.Pane{frame.SpaceTimePane}, "●── App ──▶", "a message from one node to another; time runs downwards"},
	{[]frame.Pane{frame.SpaceTimePane}, "App ×6", "six messages with the same way, drawn as the first one"},
	{[]frame.Pane{frame.FieldsPane}, "Ready", "raft's list of what a node must write, send and apply"},
	{[]frame.Pane{frame.MessagesPane, frame.FieldsPane}, "→ ●··▷ ──▶", "a message or part of a Ready: to whom, on its way, arrived"},
	{[]frame.Pane{frame.StagesPane, frame.SourcePane}, "▶ ✓ · –", "stages of a Ready: next, done, later, and nothing to do"},
	{[]frame.Pane{frame.NodesPane}, "■□", "a quorum needs two nodes, and one has agreed"},
	{[]frame.Pane{frame.MessagesPane}, "├╌╌╌┤", "a client waits for the answer of the node above"},
	{[]frame.Pane{frame.NodesPane}, "━━── ━━●", "time that has passed: in a node's timer, and in the whole run"},
	{logPanes, "·", "no entry here yet, but other nodes have one"},
	{logPanes, "░", "compacted: the entry is only in the snapshot"},
	{[]frame.Pane{frame.LogsPane}, "match, next", "in the logs: the last entry that the node has acknowledged, and the one that the leader sends next"},
	{[]frame.Pane{frame.NodesPane}, "match n1 4", "the leader knows that n1 has its entries up to 4"},
	{[]frame.Pane{frame.NodesPane}, "n2 0 probe", "the leader does not know yet which of its entries n2 has, and sends one message to learn it"},
	{[]frame.Pane{frame.NodesPane, frame.ProgressPane}, "→ n3", "what the leader knows about n3; 5→6 is match 5, next 6"},
	{[]frame.Pane{frame.NodesPane, frame.EventsPane}, "▷", "a Ready waits; among the events: a node took a Ready"},
	{[]frame.Pane{frame.LogsPane}, "║", "a partition between the two nodes beside it"},
	{[]frame.Pane{frame.MessagesPane}, "╱ ╱", "a partition between the two nodes beside it"},
	{[]frame.Pane{frame.EventsPane}, "→ ← □ ■", "events: sent, received, written without and with an fsync"},
	{nil, "✗", "down, lost, refused or violated"},
	{nil, "✓ safe", "Raft's safety properties held after every step so far"},
}

// signs returns the signs of the panes that are on the screen or, if here is false, the other signs.
func (m *Model) signs(here bool) []sign {
	panes := m.Layout().Panes
	visible := func(p frame.Pane) bool { return !panes[p].Empty() }
	all := slices.Clone(signs)
	for _, s := range timeline.Signs() {
		all = append(all, sign{[]frame.Pane{frame.TimelinePane}, s[0], s[1]})
	}
	return slices.DeleteFunc(all, func(s sign) bool { return here != (s.panes == nil || slices.ContainsFunc(s.panes, visible)) })
}

// sign adds a row for a sign.
func (h *helpPage) sign(m *Model, s sign) {
	h.row(frame.Line{{At: 0, Style: paint.Strong, Text: m.Say(s.glyph)}}, helpCommand, m.Say(s.means))
}

// addSigns adds the signs that Model.signs returns.
func (h *helpPage) addSigns(m *Model, here bool) {
	for _, s := range m.signs(here) {
		h.sign(m, s)
	}
}
