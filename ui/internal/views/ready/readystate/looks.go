package readystate

import (
	"fmt"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file has what all panes write in the same way.

// Look says how a stage in a certain state is drawn.
type Look struct {
	Glyph string
	// Word is for the states in which a stage does not run to its end.
	Word say.Word
	// Mark is the style of the glyph, and Name that of the stage's name.
	Mark, Name grid.Style
}

// Looks has the look of each state.
var Looks = [...]Look{
	Skipped:  {"–", "skipped", paint.Faint, paint.Faint},
	Done:     {"✓", "", paint.Good, paint.Text},
	Next:     {"▶", "", paint.AccentStrong, paint.AccentStrong},
	ToCome:   {"·", "", paint.Dim, paint.Dim},
	Lost:     {"✗", "did not run", paint.Bad, paint.Dim},
	Needless: {"–", "did not run", paint.Dim, paint.Dim},
	Failed:   {"✗", "failed", paint.Bad, paint.Bad},
	Blocked:  {Glyph: "╌", Mark: paint.Warn}, // as the track of a client that waits
	Breached: {Glyph: "!", Mark: paint.Warn},
}

// ReadyName returns the number of the Ready, and its node.
func (v *Shown) ReadyName() []paint.Piece {
	name := "Ready"
	if v.Value != nil && !v.Value.IsStart() {
		name = fmt.Sprintf("Ready #%d", v.Value.Number)
	}
	return []paint.Piece{paint.In(paint.Title, name), paint.Label(v.F(" of %s", v.Node(v.ReadyNode())))}
}

// MessageList returns the types and receivers of messages for a sentence: "MsgApp → n1 n3".
func (v *Shown) MessageList(groups []view.MessageGroup) string {
	parts := say.Each(groups, func(g view.MessageGroup) string { return g.Types() + " → " + v.NodeList(g.To, " ") })
	return strings.Join(parts, ", ")
}
