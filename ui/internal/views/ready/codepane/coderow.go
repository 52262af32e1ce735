package codepane

import (
	"cmp"
	"go/token"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
)

// codeRow is a line of a file, or a note about the line above it.
type codeRow struct {
	// number is the line's number in the file. It is 0 for a note, and for the rest of a comment.
	number     int
	text, note string
	// file is "" if it is that of the listing.
	file string
	// pieces replace the code of text in a row that addWrapped has made. text then only gives the indentation.
	pieces []paint.Piece
	// line is 0 unless the row is code of the small node.
	line nodecode.Line
	// extends is the number of the line above an empty row that makes it higher for a finger, else 0.
	extends int
	// remark stands at the end of the row.
	remark string
	// state counts if hasMark is set.
	state   readystate.State
	hasMark bool
	// isPresent is set for the line that a step has just run, or that runs next.
	isPresent, isFaint bool
	hidesNumber        bool
	// stage is the stage of the line, NoStage for none. showsStage is set if its name belongs in this row.
	stage      view.Stage
	showsStage bool
}

// width returns the number of columns for the code of a row that loses shift columns of its indentation.
func (r codeRow) width(shift int) int {
	return max(indentation(r.text)-shift, 0) + grid.Width(strings.TrimLeft(r.text, "\t"))
}

// draw draws the number of the line before column x, its mark there, and its code behind it. The code loses shift columns of
// its indentation.
func (r codeRow) draw(c grid.Canvas, x, shift int) {
	code := c.Sub(grid.Rect{X: x, W: c.W() - x, H: 1})
	if r.note != "" {
		code.Text(2, 0, paint.Warn, r.note)
		return
	}
	if x > markColumn && r.number > 0 && !r.hidesNumber {
		c.Right(x-1, 0, paint.Faint, strconv.Itoa(r.number))
	}
	end := code.W()
	if r.remark != "" {
		end -= grid.Width(r.remark) + 1
	}
	var pieces [32]paint.Piece
	text := strings.ReplaceAll(strings.TrimLeft(r.text, "\t"), "\t", " ")
	from := 2 + max(indentation(r.text)-shift, 0)
	if from+len(text) > end {
		text = withoutFieldNames(text)
	}
	if r.remark != "" && from+len(text) > end { // the code is cut anyway
		end--
	}
	shown := r.pieces
	if shown == nil {
		shown = highlight(pieces[:0], text)
	}
	end = paint.Write(code, from, 0, end, shown...)
	if r.isFaint || r.hasMark && r.state == readystate.Skipped {
		code.Restyle(func(grid.Style) grid.Style { return paint.Faint })
	}
	code.Text(end+1, 0, paint.Dim, r.remark)
	if r.hasMark {
		code.Text(0, 0, readystate.Looks[r.state].Mark, readystate.Looks[r.state].Glyph)
	}
	if r.isPresent {
		code.Select()
	}
}

func indentation(line string) int {
	return levelWidth * (len(line) - len(strings.TrimLeft(line, "\t")))
}

// withoutFieldNames returns a line without a comment that names fields of the Ready. A narrow pane has the Ready beside it.
func withoutFieldNames(line string) string {
	call, _, _ := strings.Cut(line, " // rd.")
	return call
}

// highlight appends a line of Go to ps. Keywords, calls, the fields of rd, strings and comments have their own styles.
func highlight(ps []paint.Piece, code string) []paint.Piece {
	inName := func(r rune) bool { return r == '_' || r >= utf8.RuneSelf || unicode.IsLetter(r) || unicode.IsDigit(r) }
	for code != "" {
		name := code[:len(code)-len(strings.TrimLeftFunc(strings.TrimPrefix(code, "rd."), inName))]
		p := paint.Plain(cmp.Or(name, code[:1]))
		switch quoted, err := strconv.QuotedPrefix(code); {
		case strings.HasPrefix(code, "//"):
			p = paint.Label(code)
		case err == nil:
			p = paint.In(paint.Command, quoted)
		case token.IsKeyword(name):
			p.Style = paint.Vote
		case strings.HasPrefix(name, "rd."):
			p.Style = paint.Accent
		case name != "" && strings.HasPrefix(code[len(name):], "("):
			p.Style = paint.Strong
		}
		ps, code = append(ps, p), code[len(p.Text):]
	}
	return ps
}
