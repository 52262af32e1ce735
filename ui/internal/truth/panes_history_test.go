package truth

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/filter"
	"raftviz/ui/internal/views/events"
	"raftviz/ui/internal/views/timeline"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "pane of the events", source: []string{"ui/internal/views/events/"}, steps: paneSteps, speak: speakOfEventList,
		checks: eventListChecks().and(wording("events", "step", "tick", "'s ", ", ", "%s and %s go to a match", "(key %s unfolds) ")),
	}, &speaker{
		name: "pane of the timeline", source: []string{"ui/internal/views/timeline/"}, steps: paneSteps, speak: speakOfTimeline,
		checks: timelineChecks().and(wording("%d more")),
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
		"%v did not tick": fact(func(s *statement) bool { return s.pane().eachArea(frame.Event, s.listsTicks) }),
		"ticked: ":        fact(func(s *statement) bool { return s.pane().eachArea(frame.Event, s.listsTicks) }),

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
		if step.MissesTick() {
			timer = fmt.Sprintf("%v did not tick", n.ID)
		}
		if step.Kind != view.KindTick || !step.Events[0].IsTickOf(view.StallTimer) && !strings.HasPrefix(part, timer) {
			return false
		}
	}
	return true
}

// speakOfTimeline draws the timeline, and prints the meanings of its signs beside it. Sometimes the cluster has dropped
// old steps, or the user looks back.
func speakOfTimeline(m *moment) {
	f := m.paneFrame(1)
	switch m.at % 8 {
	case 0, 1:
		f.Oldest = m.at / 3
	case 2, 3:
		f = m.pastPaneFrame()
	}
	m.drawPane(topic{asked: "timeline"}, f, 100+m.at%2*100, 1, func(f *frame.Frame, c grid.Canvas) {
		timeline.Draw(f, c)
		for _, sign := range timeline.Signs() {
			f.Say(sign[1])
		}
	})
}

func timelineChecks() checks {
	return checks{
		"the run pauses at this; a watch also shows its value": fact(func(s *statement) bool {
			p := s.pane()
			return strings.Contains(p.words(grid.Rect{W: 100, H: 1}), "◉") == (len(p.f.Breakpoints) > 0)
		}),
		"%d steps kept":    fact(func(s *statement) bool { return s.int(0) == s.at+1-s.pane().f.Oldest }),
		"steps %d-%d kept": fact(func(s *statement) bool { return s.int(0) == s.pane().f.Oldest && s.int(1) == s.at }),
		"the timeline, heavy up to the shown step; click it to go there": fact(func(s *statement) bool {
			return s.crossesAreFailures() && s.dotIsTheMoment()
		}),
		"term %s": fact(func(s *statement) bool {
			e, _ := s.run.moment(s.pane().f.Newest).lastEvent(func(e *view.Event) bool {
				return (e.Kind == view.TermChanged || e.Kind == view.RoleChanged) && fmt.Sprint(e.Term) == s.text(0)
			})
			return e != nil || s.text(0) == "0"
		}),
	}
}

// crossesAreFailures reports whether a click on each cross leads to a step with a crash, a stop or a violation.
func (s *statement) crossesAreFailures() bool {
	return s.pane().eachArea(frame.Moment, func(item frame.Item, text string) bool {
		return !strings.HasPrefix(text, "✗") || slices.ContainsFunc(s.step(item.Step).Events, func(e view.Event) bool {
			return e.Kind == view.Crashed || e.Kind == view.Stopped || e.Kind == view.Violated
		})
	})
}

// dotIsTheMoment reports whether the columns before the dot lead to earlier steps, and those after it to later ones.
func (s *statement) dotIsTheMoment() bool {
	p := s.pane()
	columns := p.f.HitAreas[1 : len(p.f.HitAreas)-1] // without the margins
	dot := slices.IndexFunc(columns, func(a frame.HitArea) bool { return p.words(a.Rect) == "● " })
	return dot >= 0 && every(columns[:dot], func(a frame.HitArea) bool { return a.Item.Step < s.at }) &&
		every(columns[dot+1:], func(a frame.HitArea) bool { return a.Item.Step > s.at })
}
