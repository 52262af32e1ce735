package events

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

func TestEventsHaveTheColoursOfTheOtherViews(t *testing.T) {
	f := frametest.Of(t, frame.EventsPage, "cluster nodes=3", "settle", "campaign 1", "settle")
	c := grid.New(120, 200).Canvas()
	Draw(f, c)
	used := map[grid.Style]bool{}
	for _, style := range c.Cells {
		used[style] = true
	}
	for name, style := range map[string]grid.Style{
		"the leader": paint.Leader, "a follower": paint.Term(2), "a vote": paint.Vote, "a MsgApp": paint.Append,
	} {
		if !used[style] {
			t.Errorf("no event has the colour of %s", name)
		}
	}
}
