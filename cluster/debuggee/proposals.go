package debuggee

import (
	"crypto/sha256"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// A program can propose a request again, or propose by itself. The labels do not show what such an entry does. This file follows
// each proposal to its commit, by its real data.

// proposals has the origins of a cluster's entries.
type proposals struct {
	origins map[[sha256.Size]byte]*origin
	// committed is the highest index that a Ready has had as committed, and step is the number of the step that runs.
	committed uint64
	step      int
	// further has the steps that have committed a request's second or later entry, and unasked those with an entry of no request.
	further, unasked []int
	repeats          []Repeat
}

func newProposals() proposals { return proposals{origins: map[[sha256.Size]byte]*origin{}} }

// origin says why some data was proposed.
type origin struct {
	node view.NodeID
	// call is nil if no request is known. isShared is set if several requests have proposed this data.
	call     *Call
	isShared bool
	// isPut is set if the entry has the label of a put.
	isPut bool
	// isFurther is set if the request has proposed before. isOtherPart is set if this is no retry of that.
	isFurther, isOtherPart bool
}

// entriesOfCall says what has become of the proposals of a request.
type entriesOfCall struct {
	// isReturned is set once its own node has got one as committed.
	isProposed, isReturned bool
	// commits counts the committed copies of its first proposal.
	commits int
}

func (e entriesOfCall) isPending() bool { return e.isProposed && !e.isReturned }

// Repeat is a request whose entry was committed twice.
type Repeat struct {
	Call *Call
	Node view.NodeID
	Step int
}

// Say returns the warning.
func (r Repeat) Say() *say.Text {
	return say.New("one request %s to %v has committed its entry twice; it takes effect twice, unless the store ignores the repeat", say.OneLine(r.Call.http.String()), r.Node)
}

// noteProposal notes the origin of a proposal. isAtArrival is set in the command that sends a request.
func (p *Process) noteProposal(n *wire.Note, isAtArrival bool) {
	if raftpb.EntryType(n.Type) != raftpb.EntryNormal || len(n.Data) == 0 {
		return
	}
	o, sum := &origin{node: p.id, call: p.proposer(n.Request, isAtArrival)}, sha256.Sum256(n.Data)
	if known := p.origins[sum]; known != nil {
		isRetry := !isAtArrival && known.node == p.id && (o.call == nil || o.call == known.call)
		known.isFurther, known.isShared = known.isFurther || isRetry, known.isShared || !isRetry
		return
	}
	if c := o.call; c != nil {
		o.isFurther = c.entries.isProposed
		o.isOtherPart = o.isFurther && (isAtArrival || c.entries.isReturned)
		c.entries.isProposed = true
	}
	p.origins[sum] = o
}

// proposer returns the request with a number, nil for none. At its arrival, it can be answered before it proposes.
func (cs *clients) proposer(number int, isAtArrival bool) *Call {
	calls := cs.open
	if isAtArrival {
		calls = slices.Concat(calls, cs.settled)
	}
	if i := slices.IndexFunc(calls, func(c *Call) bool { return c.http.Number == number }); i >= 0 {
		return calls[i]
	}
	return nil
}

// noteCommits reads a Ready that has no labels yet. It is nil if raft has panicked.
func (p *Process) noteCommits(rd *wire.Ready) {
	if rd == nil {
		return
	}
	for _, e := range rd.CommittedEntries {
		o := p.origins[sha256.Sum256(e.Data)]
		if o == nil {
			continue
		}
		if o.call != nil && o.node == p.id {
			o.call.entries.isReturned = true
		}
		if e.Index > p.committed {
			p.committed = e.Index
			p.noteCommit(o)
		}
	}
}

func (ps *proposals) noteCommit(o *origin) {
	if o.isFurther {
		ps.further = append(ps.further, ps.step)
	}
	if o.call == nil && !o.isPut {
		ps.unasked = append(ps.unasked, ps.step)
	}
	if o.call == nil || o.isShared || o.isOtherPart || !o.call.http.MayWrite() {
		return
	}
	if o.call.entries.commits++; o.call.entries.commits == 2 {
		ps.repeats = append(ps.repeats, Repeat{o.call, o.node, ps.step})
	}
}

// Repeats returns the requests that have committed their entry twice up to a step.
func (ps *proposals) Repeats(at int) []Repeat {
	return slices.DeleteFunc(slices.Clone(ps.repeats), func(r Repeat) bool { return r.Step > at })
}

// HasFurtherEntry reports whether a second or later proposal of a request was committed between two steps.
func (ps *proposals) HasFurtherEntry(from, to int) bool { return anyBetween(ps.further, from, to) }

// HasUnaskedEntry reports whether an entry that belongs to no known request was committed between two steps.
func (ps *proposals) HasUnaskedEntry(from, to int) bool { return anyBetween(ps.unasked, from, to) }

func anyBetween(steps []int, from, to int) bool {
	return slices.ContainsFunc(steps, func(step int) bool { return from <= step && step <= to })
}
