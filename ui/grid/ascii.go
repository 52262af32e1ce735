package grid

import "unicode"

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
	if a, ok := asciiSigns[r]; ok {
		return a
	}
	if isBraille(r) {
		return brailleToASCII(r)
	}
	if r >= 0x2500 && r < 0x2580 {
		return '+' // crossings and corners of lines
	}
	if Width(string(r)) == 2 || unicode.IsLetter(r) || unicode.IsNumber(r) {
		return r
	}
	return '?'
}

// asciiSigns has the ASCII characters that replace symbols.
var asciiSigns = map[rune]rune{
	// Roles: leader, candidate, pre-candidate, follower, learner.
	'★': '*', '◆': '?', '◇': '!', '●': '@', '○': 'o', '☆': '*',
	// Tiles of the log: committed, not committed, compacted, missing.
	'▐': '[', '▌': ']', '▕': '(', '▏': ')', '░': ':', '▒': ':', '·': '.', '∙': '.', '•': '*',
	// Marks: done, failed, next, waiting, chosen.
	'✓': '+', '✔': '+', '✗': 'x', '✘': 'x', '▶': '>', '▷': '}', '▸': '>', '▹': '}', '◀': '<', '◁': '{', '◂': '<',
	'▲': '^', '△': '^', '▴': '^', '▼': 'v', '▽': 'v', '▾': 'v', '■': '#', '□': '=', '▪': '#', '▫': '=',
	'▰': '#', '▱': '.', '▮': '|', '▯': '|', '◐': 'C', '◑': 'D', '◉': '@', '◎': 'O', '◌': '.', '▣': '%', '▢': '=', '†': 'x', '‡': 'x', '⚑': 'P',
	// Arrows.
	'→': '>', '←': '<', '↑': '^', '↓': 'v', '↔': '-', '↕': '|', '⇒': '>', '⇐': '<', '⇠': '<', '⇢': '>',
	'↗': '/', '↘': '\\', '↙': '/', '↖': '\\', '↦': '>', '↤': '<', '↺': '@', '↻': '@', '↯': 'x', '⟶': '>', '⟵': '<',
	// Lines. Heavy and double lines differ from light lines.
	'─': '-', '│': '|', '━': '=', '┃': '|', '═': '=', '║': '|',
	'╌': '-', '╍': '=', '┄': '-', '┅': '=', '┈': '-', '┉': '=', '╎': ':', '╏': ':', '┆': ':', '┇': ':', '┊': ':', '┋': ':',
	'╴': '-', '╶': '-', '╸': '=', '╺': '=', '╵': '|', '╷': '|', '╹': '|', '╻': '|', '╱': '/', '╲': '\\', '╳': 'X',
	'┏': '#', '┓': '#', '┗': '#', '┛': '#', '╔': '+', '╗': '+', '╚': '+', '╝': '+',
	// Blocks of different heights, as in a sparkline.
	'▁': '_', '▂': '_', '▃': '-', '▄': '-', '▅': '=', '▆': '=', '▇': '#', '█': '#', '▀': '"', '▓': '#',
	// Parts of a bar, and the clock of a timer.
	'▎': '|', '▍': '|', '▋': '#', '▊': '#', '▉': '#', '◷': 't',
	// Punctuation and mathematics.
	'…': '~', '—': '-', '–': '-', '‑': '-', '‹': '<', '›': '>', '«': '<', '»': '>', '×': 'x', '±': '&', '≤': '<', '≥': '>', '≠': '/', '≈': '~',
	'“': '"', '”': '"', '‘': '\'', '’': '\'', '§': 'S', 'µ': 'u', 'μ': 'u', '∅': '0', '∞': '8', '°': 'o', '√': 'v', '⋯': '~', '⋮': ':',
	'\u00a0': ' ', '\uFFFD': '?',
}
