package explore

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/view"
)

// sentenceOf returns the sentence for an event of step s, without a full stop. It returns "" if the event does not belong
// in the summary of a scene. before is the step before s.
func sentenceOf(before, s *view.Step, e *view.Event) string {
	if tell := sentences[e.Kind]; tell != nil {
		return tell(happening{e, before, s})
	}
	return ""
}

// happening is an event with its step, and the step before.
type happening struct {
	*view.Event
	before, step *view.Step
}

// describe names the event's message: "MsgApp from n1 to n2".
func (h happening) describe() string {
	m := h.Message()
	return fmt.Sprintf("%v from %v to %v", m.Type, m.From, m.To)
}

// onlyIf returns a sentence if it is worth telling, else "".
func onlyIf(worth bool, format string, args ...any) string {
	if !worth {
		return ""
	}
	return fmt.Sprintf(format, args...)
}

var sentences = map[view.EventKind]func(happening) string{
	view.RoleChanged:  tellRole,
	view.Crashed:      tellCrash,
	view.Started:      tellStart,
	view.Proposed:     tellRequest,
	view.Acknowledged: tellAnswer,
	view.Sent:         tellSent,
	view.Delivered:    tellLateMessage,
	view.SavedWAL:     tellSaved,
	view.Voted: func(h happening) string {
		return onlyIf(h.Peer != h.Node, "%v votes for %v", h.Node, h.Peer)
	},
	view.CommitAdvanced: func(h happening) string {
		isNews := h.step.View.Node(h.Node).Role == view.Leader
		return onlyIf(isNews, "%v commits up to index %d", h.Node, h.Index)
	},
	view.Applied: func(h happening) string {
		return fmt.Sprintf("%v applies %v", h.Node, view.SayEntry(h.Entry()))
	},
	view.ConfigProposed: func(h happening) string { return fmt.Sprintf("%v proposes a change: %v", h.Node, h.Reason) },
	view.ConfigChanged: func(h happening) string {
		isNews := h.step.View.Node(h.Node).Role == view.Leader
		return onlyIf(isNews, "%v now has %v", h.Node, h.Reason)
	},
	view.TriggeredSnapshot: func(h happening) string { return fmt.Sprintf("%v takes a snapshot at index %d", h.Node, h.Index) },
	view.Ignored: func(h happening) string {
		return onlyIf(h.Message().Snapshot != nil, "%v ignores the snapshot: %v", h.Node, h.Reason)
	},
	view.Dropped:         func(h happening) string { return "The " + h.describe() + " is lost" },
	view.Duplicated:      func(h happening) string { return "The network duplicates the " + h.describe() },
	view.LinksChanged:    func(h happening) string { return "Now " + h.Reason.String() },
	view.TransferStarted: func(h happening) string { return fmt.Sprintf("%v transfers its leadership to %v", h.Node, h.Peer) },
	view.Refused: func(h happening) string {
		return onlyIf(h.step.Refusal() != nil, "%v refuses: %v", h.Node, h.Reason)
	},
	view.LaneStalled: func(h happening) string {
		return fmt.Sprintf("The %v of %v stalls", h.Lane().Title(), h.Node)
	},
	view.LaneResumed: func(h happening) string {
		return fmt.Sprintf("The %v of %v continues", h.Lane().Title(), h.Node)
	},
	view.Stopped: func(h happening) string { return fmt.Sprintf("%v stops", h.Node) },
}

func tellRole(h happening) string {
	switch h.Role() {
	case view.Candidate:
		return fmt.Sprintf("%v campaigns in term %d", h.Node, h.Term)
	case view.Leader:
		return fmt.Sprintf("%v becomes leader of term %d", h.Node, h.Term)
	}
	return ""
}

// tellCrash says at which place of its Ready a node crashes, and what it loses.
func tellCrash(h happening) string {
	text := fmt.Sprintf("%v crashes", h.Node)
	if h.LostPower() {
		text = fmt.Sprintf("%v loses power", h.Node)
	}
	n := h.before.View.Node(h.Node)
	if rd, stage := n.Work(n.BusyLane()); engine.IsBusy(n) && rd != nil {
		if next := slices.Index(rd.Plan, stage); next > 0 {
			text += fmt.Sprintf(" between %v and %v", rd.Plan[next-1], stage)
		}
	}
	if loss := view.Loss(h.before.View.Node(h.Node), h.step.View.Node(h.Node).Remains(false)); loss != nil {
		text += fmt.Sprintf(", and loses %v", loss)
	}
	return text
}

func tellStart(h happening) string {
	if h.before.View.Node(h.Node) == nil {
		return fmt.Sprintf("%v starts with an empty log", h.Node)
	}
	return onlyIf(h.step.Step > 0, "%v restarts", h.Node)
}

func tellRequest(h happening) string {
	r := h.Request()
	if r.Kind == view.PutRequest {
		return fmt.Sprintf("A client asks %v to put %s=%s", h.Node, r.Key, r.Value)
	}
	return fmt.Sprintf("A client asks %v for %s", h.Node, r.Key)
}

func tellAnswer(h happening) string {
	r := h.Request()
	switch {
	case r.Kind == view.PutRequest:
		return fmt.Sprintf("%v tells the client that %s=%s is written", h.Node, r.Key, r.Value)
	case r.Found:
		return fmt.Sprintf("%v answers that %s is %s", h.Node, r.Key, r.Value)
	}
	return fmt.Sprintf("%v answers that %s is not set", h.Node, r.Key)
}

// tellSent tells of snapshots, and of acknowledgements for entries that are not saved.
func tellSent(h happening) string {
	var parts []string
	n := h.step.View.Node(h.Node)
	for _, m := range h.Ready().Messages {
		switch {
		case m.Snapshot != nil:
			parts = append(parts, fmt.Sprintf("%v sends %v a snapshot at index %d", h.Node, m.To, m.Snapshot.Index))
		case m.Type == raftpb.MsgAppResp && !m.Reject && m.Index > n.Saved():
			parts = append(parts, fmt.Sprintf("%v acknowledges index %d, which it has not saved", h.Node, m.Index))
		}
	}
	return strings.Join(parts, ". ")
}

// tellSaved tells of the entries that a follower saves.
func tellSaved(h happening) string {
	entries := h.Ready().Entries
	if len(entries) == 0 || h.step.View.Node(h.Node).Role != view.Follower {
		return ""
	}
	return fmt.Sprintf("%v saves its log up to index %d", h.Node, entries[len(entries)-1].Index)
}

// tellLateMessage tells of a message about a read that reaches a leader after another node was elected.
func tellLateMessage(h happening) string {
	n, m := h.before.View.Node(h.Node), h.Message()
	isReplaced := engine.IsLeader(n) && h.before.Leader() != n.ID
	isAboutRead := m.Type == raftpb.MsgReadIndex || m.Type == raftpb.MsgHeartbeatResp && m.Context != ""
	return onlyIf(isReplaced && isAboutRead, "%v still leads term %d, and gets a %v from %v", n.ID, n.Term, m.Type, m.From)
}
