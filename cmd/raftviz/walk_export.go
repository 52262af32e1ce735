package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"raftviz/cluster/say"
	"raftviz/ui/lang"
	"raftviz/ui/pictures"
	"raftviz/walkthrough"
)

func newWalkExport(in lang.Language) *cobra.Command {
	p := picture{size: "100x30"} // its text can be read on A4 and Letter
	var text, noAnswers bool
	c := &cobra.Command{
		Use:   "export NAME|FILE|DIR -o FILE.html|DIR",
		Short: in.T("write a handout with the lesson's text and a picture after each step"),
		Long: in.T("raftviz walk export runs a lesson without a terminal, and writes it as one HTML file, for the screen and\n" +
			"for paper. The file needs no network. With --no-answers, it is a worksheet: it has the questions, but\n" +
			"not the answers. The lessons of a folder become one handout.\n\n" +
			"If the name after -o does not end in .html, it is a folder. The lesson is then written as Markdown, and\n" +
			"each picture as SVG. The same lesson always gives the same bytes."),
		Example: "  raftviz walk export election -o election.html\n  raftviz walk export election --no-answers -o worksheet.html",
		Args:    oneArgument(1, "lessons", "walk export NAME|FILE|DIR -o FILE.html"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := p.read(c, ""); err != nil {
				return err
			}
			if !c.Flags().Changed("theme") {
				p.Picture.Theme = "light" // for paper
			}
			ctx, stop := untilInterrupted(c.Context())
			defer stop()
			hasAnswers := func(l *walkthrough.Lesson) bool {
				return !noAnswers && (c.Flags().Changed("no-answers") || !l.Withholds)
			}
			own := walkthrough.Own(p.look.Language.Code())
			if info, err := os.Stat(args[0]); err == nil && info.IsDir() && own.Find(args[0]) == nil {
				return p.exportFolder(ctx, args[0], text, hasAnswers)
			}
			_, lesson, err := own.Open(args[0], os.Stdin)
			if err != nil {
				return err
			}
			return p.ExportLesson(ctx, lesson, text, hasAnswers(lesson), p.out)
		},
	}
	p.pictureFlags(in, c, in.T("write to `FILE.html`, or into a folder"))
	c.Flags().BoolVar(&text, "text", false, in.T("also draw the lesson's text, beside the cluster"))
	c.Flags().BoolVar(&noAnswers, "no-answers", false, in.T("write a worksheet, which has the questions without the answers (default: if the lesson has withhold)"))
	return c
}

// exportFolder writes the lessons of a folder as one handout.
func (p *picture) exportFolder(ctx context.Context, dir string, withText bool, hasAnswers func(*walkthrough.Lesson) bool) error {
	if filepath.Ext(p.out) != ".html" {
		return say.Errorf("%q does not end in .html; the lessons of a folder become one HTML file", p.out)
	}
	course, err := walkthrough.OpenDir(dir)
	if err != nil {
		return err
	}
	bar, all := newBar(int64(len(course.Lessons)), "lessons", "export"), make([]pictures.DrawnLesson, len(course.Lessons))
	defer func() { _ = bar.Clear() }()
	for i, l := range course.Lessons {
		if all[i], err = p.DrawLesson(ctx, l, withText, hasAnswers(l)); err != nil {
			return err
		}
		if l.Withholds && !hasAnswers(l) {
			_ = bar.Clear()
			fmt.Fprintln(os.Stderr, say.Printable(l.File)+": it has withhold, so it is a worksheet without answers")
		}
		_ = bar.Add(1)
	}
	return pictures.WriteHandout(p.out, filepath.Base(filepath.Dir(course.Lessons[0].Key())), all...)
}
