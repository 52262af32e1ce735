package harmstory

import (
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

const (
	sendsFirst = "loop all save-snapshot apply-snapshot append-storage send save-wal publish advance; "
	neverSaves = "loop all append-storage send publish advance; "
	elected    = "campaign 1; settle; "
	leftBehind = elected + "isolate 3; put x 1; settle; snapshot 1; heal; run 1; "
)

// runOf runs commands until one has a harm.
func runOf(t *testing.T, nodes int, commands string) (r Run) {
	settings := setting.Defaults()
	settings.Nodes, settings.CatchUp = nodes, 0
	lab, err := cluster.NewInMemory(settings)
	if err != nil {
		t.Fatal(err)
	}
	defer lab.Close()
	for _, line := range labtest.Lines("settle; " + commands) {
		c, err := command.Parse(line)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := c.AsIn(pin.Release16, false).Do(lab); err != nil { // as with broken rules, the lab checks the stages
			break
		}
	}
	for step := range lab.Len() {
		if r.Steps = append(r.Steps, lab.Step(step)); r.stopped() != nil {
			break
		}
	}
	r.Breaches = lab.History.Breaches(r.end().Step)
	return r
}

func harmOf(r Run) *say.Text {
	if r.violation() != nil {
		return r.SayViolation()
	}
	if r.stopped() != nil {
		harm, _ := r.SayStop()
		return harm
	}
	return r.SayWait(3, "x")
}

func TestAStoryHasThePromiseTheFaultsAndTheHarm(t *testing.T) {
	for _, tt := range []struct {
		nodes          int
		commands, want string
	}{
		{3, sendsFirst + elected + "isolate 3; crash 2 at save-wal; put x 1; settle; crash 1; heal; restart 2; campaign 3; settle",
			"n3 was cut off; n2 told n1 that it had saved x=1, although it had not, and then crashed.|" +
				"n1 confirmed the put to the client, and then crashed; n2 restarted without x=1.|n3 leads now, and x=1 is gone."},
		{3, sendsFirst + "cut 1->3; crash 2 at save-wal; campaign 1; settle; cut 1->2; restart 2; campaign 3; settle",
			"n1 could not reach n3; n2 sent n1 its vote, although it had not saved it, and then crashed.|" +
				"n1 was elected, and then could not reach n2; n2 restarted from its log, and then voted again in the same term, now for n3.|" +
				"Now term 2 has had two leaders, n1 and n3."},
		{3, sendsFirst + elected + "crash 2 at save-wal; put x 1; settle; restart 2; run 1",
			"n2 told n1 that it had saved x=1, although it had not, crashed, and then restarted from its log.|" +
				"n2 stops with an error: the leader counts on entries that are not in its log."},
		{1, "loop all append-storage publish save-wal advance; " + elected + "crash 1 at save-wal; put x 1; settle",
			"n1 applied x=1 before any node had saved it, confirmed the put to the client, and then crashed.|" +
				"Now no node has x=1, so the confirmed put is gone."},
		{3, "loop all save-wal apply-snapshot append-storage send publish advance; " + leftBehind + "crash 3; restart 3",
			"n3 was cut off, and then got the leader's snapshot.|n3 saved the commit index of that snapshot, but not the snapshot, and then crashed.|" +
				"n3 cannot start again: its saved commit index is beyond the end of its saved log."},
		{3, "loop all save-wal append-storage send advance; " + elected + "put x 1; settle",
			"n1 got a committed entry from raft, but did not apply it to its store.|" +
				"Now x=1 is committed, but no store has it, and the client gets no answer."},
		{3, neverSaves + elected + "isolate 3; crash 2 at advance; put x 1; settle; crash 1",
			"n3 was cut off; n2 told n1 that it had saved x=1, although it had not, and then crashed.|" +
				"n1 confirmed the put to the client, and then crashed.|Now no node has x=1, so the confirmed put is gone."},
		{3, neverSaves + elected + "isolate 3; put x 1; settle; crash 2",
			"n3 was cut off; n2 told n1 that it had saved x=1, although it had not.|n1 confirmed the put to the client; n2 crashed.|" +
				"The harm: put x=1 (request 1) was acknowledged at 2/5, and n2 has lost it, so a quorum lacks it now."},
		{3, "loop all save-wal append-storage send publish; " + elected + "put x 1; settle",
			"n1 did not tell raft that it had finished a Ready.|n1 gets x=1 from raft again, and applies it a second time."},
		{3, "loop all save-wal append-storage publish advance; campaign 1; settle",
			"n1 began an election, but did not send a request for a vote.|Now no node leads, so no put can commit."},
		{3, "loop all empty; campaign 1", "n1 began an election, but its loop does nothing that raft asks for.|Now no node leads, so no put can commit."},
		{3, elected + "cut 1->3; link all loss=5%; add 4",
			"n1 could not reach n3; the network lost or delayed messages; n1 was asked to add n4.|Now n1 leads, but no store gets a new put."},
		{3, leftBehind + "crash 3 power; restart 3; isolate 3; campaign 2; settle",
			"n3 was cut off, got the leader's snapshot, lost power, restarted from its snapshot, and then was cut off; n2 was elected.|" +
				"Now x=1 is committed, but the store of n3 does not get it."},
	} {
		r := runOf(t, tt.nodes, tt.commands)
		story := r.Tell(r.Cause(), harmOf(r))
		if got := say.English(say.Join(story, "|")); got != tt.want {
			t.Errorf("%s:\ngot  %s\nwant %s", tt.commands, got, tt.want)
		}
		for i := 1; i < len(story); i++ {
			if story[i].From < story[i-1].Step {
				t.Errorf("%s: sentence %d goes back in time", tt.commands, i)
			}
		}
	}
}

func TestTheCauseIsABreachThatCanHaveLedToTheHarm(t *testing.T) {
	const savesLast = "loop all apply-snapshot append-storage advance send publish save-wal save-snapshot; "
	for commands, want := range map[string]Mistake{
		sendsFirst + elected + "put x 1; settle":          {},
		sendsFirst + elected + "put x 1; settle; crash 1": {}, // a leader's messages promise nothing
		sendsFirst + elected + "put x 1; settle; crash 2": {view.Send, view.SaveWAL},
		savesLast + elected + "put x 1; settle; crash 2":  {view.Send, view.SaveWAL},
		// A start reads only the node's files.
		savesLast + elected + "isolate 3; put x 1; settle; snapshot 1; heal; tick 1; settle 1,2; settle 3; settle 1; " +
			"crash 3 at save-snapshot; settle; restart 3": {view.SaveWAL, view.SaveSnapshot},
		"loop all empty; campaign 1": {Needed: view.Send},
		// The node that stops counts first.
		"loop 2 save-wal append-storage send advance; loop 3 save-wal send publish advance; isolate 3; " + elected + "heal; run 1": {Needed: view.AppendStorage},
	} {
		if r := runOf(t, 3, commands); r.Mistake(r.Cause()) != want {
			t.Errorf("%s: got %v, want %v", commands, r.Mistake(r.Cause()), want)
		}
	}
}

func TestOfSeveralWrongSnapshotsTheCauseIsOneFromWhichANodeStarts(t *testing.T) {
	const early = "loop all trigger-snapshot save-wal append-storage send publish advance; "
	for commands, want := range map[string]view.NodeID{"": 1, "; crash 2; restart 2": 2} {
		r := runOf(t, 3, early+elected+strings.Repeat("put x 1; settle; ", 20)+"settle"+commands)
		if b := r.Cause(); b == nil || b.Obligation != rule.SnapshotApplied || b.Node != want {
			t.Errorf("%q: the cause is %v, want the snapshot of %v", commands, b, want)
		}
	}
}

func TestAMistakeIsOneThatTheLoopHas(t *testing.T) {
	b := &view.Breach{Obligation: rule.SaveBeforeSend}
	for _, tt := range []struct {
		stages []view.Stage
		want   Mistake
	}{
		{[]view.Stage{view.Send, view.SaveWAL}, Mistake{view.Send, view.SaveWAL}},
		{[]view.Stage{view.Send}, Mistake{Needed: view.SaveWAL}},
		{[]view.Stage{view.SaveWAL, view.Send, view.SaveSnapshot}, Mistake{view.Send, view.SaveSnapshot}},
		{view.Stages(), Mistake{}},
	} {
		if got := MistakeOf(view.LoopOf(tt.stages), b); got != tt.want {
			t.Errorf("the mistake of %v is %v, want %v", tt.stages, got, tt.want)
		}
	}
	b.Source = &view.Source{}
	if got := MistakeOf(view.LoopOf([]view.Stage{view.Send}), b); got != (Mistake{}) {
		t.Errorf("a loop in Go has the mistake %v", got)
	}
}
