// Package breakpoint describes the breakpoints and watches of a session for a screen. It knows neither the session nor the lab.
package breakpoint

import (
	"path/filepath"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/internal/stoppoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Breakpoint describes a breakpoint or a watch. It is safe for concurrent use, also while a command runs.
type Breakpoint struct {
	Number int
	// Command is "breakpoint" or "watch", and Text is its argument.
	Command say.Word
	Text    string
	// Point is nil for a condition, a kind of event or a watch.
	Point *stoppoint.Point
	// Variable is nil unless a watch is for a variable of a program.
	Variable *stoppoint.Variable
	// Watch is nil for a breakpoint, and for a variable before the cluster has started.
	Watch Watch
}

// Watch reads the value of a watch from steps.
type Watch interface {
	// Value returns the value in a step. A long value is cut.
	Value(s *view.Step) say.Sayer
	// HasChanged reports whether a step has another value than the step before it.
	HasChanged(before, s *view.Step) bool
}

// IsWatch reports whether b has a value.
func (b Breakpoint) IsWatch() bool { return b.Watch != nil || b.Variable != nil }

// At returns Text, and for a watch also its value in a step: "leader = 3".
func (b Breakpoint) At(s *view.Step) *say.Text {
	if b.Watch != nil {
		return say.New("%s = %s", b.Text, b.Watch.Value(s))
	}
	return say.New("%s", b.Text)
}

// StopsAt reports whether b stops at a line that a node of a program has run: it names the line or its function, or it watches a
// variable that the line changes. It is false for a statement of the Ready case, because b stops in the step before that.
func (b Breakpoint) StopsAt(id view.NodeID, l *linelog.Line) bool {
	if v := b.Variable; v != nil {
		return v.IsOf(id) && linelog.ChangeBy(l, v.Name) != nil
	}
	return b.Point != nil && b.Point.IsAtSite(id, SiteOf(l.Site))
}

// SiteOf returns a recorded line as a breakpoint names it.
func SiteOf(s *linelog.Site) stoppoint.Site {
	site := stoppoint.Site{File: filepath.Base(s.File), Line: s.Line}
	if s.IsEntry {
		site.Function = s.Function
	}
	return site
}
