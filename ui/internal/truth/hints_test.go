package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// hintHelps tries the commands after the "try:" of a statement, if it has one. The judge calls it beside each check.
func (s *statement) hintHelps() bool {
	const mark = "try: "
	if !strings.Contains(s.format, mark) {
		return true
	}
	_, commands, _ := strings.Cut(s.String(), mark)
	t := remember(s.moment, mark+commands, func() trial {
		b := s.branch()
		return trial{every(strings.Split(commands, ", "), b.hasEffect), b}
	})
	return s.is(t, true)
}

// hint is a command that a branch has just run.
type hint struct {
	*branch
	before, after *view.View
	// id and other are the first numbers in the command.
	id, other view.NodeID
}

// hasEffect runs a command, and reports whether it was accepted and has done what it is offered for.
func (b *branch) hasEffect(command string) bool {
	h := hint{branch: b, before: b.view()}
	word, rest, _ := strings.Cut(command, " ")
	_, _ = fmt.Sscanf(rest, "%d->%d", &h.id, &h.other)
	if !b.do("%s", command) {
		return false
	}
	h.after = b.view()
	return purposes[word] != nil && purposes[word](h)
}

// purposes says what each command is offered for. A hint with another command counts as false.
var purposes = map[string]func(h hint) bool{
	"restart":  func(h hint) bool { return isUp(h.after.Node(h.id)) },
	"crash":    func(h hint) bool { return !isUp(h.after.Node(h.id)) },
	"mend":     func(h hint) bool { return isCut(h.before, h.id, h.other) && !isCut(h.after, h.id, h.other) },
	"heal":     func(h hint) bool { return linkFaults(h.before) > 0 && linkFaults(h.after) == 0 },
	"loop":     func(h hint) bool { return !sends(h.before.Node(h.id)) && sends(h.after.Node(h.id)) },
	"tick":     func(h hint) bool { return h.after.Node(h.id).HeartbeatElapsed == 0 },
	"deliver":  func(h hint) bool { return h.lab.Step(h.after.Step).Events[0].Kind == view.Delivered },
	"ready":    hint.letsNodeWork,
	"stage":    hint.letsNodeWork,
	"settle":   hint.letsNodeWork,
	"run":      hint.endsWait,
	"snapshot": hint.savesAllMembers, "report-snapshot": hint.bringsUsableSnapshot,
	"put": hint.appends, "add": hint.appends, "remove": hint.appends, "change": hint.appends, "leave-joint": hint.appends,
	// These only look. The check of the sentence reads their answer.
	"why": hint.onlyLooks, "stack": hint.onlyLooks,
}

func linkFaults(v *view.View) int { return len(v.Links.Cut) + len(v.Links.Groups) + len(v.Links.Rules) }

func (h hint) onlyLooks() bool { return h.after.Step == h.before.Step }

func (h hint) letsNodeWork() bool {
	return h.after.Step > h.before.Step && h.after.Node(h.id) != h.before.Node(h.id)
}

func (h hint) appends() bool {
	step := h.lab.Step(h.before.Step + 1)
	return step.Refusal() == nil && step.View.Node(step.Node).Log.Last() > h.before.Node(step.Node).Log.Last()
}

// endsWait reports whether a stall or an election timeout has ended on the branch, or a change was applied. A message
// can reset the timer first, and a violation of safety interrupts the run.
func (h hint) endsWait() bool {
	return h.happened(func(e *view.Event) bool {
		resetsTimer := e.Kind == view.Voted || e.Kind == view.TermChanged || e.Kind == view.RoleChanged ||
			e.Kind == view.Delivered && h.before.Leader() == 0 && replicates(e.Subject.(*view.Message))
		endsTimer := e.EndsTimeout() && e.Subject == view.ElectionTimer
		return resetsTimer || endsTimer || e.EndsStall() || slices.Contains([]view.EventKind{view.LaneResumed, view.ConfigChanged, view.Stopped, view.Violated}, e.Kind)
	}) != nil
}

// savesAllMembers reports whether a node has a new snapshot of all that it has applied.
func (h hint) savesAllMembers() bool {
	n := h.after.Node(h.id)
	return n.Disk.Snapshot > h.before.Node(h.id).Disk.Snapshot && n.Disk.Snapshot == n.Applied
}

// bringsUsableSnapshot reports whether the leader has stopped waiting, and the member can use the next snapshot. Another
// fault can keep that snapshot away.
func (h hint) bringsUsableSnapshot() bool {
	h.run(h.lab.Settings().Election)
	next := h.happened(func(e *view.Event) bool {
		m, _ := e.Subject.(*view.Message)
		return e.Kind == view.Delivered && m.Type == raftpb.MsgSnap && m.From == h.id && m.To == h.other
	})
	isUsable := next == nil || next.Subject.(*view.Message).Snapshot.Config.Has(h.other)
	return isUsable && progressOf(h.after.Node(h.id), h.other).State != view.StateSnapshot
}
