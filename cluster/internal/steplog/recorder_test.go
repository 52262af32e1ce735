package steplog

import (
	"errors"
	"reflect"
	"slices"
	"testing"

	"raftviz/cluster/safety"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

func newRecorder() *Recorder { return new(New(safety.New(), &view.Timing{})) }

func follower(id view.NodeID) *view.Node {
	return &view.Node{ID: id, Up: true, Term: 2, Log: view.NewLog(1, 1), KV: kv.NewState(nil), Config: &view.Config{}, Disk: &view.Disk{}}
}

func leader(id view.NodeID) *view.Node {
	n := follower(id)
	n.Role, n.Lead = view.Leader, id
	return n
}

// record records a step that has these events, and fails the test if it ends a command.
func record(t *testing.T, r *Recorder, events ...view.Event) *view.Step {
	t.Helper()
	r.EmitAll(events)
	if violation, err := r.Record(&view.Step{}, 0); violation != nil || err != nil {
		t.Fatal(violation, err)
	}
	return r.History.Step(r.Len() - 1)
}

func TestAStepHasOnlyItsOwnEventsAndSharesUnchangedNodes(t *testing.T) {
	t.Parallel()
	r, n1, n2 := newRecorder(), follower(1), follower(2)
	r.Change(n2)
	r.Change(n1)
	first := record(t, r, view.Event{Kind: view.Noted, Node: 1})
	n2.Commit = 1
	r.Change(n1)
	r.Change(n2)
	second := record(t, r, view.Event{Kind: view.Noted, Node: 2})

	if first.Nodes[0].ID != 1 || first.Nodes[1].Commit != 0 || first.Events[0].Node != 1 || first.Committed.Index != 0 {
		t.Errorf("the first step has changed, or its nodes are not sorted: %+v", first)
	}
	if second.Step != 1 || len(second.Events) != 1 || second.Nodes[1].Commit != 1 || second.Committed.Index != 1 {
		t.Errorf("the second step is %+v, want step 1 with one event and the commit of n2", second)
	}
	if second.Nodes[0] != first.Nodes[0] || second.Nodes[1].Disk != first.Nodes[1].Disk {
		t.Error("the steps do not share what is equal")
	}
}

func TestRecordReturnsTheMostImportantResult(t *testing.T) {
	t.Parallel()
	ofMachine, ofWatch := errors.New("machine"), errors.New("watch")
	for name, tt := range map[string]struct {
		machine, watch error
		twoLeaders     bool
		want           error
		wantViolation  bool
	}{
		"nothing":                          {},
		"the watcher":                      {watch: ofWatch, want: ofWatch},
		"a violation before the watcher":   {watch: ofWatch, twoLeaders: true, wantViolation: true},
		"the machine before the violation": {machine: ofMachine, watch: ofWatch, twoLeaders: true, want: ofMachine},
	} {
		r := newRecorder()
		r.Change(leader(1))
		record(t, r)
		var watched []int
		r.Watch = func(step int) error {
			watched = append(watched, step)
			return tt.watch
		}
		if tt.twoLeaders {
			r.Change(leader(2))
		}
		r.FailWith(tt.machine)
		violation, err := r.Record(&view.Step{}, 0)
		if err != tt.want || (violation != nil) != tt.wantViolation || !slices.Equal(watched, []int{1}) {
			t.Errorf("%s: Record returns %v and %v, and has called Watch for %v", name, violation, err, watched)
		}
		r.Watch = nil
		if next := record(t, r); (len(next.Violations) == 1) != tt.twoLeaders {
			t.Errorf("%s: the next step has the violations %v", name, next.Violations)
		}
	}
}

func TestAChangeOfTheTimingLeavesEarlierStepsAlone(t *testing.T) {
	t.Parallel()
	r := newRecorder()
	before := record(t, r)
	inRound := &view.Step{}
	if _, err := r.Record(inRound, 2); err != nil {
		t.Fatal(err)
	}
	r.ChangeTiming().Deviates = true
	if after := record(t, r); !before.RunsRaft() || after.RunsRaft() || inRound.Timing.Ticked != 2 || after.Timing.Ticked != 0 {
		t.Errorf("the steps have %+v, %+v and %+v", before.Timing, inRound.Timing, after.Timing)
	}
}

func TestTheAnswerIsThatToTheLastRequest(t *testing.T) {
	t.Parallel()
	put := &view.Request{ID: 2, Kind: view.PutRequest, Step: 1}
	older := &view.Request{ID: 1, Kind: view.PutRequest}
	found, missing := &view.Request{ID: 2, Kind: view.GetRequest, Value: "1", Found: true}, &view.Request{ID: 2, Kind: view.GetRequest}
	why := say.New("no leader")
	for name, tt := range map[string]struct {
		asked *view.Request
		event view.Event
		step  int
		want  view.Answer
	}{
		"acknowledged":          {put, view.Event{Kind: view.Acknowledged}.About(put), 5, view.Answer{Status: 204}},
		"another request":       {put, view.Event{Kind: view.Acknowledged}.About(older), 5, view.Answer{}},
		"abandoned":             {put, view.Event{Kind: view.Abandoned, Reason: why}.About(put), 5, view.Answer{Status: 503, Body: "no leader"}},
		"another abandoned":     {put, view.Event{Kind: view.Abandoned, Reason: why}.About(older), 5, view.Answer{}},
		"refused":               {put, view.Event{Kind: view.Refused, Reason: why}, 1, view.Answer{Status: 503, Body: "no leader"}},
		"a later refusal":       {put, view.Event{Kind: view.Refused, Reason: why}, 5, view.Answer{}},
		"a put without waiting": {&view.Request{Kind: view.PutRequest, NoWait: true}, view.Event{Kind: view.Proposed}, 0, view.Answer{Status: 204}},
		"a value":               {missing, view.Event{Kind: view.Got}.About(found), 0, view.Answer{Status: 200, Body: "1"}},
		"no value":              {missing, view.Event{Kind: view.Got}.About(missing), 0, view.Answer{Status: 404}},
	} {
		if got := answerIn([]view.Event{tt.event}, tt.asked, tt.step); got != tt.want {
			t.Errorf("%s: the answer is %+v, want %+v", name, got, tt.want)
		}
	}
}

func TestAGetIsStaleIfItsNodeLacksAnAcknowledgedPut(t *testing.T) {
	t.Parallel()
	for applied, wantStep := range map[uint64]int{4: 1, 5: 0} {
		r, n := new(New(nil, &view.Timing{})), follower(1)
		n.Applied = applied
		r.Change(n)
		record(t, r, view.Event{Kind: view.Acknowledged, Index: 5}.About(&view.Request{Kind: view.PutRequest, Key: "x", Value: "1"}))
		s := record(t, r, view.Event{Kind: view.Got, Node: 1}.About(&view.Request{Kind: view.GetRequest, Key: "x", Step: 1}))
		if s.Timing.StaleGet != wantStep {
			t.Errorf("with the applied index %d, StaleGet is %d, want %d", applied, s.Timing.StaleGet, wantStep)
		}
	}
}

func TestLargeStepsAreForgottenEarlier(t *testing.T) {
	t.Parallel()
	const steps, mib = 40, 1 << 20
	data := make([]byte, mib)
	snapshot := view.Event{Kind: view.Delivered}.About(&view.Message{Snapshot: &view.Snapshot{Data: data}})
	put := view.Event{Kind: view.Proposed}.About(&view.Request{Value: string(data)})
	for name, tt := range map[string]struct {
		keep        func(*Recorder, int)
		event       view.Event
		least, most int
	}{
		"snapshots in a lab":      {(*Recorder).Keep, snapshot, 3, minLabBytes/mib + 1},
		"puts in a lab":           {(*Recorder).Keep, put, steps, steps},
		"puts in a live cluster":  {(*Recorder).KeepLive, put, 12, MinLiveBytes/mib + 1},
		"small steps, when live":  {(*Recorder).KeepLive, view.Event{Kind: view.Noted}, steps, steps},
		"snapshots with no limit": {func(*Recorder, int) {}, snapshot, steps, steps},
	} {
		r := new(New(nil, nil))
		tt.keep(r, 1000)
		for range steps {
			record(t, r, tt.event)
		}
		if kept := r.Len() - r.History.Oldest(); kept < tt.least || kept > tt.most {
			t.Errorf("%s: %d steps are kept, want %d..%d", name, kept, tt.least, tt.most)
		}
	}
}

func TestAnAnswerThatComesAgainKeepsTheRestOfTheTiming(t *testing.T) {
	t.Parallel()
	r, put := newRecorder(), view.Answer{Status: statusNoContent}
	var got []*view.Timing
	var want []view.Timing
	for i, a := range []view.Answer{put, {}, put, put, {}, put, {Status: StatusNotFound}, {}, put} {
		if i == 4 {
			r.ChangeTiming().Filled = true
		}
		r.SetAnswer(a)
		inRound := &view.Step{}
		if _, err := r.Record(inRound, 2); err != nil {
			t.Fatal(err)
		}
		got = append(got, record(t, r).Timing, inRound.Timing)
		want = append(want, view.Timing{Answer: a, Filled: i >= 4}, view.Timing{Answer: a, Filled: i >= 4, Ticked: 2})
	}
	for i := range got {
		if !reflect.DeepEqual(*got[i], want[i]) {
			t.Errorf("timing %d is %+v, want %+v", i, *got[i], want[i])
		}
	}
	if got[0] != got[4] {
		t.Error("two puts do not share their Timing")
	}
}
