package command

import (
	"slices"
	"strings"
	"unicode"

	"raftviz/cluster"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file answers "why put" and "why read".

// maxResentBytes limits the key and the value that an advice repeats, so that it fits into a short answer.
const maxResentBytes = 100

// whyLast explains the last request of a kind.
func whyLast(l *cluster.Lab, at int, kind view.RequestKind) (say.Sayer, error) {
	_, e := l.Kept().Last(at, func(_ int, e *view.Event) bool {
		return e.Kind == view.Proposed && e.Request().Kind == kind
	})
	switch {
	case e != nil:
		return whyRequest(l, at, e.Request())
	case kind == view.ReadRequest:
		return nil, say.Errorf(`why: the kept steps have no linearizable read; make one with "read KEY"`)
	}
	return nil, say.Errorf(`why: the kept steps have no put; make one with "put KEY VALUE"`)
}

// whyRequest explains a put or a read. The answer is about the entry of a put, as long as a running node has that.
func whyRequest(l *cluster.Lab, at int, r *view.Request) (say.Sayer, error) {
	story, err := trace.Of(l.History, r.Key, r.ID, at)
	if err != nil {
		return nil, err
	}
	subject := whycause.Subject{Request: r, Resend: resendCommand(r)}
	if id, index := holderOf(&l.Step(at).View, story); id != 0 {
		a := whySubject(l, at, whycause.Subject{Node: id, Index: index})
		if !story.Fate.IsLost() {
			subject.Node, subject.Index = id, index
		}
		return about(subject, a), nil
	}
	a := &whycause.Answer{First: []*say.Text{say.New("%s: %s", r, story.Outcome)}}
	finder := whycause.At(l.Kept(), at)
	a.Because(finder.OfRequest(story)...)
	if finder.IsAnsweredRead(r) {
		return a, nil
	}
	return about(subject, a), nil
}

// holderOf returns a running node that has the entry of a put, and its index. It prefers the client's node, and then the
// leader. The node is 0 for none, and if the client still waits for a committed entry that its node lacks.
func holderOf(v *view.View, s *trace.Story) (view.NodeID, uint64) {
	if len(s.Entries) == 0 {
		return 0, 0
	}
	entry := s.Entries[len(s.Entries)-1]
	holders := v.Where(func(n *view.Node) bool {
		e := n.Log.Entry(entry.Index)
		return n.Up && e != nil && e.Term == entry.Term && whycause.HasPut(e, s.Request)
	})
	candidates := []view.NodeID{s.Request.Node}
	if s.Fate != trace.Committed || !whycause.Waits(v, s.Request) {
		candidates = slices.Concat(candidates, []view.NodeID{v.Leader()}, holders)
	}
	for _, id := range candidates {
		if slices.Contains(holders, id) {
			return id, entry.Index
		}
	}
	return 0, 0
}

// resendCommand returns the command that sends a request again, without its node. It is "" if a user could not copy it from an answer.
func resendCommand(r *view.Request) string {
	isUnprintable := func(c rune) bool { return !unicode.IsPrint(c) }
	switch {
	case len(r.Key)+len(r.Value) > maxResentBytes, strings.ContainsFunc(r.Key+r.Value, isUnprintable):
		return ""
	case r.Kind == view.ReadRequest:
		return "read " + quoteInList(r.Key)
	}
	return "put " + quoteInList(r.Key) + " " + quoteInList(r.Value)
}

// quoteInList is Quote for a line with several commands, in which punctuation can separate them.
func quoteInList(word string) string {
	if Quote(word) == word && strings.ContainsAny(word, ",;，；#") {
		return "'" + word + "'"
	}
	return Quote(word)
}
