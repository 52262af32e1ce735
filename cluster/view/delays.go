package view

// Delays returns the shortest and the longest time that a message needs on a link, in ticks.
func (v *View) Delays(from, to NodeID) (shortest, longest int) {
	if from == to {
		return 0, 0
	}
	if rule := v.Links.Rule(Link{From: from, To: to}); rule != nil {
		return rule.MinDelay, rule.MaxDelay
	}
	if v.Timing == nil {
		return 0, 0
	}
	return v.Timing.Delay, v.Timing.Delay
}

// RoundTrip returns the shortest time for a request and its answer, in ticks.
func (v *View) RoundTrip(from, to NodeID) int {
	there, _ := v.Delays(from, to)
	back, _ := v.Delays(to, from)
	return there + back
}
