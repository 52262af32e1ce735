package api

import (
	"context"

	"raftviz/cluster"
	"raftviz/cluster/view"
)

// Member is a node as its clients use it. It is safe for concurrent use.
//
// Errors are one line of text. An *Invalid means that the request can never succeed.
// cluster.ErrPending means that another configuration change must end first. After any other error
// the client can try again. Methods that wait return an error when ctx ends.
//
// If a Member also has the method Advise(ctx, method string, refusal error) string, the answer to a request that can
// succeed later ends with its result.
type Member interface {
	// ID returns the node's number.
	ID() view.NodeID
	// Put proposes to set a key. It returns when raft has the proposal or, if
	// commit is set, when the node has applied it.
	Put(ctx context.Context, key, value string, commit bool) error
	// Get reads a key from the node's store. If linearizable is set, the result includes all writes
	// that ended before the request. found reports whether the key exists.
	Get(ctx context.Context, key string, linearizable bool) (value string, found bool, err error)
	// Add proposes to add a voter, and returns when the leader has the change in its log. url is the
	// URL of the voter's peer port.
	Add(ctx context.Context, id view.NodeID, url string) error
	// Remove proposes to remove a member, and returns when the leader has the change in its log.
	Remove(ctx context.Context, id view.NodeID) error
	// Record returns the steps that clients can see now.
	Record() Record
}

// adviser is a Member that can say what lets a refused request succeed.
type adviser interface {
	// Advise returns a sentence about a request with an HTTP method, "" for none.
	Advise(ctx context.Context, method string, refusal error) string
}

// Invalid is the error of a request that can never succeed.
type Invalid struct{ Reason string }

func (e *Invalid) Error() string { return e.Reason }

// Record has the steps that clients can see.
type Record struct {
	// Lab has the steps. The handlers read them while the cluster runs.
	Lab *cluster.Lab
	// Len is the number of steps that clients can see, including those that were removed from
	// memory.
	Len int
	// Command returns the text of command number i, from 1. It returns "" if there is none.
	Command func(i int) string
}

// view returns the cluster after the last step.
func (r Record) view() *view.View { return &r.Lab.Step(r.Len - 1).View }
