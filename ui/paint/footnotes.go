package paint

import (
	"slices"

	"raftviz/ui/grid"
)

// Footnotes has the texts that were too long for the cells of a table. The spare rows below the table show them whole.
type Footnotes []footnote

type footnote struct {
	label Piece
	text  string
}

// Add adds a text, unless it is there already. label says to which cell it belongs.
func (fs *Footnotes) Add(label Piece, text string) {
	if note := (footnote{label, text}); !slices.Contains(*fs, note) {
		*fs = append(*fs, note)
	}
}

// Draw draws the footnotes from row y on, as many as there is room for.
func (fs Footnotes) Draw(c grid.Canvas, y int) {
	for _, note := range fs {
		if y >= c.H() {
			return
		}
		x := c.Text(margin, y, note.label.Style, note.label.Text) + 1
		y = Paragraph(c, x, y, c.W()-1, c.H()-y, Label(note.text))
	}
}
