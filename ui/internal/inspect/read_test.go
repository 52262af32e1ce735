package inspect

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/record"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/messages"
)

func TestAReadIndexMessageHasAContextAndNoEntry(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster seed=1", "settle", "campaign 1", "settle", "read x via 2", "ready 2")
	m := f.View().Messages[0]
	item := frame.Item{Kind: frame.Message, Number: uint64(m.ID), Step: f.At}
	f.Cursors[frame.MessagesPane] = item
	pane := grid.New(120, 24)
	messages.Draw(f, pane.Canvas())
	for _, text := range []string{pane.Render(grid.Plain()), Describe(f, item).Text(), fmt.Sprint(record.InFlight(m).Entries)} {
		if !strings.Contains(text, `"1"`) || strings.Contains(text, "undecodable") {
			t.Errorf("want the context, and no entry:\n%s", text)
		}
	}
}
