package logs

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

// filled makes a cluster in which n3 has only the first of two fills, and a third one is in flight to n2.
var filled = []string{
	"cluster nodes=3 seed=1 snapshot=100000", "settle", "campaign 1", "settle", "put a 1", "fill 10000", "settle",
	"isolate 3", "fill 10", "put b 2", "settle", "fill 500", "ready 1",
}

func TestAFillIsOneRowUpToEachMark(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, filled...)
	f.Cursors[frame.LogsPane] = frame.Item{Kind: frame.Entry, Node: 1, Number: 77}
	check(t, f)
}

func TestACompactedFill(t *testing.T) {
	check(t, frametest.Of(t, frame.LogsPage, "cluster nodes=3 seed=1 snapshot=1000 catchup=100", "settle", "campaign 1", "settle",
		"put a 1", "settle", "crash 3", "fill 10010", "settle", "put b 2", "settle"))
}

func TestAFillInChinese(t *testing.T) {
	frametest.ChinesePanes(t, frametest.Of(t, frame.LogsPage, filled...), panes)
}

func TestTheArrowKeysLeaveAFillFromAnyOfItsEntries(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, filled...)
	inside := frame.Item{Kind: frame.Entry, Node: 1, Number: 77}
	f.Cursors[frame.LogsPane] = inside
	frametest.Panes(f, 120, 36, panes)
	if up, down := f.Next(frame.LogsPane, inside, -1), f.Next(frame.LogsPane, inside, 1); up.Number != 5 || down.Number <= 10005 {
		t.Errorf("the keys go to the indexes %d and %d", up.Number, down.Number)
	}
}
