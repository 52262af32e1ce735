package grid

import (
	"unicode"

	"raftviz/ui/internal/pane/signs"
)

// ASCII replaces every symbol that a terminal or a font may lack with an ASCII character.
// Symbols with different meanings get different characters: a committed entry is [2], an
// entry that is not committed is (2), and a missing entry is a dot. Letters and digits of all
// scripts stay, because the user may have typed them.
func (g *Grid) ASCII() {
	for i := range g.cells {
		if r := g.cells[i].r; r >= 0x80 && r < firstCluster {
			g.cells[i].r = ascii(r)
		}
	}
}

// ascii returns the character that replaces r. It returns r if r is a letter or a digit, and
// "?" for an unknown symbol.
func ascii(r rune) rune {
	if a, ok := signs.Substitute(r); ok {
		return a
	}
	if a, ok := lookalikes[r]; ok {
		return a
	}
	if r >= 0x2500 && r < 0x2580 {
		return '+' // crossings and corners of lines
	}
	if Width(string(r)) == 2 || unicode.IsLetter(r) || unicode.IsNumber(r) {
		return r
	}
	return '?'
}

// lookalikes has the ASCII characters of symbols that are no signs of the screen. Prose has them, or a text of the user.
var lookalikes = map[rune]rune{
	'▒': ':', '∙': '.', '✔': '+', '✘': 'x', '▹': '}', '◂': '<', '▴': '^', '▾': 'v',
	'▯': '|', '◑': 'D', '▣': '%', '▢': '=', '†': 'x', '‡': 'x', '⚑': 'P', '↕': '|', '⇒': '>', '⇐': '<', '⇠': '<', '⇢': '>',
	'↗': '/', '↘': '\\', '↙': '/', '↖': '\\', '↦': '>', '↤': '<', '↺': '@', '↻': '@', '↯': 'x', '⟶': '>', '⟵': '<',
	'┅': '=', '┈': '-', '┉': '=', '┇': ':', '┋': ':', '╴': '-', '╶': '-', '╸': '=', '╺': '=', '╵': '|', '╷': '|',
	'╹': '|', '╻': '|', '╱': '/', '╲': '\\', '▀': '"', '▓': '#', '—': '-', '‑': '-', '‹': '<', '«': '<',
	'“': '"', '”': '"', '‘': '\'', '’': '\'', 'µ': 'u', 'μ': 'u', '∅': '0', '∞': '8', '°': 'o', '√': 'v', '⋯': '~', '⋮': ':',
	'\u00a0': ' ', '\uFFFD': '?',
}
