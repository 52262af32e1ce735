package truth

import (
	"fmt"

	"raftviz/cluster/view"
	"raftviz/ui/internal/screen/subject"
)

// This file checks the sentences that a caption adds to those of the narrator and of the ticks.

func init() {
	speakers = append(speakers, &speaker{name: "captions", source: []string{"ui/internal/screen/subject/"}, steps: 10, speak: speakCaptions, checks: subjectChecks()})
}

// speakCaptions tells the step as the result of its own command, of "step" and of "next". The first node is pinned.
func speakCaptions(m *moment) {
	id := m.v.Nodes[0].ID
	in := subject.Situation{
		Steps:  subject.Steps{Lab: m.lab, Kept: m.lab.Kept(), Summary: m.past, At: m.at},
		Choice: subject.Choice{Framed: id, Pinned: true},
	}
	lines := []string{"step", "next"}
	for _, l := range m.lines {
		if l.end == m.at {
			lines = append(lines, l.text)
		}
	}
	for _, line := range lines {
		m.listen(topic{asked: fmt.Sprintf("the caption after %q", line), id: id}, func() {
			in.Subject().Caption(subject.Voice{Arrival: subject.Arrival{Line: line}, UnpinKey: "0"})
		})
	}
}

// hasNoNewReady reports whether the nodes have taken only Readies with heartbeats for some ticks.
func (s *statement) hasNoNewReady(ticks int) bool {
	return hadOnlyHeartbeats(&statement{moment: s.moment, args: []any{ticks}})
}

func subjectChecks() checks {
	return checks{
		"%v has taken a Ready, but the screen stays on %v. Press %s to see it.": fact(func(s *statement) bool {
			step := s.step(s.at)
			return readyTakenIn(step) != nil && step.Node == s.nodeID(0) && step.Node != s.id && s.nodeID(1) == s.id
		}),
		"The screen stays on %v.": fact(func(s *statement) bool { return s.nodeID(0) == s.id && s.step(s.at).Node != s.id }),
		"Each node that is up has ticked.": fact(func(s *statement) bool {
			return every(s.v.Nodes, func(n *view.Node) bool {
				at := s.lastStepUpTo(s.at, func(step *view.Step) bool { return isTickOf(step, n.ID) })
				return !n.Up || s.step(at).Tick == s.v.Tick && at > 0
			})
		}),
		"No new Ready has come in two election timeouts.": fact(func(s *statement) bool { return s.hasNoNewReady(2 * s.electionTicks()) }),
		"The cluster is idle.": fact(func(s *statement) bool {
			return s.hasNoNewReady(2*s.electionTicks()) && every(s.v.Messages, func(f view.InFlight) bool { return isBeat(f.Message) })
		}),
	}.and(wording("%s.", "The %s.", "%s; %s")) // they pass on the sentences of events
}
