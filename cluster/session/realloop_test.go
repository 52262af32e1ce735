package session

import (
	"context"
	"fmt"
	"io"
	"log"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/view"
)

// This file compares a slow disk with the loop of the small node: raft.Node, a time.Ticker, and a Save that sleeps.

// instant passes only when all other goroutines wait, because the time is that of package synctest.
const realTick, instant = time.Second, time.Microsecond

// sleepingLoop is one such loop. calls has "tick: call" for each of its calls.
type sleepingLoop struct {
	node       raft.Node
	storage    *raft.MemoryStorage
	fsyncTicks int
	calls      []string
}

func startSleepingLoop(id uint64, fsyncTicks int) *sleepingLoop {
	storage := raft.NewMemoryStorage()
	config := &raft.Config{
		ID: id, Storage: storage, ElectionTick: 100, HeartbeatTick: 50, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	}
	return &sleepingLoop{node: raft.StartNode(config, []raft.Peer{{ID: 1}, {ID: 2}}), storage: storage, fsyncTicks: fsyncTicks}
}

func (l *sleepingLoop) run(ctx context.Context, peer raft.Node) {
	began, ticker := time.Now(), time.NewTicker(realTick)
	note := func(call any) { l.calls = append(l.calls, fmt.Sprintf("%d: %v", time.Since(began)/realTick, call)) }
	for {
		time.Sleep(instant)
		select {
		case <-ticker.C: // the lab makes this choice if a tick and a Ready wait
			note("Tick")
			l.node.Tick()
			continue
		default:
		}
		select {
		case <-ctx.Done():
			l.node.Stop()
			return
		case <-ticker.C:
			note("Tick")
			l.node.Tick()
		case rd := <-l.node.Ready():
			l.handle(ctx, rd, peer, note)
		}
	}
}

func (l *sleepingLoop) handle(ctx context.Context, rd raft.Ready, peer raft.Node, note func(any)) {
	if rd.MustSync {
		time.Sleep(time.Duration(l.fsyncTicks) * realTick)
		note("fsync")
	}
	_ = l.storage.Append(rd.Entries)
	for _, m := range rd.Messages {
		note(m.Type)
		time.Sleep(10 * instant) // the lab delivers when the nodes have finished their work
		_ = peer.Step(ctx, m)
	}
	for _, e := range rd.CommittedEntries {
		var cc raftpb.ConfChange
		if e.Type == raftpb.EntryConfChange && cc.Unmarshal(e.Data) == nil {
			l.node.ApplyConfChange(cc)
		}
	}
	l.node.Advance()
}

// listCalls returns the same list as sleepingLoop.calls for a node of a lab.
func listCalls(lab *cluster.Lab, id view.NodeID) (calls []string) {
	for i := range lab.Len() {
		note := func(call any) { calls = append(calls, fmt.Sprintf("%d: %v", lab.Step(i).Tick, call)) }
		for _, e := range lab.Step(i).Events {
			switch {
			case e.Node != id:
			case e.Kind == view.Ticked:
				note("Tick")
			case e.Kind == view.SavedWAL && e.Synced:
				note("fsync")
			case e.Kind == view.Sent:
				for _, m := range e.SentMessages() {
					note(m.Type)
				}
			}
		}
	}
	return calls
}

func TestASlowDiskHasTheCallsOfALoopThatSleeps(t *testing.T) {
	s := scripted(t, "cluster nodes=2 election=100 heartbeat=50; slow-disk 1 3; slow-disk 2 5; run 4 settled; campaign 1; run 20 settled")
	mustDo(t, s, "expect leader == 1 && node(2).applied == 3")
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 24*realTick+realTick/2)
		defer cancel()
		loops := []*sleepingLoop{startSleepingLoop(1, 3), startSleepingLoop(2, 5)}
		var running sync.WaitGroup
		for i, l := range loops {
			running.Go(func() { l.run(ctx, loops[1-i].node) })
		}
		time.Sleep(4*realTick + realTick/10)
		_ = loops[0].node.Campaign(ctx)
		running.Wait()
		for i, l := range loops {
			if got := listCalls(s.Lab(), view.NodeID(i+1)); !slices.Equal(got, l.calls) {
				t.Errorf("n%d has the calls\n%q, and the real loop\n%q", i+1, got, l.calls)
			}
		}
	})
}
