package screen

import (
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// find returns the position of a text on the screen. It fails if the text is not there.
func (s *screen) find(text string) (x, y int) {
	s.t.Helper()
	for y, line := range strings.Split(s.m.View(), "\n") {
		if before, _, ok := strings.Cut(line, text); ok {
			return grid.Width(before), y
		}
	}
	s.t.Fatalf("the screen has no %q:\n%s", text, s.m.View())
	return 0, 0
}

// findItem returns the position of an item on the screen. It fails if the item is not there.
func (s *screen) findItem(item frame.Item) (x, y int) {
	s.t.Helper()
	for _, area := range s.m.drawn().HitAreas {
		if area.Item == item && !area.Rect.Empty() {
			return area.Rect.X, area.Rect.Y
		}
	}
	s.t.Fatalf("the screen has no %+v:\n%s", item, s.m.View())
	return 0, 0
}

// leftButton sends an event of the left mouse button.
func (s *screen) leftButton(x, y int, action tea.MouseAction) {
	s.send(tea.MouseMsg{X: x, Y: y, Button: tea.MouseButtonLeft, Action: action})
}

// clickAt presses and releases the left button at a position.
func (s *screen) clickAt(x, y int) {
	s.leftButton(x, y, tea.MouseActionPress)
	s.leftButton(x, y, tea.MouseActionRelease)
}

// click clicks on a text.
func (s *screen) click(text string) {
	s.t.Helper()
	s.clickAt(s.find(text))
}

// wheel turns the wheel by a number of notches, in the middle of the screen.
func (s *screen) wheel(b tea.MouseButton, notches int) {
	for range notches {
		s.send(tea.MouseMsg{X: s.m.width / 2, Y: s.m.height / 2, Button: b, Action: tea.MouseActionPress})
	}
}

func TestAClickChoosesAMenuItem(t *testing.T) {
	s := open(t, 80, 24)
	s.press("alt+2", "f")
	s.click("crash n2 now")
	s.status("crash 2", "")
	if s.m.overlay != nil {
		t.Error("the menu is still open")
	}
	steps := s.m.trace.len
	s.press("f")
	s.click("crash n2 now")
	if s.m.overlay == nil || s.m.trace.len != steps || !s.m.status.Error {
		t.Errorf("a click chooses an item that is disabled, because n2 is down: status %+v", s.m.status)
	}
	s.click("make n2 break a rule")
	s.shows("rules for n2")
	s.click("send-before-save")
	s.status("violate send-before-save on 2", "")
}

func TestTheWheelMovesTheCursorOfAMenu(t *testing.T) {
	s := open(t, 80, 24)
	s.press("m")
	s.wheel(tea.MouseButtonWheelDown, 2)
	s.shows("▸ p  promote n1")
	s.wheel(tea.MouseButtonWheelUp, 5)
	s.shows("▸ a  add n4")
	s.wheel(tea.MouseButtonWheelDown, 50)
	s.shows("▸ J  leave")
}

func TestAClickBesideAnOverlayClosesIt(t *testing.T) {
	for _, keys := range []string{"m", "f", "p", "?", ":", "B"} {
		s := open(t, 80, 24)
		s.press(keys)
		for _, area := range s.m.drawn().HitAreas {
			if area.Item.Kind == frame.Above {
				s.clickAt(area.Rect.X, area.Rect.Y)
			}
		}
		if s.m.overlay == nil {
			t.Errorf("%s: a click on the border of the overlay closes it", keys)
		}
		page := s.m.page
		s.clickAt(79, 0)
		if s.m.overlay != nil || s.m.page != page {
			t.Errorf("%s: after a click beside the overlay, %T is open on view %v, want none on %v", keys, s.m.overlay, s.m.page, page)
		}
	}
}

func TestAClickSelectsAFieldOfAForm(t *testing.T) {
	s := elected(t, 80, 24)
	s.press("p")
	s.click("value")
	s.press("7")
	s.click("via")
	s.press("3", "enter")
	s.status("put x 7 via 3", "")
}

func TestTheMouseChoosesACompletion(t *testing.T) {
	s := open(t, 80, 24)
	s.press(":", "de")
	s.click("deliver")
	if got := s.m.overlay.(*promptLine).Input.Value(); got != "deliver " {
		t.Errorf("the line is %q, want the completed command", got)
	}
	s.press("esc", ":", "c")
	s.wheel(tea.MouseButtonWheelDown, 3)
	p := s.m.overlay.(*promptLine)
	s.wheel(tea.MouseButtonWheelUp, 1)
	if p.Chosen != 1 || p.Input.Value() != p.Choices[1].Text {
		t.Errorf("choice %d is selected and the line is %q, want choice 1 and its text", p.Chosen, p.Input.Value())
	}
	s.wheel(tea.MouseButtonWheelUp, 5)
	if p.Chosen != 0 {
		t.Errorf("choice %d is selected, want the first one", p.Chosen)
	}
}

func TestTheWheelScrollsADialog(t *testing.T) {
	s := open(t, 80, 24)
	s.press("?", " ")
	s.wheel(tea.MouseButtonWheelDown, 2)
	if p := s.m.Frame().Dialog; p.Scroll != 2*wheelRows {
		t.Errorf("the first visible line is %d, want %d", p.Scroll, 2*wheelRows)
	}
	s.wheel(tea.MouseButtonWheelUp, 9)
	if p := s.m.Frame().Dialog; p.Scroll != 0 {
		t.Errorf("the first visible line is %d, want 0", p.Scroll)
	}
}

func TestASecondClickOpensTheInspector(t *testing.T) {
	s := elected(t, 120, 40)
	s.click("n2 ● follower")
	if s.m.selected != 2 || s.m.overlay != nil {
		t.Fatalf("after the first click, %v is selected and %T is open; want n2 and no overlay", s.m.selected, s.m.overlay)
	}
	s.click("n2 ● follower")
	if s.m.overlay == nil {
		t.Fatal("the second click does not open the inspector")
	}
}

// The bottom line, the title of a zoomed pane and the header show keys that can be clicked.
func TestAClickOnAKeyPressesIt(t *testing.T) {
	s := elected(t, 120, 40)
	before := s.m.trace.newest()
	s.clickAt(s.findItem(frame.Item{Kind: frame.Press, Name: "step"}))
	if s.m.trace.newest() != before+1 {
		t.Errorf("a click on space makes %d steps, want 1", s.m.trace.newest()-before)
	}
	s.clickAt(s.findItem(frame.Item{Kind: frame.Press, Name: "put"}))
	s.shows("═ put ═", "esc close")
	s.press("esc", "z")
	s.shows("z all panes")
	s.clickAt(s.findItem(frame.Item{Kind: frame.Press, Name: "zoom"}))
	if s.m.zoom {
		t.Error("the pane is still zoomed after a click on z")
	}
	s.clickAt(s.findItem(frame.Item{Kind: frame.Tab, Number: uint64(frame.EventsPage)}))
	if s.m.page != frame.EventsPage {
		t.Errorf("a click on the tab of the events shows the view %v", s.m.page)
	}
	s.clickAt(s.findItem(frame.Item{Kind: frame.Press, Name: "help"}))
	s.shows("═ help ═", "keys to begin with")
}

func TestTheKeysOfADialogCanBeClicked(t *testing.T) {
	s := open(t, 80, 24)
	s.press("?")
	s.click("space page down")
	s.click("space page down")
	if s.m.Frame().Dialog.Scroll == 0 {
		t.Error("a click on \"page down\" does not scroll the help")
	}
	s.click("esc close")
	if s.m.overlay != nil {
		t.Error("a click on \"esc close\" does not close the help")
	}
	s.press(":tick 2")
	s.click("enter run")
	s.status("tick 2", "")
}

func TestAClickBesideTheItemsMovesTheFocus(t *testing.T) {
	s := open(t, 80, 24)
	s.click("in flight: nothing")
	if got := s.m.pane(); got != frame.MessagesPane {
		t.Errorf("the pane %v has the focus, want the messages", got)
	}
	s.press("down")
	s.status("", "there is nothing to select")
}
