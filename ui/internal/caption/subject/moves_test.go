package subject

import (
	"fmt"
	"testing"

	"raftviz/cluster/history"
	"raftviz/cluster/view"
)

func TestTheFrameGoesToTheNodeThatActs(t *testing.T) {
	t.Parallel()
	// want has the results of Acting, AfterLook, AfterSteps and AtPause.
	for _, c := range []struct{ commands, words, want string }{
		{"put x 1; ready 1", "", "n1 n1 n1 n1"},
		{"put x 1; ready 1", "pinned", "n2 n2 n2 n2"},
		{"put x 1; ready 1", "plays", "n1 n2 n2 n1"},
		{"put x 1; ready 1", "disk", "n1 n1 n1 n2"},
		{"put x 1; ready 1; tick 3 2", "", "n1 n3 n3 n1"}, // a tick without an effect is no action
		{"put x 1; ready 1; tick 3 2", "inside", "n1 n3 n3 n1"},
		{"put x 1; ready 1; isolate 3", "", "n1 n1 n2 n1"},
		{"put x 1; ready 1; deliver all", "", "n3 n3 n3 n3"},
		{"put x 1; ready 1; drop all; get x via 3", "inside", "n3 n3 n3 n3"},
	} {
		s, before := after(t, elected+c.commands)
		s = s.with(c.words)
		if got := fmt.Sprintf("%v %v %v %v", s.Acting(), s.AfterLook(), s.AfterSteps(before+1), s.AtPause()); got != c.want {
			t.Errorf("%s, %q: got %s, want %s", c.commands, c.words, got, c.want)
		}
	}
}

func TestTicksOfSeveralNodesDoNotMoveTheFrame(t *testing.T) {
	t.Parallel()
	s, before := after(t, elected+"tick 2; tick 3")
	if both, last := s.with("n1").AfterSteps(before), s.with("n1").AfterSteps(before+1); both != 1 || last != 3 {
		t.Errorf("the frame is on %v after both ticks, and on %v after the last one; want n1 and n3", both, last)
	}
}

// situationOf returns a situation with one step. The nodes get the IDs 1, 2 and so on.
func situationOf(nodes ...view.Node) Situation {
	var step view.Step
	for i, n := range nodes {
		n.ID, n.Config = view.NodeID(i+1), &view.Config{}
		step.Nodes = append(step.Nodes, &n)
	}
	h := history.New()
	h.Append(&step)
	return Situation{Steps{Kept: h.Kept()}, Choice{Framed: 2}}
}

func TestARestartIsMeantForANodeThatIsDown(t *testing.T) {
	t.Parallel()
	up, down := view.Node{Up: true}, view.Node{}
	for want, s := range map[string]Situation{
		"0 false": situationOf(up, view.Node{Removed: true}, view.Node{Remote: true}, view.Node{Stage: view.StartStages()[0]}),
		"3 true":  situationOf(up, up, down),
		"1 false": situationOf(down, up, down),
		"2 true":  situationOf(down, down, down),
	} {
		if id, isClear := ToRestart(s.view(), s.Framed); fmt.Sprint(uint64(id), isClear) != want {
			t.Errorf("got %v %t, want %s", id, isClear, want)
		}
	}
}

func TestPlayingBeginsAtTheLeaderOrAtTheFirstTimeout(t *testing.T) {
	t.Parallel()
	timer := func(role view.Role, elapsed, timeout int32) view.Node {
		return view.Node{Up: true, Role: role, ElectionElapsed: elapsed, ElectionTimeout: timeout}
	}
	soon, late := timer(view.Follower, 14, 15), timer(view.Follower, 0, 10)
	learner := soon
	learner.Learner = true
	for name, c := range map[string]struct {
		s    Situation
		want view.NodeID
	}{
		"a leader":          {situationOf(soon, soon, timer(view.Leader, 0, 19)), 3},
		"the first timeout": {situationOf(late, soon, soon), 2},
		"a candidate":       {situationOf(soon, soon, timer(view.Candidate, 0, 19)), 3},
		"a pre-candidate":   {situationOf(soon, soon, timer(view.PreCandidate, 0, 19)), 3},
		"the only voter":    {situationOf(learner, view.Node{}, late), 3},
		"no node is up":     {situationOf(view.Node{}, view.Node{}), 2},
	} {
		if got := c.s.BeforePlaying(); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestAStepOfAnUnobservedNodeBelongsToNoNode(t *testing.T) {
	t.Parallel()
	s := situationOf(view.Node{Remote: true}, view.Node{Up: true}, view.Node{Up: true})
	for id, want := range map[view.NodeID]bool{0: false, 1: false, 2: false, 3: true} {
		if s.IsOfOther(&view.Step{Node: id}) != want {
			t.Errorf("a step of %v: got %t", id, !want)
		}
	}
}
