package view

import (
	"cmp"
	"slices"
	"strconv"

	"raftviz/cluster/say"
)

// Answer is what a client has got for a request, in the terms of HTTP. The zero value stands for no answer yet.
type Answer struct {
	// Status is 0 if there is no answer. Body then says why the connection has failed, or is empty.
	Status int
	Body   string
}

const statusNotFound = 404

// HasValue reports whether the request has succeeded.
func (a Answer) HasValue() bool { return a.Status/100 == 2 }

// ShowsStore reports whether the answer to a GET is a value, or says that there is none.
func (a Answer) ShowsStore() bool { return a.HasValue() || a.Status == statusNotFound }

// Means reports whether two answers say the same. The body of an error can name the node, so it does not count.
func (a Answer) Means(other Answer) bool {
	return a.HasValue() && other.HasValue() && a.Body == other.Body || !a.HasValue() && a.Status == other.Status
}

// In implements say.Sayer. It returns the value in quotes, or the status.
func (a Answer) In(p say.Printer) string {
	const maxBytes = 60
	switch {
	case a.HasValue():
		return strconv.Quote(say.Shorten(a.Body, maxBytes))
	case a.Status == 0:
		return p.Say(say.Word("no answer"))
	}
	return strconv.Itoa(a.Status)
}

func (a Answer) String() string { return a.In(say.Printer{}) }

// Comparison has the answers that the members have given to the last command "compare". It is immutable.
type Comparison struct {
	// Step is the step of the result. The Nodes had applied the entries up to Applied.
	Step    int
	Applied uint64
	Nodes   []NodeID
	// Rows has a row for each request to a user's program. Of raftviz's own stores, it has only the first key that is Wrong.
	Rows []ComparedRow
}

// ComparedRow has the answers to one request.
type ComparedRow struct {
	// Request is like "GET /x". Key is "" if it asks for no key of a put.
	Request, Key string
	// Answers has an element for each of Comparison.Nodes.
	Answers []Answer
	// Wrong has the nodes whose answers differ from the log, or else from those of the most nodes.
	Wrong []NodeID
	// Logged is the last committed put of the key, if it has decided which nodes are Wrong. Otherwise it is nil.
	Logged *Request
	// Varies is set if one node has answered differently each time without a write. No answer is Wrong then.
	Varies bool
	// Overlap is set if the answers are Wrong only while several requests are open. It says so.
	Overlap *say.Text
}

// Name returns the key of the row, or its request if it has none.
func (r *ComparedRow) Name() string { return cmp.Or(r.Key, r.Request) }

// Disputes reports whether the answer of one of the comparison's nodes is wrong, or is one of several of which nothing says
// which is right: the log has not decided, and no more nodes give this answer than some wrong one.
func (r *ComparedRow) Disputes(nodes []NodeID, id NodeID) bool {
	answerOf := func(id NodeID) Answer { return r.Answers[slices.Index(nodes, id)] }
	agreeing := func(id NodeID) (count int) {
		for _, a := range r.Answers {
			if a.Means(answerOf(id)) {
				count++
			}
		}
		return count
	}
	isAsCommon := func(wrong NodeID) bool { return answerOf(wrong).ShowsStore() && agreeing(wrong) >= agreeing(id) }
	isTie := r.Logged == nil && answerOf(id).ShowsStore() && slices.ContainsFunc(r.Wrong, isAsCommon)
	return isTie || slices.Contains(r.Wrong, id)
}

// FirstWrong returns the first row with a wrong answer, nil for none.
func (c *Comparison) FirstWrong() *ComparedRow {
	if i := slices.IndexFunc(c.Rows, func(r ComparedRow) bool { return len(r.Wrong) > 0 }); i >= 0 {
		return &c.Rows[i]
	}
	return nil
}

// CaughtUp reports whether there is a leader, and each member of its configuration is up, follows it, and has applied its
// whole log.
func (v *View) CaughtUp() bool { return v.Leader() != 0 && len(v.Lagging()) == 0 }

// Lagging returns the members for which CaughtUp is false, by ID. It returns nil if there is no leader.
func (v *View) Lagging() (lagging []NodeID) {
	leader := v.Node(v.Leader())
	if leader == nil {
		return nil
	}
	c := leader.Config
	members := slices.Concat(c.Voters, c.Outgoing, c.Learners)
	slices.Sort(members)
	for _, id := range slices.Compact(members) {
		n := v.Node(id)
		follows := n != nil && n.Up && n.Lead == leader.ID && n.Term == leader.Term
		if !follows || n.Applied < leader.Log.Last() || n.Ready != nil {
			lagging = append(lagging, id)
		}
	}
	return lagging
}

// HangingRequest is an HTTP request that a user's program has not answered.
type HangingRequest struct {
	// Step is the one in which it was sent.
	Step int
	// Text names the request, and says where it waits.
	Text *say.Text
}
