package truth

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/filter"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/views/events"
	"raftviz/ui/views/timeline"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "pane of the events", source: []string{"ui/views/events/"}, steps: paneSteps, speak: speakOfEventList,
		checks: eventListChecks().and(wording("events", "'s ", ", ", "%s and %s go to a match", "(%s unfolds) ")),
	}, &speaker{
		name: "pane of the timeline", source: []string{"ui/views/timeline/"}, steps: paneSteps, speak: speakOfTimeline,
		checks: timelineChecks().and(timelineSignChecks(),
			wording("step ", "timeline: the step shown; click or drag to change it", "term 2 up to the step shown, and term 3 after it")),
	})
}

// speakOfEventList draws the list with a selected event, and with a filter for the answers to clients.
func speakOfEventList(m *moment) {
	f := m.pastPaneFrame()
	f.Cursors[frame.EventsPane] = frame.Item{Kind: frame.Event, Step: max(m.at-m.at%12, 0)}
	m.drawPane(topic{asked: "events"}, f, 200, 8, events.Draw)

	wanted, err := filter.Parse("kind:" + view.Acknowledged.String())
	if err != nil {
		panic(err)
	}
	f = m.pastPaneFrame()
	f.Found = filter.New(wanted, f.Language, false, m.lab.Len())
	for more := true; more; {
		_, more = f.Found.Search(m.lab, m.lab.Len(), m.lab.Len()/2+1)
		more = more && f.Found.From > 0
		m.drawPane(topic{asked: "events with a filter"}, f, 120, 4, events.Draw)
	}
}

// answersFound returns the number of the answers to clients in the steps first..last that the filter has read.
func (s *statement) answersFound(first, last int) (found int) {
	for step := max(first, s.pane().f.Found.From); step <= last; step++ {
		found += count(s.step(step).Events, func(e view.Event) bool { return e.Kind == view.Acknowledged })
	}
	return found
}

func eventListChecks() checks {
	// hides checks the number of steps after the last row. A round of ticks is one row.
	hides := func(s *statement, steps int) bool {
		last := 0
		s.pane().eachArea(frame.Event, func(item frame.Item, text string) bool {
			if last = item.Step; strings.Contains(text, "ticked: n") {
				last += strings.Count(text, ", ")
			}
			if _, end, ok := foldedRounds(text); ok {
				last = end
			}
			return true
		})
		return last+steps == s.at
	}
	later := func(s *statement) int { return s.answersFound(s.at+1, s.lab.Len()-1) }
	noneSoFar := func(s *statement) bool { return s.pane().f.Found.From == 0 && s.answersFound(0, s.at) == 0 }
	return checks{
		"1 newer step below ↓":    fact(func(s *statement) bool { return hides(s, 1) }),
		"%d newer steps below ↓":  fact(func(s *statement) bool { return hides(s, s.int(0)) }),
		"1 match":                 fact(func(s *statement) bool { return s.answersFound(0, s.at) == 1 }),
		"%d matches":              fact(func(s *statement) bool { return s.answersFound(0, s.at) == s.int(0) }),
		"%d after this step (%s)": fact(func(s *statement) bool { return later(s) == s.int(0) }),
		"searching… %d %%":        fact(func(s *statement) bool { return s.int(0) == 100*(s.lab.Len()-s.pane().f.Found.From)/s.lab.Len() }),

		"no event up to this step matches; %s changes the filter, %s clears it": fact(noneSoFar),
		"no event up to this step matches; %s goes to the first match":          fact(func(s *statement) bool { return noneSoFar(s) && later(s) > 0 }),
		"ticked: ": fact(func(s *statement) bool { return s.pane().eachArea(frame.Event, s.listsTicks) }),

		"%d rounds of heartbeats, up to step %d": fact(func(s *statement) bool { return s.pane().eachArea(frame.Event, s.foldsHeartbeats) }),
		", with losses":                          fact(func(s *statement) bool { return s.pane().eachArea(frame.Event, s.foldsHeartbeats) }),
	}
}

// listsTicks reports whether the row of a round of ticks has the timer of each node.
func (s *statement) listsTicks(first frame.Item, row string) bool {
	if !strings.Contains(row, "ticked: n") {
		return true
	}
	_, list, _ := strings.Cut(row, "ticked: ")
	for i, part := range strings.Split(list, ", ") {
		step := s.step(first.Step + i)
		n := step.View.Node(step.Node)
		timer := fmt.Sprintf("%v %d of %d", n.ID, n.ElectionElapsed, n.ElectionTimeout)
		if n.Role == view.Leader {
			timer = fmt.Sprintf("%v %d of %d", n.ID, n.HeartbeatElapsed, s.v.Timing.Heartbeat)
		}
		if step.Kind != view.KindTick || step.Events[0].Subject != view.StallTimer && !strings.HasPrefix(part, timer) {
			return false
		}
	}
	return true
}

// speakOfTimeline draws the timeline, and prints the meanings of its signs beside it. Sometimes the cluster has dropped
// old steps, or the history has branches.
func speakOfTimeline(m *moment) {
	f := m.paneFrame(1)
	switch m.at % 8 {
	case 0, 1:
		f.Oldest = m.at / 3
	case 2:
		b := m.branch()
		for _, command := range []string{fmt.Sprint("goto ", m.at/2), "fork early", "branch main", fmt.Sprint("goto ", m.at), "fork late"} {
			if !b.do("%s", command) {
				panic(command + " has failed")
			}
		}
		f = frametest.Showing(b.session, frame.ClusterPage)
	}
	m.drawPane(topic{asked: "timeline"}, f, 100+m.at%2*100, 2, func(f *frame.Frame, c grid.Canvas) {
		timeline.Draw(f, c)
		for _, sign := range timeline.Signs() {
			f.Say(sign[1])
		}
	})
}

func timelineChecks() checks {
	return checks{
		" of %d":              fact(func(s *statement) bool { return s.pane().has("step %d of %d", s.at, s.at) }),
		", %d kept":           fact(func(s *statement) bool { return s.int(0) == s.at+1-s.pane().f.Oldest }),
		" · steps %d-%d kept": fact(func(s *statement) bool { return s.int(0) == s.pane().f.Oldest && s.int(1) == s.at }),
		"term %s": fact(func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool {
				return (e.Kind == view.TermChanged || e.Kind == view.RoleChanged) && fmt.Sprint(e.Term) == s.text(0)
			})
			return e != nil || s.text(0) == "0"
		}),
	}
}

// signStandsFor checks the step to which a click on each column with a sign leads.
func signStandsFor(sign string, holds func(s *statement, step int) bool) check {
	return fact(func(s *statement) bool {
		return s.pane().eachArea(frame.Moment, func(item frame.Item, text string) bool { return !strings.HasPrefix(text, sign) || holds(s, item.Step) })
	})
}

func timelineSignChecks() checks {
	event := func(sign string, matches func(e view.Event) bool) check {
		return signStandsFor(sign, func(s *statement, step int) bool { return slices.ContainsFunc(s.step(step).Events, matches) })
	}
	kinds := func(sign string, kinds ...view.EventKind) check {
		return event(sign, func(e view.Event) bool { return slices.Contains(kinds, e.Kind) })
	}
	return checks{
		"a node makes a snapshot, or recovers from one": kinds("▣", view.TriggeredSnapshot, view.AppliedSnapshot),
		"a configuration change is applied":             kinds("±", view.ConfigChanged),
		"a node crashes or stops":                       kinds("✗", view.Crashed, view.Stopped),
		"a safety property is violated":                 kinds("!", view.Violated),
		"links are mended, or a rule is obeyed again":   kinds("=", view.LinksChanged, view.RuleObeyed, view.LoopChanged),
		"a fault of a link, a disk or a node, or a broken rule": kinds("≠",
			view.LinksChanged, view.DiskArmed, view.Wiped, view.Armed, view.Stalled, view.LaneStalled, view.LoopChanged, view.RuleBroken),
		"a node becomes leader": event("★", func(e view.Event) bool { return e.Kind == view.RoleChanged && e.Subject == view.Leader }),
		"a node starts again": signStandsFor("↑", func(s *statement, step int) bool {
			id := s.step(step).Node
			return !s.step(step-1).View.Node(id).Up && slices.ContainsFunc(s.step(step).Events, func(e view.Event) bool { return e.Kind == view.Started })
		}),
		"another branch begins after this step":                  signStandsFor("┬", func(s *statement, step int) bool { return step == s.at/2 }),
		"this branch begins after this step of another branch":   signStandsFor("┴", func(s *statement, step int) bool { return step == s.at }),
		"entries are committed; a higher bar means more commits": fact(func(s *statement) bool { return s.barsGrowWithCommits() }),
	}
}

// barsGrowWithCommits reports whether each bar covers a step that commits, and a higher bar more such steps than a lower one.
func (s *statement) barsGrowWithCommits() bool {
	commits := map[rune][]int{}
	step, highest := 0, uint64(0)
	// A column without a sign leads to its last step. So a bar after a sign has no known beginning.
	afterSign := true
	s.pane().eachArea(frame.Moment, func(item frame.Item, text string) bool {
		found := 0
		for ; step <= item.Step; step++ {
			before := highest
			for _, n := range s.step(step).Nodes {
				highest = max(highest, n.Commit)
			}
			if highest > before && step > 0 {
				found++
			}
		}
		sign := []rune(text)[0]
		if !afterSign && strings.ContainsRune("▁▂▃▄", sign) {
			commits[sign] = append(commits[sign], found)
		}
		afterSign = !strings.ContainsRune("▁▂▃▄█━", sign)
		return true
	})
	most := 0
	for _, bar := range "▁▂▃▄" {
		if len(commits[bar]) > 0 && slices.Min(commits[bar]) <= most {
			return false
		}
		most = slices.Max(append(commits[bar], most))
	}
	return true
}
