package steplog

import (
	"maps"
	"slices"

	"raftviz/cluster/view"
)

// newestPuts has for each key the acknowledged put with the highest index.
type newestPuts map[string]view.AcknowledgedPut

// forget removes the puts that were acknowledged before a step.
func (puts newestPuts) forget(oldest int) {
	maps.DeleteFunc(puts, func(_ string, p view.AcknowledgedPut) bool { return p.Step < oldest })
}

// noteAnswers reads the answers to clients in the current step, and sets Timing.Answer and Timing.StaleGet.
func (r *Recorder) noteAnswers(v *view.View) {
	if r.timing == nil {
		return
	}
	r.noteAnswer()
	for i := range r.Events {
		switch e := &r.Events[i]; {
		case e.Kind == view.Acknowledged:
			r.noteAcknowledged(e)
		case e.Kind == view.Got && r.isStale(e.Request(), v.Node(e.Node)):
			r.ChangeTiming().StaleGet = r.steps
		}
	}
}

func (r *Recorder) noteAcknowledged(e *view.Event) {
	put := e.Request()
	if put.Kind != view.PutRequest || e.Index <= r.newestPuts[put.Key].Index {
		return
	}
	if r.newestPuts == nil {
		r.newestPuts = newestPuts{}
	}
	r.newestPuts[put.Key] = view.AcknowledgedPut{Put: put, Index: e.Index, Step: r.steps}
}

// isStale reports whether node n has answered a get with a stale value.
func (r *Recorder) isStale(get *view.Request, n *view.Node) bool {
	put, isPut := r.newestPuts[get.Key]
	return isPut && n != nil && get.MissedPut(n.Applied, slices.Values([]view.AcknowledgedPut{put})) != nil
}
