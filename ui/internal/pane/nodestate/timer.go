package nodestate

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/paint"
)

// Timer is a running timer of a node.
type Timer struct {
	// A narrow box has the Short label.
	Label, Short say.Word
	// Now of Limit ticks have passed. Left is the number of ticks until the timer runs out.
	Now, Limit, Left int
	// Style is that of the bar.
	Style grid.Style
}

// soon is the number of ticks before an election from which the bar of its timer warns.
const soon = 2

// TimerOf returns the timer of a node that matters most. A leader's electionElapsed ends a transfer, and starts the check of
// CheckQuorum.
func TimerOf(f *frame.Frame, n *view.Node) Timer {
	t := Timer{Short: "timer", Now: int(n.ElectionElapsed), Style: paint.Accent}
	switch timing := f.View().Timing; {
	case n.Role != view.Leader:
		t.Label, t.Limit = say.Word("election"), int(n.ElectionTimeout)
	case timing != nil && n.Transferee != 0:
		t.Label, t.Limit = say.Word("transfer"), timing.Election
	case timing != nil && timing.CheckQuorum:
		t.Label, t.Short, t.Limit = say.Word("quorum check"), say.Word("check"), timing.Election
	default:
		t.Label, t.Now, t.Limit = say.Word("heartbeat"), int(n.HeartbeatElapsed), f.Settings.Heartbeat
	}
	t.Left = max(t.Limit-t.Now, 1) // a voter that is beyond its timeout campaigns in its next tick
	if n.Role != view.Leader && t.Left <= soon {
		t.Style = paint.Warn
	}
	return t
}

// Count returns how far the timer is. It counts upwards, as raft does: "3 of 17".
func (t Timer) Count(f *frame.Frame) string { return f.F("%v of %d", t.Now, t.Limit) }

// NoCampaign returns the texts for a node whose election timer raft ignores, the longest first. It returns nil for any other node.
func (n Node) NoCampaign() []string {
	why := ticksummary.WhyNoCampaign(n.Node)
	if why == nil {
		return nil
	}
	return []string{n.f.Say(why), n.f.T("no campaign")}
}

// Stall returns the texts for a node that is stalled or waits for its disk, the longest first. It
// returns nil for any other node.
func (n Node) Stall() []string {
	if left := int(n.FsyncLeft); left > int(n.StalledTicks) {
		return []string{n.f.F("fsync: %d left", left), n.f.F("fsync: %d", left)}
	}
	if n.StalledTicks == 0 {
		return nil
	}
	return []string{n.f.F("stalled for %d more ticks", n.StalledTicks), n.f.F("stalled: %d", n.StalledTicks)}
}
