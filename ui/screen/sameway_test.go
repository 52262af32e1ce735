package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/view"
)

// This file tests that a key shows what it names, and that a step looks the same on the way back.

const settled = "cluster nodes=3 seed=2;until leader != 0;settle"

func TestTheKeyBackShowsThePictureFromBeforeTheStep(t *testing.T) {
	s := openCase(t, settled)
	s.Press(".")
	want := s.M.Status.Current().Note
	if s.Press(" "); s.M.Status.Current().Note == want {
		t.Fatalf("the step has kept the caption %q", want)
	}
	if s.Press("left"); !s.M.Viewer.ByTicks() || s.M.Status.Current().Note != want {
		t.Errorf("the caption was %q, and the screen is now\n%s", want, s.M.View())
	}
}

func TestTheKeyForTheNextReadyGoesToTheSameStepAgain(t *testing.T) {
	s := openCase(t, settled+";isolate 3;step 4")
	start := s.M.Viewer.At()
	s.Press(")")
	want := s.M.Viewer.At()
	if want <= start || s.M.Viewer.Step(want).NewReady() == nil {
		t.Fatalf("the key has gone from step %d to %d, which is no later step with a new Ready", start, want)
	}
	if s.Press("("); s.M.Viewer.At() >= want {
		t.Fatalf("the key for the previous Ready has gone from step %d to %d", want, s.M.Viewer.At())
	}
	if s.Press(")"); s.M.Viewer.At() != want {
		t.Errorf("the key has gone to step %d, and now to %d", want, s.M.Viewer.At())
	}
}

func TestTheKeyForOneTickStartsABranchInThePast(t *testing.T) {
	s := openCase(t, settled)
	s.Press(".", ".", ",", "alt+2")
	at := s.M.Viewer.At()
	s.Press("t", "t")
	for step := at + 1; step <= at+2; step++ {
		if got := s.M.Viewer.Step(step); got.Kind != view.KindTick || got.Node != 2 || s.M.Viewer.At() != at+2 {
			t.Errorf("step %d of %d is no tick of n2", step, s.M.Viewer.At())
		}
	}
}

func TestTheKeyForThePreviousReadyOpensTheEventOfATick(t *testing.T) {
	s := openCase(t, "cluster seed=1 checkquorum=true;until leader != 0;settle;isolate 3")
	for s.M.Viewer.View().Node(3).Role == view.Leader {
		s.Press(".")
	}
	s.Press("(")
	if rd := s.M.Viewer.Step(s.M.Viewer.At()).NewReady(); rd == nil {
		t.Errorf("the key has opened heartbeats:\n%s", s.M.View())
	}
}

func TestTheKeyOpensTheHighlightedRowOfATick(t *testing.T) {
	highlighted := regexp.MustCompile(`│▸[± ]{2}[\d ]{5}(n\d #\d+)`)
	opened := map[string]bool{}
	for tick := 10; tick < 18; tick++ {
		s := openCase(t, fmt.Sprintf("cluster seed=11 delay=1;run %d settled", tick))
		s.Resize(120, 35)
		s.Press("1", ".")
		s.Press([][]string{nil, {"down"}, {"up"}, {"tab"}}[tick%4]...)
		if tick == 11 { // only n2 has a Ready in the tick, and the highlight is the Ready in the box
			s.Lacks("│▸")
			s.Press("tab", "tab")
		}
		found := highlighted.FindStringSubmatch(ansi.Strip(s.M.View()))
		if found == nil {
			t.Fatalf("no row is highlighted:\n%s", s.M.View())
		}
		s.Press("(")
		if step := s.M.Viewer.Step(s.M.Viewer.At()); fmt.Sprintf("%v #%d", step.Node, step.View.Node(step.Node).Ready.Number) != found[1] {
			t.Errorf("after the row of %s, the screen is\n%s", found[1], s.M.View())
		}
		opened[found[1][:2]] = true
	}
	if len(opened) != 3 {
		t.Errorf("only Readies of %v were opened", opened)
	}
}

func TestTheKeyOpensTheReadyWithThePutAndNotAnEmptyOne(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "down", "enter", strings.Repeat(".", 15), "p", "enter", "enter", "..", "(")
	p.Shows("CommittedEntries 2/5 x=1")
}

func TestTheBoxHasAReadyOfTheShownTick(t *testing.T) {
	s := openCase(t, settled)
	s.Resize(120, 35)
	s.Press(".", ".")
	if f := s.M.Frame(); f.Ready[0].Tick != f.View().Tick {
		t.Errorf("the box has a Ready of tick %d:\n%s", f.Ready[0].Tick, s.M.View())
	}
}

func TestAWaitingReadyReplacesTheTimersOnlyWithoutRoomForBoth(t *testing.T) {
	for _, keys := range []string{"t", "p enter enter"} {
		for width, keepsTimers := range map[int]bool{80: false, 120: true} {
			s := openCase(t, settled)
			s.Resize(width, width*3/10)
			s.Press(".")
			s.Press(strings.Fields(keys)...)
			if s.Shows("Ready of n1"); s.M.Viewer.ByTicks() != keepsTimers {
				t.Errorf("after %s, the screen is\n%s", keys, s.M.View())
			}
		}
	}
}

func TestTheTimersReturnAfterAWaitingReady(t *testing.T) {
	for line, byTicks := range map[string]bool{"run 3": true, "settle": true, "step": false} {
		s := openCase(t, settled)
		s.Resize(80, 24)
		s.Press(".", "p", "enter", "enter")
		if s.Do(line); s.M.Viewer.ByTicks() != byTicks {
			t.Errorf("after %s, the screen is\n%s", line, s.M.View())
		}
	}
}

func TestTheFormOfAPutOffersANewValue(t *testing.T) {
	s := openCase(t, settled)
	s.Press("p", "name", "enter", "ada", "enter", "p", "enter", "enter", "p", "enter", "enter", "S")
	s.Do(`expect node(1).kv["name"] == "ada3"`)
}

func TestTheHelpAnswersWithADefinitionFirst(t *testing.T) {
	s := openCase(t, settled)
	s.Press("?")
	s.Shows("such as why")
	s.Press("/", "WAL", "enter")
	s.Shows("write-ahead log")
	s.Press("esc", "esc")
	s.Enter("help tick")
	if text := s.M.View(); !strings.Contains(text[:strings.Index(text, "RawNode")], "A tick is raft's unit of time") {
		t.Errorf("the help begins otherwise:\n%s", text)
	}
	s.Press("esc")
	s.Enter("why timeout")
	s.Shows("election timeout")
}

func TestWhyReadSaysThatAnAnswerWasStale(t *testing.T) {
	const cutOff = "cluster checkquorum=true readonly=lease;until leader != 0;settle;put x 1;settle;transfer 2;ready 3;delay MsgTimeoutNow 12;" +
		"run 11 settled;cut 1->3;cut 2->3;run 1 settled;"
	for put, isStale := range map[string]bool{"put x 2": true, "put x 1": false, "put y 2": false} {
		s := openCase(t, cutOff+put+" via 2;settle;read x via 3")
		s.Enter("settle")
		s.Press("esc")
		if s.Enter("why read"); strings.Contains(s.M.View(), "is stale") != isStale {
			t.Errorf("after %s, the answer is\n%s", put, s.M.View())
		}
	}
}

func TestTheAdviceForANodeThatLagsLetsItCatchUp(t *testing.T) {
	s := openCase(t, "cluster inflight=2;until leader != 0;settle;cut 1->3;put a 1;settle;put b 1;settle;put c 1;settle")
	s.Enter("why 1")
	s.Press("enter", "enter")
	s.Do("expect node(1).last == 7")
}

func TestTheBoxHasTheHighlightedReadyOfATick(t *testing.T) {
	highlighted := regexp.MustCompile(`│▸[±✗ ]{2}[\d ]{5}(n\d) (#\d+)`)
	s, count := openCase(t, "cluster seed=11 delay=1 heartbeat=3;run 9 settled"), 0
	s.Resize(120, 35)
	s.Press("1")
	for tick := range 20 {
		if tick == 10 {
			s.Press("m", "r", "2")
		}
		s.Press(".")
		if found := highlighted.FindStringSubmatch(ansi.Strip(s.M.View())); found != nil {
			s.Shows("Ready " + found[2] + " of " + found[1])
			count++
		}
	}
	if count < 10 {
		t.Errorf("only %d ticks have a highlighted Ready", count)
	}
}

func TestTheArrowKeysReachEachRowOfATick(t *testing.T) {
	s := openCase(t, "cluster seed=11 nodes=7 delay=1;until leader != 0;run 3 settled;isolate 1;run 40 settled;heal")
	s.Resize(80, 24)
	s.Press("1")
	for range 4 {
		s.Press(".")
		if strings.Contains(s.M.View(), "more ↑↓") {
			break
		}
	}
	s.Shows("more ↑↓")
	s.Lacks("without a Ready")
	s.Press(slices.Repeat([]string{"down"}, 20)...)
	s.Shows("5 messages without a Ready")
}

func TestAWarningKeepsTheSignOfAnEarlierStep(t *testing.T) {
	p := openAtHome(t, 80, 24)
	p.Press("down", "down", "down", "enter", ")", strings.Repeat(".", 17), "m", "r", "2", "..", "(")
	p.Shows("◀ ! ")
}
