package watch

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/realtime"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/internal/live/stepstream"
)

// manual is a cluster of three processes whose clocks, wire and streams the test moves. n1 is the watcher.
type manual struct {
	*testing.T
	labs map[view.NodeID]*cluster.Live
	wire []raftpb.Message
	// streams has for each watched node a function that gives its new steps to n1.
	streams map[view.NodeID]func()
	// late are the nodes whose streams exchange does not move.
	late []view.NodeID
}

func startManual(t *testing.T, leader view.NodeID) *manual {
	c := &manual{T: t, labs: map[view.NodeID]*cluster.Live{}, streams: map[view.NodeID]func(){}}
	for id := view.NodeID(1); id <= 3; id++ {
		d, err := disk.Open("", disk.Contents{Nodes: 3, Node: id})
		c.must(err)
		l, err := cluster.NewLive(setting.Defaults(), d, &realtime.Outside{
			Local:        func(other view.NodeID) bool { return other == id },
			FirstRequest: uint64(id) * view.RequestsOfOne,
			Up:           func(view.NodeID, bool) error { return nil },
			Down:         func(view.NodeID) {},
			Send:         func(_ view.NodeID, m raftpb.Message) { c.wire = append(c.wire, m) },
			Wake:         func(view.NodeID) {},
			Configured:   func(view.NodeID, raftpb.ConfChangeV2, *view.Config) {},
		})
		c.must(err)
		t.Cleanup(func() { c.must(l.Close()) })
		c.must(l.Resume())
		c.labs[id] = l
	}
	c.exchange()
	c.must(c.labs[leader].Campaign(leader))
	c.exchange()
	return c
}

func (c *manual) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *manual) watch(id view.NodeID) {
	var stream bytes.Buffer
	s, r, feed := &sender{lab: c.labs[id].Lab, to: &stream}, &reader{decoder: stepstream.NewDecoder(&stream)}, c.labs[1].RemoteFeed()
	c.streams[id] = func() {
		c.must(s.writeNew())
		for r.last == nil || r.last.View.Step < s.next-1 {
			step, err := r.next()
			c.must(err)
			c.must(feed.Take(step))
		}
	}
	c.streams[id]()
}

// exchange processes Readies and delivers messages until there are none.
func (c *manual) exchange() {
	for busy := true; busy; {
		busy = false
		for id := view.NodeID(1); id <= 3; id++ {
			busy = c.labs[id].Turn(id) || busy
			if stream := c.streams[id]; stream != nil && !slices.Contains(c.late, id) {
				stream()
			}
		}
		for _, m := range c.wire {
			c.must(c.labs[view.NodeID(m.To)].Received(m))
		}
		c.wire = nil
	}
}

func (c *manual) run(ticks int) {
	for range ticks {
		for _, l := range c.labs {
			l.Clock()
		}
		c.exchange()
	}
}

// putKeys puts three keys through each node, the last two as a batch. It returns all keys.
func (c *manual) putKeys() (keys []string) {
	for id := view.NodeID(1); id <= 3; id++ {
		for i := range 3 {
			keys = append(keys, fmt.Sprint(id, "-", i))
			c.must(c.labs[id].Offer(id, keys[len(keys)-1], "v"))
		}
	}
	return keys
}

// checkMatched checks that each message of n1's steps from a step on is sent once, and delivered or lost once. It
// returns how many were delivered first.
func (c *manual) checkMatched(from int) (early int) {
	c.Helper()
	sent, ended := map[int][]string{}, map[int][]string{}
	c.labs[1].Kept().Walk(from, func(_ int, events []view.Event) bool {
		for _, e := range events {
			switch e.Kind {
			case view.Sent:
				for _, m := range e.Ready().Messages {
					sent[m.ID] = append(sent[m.ID], m.String())
					early += len(ended[m.ID])
				}
			case view.Delivered, view.Lost:
				m := e.Message()
				ended[m.ID] = append(ended[m.ID], m.String())
			}
		}
		return true
	})
	if len(sent) == 0 || len(sent) != len(ended) {
		c.Errorf("%d messages were sent, and %d have ended", len(sent), len(ended))
	}
	for id := range sent {
		if len(sent[id]) != 1 || !slices.Equal(sent[id], ended[id]) {
			c.Fatalf("#%d was sent as %q, and ended as %q", id, sent[id], ended[id])
		}
	}
	return early
}

// checkTraced checks that n1 can tell in which step each of these nodes has applied the put of a key.
func (c *manual) checkTraced(key string, nodes ...view.NodeID) {
	c.Helper()
	l := c.labs[1]
	story, err := trace.Of(l.History, key, 0, l.Len()-1)
	c.must(err)
	if len(story.Entries) != 1 {
		c.Fatalf("%s has the entries %v: %v", key, story.Entries, story.Outcome)
	}
	var applied []view.NodeID
	for _, on := range story.Entries[0].Copies {
		if on.Saved > 0 && on.Applied > 0 {
			_, before := l.Step(on.Applied - 1).View.Node(on.Node).KV.Get(key)
			if _, after := l.Step(on.Applied).View.Node(on.Node).KV.Get(key); after && !before {
				applied = append(applied, on.Node)
			}
		}
	}
	if !slices.Equal(applied, nodes) {
		c.Errorf("%s is traced on %v, want %v", key, applied, nodes)
	}
}

func TestMessagesMatchAndPutsAreTracedInEachOrderOfArrival(t *testing.T) {
	t.Parallel()
	for _, leader := range []view.NodeID{1, 2} {
		for _, late := range [][]view.NodeID{nil, {2}, {3}, {2, 3}} {
			t.Run(fmt.Sprint(leader, " leads, late ", late), func(t *testing.T) {
				c := startManual(t, leader)
				c.watch(2)
				c.run(3) // n3's halves of these heartbeats never arrive
				c.watch(3)
				from := c.labs[1].Len()
				c.late = late
				c.run(2)
				keys := c.putKeys()
				c.run(15) // longer than a message can be on the wire
				c.late = nil
				c.exchange()
				if early := c.checkMatched(from); (early > 0) != (late != nil) {
					t.Errorf("%d messages were delivered before they were sent", early)
				}
				for _, key := range keys {
					c.checkTraced(key, 1, 2, 3)
				}
			})
		}
	}
}

func TestALostMessageMatchesNoLaterOne(t *testing.T) {
	t.Parallel()
	c := startManual(t, 2)
	c.watch(2)
	c.watch(3)
	c.must(c.labs[3].Offer(3, "lost", "v"))
	c.labs[3].Turn(3)
	c.wire = nil // no process notices this loss
	c.exchange()
	from := c.labs[1].Len()
	c.must(act.Cut(c.labs[2].Sim, view.Link{From: 2, To: 1}))
	c.run(2)
	c.must(act.Heal(c.labs[2].Sim))
	c.run(2)
	c.must(c.labs[3].Offer(3, "next", "v"))
	c.run(1)
	c.checkMatched(from)
}

func TestPutsAreTracedIfTheLeaderIsNotWatched(t *testing.T) {
	t.Parallel()
	c := startManual(t, 2)
	keys := c.putKeys()
	c.run(1)
	for _, key := range keys[:3] {
		c.checkTraced(key, 1)
	}
}
