package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/views/tickbox"
)

// This file checks the title and the chart in the box of a tick. ticks_test.go has the words in its rows.

func init() {
	speakers = append(speakers, &speaker{name: "ticks, the box", source: []string{"ui/internal/views/tickbox/"}, steps: 10, speak: drawTickBox, checks: tickBoxChecks()})
}

// drawnBox is the topic of a text in the box.
type drawnBox struct {
	rows  [][]rune
	areas []frame.HitArea
	// before is the step after which the summary begins.
	before int
}

func drawTickBox(m *moment) {
	f := m.frame(frame.ClusterPage, m.v.Nodes[0].ID)
	f.Tick = ticksummary.At(m.lab.Kept(), m.at)
	box := &drawnBox{before: f.Tick.Before.Step}
	m.listen(topic{asked: "the box of the tick", more: box}, func() {
		g := grid.New(200, len(m.v.Nodes)+3)
		tickbox.Draw(f, g.Canvas())
		box.rows, box.areas = rowsOf(g), f.HitAreas
	})
	narrow := &drawnBox{before: box.before}
	m.listen(topic{asked: "the timers beside the Ready", more: narrow}, func() {
		g := grid.New(39, 5)
		tickbox.DrawTimers(f, g.Canvas())
		narrow.rows = rowsOf(g)
	})
}

func (s *statement) tickBox() *drawnBox { return s.more.(*drawnBox) }

// firstOfTick returns the first step with the clock of a step.
func (s *statement) firstOfTick(at int) int {
	return s.lastStepUpTo(at, func(step *view.Step) bool { return s.step(step.Step-1).Tick != step.Tick })
}

// repeatsWork reports whether the summary has work of the previous tick that an earlier command has shown.
func (s *statement) repeatsWork() bool {
	first := s.firstOfTick(s.at)
	return s.anyStep(s.tickBox().before+1, first-1, func(step *view.Step) bool {
		return step.Command != s.step(first).Command && slices.Contains([]view.Kind{view.KindTake, view.KindDeliver, view.KindTick}, step.Kind)
	})
}

func tickBoxChecks() checks {
	isTick := fact(func(s *statement) bool { return s.v.Tick == s.int(0) && !s.repeatsWork() })
	return checks{
		"tick %d": isTick, "tick %d, unfinished": isTick, "tick %d, afterwards": isTick,
		"election timers": fact(func(s *statement) bool { return s.step(min(s.tickBox().before+1, s.at)).Tick == s.v.Tick }),
		"with the rest of tick %d": fact(func(s *statement) bool {
			return s.step(s.tickBox().before+1).Tick == s.int(0) && s.int(0) == s.v.Tick-1
		}),
		"timer":         fact(chartIsTrue),
		"%s ← %s":       fact(showsResets),
		"timers":        prediction(timersRunOutAsShown),
		"%d more nodes": fact(func(s *statement) bool { return len(s.timerRows())+s.int(0) == len(s.v.Nodes) }),
	}.and(wording("only its last %d steps", "the charts end at tick %d", "slow disk", "too many steps", "pre-vote", "stalled", "campaigns", "leads", "down", "tick back", "counters"))
}

// timerRows returns the row of each node that the box shows.
func (s *statement) timerRows() map[*view.Node]string {
	rows := map[*view.Node]string{}
	for _, n := range s.v.Nodes {
		for _, row := range s.tickBox().rows {
			if strings.HasPrefix(strings.TrimLeft(string(row), " ▸"), n.ID.String()+" ") {
				rows[n] = string(row)
			}
		}
	}
	return rows
}

var timerCount = regexp.MustCompile(`\d+ of \d+`)

// timersRunOutAsShown ticks each node whose row has a count.
func timersRunOutAsShown(s *statement) bool {
	rows := s.timerRows()
	for _, n := range s.v.Nodes {
		var now, limit int
		if _, err := fmt.Sscanf(timerCount.FindString(rows[n]), "%d of %d", &now, &limit); err != nil {
			continue
		}
		if ticks, ok := s.ticksUntilTimeout(n); ok && ticks != max(limit-now, 1) {
			s.detail = fmt.Sprintf("\nthe timer runs out after %d ticks: %s", ticks, rows[n])
			return false
		}
	}
	return true
}

var resetText = regexp.MustCompile(`(\d+)→0 (?:← )?(Msg\w+)`)

// showsResets looks for a delivery that has reset the timer, for each row that names one.
func showsResets(s *statement) bool {
	for n, row := range s.timerRows() {
		said := resetText.FindStringSubmatch(row)
		isReset := func(step *view.Step) bool {
			was, now := s.step(step.Step-1).View.Node(n.ID), step.View.Node(n.ID)
			isDelivery := step.Kind == view.KindDeliver && step.Node == n.ID && step.Message.Type.String() == said[2]
			return isDelivery && fmt.Sprint(was.ElectionElapsed) == said[1] && now.ElectionElapsed == 0
		}
		if said != nil && (n.ElectionElapsed > 0 || !s.anyStep(s.tickBox().before+1, s.at, isReset)) {
			return false
		}
	}
	return true
}

// chartIsTrue compares each sign of the chart with the steps that have the clock of its column.
func chartIsTrue(s *statement) bool {
	columns := slices.DeleteFunc(slices.Clone(s.tickBox().areas), func(a frame.HitArea) bool { return a.Item.Kind != frame.Moment || a.Item.Node != 0 })
	last := s.at
	for _, column := range slices.Backward(columns) {
		first := s.firstOfTick(last)
		for i, n := range s.v.Nodes {
			sign := s.tickBox().rows[i+2][column.Rect.X]
			if s.step(column.Item.Step).Tick != s.step(last).Tick || !strings.ContainsRune(s.signsFor(n.ID, first, last), sign) {
				s.detail = fmt.Sprintf("\n%v has %c in tick %d", n.ID, sign, s.step(last).Tick)
				return false
			}
		}
		last = first - 1
	}
	return true
}

// signsFor returns the signs that are true of a node in the steps of a tick. A bar is true only if no other sign is.
func (s *statement) signsFor(id view.NodeID, first, last int) (signs string) {
	n := s.step(last).View.Node(id)
	happens := func(matches func(step *view.Step, e *view.Event) bool) bool {
		return s.anyStep(first, last, func(step *view.Step) bool {
			return hasEvent(step, func(e *view.Event) bool { return e.Node == id && matches(step, e) })
		})
	}
	campaignsAs := func(role view.Role) bool {
		return happens(func(step *view.Step, e *view.Event) bool {
			return (startsElection(e) || e.Kind == view.RoleChanged) && step.View.Node(id).Role == role
		})
	}
	for sign, isTrue := range map[string]bool{
		" ": n == nil || n.Removed && !n.Up,
		"✗": n != nil && !n.Up || happens(func(_ *view.Step, e *view.Event) bool { return e.Kind == view.Crashed || e.Kind == view.Stopped }),
		"·": happens(func(step *view.Step, _ *view.Event) bool { return isStalledTickOf(step, id) }),
		"≈": happens(func(step *view.Step, e *view.Event) bool {
			return e.Kind == view.TickMissed && strings.Contains(e.Reason.String(), "disk")
		}),
		"★": leads(n) || happens(func(step *view.Step, e *view.Event) bool { return isElected(e) }),
		"◆": campaignsAs(view.Candidate),
		"◇": campaignsAs(view.PreCandidate),
	} {
		if isTrue {
			signs += sign
		}
	}
	if signs == "" {
		signs = "▁▂▃▄▅▆▇"
	}
	if last-first > 1000 {
		signs += "?"
	}
	return signs
}
