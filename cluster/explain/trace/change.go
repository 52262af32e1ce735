package trace

import (
	"raftviz/cluster/history"
	"raftviz/cluster/view"
)

// changeKey stands for the last change of the members, unless a client has used it as a key.
const changeKey = "change"

// OfChange returns the story of the last change of the members that was proposed up to step `proposed`, nil for none. The
// story ends with step `last`. A change has no ID, so an equal one that is forwarded at the same time counts as a duplicate.
func OfChange(h *history.Kept, proposed, last int) *Story {
	first, e := h.Last(proposed, func(_ int, e *view.Event) bool { return e.Kind == view.ConfigProposed })
	if e == nil {
		return nil
	}
	_, fault := h.Last(last, func(_ int, e *view.Event) bool { return e.Kind.VoidsGuarantees() })
	t := &tracer{h: h, story: &Story{OfProgram: isOfProgram(&h.Step(last).View)}, last: last, route: newRoute()}
	p := &put{tracer: t, unsafe: fault != nil, isIn: e.Proposes}
	t.kind = p
	t.tell(first, "%s", e)
	t.receive(first, e.Node, nil, h.Step(first).Events)
	h.Walk(first, t.step)
	v := &h.Step(last).View
	t.story.Fate, t.story.Outcome = p.fate(v), p.withQueues(v, p.state(v))
	return t.story
}

// isOfChange reports whether the tracer follows a change of the members.
func (t *tracer) isOfChange() bool { return t.story.Request == nil && t.kind != nil }

// droppedLeave tells if raft 3.7 has learnt in a step that the change is applied, and could not propose to leave the joint
// configuration (appliedTo in raft.go). raft 3.5 appends that entry also during a transfer.
func (p *put) droppedLeave(step int, id view.NodeID) {
	if !p.isOfChange() || len(p.story.Entries) == 0 {
		return
	}
	was, n, index := p.node(step-1, id), p.node(step, id), p.story.Entries[0].Index
	if was == nil || n.Unknown != 0 || n.Raft == view.Raft35 || n.Transferee == 0 {
		return
	}
	learnsNow := was.RaftApplied() < index && index <= n.RaftApplied()
	if learnsNow && n.Config.AutoLeave && n.PendingConfIndex == index {
		p.tell(step, "raft dropped its own proposal to leave the joint configuration, because %v transfers its leadership to %v", id, n.Transferee)
	}
}
