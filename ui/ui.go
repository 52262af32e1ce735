// Package ui is the screen of raftviz. It is a Bubble Tea program that draws the views of a session, and turns keys and
// the mouse into command lines that the session runs. So everything that a key does can also be typed, written in a
// script, and saved.
//
// This package has the names that other programs use, and connects four parts below internal:
//
//	screen  ←  teach/lessons  ←  teach/class, pictures
//
// Its types are no aliases of theirs. So a part can export a name to another part without releasing it.
//
// README.md in this folder has a line for each package below it.
package ui

import (
	"errors"

	"github.com/muesli/termenv"

	"raftviz/cluster/say"
	"raftviz/ui/config"
	"raftviz/ui/lang"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/rescued"
	"raftviz/walkthrough"
)

// Appearance has the settings of the screen. The zero value has the defaults.
type Appearance struct {
	// Language is the language of the screen. The zero value is English.
	lang.Language
	// Theme is the name of a theme, "" for auto.
	Theme string
	// ASCII is set if the screen may have only ASCII characters.
	ASCII bool
	// Unicode keeps the other signs even in a terminal that draws them wrongly.
	Unicode bool
	// NoMouse is set if the terminal keeps the mouse for itself.
	NoMouse bool
	// NoMotion is set if the screen shows only still pictures.
	NoMotion bool
	// View is the name of the view at the start, "" for the first one: the ring, and in a picture the row.
	View string
	// Speed is the speed of playing, as a multiple of four steps a second. 0 stands for 1.
	Speed float64
	// Keys has the keys of actions that do not have their default keys, by the name of the action.
	// The values must come from package config, which checks them.
	Keys map[string][]string
	// PageURL is the address of raftviz's page for links, "" for none.
	PageURL string
	// Numbers and NoNumbers fix the level with which each ring begins. Without them, the kind of screen decides.
	Numbers, NoNumbers bool
}

// Check returns an error if the theme, the view or the speed does not exist.
func (a Appearance) Check() error { return a.inner().Check() }

func (a Appearance) inner() screen.Appearance {
	return screen.Appearance{
		Language: a.Language, Theme: a.Theme, ASCII: a.ASCII, Unicode: a.Unicode, NoMouse: a.NoMouse, NoMotion: a.NoMotion,
		View: a.View, Speed: a.Speed, Keys: a.Keys, PageURL: a.PageURL, Numbers: a.Numbers, NoNumbers: a.NoNumbers,
	}
}

// forScreen returns the appearance of a screen with keys, which starts with the ring.
func (a Appearance) forScreen() screen.Appearance {
	inner := a.inner()
	inner.StartsWithRing = true
	return inner
}

// ExitError is an error with the exit status of the program.
type ExitError struct {
	Code int
	// Err is nil if there is nothing to print.
	Err error
}

func (e *ExitError) Error() string { return e.In(say.Printer{}) }

// In returns the error in the language of the printer.
func (e *ExitError) In(p say.Printer) string { return (*screen.ExitError)(e).In(p) }

func (e *ExitError) Unwrap() error { return e.Err }

// withStatus returns an error of a part. If it has an exit status, the result is an *ExitError.
func withStatus(err error) error {
	if exit, ok := errors.AsType[*screen.ExitError](err); ok {
		return (*ExitError)(exit)
	}
	return err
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
func CheckTerminal(instead say.Word) error { return withStatus(screen.CheckTerminal(instead)) }

// Colourless reports whether the terminal has no colours, or NO_COLOR is set.
func Colourless() bool { return screen.LocalDisplay().Colours == termenv.Ascii }

// Colours corrects the profile that termenv has detected for a terminal with these variables, such as TERM=screen.
func Colours(detected termenv.Profile, getenv func(string) string) termenv.Profile {
	return display.Colours(detected, getenv)
}

// Actions returns the actions of all keys, for the configuration file.
func Actions() []config.Action { return ActionsWith(nil) }

// ActionsWith returns the actions with the keys that they have if the user has configured these keys.
func ActionsWith(keys map[string][]string) []config.Action { return screen.ActionsWith(keys) }

// CrashDir returns the directory for the files that a crash leaves.
func CrashDir() string { return cmdrunner.CrashDir }

// HistoryFile returns the file for the lines that are typed at the prompt, "" if the user has no directory for it.
func HistoryFile() string { return screen.HistoryFile() }

// UnsavedDir returns the folder of the sessions that ended without saving, "" if the user has no directory for it.
func UnsavedDir() string { return rescued.Dir() }

// ProgressFile returns the file with the reader's progress in the lessons, "" if the user has no directory for it.
func ProgressFile() string { return screen.ProgressFile() }

// ProgressText returns the reader's progress in a lesson, "" if they have not begun it.
func ProgressText(l *walkthrough.Lesson, p *walkthrough.Progress) string {
	return lessons.ProgressText(l, p)
}
