package cluster

import (
	"path/filepath"
	"strings"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// HangingRequests returns the requests without an answer after step number `at`, by node and then by age. It knows only those
// of a program that records its lines. It is safe to call at any time.
func (l *Lab) HangingRequests(at int) (all []view.HangingRequest) {
	if l.Lines(0) == nil {
		return nil
	}
	for _, n := range l.Step(at).Nodes {
		for _, h := range linelog.HangingAfter(l.Lines(n.ID), at) {
			all = append(all, view.HangingRequest{Step: h.Step, Text: l.sayHanging(n.ID, h)})
		}
	}
	return all
}

func (l *Lab) sayHanging(id view.NodeID, h linelog.Hanging) *say.Text {
	const maxColumns = 60
	text := say.New("%v: %s of step %d has no answer", id, say.Cut(say.Printable(h.Request), maxColumns), h.Step)
	if h.At != nil {
		text = say.New("%s; it waits at %s", text, l.sayWaitingLine(h.At))
	}
	if h.Receiver != nil {
		text = say.New("%s; the receiver is still at %s", text, l.sayWaitingLine(h.Receiver))
	}
	return text
}

// sayWaitingLine returns the channels of a line, or else its code, and its place: "h.confChangeC<- (httpapi.go:93)".
func (l *Lab) sayWaitingLine(s *linelog.Site) string {
	code := strings.Join(s.Channels, ", ")
	if file := l.Program().Files[s.File]; code == "" && file != nil {
		if lines := strings.Split(*file, "\n"); s.Line <= len(lines) {
			code = strings.TrimSpace(lines[s.Line-1])
		}
	}
	place := view.Source{File: filepath.Base(s.File), Line: s.Line}
	return say.Printable(code + " (" + place.String() + ")")
}
