package lessons

import (
	"cmp"
	"strings"

	"raftviz/cluster/command"
	"raftviz/ui/config"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// PresentationFile returns the file through which the speaker's notes follow a presentation.
func PresentationFile() string { return config.StateFile("presented.toml") }

// openPresented presents a lesson from its first step. That does not change the speaker's own progress.
func openPresented(m *screen.Model, w Walk) {
	w.Lesson = w.Lesson.Read()
	w.Progress, _ = walkthrough.OpenProgress("") // it reads no file
	openOrAsk(m, withOwnPresentation(w))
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

// From this size on, a slide fills less than two thirds of the screen.
const largeWidth, largeHeight = 150, 40

// adviseFont returns the advice for a terminal that is much larger than a slide, "" for any other.
func adviseFont(m *screen.Model) string {
	if size := m.Layout().Screen; size.W < largeWidth || size.H < largeHeight {
		return ""
	}
	return m.T("A larger font fills the screen with the slide: 80×24 characters are enough.")
}

// mentionFont shows the advice about the font once, as soon as the status row is free.
func (l *lessonMode) mentionFont(m *screen.Model) {
	isAtRest := !m.Busy() && !m.Player.On() && !l.walk.Running && m.Status.Current().Note == ""
	if l.walk.Presents != nil && !l.hasMentionedFont && isAtRest && adviseFont(m) != "" {
		l.hasMentionedFont = true
		m.Status.ShowNote(adviseFont(m))
	}
}

// advisePresenter says what else a teacher can use.
func (l *lessonMode) advisePresenter(m *screen.Model) {
	advice := []string{m.T("For your notes, run “raftviz walk --notes” in a second terminal.")}
	if !m.Role().Rights().Presents { // else the header says how to join
		advice = append(advice, m.F("To let students join, present with “raftviz serve %s”.", l.argument()))
	}
	if font := adviseFont(m); font != "" {
		advice = append(advice, font)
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
