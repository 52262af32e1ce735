package why_test

import (
	"errors"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

// answerCase is a script, a text that its last output must have, and texts that it must not have, separated by "|".
type answerCase struct{ script, want, unwanted string }

// checkAnswers is checkAnswer for scripts that can violate safety.
func checkAnswers(t *testing.T, cases map[string]answerCase) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, lines := session.New(""), labtest.Lines(c.script)
			defer s.Close()
			for _, line := range lines[:len(lines)-1] {
				if _, err := s.Do(line); err != nil && !errors.As(err, new(*cluster.Violated)) {
					t.Fatal(err)
				}
			}
			compareAnswer(t, do(t, s, lines[len(lines)-1]), c.want, c.unwanted)
		})
	}
}

const (
	led = "settle;campaign 1;settle;"
	// After this, n2 serves no clients, and has a wrong store.
	restartedIn2020 = "raftexample 2020;" + led + "put k a;settle;snapshot 2;put k b;settle;stop 2;restart 2;run 3;"
)

func TestOnlyCausesThatMatterAreNamed(t *testing.T) {
	checkAnswers(t, map[string]answerCase{
		"rules and a commit":    {restartedIn2020 + "why 2 6", "is committed", "because"},
		"rules and a node":      {restartedIn2020 + "why 2", "n2 has the fault wait-for-nil", "snapshot-record"},
		"a spare voter":         {led + "crash 3;put x 1;why put", "because n1 has not sent 2/5 yet", "n3 is down|enough"},
		"the same with more":    {led + "crash 3;put x 1;why put more", "also n3 is down", ""},
		"one of two answers":    {led + "put x 1;why", "one answer is enough", ""},
		"an entry that is sent": {led + "put x 1;ready 1;put y 1;why 1 5", "is in flight", "has not sent"},
		"a stale leader":        {led + "isolate 1;put x 1;campaign 2;settle;why put", "because n1 is partitioned from n2, n3", ""},
		"a split vote":          {"settle;campaign 1;campaign 2;campaign 3;settle;until leader != 0;why election", "because no node won term 2", ""},
		"slow links":            {"cluster delay=7 seed=2;run 120;why election", "because messages take up to 7 ticks", ""},
		"harmless slow links":   {"cluster delay=5;settle;timeout 1 19;campaign 1;until leader != 0;why election", "campaign 1", "messages take"},
		"a lost election":       {"cluster nodes=5;settle;partition 1,2 | 3,4,5;run 40;heal;run 5;why election", "because n3 refused its vote", "voted for"},
		"a harmless cut":        {"cluster prevote=true;settle;cut 2->1;crash 3;run 40;restart 3;why leader", "is nearest to its election timeout", "is cut|quorum"},
		"faults of other nodes": {led + "crash 3;add 4;isolate 4;run 5;why 4", "are partitioned", "n3"},
		"a delayed read":        {led + "link 1->3 delay=5;put x 1;run 2;read x via 3;settle;why read", "MsgReadIndexResp is delayed for 5", "MsgApp"},
		"a lost pre-vote":       {"cluster prevote=true checkquorum=true;" + led + "cut 1->3;run 25;why election", "has lost its pre-vote", ""},
		"a compacted entry":     {"cluster catchup=0;" + led + "crash 3;put a 1;settle;snapshot 1;restart 3;why 3 5", "only a snapshot", ""},
		"a stalled follower":    {led + "stall 3 8;put x 1;settle;why 3", "n3 applies entry 5", "n3 follows"},
		"a no-op entry":         {led + "why 1 4", "a new leader appends this no-op entry", ""},
		"a refused change":      {led + "add 4;add 5;why 1 6", "2/6 empty", "no-op"},
	})
}

func TestStartsAndJoinsAreExplained(t *testing.T) {
	const readded = led + "remove 3;run 3;add 3 again;run 3;"
	checkAnswers(t, map[string]answerCase{
		"no members":              {"cluster nodes=1;violate forget-hardstate;" + led + "crash 1;restart 1;run 40;why leader", "because n1 cannot ask for votes: no members", ""},
		"an unapplied log":        {led + "stop 1;stop 2;stop 3;restart 1;restart 2;why leader", "went down", "cannot ask"},
		"a reused ID":             {readded + "why 3", "uses its ID again, which is unsafe next n3 stays down try remove 3, run 1, add 4", ""},
		"the same for the leader": {readded + "why leader", "uses its ID again", ""},
		"a second history":        {led + "stop 1;restart 1 alone;run 40;run 5;why leader", "n1 was restarted alone", "was removed"},
		"a dropped member":        {led + "stop 1;stop 2;stop 3;restart 1 alone;run 30;why 2", "because n1 was restarted alone", ""},
		"nobody to drop":          {"cluster nodes=1;" + led + "stop 1;restart 1 alone;why", "went down", "second history"},
		"a missed leave-joint":    {led + "change -3 explicit;settle;isolate 3;leave-joint;settle;why 3", "removed by 2/6 leave-joint", ""},
		"a join while joint":      {led + "change -3 explicit;settle;add 4;settle;why 4", "try leave-joint", ""},
		"a restart":               {led + "stop 2;restart 2;why 2", "because n2 started in step", ""},
		"a wipe":                  {led + "stop 2;wipe 2;restart 2;run 3;why 2", "because n2 lost its files", ""},
		"a join without a quorum": {led + "crash 2;crash 3;add 4;settle;why 4", `because the change "add n4"`, ""},
	})
}

func TestABareWhyBeginsWithWhatIsWrong(t *testing.T) {
	checkAnswers(t, map[string]answerCase{
		"a violation":               {restartedIn2020 + "why", "because n2 has the fault wait-for-nil n2 serves no clients", "has led"},
		"the same without a leader": {restartedIn2020 + "crash 1;why", "state-machine-safety is violated; no node has led", ""},
		"a member that never ran":   {led + "first 1 add 4;settle;why", "n4 is a member, but it was never started", ""},
		"a read":                    {led + "read x via 2;why", "n2 answers the read of step", "has led"},
		"a read without a quorum":   {led + "isolate 1;read x;settle;why", "waits at n1", ""},
	})
}

func TestALostRequestIsSentAgain(t *testing.T) {
	const lost = ";crash 1;why put"
	checkAnswers(t, map[string]answerCase{
		"after an election":           {led + "put x 1" + lost, "try run 12, put x 1 via 2, settle then", ""},
		"with quotes":                 {led + "put 'a b' c," + lost, "put 'a b' 'c,' via 2, settle", ""},
		"a long value":                {led + "put x " + strings.Repeat("v", 100) + lost, "no log has it", "try"},
		"an overwritten put":          {led + "isolate 1;put x 1;campaign 2;settle;why put", "try put x 1 via 2, settle then in this tick, the new put is acknowledged; the client asks leader n2 instead of n1", ""},
		"a put that can still commit": {led + "isolate 1;put x 1;settle;why put", "try heal, run 1", "put x 1"},
		"a put in a late message":     {led + "put x 1 via 2;ready 2;delay all 900;why put", "is delayed", "put x 1"},
		"a put at a stalled node":     {led + "put x 1 via 2;stall 2 40;why put", "because n2 is stalled", "put x 1"},
		"the same node":               {led + "put x 1 via 2;ready 2;drop all;why put", "try put x 1 via 2", "instead"},
		"a later election":            {"put x 1;" + led + "crash 1;why put", "knows no leader at term 1 try", "went down"},
		"a lost read":                 {led + "isolate 2;read x via 2;settle;why read", "try read x via 1, settle", ""},
		"an answered read":            {led + "read x;settle;why read", "it was answered", "try"},
	})
}

func TestNoFateIsClaimedAfterRaftHasDroppedEntries(t *testing.T) {
	const dropped = led + "isolate 1;loop 1 save-wal send publish advance as-code;put x 1;settle;"
	checkAnswers(t, map[string]answerCase{
		"why":            {dropped + "why 1 5", "n1 has called Advance before its storage", "not committed"},
		"trace":          {dropped + "trace x", "it is not known whether 2/5 is committed", "the client waits"},
		"a reused index": {dropped + "put y 1;settle;trace x", "it is not known whether", "lost|never"},
		"a whole loop":   {led + "isolate 1;loop 1 save-wal append-storage send publish advance as-code;put x 1;settle;why put", "is not committed", "Advance"},
	})
}

func TestAKeyAfterTheSubjectLeadsToTrace(t *testing.T) {
	s := session.New("")
	defer s.Close()
	if _, err := s.Do("why put x"); err == nil || !strings.Contains(err.Error(), `"trace KEY"`) {
		t.Errorf("the error is %v", err)
	}
}
