package player

import (
	"fmt"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

var (
	tick    = view.Step{Kind: view.KindTick}
	crash   = view.Step{Kind: view.KindControl, Events: []view.Event{view.CrashedEvent(1, false, 0)}}
	request = view.Step{Kind: view.KindRequest, Events: []view.Event{view.Event{Kind: view.Proposed}.About(&view.Request{})}}
)

// reader returns a passage that has some steps from 1 on, between two ticks.
func reader(steps ...view.Step) func(int) *view.Step {
	all := slices.Concat([]view.Step{tick}, steps, []view.Step{tick})
	return func(i int) *view.Step { return &all[i] }
}

func delivery(m view.Message) view.Step {
	return view.Step{Kind: view.KindDeliver, Node: 1, Message: &m, Events: []view.Event{view.Event{Kind: view.Delivered}.About(&m)}}
}

// on returns a step of n1, with the state of that node after it.
func on(n view.Node, s view.Step) view.Step {
	n.ID, s.Node = 1, 1
	s.Nodes = []*view.Node{&n}
	return s
}

func TestEachKindOfStepHasItsInterest(t *testing.T) {
	t.Parallel()
	calm, near := view.Node{ElectionElapsed: 5, ElectionTimeout: 10}, view.Node{ElectionElapsed: 6, ElectionTimeout: 10}
	leader := near
	leader.Role = view.Leader
	heartbeat := view.Message{Type: raftpb.MsgHeartbeat}
	beats, saves := view.Node{Ready: &view.Ready{Messages: []*view.Message{&heartbeat}}}, view.Node{Ready: &view.Ready{Entries: make([]raftpb.Entry, 1)}}
	stage := view.Step{Kind: view.KindStage, Node: 1}
	sends := func(count int32) view.Step {
		return view.Step{Kind: view.KindStage, Node: 1, Events: []view.Event{{Kind: view.Sent, Count: count}}}
	}
	for name, c := range map[string]struct {
		about  Subject
		before view.Node
		step   view.Step
		want   interest
	}{
		"a tick":                       {Subject{}, calm, on(calm, tick), idle},
		"a tick before a timeout":      {Subject{}, calm, on(near, tick), routine},
		"a tick of a leader":           {Subject{}, calm, on(leader, tick), idle},
		"a note":                       {Subject{}, calm, view.Step{Kind: view.KindNote}, idle},
		"a command":                    {Subject{}, calm, request, event},
		"a heartbeat":                  {Subject{}, calm, delivery(heartbeat), beat},
		"a heartbeat before a timeout": {Subject{eachMessage: true}, near, delivery(heartbeat), moving},
		"one of few messages":          {Subject{eachMessage: true}, calm, delivery(view.Message{Type: raftpb.MsgApp}), event},
		"sending heartbeats":           {Subject{}, beats, sends(1), beat},
		"another stage of theirs":      {Subject{Stages: true}, calm, on(beats, stage), idle},
		"sending entries":              {Subject{}, saves, sends(1), moving},
		"sending nothing":              {Subject{}, saves, sends(0), routine},
		"a shown stage":                {Subject{Stages: true}, saves, stage, moving},
		"a stage of the shown node":    {Subject{Stages: true, Node: 1}, saves, stage, moving},
		"a stage of another node":      {Subject{Stages: true, Node: 2}, saves, stage, routine},
	} {
		if got := c.about.interestOfKind(new(on(c.before, tick)), &c.step); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}

func TestEachOfAFewMessagesIsAnEventUnlessItRepeats(t *testing.T) {
	t.Parallel()
	entry := func(index uint64) view.Step { return delivery(view.Message{Type: raftpb.MsgApp, Index: index}) }
	vote := delivery(view.Message{Type: raftpb.MsgVoteResp})
	for _, c := range []struct {
		steps []view.Step
		want  []interest
	}{
		{[]view.Step{entry(1), entry(1), entry(2), delivery(view.Message{Type: raftpb.MsgHeartbeat})}, []interest{event, moving, event, beat}},
		{[]view.Step{entry(1), entry(2), entry(3), entry(4)}, []interest{moving, moving, moving, moving}},
		{[]view.Step{vote, vote}, []interest{event, event}},
	} {
		if got := NewPace(reader(c.steps...), 0, len(c.steps)+1, Subject{}).steps; !slices.Equal(got, c.want) {
			t.Errorf("the interests are %v, want %v", got, c.want)
		}
	}
}

func TestNewsAreTheEventsWithTheMostInterest(t *testing.T) {
	t.Parallel()
	ticked := view.Event{Kind: view.Ticked}
	s := view.Step{Events: []view.Event{ticked, request.Events[0], crash.Events[0], request.Events[0], crash.Events[0]}}
	if got := News(&s); len(got) != 2 || got[0].Kind != view.Crashed || got[1].Kind != view.Crashed || !HasNews(&view.Step{Events: []view.Event{{Kind: view.Started}}}) {
		t.Errorf("the news are %v", got)
	}
	if s.Events = []view.Event{ticked, ticked}; len(News(&s)) != 1 || HasNews(&s) {
		t.Errorf("the news of two ticks are %v", News(&s))
	}
}

func TestTheWeightiestOfCloseNewsIsTheHeadline(t *testing.T) {
	t.Parallel()
	message := delivery(view.Message{Type: raftpb.MsgApp})
	steps := []view.Step{message, request, crash, request, request, request, tick, request}
	// Each event takes half of the time that a headline needs. The last one comes too late to be read.
	p := &Pace{steps: []interest{event, event, event, event, event, event, idle, event}}
	p.each[event] = Readable / 2
	p.headlines = p.chooseHeadlines(reader(steps...))
	var headlines, events []int
	for step := range len(steps) + 2 {
		headlines, events = append(headlines, p.Headline(step)), append(events, p.LastEvent(step))
	}
	if got, want := fmt.Sprint(headlines, events), "[0 1 1 3 3 5 5 5 5 5] [0 1 2 3 4 5 6 6 8 8]"; got != want {
		t.Errorf("the headlines and the last events are %s, want %s", got, want)
	}
	if got := fmt.Sprint(weigh(&message), weigh(&request), weigh(&crash)); got != fmt.Sprint(detail, result, turn) {
		t.Errorf("the weights are %s", got)
	}
}

func TestAShortPassageIsStretchedAndALongOneIsCut(t *testing.T) {
	t.Parallel()
	// want has the times of a moving step and of an event.
	for counts, want := range map[[interests]int]string{
		{event: 1}:              "1.25s 1.5s",
		{moving: 2, event: 2}:   "625ms 875ms",
		{moving: 10, event: 5}:  "450ms 700ms",
		{moving: 10, event: 6}:  "380ms 700ms",
		{moving: 10, event: 10}: "150ms 650ms",
	} {
		if each := share(counts); fmt.Sprint(each[moving], each[event]) != want {
			t.Errorf("%v: the times are %v, want %s", counts, each, want)
		}
	}
}

func TestAMessageIsNewsBeforeAnEventOfLittleInterest(t *testing.T) {
	t.Parallel()
	s := on(view.Node{}, delivery(view.Message{Type: raftpb.MsgApp}))
	s.Events = append(s.Events, view.Event{Kind: view.CommitAdvanced, Node: 1})
	if got := News(&s); len(got) != 1 || got[0].Kind != view.Delivered {
		t.Errorf("the news are %v", got)
	}
}
