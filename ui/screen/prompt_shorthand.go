package screen

import (
	"cmp"
	"strings"

	"raftviz/ui/screen/keyaction"
)

// This file lets the prompt understand what the users of delve and vim type. Scripts and saved sessions have only the
// whole commands.

// shortWords has the commands for which delve or vim has a short word with the same meaning.
var shortWords = map[string]string{
	"b": "breakpoint", "bp": "breakpoints", "c": "continue", "n": "next", "s": "step", "p": "print", "rw": "rewind", "clearall": "clear",
	"h": "help", "u": "undo", "w": "save", "e": "open",
}

// shortLines has the commands for some whole lines.
var shortLines = map[string]string{"until leader": untilLeader, "until election": untilLeader}

// untilLeader runs until a node leads.
const untilLeader = "until leader != 0"

// expandHabit returns the line that a short one stands for, or else the same line. A number goes to that step, as it goes
// to a line in vim.
func expandHabit(line string) string {
	if line != "" && strings.Trim(line, "0123456789") == "" {
		return "goto " + line
	}
	word, rest, _ := strings.Cut(line, " ")
	if whole, isShort := shortWords[word]; isShort {
		return strings.TrimSpace(whole + " " + rest)
	}
	return cmp.Or(shortLines[line], line)
}

// opensBreakpoints opens the menu of the breakpoints for a line that asks for one, but does not say where. It reports
// whether it has.
func opensBreakpoints(m *Model, line string) bool {
	if line != shortWords["b"] && line != "break" {
		return false
	}
	m.Perform(keyaction.Breakpoint)
	return true
}

// nameKeyForReady names the key that goes to the next Ready, or to the previous one if by is -1. People try the keys for
// matches, because n is "next" in delve. It returns "" if that key does nothing.
func nameKeyForReady(m *Model, by int) string {
	switch {
	case by > 0 && m.offersKey(keyaction.NextReady):
		return m.F("%s goes to the next Ready", m.KeyOf(keyaction.NextReady))
	case by < 0 && m.offersKey(keyaction.PreviousReady):
		return m.F("%s goes to the previous Ready", m.KeyOf(keyaction.PreviousReady))
	}
	return ""
}
