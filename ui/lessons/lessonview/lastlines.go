package lessonview

import (
	"slices"
	"sync/atomic"

	"raftviz/ui/paint"
)

// This file caches the line wrapping of paragraphs. Each frame wraps a paragraph twice, and all students see the same text.

// brokenParagraph has the result of paint.Lines, and its arguments.
type brokenParagraph struct {
	width  int
	pieces []paint.Piece
	lines  [][]paint.Piece
}

var lastParagraphs [61]atomic.Pointer[brokenParagraph]

// breakLines returns the same as paint.Lines. The caller must not change the result.
func breakLines(width int, pieces []paint.Piece) [][]paint.Piece {
	hash := uint(width)
	for _, piece := range pieces {
		hash = 31*hash + uint(len(piece.Text))
	}
	slot := &lastParagraphs[hash%uint(len(lastParagraphs))]
	if last := slot.Load(); last != nil && last.width == width && slices.Equal(last.pieces, pieces) {
		return last.lines
	}
	own := slices.Clone(pieces)
	now := &brokenParagraph{width: width, pieces: own, lines: paint.Lines(width, own...)}
	slot.Store(now)
	return now.lines
}
