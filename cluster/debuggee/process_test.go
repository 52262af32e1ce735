package debuggee

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// fakePipe answers each command with the notes that the test has set.
type fakePipe struct {
	notes []*wire.Note
	last  wire.Command
}

func (f *fakePipe) Kill() {}

func (f *fakePipe) Exchange(c wire.Command) (notes []*wire.Note, _ error) {
	f.last, notes, f.notes = c, f.notes, nil
	return notes, nil
}

// newProcess returns n1 of three nodes, whose requests are guessed.
func newProcess() (*Process, *fakePipe) {
	evidence := &view.Source{File: "main.go", Line: 1}
	c, _ := NewCluster(&Program{
		Source:  Source{File: "main.go", Waits: 10, ShownNames: map[string]string{"node/main.go": "main.go"}, WaitNamed: evidence, ReadNamed: evidence},
		NewHost: func() (Host, error) { return nil, nil },
	})
	c.Reaches = func(view.NodeID) []view.NodeID { return []view.NodeID{2, 3} }
	pipe := &fakePipe{}
	return &Process{Cluster: c, id: 1, pipe: pipe, proposed: map[string][][]byte{}}, pipe
}

func TestAnAnswerIsJudgedByTheKindOfItsRequest(t *testing.T) {
	t.Parallel()
	tests := []struct {
		kind             view.RequestKind
		wantsCommit      bool
		status           int
		says             string
		waits, succeeded bool
	}{
		{view.PutRequest, true, 204, "PUT /x?wait=commit gets 204", true, true},
		{view.PutRequest, false, 204, "PUT /x gets 204", false, true},
		{view.PutRequest, true, 404, "PUT /x?wait=commit gets 404: text", true, false},
		{view.PutRequest, false, 0, "PUT /x has failed: text", false, false},
		{view.ReadRequest, false, 404, "GET /x?consistency=linearizable gets 404", false, true},
		{view.GetRequest, false, 503, "GET /x gets 503: text", false, false},
	}
	for _, tt := range tests {
		p, pipe := newProcess()
		pipe.notes = []*wire.Note{{Kind: wire.Answer, Response: &wire.Response{Number: 1, Status: tt.status, Body: "text\n"}}}
		p.Ask(&view.Request{ID: 1, Kind: tt.kind, Key: "x"}, tt.wantsCommit)
		if c := p.Answers()[0]; c.Say().String() != tt.says || c.Waits != tt.waits || c.Succeeded() != tt.succeeded {
			t.Errorf("%+v: got %q, %v, %v", tt, c.Say(), c.Waits, c.Succeeded())
		}
	}
}

func TestATokenKeepsItsLabelUntilAnotherReadUsesIt(t *testing.T) {
	t.Parallel()
	p, pipe := newProcess()
	for i, tt := range []struct {
		// request is the ID of the read that the program has just got, 0 for none.
		request     uint64
		token, want string
	}{{7, "a", "7"}, {0, "a", "7"}, {0, "b", "own-1"}, {0, "b", "own-1"}, {8, "a", "8"}} {
		pipe.notes = []*wire.Note{{Kind: wire.ReadIndex, Data: []byte(tt.token)}}
		if tt.request != 0 {
			p.Ask(&view.Request{ID: tt.request, Kind: view.ReadRequest}, false)
		} else {
			p.Do(wire.Command{Kind: wire.Tick})
		}
		if got := string(p.Next().Message.Entries[0].Data); got != tt.want {
			t.Errorf("call %d has the label %q, want %q", i+1, got, tt.want)
		}
	}
}

func TestRunEndsAtAPauseOrAtAProposalThatWaits(t *testing.T) {
	t.Parallel()
	stack := []wire.Frame{{File: "raft/node.go", Line: 1}, {File: "node/main.go", Line: 30}, {File: "node/main.go", Line: 12}}
	p, pipe := newProcess()
	for i, tt := range []struct {
		notes     []*wire.Note
		command   wire.Kind
		blockedAt int
		isRunning bool
	}{
		{[]*wire.Note{{Kind: wire.Paused, Line: 11}}, wire.Take, 0, false},
		{[]*wire.Note{{Kind: wire.Blocked, Callers: stack}}, wire.Resume, 30, false},
		{[]*wire.Note{{Kind: wire.Blocked, Callers: stack[:1]}}, wire.Wait, 10, false},
		{[]*wire.Note{{Kind: wire.Released}}, wire.Wait, 0, true},
		{[]*wire.Note{{Kind: wire.Paused}}, wire.Wait, 0, false},
	} {
		pipe.notes = tt.notes
		isRunning, line := errors.As(p.Run(), new(*StillRunning)), 0
		if p.BlockedAt != nil {
			line = p.BlockedAt.Line
		}
		if pipe.last.Kind != tt.command || line != tt.blockedAt || isRunning != tt.isRunning {
			t.Errorf("run %d: the command is %s, the line %d, and still running %v", i+1, pipe.last.Kind, line, isRunning)
		}
	}
}

func TestTransportsConnectInOneClusterWithOneHandler(t *testing.T) {
	t.Parallel()
	served, unserved, foreign := wire.Transport{ClusterID: 1, HasHandler: true}, wire.Transport{ClusterID: 1}, wire.Transport{ClusterID: 2, HasHandler: true}
	for _, tt := range []struct {
		own, other wire.Transport
		want       string
	}{
		{served, served, ""},
		{unserved, served, ""},
		{served, unserved, ""},
		{unserved, unserved, "nobody serves the transports of n1 and n2"},
		{served, foreign, "the transport of n1 has the ClusterID 0x1, but that of n2 has 0x2"},
	} {
		p, pipe := newProcess()
		p.setups[2], pipe.notes = tt.other, []*wire.Note{{Kind: wire.Setup, Transport: &tt.own}}
		p.Do(wire.Command{Kind: wire.Start})
		p.Do(wire.Command{Kind: wire.Tick})
		why, connects := p.Refusal(&view.Message{From: 2, To: 1}), tt.want == ""
		if (why == nil) != connects || !strings.HasPrefix(why.String(), tt.want) || slices.Contains(pipe.last.Connected, 2) != connects {
			t.Errorf("%+v: the reason is %v, and the connections are %v", tt, why, pipe.last.Connected)
		}
	}
}

func TestOnlyAMissingPeerThatIsAMemberIsAGap(t *testing.T) {
	t.Parallel()
	p, _ := newProcess()
	to := func(id uint64) raftpb.Message { return raftpb.Message{To: id} }
	for step, s := range []wire.Sent{
		{Message: to(2), HasPeer: true}, {Message: to(2), HasPeer: true, IsPaused: true}, {Message: to(3)}, {Message: to(3)}, {Message: to(4)},
	} {
		if why := p.Unsent(&s); (why == nil) != (step == 0) {
			t.Errorf("step %d: the reason is %v", step, why)
		}
		p.EndStep(step, 0)
	}
	isMember := func(id view.NodeID) bool { return id <= 3 }
	for at, want := range map[int]string{1: "[]", 4: "[the transport of n1 has no peer n3; step 2 has the first lost message]"} {
		if got := fmt.Sprint(say.Each(p.Gaps(at, isMember), (*say.Text).String)); got != want {
			t.Errorf("up to step %d: got %s, want %s", at, got, want)
		}
	}
}
