package setting

import (
	"cmp"
	"regexp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Settings are the settings of a new cluster. Validate checks their ranges.
type Settings struct {
	// Nodes is the number of nodes at the start.
	Nodes int
	// Seed determines all random choices.
	Seed uint64
	// Election and Heartbeat are raft's ElectionTick and HeartbeatTick.
	Election, Heartbeat int
	// PreVote and CheckQuorum are raft's.
	PreVote, CheckQuorum bool
	// Snapshot is the number of applied entries after which a node takes a snapshot.
	Snapshot uint64
	// CatchUp is the number of entries before a snapshot that stay in the log.
	CatchUp uint64
	// HasThresholds is set if the user has given Snapshot or CatchUp, even as its default. Only a cluster of raftexample keeps it.
	HasThresholds bool
	// Delay is the delay of messages, in ticks.
	Delay int
	// MessageSize is raft's MaxSizePerMsg: the maximum size of the entries in one MsgApp, in bytes.
	// 0 means one entry per message.
	MessageSize uint64
	// Inflight is raft's MaxInflightMsgs: the number of MsgApps that a leader sends to a follower
	// before it waits for a response.
	Inflight int
	// Uncommitted is raft's MaxUncommittedEntriesSize, in bytes. A leader refuses a proposal if its
	// uncommitted entries would become larger. 0 means no limit.
	Uncommitted uint64
	// ReadOnly is raft's ReadOnlyOption, "safe" or "lease". With "lease" a leader answers reads
	// without a quorum. This needs CheckQuorum.
	ReadOnly string
	// Linger is the number of ticks for which a node still runs after it has applied its own
	// removal. With 0 it stops at once, as in raftexample.
	Linger int
	// Index is the index of a snapshot at term 1 from which all nodes start. With 0 they start from
	// one ConfChange entry per node.
	Index uint64
	// Names are the names of the first nodes, in the order of their IDs. A name has letters,
	// digits, dots, dashes and underscores. A node without a name is called n and its ID, like n4.
	Names []string
	// Voters and Learners are the configuration in the snapshot at Index. If Voters is empty, all
	// nodes that are not learners are voters.
	Voters, Learners []view.NodeID
	// NoStrictCheck is etcd's --strict-reconfig-check=false. Only a lab from etcd's data directories has this check.
	NoStrictCheck bool
	// Raft has the version of raft with which each node starts first.
	Raft view.Versions
	// NoForwarding is raft's DisableProposalForwarding: a follower drops proposals.
	NoForwarding bool
	// CommittedSize is raft's MaxCommittedSizePerReady, in bytes. 0 means the value of MessageSize.
	CommittedSize uint64
	// InflightBytes is raft's MaxInflightBytes, 0 for no limit. It needs raft 3.7 on all nodes, like the next two.
	InflightBytes uint64
	// StepDown is raft's StepDownOnRemoval: a leader becomes a follower when it is not a voter any more.
	StepDown bool
	// NoValidation is raft's DisableConfChangeValidation: a leader appends a change while another one is pending.
	NoValidation bool
	// Async is raft's AsyncStorageWrites: each node has an append thread and an apply thread. It needs raft 3.7 on all
	// nodes, and virtual time.
	Async bool
}

const maxNameBytes = 24

// Defaults returns the settings for a script without a cluster command. Inflight and Uncommitted
// are those of raftexample.
func Defaults() Settings { return defaults }

var defaults = func() (s Settings) {
	for _, r := range Rows {
		if r.Default != nil {
			r.Set(&s, r.Default)
		}
	}
	return s
}()

// Timing returns the settings as a view has them.
func (s Settings) Timing() *view.Timing {
	return &view.Timing{
		Election: s.Election, Heartbeat: s.Heartbeat, PreVote: s.PreVote, CheckQuorum: s.CheckQuorum, Delay: s.Delay,
		UncommittedBytes: s.Uncommitted, CommittedBytes: cmp.Or(s.CommittedSize, s.MessageSize), MessageBytes: s.MessageSize,
		Inflight: s.Inflight, InflightBytes: s.InflightBytes, StepDown: s.StepDown, NoValidation: s.NoValidation, Linger: s.Linger,
		Snapshot: s.Snapshot, NoForwarding: s.NoForwarding,
	}
}

// Validate returns an error for the first wrong  It says which values are allowed.
func (s Settings) Validate() error {
	for _, r := range Rows {
		if err := r.Check(&s); err != nil {
			return err
		}
	}
	if s.ReadOnly == "lease" && !s.CheckQuorum {
		return say.Errorf("cluster: readonly=lease needs checkquorum=true: without it a leader that is cut off keeps its lease for ever")
	}
	return cmp.Or(s.validateVersions(), s.validateMembers())
}

// memberName matches the name of a member. A name has no dash at its beginning or end, because
// commands put signs next to names: alpha->beta, -alpha.
var memberName = regexp.MustCompile(`^\pL[\pL\d._]*(-[\pL\d._]+)*$`)

// reservedNames matches words that have another meaning in commands that name a node.
var reservedNames = regexp.MustCompile(`^(n\d+|all|leader|election|Msg.*)$`)

func (s Settings) validateMembers() error {
	for i, name := range s.Names {
		switch {
		case i >= view.MaxNodes:
			return say.Errorf("cluster: names= has %d names; at most %d are allowed", len(s.Names), view.MaxNodes)
		case !memberName.MatchString(name) || len(name) > maxNameBytes:
			return say.Errorf("cluster: %q is not a valid node name; a name begins with a letter, has only letters, digits, dots, dashes and underscores, and at most %d bytes", say.Cut(name, 60), maxNameBytes)
		case reservedNames.MatchString(name):
			return say.Errorf("cluster: %q has another meaning in commands; choose another name for the node", name)
		case slices.Contains(s.Names[:i], name):
			return say.Errorf("cluster: names= has %q twice; each node needs a different name", name)
		}
	}
	if s.Index == 0 && len(s.Voters)+len(s.Learners) > 0 {
		return say.Errorf("cluster: voters= and learners= need index=: they are the configuration of a snapshot at that index")
	}
	seen := map[view.NodeID]bool{}
	for _, id := range slices.Concat(s.Voters, s.Learners) {
		if id < 1 || id > view.MaxNodes {
			return say.Errorf("cluster: node %d is out of range; 1-%d is allowed", id, view.MaxNodes)
		}
		if seen[id] {
			return say.Errorf("cluster: %v is listed twice in voters= and learners=", id)
		}
		seen[id] = true
	}
	return nil
}

// NamesByID returns the elements of Names with the node IDs as keys. It returns nil if Names is
// empty.
func (s Settings) NamesByID() view.Names {
	if len(s.Names) == 0 {
		return nil
	}
	names := view.Names{}
	for i, name := range s.Names {
		names[view.NodeID(i+1)] = name
	}
	return names
}

// NodeIDs returns the IDs of the nodes at the start.
func (s Settings) NodeIDs() []view.NodeID {
	ids := make([]view.NodeID, s.Nodes)
	for i := range ids {
		ids[i] = view.NodeID(i + 1)
	}
	return ids
}

// validateVersions returns an error if the settings do not fit the versions of the nodes.
func (s Settings) validateVersions() error {
	if len(s.Raft) > 0 && slices.Max(s.Raft) > slices.Max(view.AllVersions()) {
		return say.Errorf("cluster: raft= has an unknown version; allowed are %s", view.VersionsAllowed())
	}
	for id := range view.NodeID(view.MaxNodes) {
		if err := s.SupportedBy(s.Raft.Of(id + 1)); err != nil {
			return say.Errorf("cluster: %w", err)
		}
	}
	if s.InflightBytes > 0 && s.InflightBytes < s.MessageSize {
		return say.Errorf("cluster: inflightbytes=%d is below msgsize=%d; raft needs room for one message", s.InflightBytes, s.MessageSize)
	}
	return nil
}

// SupportedBy returns an error if a version of raft lacks one of the settings.
func (s *Settings) SupportedBy(version view.RaftVersion) error {
	for _, r := range Rows {
		if version < r.Since && !r.In(s).IsZero() {
			return say.Errorf("raft %s has no %s; all nodes need raft=%s", version.String(), r.Raft, r.Since.String())
		}
	}
	return nil
}
