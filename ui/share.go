package ui

import (
	"cmp"
	"path/filepath"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/internal/link"
)

// This file gives a screen to other people, as a link or as a picture.

// share shows a link to the screen, and copies it. In an example, it copies the link to the example, unless the user has
// given commands of their own.
func share(m *Model) {
	l, err := linkTo(m)
	if err != nil {
		m.showError(m.F("%s: %v", "share", err))
		return
	}
	page := m.appearance.PageURL + "#"
	address := page + l.String()
	paragraphs := []string{address}
	switch e := m.example(); {
	case e != nil && m.hasWork():
		paragraphs = append(paragraphs, m.T("This link plays the example from its beginning:")+"\n"+page+e.link().String())
	case e != nil:
		toStep := m.T("This link shows the present step instead:") + "\n" + address
		address = page + e.link().String()
		paragraphs = []string{address, toStep}
	case l.Markdown != "":
		paragraphs = []string{m.T("This link has the whole text of the lesson, also its answers and your notes."), address}
	case m.walk != nil && l.Lesson == "":
		paragraphs = append(paragraphs, m.T("This link has the cluster, but not the text of the lesson."))
	}
	if strings.HasPrefix(page, "file:") {
		paragraphs = append(paragraphs, m.T("This link names a file on your computer. Others paste it into their raftviz."))
	}
	m.overlay = &pager{dialog.Pager{Title: m.T("a link to this screen"), Lines: dialog.TextLines(strings.Join(paragraphs, "\n\n")), Text: address}}
	m.copy(address)
}

// linkTo pauses the screen, and returns the link to it.
func linkTo(m *Model) (link.Link, error) {
	traits := m.mode.traits()
	switch {
	case m.appearance.PageURL == "":
		return link.Link{}, say.Errorf(`write the address of raftviz's page into the configuration: page = "https://…"`)
	case m.running != nil:
		return link.Link{}, say.Errorf("%s", whyBusy(m))
	case mayLinkLesson(m) && !m.away():
		return linkToLesson(m.walk)
	case traits.readOnly || traits.realTime:
		return link.Link{}, say.Errorf("a link can repeat only a lab or a lesson")
	}
	m.play.Pause()
	text, err := m.engine.Saved()
	if len(text) > link.MaxText {
		err = say.Errorf("the session has %d bytes; at most %d are allowed", len(text), link.MaxText)
	}
	l := link.Link{Session: text, Step: m.at, View: m.page.String()}
	if m.node() != nil {
		l.Node = int(m.selected)
	}
	return l, cmp.Or(err, linkLimits().CheckScript(text))
}

// saveScreenshot writes the screen into a new file.
func saveScreenshot(m *Model, args []string) {
	if len(args) != 1 || filepath.Ext(args[0]) != ".svg" {
		m.showError(m.T("screenshot: give the name of one file that ends in .svg"))
		return
	}
	picture := m.draw().SVG(lookOf(m.appearance.Theme, lipgloss.HasDarkBackground()))
	if err := disk.CreateOutput(withHome(args[0]), []byte(picture)); err != nil {
		m.showError(m.F("%s: %v", "screenshot", err))
		return
	}
	m.showNote(m.F("the picture is in %s", args[0]))
}
