package api_test

import (
	"fmt"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// listOf returns the answer to GET /_raftviz/members for some voters.
func (s *served) listOf(voters ...view.NodeID) (list string) {
	for _, id := range voters {
		list += fmt.Sprintf(`,{"id":%d,"url":%q,"learner":false}`, id, s.cluster.Address(id))
	}
	return "[" + list[1:] + "]\n"
}

func TestAChangeThatWaitsIsAppliedWhenItIsAnswered(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.awaitLeader() // n2
	// A follower can answer before the leader has finished its own Ready.
	leaderIsIdle := func(v *view.View) bool { n := v.Node(2); return n.Applied == n.Log.Last() && n.Ready == nil }
	s.eventually("n2 has applied its first entry", leaderIsIdle)
	s.check(1, "GET", "/_raftviz/members", "", 200, s.listOf(1, 2, 3))
	s.check(1, "POST", "/4?wait=commit", "http://127.0.0.1:9", 204, "")
	s.check(1, "GET", "/_raftviz/members", "", 200, s.listOf(1, 2, 3, 4))
	s.eventually("n2 has applied the addition", leaderIsIdle)
	s.check(1, "POST", "/4?wait=commit", "http://127.0.0.1:8", 409, "this ID is a member with another URL; a new member needs a new ID\n")
	s.check(2, "DELETE", "/4?wait=commit", "", 204, "")
	s.check(3, "GET", "/_raftviz/members?consistency=linearizable", "", 200, s.listOf(1, 2, 3))

	s.check(3, "DELETE", "/3?wait=commit", "", 204, "")
	s.eventually("n3 has stopped", func(v *view.View) bool { return !v.Node(3).Up })
	s.check(3, "GET", "/_raftviz/members", "", 503, "n3 is down. Ask another member.\n")
	s.eventually("n2 has applied the removal", leaderIsIdle)
	s.check(2, "DELETE", "/1?wait=commit", "", 204, "")
	for _, uri := range []string{"/2", "/2?wait=commit"} {
		s.check(2, "DELETE", uri, "", 409, "the last voter cannot be removed\n")
	}
	s.check(2, "GET", "/_raftviz/members", "", 200, s.listOf(2))
}

func TestAChangeThatWaitsFailsWithoutAQuorum(t *testing.T) {
	t.Parallel()
	s := serveWith(t, 10*time.Millisecond, labtest.LongestElection)
	leader, follower, other := s.awaitLeader()
	s.eventually("the leader has finished its Ready", func(v *view.View) bool { return v.Node(leader).Ready == nil })
	s.do("partition %d | %d,%d", leader, follower, other)
	s.check(leader, "POST", "/4?wait=commit", "http://127.0.0.1:9", 503, "n2 has not applied the change in time; it may still commit. "+retryAdvice)
	s.check(leader, "DELETE", "/1?wait=commit", "", 409, "")
	s.check(leader, "GET", "/_raftviz/members", "", 200, s.listOf(1, 2, 3))
	s.check(leader, "GET", "/_raftviz/members?consistency=linearizable", "", 503, "")
}
