package ui

import (
	"context"
	"io"
	"time"

	"raftviz/ui/pictures"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// Picture draws the screen without a terminal, after a script has run. The same script gives the
// same bytes.
//
// If a line of the script fails, the result is a *script.Error with its number. A violated
// property is no failure: the picture shows it.
type Picture struct {
	// Script is the path of the script, "-" for the standard input.
	Script string
	// Recording is the recording of a real cluster, instead of a script; nil for none.
	Recording *Recording
	// Width and Height are the size of the screen in columns and rows.
	Width, Height int
	// Node is the selected node, 0 for the one that acted last.
	Node int
	// From is the step at which a recording begins.
	From int
	Appearance
}

// Newest stands for the newest step in the parameter `at` of Screenshot.
const Newest = pictures.Newest

func (p Picture) inner() pictures.Picture {
	return pictures.Picture{
		Script: p.Script, Recording: (*screen.Recording)(p.Recording), Width: p.Width, Height: p.Height,
		Node: p.Node, From: p.From, Appearance: p.Appearance.inner(),
	}
}

// Screenshot runs the script, and returns a picture of the screen that shows step `at`. The
// extension of file decides the format, SVG for .svg and text for .txt. Screenshot does not write
// the file.
func (p Picture) Screenshot(at int, file string) (picture string, err error) {
	picture, err = p.inner().Screenshot(at, file)
	return picture, withStatus(err)
}

// Record writes a recording of the screen while the script runs, as asciicast v2. For each
// command it has frames of the steps, and a last frame that stays for the time pace.
func (p Picture) Record(to io.Writer, pace time.Duration) error {
	return withStatus(p.inner().Record(to, pace))
}

// RecordSVG writes the same frames as Record, as a picture that plays again and again.
func (p Picture) RecordSVG(to io.Writer, pace time.Duration) error {
	return withStatus(p.inner().RecordSVG(to, pace))
}

// ExportLesson writes a lesson for readers without the program. If the name `to` ends in .html, it writes one HTML file.
// Otherwise `to` is a directory, which ExportLesson creates if needed. The text goes to NAME.md, and the
// screen after each step to NAME-01.svg, NAME-02.svg and so on. If withText is set, the pictures include the text of the
// step. If a check of the lesson fails, ExportLesson returns the error and writes nothing. It ignores Script and Node.
func (p Picture) ExportLesson(ctx context.Context, l *walkthrough.Lesson, withText, answers bool, to string) error {
	return withStatus(p.inner().ExportLesson(ctx, l, withText, answers, to))
}

// CheckPictures draws each step of a lesson at 80×24, without a terminal. It returns an error for the first mark whose item is
// not visible together with its text, and a warning for each step whose picture lacks its ring, a crash or a cut. The lesson
// must have passed its own Check.
func CheckPictures(l *walkthrough.Lesson) (warnings []error, err error) {
	warnings, err = pictures.Check(l)
	return warnings, withStatus(err)
}
