package ui

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/charmbracelet/lipgloss"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/link"
	"raftviz/ui/internal/walk"
	"raftviz/walkthrough"
)

// This file gives a screen to other people, as a link or as a picture, and opens links.

// openLink opens the screen that the fragment of a link describes.
func openLink(m *Model, fragment string) {
	l, err := link.Parse(fragment)
	switch {
	case err != nil:
	case l.Lesson != "":
		err = openLinkedLesson(m, l)
	case l.Session != "":
		m.prepare("", func(ctx context.Context) (Options, error) {
			o, err := replayLink(l, func(done, total int) error {
				m.engine.replay.Store(&replayed{done, total})
				yield()
				return ctx.Err()
			})
			return o, badLink(m, err)
		})
	case exampleNamed(l.Example) == nil:
		err = say.Errorf("there is no example %.30q", l.Example)
	default:
		showExample(l.Example)(m)
	}
	if err != nil {
		m.showError(m.Say(badLink(m, err)))
	}
}

// badLink returns the error of a link as one short line, nil for nil.
func badLink(m *Model, err error) error {
	if err == nil {
		return nil
	}
	first, _, _ := strings.Cut(m.Say(err), "\n")
	return say.Errorf("bad link: %.200s", say.Printable(first))
}

func openLinkedLesson(m *Model, l link.Link) error {
	course, progress := m.course()
	w := Walk{Lesson: course.Find(l.Lesson), Course: course, Progress: progress}
	switch {
	case w.Lesson == nil:
		return say.Errorf("there is no lesson %.30q", l.Lesson)
	case l.Step == 0 || l.Step > len(w.Lesson.Steps):
		return say.Errorf("the lesson has the steps 1 to %d", len(w.Lesson.Steps))
	case l.Step != link.NoStep:
		w.linked = &walk.Position{Step: l.Step - 1, Ran: l.Ran || len(w.Lesson.Steps[l.Step-1].Lines) == 0}
	}
	m.show(Options{Walk: &w})
	return nil
}

// replayLink runs the session of a link, and returns the options for its screen.
func replayLink(l link.Link, progress func(done, total int) error) (Options, error) {
	page, ok := frame.ParsePage(l.View)
	if !ok && l.View != "" || page == frame.ReportPage {
		return Options{}, say.Errorf("there is no view %.30q", l.View)
	}
	limits := guestLimits
	limits.Kept = 2 * limits.Steps // a link can show any of its steps
	s, compared, err := session.Shared(l.Session, limits, progress)
	if err != nil {
		return Options{}, err
	}
	if l.Step != link.NoStep {
		_, err = s.Do(fmt.Sprintf("goto %d", l.Step))
	}
	node := view.NodeID(l.Node)
	if err == nil && node != 0 && s.View().Node(node) == nil {
		err = say.Errorf("there is no %v", node)
	}
	if err != nil {
		return Options{}, cmp.Or(err, s.Close())
	}
	return Options{Session: s, linked: &linkedMode{page: page, node: node, compared: compared}}, nil
}

// linkedMode is a lab that began as the session of a link.
type linkedMode struct {
	labMode
	page     frame.Page
	node     view.NodeID
	compared *say.Text
}

func (l *linkedMode) start(m *Model, lines []string) {
	m.begin(lines[0], func(outcome) {
		m.follow(0)
		m.page, m.selected, m.pinned = l.page, cmp.Or(l.node, m.selected), l.node != 0
		m.showNote(m.joined(m.T("opened from a link"), m.Say(l.compared)))
	})
}

// share shows a link to the screen, and copies it.
func share(m *Model) {
	l, err := linkTo(m)
	if err != nil {
		m.showError(m.F("%s: %v", "share", err))
		return
	}
	page := m.appearance.PageURL + "#"
	address := page + l.String()
	text := address
	if n, ok := m.mode.(*narrator); ok && n.example != nil {
		example := link.Link{Example: n.example.name, Step: link.NoStep}
		text += "\n\n" + m.T("This link plays the example from its beginning:") + "\n" + page + example.String()
	}
	if m.walk != nil && l.Lesson == "" {
		text += "\n\n" + m.T("This link has the cluster, but not the text of the lesson.")
	}
	if strings.HasPrefix(page, "file:") {
		text += "\n\n" + m.T("This link names a file on your computer. Others paste it after :open in their raftviz.")
	}
	m.overlay = &pager{Dialog: frame.Dialog{Title: m.T("a link to this screen")}, lines: textLines(text), text: address}
	m.copy(address)
}

// linkTo pauses the screen, and returns the link to it.
func linkTo(m *Model) (link.Link, error) {
	w, traits := m.walk, m.mode.traits()
	switch {
	case m.appearance.PageURL == "":
		return link.Link{}, say.Errorf(`write the address of raftviz's page into the configuration: page = "https://…"`)
	case m.running != nil:
		return link.Link{}, say.Errorf("%s", whyBusy(m))
	case w != nil && linkable(w.Lesson) && !m.away():
		return link.Link{Lesson: w.Lesson.Name, Step: min(w.Step+1, len(w.Lesson.Steps)), Ran: w.Ran || w.Current() == nil}, nil
	case traits.readOnly || traits.realTime:
		return link.Link{}, say.Errorf("a link can repeat only a lab or a lesson")
	}
	m.play.Pause()
	text, err := m.engine.saved()
	if len(text) > link.MaxSession {
		err = say.Errorf("the session has %d bytes; at most %d are allowed", len(text), link.MaxSession)
	}
	l := link.Link{Session: text, Step: m.at, View: m.page.String()}
	if m.node() != nil {
		l.Node = int(m.selected)
	}
	return l, cmp.Or(err, guestLimits.CheckScript(text))
}

// linkable reports whether the page has a lesson. It has only raftviz's own course.
func linkable(l *walkthrough.Lesson) bool { return l.Key() == l.Name }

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
