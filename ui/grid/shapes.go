package grid

import (
	"fmt"
	"strings"
)

// block is a filled rectangle. Its corners are fractions of the cell's width and height: 0 is left
// or top, 1 is right or bottom.
type block struct{ x0, y0, x1, y1, opacity float64 }

// shapes has the runes that a picture draws as filled rectangles.
var shapes = func() map[rune][]block {
	m := map[rune][]block{
		'▌': {{0, 0, 0.5, 1, 1}}, '▐': {{0.5, 0, 1, 1, 1}}, '▏': {{0, 0, 0.15, 1, 1}}, '▕': {{0.85, 0, 1, 1, 1}},
		'▀': {{0, 0, 1, 0.5, 1}}, '█': {{0, 0, 1, 1, 1}},
		'░': {{0, 0, 1, 1, 0.3}}, '▒': {{0, 0, 1, 1, 0.5}}, '▓': {{0, 0, 1, 1, 0.75}},
		'╌': {{0.25, 0.47, 0.75, 0.53, 1}}, '┄': {{0.25, 0.47, 0.75, 0.53, 1}}, '┊': {{0.43, 0.25, 0.57, 0.75, 1}}, '╎': {{0.43, 0.25, 0.57, 0.75, 1}},
		'┆': {{0.43, 0.25, 0.57, 0.75, 1}},
		'╂': append(lines(left|right, 1.2), lines(up|down, 2.4)...),
	}
	for i, r := range []rune("▁▂▃▄▅▆▇") {
		m[r] = []block{{0, 1 - float64(i+1)/8, 1, 1, 1}}
	}
	for runes, width := range map[string]float64{"─│┌┐└┘├┤┬┴┼": 1.2, "━┃┏┓┗┛┣┫┳┻╋": 2.4, "═║╔╗╚╝╠╣╦╩╬": 2.4} {
		for i, r := range []rune(runes) {
			m[r] = lines(boxSides[i], width)
		}
	}
	for i, r := range []rune("╭╮╰╯") {
		m[r] = lines(boxSides[2+i], 1.2)
	}
	return m
}()

// The sides of a cell that a line touches.
const (
	left = 1 << iota
	right
	up
	down
)

// boxSides has the sides that the runes of boxes touch, in the order ─│┌┐└┘├┤┬┴┼.
var boxSides = [...]int{
	left | right, up | down, right | down, left | down, right | up, left | up,
	up | down | right, up | down | left, left | right | down, left | right | up, left | right | up | down,
}

// lines returns one line for each of the given sides, from the middle of a cell to that side. width
// is the thickness of the lines in pixels.
func lines(sides int, width float64) (all []block) {
	x, y := width/2/cellWidth, width/2/cellHeight
	if sides == left|right {
		return []block{{0, 0.5 - y, 1, 0.5 + y, 1}}
	}
	for i, line := range [...]block{
		{0, 0.5 - y, 0.5 + x, 0.5 + y, 1}, {0.5 - x, 0.5 - y, 1, 0.5 + y, 1},
		{0.5 - x, 0, 0.5 + x, 0.5 + y, 1}, {0.5 - x, 0.5 - y, 0.5 + x, 1, 1},
	} {
		if sides&(1<<i) != 0 {
			all = append(all, line)
		}
	}
	return all
}

// drawShapes draws runes that are shapes. x and y are the top left corner in pixels.
func drawShapes(b *strings.Builder, text string, x, y float64, color string, opacity float64) {
	runes := []rune(text)
	for i := 0; i < len(runes); {
		blocks, n := shapes[runes[i]], 1
		for blocks[0].x0 == 0 && blocks[0].x1 == 1 && i+n < len(runes) && runes[i+n] == runes[i] {
			n++ // one rectangle for the same rune several times
		}
		for _, p := range blocks {
			attributes := opacityAttribute("fill-opacity", p.opacity*opacity)
			if min((p.x1-p.x0)*cellWidth, (p.y1-p.y0)*cellHeight) > 3 { // a crisp line can vanish in a picture that is scaled down
				attributes += ` shape-rendering="crispEdges"`
			}
			fmt.Fprintf(b, `<rect x="%.1f" y="%.1f" width="%.1f" height="%.1f" fill="%s"%s/>`+"\n",
				x+p.x0*cellWidth, y+p.y0*cellHeight, (p.x1-p.x0)*cellWidth*float64(n), (p.y1-p.y0)*cellHeight, color, attributes)
		}
		x += float64(n) * cellWidth
		i += n
	}
}
