package screen

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/screen/screentest"
)

// withFlags returns the screen of "raftviz --seed 1".
func withFlags(t *testing.T) *screen {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	m, err := withTools(Options{Seed: 1, SeedSet: true}).Open()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = m.Close() })
	m.palette, m.maxWait = grid.Plain(), time.Minute
	s := drive(t, m)
	s.Send(tea.WindowSizeMsg{Width: 80, Height: 24})
	return s
}

func TestTheMessageTravelsBeforeItsReadyIsShown(t *testing.T) {
	s, still := beforeSend(t), beforeSend(t)
	still.M.appearance.NoMotion = true
	still.M.Update(screentest.Runes(")"))
	delivery := map[string]bool{}
	for s.M.Update(screentest.Runes(")")); s.M.transit.on(); s.M.Update(Timer(s.M.transit.next)) {
		if s.M.Viewer.Step(s.M.Frame().At).Kind == view.KindDeliver {
			delivery[s.M.View()] = true
		}
	}
	if len(delivery) < 4 || s.M.View() != still.M.View() {
		t.Errorf("after %d pictures of the delivery the screen is\n%s\nwant\n%s", len(delivery), s.M.View(), still.M.View())
	}
}

func TestAKeyEndsTheMotionToTheNextReady(t *testing.T) {
	for key, steps := range map[string]int{" ": 1, "2": 0} {
		s := beforeSend(t)
		s.M.Update(screentest.Runes(")"))
		want := s.M.Viewer.At() + steps
		s.M.Update(screentest.Runes(key))
		if got := s.M.Frame().At; got != want {
			t.Errorf("%q shows step %d, want %d", key, got, want)
		}
	}
}

func TestEachPressGoesOneReadyOn(t *testing.T) {
	for keys, line := range map[string]string{"))": "next 2", "))))": "next 4", "))))((": "next 2", "))()": "next 2"} {
		want, moving, busy := beforeSend(t), beforeSend(t), beforeSend(t)
		want.Do(line)
		moving.M.Update(screentest.Runes(keys))
		busy.M.running = &running{line: command.Read("next")}
		busy.M.Update(screentest.Runes(keys))
		busy.Send(func() { busy.M.running = nil })
		if moving.M.Viewer.At() != want.M.Viewer.At() || busy.M.Viewer.At() != want.M.Viewer.At() {
			t.Errorf("%s leads to step %d, and to %d after a slow command; want %d", keys, moving.M.Viewer.At(), busy.M.Viewer.At(), want.M.Viewer.At())
		}
	}
}

func TestEachViewCanShowTheWayToTheNextReady(t *testing.T) {
	for _, page := range "123456789" {
		s := beforeSend(t)
		s.Press(string(page))
		for s.M.Update(screentest.Runes(")")); s.M.transit.on(); s.M.transit.next() {
			if f := s.M.Frame(); !f.InTransit || s.M.View() == "" {
				t.Fatalf("view %c does not show step %d on the way", page, f.At)
			}
		}
		s.Shows("n1 has received the entry 2/5 (x=1) from n3")
	}
}

func TestGoingBackShowsTheSameCaptions(t *testing.T) {
	s := withFlags(t)
	var captions []string
	for range 8 {
		s.Press(")")
		captions = append(captions, s.M.Status.Caption().Body)
	}
	for _, caption := range slices.Backward(captions[:7]) {
		s.Press("(")
		s.Status("next", caption)
	}
	s.Shows("n1 starts")
}

func TestALabWithFlagsGivesEachHintOnce(t *testing.T) {
	s, all := withFlags(t), ""
	for range 160 {
		all += s.M.Status.Current().Note + "\n"
		s.Press(" ")
	}
	for _, hint := range []string{"list of things to do", "Press )", "Press p to write a key, or"} {
		if n := strings.Count(all, hint); n != 1 {
			t.Errorf("%d steps have %q", n, hint)
		}
	}
}

// Clients of --http would wait if it paused.
func TestALabWithFlagsPlaysOnAfterTheElection(t *testing.T) {
	s := withFlags(t)
	s.Press("P")
	for range 150 {
		s.PlayNext()
	}
	if s.Shows("n3 has sent heartbeats"); !s.M.Player.On() {
		t.Errorf("the lab has paused at step %d", s.M.Viewer.At())
	}
}

func TestAPinnedScreenSaysWhoHasTheNextReady(t *testing.T) {
	s := withFlags(t)
	s.Press("alt+1", "0", ")", ")")
	s.Status("next", "n2 has taken a Ready, but the screen stays on n1")
	s.Press("0")
	s.Status("next", "n2 starts")
}

func TestAUsersBindingOfTheKeysForReadiesWins(t *testing.T) {
	s := remapped(t, map[string][]string{"settle": {")"}, "tick-all": {"("}})
	s.Press(")")
	s.Status("settle", "")
	s.Press("(")
	s.Status("tick all", "")
}

func TestTheKeysGoThroughTheReadiesOfARecording(t *testing.T) {
	s := openIncident(t, 80, 24, "../../raftrec/testdata/3.6/async")
	s.Press("1", "{", ")")
	first := s.M.Viewer.At()
	s.Press(")")
	s.Status("next", "alpha now knows that the log up to the entry 1/3 is committed")
	if s.Press("("); s.M.Viewer.At() != first {
		t.Errorf("the screen shows step %d, want %d", s.M.Viewer.At(), first)
	}
	s.Do("next 10000")
	s.Status("next 10000", "no later Ready was recorded")

	s = openIncident(t, 80, 24, "stalled-leader-with-data")
	s.Press(")")
	s.Shows("the files have no Readies")
}

func TestTheKeysGoThroughTheReadiesOfAPausedLiveCluster(t *testing.T) {
	fl := startLiveFlow(t)
	fl.Press(":until all(1..3, node(#).applied == 4)", "enter", ":pause", "enter", ":settle", "enter", ":put x 1", "enter", ")")
	fl.WaitFor("The leader n2 has appended")
	fl.Press(")")
	fl.WaitFor("has received the entry 2/5 (x=1) from n2")
	fl.Press("(")
	fl.WaitFor("The leader n2 has appended")
	fl.Press("right")
	fl.WaitFor("n2 has saved x=1")
	fl.quitLive()
}

func TestALinkWithNextOpensAndOffersTheKeysOfTheMainJob(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Send(func() { openLink(p.M, sessionLink("cluster seed=1\nnext 7\n")) })
	p.Press(")")
	p.Shows("n1 has received the no-op entry 2/4", ". tick", "p put  m members", "q leave")
}

func TestNextSaysWhatBecomesOfARead(t *testing.T) {
	for script, want := range map[string]string{
		"read x via 2":                        "is answered by n2: x=1",
		"crash 2;crash 3;read x":              "n1 still has no quorum for a read",
		"cut 1->2;cut 1->3;read x;campaign 2": "gets no answer",
	} {
		s, notes := openNarrated(t, strings.ReplaceAll("settle;campaign 1;settle;put x 1;settle;"+script, ";", "\n")), ""
		for range 7 {
			s.Press(")")
			notes += s.M.Status.Current().Note + "\n"
		}
		if !strings.Contains(notes, want) {
			t.Errorf("%s: no caption has %q:\n%s", script, want, notes)
		}
	}
}

func TestANarrowBoxMarksWhatACrashHasLost(t *testing.T) {
	s := openNarrated(t, "settle\ncampaign 1\nsettle\nput x 1\nsettle\ncrash 1\n")
	s.Send(tea.WindowSizeMsg{Width: 60, Height: 12})
	s.Press("alt+1")
	s.Shows("✗ WAL", "▶ kv") // the entry is still in the log
}

func TestTheKeyForTheNextReadyShowsTheHeartbeatsOfAnIdleLiveCluster(t *testing.T) {
	t.Parallel()
	c, err := startLiveWith(100) // the first key runs the cluster for two election timeouts
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for _, line := range []string{"until all(1..3, node(#).applied == 4)", "pause", "settle"} {
		if _, err := session.Live(c.Lab()).Do(line); err != nil {
			t.Fatal(err)
		}
	}
	m, err := equippedModel(Options{Role: localUser{}, Live: &Live{Session: session.Live(c.Lab())}})
	if err != nil {
		t.Fatal(err)
	}
	s := drive(t, m)
	s.Resize(120, 36)
	s.Wait(m.Init())
	s.Press(")")
	s.caption("The cluster is idle.")
	for range 3 {
		before := s.M.Viewer.At()
		if s.Press(")"); s.M.Viewer.At() == before {
			t.Fatalf("the screen stays at step %d", before)
		}
		s.caption("The cluster is idle.")
		s.caption("only heartbeats")
	}
}

// The messages of the last stage arrive while the cluster is paused.
func TestTheWayBackToTheNewestStepOfALiveClusterKeepsTheFrame(t *testing.T) {
	t.Parallel()
	s := openLive(t)
	s.Do("until all(1..3, node(#).applied == 4)", "pause", "settle", "put x 1")
	leader := s.M.Viewer.View().Leader()
	s.Do(fmt.Sprintf("stage %d 3", leader))
	for deadline := time.Now().Add(time.Minute); s.M.Viewer.Kept().BeforeArrivals(s.M.Viewer.At()) == s.M.Viewer.At(); s.passTime() {
		if time.Now().After(deadline) {
			t.Fatal("no message has arrived")
		}
		time.Sleep(time.Millisecond)
	}
	if s.Press("{", "}"); s.M.Viewer.Selected() != leader {
		t.Errorf("%v has the frame, want %v, which has run the last stage", s.M.Viewer.Selected(), leader)
	}
}
