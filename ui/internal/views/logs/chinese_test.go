package logs

import (
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/lang"
)

func TestLogsInChinese(t *testing.T) {
	selected := frametest.Of(t, frame.LogsPage, frametest.Divided()...)
	selected.Cursors[frame.LogsPane] = frame.Item{Kind: frame.Entry, Node: 1, Number: 7}
	for name, f := range map[string]*frame.Frame{
		"healthy":  frametest.Of(t, frame.LogsPage, frametest.Replicating()...),
		"divided":  frametest.Of(t, frame.LogsPage, frametest.Divided()...),
		"selected": selected,
		"snapshot": frametest.Of(t, frame.LogsPage, frametest.SendingSnapshot()...),
		"figure8":  frametest.Of(t, frame.LogsPage, frametest.Figure8(t)...),
		"noLeader": frametest.Of(t, frame.LogsPage, "cluster nodes=3 seed=1", "settle"),
		"removed":  frametest.Of(t, frame.LogsPage, downAndRemoved...),
		"nine":     frametest.Of(t, frame.LogsPage, "cluster nodes=9 seed=1", "settle", "campaign 1", "settle", "put x 1", "step 6"),
	} {
		t.Run(name, func(t *testing.T) {
			frametest.ChinesePanes(t, f, panes, "match", "next", "probe", "replicate", "lost", "blue", "red", "learner")
		})
	}
}

// TestPlacesInChinese looks for English words in the names of notable entries.
func TestPlacesInChinese(t *testing.T) {
	frametest.Speak(t, lang.Chinese)
	f := frametest.Of(t, frame.LogsPage, frametest.Divided()...)
	var texts []string
	for place, text := NextPlace(f, -1); place != (frame.Item{}); place, text = NextPlace(f, -1) {
		f.Cursors[frame.LogsPane], texts = place, append(texts, text)
	}
	for _, text := range frametest.Some(t, texts) {
		frametest.OnlyTerms(t, text, "match", "next")
	}
}
