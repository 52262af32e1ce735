// Package prompt edits a line of text, with completion and a history. It does not know what the line means.
package prompt

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
)

// Line is a line of text with its possible completions.
type Line struct {
	frame.Prompt
	completer Completer
	// before is the line without its last word, which the choices complete.
	before  string
	history *History
	// recalled is the position of the shown line in the history: 1 is the newest line. It is 0
	// while the user types a new line.
	recalled int
	// draft is the text that the user had typed before they went through the history.
	draft string
}

// Completer returns the words that complete the last word of a line.
type Completer func(line, last string) []frame.Choice

// New returns a line that has a text after its sign.
func New(sign, text string, c Completer, h *History) *Line {
	l := &Line{Prompt: frame.Prompt{Sign: sign, Input: NewInput(text), Chosen: -1}, completer: c, history: h}
	l.complete()
	return l
}

// Key handles a key. action is its ID in the table of keys, nil if it edits the text.
func (l *Line) Key(action keyaction.ID, k tea.KeyMsg) {
	switch action {
	case keyaction.PromptOlderLine:
		l.recall(1)
		return
	case keyaction.PromptNewerLine:
		l.recall(-1)
		return
	case keyaction.PromptComplete, keyaction.FilterComplete:
		l.choose(1)
	case keyaction.PromptCompleteBack, keyaction.FilterCompleteBack:
		l.choose(-1)
	default:
		l.Input, l.Chosen = Edited(l.Input, k), -1
	}
	l.complete()
}

// Click puts choice i into the line.
func (l *Line) Click(i int) {
	l.accept(i)
	l.complete()
}

// Move moves through the choices, and stops at the first and the last one.
func (l *Line) Move(by int) {
	if at := l.Chosen + by; len(l.Choices) > 1 && at >= 0 && at < len(l.Choices) {
		l.choose(by)
	}
}

// complete lists the completions of the last word. While the user goes through the list, it does
// not change. If the cursor is not at the end of the line, the list is empty.
func (l *Line) complete() {
	if l.Chosen >= 0 {
		return
	}
	l.Choices, l.recalled = nil, 0
	if line := l.Input.Value(); l.Input.Position() == len([]rune(line)) {
		before, last := LastWord(line)
		l.before, l.Choices = before, slices.DeleteFunc(l.completer(line, last), func(c frame.Choice) bool { return c.Text == last })
	}
}

func (l *Line) set(text string) {
	l.Input.SetValue(text)
	l.Input.CursorEnd()
}

// accept puts choice i into the line, and ends the choosing. It adds a blank if the word is
// complete.
func (l *Line) accept(i int) {
	word := l.Choices[i].Text
	if !strings.ContainsAny(word[len(word)-1:], "=(./:") {
		word += " "
	}
	l.set(l.before + word)
	l.Chosen = -1
}

// choose puts the next choice into the line, or the previous one if by is -1. If there is only one
// choice, it accepts that one.
func (l *Line) choose(by int) {
	n := len(l.Choices)
	switch {
	case n == 0:
		return
	case n == 1:
		l.accept(0)
		return
	case l.Chosen < 0 && by < 0:
		l.Chosen = 0
	}
	l.Chosen = (l.Chosen + by + n) % n
	l.set(l.before + l.Choices[l.Chosen].Text)
}

// recall shows the next older line of the history that begins with the draft, or the next newer
// one if by is -1.
func (l *Line) recall(by int) {
	if l.recalled == 0 {
		l.draft = l.Input.Value()
	}
	lines := l.history.beginningWith(l.draft)
	l.recalled = min(max(l.recalled+by, 0), len(lines))
	l.set(l.draft)
	if l.recalled > 0 {
		l.set(lines[l.recalled-1])
	}
	l.Chosen, l.Choices = -1, nil
}

// LastWord splits a line into its last word and the text before it.
func LastWord(line string) (before, last string) {
	i := strings.LastIndexAny(line, " \t") + 1
	return line[:i], line[i:]
}
