package pictures

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/paint"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file draws lessons without a terminal.

// ExportLesson writes a lesson for readers without the program. If the name `to` ends in .html, it writes one HTML file:
// see WriteHandout. Otherwise `to` is a directory, which ExportLesson creates if needed. The text goes to NAME.md, and the
// screen after each step to NAME-01.svg, NAME-02.svg and so on. If withText is set, the pictures include the text of the
// step. If a check of the lesson fails, ExportLesson returns the error and writes nothing. It ignores Script and Node.
func (p Picture) ExportLesson(ctx context.Context, l *walkthrough.Lesson, withText, answers bool, to string) error {
	one := filepath.Ext(to) == ".html"
	switch {
	case one || answers:
	case l.Withholds:
		return say.Errorf("%q does not end in .html; a lesson with withhold needs --no-answers=false for a folder", to)
	default:
		return say.Errorf("%q does not end in .html; --no-answers writes only HTML files", to)
	}
	inputs, text := []string{l.File, "-"}, filepath.Join(to, l.Name+".md")
	if err := disk.CheckOutput(text, inputs...); err != nil {
		return err
	}
	if namesDocument(to) {
		return say.Errorf("%q is not a kind of file that walk export writes; give FILE.html, which a browser can print as PDF, or a folder", to)
	}
	if _, err := walkthrough.Open(text, nil); err == nil {
		return say.Errorf("%s: the handout would replace this lesson; give another folder", text)
	}
	drawn, err := p.DrawLesson(ctx, l, withText, answers)
	if err != nil {
		return err
	}
	if one {
		return WriteHandout(to, l.Title, drawn)
	}
	if err := os.MkdirAll(to, 0o755); err != nil {
		return err
	}
	picture := func(step int) string { return fmt.Sprintf("%s-%02d.svg", l.Name, step+1) }
	link := func(step int) string { return url.PathEscape(picture(step)) }
	earlier, _ := os.ReadFile(text)
	for i := range drawn.pictures {
		if err := checkExported(filepath.Join(to, picture(i)), earlier, link(i)); err != nil {
			return err
		}
	}
	if err := checkExported(text, earlier, link(0)); err != nil {
		return err
	}
	for i, svg := range drawn.pictures {
		if err := disk.WriteOutput(filepath.Join(to, picture(i)), []byte(svg), inputs...); err != nil {
			return err
		}
	}
	return disk.WriteOutput(text, []byte(drawn.HandoutIn(say.Printer{Translate: lang.Of(l.Language).T}, drawn.right, link)), inputs...)
}

// DrawnLesson is a lesson for a handout, with the picture and the right choice of each step.
type DrawnLesson struct {
	*walkthrough.Lesson
	pictures   []string
	right      []int
	hasAnswers bool
}

// DrawLesson checks a lesson, and draws it in its own language. Its arguments are those of ExportLesson.
func (p Picture) DrawLesson(ctx context.Context, l *walkthrough.Lesson, withText, answers bool) (DrawnLesson, error) {
	if err := l.Check(ctx); err != nil {
		return DrawnLesson{}, err
	}
	l, p.Language = l.For(walkthrough.Audience{Withholds: l.Withholds && !answers}), lang.Of(l.Language)
	pictures, results, err := p.drawSteps(l, withText, answers)
	if err := cmp.Or(err, ctx.Err()); err != nil {
		return DrawnLesson{}, err
	}
	right := make([]int, len(results))
	for i, r := range results {
		right[i] = r.Right.Number(l.Steps[i].Question)
	}
	return DrawnLesson{withOutputs(l, results), pictures, right, answers}, nil
}

// checkExported refuses to replace a file, unless it belongs to an earlier export. The text of that export then has the link.
func checkExported(path string, text []byte, link string) error {
	if _, err := os.Lstat(path); err == nil && !bytes.Contains(text, []byte("]("+link+")\n")) {
		return say.Errorf("%s: the handout would replace this file; give another folder", path)
	}
	return nil
}

// drawSteps returns a picture of the panes after each step, and the result of each step.
// Unless answers is set, a question or a task is drawn before its commands run. A closed step gets no picture.
func (p Picture) drawSteps(l *walkthrough.Lesson, withText, answers bool) (pictures []string, results []lessonstate.Result, err error) {
	h, err := p.startLesson(l)
	if err != nil {
		return nil, nil, err
	}
	defer func() { err = errors.Join(err, h.Close()) }()
	h.HideKeys()
	pictures, results = make([]string, len(l.Steps)), make([]lessonstate.Result, len(l.Steps))
	for i, s := range l.Steps {
		if s.ClosedBy > 0 {
			continue
		}
		if s.Task == nil || answers {
			if h.goTo(h.Model, lessonstate.Position{Step: i, Ran: true}); len(h.walk.Done) <= i {
				return nil, nil, errors.New(h.Status.Current().Note)
			}
			results[i] = h.walk.Done[i]
		}
		if asks := s.Task != nil || s.Question != nil; asks && !answers {
			h.goTo(h.Model, lessonstate.Position{Step: i})
		}
		pictures[i] = h.drawPanes(withText).SVG(p.look())
	}
	return pictures, results, nil
}

// drawPanes returns the picture of the shown step.
func (h *headlessLesson) drawPanes(withText bool) *grid.Grid {
	if !withText {
		defer h.SwitchTo(h.Mode())
		h.SwitchTo(withoutText{screen.Lab(), h.walk})
	}
	return panesOf(h.Draw(), h.Layout(), withText)
}

// withoutText is the mode of a picture that has only the cluster of a lesson.
type withoutText struct {
	screen.Mode
	walk *lessonstate.Walk
}

// Show makes the frame a slide with an empty text, which keeps the marks.
func (w withoutText) Show(m *screen.Model, f *frame.Frame) {
	w.walk.Conceal(f)
	f.Lesson = w.walk.Shown(m.Language, false)
	bare := *f.Lesson.Step
	bare.Question, bare.Task = nil, nil
	f.Lesson.Step, f.Lesson.Presented, f.Lesson.HidesText = &bare, true, true
	w.Mode.Show(m, f)
}

// panesOf returns the panes of a screen without the status and the rows around them, which can name keys.
func panesOf(whole *grid.Grid, l frame.Layout, withText bool) *grid.Grid {
	top, bottom := l.Lesson.Bottom(), l.Faults.Bottom()
	if withText {
		top = l.Lesson.Y
	}
	if bottom == l.Status.Bottom() && l.Status.W == l.Screen.W {
		bottom = l.Status.Y
	}
	whole.Canvas().Sub(l.Status).Clear()
	if l.HasFrames {
		closeFrames(whole.Canvas(), &l, top)
	}
	return whole.Rows(top, bottom)
}

// closeFrames draws the frames from row top on again, without the header and the timeline in their borders. None is lit.
func closeFrames(c grid.Canvas, l *frame.Layout, top int) {
	c.Sub(l.Header).Clear()
	c.Sub(l.Panes[frame.TimelinePane]).Clear()
	c.Restyle(paint.Replacing(paint.LitFrame, paint.Frame))
	var frames []grid.Rect
	for _, p := range l.Panels() {
		if p.Y -= top; p.Y >= 0 {
			frames = append(frames, p.Rect)
		}
	}
	c.Sub(grid.Rect{Y: top, W: c.W(), H: c.H() - top}).Frames(paint.Frame, frames...)
}

// withOutputs returns a copy of a lesson in which the text of each step ends with what its commands have printed, as on
// the screen.
func withOutputs(l *walkthrough.Lesson, results []lessonstate.Result) *walkthrough.Lesson {
	printed := *l
	printed.Steps = slices.Clone(l.Steps)
	for i := range printed.Steps {
		s := &printed.Steps[i]
		if s.HidesOutput {
			continue
		}
		s.After = slices.Concat(s.After, say.Each(results[i].Outputs, codeBlock))
	}
	return &printed
}

func codeBlock(text string) walkthrough.Block {
	span := walkthrough.Span{Text: strings.TrimRight(text, "\n"), Style: walkthrough.Literal}
	return walkthrough.Block{Kind: walkthrough.Code, Spans: []walkthrough.Span{span}}
}

// headlessLesson is a screen without a terminal that shows a lesson.
type headlessLesson struct {
	screen.Headless
	walk *lessonstate.Walk
	// goTo shows a position of the lesson.
	goTo func(m *screen.Model, p lessonstate.Position)
}

// startLesson returns a screen at the first step of a lesson. The caller closes it.
func (p Picture) startLesson(l *walkthrough.Lesson) (*headlessLesson, error) {
	progress, err := walkthrough.OpenProgress("")
	if err != nil {
		return nil, err
	}
	o, goTo := lessons.Drive(lessons.Walk{Lesson: l, Progress: progress})
	h, err := p.newScreen(o)
	if err != nil {
		return nil, err
	}
	return &headlessLesson{h, h.Mode().Lesson(), goTo}, nil
}
