package explore

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// required has the pairs of stages whose order raft 3.5 or raftexample's files need in some Ready. No pair follows from
// the others, so each one can be reversed alone.
var required = [][2]view.Stage{
	{view.SaveWAL, view.Send}, {view.Publish, view.Advance}, {view.SaveWAL, view.Publish},
	{view.SaveSnapshot, view.SaveWAL}, {view.ApplySnapshot, view.AppendStorage}, {view.ApplySnapshot, view.Publish},
	{view.AppendStorage, view.Advance}, {view.AppendStorage, view.TriggerSnapshot}, {view.Publish, view.TriggerSnapshot},
}

// subtle is the number of pairs at the beginning of required whose other order is correct in most clusters.
const subtle = 3

// randomOrder returns all stages in a random order that keeps the pairs.
func randomOrder(c *random.Stream, pairs [][2]view.Stage) (order []view.Stage) {
	for rest := view.Stages(); len(rest) > 0; {
		i := c.Below(len(rest))
		waits := func(pair [2]view.Stage) bool { return pair[1] == rest[i] && slices.Contains(rest, pair[0]) }
		if !slices.ContainsFunc(pairs, waits) {
			order = append(order, rest[i])
			rest = slices.Delete(rest, i, i+1)
		}
	}
	return order
}

// anyLoop returns any order of any stages. Most of its loops are correct or have one mistake, because a breach ends the run
// and hides later ones.
func anyLoop(c *random.Stream) []view.Stage {
	switch c.Below(10) {
	case 0:
		return slices.DeleteFunc(randomOrder(c, nil), func(view.Stage) bool { return c.OneIn(10) })
	case 1, 2:
		return correctLoop(c)
	}
	pairs := slices.Clone(required)
	among := []int{subtle, len(pairs)}[c.Below(2)]
	slices.Reverse(pairs[c.Below(among)][:])
	return randomOrder(c, pairs)
}

func correctLoop(c *random.Stream) []view.Stage { return randomOrder(c, required) }

// loopRun is a run with random faults, in which the nodes have random loops.
type loopRun struct {
	*violationJudge
	*schedule
	loop func(*random.Stream) []view.Stage
}

func newLoopRun(seed uint64, loop func(*random.Stream) []view.Stage) *loopRun {
	sizes := []int{1, 2, 2, 3, 3, 3, 4, 5, 6, 7}
	r := &loopRun{schedule: newSchedule(Options{Nodes: sizes[seed%10], Faults: AllFaults}, seed), violationJudge: goal{}.inMemory(), loop: loop}
	r.schedule.lines[0] += r.moreSettings()
	r.add("settle")
	r.changeLoop([]string{"all", "1", "1"}[r.chance.Below(3)])
	r.add("campaign 1")
	r.add("first 200 settle")
	r.calm, r.burst = 0, 20
	if r.chance.OneIn(2) { // many kinds of faults together seldom leave a leader
		r.faults = []func(*schedule){(*schedule).crashAtStage, (*schedule).campaign}
	}
	for range len(r.faults) {
		r.faults = append(r.faults, r.interruptReady, r.interruptReady, changeMembers, r.changeOneLoop)
	}
	return r
}

// moreSettings returns settings that a search does not use.
func (r *loopRun) moreSettings() (text string) {
	if r.Nodes > 1 && r.chance.OneIn(2) {
		var ids []string
		for id := range r.Nodes {
			ids = append(ids, fmt.Sprint(id+1))
		}
		voters := r.chance.Between(1, min(2, r.Nodes-1))
		text = fmt.Sprintf(" index=5 voters=%s learners=%s", strings.Join(ids[:voters], ","), strings.Join(ids[voters:], ","))
	}
	if r.chance.OneIn(4) {
		text += " msgsize=0"
	}
	if strings.Contains(r.schedule.lines[0], "checkquorum") && r.chance.OneIn(2) {
		text += " readonly=lease"
	}
	return text
}

func (r *loopRun) changeLoop(nodes any) {
	r.add("loop %v %v", nodes, view.LoopOf(r.loop(r.chance)))
}

// changeOneLoop gives one node a loop of its own, as a program does that has another order as leader.
func (r *loopRun) changeOneLoop(s *schedule) {
	if id := s.anyNode(engine.IsLeader); id != 0 && s.chance.OneIn(2) {
		r.changeLoop(id)
	} else {
		r.changeLoop(s.anyNode(engine.IsAny))
	}
}

// changeMembers prefers learners that become voters, and joint configurations that raft ends by itself.
func changeMembers(s *schedule) {
	switch learner := s.anyNode(engine.IsLearner); {
	case learner != 0 && s.chance.OneIn(2):
		s.add("promote %d", learner)
	case s.chance.OneIn(2):
		s.add("change +%d implicit", s.newNode())
	default:
		s.member()
	}
}

// interruptReady stops a node between two stages. The node gets requests and messages there, and sometimes crashes.
func (r *loopRun) interruptReady(s *schedule) {
	c, id := s.chance, s.anyNode(engine.IsLeader)
	if id == 0 || c.OneIn(2) {
		id = s.anyNode(engine.IsUp)
	}
	others := strings.NewReplacer("[", "", "]", "", "n", "", " ", ",").Replace(
		fmt.Sprint(s.lab.View().Where(func(n *view.Node) bool { return n.Up && n.ID != id })))
	disturb := func() {
		switch c.Below(5) {
		case 0:
			s.add("campaign %d", id)
		case 1:
			changeMembers(s)
		case 2:
			s.request()
		default:
			s.add("first 60 settle %s", others)
			s.add("deliver ->%d", id)
		}
	}
	s.add("first 100 settle")
	s.put("x", fmt.Sprintf(" via %d", id))
	for range c.Between(1, 4) {
		disturb()
		s.add("stage %d %d", id, c.Between(1, 5))
	}
	disturb()
	if c.OneIn(2) {
		s.crashAndRestart(id)
		s.add("first 100 settle")
		s.add("campaign %d", []view.NodeID{id, s.anyNode(engine.IsUp)}[c.Below(2)])
	}
}

// The length of a run. It also has a number of lines, because a cluster without members makes no steps.
const loopRunSteps, loopRunLines = 2000, 500

// play runs until there is a breach or harm, and describes it. It returns "" for neither, and for answers that are not
// linearizable for a known cause.
func (r *loopRun) play(t *testing.T) string {
	r.contract = true
	t.Cleanup(func() { _ = r.Close() })
	for count, line := 0, ""; line != "check"; count++ {
		if line = "check"; r.violationJudge.Steps() < loopRunSteps && count < loopRunLines {
			line = r.next(r.violationJudge.Lab)
		}
		found, err := r.do(line)
		if err != nil {
			t.Fatal(err)
		}
		v := r.violationJudge.Lab.View()
		switch n := v.Node(v.Leader()); {
		case found != nil && found.Property == view.Linearizability && v.Violations[0].Cause != nil:
			t.Log(found.Text)
		case found != nil:
			return found.Text
		case n != nil && staysJoint(n):
			return fmt.Sprintf("%v has applied its whole log, and stays in the joint configuration %v", n.ID, n.Config)
		}
	}
	return ""
}

func staysJoint(leader *view.Node) bool {
	return leader.Config.AutoLeave && leader.Applied == leader.Log.Last() && leader.Ready == nil
}

func eachSeed(t *testing.T, count int, f func(t *testing.T, seed uint64)) {
	t.Parallel()
	for seed := range uint64(count) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { f(t, seed) })
	}
}

func TestEachViolationFollowsABreach(t *testing.T) {
	eachSeed(t, labtest.Size(14, labtest.Rounds(300)), func(t *testing.T, seed uint64) {
		r := newLoopRun(seed, anyLoop)
		harm := r.play(t)
		if l := r.violationJudge.Lab; harm != "" && len(l.History.Breaches(l.Len())) == 0 {
			t.Errorf("no breach comes before this: %s\n%s", harm, strings.Join(r.violationJudge.Lines, "\n"))
		}
	})
}

func TestCorrectLoopsGetNoBreachAndDoNoHarm(t *testing.T) {
	eachSeed(t, labtest.Size(7, labtest.Rounds(100)), func(t *testing.T, seed uint64) {
		r := newLoopRun(seed, correctLoop)
		if harm := r.play(t); harm != "" {
			t.Errorf("%s\n%s", harm, strings.Join(r.violationJudge.Lines, "\n"))
		}
	})
}
