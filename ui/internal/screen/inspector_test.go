package screen

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

func inspectTwoPuts(t *testing.T, w, h int) *screen {
	s := open(t, w, h, labtest.Lines("cluster nodes=3 seed=1; settle; campaign 1; settle; put a 1; put b 2; ready 1")...)
	s.Press("2", "enter")
	return s
}

func TestAnOrdinaryReadyFitsASmallScreen(t *testing.T) {
	t.Parallel()
	s := inspectTwoPuts(t, 80, 24)
	s.Shows("▸ Entries          2/5 a=1", "2/6 b=2", "#16 MsgApp → n3 2/6 b=2 after 2/5, commit 4, term 2", "MustSync", "what the words mean")
	s.hides("more ↓")
	if got := strings.Count(s.M.View(), "#16"); got != 1 {
		t.Errorf("the message #16 is listed %d times:\n%s", got, s.M.View())
	}
}

func TestEnterOpensARowOfAReadyAndEscReturnsToIt(t *testing.T) {
	t.Parallel()
	s := inspectTwoPuts(t, 80, 24)
	s.Press("down", "enter")
	s.Shows("═ 2/6 b=2 ═", "EntryNormal", "hex", "esc back")
	s.Press("esc", "down", "enter")
	s.Shows("#13 MsgApp n1 → n2", "logTerm")
	s.Press("esc", "up", "up", "up", "enter")
	s.Shows("═ 2/5 a=1 ═")
	s.Press("esc", "esc")
	s.hides("═")
}

func TestAClickOpensARowOfAReady(t *testing.T) {
	t.Parallel()
	s := inspectTwoPuts(t, 80, 24)
	s.Click("#16 MsgApp")
	s.Shows("#16 MsgApp n1 → n3", "logTerm")
}

func TestTheCursorOfALongReadyStaysVisible(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, labtest.Lines("cluster nodes=9 seed=1; settle; campaign 1; settle; put a 1; put b 2; put c 3; ready 1")...)
	s.Press("2", "enter")
	for range 3 + 3*8 - 1 {
		s.Press("down")
	}
	s.Press("enter")
	s.Shows("MsgApp n1 → n9", "c=3")
}

func TestAWideInspectorHasTheMeaningsBesideTheRows(t *testing.T) {
	t.Parallel()
	s := inspectTwoPuts(t, 200, 50)
	s.Shows("2/5 a=1", "A Ready has everything")
	s.hides("more ↓")
}
