package dialog

import (
	"fmt"
	"strconv"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/internal/prompt"
	"raftviz/ui/lang"
	"raftviz/ui/screen/keyaction"
)

// Put is the content of a form. Via is "" if the user has named no node.
type Put struct{ Key, Value, Via string }

// Line returns the command.
func (p Put) Line() string {
	line := fmt.Sprintf("put %s %s", command.Quote(p.Key), command.Quote(p.Value))
	if p.Via != "" {
		line += " via " + command.Quote(p.Via)
	}
	return line
}

// Form is a dialog for a put.
type Form struct {
	frame.Dialog
	in lang.Language
}

const (
	putKey = iota
	putValue
	putVia
)

// NewForm returns a form. It proposes the key of the last put and a new value, so that pressing
// enter twice is a put. last is zero before the first put.
func NewForm(in lang.Language, last Put) *Form {
	key, value := "x", "1"
	if last.Key != "" {
		key, value = last.Key, nextValue(last.Value)
	}
	return &Form{in: in, Dialog: frame.Dialog{Title: in.Within("key", "put"), Fields: []frame.Field{
		putKey:   {Name: in.T("key"), Input: prompt.NewInput(key), Given: true},
		putValue: {Name: in.T("value"), Input: prompt.NewInput(value), Given: true},
		putVia:   {Name: in.T("via"), About: in.T("the leader, unless you name a node"), Input: prompt.NewInput("")},
	}}}
}

// nextValue returns a value that differs from the last one: 2 after 1, ada2 after ada, and ada3 after ada2.
func nextValue(last string) string {
	if n, err := strconv.Atoi(last); err == nil {
		return strconv.Itoa(n + 1)
	}
	name := strings.TrimRight(last, "0123456789")
	if n, err := strconv.Atoi(last[len(name):]); err == nil {
		return name + strconv.Itoa(n+1)
	}
	return last + "2"
}

// Key handles a key press.
func (fo *Form) Key(action keyaction.ID, k tea.KeyMsg) Result {
	switch action {
	case keyaction.FormEnter:
		switch {
		case fo.Field == putKey:
			if fo.splitKey() && fo.Put().Value != "" {
				return Submitted
			}
			fo.Field++
		case fo.Put().Key == "":
			fo.Field, fo.Note = putKey, fo.in.T("the key is empty")
		default:
			return Submitted
		}
	case keyaction.FormNextField:
		fo.Field = (fo.Field + 1) % len(fo.Fields)
	case keyaction.FormPreviousField:
		fo.Field = (fo.Field + len(fo.Fields) - 1) % len(fo.Fields)
	case keyaction.FormClose:
		return Closed
	default:
		fd := &fo.Fields[fo.Field]
		if fd.Given && k.Type == tea.KeyRunes {
			fd.Input.SetValue("")
		}
		fd.Given = false
		fd.Input = prompt.Edited(fd.Input, k)
		fo.Note = ""
	}
	return Handled
}

// splitKey moves the 5 of a typed "x=5" into the field of the value, unless the user has typed a value. Only enter does
// this, so that a key can still contain "=". It reports whether it has split the key.
func (fo *Form) splitKey() bool {
	key, value, ok := fo.cutPair()
	if ok {
		fo.Fields[putKey].Input, fo.Fields[putValue].Input = prompt.NewInput(key), prompt.NewInput(value)
	}
	return ok
}

// cutPair returns the parts into which splitKey would split the key.
func (fo *Form) cutPair() (key, value string, ok bool) {
	key, value, found := strings.Cut(fo.Fields[putKey].Input.Value(), "=")
	key, value = strings.TrimSpace(key), strings.TrimSpace(value)
	isOnlyKeyTyped := !fo.Fields[putKey].Given && fo.Fields[putValue].Given
	return key, value, found && key != "" && isOnlyKeyTyped
}

// HasWholePair reports whether the user has typed "x=5" as the key, so that the next enter puts it.
func (fo *Form) HasWholePair() bool {
	_, value, ok := fo.cutPair()
	return fo.Field == putKey && ok && value != ""
}

// Put returns what the user has typed.
func (fo *Form) Put() Put {
	text := func(i int) string { return fo.Fields[i].Input.Value() }
	return Put{text(putKey), text(putValue), strings.TrimSpace(text(putVia))}
}
