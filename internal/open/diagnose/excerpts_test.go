package diagnose

import (
	"os"
	"strings"
	"testing"
)

// excerpt returns a log that is retyped from a public report about etcd.
func excerpt(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/excerpts/" + name + ".log")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func checkLogs(t *testing.T, cases map[string]storyCase) {
	t.Helper()
	for name, c := range cases {
		c.check(t, name, reportOfFiles(t, map[string][]byte{"a.log": []byte(c.story)}))
	}
}

func TestALogThatHasGrownProvesALeader(t *testing.T) {
	t.Parallel()
	const hadLeader, noQuorum = "had a leader between 08:20:10 and 08:30:02", "had no quorum"
	log := excerpt(t, "precandidate-returns")
	const follows = "2019-02-11 08:20:10.210000 I | raft: aa11aa11aa11aa11 became follower at term 7\n"
	staysCandidate := strings.Replace(log, follows, "", 1)
	checkLogs(t, map[string]storyCase{
		"it has grown":       {log, "unknown", hadLeader, noQuorum},
		"the evidence":       {log, "unknown", "grew from 7/4400 to 7/5200", "knew no leader"},
		"without a follower": {staysCandidate, "unknown", hadLeader, noQuorum},
		"a newer last term":  {strings.Replace(staysCandidate, "logterm: 7, index: 5200", "logterm: 8, index: 4400", 1), "unknown", hadLeader, noQuorum},
		"an idle follower":   {strings.Replace(log, "5200", "4400", 1), "", "", "knew no leader"},
		"no sign of one":     {strings.Replace(staysCandidate, "5200", "4400", 1), "quorum-lost", noQuorum, "had a leader"},
	})
	const (
		asks   = "a1 # campaigns 2\n a1 # asks b1 2\n a1 # asks c1 2\n"
		grown  = "a1 # campaigns 2\n a1 # a1 [logterm: 2, index: 50] sent MsgVote request to b1 at term 2\n"
		grants = "a1 30 a1 [logterm: 2, index: 50, vote: 0] cast MsgVote for b1 [logterm: 2, index: 50] at term 3\n"
	)
	first := "a1 0 follows c1 2\n" + repeat(asks, "4", "6", "8", "10")
	checkStories(t, map[string]storyCase{
		"the first search ends": {first + repeat(grown, "30", "32", "34"), "unknown a1, unknown, unknown a1", "a1 knew no leader from 12:00:04 to 12:00:10", ""},
		"the second one begins": {first + repeat(grown, "30", "32", "34"), "unknown a1, unknown, unknown a1", "a1 has known no leader since 12:00:30", ""},
		"a short rest":          {first + "a1 10.5 a1 became follower at term 2\n" + repeat(asks, "12", "14"), "unknown a1", "a1 has known no leader since 12:00:04", ""},
		"a vote shows the log":  {first + grants, "unknown a1", "a1 knew no leader from 12:00:04 to 12:00:10", "has known no leader"},
	})
}

func TestALeaseProvesALeader(t *testing.T) {
	t.Parallel()
	log := excerpt(t, "old-pd-log")
	beforeLease := log[:strings.LastIndex(log, "2019/02/11")]
	checkLogs(t, map[string]storyCase{
		"with the lease": {log, "", "understood 5 of 5 lines", "there is no leader"},
		"without it":     {beforeLease, "", "there is no leader", ""},
	})
	const neverLed = "b1 0 b1 became follower at term 2\n b1 9 b1 became follower at term 4\n"
	if r := Of(sketch(t, neverLed+"a1 8 follows b1 3\n a1 9 ignores c1 3")); !strings.Contains(flat(r), "no leader is known to a1") {
		t.Errorf("the lease of a member that never led has ended the search:\n%s", r)
	}
}

func TestAnExcerptShowsLateHeartbeatsAndSkippedTerms(t *testing.T) {
	t.Parallel()
	log := excerpt(t, "many-terms-in-a-day")
	checkLogs(t, map[string]storyCase{
		"the terms":      {log, "unknown, unknown", "the term rose by 42 from 09:00:04 to 15:10:40 (term 410 → 452)", "no cause that it knows"},
		"the heartbeats": {log, "unknown, unknown", "2 elections began while the old leader was alive", ""},
	})
	const (
		late  = "b1 9 b1 [term: 3] ignored a # message with lower term from c1 [term: 2]\n"
		jumps = "b1 90 b1 became follower at term #\n"
		alive = "while the old leader was alive"
		rose  = "the term rose"
	)
	checkStories(t, map[string]storyCase{
		"one heartbeat":           {repeat(late, "MsgHeartbeat"), "unknown", "an election began " + alive, ""},
		"two of one leader":       {repeat(late, "MsgHeartbeat", "MsgApp"), "unknown", "an election began " + alive, ""},
		"an old request":          {repeat(late, "MsgVote"), "", "", alive},
		"the loss is an incident": {"b1 0 follows c1 2\n b1 8 follows a1 3\n" + repeat(late, "MsgHeartbeat"), "unknown", "c1 lost its leadership", alive},
		"three terms are skipped": {"b1 0 follows c1 2\n" + repeat(jumps, "6"), "unknown", rose + " by 4", ""},
		"two terms are skipped":   {"b1 0 follows c1 2\n" + repeat(jumps, "5"), "", "", rose},
		"another log has them":    {"b1 0 follows c1 2\n a1 50 a1 became follower at term 4\n" + repeat(jumps, "6"), "", "", rose},
		"a start learns the term": {"b1 0 starts\n b1 0 b1 became follower at term 2\n" + repeat(jumps, "40"), "", "", rose},
		"a new member":            {"b1 0 b1 became follower at term 1\n" + repeat(jumps, "40"), "", "", rose},
	})
}
