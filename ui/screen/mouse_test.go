package screen

import (
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
)

func TestAClickChoosesAMenuItem(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("alt+2", "f")
	s.Click("crash n2 now")
	s.Status("crash 2", "")
	if s.M.Overlay != nil {
		t.Error("the menu is still open")
	}
	steps := s.M.Viewer.Len()
	s.Press("f")
	s.Click("crash n2 now")
	if s.M.Overlay == nil || s.M.Viewer.Len() != steps || s.M.Frame().Dialog.Note != "it is down" {
		t.Errorf("a click chooses an item that is disabled, because n2 is down: status %+v", s.M.Status.Current())
	}
	s.Press("end") // the note has covered the last items
	s.Click("make n2 break a rule")
	s.Shows("rules for n2")
	s.Click("send-before-save")
	s.Status("violate send-before-save on 2", "")
}

func TestTheWheelMovesTheCursorOfAMenu(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("m")
	s.Wheel(tea.MouseButtonWheelDown, 2)
	s.Shows("▸ p  promote n1")
	s.Wheel(tea.MouseButtonWheelUp, 5)
	s.Shows("▸ a  add n4")
	s.Wheel(tea.MouseButtonWheelDown, 50)
	s.Shows("▸ J  leave")
}

func TestAClickBesideAnOverlayClosesIt(t *testing.T) {
	for _, keys := range []string{"m", "f", "p", "?", ":", "B"} {
		s := open(t, 80, 24)
		s.Press(keys)
		for _, area := range s.M.Drawn().HitAreas {
			if area.Item.Kind == frame.Above {
				s.ClickAt(area.Rect.X, area.Rect.Y)
			}
		}
		if s.M.Overlay == nil {
			t.Errorf("%s: a click on the border of the overlay closes it", keys)
		}
		page := s.M.Viewer.Page()
		s.ClickAt(79, 0)
		if s.M.Overlay != nil || s.M.Viewer.Page() != page {
			t.Errorf("%s: after a click beside the overlay, %T is open on view %v, want none on %v", keys, s.M.Overlay, s.M.Viewer.Page(), page)
		}
	}
}

func TestAClickSelectsAFieldOfAForm(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press("p")
	s.Click("value")
	s.Press("7")
	s.Click("via")
	s.Press("3", "enter")
	s.Status("put x 7 via 3", "")
}

func TestTheMouseChoosesACompletion(t *testing.T) {
	s := open(t, 80, 24)
	s.Press(":", "de")
	s.Click("deliver")
	if got := s.M.Overlay.(*PromptLine).Input.Value(); got != "deliver " {
		t.Errorf("the line is %q, want the completed command", got)
	}
	s.Press("esc", ":", "c")
	s.Wheel(tea.MouseButtonWheelDown, 3)
	p := s.M.Overlay.(*PromptLine)
	s.Wheel(tea.MouseButtonWheelUp, 1)
	if p.Chosen != 1 || p.Input.Value() != p.Choices[1].Text {
		t.Errorf("choice %d is selected and the line is %q, want choice 1 and its text", p.Chosen, p.Input.Value())
	}
	s.Wheel(tea.MouseButtonWheelUp, 5)
	if p.Chosen != 0 {
		t.Errorf("choice %d is selected, want the first one", p.Chosen)
	}
}

func TestTheWheelScrollsADialog(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("?", " ", "enter")
	s.Wheel(tea.MouseButtonWheelDown, 2)
	if p := s.M.Frame().Dialog; p.Scroll != 2*wheelRows {
		t.Errorf("the first visible line is %d, want %d", p.Scroll, 2*wheelRows)
	}
	s.Wheel(tea.MouseButtonWheelUp, 9)
	if p := s.M.Frame().Dialog; p.Scroll != 0 {
		t.Errorf("the first visible line is %d, want 0", p.Scroll)
	}
}

func TestASecondClickOpensTheInspector(t *testing.T) {
	s := elected(t, 120, 40)
	s.Click("n2 ▪ follower")
	if s.M.Viewer.Selected() != 2 || s.M.Overlay != nil {
		t.Fatalf("after the first click, %v is selected and %T is open; want n2 and no overlay", s.M.Viewer.Selected(), s.M.Overlay)
	}
	s.Click("n2 ▪ follower")
	if s.M.Overlay == nil {
		t.Fatal("the second click does not open the inspector")
	}
}

// The bottom line, the title of a zoomed pane and the header show keys that can be clicked.
func TestAClickOnAKeyPressesIt(t *testing.T) {
	s := elected(t, 120, 40)
	before := s.M.Viewer.Newest()
	s.ClickAt(s.FindItem(frame.Item{Kind: frame.Press, Name: "step"}))
	if s.M.Viewer.Newest() != before+1 {
		t.Errorf("a click on space makes %d steps, want 1", s.M.Viewer.Newest()-before)
	}
	s.ClickAt(s.FindItem(frame.Item{Kind: frame.Press, Name: "put"}))
	s.Shows("╭── put ─", "esc close")
	s.Press("esc", "z")
	s.Shows("z all panes")
	s.ClickAt(s.FindItem(frame.Item{Kind: frame.Press, Name: "zoom"}))
	if s.M.Viewer.Zoomed() {
		t.Error("the pane is still zoomed after a click on z")
	}
	s.ClickAt(s.FindItem(frame.Item{Kind: frame.Tab, Number: uint64(frame.EventsPage)}))
	if s.M.Viewer.Page() != frame.EventsPage {
		t.Errorf("a click on the tab of the events shows the view %v", s.M.Viewer.Page())
	}
	s.ClickAt(s.FindItem(frame.Item{Kind: frame.Press, Name: "help"}))
	s.Shows("╭── help ─", "keys to begin with")
}

func TestTheKeysOfADialogCanBeClicked(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("?")
	s.Click("space page down")
	s.Click("enter choose")
	s.Click("space page down")
	if s.M.Frame().Dialog.Scroll == 0 {
		t.Error("a click on \"page down\" does not scroll the help")
	}
	s.Click("esc topics")
	s.Click("esc close")
	if s.M.Overlay != nil {
		t.Error("a click on \"esc close\" does not close the help")
	}
	s.Press(":tick 2")
	s.Click("enter run")
	s.Status("tick 2", "")
}

func TestAClickBesideTheItemsMovesTheFocus(t *testing.T) {
	s := open(t, 80, 24)
	network := s.M.Layout().Panes[frame.MessagesPane]
	s.ClickAt(network.X+1, network.Y+1)
	if got := s.M.Viewer.Pane(); got != frame.MessagesPane {
		t.Errorf("the pane %v has the focus, want the messages", got)
	}
	s.Press("down")
	s.Status("", "there is nothing to select")
}
