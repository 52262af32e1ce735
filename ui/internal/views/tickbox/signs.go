package tickbox

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/paint"
)

// The signs of the chart.
var (
	campaigns = paint.In(paint.Candidate, "◆")
	preVotes  = paint.In(paint.Candidate, "◇")
	leads     = paint.In(paint.Leader, "★")
	down      = paint.In(paint.Bad, "✗")
	stalled   = paint.In(paint.Warn, "·")
	inFsync   = paint.In(paint.Warn, "≈")
	unread    = paint.In(paint.Dim, "?")
	// levels has no full block, because that would touch the row above.
	levels = []string{"▁", "▂", "▃", "▄", "▅", "▆", "▇"}
)

// marks has the signs that the legend explains.
var marks = []struct {
	sign  paint.Piece
	means say.Word
}{
	{preVotes, say.Word("pre-vote")}, {campaigns, say.Word("campaigns")}, {leads, say.Word("leads")},
	{down, say.Word("down")}, {stalled, say.Word("stalled")}, {inFsync, say.Word("slow disk")},
	{unread, say.Word("too many steps")},
}

// signOf returns the sign of a node in a column. The height of a timer is electionElapsed, relative to the timeout.
func signOf(column *ticksummary.Column, id view.NodeID) paint.Piece {
	switch n := column.Node(id); {
	case slices.Contains(column.Winners, id) && n != nil && (n.Up || n.Removed): // also if it has stepped down or left, which the next column shows
		return leads
	case n == nil || n.Unobserved() || n.Removed && !n.Up:
		return paint.Plain(" ")
	case !n.Up || slices.Contains(column.WentDown, id):
		return down
	case slices.Contains(column.Stalled, id):
		return stalled
	case slices.Contains(column.InFsync, id) && !slices.Contains(column.Campaigners, id):
		return inFsync
	case n.Role == view.Leader:
		return leads
	case slices.Contains(column.Campaigners, id):
		return campaigns
	case slices.Contains(column.PreVoters, id):
		return preVotes
	case column.IsPartial: // a bar would say that nothing else has happened
		return unread
	default:
		// Only a timer at 0 has the lowest level, so that each reset can be seen.
		top, lastTick := len(levels)-1, max(int(n.ElectionTimeout)-1, 1)
		level := (int(n.ElectionElapsed)*top + lastTick - 1) / lastTick
		return paint.In(paint.Term(n.Term), levels[min(max(level, 0), top)])
	}
}
