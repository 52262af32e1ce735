package screen

import (
	"cmp"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/internal/views/readytable"
	"raftviz/ui/screen/keyaction"
)

// This file has the keys that describe or copy the selected item.

// describe returns the description of the selected item. If nothing is selected, it shows an error
// and returns nil.
func (m *Model) describe() *inspect.Description {
	f := m.Drawn()
	about := inspect.Describe(f, m.inspectedItem(f))
	if about == nil {
		m.Status.ShowError(m.F("nothing is selected; select an item with %s, %s or a click", m.Keys.Of(keyaction.Down), m.Keys.Of(keyaction.Up)))
	}
	return about
}

// inspectedItem returns the selected item, or else the one that the pane in focus is about.
func (m *Model) inspectedItem(f *frame.Frame) frame.Item {
	item, node := m.Viewer.Cursor(f.Focus), frame.Item{Kind: frame.Node, Node: f.ReadyNode()}
	switch {
	case item.Kind != frame.Nothing:
	case m.Viewer.IsInExact() && (m.Viewer.Choice().Chosen || m.Viewer.ByTicks() || ready.Exact(f) == nil): // the caption or the timers offer the node
		return node
	case m.Viewer.IsInExact():
		return frame.Item{Kind: frame.ReadyField, Node: f.ReadyNode()}
	case m.Viewer.IsTable(frame.EventsPane) && f.Focus != frame.MessagesPane: // these panes are about one Ready
		return cmp.Or(readytable.Shown(f), node)
	}
	return item
}

// openSelected shows more about the selected item. For an incident of the report, these are its steps.
func openSelected(m *Model) {
	if m.tools.inspect(m, m.Viewer.Cursor(m.Viewer.Pane())) {
		return
	}
	switch {
	case m.Status.Refuse(whyVoting(m)): // a click has no binding
	case m.Viewer.Pane() == frame.ReportPane:
		openReported(m)
	case isInTable(m) && readytable.IsInFold(m.Viewer.Content()):
		toggleFolds(m)
	case m.inspectReady():
	default:
		openInspector(m)
	}
}

func openInspector(m *Model) {
	if about := m.describe(); about != nil {
		m.ShowDescription(about)
	}
}

func (m *Model) ShowDescription(about *inspect.Description) { m.Overlay = m.newInspector(about) }

// inspectorPage keeps the layout of a description for one width, because a Ready can have thousands of rows.
type inspectorPage struct {
	about   *inspect.Description
	isASCII bool
	width   int
	lines   []frame.Line
	links   []grid.Rect
	open    func(f *frame.Frame, link int) *inspect.Description
}

// fit lays the page out for a width, and returns it.
func (p *inspectorPage) fit(width int) *inspectorPage {
	switch {
	case width == p.width:
	case p.isASCII:
		p.lines, p.links, p.open = p.about.Layout(width - 1)
		p.lines = withASCIIComparisons(p.lines)
	default:
		p.lines, p.links, p.open = p.about.Layout(width)
	}
	p.width = width
	return p
}

// newInspector returns the pager for a description.
func (m *Model) newInspector(about *inspect.Description) *Pager {
	page := &inspectorPage{about: about, isASCII: m.Keys.Charset.ASCII, width: -1}
	p := &Pager{Pager: dialog.Pager{
		Title: m.Say(about.Title), Whole: about.Text, Cause: about.CauseStep(),
		Lines: func(width int) []frame.Line { return page.fit(width).lines },
		Links: func(width int) []grid.Rect { return page.fit(width).links },
	}}
	p.Open = func(link int) {
		next := m.newInspector(page.open(m.Drawn(), link))
		next.Back, m.Overlay = &m.Overlay.(*Pager).Pager, next
	}
	return p
}

// followLink opens the chosen link, or goes back from one. It reports whether the key means that.
func (p *Pager) followLink(m *Model, k tea.KeyMsg) bool {
	isInspect := m.Keys.ActionIn(OnMain, k) == keyaction.Inspect
	isFirstCloseKey := slices.Contains(m.Keys.Row(keyaction.DialogClose).FirstKey(), k.String())
	switch link := p.Chosen(p.Size(m)); {
	case isInspect && link >= 0:
		p.Open(link)
	case p.Back != nil && (isInspect || isFirstCloseKey):
		m.Overlay = &Pager{Pager: *p.Back}
	default:
		return false
	}
	return true
}

// withLinkKeys adds the hints for followLink.
func (p *Pager) withLinkKeys(m *Model, keys []frame.Hint) []frame.Hint {
	for i := range keys {
		if p.Back != nil && keys[i].Action == keyaction.DialogClose.Name() {
			keys[i].Does = m.Within("key", "back")
		}
	}
	if p.Chosen(p.Size(m)) < 0 {
		return keys
	}
	return slices.Insert(keys, 0, m.Keys.HintFor(keyaction.Inspect, m.Within("key", "inspect")))
}

// withASCIIComparisons writes ">=" for "≥". The grid has one cell for a sign, and "12 > 12" would be false.
func withASCIIComparisons(lines []frame.Line) []frame.Line {
	for _, line := range lines {
		for i := range line {
			line[i].Text = strings.Replace(line[i].Text, " ≥ ", " >= ", 1)
		}
	}
	return lines
}

func CopySelected(m *Model) {
	if exact := m.exactToCopy(); exact != nil {
		m.CopyText(exact.Literal())
	} else if about := m.describe(); about != nil {
		m.CopyText(about.Text())
	}
}
