package steplog

import "raftviz/cluster/view"

// This file keeps view.Timing.Answer. raftviz's own nodes give the statuses of the REST API.

// The statuses of HTTP that these nodes give.
const (
	statusOK          = 200
	statusNoContent   = 204
	StatusNotFound    = 404
	statusUnavailable = 503
)

// Ask notes that a command sends a request to one of raftviz's own nodes in the current step.
func (r *Recorder) Ask(request *view.Request) {
	r.asked = request
	r.SetAnswer(view.Answer{})
}

// SetAnswer sets the answer from the current step on.
func (r *Recorder) SetAnswer(a view.Answer) {
	before := r.timing
	switch {
	case before.Answer == a:
		return
	case r.otherAnswer != nil && r.otherAnswer.Answer == a:
		r.timing, r.inRound = r.otherAnswer, nil
	default:
		r.ChangeTiming().Answer = a
	}
	r.otherAnswer = before
}

// noteAnswer sets the answer if the events of the current step end the request of the last command.
func (r *Recorder) noteAnswer() {
	if r.asked == nil {
		return
	}
	if a := answerIn(r.Events, r.asked, r.steps); a.Status != 0 {
		r.asked = nil
		r.SetAnswer(a)
	}
}

// answerIn returns the answer that the events of a step give to a request, the zero value for none.
func answerIn(events []view.Event, asked *view.Request, step int) view.Answer {
	isNew := asked.Step == step
	for i := range events {
		e := &events[i]
		about := e.Request()
		isAboutAsked := about != nil && about.ID == asked.ID
		switch {
		case e.Kind == view.Refused && isNew, e.Kind == view.Abandoned && isAboutAsked:
			return view.Answer{Status: statusUnavailable, Body: e.Reason.String()}
		case (e.Kind == view.Acknowledged || e.Kind == view.Got) && isAboutAsked:
			return SuccessOf(about)
		}
	}
	if asked.NoWait {
		return SuccessOf(asked)
	}
	return view.Answer{}
}

// SuccessOf returns the answer to a request that has succeeded.
func SuccessOf(r *view.Request) view.Answer {
	switch {
	case r.Kind == view.PutRequest:
		return view.Answer{Status: statusNoContent}
	case r.Found:
		return view.Answer{Status: statusOK, Body: r.Value}
	}
	return view.Answer{Status: StatusNotFound}
}
