package cluster

import "raftviz/cluster/view"

// This file keeps view.Timing.Answer. raftviz's own nodes give the statuses of the REST API.

// The statuses of HTTP that these nodes give.
const (
	statusOK          = 200
	statusNoContent   = 204
	statusNotFound    = 404
	statusUnavailable = 503
)

// asks notes that a command sends a request to one of raftviz's own nodes in the current step.
func (r *recorder) asks(request *view.Request) {
	r.asked = request
	r.setAnswer(view.Answer{})
}

// setAnswer sets the answer from the current step on.
func (r *recorder) setAnswer(a view.Answer) {
	if r.timing.Answer != a {
		r.changeTiming().Answer = a
	}
}

// noteAnswer sets the answer if the events of the current step end the request of the last command.
func (r *recorder) noteAnswer() {
	if r.asked == nil {
		return
	}
	if a := answerIn(r.events, r.asked, r.steps); a.Status != 0 {
		r.asked = nil
		r.setAnswer(a)
	}
}

// answerIn returns the answer that the events of a step give to a request, the zero value for none.
func answerIn(events []view.Event, asked *view.Request, step int) view.Answer {
	isNew := asked.Step == step
	for i := range events {
		e := &events[i]
		about, isAboutRequest := e.Subject.(*view.Request)
		isAboutAsked := isAboutRequest && about.ID == asked.ID
		switch {
		case e.Kind == view.Refused && isNew, e.Kind == view.Abandoned && isAboutAsked:
			return view.Answer{Status: statusUnavailable, Body: e.Reason.String()}
		case (e.Kind == view.Acknowledged || e.Kind == view.Got) && isAboutAsked:
			return successOf(about)
		}
	}
	if asked.NoWait {
		return successOf(asked)
	}
	return view.Answer{}
}

// successOf returns the answer to a request that has succeeded.
func successOf(r *view.Request) view.Answer {
	switch {
	case r.Kind == view.PutRequest:
		return view.Answer{Status: statusNoContent}
	case r.Found:
		return view.Answer{Status: statusOK, Body: r.Value}
	}
	return view.Answer{Status: statusNotFound}
}
