package nodefacts

import (
	"fmt"
	"testing"

	"raftviz/cluster/view"
)

func TestALeaderNeedsAMajorityOfEachHalf(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any {
		q := LeaderQuorum(s.v, s.n1)
		return fmt.Sprint(q.Lost(), q.Missing(), q.SayReached())
	})
	want("false [] 3 of 3 voters and needs 2")
	want("false [] 2 of 3 voters and needs 2", down(3))
	want("true [n2 n3] 1 of 3 voters and needs 2", down(3), cut(2, 1))
	want("true [n2 n3] 1 of 3 voters and needs 2", stall(2, 1), term(3, 3))
	want("true [n3 n4] 2 of 4 voters and needs 3", down(3), config(1, view.Config{Voters: ids{1, 2, 3, 4}}))
	want("true [n4] 2 of 3 incoming voters (it needs 2) and 0 of 1 outgoing ones (it needs 1)",
		down(3), config(1, view.Config{Voters: ids{1, 2, 3}, Outgoing: ids{4}}))
	want("true [n3 n4] 1 of 2 incoming voters (it needs 2) and 2 of 4 outgoing ones (it needs 3)",
		down(3), config(1, view.Config{Voters: ids{1, 4}, Outgoing: ids{1, 2, 3, 4}}))
}

func TestAJointConfigurationHasTwoMajorities(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return fmt.Sprint(SayMajority(s.n1.Config), AllVoters(s.n1.Config)) })
	want("2 of 3 voters [n1 n2 n3]")
	want("2 of 2 voters, and 3 of 4 outgoing voters [n1 n2 n3 n4 n5]", config(1, view.Config{Voters: ids{2, 5}, Outgoing: ids{1, 2, 3, 4}, Learners: ids{6}}))
}

func TestTheBestQuorumIsAMajorityOrElseTheLargest(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any {
		id, _ := BestQuorum(s.v)
		return fmt.Sprint(uint64(id), AnyReachesQuorum(s.v))
	})
	want("1 true")
	want("1 true", stall(2, 5), term(3, 9)) // a candidate can overcome both
	want("2 true", cut(1, 3))
	want("2 true", down(1))
	want("3 false", down(1), down(2))
	want("0 false", down(1), down(2), down(3))
	want("2 true", config(1, view.Config{Voters: ids{1, 2, 3, 4, 5, 6}}), config(2, view.Config{Voters: ids{2}}), config(3, view.Config{}))
	want("2 true", config(1, view.Config{Voters: ids{2, 3}, Learners: ids{1}}), role(1, view.Follower))
	want("1 true", config(1, view.Config{Voters: ids{2, 3}}), cut(2, 3)) // it still leads
	want("0 false", config(1, view.Config{}), down(2), down(3))
}

func TestOnlyANodeInItsStartIsStarting(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return IsStartingNode(s.v, s.v.Obstacle(1, 2)) })
	want(false)
	want(false, down(2))
	want(true, down(2), on(2, func(n *view.Node) { n.Stage = view.StartStages()[0] }))
}
