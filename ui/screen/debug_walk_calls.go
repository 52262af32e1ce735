package screen

import (
	"cmp"
	"path/filepath"
	"slices"
	"strconv"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/linewalk"
	"raftviz/ui/internal/views/walkpane"
	"raftviz/ui/screen/keyaction"
)

// This file leads a walk to a call, to a function, or to an item that the user has selected.

// In the menu of the calls, allFunctionsKey opens the functions, and placeKey the prompt.
const allFunctionsKey, placeKey = "a", ":"

// placeOrLastLine returns the place of the walk, or else the last line that the selected node has run. It is nil for neither.
func (m *Model) placeOrLastLine() *linewalk.Place {
	if p := m.shownWalk(); p != nil {
		return p
	}
	log := m.logOf(m.Viewer.Selected())
	if index := log.First(m.Viewer.At()+1) - 1; index >= 0 {
		return &linewalk.Place{Log: log, Index: index}
	}
	return nil
}

// openCalls opens the menu of the calls at the walk, or at its beginning.
func openCalls(m *Model) {
	m.Pause()
	p := cmp.Or(m.beginning(), m.placeOrLastLine())
	if p == nil {
		m.Status.ShowError(m.F("no earlier line of %v is kept", m.Viewer.Selected()))
		return
	}
	openCallsAt(m, p, linesInMenu)
}

// linesInMenu is the number of lines before and after a place whose calls the menu has. More would make its keys slow.
const linesInMenu = 10_000

// openCallsAt opens the menu of the calls in some lines around a place. The next nine calls have digits as keys. If the node has
// further calls, an item at that end leads to them.
func openCallsAt(m *Model, p *linewalk.Place, lines int) {
	calls, present := p.Calls(lines)
	further := func(does string, index int) Item {
		return Item{Does: does + " …", Act: func(m *Model) { openCallsAt(m, &linewalk.Place{Log: p.Log, Index: index}, lines) }}
	}
	var items []Item
	for i, call := range calls {
		line := p.Lines[call.Index]
		it := Item{Does: walkpane.CallLabel(call), Name: walkpane.PlaceOf(line.Site) + " · " + m.F("step %d", line.Step)}
		it.Act = queued(func(m *Model) { m.openWalk(p.Node, line, "") })
		if digit := i - present + 1; 1 <= digit && digit <= 9 {
			it.Key = strconv.Itoa(digit)
		}
		items = append(items, it)
	}
	first, end := p.Around(lines)
	if first > 0 {
		items, present = slices.Insert(items, 0, further(m.T("earlier calls"), first-1)), present+1
	}
	if end < len(p.Lines) {
		items = append(items, further(m.T("later calls"), end))
	}
	items = append(items,
		Item{Key: placeKey, Does: m.T("type FILE:LINE or a function") + " …", Act: promptWith("")},
		Item{Key: allFunctionsKey, Does: m.T("all functions") + " …", Act: func(m *Model) { openFunctions(m, p) }})
	m.overlay = callsMenu{&Menu{Title: m.F("calls on %v, in the order in which they ran", p.Node), Items: func(*Model) []Item { return items }, At: present}}
}

// callsMenu names the keys of its last items, which a long list hides.
type callsMenu struct{ *Menu }

func (me callsMenu) show(m *Model, f *frame.Frame) {
	me.Menu.show(m, f)
	f.Dialog.Keys = slices.Insert(f.Dialog.Keys, 1, frame.Hint{Key: allFunctionsKey, Does: m.T("all functions")}, frame.Hint{Key: placeKey, Does: m.T("FILE:LINE")})
}

// openFunctions opens the menu of the program's functions. An item goes to the call that is nearest to a place. If the node has not
// called the function, it sets a breakpoint.
func openFunctions(m *Model, from *linewalk.Place) {
	var items []Item
	file := ""
	for _, head := range m.Viewer.Lab().Lines(from.Node).Functions {
		if head.File != file {
			file = head.File
			items = append(items, Item{Does: filepath.Base(file), IsHeading: true})
		}
		it := Item{Does: head.Function, Line: "breakpoint func " + head.Function, About: m.F("%v has not called it so far", from.Node)}
		if line := from.Nearest(func(l *linelog.Line) bool { return l.IsEntry && l.Source == head.Source }); line != nil {
			it = Item{Does: head.Function, Name: m.F("step %d", line.Step), Act: queued(func(m *Model) { m.openWalk(from.Node, line, "") })}
		}
		items = append(items, it)
	}
	m.OpenMenu(Menu{Title: m.F("functions on %v", from.Node), Items: func(*Model) []Item { return items }})
}

// itemOfWalk returns the line of the walk as an item of the code pane, the zero Item unless that pane has the walk and the focus.
func (m *Model) itemOfWalk() frame.Item {
	p := m.shownWalk()
	if p == nil || m.Viewer.Pane() != frame.SourcePane {
		return frame.Item{}
	}
	return frame.Item{Kind: frame.Code, Step: m.Viewer.At(), Name: filepath.Base(p.Line().File), Number: uint64(p.Line().Line)}
}

// openRecorded is what enter does for an item of a program that records its lines. It reports false for other items.
func (m *Model) openRecorded(item frame.Item) bool {
	isLine := item.Kind == frame.Code && item.Step == m.Viewer.At() && m.Viewer.Content().Stack == nil
	switch title, text := m.describeRecorded(item); {
	case !m.Viewer.RecordsLines():
		return false
	case isLine:
		m.inTurn(func(m *Model) { m.walkToLine(item) })
	case item.Kind == frame.Goroutine:
		m.inTurn(func(m *Model) { m.walkToGoroutine(int(item.Number)) })
	case item.Kind == frame.Call:
		p := m.shownWalk()
		m.inTurn(func(m *Model) { m.openWalk(p.Node, p.Lines[item.Number], "") })
	case text != "":
		m.OpenText(title, text)
	default:
		return false
	}
	return true
}

// describeRecorded returns the text about a variable, a goroutine or a key of a program, or else about the variables of a walk. It
// is "" for other items.
func (m *Model) describeRecorded(item frame.Item) (title, text string) {
	if !m.Viewer.RecordsLines() || m.Viewer.IsInExact() {
		return "", ""
	}
	f := m.content(&m.Viewer)
	if f.Walk != nil {
		return m.F("variables before line %d", f.Walk.Line().Line), walkpane.ListVariables(f)
	}
	return m.F("after step %d", m.Viewer.At()), walkpane.Describe(f, item)
}

// walkToLine goes to the next recorded run of a line, or else to its last one.
func (m *Model) walkToLine(item frame.Item) {
	isRun := func(l *linelog.Line) bool { return l.Line == int(item.Number) && filepath.Base(l.File) == item.Name }
	if p := m.placeOrLastLine(); p != nil && p.Nearest(isRun) != nil {
		m.openWalk(p.Node, p.Nearest(isRun), "")
		return
	}
	m.Status.ShowError(m.F("no run of line %d is recorded on %v; %s sets a breakpoint", item.Number, m.Viewer.Selected(), m.Keys.Of(keyaction.Breakpoint)))
}

// walkToGoroutine goes to the last line that a goroutine has run.
func (m *Model) walkToGoroutine(number int) {
	log := m.logOf(m.Viewer.Selected())
	line := linewalk.Last(log.Lines[:log.First(m.Viewer.At()+1)], func(l *linelog.Line) bool { return l.Goroutine == number })
	if line == nil {
		m.Status.ShowError(m.T("no line of this goroutine is kept"))
		return
	}
	m.openWalk(m.Viewer.Selected(), line, "")
}
