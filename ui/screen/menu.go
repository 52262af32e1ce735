package screen

import (
	"cmp"
	"math"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
)

// Menu is a list of commands to choose from. Its items are computed each time, so that they say
// what is possible now.
type Menu struct {
	Title string
	Items func(m *Model) []Item
	// At is the selected item.
	At int
	// OpenedBy is the action of the lesson whose key opens and closes the menu, nil for none.
	OpenedBy keyaction.ID
	// aboutNode is set if items act on the selected node.
	aboutNode bool
	// digits are those that the user has typed since another key.
	digits string
	// refused says why the last key or click has chosen nothing, and what helps. The menu would cover the status row.
	refused string
}

// Item is a row of a menu.
type Item struct {
	Key, Does string
	// Name is what commands and texts call the item, "" for none.
	Name string
	// Number selects the item when the user types it, "" for none.
	Number string
	// Line is the command. If complete is set, it is only the beginning, and the prompt opens.
	Line     string
	Complete bool
	// endings are the usual ends of a line that is not complete, and groupLine makes it from some nodes: see withArguments.
	endings   []string
	groupLine groupLine
	// Act is what the item does instead of using line. It is nil for most items.
	Act Action
	// turn changes the value that the item shows, by 1 or -1. It is nil for most items.
	turn func(by int) error
	// About describes the item in one more line, "" for none.
	About string
	// disabled is the reason why the item cannot be chosen, "" if it can. remedy names the key that helps then.
	disabled, remedy string
	// warning says why the item will not have its effect, although it can be chosen. It is "" for most items.
	warning string
	// runsFirst is set if a disabled item offers to run the cluster until it is possible.
	runsFirst bool
	// onNode is set if the item acts on the selected node.
	onNode bool
	// takesTyping is set if any text that the user types in the menu continues Line at the prompt.
	takesTyping bool
	// IsHeading is set for the title of the items below it. It cannot be selected.
	IsHeading bool
}

// command returns the line of the item, with the first of its endings.
func (it Item) command() command.Line {
	if len(it.endings) > 0 {
		it.Line += it.endings[0]
	}
	return command.Read(it.Line)
}

// disabledBy returns the item with a reason against it, "" for none. An earlier reason stays.
func (it Item) disabledBy(why string) Item {
	it.disabled = cmp.Or(it.disabled, why)
	return it
}

// OpenMenu shows a menu above the screen. It must have at least one item.
func (m *Model) OpenMenu(menu Menu) { m.overlay = &menu }

// AskBeforeLoss opens a menu with an item that loses something. It adds an item that does nothing, and selects that one. So
// enter alone loses nothing.
func (m *Model) AskBeforeLoss(title string, items func(m *Model) []Item) {
	withStay := func(m *Model) []Item {
		return append(slices.Clip(items(m)), Item{Key: "n", Does: m.T("stay here"), Act: func(*Model) {}})
	}
	m.OpenMenu(Menu{Title: title, Items: withStay, At: math.MaxInt})
}

// shownItems returns the items without those that a task forbids. If it forbids all, they stay and say so.
func (me *Menu) shownItems(m *Model) []Item {
	all := me.Items(m)
	allowed := slices.DeleteFunc(slices.Clone(all), func(it Item) bool { return m.mode.WhyForbidden(m, it.Line) != "" })
	if allowed = dropEmptyGroups(allowed); len(allowed) == 0 {
		return dropEmptyGroups(all)
	}
	return allowed
}

// dropEmptyGroups returns the items without the headings that have no item below them.
func dropEmptyGroups(items []Item) (kept []Item) {
	for i, it := range items {
		if hasItem := i+1 < len(items) && !items[i+1].IsHeading; !it.IsHeading || hasItem {
			kept = append(kept, it)
		}
	}
	return kept
}

// selected returns the selected one of the items. They can become fewer while the menu is open, as when a student leaves.
func (me *Menu) selected(items []Item) int {
	at := min(me.At, len(items)-1)
	if items[at].IsHeading {
		return at + 1
	}
	return at
}

func (me *Menu) key(m *Model, k tea.KeyMsg) {
	items := me.shownItems(m)
	me.At, me.refused = me.selected(items), ""
	isText := k.Type == tea.KeyRunes && !k.Alt && !slices.ContainsFunc(items, hasKey(k))
	if last := items[len(items)-1]; last.takesTyping && isText {
		m.openPromptFor(last)
		m.overlay.key(m, k)
		return
	}
	if me.selectNumber(items, say.Narrow(k.String())) {
		return
	}
	switch m.Keys.actionIn(inMenu, k) {
	case keyaction.MenuDown:
		me.move(items, 1)
	case keyaction.MenuUp:
		me.move(items, -1)
	case keyaction.MenuFirst:
		me.At = len(items) - 1
		me.move(items, 1)
	case keyaction.MenuLast:
		me.At = 0
		me.move(items, -1)
	case keyaction.MenuChoose:
		me.click(m, me.At)
	case keyaction.MenuClose:
		m.overlay = nil
	case keyaction.MenuNextNode:
		me.moveSideways(m, items[me.At], 1)
	case keyaction.MenuPreviousNode:
		me.moveSideways(m, items[me.At], -1)
	default:
		me.refused = m.askForLatin(k)
		me.otherKey(m, k)
	}
}

// moveSideways changes the value of an item, or else selects another node.
func (me *Menu) moveSideways(m *Model, it Item, by int) {
	if it.turn == nil {
		me.moveNode(m, by)
	} else if err := it.turn(by); err != nil {
		me.refused = m.Say(err)
	}
}

// otherKey chooses the item of a key, or closes the menu with the key that has opened it. The key of a hidden item says why
// the task forbids it.
func (me *Menu) otherKey(m *Model, k tea.KeyMsg) {
	all := me.Items(m)
	switch shown, hidden := slices.IndexFunc(me.shownItems(m), hasKey(k)), slices.IndexFunc(all, hasKey(k)); {
	case shown >= 0:
		me.chooseNow(m, shown)
	case hidden >= 0:
		m.overlay = nil // it would cover the reason
		m.Status.ShowError(m.mode.WhyForbidden(m, all[hidden].Line))
	case me.OpenedBy != nil && m.Keys.actionIn(onLesson, k) == me.OpenedBy:
		m.overlay = nil
	}
}

// hasKey returns a function that reports whether a key chooses an item.
func hasKey(k tea.KeyMsg) func(Item) bool {
	return func(it Item) bool { return it.Key == say.Narrow(k.String()) }
}

// selectNumber selects the item whose number a key continues, or else begins. It reports whether there is one.
func (me *Menu) selectNumber(items []Item, key string) bool {
	for _, number := range []string{me.digits + key, key} {
		if i := slices.IndexFunc(items, func(it Item) bool { return it.Number == number && number != "" }); i >= 0 {
			me.At, me.digits = i, number
			return true
		}
	}
	me.digits = ""
	return false
}

// move selects the next item, or the previous one if by is -1. The first item follows the last one.
func (me *Menu) move(items []Item, by int) {
	for range items {
		me.At = (me.At + by + len(items)) % len(items)
		if !items[me.At].IsHeading {
			return
		}
	}
}

// click chooses item i. If the menu shows its offer to run the cluster first, click accepts that.
func (me *Menu) click(m *Model, i int) {
	if i == me.At && me.shownItems(m)[i].runsFirst {
		me.chooseAfterRun(m)
	} else {
		me.chooseNow(m, i)
	}
}

// chooseNow runs the command of item i. If the command is not complete, it offers the usual endings or opens the prompt. If the
// item is disabled or forbidden, it shows the reason.
func (me *Menu) chooseNow(m *Model, i int) {
	me.At = i
	it := me.shownItems(m)[i]
	if why := m.mode.WhyForbidden(m, it.Line); why != "" && it.disabled == "" {
		m.overlay = nil // it would cover the reason
		m.Status.ShowError(why)
		return
	}
	it = withArguments(m, it)
	if it.disabled != "" {
		me.refused = m.Status.Join(it.disabled, it.remedy)
		return
	}
	m.overlay = nil
	switch {
	case it.Act != nil:
		it.Act(m)
	case it.Complete:
		m.openPromptFor(it)
	default:
		m.Run(it.Line)
	}
}

// wheel moves in the menu, and stops at the first and the last item.
func (me *Menu) wheel(m *Model, by int) {
	if !m.appearance.touch { // a swipe is slower than the wheel
		by /= wheelRows
	}
	items := me.shownItems(m)
	me.At, me.refused = min(max(me.selected(items)+by, 0), len(items)-1), ""
	switch {
	case !items[me.At].IsHeading:
	case by < 0 && me.At > 0:
		me.move(items, -1)
	default:
		me.move(items, 1)
	}
}

func (me *Menu) show(m *Model, f *frame.Frame) {
	items := me.shownItems(m)
	at := me.selected(items)
	d := &frame.Dialog{Title: me.Title, Chosen: at, Note: items[at].About, Keys: m.Keys.placeHints(inMenu)}
	if me.aboutNode {
		d.Keys = append(d.Keys, frame.Hint{Key: m.Keys.Of(keyaction.MenuPreviousNode) + " " + m.Keys.Of(keyaction.MenuNextNode), Does: m.Within("key", "other node"), Action: keyaction.MenuNextNode.Name()})
	}
	for _, it := range items {
		line := it.Line
		if it.Complete {
			line += "…"
		}
		forbidden := Unless(m.mode.WhyForbidden(m, it.Line) == "", m.T("the task does not allow it"))
		d.Menu = append(d.Menu, frame.MenuItem{
			Key: it.Key, Does: it.Does, Name: it.Name, Line: line, Disabled: cmp.Or(it.disabled, forbidden),
			About: it.About, IsHeading: it.IsHeading,
		})
	}
	if f.Touch { // a tap chooses an item at once, so each one has its own description
		d.Note = ""
	}
	if warning := items[at].warning; warning != "" {
		d.Note, d.Warns = warning, true
	}
	if items[at].runsFirst {
		d.Note = m.Status.Join(items[at].disabled, items[at].remedy)
	}
	if me.refused != "" {
		d.Note, d.Warns = me.refused, true
	}
	f.Dialog = d
}
