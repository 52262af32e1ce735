package logs

import (
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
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
	if !s.sharesContent {
		gap = 2
	}
	return c.Sub(grid.Rect{X: col.x, W: s.width - gap, H: c.H()})
}

// sharedRoom returns the part of the canvas right of all columns.
func (s *sheet) sharedRoom(c grid.Canvas) grid.Canvas {
	x := s.gutter + len(s.columns)*s.width + 1
	return c.Sub(grid.Rect{X: x, W: c.W() - x - 1, H: c.H()})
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
	if s.sharesContent {
		s.drawShared(s.sharedRoom(c), span)
	}
}

// drawShared draws the content of a row once for all logs. If they have different entries, each has its position.
func (s *sheet) drawShared(c grid.Canvas, span view.Span) {
	var entries []*raftpb.Entry
	for _, col := range s.columns {
		e := col.Log.Entry(span.Last)
		isListed := func(other *raftpb.Entry) bool { return logconflict.IsSame(e, other) }
		if e != nil && !col.Unknown.Has(view.FactLog) && !slices.ContainsFunc(entries, isListed) {
			entries = append(entries, e)
		}
	}
	var text []paint.Piece
	for i, e := range entries {
		if i > 0 {
			text = append(text, paint.Label(s.f.T(", ")))
		}
		if len(entries) > 1 {
			text = append(text, paint.In(paint.Term(e.Term), notate.Run(e.Term, span)+" "))
		}
		content := notate.RowContent(s.f, e, span, c.W())
		if s.isCut(e, span, content, c.W()-paint.Width(text)) {
			s.addFootnote(e, span)
			if c.W() < len("no-op") { // a stub would say nothing
				content = ""
			}
		}
		text = append(text, paint.Plain(content))
	}
	paint.Write(c, 0, 0, c.W(), text...)
}

// isCut reports whether the content of an entry is wider than its room, or is a short form of a membership change.
func (s *sheet) isCut(e *raftpb.Entry, span view.Span, content string, room int) bool {
	if e.Type != raftpb.EntryNormal && content != notate.RowContent(s.f, e, span, maxColumnWidth) {
		return true
	}
	return grid.WidthUpTo(content, room) > room || strings.HasSuffix(content, "…")
}

// addFootnote lists an entry below the logs, because its content is cut.
func (s *sheet) addFootnote(e *raftpb.Entry, span view.Span) {
	s.cut.Add(paint.In(paint.Term(e.Term), notate.Run(e.Term, span)), notate.RowContent(s.f, e, span, maxColumnWidth))
}

// drawTile draws the entry of a node at an index as view 1 does, or a sign for its absence.
func (s *sheet) drawTile(c grid.Canvas, col *column, i uint64) {
	e := col.Log.Entry(i)
	switch {
	case e == nil && s.arriving[place{col.ID, i}] != nil:
		c.Text(1, 0, coming.style, string(coming.sign))
	case e == nil && i < col.Log.First():
		c.Repeat(0, 0, s.tileWidth, paint.Faint, '░')
	case e == nil:
		c.Text(1, 0, paint.Faint, "·")
	default:
		notate.DrawTile(s.f, c.Sub(grid.Rect{W: s.tileWidth, H: 1}), e.Term, i <= col.Commit, s.formatTile(e))
	}
}

// formatTile returns the position of an entry. A row of several entries has their indexes only at its left.
func (s *sheet) formatTile(e *raftpb.Entry) string {
	switch {
	case !s.hasIndexes:
		return strconv.FormatUint(e.Term, 10)
	case s.folds.Around(e.Index).Len() > 1:
		return strconv.FormatUint(e.Term, 10) + "/…"
	}
	return notate.Position(e.Term, e.Index)
}

// cell draws the entry of a node at an index, with its marks.
func (s *sheet) cell(c grid.Canvas, col *column, i uint64) {
	if col.Unknown.Has(view.FactLog) {
		return
	}
	s.drawTile(c, col, i)
	style := paint.Dim
	if col.ID == s.f.Selected {
		style = paint.Text
	}
	missing, arriving := col.Log.Entry(i) == nil, s.arriving[place{col.ID, i}]
	if missing && arriving != nil {
		style = coming.style
	}
	x := s.tileWidth + 1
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
	if e != nil && text != "" && s.isCut(e, span, text, end-x) {
		s.addFootnote(e, span)
	}
	if !col.Up {
		c.Restyle(paint.Fade)
	}
}

// content returns the text of a cell: the content of the entry, or the message that carries the
// missing entry. It returns "" if the logs share a column for the content.
func (s *sheet) content(col *column, i uint64, arriving *view.Message) string {
	e := col.Log.Entry(i)
	switch {
	case s.sharesContent:
		return ""
	case e != nil:
		return notate.RowContent(s.f, e, s.folds.Around(i), maxColumnWidth)
	case arriving != nil && s.width < minWordsWidth:
		return arriving.Type.String()
	case arriving != nil:
		return arriving.Type.String() + " #" + strconv.Itoa(arriving.ID)
	case i > 0 && i == col.Log.Compacted:
		room := s.width - s.tileWidth - len("   ") // a blank before the text, and two after it
		return grid.Fit(room, s.f.F("up to %v", raftlog.At(col.Log.CompactedTerm, i)), notate.Position(col.Log.CompactedTerm, i))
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
	hasRoomForWords := s.width >= minWordsWidth && !s.sharesContent
	showsWords := hasRoomForWords && s.f.LessonDetail.HasReady()
	for k := range markOf {
		if showsWords && i > 0 && col.marks[k] == i {
			list = append(list, &markOf[k])
		}
	}
	words := s.words(list[signs:], c.W()-whole-2*signs)
	list = list[:signs]
	width := signs + min(signs, 1) + paint.Width(words)
	end := min(whole+width, c.W())
	if words != nil {
		end = paint.WriteRight(c, end, 0, words[1:]...) - 1
	}
	x := max(end-len(list), s.tileWidth)
	for k, m := range list {
		c.Repeat(x+k, 0, 1, m.style, m.sign)
	}
	if width == 0 {
		return c.W()
	}
	return x - min(len(list), 1)
}

// words returns the words of the marks that fit in room columns, nil for none. A pointer ties them to their entry.
func (s *sheet) words(list []*mark, room int) (ps []paint.Piece) {
	if len(list) == 0 {
		return nil
	}
	const pointerPieces = 2
	ps = append(make([]paint.Piece, 0, pointerPieces+2*len(list)), paint.Plain(" "), paint.In(paint.Faint, "←"))
	for _, m := range list {
		word := s.f.Say(m.word)
		if paint.Width(ps)+1+grid.Width(word) > room {
			break
		}
		ps = append(ps, paint.Plain(" "), paint.In(m.style, word))
	}
	if len(ps) == pointerPieces {
		return nil
	}
	return ps
}

// isHeldBack reports whether a majority has the entry at an index, but the leader cannot commit it
// yet, because it is from an earlier term. This is only reported for the leader's own column.
func (s *sheet) isHeldBack(col *column, i uint64) bool {
	return col.Node == s.lead && i > s.lead.Commit && i <= s.held
}
