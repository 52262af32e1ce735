// Package answer has the shape of the answers to "why leader", "why N" and "why N I":
//
//	n1 leads term 2, but cannot commit: it reaches 1 of 3 voters and needs 2
//	because   link n2->n1 is cut; n3 is down
//	next      for 100 ticks, no leader with a quorum commits its log
//	try       mend 2->1, restart 3, run 1
//
// Package why writes the first two rows from the recorded steps, and package trial the others from replays.
package answer

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
)

const (
	// width is that of say.Lines. margin is the column at which the text of a row begins.
	width, margin = 72, 10
	// maxLines limits a short answer. It leaves out the last causes if needed.
	maxLines = 12
)

// brief prints the texts that are only compared. It does not read a long value.
var brief = say.Printer{Brief: true}

// Answer is the answer to one question. A row without content is not printed.
type Answer struct {
	// First answers the question. Plain replaces it and the causes, for a source of which only observations are known.
	First []*say.Text
	Plain say.Sayer
	// Next says what one replay has done, and Try has commands that succeed.
	Next []*say.Text
	Try  []string
	// Facts has further true facts. They follow the rows if IsWhole is set.
	Facts   say.Lines
	IsWhole bool
	causes  []*say.Text
}

// Because adds causes, each only once. One that repeats only some faults becomes a further fact. A text can be nil.
func (a *Answer) Because(causes ...*say.Text) {
	for _, c := range causes {
		if c == nil {
			continue
		}
		if first, second, isPair := halves(c); isPair {
			a.Because(first, second)
			continue
		}
		switch named, missing := a.count(c); {
		case named == 0:
			a.causes = append(a.causes, c)
		case missing > 0:
			a.Facts.Linef("%s", c)
		}
	}
}

// halves returns the two texts of which a text consists, if it is such a pair.
func halves(t *say.Text) (first, second *say.Text, isPair bool) {
	if t.Format != "%s; %s" {
		return nil, nil, false
	}
	first, _ = t.Args[0].(*say.Text)
	second, _ = t.Args[1].(*say.Text)
	return first, second, first != nil && second != nil
}

// Has reports whether the answer names each fault of a text.
func (a *Answer) Has(cause *say.Text) bool {
	_, missing := a.count(cause)
	return missing == 0
}

// count returns how many faults of a text the answer names, and how many it lacks. In "n3 gets no new messages from n1: n1
// is down", the fault is the part after the colon.
func (a *Answer) count(cause *say.Text) (named, missing int) {
	said := brief.Say(say.Join(slices.Concat(a.First, a.causes), "; "))
	for clause := range strings.SplitSeq(brief.Say(cause), "; ") {
		if parts := strings.Split(clause, ": "); strings.Contains(said, parts[len(parts)-1]) {
			named++
		} else {
			missing++
		}
	}
	return named, missing
}

// Insist is Because for a cause that even the shortest answer must have.
func (a *Answer) Insist(cause *say.Text) {
	if !a.Has(cause) {
		a.causes = slices.Insert(a.causes, 0, cause)
	}
}

// Advice returns the commands of the last row as one line, "" for none.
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
	text := a.rows(p, a.causes)
	if a.IsWhole {
		if facts := a.Facts.In(p); facts != "" {
			return text + "\n" + facts
		}
		return text
	}
	for kept := len(a.causes) - 1; kept > 0 && strings.Count(text, "\n") > maxLines; kept-- {
		text = a.rows(p, append(a.causes[:kept:kept], say.New("…")))
	}
	return text
}

func (a *Answer) String() string { return a.In(say.Printer{}) }

func (a *Answer) rows(p say.Printer, causes []*say.Text) string {
	var lines say.Lines
	if a.Plain != nil {
		lines.Append(a.Plain)
	} else {
		lines.Linef("%s", say.Join(a.First, "; "))
	}
	text := lines.In(p)
	if len(causes) > 0 && a.Plain == nil {
		text += row(p, say.New("because   %s", say.Join(causes, "; ")))
	}
	if len(a.Next) > 0 {
		text += row(p, say.New("next      %s", say.Join(a.Next, "; ")))
	}
	if len(a.Try) > 0 {
		text += row(p, say.New("try       %s", a.Advice()))
	}
	return text
}

func row(p say.Printer, line *say.Text) string {
	return say.WrapHanging(line.In(p), width, margin) + "\n"
}
