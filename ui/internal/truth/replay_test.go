package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file judges what is said about the entries that come again after a restart. It reads the commands, the earlier steps
// and raft's log, and never view.Replay.

// lastStart is the newest start of a node.
type lastStart struct {
	m *moment
	// began is the first step of the start, and node the node after the last one.
	began int
	node  *view.Node
}

func (m *moment) lastStartOf(id view.NodeID) lastStart {
	_, at := m.lastEvent(func(e *view.Event) bool { return e.Kind == view.Started && e.Node == id })
	start := lastStart{m, at, m.step(at).View.Node(id)}
	for start.began > 0 && m.step(start.began-1).View.Node(id) != nil && m.step(start.began-1).View.Node(id).Starting() {
		start.began--
	}
	return start
}

var appliedArgument = regexp.MustCompile(`applied=(\w+)`)

// configApplied returns the index that the command of the start has given to raft. keepsStore is false if it has no applied=.
func (l lastStart) configApplied() (index uint64, keepsStore bool) {
	words := appliedArgument.FindStringSubmatch(l.m.lab.CommandText(int(l.m.step(l.began).Command)))
	if words == nil {
		return 0, false
	}
	if index, err := strconv.ParseUint(words[1], 10, 64); err == nil {
		return index, true
	}
	return l.node.Applied, true
}

// hasApplied reports whether the node has applied an index in a step before the start.
func (l lastStart) hasApplied(index uint64) bool {
	for at := range l.began {
		if n := l.m.step(at).View.Node(l.node.ID); n != nil && n.Applied >= index {
			return true
		}
	}
	return false
}

// rebuilds reports whether the start has lost a store that had an index.
func (l lastStart) rebuilds(index uint64) bool {
	_, keepsStore := l.configApplied()
	return !keepsStore && l.hasApplied(index) && l.node.Applied < index
}

// keeps reports whether the start has kept a store with an index, and has given raft a lower Config.Applied.
func (l lastStart) keeps(index, configApplied uint64) bool {
	given, keepsStore := l.configApplied()
	return keepsStore && given == configApplied && given < index && index <= l.node.Applied
}

// namedRange returns the first CommittedEntries of a caption's Ready, if argument 1 names them.
func (s *statement) namedRange() []raftpb.Entry {
	entries := s.captioned().CommittedEntries
	position := func(e raftpb.Entry) string { return fmt.Sprintf("%d/%d", e.Term, e.Index) }
	last := slices.IndexFunc(entries, func(e raftpb.Entry) bool { return strings.HasSuffix("…"+s.text(1), "…"+position(e)) })
	if !strings.HasPrefix(s.text(1), position(entries[0])) {
		return nil
	}
	return entries[:last+1]
}

const comesAgain = "%v gets %s again: its store was only in memory, and Config.Applied is 0."

func captionReplayChecks() checks {
	return checks{
		comesAgain: aboutTaker(func(s *statement, n *view.Node) bool {
			entries := s.namedRange()
			return s.lastStartOf(n.ID).rebuilds(entries[len(entries)-1].Index)
		}),
		"%v gets %s again, because Config.Applied is %d. It must skip what its store already has.": aboutTaker(func(s *statement, n *view.Node) bool {
			entries := s.namedRange()
			return s.lastStartOf(n.ID).keeps(entries[len(entries)-1].Index, s.number(2))
		}),
		"%s It must call ApplyConfChange again, as only a snapshot keeps the members.": general("newRaft: Storage.InitialState", func(s *statement) bool {
			return slices.ContainsFunc(s.part(0).namedRange(), isConfChange)
		}),
		"%v has read its log, and has kept its store at index %d. It has started raft with Config.Applied %d.": fact(func(s *statement) bool {
			start := s.lastStartOf(s.nodeID(0))
			given, keepsStore := start.configApplied()
			isOld := start.hasApplied(s.number(1)) || s.number(1) == start.node.Log.Compacted
			return keepsStore && isOld && given == s.number(2) && start.node.Applied == max(given, s.number(1))
		}),
		"%v has kept its store, but must load the newer snapshot at index %d into it. It has started raft with Config.Applied %d.": fact(func(s *statement) bool {
			start := s.lastStartOf(s.nodeID(0))
			given, keepsStore := start.configApplied()
			return keepsStore && !start.hasApplied(s.number(1)) && s.number(1) == start.node.Log.Compacted && given == s.number(2)
		}),
		"%v has read from its disk that %s is committed.": aboutTaker(func(s *statement, n *view.Node) bool {
			return s.lastNamed(s.captioned().CommittedEntries).Index <= s.lastStartOf(n.ID).node.Disk.Commit
		}),
	}
}

// learnsLastCommit reports whether the last committed entry of a caption's Ready was not committed at the node's start.
func (s *statement) learnsLastCommit() bool {
	entries, start := s.captioned().CommittedEntries, s.lastStartOf(s.id).node
	return entries[len(entries)-1].Index > start.Disk.Commit
}

// ofReplayedCall checks a statement about the call in the heading before it, with the start of its node. If the call is a stage
// of that start, the start ends in a later step.
func ofReplayedCall(holds func(s *statement, start lastStart) bool) check {
	return ofCall(func(s *statement, c calledIn) bool {
		at := c.View.Step
		for s.step(at).View.Node(c.now.ID).Starting() {
			at++
		}
		return holds(s, s.rewound(at).lastStartOf(c.now.ID))
	})
}

func causeReplayChecks() checks {
	return checks{
		"replay after start": ofReplayedCall(func(_ *statement, start lastStart) bool { return start.hasApplied(start.node.Log.First()) }),
		"the entries up to index %d come again: the store of %v was only in memory, and Config.Applied is 0": ofReplayedCall(
			func(s *statement, start lastStart) bool {
				return start.node.ID == s.nodeID(1) && start.rebuilds(s.number(0))
			}),
		"the entries up to index %d come again, because Config.Applied is %d; the store of %v has them, so the loop must skip them; raft has the store's ConfState from InitialState": ofReplayedCall(
			func(s *statement, start lastStart) bool {
				return start.node.ID == s.nodeID(2) && start.keeps(s.number(0), s.number(1))
			}),
		"a store on disk must save its applied index and skip them; it must first load raft's snapshot if that is newer, and InitialState must then return the store's ConfState": general("Config.Applied in raft.go", func(s *statement) bool {
			return strings.Contains(s.earlier[len(s.earlier)-1].format+s.earlier[len(s.earlier)-2].format, "come again")
		}),
		"%v must call ApplyConfChange again from %d/%d on: raft has only the members of the last snapshot, if there is one": ofReplayedCall(
			func(s *statement, start lastStart) bool {
				e := start.node.Log.Entry(s.number(2))
				return isConfChange(*e) && e.Term == s.number(1) && start.rebuilds(e.Index)
			}),
	}
}

func troubleReplayChecks() checks {
	return checks{
		"the get of step %d was stale: %v had applied %d/%d before its restart, and has not applied it again yet": fact(func(s *statement) bool {
			id, index := s.nodeID(1), s.number(3)
			get := s.rewound(s.int(0)).inStep(view.Got, id).Request()
			put, _ := s.rewound(s.int(0)).lastEvent(func(e *view.Event) bool {
				return e.Kind == view.Acknowledged && e.Term == s.number(2) && e.Index == index && e.Request().Key == get.Key
			})
			isOtherValue := !get.Found || get.Value != put.Request().Value
			return isOtherValue && s.lastStartOf(id).rebuilds(index) && s.node(1).Applied < index
		}),
		"the store of %v was only in memory, and Config.Applied is 0, so the committed entries come again": fact(func(s *statement) bool {
			return s.lastStartOf(s.nodeID(0)).rebuilds(s.node(0).Applied + 1)
		}),
	}
}

// restartWithStore starts each node that is down with its store, and with that store's index.
func restartWithStore(m *moment) {
	for _, id := range m.v.Where((*view.Node).Down) {
		line := fmt.Sprintf("restart %d applied=store", id)
		output, _ := m.branch().session.Do(line)
		m.listen(topic{asked: line, id: id}, func() { say.English(output) })
	}
}

func remarkReplayChecks() checks {
	return checks{
		"raft has panicked, because Config.Applied is above the commit index on disk. A crash can lose that index, which needs no fsync. So a program must fsync it before it applies entries, or raise it to its store's index at the start, or set Config.Applied to at most %d and skip the entries that its store has. In each case, it must fsync the HardState of a Ready with a snapshot. At the start, it first loads raft's snapshot if that is newer than the store. Storage.InitialState must then return the store's ConfState. etcd 3.5 and 3.6 leave Config.Applied 0, and call ApplyConfChange again instead.": prediction(
			func(s *statement) bool {
				starts := func(applied uint64) bool {
					b := s.branch()
					_, _ = b.session.Do(fmt.Sprintf("restart %d applied=%d", s.id, applied))
					return b.session.Lab().View().Node(s.id).Failure == nil
				}
				return starts(s.number(0)) && starts(0) && !starts(s.number(0)+1)
			}),
	}
}
