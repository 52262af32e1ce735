package walkthrough

import (
	"strings"

	"raftviz/cluster/say"
)

// Wording replaces some words of a lesson on a kind of screen. A lesson writes it as a link with a title:
// [Press 1](raft:touch "Tap the first answer"). The zero value replaces nothing.
type Wording struct {
	// OnTouch is for a touch screen. OnSmall is for a screen below 80×24, which has no tabs and no timeline.
	OnTouch, OnSmall bool
	// Text is "" if that screen leaves the words out.
	Text string
}

// wordings has the addresses of such links.
var wordings = map[string]Wording{markScheme + "touch": {OnTouch: true}, markScheme + "small": {OnSmall: true}}

// reword gives spans another wording. The first one gets the whole text.
func reword(spans []Span, w Wording, text string) ([]Span, error) {
	if len(spans) == 0 {
		return nil, say.Errorf("a link to raft:touch or raft:small needs the words that it replaces")
	}
	for i := range spans {
		spans[i].Other = w
	}
	spans[0].Other.Text = strings.ReplaceAll(text, lineBreak, " ")
	return spans, nil
}
