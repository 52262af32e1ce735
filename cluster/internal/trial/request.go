package trial

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the goals of a client's put or read, and the advice to send it again.

// OfRequest returns the goal that a request is answered after step `at`. If it is lost, the goal is the answer to a new one.
func OfRequest(lab *cluster.Lab, at int, r *view.Request) *Goal {
	waits := trouble.Waits(&lab.Step(at).View, r)
	switch {
	case isLostPut(lab, at, r), !waits && r.Kind == view.ReadRequest:
		return answerToResent(r, at)
	case waits:
		return answerTo(r)
	}
	return nil
}

func isLostPut(lab *cluster.Lab, at int, r *view.Request) bool {
	story, err := lab.Trace(r.Key, r.ID, at)
	return err == nil && story.Fate.IsLost()
}

// firstRead returns the goal that a node answers its oldest read.
func firstRead(now *view.Step, id view.NodeID) *Goal {
	i := slices.IndexFunc(now.Requests, func(r *view.Request) bool { return r.Node == id && r.Kind == view.ReadRequest })
	if i < 0 {
		return nil
	}
	return answerTo(now.Requests[i])
}

func answerTo(r *view.Request) *Goal {
	reached, remains := say.New("%v answers the read of step %d", r.Node, r.Step), say.New("the read of step %d has no answer", r.Step)
	if r.Kind == view.PutRequest {
		reached, remains = say.New("the put of step %d is acknowledged", r.Step), say.New("the put of step %d is not acknowledged", r.Step)
	}
	return &Goal{
		reached: always(reached),
		remains: whileUp(r.Node, func(*view.Node) *say.Text { return remains }),
		holds:   acknowledges(func(other *view.Request) bool { return other.ID == r.ID }),
		isEvent: true,
	}
}

// answerToResent returns the goal that a request like r is answered, which a client has sent after step `at`.
func answerToResent(r *view.Request, at int) *Goal {
	reached := say.New("the new read is answered")
	if r.Kind == view.PutRequest {
		reached = say.New("the new put is acknowledged")
	}
	isResent := func(other *view.Request) bool { return other.Step > at && other.Kind == r.Kind && other.Key == r.Key }
	return &Goal{reached: always(reached), holds: acknowledges(isResent), isEvent: true, isResent: true}
}

// acknowledges returns a Goal.holds for the step that answers a matching request.
func acknowledges(matches func(*view.Request) bool) func(*view.Step) bool {
	return func(s *view.Step) bool {
		return slices.ContainsFunc(s.Events, func(e view.Event) bool {
			return e.Kind == view.Acknowledged && matches(e.Subject.(*view.Request))
		})
	}
}

// resend returns commands that send the request again, and get its answer. It tries that at once, then after the loss of the
// request's entry in the untouched replay, and at last after the commands that give the cluster a working leader.
func (s *search) resend(untouched outcome) advice {
	if s.Resend == "" {
		return advice{}
	}
	waits := [][]string{nil, wait(0)}
	if untouched.losesEntry {
		waits = s.withWaits(nil, untouched.last.Tick-s.now().Tick)
	}
	for _, commands := range waits {
		if found := s.resendAfter(advice{commands: commands}); found.commands != nil {
			return found
		}
	}
	return s.resendAfter(s.forGoal(Leadership(), func(other *search) advice {
		_, found := other.solve()
		return found
	}))
}

// resendAfter is resend with given commands before the request.
func (s *search) resendAfter(first advice) advice {
	if !s.mayResendAfter(first.commands) {
		return advice{}
	}
	commands := append(slices.Clone(first.commands), s.Resend)
	return s.forGoal(answerToResent(s.Request, s.At), func(other *search) advice {
		o := other.tryAndWait(requestsOf(commands...))
		if !o.succeeds {
			return advice{}
		}
		return other.adviceOf(commands, o.waited, first.needed)
	})
}

// mayResendAfter reports whether the request cannot take effect twice, if it is sent again after some commands.
func (s *search) mayResendAfter(commands []string) (isSafe bool) {
	if s.Request.Kind == view.ReadRequest {
		return true
	}
	s.onReplay(func(r *replay) { isSafe = r.run(commands) && isLostPut(r.lab, r.lab.View().Step, s.Request) })
	return isSafe
}
