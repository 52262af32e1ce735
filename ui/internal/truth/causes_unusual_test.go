package truth

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file checks the sentences about unusual inputs. They read events, so the checks read raft's log and the nodes. The
// speaker trace-events checks the reasons of the events.

// askForUnusual asks about each step of the run alone, because few steps have such an input.
func askForUnusual(m *moment) {
	for at := 1; at <= m.at && !m.mayDrop(); at++ {
		if text := readycause.At(m.lab.Kept(), at).Unusual(at-1, func(*view.Step) bool { return false }); text != nil {
			m.rewound(at).listen(topic{asked: fmt.Sprint("what is unusual in step ", at), id: m.step(at).Node}, func() { say.English(text) })
		}
	}
}

func unusualChecks() checks {
	namesMessage := func(s *statement) bool {
		m := s.received()
		return m.To == s.nodeID(0) && m.Type.String() == s.text(1) && m.From == s.nodeID(2)
	}
	hasNoEffect := func(s *statement) bool {
		m := s.received()
		return namesMessage(s) && hadNoEffect(&statement{moment: s.moment, args: []any{m.To, m.ID, m.Type, m.From}})
	}
	return checks{
		"%v has ignored a %v of %v: %s.": fact(hasNoEffect),
		"%v has ignored a %v of %v from the older term %d.": fact(func(s *statement) bool {
			return hasNoEffect(s) && s.received().Term == s.number(3) && s.number(3) < s.former(s.nodeID(0)).Term
		}),
		"%v has ignored a %s of %v within a leader's lease.": fact(func(s *statement) bool { return namesMessage(s) && s.ignoresInLease(s.step(s.at)) }),
		"%v has confirmed a read: %s.": general("raft.sendMsgReadIndexResponse", func(s *statement) bool {
			n, rd := s.node(0), s.nextReady(s.nodeID(0))
			answers := func(m *view.Message) bool { return m.Type == raftpb.MsgReadIndexResp }
			needsNoRound := len(votersOf(n.Config)) == 1 || s.lab.Settings().ReadOnly == "lease"
			return leads(n) && needsNoRound && (rd == nil || len(rd.ReadStates) > 0 || slices.ContainsFunc(rd.Messages, answers))
		}),
		"%v has ignored a stale rejection of %v.": fact(func(s *statement) bool {
			m := s.received()
			keepsNext := progressOf(s.former(m.To), m.From).Next == progressOf(s.node(0), m.From).Next
			return m.Reject && m.To == s.nodeID(0) && m.From == s.nodeID(1) && keepsNext && !s.raftLogs("decreased progress")
		}),
	}
}
