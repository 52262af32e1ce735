package harmstory

import (
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

func putOf(key, value string) raftpb.Entry {
	return raftpb.Entry{Term: 2, Index: 1, Data: kv.Put{Key: key, Val: value}.Encode()}
}

// runWith returns a run in which the node n1 has an event in step 1.
func runWith(n view.Node, e view.Event) Run {
	n.ID, e.Node, n.Log = 1, 1, view.NewLog(0, 0).Append(putOf("x", "1"))
	nodes := []*view.Node{&n}
	return Run{Steps: []*view.Step{
		{View: view.View{Nodes: nodes, Links: &view.Links{}}},
		{View: view.View{Step: 1, Nodes: nodes, Links: &view.Links{Groups: [][]view.NodeID{{2, 3, 4}}}}, Node: 1, Events: []view.Event{e}},
	}}
}

func TestABreachHasPlainWordsIfItsReadyShowsThem(t *testing.T) {
	t.Parallel()
	snapshot, entries := &view.Snapshot{}, []raftpb.Entry{putOf("x", "1")}
	sends := func(m view.Message) []*view.Message { m.To = 2; return []*view.Message{&m} }
	const quoted = "n1 made a mistake: TEXT."
	for _, c := range []struct {
		rule.Obligation
		rd   view.Ready
		want string
	}{
		{rule.KeepPromises, view.Ready{Messages: sends(view.Message{Type: raftpb.MsgVoteResp})}, "n1 voted for n2."},
		{rule.KeepPromises, view.Ready{Messages: sends(view.Message{Type: raftpb.MsgAppResp, Index: 1})}, "n1 told n2 that it had saved x=1."},
		{rule.SaveBeforeSend, view.Ready{Messages: sends(view.Message{Type: raftpb.MsgAppResp, Index: 1}), Snapshot: snapshot},
			"n1 told n2 that it had saved that snapshot, although it had not."},
		{rule.SaveBeforeSend, view.Ready{Messages: sends(view.Message{Type: raftpb.MsgVoteResp, Reject: true})}, quoted},
		{rule.SaveBeforeApply, view.Ready{}, quoted},
		{rule.SendAll, view.Ready{Messages: sends(view.Message{Type: raftpb.MsgApp})}, quoted},
		{rule.ApplyInOrder, view.Ready{}, quoted},
		{rule.ApplyInOrder, view.Ready{CommittedEntries: entries, Foreign: true}, quoted},
		{rule.AppendBeforeAdvance, view.Ready{Entries: entries}, "n1 told raft that a new entry was in its storage, although it was not."},
		{rule.AppendBeforeAdvance, view.Ready{Snapshot: snapshot}, "n1 told raft that this snapshot was in its storage, although it was not."},
		{rule.AppendBeforeAdvance, view.Ready{Snapshot: snapshot, Entries: entries}, quoted},
		{rule.SaveInOrder, view.Ready{Snapshot: snapshot, Entries: entries}, quoted},
		{rule.SnapshotFirst, view.Ready{Snapshot: snapshot}, "n1 went on with the entries after that snapshot, although it had not applied the snapshot."},
	} {
		r := runWith(view.Node{}, view.Event{Kind: view.Took, Index: 7}.About(&c.rd))
		b := &view.Breach{Obligation: c.Obligation, Node: 1, Ready: 7, Step: 1, Text: say.New("%s", "TEXT")}
		if got := sayDeeds([]deed{r.promise(b)}).String(); got != c.want {
			t.Errorf("%v: got %q, want %q", c.Obligation, got, c.want)
		}
		if b.Ready = 6; sayDeeds([]deed{r.promise(b)}).String() != quoted {
			t.Errorf("%v: the words are about another Ready", c.Obligation)
		}
	}
}

func TestEachFaultIsADeed(t *testing.T) {
	t.Parallel()
	program := view.Node{Kind: view.SteppedProgram, Ready: &view.Ready{Code: &view.Code{File: "raft.go", Calls: []int{7}}}}
	asked := runWith(view.Node{}, view.Event{Kind: view.Answered})
	asked.Requests = map[int]string{1: "GET /x"}
	for want, r := range map[string]Run{
		"n2 missed a MsgApp.|end":                  runWith(view.Node{}, view.Event{Kind: view.Dropped}.About(&view.Message{Type: raftpb.MsgApp, To: 2})),
		"n1 crashed before raft.go:7.|end":         runWith(program, view.CrashedEvent(1, false, 0)),
		"n2 was cut off together with n3, n4.|end": runWith(view.Node{}, view.LinksChangedEvent(false, nil)),
		"n1 got GET /x.|end":                       asked,
		"end":                                      runWith(view.Node{}, view.Event{Kind: view.Started}), // the start has failed
	} {
		if got := say.English(say.Join(r.Tell(nil, say.New("%s", "end")), "|")); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAnUnknownHarmIsQuoted(t *testing.T) {
	t.Parallel()
	r := runWith(view.Node{Failure: say.New("%s", "disk full")}, view.Event{})
	if harm, isPlain := r.SayStop(); isPlain || harm.String() != "n1 stopped: disk full" {
		t.Errorf("got %q, plain: %t", harm, isPlain)
	}
	r.end().Violations = []*view.Violation{{Property: view.StateMachineSafety, Text: say.New("%s", "TEXT")}}
	if got := r.SayViolation().String(); got != "The harm: TEXT." {
		t.Errorf("got %q", got)
	}
}

func TestOnlyAShortPutIsQuoted(t *testing.T) {
	t.Parallel()
	value := strings.Repeat("v", 23)
	for want, e := range map[string]raftpb.Entry{"x=" + value: putOf("x", value), "entry 1": putOf("xy", value), "entry 2": {Index: 2}} {
		if got := sayEntry(&e).String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAStageThatHasRunIsNotCalledMissing(t *testing.T) {
	t.Parallel()
	for o, kind := range map[rule.Obligation]view.EventKind{rule.ApplyInOrder: view.Published, rule.AdvanceEach: view.Advanced} {
		for id, isMissing := range map[view.NodeID]bool{1: false, 2: true} {
			r := runWith(view.Node{}, view.Event{Kind: view.Took}.About(&view.Ready{CommittedEntries: make([]raftpb.Entry, 1)}))
			r.end().Events = append(r.end().Events, view.Event{Kind: kind, Node: id})
			if got := r.sayBreach(&view.Breach{Obligation: o, Node: 1, Step: 1}); (got != nil) != isMissing {
				t.Errorf("%v after %v on %v: got %q", o, kind, id, got)
			}
		}
	}
}

func TestTheStopOfARemovedNodeIsNoHarm(t *testing.T) {
	t.Parallel()
	if runWith(view.Node{Failure: say.New("%s", "panic"), Removed: true}, view.Event{}).FailsToStart() {
		t.Error("a removed node fails to start")
	}
}

func TestTheLostEntryIsTheAcknowledgedOneOfTheViolation(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		property view.Property
		event    view.Event
		isLost   bool
	}{
		{view.Durability, view.Event{Kind: view.Acknowledged, Index: 1}, true},
		{view.Durability, view.Event{Kind: view.Published, Index: 1}, false},
		{view.ElectionSafety, view.Event{Kind: view.Acknowledged, Index: 1}, false},
	} {
		r := runWith(view.Node{}, c.event)
		r.end().Events = slices.Insert(r.end().Events, 0, view.Event{Kind: view.Acknowledged, Node: 1, Index: 2})
		v := &view.Violation{Property: c.property, Index: 1}
		v.Steps[0] = 1
		if r.end().Violations = []*view.Violation{v}; (r.lostEntry() != nil) != c.isLost {
			t.Errorf("%v with %v: got %v", c.property, c.event.Kind, r.lostEntry())
		}
	}
}

func TestOnlyALaterCrashOfItsNodeMakesABreachTheCause(t *testing.T) {
	t.Parallel()
	early := func(id view.NodeID, step int) *view.Breach {
		return &view.Breach{Obligation: rule.SaveBeforeSend, Node: id, Step: step}
	}
	r := runWith(view.Node{}, view.CrashedEvent(1, false, 0))
	r.Breaches = []*view.Breach{early(1, 0), early(1, 0), early(2, 0), early(1, 1)}
	if got := slices.Index(r.Breaches, r.Cause()); got != 1 {
		t.Errorf("the cause is breach %d, want 1", got)
	}
}
