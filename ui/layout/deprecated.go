// Package layout is the old import path of ui/frame. It keeps programs for release 0.1.0 working.
//
// Deprecated: Use package ui/frame.
package layout

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// Deprecated: Use the types of package frame.
type (
	Layout = frame.Layout
	Page   = frame.Page
	Pane   = frame.Pane
	Screen = frame.Screen
)

// Deprecated: Use the constants of package frame.
const (
	MinWidth       = frame.MinWidth
	MinHeight      = frame.MinHeight
	LoopRows       = frame.LoopRows
	Cluster        = frame.ClusterPage
	Ready          = frame.ReadyPage
	Logs           = frame.LogsPage
	SpaceTime      = frame.SpaceTimePage
	Progress       = frame.ProgressPage
	KeyValue       = frame.KeyValuePage
	Disk           = frame.DiskPage
	Events         = frame.EventsPage
	Pages          = frame.Pages
	NoPane         = frame.NoPane
	NodesPane      = frame.NodesPane
	MessagesPane   = frame.MessagesPane
	StagesPane     = frame.StagesPane
	FieldsPane     = frame.FieldsPane
	SourcePane     = frame.SourcePane
	LogsPane       = frame.LogsPane
	SpaceTimePane  = frame.SpaceTimePane
	ProgressPane   = frame.ProgressPane
	ConfigPane     = frame.ConfigPane
	StoresPane     = frame.StoresPane
	OperationsPane = frame.OperationsPane
	FilesPane      = frame.FilesPane
	RecoveryPane   = frame.RecoveryPane
	EventsPane     = frame.EventsPane
	TimelinePane   = frame.TimelinePane
	Panes          = frame.Panes
)

// Deprecated: Use [frame.Boxes].
func Boxes(pane grid.Rect, nodes int) (boxes []grid.Rect, columns int) {
	return frame.Boxes(pane, nodes)
}

// Deprecated: Use [frame.Compute].
func Compute(s Screen) Layout { return frame.Compute(s) }

// Deprecated: Use [frame.LessonWidth].
func LessonWidth(w int) (columns int, beside bool) { return frame.LessonWidth(w) }

// Deprecated: Use [frame.PageNames].
func PageNames() []string { return frame.PageNames() }

// Deprecated: Use [frame.ParsePage].
func ParsePage(name string) (p Page, ok bool) { return frame.ParsePage(name) }
