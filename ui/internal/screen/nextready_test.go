package screen

import (
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// withFlags returns the screen of "raftviz --seed 1".
func withFlags(t *testing.T) *screen {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	m, err := Options{Seed: 1, SeedSet: true}.Open()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = m.Close() })
	m.palette, m.maxWait = grid.Plain(), time.Minute
	s := &screen{t, m}
	s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	return s
}

func TestTheMessageTravelsBeforeItsReadyIsShown(t *testing.T) {
	s, still := beforeSend(t), beforeSend(t)
	still.m.appearance.NoMotion = true
	still.m.Update(runes(")"))
	delivery := map[string]bool{}
	for s.m.Update(runes(")")); s.m.transit.on(); s.m.Update(timer(s.m.transit.next)) {
		if s.m.trace.step(s.m.Frame().At).Kind == view.KindDeliver {
			delivery[s.m.View()] = true
		}
	}
	if len(delivery) < 4 || s.m.View() != still.m.View() {
		t.Errorf("after %d pictures of the delivery the screen is\n%s\nwant\n%s", len(delivery), s.m.View(), still.m.View())
	}
}

func TestAKeyEndsTheMotionToTheNextReady(t *testing.T) {
	for key, steps := range map[string]int{" ": 1, "2": 0} {
		s := beforeSend(t)
		s.m.Update(runes(")"))
		want := s.m.at + steps
		s.m.Update(runes(key))
		if got := s.m.Frame().At; got != want {
			t.Errorf("%q shows step %d, want %d", key, got, want)
		}
	}
}

func TestEachPressGoesOneReadyOn(t *testing.T) {
	for keys, line := range map[string]string{"))": "next 2", "))))": "next 4", "))))((": "next 2", "))()": "next 2"} {
		want, moving, busy := beforeSend(t), beforeSend(t), beforeSend(t)
		want.do(line)
		moving.m.Update(runes(keys))
		busy.m.running = &running{line: "next"}
		busy.m.Update(runes(keys))
		busy.send(func() { busy.m.running = nil })
		if moving.m.at != want.m.at || busy.m.at != want.m.at {
			t.Errorf("%s leads to step %d, and to %d after a slow command; want %d", keys, moving.m.at, busy.m.at, want.m.at)
		}
	}
}

func TestEachViewCanShowTheWayToTheNextReady(t *testing.T) {
	for _, page := range "123456789" {
		s := beforeSend(t)
		s.press(string(page))
		for s.m.Update(runes(")")); s.m.transit.on(); s.m.transit.next() {
			s.shows("› next")
		}
		s.shows("n1 has received 2/5 put x=1 from n3")
	}
}

func TestGoingBackShowsTheSameCaptions(t *testing.T) {
	s := withFlags(t)
	var captions []string
	for range 8 {
		s.press(")")
		captions = append(captions, s.m.status.Note)
	}
	for _, caption := range slices.Backward(captions[:7]) {
		s.press("(")
		s.status("prev", caption)
	}
	s.shows("n1 starts")
}

func TestALabWithFlagsGivesEachHintOnceAndShowsTheNextStep(t *testing.T) {
	s, all := withFlags(t), ""
	for range 160 {
		all += s.m.status.Note + "\n"
		s.shows("  next " + s.m.Say(s.m.state.Upcoming)[:7])
		s.press(" ")
	}
	for _, hint := range []string{"A Ready is", "for the next Ready", "Press p to write a key, or"} {
		if n := strings.Count(all, hint); n != 1 {
			t.Errorf("%d steps have %q", n, hint)
		}
	}
}

// Clients of --http would wait if it paused.
func TestALabWithFlagsPlaysOnAfterTheElection(t *testing.T) {
	s := withFlags(t)
	s.press("P")
	for range 150 {
		s.send(s.m.play.Due(s.m.playSteps))
	}
	if s.shows("n3 sends heartbeats"); !s.m.play.On() {
		t.Errorf("the lab has paused at step %d", s.m.at)
	}
}

func TestAPinnedScreenSaysWhoHasTheNextReady(t *testing.T) {
	s := withFlags(t)
	s.press("alt+2", ")")
	s.status("next", "n1 has taken a Ready, but the screen stays on n2")
	s.press("0")
	s.status("next", "n1 starts")
}

func TestAUsersBindingOfTheKeysForReadiesWins(t *testing.T) {
	s := remapped(t, map[string][]string{"settle": {")"}, "tick-all": {"("}})
	s.press(")")
	s.status("settle", "")
	s.press("(")
	s.status("tick all", "")
}

func TestTheKeysGoThroughTheReadiesOfARecording(t *testing.T) {
	s := openIncident(t, 80, 24, "../../recorder/testdata/3.6/async")
	s.press("1", "{", ")")
	first := s.m.at
	s.press(")")
	s.status("next", "alpha now knows that the log up to the entry 1/3 is committed")
	if s.press("("); s.m.at != first {
		t.Errorf("the screen shows step %d, want %d", s.m.at, first)
	}
	s.do("next 10000")
	s.status("next 10000", "no later Ready was recorded")

	s = openIncident(t, 80, 24, "stalled-leader-with-data")
	s.press(")")
	s.shows("the files have no Readies")
}

func TestTheKeysGoThroughTheReadiesOfAPausedLiveCluster(t *testing.T) {
	fl := startLiveFlow(t)
	fl.press(":until all(1..3, node(#).applied == 4)", "enter", ":pause", "enter", ":settle", "enter", ":put x 1", "enter", ")")
	fl.waitFor("The leader n2 has appended")
	fl.press(")")
	fl.waitFor("has received 2/5 put x=1 from n2")
	fl.press("(")
	fl.waitFor("The leader n2 has appended")
	fl.quitLive()
}

func TestALinkWithNextOpensAndOffersTheKeysOfTheMainJob(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.send(func() { openLink(p.m, sessionLink("cluster seed=1\nnext 7\n")) })
	p.press(")")
	p.shows("n1 has received the empty entry 2/4", "p put  m members  Z snapshot", "q leave")
}

func TestNextSaysWhatBecomesOfARead(t *testing.T) {
	for script, want := range map[string]string{
		"read x via 2":                        "is answered by n2: x=1",
		"crash 2;crash 3;read x":              "n1 still has no quorum for a read",
		"cut 1->2;cut 1->3;read x;campaign 2": "gets no answer",
	} {
		s, notes := openNarrated(t, strings.ReplaceAll("settle;campaign 1;settle;put x 1;settle;"+script, ";", "\n")), ""
		for range 7 {
			s.press(")")
			notes += s.m.status.Note + "\n"
		}
		if !strings.Contains(notes, want) {
			t.Errorf("%s: no caption has %q:\n%s", script, want, notes)
		}
	}
}

func TestANarrowBoxMarksWhatACrashHasLost(t *testing.T) {
	s := openNarrated(t, "settle\ncampaign 1\nsettle\nput x 1\nsettle\ncrash 1\n")
	s.send(tea.WindowSizeMsg{Width: 60, Height: 12})
	s.press("alt+1")
	s.shows("✗ WAL", "✗ kv")
}
