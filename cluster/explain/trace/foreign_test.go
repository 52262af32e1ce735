package trace_test

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	. "raftviz/cluster/explain/trace"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file tests programs, other processes and recordings. A lab in memory has none of them, so the steps are made by hand.

var (
	request  = &view.Request{ID: 7, Node: 2, Key: "x", Value: "1", Step: 1}
	putEntry = raftpb.Entry{Term: 2, Index: 1, Data: kv.Put{Key: "x", Val: "1", ID: 7}.Encode()}
	proposal = &view.Message{ID: 3, Type: raftpb.MsgProp, From: 2, To: 1, Entries: []raftpb.Entry{{Data: putEntry.Data}}}
	forwards = &view.Ready{Messages: []*view.Message{proposal}}
)

// step changes the nodes n1 and n2, and returns the event of a step.
type step func(n1, n2 *view.Node) view.Event

// at returns a step that has only an event.
func at[S view.Subject](id view.NodeID, kind view.EventKind, subject S) step {
	return func(_, _ *view.Node) view.Event {
		return view.Event{Kind: kind, Node: id, Reason: say.New("%s", "REASON")}.About(subject)
	}
}

// twoNodes returns a view in which n1 leads term 2, and the logs are empty.
func twoNodes(setUp func(*view.Node)) view.View {
	var v view.View
	for _, id := range []view.NodeID{1, 2} {
		n := &view.Node{ID: id, Up: true, Term: 2, Lead: 1, Log: view.NewLog(0, 0), Disk: &view.Disk{}}
		setUp(n)
		v.Nodes = append(v.Nodes, n)
	}
	v.Nodes[0].Role = view.Leader
	return v
}

// storyOf returns the moments and the outcome for the key x, or the error.
func storyOf(setUp func(*view.Node), steps ...step) string {
	h, v := history.New(), twoNodes(setUp)
	h.Append(&view.Step{View: v})
	for _, next := range steps {
		v.Step, v.Nodes = v.Step+1, []*view.Node{new(*v.Nodes[0]), new(*v.Nodes[1])}
		e := next(v.Nodes[0], v.Nodes[1])
		h.Append(&view.Step{View: v, Events: []view.Event{e}})
	}
	s, err := Of(h, "x", 0, v.Step)
	if err != nil {
		return err.Error()
	}
	var text string
	for _, m := range s.Moments {
		text += fmt.Sprintf("%d %s|", m.Step, m.Text)
	}
	return text + s.Outcome.String()
}

func isProgram(n *view.Node) { n.Kind = view.SteppedProgram }

func TestAProgramHoldsARequestUntilALogOrAReadyHasIt(t *testing.T) {
	t.Parallel()
	asks, took := at(2, view.Proposed, request), at(2, view.Took, forwards)
	read := &view.Request{ID: 7, Kind: view.ReadRequest, Node: 2, Key: "x", Step: 1}
	appends := func(_, n2 *view.Node) view.Event {
		n2.Role, n2.Log = view.Leader, n2.Log.Append(putEntry)
		return view.Event{Kind: view.RanStatement, Node: 2}
	}
	crashes := func(_, n2 *view.Node) view.Event {
		n2.Up, n2.Unknown = false, n2.Unknown|view.FactTerm|view.FactLog // its files cannot be read
		return view.CrashedEvent(2, false, 0)
	}
	restarts := func(_, n2 *view.Node) view.Event {
		n2.Up, n2.Log, n2.Unknown = true, view.NewLog(0, 0), n2.Unknown&^(view.FactTerm|view.FactLog)
		return view.Event{Kind: view.Started, Node: 2}
	}
	const held, nowhere = "n2 has got the request, but no log or Ready has had it yet", "no leader has appended it to its log"
	const appended = "2 n2 appended it to its log as 2/1|"
	for _, c := range []struct {
		steps []step
		want  string
	}{
		{[]step{asks, at(2, view.Took, &view.Ready{})}, held},
		{[]step{asks, crashes}, "2 lost: n2 went down before it sent its message|" + nowhere},
		{[]step{asks, took}, "it is on its way to a leader"},
		{[]step{asks, took, at(2, view.Took, &view.Ready{})}, "3 lost: the Ready loop of n2 does not send #3 MsgProp|" + nowhere},
		{[]step{asks, appends}, appended + "2/1 is not committed, but it is in the log of n2"},
		{[]step{asks, appends, crashes}, appended + "2/1 is in no known log; the log of n2 is not known"},
		{[]step{asks, appends, crashes, restarts}, appended + "4 n2 restarted without 2/1|no log has it any more"},
		{[]step{asks, at(2, view.Acknowledged, request)}, "2 acknowledged: REASON|" + held},
		{[]step{asks, at(2, view.Answered, request)}, "2 the client's REASON|answered 204, not committed: " + held},
		{[]step{at(2, view.Proposed, read), at(2, view.Took, &view.Ready{ReadStates: []raft.ReadState{{Index: 4, RequestCtx: []byte("7")}}})},
			"2 n2 took a Ready with read index 4|it is not answered yet: n2 has applied index 0, and waits for read index 4"},
		{[]step{at(2, view.Proposed, read)}, "it is not answered yet; the client waits for n2"},
	} {
		if got, want := storyOf(isProgram, c.steps...), "1 the client asked n2, which follows n1 at term 2|"+c.want; got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestTheMsgAppOfAnotherProcessShowsTheEntry(t *testing.T) {
	t.Parallel()
	receives := func(_, n2 *view.Node) view.Event {
		n2.Log = n2.Log.Append(putEntry)
		return view.Event{Kind: view.Delivered, Node: 2}.About(&view.Message{Type: raftpb.MsgApp, From: 1, To: 2, Entries: []raftpb.Entry{putEntry}})
	}
	got := storyOf(func(n *view.Node) { n.Remote = n.ID == 1 }, at(2, view.Proposed, request), at(2, view.Sent, forwards), receives)
	const want = "1 the client asked n2, which follows n1 at term 2|2 n2 forwarded it: #3 n2->n1 MsgProp|" +
		"2/1 is not committed, but it is in the log of n2; the client waits for n2 to apply it"
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestARecordingHasTheStoryOfTheNewestEntryOfAKey(t *testing.T) {
	t.Parallel()
	// logs gives each node a put of x for each term.
	logs := func(unknown view.Facts, terms ...[]uint64) func(*view.Node) {
		return func(n *view.Node) {
			n.Unknown = unknown
			for i, term := range terms[n.ID-1] {
				n.Log = n.Log.Append(raftpb.Entry{Term: term, Index: uint64(i + 1), Data: putEntry.Data})
			}
		}
	}
	for want, setUp := range map[string]func(*view.Node){
		"2/1 put x=1; 2/1 is not committed, but it is in the log of n2":                            logs(view.FactDisk, []uint64{1, 1}, []uint64{2}),
		"2/1 put x=1; 2/1 is not committed, but it is in the log of n1":                            logs(view.FactDisk, []uint64{2}, []uint64{1, 1}),
		"1/2 put x=1; 1/2 is not committed, but it is in the log of n2":                            logs(view.FactDisk, []uint64{1}, []uint64{1, 1}),
		`trace: key "x" was never put; put it first`:                                               logs(view.FactDisk, nil, nil),
		`trace: the put of key "x" is in no step here; it came from files or from another process`: logs(0, nil, []uint64{1}),
	} {
		if got := storyOf(setUp); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
