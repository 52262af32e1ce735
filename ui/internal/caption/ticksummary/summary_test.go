package ticksummary

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/history"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// run returns the steps of commands with semicolons between them.
func run(t *testing.T, script string) *history.Kept {
	t.Helper()
	s := session.New("")
	t.Cleanup(func() { s.Close() })
	for _, line := range labtest.Lines(script) {
		if _, err := s.Do(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return s.Lab().Kept()
}

func last(t *testing.T, script string) *Summary {
	t.Helper()
	kept := run(t, script)
	return At(kept, kept.Len()-1)
}

// In these clusters, n3 leads term 2.
const (
	led        = "run 20 settled;"
	withCheck  = "cluster checkquorum=true;" + led
	delayed    = "cluster delay=1; run 30 settled; timeout 2 12;"
	sameTimers = led + "crash 3; timeout 1 12; timeout 2 12;"
)

func TestTheMostImportantEventComesFirst(t *testing.T) {
	for _, c := range []struct{ script, want string }{
		{"run 14 settled", "Nobody leads, so the nodes wait for an election timeout. The timer of n3 is nearest: 14 of 15."},
		{led + "crash 3; run 3 settled", "Nobody leads, so the nodes wait for an election timeout. The timer of n2 is nearest: 3 of 12."},
		{"cluster nodes=5;" + led + "link 1->5 delay=2; put x 1; run 2 settled", "n5 has got an acknowledgement from n1."},
		{"run 15 settled", "The election timer of n3 ran out. n3 has won the election, and leads term 2."},
		{"cluster delay=1; run 15 settled", "The election timer of n3 ran out. n3 has started an election for term 2."},
		{led, "A heartbeat of n3 has reset the election timer of n1 and n2."},
		{led + "put x 1; run 1 settled", "n3 has committed its log up to the entry 2/5 (x=1)."},
		{led + "crash 3; run 12", "The timer of n2 ran out: it counted 12 ticks without a heartbeat of n3. n2 has won the election, and leads term 3."},
		{led + "link all delay=15; run 2", "Heartbeats of n3 are still in flight."},
		{sameTimers + "run 12", "The election timers of n1 and n2 ran out. Split vote: n1 and n2 voted for themselves in term 3, and none has a majority."},
		{withCheck + "isolate 3; run 15", "n3 has stepped down: it has no quorum without n1 and n2, which did not answer in time (CheckQuorum)."},
		{"cluster prevote=true;" + led + "isolate 2; run 12", "The pre-vote of n2 has failed: it got no majority, and stays in term 2."},
		{"cluster prevote=true delay=1; run 15 settled", "The election timer of n3 ran out. n3 has started a pre-vote."},
		{led + "crash 1; transfer 1; run 10 settled", "n3 has given up the transfer to n1: no vote request of n1 has ended the term within 10 ticks."},
		{"settle; timeout 1 15; run 15", "The election timers of n1 and n3 ran out. n1 has won the election, and leads term 2."},
		{withCheck + "isolate 3; run 5", "n3 has passed its quorum check: n1 and n2 had answered in time."},
		{led + "link all delay=15; run 12", "The election timer of n2 ran out, while a heartbeat of n3 is still in flight. n2 has started an election for term 3."},
		{delayed + "isolate 2; run 12 settled; heal; run 1 settled", "The timer of n2 ran out: a partition cut it off from n3 for 11 of its 12 ticks. n2 has started an election for term 3."},
		{delayed + "cut 3->2; run 12 settled; heal; run 1 settled", "The timer of n2 ran out: a partition cut it off from n3 for 11 of its 12 ticks. n2 has started an election for term 3."},
		{delayed + "link 3->2 loss=100; run 12 settled; heal; run 1 settled", "The timer of n2 ran out: it counted 12 ticks without a heartbeat of n3. n2 has started an election for term 3."},
		{delayed + "link 3->2 loss=100; run 10 settled; isolate 2; run 2 settled; heal; run 1 settled", "The timer of n2 ran out: it counted 12 ticks without a heartbeat of n3. n2 has started an election for term 3."},
		{delayed + "isolate 2; until node(2).term == 3; heal; settle", "The timer of n2 ran out: a partition cut it off from n3 for 12 of its 12 ticks. n2 has started an election for term 3."},
		{"tick 1 16", "The election timer of n1 ran out, but raft refused an election: n1 must apply configuration changes first."},
		{led + "add 4 learner; run 3 settled; tick 4 20", "The election timer of n4 ran out, but it is no voter in its configuration, so it does not campaign."},
	} {
		s := last(t, c.script)
		texts := append(say.Each(s.News(), func(n News) *say.Text { return n.Text }), s.Routine()...)
		if got := texts[0].String(); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.script, got, c.want)
		}
	}
}

// These scripts end with a tick in which something else than a timer has decided.
const (
	briefLead      = "run 14 settled; until leader != 0; crash 3; settle"
	restart        = led + "crash 3; restart 3; run 1 settled"
	inLease        = withCheck + "crash 3; timeout 1 10; timeout 2 15; tick 1; run 9 settled"
	leaderInLease  = "cluster checkquorum=true prevote=true;" + led + "campaign 1; run 1 settled"
	twoChanges     = led + "add 4; add 5; run 1 settled"
	endOfStall     = led + "stall 3 2; run 2 settled"
	outsider       = led + "add 4; isolate 4; run 16 settled"
	pendingRestore = "cluster snapshot=2 catchup=0;" + led + `isolate 1; put x 1; put x 2; put x 3; settle; heal; until any(messages, .type == "MsgSnap"); settle 3; deliver all;`
)

func TestATickTellsWhatHasDecidedIt(t *testing.T) {
	for _, c := range []struct{ script, want string }{
		{briefLead, "n3 has gone down, and has lost its unsaved copy of the no-op entry 2/4. The election timer of n3 ran out. n3 has won the election for term 2."},
		{restart, "n3 has gone down, and has restarted from its disk."},
		{led + "crash 3; run 1 settled; restart 3; run 1 settled", "n3 has started."},
		{inLease, "The election timer of n1 ran out. n1 has started an election for term 3. n2 ignored the request of n1 within a leader's lease."},
		{leaderInLease, "A MsgHeartbeat of the leader n3 has ended the pre-vote of n1. n2 and n3 ignored the request of n1 within a leader's lease."},
		{"cluster prevote=true delay=2; until leader != 0; run 10 settled; campaign 1; run 1 settled", "A MsgHeartbeat of the leader"},
		{"cluster prevote=true heartbeat=5; run 21 settled; isolate 1; put x 1; settle; heal; campaign 1; run 1 settled", "The pre-vote of n1 has failed"},
		{twoChanges, "n3 has replaced add n5 with the no-op entry 2/6: raft still counted index 5 as pending. n3 has applied the entry 2/5 (add n4)."},
		{led + "add 4; run 1 settled", "n3 has committed its log up to the entry 2/5 (add n4)."},
		{led + "leave-joint; run 1 settled", "n3 has replaced a membership change with the no-op entry 2/5: "},
		{endOfStall, "The stall of n3 has ended."},
		{led + "crash 3; stall 1 60; stall 2 30; run 42 settled", "The timer of n2 ran out: it counted 12 ticks without a heartbeat of n3."},
		{"cluster nodes=1 checkquorum=true; run 24 settled; add 2; crash 2; run 2 settled", "n1 has passed its quorum check without an answer of n2"},
		{withCheck + "run 3 settled; add 4; crash 4; run 2 settled", "n3 has passed its quorum check: n1 and n2 had answered in time."},
		{withCheck + "add 4 learner; run 5 settled", "n3 has passed its quorum check: n1 and n2 had answered in time."},
		{led + "put x 1; settle; run 1 settled", "A heartbeat of n3 has reset"},
		{"settle; tick 1 16; run 1 settled", "n1 has won the election"},
		{"cluster prevote=true; run 15 settled", "The election timer of n3 ran out. n3 has won the election"},
		{led + "transfer 2; run 1 settled", "A MsgTimeoutNow of n3 has made n2 campaign. n2 has won the election"},
		{"cluster snapshot=2 catchup=0;" + led + "isolate 1; put x 1; put x 2; put x 3; settle; heal; link 3->1 delay=1; run 2 settled", "n3 has sent a snapshot to n1."},
	} {
		s := last(t, c.script)
		texts := append(say.Each(s.News(), func(n News) *say.Text { return n.Text }), s.Routine()...)
		if got := say.English(say.Join(texts, " ")); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s:\n got %s\nwant %s", c.script, got, c.want)
		}
	}
}

func TestARowTellsOfAnIgnoredHeartbeatBesideOtherNews(t *testing.T) {
	s := last(t, led+"isolate 1; campaign 1; settle; crash 1; restart 1; settle; heal; run 1 settled")
	texts := say.Each(s.Changes(s.Row(1)), func(c Change) *say.Text { return c.Text })
	if got := say.English(say.Join(texts, "; ")); !strings.Contains(got, "ignored a heartbeat of term 2") {
		t.Error(got)
	}
}

func TestACrashEndsNoStallAndLosesNoElection(t *testing.T) {
	for script, wrong := range map[string]string{
		led + "stall 1 5; tick all; crash 1; settle":                                       "stall",
		"settle; campaign 1; campaign 2; campaign 3; settle; crash 1; restart 1; settle 2": "outvoted",
	} {
		s := last(t, script)
		texts := say.Each(s.News(), func(n News) *say.Text { return n.Text })
		texts = append(texts, say.Each(s.Changes(s.Row(1)), func(c Change) *say.Text { return c.Text })...)
		if got := say.English(say.Join(texts, " ")); strings.Contains(got, wrong) || !strings.Contains(got, "n1 has gone down") {
			t.Errorf("%s: %s", script, got)
		}
	}
}

func TestANodeThatCannotCampaignHasNoTicksLeft(t *testing.T) {
	s := last(t, pendingRestore+"crash 2; crash 3; tick 1 20; tick all")
	if got := s.nearestTimeout(); got != nil {
		t.Errorf("the caption says %q", got)
	}
}

func TestTheNodesWaitForATimeoutOnlyIfNothingElseDecides(t *testing.T) {
	for what, script := range map[string]string{
		"no majority":      led + "crash 3; crash 1; run 3 settled",
		"a stall":          "settle; stall 3 9; run 3 settled",
		"a message":        "cluster delay=3; settle; campaign 1; settle; crash 1; run 2 settled",
		"a candidate":      "settle; isolate 1; campaign 1; run 2 settled",
		"a Ready":          "tick all",
		"a slow clock":     "settle; clock 3 50%; run 3 settled",
		"a split vote":     "settle; campaign 1; campaign 2; campaign 3; settle; run 1 settled",
		"a late heartbeat": led + "link 3->2 delay=1; isolate 1; run 1 settled; crash 3; heal; run 1 settled",
	} {
		if got := last(t, script).nearestTimeout().String(); !strings.Contains(got, "The election timer of") {
			t.Errorf("%s: %s", what, got)
		}
	}
}

func TestARowHasTheChangesAndRaftsComparison(t *testing.T) {
	for _, c := range []struct {
		script            string
		node              view.NodeID
		changes, compared string
	}{
		{"run 3 settled", 1, "timer 2→3 of 16", "electionElapsed 3 < randomizedElectionTimeout 16"},
		{"run 15 settled", 3, "timeout→candidate→leader, term 1→2, commit 3→4", "electionElapsed 15 ≥ randomizedElectionTimeout 15"},
		{"run 15 settled", 1, "voted for n3, term 1→2, commit 3→4, timer 15→0", "electionElapsed 15 < randomizedElectionTimeout 16"},
		{led, 2, "timer 1→0 of 12: a heartbeat has reset it", "electionElapsed 1 < randomizedElectionTimeout 12"},
		{led + "tick 2 4; run 1 settled", 2, "timer 5→0 of 12: a heartbeat has reset it", "electionElapsed 5 < randomizedElectionTimeout 12"},
		{led + "tick all", 3, "heartbeats wait", "electionElapsed 6 < electionTimeout 10, heartbeatElapsed 1 ≥ heartbeatTimeout 1"},
		{withCheck + "run 5", 3, "sent heartbeats, passed its quorum check", "electionElapsed 10 ≥ electionTimeout 10, heartbeatElapsed 1 ≥ heartbeatTimeout 1"},
		{withCheck + "isolate 3; run 15", 3, "leader→follower, timer 0 of 16", "electionElapsed 10 ≥ electionTimeout 10"},
		{"settle; timeout 1 15; timeout 2 15; run 15", 1, "timeout→candidate→follower, term 1→2, outvoted, timer 0 of 17", "electionElapsed 15 ≥ randomizedElectionTimeout 15"},
		{led + "link all delay=1; put x 1; run 1 settled", 1, "appended 2/5 (x=1), timer 1→0", "electionElapsed 1 < randomizedElectionTimeout 17"},
		{"cluster delay=1; run 17 settled", 3, "candidate→leader", "electionElapsed 2 < randomizedElectionTimeout 17"},
		{led + "stall 1 5; run 2", 1, "stalled", ""},
		{led + "crash 1; run 1", 1, "", ""},
		{briefLead, 3, "timeout→candidate→leader→down", "electionElapsed 15 ≥ randomizedElectionTimeout 15"},
		{restart, 3, "leader→down→follower, commit 4→3, timer 1 of 16", "electionElapsed 1 < randomizedElectionTimeout 16"},
		{inLease, 2, "ignored n1: lease at 9 of 10, timer 8→9 of 15", "electionElapsed 9 < randomizedElectionTimeout 15"},
		{leaderInLease, 3, "ignored n1 as the leader, sent heartbeats, quorum check 6 of 10", "electionElapsed 6 < electionTimeout 10, heartbeatElapsed 1 ≥ heartbeatTimeout 1"},
		{twoChanges, 3, "refused a change, commit 4→6, sent heartbeats", "electionElapsed 6 < electionTimeout 10, heartbeatElapsed 1 ≥ heartbeatTimeout 1"},
		{endOfStall, 3, "stall ended, heartbeat timer 0 of 1", ""},
		{"cluster prevote=true;" + led + "isolate 2; run 14 settled", 2, "still pre-candidate, timer 1→2 of 13", "electionElapsed 2 < randomizedElectionTimeout 13"},
		{outsider, 4, "no campaign: not in its own configuration", "promotable() is false, so raft compares no timer (no campaign: not in its own configuration)"},
		{led + "add 4 learner; run 3 settled", 4, "no campaign: learner", "promotable() is false, so raft compares no timer (no campaign: learner)"},
		{pendingRestore + "tick 1 20", 1, "commit 4→7, no campaign: snapshot pending", "promotable() is false, so raft compares no timer (no campaign: snapshot pending)"},
	} {
		s := last(t, c.script)
		changes := say.English(say.Join(say.Each(s.Changes(s.Row(c.node)), func(c Change) *say.Text { return c.Text }), ", "))
		if compared := say.English(say.Join(s.Comparisons(s.Row(c.node)), ", ")); changes != c.changes || compared != c.compared {
			t.Errorf("%s: %v has %q and %q, want %q and %q", c.script, c.node, changes, compared, c.changes, c.compared)
		}
	}
}

func TestAVoteIsSplitOnlyIfNoRivalCanWin(t *testing.T) {
	for script, want := range map[string]bool{
		sameTimers + "run 12":                                                           true,
		"settle; campaign 1; campaign 2":                                                false, // n3 decides
		"settle; campaign 1; campaign 2; settle":                                        false,
		"settle; campaign 1; campaign 2; settle; crash 3; wipe 3":                       false, // the winner's vote is gone
		"settle; campaign 1; campaign 2; campaign 3; settle":                            true,  // all are followers again
		"cluster nodes=5; settle; isolate 1; isolate 2; campaign 1; campaign 2; settle": false, // the majority has not voted
		"cluster nodes=4; settle; partition 1,2 | 3,4; campaign 1; campaign 3; settle":  true,
	} {
		if got := SplitVote(last(t, script).After); (got != nil) != want {
			t.Errorf("%s: %v, want a split vote: %v", script, got, want)
		}
	}
}

func TestWaitingNamesTheWorkThatTicksLeave(t *testing.T) {
	for script, want := range map[string]string{
		"tick 1":                  "A Ready waits at n1.",
		"settle; tick 1":          "",
		"settle; tick all 15":     "The vote requests of n3 wait in its Ready.",
		led + "tick all 3":        "The heartbeats of n3 wait unsent in its Ready.",
		led + "put x 1; tick 3":   "Entry 5 (put x=1) waits in the Ready of n3.",
		led + "tick all; ready 3": "A MsgHeartbeat waits for its delivery to n1.",
	} {
		if got := say.English(Waiting(last(t, script).After, 1)); got != want {
			t.Errorf("%s: %q, want %q", script, got, want)
		}
	}
}

func TestWavesFoldTheMessagesOfAKind(t *testing.T) {
	got := say.Each(last(t, "crash 1; run 15 settled").Waves[:3], func(w Wave) string {
		return fmt.Sprint(w.First.Type, w.Hub, w.Peers, w.Fate == Lost)
	})
	if want := []string{"MsgVote n3 [n1] true", "MsgVote n3 [n2] false", "MsgVoteResp n3 [n2] false"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheChartMarksEachRepeatedPreVote(t *testing.T) {
	s := last(t, "cluster prevote=true;"+led+"isolate 2; run 50")
	marked := slices.DeleteFunc(slices.Clone(s.Chart), func(c Column) bool { return !slices.Contains(c.PreVoters, 2) })
	if len(s.Chart) != MaxColumns || s.Chart[MaxColumns-1].Tick != 70 || len(marked) < 3 || marked[0].Tick != 32 {
		t.Errorf("%d columns, and %d with a pre-vote of n2", len(s.Chart), len(marked))
	}
}

func TestThePhaseSaysWhetherTheTickHasEnded(t *testing.T) {
	for script, want := range map[string]Phase{led: Ended, led + "step": Open, led + "tick all": Open, led + "tick all; settle": Ended, led + "put x 1": Between} {
		if got := last(t, script).Phase; got != want {
			t.Errorf("%s: phase %d, want %d", script, got, want)
		}
	}
}

func TestAnUpdatedChartIsThatOfItsStep(t *testing.T) {
	s := session.New("")
	defer s.Close()
	s.Keep(300)
	var updated *Summary
	for _, line := range labtest.Lines("cluster seed=3; run 20; crash leader; step 70; put x 1; run 30; restart crashed-node; step 200; run 9; step 3") {
		_, _ = s.Do(line) // the put finds no leader
		kept := s.Lab().Kept()
		for _, at := range []int{kept.Len() - 1, max(kept.Len()-50, kept.Oldest()), kept.Len() - 1} {
			if updated = Update(updated, kept, at); !reflect.DeepEqual(updated.Chart, At(kept, at).Chart) {
				t.Fatalf("after %q, the chart of step %d differs", line, at)
			}
		}
	}
}
