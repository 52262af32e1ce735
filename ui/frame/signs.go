package frame

import "strings"

// Signs chooses the signs whose ASCII character would look like another key or sign.
type Signs struct{ ASCII bool }

var arrowNames = strings.NewReplacer("←", "left", "→", "right", "↑", "up", "↓", "down")

// Keys returns the label of some keys. In ASCII, the arrow keys have their names.
func (s Signs) Keys(label string) string {
	if s.ASCII {
		return arrowNames.Replace(label)
	}
	return label
}

// Brackets returns the edges of an entry that is not filled. In ASCII, the filled one has the square brackets.
func (s Signs) Brackets() (left, right string) {
	if s.ASCII {
		return "(", ")"
	}
	return "[", "]"
}

// Bar returns the bar before a caption.
func (s Signs) Bar() string {
	if s.ASCII {
		return "|"
	}
	return "▏"
}
