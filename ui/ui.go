// Package ui is the screen of raftviz.
package ui

import "raftviz/ui/internal/screen"

type (
	Appearance = screen.Appearance
	ExitError  = screen.ExitError
	GuestKey   = screen.GuestKey
	Hall       = screen.Hall
	Live       = screen.Live
	Model      = screen.Model
	Options    = screen.Options
	Picture    = screen.Picture
	Recording  = screen.Recording
	Return     = screen.Return
	Seat       = screen.Seat
	Terminal   = screen.Terminal
	Walk       = screen.Walk
)

const (
	InsteadOfLab       = screen.InsteadOfLab
	InsteadOfServe     = screen.InsteadOfServe
	InsteadOfLive      = screen.InsteadOfLive
	InsteadOfRecording = screen.InsteadOfRecording
	Newest             = screen.Newest
)

var (
	Actions                   = screen.Actions
	ActionsWith               = screen.ActionsWith
	CheckMarks                = screen.CheckMarks
	CheckTerminal             = screen.CheckTerminal
	Colourless                = screen.Colourless
	CrashDir                  = screen.CrashDir
	DefaultHTTP               = screen.DefaultHTTP
	HistoryFile               = screen.HistoryFile
	NewHall                   = screen.NewHall
	NewRecording              = screen.NewRecording
	NewRecordingWithoutReport = screen.NewRecordingWithoutReport
	ProgressFile              = screen.ProgressFile
	ProgressText              = screen.ProgressText
	Run                       = screen.Run
	RunNotes                  = screen.RunNotes
)
