package ready

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/pane/traffic"
)

// This file shows which clients of the node wait, and which have their answer. A lab has no stage for reads: it answers a
// read in the first step in which the read is confirmed and its index is applied. So the marks follow from the events.

// answersIn returns the requests whose clients the node has answered in some steps, oldest first.
func (v *readyView) answersIn(steps ...*view.Step) (answered []*view.Request) {
	for _, s := range steps {
		for i := range s.Events {
			e := &s.Events[i]
			if r := e.Request(); r != nil && e.Node == v.ReadyNode() && isAnswer(s, e.Kind, r) {
				answered = append(answered, r)
			}
		}
	}
	return answered
}

// isAnswer reports whether the client of a request gets its answer with an event of a step.
func isAnswer(s *view.Step, kind view.EventKind, r *view.Request) bool {
	if r.NoWait {
		return kind == view.Proposed && s.Refusal() == nil
	}
	return kind == view.Acknowledged || kind == view.Got
}

func isRead(r *view.Request) bool { return r.Kind == view.ReadRequest }

// waitsHere reports whether the client of an open request waits for the node.
func (v *readyView) waitsHere(r *view.Request) bool {
	return r.Node == v.ReadyNode() && !traffic.Has204(v.Frame, r)
}

// lineOfAnswer returns the line that has sent the newest answer of the shown step or the shown Ready, 0 for none.
func (p *smallNode) lineOfAnswer() nodecode.Line {
	answered := p.answersIn(p.Frame.Step(p.At))
	if answered == nil && p.rd != nil {
		answered = p.answersIn(p.Ready...)
	}
	if answered == nil {
		return 0
	}
	switch r := answered[len(answered)-1]; {
	case r.NoWait:
		return p.AnswerAtOnce
	case r.Kind == view.PutRequest:
		return p.AnswerAfterCommit
	case r.Found:
		return p.AnswerValue
	}
	return p.AnswerNotFound
}

// hasAnsweredRead reports whether the node has answered a read in one of some steps.
func (v codeView) hasAnsweredRead(steps ...*view.Step) bool {
	return slices.ContainsFunc(v.answersIn(steps...), isRead)
}

// stateOfReads returns the state of the call of answerReads. There must be a Ready.
func (p *smallNode) stateOfReads() state {
	position := p.stateAfterPublish()
	readWaits := slices.ContainsFunc(traffic.Queues(p.Frame), func(q traffic.Queue) bool { return q.Node == p.ReadyNode() && q.HasRead })
	applies := len(p.rd.CommittedEntries) > 0 || p.rd.Snapshot != nil
	switch {
	case p.hasAnsweredRead(p.Ready...):
		return done
	case len(p.rd.ReadStates) > 0, readWaits && applies:
		return position
	}
	return skipped
}

// stateAfterPublish returns the state of a line that follows the stage publish, and is no step of its own.
func (p *smallNode) stateAfterPublish() state {
	stages := withMissing(p.loop())
	for _, stage := range stages[:slices.Index(stages, view.Publish)+1] {
		switch s := p.state(stage); s {
		case next, toCome:
			return toCome
		case lost, failed, needless:
			return p.notRun()
		}
	}
	return done
}
