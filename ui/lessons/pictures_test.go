package lessons

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/scene"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file has the laws for the pictures of the course, on the smallest screen.

func openOwn(t *testing.T, l *walkthrough.Lesson, a screen.Appearance) *lessonScreen {
	t.Helper()
	p, err := walkthrough.OpenProgress("")
	if err != nil {
		t.Fatal(err)
	}
	return openWith(t, frame.FullWidth, frame.FullHeight, Walk{Lesson: l, Progress: p}, a)
}

func (s *lessonScreen) goTo(p lessonstate.Position) { s.Send(func() { s.lesson().walkTo(s.M, p) }) }

func (s *lessonScreen) failf(format string, args ...any) {
	s.T.Helper()
	s.T.Errorf("step %d: %s:\n%s", walkOf(s.M).Step+1, fmt.Sprintf(format, args...), s.M.View())
}

// The short form has all lessons in English.
func TestEachPictureOfTheCourseKeepsTheLaws(t *testing.T) {
	for _, language := range lang.Languages() {
		if language.Code() != "en" && !labtest.Long() {
			continue
		}
		frametest.Speak(t, language)
		for _, l := range labtest.Sample(walkthrough.Own(language.Code()).All(), 12) {
			t.Run(language.Code()+"/"+l.Name, func(t *testing.T) {
				s := openOwn(t, l, screen.Appearance{Language: language, NoMotion: true})
				for i := range l.Steps {
					s.checkStep(i)
				}
			})
		}
	}
}

// checkStep checks a step before and after its commands, and with each answer to its question.
func (s *lessonScreen) checkStep(i int) {
	w := walkOf(s.M)
	step := &w.Lesson.Steps[i]
	s.goTo(w.Beginning(i))
	s.checkNothingIsCutOff()
	s.checkSubjectIsDrawn()
	framed := s.M.Frame().Selected
	wasLeader := s.M.Viewer.View().Leader() == framed
	if step.Question != nil {
		s.checkNamedEntriesAreShown(step)
		s.checkNothingPointsAtTheAnswer()
	}
	s.goTo(lessonstate.Position{Step: i, Ran: true})
	s.checkNothingIsCutOff()
	s.checkSubjectIsDrawn()
	if step.Question == nil {
		return
	}
	isFramed := func(option int) bool { return textOf(step.Question.Options[option].Text) == framed.String() }
	if slices.ContainsFunc(w.Done[i].Right.Options(), isFramed) && !wasLeader {
		s.failf("the heavy frame was on the answer, %v", framed)
	}
	for option := range step.Question.Options {
		w.Answers[i] = lessonstate.ChoiceOf(option)
		if q := step.Question; q.Several { // this box and the next are wrong; the reasons for more boxes can need scrolling
			w.Answers[i] = w.Done[i].Right.Press(q, option).Press(q, (option+1)%len(q.Options))
		}
		s.checkNothingIsCutOff()
	}
}

// checkSubjectIsDrawn reads the picture for each fault that is in effect, and looks for the item of each mark.
func (s *lessonScreen) checkSubjectIsDrawn() {
	s.T.Helper()
	f, l := s.M.Frame(), s.M.Layout()
	picture := drawInto(f, l.Screen.W, l.Screen.H).Rows(l.Lesson.Bottom(), l.Keys.Y).Render(grid.Plain())
	for _, m := range f.Lesson.Marks {
		if len(f.AreasOf(m)) == 0 {
			s.failf("%v is not visible", m)
		}
	}
	for _, n := range f.View().Nodes {
		if !n.Up && !n.Removed && !regexp.MustCompile(n.ID.String()+` ?([✗▼◐]|crashed)`).MatchString(picture) {
			s.failf("%v is not drawn as down", n.ID)
		}
		for _, other := range f.View().Nodes {
			isCut := f.View().Links.Between(n.ID, other.ID) != nil && !n.Removed && !other.Removed
			if isCut && !cutSign.MatchString(picture) {
				s.failf("no cut is drawn between %v and %v", n.ID, other.ID)
			}
		}
	}
}

// cutSign matches a wall, the sides or a cut link in the ring, and a wall or a cut in the row of the faults.
var cutSign = regexp.MustCompile(`══|║|A: n\d|[│┃╭┏]A[ ─━]|[ ─] ┃ (partition ┃|\p{Han}+ ┃)? |n\d[→↔]n\d`)

func TestEachSlideOfTheCourseShowsItsSubject(t *testing.T) {
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 12) {
		t.Run(l.Name, func(t *testing.T) {
			s := present(t, frame.FullWidth, frame.FullHeight, l)
			w := walkOf(s.M)
			for at := w.Beginning(0); at.Step < len(l.Steps); at = w.After(at) {
				s.goTo(at)
				for _, size := range [][2]int{{120, 35}, {200, 55}, {frame.FullWidth, frame.FullHeight}} {
					s.Resize(size[0], size[1])
					s.checkSubjectIsDrawn()
				}
			}
		})
	}
}

func textOf(spans []walkthrough.Span) string { return walkthrough.Block{Spans: spans}.String() }

// cutOff matches a sentence that ends in "…", and a verdict without its property. Keys, values and names may be cut.
var cutOff = regexp.MustCompile(`([a-z]+[,;:]? ){3}[a-z]*…|\p{Han}{3}[^ ]*…|的 [a-z]*…|✗ (\d )?violated|✗ 被违反`)

func (s *lessonScreen) checkNothingIsCutOff() {
	s.T.Helper()
	f := s.M.Frame()
	picture := drawInto(f, frame.FullWidth, frame.FullHeight).Render(grid.Plain())
	if cut := cutOff.FindString(picture); cut != "" {
		s.failf("%q is cut off", cut)
	}
	if scene.Clipped(f, frame.FullWidth, frame.FullHeight) {
		s.failf("the status is cut off")
	}
	if heading := strings.Split(picture, "\n")[s.M.Layout().Lesson.Y]; strings.Contains(heading, "─ J ") || strings.Contains(heading, "─ K ") {
		s.failf("the text does not fit")
	}
}

// namedEntry matches the index of an entry in a text: 2/5, entry 5 or index 5.
var namedEntry = regexp.MustCompile(`(?:\b\d+/|(?:[Ee]ntry|index|条目|索引) (?:\d+/)?)(\d+)\b`)

// checkNamedEntriesAreShown checks the entries that a step names before its question is answered, as far as a log has them.
// The view logs must have their rows. Other views must have their positions, or their numbers after a label.
func (s *lessonScreen) checkNamedEntriesAreShown(step *walkthrough.Step) {
	text := textOf(step.Question.Text)
	for _, b := range step.Before {
		text += " " + b.String()
	}
	isLogs := s.M.Frame().Page == frame.LogsPage
	for _, o := range step.Question.Options {
		if isLogs { // another view could show the number of an option only by giving the answer
			text += " " + textOf(o.Text)
		}
	}
	room := s.M.Layout().Lesson
	picture := strings.Join(strings.Split(s.M.View(), "\n")[room.Y+room.H:frame.FullHeight-2], "\n")
	for _, found := range namedEntry.FindAllStringSubmatch(text, -1) {
		index, _ := strconv.ParseUint(found[1], 10, 64)
		exists := slices.ContainsFunc(s.M.Viewer.View().Nodes, func(n *view.Node) bool { return n.Log.Entry(index) != nil })
		shown := `(\d/|(commit|ack|at|snapshotter|entry|up to|条目|提交|索引|确认|到|截至) +)` + found[1] + `\b`
		switch s.M.Frame().Page {
		case frame.LogsPage:
			shown = `(?m)^ +` + found[1] + ` `
		case frame.ClusterPage: // the ring has a column for the index
			shown += `|(index|索引) [^\n]* ` + found[1] + ` `
		case frame.ProgressPage: // it has a cell for each entry from the first one on
			shown += `| 1…\d`
		}
		if exists && !regexp.MustCompile(shown).MatchString(picture) {
			s.failf("the picture does not show %s", found[0])
		}
	}
}

// checkNothingPointsAtTheAnswer checks that only the marks of the text are highlighted, and that no sign says what raft has
// decided about a commit or what a crash would lose.
func (s *lessonScreen) checkNothingPointsAtTheAnswer() {
	f := s.M.Frame()
	f.Lesson.Marks = nil
	g := drawInto(f, frame.FullWidth, frame.FullHeight)
	picture := g.Canvas().Sub(s.M.Layout().Panes[frame.NodesPane])
	plan, _ := ringlayout.Fit(s.M.Layout().Ring)
	for _, box := range plan.Boxes {
		if box.H == 1 { // it always has a shade in place of a border
			picture.Sub(box).Clear()
		}
	}
	isHighlighted := false
	picture.Restyle(func(style grid.Style) grid.Style {
		isHighlighted = isHighlighted || style&grid.Highlight != 0
		return style
	})
	if isHighlighted {
		s.failf("a node's box has a highlight")
	}
	s.Lacks("! held back", "A crash now")
}

// The status row names the events of each step of the cluster. The short form has one lesson.
func TestNothingIsCutOffWhileAStepPlays(t *testing.T) {
	for _, language := range lang.Languages() {
		frametest.Speak(t, language)
		lessons := walkthrough.Own(language.Code()).All()
		if labtest.Long() {
			lessons = labtest.Sample(lessons, 8)
		}
		for _, l := range lessons {
			if !labtest.Long() && (l.Name != "ready" || language.Code() != "en") {
				continue
			}
			t.Run(language.Code()+"/"+l.Name, func(t *testing.T) {
				s := openOwn(t, l, screen.Appearance{Language: language})
				for i := range l.Steps {
					s.goTo(lessonstate.Position{Step: i, Ran: true})
					s.checkEachStatus(walkOf(s.M).Passage())
				}
			})
		}
	}
}

func (s *lessonScreen) checkEachStatus(p lessonstate.Passage) {
	for at := p.From + 1; at <= p.To && !s.T.Failed(); at++ {
		if len(s.M.Viewer.Step(at).Events) == 0 {
			continue
		}
		s.Send(func() { s.lesson().showInStep(s.M, at) })
		if note := s.M.Frame().Status.Note; strings.HasSuffix(note, "…") {
			s.failf("the status %q is cut off", note)
		}
	}
}
