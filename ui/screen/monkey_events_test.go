package screen

import (
	"fmt"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/ui/config"
	"raftviz/ui/screen/screentest"
)

// This file makes the random events of the monkeys.

// event returns the messages of one random event.
func (mo *monkey) event() []tea.Msg {
	if mo.unusualFor > 0 {
		if mo.unusualFor--; mo.unusualFor == 0 {
			return one(mo.size(usualSizes))
		}
	}
	switch n := mo.IntN(100); {
	case n < 45:
		return one(mo.tableKey())
	case n < 55:
		return one(mo.anyKey())
	case n < 58:
		return one(tea.KeyMsg{Type: tea.KeyRunes, Runes: mo.text(8)})
	case n < 78:
		return mo.mouse()
	case n < 83:
		return one(tea.KeyMsg{Type: tea.KeyRunes, Runes: mo.text(pick(mo, 5, 50, 5000)), Paste: true})
	case n < 86:
		return mo.resize()
	case n < 93:
		return mo.line()
	}
	return one(mo.other())
}

func one(msg tea.Msg) []tea.Msg { return []tea.Msg{msg} }

// pick returns one of the values.
func pick[T any](mo *monkey, values ...T) T { return values[mo.IntN(len(values))] }

// tableKey returns a key of the program's table of keys. Most of the time the key belongs to the
// place that is active: the main screen or the overlay.
func (mo *monkey) tableKey() tea.KeyMsg {
	b := pick(mo, mo.m.Keys.keys...)
	for mo.IntN(8) > 0 && (b.Place == OnMain) != (mo.m.Overlay == nil) {
		b = pick(mo, mo.m.Keys.keys...)
	}
	return config.Press(pick(mo, b.keys...))
}

// anyKey returns any key. It can be one that no keyboard has.
func (mo *monkey) anyKey() tea.KeyMsg {
	if mo.IntN(2) == 0 {
		return tea.KeyMsg{Type: tea.KeyType(mo.IntN(330) - 200), Alt: mo.IntN(4) == 0}
	}
	return tea.KeyMsg{Type: tea.KeyRunes, Runes: mo.text(1), Alt: mo.IntN(6) == 0}
}

// alphabets are the characters for texts: letters, wide and combining characters, control codes,
// and characters that change the direction of writing.
var alphabets = [][]rune{
	[]rune("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"),
	[]rune("0123456789 .:=|->#'\"\\/_"),
	[]rune("键值共识日志，。한글ひらカナ"),
	[]rune("\n\t\r\x00\x07\x1b\x7f\u0085\u009b"),
	[]rune("e\u0301\u200d\ufe0f\u202e\u2066🙂👩🏽🇨🇭\U000e0001ﷺ\u1100\u1161\u11a8\ufffdกำक्षिनाখো"),
}

// escapeSequences would change a terminal if the screen showed them unfiltered.
var escapeSequences = []string{"\x1b[2J", "\x1b[31m", "\x1b]0;title\x07", "\x1b[?1049l", "\x1b[?25h", "\x1bc", "\u009b2J", "\x1b]52;c;eA==\x07"}

// text returns a random text of at most maxRunes runes, or an escape sequence, which can be longer.
func (mo *monkey) text(maxRunes int) []rune {
	if mo.IntN(10) == 0 && maxRunes > 1 {
		return []rune(pick(mo, escapeSequences...))
	}
	text := make([]rune, 1+mo.IntN(maxRunes))
	alphabet := pick(mo, alphabets...)
	for i := range text {
		if mo.IntN(5) == 0 {
			alphabet = pick(mo, alphabets...)
		}
		text[i] = pick(mo, alphabet...)
	}
	return text
}

// mouse returns the messages of a click, a double click, a turn of the wheel, or a drag.
func (mo *monkey) mouse() []tea.Msg {
	x, y := mo.position()
	at := func(b tea.MouseButton, a tea.MouseAction) tea.Msg {
		return tea.MouseMsg{X: x, Y: y, Button: b, Action: a, Ctrl: mo.IntN(20) == 0, Shift: mo.IntN(20) == 0}
	}
	left := tea.MouseButtonLeft
	switch mo.IntN(6) {
	case 0:
		return []tea.Msg{at(pick(mo, tea.MouseButtonWheelUp, tea.MouseButtonWheelDown, tea.MouseButtonWheelLeft), tea.MouseActionPress)}
	case 1:
		return []tea.Msg{at(tea.MouseButton(mo.IntN(14)), tea.MouseAction(mo.IntN(4)))}
	case 2:
		y = mo.m.Height - 2 // the timeline
		msgs := []tea.Msg{at(left, tea.MouseActionPress)}
		for range mo.IntN(4) {
			x, y = mo.position()
			msgs = append(msgs, at(left, tea.MouseActionMotion))
		}
		return append(msgs, at(left, tea.MouseActionRelease))
	case 3: // the second click opens the item that the first one selects
		click := []tea.Msg{at(left, tea.MouseActionPress), at(left, tea.MouseActionRelease)}
		return append(click, click...)
	}
	return []tea.Msg{at(left, tea.MouseActionPress), at(left, tea.MouseActionRelease)}
}

// position returns a position of the mouse. It is mostly on the screen, and often on an item.
func (mo *monkey) position() (x, y int) {
	switch mo.IntN(8) {
	case 0:
		return mo.IntN(6000) - 100, mo.IntN(6000) - 100
	case 1, 2, 3:
		if mo.m.Width > 0 && mo.m.Viewer.Len() > 0 {
			if areas := mo.m.Drawn().HitAreas; len(areas) > 0 {
				r := pick(mo, areas...).Rect
				return r.X, r.Y
			}
		}
	}
	return mo.IntN(max(mo.m.Width, 1)), mo.IntN(max(mo.m.Height, 1))
}

// usualSizes are sizes of real terminals. unusualSizes are too small, too large, or impossible.
var (
	usualSizes   = [][2]int{{80, 24}, {80, 24}, {81, 25}, {100, 30}, {120, 40}, {160, 45}, {200, 60}, {300, 100}, {80, 100}, {300, 24}}
	unusualSizes = [][2]int{{1, 1}, {0, 0}, {5000, 5000}, {-1, 10}, {39, 10}, {40, 9}, {40, 10}, {79, 24}, {80, 23}, {1, 300}, {1000, 1}, {10, 10}, {2, 2}}
)

func (mo *monkey) size(from [][2]int) tea.WindowSizeMsg {
	s := pick(mo, from...)
	return tea.WindowSizeMsg{Width: s[0], Height: s[1]}
}

// resize changes the size of the terminal. An unusual size stays only for a short time.
func (mo *monkey) resize() []tea.Msg {
	if mo.IntN(4) > 0 {
		return one(mo.size(usualSizes))
	}
	mo.unusualFor = 4
	return one(mo.size(unusualSizes))
}

// lineFormats are formats of command lines. Each one takes a number.
var lineFormats = []string{
	"run %d", "run 1%d", "tick all %d", "step %d", "goto %d", "settle", "until leader != 0 within %d", "branch branch-%d",
	"fork fork-%d", "load s%d.raft", "save! s%d.raft",
}

// line returns the messages that type and run a random command line.
func (mo *monkey) line() []tea.Msg {
	msgs := []tea.Msg{tea.KeyMsg{Type: tea.KeyEsc}, tea.KeyMsg{Type: tea.KeyEsc}, screentest.Runes(":")}
	if mo.runsAtNewest {
		msgs = []tea.Msg{tea.KeyMsg{Type: tea.KeyEsc}, screentest.Runes("}"), screentest.Runes(":")}
	}
	text := func(s string) tea.Msg {
		s = strings.Replace(s, "explore", "settle", 1) // explore takes too long
		return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(s)}
	}
	switch mo.IntN(4) {
	case 0:
		examples := pick(mo, command.Specs()...).Examples
		msgs = append(msgs, text(pick(mo, examples...)))
	case 1:
		msgs = append(msgs, text(mo.completed()))
	case 2:
		msgs = append(msgs, text(fmt.Sprintf("put %s %s", command.Quote(string(mo.text(6))), command.Quote(string(mo.text(30))))))
	default:
		msgs = append(msgs, text(fmt.Sprintf(pick(mo, lineFormats...), mo.IntN(60))))
	}
	return append(msgs, tea.KeyMsg{Type: tea.KeyEnter})
}

// completed returns a line that consists of words from the completion.
func (mo *monkey) completed() string {
	line := ""
	for range 1 + mo.IntN(4) {
		words := command.Complete(line, mo.m.Viewer.View())
		if len(words) == 0 {
			break
		}
		before := line[:strings.LastIndex(line, " ")+1]
		line = before + pick(mo, words...) + " "
	}
	return strings.TrimSpace(line)
}

// other returns a message that does not come from the user, for example a tick of the play timer,
// or the end of a suspension.
func (mo *monkey) other() tea.Msg {
	switch mo.IntN(6) {
	case 0:
		return tea.ResumeMsg{}
	case 1:
		if mo.m.running != nil {
			return func() { mo.m.stillRunning(mo.m.running) }
		}
		return pick[tea.Msg](mo, tea.FocusMsg{}, tea.BlurMsg{}, struct{}{})
	}
	return mo.m.Player.Due(func() { mo.m.Player.playSteps(mo.m) })
}
