// Package why explains a cluster in plain sentences. It answers four questions:
//
//   - Leader: who leads and how that node keeps its lead, or why no node leads.
//   - Election: what started the last election, and who voted.
//   - Node: what a node waits for.
//   - Entry: why an entry of a node's log is committed or not, and applied or not.
//
// Standing has the present facts that the header and the narrator state.
//
// The package only reads recorded steps. Its answers use all nodes, links and messages, so
// they contain more than one node can know. It advises no commands: a session tries those on a replay.
package why

import (
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// question sorts the sentences about a cluster into the first line, the causes and the further facts. Without rows, they
// all are lines in the order in which they are said.
type question struct {
	// Lines has the facts so far. rows has the short answer, and is nil for a question that only lists facts.
	say.Lines
	rows *whycause.Answer
	// reasons has the causes for rows.
	reasons []whycause.Cause
	// extendsFirst is set while the facts belong to the first line of rows, and areCauses while they are causes.
	extendsFirst, areCauses bool

	v *view.View
	// leader is the leader of the highest term that has one, nil for none.
	leader *view.Node
	// n is the node that the question is about, and index the index of the entry.
	n     *view.Node
	index uint64

	// h is the history, at the step of v, and s the cluster's settings. They are not set in the
	// questions of Entry.
	h  *history.Kept
	at int
	s  setting.Settings
}

func newQuestion(h *history.Kept, at int, s setting.Settings) *question {
	v := &h.Step(at).View
	return &question{v: v, leader: v.Node(v.Leader()), h: h, at: at, s: s}
}

// useRows gives the question a short answer, unless its steps only have observations.
func (q *question) useRows() {
	if !recorded(q.v) {
		q.rows = &whycause.Answer{IsWhole: true}
	}
}

// result returns all that was said.
func (q *question) result() say.Sayer {
	if q.rows == nil {
		return &q.Lines
	}
	q.rows.Facts = q.Lines
	for _, c := range whycause.Lines(q.reasons...) {
		q.rows.Because(q.withReasonOfStop(c))
	}
	return q.rows
}

// Linef adds a fact. The first one answers the question.
func (q *question) Linef(format string, args ...any) {
	if q.rows != nil && (q.rows.First == nil || q.extendsFirst) {
		q.rows.First = append(q.rows.First, say.New(format, args...))
		return
	}
	if q.rows != nil && q.areCauses {
		q.sayReason(say.New(format, args...))
		return
	}
	q.Lines.Linef(format, args...)
}

// inFirstLine adds the facts that tell says to the first line.
func (q *question) inFirstLine(tell func()) {
	q.extendsFirst = true
	tell()
	q.extendsFirst = false
}

// inCauses adds the facts that tell says to the causes.
func (q *question) inCauses(tell func()) {
	q.areCauses = true
	tell()
	q.areCauses = false
}

// sayFirst adds one fact to the first line.
func (q *question) sayFirst(fact *say.Text) { q.inFirstLine(func() { q.Linef("%s", fact) }) }

// firstNames notes that the first line has a fault, so that no cause repeats it.
func (q *question) firstNames(c whycause.Cause) {
	if q.rows != nil {
		q.rows.Names(c)
	}
}

// sayCause adds causes. A cause can be zero.
func (q *question) sayCause(causes ...whycause.Cause) {
	for _, c := range causes {
		switch {
		case q.rows != nil:
			q.reasons = append(q.reasons, c)
		case c.Text != nil:
			q.Linef("%s", c.Text)
		}
	}
}

// sayRanked is sayCause for causes whose place does not follow from their faults.
func (q *question) sayRanked(rank whycause.Rank, causes ...whycause.Cause) {
	q.sayCause(whycause.Ranked(rank, causes...)...)
}

// sayReason adds a cause that no other sentence can repeat. The text can be nil.
func (q *question) sayReason(r *say.Text) { q.sayCause(whycause.Cause{Text: r}) }

// finder returns the finder of causes. The question must have a history.
func (q *question) finder() whycause.Finder { return whycause.At(q.h, q.at) }
