package notate

import (
	"strconv"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file keeps texts in the cache of a frame, because most frames show the same step as the frame before.

// The variants of a message's forms in the cache of a frame. Those of a pane are not negative.
const labelForms, payloadForms, detailForms = -1, -2, -3

// Labels is Notation.Labels for one message. Like Payload and Details, it uses the cache of the frame.
func Labels(f *frame.Frame, m *view.Message) []string {
	return cacheForms(f, m, labelForms, func() []string { return Of(f).Labels(m, 1) })
}

// Payload is Notation.Payload.
func Payload(f *frame.Frame, m *view.Message) []string {
	return cacheForms(f, m, payloadForms, func() []string { return Of(f).Payload(m) })
}

// Details is Notation.Details.
func Details(f *frame.Frame, m *view.Message) []string {
	return cacheForms(f, m, detailForms, func() []string { return Of(f).Details(m) })
}

// separator joins forms in the cache. No text on the screen has it.
const separator = "\x00"

// Quorum is Notation.Quorum for a node in the shown step. index is that of the entry, 0 for an election.
func Quorum(f *frame.Frame, n *view.Node, agrees func(view.NodeID) bool, index uint64) []string {
	const firstColumn = -10 // the table of Readies has none below 0
	joined := f.CellText(f.Step(f.At), firstColumn-int(n.ID), int(index), func() string {
		return strings.Join(Of(f).Quorum(n.Config, agrees, index != 0), separator)
	})
	return strings.Split(joined, separator)
}

func cacheForms(f *frame.Frame, m *view.Message, variant int, write func() []string) []string {
	if m.Partial { // a frame can make such a message anew
		return write()
	}
	joined := f.LabelText(m, variant, 0, func() string { return strings.Join(write(), separator) })
	if joined == "" {
		return nil
	}
	return strings.Split(joined, separator)
}

// PaintWaiting returns Paint of a field of the Ready that waits on a node. part tells the fields apart.
func PaintWaiting(f *frame.Frame, id view.NodeID, part, width int, write func() cluster.NotationText) (pieces []paint.Piece) {
	const firstColumn, columnsOfNode = -100, 10
	joined := f.CellText(f.Step(f.At), firstColumn-columnsOfNode*int(id)-part, width, func() string {
		var fields []string
		for _, p := range Paint(write()) {
			fields = append(fields, strconv.Itoa(int(p.Style)), p.Text)
		}
		return strings.Join(fields, separator)
	})
	pieces = make([]paint.Piece, 0, (strings.Count(joined, separator)+1)/2)
	for joined != "" {
		var number, text string
		number, joined, _ = strings.Cut(joined, separator)
		text, joined, _ = strings.Cut(joined, separator)
		style, _ := strconv.Atoi(number) // it was written above
		pieces = append(pieces, paint.In(grid.Style(style), text))
	}
	return pieces
}
