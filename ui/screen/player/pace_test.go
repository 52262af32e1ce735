package player

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// A passage of any size and mixture ends in time, and one with a few steps is not too short to be seen.
func TestAPassageTakesThreeToEightSeconds(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 1000 {
		var counts [interests]int
		for in := range counts {
			counts[in] = random.IntN(1 << random.IntN(14))
		}
		var total time.Duration
		each := share(counts)
		for in, n := range counts {
			total += each[in] * time.Duration(n)
		}
		long := total > longest
		short := total < shortest-time.Millisecond && counts[event] >= 2
		if long || short {
			t.Fatalf("the steps %v take %v each, and %v together", counts, each, total)
		}
	}
}

func TestAMessageThatTheTextIsAboutPassesSlowly(t *testing.T) {
	messages := []*view.Message{
		1: {Type: raftpb.MsgAppResp},
		2: {Type: raftpb.MsgReadIndex},
		3: {Type: raftpb.MsgApp, Entries: []raftpb.Entry{{Index: 7}}},
		4: {Type: raftpb.MsgApp, Entries: []raftpb.Entry{{Index: 8}}},
	}
	read := func(i int) *view.Step { return &view.Step{Kind: view.KindDeliver, Message: messages[i]} }
	p := NewPace(read, 0, len(messages), Subject{Messages: []string{"MsgReadIndex"}, Entries: []uint64{8}})
	if want := []interest{moving, decisive, moving, decisive}; !slices.Equal(p.steps, want) {
		t.Errorf("the interests are %v, want %v", p.steps, want)
	}
}

func TestIdleTicksAreSkippedButNoEvent(t *testing.T) {
	const crash, last = 500, 1000
	p := NewPace(func(i int) *view.Step {
		if i == crash {
			return &view.Step{Kind: view.KindControl}
		}
		return &view.Step{Kind: view.KindTick}
	}, 0, last, Subject{})
	stays := map[int]time.Duration{}
	for at := 0; at != last; at = p.Next(at, Normal, Frame) {
		stays[at] = p.Stay(at, Normal, Frame)
	}
	if len(stays) > last/5 || stays[crash] < allowances[event].usual {
		t.Errorf("%d of %d steps are shown, and the crash for %v", len(stays), last, stays[crash])
	}
	if fast := p.Stay(crash, 2*Normal, Frame); fast != stays[crash]/2 {
		t.Errorf("at 2×, the crash is shown for %v, want half of %v", fast, stays[crash])
	}
}
