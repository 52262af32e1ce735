// Package teach is the group of the packages for teaching: lessons on the screen, slides, notes, classes and hand-ins.
//
// A package belongs here if only a lesson or a class needs it. It may import the groups screen and pane. Three public packages also
// serve teaching: walkthrough reads lessons, ui/lessons/lessonview draws their text, and classroom is the SSH server.
package teach
