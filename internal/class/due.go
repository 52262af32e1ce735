package class

import (
	"cmp"
	"time"

	"raftviz/ui/lessons/journal"
	"raftviz/ui/screen"
)

// This file shows the deadline to students. The server still accepts late work, and raftviz grade decides what counts.

// SetDue sets the deadline that students see, nil for none. A resumed class has its earlier one without this call. Call it after
// Keep, and before NewSeat.
func (h *Hall) SetDue(due *time.Time) {
	h.Start.Due = due
	h.votes.note(journal.Event{Kind: journal.DeadlineSet, Due: *cmp.Or(due, new(time.Time))})
}

// isLate reports whether a time is after the deadline.
func (h *Hall) isLate(at time.Time) bool { return journal.IsLate(at, h.Start.Due) }

// formatDue returns the deadline with its zone, "" for none.
func (h *Hall) formatDue(m *screen.Model) string {
	if h.Start.Due == nil {
		return ""
	}
	return m.F("due %s", h.Start.Due.Format("2006-01-02 15:04 MST"))
}

// withLateFiles adds to the receipt of a hand-in how many of the guest's files are late.
func (g *guest) withLateFiles(m *screen.Model, receipt string) string {
	if receipt == "" || !g.hall.isLate(time.Now()) {
		return receipt
	}
	if late := g.student.CountFiles(g.hall.isLate); late > 0 {
		return m.F("%s; late files: %d; punctual work still counts", receipt, late)
	}
	return receipt
}
