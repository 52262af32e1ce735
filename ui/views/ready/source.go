package ready

import (
	"cmp"
	"fmt"
	"go/token"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/act"
	"raftviz/ui/paint"
)

// minNumbersWidth is the least width of a pane with the numbers of the lines.
const minNumbersWidth = 50

// codeRow is a line of a function, or the row with the file's name between two functions.
type codeRow struct {
	*node.Function
	// number is the line's number in the file, 0 for the row between two functions.
	number int
}

// item returns the line as an item that can be selected until the next step.
func (r codeRow) item(step int) frame.Item {
	if r.number == 0 {
		return frame.Item{}
	}
	return frame.Item{Kind: frame.Code, Step: step, Name: r.File, Number: uint64(r.number)}
}

// DrawSource draws the node's Ready loop, or the source of this program that runs the chosen stage. As in a debugger,
// the line that runs next is marked.
func DrawSource(f *frame.Frame, c grid.Canvas) {
	if f.Stack != nil {
		drawStack(f, c)
		return
	}
	v := newReadyView(f)
	s := v.chosen()
	l, title := v.listing(s, c.H()-1)
	first := &l.Source[0]
	var rows []codeRow
	for i := range l.Source {
		fn := &l.Source[i]
		if i > 0 {
			rows = append(rows, codeRow{fn, 0})
		}
		for k := range fn.Lines {
			rows = append(rows, codeRow{fn, fn.First + k})
		}
	}
	body := paint.Heading(c, f.Focus == frame.SourcePane, title, v.otherCode(s, c.W()-paint.Width(title)-9)...)
	near := first.Marked - first.First
	if near < body.H() {
		near = 0 // the function is shown from its beginning
	}
	x := 2 // the column behind the line numbers
	if first.File != "" && c.W() >= minNumbersWidth {
		x += 1 + max(len(fmt.Sprint(first.First+len(first.Lines))), 3)
	}
	f.List(body, frame.List{
		Pane: frame.SourcePane, Len: len(rows), Near: near,
		Chosen: slices.IndexFunc(rows, func(r codeRow) bool { return r.number > 0 && r.item(f.At) == f.Cursors[frame.SourcePane] }),
		Item:   func(i int) frame.Item { return rows[i].item(f.At) },
		Draw: func(row grid.Canvas, i int) {
			r := rows[i]
			r.draw(row, x)
			code := row.Sub(grid.Rect{X: x + 1, W: row.W() - x - 1, H: 1})
			if s, marked := l.marks[r.number]; marked && r.Function == first {
				markLine(code, s)
			}
			switch {
			case r.number == 0 || r.number != r.Marked:
			case r.Function == first:
				code.Select()
			default:
				code.Text(0, 0, paint.Accent, "›")
			}
		},
	})
}

// listing returns the code for stage s and its title. The start of a node is no part of a Ready loop, so it always has
// the real source.
func (v *readyView) listing(s view.Stage, rows int) (listing, []paint.Piece) {
	if !v.RealSource && !s.InStart() {
		if v.Settings.Async {
			return v.lanesListing(), []paint.Piece{paint.In(paint.Title, v.T("the three loops"))}
		}
		if rd := v.lastTaken(); rd != nil && rd.Code != nil {
			return v.ownListing(rd), []paint.Piece{paint.In(paint.Title, filepath.Base(rd.Code.File))}
		}
		return v.loopListing(rows), []paint.Piece{paint.In(paint.Title, v.T("the Ready loop"))}
	}
	var broken rule.Set
	if v.node != nil {
		broken = v.node.Broken
	}
	l := listing{slices.Clone(node.SourceOf(s, v.rd, broken)), map[int]state{}}
	fn := &l.Source[0]
	v.mark(&l, s, fn.Marked)
	return l, []paint.Piece{paint.In(paint.Title, fmt.Sprintf("%s:%d", fn.File, fn.Marked)), paint.Label("  " + fn.Name)}
}

// otherCode names the key that switches the code. It returns nil if this needs more than width columns.
func (v *readyView) otherCode(s view.Stage, width int) []paint.Piece {
	other := v.T("real source")
	if v.RealSource {
		other = v.T("the Ready loop")
	}
	ps := []paint.Piece{paint.In(paint.Key, v.Key(act.Source.Name(), "V")), paint.Label(" " + other)}
	if v.NoKeys || s.InStart() || paint.Width(ps) > width {
		return nil
	}
	return ps
}

// markLine marks the line of a stage with the stage's state. A line that has nothing to do is faint.
func markLine(c grid.Canvas, state state) {
	if state == skipped {
		c.Restyle(func(grid.Style) grid.Style { return paint.Faint })
	}
	c.Text(0, 0, looks[state].mark, looks[state].glyph)
}

// draw draws the number of the line before column x, and its code behind it.
func (r codeRow) draw(c grid.Canvas, x int) {
	if r.number == 0 {
		c.Within(x+3, 0, c.W()-x-4, paint.Faint, r.File)
		return
	}
	if x > 2 {
		c.Right(x, 0, paint.Faint, strconv.Itoa(r.number))
	}
	line := r.Lines[r.number-r.First]
	code := strings.TrimLeft(line, "\t")
	var pieces [32]paint.Piece
	paint.Write(c, x+3+2*(len(line)-len(code)), 0, c.W()-1, highlight(pieces[:0], strings.ReplaceAll(code, "\t", " "))...)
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
