package session

import (
	"errors"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/cluster/walltime"
	"raftviz/kv"
)

// election returns a recording in which beta becomes the leader in step 2, while alpha still leads.
func election(t *testing.T) *Session {
	t.Helper()
	r := cluster.NewRecording(view.Names{1: "alpha", 2: "beta"})
	begin, ok := walltime.Parse("2021-09-11 14:46:22")
	if !ok {
		t.Fatal("the time cannot be read")
	}
	node := func(id view.NodeID, role view.Role, term uint64) *view.Node {
		return &view.Node{ID: id, Up: true, Role: role, Term: term, Unknown: view.FactLog | view.FactApplied | view.FactConfig,
			Log: &view.Log{}, KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{}}
	}
	for i, changed := range [][]*view.Node{
		{node(1, view.Leader, 2), node(2, view.Follower, 2)},
		{node(2, view.Candidate, 3)},
		{node(2, view.Leader, 3)},
		{node(1, view.Follower, 3)},
	} {
		r.Add(view.Step{Kind: view.KindControl, View: view.View{Origin: &view.Origin{Time: begin.At + int64(i)*1e9}}}, changed...)
	}
	return Recorded(r)
}

func TestCommandsThatReadWorkInARecording(t *testing.T) {
	s := election(t)
	for _, c := range []struct{ line, want string }{
		{"goto 0", "step 0 of 3"},
		{"expect leader == 1", ""},
		{"goto 14:46:23.5", "step 2 of 3"},
		{"goto 2021-09-11 14:46:23", "step 1 of 3"},
		{"forward", "step 2 of 3"},
		{"expect leader == 2 && len(leaders) == 2", ""},
		{"violated election-safety", "violated: election-safety holds: no property was violated"},
		{"goto 14:46:21", "step 0 of 3; nothing happened at 14:46:21, and the next step is at 14:46:22.000"},
		{"goto 14:47", "goto: 14:47 is after the end; the recording is from 2021-09-11 14:46:22.000 to 2021-09-11 14:46:25.000"},
		{"goto 0", "step 0 of 3"},
		{"breakpoint len(leaders) > 1", "breakpoint 1: len(leaders) > 1"},
		{"forward 100", "step 2 of 3\nbreakpoint 1 at step 2: len(leaders) > 1"},
		{"forward 100", "step 3 of 3"},
		{"forward", "forward: step 3 is the last one of the recording"},
	} {
		output, err := s.Do(c.line)
		got := ""
		if output != nil {
			got = say.English(output)
		}
		if err != nil {
			got += err.Error()
		}
		if strings.TrimSpace(got) != c.want {
			t.Errorf("%s: %q, want %q", c.line, got, c.want)
		}
	}
}

func TestCommandsThatActAreRefusedInARecording(t *testing.T) {
	s := election(t)
	for _, line := range []string{
		"step", "run 3", "put x 1", "crash 1", "restart 1", "note hello", "cluster nodes=3", "fork", "save a", "load a", "pause", "until leader == 1",
	} {
		_, err := s.Do(line)
		if err == nil || !strings.Contains(err.Error(), ": this is a recording, which cannot be changed") {
			t.Errorf("%s: %v", line, err)
		}
	}
	if n := s.Lab().Len(); n != 4 {
		t.Errorf("the recording has %d steps, want 4", n)
	}
	if err := errors.Join(s.Close()); err != nil {
		t.Error(err)
	}
}

func TestUnknownValuesAreNotComparedOrShown(t *testing.T) {
	r := cluster.NewRecording(nil)
	logged := view.Node{ // as from a log file, in which a vote request has the last index
		ID: 1, Up: true, Role: view.Leader, Term: 2, Lead: 1, Unknown: ^(view.FactUp | view.FactRole | view.FactTerm),
		Log: view.NewLog(138, 1), KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{},
	}
	unseen := logged
	unseen.Up, unseen.Role, unseen.Term, unseen.Lead, unseen.Log, unseen.Unknown = false, view.Follower, 0, 0, &view.Log{}, ^view.Facts(0)
	for _, n := range []*view.Node{&unseen, &logged} {
		r.Add(view.Step{Kind: view.KindControl, View: view.View{Origin: &view.Origin{}}}, n)
	}
	s := Recorded(r)
	for _, c := range []struct{ line, want string }{
		{"expect node(leader).applied == 0", "expect: applied of n1 is unknown, because the files do not have it"},
		{"expect node(leader).term == 2", ""},
		{"happened node(1).commit == 0", "happened: cannot be decided: at step 1, commit of n1 is unknown"},
		{"happened leader == 0", "happened: cannot be decided: at step 0, leader is unknown"},
		{"happened node(1).term == 2", ""},
		{"breakpoint node(1).last > 5", "breakpoint: last of n1 is unknown"},
		{"breakpoint node(1).term == 3", "breakpoint 1"},
		{"show node 1", "n1: leader id 1 up true role leader term 2 lead 1 unknown: waitsForNil, learner, commit, applied, first, last,"},
		{"show cluster", "step 1, tick ?, term 2, leader n1, ? in flight node role term vote lead commit applied log timer Ready " +
			"configuration n1 leader 2 - n1 ? ? ? ? ? ?"},
		{"check", "election-safety holds leader-append-only not checked: the entries of all logs are unknown log-matching not checked"},
		{"show log", "the entries of all logs are unknown"},
		{"show kv", "no key is known; the stores of these nodes are unknown: n1"},
		{"show ready 1", "the Ready of n1 is unknown"},
		{"show disk 1", "the files of n1 are unknown"},
		{"show messages", "the messages in flight are unknown"},
		{"diff 0", "step 0 of recording | step 1 of recording n1: up ? | true n1: role ? | leader n1: term ? | 2 n1: vote ? | - " +
			"n1: lead ? | 1 n1: failure ? | - messages"},
	} {
		output, err := s.Do(c.line)
		got := say.English(output)
		if err != nil {
			got = err.Error()
		}
		if got = strings.Join(strings.Fields(got), " "); !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s:\n got %s\nwant %s", c.line, got, c.want)
		}
	}
}

func TestARecordingRefusesAPointThatItDoesNotShow(t *testing.T) {
	if _, err := election(t).Do("breakpoint MsgVote on beta"); err == nil || !strings.Contains(err.Error(), "no step of the recording shows MsgVote on 2") {
		t.Errorf("the error is %v", err)
	}
}
