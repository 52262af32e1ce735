package why

import (
	"slices"

	"raftviz/cluster/internal/answer"
	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/say"
)

// This file sorts the sentences of a question into the first line, the causes and the further facts. Without rows, they
// all are lines in the order in which they are said.

// useRows gives the question a short answer, unless its steps only have observations.
func (q *question) useRows() {
	if !recorded(q.v) {
		q.rows = &answer.Answer{IsWhole: true}
	}
}

// result returns all that was said.
func (q *question) result() say.Sayer {
	if q.rows == nil {
		return &q.Lines
	}
	q.rows.Facts = q.Lines
	q.rows.Because(q.reasons...)
	return q.rows
}

// Linef adds a fact. The first one answers the question.
func (q *question) Linef(format string, args ...any) {
	if q.rows != nil && (q.rows.First == nil || q.extendsFirst) {
		q.rows.First = append(q.rows.First, say.New(format, args...))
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

// sayFirst adds one fact to the first line.
func (q *question) sayFirst(fact *say.Text) { q.inFirstLine(func() { q.Linef("%s", fact) }) }

// sayCause adds a cause, if there is one. sayReason does not repeat it.
func (q *question) sayCause(c trouble.Cause) {
	q.sayReason(c.Text)
	if c.Text != nil && q.rows == nil {
		q.said = append(q.said, c.Text.String(), c.Obstacle.Text().String())
	}
}

// sayReason adds a reason, if there is one.
func (q *question) sayReason(r *say.Text) {
	switch {
	case q.rows != nil:
		q.reasons = append(q.reasons, r)
	case r != nil && (q.said == nil || !slices.Contains(q.said, r.String())):
		q.Linef("%s", r)
	}
}
