// Package logs draws the logs of all nodes side by side, as figure 7 of the Raft paper does:
// each node has a column, and each index a row.
package logs

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/logconflict"
	"raftviz/ui/internal/pane/majority"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

const (
	noteRows       = 2  // the least rows of the note below the logs
	minNoteHeight  = 16 // the least height of a pane with a note, and with the key in its last row
	maxColumnWidth = 48 // in a wider column the marks would be far from the entry
	minWordsWidth  = 20 // the least width of a column that has the content and the word of a mark
	// An entry has its content beside it if there is room for "learner n4". Otherwise all logs share a column for the
	// content, and their own columns are only as wide as their headings need.
	minContent, sharedContent = len("learner n4"), len("2/18 y=2, 3/18 remove n10")
	bareColumnWidth           = len("n1 * term 2  ")
	// The columns have room for these indexes and positions, so they move only when a log gets longer.
	usualIndex, usualTile = len("99"), len("[9/99]")
)

// sheet is the table of the logs.
type sheet struct {
	f       *frame.Frame
	columns []column
	// width is the width of a column, and gutter the width of the indexes left of the columns.
	width, gutter int
	// sharesContent is set if the content of the entries is right of all columns.
	sharesContent bool
	// tileWidth is the width of an entry. hasIndexes is set if that has room for more than the term.
	tileWidth  int
	hasIndexes bool
	// lead is the leader of the highest term, nil if there is none.
	lead *view.Node
	// held is the index of the leader's last entry that is held back, 0 for none: a majority has
	// the entry, but the leader cannot commit it yet, because it is from an earlier term (Raft
	// §5.4.2).
	held uint64
	// differ is the first index at which the logs of two members of a recording differ, 0 for none. differing are
	// these members.
	differ    uint64
	differing [2]*column
	// first and last are the indexes of the first and the last row.
	first, last uint64
	// folds has the indexes that share a row. A row looks like its last index.
	folds view.Folds
	// headings and labelled are the results of headingMarks.
	headings [][]int
	labelled bool
	// arriving has the messages that carry entries of the visible rows.
	arriving map[place]*view.Message
	// cut has the entries that are too long for their cells.
	cut paint.Footnotes
}

// column is one node's log.
type column struct {
	*view.Node
	x     int
	marks [marks]uint64
}

// place is an index in a node's log.
type place struct {
	node  view.NodeID
	index uint64
}

// Draw draws all logs, and below them a note. If no entry is selected, the ends of the logs are
// visible.
func Draw(f *frame.Frame, c grid.Canvas) {
	s := newSheet(f, c.W())
	hasNote, keyRow := c.H() >= minNoteHeight, grid.Canvas{}
	s.headings, s.labelled = s.headingMarks(c.H())
	if hasNote {
		c, keyRow = c.Sub(grid.Rect{W: c.W(), H: c.H() - 1}), c.Row(c.H()-1)
	}
	headingRows := 1 + len(s.headings)
	rows := c.H() - 1 - headingRows
	if hasNote {
		rows -= noteRows
	}
	count := s.rowOf(s.last) + 1
	list := frame.List{
		Pane: frame.LogsPane, Len: count, Chosen: s.chosen(), Tail: s.differ == 0, Near: s.rowOf(s.differ), Draw: s.row,
		Item: func(i int) frame.Item {
			span := s.indexesIn(i)
			return f.ItemOfRow(frame.LogsPane, frame.Item{Kind: frame.Entry, Node: f.Selected, Number: span.Last}, span)
		},
	}
	top := f.Top(&list, max(rows, 0))
	shown := max(min(rows, count-top), 0)
	from, to := s.indexesIn(top).First, s.indexesIn(top+shown).First
	title := []paint.Piece{paint.In(paint.Title, f.T("logs"))}
	if shown < count {
		title = append(title, paint.Label(" "+f.F("%d…%d of %d", from, to-1, s.last)))
	}
	if len(f.View().Leaders()) > 1 && s.lead != nil && len(s.lead.Progress) > 0 {
		title = append(title, paint.In(paint.Append, f.F("  match, next: %v's view", s.lead.ID)))
	}
	title = append(title, s.partition()...)
	body := c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
	for i := range s.columns {
		s.heading(&s.columns[i], body.Sub(grid.Rect{W: body.W(), H: headingRows}))
		if col := &s.columns[i]; f.Touch {
			f.HitClickOnly(frame.LogsPane, body, grid.Rect{X: col.x, W: s.width, H: headingRows}, frame.Item{Kind: frame.Node, Node: col.ID})
		}
	}
	if s.sharesContent {
		shared := s.sharedRoom(body)
		shared.Text(0, 0, paint.Dim, grid.Fit(shared.W(), f.T("content"), ""))
	}
	for y, row := range s.headings {
		if m := markOf[row[0]]; s.labelled {
			body.Right(s.gutter-1, 1+y, m.style, grid.Fit(s.gutter-1-s.f.Margin(), f.Say(m.word), "snap"))
		}
	}
	s.findArriving(from, to)
	paint.Heading(c, title, fitKeyInHeading(c.W(), title, drawKey(keyRow, s.key(from, to)))...)
	if count == 0 {
		s.drawWalls(body.Sub(grid.Rect{W: body.W(), H: headingRows}))
		body.Text(s.gutter, headingRows, paint.Faint, f.T("all logs are empty"))
		return
	}
	f.List(body.Sub(grid.Rect{Y: headingRows, W: body.W(), H: rows}), list)
	s.drawWalls(body.Sub(grid.Rect{W: body.W(), H: headingRows + shown}))
	if hasNote {
		below := min(1+headingRows+shown+1, c.H()-noteRows)
		below = paint.Paragraph(c, 3, below, c.W()-1, c.H()-below, s.note()...)
		s.cut.Draw(c, below)
	}
}

// newSheet returns the table for a pane of the given width.
func newSheet(f *frame.Frame, width int) *sheet {
	v, nodes := f.View(), f.Nodes()
	s := &sheet{f: f, lead: v.Node(v.Leader()), first: nodes[0].Log.First(), arriving: map[place]*view.Message{}}
	if s.lead != nil && !f.HasOpenQuestion { // the sign could answer the question
		tally := majority.Of(s.lead)
		s.held = tally.HeldBack(s.lead)
	}
	term := uint64(0)
	for _, n := range nodes {
		s.first, s.last = min(s.first, n.Log.First()), max(s.last, n.Log.Last())
		term = max(term, n.Log.Term(n.Log.Last()))
	}
	s.first = max(s.first, 2) - 1 // a row for the last compacted entry
	s.folds = s.fold(nodes)
	s.gutter = max(3+s.widestIndex(), len("applied ")+f.Margin())
	s.divide(width-s.gutter, len(nodes), term)
	s.columns = make([]column, len(nodes))
	for i, n := range nodes {
		s.columns[i] = column{Node: n, x: s.gutter + i*s.width, marks: marksOf(s.f.View(), n, s.lead)}
	}
	if f.Recorded() {
		index, a, b := logconflict.FirstDifference(nodes)
		s.differ, s.differing[0], s.differing[1] = index, &s.columns[a], &s.columns[b]
	}
	return s
}

// divide sets the widths of the columns and the tiles, for so many logs in a width. term is the highest one.
func (s *sheet) divide(width, logs int, term uint64) {
	s.width = min(width/logs, maxColumnWidth)
	s.tileWidth = len(notate.Position(term, s.last)) + len("[]")
	s.hasIndexes = max(s.tileWidth, usualTile) < s.width
	if !s.hasIndexes {
		s.tileWidth = paint.TileFor(term).Width()
	}
	s.sharesContent = s.width < usualTile+minContent+len("   ")
	if s.sharesContent {
		leastWidth := len("[10/100]x ")
		s.width = min(s.width, max(min((width-sharedContent-1)/logs, bareColumnWidth), leastWidth))
	}
}

// chosen returns the index of the selected row, -1 for none.
func (s *sheet) chosen() int {
	t := s.f.Cursors[frame.LogsPane]
	if t.Kind != frame.Entry || t.Number < s.first || t.Number > s.last {
		return -1
	}
	return s.rowOf(t.Number)
}

// findArriving finds the messages in flight that carry an entry or a snapshot for the indexes
// from..to-1.
func (s *sheet) findArriving(from, to uint64) {
	for _, m := range s.f.View().Messages {
		first, last := carriedBy(m.Message)
		for i := s.endOfRow(max(first, from)); i < min(last+1, to); i = s.endOfRow(i + 1) {
			s.arriving[place{m.To, i}] = m.Message
		}
	}
}

// carriedBy returns the indexes of a message's entries, or that of its snapshot.
func carriedBy(m *view.Message) (first, last uint64) {
	switch {
	case m.Type == raftpb.MsgApp:
		return m.Index + 1, m.Index + uint64(len(m.Entries))
	case m.Type == raftpb.MsgSnap && m.Snapshot != nil:
		return m.Snapshot.Index, m.Snapshot.Index
	}
	return 0, 0
}
