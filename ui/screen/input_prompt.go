package screen

import (
	"cmp"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/internal/filter"
	"raftviz/ui/internal/prompt"
	"raftviz/ui/screen/complete"
	"raftviz/ui/screen/keyaction"
)

// PromptLine is the overlay for a command, or for a filter of the events.
type PromptLine struct {
	*prompt.Line
	place KeyPlace
	// changed is called after each change of the text, and returns the hint next to it.
	changed func(text string) string
	// done is called when a key closes the prompt. ok is false if the user has cancelled it.
	done func(text string, ok bool)
	// covers is the overlay that is shown when the prompt closes, nil for none.
	covers Overlay
}

// Press handles a key.
func (p *PromptLine) Press(m *Model, k tea.KeyMsg) {
	switch action := m.Keys.ActionIn(p.place, k); action {
	case keyaction.PromptRun, keyaction.FilterKeep, keyaction.PromptClose, keyaction.FilterCancel:
		m.Overlay = p.covers
		p.done(p.Input.Value(), action == keyaction.PromptRun || action == keyaction.FilterKeep)
	default:
		p.Key(action, k)
		p.Hint = p.changed(p.Input.Value())
	}
}

// Choose takes a completion.
func (p *PromptLine) Choose(_ *Model, i int) {
	p.Click(i)
	p.Hint = p.changed(p.Input.Value())
}

// Scroll moves among the completions.
func (p *PromptLine) Scroll(_ *Model, by int) {
	p.Move(by / wheelRows)
	p.Hint = p.changed(p.Input.Value())
}

// Show adds the prompt to a frame.
func (p *PromptLine) Show(m *Model, f *frame.Frame) {
	f.Prompt, f.Keys = new(p.Prompt), m.Keys.PlaceHints(p.place)
}

// Shell completes and runs the lines of the command prompt: the words of the screen, and the commands of the session.
type Shell struct {
	m     *Model
	words []PromptWord
	// fromMenu is the beginning of the line if a menu has written its node, and else "".
	fromMenu string
}

// OpenPrompt opens the prompt for commands, with a text in it.
func (m *Model) OpenPrompt(text string) { NewShell(m).open(text) }

// openPromptFor lets the user complete the command of a menu's item.
func (m *Model) openPromptFor(it Item) {
	s := NewShell(m)
	if hasArgument := len(strings.Fields(it.Line)) > 1; hasArgument {
		s.fromMenu = it.Line
	}
	s.open(it.Line)
}

func (s Shell) open(text string) {
	m := s.m
	p := &PromptLine{Line: prompt.New("", text, s.complete, &m.history), place: inPrompt, changed: s.usage, done: s.enter}
	p.Hint, m.Overlay = s.usage(text), p
}

// enter takes the line with which the user has closed the prompt.
func (s Shell) enter(text string, ok bool) {
	line := strings.TrimSpace(text)
	if !ok || line == "" {
		return
	}
	var options []session.Option
	if s.fromMenu != "" && strings.HasPrefix(line, s.fromMenu) {
		options = append(options, session.ByKey)
	}
	s.m.InTurn(func(m *Model) { NewShell(m).run(line, options...) })
	s.m.checkHistory(s.m.history.Add(line))
}

func (s Shell) run(text string, options ...session.Option) {
	text = complete.Expand(text)
	w, line := s.read(text)
	if s.m.Status.Refuse(s.whyHinting(line)) {
		return
	}
	switch {
	case w != nil:
		w.runLine(s.m, text)
	case s.m.tools.take(s.m, Input{Way: ByPrompt, Lines: []command.Line{line}}):
	default:
		if s.m.Overlay == Overlay(s.m.Home) { // it was shown again while the line waited
			s.m.Overlay = nil
		}
		s.m.Home = nil
		parts := slices.DeleteFunc(command.Parser{View: s.m.Viewer.View()}.Split(text, false), func(c string) bool { return c == "" })
		commands := ReadLines(parts...)
		if len(commands) <= 1 {
			line = append(commands, command.Line{})[0]
			isTaken := s.m.tools.take(s.m, Input{Way: ByPromptAlone, Lines: []command.Line{line}})
			if isTaken || s.answerGuess(line) || pausesPlayer(s.m, line) || opensBreakpoints(s.m, line.Text) {
				return
			}
			commands = splitAdvice(line)
		}
		if commands != nil && WhyBusy(&s.m.State) == "" {
			s.m.RunTyped(line.Text, commands)
			return
		}
		s.m.runLine(s.m.withVersion(line), true, options...)
	}
}

// splitAdvice returns the commands of a line such as "heal, run 1", as the command "why" prints it. It returns nil for a line
// that is one command, or that has other parts.
func splitAdvice(line command.Line) []command.Line {
	parts := ReadLines(strings.Split(line.Text, ", ")...)
	if len(parts) == 1 || slices.ContainsFunc(parts, func(part command.Line) bool { return part.Spec == nil }) {
		return nil
	}
	if _, err := line.Command(); err == nil {
		return nil
	}
	return parts
}

func (s Shell) complete(line, last string) (choices []frame.Choice) {
	m := s.m
	words := append(command.Complete(line, m.Viewer.View()), complete.Branches(line, last, m.Viewer.State().Branches)...)
	words = slices.Concat(words, s.completeWord(line, last), complete.HelpTopics(line, last))
	if WhyNoFiles(m) == "" {
		words = append(words, complete.Files(line)...)
	}
	for _, word := range words {
		choice := frame.Choice{Text: word}
		if spec := command.Find(word); line == last && spec != nil {
			if !m.Offers(spec) {
				continue
			}
			choice.About = m.Say(spec.Summary)
		} else if w := s.WordOf(word); line == last && w != nil {
			choice.About = m.Say(w.About)
		}
		choices = append(choices, choice)
	}
	return choices
}

// usage returns how to write the command in a line: "get KEY [via N]". It returns "" if
// there is no such command.
func (s Shell) usage(text string) string {
	switch w, line := s.read(text); {
	case w != nil:
		return strings.TrimSpace(w.Name + " " + w.Usage)
	case line.Spec != nil:
		return line.Spec.Usage()
	}
	return ""
}

// openFilter opens the prompt for a filter. Each key changes the list of events, and esc restores the old filter.
func openFilter(m *Model) {
	m.ShowEvents()
	text, old := "", filter.Filter{}
	if m.Viewer.Found() != nil {
		old = m.Viewer.Found().Filter
		text = old.Text + " "
	}
	problem := ""
	changed := func(text string) string {
		problem = ""
		if f, err := filter.ParseIn(m.Viewer.View(), text); err != nil {
			problem = m.Say(err)
		} else {
			m.Viewer.SetFilter(f)
		}
		return cmp.Or(problem, filterHelp(&m.State))
	}
	done := func(_ string, ok bool) {
		if ok && problem != "" {
			m.Status.ShowError(problem)
		}
		if !ok || problem != "" {
			m.Viewer.SetFilter(old)
		}
	}
	p := &PromptLine{Line: prompt.New("/", text, complete.Filters, &prompt.History{}), place: inFilter, changed: changed, done: done}
	p.Hint, m.Overlay = m.Say(filter.Help), p
}

// HistoryFile returns the file for the lines that are typed at the prompt, "" if the user has no
// directory for it.
func HistoryFile() string { return config.StateFile("history") }

// refuseInput shows why the screen has ignored some input. A prompt stays open, with the text that it has.
func (m *Model) refuseInput(problem string) {
	if p, ok := m.Overlay.(*PromptLine); ok {
		p.Hint = problem
	}
	m.Status.ShowError(problem)
}

// PromptWith returns an action that opens the prompt with this text in it.
func PromptWith(text string) Action {
	return func(m *Model) { m.OpenPrompt(text) }
}

// checkHistory shows an error of the history file.
func (m *Model) checkHistory(err error) {
	if err != nil {
		m.Status.Append(m.F("the command history is not saved: %v", err))
	}
}

// MaxTermBytes is how much of an unknown name an error repeats.
const MaxTermBytes = 40

// NewPrompt returns a prompt for any text, without completion or history. done is called when a key closes it.
func NewPrompt(label string, done func(text string, ok bool)) *PromptLine {
	line := prompt.New(label, "", func(_, _ string) []frame.Choice { return nil }, &prompt.History{})
	return &PromptLine{Line: line, place: inPrompt, changed: func(string) string { return "" }, done: done}
}

// read returns a typed text as a word of the prompt, nil for none, and as a line of the session.
func (s Shell) read(text string) (*PromptWord, command.Line) {
	return s.WordOf(text), command.Read(text)
}
