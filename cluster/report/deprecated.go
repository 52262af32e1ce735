package report

import (
	"raftviz/cluster/record"
	"raftviz/cluster/view"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use the types of package record.
type (
	Configuration = record.Configuration
	Disk          = record.Disk
	Entry         = record.Entry
	Event         = record.Event
	Final         = record.Final
	Link          = record.Link
	LinkRule      = record.LinkRule
	Links         = record.Links
	Message       = record.Message
	Node          = record.Node
	Progress      = record.Progress
	Request       = record.Request
	Step          = record.Step
	View          = record.View
	Violation     = record.Violation
	WholeNode     = record.WholeNode
)

// Deprecated: Use [ExitStatus].
const ExitHeld = exitHeld

// Deprecated: Use [view.EventKind.String].
func EventName(k view.EventKind) string { return k.String() }

// Deprecated: Use [record.StepOf].
func StepOf(before *view.View, s *view.Step, command string) record.Step {
	return record.StepOf(before, s, command)
}

// Deprecated: Use [record.Of].
func ViewOf(v *view.View) *record.View { return record.Of(v) }
