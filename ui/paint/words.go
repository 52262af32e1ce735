package paint

import (
	"strconv"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// OutOf returns a count with its limit: "3 of 10". A slash would look like a position in the log.
func OutOf(in lang.Language, count, limit int) string {
	return strconv.Itoa(count) + in.F(" of %d", limit)
}

// State has the symbol, the style and the words for the role of a node, or for the reason why the
// node has no role.
type State struct {
	Glyph string
	Style grid.Style
	// words are names for the state, the longest first.
	words []say.Word
	// removed is set when the node is running but no longer a member.
	removed bool
}

// Words returns translated names for the state, the longest first.
func (s State) Words(in lang.Language) []string {
	words := make([]string, 0, len(s.words)+1)
	if s.removed {
		words = append(words, in.F("%s (removed)", s.words[0]))
	}
	for _, word := range s.words {
		words = append(words, in.T(string(word)))
	}
	return words
}

// Word returns the longest word for the state that fits in width columns, "" if none does.
func (s State) Word(in lang.Language, width int) string {
	if s.removed {
		if word := in.F("%s (removed)", s.words[0]); grid.Width(word) <= width {
			return word
		}
	}
	for _, w := range s.words {
		if word := in.T(string(w)); grid.Width(word) <= width {
			return word
		}
	}
	return ""
}

var (
	removed         = State{Glyph: "–", Style: Dim, words: []say.Word{"removed"}}
	leaderElsewhere = State{Glyph: "☆", Style: Leader, words: []say.Word{"leader elsewhere", "elsewhere"}}
	elsewhere       = State{Glyph: "◌", Style: Dim, words: []say.Word{"elsewhere"}}
	failed          = State{Glyph: "✗", Style: Bad, words: []say.Word{"stopped by an error", "stopped"}}
	unknown         = State{Glyph: "?", Style: Dim, words: []say.Word{"unknown"}}
	leaderByOthers  = State{Glyph: "☆", Style: Leader, words: []say.Word{"leader, as others say", "leader"}}
	running         = State{Glyph: "▪", Style: Strong, words: []say.Word{"role unknown", "unknown"}}
	ended           = State{Glyph: "▼", Style: Dim, words: []say.Word{"stopped"}}
	down            = State{Glyph: "✗", Style: Bad, words: []say.Word{"down"}}
	starting        = State{Glyph: "◐", Style: Warn, words: []say.Word{"starting"}}
	crashed         = State{Glyph: "✗", Style: Bad, words: []say.Word{"crashed"}}

	joining        = State{Glyph: "◌", Style: Warn, words: []say.Word{"not a member yet", "joining"}}
	leadingLearner = State{Glyph: "★", Style: Leader, words: []say.Word{"leader (learner)", "learner"}}
	learner        = State{Glyph: "▫", Style: Strong, words: []say.Word{"learner"}}
	roles          = [...]State{
		view.Follower:     {Glyph: "▪", Style: Strong, words: []say.Word{"follower"}},
		view.PreCandidate: {Glyph: "◇", Style: Candidate, words: []say.Word{"pre-candidate", "pre-cand."}},
		view.Candidate:    {Glyph: "◆", Style: Candidate, words: []say.Word{"candidate", "cand."}},
		view.Leader:       {Glyph: "★", Style: Leader, words: []say.Word{"leader"}},
	}
)

// Joining returns the state of a new node that runs, and is not a member yet.
func Joining() State { return joining }

// LossStyle returns the style of the cross of a message that has not arrived. After a removal, that is no fault.
func LossStyle(v *view.View, m *view.Message) grid.Style {
	isRemoved := func(id view.NodeID) bool { return v.Node(id) != nil && v.Node(id).Removed }
	if isRemoved(m.From) || isRemoved(m.To) {
		return Dim
	}
	return Bad
}

// StateOf returns the state of a node.
func StateOf(n *view.Node) State {
	switch {
	case n.Removed && !n.Up:
		return removed
	case n.Unobserved() && !n.Remote && n.Role == view.Leader:
		return leaderByOthers
	case n.Unobserved() && !n.Remote:
		return unknown
	case n.Unobserved() && n.Role == view.Leader:
		return leaderElsewhere
	case n.Unobserved():
		return elsewhere
	case n.Starting():
		return starting
	case !n.Up:
		return stateWhileDown(n)
	}
	if n.Unknown.Has(view.FactRole) {
		return running
	}
	s := roles[n.Role]
	if n.Learner && n.Role == view.Leader {
		s = leadingLearner
	} else if n.Learner {
		s = learner
	}
	s.removed = n.Removed
	return s
}

// stateWhileDown says how the process of a node has ended.
func stateWhileDown(n *view.Node) State {
	switch {
	case n.Failure != nil:
		return failed
	case n.Kind == view.SteppedProgram:
		return crashed
	case n.Unknown.Foreign(), n.Disk != nil && n.Disk.Closed:
		return ended
	case n.Unknown != 0, n.Remote && n.Disk.Killed == nil: // a recording or another process does not always say why
		return down
	}
	return crashed
}
