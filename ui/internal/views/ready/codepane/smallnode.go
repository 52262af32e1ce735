package codepane

import (
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/views/ready/readystate"
)

// This file says which line of the small node a step has run, and gives each line its state.

// smallNode is the program as one node runs it at the shown step.
type smallNode struct {
	codeView
	*nodecode.Sites
	// stage is the chosen stage, NoStage while the node waits for a Ready.
	stage view.Stage
	// call is the call that the shown step has made on the node, besides a stage. Its line is 0 for none.
	call call
	// answer is the line that has answered a client, 0 for none.
	answer nodecode.Line
	// faulty has the rules that the node breaks within a line.
	faulty []rule.Rule
}

// call is a line that a step has run.
type call struct {
	line  nodecode.Line
	state readystate.State
}

func (v codeView) smallNode() *smallNode {
	p := &smallNode{codeView: v, Sites: nodecode.Find(), stage: v.chosen()}
	if isChosenByUser := p.stage != v.CurrentStage() || v.openedLine() != 0; !isChosenByUser {
		p.call = p.callOf(v.askingStep())
	}
	p.answer = p.lineOfAnswer()
	if v.Owner != nil {
		p.faulty = slices.DeleteFunc(rule.All(), func(r rule.Rule) bool { return !p.changesLine(r) })
	}
	return p
}

// askingStep returns the shown step. If that has only started a node that a change adds, it returns the step of the change
// for the node that has proposed it.
func (v codeView) askingStep() *view.Step {
	shown := v.Step(v.At)
	at := v.At
	for at > v.Oldest && v.Step(at).Kind == view.KindStart {
		at--
	}
	if change := v.Step(at); change.Kind == view.KindMember && change.Command == shown.Command && change.Node == v.ReadyNode() {
		return change
	}
	return shown
}

// callOf returns the call for a tick, a delivery, a request, a change of the members, a snapshot or a start in one step.
func (p *smallNode) callOf(s *view.Step) call {
	if s.Node != 0 && s.Node != p.ReadyNode() { // the first step has no node, and starts all
		return call{}
	}
	if !p.Settings.Async && p.hasAnsweredRead(s) {
		return call{p.AnswerReads, readystate.Done}
	}
	for i := 0; i < len(s.Events) && s.Kind != view.KindStage; i++ {
		switch line := p.lineOf(&s.Events[i]); {
		case line == 0:
		case s.Refusal() != nil:
			return call{line, readystate.Failed}
		default:
			return call{line, readystate.Done}
		}
	}
	return call{}
}

// lineOf returns the call for an event, 0 for none.
func (p *smallNode) lineOf(e *view.Event) nodecode.Line {
	switch request := e.Request(); {
	case e.Kind == view.Ticked && !e.IsTickOf(view.StallTimer):
		return p.Tick
	case e.Kind == view.Delivered:
		return p.Step
	case e.Kind == view.Proposed && request.Kind == view.PutRequest:
		return p.Propose
	case e.Kind == view.Proposed && request.Kind == view.ReadRequest:
		return p.ReadIndex
	case e.Kind == view.TriggeredSnapshot:
		return p.Stages[view.TriggerSnapshot]
	case e.Kind == view.ConfigProposed:
		return p.ProposeChange
	case e.Kind == view.Started:
		return p.Start
	}
	return 0
}

// present returns the line that the step has just run, or else the one that runs next. It is 0 if the program has none.
func (p *smallNode) present() nodecode.Line {
	switch {
	case p.openedLine() != 0:
		return p.openedLine()
	case p.call.line != 0:
		return p.call.line
	case p.stage == view.NoStage:
		return p.Take
	case p.stage == view.StartNode:
		return p.startOfRaft()
	case p.Settings.Async && !p.stage.InStart():
		return 0
	}
	return p.Stages[p.stage]
}

// startOfRaft returns the line of the stage start-node. Only its step says which way it takes.
func (p *smallNode) startOfRaft() nodecode.Line {
	switch e := readystate.EventOf(p.Ran[view.StartNode], view.Recovered); {
	case e == nil:
		return p.Config
	case e.BootstrapPeerCount() > 0:
		return p.Bootstrap
	}
	return p.Stages[view.StartNode]
}

// stateOf returns the state of a line. ok is false if the line has no mark.
func (p *smallNode) stateOf(l nodecode.Line) (s readystate.State, ok bool) {
	stage := p.stageOf(l)
	switch {
	case l == p.call.line:
		return p.call.state, true
	case l == p.answer:
		return readystate.Done, true
	case l == p.Wait:
		return readystate.Blocked, slices.ContainsFunc(p.View().Requests, p.WaitsHere)
	case p.stage == view.NoStage:
		return readystate.Next, l == p.Take && p.Owner != nil && p.Owner.Up
	case p.stage.InStart() && (stage == view.StartNode || l == p.startOfRaft()):
		return p.StateOf(view.StartNode), l == p.startOfRaft()
	case p.stage.InStart():
		return p.StateOf(stage), stage.InStart()
	case l == p.ApplyConfChange:
		return p.stateOfChange()
	case p.Settings.Async:
		return s, false
	}
	return p.stateInLoop(l)
}

// stateInLoop is stateOf for the lines that process a Ready.
func (p *smallNode) stateInLoop(l nodecode.Line) (s readystate.State, ok bool) {
	stage := p.stageOf(l)
	switch {
	case l == p.AnswerReads:
		return p.stateOfReads(), true
	case stage == view.TriggerSnapshot && p.StateOf(stage) == readystate.Skipped && p.TakenSnapshot() != nil: // a user has asked for it
		return readystate.Done, true
	}
	return p.StateOf(stage), stage != view.NoStage && !stage.InStart()
}

// stateOfChange returns the state of ApplyConfChange. ok is false if the Ready has no change of the members to apply.
func (p *smallNode) stateOfChange() (s readystate.State, ok bool) {
	if step := p.Ran[view.Publish]; step != nil {
		return readystate.Done, readystate.EventOf(step, view.ConfigChanged) != nil
	}
	return p.StateOf(view.Publish), p.CommitsChange()
}

// changesLine reports whether the node breaks a rule that changes a line. A rule counts when its stage runs, but the entries
// to apply are chosen with the Ready.
func (p *smallNode) changesLine(r rule.Rule) bool {
	switch faults := p.FaultsOf(r); {
	case faults == nil:
		return false
	case p.stage == view.NoStage:
		return p.Owner.Broken.Has(r)
	case r == rule.ApplyBeforeCommit || r == rule.ApplyUncommittedEntries:
		return p.Breaks(r)
	default:
		return p.BreaksIn(p.stageOf(faults[0].Line), r)
	}
}

// stageOf returns the stage that runs a line, NoStage for none.
func (p *smallNode) stageOf(l nodecode.Line) view.Stage {
	if l == p.ApplyConfChange {
		return view.Publish
	}
	return view.Stage(max(slices.Index(p.Stages[:], l), 0))
}
