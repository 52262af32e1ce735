package whycause

import (
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file orders and shortens the rows of an answer of "why". An answer has this shape:
//
//	n1 leads term 2, but cannot commit: it reaches 1 of 3 voters and needs 2
//	because   n3 is down
//	          link n2->n1 is cut
//	next      after 100 ticks, n1 still leads term 2, without a quorum
//	try       mend 2->1, settle
//	then      in this tick, new puts commit
//
// Package why writes the first two rows from the recorded steps, and package forecast the others from replays.

const (
	// width is that of say.Lines. margin is the column at which the text of a row begins.
	width, margin = 72, 10
	// maxLines limits a short answer. It leaves out the last causes if needed, and then the end of the first row.
	maxLines = 12
)

// brief prints the texts that are only compared. It does not read a long value.
var brief = say.Printer{Brief: true}

// Subject is what a question is about: an entry of a node's log, the node if Index is 0, or the cluster if Node is 0 too.
type Subject struct {
	Node  view.NodeID
	Index uint64
	// Request is set if the question is about a put or a read. Resend is the command that sends it again, "" for none.
	Request *view.Request
	Resend  string
}

// Answer is the answer to one question. A row without content is not printed.
type Answer struct {
	// Subject is nil if the question is about the past, so that no replay belongs to it.
	Subject *Subject
	// First answers the question. Plain follows it with lines of its own.
	First []*say.Text
	Plain say.Sayer
	// Ground says why the first row is so, if that is no fault. The causes then follow it after a "but".
	Ground *say.Text
	// FactsHaveGround is set if the further facts repeat Ground. The whole answer then leaves it out.
	FactsHaveGround bool
	// Next says what a replay has done. Try has commands that succeed, and Then says what they do.
	Next []*say.Text
	Try  []string
	Then []*say.Text
	// Facts has further true facts. They follow the rows if IsWhole is set.
	Facts   say.Lines
	IsWhole bool
	// causes can name a fault twice. named has the faults that the first row names.
	causes []Cause
	named  []Fault
}

// Advice returns the commands of the row "try" as one line, "" for none.
func (a *Answer) Advice() string { return strings.Join(a.Try, ", ") }

// Whole returns the answer with its further facts, nil if it shows them already or has none.
func (a *Answer) Whole() say.Sayer {
	whole := *a
	whole.IsWhole = true
	if a.IsWhole || whole.In(brief) == a.In(brief) {
		return nil
	}
	return &whole
}

// In returns the rows, each with its line break.
func (a *Answer) In(p say.Printer) string {
	main, rest := a.sortedCauses()
	first, because := a.firstRow(p), a.becauseRow(p, main)
	if a.IsWhole {
		rows := first + because + alsoRow(p, rest) + a.futureRows(p)
		if facts := a.Facts.In(p); facts != "" {
			return rows + "\n" + facts
		}
		return rows
	}
	future := a.futureRows(p)
	for kept := len(main) - 1; kept > 0 && lines(first+because+future) > maxLines; kept-- {
		because = a.becauseRow(p, main[:kept])
	}
	if room := max(maxLines-lines(because+future), 2); lines(first) > room {
		first = strings.Join(strings.SplitAfter(first, "\n")[:room-1], "") + "…\n"
	}
	return first + because + future
}

func (a *Answer) String() string { return a.In(say.Printer{}) }

func lines(text string) int { return strings.Count(text, "\n") }

func (a *Answer) firstRow(p say.Printer) string {
	var text say.Lines
	if len(a.First) > 0 {
		text.Linef("%s", say.Join(a.First, "; "))
	}
	if a.Plain != nil {
		text.Append(a.Plain)
	}
	return text.In(p)
}

func (a *Answer) futureRows(p say.Printer) (text string) {
	if len(a.Next) > 0 {
		text += row(p, say.New("next      %s", say.Join(a.Next, "; ")))
	}
	if len(a.Try) > 0 {
		text += row(p, say.New("try       %s", a.Advice()))
	}
	if len(a.Then) > 0 {
		text += row(p, say.New("then      %s", say.Join(a.Then, "; ")))
	}
	return text
}

func row(p say.Printer, line *say.Text) string {
	return say.WrapHanging(line.In(p), width, margin) + "\n"
}
