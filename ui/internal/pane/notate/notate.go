// Package notate gives the panes the notation of entries, messages, snapshots and quorums, and colours its texts.
package notate

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// Whole is a width at which the notation leaves out only what no screen has room for.
const Whole = 400

// Of returns the notation of a frame.
func Of(f *frame.Frame) notation.Writer {
	return notation.Writer{Say: f.Say, Data: f.EntryText, Width: grid.Width, Clip: grid.Clip}
}

// In returns the notation of a language. It has no cache for the texts of entries.
func In(l lang.Language) notation.Writer {
	data := func(e *raftpb.Entry) string { return l.Say(view.SayData(e)) }
	return notation.Writer{Say: l.Say, Data: data, Width: grid.Width, Clip: grid.Clip}
}

// Position returns a place in a log: "2/5".
func Position(term, index uint64) string { return notation.Writer{}.Position(term, index) }

// Run returns the places of some entries of one term: "2/5…2/11".
func Run(term uint64, s view.Span) string { return notation.Writer{}.Run(term, s) }

// Paint returns a text with its colours. It returns nil for nil.
func Paint(text notation.Text) (pieces []paint.Piece) {
	for _, p := range text {
		style := paint.Text
		switch {
		case p.Term > 0:
			style = paint.Term(p.Term)
		case p.IsRare:
			style = paint.AccentStrong
		case p.Refuses:
			style = paint.Bad
		case p.Agrees:
			style = paint.Good
		case p.IsMinor:
			style = paint.Dim
		}
		pieces = append(pieces, paint.In(style, p.Text))
	}
	return pieces
}

// RowContent returns the content of a row of view.Folds whose last entry is e, for a pane that has its position elsewhere.
func RowContent(f *frame.Frame, e *raftpb.Entry, row view.Span, room int) string {
	if row.Len() > 1 {
		return f.RunText(row, room)
	}
	if len(e.Data) == 0 {
		return f.EntryText(e)
	}
	type key struct {
		data *byte
		room int
	}
	return memo.Get(f.Memo, key{&e.Data[0], room}, func() string {
		if text := Of(f).Content(e, room); text != nil {
			return text.String()
		}
		return Of(f).Content(e, Whole).String()
	})
}

// CountHiddenRows returns a scroll hint such as "↓ 3 more rows". At the end of the list, it counts the rows above instead. It
// returns nil if all rows are visible.
func CountHiddenRows(f *frame.Frame, top, visible, all int) []paint.Piece {
	if below := all - top - visible; below > 0 {
		return f.MoreRows(below)
	}
	if top == 0 {
		return nil
	}
	note := f.MoreRows(top)
	note[0].Text = f.Signs.Keys("↑")
	return note
}
