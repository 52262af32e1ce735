package subject

import "raftviz/cluster/say"

// This file says how many ticks and Readies a key has passed.

// passed returns the sentence about the way of a key that runs until something happens.
func (t teller) passed() string {
	in := t.about.in
	if hasGoneBack := t.From > in.At; !t.ByKey || !t.Line.RunsOn() || in.Plays || hasGoneBack {
		return ""
	}
	return t.Say(in.Way(t.From))
}

// Way is Distance as a sentence. It returns nil if the way from a step has passed nothing.
func (s Steps) Way(from int) *say.Text {
	if !s.hasPassed(from) {
		return nil
	}
	return say.New("On the way: %s.", s.Distance(from))
}

// Passed is Distance as a clause. It returns nil if the way from a step has passed nothing.
func (s Steps) Passed(from int) *say.Text {
	if !s.hasPassed(from) {
		return nil
	}
	return say.New("on the way: %s", s.Distance(from))
}

// hasPassed reports whether a Ready or a whole tick lies between a step and the shown one.
func (s Steps) hasPassed(from int) bool {
	ticks, readies, _ := s.measure(from)
	return ticks > 1 || readies > 0
}

// Distance counts the ticks and the Readies between a step and the shown one: "12 ticks and 3 Readies". It returns nil if
// there are none.
func (s Steps) Distance(from int) say.Sayer {
	ticks, readies, heartbeats := s.measure(from)
	var parts []say.Sayer
	switch {
	case ticks == 1:
		parts = append(parts, say.New("1 tick"))
	case ticks > 1:
		parts = append(parts, say.New("%d ticks", ticks))
	}
	switch {
	case readies == 0:
	case readies == 1 && heartbeats == 1:
		parts = append(parts, say.New("1 Ready with heartbeats"))
	case readies == 1:
		parts = append(parts, say.New("1 Ready"))
	case readies == heartbeats:
		parts = append(parts, say.New("%d Readies with heartbeats", readies))
	default:
		parts = append(parts, say.New("%d Readies", readies))
	}
	if parts == nil {
		return nil
	}
	return say.Join(parts, " and ")
}

// measure counts how far the clock has moved between a step and the shown one, and the Readies that were taken between
// them. heartbeats is the number of those that have nothing else.
func (s Steps) measure(from int) (ticks, readies, heartbeats int) {
	to := s.ownStep().Step
	first, last := min(from, to), max(from, to)
	if first < s.Oldest {
		return 0, 0, 0
	}
	list := &s.Summary.Readies
	begin, _ := list.Find(first+1, 0)
	end, _ := list.Find(last, 0)
	for _, row := range list.Rows()[begin:max(begin, end)] {
		if row.IsReady {
			readies++
		}
		if row.OnlyHeartbeats {
			heartbeats++
		}
	}
	if !s.Recorded {
		ticks = s.Kept.Step(last).Tick - s.Kept.Step(first).Tick
	}
	return ticks, readies, heartbeats
}
