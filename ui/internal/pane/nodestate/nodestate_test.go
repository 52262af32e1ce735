package nodestate

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/caption/ticksummary"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func ledByN1(t *testing.T, script string) *frame.Frame {
	return frametest.Of(t, frame.ClusterPage, labtest.Lines("cluster nodes=3; settle; campaign 1; settle; "+script)...)
}

func TestQuorum(t *testing.T) {
	for script, want := range map[string]string{
		"settle":                                "",
		"put x 1":                               "acks entry 2/5 ■□ needs 1 more answer",
		"campaign 2; settle; campaign 1":        "votes  ■□ needs 1 more",
		"change +4 -2 explicit; run 2; put x 1": "acks entry 2/6 old ■□ needs 1, new ■□ needs 1",
	} {
		f, got := ledByN1(t, script), ""
		if g, ok := Of(f, f.View().Node(1)).Quorum(); ok {
			got = fmt.Sprint(g.Label, " ", g.Subject, " ", g.Forms[0])
		}
		if got != want {
			t.Errorf("after %q, the gauge is %q, want %q", script, got, want)
		}
	}
}

func TestALeaderHasNoVotesLeftAtTheEndOfTheTickOfItsElection(t *testing.T) {
	f := ledByN1(t, "campaign 2; settle")
	f.Tick = &ticksummary.Summary{Before: ledByN1(t, "campaign 2").View()}
	if g, ok := Of(f, f.View().Node(2)).Quorum(); ok {
		t.Errorf("the leader has the gauge %+v", g)
	}
}

func TestMembership(t *testing.T) {
	for _, c := range []struct {
		script string
		node   view.NodeID
		want   Membership
	}{
		{"settle", 2, Membership{Votes: true}},
		{"remove 2", 2, Membership{Votes: true, Leaves: true}},
		{"remove 2", 3, Membership{Votes: true}},
		{"add 4 learner; run 2", 4, Membership{}},
		{"isolate 2; remove 2; settle", 2, Membership{IsOutside: true}},
		{"change +4 -2 explicit; run 2", 1, Membership{Votes: true}},
		{"change +4 -2 explicit; run 2", 2, Membership{Votes: true}},
		{"change +4 -2 explicit; run 2", 4, Membership{Votes: true}},
	} {
		members := MembersOf(ledByN1(t, c.script))
		if got := members.Of(c.node); got != c.want {
			t.Errorf("after %q, %v has %+v, want %+v", c.script, c.node, got, c.want)
		}
	}
}

func TestNoticesBeginWithTheMostImportantOne(t *testing.T) {
	f := ledByN1(t, "put x 1; settle; snapshot 1; violate no-fsync on 1; crash 1 at send; transfer 2")
	var got []string
	for _, n := range Of(f, f.View().Node(1)).Notices() {
		got = append(got, n.Texts[0])
	}
	if want := "→ transferring leadership to n2; ✗ will crash before send; ✗ fault: no-fsync; snapshot at 5"; strings.Join(got, "; ") != want {
		t.Errorf("the notices are %q, want %q", got, want)
	}
}
