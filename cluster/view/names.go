package view

import "raftviz/cluster/say"

// In returns the member's name if the printer knows one. Otherwise it returns the same as String.
func (id NodeID) In(p say.Printer) string {
	if p.NodeName != nil {
		if name := p.NodeName(uint64(id)); name != "" {
			return name
		}
	}
	return id.String()
}

// Role is raft's state of a node.
type Role uint8

// The roles, in the order of raft.StateType.
const (
	Follower Role = iota
	Candidate
	Leader
	PreCandidate
)

var roleNames = [...]say.Word{"follower", "candidate", "leader", "pre-candidate"}

func (r Role) In(p say.Printer) string { return roleNames[r].In(p) }
func (r Role) String() string          { return string(roleNames[r]) }

// Timer is a timer that a tick of a node advances.
type Timer uint8

const (
	ElectionTimer  Timer = iota // raft's electionElapsed, on nodes that do not lead
	HeartbeatTimer              // raft's heartbeatElapsed, on a leader
	StallTimer                  // the ticks for which the node's process is stopped
)

var timerNames = [...]say.Word{"election", "heartbeat", "stall"}

func (t Timer) In(p say.Printer) string { return timerNames[t].In(p) }
func (t Timer) String() string          { return string(timerNames[t]) }

// Start says how a node started.
type Start uint8

const (
	StartEmpty     Start = iota // the first start of a member of a new cluster
	StartWiped                  // a restart after the files were lost, with an empty log
	StartToJoin                 // the first start of a node that joins a running cluster
	StartFromFiles              // a restart from the WAL and the snapshots
	StartAlone                  // the same, but as the only member of a new cluster
	StartRecorded               // a start of another program, which may have no files

	// These are the starts of a stepped program.

	StartByStartNode   // it has called raft.StartNode
	StartByRestartNode // it has called raft.RestartNode
	StartByJoining     // the same, as a new member with an empty Storage
)

var startNames = [...]say.Word{"with an empty disk", "with an empty log", "with an empty log, to join the cluster", "from its files",
	"from its files, as the only member of a new cluster", "from its Storage",
	"with StartNode, which writes the first members into its log", "from its Storage, with RestartNode",
	"with RestartNode and an empty Storage, to join the cluster (--join in raftexample)"}

func (s Start) In(p say.Printer) string { return startNames[s].In(p) }
func (s Start) String() string          { return string(startNames[s]) }

// Stage is one stage of the Ready loop, or of a node's start.
type Stage uint8

// The stages of the Ready loop, and then those of a start, in the order in which a node runs them. With AsyncStorageWrites,
// the last two end the work of the append thread and of the apply thread, and there is no Advance.
const (
	NoStage Stage = iota
	SaveSnapshot
	SaveWAL
	ApplySnapshot
	AppendStorage
	Send
	Publish
	TriggerSnapshot
	Advance
	LoadSnapshot
	OpenWAL
	ReadWAL
	FillStorage
	StartNode
	LoadStore
	SendResponses
	ReportApplied
)

var stageNames = [...]string{"", "save-snapshot", "save-wal", "apply-snapshot", "append-storage",
	"send", "publish", "trigger-snapshot", "advance",
	"load-snapshot", "open-wal", "read-wal", "fill-storage", "start-node", "load-store",
	"send-responses", "report-applied"}

func (s Stage) String() string { return stageNames[s] }

// InStart reports whether s is a stage of a node's start.
func (s Stage) InStart() bool { return s > Advance && s <= LoadStore }

// Responds reports whether a storage thread delivers its responses in stage s.
func (s Stage) Responds() bool { return s == SendResponses || s == ReportApplied }

// Sends reports whether a node can give messages to the network in stage s.
func (s Stage) Sends() bool { return s == Send || s == SendResponses }

// AllStages returns the stages of all loops, threads and starts. The caller owns the slice.
func AllStages() []Stage { return upTo(ReportApplied) }

// Stages returns the stages of the Ready loop in order. The caller owns the slice.
func Stages() []Stage { return upTo(Advance) }

// StartStages returns the stages of a node's start in order. The caller owns the slice.
func StartStages() []Stage { return upTo(LoadStore)[Advance:] }

// upTo returns the constants 1 to last of a type. It leaves out 0, which means none.
func upTo[T ~uint8](last T) []T {
	all := make([]T, last)
	for i := range all {
		all[i] = T(i + 1)
	}
	return all
}
