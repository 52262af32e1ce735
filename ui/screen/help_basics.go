package screen

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/signs"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file has the first page of the help: the keys that a beginner needs, and how to read the picture.

// basicKey is a row of the first page.
type basicKey struct {
	// action names the action. If the row stands for several keys, others names them, and between is the text between
	// two keys.
	action  keyaction.ID
	others  []keyaction.ID
	between string
	does    say.Word
}

// basicKeys has the most important keys first. A screen shows the first basicKeyCount of those that work in its session.
// A read-only session lacks keys such as put, so it shows the last ones instead.
var basicKeys = []basicKey{
	{action: keyaction.LessonNext, does: "go on with the lesson"},
	{action: keyaction.LessonBack, does: "go back in the lesson"},
	{action: keyaction.NextTick, between: " ", others: []keyaction.ID{keyaction.PreviousTick}, does: "next tick, previous tick"},
	{action: keyaction.NextReady, between: " ", others: []keyaction.ID{keyaction.PreviousReady, keyaction.ExactReady}, does: "next, previous, exact Ready"},
	{action: keyaction.Step, does: "the next step"},
	{action: keyaction.NextLine, between: " ", others: []keyaction.ID{keyaction.PreviousLine, keyaction.Calls}, does: "next line, back, calls"},
	{action: keyaction.Play, does: "play or pause"},
	{action: keyaction.Back, between: " ", others: []keyaction.ID{keyaction.Forward}, does: "look back, look forward"},
	{action: keyaction.View(frame.ClusterPage), between: " … ", others: []keyaction.ID{keyaction.View(frame.InsidePage)}, does: "choose a view"},
	{action: keyaction.NextNode, does: "select the next node"},
	{action: keyaction.Put, between: " ", others: []keyaction.ID{keyaction.Members}, does: "write a key, change members"},
	{action: keyaction.Crash, between: " ", others: []keyaction.ID{keyaction.Restart, keyaction.Faults}, does: "crash, restart, more faults"},
	{action: keyaction.Breakpoint, does: "breakpoints: where to pause"},
	{action: keyaction.Command, does: "type a command, such as why"},
	{action: keyaction.HomeScreen, does: "examples and the course"},
	{action: keyaction.Quit, does: "leave this screen"},
	{action: keyaction.Down, between: " ", others: []keyaction.ID{keyaction.Up}, does: "select an item"},
	{action: keyaction.Inspect, does: "details of the selected item"},
	{action: keyaction.Filter, does: "filter the events"},
	{action: keyaction.Leave, does: "stop, or go back"},
}

const (
	basicKeyCount = 12
	// basicKeyWidth is the width of a key with its text. Two of them fit into the help on a screen of 80 columns.
	basicKeyWidth = 36
	// basicTextColumn is the column of a key's text, from the key on.
	basicTextColumn = 7
	// The first page has minBasicSigns signs even if it must scroll for them, and up to maxBasicSigns if they fit.
	minBasicSigns = 3
	maxBasicSigns = 17
)

// basics returns the first page of the help, for a dialog of that size.
func (m *Model) basics(width, rows int, shown []signs.Sign) []frame.Line {
	h := &helpPage{width: width}
	if note, command := m.role.Reconnect(m); note != "" {
		h.title(m.T("if the connection breaks"))
		h.text(m.T("This command brings you back to your place:"))
		h.lines = append(h.lines, frame.Words(paint.Command, command))
	}
	h.title(m.T("keys to begin with"))
	h.addBasicKeys(m)
	h.title(m.T("how to read the picture"))
	end := &helpPage{width: width, lines: []frame.Line{nil}}
	end.text(m.F("%s lists the topics of the whole help, and %s searches them.", m.Keys.Of(keyaction.DialogPageDown), m.Keys.Of(keyaction.DialogSearch)))
	if hint := themeHint(m); hint != "" {
		end.text(hint)
	}
	for i, s := range shown {
		before := len(h.lines)
		h.addSigns(m, s)
		fits := len(h.lines)+len(end.lines) <= rows
		if i == maxBasicSigns || i >= minBasicSigns && !fits {
			h.lines = h.lines[:before]
			break
		}
	}
	return append(h.lines, end.lines...)
}

// addBasicKeys adds the basic keys, in two columns if there is room.
func (h *helpPage) addBasicKeys(m *Model) {
	keys := slices.DeleteFunc(slices.Clone(basicKeys), func(k basicKey) bool { return !m.isOffered(m.Keys.row(k.action)) })
	if m.mode.AwaitsMove(m) && !m.Viewer.State().Task.Reached && keys[0].action == keyaction.LessonNext {
		keys[0].does = "the next step"
	}
	if i := slices.IndexFunc(keys, func(k basicKey) bool { return k.action == keyaction.NextReady }); i >= 0 && m.hasLesson() {
		keys[i].does = say.Word("Ready: next, back, exact") // its word takes more room than a key
	}
	keys = keys[:min(len(keys), basicKeyCount)]
	rows := len(keys)
	if h.width >= 2*basicKeyWidth {
		rows = (rows + 1) / 2
	}
	lines := make([]frame.Line, rows)
	for i, k := range keys {
		x, label := i/rows*basicKeyWidth, m.Keys.Of(k.action)
		for _, other := range k.others {
			label += k.between + m.Keys.Of(other)
		}
		text := max(basicTextColumn, grid.Width(label)+1)
		lines[i%rows] = append(lines[i%rows], frame.Part{At: x, Style: paint.Key, Text: label},
			frame.Part{At: x + text, Text: grid.ClipWords(m.Say(k.does), basicKeyWidth-text-1)})
	}
	h.lines = append(h.lines, lines...)
}

// isOffered reports whether the user can use a binding in this session.
func (m *Model) isOffered(b *binding) bool {
	return len(b.keys) > 0 && !b.impossible(m) && m.reaches(b)
}

// reaches reports whether the first key of a binding usually runs its action.
func (m *Model) reaches(b *binding) bool {
	if !m.hasLesson() {
		return b.place == onMain || b.place == inProgram
	}
	return b.place == onLesson || !slices.Contains(m.Keys.row(keyaction.LessonNext).keys, b.keys[0])
}
