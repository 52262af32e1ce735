//go:build linux

package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"raftviz/internal/open/tools/accuracy"
)

// watch writes down the status of a member. So the truth has each leader, whether its election was planned or not.
func (r *recording) watch(m *member) {
	for range time.Tick(200 * time.Millisecond) {
		s, err := m.Status()
		now, alarms := time.Now(), strings.Join(s.Errors, " ")
		status := accuracy.Status{
			Cluster: hex(s.Header.Cluster), ID: hex(s.Header.Member), Leader: hex(s.Leader), Term: s.RaftTerm, Learner: s.IsLearner,
			NoSpace: strings.Contains(alarms, "NOSPACE"), Corrupt: strings.Contains(alarms, "CORRUPT"),
		}
		r.mu.Lock()
		switch i, answered := r.current[m]; {
		case err != nil:
			delete(r.current, m)
		case answered && r.truth.States[i].Status == status:
			r.truth.States[i].End = now
		default:
			r.current[m], r.truth.Names[status.ID] = len(r.truth.States), m.Name
			r.truth.States = append(r.truth.States, accuracy.State{Member: m.Name, Status: status, Span: accuracy.Span{Begin: now, End: now}})
		}
		r.mu.Unlock()
	}
}

// watchMachine writes down when this program got no processor time, or waited for the disk. The members may then have
// stood still too.
func (r *recording) watchMachine() {
	go r.watchDelays(150*time.Millisecond, func() { time.Sleep(50 * time.Millisecond) })
	probe := must(os.Create(filepath.Join(r.Dir, "disk-probe")))
	r.watchDelays(700*time.Millisecond, func() {
		time.Sleep(200 * time.Millisecond)
		must(probe.WriteString("x"))
		check(probe.Sync())
	})
}

// watchDelays repeats some work, and notes a busy machine whenever it takes longer than a limit.
func (r *recording) watchDelays(limit time.Duration, work func()) {
	for {
		before := time.Now()
		if work(); time.Since(before) > limit {
			r.mu.Lock()
			r.truth.Actions = append(r.truth.Actions, accuracy.Action{Kind: "busy-machine", Members: names(r.Members()), Span: accuracy.Span{Begin: before, End: time.Now()}})
			r.mu.Unlock()
		}
	}
}

// lastLeader returns the member that says that it leads, at the highest term. It returns nil if there is none.
func (r *recording) lastLeader() (leader *member) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var term uint64
	for m, i := range r.current {
		if s := r.truth.States[i]; s.Leader == s.ID && s.Term > term {
			leader, term = m, s.Term
		}
	}
	return leader
}

// leader waits for a leader.
func (r *recording) leader() (leader *member) {
	retry(func() error {
		if leader = r.lastLeader(); leader == nil {
			return errors.New("there is no leader")
		}
		return nil
	})
	return leader
}

// await waits until the members serve clients and know a leader. It returns the ID of the last one.
func (r *recording) await(members ...*member) (id uint64) {
	for _, m := range members {
		retry(func() error {
			s, err := m.Status()
			if id = s.Header.Member; err == nil && s.Leader == 0 {
				return errors.New(m.Name + " knows no leader")
			}
			return err
		})
	}
	return id
}

// write sends puts, transactions, leases and compactions to the leader.
func (r *recording) write() {
	for n := 1; ; n++ {
		time.Sleep(250 * time.Millisecond)
		if m := r.lastLeader(); m != nil && writeOnce(m, n) == nil {
			r.mu.Lock()
			r.truth.Writes = append(r.truth.Writes, time.Now().Truncate(time.Millisecond))
			r.mu.Unlock()
		}
	}
}

func writeOnce(m *member, n int) error {
	key := fmt.Append(nil, "key-", n%20)
	put := object{"key": key, "value": fmt.Append(nil, "value-", n)}
	switch {
	case n%50 == 0:
		return compact(m)
	case n%7 == 0:
		if err := m.Call("lease/grant", object{"ID": n, "TTL": 3}, nil); err != nil {
			return err
		}
		put["lease"] = n
	case n%3 == 0:
		return m.Call("kv/txn", object{
			"compare": []object{{"key": key, "target": "VERSION", "version": 0}},
			"success": []object{{"request_put": put}}, "failure": []object{{"request_delete_range": object{"key": key}}},
		}, nil)
	}
	return m.Call("kv/put", put, nil)
}

func compact(m *member) error {
	var now struct{ Header struct{ Revision string } }
	if err := m.Call("kv/range", object{"key": []byte("key-0")}, &now); err != nil {
		return err
	}
	return m.Call("kv/compaction", object{"revision": now.Header.Revision, "physical": true}, nil)
}

// read sends linearizable reads to all voters in turn, so that the logs have the timeouts of clients.
func (r *recording) read() {
	for n := 0; ; n++ {
		time.Sleep(700 * time.Millisecond)
		_ = r.voters[n%len(r.voters)].Call("kv/range", object{"key": []byte("key-1")}, nil)
	}
}

func hex(id uint64) string { return fmt.Sprintf("%x", id) }
