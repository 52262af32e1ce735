package ticksummary

import "raftviz/cluster/view"

// This file collects how the raft of a node has reacted to its inputs, from one Ready to the next.

// Reaction is what has changed in a node's raft, beside the fields of a Ready. The zero value is no change.
type Reaction struct {
	// HasNewRole is set if the node has gone from OldRole to NewRole, or has repeated its campaign. IsTimeout is set if its
	// election timer has begun that.
	HasNewRole, IsTimeout bool
	OldRole, NewRole      view.Role
	// Refusals are the events that say why raft has not done what it was asked for.
	Refusals []*view.Event
}

// addInput notes the reaction to a step of the row's node. was and now are that node around the step.
func (r *Row) addInput(step *view.Step, was, now *view.Node) {
	leadsToReady := now.ReadyWaiting || now.Waiting != nil
	reaction := &r.pending
	if step.Kind == view.KindDeliver && !leadsToReady {
		r.Unanswered, reaction = append(r.Unanswered, step.Message), &r.Rest
	}
	for i := range step.Events {
		if e := &step.Events[i]; e.Node == now.ID && isRefusal(e) {
			reaction.Refusals = append(reaction.Refusals, e)
		}
	}
	if step.Kind == view.KindDeliver && leadsToReady {
		r.untaken = append(r.untaken, step.Message)
	}
	if now.Role == was.Role && !campaigns(step, was, now) {
		return
	}
	if !reaction.HasNewRole {
		reaction.OldRole, reaction.IsTimeout = was.Role, was.Role != view.Leader && runsOut(step, was, now)
	}
	reaction.HasNewRole, reaction.NewRole = true, now.Role
}

func isRefusal(e *view.Event) bool {
	return e.Kind == view.Rejected || e.Kind == view.Refused || e.Kind == view.Ignored || e.Kind == view.VoteIgnored
}

// takeReaction returns the reaction that a Ready reports, and begins the next one.
func (r *Row) takeReaction() Reaction {
	taken := r.pending
	r.pending, r.untaken = Reaction{}, nil
	return taken
}

// closeInputs notes that no Ready of the summary follows the inputs since the last one.
func (r *Row) closeInputs() {
	r.Unanswered = append(r.Unanswered, r.untaken...)
	rest := r.takeReaction()
	rest.Refusals = append(r.Rest.Refusals, rest.Refusals...)
	r.Rest = rest
}
