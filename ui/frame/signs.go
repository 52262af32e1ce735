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

// Bar returns the bar before a caption.
func (s Signs) Bar() string {
	if s.ASCII {
		return "|"
	}
	return "▏"
}
