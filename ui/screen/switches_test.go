package screen

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// openLed returns "Step by hand" with a leader.
func openLed(t *testing.T, settings string) *screen {
	return open(t, 80, 24, "cluster "+settings, "until leader != 0", "settle")
}

// captionsOf presses a key several times, and returns the captions.
func (s *screen) captionsOf(key string, times int) string {
	var all []string
	for range times {
		s.Press(key)
		all = append(all, s.M.Status.Current().Note)
	}
	return strings.Join(all, "\n")
}

func hasInOrder(t *testing.T, text string, parts ...string) {
	t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			t.Fatalf("%q is missing, or too early:\n%s", part, text)
		}
	}
}

func TestTheCaptionsTellEachMomentOfAJointChange(t *testing.T) {
	t.Parallel()
	const joint = "the quorum there is joint: 2 of n1 n2 n3 and 2 of n2 n3 n4"
	for _, raft := range []string{"", "raft=3.7", "raft=3.7 async=true"} {
		s := openLed(t, raft)
		s.Do("change +4 -1")
		hasInOrder(t, s.captionsOf(")", 40), "has appended the entry 2/5", "with the old quorum: 2 of n1 n2 n3",
			"raft itself has appended the entry 2/6 (leave-joint)", "n3 applied entry 2/5; "+joint, "n2 applied entry 2/5; "+joint,
			"n3 applied entry 2/6; the quorum there is now 2 of n2 n3 n4",
			"All members have switched.")
		s = openLed(t, raft)
		s.Do("change +4 -1")
		hasInOrder(t, s.captionsOf(".", 2), "with the old quorum: 2 of n1 n2 n3", "was joint", "raft itself", "the quorum there is now 2 of n2 n3 n4", "All members")
	}
}

func TestAJointConfigurationIsNotTheEndOfAChange(t *testing.T) {
	t.Parallel()
	s := openLed(t, "")
	s.Do("change +4 -1 explicit")
	if captions := s.captionsOf(".", 3); !strings.Contains(captions, "joint") || strings.Contains(captions, "All members") {
		t.Errorf("the captions are %s", captions)
	}
}

func TestTheCaptionGivesTheReasonForWhatIsIgnored(t *testing.T) {
	t.Parallel()
	const reused = "remove 1; settle; add 1 again; settle; wipe 1; restart 1"
	for _, tt := range []struct{ settings, script, want string }{
		{"nodes=1 catchup=0", "put a 1; settle; snapshot 1; violate skip-snapshot-confstate on 1; add 2", "its ConfState voters=(n1) lacks n2"},
		{"", "send-snapshot 3->1", "because it has committed that index"},
		{"nodes=1", "remove 1", "the last voter cannot be removed"},
		{"", "add 4; add 5", "raft still counted index 5 as pending"},
		{"", reused, "raftexample would end here"},
	} {
		for _, key := range []string{")", "."} {
			s := openLed(t, tt.settings)
			s.Enter(labtest.Lines(tt.script)...)
			hasInOrder(t, s.captionsOf(key, 14), tt.want)
		}
	}
}

func TestACrashSaysThatRaftexampleWouldLoseTheSnapshot(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]bool{"settle": true, "settle; put y 1; settle": false} {
		s := openLed(t, "")
		s.Press("alt+1", "f", "S")
		s.Enter(labtest.Lines(script + "; crash 1")...)
		if got := s.M.Status.Current().Note; strings.Contains(got, "raftexample would lose it") != want {
			t.Errorf("after %s, the caption is %q", script, got)
		}
	}
}

var loggedVoters = regexp.MustCompile(`switched to configuration voters=\(([\d ]*)\)(?:&&\(([\d ]*)\))?`)

// loggedSwitch returns the quorum that raft has logged last in a step which applies a change, "" for other steps. The entries
// that add the first members are no change.
func loggedSwitch(step *view.Step) (quorum string) {
	isChange := step.Message != nil && step.Message.Snapshot != nil
	for _, e := range step.Events {
		if e.Kind == view.ConfigChanged {
			isChange = e.Entry().Term > 1
		}
		if e.Kind != view.Raft {
			continue
		}
		if halves := loggedVoters.FindStringSubmatch(e.Reason.String()); halves != nil {
			var parts []string
			for _, half := range slices.Backward(halves[1:]) {
				if ids := strings.Fields(half); len(ids) > 0 {
					parts = append(parts, fmt.Sprintf("%d of n%s", len(ids)/2+1, strings.Join(ids, " n")))
				}
			}
			quorum = strings.Join(parts, " and ")
		}
	}
	return Unless(!isChange, quorum)
}

// checkSwitchesAreTold presses the key for the next Ready, and compares its caption with the switches that it has passed.
func (s *screen) checkSwitchesAreTold() (told int) {
	from := s.M.Viewer.At()
	s.Press(")")
	last := map[view.NodeID]string{}
	for at := from + 1; at <= s.M.Viewer.At(); at++ {
		step := s.M.Viewer.Step(at)
		was, n := s.M.Viewer.Step(at-1).View.Node(step.Node), step.View.Node(step.Node)
		if quorum := loggedSwitch(step); quorum != "" && was.Up && was.Config.String() != n.Config.String() {
			last[step.Node] = Unless(n.Removed, quorum)
		}
	}
	for id, quorum := range last {
		sentence := regexp.MustCompile(fmt.Sprintf(`%v( n\d)* (applied [^.]*%s|has the members of a snapshot, and counts %[2]s|has applied entry \S+ which removes it)\.`, id, quorum))
		if st := s.M.Status.Current(); !sentence.MatchString(st.Note) && !st.Error {
			s.T.Fatalf("%v has switched to %q, but the caption is %q after\n%s", id, quorum, st.Note, strings.Join(s.M.Viewer.State().Commands, "; "))
		}
	}
	return len(last)
}

func TestNoSwitchPassesUntold(t *testing.T) {
	t.Parallel()
	settings := []string{"", "raft=3.7", "nodes=5 snapshot=3 catchup=0", "raft=3.7 async=true", "delay=1 prevote=true"}
	changes := []string{"add F", "add F learner", "promote N", "remove N", "change +F -N", "change ~N", "change +F explicit", "leave-joint"}
	faults := []string{"isolate N", "heal", "heal", "crash N", "restart crashed", "put k v", "transfer N"}
	for seed := range labtest.Size(2, labtest.Rounds(10)) {
		r, s, told := rand.New(rand.NewPCG(uint64(seed), 0)), openLed(t, fmt.Sprint(settings[seed%len(settings)], " seed=", seed+1)), 0
		for round := range 6 {
			v, lines := s.M.Viewer.View(), []string{changes[r.IntN(len(changes))], faults[r.IntN(len(faults))]}
			if round == 0 {
				lines = []string{"change +F -N"}
			}
			words := strings.NewReplacer("N", v.Word(v.Nodes[r.IntN(len(v.Nodes))].ID), "F", fmt.Sprint(min(len(v.Nodes)+1, view.MaxNodes)))
			for _, line := range lines {
				s.Enter(words.Replace(line))
				s.M.Overlay = nil
			}
			for range 20 {
				told += s.checkSwitchesAreTold()
			}
		}
		if told < 3 {
			t.Errorf("seed %d has only %d switches", seed, told)
		}
	}
}

func TestTheMenuWarnsOfASecondChangeAndThenProposesIt(t *testing.T) {
	t.Parallel()
	for first, keys := range map[string]string{"add 4": "m a down", "change +4 explicit; settle": "m"} {
		s := openLed(t, "")
		s.Enter(labtest.Lines(first)...)
		s.Press(strings.Fields(keys)...)
		s.Shows("so raft will turn a change")
		s.Press("enter")
		s.checkChangeIsReplaced()
	}
}

func TestTheMenuOffersToWaitWithASecondChange(t *testing.T) {
	t.Parallel()
	s := openLed(t, "")
	s.Resize(80, 24)
	s.Press("m", "enter", "m", "enter")
	s.Shows("so the cluster runs first")
	s.Press("enter", "S")
	s.Do("expect node(1).voters == [1, 2, 3, 4, 5]")
}

func TestAChangeThatHasWaitedNamesANewObstacle(t *testing.T) {
	t.Parallel()
	s := ledByN1(t, "")
	s.Do("change +4 explicit")
	s.Press("m", "a", "w")
	s.Shows("the configuration is joint", "J leaves it")
	s.Press("esc")
	s.Do("expect node(1).last == 5")
}

func TestAChangeThatHasWaitedKeepsItsNode(t *testing.T) {
	t.Parallel()
	s := openLed(t, "")
	s.Do("remove 2")
	s.Press("alt+2", "m", "r", "w", "S")
	s.Do("expect node(3).voters == [1, 3]")
}

func (s *screen) checkChangeIsReplaced() {
	s.T.Helper()
	if e := s.M.Viewer.Step(s.M.Viewer.At()).Refusal(); e == nil || !e.ReplacedChange() {
		s.T.Fatalf("raft has not replaced the change after %q:\n%s", s.M.Viewer.State().Commands, s.M.View())
	}
}

func TestEachRowOfTheMenuBeginsWithANodeToWhichItApplies(t *testing.T) {
	t.Parallel()
	s := openLed(t, "")
	s.Do("add 4 learner", "settle", "remove 1", "settle")
	s.Press("alt+3", "m")
	s.Shows("promote n4", "choose which node to remove", "leadership to n2", "add the removed n1 again")
	s.Press("A")
	if got := s.M.Viewer.State().Commands; got[len(got)-1] != "add 1 again" {
		t.Errorf("the commands are %q", got)
	}
	s.Do("settle")
	s.Press("m")
	s.Shows("leadership to n2") // n1 is a voter again, but down
	s.Press("esc")
	s.Do("change +5 explicit", "settle")
	s.Press("m")
	s.Shows("promote n4")
}

func TestTheKeyRestartsARemovedNode(t *testing.T) {
	t.Parallel()
	s := openLed(t, "")
	s.Do("remove 1", "settle")
	s.Press("alt+2", "R")
	s.Shows("select n1")
	if s.Press("alt+1", "R"); !s.M.Viewer.View().Node(1).Up {
		t.Errorf("n1 is down:\n%s", s.M.View())
	}
}

func TestWhyNamesAnOutdatedConfigurationAndAReusedID(t *testing.T) {
	t.Parallel()
	const missedLeave = "change +4 -1 explicit; run 2 settled; leave-joint; until node(3).commit == 6; cut 3->2; cut 3->4; settle; crash 3; heal; run 60 settled"
	const missedDemotion, reused = "isolate 1; change ~1; run 19 settled; heal", "remove 1; settle; add 1 again; settle; wipe 1; restart 1; run 3 settled"
	for script, want := range map[string]string{
		missedLeave + "; why": "not applied on n2, n4", missedLeave + "; why 2": "not applied on n2",
		missedDemotion + "; why": "n1 is a learner since 2/5", missedDemotion + "; why 1": "n1 is a learner since 2/5",
		reused + "; why": "n1 has a reused ID", reused + "; why 1": "n1 has a reused ID",
	} {
		s := openLed(t, "")
		s.Resize(200, 50)
		s.Enter(labtest.Lines(script)...)
		s.Shows(want)
	}
}

func TestViewOneSaysWhoUsesWhichConfiguration(t *testing.T) {
	t.Parallel()
	for script, want := range map[string]string{
		"isolate 1; change ~1; run 19 settled":                      `n1 (is )?still a voter for n1, not for n2 n3|n1: votes ■□ needs 1 more +\+2`,
		"change +4 -1; until 4 in node(3).voters":                   "n4 is a voter for n3, not (yet )?for n1 n2",
		"change +4 explicit; settle; isolate 1; leave-joint; run 2": "joint for n1, not for n2 n3 n4",
	} {
		for _, size := range [][2]int{{80, 24}, {120, 35}} {
			s := openLed(t, "")
			s.Resize(size[0], size[1])
			s.Enter(labtest.Lines(script)...)
			for _, key := range []string{"esc", "1", "#"} { // the row, and both levels of the ring
				if s.Press(key); !regexp.MustCompile(want).MatchString(s.M.View()) {
					t.Fatalf("the screen has no %q:\n%s", want, s.M.View())
				}
			}
		}
	}
}

func TestTheRingNamesTheNewestDifferenceWhole(t *testing.T) {
	t.Parallel()
	s := openLed(t, "nodes=5")
	s.M.Viewer.SetRing(true)
	s.Do("isolate 1", "change ~2", "settle", "add 6", "until 6 in node(3).voters")
	hasInOrder(t, s.M.View(), " 3 more notes  commit", "n6: voter for n2 n3 n5, not for n1 n4")
	s.Resize(170, 45)
	hasInOrder(t, s.M.View(), "n6 is a voter for n2 n3 n5, not yet for n1 n4", "n2 is still a voter for n1, not for n2…n5")
}

func TestATickSaysThatTheLastNodeHasStopped(t *testing.T) {
	t.Parallel()
	s := openLed(t, "")
	s.Do("remove 1", "settle", "crash 2", "crash 3", "restart 1")
	s.Press(".")
	if s.Shows("the last running node has stopped", "restarts"); s.M.Status.Current().Error {
		t.Error("the end of the tick is shown as an error")
	}
}
