package grid

import (
	"cmp"
	"fmt"
	"html"
	"strings"
)

// Sizes of a picture in pixels. Cells have whole numbers, so that there are no gaps between
// them. At this font size, a character of most monospaced fonts is as wide as a cell.
const (
	cellWidth, cellHeight = 9.0, 19.0
	fontSize              = 14.95
	margin                = 12.0
)

// FaintOpacity is the opacity of faint text in a picture.
const FaintOpacity = 0.7

// SVG returns the grid as a picture in the colours of a look. Lines and blocks are drawn as
// shapes, so that they join with every font.
func (g *Grid) SVG(look *Look) string {
	return picture(g.w, g.h, look, func(b *strings.Builder) {
		for y := range g.h {
			for _, r := range g.runs(y) {
				r.draw(b, y, look)
			}
		}
	})
}

// picture returns an SVG picture with the background of a look. draw writes its cells.
func picture(columns, rows int, look *Look, draw func(*strings.Builder)) string {
	var b strings.Builder
	w, h := float64(columns)*cellWidth+2*margin, float64(rows)*cellHeight+2*margin
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%.0f" height="%.0f" viewBox="0 0 %.0f %.0f">`+"\n", w, h, w, h)
	fmt.Fprintf(&b, `<rect width="100%%" height="100%%" rx="8" fill="%s"/>`+"\n", look.Paper)
	fmt.Fprintf(&b, `<g font-family="'DejaVu Sans Mono', Menlo, Consolas, 'Liberation Mono', monospace" font-size="%g" stroke-linecap="square" xml:space="preserve">`+"\n", fontSize)
	draw(&b)
	b.WriteString("</g>\n</svg>\n")
	return b.String()
}

// run is a part of a row in one style. Its runes are either all text or all shapes.
type run struct {
	x, width int
	style    Style
	shapes   bool
	text     string
}

// runs returns the runs of row y.
func (g *Grid) runs(y int) []run {
	var runs []run
	for x, c := range g.cells[y*g.w : (y+1)*g.w] {
		_, shape := shapes[c.r]
		if n := len(runs); n == 0 || runs[n-1].style != c.style || runs[n-1].shapes != shape {
			runs = append(runs, run{x: x, style: c.style, shapes: shape})
		}
		last := &runs[len(runs)-1]
		last.width++
		last.text += g.sign(c)
	}
	return runs
}

func (r run) draw(b *strings.Builder, y int, look *Look) {
	spec := look.spec(r.style, r.shapes)
	fg, bg := cmp.Or(spec.Fg.Hex, look.Ink), spec.Bg.Hex
	opacity, bgOpacity := 1.0, 1.0
	if spec.Faint {
		opacity = FaintOpacity
	}
	if spec.Invert {
		fg, bg = cmp.Or(bg, look.Paper), fg
		opacity, bgOpacity = bgOpacity, opacity
	}
	x, top := margin+float64(r.x)*cellWidth, margin+float64(y)*cellHeight
	if bg != "" {
		fmt.Fprintf(b, `<rect x="%.0f" y="%.0f" width="%.0f" height="%.0f" fill="%s"%s shape-rendering="crispEdges"/>`+"\n",
			x, top, float64(r.width)*cellWidth, cellHeight, bg, opacityAttribute("fill-opacity", bgOpacity))
	}
	if r.shapes {
		drawShapes(b, r.text, x, top, fg, opacity)
		return
	}
	attributes := opacityAttribute("opacity", opacity)
	if spec.Bold {
		attributes = ` font-weight="bold"` + attributes
	}
	if spec.Underline {
		attributes += ` text-decoration="underline"`
	}
	for _, w := range words(r.text) {
		length := ""
		if n := Width(w.text); n >= 3 { // scales fonts that are narrower or wider
			length = fmt.Sprintf(` textLength="%.0f"`, float64(n)*cellWidth)
		}
		fmt.Fprintf(b, `<text x="%.0f" y="%.1f" fill="%s"%s%s>%s</text>`+"\n",
			x+float64(w.at)*cellWidth, top+cellHeight-5.5, fg, length, attributes, html.EscapeString(w.text))
	}
}

// opacityAttribute returns the SVG attribute name="opacity". It returns "" for 1, the default.
func opacityAttribute(name string, opacity float64) string {
	if opacity == 1 {
		return ""
	}
	return fmt.Sprintf(` %s="%.2g"`, name, opacity)
}

// word is text at a column of its run.
type word struct {
	at   int
	text string
}

// words splits a text at its blanks. Each word has its own position in the picture, so that it stays
// in its column with every font. A sign that fills several columns is a word, too.
func words(text string) []word {
	var ws []word
	at, open := 0, false
	for text != "" {
		sign, width := First(text)
		text = text[len(sign):]
		switch {
		case sign == " ":
			open = false
		case open && width < 2:
			ws[len(ws)-1].text += sign
		default:
			ws = append(ws, word{at, sign})
			open = width < 2
		}
		at += width
	}
	return ws
}
