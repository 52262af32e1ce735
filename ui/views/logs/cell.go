package logs

import (
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/logconflict"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// room returns the part of the canvas that belongs to a column, without the gap behind it.
func (s *sheet) room(col *column, c grid.Canvas) grid.Canvas {
	gap := 1
	if s.width >= minContentWidth {
		gap = 2
	}
	return c.Sub(grid.Rect{X: col.x, W: s.width - gap, H: c.H()})
}

// row draws an index, and the entry that each node has there.
func (s *sheet) row(c grid.Canvas, i int) {
	span := s.indexesIn(i)
	index := span.Last
	c.Right(s.gutter-1, 0, paint.Dim, span.String())
	for k := range s.columns {
		col := &s.columns[k]
		room := s.room(col, c)
		s.cell(room, col, index)
		s.f.HitClickOnly(frame.LogsPane, room, grid.Rect{W: s.width, H: 1}, frame.Item{Kind: frame.Entry, Node: col.ID, Number: index})
	}
}

// cell draws the entry of a node at an index, with its marks.
func (s *sheet) cell(c grid.Canvas, col *column, i uint64) {
	if col.Unknown.Has(view.FactLog) {
		return
	}
	s.tile.Draw(c, 0, 0, col.Node, i)
	style := paint.Dim
	if col.ID == s.f.Selected {
		style = paint.Text
	}
	missing, arriving := col.Log.Entry(i) == nil, s.arriving[place{col.ID, i}]
	if missing && arriving != nil {
		style = coming.style
		c.Text(s.tile.Digits, 0, style, string(coming.sign))
	}
	x := s.tile.Width() + 1
	text := s.content(col, i, arriving)
	e, span := col.Log.Entry(i), s.folds.Around(i)
	end := s.drawMarks(c, col, i, arriving != nil && !missing, x+grid.WidthUpTo(text, c.W()))
	if e != nil && text != "" && (span.Len() > 1 || e.Type != raftpb.EntryNormal) {
		text = notate.RowContent(s.f, e, span, end-x)
	}
	if missing && arriving == nil && text != "" { // a mark may have taken room from "up to 2/9"
		text = grid.Fit(end-x, text, notate.Position(col.Log.CompactedTerm, i))
	}
	c.Within(x, 0, end-x, style, text)
	if e != nil && s.needsFootnote(e.Term, text, end-x) {
		s.cut.Add(paint.In(paint.Term(e.Term), notate.Run(e.Term, span)), notate.RowContent(s.f, e, span, maxColumnWidth))
	}
	if !col.Up {
		c.Restyle(paint.Fade)
	}
}

// needsFootnote reports whether the content of an entry belongs below the logs. text is that of its cell, which has room
// columns for it. A narrow pane has no texts, and lists all entries but those of term 1, with which a cluster starts.
func (s *sheet) needsFootnote(term uint64, text string, room int) bool {
	if text == "" {
		return s.narrow && term > 1
	}
	return grid.WidthUpTo(text, room) > room
}

// content returns the text of a cell: the content of the entry, or the message that carries the
// missing entry. It returns "" if the columns are too narrow for text.
func (s *sheet) content(col *column, i uint64, arriving *view.Message) string {
	e := col.Log.Entry(i)
	switch {
	case s.width < minContentWidth:
		return ""
	case e != nil:
		return notate.RowContent(s.f, e, s.folds.Around(i), maxColumnWidth)
	case arriving != nil && s.width < minWordsWidth:
		return arriving.Type.String()
	case arriving != nil:
		return arriving.Type.String() + " #" + strconv.Itoa(arriving.ID)
	case i > 0 && i == col.Log.Compacted:
		room := s.width - s.tile.Width() - len("   ") // a blank before the text, and two after it
		return grid.Fit(room, s.f.F("up to %d/%d", col.Log.CompactedTerm, i), notate.Position(col.Log.CompactedTerm, i))
	}
	return ""
}

// hasConflict reports whether an entry has the sign of a conflict. An open question may ask for it.
func (s *sheet) hasConflict(col *column, i uint64) bool {
	return !s.f.HasOpenQuestion && logconflict.At(s.f.View(), col.Node, s.lead, i)
}

// drawMarks draws the marks of an entry behind its content, or over its end, and returns the column in
// front of them. whole is the column after the content of the entry.
func (s *sheet) drawMarks(c grid.Canvas, col *column, i uint64, arriving bool, whole int) int {
	var room [marks + 4]*mark
	list := room[:0]
	if s.hasConflict(col, i) {
		list = append(list, &conflict)
	}
	if i == s.differ && i > 0 && col.Log.Entry(i) != nil {
		list = append(list, &difference)
	}
	if arriving {
		list = append(list, &coming)
	}
	if s.isHeldBack(col, i) {
		list = append(list, &heldBack)
	}
	signs := len(list)
	for k := range markOf {
		if i > 0 && col.marks[k] == i && s.worded() && s.f.LessonDetail.HasReady() {
			list = append(list, &markOf[k])
		}
	}
	words := s.words(list[signs:], c.W()-whole-2*signs)
	if s.f.Lesson != nil && whole+paint.Width(words) > c.W() { // its text talks about the entry
		words = nil
	}
	list = list[:signs]
	width := signs + min(signs, 1) + paint.Width(words)
	end := min(whole+width, c.W())
	if words != nil {
		end = paint.WriteRight(c, end, 0, words[1:]...) - 1
	}
	x := max(end-len(list), s.tile.Width())
	for k, m := range list {
		c.Repeat(x+k, 0, 1, m.style, m.sign)
	}
	if width == 0 {
		return c.W()
	}
	return x - min(len(list), 1)
}

// worded reports whether a column has room for the word of a mark. Otherwise only the headings have the marks.
func (s *sheet) worded() bool {
	return s.width >= minWordsWidth || s.width < minContentWidth && s.width > s.tile.Width()+len(" applied")
}

// words returns the words of marks, each after a blank, nil for none. A pointer ties them to their entry. Only the first
// word can exceed room columns. The heading has all marks.
func (s *sheet) words(list []*mark, room int) (ps []paint.Piece) {
	if len(list) == 0 {
		return nil
	}
	ps = append(make([]paint.Piece, 0, 2+2*len(list)), paint.Plain(" "), paint.In(paint.Faint, "◂"))
	for k, m := range list {
		word := []paint.Piece{paint.Plain(" "), paint.In(m.style, s.f.Say(m.word))}
		switch {
		case paint.Width(ps)+paint.Width(word) <= room:
			ps = append(ps, word...)
		case k == 0 && s.width >= minContentWidth: // the word must not seem to continue the content
			return append(ps, word[1])
		case k == 0:
			return append(ps[:0], word...)
		default:
			return ps
		}
	}
	return ps
}

// isHeldBack reports whether a majority has the entry at an index, but the leader cannot commit it
// yet, because it is from an earlier term. This is only reported for the leader's own column.
func (s *sheet) isHeldBack(col *column, i uint64) bool {
	return col.Node == s.lead && i > s.lead.Commit && i <= s.held
}
