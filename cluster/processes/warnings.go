package processes

import (
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Warnings returns the likely mistakes of a user's program up to step number `at` that are neither a breach nor a
// violation: panics in HTTP handlers, messages that the transports have lost between members, entries that were committed
// twice, starts with two snapshots, and members that process no further Ready.
func (g *Group) Warnings(at int) []*say.Text {
	if g == nil {
		return nil
	}
	v := &g.sim.Log.History.Step(at).View
	members := newestConfig(v)
	all := slices.Concat(g.Debuggee.HandlerPanics(at), g.Debuggee.Gaps(at, members.Has))
	all = append(all, say.Each(g.Debuggee.Repeats(at), debuggee.Repeat.Say)...)
	all = append(all, pendingCrashes(v)...)
	for _, n := range v.Nodes {
		if other := v.Timing.OtherSnapshots[n.ID]; other != nil {
			all = append(all, other)
		}
		if halt := nodefacts.Halt(n); halt != nil && members.Has(n.ID) {
			all = append(all, halt)
		}
	}
	return all
}

// HandlerPanics returns a sentence for each different panic in an HTTP handler of a user's program, up to step number `at`.
func (g *Group) HandlerPanics(at int) []*say.Text {
	if g == nil {
		return nil
	}
	return g.Debuggee.HandlerPanics(at)
}

// newestConfig returns the configuration of the node that has applied the most entries. If all are down, it has their last one.
func newestConfig(v *view.View) *view.Config {
	newest := v.Nodes[0]
	for _, n := range v.Nodes {
		if n.Applied > newest.Applied {
			newest = n
		}
	}
	return newest.Config
}

// LostPuts returns those of the newest uncommitted puts with a 204 that are lost at step number `at`. It needs a user's program.
func (g *Group) LostPuts(at int) (lost []*view.Request) {
	const maxTraced = 100 // each trace reads all steps
	puts := g.earlyPuts
	for _, r := range puts[max(len(puts)-maxTraced, 0):] {
		if story, err := trace.Of(g.sim.Log.History, r.Key, r.ID, at); err == nil && story.Fate.IsLost() {
			lost = append(lost, r)
		}
	}
	return lost
}

// HangingRequests returns the requests without an answer after step number `at`, by node and then by age. It knows only those
// of a program that records its lines. It is safe to call at any time.
func (g *Group) HangingRequests(at int) (all []view.HangingRequest) {
	if g.Lines(0) == nil {
		return nil
	}
	for _, n := range g.sim.Log.History.Step(at).Nodes {
		for _, h := range linelog.HangingAfter(g.Lines(n.ID), at) {
			all = append(all, view.HangingRequest{Step: h.Step, Text: g.sayHanging(n.ID, h)})
		}
	}
	return all
}

func (g *Group) sayHanging(id view.NodeID, h linelog.Hanging) *say.Text {
	const maxColumns = 60
	text := say.New("%v: %s of step %d has no answer", id, say.Cut(say.Printable(h.Request), maxColumns), h.Step)
	if h.At != nil {
		text = say.New("%s; it waits at %s", text, g.sayWaitingLine(h.At))
	}
	if h.Receiver != nil {
		text = say.New("%s; the receiver is still at %s", text, g.sayWaitingLine(h.Receiver))
	}
	return text
}

// sayWaitingLine returns the channels of a line, or else its code, and its place: "h.confChangeC<- (httpapi.go:93)".
func (g *Group) sayWaitingLine(s *linelog.Site) string {
	code := strings.Join(s.Channels, ", ")
	if file := g.Program().Files[s.File]; code == "" && file != nil {
		if lines := strings.Split(*file, "\n"); s.Line <= len(lines) {
			code = strings.TrimSpace(lines[s.Line-1])
		}
	}
	place := view.Source{File: filepath.Base(s.File), Line: s.Line}
	return say.Printable(code + " (" + place.String() + ")")
}
