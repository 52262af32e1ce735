package notation

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// half is the quorum of a set of voters. A joint configuration has two.
type half struct{ agreeing, needed int }

func countHalf(voters []view.NodeID, agrees func(view.NodeID) bool) half {
	h := half{needed: view.Quorum(len(voters))}
	for _, id := range voters {
		if agrees(id) {
			h.agreeing++
		}
	}
	return h
}

func (h half) missing() int { return max(h.needed-h.agreeing, 0) }

// drawSquares returns a square for each voter that the quorum needs. Those of the voters that agree are filled.
func (h half) drawSquares() string {
	return strings.Repeat("■", h.needed-h.missing()) + strings.Repeat("□", h.missing())
}

// Quorum returns how many voters agree, from long to short: "■□ needs 1 more", "■□", "1". A joint configuration has the old
// voters before the new ones: "old ■□ needs 1, new ■■□ needs 1". The last two forms have no words.
func (w Writer) Quorum(c *view.Config, agrees func(view.NodeID) bool, isForEntry bool) []string {
	now := countHalf(c.Voters, agrees)
	if !c.Joint() {
		forms := say.Each(w.sayMissing(now, isForEntry), func(words string) string { return now.drawSquares() + " " + words })
		return append(forms, now.drawSquares(), strconv.Itoa(now.agreeing))
	}
	old := countHalf(c.Outgoing, agrees)
	withWords := func(h half) string {
		if h.missing() == 0 {
			return h.drawSquares() + " ✓"
		}
		return h.drawSquares() + " " + w.phrase("needs %d", h.missing())
	}
	return []string{
		w.phrase("old %s, new %s", withWords(old), withWords(now)), w.phrase("old %s, new %s", old.drawSquares(), now.drawSquares()),
		old.drawSquares() + "→" + now.drawSquares(), strconv.Itoa(old.agreeing) + "→" + strconv.Itoa(now.agreeing),
	}
}

// sayMissing says how many voters a quorum still lacks, from long to short.
func (w Writer) sayMissing(h half, isForEntry bool) []string {
	if h.missing() == 0 {
		return []string{w.phrase("quorum")}
	}
	short := []string{w.phrase("needs %d more", h.missing()), w.phrase("needs %d", h.missing())}
	switch {
	case !isForEntry:
		return short
	case h.missing() == 1:
		return slices.Insert(short, 0, w.phrase("needs 1 more answer"))
	}
	return slices.Insert(short, 0, w.phrase("needs %d more answers", h.missing()))
}
