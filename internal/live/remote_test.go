package live

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/realtime"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// The view also has the members of other processes, with what the local nodes know about them. Commands
// cannot act on these members.
func TestMembersOfOtherProcessesAreShown(t *testing.T) {
	t.Parallel()
	p := startSteadyProcesses(t)
	lab := p.members[1].cluster.Lab()
	p.await("n2 knows a leader", func() bool { return p.node(2).Lead != 0 })
	p.putKeys(2, 3)
	v := lab.View()
	if len(v.Nodes) != 3 {
		t.Fatalf("the view has %d nodes, want 3", len(v.Nodes))
	}
	for _, id := range []view.NodeID{1, 3} {
		n := v.Node(id)
		if !n.Unobserved() || n.Up || n.Down() || n.Log.Last() != 0 || n.Term != v.Node(2).Term {
			t.Errorf("%v is shown as %+v; want a remote node without a log, in the term of n2", id, n)
		}
		if leads := n.Role == view.Leader; leads != (v.Node(2).Lead == id) {
			t.Errorf("%v is shown as %v, but n2 follows %v", id, n.Role, v.Node(2).Lead)
		}
	}
	if v.KnownLeader() == 0 || v.KnownLeader() != v.Node(2).Lead || v.ClientNode() != 2 {
		t.Errorf("the known leader is n%d, want n%d; clients use n%d, want n2", v.KnownLeader(), v.Node(2).Lead, v.ClientNode())
	}
	for _, line := range []string{"crash 1", "restart 1", "tick 1", "stage 3", "violate no-fsync on 1", "get x via 3"} {
		if _, err := p.members[1].session.Do(line); err == nil || !strings.Contains(err.Error(), "runs in another process; nodes in this process: 2") {
			t.Errorf("%s: the error is %v; want one that the node runs in another process", line, err)
		}
	}
	if _, err := p.members[1].session.Do("violate vote-twice"); err == nil || !strings.Contains(err.Error(), "needs a lab in virtual time") {
		t.Errorf("the error for a rule of the algorithm is %v", err)
	}
	for _, line := range []string{"isolate 1", "heal", "cut 1->2", "mend 1->2", "partition 1 | 2,3", "heal", "expect node(1).remote and not node(2).remote", "show cluster", "show node 1", "why 3 1"} {
		if _, err := p.members[1].session.Do(line); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
	if violations := lab.View().Violations; len(violations) > 0 {
		t.Error(violations[0])
	}
}

func TestViewFollowsChangesInOtherProcesses(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 1)
	lead := p.leader()
	p.stop(lead)
	other := lead%3 + 1
	p.await("another leads", func() bool {
		v := p.members[other-1].cluster.Lab().View()
		return v.KnownLeader() != 0 && int(v.KnownLeader()) != lead && v.Node(view.NodeID(lead)).Role != view.Leader
	})
	p.await("the old leader is removed", func() bool {
		// A new leader refuses changes until it has applied the entries of the old one, so this repeats the command.
		_, _ = p.members[other-1].session.Do("remove " + view.NodeID(lead).String()[1:])
		return p.members[other-1].cluster.Lab().View().Node(view.NodeID(lead)).Removed
	})
	if _, err := p.members[other-1].session.Do("crash " + view.NodeID(other).String()[1:]); err != nil {
		t.Fatal(err)
	}
	if id := p.members[other-1].cluster.Lab().View().KnownLeader(); id != 0 {
		t.Errorf("no local node is up, but %v is shown as leader", id)
	}
}

// The commands of a process use its only member. If another member leads, raft forwards their proposals.
func TestCommandsOnAFollowerReachTheLeader(t *testing.T) {
	t.Parallel()
	p := startSteadyProcesses(t)
	p.putKeys(1, 1)
	p.await("all members have the put", func() bool { return p.hasKey(2, "key-0") && p.hasKey(3, "key-0") })
	// onFollower runs a line on a follower, and waits until the condition holds for the follower.
	onFollower := func(line string, holds func(id int) bool) {
		t.Helper()
		var lead *view.Node
		p.await("all members have applied the leader's log", func() bool {
			lead = p.node(p.leader())
			return lead.Ready == nil && !slices.ContainsFunc([]int{1, 2, 3}, func(id int) bool {
				return p.node(id).Lead != lead.ID || p.node(id).Applied < lead.Log.Last()
			})
		})
		id := int(lead.ID)%3 + 1
		p.members[id-1].do(line)
		p.await(line, func() bool { return holds(id) })
	}
	for _, id := range []int{1, 2, 3, 2} { // n3 becomes a learner below
		onFollower(fmt.Sprintf("transfer %d", id), func(int) bool { return p.leader() == id })
	}
	onFollower("put x 1", func(id int) bool { return p.hasKey(id, "x") })
	for _, f := range p.members[:3] {
		f.cluster.members.setURL(4, p.peers[3])
	}
	config := func(id int) *view.Config { return p.node(id).Config }
	onFollower("add 4 learner", func(id int) bool { return slices.Contains(config(id).Learners, 4) })
	onFollower("remove 4", func(id int) bool { return !config(id).Has(4) })
	onFollower("change ~3 explicit", func(id int) bool { return config(id).Joint() })
	onFollower("leave-joint", func(id int) bool { return !config(id).Joint() && slices.Contains(config(id).Learners, 3) })
	onFollower("promote 3", func(id int) bool { return slices.Contains(config(id).Voters, 3) })
	id := p.leader()%3 + 1
	p.await("a read is answered", func() bool {
		answer := make(chan error, 1)
		err := p.members[id-1].cluster.Lab().Ask(view.ReadRequest, view.NodeID(id), "x", "", func(a realtime.Answer) { answer <- a.Err })
		return err == nil && <-answer == nil
	})
}

func TestWhyDoesNotDenyAnEarlierLeaderOfAnotherProcess(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 1)
	lead := p.leader()
	left := p.members[lead%3]
	p.stop(lead)
	p.stop((lead+1)%3 + 1)
	p.await("no leader is known", func() bool { return left.cluster.Lab().View().KnownLeader() == 0 })
	out, err := left.session.Do("why leader")
	if err != nil || strings.Contains(say.English(out), "no node has led yet") {
		t.Errorf("the answer is %v (%v)", out, err)
	}
}
