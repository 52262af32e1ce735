package traffic

import (
	"fmt"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func ledByN1(t *testing.T, lines ...string) *frame.Frame {
	return frametest.Of(t, frame.ClusterPage, append([]string{"cluster", "settle", "campaign 1", "settle"}, lines...)...)
}

func TestSides(t *testing.T) {
	groups := func(all ...[]view.NodeID) *view.Links { return &view.Links{Groups: all} }
	for _, c := range []struct {
		name    string
		links   *view.Links
		removed view.NodeID
		// want has a | for each split.
		want string
	}{
		{"no fault", nil, 0, "1234"},
		{"the first node", groups([]view.NodeID{1}), 0, "1|234"},
		{"a node in the middle", groups([]view.NodeID{2}), 0, "1234"},
		{"two halves", groups([]view.NodeID{1, 2}), 0, "12|34"},
		{"a removed node does not count", groups([]view.NodeID{1, 2}), 3, "123|4"},
		{"one direction is enough", &view.Links{Cut: []view.Link{{From: 1, To: 2}, {From: 1, To: 3}, {From: 1, To: 4}}}, 0, "1234"},
		{"a third node joins two", &view.Links{Cut: []view.Link{{From: 1, To: 2}, {From: 2, To: 1}}}, 0, "1234"},
	} {
		var nodes []*view.Node
		for id := view.NodeID(1); id <= 4; id++ {
			nodes = append(nodes, &view.Node{ID: id, Up: id != c.removed, Removed: id == c.removed})
		}
		sides, got := SidesOf(c.links, nodes), ""
		for i := range nodes {
			if sides.IsSplitBefore(i) {
				got += "|"
			}
			got += fmt.Sprint(i + 1)
		}
		if got != c.want {
			t.Errorf("%s: the sides are %s, want %s", c.name, got, c.want)
		}
	}
}

func TestProgress(t *testing.T) {
	for _, c := range []struct {
		sent, due       int32
		tick, done, all int
	}{{5, 5, 5, 1, 2}, {5, view.OnWire, 9, 1, 2}, {5, 8, 5, 1, 5}, {5, 8, 7, 3, 5}, {5, 8, 20, 4, 5}} {
		if done, all := Progress(view.InFlight{Sent: c.sent, Due: c.due}, c.tick); done != c.done || all != c.all {
			t.Errorf("%+v: the message has come %d of %d", c, done, all)
		}
	}
}

func TestCause(t *testing.T) {
	for _, c := range []struct {
		lines []string
		node  view.NodeID
		want  string
	}{
		{[]string{"put x 1", "ready 1"}, 1, "none"},
		{[]string{"put x 1", "ready 1", "deliver 1->2"}, 2, "MsgApp from n1"},
		{[]string{"put x 1", "ready 1", "deliver 1->2", "ready 2"}, 2, "MsgApp from n1"},
		{[]string{"put x 1", "ready 1", "deliver 1->2", "ready 2", "cut 1->2"}, 2, "none"},
		{[]string{"put x 1", "ready 1", "deliver 1->2", "ready 2", "crash 2"}, 2, "none"},
	} {
		f, got := ledByN1(t, c.lines...), "none"
		frametest.Select(f, c.node)
		if cause := Cause(f); cause.Exists() {
			got = fmt.Sprint(cause.Type, " from ", cause.From)
		}
		if got != c.want {
			t.Errorf("after %q, the cause is %s, want %s", c.lines, got, c.want)
		}
	}
}

func TestAnAnswerGoesWhenSomethingElseHappens(t *testing.T) {
	if ClientAt(ledByN1(t, "put x 1", "settle")).State != Answered {
		t.Fatal("the client has no answer")
	}
	for _, line := range []string{"snapshot 1", "crash 2", "isolate 3", "add 4", "campaign 2", "run 3"} {
		if c := ClientAt(ledByN1(t, "put x 1", "settle", line)); c.Request != nil {
			t.Errorf("after %q, the picture still has the answer to %s", line, c.Asks())
		}
	}
}
