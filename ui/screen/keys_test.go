package screen

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/screentest"
)

func TestNoKeyHasTwoActionsInOnePlace(t *testing.T) {
	type press struct {
		place   KeyPlace
		key     string
		onEntry bool
	}
	seen := map[press]string{}
	for _, b := range keyTable() {
		if b.ID == keyaction.View(frame.ReportPage) {
			continue // no session has both the report and the view with the same key: see otherView
		}
		for _, k := range b.keys {
			p := press{b.Place, k, b.isForEntries()}
			if before, ok := seen[p]; ok {
				t.Errorf("the key %q has two actions: %q and %q", k, before, b.Does)
			}
			seen[p] = b.Does
		}
	}
}

func TestEveryKeyHasHelp(t *testing.T) {
	for _, b := range keyTable() {
		if b.Label == "" || b.Does == "" || b.Group == "" {
			t.Errorf("the keys %v have the label %q, the help %q and the group %q; none may be empty", b.keys, b.Label, b.Does, b.Group)
		}
	}
	s := open(t, 80, 24)
	for _, l := range wholeHelp(s.M) {
		if w := frame.Widest([]frame.Line{l}); w > textWidth(s.M) {
			t.Errorf("%v is %d columns wide; %d fit on the smallest screen", l, w, textWidth(s.M))
		}
	}
}

func TestEveryKeyOfTheMainScreenDoesSomething(t *testing.T) {
	for _, b := range keyTable() {
		if b.fixed() && !slices.Contains([]string{"ctrl+c", "ctrl+z"}, b.keys[0]) {
			t.Errorf("the keys %v have no action", b.keys)
		}
	}
}

// TestHelpNamesRealCommands checks the first word of each command line in the help.
func TestHelpNamesRealCommands(t *testing.T) {
	for _, b := range keyTable() {
		if b.Line == "" {
			continue
		}
		name, _, _ := strings.Cut(b.Line, " ")
		if command.Find(strings.TrimSuffix(name, ",")) == nil {
			t.Errorf("the help for %v names the command %q, which does not exist", b.keys, name)
		}
	}
}

// TestMenuItemsHaveTheirOwnKeys checks that the key of each item belongs to no other item, and to
// no action that works in all menus.
func TestMenuItemsHaveTheirOwnKeys(t *testing.T) {
	s := open(t, 80, 24)
	for name, items := range map[string][]Item{
		"members": menuOf(s.M, keyaction.Members), "faults": menuOf(s.M, keyaction.Faults), "rules": menuOf(s.M, keyaction.Faults, "V"),
	} {
		seen := map[string]bool{}
		for _, it := range items {
			if b := s.M.Keys.ActionIn(InMenu, screentest.Runes(it.Key)); !it.IsHeading && (b != nil || seen[it.Key]) {
				t.Errorf("in the menu %s, the key %q of %q has another action too", name, it.Key, it.Does)
			}
			seen[it.Key] = true
		}
	}
}

func TestHelpListsEveryKey(t *testing.T) {
	s := open(t, 80, 24)
	var text strings.Builder
	for _, l := range wholeHelp(s.M) {
		for _, p := range l {
			text.WriteString(p.Text + "\n")
		}
	}
	for _, b := range keyTable() {
		if !strings.Contains(text.String(), b.Label+"\n") {
			t.Errorf("the help does not list the key %q", b.Label)
		}
	}
}

func TestKeysNameTheirTarget(t *testing.T) {
	s := open(t, 120, 40)
	s.Press("S")
	s.Do("campaign 1", "ready 1")
	s.Press("alt+2")
	s.Shows("c crash n2")
	s.Press("w")
	s.Shows("d deliver #1", "x drop #1", "D duplicate #1")
	s.Press("c", "esc")
	s.Shows("R restart n2")
}

func TestTheBottomLineBeginsWithTheKeysForBeginners(t *testing.T) {
	s := open(t, 80, 24)
	s.Do("until leader != 0", "settle")
	s.Press("alt+3")
	s.Shows(" . tick  ) Ready  space step  P play  p put  m members  c crash  ? help")
	s.M.Width = 120
	s.Shows("c crash n3")
	s.Press("tab")
	s.Shows("c crash n1")
}

func TestTheBottomLineHasFewKeysAndOneTarget(t *testing.T) {
	s := elected(t, 200, 60)
	s.Do("crash 1", "put x 1")
	for _, key := range slices.Repeat([]string{" ", "2", " ", "7", " ", "1", "w", " ", "esc"}, 4) {
		s.Press(key)
		keys, targets := s.M.Frame().Keys, map[string]bool{"": true}
		for _, h := range keys {
			if h.Key != "R" { // it names the node that is down
				targets[h.Target] = true
			}
		}
		if len(keys) > 7 || len(targets) > 2 {
			t.Fatalf("at step %d, the bottom line has %v", s.M.Viewer.At(), keys)
		}
	}
}

func TestBreakSetsABreakpoint(t *testing.T) {
	s := open(t, 80, 24)
	s.Do("break election", "run 30")
	s.Shows("breakpoint 1 at step")
}

func TestARefusedCampaignNamesSettle(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("e")
	s.Status("campaign 1", "S runs the pending Readies")
	s.Do("settle", "campaign 1", "settle")
	s.Press(":campaign 1", "enter")
	if note := s.M.Status.Current().Note; !strings.HasSuffix(note, "n1 leads already; tab selects another node") {
		t.Errorf("the campaign of the leader is refused with %q", note)
	}
}

func TestAKeyUnfoldsSpaceTime(t *testing.T) {
	s := elected(t, 80, 24)
	s.Do("run 5")
	s.Press("4")
	s.Shows("4 rounds of heartbeats", "(key O unfolds)")
	if s.Press("O"); strings.Contains(s.M.View(), "rounds of heartbeats") {
		t.Errorf("O does not unfold the heartbeats:\n%s", s.M.View())
	}
	s.Press("O")
	s.Shows("4 rounds of heartbeats")
}
