package messages

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws the messages of a whole tick. One row has all messages of a kind that a node sends or gets.

// minWaveGap is the least distance of two lines between which a label fits.
const minWaveGap = len("|HeartbeatResp>")

// showsWaves reports whether the pane has the messages of the tick. Keys and lessons can point only at messages in flight.
func showsWaves(f *frame.Frame) bool {
	return f.Tick != nil && len(f.Tick.Waves) > 0 && f.Focus != frame.MessagesPane && !f.MarksKind(frame.Message)
}

// drawWaves draws the waves as arrows, or lists them if the lines of the nodes are too close.
func drawWaves(f *frame.Frame, c grid.Canvas) {
	posts, hang := postsFor(f, c)
	w, waves := newWires(f, posts), f.Tick.Waves
	hasArrows := hang && len(posts) > 1 && posts[1].x-posts[0].x >= minWaveGap
	if hasArrows {
		w.drawPosts(c, c.H())
	}
	// The answers to heartbeats matter less than a client.
	prefersClient := hasArrows && slices.ContainsFunc(waves, answersHeartbeats) && traffic.ClientAt(f).Request != nil
	top := 0
	if (len(waves) != c.H() || prefersClient) && c.H() > 1 { // the first row has the client, the faults, and what is left out
		top = 1
	}
	waves, hidden := mainWaves(waves, c.H()-top)
	if top > 0 {
		w.drawAboveWaves(c.Row(0), hasArrows, hidden)
	}
	for i, wave := range waves {
		if row := c.Row(top + i); hasArrows && w.hasPosts(wave) {
			w.drawWave(row, wave)
		} else {
			w.listWave(row, wave)
		}
	}
}

func (w wires) drawAboveWaves(c grid.Canvas, hasArrows bool, hidden int) {
	drawn := traffic.Client{}
	if hasArrows {
		drawn = traffic.ClientAt(w.Frame)
		c = c.Sub(w.drawClient(c, drawn))
	}
	if hidden > 0 {
		c.Right(c.W()-1, 0, paint.Dim, grid.Fit(c.W()-1, w.Plural(hidden, " 1 more message", " %d more messages"), fmt.Sprint(" +", hidden)))
	} else {
		w.drawRest(c, drawn, 0, w.View().Links)
	}
}

// mainWaves returns the waves that fit into some rows, and the number of messages in the others. The least important ones
// give way first, and of these the last ones.
func mainWaves(all []ticksummary.Wave, rows int) (shown []ticksummary.Wave, hidden int) {
	rank := func(w ticksummary.Wave) int {
		place, _ := notation.Writer{}.Rank(w.First, w.Fate == ticksummary.Lost, false)
		return place
	}
	shown = slices.Clone(all)
	for len(shown) > max(rows, 0) {
		least := 0
		for i := range shown {
			if rank(shown[i]) >= rank(shown[least]) {
				least = i
			}
		}
		hidden += shown[least].Count
		shown = slices.Delete(shown, least, least+1)
	}
	return shown, hidden
}

func answersHeartbeats(w ticksummary.Wave) bool { return w.First.Type == raftpb.MsgHeartbeatResp }

func (w wires) hasPosts(wave ticksummary.Wave) bool {
	lacksPost := func(peer view.NodeID) bool { return peer == wave.Hub || w.post(peer) < 0 }
	return w.post(wave.Hub) >= 0 && !slices.ContainsFunc(wave.Peers, lacksPost)
}

// drawWave draws an arrow between the hub and each peer. The arrows on one side share their line, and all share a label.
func (w wires) drawWave(c grid.Canvas, wave ticksummary.Wave) {
	hub, style := w.post(wave.Hub), paint.MessageStyle(wave.First)
	between := func(from, to int) track {
		from, to = w.posts[from].x, w.posts[to].x
		return track{c, from, cmp.Compare(to, from), max(to-from, from-to) - 1}
	}
	var tracks []track
	for _, peer := range wave.Peers {
		t := between(hub, w.post(peer))
		if wave.IsAnswer {
			t = between(w.post(peer), hub)
		}
		if tracks = append(tracks, t); wave.Fate == ticksummary.InFlight {
			t.fill(1, t.length, style, '·', '·')
		} else {
			t.fill(1, t.length, style, '─', '─')
		}
	}
	for _, t := range tracks {
		t.fill(0, 0, style, '├', '┤')
		if t.by != tracks[0].by && !wave.IsAnswer {
			t.fill(0, 0, style, '┼', '┼')
		}
		switch wave.Fate {
		case ticksummary.Delivered:
			t.fill(t.length, t.length, style, '▷', '◁')
		case ticksummary.InFlight:
			t.fill(t.length, t.length, style, '▶', '◀')
		case ticksummary.Lost:
			t.fill(t.length, t.length, paint.LossStyle(w.View(), wave.First), '╳', '╳')
		}
	}
	gap := between(hub, hub+cmp.Compare(w.post(wave.Peers[0]), hub))
	label := w.waveLabel(wave, gap.length-2)
	c.Text(gap.left(1, gap.length)+(gap.length-grid.Width(label))/2, 0, style, label)
}

// waveLabel returns the longest label of a wave that fits in width columns. The head of an arrow also shows its fate.
func (w wires) waveLabel(wave ticksummary.Wave, width int) string {
	kind := &view.Message{Type: wave.First.Type, Reject: wave.First.Reject, Partial: true} // the other values can differ
	notation := notate.Of(w.Frame)
	labels := notation.Labels(kind, 1)
	whole := labels[0]
	if wave.Count > len(wave.Peers) {
		whole = notation.Labels(kind, wave.Count)[0]
	}
	switch wave.Fate {
	case ticksummary.Lost:
		whole += " " + w.Say(traffic.Lost.Word())
	case ticksummary.InFlight:
		whole += " " + w.T("in flight")
	}
	forms := []string{" " + whole + " "}
	for _, label := range labels {
		forms = append(forms, " "+label+" ", label)
	}
	return grid.Fit(width, forms...)
}

// listWave writes a wave as "n3 → n1 n2 MsgVote".
func (w wires) listWave(c grid.Canvas, wave ticksummary.Wave) {
	from, to := w.Node(wave.Hub), w.NodeList(wave.Peers, " ")
	if wave.IsAnswer {
		from, to = to, from
	}
	style := paint.MessageStyle(wave.First)
	paint.Write(c, 3, 0, c.W(), paint.In(paint.Strong, from), paint.In(style, " → "), paint.In(paint.Strong, to), paint.In(style, " "+w.waveLabel(wave, c.W())))
}
