package debuggee

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// handlerPanic is a panic from which net/http has recovered. The process goes on, so only its output shows it.
type handlerPanic struct {
	node view.NodeID
	step int
	// text is the value of the panic, and place its innermost line in the user's files, "" if it is unknown.
	text, place string
}

// readPanic looks for a panic in a line of a process's output, as the host has shortened it.
func (c *Cluster) readPanic(id view.NodeID, line string) {
	if _, text, isPanic := strings.Cut(line, "http: panic: "); isPanic {
		if !slices.ContainsFunc(c.panics, func(known handlerPanic) bool { return known.text == text }) {
			c.panics = append(c.panics, handlerPanic{node: id, step: c.step, text: text})
		}
	}
	if place, isFrame := strings.CutPrefix(line, "  at "); isFrame && len(c.panics) > 0 {
		if last := &c.panics[len(c.panics)-1]; last.step == c.step && last.place == "" {
			last.place = place
		}
	}
}

// HandlerPanics returns a sentence for each different panic in an HTTP handler up to a step.
func (c *Cluster) HandlerPanics(at int) (all []*say.Text) {
	for _, p := range c.panics {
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
