package show

import (
	"fmt"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/say"
)

// columns is the width of a dialog on a small terminal. Text that is not a table is wrapped to it.
const columns = 72

// Trace returns the story of a request: what happened to it, and then a table with the steps in
// which each node did something with its entry.
func Trace(s *trace.Story) say.Sayer {
	var l say.Lines
	if s.Request != nil {
		l.Linef("%s", s.Request)
	}
	for _, m := range s.Moments {
		l.Append(moment(m, s.HasTicks))
	}
	for _, e := range s.Entries {
		l.Append(copies(e, s.OfProgram))
	}
	if s.Duration != nil {
		l.Linef("%s", s.Duration)
	}
	l.Linef("%s", s.Outcome)
	hasWaited := s.Request != nil && !s.Request.NoWait
	if s.Fate.IsLost() && len(s.Entries) > 0 && hasWaited && !s.OfProgram {
		l.Linef("a plain HTTP PUT, or put with nowait, would be answered 204, and lost")
	}
	if len(s.Others) > 0 {
		l.Linef("other puts of %s: %s", s.Request.Key, requestNumbers(s.Others))
	}
	return &l
}

// moment returns the number of a step, its tick, and what happened in it. The further lines of a long text are
// indented.
func moment(m trace.Moment, hasTick bool) say.Sayer {
	return say.Func(func(p say.Printer) string {
		var head string
		if hasTick {
			head = "  " + p.Say(say.New("step %-5d tick %-4d ", m.Step, m.Tick))
		} else {
			head = "  " + p.Sprintf("step %-7d ", m.Step)
		}
		return say.WrapHanging(head+p.Say(m.Text), columns, ansi.StringWidth(head)) + "\n"
	})
}

// copies returns a table with the nodes that have an entry, and the steps in which each one saved,
// appended, committed and applied it. The table is empty if no node has the entry.
func copies(e *trace.Entry, ofProgram bool) *say.Table {
	var t say.Table
	if !slices.ContainsFunc(e.Copies, (*trace.Copy).Exists) {
		return &t
	}
	if ofProgram {
		return copiesInProgram(e)
	}
	t.Row(e, say.Word("saved"), say.Word("appended"), say.Word("committed"), say.Word("applied"))
	for _, c := range e.Copies {
		if c.Exists() {
			t.Row(say.New("  %v", c.Node), saved(c), step(c.Appended), step(c.Committed), applied(c))
		}
	}
	return &t
}

// copiesInProgram is copies without the column for applying. A snapshot is only known to reach MemoryStorage.
func copiesInProgram(e *trace.Entry) *say.Table {
	var t say.Table
	t.Row(e, say.Word("saved"), say.Word("appended"), say.Word("committed"))
	for _, c := range e.Copies {
		appended := say.New("%s", step(c.Appended))
		if c.Appended == 0 && c.Snapshot > 0 {
			appended = say.New("%s, in a snapshot", step(c.Snapshot))
		}
		if c.Exists() {
			t.Row(say.New("  %v", c.Node), saved(c), appended, step(c.Committed))
		}
	}
	return &t
}

// step returns the number of a step as text. 0 means that there is no such step, and gives "-".
func step(number int) string {
	if number == 0 {
		return "-"
	}
	return fmt.Sprint(number)
}

func saved(c *trace.Copy) *say.Text {
	if c.Saved > 0 && !c.Synced {
		return say.New("%s, no fsync", step(c.Saved))
	}
	return say.New("%s", step(c.Saved))
}

func applied(c *trace.Copy) *say.Text {
	if c.Snapshot > 0 {
		return say.New("%s, in a snapshot", step(c.Snapshot))
	}
	return say.New("%s", step(c.Applied))
}

// requestNumbers lists the last ten numbers, and says how many there are before them.
func requestNumbers(ids []uint64) *say.Text {
	const most = 10
	list := strings.Trim(fmt.Sprint(ids[max(0, len(ids)-most):]), "[]")
	if len(ids) > most {
		return say.New("%d earlier ones and %s", len(ids)-most, list)
	}
	return say.New("%s", list)
}
