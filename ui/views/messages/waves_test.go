package messages

import (
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/ticks"
)

func TestWavesWithoutARowAreCounted(t *testing.T) {
	wave := func(kind raftpb.MessageType, fate ticks.Fate, count int) ticks.Wave {
		return ticks.Wave{First: &view.Message{Type: kind}, Fate: fate, Count: count}
	}
	all := []ticks.Wave{
		wave(raftpb.MsgHeartbeat, ticks.Delivered, 1), wave(raftpb.MsgVote, ticks.Lost, 2),
		wave(raftpb.MsgVote, ticks.Delivered, 4), wave(raftpb.MsgApp, ticks.Delivered, 8),
	}
	for rows, want := range [][]int{{15}, {4, 11}, {4, 8, 3}, {2, 4, 8, 1}, {1, 2, 4, 8, 0}} {
		shown, hidden := mainWaves(all, rows)
		if got := append(say.Each(shown, func(w ticks.Wave) int { return w.Count }), hidden); !slices.Equal(got, want) {
			t.Errorf("%d rows: the shown and the hidden counts are %v, want %v", rows, got, want)
		}
	}
}
