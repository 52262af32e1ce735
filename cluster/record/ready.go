package record

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Ready is the content of a Ready, as raft has returned it.
type Ready struct {
	Number           int         `json:"number" doc:"its number since the node's last start, from 1"`
	SoftState        *SoftState  `json:"softState,omitempty" doc:"the node's role and leader, if one of them has changed"`
	HardState        *HardState  `json:"hardState,omitempty" doc:"the state to save, if it has changed"`
	Entries          []Entry     `json:"entries" doc:"the entries to save"`
	Messages         []Message   `json:"messages" doc:"the messages to send to other nodes"`
	CommittedEntries []Entry     `json:"committedEntries" doc:"the entries to apply"`
	Snapshot         *Snapshot   `json:"snapshot,omitempty" doc:"the snapshot to save and to apply"`
	ReadStates       []ReadState `json:"readStates,omitempty" doc:"the reads that a quorum has confirmed; a recording does not have them"`
	Responses        []Message   `json:"responses,omitempty" doc:"with async, the votes and acknowledgements in the MsgStorageAppend, which are sent after the save"`
	MustSync         bool        `json:"mustSync" doc:"whether hardState and entries must be fsynced"`
}

// SoftState is the state of a node that it does not save.
type SoftState struct {
	Lead ID     `json:"lead" doc:"the leader that it follows, or 0"`
	Role string `json:"role" doc:"follower, pre-candidate, candidate or leader"`
}

// HardState is the state of a node that it saves in its WAL.
type HardState struct {
	Term   uint64 `json:"term" doc:"its term"`
	Vote   ID     `json:"vote" doc:"the node for which it voted in this term, or 0"`
	Commit uint64 `json:"commit" doc:"raft's commit index"`
}

// Snapshot is a snapshot without its data.
type Snapshot struct {
	Term          uint64        `json:"term" doc:"the term of the last entry that it covers"`
	Index         uint64        `json:"index" doc:"the index of the last entry that it covers"`
	Configuration Configuration `json:"configuration" doc:"the members at that index"`
}

// ReadState is a confirmed read.
type ReadState struct {
	Index   uint64 `json:"index" doc:"the index that the node must apply before it answers"`
	Context string `json:"context" doc:"raft's RequestCtx, which identifies the read"`
}

// toTakenReady converts the Ready that a step has taken. It returns nil if there is none.
func toTakenReady(s *view.Step) *Ready {
	for _, e := range s.Events {
		if rd := e.Ready(); rd != nil && e.Kind == view.Took {
			return toReady(rd)
		}
	}
	return nil
}

func toReady(rd *view.Ready) *Ready {
	out := &Ready{
		Number: rd.Number, MustSync: rd.MustSync,
		Entries: toEntries(rd.Entries), CommittedEntries: toEntries(rd.CommittedEntries), Messages: say.Each(rd.Messages, MessageOf),
	}
	if s := rd.Soft; s != nil {
		out.SoftState = &SoftState{ID(s.Lead), view.Role(s.RaftState).String()}
	}
	if !raft.IsEmptyHardState(rd.Hard) {
		out.HardState = &HardState{rd.Hard.Term, ID(rd.Hard.Vote), rd.Hard.Commit}
	}
	if s := rd.Snapshot; s != nil {
		out.Snapshot = &Snapshot{s.Term, s.Index, ConfigurationOf(&s.Config)}
	}
	for _, read := range rd.ReadStates {
		out.ReadStates = append(out.ReadStates, ReadState{read.Index, string(read.RequestCtx)})
	}
	if rd.Append != nil {
		out.Responses = say.Each(rd.Append.Responses, MessageOf)
	}
	return out
}

func toEntries(entries []raftpb.Entry) []Entry {
	return say.Each(entries, func(e raftpb.Entry) Entry { return EntryOf(&e) })
}
