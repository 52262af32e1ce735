// Package theme is the old import path of ui/paint. It keeps programs for release 0.1.0 working.
//
// Deprecated: Use package ui/paint.
package theme

import (
	"slices"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Deprecated: Use the constants of package paint.
const (
	Text         = paint.Text
	Dim          = paint.Dim
	Faint        = paint.Faint
	Strong       = paint.Strong
	Title        = paint.Title
	Accent       = paint.Accent
	AccentStrong = paint.AccentStrong
	Good         = paint.Good
	Warn         = paint.Warn
	Bad          = paint.Bad
	Key          = paint.Key
	Leader       = paint.Leader
	Candidate    = paint.Candidate
	Append       = paint.Append
	Vote         = paint.Vote
	Heartbeat    = paint.Heartbeat
	Snapshot     = paint.Snapshot
	Command      = paint.Command
	Cursor       = paint.Cursor
	Auto         = paint.Auto
	NoColor      = paint.NoColor
)

// Deprecated: Use [paint.Theme].
type Theme = paint.Theme

// Deprecated: Use [paint.Allowed].
func Allowed() string { return paint.Allowed().String() }

// Deprecated: Use [paint.Dark].
func Dark() *grid.Look { return paint.Dark }

// Deprecated: Use [paint.Light].
func Light() *grid.Look { return paint.Light }

// Deprecated: Use [paint.ThemeNames].
func Names() []string { return paint.ThemeNames() }

// Deprecated: Use [paint.Named].
func Named(name string) (t Theme, ok bool) { return paint.Named(name) }

// Deprecated: Use [paint.Term].
func Term(term uint64) grid.Style { return paint.Term(term) }

// Deprecated: Use [paint.TermFilled].
func TermFilled(term uint64) grid.Style { return paint.TermFilled(term) }

// Deprecated: Use [paint.Themes].
func Themes() []Theme { return slices.Clone(paint.Themes) }
