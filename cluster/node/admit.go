package node

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/confchange"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// highest returns the highest term or index that a node accepts from a message. own is the node's
// own value. There is a limit because raft adds to the accepted value without a check for overflow.
//
// The limit is always above 2^62. raftexample accepts any term, so one wrong message can raise the
// term of its nodes very far. They must still be able to work with this node.
//
// The limit grows with own. With a fixed limit, one message with a term near the limit would stop
// all later elections. If a member's term is above the limit, this node reaches that term in several
// steps: see RaiseTerm.
func highest(own uint64) uint64 { return max(own, 1<<62) + 1<<32 }

// Contradiction is the error for a message that is well-formed, but contradicts the term or the log
// of this node. Either one of the two nodes has lost saved data, or the sender is not a member.
type Contradiction struct{ *say.Text }

func (c *Contradiction) Error() string { return c.String() }

func contradicts(format string, args ...any) error {
	return &Contradiction{say.New(format, args...)}
}

// Admits returns an error if raft must not receive a message from the network. The error is a
// *Contradiction if the message is well-formed. raft trusts its peers and panics on some of these
// messages, but the peer port accepts messages from anybody.
//
// Admits checks only what raft assumes. Like raftexample, it does not authenticate the sender: a
// process that pretends to be a member can vote, lead and write.
func (n *Node) Admits(m *raftpb.Message) error {
	switch {
	case m.To != uint64(n.cfg.ID):
		return fmt.Errorf("a message for %x came to %v", m.To, n.cfg.ID)
	case m.From < 1 || m.From > view.MaxNodes:
		return fmt.Errorf("a message from %x; members are 1..%d", m.From, view.MaxNodes)
	case m.From == m.To && !forwardable(m.Type):
		return fmt.Errorf("%v is from %v to itself", m.Type, n.cfg.ID)
	case raft.IsLocalMsg(m.Type):
		return fmt.Errorf("%v is a message that raft sends to itself", m.Type)
	}
	if _, known := raftpb.MessageType_name[int32(m.Type)]; !known {
		return fmt.Errorf("unknown message type %d", m.Type)
	}
	if err := n.admitTerm(m); err != nil {
		return err
	}
	return n.admitContent(m)
}

// forwardable reports whether a follower forwards messages of a type to its leader (stepFollower in raft.go). It does
// not change From, so after a change of the leader such a message can come to the node that From names.
func forwardable(t raftpb.MessageType) bool {
	return t == raftpb.MsgProp || t == raftpb.MsgReadIndex || t == raftpb.MsgTransferLeader
}

// admitTerm checks the term of a message. Messages that a follower may forward have none: raft
// panics if it has to forward one with a term.
func (n *Node) admitTerm(m *raftpb.Message) error {
	switch m.Type {
	case raftpb.MsgProp, raftpb.MsgReadIndex:
		if m.Term != 0 {
			return fmt.Errorf("%v has term %d; it must have none", m.Type, m.Term)
		}
	case raftpb.MsgTransferLeader:
		if m.Term != 0 && n.seen.role != view.Leader {
			return fmt.Errorf("%v of term %d came to a node that does not lead", m.Type, m.Term)
		}
	default:
		if m.Term == 0 {
			return fmt.Errorf("%v has no term", m.Type)
		}
	}
	if m.Term > highest(n.seen.term) {
		return contradicts("its term is too far ahead of term %d", n.seen.term)
	}
	return nil
}

func (n *Node) admitContent(m *raftpb.Message) error {
	last := n.seen.log.Last()
	switch m.Type {
	case raftpb.MsgApp:
		return n.admitAppend(m)
	case raftpb.MsgSnap:
		return n.admitSnapshot(m)
	case raftpb.MsgHeartbeat:
		if m.Term >= n.seen.term && m.Commit > last {
			return contradicts("%v commits up to index %d, but the log of %v ends at %d", view.NodeID(m.From), m.Commit, n.cfg.ID, last)
		}
	case raftpb.MsgAppResp:
		// A leader has sent all entries that are acknowledged at its term.
		if m.Term == n.seen.term && !m.Reject && m.Index > last {
			return contradicts("%v acknowledges index %d, but the log of %v ends at %d", view.NodeID(m.From), m.Index, n.cfg.ID, last)
		}
	case raftpb.MsgHeartbeatResp:
		if m.Term == n.seen.term && n.concernsReads(m) && !n.raw.AcceptsContext(m.Context) {
			return fmt.Errorf("MsgHeartbeatResp has a context that %v has not sent", n.cfg.ID)
		}
	case raftpb.MsgProp:
		if len(m.Entries) == 0 {
			return fmt.Errorf("MsgProp has no entries")
		}
		for i := range m.Entries {
			if err := admitEntry(&m.Entries[i]); err != nil {
				return fmt.Errorf("MsgProp: %w", err)
			}
		}
	case raftpb.MsgReadIndex, raftpb.MsgReadIndexResp:
		if len(m.Entries) != 1 {
			return fmt.Errorf("%v has %d entries; it must have 1", m.Type, len(m.Entries))
		}
	}
	return nil
}

// admitEntry checks the type of an entry, and the content of a configuration change.
//
// It rejects a change of a member above view.MaxNodes. This node could not apply the change, and its
// quorums would then differ from those of its peers.
//
// It allows a change of member 0, which raft ignores. raftexample can propose such a change, and this
// node must still accept the entries after it.
func admitEntry(e *raftpb.Entry) error {
	if _, known := raftpb.EntryType_name[int32(e.Type)]; !known {
		return fmt.Errorf("an entry has unknown type %d", e.Type)
	}
	if e.Type == raftpb.EntryNormal {
		return nil
	}
	cc, err := view.DecodeConfChange(e)
	if err != nil {
		return err
	}
	for _, c := range cc.AsV2().Changes {
		if c.NodeID > view.MaxNodes {
			return fmt.Errorf("a change names member %x; members are 1..%d", c.NodeID, view.MaxNodes)
		}
	}
	return nil
}

// admitAppend checks the entries of a MsgApp. They must have consecutive indexes and must not
// contradict the committed entries of this node.
func (n *Node) admitAppend(m *raftpb.Message) error {
	if (m.Index == 0) != (m.LogTerm == 0) {
		return fmt.Errorf("MsgApp follows %d/%d, which is not a position in a log", m.LogTerm, m.Index)
	}
	term := m.LogTerm
	for i := range m.Entries {
		e := &m.Entries[i]
		if e.Index != m.Index+1+uint64(i) || e.Index == 0 || e.Term < term || e.Term > m.Term {
			return fmt.Errorf("MsgApp after %d/%d has %d/%d as entry %d", m.LogTerm, m.Index, e.Term, e.Index, i)
		}
		if err := admitEntry(e); err != nil {
			return fmt.Errorf("MsgApp: %w", err)
		}
		term = e.Term
	}
	if m.Term < n.seen.term {
		return nil // raft ignores the message of an earlier leader
	}
	// raft does not compare entries up to its commit index, and acknowledges them all.
	if err := n.agrees(m.Index, m.LogTerm); err != nil {
		return err
	}
	for i := range m.Entries {
		e := &m.Entries[i]
		if err := n.agrees(e.Index, e.Term); err != nil {
			return err
		}
		// If a member has forgotten its vote, a term can have two leaders. Their entries then have
		// the same term and index, but different data.
		if have := n.seen.log.Entry(e.Index); e.Index <= n.seen.commit && have != nil && !bytes.Equal(have.Data, e.Data) {
			return contradicts("%v has committed another entry %d/%d", n.cfg.ID, e.Term, e.Index)
		}
	}
	return nil
}

// agrees returns an error if this node has committed an entry of another term at index.
func (n *Node) agrees(index, term uint64) error {
	if have := n.seen.log.Term(index); index <= n.seen.commit && have != 0 && have != term {
		return contradicts("%v has committed %d/%d, not %d/%d", n.cfg.ID, have, index, term, index)
	}
	return nil
}

// admitSnapshot checks the data and the configuration of a MsgSnap.
func (n *Node) admitSnapshot(m *raftpb.Message) error {
	meta := &m.Snapshot.Metadata
	if meta.Index == 0 || meta.Index > highest(n.seen.log.Last()) || meta.Term == 0 || meta.Term > m.Term {
		return fmt.Errorf("MsgSnap of term %d has a snapshot at %d/%d", m.Term, meta.Term, meta.Index)
	}
	var content map[string]string
	if len(m.Snapshot.Data) > 0 {
		if err := json.Unmarshal(m.Snapshot.Data, &content); err != nil {
			return fmt.Errorf("MsgSnap: its data is not a JSON map of strings: %w", err)
		}
	}
	cs := meta.ConfState
	for _, id := range slices.Concat(cs.Voters, cs.VotersOutgoing, cs.Learners, cs.LearnersNext) {
		if id < 1 || id > view.MaxNodes {
			return fmt.Errorf("MsgSnap names member %x; members are 1..%d", id, view.MaxNodes)
		}
	}
	if len(cs.Voters) == 0 {
		return fmt.Errorf("MsgSnap has a configuration without voters")
	}
	tracked := tracker.MakeProgressTracker(n.cfg.Raft.MaxInflightMsgs)
	cfg, progress, err := confchange.Restore(confchange.Changer{Tracker: tracked, LastIndex: meta.Index}, cs)
	if err != nil {
		return fmt.Errorf("MsgSnap: %w", err)
	}
	// raft panics if the restored configuration is not equal to the one in the snapshot.
	tracked.Config, tracked.Progress = cfg, progress
	if err := cs.Equivalent(tracked.ConfState()); err != nil {
		return fmt.Errorf("MsgSnap has an inconsistent configuration")
	}
	return nil
}
