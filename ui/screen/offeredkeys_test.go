package screen

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/screen/keyaction"
)

// ordinaryStates are scripts for the states that a newcomer meets. n1 leads after LED.
var ordinaryStates = []string{
	"note new", "settle; campaign 1", "LED", "LED; put x 1", "LED; add 4", "LED; crash 2", "LED; crash 1", "LED; crash 2; crash 3",
	"LED; crash 1; crash 2", "LED; remove 1; settle", "LED; back 9", "LED; tick all", "tick 1 20", "LED; isolate 1; isolate 2", "LED; run 1 settled",
}

// namedKey matches a key in a hint: "Press p to", ", or P to", "; R restarts".
var namedKey = regexp.MustCompile(`(?:[Pp]ress|[;:,]|, or|, and|with|then) (space|enter|tab|esc|[A-Zb-z.(){}])(?:\.| (?:to|for|and then|first|[a-z]+s)\b)`)

// namedSelection matches the node that a hint asks to select first, and the key for that.
var namedSelection = regexp.MustCompile(`select (n\d) with (\w+),`)

// promises has what each offered key must have done after one press. The keys of a dialog follow it.
var promises = map[keyaction.ID]struct {
	then []string
	kept func(m *Model, before *view.View) bool
}{
	keyaction.NextTick: {nil, func(m *Model, before *view.View) bool {
		isAtRest := !slices.ContainsFunc(m.Viewer.View().Nodes, func(n *view.Node) bool { return n.ReadyWaiting || n.Ready != nil })
		return m.Viewer.At() > before.Step && m.Viewer.View().Tick <= before.Tick+1 && isAtRest
	}},
	keyaction.NextReady: {nil, hasTakenReady},
	keyaction.Step:      {nil, func(m *Model, before *view.View) bool { return m.Viewer.At() == before.Step+1 }},
	keyaction.Play:      {[]string{"P"}, func(m *Model, before *view.View) bool { return m.Viewer.At() > before.Step }},
	keyaction.Put:       {[]string{"enter", "enter"}, func(m *Model, before *view.View) bool { return hasAccepted(m, before, view.Proposed) }},
	keyaction.Members:   {[]string{"enter"}, func(m *Model, before *view.View) bool { return hasAccepted(m, before, view.ConfigProposed) }},
	keyaction.Crash:     {nil, func(m *Model, before *view.View) bool { return hasAccepted(m, before, view.Crashed) }},
	keyaction.Restart:   {nil, func(m *Model, before *view.View) bool { return hasAccepted(m, before, view.Started) }},
	keyaction.Back:      {nil, func(m *Model, before *view.View) bool { return m.Viewer.At() == before.Step-1 }},
	keyaction.FirstStep: {nil, func(m *Model, _ *view.View) bool { return m.Viewer.At() == 0 }},
	keyaction.Newest:    {nil, func(m *Model, _ *view.View) bool { return !m.Viewer.Past() }},
	keyaction.NextNode:  {nil, func(m *Model, _ *view.View) bool { return !m.Status.Current().Error }},
	keyaction.Undo:      {nil, func(m *Model, before *view.View) bool { return m.Viewer.At() < before.Step }},

	keyaction.Faults:     {nil, func(m *Model, _ *view.View) bool { return m.Overlay != nil }},
	keyaction.HomeScreen: {nil, func(m *Model, _ *view.View) bool { return m.AtHome() }},
}

func hasAccepted(m *Model, before *view.View, kind view.EventKind) bool {
	step, e := m.Viewer.Kept().Last(m.Viewer.At(), func(_ int, e *view.Event) bool { return e.Kind == kind })
	return e != nil && step > before.Step && !m.Status.Current().Error
}

// keysIn returns the actions whose keys a text names. The h of "f and then h" belongs to a menu.
func (s *screen) keysIn(text string) (ids []keyaction.ID) {
	for _, match := range namedKey.FindAllStringSubmatch(text, -1) {
		if b := s.M.Keys.Find(func(b *Binding) bool { return b.Place == OnMain && s.M.Keys.Of(b.ID) == match[1] }); b != nil && b.ID != keyaction.Leave {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

func (s *screen) offeredKeys() (ids []keyaction.ID) {
	for _, h := range s.M.Frame().Keys {
		ids = append(ids, s.M.Keys.Named(h.Action).ID)
	}
	for _, id := range s.keysIn(s.M.Status.Current().Note) {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// keeps presses a key, and reports whether it has done what it says. hint is the text that the user then reads.
func (s *screen) keeps(id keyaction.ID) (kept bool, hint string) {
	promise, isKnown := promises[id]
	if !isKnown {
		s.T.Fatalf("the offered key %v has no promise:\n%s", id, s.M.View())
	}
	before := s.M.Viewer.View()
	s.Press(slices.Concat(s.M.Keys.Row(id).FirstKey(), promise.then)...)
	if d := s.M.Frame().Dialog; id == keyaction.Members && d != nil && d.Menu[d.Chosen].Key == "w" { // it offers to wait
		s.Press("enter")
	}
	kept, hint = promise.kept(s.M, before), s.M.Status.Current().Note
	if d := s.M.Frame().Dialog; d != nil {
		hint, _ = spokenDialog(d)
		hint += " " + d.Note
	}
	if s.M.Overlay != nil {
		s.Press("esc")
	}
	return kept, hint
}

// keepPressing presses a key while the screen offers it. If it ever does not do what it says, it must name a key that does.
func (s *screen) keepPressing(id keyaction.ID) {
	for i := 0; i < 25 && slices.Contains(s.offeredKeys(), id) && len(s.M.Viewer.View().Nodes) < view.MaxNodes; i++ {
		kept, hint := s.keeps(id)
		if kept {
			continue
		}
		if selection := namedSelection.FindStringSubmatch(hint); selection != nil {
			for i := 0; i < view.MaxNodes && s.M.Viewer.Selected().String() != selection[1]; i++ {
				s.Press(selection[2])
			}
		}
		others := slices.DeleteFunc(s.keysIn(hint), func(other keyaction.ID) bool { return other == id })
		if len(others) == 0 {
			s.T.Errorf("press %d of %v does nothing, and %q names no other key", i+1, id, hint)
		} else if kept, _ := s.keeps(others[0]); !kept {
			s.T.Errorf("after %v, the key of %q does nothing", id, hint)
		}
		return
	}
}

func TestEachOfferedKeyDoesWhatItSaysOrNamesAKeyThatDoes(t *testing.T) {
	t.Parallel()
	for seed := range labtest.Size(1, 4) {
		for _, state := range labtest.Sample(ordinaryStates, 14) {
			t.Run(fmt.Sprint(seed, " ", state), func(t *testing.T) {
				reach := func() *screen {
					s := openToTick(t, fmt.Sprintf("cluster seed=%d raft=%s", seed+1, []string{"3.5", "3.7"}[seed%2]))
					s.Do(labtest.Lines(strings.Replace(state, "LED", "settle; campaign 1; settle; run 1", 1))...)
					return s
				}
				s := reach()
				if !s.M.Viewer.Past() {
					s.Shows("p put  m members")
				}
				for _, id := range s.offeredKeys() {
					reach().keepPressing(id)
				}
			})
		}
	}
}

func TestARequestWithoutALeaderOffersToRunFirst(t *testing.T) {
	for _, cluster := range []string{"cluster", "cluster delay=2", "cluster raft=3.7 async=true"} {
		s := openToTick(t, cluster)
		s.Press("p")
		s.Shows("no node leads; enter first runs until a leader is ready")
		s.Press("enter", "enter")
		s.Shows("x=1 waits at", "Press ) for the next Ready")

		s = openToTick(t, cluster)
		s.Press("m", "right", "r")
		s.isAtTick(0, 0)
		if s.Press("enter"); s.M.Viewer.View().Leader() == 2 { // the menu then asks
			s.Press("2")
		}
		s.Status("remove 2", "")
	}
}

func TestARunForALeaderEndsIfNoneComes(t *testing.T) {
	s := openToTick(t, "cluster delay=1", "violate fixed-timeout")
	s.Press("p", "enter", "enter")
	s.Shows("no leader is ready by tick 200")
}

func TestABreakpointBeforeARequestSaysThatItWasNotSent(t *testing.T) {
	s := openToTick(t, "cluster")
	s.Do("break leader != 0")
	s.Press("p", "enter", "enter")
	s.Shows("your request was not sent")
}

func TestNoKeyIsOfferedForASpentID(t *testing.T) {
	s := openToTick(t, "cluster", "settle", "campaign 1", "settle", "remove 1", "run 3")
	s.Press(":", "add 1", "enter")
	if screen := s.M.View(); !strings.Contains(screen, "never used twice") || strings.Contains(screen, "9;") {
		t.Errorf("the refusal must end with the unused IDs:\n%s", screen)
	}
}

func TestAKeyThatARefusalNamesWorksInItsDialog(t *testing.T) {
	s := openToTick(t, "run 20", "add 4")
	s.Resize(60, 24)
	s.Enter("add 5")
	s.Shows("esc close")
	if s.Press("P"); !s.M.Player.On() || s.M.Overlay != nil {
		t.Errorf("the cluster does not play:\n%s", s.M.View())
	}
}

func TestTheRightArrowMakesAStep(t *testing.T) {
	s := openToTick(t)
	s.Press("right", "right", "left", "right", "right")
	s.showsNewest(3)
}

func TestTheClusterViewDropsWhatIsOver(t *testing.T) {
	s := openToTick(t, "run 20", "put x 1")
	s.Press("S")
	s.Shows("✓ put x=1")
	s.Press("alt+1", "m", "r", "S")
	s.Lacks("✓ put x=1")
	if got := strings.Count(s.M.View(), " log  "); got != 2 {
		t.Errorf("%d boxes have a log, want those of the two members:\n%s", got, s.M.View())
	}
}

func TestAKeyOfAnotherKindOfSessionNamesAWayOn(t *testing.T) {
	s := open(t, 120, 35)
	for key, want := range map[string]string{"a": "m adds a node", "A": "raftviz serve LESSON", "L": "raftviz open DIR"} {
		s.Press(key)
		s.Shows(want)
	}
}

// hasTakenReady reports whether a key has gone to a Ready with work, to one that was waiting, or from one with only
// heartbeats to the next one of that tick.
func hasTakenReady(m *Model, before *view.View) bool {
	step := m.Viewer.Step(m.Viewer.At())
	wasWaiting := step.Kind == view.KindTake && before.Node(step.Node) != nil && before.Node(step.Node).ReadyWaiting
	followsHeartbeats := step.Kind == view.KindTake && step.Tick == before.Tick && takesHeartbeats(m.Viewer.Step(before.Step))
	return m.Viewer.At() > before.Step && (step.NewReady() != nil || wasWaiting || followsHeartbeats)
}
