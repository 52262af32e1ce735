package history

import "raftviz/cluster/view"

// BeforeArrivals returns the last step up to this one that is more than the arrival of a message. Messages that are on the wire
// can reach a paused live cluster after its last command has ended.
func (k *Kept) BeforeArrivals(step int) int {
	for step > k.Oldest() && isArrival(k.Step(step)) {
		step--
	}
	return step
}

func isArrival(s *view.Step) bool { return len(s.Events) > 0 && s.Events[0].Kind == view.Arrived }
