package diagnose

import (
	"strings"
	"testing"
)

func TestALostQuorumIsThatOfOneCluster(t *testing.T) {
	t.Parallel()
	const (
		a1Leads  = "a1 0 starting local member | cluster-id=aa\n a1 0 a1 switched to configuration voters=(161)\n a1 1 campaigns 1\n a1 1 leads 2\n a1 2 request cluster ID mismatch\n"
		a1GoesOn = "a1 40 compacts 7\n"
		refused  = "b1 35 request sent was ignored due to cluster ID mismatch | level=warn | remote-peer-id=a1\n"
		both     = "mixed-clusters, quorum-lost"
		blamed   = "the cluster of b1 had no quorum from 12:00:31 on: it needs votes of members of another cluster: a1"
		noLeader = "there is no leader"
	)
	b1With := func(voter string) string {
		return "b1 30 starting local member | cluster-id=bb\n b1 30 b1 switched to configuration voters=(177 " + voter + ")\n" +
			repeat("b1 # campaigns 1\n", "31", "32.5", "34", "35.5", "37", "38.5", "40")
	}
	b1 := b1With("161")
	checkSortedStories(t, map[string]storyCase{
		"both logs":         {a1Leads + a1GoesOn + b1 + refused, both, blamed, "did not elect"},
		"the state":         {a1Leads + a1GoesOn + b1 + refused, both, "a1 leads term 2 with a quorum running: a1, b1 (in another cluster)", noLeader},
		"one log":           {b1 + refused, "quorum-lost, mixed-clusters", "the cluster of b1 has no leader with a quorum", "did not elect"},
		"no refusal":        {a1Leads + a1GoesOn + b1, both, blamed, noLeader},
		"a silent leader":   {a1Leads + b1, both + "?", "the cluster of b1 had no", noLeader},
		"another voter":     {a1Leads + a1GoesOn + b1With("193"), both, "the cluster of b1 had no", "needs votes of"},
		"a later election":  {a1Leads + b1 + "a1 60 leads 2\n a1 61 leads 3", both + ", unknown a1", blamed, ""},
		"the other stopped": {a1Leads + "a1 5 stops\n" + b1, both, "the cluster had no quorum", "cluster of b1"},
		"an unnamed peer":   {b1 + "b1 40 request cluster ID mismatch", "quorum-lost, mixed-clusters", "its members did not elect", noLeader},
		"a forced cluster":  {led + forced + repeat("a1 # campaigns 2\n b1 # campaigns 2\n", "20", "22", "24", "26"), "quorum-lost, forced-new-cluster c1, killed? c1", "the cluster of a1 had no quorum", noLeader},
		"its replacement":   {b1 + refused + "b1 41 stops\n c1 60 starting local member | cluster-id=dd\n c1 61 leads 2", both, "the next leader in the logs is at 12:01:01", ""},
		"one cluster":       {b1, "quorum-lost", noLeader, "cluster of b1"},
	})
}

func TestATieGoesToTheNewerClusterUnlessOnlyTheOlderOneHadALeader(t *testing.T) {
	t.Parallel()
	const (
		older    = "a1 0 starting local member | cluster-id=aa\n a1 1 # 2\n a1 40 request cluster ID mismatch\n"
		newer    = "b1 30 starting local member | cluster-id=bb\n b1 31 # 2\n"
		restored = "b1 30 restarting local member | cluster-id=bb\n b1 30" + fromSnapshot + "b1 31 campaigns 1\n"
	)
	for story, want := range map[string]string{
		repeat(older, "leads") + repeat(newer, "campaigns"):     "b1 (in another cluster)",
		repeat(older, "leads") + repeat(newer, "leads"):         "a1 (in another cluster)",
		repeat(older, "campaigns") + repeat(newer, "campaigns"): "a1 (in another cluster)",
		repeat(older, "leads") + restored:                       "a1 (in another cluster)",
	} {
		if r := Of(sketch(t, story)); !strings.Contains(flat(r), want) {
			t.Errorf("want %q:\n%s", want, r)
		}
	}
}
