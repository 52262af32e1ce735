package screen

import (
	"cmp"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/screen/keyaction"
)

// Tool is a feature with its own state, such as the debugger. Each screen has its own tools, and calls their hooks in the
// order of Options.Tools. A tool embeds NoHooks, and replaces the hooks that it needs.
type Tool interface {
	// Equip binds the tool's keys on a new screen. o.HTTP is set only if the screen can serve o.Nodes nodes.
	Equip(m *Model, o Options) error
	// Start begins the work in the background, and Close ends it. send gives a message to the visible screen. Close can be
	// called twice, and without Start.
	Start(m *Model, send func(tea.Msg))
	Close() error
	// Takes acts in place of the screen, and reports whether it has. Later tools then do not see the input.
	Takes(m *Model, in Input) bool
	// Ran is called after each command. Reported is called if a dialog has opened with its output.
	Ran(m *State, out Outcome)
	Reported(m *Model, out Outcome, p *Pager)
	// Leave handles esc, and Inspect the key that opens an item. Both report whether the tool has acted.
	Leave(m *Model) bool
	Inspect(m *Model, item frame.Item) bool
	// Show adds the tool's part to a frame, before the mode does.
	Show(m *State, f *frame.Frame)
}

// Input is what the user asks for. Way says which other fields are set.
type Input struct {
	Way Way
	// Key is the action of a key.
	Key keyaction.ID
	// Lines are the commands. Those of a key have placeholders, such as "crash N".
	Lines []command.Line
	// Again repeats the input. It is nil for a key that only looks at steps.
	Again Action
	// Menu is one of ActionsMenu, ViewMenu, ExamplesMenu and RescuedMenu.
	Menu string
	// Tap has the cell that was tapped, and the item there, which can be zero.
	Tap frame.HitArea
}

// Way is how an Input has reached the screen.
type Way uint8

const (
	// ByKey has a Key, its line and Again. The screen has not checked yet whether the key can do something.
	ByKey Way = iota
	// ByPrompt has a whole typed line that is no word of the prompt. If nobody takes it, it comes again in its parts:
	// ByPromptAlone and then ByLine for one command, and ByList for several.
	ByPrompt
	ByPromptAlone
	// ByLine has the line of a key, a menu or the prompt. ByList has the commands of a typed line. Both have Again.
	ByLine
	ByList
	// ByLastLine has the last line of a script or a list.
	ByLastLine
	// ByMenu asks for a Menu, and ByTap for the actions at a Tap.
	ByMenu
	ByTap
	// ByPress has the Tap whose item a click has just selected. ByDrag and ByRelease have the cells that follow.
	ByPress
	ByDrag
	ByRelease
)

// NoHooks has the hooks of a Tool that does nothing.
type NoHooks struct{}

func (NoHooks) Equip(*Model, Options) error      { return nil }
func (NoHooks) Start(*Model, func(tea.Msg))      {}
func (NoHooks) Close() error                     { return nil }
func (NoHooks) Takes(*Model, Input) bool         { return false }
func (NoHooks) Ran(*State, Outcome)              {}
func (NoHooks) Reported(*Model, Outcome, *Pager) {}
func (NoHooks) Leave(*Model) bool                { return false }
func (NoHooks) Inspect(*Model, frame.Item) bool  { return false }
func (NoHooks) Show(*State, *frame.Frame)        {}

// ToolOf returns the tool of a screen that has a type. It returns the zero value if there is none.
func ToolOf[T Tool](m *Model) (none T) {
	for _, t := range m.tools {
		if found, ok := t.(T); ok {
			return found
		}
	}
	return none
}

// toolSet has the tools of a screen. Its methods call their hooks in turn.
type toolSet []Tool

// equip gives a new screen the tools of its options.
func (ts *toolSet) equip(m *Model, o Options) error {
	if m.newTools = o.Tools; o.Tools != nil {
		*ts = o.Tools()
	}
	for _, t := range *ts {
		if err := t.Equip(m, o); err != nil {
			return err
		}
	}
	return nil
}

func (ts toolSet) start(m *Model, send func(tea.Msg)) {
	for _, t := range ts {
		t.Start(m, send)
	}
}

func (ts toolSet) close() (err error) {
	for _, t := range ts {
		err = cmp.Or(err, t.Close())
	}
	return err
}

func (ts toolSet) take(m *Model, in Input) bool {
	return slices.ContainsFunc(ts, func(t Tool) bool { return t.Takes(m, in) })
}

func (ts toolSet) leave(m *Model) bool {
	return slices.ContainsFunc(ts, func(t Tool) bool { return t.Leave(m) })
}

func (ts toolSet) inspect(m *Model, item frame.Item) bool {
	return slices.ContainsFunc(ts, func(t Tool) bool { return t.Inspect(m, item) })
}

// openMenu lets a tool open a menu that has no key.
func (ts toolSet) openMenu(m *Model, name string) {
	if !ts.take(m, Input{Way: ByMenu, Menu: name}) {
		needsTool(m)
	}
}

// needsTool is the action of a key until a tool binds it.
func needsTool(m *Model) { m.Status.ShowError(m.T("this screen does not have that tool")) }

// point is take for an input of the mouse at a cell. s is the area there, nil for none.
func (ts toolSet) point(m *Model, way Way, s *frame.HitArea, x, y int) bool {
	tap := frame.HitArea{Rect: grid.Rect{X: x, Y: y, W: 1, H: 1}}
	if s != nil {
		tap.Item = s.Item
	}
	return ts.take(m, Input{Way: way, Tap: tap})
}
