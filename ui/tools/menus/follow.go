package menus

import (
	"fmt"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/internal/filter"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/screen"
	"raftviz/ui/screen/keyaction"
)

// This file has the menu of the filters that fit the selected item, and the form of a put.

// toggleFollow opens a menu of filters for the selected item. If there is a filter already, it
// shows all events again.
func toggleFollow(m *screen.Model) {
	if m.Viewer.Found() != nil {
		m.ClearFilter()
		return
	}
	f := m.Drawn()
	item := m.Viewer.Cursor(m.Viewer.Pane())
	if item.Kind == frame.Nothing && m.Viewer.Page() == frame.ReadyPage {
		item = frame.Item{Kind: frame.Node, Node: m.Viewer.Selected()}
	}
	choices := followItems(f, item)
	if len(choices) == 0 {
		m.Status.ShowError(m.T("no filter fits the selected item"))
		return
	}
	m.OpenMenu(screen.Menu{Title: m.T("follow"), Items: func(*screen.Model) []screen.Item { return choices }})
}

// followItems returns a menu item for each filter that fits item t.
func followItems(f *frame.Frame, t frame.Item) []screen.Item {
	var items []screen.Item
	// text is shown, and whole makes the filter.
	addLong := func(key, does, text string, whole func() string) {
		filterBy := func(m *screen.Model) {
			if isOfMessage := key == "m"; isOfMessage && m.Viewer.IsTable(frame.EventsPane) { // there, #6 is a Ready
				m.ShowView(frame.EventsPage)
			}
			m.ShowEvents()
			f, _ := filter.ParseIn(m.Viewer.View(), whole()) // the text is a valid filter
			m.Viewer.SetFilter(f)
			m.Status.ShowNote(m.F("following %s; %s shows all again", text, m.Keys.Of(keyaction.Follow)))
		}
		items = append(items, screen.Item{Key: key, Does: does, About: "/" + text, Act: filterBy})
	}
	add := func(key, does, text string) { addLong(key, does, text, func() string { return text }) }
	node, keys, kind, message := subjects(f, t)
	if node != 0 {
		add("n", f.F("the node %v", node), filter.Term("node", f.View().Word(node)))
	}
	if kind != "" {
		add("t", f.F("events of this kind: %s", kind), filter.Term("kind", kind))
	}
	if message != 0 {
		add("m", f.F("the message #%d", message), fmt.Sprintf("#%d", message))
	}
	for i, key := range keys[:min(len(keys), 9)] {
		shown := say.Shorten(key, view.BriefBytes)
		addLong(fmt.Sprint(i+1), f.F("the key %s", shown), filter.Term("key", shown), func() string { return filter.Term("key", key) })
	}
	return items
}

// subjects returns the properties of an item that a filter can search for: its node, keys, kind of
// event and message. Those that the item does not have are zero.
func subjects(f *frame.Frame, t frame.Item) (node view.NodeID, keys []string, kind string, message int) {
	node = t.Node
	switch t.Kind {
	case frame.Event:
		e := &f.Step(t.Step).Events[t.Number]
		node, keys, kind = e.Node, filter.Keys(e), filter.KindName(e)
		if m := e.Message(); m != nil {
			message = m.ID
		}
		if isRow := t.Node != 0; isRow { // all Readies are events of one kind
			kind = ""
		}
	case frame.Message:
		message = int(t.Number)
		if i := slices.IndexFunc(f.View().Messages, func(m view.InFlight) bool { return m.ID == message }); i >= 0 {
			m := f.View().Messages[i].Message
			kind, keys = m.Type.String(), filter.Keys(new(view.Event{Kind: view.Delivered}.About(m)))
		}
	case frame.Entry:
		if n := f.View().Node(t.Node); n != nil && n.Log.Entry(t.Number) != nil {
			keys = filter.Keys(new(view.Event{Kind: view.Applied}.About(n.Log.Entry(t.Number))))
		}
	case frame.Key:
		keys = []string{t.Name}
	case frame.Operation:
		if i, ok := f.Summary.Find(t.Step, t.Number); ok {
			o := &f.Summary.Operations[i]
			node, keys = o.Node, []string{o.Key}
		}
	case frame.Moment:
		node = f.Step(t.Step).Node
	}
	return node, keys, kind, message
}

// form is the overlay for a put.
type form struct {
	*dialog.Form
	// runsFirst is set if the form has offered to run the cluster until it has a leader.
	runsFirst bool
	// last gets the put that the user submits.
	last *dialog.Put
}

func (t *Tool) openPut(m *screen.Model) {
	fo := dialog.NewForm(m.Language, t.lastPut)
	o := offer.Put(m.Viewer.View())
	if m.CanRunFirst(o) {
		fo.Note = m.Status.Join(m.Say(o.Why), m.F("%s first runs until a leader is ready", m.Keys.Of(keyaction.FormEnter)))
	} else if o.Exists() {
		fo.Note = m.Status.Join(m.Say(o.Why), m.RemedyFromDialog(o, keyaction.FormClose))
	}
	m.Overlay = &form{fo, m.CanRunFirst(o), &t.lastPut}
}

func (fo *form) Press(m *screen.Model, k tea.KeyMsg) {
	switch fo.Key(m.Keys.ActionIn(screen.InForm, k), k) {
	case dialog.Closed:
		m.Overlay = nil
	case dialog.Submitted:
		put := fo.Put()
		m.Overlay, *fo.last = nil, put
		request := func(m *screen.Model) { m.Run(put.Line()) }
		if fo.runsFirst {
			m.InTurn(func(m *screen.Model) { m.RunFirst(request) })
		} else {
			m.InTurn(request)
		}
	}
}

func (fo *form) Choose(_ *screen.Model, i int) { fo.Field = i }

func (fo *form) Scroll(*screen.Model, int) {}

func (fo *form) Show(m *screen.Model, f *frame.Frame) {
	f.Dialog, fo.Keys = &fo.Dialog, m.Keys.PlaceHints(screen.InForm)
	for i, h := range fo.Keys {
		if h.Action == keyaction.FormEnter.Name() && fo.HasWholePair() {
			fo.Keys[i].Does = m.Within("key", "put")
		}
	}
}

func (*form) TakesLinks() bool { return true }
