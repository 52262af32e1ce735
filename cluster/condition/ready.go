package condition

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// ready is the value of ready(N).
type ready struct {
	Number           int                `expr:"number" doc:"its number, as in node(N).ready"`
	SoftState        *softState         `expr:"softState" doc:"its SoftState, or nil"`
	HardState        *hardState         `expr:"hardState" doc:"its HardState, or nil"`
	Entries          list[record.Entry] `expr:"entries" doc:"the entries to save"`
	CommittedEntries list[record.Entry] `expr:"committedEntries" doc:"the entries to apply"`
	Messages         list[message]      `expr:"messages" doc:"the messages to other nodes; with async, also those that wait for the save"`
	Snapshot         *snapshot          `expr:"snapshot" doc:"its Snapshot, or nil"`
	ReadStates       list[readState]    `expr:"readStates" doc:"the reads that raft has confirmed"`
	MustSync         bool               `expr:"mustSync" doc:"whether its HardState and its entries need an fsync"`
}

// String returns "Ready #8".
func (rd ready) String() string { return fmt.Sprintf("Ready #%d", rd.Number) }

type softState struct {
	Lead int    `expr:"lead" doc:"the leader that it follows, or 0"`
	Role string `expr:"role" doc:"follower, pre-candidate, candidate or leader"`
}

type hardState struct {
	Term   uint64 `expr:"term" doc:"its term"`
	Vote   int    `expr:"vote" doc:"the node for which it voted in this term, or 0"`
	Commit uint64 `expr:"commit" doc:"its commit index"`
}

type snapshot struct {
	Term  uint64 `expr:"term" doc:"its term"`
	Index uint64 `expr:"index" doc:"its index"`
}

type readState struct {
	Index   uint64 `expr:"index" doc:"the index that the node must apply before it answers"`
	Context string `expr:"context" doc:"the RequestCtx that identifies the read"`
}

// list is a list that equals [] if it is empty. expr itself does that only for lists of numbers and texts.
type list[T any] []T

func (l list[T]) isEmpty() bool { return len(l) == 0 }

// asOperand prepares a value for == and !=: see list.
func asOperand(args ...any) (any, error) {
	if l, ok := args[0].(interface{ isEmpty() bool }); ok && l.isEmpty() {
		return []any{}, nil
	}
	return args[0], nil
}

// orEmpty replaces a missing Ready, or a missing part of one, with an empty one. Most steps have none, and a breakpoint
// that reads a field must not fail there.
func orEmpty(value any) any {
	switch value {
	case (*ready)(nil):
		return &ready{}
	case (*softState)(nil):
		return &softState{}
	case (*hardState)(nil):
		return &hardState{}
	case (*snapshot)(nil):
		return &snapshot{}
	}
	return value
}

// readyFunc is the function ready(N).
func (r *reader) readyFunc(args ...any) (any, error) {
	n, err := r.nodeWithReadies(args[0])
	if n != nil && !slices.Contains(r.readyArguments, n.ID) {
		r.readyArguments = append(r.readyArguments, n.ID)
	}
	if n == nil || r.current(n) == nil {
		return (*ready)(nil), err
	}
	all := r.readiesOf(n)
	return all[len(all)-1], nil
}

// readiesFunc is the function readies(N).
func (r *reader) readiesFunc(args ...any) (any, error) {
	n, err := r.nodeWithReadies(args[0])
	if n == nil {
		return list[*ready]{}, err
	}
	return r.readiesOf(n), nil
}

// nodeWithReadies returns the node that an argument means, nil if it was never started or is starting.
func (r *reader) nodeWithReadies(arg any) (*view.Node, error) {
	id, err := r.idOf(arg)
	switch n := r.view.Node(id); {
	case n == nil || n.Starting():
		return nil, err
	case !record.Knows(n, "ready"):
		return nil, unknownOf(n, "ready")
	default:
		return n, nil
	}
}

// readiesOf converts the unfinished Readies of a node once for each evaluation.
func (r *reader) readiesOf(n *view.Node) list[*ready] {
	if r.readies[n.ID] == nil {
		r.readies[n.ID] = say.Each(r.unfinished(n), r.ready)
	}
	return r.readies[n.ID]
}

// current returns the Ready that a node processes in this step, nil for none.
func (r *reader) current(n *view.Node) *view.Ready {
	if t := r.view.Timing; t != nil && t.Stageless != nil && t.Stageless.Node == n.ID {
		return t.Stageless.Ready
	}
	return n.Ready
}

// unfinished returns the Readies in all lanes of a node, oldest first. So the current one is the last.
func (r *reader) unfinished(n *view.Node) (all []*view.Ready) {
	if t := n.Threads; t != nil {
		all = slices.Concat(t.Append.Queue, t.Apply.Queue)
		for _, responses := range t.Responses {
			all = append(all, responses.Ready)
		}
	}
	if rd := r.current(n); rd != nil {
		all = append(all, rd)
	}
	slices.SortFunc(all, func(a, b *view.Ready) int { return cmp.Compare(a.Number, b.Number) })
	return slices.CompactFunc(all, func(a, b *view.Ready) bool { return a.Number == b.Number })
}

// ready converts a Ready. It decodes the entries only if the condition can use them.
func (r *reader) ready(rd *view.Ready) *ready {
	out := &ready{
		Number: rd.Number, MustSync: rd.MustSync,
		ReadStates: say.Each(rd.ReadStates, func(s raft.ReadState) readState { return readState{s.Index, string(s.RequestCtx)} }),
		Messages:   say.Each(slices.Concat(rd.Messages, rd.PeerResponses()), r.unsent),
	}
	if s := rd.Soft; s != nil {
		out.SoftState = &softState{r.view.Number(view.NodeID(s.Lead)), view.Role(s.RaftState).String()}
	}
	if h := rd.Hard; !raft.IsEmptyHardState(h) {
		out.HardState = &hardState{h.Term, r.view.Number(view.NodeID(h.Vote)), h.Commit}
	}
	if s := rd.Snapshot; s != nil {
		out.Snapshot = &snapshot{s.Term, s.Index}
	}
	if r.used["entries"] || r.used["committedEntries"] || r.computesField {
		out.Entries, out.CommittedEntries = r.entries.list(rd.Entries), r.entries.list(rd.CommittedEntries)
	}
	return out
}

// unsent converts a message of a Ready, which has no ticks.
func (r *reader) unsent(m *view.Message) message {
	out := r.message(view.InFlight{Message: m})
	out.Sent, out.Due = nil, nil
	return out
}
