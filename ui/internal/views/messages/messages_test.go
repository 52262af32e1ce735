package messages

import (
	"fmt"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// drawn draws the pane at the size that it has on a screen of w by h.
func drawn(f *frame.Frame, w, h int) *grid.Grid {
	l := frame.Compute(frame.Screen{W: w, H: h, Nodes: len(f.Nodes()), Page: f.Page, Zoom: f.Zoom})
	r := l.Panes[frame.MessagesPane]
	g := grid.New(r.W, r.H)
	f.HitAreas = f.HitAreas[:0]
	Draw(f, g.Canvas())
	return g
}

// check compares the pane, as it is on a screen of w by h, with its golden file.
func check(t *testing.T, f *frame.Frame, w, h int) {
	t.Helper()
	frametest.RequireEqual(t, drawn(f, w, h))
}

// disturbedPuts returns a frame with a delayed link, a cut link and several puts. The first message
// is selected.
func disturbedPuts(t testing.TB) *frame.Frame {
	t.Helper()
	f := frametest.Of(t, frame.ClusterPage, "cluster nodes=5 seed=1", "until leader != 0", "settle",
		"link 5->1 delay=2..5 loss=10%", "cut 2->5", "put x 1", "put y 2", "put name 語言 via 2", "step 12")
	f.Cursors[frame.MessagesPane] = item(f, f.View().Messages[0])
	return f
}

func TestMessages(t *testing.T) {
	f := disturbedPuts(t)
	for _, zoom := range []frame.Pane{frame.NoPane, frame.MessagesPane} {
		f.Zoom = zoom
		for _, size := range frametest.Screens {
			t.Run(strings.TrimSpace(fmt.Sprintf("%dx%d %v", size[0], size[1], zoom)), func(t *testing.T) { check(t, f, size[0], size[1]) })
		}
	}
}

// TestNothingInFlight draws a waiting client and a partition without messages.
func TestNothingInFlight(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster seed=1", "until leader != 0", "settle", "partition 1 | 2,3", "put x 1 via 1", "settle")
	check(t, f, 80, 24)
}

func TestLinksOfNamedMembers(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster seed=1 names=alpha,beta,etcd-2", "cut alpha->beta", "link etcd-2->beta delay=2", "until leader != 0")
	f.Zoom = frame.MessagesPane
	check(t, f, 120, 40)
}

func TestWaitingRequestsAreNamed(t *testing.T) {
	for want, lines := range map[string][]string{
		"put x=1 via n3 waits":                  {"put x 1"},
		"read x via n2 waits":                   {"read x via 2"},
		"put x=1 via n1 and 2 more wait":        {"put x 1 via 1", "put y 2", "read x"},
		"put x=a-value-that-is-much-too-… wait": {"put x a-value-that-is-much-too-long-for-a-title"},
	} {
		f := frametest.Of(t, frame.ClusterPage, append([]string{"cluster seed=1", "until leader != 0", "settle"}, lines...)...)
		if got := drawn(f, 80, 24).Render(grid.Plain()); !strings.Contains(got, want) {
			t.Errorf("after %q the pane does not show %q:\n%s", lines, want, got)
		}
	}
}

func TestAClientWaitsAlthoughItsPutIsOverwritten(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster seed=1", "until leader == 3", "settle", "isolate 3", "put y 2 via 3", "until len(leaders) == 2",
		"put x 1 via 1", "settle", "heal", "run 5")
	if got := drawn(f, 80, 24).Render(grid.Plain()); !strings.Contains(got, "put y=2 via n3 is overwritten; its client waits") {
		t.Errorf("the pane does not say that the put is overwritten:\n%s", got)
	}
}

// TestLinkFaultsAreShown reads the heading, and the cell of the link n1→n2 in the table of links.
func TestLinkFaultsAreShown(t *testing.T) {
	for _, tt := range []struct{ commands, heading, cell string }{
		{"link 1->2 delay=3", "✗ n1→n2 delay 3..3", "≈"},
		{"link 1->2 delay=3, link 1->2", "", "·"},
		{"link all delay=3, link 1->2", "✗ all links delay 3..3, n1→n2 delay 0..0", "·"},
		{"link all delay=3, link 1->2 loss=5%", "✗ all links delay 3..3, n1→n2 delay 3..3 loss 5%", "≈"},
	} {
		f := frametest.Of(t, frame.ClusterPage, strings.Split("cluster seed=1, "+tt.commands, ", ")...)
		if got := textOf(links(f.Language, f.View().Links)); got != tt.heading {
			t.Errorf("%s: the heading is %q, want %q", tt.commands, got, tt.heading)
		}
		if got := strings.Fields(textOf(details{Frame: f}.matrix()[1]))[1]; got != tt.cell {
			t.Errorf("%s: the cell is %q, want %q", tt.commands, got, tt.cell)
		}
	}
}

// textOf returns the pieces as one text, without their styles.
func textOf(ps []paint.Piece) (text string) {
	for _, p := range ps {
		text += p.Text
	}
	return text
}

// TestEveryMessageCanBeReached presses the down key until the last message is selected, in panes of
// many heights.
func TestEveryMessageCanBeReached(t *testing.T) {
	f := disturbedPuts(t)
	for h := 2; h < 30; h++ {
		f.Cursors[frame.MessagesPane] = frame.Item{}
		g := grid.New(80, h)
		for i, m := range frametest.Some(t, f.View().Messages) {
			f.HitAreas = f.HitAreas[:0]
			Draw(f, g.Canvas())
			next := f.Next(frame.MessagesPane, f.Cursors[frame.MessagesPane], 1)
			if next != item(f, m) {
				t.Fatalf("in a pane of %d rows, the down key selects %+v as item %d, want message #%d", h, next, i+1, m.ID)
			}
			f.Cursors[frame.MessagesPane] = next
		}
	}
}

func TestInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	f := disturbedPuts(t)
	for _, f.Zoom = range []frame.Pane{frame.NoPane, frame.MessagesPane} {
		for _, m := range frametest.Some(t, f.View().Messages) {
			f.Cursors[frame.MessagesPane] = item(f, m)
			for _, size := range frametest.Screens {
				frametest.OnlyTerms(t, drawn(f, size[0], size[1]).Render(grid.Plain()), "name")
			}
		}
	}
	for kind := range raftpb.MessageType_name {
		for _, m := range []view.Message{{Index: 3}, {Reject: true}, {Entries: []raftpb.Entry{{Term: 1, Index: 1}}}, {Snapshot: &view.Snapshot{}}} {
			m.Type = raftpb.MessageType(kind)
			frametest.OnlyTerms(t, f.Say(Explain(&m)))
		}
	}
	check(t, f, 120, 40)
}
