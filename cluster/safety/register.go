package safety

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"github.com/anishathalye/porcupine"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// register has the operations on one key.
type register struct {
	key string
	// begins is the answer of a read before all operations.
	begins kv.Answer
	// calls are in the order of the requests.
	calls []call
}

// call is a put or a read, with the steps of its request and its answer.
type call struct {
	// operation and request are nil for a put of an earlier run, and for one that was forgotten.
	operation *operation
	request   *view.Request
	read      bool
	// answer is the answer of a read, or the value of a put.
	answer kv.Answer
	// asked is the step of the request, and answered the step of the answer. answered is never for
	// a put without an answer, which may still take effect at any time.
	asked, answered int
	// index is operation.index.
	index uint64
	// seen is set on a put without an answer whose value was read. Its index and answered are those
	// of the first such read.
	seen bool
}

const never = math.MaxInt

// add adds an operation as it was after step `at`. It ignores a read without an answer.
func (r *register) add(o *operation, at int) {
	q := o.request
	c := call{operation: o, request: q, read: q.Kind == view.ReadRequest, answer: kv.Answer{Value: q.Value, Found: true}, asked: q.Step, answered: o.answered, index: o.index}
	if o.answered == 0 || o.answered > at {
		c.answered = never
	}
	if c.read {
		c.answer.Found = q.Found
	}
	if !c.read || c.answered != never {
		r.calls = append(r.calls, c)
	}
}

// wrongPart has calls that are not linearizable, as they were when the first read got a wrong answer.
type wrongPart struct {
	violation *view.Violation
	// begins is the register's value before the calls.
	begins kv.Answer
	calls  []call
}

// check returns the first part with a violation, nil if the operations are linearizable.
func (r *register) check() *wrongPart {
	if !slices.ContainsFunc(r.calls, func(c call) bool { return c.read }) {
		return nil
	}
	r.limitOpenPuts()
	if r.inLogOrder() {
		return nil
	}
	begins := r.begins
	for rest := r.calls; len(rest) > 0; {
		var part []call
		part, rest = cut(rest)
		if !r.linearizable(begins, part) {
			read := r.wrongRead(begins, part)
			return &wrongPart{r.violation(part, read), begins, callsAt(part, read.answered)}
		}
		begins = part[len(part)-1].answer
	}
	return nil
}

// limitOpenPuts makes the check cheaper for puts without an answer, because such a put overlaps all
// operations after it. If no read returned its value, the put is removed: an order that explains
// all answers also explains them without this put. If a read returned its value and no other put
// has set this value, the put took effect before the first such answer, so it gets the step of this
// answer.
func (r *register) limitOpenPuts() {
	puts, read := map[string]int{}, map[string]call{}
	if r.begins.Found {
		puts[r.begins.Value]++
	}
	for _, c := range r.calls {
		if !c.read {
			puts[c.answer.Value]++
		} else if first, ok := read[c.answer.Value]; c.answer.Found && (!ok || c.answered < first.answered) {
			read[c.answer.Value] = c
		}
	}
	r.calls = slices.DeleteFunc(r.calls, func(c call) bool {
		_, ok := read[c.answer.Value]
		return c.answered == never && !ok
	})
	for i := range r.calls {
		if c := &r.calls[i]; c.answered == never && puts[c.answer.Value] == 1 {
			first := read[c.answer.Value]
			c.answered, c.index, c.seen = max(c.asked, first.answered), first.index, true
		}
	}
	slices.SortStableFunc(r.calls, func(a, b call) int { return cmp.Compare(a.asked, b.asked) })
}

// inLogOrder reports whether the order of the log explains every answer. A read comes after the
// entries that its node had applied. This is true while no node breaks raft's rules, except for the
// causes in cause.go, and it is cheap to check. A search with porcupine tries all orders: its time doubles with each put that
// overlaps the others.
func (r *register) inLogOrder() bool {
	calls := slices.Clone(r.calls)
	slices.SortStableFunc(calls, func(a, b call) int {
		return cmp.Or(cmp.Compare(a.index, b.index), cmp.Compare(a.rank(), b.rank()))
	})
	holds, latest := r.begins, -1
	for _, c := range calls {
		if c.answered < latest {
			return false // it was answered before an earlier call in this order was requested
		}
		latest = max(latest, c.asked)
		if !c.read {
			holds = c.answer
		} else if c.answer != holds {
			return false
		}
	}
	return true
}

// rank orders calls with the same index: first the put whose entry has this index, then puts with
// `seen`, then reads.
func (c *call) rank() int {
	switch {
	case c.read:
		return 2
	case c.seen:
		return 1
	}
	return 0
}

// partLen is the minimum number of calls that are checked together. The cost of a search grows with
// the square of their number, and each search also has a constant cost.
const partLen = 64

// cut splits off a part of at least partLen calls, so that the last one overlaps no other call.
// This call determines the register's value, so the rest can be checked separately. If there is no
// such call, part has all calls.
func cut(calls []call) (part, rest []call) {
	latest := -1
	for i := range calls {
		c := &calls[i]
		alone := c.asked > latest && (i == len(calls)-1 || c.answered < calls[i+1].asked)
		if alone && i+1 >= partLen {
			return calls[:i+1], calls[i+1:]
		}
		latest = max(latest, c.answered)
	}
	return calls, nil
}

// linearizable reports whether an order of the calls explains all answers. begins is the register's
// value before them. If each value was put only once, it compares zones, which is fast. Otherwise
// it searches.
func (r *register) linearizable(begins kv.Answer, part []call) bool {
	if zones, unique := zonesOf(begins, part); unique {
		return compatible(zones)
	}
	return r.search(begins, part)
}

// search lets porcupine search for an order of the calls that explains all answers.
func (r *register) search(begins kv.Answer, part []call) bool {
	content := map[string]string{}
	if begins.Found {
		content[r.key] = begins.Value
	}
	operations := make([]porcupine.Operation, len(part))
	for i, c := range part {
		operations[i] = porcupine.Operation{Call: int64(c.asked), Return: int64(c.answered), Input: kv.Put{Key: r.key, Val: c.answer.Value}}
		if c.read {
			operations[i].Input, operations[i].Output = kv.Get{Key: r.key}, c.answer
		}
	}
	return porcupine.CheckOperations(kv.Model(content), operations)
}

// wrongRead returns the first read with a wrong answer: no order of the calls explains all answers
// up to this one. The caller has checked that part is not linearizable.
func (r *register) wrongRead(begins kv.Answer, part []call) *call {
	var reads []*call
	for i := range part {
		if part[i].read {
			reads = append(reads, &part[i])
		}
	}
	slices.SortStableFunc(reads, func(a, b *call) int { return cmp.Compare(a.answered, b.answered) })
	return reads[sort.Search(len(reads)-1, func(i int) bool { return !r.linearizable(begins, callsAt(part, reads[i].answered)) })]
}

// callsAt returns the calls as they were after a step. Some had no answer yet.
func callsAt(calls []call, step int) []call {
	var known []call
	for _, c := range calls {
		if c.asked > step || c.read && c.answered > step {
			continue
		}
		if c.answered > step {
			c.answered = never
		}
		known = append(known, c)
	}
	return known
}

// violation describes a read with a wrong answer. It also names the last operation that was
// answered before the request of this read and had another value, if there is one.
func (r *register) violation(part []call, read *call) *view.Violation {
	q := read.request
	v := &view.Violation{Property: view.Linearizability, Nodes: []view.NodeID{q.Node}, Steps: [2]int{q.Step, read.answered}}
	var before *call
	for i := range part {
		if c := &part[i]; !c.seen && c.request != nil && c.answered < read.asked && c.answer != read.answer && (before == nil || c.answered > before.answered) {
			before = c
		}
	}
	var known *say.Text
	if before != nil {
		v.Nodes, v.Steps[0] = nodesOf(before.request.Node, q.Node), before.answered
		known = say.New(": %v had been acknowledged", before.request)
		if before.read {
			known = say.New(": %v had been answered %s", before.request, before.request.Answer())
		}
	}
	v.Text = say.New("%v was answered %s by %v, but no order of the puts and reads of %s explains this answer%s", q, q.Answer(), q.Node, r.key, known)
	return v
}
