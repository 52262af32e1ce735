package ui

import (
	"fmt"
	"strconv"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/ui/frame"
	"raftviz/ui/internal/prompt"
)

// form is a dialog for a put.
type form struct{ frame.Dialog }

const (
	putKey = iota
	putValue
	putVia
)

// openPut opens the form. It proposes the key of the last put and a new value, so that pressing
// enter twice is a put.
func openPut(m *Model) {
	key, value := "x", "1"
	if m.lastPut[0] != "" {
		key, value = m.lastPut[0], m.lastPut[1]
		if n, err := strconv.Atoi(value); err == nil {
			value = strconv.Itoa(n + 1)
		}
	}
	m.overlay = &form{frame.Dialog{Title: m.Within("key", "put"), Keys: m.placeHints(inForm), Fields: []frame.Field{
		putKey:   {Name: m.T("key"), Input: prompt.NewInput(key), Given: true},
		putValue: {Name: m.T("value"), Input: prompt.NewInput(value), Given: true},
		putVia:   {Name: m.T("via"), About: m.T("the leader; if none, the first node that is up"), Input: prompt.NewInput("")},
	}}}
}

func (fo *form) key(m *Model, k tea.KeyMsg) {
	switch m.actionIn(inForm, k) {
	case "enter":
		if fo.Field == putKey {
			fo.Field++
		} else {
			fo.submit(m)
		}
	case "next-field":
		fo.Field = (fo.Field + 1) % len(fo.Fields)
	case "previous-field":
		fo.Field = (fo.Field + len(fo.Fields) - 1) % len(fo.Fields)
	case "close":
		m.overlay = nil
	default:
		fd := &fo.Fields[fo.Field]
		if fd.Given && k.Type == tea.KeyRunes {
			fd.Input.SetValue("")
		}
		fd.Given = false
		fd.Input = prompt.Edited(fd.Input, k)
		fo.Note = ""
	}
}

func (fo *form) click(_ *Model, i int) { fo.Field = i }

func (fo *form) wheel(*Model, int) {}

// submit runs the put. If the key is missing, it says so.
func (fo *form) submit(m *Model) {
	text := func(i int) string { return fo.Fields[i].Input.Value() }
	key, value, via := text(putKey), text(putValue), strings.TrimSpace(text(putVia))
	if key == "" {
		fo.Field, fo.Note = putKey, m.T("the key is empty")
		return
	}
	line := fmt.Sprintf("put %s %s", command.Quote(key), command.Quote(value))
	if via != "" {
		line += " via " + command.Quote(via)
	}
	m.lastPut = [2]string{key, value}
	m.overlay = nil
	m.inTurn(func(m *Model) { m.run(line) })
}

func (fo *form) show(_ *Model, f *frame.Frame) { f.Dialog = &fo.Dialog }
