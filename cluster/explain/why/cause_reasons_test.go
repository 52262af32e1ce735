package why_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// conflicts are moves that make raft reject messages. A run begins with one of them, while n1 leads.
var conflicts = []string{
	"campaign 2;campaign 3;settle",
	"isolate 1;put a 1 via 1;put a 2 via 1;campaign 2;settle;campaign 3;ready 3;deliver all;ready 2;heal;run 2",
	"isolate 3;put b 1;settle;heal;campaign 3;run 3",
	"put c 1;ready 1;drop all;put c 2;settle",
	"link 2->3 delay=6;campaign 1;campaign 2;settle;link 2->3 delay=0;run 8",
	"isolate 1;run 25;heal;run 3",
	"isolate 3;campaign 2;settle;campaign 1;settle;heal;campaign 3;settle",
}

func TestEachRefusalHasTheReasonThatRaftLogs(t *testing.T) {
	settings := []string{"", "prevote=true", "checkquorum=true nodes=4"}
	for _, version := range versions {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			seen := map[string]bool{}
			for seed := range labtest.Size(len(conflicts)*len(settings), 100) {
				s := session.New("")
				do(t, s, fmt.Sprintf("cluster seed=%d %s %s", seed, version, settings[seed%len(settings)]), "settle", "campaign 1", "settle")
				random, all := rand.New(rand.NewPCG(uint64(seed), 1)), slices.Concat(conflicts, moves)
				script := conflicts[seed%len(conflicts)]
				for range labtest.Size(2, 8) {
					script += ";" + strings.ReplaceAll(all[random.IntN(len(all))], "N", fmt.Sprint(1+random.IntN(3)))
				}
				for _, line := range labtest.Lines(script) {
					_, _ = s.Do(line) // not each move is possible
				}
				compareReasons(t, s, seen)
				s.Close()
				if t.Failed() {
					t.Fatalf("seed %d: %s", seed, script)
				}
			}
			if got := fmt.Sprint(slices.Sorted(maps.Keys(seen))); got != "[0 1 2 3 4 5 message quorum]" {
				t.Errorf("the runs have only the causes %s", got)
			}
		})
	}
}

func compareReasons(t *testing.T, s *session.Session, seen map[string]bool) {
	for at := 1; at <= s.Lab().View().Step; at++ {
		step := s.Lab().Step(at)
		logged, wanted := fmt.Sprint(step.Events), []string{}
		for _, e := range step.Events {
			if rd := e.Ready(); rd != nil {
				compareAnswers(t, rd)
			}
			if rejection := e.Rejection(); rejection != nil {
				seen[fmt.Sprint(rejection.Cause)] = true
				if rejection.Type == raftpb.MsgApp { // only a stack has raft's lines of level debug
					logged += do(t, s, fmt.Sprint("stack ", at))
				}
				wanted = append(wanted, loggedFor(rejection, step.View.Node(e.Node))...)
			}
		}
		was, now := s.Lab().Step(at-1).View.Node(step.Node), step.View.Node(step.Node)
		if was != nil && was.Role == view.Leader && now.Up && now.Role != view.Leader {
			wanted = append(wanted, loggedForStepDown(step, seen)...)
		}
		for _, part := range wanted {
			if !strings.Contains(logged, part) {
				t.Errorf("step %d lacks %q: %s", at, part, logged)
			}
		}
	}
}

// compareAnswers checks that exactly the rejecting messages of a Ready have a reason, and that it is their own.
func compareAnswers(t *testing.T, rd *view.Ready) {
	for _, m := range slices.Concat(rd.Messages, rd.PeerResponses()) {
		r := m.Rejection
		if m.Reject != (r != nil) {
			t.Fatalf("%v has the reason %+v", m, r)
		}
		if r != nil && !slices.Equal([]any{m.Type.String(), m.To, m.LogTerm, m.RejectHint}, []any{r.Type.String() + "Resp", r.Peer, r.HintTerm, r.HintIndex}) {
			t.Errorf("%v has the reason %+v", m, r)
		}
	}
}

// loggedFor returns parts of the line that raft must have logged. n is the node after the step.
func loggedFor(r *view.Rejection, n *view.Node) []string {
	asked := fmt.Sprintf("[logterm: %d, index: %d]", r.LogTerm, r.Index)
	vote := fmt.Sprintf("rejected %v from %d %s at term", r.Type, uint64(r.Peer), asked)
	switch r.Cause {
	case view.HasHigherTerm:
		return []string{fmt.Sprint(vote, " ", r.OwnTerm)}
	case view.HasVoted:
		return []string{fmt.Sprintf("vote: %d] %s %d", uint64(r.Chosen), vote, r.Term)}
	case view.HasLeader:
		return []string{fmt.Sprintf("vote: 0] %s %d", vote, r.Term), "follows the leader " + n.Lead.String()}
	case view.HasNewerLog:
		return []string{fmt.Sprintf("[logterm: %d, index: %d, vote:", r.OwnTerm, r.OwnIndex), vote}
	case view.LacksEntry:
		return []string{fmt.Sprintf("[logterm: 0, index: %d] rejected MsgApp %s", r.Index, asked)}
	}
	return []string{fmt.Sprintf("[logterm: %d, index: %d] rejected MsgApp %s", r.OwnTerm, r.OwnIndex, asked)}
}

// loggedForStepDown returns raft's line, and the event that must stand beside it.
func loggedForStepDown(s *view.Step, seen map[string]bool) []string {
	if m := s.Message; m != nil {
		seen["message"] = true
		return []string{
			fmt.Sprintf("received a %v message with higher term from %d [term: %d]", m.Type, uint64(m.From), m.Term),
			fmt.Sprintf("stepped down: a %v of %v has the higher term %d", m.Type, m.From, m.Term),
		}
	}
	seen["quorum"] = true
	return []string{"stepped down to follower since quorum is not active", "stepped down: it has no quorum without n"}
}

func TestWhyMessageHasTheReasonTheFateAndThePostponedRequest(t *testing.T) {
	const elected, gap = "settle;campaign 1;settle;", "put x 1;settle 1;drop 1->3;put y 2;settle 1;"
	const justElected = "settle;campaign 1;until leader == 1;"
	const slow = elected + "link 3->1 delay=3;put a 1;settle;"
	for name, c := range map[string]struct {
		script string
		last   raftpb.MessageType
		want   string
	}{
		"a rejection":          {elected + gap + "settle 3", raftpb.MsgAppResp, "it lacks the previous entry 2/5; its hint is to go back at least to index 4"},
		"the lost entry":       {elected + gap + "settle 3", raftpb.MsgAppResp, "had index 5, but was lost in step"},
		"a rejected request":   {elected + gap + "settle 3", raftpb.MsgApp, "n3 rejected the MsgApp of n1"},
		"in flight":            {elected + gap + "settle 1", raftpb.MsgApp, "it is in flight to n3"},
		"dropped":              {elected + gap + "drop all", raftpb.MsgApp, "a command dropped it"},
		"not sent yet":         {elected + "put x 1;step", raftpb.MsgApp, "it still waits on n1"},
		"lost in a crash":      {elected + "put x 1;step;crash 1", raftpb.MsgApp, "when n1 went down"},
		"a postponed read":     {justElected + "read x via 1;settle", raftpb.MsgHeartbeat, "client asks n1: read x"},
		"the second of two":    {justElected + "read x via 1;read y via 1;settle", raftpb.MsgHeartbeatResp, "client asks n1: read y"},
		"a forwarded read":     {elected + "read x via 2;settle", raftpb.MsgReadIndexResp, "n2: MsgHeartbeat #"},
		"a later heartbeat":    {elected + "read x via 2;settle 2;settle 1;drop all;run 1", raftpb.MsgReadIndexResp, "client asks n2: read x"},
		"a postponed transfer": {slow + "transfer 3;run 4", raftpb.MsgTimeoutNow, "n1 is asked to transfer leadership to n3"},
		"lost on a cut link":   {elected + "isolate 3;put x 1;settle 1", raftpb.MsgApp, "it was lost in step"},
	} {
		for _, version := range versions {
			t.Run(name+" "+version, func(t *testing.T) {
				s := session.New("")
				defer s.Close()
				do(t, s, labtest.Lines("cluster "+version+";"+c.script)...)
				if got := do(t, s, fmt.Sprint("why message ", lastMessage(s, c.last), " more")); !strings.Contains(got, c.want) {
					t.Errorf("the answer lacks %q:\n%s", c.want, got)
				}
			})
		}
	}
}

// lastMessage returns the number of the last message of a type for another node.
func lastMessage(s *session.Session, kind raftpb.MessageType) (number int) {
	for at := range s.Lab().View().Step + 1 {
		if step := s.Lab().Step(at); step.Kind == view.KindTake {
			rd := step.Events[0].Ready()
			for _, m := range slices.Concat(rd.Messages, rd.PeerResponses()) {
				if m.Type == kind {
					number = m.ID
				}
			}
		}
	}
	return number
}

func TestStackMarksNoUnobservedSender(t *testing.T) {
	for _, version := range versions {
		s := session.New("")
		defer s.Close()
		got := do(t, s, "cluster "+version, "settle", "campaign 1", "settle", "read a via 2",
			`until any(messages, .type == "MsgHeartbeatResp")`, "deliver MsgHeartbeatResp", "stack")
		if !strings.Contains(got, "MsgReadIndexResp to n2; its line was not observed") || strings.Contains(got, ">") {
			t.Errorf("%s: %s", version, got)
		}
	}
}
