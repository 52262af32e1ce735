package view

import (
	"slices"

	"raftviz/cluster/say"
)

// Lane is a goroutine of a node with AsyncStorageWrites. Each lane runs its own stages of a Ready, at its own speed.
type Lane uint8

const (
	NoLane     Lane = iota
	RaftLane        // ticks raft, gives it messages and responses, takes each Ready and sends its messages
	AppendLane      // the append thread, which processes each MsgStorageAppend
	ApplyLane       // the apply thread, which processes each MsgStorageApply
)

// Lanes returns the three lanes. The caller owns the slice.
func Lanes() []Lane { return upTo(ApplyLane) }

// String returns the word for the lane in a command.
func (l Lane) String() string { return [...]string{"", "raft", "append", "apply"}[l] }

// Title names the lane in a sentence: "append thread".
func (l Lane) Title() say.Word { return laneTitles[l] }

var laneTitles = [...]say.Word{RaftLane: "raft lane", AppendLane: "append thread", ApplyLane: "apply thread"}

// Message returns the type of the messages in a thread's queue, "" for raft's lane.
func (l Lane) Message() string { return [...]string{"", "", "MsgStorageAppend", "MsgStorageApply"}[l] }

// Lane returns the lane that runs a stage with AsyncStorageWrites. It returns NoLane for advance, which does not exist
// then, and for the stages of a start.
func (s Stage) Lane() Lane {
	switch s {
	case Send:
		return RaftLane
	case SaveSnapshot, SaveWAL, ApplySnapshot, AppendStorage, SendResponses:
		return AppendLane
	case Publish, TriggerSnapshot, ReportApplied:
		return ApplyLane
	}
	return NoLane
}

// Threads is the state of the storage threads of a node with AsyncStorageWrites. It is immutable.
type Threads struct {
	Append, Apply Thread
	// Responses are those that the threads have delivered to their own node, and that raft has not got yet, oldest first.
	Responses []Responses
}

// Thread is the append thread or the apply thread.
type Thread struct {
	// Queue has the Readies whose MsgStorageAppend or MsgStorageApply is not done, oldest first.
	Queue []*Ready
	// Stage is the next stage for the first of them, NoStage if the queue is empty.
	Stage Stage
	// StalledTicks is the number of ticks until a stalled thread continues, 0 if it is not stalled.
	StalledTicks int32
	// InFsync is set if the thread spends these ticks waiting for a slow disk.
	InFsync bool
}

// Responses stands for the responses of a thread to its own node, for one Ready.
type Responses struct {
	Lane  Lane
	Ready *Ready
}

// StorageAppend has the responses of a MsgStorageAppend. The data that it saves are the Hard, Entries and Snapshot of
// its Ready.
type StorageAppend struct {
	// Responses are votes, acknowledgements and rejections, also to the node itself.
	Responses []*Message
	// Stable is the MsgStorageAppendResp that follows them, nil for none.
	Stable *StorageAppendResp
}

// StorageAppendResp tells raft that its log is saved up to the entry LogTerm/Index. Both are 0 if it only reports a
// snapshot. raft ignores the position if its term is not Term any more.
type StorageAppendResp struct{ Term, LogTerm, Index uint64 }

// Thread returns the thread of a lane, which must be AppendLane or ApplyLane.
func (t *Threads) Thread(l Lane) *Thread {
	if l == AppendLane {
		return &t.Append
	}
	return &t.Apply
}

// Runs reports whether the thread has work and is not stalled.
func (t *Thread) Runs() bool { return t.Stage != NoStage && t.StalledTicks == 0 }

// StagesIn returns the stages of the Plan that a lane runs. The caller must not change them.
func (r *Ready) StagesIn(l Lane) []Stage {
	first := slices.IndexFunc(r.Plan, func(s Stage) bool { return s.Lane() == l })
	if first < 0 {
		return nil
	}
	end := first
	for end < len(r.Plan) && r.Plan[end].Lane() == l {
		end++
	}
	return r.Plan[first:end:end]
}

// PeerResponses returns the responses of the Ready's MsgStorageAppend that go to other nodes.
func (r *Ready) PeerResponses() []*Message {
	return r.responses(func(m *Message) bool { return m.To != m.From })
}

// OwnResponses returns the vote and the acknowledgements that the node gives itself after the save.
func (r *Ready) OwnResponses() []*Message {
	return r.responses(func(m *Message) bool { return m.To == m.From })
}

func (r *Ready) responses(keep func(*Message) bool) (kept []*Message) {
	if r.Append == nil {
		return nil
	}
	for _, m := range r.Append.Responses {
		if keep(m) {
			kept = append(kept, m)
		}
	}
	return kept
}

// Types returns the types of the responses, each once: "MsgAppResp", "MsgStorageAppendResp".
func (r Responses) Types() (types []string) {
	if r.Lane == ApplyLane {
		return []string{"MsgStorageApplyResp"}
	}
	for _, m := range r.Ready.OwnResponses() {
		if name := m.Type.String(); !slices.Contains(types, name) {
			types = append(types, name)
		}
	}
	if r.Ready.Append != nil && r.Ready.Append.Stable != nil {
		types = append(types, "MsgStorageAppendResp")
	}
	return types
}

// Work returns the Ready that a lane of the node processes, and its next stage. They are nil and NoStage if the lane is
// idle. A node without Threads has only raft's lane.
func (n *Node) Work(l Lane) (*Ready, Stage) {
	if l == RaftLane {
		return n.Ready, n.Stage
	}
	if n.Threads == nil || n.Threads.Thread(l).Stage == NoStage {
		return nil, NoStage
	}
	t := n.Threads.Thread(l)
	return t.Queue[0], t.Stage
}

// StalledIn returns the number of ticks until a lane of the node continues, 0 if it is not stalled.
func (n *Node) StalledIn(l Lane) int32 {
	if l == RaftLane || n.Threads == nil {
		return n.StalledTicks
	}
	return n.Threads.Thread(l).StalledTicks
}

// BusyLane returns the lane whose stage the schedule runs next on the node, NoLane if no lane can run a stage. Raft's
// lane comes first, then the append thread.
func (n *Node) BusyLane() Lane {
	switch t := n.Threads; {
	case n.Stage != NoStage && n.StalledTicks == 0 && n.FsyncLeft == 0:
		return RaftLane
	case n.Ready != nil && n.StalledTicks == 0 && n.Kind == SteppedProgram && !n.waitsInPropose():
		return RaftLane
	case t == nil:
		return NoLane
	case t.Append.Runs():
		return AppendLane
	case t.Apply.Runs():
		return ApplyLane
	}
	return NoLane
}

// HasResponses reports whether responses of the storage threads wait for raft, and raft's lane is not stalled.
func (n *Node) HasResponses() bool {
	return n.Threads != nil && len(n.Threads.Responses) > 0 && n.StalledTicks == 0
}

// StagesLeftOf returns the stages of a Ready that the node has yet to run, in any lane.
func (n *Node) StagesLeftOf(rd *Ready) (left []Stage) {
	if n.Ready != nil && n.Ready.Number == rd.Number {
		return n.StagesLeft()
	}
	if n.Threads == nil {
		return nil
	}
	for _, lane := range []Lane{AppendLane, ApplyLane} {
		t, stages := n.Threads.Thread(lane), rd.StagesIn(lane)
		switch slices.Index(t.Queue, rd) {
		case -1:
		case 0:
			left = append(left, stages[slices.Index(stages, t.Stage):]...)
		default:
			left = append(left, stages...)
		}
	}
	return left
}

// AsyncReady returns the Ready on which the step has worked, if its node has AsyncStorageWrites: the step has taken this
// Ready, has run one of its stages, or has given raft its responses. Otherwise it returns nil. before is the view before
// the step.
func (s *Step) AsyncReady(before *View) *Ready {
	n := before.Node(s.Node)
	if n == nil || n.Threads == nil {
		return nil
	}
	switch s.Kind {
	case KindTake:
		rd := s.Events[0].Ready() // the first event is Stopped if raft has panicked
		return rd
	case KindStage:
		rd, _ := n.Work(s.Stage.Lane())
		return rd
	case KindResponses:
		return n.Threads.Responses[0].Ready
	}
	return nil
}

// QueuedFor returns the oldest matching Ready in the queue of a thread for which the thread has yet to run a stage, nil for
// none. The node need not have Threads.
func (n *Node) QueuedFor(stage Stage, matches func(*Ready) bool) *Ready {
	if n.Threads == nil {
		return nil
	}
	for _, rd := range n.Threads.Thread(stage.Lane()).Queue {
		if matches(rd) && slices.Contains(n.StagesLeftOf(rd), stage) {
			return rd
		}
	}
	return nil
}
