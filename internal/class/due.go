package class

import (
	"time"

	"raftviz/ui/screen"
)

// This file shows the deadline to students. The server still accepts late work, and raftviz grade decides what counts.

// isLate reports whether a time is after the deadline.
func (h *Hall) isLate(at time.Time) bool { return h.Start.Due != nil && at.After(*h.Start.Due) }

// formatDue returns the deadline in a layout of package time, "" for none.
func (h *Hall) formatDue(m *screen.Model, layout string) string {
	if h.Start.Due == nil {
		return ""
	}
	return m.F("due %s", h.Start.Due.Format(layout))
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
