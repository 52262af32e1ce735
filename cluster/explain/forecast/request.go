package forecast

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the goals of a client's put or read, and the advice to send it again.

// OfRequest returns the goal that a request is answered after step `at`. If it is lost, the goal is the answer to a new one.
func OfRequest(lab *cluster.Lab, at int, r *view.Request) *Goal {
	waits := whycause.Waits(&lab.Step(at).View, r)
	switch {
	case isLostPut(lab, at, r), !waits && r.Kind == view.ReadRequest:
		return answerToResent(r, at)
	case waits:
		return answerTo(r)
	}
	return nil
}

func isLostPut(lab *cluster.Lab, at int, r *view.Request) bool {
	story, err := trace.Of(lab.History, r.Key, r.ID, at)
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
			return e.Kind == view.Acknowledged && matches(e.Request())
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

// resendAfter is resend with given commands before the request. It asks the same node again if that answers without a long
// wait, and else the leader.
func (s *search) resendAfter(first advice) advice {
	leader, isSafe := s.beforeResending(first.commands)
	if !isSafe || leader == 0 {
		return advice{}
	}
	asked := s.Request.Node
	if asked != leader {
		if found := s.resendVia(asked, first, 2*putTicks(s.now())); found.commands != nil { // it forwards the request
			return found
		}
	}
	found := s.resendVia(leader, first, s.Ticks)
	if found.commands != nil && asked != leader {
		found.effects = append(found.effects, say.New("the client asks leader %v instead of %v", leader, asked))
	}
	return found
}

// resendVia sends the request to a node after some commands, and waits for the answer for at most `patience` ticks.
func (s *search) resendVia(id view.NodeID, first advice, patience int) advice {
	commands := append(slices.Clone(first.commands), s.Resend+" via "+s.now().Word(id))
	return s.forGoal(answerToResent(s.Request, s.At), func(other *search) advice {
		o := other.try(slices.Concat(commands, wait(0)), demand{patience: patience, needsLeader: true})
		if !o.succeeds {
			return advice{}
		}
		return other.adviceOf(commands, o.waited, first.needed)
	})
}

// beforeResending returns the leader after some commands. isSafe is set if the request cannot take effect twice, if it is sent
// again then.
func (s *search) beforeResending(commands []string) (leader view.NodeID, isSafe bool) {
	s.onReplay(func(r *replay) {
		if r.run(commands) {
			v := r.lab.View()
			leader, isSafe = v.Leader(), s.Request.Kind == view.ReadRequest || isLostPut(r.lab, v.Step, s.Request)
		}
	})
	return leader, isSafe
}
