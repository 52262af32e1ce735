package why_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/explain/why"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

const elected = ";settle;campaign 1;settle;"

func TestWhyTriesBeforeItAdvises(t *testing.T) {
	cases := map[string]struct{ script, want, unwanted string }{
		"an unrelated message": {"cluster" + elected + "tick 1;ready 1;deliver 1->3;ready 3;put x 1;why 1 5",
			"in this tick, 2/5 is committed try settle", "MsgHeartbeat"},
		"a Ready behind another": {"cluster" + elected + "put x 1;stage 1 2;put y 1;why 1 6", "n1 has not finished Ready", ""},
		"a message":              {"cluster" + elected + "put x 1;ready 1;drop 1->2;why 1 5", "#14 n1->n3 MsgApp with the entry is in flight next in this tick, 2/5 is committed try settle", ""},
		"a doomed entry": {"cluster" + elected + "isolate 1;put x 1 via 1;campaign 2;settle;crash 2;why 1 5",
			"it can never be committed", "voters|quorum|next| try "},
		"a repair that does not help": {"cluster" + elected + "crash 3;crash 1 at save-wal;put x 1;why 1 5", "in this tick, n1 crashes; after 100 ticks, 2/5 is still not committed", " try "},
		"a repair that is refused":    {"cluster" + elected + "crash 1;crash 2;why 2 5", "try restart 2, run", "put x"},
		"a member that lost entries":  {"cluster" + elected + "crash 3;wipe 3;why 3 3", "n3 has lost entries", " try "},
		"a removed node":              {"cluster" + elected + "crash 3;remove 3;settle;why 3 1", "leave it down", " try "},
		"a stalled apply thread": {"cluster raft=3.7 async=true" + elected + "stall 1 30 lane=apply;add 4;settle;why 4",
			"because the apply thread of n1 is stalled for 30 more ticks 2/5 add n4 is committed, but leader n1 has not applied it", ""},
		"votes by the logs": {"cluster;given logs=1,1,1 | 1,2 | 1;why leader more", "n3 would vote for n1, which makes a quorum; n2 would refuse", "can reach"},
		"a read":            {"cluster" + elected + "read x via 1;ready 1;drop all;why 1 more", "wait for a quorum of heartbeat answers: 1", ""},
		"a missed auto-leave": {"cluster raft=3.7" + elected + "crash 3;change ~3 implicit;transfer 3;run 60;why 1 more",
			"raft 3.7 drops its own proposal to leave during a transfer", ""},
		"its repair": {"cluster raft=3.7" + elected + "crash 3;change ~3 implicit;transfer 3;run 60;why leader", "try leave-joint, settle", ""},
		"an auto-leave under way": {"cluster raft=3.7 async=true" + elected + "change ~3 implicit;until len(node(1).outgoing) > 0;why 1",
			"n1 leads", "still joint"},
		"a transfer in a lease": {"cluster checkquorum=true" + elected + "transfer 2;ready 1;isolate 1;settle;why election",
			"overrides a lease; n3 would have ignored", ""},
		"a transfer without a lease": {"cluster" + elected + "transfer 2;settle;why election", "n2 won", "lease"},
		"given entries":              {"cluster;given logs=1,2 | 1,2 | 1,2;until leader != 0;why election", "it knew no leader", "had led before"},
		"a repair that commits a removal, and so loses the quorum": {"cluster" + elected + "crash 3;cut 2->1;remove 2;settle;why leader",
			"try restart 3, run 1", ""},
		"a removed node that deposes each leader": {"cluster" + elected + "isolate 3;remove 3;settle;heal;run 40;why leader",
			"try stop 3, run", ""},
		"a leader whose next write fails": {"cluster" + elected + "put x 1;ready 1;fail-disk 1 at save-wal;why leader",
			"n1 stops with an error; after 12 ticks, n2 is elected, and new puts commit try settle, run 12", ""},
		"a change on which raft panics": {"cluster nodes=1" + elected + "remove 1;settle;why 1 3",
			"it has changed nothing: removed all voters; raft's ApplyConfChange panics on this", "it is applied"},
		"an auto-leave that is not sent": {"cluster heartbeat=5" + elected + "change ~3 implicit;settle;why 1 6",
			"for n2, raft 3.5 appends 2/6 leave-joint in Advance, and does not broadcast it", ""},
		"its leader":                            {"cluster heartbeat=5" + elected + "change ~3 implicit;settle;why leader", "does not broadcast it", ""},
		"a leader without its files":            {"cluster" + elected + "crash 1;wipe 1;why 1", "n1 lost its files in step 81", "restart"},
		"a link that loses a little":            {"cluster" + elected + "link all loss=1%;put x 1;why leader", "n1 still waits for a quorum", "no quorum"},
		"a leader that has applied its removal": {"cluster" + elected + "remove 1;settle;why 1 5", "n1 was removed and has stopped", "not applied"},
		"a transfer":                            {"cluster" + elected + "crash 3;transfer 3;settle;why leader", "refuses proposals meanwhile", ""},
		"a member of such a cluster":            {"cluster" + elected + "crash 2;wipe 2;crash 3;wipe 3;why 3", "restart 1 alone", "remove 3"},
		"a survivor that lacks a commit":        {"cluster" + elected + "isolate 3;campaign 2;settle;crash 1;wipe 1;crash 2;wipe 2;why leader", "lost its files", "alone"},
		"the survivor with all commits": {"cluster nodes=5" + elected + "isolate 1;campaign 2;settle;crash 3;wipe 3;crash 4;wipe 4;crash 5;wipe 5;why leader",
			"restart 2 alone", ""},
		"a quorum that a restart mends":  {"cluster" + elected + "crash 2;wipe 2;stall 3 5000;why leader", "restart 3", "alone"},
		"an entry that has passed a cut": {"cluster" + elected + "put x 1;ready 1;cut 1->2;cut 1->3;why 1 5", "next in this tick, 2/", "no quorum"},
		"an answer behind a cut":         {"cluster" + elected + "put x 1;ready 1;deliver all;cut 1->2;cut 1->3;why 1 5", "next in this tick, 2/", "no quorum"},
		"an answer before a higher term": {"cluster nodes=2" + elected + "put x 1;ready 1;deliver all;campaign 2;why 1 4", "next in this tick, 2/", "no quorum"},
		"messages that raft repeats":     {"cluster" + elected + "put x 1;ready 1;drop all;why 1 5", "n1 still waits for a quorum", "no quorum"},
		"an entry that gets no answer":   {"cluster" + elected + "put x 1;ready 1;isolate 1;why 1 5", "n1 has no quorum", ""},
		"a long run":                     {"cluster" + elected + "run 1300;put x 1;why 1 5", "next unknown: there is no replay after step 20000", " try "},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 5) {
		c := cases[name]
		t.Run(name, func(t *testing.T) { checkAnswer(t, c.script, c.want, c.unwanted) })
	}
}

func TestAnAnswerTellsWhatHappens(t *testing.T) {
	const leased = "cluster prevote=true checkquorum=true" + elected + "cut 1->3;cut 3->1;run 30;"
	cases := map[string]struct{ script, want, unwanted string }{
		"a healthy leader": {"cluster;until leader != 0;settle;why leader", "because the election timeout of n3 ended in step", "but|next|try"},
		"its votes":        {"cluster nodes=5" + elected + "why 1", "n2 and n3 voted for n1 in term 2", ""},
		"a healthy member": {"cluster" + elected + "crash 3;why 2", "n2 is a follower", "because"},
		"a node that is down": {"cluster" + elected + "crash 3;run 2;why 3",
			"n3 is down because n3 crashed in step 80 next n3 stays down try restart 3, run 1 then after 1 tick, n3 follows n1", ""},
		"a new leader's member": {"cluster" + elected + "isolate 3;campaign 2;run 3;why 3", "its log ends with 2/4", "index 0"},
		"a stalled election": {"cluster raft=3.7 async=true" + elected + "stall 3 60 lane=apply;add 4 learner;run 3;cut 1->2;put x 1;run 2;crash 1;run 30;why leader",
			"the apply thread of n3 is stalled for 25 more ticks n3 cannot ask for votes, because it has not finished a Ready", ""},
		"CheckQuorum is off": {"cluster prevote=true" + elected + "cut 2->1;cut 3->1;put x 1;run 50;why leader", "CheckQuorum is off", ""},
		"CheckQuorum is on":  {"cluster checkquorum=true" + elected + "isolate 1;why 1", "the next check of n1 is due in 10 ticks", ""},
		"a successor":        {"cluster" + elected + "isolate 1;why leader more", "n3 would vote for n2", ""},
		"each down voter":    {"cluster nodes=2 prevote=true" + elected + "add 3 learner;run 1;remove 1;run 2;crash 2;why leader", "n2 is down", ""},
		"a joint member":     {"cluster" + elected + "change +4 -3 explicit;run 3;why 2", "because the change was explicit", ""},
		"a stale leader":     {"cluster" + elected + "isolate 1;run 25;why 1", "n1 still leads term 2, without a quorum", ""},
		"a lease":            {leased + "why 3", "is cut n2 ignored the request of n3 for its vote", ""},
		"an ended lease":     {leased + "crash 2;why 3", "n2 is down", "lease"},
		"a lost entry": {"cluster" + elected + "cut 1->2;cut 1->3;put x 1;settle;why 1 5",
			"n2 is elected, and 2/5 is lost try mend 1->2, mend 1->3, run 1", "still"},
		"a lost election": {"cluster" + elected + "cut 1->3;cut 2->3;run 60;why election", "n3 has lost", "not won yet"},
		"a removal":       {"cluster" + elected + "remove 1;why leader", "n1 stops after its removal; after 12 ticks, n2 is elected, and new puts commit", ""},
		"a lasting leader": {"cluster" + elected + "cut 3->1;run 2;why leader",
			"next a put made now commits; after 30 ticks, n1 still leads term 2", " try "},
		"an aborted transfer": {"cluster" + elected + "link 1->3 delay=6;link 3->1 delay=6;put x 1;ready 1;transfer 3;why leader",
			"a put made now is refused; after 10 ticks, n1 aborts its transfer to n3, and new puts commit try run 10", ""},
		"an election within a tick": {"cluster nodes=4 seed=126 raft=3.7 async=true;settle;campaign 2;settle;put a 1;settle;isolate 3;run 3;" +
			"cut 2->1;cut 2->3;cut 2->4;run 12;why leader", "try heal, run 15 then after 15 ticks, n2 steps down for the higher term of n3", ""},
		"a repair behind a stall": {"cluster raft=3.7 async=true" + elected + "change +4 -3 explicit;settle;stall 1 8 lane=apply;why 2", "leave-joint", ""},
		"a repair that stops the leader": {"cluster" + elected + "change +4 -1 explicit;run 3;why leader",
			"n1 stops after its removal; after 12 ticks, n2 is elected", ""},
		"a wiped half": {"cluster nodes=2" + elected + "put x 1;settle;crash 2;wipe 2;restart 2;run 5;why 2",
			"the quorum of n1 is gone, so it cannot add a member next n2 stays down try stop 1, restart 1 alone", "unused ID"},
		"no try after which no put commits": {"cluster" + elected + "put x 1;until node(3).commit == 5;crash 1;crash 2;why 3 5", "n3 applies entry 5", " try "},
		"a lease that has ended": {"cluster prevote=true checkquorum=true" + elected + "cut 1->3;cut 3->1;campaign 3;settle;crash 2;restart 2;why 3",
			"link n1->n3 is cut", "lease"},
		"a planned crash": {"cluster" + elected + "crash 2 at save-wal;why leader", "a put made now commits, and with it n2 crashes", ""},

		"a bare why without a leader": {"cluster;why", "no node has led yet", ""},
		"a bare why with a put":       {"cluster" + elected + "put x 1;why", "n1's entry 2/5 put x=1 is not committed", ""},
		"a bare why with a fault":     {"cluster" + elected + "isolate 3;why more", "n3 is a follower", ""},
		"a put at a new leader":       {"cluster;settle;crash 3;campaign 1;until leader == 1;put x 1;why", "is not committed", "stays down"},
		"no successor":                {"cluster" + elected + "crash 3;why leader more", "without n1, no other voter can get enough votes", ""},
		"some successors":             {"cluster nodes=5" + elected + "isolate 3;why leader more", "n2, n4 or n5 can reach a quorum without n1", ""},
		"a bare why at rest":          {"cluster" + elected + "why", "n1 was told to campaign", ""},
		"the oldest waiting entry":    {"cluster" + elected + "put x 1;put y 1;why commit", "n1 waits for n2 and n3 to acknowledge 2/5", ""},
		"no waiting entry":            {"cluster" + elected + "why commit", "2/4 empty is committed", ""},
		"the last put":                {"cluster" + elected + "put x 1;put y 1;why put", "2/6 put y=1 is not committed", ""},
		"a refused put":               {"cluster;settle;put x 1 via 1;why put", "because in step 16: lost: n1 knows no leader at term 1", "entry|the client asked"},
		"a commit that is not saved":  {"cluster nodes=2;settle;campaign 2;settle;change ~2;settle;put y 1;campaign 1;why 2 5", "2/5 put y=1 is not committed", "never"},
		"a half that has acknowledged": {"cluster raft=3.7;settle;campaign 2;settle;change +4 -3 implicit;cut 4->2;cut 2->1;settle;heal;cut 1->2;cut 2->3;cut 1->3;why leader more",
			"new puts commit", "quorum lost"},
		"a put without a quorum": {"cluster;settle;crash 2;crash 3;put x 1;why put", "n2 is down n3 is down try restart 2, run 16, put x 1", ""},
		"a dropped proposal":     {"cluster" + elected + "put x 1 via 2;ready 2;drop all;crash 2;why put", "lost: #13 n2->n1 MsgProp was dropped", ""},
		"a proposal in flight":   {"cluster" + elected + "put x 1 via 2;ready 2;why put", "on its way to a leader", "in step"},
		"an overwritten put":     {"cluster" + elected + "isolate 1;put x 1 via 1;campaign 2;settle;heal;run 3;why put", "can never be committed", "appended it to its log as"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 5) {
		c := cases[name]
		t.Run(name, func(t *testing.T) { checkAnswer(t, c.script, c.want, c.unwanted) })
	}
}

// checkAnswer runs a script, and compares its last output. unwanted has texts that "|" separates.
func checkAnswer(t *testing.T, script, want, unwanted string) {
	s := session.New("")
	defer s.Close()
	compareAnswer(t, do(t, s, labtest.Lines(script)...), want, unwanted)
}

func compareAnswer(t *testing.T, got, want, unwanted string) {
	if !strings.Contains(got, want) {
		t.Errorf("the answer lacks %q:\n%s", want, got)
	}
	for text := range strings.SplitSeq(unwanted, "|") {
		if text != "" && strings.Contains(got, text) {
			t.Errorf("the answer has %q:\n%s", text, got)
		}
	}
}

func TestThereIsNoAdviceWithoutAReplay(t *testing.T) {
	s := session.New("")
	defer s.Close()
	do(t, s, "settle", "campaign 1", "settle", "crash 2", "crash 3", "put x 1")
	unshown, _ := s.Do("why 1 5", session.WithoutOutput)
	h, settings := s.Lab().Kept(), s.Lab().Settings()
	for _, answer := range []say.Sayer{unshown, why.Leader(h, s.At(), settings), why.Node(h, s.At(), settings, 2), why.Entry(s.View(), 1, 5)} {
		if got := say.English(answer); strings.Contains(got, "\ntry ") || strings.Contains(got, "\nnext ") {
			t.Errorf("the answer is not only about the present:\n%s", got)
		}
	}
}

func TestATrialChangesNoRunAndCanBeCancelled(t *testing.T) {
	s := session.ForGuest(session.Limits{Steps: 1000, Branches: 1, Line: 100})
	defer s.Close()
	do(t, s, "settle", "campaign 1", "settle", "crash 2", "crash 3", "put x 1")
	before := s.View()
	if got := do(t, s, "why 1 5"); !strings.Contains(got, "try restart 2") || s.View() != before {
		t.Errorf("the lab went from step %d to %d, and the answer is: %s", before.Step, s.At(), got)
	}
	for _, line := range []string{"why 1 5", "why leader"} {
		calls, allowed := 0, s.At()+20 // the replay of the past ends before that
		s.Progress(func(int, int) error {
			if calls++; calls > allowed {
				return errors.New("stopped")
			}
			return nil
		})
		if got := do(t, s, line); !strings.Contains(got, "next unknown: stopped") || calls != allowed+1 {
			t.Errorf("%s went on for %d steps, and answered: %s", line, calls-allowed-1, got)
		}
	}
}

// BenchmarkWhy measures a question whose goal comes by itself, and two that need a search for repairs.
func BenchmarkWhy(b *testing.B) {
	for _, steps := range []int{2000, 20_000} {
		for _, c := range []struct{ name, faults, question string }{
			{"untouched", "put x 1", "why 1"},
			{"repairs", "crash 2;crash 3;cut 1->2;put x 1", "why 1"},
			{"leader", "crash 2;crash 3;cut 1->2;put x 1", "why leader"},
		} {
			b.Run(fmt.Sprint(c.name, "/", steps), func(b *testing.B) {
				const room = 100 // for the last put and the faults
				s := session.New("")
				defer s.Close()
				do(b, s, "settle", "campaign 1", "settle")
				for s.At() < steps-room {
					do(b, s, "put x 1", "run 1")
				}
				do(b, s, labtest.Lines(c.faults)...)
				for b.Loop() {
					if got := do(b, s, c.question); !strings.Contains(got, " try ") {
						b.Fatalf("the answer has no advice: %s", got)
					}
				}
			})
		}
	}
}
