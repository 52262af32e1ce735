package accuracy

import (
	"fmt"
	"slices"
	"strings"
)

// Table counts verdicts. The zero value is empty.
type Table struct {
	rows []row
	// Of the recordings, Injected have a cause to name. In Named of these, the report on all logs names each cause.
	Recordings, Healthy, Injected, Named int
	// Cases counts each case once: as Right, Unknown, WrongProbably or WrongCertain.
	Cases, Statements counts
}

type counts [WrongAdvice + 1]int

type row struct {
	group string
	cases counts
}

// Add counts a case by its worst statement. A case without a wrong statement is right if the report names each
// injected cause, and unknown otherwise. False alarms and wrong advice count as wrong and certain.
func (t *Table) Add(truth *Truth, c *Case, statements []Statement) {
	worst, missed := Right, false
	for _, s := range statements {
		t.Statements[s.Verdict]++
		if s.Verdict == Missed {
			worst, missed = max(worst, Unknown), true
		} else if s.Verdict >= WrongProbably {
			worst = max(worst, min(s.Verdict, WrongCertain))
		}
	}
	i := slices.IndexFunc(t.rows, func(r row) bool { return r.group == c.Group })
	if i < 0 {
		i, t.rows = len(t.rows), append(t.rows, row{group: c.Group})
	}
	t.rows[i].cases[worst]++
	t.Cases[worst]++
	if c.Group != AllLogs {
		return
	}
	t.Recordings++
	if truth.healthy() {
		t.Healthy++
	}
	if slices.ContainsFunc(truth.Actions, func(a Action) bool { return kinds[a.Kind].names != "" }) {
		t.Injected++
		if !missed {
			t.Named++
		}
	}
}

// String returns the table in Markdown.
func (t *Table) String() string {
	var b strings.Builder
	b.WriteString("| input | number | right | unknown | wrong with \"probably\" | wrong and certain |\n|---|--:|--:|--:|--:|--:|\n")
	for _, r := range append(slices.Clone(t.rows), row{"**all cases**", t.Cases}, row{"their statements", t.Statements}) {
		n := r.cases
		fmt.Fprintf(&b, "| %s | %d | %d | %d | %d | %d |\n", r.group, n.Total(), n[Right], n[Unknown], n[WrongProbably], n[WrongCertain])
	}
	fmt.Fprintf(&b, "\nWith all logs, each injected cause is named in %d of the %d recordings that have one.\n", t.Named, t.Injected)
	fmt.Fprintf(&b, "Wrong advice to delete data: %d. The cases of the %d healthy recordings have %d alarms and %d notices.\n", t.Statements[WrongAdvice], t.Healthy, t.Statements[FalseAlarm], t.Statements[Notice])
	return b.String()
}

// Total returns the sum of the table's columns.
func (n counts) Total() int { return n[Right] + n[Unknown] + n[WrongProbably] + n[WrongCertain] }
