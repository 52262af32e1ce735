package logs

import (
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// mark is a sign beside an entry.
type mark struct {
	// letter is drawn beside the entry.
	letter rune
	// word explains the letter in headings and in the legend. It is a say.Word, or a string if it
	// is the same in every language.
	word  any
	style grid.Style
}

// text returns the word of a mark. If the word does not begin with the mark's letter, text adds the
// letter: "c提交".
func (m *mark) text(in lang.Language) string {
	word := in.Say(m.word)
	if strings.HasPrefix(word, string(m.letter)) {
		return word
	}
	return string(m.letter) + word
}

// The marks that a node's log has at one index only, in the order in which they are drawn: the most important first.
const (
	snapshot = iota
	commit
	applied
	match
	next
	disk
	marks
)

var markOf = [marks]mark{
	commit:   {'c', say.Word("commit"), paint.Good},
	applied:  {'a', say.Word("applied"), paint.Accent},
	disk:     {'d', say.Word("disk"), paint.Dim},
	snapshot: {'s', say.Word("snapshot"), paint.Snapshot},
	match:    {'m', "match", paint.Append},
	next:     {'n', "next", paint.Append},
}

// The marks that several entries of a log can have. They are drawn before the others.
var (
	conflict   = mark{'✗', say.Word("✗ conflict"), paint.Bad}
	coming     = mark{'→', say.Word("→ in flight"), paint.Append}
	difference = mark{'≠', say.Word("≠ first difference"), paint.Bad}
	heldBack   = mark{'◇', say.Word("◇ held back"), paint.Warn}
)

// marksOf returns the index of each mark of a node, 0 if the node does not have the mark. match and
// next are from the progress that the leader keeps for the node.
func marksOf(n, lead *view.Node) (at [marks]uint64) {
	at[commit], at[applied] = n.Commit, n.Applied
	if n.Disk != nil {
		at[disk], at[snapshot] = n.Saved(), n.Disk.Snapshot
	}
	if lead != nil && lead != n {
		for _, p := range lead.Progress {
			if p.ID == n.ID {
				at[match], at[next] = p.Match, p.Next
			}
		}
	}
	return at
}

// minTermWidth is the least width of a column whose heading has the word "term".
const minTermWidth = 20

// heading draws the heading of a column: the node with its role and term, and the indexes of
// its marks.
func (s *sheet) heading(col *column, c grid.Canvas) {
	line, start, style := '─', "── ", paint.Faint
	if col.ID == s.f.Selected {
		line, start, style = '━', "━▸ ", paint.AccentStrong
	}
	title := c.Sub(grid.Rect{X: col.x, W: s.width, H: 1})
	title.Repeat(0, 0, s.width, style, line)
	term := " " + s.f.F("term %d", col.Term)
	if s.width < minTermWidth {
		start, term = "", " "+strconv.FormatUint(col.Term, 10)
	}
	x := title.Text(0, 0, style, start)
	x = title.Within(x, 0, s.width-x-1, paint.Strong, s.f.Node(col.ID))
	state := paint.StateOf(col.Node)
	var words []string
	for _, w := range state.Words(s.f.Language) {
		words = append(words, " "+state.Glyph+" "+w)
	}
	words = append(words, " "+state.Glyph)
	x = title.Text(x, 0, state.Style, grid.Fit(s.width-x-grid.Width(term)-1, words...))
	x = title.Text(x, 0, paint.Term(col.Term), term)
	title.Text(x, 0, style, " ")
	room := s.room(col, c)
	if col.Unknown.Has(view.FactLog) {
		room.Within(0, 1, room.W(), paint.Faint, s.f.T("its entries are unknown"))
		return
	}
	if col.Unobserved() && col.Remote {
		return
	}
	shown, upper := []int{commit, applied, disk, match, next}, 3
	if col.marks[next] == 0 {
		shown = shown[:upper]
	}
	if digits := len(strconv.FormatUint(s.last, 10)); room.W() < len("commit  applied  disk ")+3*digits && room.W() >= len("commit  applied ")+2*digits {
		upper-- // so the first row has room for words
	}
	paint.Write(room, 0, 1, room.W(), s.indexes(col, room.W(), shown[:upper]...)...)
	paint.Write(room, 0, 2, room.W(), s.indexes(col, room.W(), shown[upper:]...)...)
	if !col.Up {
		room.Restyle(paint.Fade)
	}
}

// indexes returns the indexes of some marks with their words: "commit 12 applied 12". If the words
// do not fit, it returns the letters: "c12 a12". It leaves out the last marks if they do not fit.
func (s *sheet) indexes(col *column, room int, of ...int) []paint.Piece {
	const each = 4 // pieces of a mark: gap, letter, rest of the word, index
	ps := make([]paint.Piece, 0, each*len(of))
	for i, m := range of {
		mark, gap := &markOf[m], " "
		if i == 0 {
			gap = ""
		}
		word := mark.text(s.f.Language)
		ps = append(ps, paint.Plain(gap), paint.In(mark.style, word[:1]), paint.Label(word[1:]+" "), paint.In(paint.Strong, strconv.FormatUint(col.marks[m], 10)))
	}
	if len(of) > 0 && of[0] == disk && paint.Width(ps) > room {
		ps[2].Text, s.lettered[disk] = "", true // match and next may still fit
	}
	if paint.Width(ps) > room {
		for i, m := range of {
			ps[each*i+2].Text, s.lettered[m] = "", true
		}
	}
	for len(ps) > each && paint.Width(ps) > room {
		ps = ps[:len(ps)-each]
	}
	return ps
}
