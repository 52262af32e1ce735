// Package eventlook says how each kind of event looks: in space-time, in the list of events, in a lesson that plays, and
// in the inspector.
package eventlook

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Glyph is the sign of a mark in space-time. A mark for several events has the one with the highest Rank. The zero value
// is no sign.
type Glyph struct {
	Rank  int
	Rune  rune
	Style grid.Style
}

// Weak is the highest rank of a glyph that does not replace ●, the sign of a message that was sent.
const Weak = 2

// Pace says how much time a reader needs for an event.
type Pace uint8

const (
	Idle     Pace = iota // the event adds nothing to its step
	Brief                // it repeats what the reader has seen on another node
	Notable              // a request, a commit, a snapshot
	Decisive             // a vote, a refusal, a fault
)

// GlyphOf returns the glyph of an event in space-time.
func GlyphOf(e *view.Event) Glyph { return looks[e.Kind].glyph(e) }

// SignOf returns the symbol before an event in a list, "" for none.
func SignOf(e *view.Event) string { return looks[e.Kind].sign(e) }

// PaceOf returns the pace of an event of the step s.
func PaceOf(s *view.Step, e *view.Event) Pace { return looks[e.Kind].pace(s, e) }

// TermOf returns the term of the glossary that explains a kind of event.
func TermOf(k view.EventKind) string { return looks[k].term }

func glyph(rank int, r rune, style grid.Style) func(*view.Event) Glyph {
	return func(*view.Event) Glyph { return Glyph{rank, r, style} }
}

func termGlyph(e *view.Event) Glyph { return Glyph{1, '•', paint.Term(e.Term)} }

func roleGlyph(e *view.Event) Glyph {
	if e.Became(view.Follower) {
		return Glyph{8, '•', paint.Strong}
	}
	s := paint.StateOf(&view.Node{Up: true, Role: e.Role()})
	return Glyph{8, []rune(s.Glyph)[0], s.Style}
}

func stopGlyph(e *view.Event) Glyph {
	if e.StopCause() == view.StoppedByRemoval {
		return Glyph{10, '▼', paint.Dim}
	}
	return Glyph{10, '✗', paint.Bad}
}

func stopSign(e *view.Event) string {
	if e.StopCause() == view.StoppedByRemoval {
		return "▼"
	}
	return "✗"
}

func voteGlyph(e *view.Event) Glyph {
	if e.Peer == e.Node {
		return Glyph{}
	}
	return Glyph{3, '•', paint.Vote}
}

func sign(s string) func(*view.Event) string { return func(*view.Event) string { return s } }

func roleSign(e *view.Event) string {
	return paint.StateOf(&view.Node{Up: true, Role: e.Role()}).Glyph
}

func syncSign(e *view.Event) string {
	if e.Synced {
		return "■"
	}
	return "□"
}

func idle(*view.Step, *view.Event) Pace     { return Idle }
func notable(*view.Step, *view.Event) Pace  { return Notable }
func decisive(*view.Step, *view.Event) Pace { return Decisive }

func termPace(s *view.Step, _ *view.Event) Pace {
	if s.Kind == view.KindTick { // a candidate campaigns again
		return Decisive
	}
	return Idle
}

func deliveryPace(s *view.Step, _ *view.Event) Pace {
	isIgnored := slices.ContainsFunc(s.Events, func(e view.Event) bool { return e.Kind == view.Ignored })
	if m := s.Message; m != nil && !isIgnored && (m.Reject || m.Type == raftpb.MsgSnap) {
		return Decisive
	}
	return Idle
}

// ownVotePace shows the own vote of raft 3.7 if it decides an election. It is a message that no view draws.
func ownVotePace(s *view.Step, e *view.Event) Pace {
	isAfterSave := s.Kind == view.KindStage || s.Kind == view.KindResponses
	if isAfterSave && e.CountsOwnVote() && s.View.Node(e.Node).Role == view.Leader {
		return Decisive
	}
	return Idle
}

func notableOnLeader(s *view.Step, e *view.Event) Pace {
	if n := s.View.Node(e.Node); n != nil && n.Role != view.Leader {
		return Brief
	}
	return Notable
}
