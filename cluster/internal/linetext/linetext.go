// Package linetext writes what a user's program has recorded as text, for the commands show, print and watch.
package linetext

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/say"
)

// maxLines limits the lines of Lines. A long command has its first ones.
const maxLines = 2000

// maxIndent limits the calls by which a line is indented.
const maxIndent = 10

// Lines returns a table of some lines of a log, with what each has changed and sent. files has the program's source.
func Lines(log *linelog.Log, lines []*linelog.Line, files map[string]*string) say.Sayer {
	var t say.Table
	t.Head("step", "goroutine", "source line", "code")
	source := map[string][]string{}
	for _, l := range lines[:min(len(lines), maxLines)] {
		if source[l.File] == nil {
			source[l.File] = strings.Split(*files[l.File], "\n")
		}
		if l.LeftOut > 0 {
			t.Row("", "", "", say.New("… lines that were not recorded: %d", l.LeftOut))
		}
		code := strings.Repeat("  ", min(l.Depth, maxIndent)) + say.Printable(strings.TrimSpace(source[l.File][l.Line-1]))
		if remarks := remarksOf(log, l); remarks != nil {
			code += "  « " + strings.Join(remarks, "; ")
		}
		t.Row(l.Step, l.Goroutine, Place(l), code)
	}
	var text say.Lines
	text.Append(&t)
	if len(lines) > maxLines {
		text.Linef("… further lines: %d; a shorter command has fewer", len(lines)-maxLines)
	}
	return &text
}

// Place returns a line as the command "breakpoint" takes it.
func Place(l *linelog.Line) string { return fmt.Sprintf("%s:%d", filepath.Base(l.File), l.Line) }

func remarksOf(log *linelog.Log, l *linelog.Line) (all []string) {
	if l.IsFatal {
		return []string{"✗ not run"}
	}
	if s := log.Send(l); s != nil && s.Receiver != nil {
		all = append(all, strings.TrimSuffix(s.Channel+": "+s.Value, ": ")+" → "+s.Receiver.Function)
	}
	for _, v := range l.Changes() {
		all = append(all, v.Name+" "+Change(v))
	}
	return all
}

// Change returns "4→5", or only the value of a variable that is new or has not changed.
func Change(v linelog.Variable) string {
	if v.Before == "" {
		return v.Value
	}
	return v.Before + "→" + v.Value
}

// Value returns the value of a variable, and says if it is unknown.
func Value(v linelog.Variable) say.Sayer {
	switch {
	case v.IsUnreadable:
		return say.Word("unknown: another goroutine may be writing it")
	case v.Value == "":
		return say.Word("unknown")
	}
	return say.New("%s", v.Value)
}

// Variables returns a table of the variables of a node after a step, and the items of the maps that it has cut.
func Variables(log *linelog.Log, step int) say.Sayer {
	var t say.Table
	var cut []string
	for _, v := range log.Variables(step) {
		t.Row(v.Name, Value(v))
		if strings.Contains(v.Value, "…") {
			cut = append(cut, v.Name)
		}
	}
	var text say.Lines
	text.Append(&t)
	for _, m := range log.After(step).Maps {
		if slices.Contains(cut, m.Name) && !m.IsOld {
			text.Linef("")
			text.Append(items(m))
		}
	}
	return &text
}

func items(m *linelog.Map) say.Sayer {
	var t say.Table
	for key, value := range m.Items() {
		t.Row(m.Name+"["+key+"]", Value(linelog.Variable{Value: value}))
	}
	if m.Listed() < m.Len {
		t.Row(say.New("… keys that were not recorded: %d", m.Len-m.Listed()))
	}
	return &t
}

// CheckRecording returns an error unless a program records its lines. p is nil for raftviz's own nodes.
func CheckRecording(p *debuggee.Program) error {
	switch {
	case p != nil && p.NoLines != nil:
		return say.Errorf("%s", p.NoLines)
	case p == nil || p.Lines == nil:
		return say.Errorf(`only a program records its lines and variables; try "raftviz debug raftexample"`)
	}
	return nil
}

// CheckName returns an error unless a name can mean a variable of a program.
func CheckName(p *debuggee.Program, name string) error {
	const maxColumns = 40
	if err := CheckRecording(p); err != nil || linelog.Knows(p.Lines, name) {
		return err
	}
	if meant := say.Intended(name[strings.LastIndexByte(name, '.')+1:], linelog.Names(p.Lines)); meant != "" {
		return say.Errorf("the program has no variable %s; did you mean %s?", say.Cut(name, maxColumns), meant)
	}
	return say.Errorf(`the program has no variable %s; "show variables 1" lists some, and "help conditions" the names of raft`, say.Cut(name, maxColumns))
}
