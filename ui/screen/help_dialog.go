package screen

import (
	"slices"
	"strconv"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/internal/scene"
	"raftviz/ui/screen/keyaction"
)

// This file leads through the three pages of the help: the basics, the list of topics, and the whole text.

// helpDialog has what the pages share.
type helpDialog struct {
	basics []frame.Line
	whole  *helpPage
}

// openHelp opens the first page of the help.
func openHelp(m *Model) {
	width, rows := scene.DialogText(m.width, m.height)
	whole := m.helpPage(width) // before an overlay is open: some reasons need the frame below it
	h := &helpDialog{m.basics(width, rows, whole.shownSigns), whole}
	h.openBasics(m)
}

func (h *helpDialog) openBasics(m *Model) {
	first := dialog.Pager{Title: m.T("help"), Lines: func(int) []frame.Line { return h.basics }}
	m.overlay = &basicsPager{&pager{Pager: first}, h}
}

// openTopics opens the list of topics, and selects one.
func (h *helpDialog) openTopics(m *Model, selected int) {
	var items []Item
	for i, topic := range h.whole.topics {
		number := strconv.Itoa(i + 1)
		items = append(items, Item{Key: number, Number: number, Does: topic.name, Act: func(m *Model) { h.openTopic(m, i) }})
	}
	m.overlay = &topicsMenu{&Menu{Title: m.T("help: topics"), Items: func(*Model) []Item { return items }, At: selected}, h}
}

// openTopic opens the whole text at a topic.
func (h *helpDialog) openTopic(m *Model, topic int) {
	p := h.newWholePager(m)
	p.Move(p.size(m), h.whole.topics[topic].line)
	m.overlay = &topicPager{p, h, topic}
}

func (h *helpDialog) newWholePager(m *Model) *pager {
	lines := func(int) []frame.Line { return h.whole.lines }
	return &pager{Pager: dialog.Pager{Title: m.T("help"), Lines: lines, Words: h.whole.words, Definitions: h.whole.definitions}}
}

// basicsPager is the first page. The topics follow its end, and a search skips them.
type basicsPager struct {
	*pager
	help *helpDialog
}

func (p *basicsPager) key(m *Model, k tea.KeyMsg) {
	action := m.Keys.actionIn(inPager, k)
	movesDown := action == keyaction.DialogDown || action == keyaction.DialogPageDown
	switch {
	case movesDown && p.ShowsEnd(p.size(m)):
		p.help.openTopics(m, 0)
	case action == keyaction.DialogSearch || action == keyaction.DialogToTheEnd:
		m.overlay = p.help.newWholePager(m)
		m.overlay.key(m, k)
	default:
		p.pager.key(m, k)
	}
}

func (p *basicsPager) wheel(m *Model, by int) {
	if by > 0 && p.ShowsEnd(p.size(m)) {
		p.help.openTopics(m, 0)
		return
	}
	p.pager.wheel(m, by)
}

// topicsMenu is the second page. It also takes the keys that turn pages, so that one key leads through the whole help.
type topicsMenu struct {
	*Menu
	help *helpDialog
}

func (me *topicsMenu) key(m *Model, k tea.KeyMsg) {
	if m.Keys.actionIn(inMenu, k) != nil {
		me.Menu.key(m, k)
		return
	}
	switch m.Keys.actionIn(inPager, k) {
	case keyaction.DialogPageDown:
		me.help.openTopic(m, me.At)
	case keyaction.DialogPageUp:
		me.help.openBasics(m)
	case keyaction.DialogSearch:
		me.help.openTopic(m, me.At)
		m.overlay.key(m, k)
	case keyaction.DialogClose:
		m.overlay = nil
	default:
		me.Menu.key(m, k)
	}
}

func (me *topicsMenu) show(m *Model, f *frame.Frame) {
	me.Menu.show(m, f)
	for _, id := range []keyaction.ID{keyaction.DialogSearch, keyaction.DialogPageUp} {
		f.Dialog.Keys = append(f.Dialog.Keys, m.hintFor(id, m.Keys.keyText(m.Keys.row(id).does)))
	}
}

// topicPager is the whole text, opened at a topic. The first of the keys that close a pager returns to the topics.
type topicPager struct {
	*pager
	help  *helpDialog
	topic int
}

func (p *topicPager) key(m *Model, k tea.KeyMsg) {
	if !p.Searching() && slices.Contains(m.Keys.row(keyaction.DialogClose).firstKey(), k.String()) {
		p.help.openTopics(m, p.topic)
		return
	}
	p.pager.key(m, k)
}

func (p *topicPager) show(m *Model, f *frame.Frame) {
	p.pager.show(m, f)
	for i, hint := range f.Dialog.Keys {
		if hint.Action == keyaction.DialogClose.Name() {
			f.Dialog.Keys[i].Does = m.Within("key", "topics")
		}
	}
}
