package commandtests

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// raft returns no error for most things that it ignores. Each of them is an event with the reason.
func TestWhatRaftIgnoresIsAnEvent(t *testing.T) {
	const elect = "settle; campaign 1; settle; "
	const three = "cluster nodes=3; " + elect
	const behind = "cluster nodes=3 catchup=0; " + elect + "isolate 3; put x 1; settle; snapshot 1; heal; until node(1).progress[3].state == \"snapshot\"; ready 1; "
	for name, c := range map[string]struct{ commands, want string }{
		"old term": {
			three + "isolate 3; campaign 3; settle; heal; run 1",
			"n3 ignored #16 MsgHeartbeat of n1: its term 2 is lower than n3's term 3"},
		"old term, answered": {
			"cluster nodes=3 checkquorum=true; " + elect + "isolate 3; campaign 3; settle; heal; run 1",
			"n3 ignored #16 MsgHeartbeat of n1: its term 2 is lower than n3's term 3; the answer has only the higher term"},
		"old snapshot": {
			behind + "duplicate MsgSnap; deliver MsgSnap",
			"the snapshot ends at index 5, and n3's commit index is 5 already"},
		"snapshot without the node": {
			"cluster nodes=3 index=5 catchup=0; violate skip-snapshot-confstate; " + elect + "snapshot 1; add 4; run 3",
			"the snapshot's ConfState voters=(n1 n2 n3) lacks n4"},
		"MsgTimeoutNow to a learner": {
			"cluster nodes=4 index=4 learners=4; " + elect + "promote 4; ready 1; settle 2,3,4; settle 1; drop 1->4; transfer 4; ready 1; deliver 1->4",
			"MsgTimeoutNow of n1: n4 is a learner; it has not applied 1/6 add n4"},
		"MsgTimeoutNow before a change is applied": {
			three + "add 4 learner; ready 1; settle 2,3; settle 1; transfer 2; ready 1; deliver 1->2",
			"MsgTimeoutNow of n1: n2 must apply configuration changes first"},
		"MsgTimeoutNow to a pre-candidate": {
			"cluster nodes=3 prevote=true; " + elect + "transfer 2; ready 1; campaign 2; deliver 1->2",
			"MsgTimeoutNow of n1: n2 is a pre-candidate, and only a follower accepts this message"},
		"MsgReadIndex": {
			three + "read x via 2; ready 2; crash 1; restart 1; deliver MsgReadIndex",
			"MsgReadIndex of n2: n1 knows no leader at term 2"},
		"answer to a former leader": {
			three + "put x 1; ready 1; deliver 1->2; crash 1; restart 1; settle",
			"MsgAppResp of n2: n1 does not lead term 2"},
		"transfer, MsgTimeoutNow lost": {
			three + "transfer 2; ready 1; drop MsgTimeoutNow; run 10",
			"n1 aborted the transfer of its leadership to n2: no vote request of n2 has ended the term within 10 ticks"},
		"transfer, log too short": {
			three + "isolate 2; put x 1; transfer 2; run 10",
			"n1 aborted the transfer of its leadership to n2: after 10 ticks, n2 has acknowledged the log only up to index 4 of 5"},
		"transfer, replaced": {
			three + "transfer 2; transfer 1",
			"n1 aborted the transfer of its leadership to n2: a request for a transfer to n1 has replaced it"},
		"transfer, node removed": {
			three + "isolate 2; remove 2; transfer 2; settle",
			"n1 aborted the transfer of its leadership to n2: n2 is not a voter any more"},
		"second change": {
			three + "add 4 learner; add 5 learner",
			"add learner n5 is not allowed until the change at index 5 is applied; raft's applied index is 4; raft appended the empty entry 2/6 in its place, and ProposeConfChange returns nil"},
		"change of a new leader": {
			three + "put x 1; ready 1; settle 2,3; crash 1; campaign 2; until leader == 2; add 4",
			"add n4 is not allowed until the new leader has applied its old entries up to index 5; raft's applied index is 4; raft appended the empty entry 3/7 in its place, and ProposeConfChange returns nil"},
		"election with an unapplied change": {
			three + "remove 3; ready 1; settle 2; campaign 2",
			"n2 starts an election, but has not applied 2/5 remove n3: raft counts the votes in voters=(n1 n2 n3)"},
		"demoted leader": {
			three + "change ~1; settle",
			"n1 is not a voter after 2/5 change ~n1, but raft does not make it step down"},
	} {
		for _, version := range view.AllVersions() {
			t.Run(name+"/"+version.String(), func(t *testing.T) {
				t.Parallel()
				got := warningsOf(t, strings.Replace(c.commands, "cluster ", "cluster raft="+version.String()+" ", 1))
				if !slices.ContainsFunc(got, func(text string) bool { return strings.HasSuffix(text, c.want) }) {
					t.Errorf("no event ends in %q; the warnings are:\n%s", c.want, strings.Join(got, "\n"))
				}
			})
		}
	}
}

func TestRaftIgnoresNothingInAHealthyCluster(t *testing.T) {
	t.Parallel()
	got := warningsOf(t, "cluster nodes=5 raft=3.5,3.7,3.5,3.7; settle; campaign 1; settle; put x 1 via 2; read x via 3; run 3; transfer 2; settle; run 20")
	if len(got) > 0 {
		t.Errorf("the warnings are %q, want none", got)
	}
}

// warningsOf runs commands that are separated by semicolons, and returns the texts of the events that are warnings.
func warningsOf(t *testing.T, commands string) (texts []string) {
	t.Helper()
	s := session.New("")
	t.Cleanup(func() { s.Close() })
	for _, line := range labtest.Lines(commands) {
		if _, err := s.Do(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	s.Lab().Kept().Walk(0, func(_ int, events []view.Event) bool {
		for _, e := range events {
			if e.Kind.Weight() == view.Warning {
				texts = append(texts, e.String())
			}
		}
		return true
	})
	return texts
}
