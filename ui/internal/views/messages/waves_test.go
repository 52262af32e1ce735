package messages

import (
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/ticksummary"
)

func TestWavesWithoutARowAreCounted(t *testing.T) {
	wave := func(kind raftpb.MessageType, fate ticksummary.Fate, count int) ticksummary.Wave {
		return ticksummary.Wave{First: &view.Message{Type: kind}, Fate: fate, Count: count}
	}
	all := []ticksummary.Wave{
		wave(raftpb.MsgHeartbeat, ticksummary.Delivered, 1), wave(raftpb.MsgVote, ticksummary.Lost, 2),
		wave(raftpb.MsgVote, ticksummary.Delivered, 4), wave(raftpb.MsgApp, ticksummary.Delivered, 8),
	}
	for rows, want := range [][]int{{15}, {2, 13}, {2, 4, 9}, {2, 4, 8, 1}, {1, 2, 4, 8, 0}} {
		shown, hidden := mainWaves(all, rows)
		if got := append(say.Each(shown, func(w ticksummary.Wave) int { return w.Count }), hidden); !slices.Equal(got, want) {
			t.Errorf("%d rows: the shown and the hidden counts are %v, want %v", rows, got, want)
		}
	}
}
