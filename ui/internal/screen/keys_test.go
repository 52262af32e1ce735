package screen

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/internal/act"
)

func TestNoKeyHasTwoActionsInOnePlace(t *testing.T) {
	type press struct {
		place place
		key   string
	}
	seen := map[press]string{}
	for _, b := range keyTable() {
		if b.id == act.View(frame.ReportPage) {
			continue // no session has both the report and the view with the same key: see otherView
		}
		for _, k := range b.keys {
			p := press{b.place, k}
			if before, ok := seen[p]; ok {
				t.Errorf("the key %q has two actions: %q and %q", k, before, b.does)
			}
			seen[p] = b.does
		}
	}
}

func TestEveryKeyHasHelp(t *testing.T) {
	for _, b := range keyTable() {
		if b.label == "" || b.does == "" || b.group == "" {
			t.Errorf("the keys %v have the label %q, the help %q and the group %q; none may be empty", b.keys, b.label, b.does, b.group)
		}
	}
	s := open(t, 80, 24)
	for _, l := range s.m.helpPage(textWidth(s.m)).lines {
		if w := frame.Widest([]frame.Line{l}); w > textWidth(s.m) {
			t.Errorf("%v is %d columns wide; %d fit on the smallest screen", l, w, textWidth(s.m))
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
		if b.line == "" {
			continue
		}
		name, _, _ := strings.Cut(b.line, " ")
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
		"members": memberItems(s.m), "faults": faultItems(s.m), "rules": ruleItems(s.m, 0),
	} {
		seen := map[string]bool{}
		for _, it := range items {
			if b := s.m.actionIn(inMenu, runes(it.Key)); b != nil || seen[it.Key] {
				t.Errorf("in the menu %s, the key %q of %q has another action too", name, it.Key, it.Does)
			}
			seen[it.Key] = true
		}
	}
}

func TestHelpListsEveryKey(t *testing.T) {
	s := open(t, 80, 24)
	var text strings.Builder
	for _, l := range s.m.helpPage(textWidth(s.m)).lines {
		for _, p := range l {
			text.WriteString(p.Text + "\n")
		}
	}
	for _, b := range keyTable() {
		if !strings.Contains(text.String(), b.label+"\n") {
			t.Errorf("the help does not list the key %q", b.label)
		}
	}
}

// TestTheSelectedNodeStaysWhileTheClusterPlays plays an election. n3 has the shortest election timeout.
func TestTheSelectedNodeStaysWhileTheClusterPlays(t *testing.T) {
	s := open(t, 120, 40)
	s.press("P")
	for s.m.view().Leader() == 0 {
		s.send(s.m.play.Due(s.m.playSteps))
		if s.m.selected != 3 {
			t.Fatalf("%v is selected at step %d, want n3", s.m.selected, s.m.at)
		}
	}
	s.shows("c crash n3")
	s.press("alt+1", "0")
	s.status("", "following the node that acts")
	s.press("c")
	s.status("crash 3", "")
}

func TestKeysNameTheirTarget(t *testing.T) {
	s := open(t, 120, 40)
	s.press("S")
	s.do("campaign 1", "ready 1")
	s.press("alt+2")
	s.shows("c crash n2")
	s.press("w")
	s.shows("d deliver #1", "x drop #1", "D duplicate #1")
	s.press("c", "esc")
	s.shows("R restart n2")
}

func TestTheBottomLineBeginsWithTheKeysForBeginners(t *testing.T) {
	s := open(t, 80, 24)
	s.do("until leader != 0", "settle")
	s.press("alt+3")
	s.shows(" ) next Ready  space step  P play  p put  m members  Z snapshot  ? help")
	s.m.width = 120
	s.shows("Z snapshot n3", "c crash n3")
	s.press("tab")
	s.shows("c crash n1")
}

func TestGoingBackKeepsTheSelectedNode(t *testing.T) {
	s := open(t, 120, 40)
	s.do("until leader != 0", "tick 1", "settle")
	for _, key := range []string{"left", "left", "left", "left", "left", "u", "u"} {
		before := s.m.selected
		s.press(key)
		if s.m.selected != before {
			t.Fatalf("%s selects %v instead of %v", key, s.m.selected, before)
		}
	}
}

func TestRestartNeedsNoSelection(t *testing.T) {
	s := open(t, 120, 40)
	s.do("settle", "crash 2")
	s.press("alt+1")
	s.shows("R restart n2")
	s.press("R")
	s.status("restart 2", "")
}

func TestPlayingLeavesANodeThatIsDown(t *testing.T) {
	s := open(t, 120, 40)
	s.do("until leader != 0", "settle")
	leader := s.m.view().Leader()
	s.press("P", "c")
	if s.m.selected == leader {
		t.Errorf("%v is down, but stays selected", leader)
	}
}

func TestTheViewsOfOneNodeShowTheSameNode(t *testing.T) {
	s := elected(t, 80, 24)
	s.do("put x 1")
	selected, seen := s.m.selected, map[string]bool{}
	for _, key := range slices.Concat(slices.Repeat([]string{" "}, 25), slices.Repeat([]string{"left"}, 25)) {
		s.press(key)
		node := s.m.readyNode().String()
		seen[node] = true
		for view, title := range map[string]string{"2": " of ", "7": "files of ", "9": "raftexample on "} {
			s.press(view)
			s.shows(title + node)
			if s.m.selected.String() != node {
				t.Fatalf("at step %d, view %s shows %s, but the keys act on %v", s.m.at, view, node, s.m.selected)
			}
		}
		if s.press("1"); s.m.selected != selected {
			t.Fatalf("at step %d, the cluster has %v selected, want %v again", s.m.at, s.m.selected, selected)
		}
	}
	if len(seen) != 3 {
		t.Errorf("the nodes that have acted are %v, want all three", seen)
	}
}

func TestTheBottomLineHasFewKeysAndOneTarget(t *testing.T) {
	s := elected(t, 200, 60)
	s.do("crash 1", "put x 1")
	for _, key := range slices.Repeat([]string{" ", "2", " ", "7", " ", "1", "w", " ", "esc"}, 4) {
		s.press(key)
		keys, targets := s.m.Frame().Keys, map[string]bool{"": true}
		for _, h := range keys {
			targets[h.Target] = true
		}
		if len(keys) > 7 || len(targets) > 2 {
			t.Fatalf("at step %d, the bottom line has %v", s.m.at, keys)
		}
	}
}

func TestBreakSetsABreakpoint(t *testing.T) {
	s := open(t, 80, 24)
	s.do("break election", "run 30")
	s.shows("breakpoint 1 at step")
}

func TestARefusedCampaignNamesSettle(t *testing.T) {
	s := open(t, 80, 24)
	s.press("e")
	s.status("campaign 1", "S runs the pending Readies")
	s.do("settle", "campaign 1", "settle")
	s.press(":campaign 1", "enter")
	if note := s.m.status.Note; !strings.HasSuffix(note, "n1 leads already; tab selects another node") {
		t.Errorf("the campaign of the leader is refused with %q", note)
	}
}

func TestAKeyUnfoldsSpaceTime(t *testing.T) {
	s := elected(t, 80, 24)
	s.do("run 5")
	s.press("4")
	s.shows("4 rounds of heartbeats", "(O unfolds)")
	if s.press("O"); strings.Contains(s.m.View(), "rounds of heartbeats") {
		t.Errorf("O does not unfold the heartbeats:\n%s", s.m.View())
	}
	s.press("O")
	s.shows("4 rounds of heartbeats")
}
