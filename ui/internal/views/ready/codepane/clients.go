package codepane

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/internal/views/ready/readystate"
)

// This file shows which clients of the node wait, and which have their answer. A lab has no stage for reads: it answers a
// read in the first step in which the read is confirmed and its index is applied. So the marks follow from the events.

func isRead(r *view.Request) bool { return r.Kind == view.ReadRequest }

// lineOfAnswer returns the line that has sent the newest answer of the shown step or the shown Ready, 0 for none.
func (p *smallNode) lineOfAnswer() nodecode.Line {
	answered := p.AnswersIn(p.Frame.Step(p.At))
	if answered == nil && p.Value != nil {
		answered = p.AnswersIn(p.Ready...)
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
	return slices.ContainsFunc(v.AnswersIn(steps...), isRead)
}

// stateOfReads returns the state of the call of answerReads. There must be a Ready.
func (p *smallNode) stateOfReads() readystate.State {
	position := p.stateAfterPublish()
	readWaits := slices.ContainsFunc(traffic.Queues(p.Frame), func(q traffic.Queue) bool { return q.Node == p.ReadyNode() && q.HasRead })
	applies := len(p.Value.CommittedEntries) > 0 || p.Value.Snapshot != nil
	switch {
	case p.hasAnsweredRead(p.Ready...):
		return readystate.Done
	case len(p.Value.ReadStates) > 0, readWaits && applies:
		return position
	}
	return readystate.Skipped
}

// stateAfterPublish returns the state of a line that follows the stage publish, and is no step of its own.
func (p *smallNode) stateAfterPublish() readystate.State {
	stages := readystate.WithMissing(p.LoopOfReady())
	for _, stage := range stages[:slices.Index(stages, view.Publish)+1] {
		switch s := p.StateOf(stage); s {
		case readystate.Next, readystate.ToCome:
			return readystate.ToCome
		case readystate.Lost, readystate.Failed, readystate.Needless:
			return p.NotRun()
		}
	}
	return readystate.Done
}
