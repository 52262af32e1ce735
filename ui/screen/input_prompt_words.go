package screen

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/ui/screen/examples"
)

// PromptWord is a line of the prompt that the screen runs itself, because it is not about the cluster: it
// opens another screen, or leaves this one.
type PromptWord struct {
	Name string
	// Usage has the arguments, "" for none.
	Usage string
	About say.Word
	// guessed has words that people try instead, separated by blanks.
	guessed string
	// files is set if the word is only for files.
	files bool
	// Split cuts the line into words. If it is nil, quotes work as in a shell.
	Split func(line string) ([]string, error)
	// Run runs the line with the words after its name.
	Run func(m *Model, args []string)
	// complete returns the names that the argument can have, nil for none.
	complete func(m *Model) []string
}

// HomeWord opens the home screen. ExamplesMenu is the word for the examples, and the name of their menu.
const (
	HomeWord     = "home"
	ExamplesMenu = "examples"
)

// NewShell returns a shell with the words that the user can type now.
func NewShell(m *Model) Shell {
	others := []PromptWord{
		{Name: "open", Usage: "FILE|DIR...", About: "open your own cluster, or a script", files: true, Run: openFiles},
		{Name: exactWord, guessed: "rd raw", About: "show or hide the Ready as raft returns it", Run: withoutArguments(toggleExact)},
		{Name: "share", guessed: "url permalink", About: "copy a link to this screen", Run: withoutArguments(share)},
		{Name: "screenshot", guessed: "picture svg capture", Usage: "FILE.svg", About: "save a picture of this screen", files: true, Run: saveScreenshot},
		quitWord(),
	}
	all := slices.Concat([]PromptWord{homeScreenWord()}, LearnWords(), others, rescuedWords(&m.State), LookWords(), m.role.Words(), m.mode.Words())
	return Shell{m: m, words: slices.DeleteFunc(all, func(w PromptWord) bool { return w.files && WhyNoFiles(m) != "" })}
}

func homeScreenWord() PromptWord {
	return PromptWord{Name: HomeWord, guessed: "menu welcome", About: "what to do first", Run: withoutArguments(openHome)}
}

func quitWord() PromptWord {
	return PromptWord{Name: "quit", About: "end the program", Run: withoutArguments(Quit)}
}

// LearnWords returns the words that open the course and the examples.
func LearnWords() []PromptWord {
	return []PromptWord{
		{Name: "walk", guessed: "walkthrough lesson lessons course tutorial learn tour task tasks exercises slides lecture present classroom teach",
			Usage: "[NAME|FILE|DIR] [step N]", About: "take a lesson of the course", Run: runWalk, complete: func(m *Model) []string { return m.Lessons.Names(m.Language) }},
		{Name: "quiz", guessed: "practice practise predict", Usage: "[TOPIC]", About: "practise: predict the next Ready of a node", Run: openQuiz},
		{Name: ExamplesMenu, guessed: "example demo demos scenario scenarios",
			Usage: "[NAME]", About: "short examples of what can happen", Run: runExample, complete: func(*Model) []string { return examples.Names() }},
	}
}

// WordOf returns the word with which a line begins, nil if the session runs the line. q stands for quit.
func (s Shell) WordOf(line string) *PromptWord {
	name, _, _ := strings.Cut(strings.ToLower(strings.TrimSpace(line)), " ")
	if name == "q" {
		name = "quit"
	}
	if i := slices.IndexFunc(s.words, func(w PromptWord) bool { return w.Name == name }); i >= 0 {
		return &s.words[i]
	}
	return nil
}

// runLine runs a line that begins with the word.
func (w *PromptWord) runLine(m *Model, line string) {
	split := w.Split
	if split == nil {
		split = command.Split
	}
	args, err := split(line)
	switch {
	case err != nil:
		m.Status.ShowError(m.F("%s: %v", w.Name, err))
	case len(args) > 1 && w.Usage == "":
		m.Status.ShowError(m.F("%s: unexpected %q; it has no arguments", w.Name, args[1]))
	default:
		w.Run(m, args[1:])
	}
}

// completeWord returns the words, or their arguments, that complete the last word of a line.
func (s Shell) completeWord(line, last string) (fitting []string) {
	var all []string
	if line == last {
		all = say.Each(s.words, func(w PromptWord) string { return w.Name })
	} else if w := s.WordOf(line); w != nil && w.complete != nil {
		all = w.complete(s.m)
	}
	return slices.DeleteFunc(all, func(text string) bool { return !strings.HasPrefix(text, last) })
}

func withoutArguments(do Action) func(*Model, []string) { return func(m *Model, _ []string) { do(m) } }

func runExample(m *Model, args []string) {
	switch {
	case len(args) == 0:
		m.tools.openMenu(m, ExamplesMenu)
	case examples.Named(args[0]) == nil:
		m.Status.ShowError(m.F("%s: there is no example %q; examples are %s", ExamplesMenu, args[0], strings.Join(examples.Names(), ", ")))
	default:
		ShowExample(args[0])(m)
	}
}

func runWalk(m *Model, args []string) {
	if len(args) == 0 {
		m.OpenCourse()
		return
	}
	if slices.ContainsFunc(args, func(word string) bool { return strings.HasPrefix(word, "--") }) {
		m.Status.ShowError(m.T("walk: it has no flags here; type only walk, and its list offers to present a lesson or to open a task"))
		return
	}
	step := 0
	if len(args) > 1 && args[1] == "step" {
		if step, _ = strconv.Atoi(strings.Join(args[2:], " ")); step < 1 {
			m.Status.ShowError(m.T("walk: step needs a number from 1, such as walk election step 5"))
			return
		}
	}
	m.Lessons.Open(m, userfile.Local.WithHome(args[0]), step, WhyNoFiles(m) == "")
}

// openQuiz opens the practice lesson whose title has the words, or else the next one.
func openQuiz(m *Model, words []string) {
	m.Lessons.Open(m, strings.Join(append([]string{"practice"}, words...), " "), 0, false)
}

// OpenCourse opens the list of the lessons.
func (m *Model) OpenCourse() { m.Lessons.OpenList(m) }

// whyHinting returns why a line of the prompt does not run during a vote, "" if it runs.
func (s Shell) whyHinting(line command.Line) string {
	m := s.m
	hintless := Shell{m: m, words: slices.Concat([]PromptWord{homeScreenWord(), quitWord()}, LearnWords(), LookWords(), m.role.Words(), m.mode.Words())}
	return Unless(line.Is("help") || hintless.WordOf(line.Text) != nil, WhyVoting(&m.State))
}
