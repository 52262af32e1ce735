package screen

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/internal/views/readytable"
)

// This file has the laws of the keys that step.

// afterElection returns a narrated lab of a size, in which n3 has won the election of tick 15.
func afterElection(t *testing.T, w, h int) *screen {
	s := openToTick(t, "cluster seed=1")
	s.Resize(w, h)
	s.M.Viewer.SetRing(true)
	s.Press(strings.Repeat(".", 15))
	return s
}

// lawKeys has keys that step, choose a node, make a request or cause a fault.
var lawKeys = []string{
	")", ")", ")", ".", ".", "(", ",", "space", "space", "left", "}", "}", "T", "t", "S", "s", "r", "d", "x", "tab", "tab",
	"p enter enter", "p enter enter", "c", "R", "R", "e", "Z", "f i", "f h", "f h", "f l a", "f z b", "f S", "m l", "m t", "m a enter",
}

func TestSeededKeysObeyTheLawsOfStepping(t *testing.T) {
	clusters := []string{"cluster seed=%d", "cluster seed=%d nodes=5 heartbeat=2", "cluster seed=%d raft=3.7 async=true"}
	for seed := range labtest.Size(3, 18) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			u := keyUser{screen: openToTick(t, fmt.Sprintf(clusters[seed%len(clusters)], seed)), Rand: rand.New(rand.NewPCG(uint64(seed), 152))}
			if u.M.Viewer.SetRing(seed%4 < 2); seed%2 == 1 {
				u.Resize(120, 35)
			}
			laws := []func(){u.checkNextReady, u.checkWayBack, u.checkUndo, u.checkChosenNode}
			for i := range labtest.Size(24, 100) {
				u.press(lawKeys[u.IntN(len(lawKeys))])
				u.checkTickOfReady()
				laws[i%len(laws)]()
			}
		})
	}
}

// checkNextReady presses ")". It must stop at a Ready that the box has announced, and must count what it passes.
func (u *keyUser) checkNextReady() {
	before, f := u.M.Viewer.At(), u.M.Frame()
	isAnnounced := ready.ShowsWaiting(f)
	u.press(")")
	passed := 0
	for at := before + 1; at < u.M.Viewer.At(); at++ {
		if step := u.M.Viewer.Step(at); step.Kind == view.KindTake {
			passed++
			if isAnnounced && step.Node == f.ReadyNode() {
				u.fail("the key has passed the Ready that waited on %v", step.Node)
			}
		}
	}
	stop := u.M.Viewer.Step(u.M.Viewer.At())
	if isAnnounced && stop.Kind == view.KindTake && stop.Node != f.ReadyNode() && f.ReadyOwner().StalledTicks == 0 && !u.M.Status.Current().Error {
		u.fail("the key has stopped before the Ready that waited on %v", f.ReadyNode())
	}
	ticks, note := u.M.Viewer.View().Tick-u.M.Viewer.Step(before).Tick, u.M.Status.Current().Note
	if ticks > 1 && !strings.Contains(note, fmt.Sprintf(" %d ticks", ticks)) {
		u.fail("the key has passed %d ticks, but says %q", ticks, note)
	}
	if passed > 0 && !strings.Contains(note, fmt.Sprintf(" %d Read", passed)) {
		u.fail("the key has passed %d Readies, but says %q", passed, note)
	}
}

// picture returns the node, the Ready, the kind of box, the rows of the Ready's pane, and the caption.
func (u *keyUser) picture() string {
	f, pane := u.M.Frame(), u.M.Layout().Panes[frame.FieldsPane]
	text := fmt.Sprintf("step %d, %v, %d steps of a Ready, ticks %v\n", f.At, f.Selected, len(f.Ready), f.Tick != nil)
	if rd := f.ShownReady(); rd != nil {
		text += fmt.Sprintf("Ready #%d\n", rd.Number)
	}
	for _, row := range strings.Split(u.M.View(), "\n")[pane.Y+min(1, pane.H) : pane.Y+pane.H] { // the title names keys
		if !strings.Contains(row, "press") {
			text += row + "\n"
		}
	}
	return text + u.M.Status.Current().Note
}

func (u *keyUser) checkWayBack() {
	keys := [][2]string{{".", ","}, {")", "("}}[u.IntN(2)]
	if !u.M.Status.Current().Explains { // a note does not come back, and has its own height
		u.M.Tell(u.M.Viewer.At())
	}
	step, picture, caption := u.M.Viewer.At(), u.picture(), u.M.Status.Current()
	presses := 0
	for range 1 + u.IntN(3) {
		before := u.M.Viewer.At()
		if u.press(keys[0]); u.M.Viewer.At() > before {
			presses++
		}
	}
	for range presses {
		u.press(keys[1])
	}
	switch {
	case u.M.Viewer.At() != step:
		u.fail("the keys began at step %d", step)
	case presses == 0 || !caption.Explains:
	case u.picture() != picture:
		u.fail("the picture was\n%s\nand is\n%s", picture, u.picture())
	}
}

func (u *keyUser) checkUndo() {
	u.press("}")
	before := u.M.Viewer.At()
	if u.press(lawKeys[u.IntN(len(lawKeys))]); u.M.Viewer.Newest() <= before {
		return
	}
	if u.press("u"); u.M.Viewer.At() != before || u.M.Viewer.Past() {
		u.fail("the key before u began at step %d", before)
	}
}

func (u *keyUser) checkChosenNode() {
	u.press("tab")
	chosen := u.M.Viewer.Selected()
	for range 3 {
		keys := []string{"p enter enter", "S", "T", ".", ",", "d", "f h", "m l", "u"}
		if u.press(keys[u.IntN(len(keys))]); u.M.Viewer.Selected() != chosen && u.M.Viewer.View().Node(chosen) != nil {
			u.fail("the frame has left %v", chosen)
		}
		if u.M.Viewer.View().Node(chosen) == nil { // it joins later
			return
		}
	}
}

var tickOfTitle = regexp.MustCompile(`Ready #\d+ of n\d, from (this tick|tick \d+)`)

// checkTickOfReady compares the tick in the title of the Ready with that of its row in the table.
func (u *keyUser) checkTickOfReady() {
	match := tickOfTitle.FindStringSubmatch(u.M.View())
	if match == nil {
		return
	}
	got := strings.Replace(match[1], "this tick", fmt.Sprint("tick ", u.M.Viewer.View().Tick), 1)
	if want := fmt.Sprint("tick ", u.M.Viewer.Step(readytable.Shown(u.M.Frame()).Step).Tick); got != want {
		u.fail("the title has %s, and the table %s", got, want)
	}
}

func TestTheKeyForTheNextReadyTakesTheOneThatWaits(t *testing.T) {
	s := afterElection(t, 120, 35)
	s.Press("T")
	s.Shows("Ready of n3 ─", " it waits ─")
	waits := s.M.Viewer.At()
	s.Press(")")
	s.Shows("Ready #6 of n3", "n3 has taken a Ready that has only heartbeats")
	s.Press("..")
	s.Do(fmt.Sprint("goto ", waits))
	s.Press(")")
	s.Shows("Ready #6 of n3", "n3 has taken a Ready that has only heartbeats")
}

func TestTheKeyForTheNextReadyCountsWhatItPasses(t *testing.T) {
	s := afterElection(t, 120, 35)
	s.Press("f", "i", ")")
	s.Shows("tick 27", "On the way: 12 ticks and 11 Readies with heartbeats.")
}

func TestTheEndOfATickHasOnePicture(t *testing.T) {
	s := afterElection(t, 120, 35)
	s.Press("..")
	s.Shows("Ready #7 of n3 ─", "✓ done ─")
	s.Do("run 1 settled")
	s.Press(",")
	s.Shows("Ready #7 of n3 ─", "✓ done ─")
}

func TestAReadyOfThePendingWorkNamesItsTick(t *testing.T) {
	s := afterElection(t, 120, 35)
	s.Press("p", "enter", "enter", ".", "m", "l", ".")
	s.Shows("tick 17", "in tick 16")
}

func TestOneUndoTakesBackAPutAndTheElectionForIt(t *testing.T) {
	s := afterElection(t, 120, 35)
	s.Press("c")
	crashed := s.M.Viewer.At()
	s.Press("p", "enter", "enter")
	s.Shows("First, 12 ticks and ")
	put := s.M.Viewer.At()
	s.Press("u")
	s.showsNewest(crashed)
	s.Shows(`took back "put x 1" and what ran for it`)
	s.Press("ctrl+r")
	s.showsNewest(put)
}

func TestABreakpointInAReadyShowsThatReadyInPlaceOfTheTimers(t *testing.T) {
	s := afterElection(t, 80, 24)
	s.Do("isolate 2", "put a 1")
	s.Press(".")
	s.Do("transfer 1")
	s.Press(".")
	s.Do("heal")
	s.Press("b", "n", ".")
	s.Shows("of n2", "MsgAppResp")
	s.Lacks("election timers")
}

func TestUpMovesTheHighlightInTheShownTick(t *testing.T) {
	s := afterElection(t, 120, 35)
	s.Press("......", ",")
	at, first := s.M.Viewer.At(), s.M.Frame().TickRow
	s.Press("down", "down", "up")
	row := s.M.Viewer.Step(s.M.Frame().TickRow)
	if row.Tick != 20 || row.Kind != view.KindTake || row.Step <= first || s.M.Viewer.At() != at || s.M.Viewer.Selected() != row.Node {
		t.Errorf("the row of step %d is highlighted, want the second Ready of tick 20:\n%s", row.Step, s.M.View())
	}
	s.Shows(fmt.Sprintf("Ready #%d of %v", row.Events[0].Ready().Number, row.Node))
}

func TestAChosenNodeStaysUntilTheUserSteps(t *testing.T) {
	s := afterElection(t, 120, 35)
	s.Press("tab", "p", "enter", "enter", "S", "c")
	s.Status("crash 1", "")
	s.Press("p", "enter", "enter", ")")
	s.frames(3, 3)
	s.Press(".", "alt+2", ",")
	s.frames(2, 2)
}

func TestAKeyWithItsValuePutsAtOnce(t *testing.T) {
	s := afterElection(t, 120, 35)
	s.Press("p", "name=ann", "enter")
	s.Status("put name ann", "")
	s.Press("p", "name=", "enter", "bob", "enter")
	s.Status("put name bob", "")
}

func TestTheFaultsStandUnderHeadingsAndTheirChoicesHaveLetters(t *testing.T) {
	s := afterElection(t, 80, 24)
	s.Press("f")
	s.Shows("common", "▸ i  isolate n3", "crash n3 now", "heal every link", "network")
	s.Press("l", "b")
	s.Status("link all delay=1..4", "")
	s.Press("f", "l", "delay=7", "enter")
	s.Status("link all delay=7", "")
}

func TestAPauseOfThePlayerKeepsTheLastReady(t *testing.T) {
	s := afterElection(t, 80, 24)
	s.Do("put x 1", "until len(messages) == 1 && messages[0].type == \"MsgAppResp\" && node(1).applied == 5 && node(2).applied == 5")
	s.Press("P")
	s.Send(s.M.Pause)
	if step := s.M.Viewer.Step(s.M.Viewer.At()); step.Kind != view.KindDeliver {
		t.Fatalf("the player has paused at %v", step.Kind)
	}
	s.Lacks("no Ready")
	s.Press("left", "right")
	s.Shows("this step has led to no Ready")
}

func TestTheInspectorExplainsTheNextOfEachFollower(t *testing.T) {
	s := afterElection(t, 160, 60)
	s.Do("crash 1", "crash 2", "put x 1", "ready 3")
	s.Press("alt+3", "enter")
	s.Shows("has set the next of n1", "has set the next of n2")
	s.Press("esc", "alt+2", "enter")
	s.Shows("has set the next of n2")
}
