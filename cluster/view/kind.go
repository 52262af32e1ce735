package view

// NodeKind says what a node is, and so where its steps come from. It does not depend on the facts that are known.
// A node in another process is an OwnNode: see Node.Remote.
type NodeKind uint8

// The kinds of nodes.
const (
	// OwnNode is a node of raftviz, in a lab or in a live cluster.
	OwnNode NodeKind = iota
	// NodeFromFiles is a member that is known from logs or data directories, or only from the records of other members.
	NodeFromFiles
	// RecordedProgram is a node of another program that has recorded its Readies. Its stages are unknown.
	RecordedProgram
	// SteppedProgram is a process of a user's program in a lab. raftviz sees all of its raft, and each of its calls of
	// the WAL, the Storage and the transport.
	SteppedProgram
)

// IsRecorded reports whether the node is in a recording, in which steps can be missing. It also accepts a node whose
// maker has set only Unknown.
func (n *Node) IsRecorded() bool { return n.Unknown != 0 && n.Kind != SteppedProgram }

// showsSaves reports whether the steps say up to which index the node has saved its log.
func (n *Node) showsSaves() bool { return !n.Unknown.Has(FactDisk) || n.Kind == SteppedProgram }

// HidesApplying reports whether the node is a stepped program that does not show what it has applied. Its steps only
// say which committed entries it got.
func (n *Node) HidesApplying() bool { return n.hides(FactApplied) }

// HidesStore reports whether the node is a stepped program whose keys and values are unknown.
func (n *Node) HidesStore() bool { return n.hides(FactStore) }

// HidesTerm reports whether the node is a stepped program whose Term is only the last one that was seen.
func (n *Node) HidesTerm() bool { return n.hides(FactTerm) }

func (n *Node) hides(f Facts) bool { return n.Kind == SteppedProgram && n.Unknown.Has(f) }

// waitsInPropose reports whether the Ready loop of a stepped program waits for a leader.
func (n *Node) waitsInPropose() bool { return n.Waiting != nil && n.Waiting.BlockedAt != nil }
