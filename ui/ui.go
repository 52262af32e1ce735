// Package ui is the screen of raftviz. It is a Bubble Tea program that draws the views of a session, and turns keys and
// the mouse into command lines that the session runs. So everything that a key does can also be typed, written in a
// script, and saved.
//
// This package has the names that other programs use, and connects the four parts below internal:
//
//	screen  ←  lessons  ←  class, pictures
//
// Most types here are aliases, so each of their exported fields and methods is part of the API.
package ui

import (
	"raftviz/cluster"
	"raftviz/cluster/evidence"
	"raftviz/cluster/say"
	"raftviz/ui/config"
	"raftviz/ui/internal/class"
	"raftviz/ui/internal/engine"
	"raftviz/ui/internal/lessons"
	"raftviz/ui/internal/pictures"
	"raftviz/ui/internal/screen"
	"raftviz/walkthrough"
)

// Appearance has the settings of the screen. The zero value has the defaults.
type Appearance = screen.Appearance

// ExitError is an error with the exit status of the program.
type ExitError = screen.ExitError

// Live is a live cluster, which makes steps by the wall clock.
type Live = screen.Live

// Recording is the recording of a real cluster, as the screen needs it. Nobody can change its steps.
type Recording = screen.Recording

// NewRecording returns the recording and the report for the evidence of a cluster. The evidence must have at least one
// member.
func NewRecording(e *evidence.Evidence) *Recording { return screen.NewRecording(e) }

// NewRecordingWithoutReport returns the recording of another program, for which there is no report.
func NewRecordingWithoutReport(r *cluster.Recording) *Recording {
	return screen.NewRecordingWithoutReport(r)
}

// What to do without a terminal that can show the screen.
const (
	InsteadOfLab       say.Word = "; `raftviz run` runs a script without a screen"
	InsteadOfServe     say.Word = "; `raftviz serve` without a lesson needs none"
	InsteadOfLive      say.Word = "; --headless runs without a screen"
	InsteadOfRecording say.Word = "; --report prints what went wrong without a screen"
)

// CheckTerminal returns an *ExitError if the program has no terminal that can show the screen. The
// error ends with a way to work without a screen: one of the constants InsteadOf….
func CheckTerminal(instead say.Word) error { return screen.CheckTerminal(instead) }

// Colourless reports whether the terminal has no colours, or NO_COLOR is set.
func Colourless() bool { return screen.Colourless() }

// Actions returns the actions of all keys, for the configuration file.
func Actions() []config.Action { return ActionsWith(nil) }

// ActionsWith returns the actions with the keys that they have if the user has configured these keys.
func ActionsWith(keys map[string][]string) []config.Action { return screen.ActionsWith(keys) }

// CrashDir returns the directory for the files that a crash leaves.
func CrashDir() string { return engine.CrashDir }

// HistoryFile returns the file for the lines that are typed at the prompt, "" if the user has no directory for it.
func HistoryFile() string { return screen.HistoryFile() }

// ProgressFile returns the file with the reader's progress in the lessons, "" if the user has no directory for it.
func ProgressFile() string { return screen.ProgressFile() }

// Walk says which lesson to show.
type Walk = lessons.Walk

// ProgressText returns the reader's progress in a lesson, "" if they have not begun it.
func ProgressText(l *walkthrough.Lesson, p *walkthrough.Progress) string {
	return lessons.ProgressText(l, p)
}

// Hall has what the users of a server share: the processor, and the lesson of the presenter if there is one.
type Hall = class.Hall

// NewHall returns a hall. Commands of at most n guests run at the same time.
func NewHall(n int) *Hall { return class.NewHall(n) }

// Seat has the screens of one guest. They stay when the connection breaks, and the guest can come back.
type Seat = class.Seat

// Terminal is the terminal of a guest.
type Terminal = class.Terminal

// Return says how a guest comes back.
type Return = class.Return

// GuestKey is the SSH key that a guest has proved. The zero value is no key.
type GuestKey = class.GuestKey

// Picture draws the screen without a terminal, after a script has run. The same script gives the same bytes.
type Picture = pictures.Picture

// Newest stands for the newest step in the parameter `at` of Screenshot.
const Newest = pictures.Newest

// CheckMarks draws each step of a lesson at 80×24, without a terminal. It returns an error for the first mark whose item is
// not visible together with its text. The lesson must have passed its own Check.
func CheckMarks(l *walkthrough.Lesson) (err error) { return pictures.CheckMarks(l) }
