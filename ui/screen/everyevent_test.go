package screen

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/labtest"
	"raftviz/cluster/realtime"
	"raftviz/cluster/record"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/live"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/filter"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/lang"
)

// eventsWithSubjects returns an event of a kind for each sample of its subject: an empty value, and values with content.
// Messages are new in each call, because a live lab changes the IDs of the messages that another
// process sends.
func eventsWithSubjects(kind view.EventKind) []view.Event {
	put := raftpb.Entry{Term: 1, Index: 2, Data: []byte("no put")}
	message := &view.Message{ID: -7, From: 1, To: 2, Type: raftpb.MsgApp, Term: 1, Entries: []raftpb.Entry{put}}
	e := view.Event{Kind: kind, Node: 1}
	all := []view.Event{
		e,
		e.About(&view.Message{ID: -8, From: 1, To: 2}), e.About(message),
		e.About(&view.Ready{}), e.About(&view.Ready{Number: 3, Entries: []raftpb.Entry{put}, Messages: []*view.Message{message}}),
		e.About(&raftpb.Entry{}), e.About(&put), e.About(&raftpb.Entry{Type: raftpb.EntryConfChange, Data: []byte("x")}),
		e.About(&view.Request{Node: 1}), e.About(&view.Request{ID: 4, Node: 1, Kind: view.ReadRequest, Key: "x", Found: true}),
		e.About(view.Follower), e.About(view.Candidate), e.About(view.Leader), e.About(view.PreCandidate),
		e.About(view.SaveWAL),
		e.About(view.ElectionTimer), e.About(view.HeartbeatTimer), e.About(view.StallTimer),
		e.About(rule.NoFsync),
		e.About(view.AppendLane), e.About(view.ApplyLane),
		e.About(say.New("x")),
		e.About(view.StartEmpty), e.About(view.StartFromFiles),
		e.About(&view.Violation{}), e.About(&view.Violation{Nodes: []view.NodeID{1, 2}, Term: 1, Index: 2, Text: say.New("x")}),
		e.About(&view.Rejection{}), e.About(&view.Rejection{Cause: view.LacksEntry, Type: raftpb.MsgApp, Node: 1, Peer: 2, Term: 1, Index: 2}),
	}
	return slices.DeleteFunc(all, func(e view.Event) bool { return !e.Complete() })
}

// everyEvent returns events of every kind, with and without the fields that are optional for the
// kind.
func everyEvent(t *testing.T) (events []view.Event) {
	t.Helper()
	for i := range view.NumEventKinds() {
		kind := view.EventKind(i)
		samples := eventsWithSubjects(kind)
		if len(samples) == 0 {
			t.Fatalf("eventsWithSubjects has no subject for events of the kind %v", kind)
		}
		for _, bare := range samples {
			full := bare
			full.Peer, full.Synced, full.Count, full.Bytes, full.Term, full.Index, full.Reason = 2, true, 1, 2, 1, 2, say.New("x")
			events = append(events, bare, full)
		}
	}
	return events
}

// labWithEveryEvent returns a live cluster with one step for each event, as if another process had
// sent it.
func labWithEveryEvent(t *testing.T) *cluster.Live {
	t.Helper()
	anyPort := "http://127.0.0.1:0"
	c, err := live.Start(live.Config{Settings: live.Defaults(2), Peers: []string{anyPort, anyPort}, Node: 2, DataDir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	s := session.New("")
	t.Cleanup(func() { s.Close() })
	for _, line := range []string{"cluster nodes=1", "settle", "campaign 1", "settle", "put x 1"} {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	lab, node := c.Lab(), s.Lab().View().Node(1)
	feed := lab.RemoteFeed()
	take := func(step *realtime.RemoteStep) {
		t.Helper()
		err := feed.Take(step)
		if errors.Is(err, realtime.ErrPaused) { // the step before this one violated a property
			lab.Lock()
			_ = lab.Resume()
			lab.Unlock()
			err = feed.Take(step)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	take(&realtime.RemoteStep{Whole: true, Nodes: []*view.Node{node}})
	for i, e := range everyEvent(t) {
		step := &realtime.RemoteStep{Kind: view.KindNetwork, Node: 1, Events: []view.Event{e}}
		if m := e.Message(); m != nil && i%2 == 0 {
			another := *m
			another.ID = -100 - i
			step.Message = &another
			step.Events[0].SetSubject(&another)
		}
		take(step)
	}
	for _, line := range []string{"violate no-fsync", "obey no-fsync", "cut 1->2", "note x"} { // events of no node
		if _, err := session.Live(lab).Do(line); err != nil {
			t.Fatal(err)
		}
	}
	return lab
}

// TestEveryKindOfEventIsShownEverywhere passes an event of every kind to everything that reads
// events: views, inspector, filter, JSON and traces, in both languages.
func TestEveryKindOfEventIsShownEverywhere(t *testing.T) {
	labtest.OnlyLong(t)
	if testing.Short() {
		t.Skip("the race detector is too slow for this test, which has one goroutine")
	}
	lab := labWithEveryEvent(t)
	for _, l := range labtest.Sample([]lang.Language{lang.Chinese, lang.English}, 2) {
		t.Run(fmt.Sprint(l), func(t *testing.T) {
			frametest.Speak(t, l)
			m := modelWithTools(session.Live(lab), grid.Plain())
			m.Language = l
			m.mode = &liveMode{Live: &Live{About: "n2 of 2"}}
			m.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
			m.Update(func() { m.mode.(*liveMode).polled(m, m.Engine.Snapshot()) })
			for _, text := range []string{"x", "kind:MsgApp", "#1", "key:x", "term:1", "kind:message n1"} {
				f, err := filter.Parse(text)
				if err != nil {
					t.Fatal(err)
				}
				m.Viewer.SetFilter(f)
				for m.Viewer.Found().Done(m.Viewer.Len()) < 100 {
					m.filterWait.searchMore(m)
				}
				m.View()
			}
			m.Viewer.SetFilter(filter.Filter{})
			f := m.Frame()
			for at := range m.Viewer.Len() {
				m.Viewer.GoTo(at)
				s := lab.Step(at)
				record.StepOf(nil, s, "")
				for i := range s.Events {
					if s.Events[i].String() == "" && s.Events[i].Reason != nil {
						t.Errorf("an event of the kind %v has no text", s.Events[i].Kind)
					}
					inspect.Describe(f, frame.Item{Kind: frame.Event, Step: at, Number: uint64(i)})
				}
				inspect.Describe(f, frame.Item{Kind: frame.Moment, Step: at})
				for p := range frame.Pages {
					if m.ShowView(p); m.View() == "" {
						t.Errorf("the view %v of step %d is empty", p, at)
					}
				}
			}
			if _, err := trace.Of(lab.History, "x", 0, lab.Len()-1); err != nil {
				t.Error(err)
			}
		})
	}
}
