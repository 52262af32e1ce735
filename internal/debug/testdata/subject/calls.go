package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/server/v3/etcdserver/api/snap"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// serveCall answers "GET /Node.Propose" with what the program observes of that method.
func serveCall(w http.ResponseWriter, r *http.Request) {
	fmt.Fprint(w, strings.TrimSpace(fmt.Sprintln(calls[r.PathValue("call")]()...)))
}

func all(values ...any) []any { return values }

var (
	background = context.Background()
	startError error
	// learner is a member without a process.
	learner = uint64(9)
)

// calls has what the program does for each row of the test. The rows run in the order of the test, on a cluster of three nodes.
var calls = map[string]func() []any{
	"Node.Status": func() []any {
		hasAdvancedTo(3)
		s := node.Status()
		return all(s.ID, s.RaftState, s.Term, s.Commit, s.Config.Voters)
	},
	"Node.Propose without a leader": func() []any {
		ctx, cancel := context.WithTimeout(background, 200*time.Millisecond)
		defer cancel()
		return all(node.Propose(ctx, nil), node.ProposeConfChange(ctx, raftpb.ConfChange{}))
	},
	"Node.Campaign": func() []any { return all(node.Campaign(background), isLedBy(1), node.Status().Term) },
	"Node.Propose":  func() []any { return all(node.Propose(background, putOf("a")), until(has(&store, "a"))) },
	"Node.Ready":    func() []any { return all(node.Ready() == node.Ready(), until(has(&store, "a"))) },
	"Node.Advance":  func() []any { return all(hasAdvancedTo(5), applied.Load()) },
	"Node.Step": func() []any {
		local := node.Step(background, raftpb.Message{Type: raftpb.MsgHup})
		stranger := node.Step(background, raftpb.Message{Type: raftpb.MsgAppResp, From: 7, Term: 9})
		proposal := node.Step(background, raftpb.Message{Type: raftpb.MsgProp, Entries: []raftpb.Entry{{Data: putOf("b")}}})
		return all(local, stranger, proposal, until(has(&store, "b")), node.Status().Term)
	},
	"Node.ReadIndex": func() []any {
		err := node.ReadIndex(background, []byte("r"))
		until(has(&readIndexes, "r"))
		index, _ := readIndexes.Load("r")
		return all(err, index)
	},
	"Node.TransferLeadership": func() []any {
		node.TransferLeadership(background, 1, 2)
		away := isLedBy(2)
		node.TransferLeadership(background, 2, 1)
		return all(away, isLedBy(1), hasAdvancedTo(8))
	},
	"Node.ProposeConfChange": func() []any {
		err := node.ProposeConfChange(background, raftpb.ConfChange{Type: raftpb.ConfChangeAddLearnerNode, NodeID: learner})
		return all(err, until(func() bool { return node.Status().Progress[learner].IsLearner }))
	},
	"Node.ApplyConfChange": func() []any {
		hasAdvancedTo(9)
		return all(members.Load().Voters, members.Load().Learners)
	},
	"Node.ReportSnapshot": func() []any {
		until(func() bool { p := node.Status().Progress; return min(p[2].Match, p[3].Match) == applied.Load() })
		get(storage.CreateSnapshot(applied.Load(), members.Load(), nil))
		must(storage.Compact(applied.Load()))
		must(node.Step(background, raftpb.Message{Type: raftpb.MsgHeartbeatResp, From: learner, Term: node.Status().Term}))
		before := node.Status().Progress[learner].State
		node.ReportSnapshot(learner, raft.SnapshotFailure)
		return all(before, node.Status().Progress[learner].State)
	},
	"Node.ReportUnreachable": func() []any {
		defer isolate()()
		before := node.Status().Progress[2].State
		node.ReportUnreachable(2)
		return all(before, node.Status().Progress[2].State)
	},
	"Node.ForgetLeader": func() []any {
		defer isolate()()
		return all(node.Status().Lead, node.ForgetLeader(background), node.Status().Lead)
	},
	"Node.Tick": func() []any {
		defer isolate()()
		for range 2 * electionTicks {
			node.Tick()
			node.Status() // raft drops ticks if too many wait
		}
		return all(node.Status().RaftState)
	},
	"Node.Stop": func() []any {
		isolate()
		must(node.ForgetLeader(background))
		waiting := make(chan error)
		go func() { waiting <- node.Propose(background, nil) }()
		time.Sleep(100 * time.Millisecond)
		node.Stop()
		node.Stop()
		node.Tick()
		node.Advance()
		node.ReportUnreachable(2)
		node.ReportSnapshot(2, raft.SnapshotFinish)
		node.TransferLeadership(background, 1, 2)
		stopped := 0
		for _, err := range []error{
			<-waiting, node.Propose(background, nil), node.ProposeConfChange(background, raftpb.ConfChange{}), node.Campaign(background),
			node.ReadIndex(background, nil), node.ForgetLeader(background), node.Step(background, raftpb.Message{Type: raftpb.MsgApp}),
		} {
			if err == raft.ErrStopped {
				stopped++
			}
		}
		local := node.Step(background, raftpb.Message{Type: raftpb.MsgHup})
		return all(stopped, local, node.Status().ID, node.ApplyConfChange(raftpb.ConfChange{NodeID: 4}).Voters)
	},

	"Transport.Start": func() []any { return all(startError, transport.DialRetryFrequency) },
	"Transport.Handler": func() []any {
		response := get(http.Get(urls[*id-1] + "/raft"))
		defer response.Body.Close()
		return all(response.Status)
	},
	"Transport.Get": func() []any { return all(transport.Get(2) != nil, transport.Get(7) != nil) },
	"Transport.Send": func() []any {
		transport.Send([]raftpb.Message{{To: 0}, {To: 7}})
		var sent struct{ SendAppendRequestCnt int }
		must(json.Unmarshal(transport.ServerStats.JSON(), &sent))
		return all(reaches(2), sent.SendAppendRequestCnt > 0)
	},
	"Transport.ActivePeers":               func() []any { return all(hasActivePeers(2)) },
	"Transport.ActivePeers after a crash": func() []any { return all(hasActivePeers(1)) },
	"Transport.ActiveSince": func() []any {
		since := transport.ActiveSince(2)
		time.Sleep(100 * time.Millisecond)
		return all(since.IsZero(), since.Equal(transport.ActiveSince(2)), transport.ActiveSince(3).IsZero(), transport.ActiveSince(7).IsZero())
	},
	"Transport.Pause":    func() []any { transport.Pause(); return all(hearsNothingOf(1), misses(1), misses(3)) },
	"Transport.Resume":   func() []any { transport.Resume(); return all(reaches(1), reaches(3)) },
	"Transport.CutPeer":  func() []any { transport.CutPeer(1); return all(hearsNothingOf(1), misses(1), reaches(3)) },
	"Transport.MendPeer": func() []any { transport.MendPeer(1); return all(reaches(1)) },
	"Transport.UpdatePeer": func() []any {
		transport.UpdatePeer(2, urls[1:2])
		return all(reaches(2), panicOf(func() { transport.UpdatePeer(2, []string{"no URL"}) }))
	},
	"Transport.RemovePeer": func() []any { transport.RemovePeer(2); return all(transport.Get(2), misses(2)) },
	"Transport.AddPeer":    func() []any { addPeers(); return all(reaches(2)) },
	"Transport.RemoveAllPeers": func() []any {
		transport.RemoveAllPeers()
		return all(transport.ActivePeers(), misses(2))
	},
	"Transport.AddRemote": func() []any {
		transport.AddRemote(2, urls[1:2])
		before := reaches(2)
		transport.CutPeer(2)
		whileCut := misses(2)
		transport.MendPeer(2)
		return all(transport.Get(2), before, whileCut, reaches(2))
	},
	"Transport.Stop": func() []any { transport.Stop(); return all(misses(2), panicOf(addPeers)) },
	"Transport.SendSnapshot": func() []any {
		m := snap.NewMessage(raftpb.Message{To: 7}, io.NopCloser(strings.NewReader("")), 0)
		transport.SendSnapshot(*m)
		return all(<-m.CloseNotify())
	},

	"context.WithTimeout": func() []any {
		began := time.Now()
		ctx, cancel := context.WithTimeout(background, 300*time.Millisecond)
		defer cancel()
		derived, stop := context.WithCancel(ctx)
		defer stop()
		longer, end := context.WithTimeout(derived, time.Hour)
		defer end()
		deadline, hasDeadline := ctx.Deadline()
		inherited, _ := longer.Deadline()
		isRight := !deadline.Before(began.Add(300*time.Millisecond)) && time.Until(deadline) <= 300*time.Millisecond && inherited.Equal(deadline)
		<-longer.Done()
		return all(hasDeadline, isRight, ctx.Err(), derived.Err(), context.Cause(longer))
	},
	"context.WithTimeout that ends early": func() []any {
		parent, cancelParent := context.WithCancelCause(background)
		ctx, cancel := context.WithTimeout(parent, time.Hour)
		defer cancel()
		cancelParent(errors.New("gone"))
		over, end := context.WithTimeout(background, 0)
		defer end()
		return all(ctx.Err(), context.Cause(ctx), over.Err())
	},
	"time.After": func() []any {
		late, early := time.After(time.Hour), time.After(200*time.Millisecond)
		select {
		case <-late:
			return all("late")
		case at := <-early:
			return all("early", at.IsZero())
		}
	},
	"time.Sleep": func() []any {
		ctx, cancel := context.WithTimeout(background, time.Hour)
		defer cancel()
		time.Sleep(500 * time.Millisecond)
		deadline, _ := ctx.Deadline()
		return all(time.Until(deadline) <= time.Hour-500*time.Millisecond)
	},
}

func putOf(key string) []byte { return get(json.Marshal(put{newRequestID(), key, "1"})) }

func isLedBy(leader uint64) bool { return until(func() bool { return node.Status().Lead == leader }) }

func hasAdvancedTo(index uint64) bool {
	return until(func() bool { return node.Status().Applied == index })
}

func hasActivePeers(count int) bool {
	return until(func() bool { return transport.ActivePeers() == count })
}

func panicOf(f func()) (value any) {
	defer func() { value = recover() }()
	f()
	return nil
}

// isolate pauses the transport until no message arrives any more. Its result resumes it.
func isolate() (resume func()) {
	transport.Pause()
	for peer := range uint64(len(urls)) {
		hearsNothingOf(peer + 1)
	}
	return transport.Resume
}

// A ping and its pong are messages of a type that the program does not give to raft. Index is their number.
const ping, pong = raftpb.MsgBeat, raftpb.MsgCheckQuorum

var (
	pongs sync.Map
	// heard counts the messages of each node.
	heard [10]atomic.Int64
)

// receivePing reports whether a message is a ping or a pong.
func receivePing(m raftpb.Message) bool {
	heard[m.From].Add(1)
	switch m.Type {
	case ping:
		transport.Send([]raftpb.Message{{Type: pong, From: *id, To: m.From, Index: m.Index}})
	case pong:
		pongs.Store(fmt.Sprint(m.Index), true)
	}
	return m.Type == ping || m.Type == pong
}

// pinger returns a function that sends a ping, and reports whether an earlier one has got its pong.
func pinger(to uint64) func() bool {
	number := requests.Add(1)
	return func() bool {
		transport.Send([]raftpb.Message{{Type: ping, From: *id, To: to, Index: number}})
		return has(&pongs, fmt.Sprint(number))()
	}
}

func reaches(to uint64) bool { return until(pinger(to)) }

// quiet is the time of three heartbeats.
const quiet = 300 * time.Millisecond

func misses(to uint64) bool {
	isAnswered := pinger(to)
	isAnswered()
	time.Sleep(quiet)
	return !isAnswered()
}

func hearsNothingOf(peer uint64) bool {
	for range 20 {
		before := heard[peer].Load()
		if time.Sleep(quiet); heard[peer].Load() == before {
			return true
		}
	}
	return false
}
