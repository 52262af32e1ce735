package truth

import (
	"fmt"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/subject"
)

// This file checks the sentences that a caption adds to those of the narrator and of the ticks.

func init() {
	speakers = append(speakers, &speaker{name: "captions", source: []string{"ui/internal/caption/subject/"}, steps: 10, speak: speakCaptions, checks: subjectChecks()})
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
			in.Subject().Caption(subject.Voice{Arrival: subject.Arrival{Line: command.Read(line)}, UnpinKey: "0"})
		})
	}
	for _, distance := range []int{3, 12, 90} {
		from := max(m.at-distance, 0)
		m.listen(topic{asked: fmt.Sprint("the way from step ", from), id: id, more: from}, func() {
			in.Subject().Caption(subject.Voice{Arrival: subject.Arrival{Line: command.Read("next"), ByKey: true, From: from}, UnpinKey: "0"})
			say.English(in.Passed(from))
		})
	}
}

// passedReadies checks a count of the Readies between the step in topic.more and the shown one. It is argument 0, or else 1.
func passedReadies(onlyHeartbeats bool) check {
	return fact(func(s *statement) bool {
		left := 1
		if len(s.args) > 0 {
			left = s.int(0)
		}
		for at := s.more.(int) + 1; at < s.at; at++ {
			if e := eventIn([]*view.Step{s.step(at)}, s.step(at).Node, view.Took); e != nil {
				left--
				if onlyHeartbeats && !every(e.Ready().Messages, isBeat) {
					return false
				}
			}
		}
		return left == 0
	})
}

func passedChecks() checks {
	ticks := func(s *statement) int { return s.v.Tick - s.step(s.more.(int)).Tick }
	return checks{
		"1 tick":   fact(func(s *statement) bool { return ticks(s) == 1 }),
		"%d ticks": fact(func(s *statement) bool { return ticks(s) == s.int(0) }),
		"1 Ready":  passedReadies(false), "%d Readies": passedReadies(false),
		"1 Ready with heartbeats": passedReadies(true), "%d Readies with heartbeats": passedReadies(true),
	}.and(wording("On the way: %s.", "on the way: %s", " and "))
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
	}.and(passedChecks(), wording("%s.", "The %s.", "%s; %s")) // they pass on the sentences of events
}
