package exact_test

import (
	"regexp"
	"strings"
	"testing"

	etcdraft "go.etcd.io/raft/v3"
	etcdpb "go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/explain/exact"
	"raftviz/cluster/internal/testhook"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func countZeros(pointers ...*uint64) (count int) {
	for _, p := range pointers {
		if p != nil && *p == 0 {
			count++
		}
	}
	return count
}

func countZerosIn(messages []*etcdpb.Message) (count int) {
	for _, m := range messages {
		count += countZeros(m.LogTerm, m.Index, m.Commit, m.Vote, m.RejectHint) + countZerosIn(m.Responses)
	}
	return count
}

func TestALiteralHasThePointersToZeroOfRaft37(t *testing.T) {
	for _, start := range clusters[1:] {
		zeros := map[view.NodeID][]int{}
		testhook.SeeReady.Store(new(func(id view.NodeID, value any) {
			rd := value.(etcdraft.Ready)
			count := countZerosIn(rd.Messages)
			if h := rd.HardState; h != nil {
				count += countZeros(h.Term, h.Vote, h.Commit)
			}
			zeros[id] = append(zeros[id], count)
		}))
		l := run(t, start+"; settle; campaign 1; settle; add 4; run 3; isolate 1; run 40; heal; run 3").Lab()
		testhook.SeeReady.Store(nil)
		for at := range l.Len() {
			if s := l.Step(at); len(s.Events) > 0 && s.Events[0].Kind == view.Took {
				literal := l.ExactReadies().Taken(at, s.View.Node(s.Node), s.Events[0].Ready()).Literal()
				if want := zeros[s.Node][0]; strings.Count(literal, "new(uint64(0))") != want {
					t.Fatalf("%s: raft has %d pointers to zero in\n%s", start, want, literal)
				}
				zeros[s.Node] = zeros[s.Node][1:]
			}
		}
	}
}

func TestAGlossSaysWhatRaftMeans(t *testing.T) {
	const led = "; settle; campaign 1; settle; "
	const behind = " snapshot=3 catchup=1" + led + "crash 3; put a 1; put b 2; put c 3; put d 4; put e 5; settle; restart 3; until node(3).commit >= 8"
	const diverged = "cluster" + led + "isolate 1; put a 1 via 1 nowait; ready 1; campaign 2; settle; campaign 3; settle; heal; " +
		"tick 3; ready 3; deliver 3->1; ready 1; deliver 1->3; ready 3; deliver 3->1; stage 1"
	for _, c := range []struct {
		script string
		node   view.NodeID
		want   string
	}{
		{"cluster raft=3.7 async=true" + behind, 3, `MustSync +false +but Responses need an fsync`},
		{"cluster" + behind, 3, `2/\d+ replaces the whole log`},
		{diverged, 1, `RejectHint:5 +any match is before 2/5`},
		{"cluster" + led + "change +4 -2", 1, `\{Transition:\w+[^{}]*\{Type:ConfChangeAddNode NodeID:4\}[^{}]*\{Type:\w+ NodeID:2\}\}`},
	} {
		l := run(t, c.script).Lab()
		got := say.English(exact.Print(l.ExactReadies(), l.Len()-1, l.Step(l.Len()-1).View.Node(c.node)))
		if !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: want %s in\n%s", c.script, c.want, got)
		}
	}
}
