package grid

import "math/bits"

// This file has the braille patterns, with which a picture draws thin lines. A cell has two columns of four dots.

const firstBraille, lastBraille = '\u2800', '\u28ff'

// brailleBits has the bit of each dot, by row and column.
var brailleBits = [4][2]rune{{0x01, 0x08}, {0x02, 0x10}, {0x04, 0x20}, {0x40, 0x80}}

// Dot returns the braille pattern with one dot, in column 0 or 1 and in row 0 to 3. The operator | joins patterns.
func Dot(column, row int) rune { return firstBraille | brailleBits[row][column] }

func isBraille(r rune) bool { return r > firstBraille && r <= lastBraille }

// brailleBlocks returns a square for each dot of a pattern.
func brailleBlocks(r rune) (all []block) {
	const halfWidth, halfHeight = 1.4 / cellWidth, 1.4 / cellHeight
	for row, pair := range brailleBits {
		for column, bit := range pair {
			if r&bit != 0 {
				x, y := (float64(column)+0.5)/2, (float64(row)+0.5)/4
				all = append(all, block{x - halfWidth, y - halfHeight, x + halfWidth, y + halfHeight, 1})
			}
		}
	}
	return all
}

// brailleToASCII returns the character that looks most like a pattern. A thick line becomes #.
func brailleToASCII(r rune) rune {
	const upperHalf, lowerHalf, steepDots = '⠛', '⣤', 3
	switch {
	case r&upperHalf == upperHalf, r&lowerHalf == lowerHalf:
		return '#'
	case bits.OnesCount8(uint8(r)) >= steepDots:
		return ':'
	case bits.OnesCount8(uint8(r)) == 1, r&'⣀' != firstBraille:
		return '.'
	case r&'⠉' != firstBraille:
		return '\''
	}
	return '-'
}
