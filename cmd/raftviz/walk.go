package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
	"github.com/spf13/cobra"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/transcript"
	"raftviz/internal/draft"
	"raftviz/ui/lang"
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/lessonview"
	"raftviz/ui/pictures"
	"raftviz/ui/screen"
	"raftviz/ui/screen/exit"
	"raftviz/walkthrough"
)

// walk has the values of the flags of raftviz walk.
type walk struct {
	look
	present, notes, again, task bool
}

func newWalk(in lang.Language) *cobra.Command {
	var w walk
	c := &cobra.Command{
		Use:        "walk [NAME|FILE|DIR]",
		Aliases:    []string{"walkthrough"},
		SuggestFor: []string{"lesson", "lessons", "course", "tutorial", "learn", "guide", "intro", "list", "classroom", "class", "teach"},
		Short:      in.T("open a course on etcd's raft, with a real cluster beside the text"),
		Long: in.T("raftviz walk lists the lessons of the course, with your progress. With the name or the number of a\n" +
			"lesson, it opens that lesson at the step where you left it. The screen shows the text and a cluster that\n" +
			"does what the text says.\n\n" +
			"FILE is your own lesson. DIR is a folder with lessons: raftviz opens the first one that you have not\n" +
			"finished.\n\nOn a terminal you choose a lesson from the list. In a pipe, the list is printed."),
		Example: "  raftviz walk election\n  raftviz walk --present election",
		Args:    oneArgument(0, "lessons", "walk NAME|FILE|DIR"),
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) (names []string, _ cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			for _, l := range walkthrough.Own(in.Code()).All() {
				names = append(names, l.Name+"\t"+l.Title)
			}
			return names, cobra.ShellCompDirectiveDefault // files too
		},
		RunE: func(c *cobra.Command, args []string) error {
			if _, err := w.read(c); err != nil {
				return err
			}
			switch {
			case w.notes && (w.present || len(args) > 0):
				return say.Errorf("walk: --notes cannot be used with a lesson or with --present; it follows the lesson that another terminal presents")
			case w.notes:
				endsItself.Store(true)
				return screen.RunNotes(c.Context(), lessons.PresentationFile(), w.Appearance)
			case len(args) == 0 && exit.CheckTerminal(exit.InsteadOfLab) == nil:
				return runScreen(c.Context(), screen.Options{Course: true, Presents: w.present, Appearance: w.Appearance})
			case len(args) == 0:
				return listLessons(w.Language)
			case args[0] == "-":
				return say.Errorf("walk: a lesson cannot come from standard input, because the screen reads the keys from there; \"raftviz walk check -\" runs a lesson without a screen")
			}
			return w.open(c, args[0])
		},
	}
	w.screenFlags(in, c)
	flags := c.Flags()
	flags.BoolVar(&w.present, "present", false, in.T("present the lesson: start at the first step, and also accept the keys of remote controls, pgdn and pgup"))
	flags.BoolVar(&w.notes, "notes", false, in.T("show the speaker's notes of the lesson that is presented in another terminal"))
	flags.BoolVar(&w.again, "again", false, in.T("start at the first step"))
	flags.BoolVar(&w.task, "task", false, in.T("start at the first task that you have not solved"))
	c.AddCommand(newWalkCheck(in), newWalkNew(in), newWalkExport(in))
	return c
}

// open shows a lesson.
func (w *walk) open(c *cobra.Command, name string) (err error) {
	file := screen.ProgressFile()
	if w.present {
		file = "" // a presentation does not change the speaker's own progress
	}
	progress, notSaved := walkthrough.OpenProgress(file)
	course, lesson, err := walkthrough.Find(w.Language.Code(), name, progress)
	if err != nil {
		return err
	}
	if w.task && lesson.Tasks() == nil {
		return say.Errorf("walk: %s has no task; raftviz walk lists the tasks of the course", lesson.Name)
	}
	o := lessons.Walk{Lesson: lesson, Course: course, Progress: progress, Again: w.again, AtTask: w.task}
	if w.present {
		o.Presents = walkthrough.Present(lessons.PresentationFile())
		defer func() { err = errors.Join(err, o.Presents.End()) }()
	}
	shown := lessons.Show(o)
	shown.Appearance, shown.Lessons = w.Appearance, lessons.WithLecture(o.ListLecture())
	return errors.Join(runScreen(c.Context(), shown), notSaved)
}

// listLessons prints the lessons of the course, with the user's progress below the title.
func listLessons(in lang.Language) error {
	c := walkthrough.Own(in.Code())
	progress, err := walkthrough.OpenProgress(screen.ProgressFile())
	for _, group := range walkthrough.Groups {
		fmt.Println(in.Say(group.Title))
		for _, name := range group.Names {
			printLesson(in, c.Find(name), progress)
		}
		fmt.Println()
	}
	fmt.Println(in.T("raftviz walk NAME opens a lesson at the step where you left it"))
	fmt.Println(in.T("raftviz walk NAME --task opens its next task, which has the sign ?"))
	fmt.Println(in.T("raftviz walk NAME --present presents it to a class"))
	return err
}

// printLesson prints the row of a lesson, and below it its needs, the progress and the tasks. It leaves out the lesson's
// number, which is not its place in the course.
func printLesson(in lang.Language, l *walkthrough.Lesson, progress *walkthrough.Progress) {
	head := fmt.Sprintf("  %-20s %s  ", l.Name, in.F("%2d min", l.Minutes))
	fmt.Println(head + l.Title)
	if len(l.Needs) > 0 {
		fmt.Println(strings.Repeat(" ", ansi.StringWidth(head)) + in.F("needs %s", strings.Join(l.Needs, ", ")))
	}
	if text := lessons.ProgressText(l, progress); text != "" {
		fmt.Println(strings.Repeat(" ", ansi.StringWidth(head)) + text)
	}
	for _, step := range l.Tasks() {
		sign := "? "
		if progress.Of(l).Moves(step) > 0 {
			sign = "✓ "
		}
		fmt.Println(strings.Repeat(" ", ansi.StringWidth(head)) + sign + l.Steps[step].Title)
	}
}

func newWalkCheck(in lang.Language) *cobra.Command {
	return &cobra.Command{
		Use:   "check FILE|DIR ...",
		Short: in.T("run lessons without a screen, and report errors"),
		Long: in.T("raftviz walk check runs the lessons in these files and folders without a screen, and prints the result\n" +
			"of each lesson.\n\n" +
			"The exit status is 0 if all lessons are correct. It is 1 if an expectation failed, or if a question does\n" +
			"not have exactly one right answer. It is 2 if the text of a lesson has an error (FILE:LINE: message)."),
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return say.Errorf("check: no lesson is given; raftviz walk check FILE|DIR")
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			limitMemory()
			if slices.Contains(args, "-") { // no context can end a read
				return checkLessons(c.Context(), args)
			}
			ctx, stop := untilInterrupted(c.Context())
			defer stop()
			return checkLessons(ctx, args)
		},
	}
}

// checkLessons checks the lessons in files and folders, and returns all errors. An interrupt ends it.
func checkLessons(ctx context.Context, paths []string) error {
	var wrong []error
	var unreadable error
	for _, path := range paths {
		ls, err := lessonsAt(path)
		if err != nil {
			wrong, unreadable = append(wrong, err), err
		}
		for _, l := range ls {
			right, err := l.RightChoices(ctx)
			var ofPictures []error
			if err == nil {
				ofPictures, err = pictures.Check(l)
			}
			switch {
			case ctx.Err() != nil && len(wrong) == 0:
				return ctx.Err()
			case ctx.Err() != nil:
				return &exit.Error{Code: transcript.ExitInterrupted, Err: errors.Join(wrong...)}
			case err != nil:
				wrong = append(wrong, err)
			default:
				fmt.Printf("%s: correct; %s\n", say.Printable(l.File), partsOf(l))
				warnOfEncoding(l.File)
				for _, fault := range slices.Concat(lessonview.Faults(l), explainedAsWrong(l, right), remarkOnFirstView(l), remarkOnReviews(l, ls), ofPictures) {
					fmt.Fprintln(os.Stderr, say.Printable(fmt.Sprint(fault))) // a warning
				}
			}
		}
	}
	if unreadable != nil { // it determines the exit status, also if an expectation failed
		return &exit.Error{Code: transcript.ExitStatus(unreadable), Err: errors.Join(wrong...)}
	}
	return errors.Join(wrong...)
}

// remarkOnFirstView returns a warning if the first step chooses no picture, because releases differ in what it then shows.
func remarkOnFirstView(l *walkthrough.Lesson) []error {
	first := l.Steps[0]
	if first.Looks.View != "" {
		return nil
	}
	warning := say.Errorf("the first step has no view=, so it shows the row of boxes; write view=cluster for that, or view=ring for the ring")
	return []error{&script.Error{Name: l.File, Line: first.Line, Err: warning}}
}

// remarkOnReviews returns a warning for each review-step that its lesson lacks. That lesson is one of those that are checked
// together, one of the course, or a file. Another name can be that of a lesson which the teacher serves.
func remarkOnReviews(l *walkthrough.Lesson, together []*walkthrough.Lesson) (warnings []error) {
	for _, step := range l.Steps {
		q := step.Question
		if q == nil || q.ReviewStep == 0 {
			continue
		}
		if reviewed := findReviewed(q.Review, l.Language, together); reviewed != nil && q.ReviewStep > len(reviewed.Steps) {
			warning := say.Errorf("review-step=%d: the lesson %s has the steps 1 to %d", q.ReviewStep, q.Review, len(reviewed.Steps))
			warnings = append(warnings, &script.Error{Name: l.File, Line: q.Line, Err: warning})
		}
	}
	return warnings
}

// findReviewed returns the lesson that ":walk name" opens, nil if it is unknown.
func findReviewed(name, language string, together []*walkthrough.Lesson) *walkthrough.Lesson {
	if i := slices.IndexFunc(together, func(l *walkthrough.Lesson) bool { return l.Name == name }); i >= 0 {
		return together[i]
	}
	if info, err := os.Stat(name); err == nil && info.Mode().IsRegular() && walkthrough.OwnLesson(language, name) == nil {
		file, _ := walkthrough.Open(name, nil) // its own check reports its errors
		return file
	}
	return walkthrough.Own(language).Find(name)
}

// explainedAsWrong returns a warning for each right option that has an explanation of why it is wrong. right is the result of
// Lesson.RightChoices.
func explainedAsWrong(l *walkthrough.Lesson, right []int) (warnings []error) {
	for i, step := range l.Steps {
		if q := step.Question; q != nil && !q.Several && len(q.Options[right[i]].WhyNot) > 0 {
			warning := say.Errorf("the option %q holds, but the text below it explains why it is wrong", walkthrough.Block{Spans: q.Options[right[i]].Text}.String())
			warnings = append(warnings, &script.Error{Name: l.File, Line: q.Line, Err: warning})
		}
	}
	return warnings
}

// partsOf returns "2 steps, 1 question", and the number of tasks if there are any.
func partsOf(l *walkthrough.Lesson) string {
	count := func(n int, noun string) string {
		if n == 1 {
			return "1 " + noun
		}
		return fmt.Sprintf("%d %ss", n, noun)
	}
	parts := count(len(l.Steps), "step") + ", " + count(l.Questions(), "question")
	if tasks := len(l.Tasks()); tasks > 0 {
		parts += ", " + count(tasks, "task")
	}
	isPlain := func(s walkthrough.Step) bool { return s.Question != nil && s.Question.Options[0].Right == "" }
	if slices.ContainsFunc(l.Steps, isPlain) {
		parts += "; answers with [x] are not checked"
	}
	return parts
}

// warnOfEncoding prints the first line of a lesson that is in an old encoding, such as Latin-1 or GBK.
func warnOfEncoding(file string) {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() {
		return // a pipe cannot be read again
	}
	_, text, _ := script.ReadFile(file, nil)
	if i := slices.IndexFunc(strings.Split(text, "\n"), func(line string) bool { return !utf8.ValidString(line) }); i >= 0 {
		fmt.Fprintf(os.Stderr, "%s:%d: the line is not UTF-8 text, so some letters cannot be shown; save the file as UTF-8\n", say.Printable(file), i+1)
	}
}

// lessonsAt returns the lessons in a file or a folder. If some have errors, it returns the others
// and the errors.
func lessonsAt(path string) ([]*walkthrough.Lesson, error) {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		c, err := walkthrough.OpenDir(path)
		return c.Lessons, err
	}
	l, err := walkthrough.Open(path, os.Stdin)
	if err != nil {
		return nil, err
	}
	return []*walkthrough.Lesson{l}, nil
}

func newWalkNew(in lang.Language) *cobra.Command {
	var from string
	c := &cobra.Command{
		Use:   "new FILE.md",
		Short: in.T("write an example lesson to start from"),
		Long: in.T("raftviz walk new writes a small example lesson into a new file. Change it into your own lesson: see\n" +
			"docs/lessons.md."),
		Args: oneArgument(1, "files", "walk new FILE.md"),
		RunE: func(c *cobra.Command, args []string) error {
			if err := writeLesson(c.Context(), args[0], in, from); err != nil {
				return err
			}
			fmt.Printf("%s is a lesson; raftviz walk %s opens it, raftviz walk check %s runs it\n", args[0], args[0], args[0])
			return nil
		},
	}
	c.Flags().StringVar(&from, "from", "", in.T("begin with `NAME|SESSION`: a lesson of the course, or a file that :save has written"))
	return c
}

// writeLesson writes a lesson of the course or the draft for a session into a new file. It writes the example if name is "".
func writeLesson(ctx context.Context, file string, in lang.Language, name string) error {
	if name == "" {
		return walkthrough.WriteTemplate(file)
	}
	if isSession(in, name) {
		return writeDraft(ctx, file, in, name)
	}
	_, l, err := walkthrough.FindOwn(in.Code(), name, nil)
	if err != nil {
		return err
	}
	return disk.CreateOutput(file, []byte(l.Source()))
}

// isSession reports whether a name is meant as a file. The name or the number of a lesson is not.
func isSession(in lang.Language, name string) bool {
	info, err := os.Stat(name)
	isFile := err == nil && !info.IsDir()
	return walkthrough.OwnLesson(in.Code(), name) == nil && (isFile || strings.HasSuffix(name, ".raft"))
}

func writeDraft(ctx context.Context, file string, in lang.Language, session string) error {
	limitMemory()
	s, err := script.Open(session, nil)
	if err != nil {
		return err
	}
	ctx, stop := untilInterrupted(ctx)
	defer stop()
	text, warning, err := draft.Write(ctx, in, s)
	if err != nil {
		return err
	}
	if warning != nil {
		fmt.Fprintln(os.Stderr, say.Printable(s.Name+": "+warning.String()))
	}
	return disk.CreateOutput(file, []byte(text))
}
