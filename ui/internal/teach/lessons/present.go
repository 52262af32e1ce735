package lessons

import (
	"cmp"
	"strings"

	"raftviz/cluster/command"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/internal/screen"
	"raftviz/walkthrough"
)

// PresentationFile returns the file through which the speaker's notes follow a presentation.
func PresentationFile() string { return config.StateFile("presented.toml") }

// openPresented presents a lesson from its first step. That does not change the speaker's own progress.
func openPresented(m *screen.Model, w Walk) {
	w.Progress, _ = walkthrough.OpenProgress("") // it reads no file
	askBeforeLoss(m, func(m *screen.Model) { m.Open(Show(withOwnPresentation(w))) })
}

func withOwnPresentation(w Walk) Walk {
	w.Presents, w.endsPresentation = walkthrough.Present(PresentationFile()), true
	return w
}

func (l *lessonMode) Close() (err error) {
	if l.endsPresentation {
		err = l.walk.Presents.End()
	}
	return cmp.Or(err, l.reader.Close())
}

// From this size on, a terminal could have letters that are twice as large.
const largeWidth, largeHeight = 2 * frame.FullWidth, 2 * frame.FullHeight

// advisePresenter says what else a teacher can use.
func (l *lessonMode) advisePresenter(m *screen.Model) {
	advice := []string{m.T("For your notes, run “raftviz walk --notes” in a second terminal.")}
	if !m.Role().Rights().Presents { // else the header says how to join
		advice = append(advice, m.F("To let students join, present with “raftviz serve %s”.", l.argument()))
	}
	if size := m.Layout().Screen; size.W >= largeWidth && size.H >= largeHeight {
		advice = append(advice, m.T("For a projector, enlarge the font: 80×24 characters are enough."))
	}
	m.OpenText(m.T("for the teacher …"), strings.Join(advice, "\n"))
}

// argument returns what names the lesson on the command line.
func (l *lessonMode) argument() string {
	if l.walk.Lesson.Presented().Own {
		return l.walk.Lesson.Name
	}
	return command.Quote(l.walk.Lesson.File)
}
