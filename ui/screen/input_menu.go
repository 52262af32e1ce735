package screen

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/moment"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/offer"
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
	// AboutNode is set if items act on the selected node.
	AboutNode bool
	// digits are those that the user has typed since another key.
	digits string
	// Refused says why the last key or click has chosen nothing, and what helps. The menu would cover the status row.
	Refused string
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
	// Endings are the usual ends of a line that is not complete, and GroupLine makes it from some nodes.
	Endings   []string
	GroupLine GroupLine
	// Act is what the item does instead of using line. It is nil for most items.
	Act Action
	// Turn changes the value that the item shows, by 1 or -1. It is nil for most items.
	Turn func(by int) error
	// About describes the item in one more line, "" for none.
	About string
	// Disabled is the reason why the item cannot be chosen, "" if it can. Remedy names the key that helps then.
	Disabled, Remedy string
	// Warning says why the item will not have its effect, although it can be chosen. It is "" for most items.
	Warning string
	// RunsFirst is set if a disabled item offers to run the cluster until it is possible.
	RunsFirst bool
	// OnNode is set if the item acts on the selected node.
	OnNode bool
	// TakesTyping is set if any text that the user types in the menu continues Line at the prompt.
	TakesTyping bool
	// IsHeading is set for the title of the items below it. It cannot be selected.
	IsHeading bool
}

// Command returns the line of the item, with the first of its endings.
func (it Item) Command() command.Line {
	if len(it.Endings) > 0 {
		it.Line += it.Endings[0]
	}
	return command.Read(it.Line)
}

// DisabledBy returns the item with a reason against it, "" for none. An earlier reason stays.
func (it Item) DisabledBy(why string) Item {
	it.Disabled = cmp.Or(it.Disabled, why)
	return it
}

// shownItems returns the items without those that a task forbids. If it forbids all, they stay and say so.
func (me *Menu) shownItems(m *Model) []Item {
	all := me.Items(m)
	allowed := slices.DeleteFunc(slices.Clone(all), func(it Item) bool { return m.mode.WhyForbidden(&m.State, it.Line) != "" })
	if allowed = DropEmptyGroups(allowed); len(allowed) == 0 {
		return DropEmptyGroups(all)
	}
	return allowed
}

// DropEmptyGroups returns the items without the headings that have no item below them.
func DropEmptyGroups(items []Item) (kept []Item) {
	for i, it := range items {
		if hasItem := i+1 < len(items) && !items[i+1].IsHeading; !it.IsHeading || hasItem {
			kept = append(kept, it)
		}
	}
	return kept
}

// Selected returns the selected one of the items. They can become fewer while the menu is open, as when a student leaves.
func (me *Menu) Selected(items []Item) int {
	at := min(me.At, len(items)-1)
	if items[at].IsHeading {
		return at + 1
	}
	return at
}

// Press handles a key.
func (me *Menu) Press(m *Model, k tea.KeyMsg) {
	items := me.shownItems(m)
	me.At, me.Refused = me.Selected(items), ""
	isText := k.Type == tea.KeyRunes && !k.Alt && !slices.ContainsFunc(items, hasKey(k))
	if last := items[len(items)-1]; last.TakesTyping && isText {
		m.openPromptFor(last)
		m.Overlay.Press(m, k)
		return
	}
	if me.selectNumber(items, say.Narrow(k.String())) {
		return
	}
	switch m.Keys.ActionIn(InMenu, k) {
	case keyaction.MenuDown:
		me.Move(items, 1)
	case keyaction.MenuUp:
		me.Move(items, -1)
	case keyaction.MenuFirst:
		me.At = len(items) - 1
		me.Move(items, 1)
	case keyaction.MenuLast:
		me.At = 0
		me.Move(items, -1)
	case keyaction.MenuChoose:
		me.Choose(m, me.At)
	case keyaction.MenuClose:
		m.Overlay = nil
	case keyaction.MenuNextNode:
		me.moveSideways(m, items[me.At], 1)
	case keyaction.MenuPreviousNode:
		me.moveSideways(m, items[me.At], -1)
	default:
		me.Refused = m.Keys.askForLatin(m, k)
		me.otherKey(m, k)
	}
}

// moveSideways changes the value of an item. Otherwise it selects the next node for the items, or the previous one if by is -1.
func (me *Menu) moveSideways(m *Model, it Item, by int) {
	switch {
	case it.Turn != nil:
		if err := it.Turn(by); err != nil {
			me.Refused = m.Say(err)
		}
	case me.AboutNode:
		m.Viewer.SelectByHand(neighbour(&m.Viewer, by))
		m.Status.ShowNote(m.F("%v selected", m.Viewer.Selected())) // an older note can name another node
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
		m.Overlay = nil // it would cover the reason
		m.Status.ShowError(m.mode.WhyForbidden(&m.State, all[hidden].Line))
	case me.OpenedBy != nil && m.Keys.ActionIn(OnLesson, k) == me.OpenedBy:
		m.Overlay = nil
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

// Move selects the next item, or the previous one if by is -1. The first item follows the last one.
func (me *Menu) Move(items []Item, by int) {
	for range items {
		me.At = (me.At + by + len(items)) % len(items)
		if !items[me.At].IsHeading {
			return
		}
	}
}

// Choose chooses item i. If the menu shows its offer to run the cluster first, Choose accepts that.
func (me *Menu) Choose(m *Model, i int) {
	if i == me.At && me.shownItems(m)[i].RunsFirst {
		me.ChooseAfterRun(m)
	} else {
		me.chooseNow(m, i)
	}
}

// chooseNow runs the command of item i. If the command is not complete, it opens the prompt. If the
// item is disabled or forbidden, it shows the reason.
func (me *Menu) chooseNow(m *Model, i int) {
	me.At = i
	it := me.shownItems(m)[i]
	if why := m.mode.WhyForbidden(&m.State, it.Line); why != "" && it.Disabled == "" {
		m.Overlay = nil // it would cover the reason
		m.Status.ShowError(why)
		return
	}
	if it.Disabled != "" {
		me.Refused = m.Status.Join(it.Disabled, it.Remedy)
		return
	}
	m.Overlay = nil
	switch {
	case it.Act != nil:
		it.Act(m)
	case it.Complete:
		m.openPromptFor(it)
	default:
		m.Run(it.Line)
	}
}

// Scroll moves in the menu, and stops at the first and the last item.
func (me *Menu) Scroll(m *Model, by int) {
	if !m.appearance.touch { // a swipe is slower than the wheel
		by /= wheelRows
	}
	items := me.shownItems(m)
	me.At, me.Refused = min(max(me.Selected(items)+by, 0), len(items)-1), ""
	switch {
	case !items[me.At].IsHeading:
	case by < 0 && me.At > 0:
		me.Move(items, -1)
	default:
		me.Move(items, 1)
	}
}

// Show adds the menu to a frame.
func (me *Menu) Show(m *Model, f *frame.Frame) {
	items := me.shownItems(m)
	at := me.Selected(items)
	d := &frame.Dialog{Title: me.Title, Chosen: at, Note: items[at].About, Keys: m.Keys.PlaceHints(InMenu)}
	if me.AboutNode {
		d.Keys = append(d.Keys, frame.Hint{Key: m.Keys.Of(keyaction.MenuPreviousNode) + " " + m.Keys.Of(keyaction.MenuNextNode), Does: m.Within("key", "other node"), Action: keyaction.MenuNextNode.Name()})
	}
	for _, it := range items {
		line := it.Line
		if it.Complete {
			line += "…"
		}
		forbidden := Unless(m.mode.WhyForbidden(&m.State, it.Line) == "", m.T("the task does not allow it"))
		d.Menu = append(d.Menu, frame.MenuItem{
			Key: it.Key, Does: it.Does, Name: it.Name, Line: line, Disabled: cmp.Or(it.Disabled, forbidden),
			About: it.About, IsHeading: it.IsHeading,
		})
	}
	if f.Touch { // a tap chooses an item at once, so each one has its own description
		d.Note = ""
	}
	if warning := items[at].Warning; warning != "" {
		d.Note, d.Warns = warning, true
	}
	if items[at].RunsFirst {
		d.Note = m.Status.Join(items[at].Disabled, items[at].Remedy)
	}
	if me.Refused != "" {
		d.Note, d.Warns = me.Refused, true
	}
	f.Dialog = d
}

// maxElections is the number of election timeouts for which a request waits.
const maxElections = 20

// TicksToWait returns the limit for the "until" of a key.
func TicksToWait(m *State) int {
	const maxTicks = 100_000
	return min(maxElections*m.Viewer.State().Settings.Election, maxTicks)
}

// untilLeaderIsReady returns the command that runs until a leader accepts puts and membership changes.
func untilLeaderIsReady(m *State) string {
	applied := "applied"
	if m.Viewer.RunsProgram() { // its own index is unknown
		applied = "raftApplied"
	}
	return fmt.Sprintf("until leader != 0 && node(leader).transferee == 0 && node(leader).%s >= node(leader).pendingConfIndex within %d",
		applied, TicksToWait(m))
}

// finishTick is the command that ends the present tick, so that the request begins in a cluster at rest.
const finishTick = "run 0 settled"

// CanRunFirst reports whether the screen offers to run the cluster until an obstacle is gone.
func (m *State) CanRunFirst(o offer.Obstacle) bool {
	if o.Remedy != offer.Elect && o.Remedy != offer.Finish || m.mode.Traits().RealTime {
		return false
	}
	isAllowed := m.mode.WhyForbidden(m, untilLeaderIsReady(m)) == "" && m.mode.WhyForbidden(m, finishTick) == ""
	return isAllowed && canStep(m) && !m.needsRestart() && !offer.NeedsHealing(m.Viewer.View())
}

// RunFirst runs the cluster until a leader is ready, and then makes a request. The selected node and the size of the steps stay.
func (m *Model) RunFirst(request Action) {
	selected, byTicks, before := m.Viewer.Selected(), m.Viewer.ByTicks(), m.Viewer.At()
	m.Begin(untilLeaderIsReady(&m.State), func(out Outcome) {
		switch {
		case errors.As(out.Err, new(*command.Unmet)):
			m.Status.ShowError(m.F("no leader is ready by tick %d; %s and then why leader explains it", m.Viewer.View().Tick, m.Keys.Of(keyaction.Command)))
		case out.Err != nil:
			m.failBeforeRequest(out)
		default:
			m.Begin(finishTick, func(out Outcome) {
				if out.Err != nil {
					m.failBeforeRequest(out)
					return
				}
				m.Viewer.MoveFrame(selected)
				m.Viewer.ShowTicks(byTicks)
				m.Status.ShowPrelude(describeRun(&m.State, before))
				m.continuesKey = m.Viewer.At() != before
				request(m)
				m.continuesKey = false
			}, session.UntilFlood, session.Continued)
		}
	}, session.UntilFlood)
}

// describeRun says why the screen has gone from the step `before` to the shown one.
func describeRun(m *State, before int) string {
	way := cmp.Or(m.Say(m.Viewer.Situation().Distance(before)), m.Status.Steps(m.Viewer.At()-before))
	if m.Viewer.Summary().Count(moment.Elected, before+1, m.Viewer.At()+1) == 0 {
		return m.F("First, %s ran until the leader was ready.", way)
	}
	return m.F("First, %s ran, in which %v was elected.", way, m.Viewer.View().Leader())
}

// failBeforeRequest shows what has ended the run for a leader, such as a breakpoint.
func (m *Model) failBeforeRequest(out Outcome) {
	m.Fail(out, 0)
	m.Status.Prepend(m.T("your request was not sent"))
}

// ChooseAfterRun runs the cluster, and then chooses the selected item of the menu. If that is still disabled, the menu says why.
func (me *Menu) ChooseAfterRun(m *Model) {
	m.Overlay = nil
	m.InTurn(func(m *Model) {
		m.RunFirst(func(m *Model) {
			m.Overlay = me
			me.chooseNow(m, me.Selected(me.shownItems(m)))
		})
	})
}

// GroupLine returns a command for some nodes. chosen and others are lists such as "1,2".
type GroupLine func(chosen, others string) string
