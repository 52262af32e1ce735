package api

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/endpoint"
	"raftviz/cluster/realtime"
	"raftviz/cluster/view"
	"raftviz/internal/live"
)

const (
	// leaderTime is the maximum time that a request waits for a leader. In raftexample it waits
	// forever.
	leaderTime = 5 * time.Second
	// leaderPoll is the time between two attempts.
	leaderPoll = 20 * time.Millisecond
	// answerTime is the maximum time that a request waits for its answer.
	answerTime = time.Minute
)

// Live returns a function that returns the members of this process, for Ports.Serve. It leaves out those whose
// HTTP server has not started: see view.Node.WaitsForNil.
func Live(c *live.Cluster) func() []endpoint.Member {
	return func() []endpoint.Member {
		var members []endpoint.Member
		for _, id := range c.Local() {
			if !c.Lab().Serves(id) {
				continue
			}
			members = append(members, &liveMember{c, id})
		}
		return members
	}
}

// liveMember is a node of a live cluster.
type liveMember struct {
	cluster *live.Cluster
	id      view.NodeID
}

func (m *liveMember) ID() view.NodeID { return m.id }

func (m *liveMember) Record() endpoint.Record {
	lab := m.cluster.Lab()
	return endpoint.Record{Lab: lab.Lab, Len: lab.Len(), Command: lab.CommandText}
}

func (m *liveMember) Put(ctx context.Context, key, value string, commit bool) error {
	if !commit {
		return m.withLeader(ctx, func() error { return m.cluster.Lab().Offer(m.id, key, value) })
	}
	_, err := m.request(ctx, view.PutRequest, key, value)
	return err
}

func (m *liveMember) Get(ctx context.Context, key string, linearizable bool) (value string, found bool, err error) {
	if !linearizable {
		return m.cluster.Lab().Lookup(m.id, key)
	}
	answer, err := m.request(ctx, view.ReadRequest, key, "")
	if err != nil {
		return "", false, err
	}
	return answer.Request.Value, answer.Request.Found, nil
}

func (m *liveMember) Advise(_ context.Context, _ string, refusal error) string {
	paused, _ := m.cluster.Lab().Paused()
	switch n := m.Record().View().Node(m.id); {
	case n == nil || n.Removed:
		return "Ask another member."
	case n.Down():
		return "Restart it, or ask another member."
	case paused:
		return "Resume the paused cluster."
	case errors.Is(refusal, realtime.ErrPending): // its text says it
		return ""
	}
	return "Try again when a majority of the members is up and connected."
}

// request sends a request to the node, and waits for the answer.
func (m *liveMember) request(ctx context.Context, kind view.RequestKind, key, value string) (answer realtime.Answer, err error) {
	err = m.withLeader(ctx, func() error {
		answers := make(chan realtime.Answer, 1)
		err := m.cluster.Lab().Ask(kind, m.id, key, value, func(a realtime.Answer) { answers <- a })
		if err != nil {
			return err
		}
		answer, err = await(ctx, m, answers)
		return cmp.Or(err, answer.Err)
	})
	return answer, err
}

func (m *liveMember) Add(ctx context.Context, id view.NodeID, url string) error {
	if err := live.CheckURL(url); err != nil {
		return &endpoint.Invalid{Reason: err.Error()}
	}
	return m.reconfigure(ctx, raftpb.ConfChange{Type: raftpb.ConfChangeAddNode, NodeID: uint64(id), Context: []byte(url)})
}

func (m *liveMember) Remove(ctx context.Context, id view.NodeID) error {
	return m.reconfigure(ctx, raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: uint64(id)})
}

// reconfigure proposes a change, and returns when the leader has it in its log.
func (m *liveMember) reconfigure(ctx context.Context, cc raftpb.ConfChange) error {
	return m.withLeader(ctx, func() error {
		results := make(chan error, 1)
		err := m.cluster.Lab().Reconfigure(m.id, cc, func(err error) { results <- err })
		if errors.As(err, new(*realtime.Spent)) {
			return &endpoint.Invalid{Reason: err.Error()}
		}
		if err != nil {
			return err
		}
		result, err := await(ctx, m, results)
		return cmp.Or(err, result)
	})
}

// withLeader calls request. It repeats this while the error is realtime.ErrNoLeader, for at most
// leaderTime.
func (m *liveMember) withLeader(ctx context.Context, request func() error) error {
	if err := request(); !errors.Is(err, realtime.ErrNoLeader) {
		return err // the usual case, which needs no ticker
	}
	end := time.Now().Add(leaderTime)
	for range endpoint.Every(ctx, leaderPoll) {
		err := request()
		if !errors.Is(err, realtime.ErrNoLeader) {
			return err
		}
		if time.Now().After(end) {
			return fmt.Errorf("%v: %w; the request was repeated for %v", m.id, err, leaderTime)
		}
	}
	return ctx.Err()
}

// await waits for the cluster's answer, but not longer than answerTime, because a paused cluster does
// not answer.
func await[T any](ctx context.Context, m *liveMember, answers <-chan T) (answer T, err error) {
	timer := time.NewTimer(answerTime)
	defer timer.Stop()
	select {
	case answer = <-answers:
		return answer, nil
	case <-ctx.Done():
		return answer, ctx.Err()
	case <-timer.C:
	}
	why := "the cluster is slow"
	if paused, _ := m.cluster.Lab().Paused(); paused {
		why = "the cluster is paused"
	}
	return answer, fmt.Errorf("there is no answer after %v: %s; the request may still take effect", answerTime, why)
}
