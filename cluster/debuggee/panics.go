package debuggee

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// handlerPanics has the panics from which net/http has recovered. The process goes on, so only its output shows them.
type handlerPanics struct {
	// found has the first panic with each text. The last undated ones have no step yet.
	found   []handlerPanic
	undated int
}

type handlerPanic struct {
	node view.NodeID
	step int
	// text is the value of the panic, and place its innermost line in the user's files, "" if it is unknown.
	text, place string
}

// read looks for a panic in a line of a process's output, as the host has shortened it.
func (h *handlerPanics) read(id view.NodeID, line string) {
	if _, text, isPanic := strings.Cut(line, "http: panic: "); isPanic {
		if !slices.ContainsFunc(h.found, func(known handlerPanic) bool { return known.text == text }) {
			h.found = append(h.found, handlerPanic{node: id, text: text})
			h.undated++
		}
	}
	if place, isFrame := strings.CutPrefix(line, "  at "); isFrame && h.undated > 0 {
		if last := &h.found[len(h.found)-1]; last.place == "" {
			last.place = place
		}
	}
}

func (h *handlerPanics) endStep(step int) {
	for ; h.undated > 0; h.undated-- {
		h.found[len(h.found)-h.undated].step = step
	}
}

// HandlerPanics returns a sentence for each different panic in an HTTP handler up to a step.
func (c *Cluster) HandlerPanics(at int) (all []*say.Text) {
	for _, p := range c.panics.found[:len(c.panics.found)-c.panics.undated] {
		if p.step > at {
			break
		}
		text := p.text
		if p.place != "" {
			text += " (" + p.place + ")"
		}
		all = append(all, say.New("an HTTP handler of %v has panicked in step %d: %s", p.node, p.step, text))
	}
	return all
}
