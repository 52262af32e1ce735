package inspect

import (
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/ready"
)

// This file answers the usual questions about a node, so that the user need not type "why".

// answerAbout explains a node. present has what the shown step leaves open: no Ready, the Ready in progress, and an
// entry without a commit. past has the calls that have moved its progress, and those of a finished Ready. A group can be empty.
func answerAbout(f *frame.Frame, n *view.Node) (present, past []group) {
	if n.Remote || f.View().IsRecorded() {
		return nil, nil
	}
	past = []group{{title: say.Word("why next has moved"), notes: explainMoves(f, n)}}
	if !n.Up {
		return nil, past
	}
	switch rd := readyOf(f, n.ID); {
	case n.ID != f.ReadyNode():
	case ready.ShowsWaiting(f):
		present = []group{{title: say.Word("why a Ready waits"), notes: f.Causes.Ready(n.ID, nil, "")}}
	case rd == nil && f.Causes.EndsWithoutReady(n.ID):
		present = []group{{title: say.Word("why no Ready"), notes: f.Causes.NoReady(n.ID)}}
	case rd == nil:
		present = []group{{title: say.Word("why no Ready"), notes: slices.Concat(f.Causes.NoReady(n.ID), f.Causes.NoReadyYet(n.ID))}}
	case rd.IsStart():
	case f.InProgress():
		present = []group{explainReady(f, n.ID, rd)}
		present[0].notes = append(present[0].notes, f.Causes.ForNextReady(n.ID)...)
	case f.Step(f.At).Kind == view.KindTick && f.Step(f.At).Node == n.ID:
		present = []group{{title: say.Word("why no Ready"), notes: f.Causes.NoReady(n.ID)}}
		fallthrough
	default:
		past = append(past, explainReady(f, n.ID, rd))
	}
	return append(present, group{title: say.Word("why not committed"), notes: explainLastEntry(f, n)}), past
}

func explainReady(f *frame.Frame, id view.NodeID, rd *view.Ready) group {
	return group{title: say.New("why Ready #%d", rd.Number), notes: f.Causes.At(f.ReadyAt()).Ready(id, rd, "")}
}

// continuation matches the break within a long line of say.Lines. The inspector wraps the line at its own width.
var continuation = regexp.MustCompile(`\n {4,}`)

// explainLastEntry has the answer of "why" for the node's last entry, if that is not committed.
func explainLastEntry(f *frame.Frame, n *view.Node) []readycause.Note {
	if n.Log.Last() <= n.Commit {
		return nil
	}
	text := f.Say(why.Entry(f.View(), n.ID, n.Log.Last()))
	lines := strings.Split(strings.TrimSpace(continuation.ReplaceAllString(text, " ")), "\n")
	sentences := say.Each(lines, func(line string) say.Sayer { return say.New("%s", strings.TrimSpace(line)) })
	return []readycause.Note{{Step: -1, Heading: sentences[0], Details: sentences[1:]}}
}

// explainMoves has the last change of each next index of a leader, or of the one that the leader has for a follower. The
// newest is first.
func explainMoves(f *frame.Frame, n *view.Node) (notes []readycause.Note) {
	if !n.Up || n.Role != view.Leader {
		if leader := f.View().Leader(); leader != 0 {
			return f.Causes.LastMove(leader, n.ID)
		}
		return nil
	}
	for _, p := range n.Progress {
		if p.ID != n.ID {
			notes = append(notes, f.Causes.LastMove(n.ID, p.ID)...)
		}
	}
	slices.SortStableFunc(notes, func(a, b readycause.Note) int { return b.Step - a.Step })
	return notes
}
