// Package prompt edits a line of text, with completion and a history. It does not know what the line means.
package prompt

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/bubbles/key"
	"github.com/charmbracelet/bubbles/textinput"
	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/disk"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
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

// NewInput returns an input with the cursor after the text.
func NewInput(text string) textinput.Model {
	in := textinput.New()
	in.SetValue(text)
	in.CursorEnd()
	in.Focus()
	return in
}

// Edited returns an input after a key. Deleting a word forwards at the last rune deletes that
// rune, because textinput panics there (bubbles v1.0.0). textinput moves by runes, but a letter with its
// marks or an emoji can have several. So Edited repeats a key until it has passed a whole sign.
func Edited(in textinput.Model, k tea.KeyMsg) textinput.Model {
	if key.Matches(k, in.KeyMap.DeleteWordForward) && in.Position() == len([]rune(in.Value()))-1 {
		k = tea.KeyMsg{Type: tea.KeyDelete}
	}
	times := 1
	if before, after := besideCursor(in); key.Matches(k, in.KeyMap.CharacterBackward, in.KeyMap.DeleteCharacterBackward) {
		times = before
	} else if key.Matches(k, in.KeyMap.CharacterForward, in.KeyMap.DeleteCharacterForward) {
		times = after
	}
	for range times {
		k.Runes = slices.Clone(k.Runes) // Update writes to them, and all programs of a process share those of the space key
		in, _ = in.Update(k)
	}
	return in
}

// besideCursor returns the number of runes in the sign before the cursor, and in the sign after it. It is 0
// at the ends of the text.
func besideCursor(in textinput.Model) (before, after int) {
	text, left := in.Value(), in.Position()
	for text != "" {
		sign, _ := grid.First(text)
		text = text[len(sign):]
		n := utf8.RuneCountInString(sign)
		if left < n {
			return cmp.Or(left, before), n - left
		}
		left -= n
		before = n
	}
	return before, 0
}

// History has the lines that were typed at the prompt, oldest first. After an error, it stops using its file.
type History struct {
	lines []string
	// file keeps the lines for the next run of the program. "" keeps none.
	file string
}

// maxHistory is the number of lines that are kept.
const maxHistory = 500

// Load reads the lines of earlier runs. It cuts a long file to its last lines.
func (h *History) Load(file string) (err error) {
	defer h.check(&err)
	h.file = file
	data, err := os.ReadFile(file)
	if file == "" || errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	h.lines = slices.DeleteFunc(strings.Split(string(data), "\n"), func(l string) bool { return l == "" })
	if err != nil || len(h.lines) <= maxHistory {
		return err
	}
	h.lines = h.lines[len(h.lines)-maxHistory:]
	return disk.Replace(file, []byte(strings.Join(h.lines, "\n")+"\n"), 0o600)
}

// Add adds a line, also to the file. It does nothing if the last line is the same.
func (h *History) Add(line string) (err error) {
	defer h.check(&err)
	if n := len(h.lines); n > 0 && h.lines[n-1] == line {
		return nil
	}
	h.lines = append(h.lines, line)
	h.lines = h.lines[max(len(h.lines)-maxHistory, 0):]
	if h.file == "" {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(h.file), 0o700); err != nil {
		return err
	}
	f, err := os.OpenFile(h.file, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteString(line + "\n")
	return errors.Join(err, f.Close())
}

// beginningWith returns the lines that begin with a text, newest first, without repetitions.
func (h *History) beginningWith(text string) []string {
	var lines []string
	for _, l := range slices.Backward(h.lines) {
		if strings.HasPrefix(l, text) && !slices.Contains(lines, l) {
			lines = append(lines, l)
		}
	}
	return lines
}

func (h *History) check(err *error) {
	if *err != nil {
		h.file = ""
	}
}
