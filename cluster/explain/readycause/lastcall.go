package readycause

import (
	"raftviz/cluster/view"
)

// Call is the last call into raft that has filled a Ready.
type Call struct {
	Step int
	// Message is the message that raft has got from another node, nil for any other call.
	Message *view.Message
	// Function is the name of the function of raft, such as "Step" or "Tick".
	Function string
	// IsOnly is set if no earlier call can have added to the Ready.
	IsOnly bool
}

// LastCall returns the call that Line names. ok is false if Line names none.
func (f Finder) LastCall(id view.NodeID, rd *view.Ready, steps int) (call Call, ok bool) {
	last, isOnly := f.findLastCall(id, rd, steps)
	if last == nil {
		return Call{}, false
	}
	call = Call{Step: last.Step, Function: last.Call.Method.String(), IsOnly: isOnly}
	if m := inputOf(f.h, last).message; m != nil && m.From != m.To {
		call.Message = m
	}
	return call, true
}
