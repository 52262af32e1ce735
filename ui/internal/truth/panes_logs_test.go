package truth

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/logs"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "pane of the logs", source: []string{"ui/internal/views/logs/"}, steps: paneSteps, speak: speakOfLogs,
		checks: logSignChecks().and(logNoteChecks(), logEntryChecks(), logConflictChecks(), logPlaceChecks(), logRunChecks(),
			wording("logs", ", ", ", but %s", "commit", "applied", "disk", "snapshot", "content"),
			elsewhere("its entries are unknown", "unknown", "is committed", "≠ first difference",
				"index %d is the first at which two logs differ: %v has %s, and %v has %s",
				"Data directories do not say who leads. A node votes only for a candidate whose log is at least as up to date as its own (§5.4.1).")),
	})
}

// speakOfLogs draws the pane without a selected entry, and with the entries of each node at which something changes.
func speakOfLogs(m *moment) {
	m.drawPane(topic{asked: "logs"}, m.paneFrame(1), 240, 24, logs.Draw)
	for _, n := range m.v.Nodes {
		for _, index := range tellingIndexes(m.v, n) {
			f, about := m.paneFrame(n.ID), topic{asked: fmt.Sprintf("logs, index %d of %v", index, n.ID), id: n.ID, index: index}
			f.Cursors[frame.LogsPane] = frame.Item{Kind: frame.Entry, Node: n.ID, Number: index}
			m.listen(about, func() { logs.Draw(f, grid.New(100, 16).Canvas()) })
			m.listen(about, func() { logs.NextPlace(f, int(index%2)*2-1) })
		}
	}
}

// tellingIndexes returns the indexes of a node's log at which the words about its entries change.
func tellingIndexes(v *view.View, n *view.Node) []uint64 {
	indexes := []uint64{max(n.Log.Compacted, 1), max(n.Commit, 1), max(n.Log.Last(), 1)}
	if slices.ContainsFunc(v.Nodes, func(other *view.Node) bool { return other.Log.Last() > n.Commit }) {
		indexes = append(indexes, n.Commit+1)
	}
	return slices.Compact(slices.Sorted(slices.Values(indexes)))
}

// newestLeader returns the leader with the highest term, nil for none.
func newestLeader(v *view.View) (leader *view.Node) {
	for _, n := range v.Nodes {
		if leads(n) && (leader == nil || n.Term > leader.Term) {
			leader = n
		}
	}
	return leader
}

// cellsWith checks each cell that has a sign of the legend. It reads only the pane without a selected entry.
func cellsWith(sign string, holds func(s *statement, n *view.Node, index uint64) bool) check {
	return fact(func(s *statement) bool {
		return s.id != 0 || s.pane().eachArea(frame.Entry, func(item frame.Item, text string) bool {
			label, _, _ := strings.Cut(strings.TrimLeft(text, "▸ "), " ")
			isRow := label == fmt.Sprint(item.Number) || strings.HasSuffix(label, fmt.Sprint("…", item.Number))
			return isRow || !strings.Contains(text, sign) || holds(s, s.v.Node(item.Node), item.Number)
		})
	})
}

// showsPartition checks that the groups in the title have each node once, and that the network separates exactly these
// groups. In the pane without a selected entry, it also checks the walls between the columns.
func showsPartition(s *statement) bool {
	groups := strings.Split(s.text(0), "║")
	groupOf := func(n *view.Node) int {
		return slices.IndexFunc(groups, func(g string) bool { return strings.Contains(g, n.ID.String()) })
	}
	walls := 0
	for i, a := range s.v.Nodes {
		for _, b := range s.v.Nodes {
			apart := slices.ContainsFunc(s.v.Links.Groups, func(g []view.NodeID) bool { return slices.Contains(g, a.ID) != slices.Contains(g, b.ID) })
			if strings.Count(s.text(0), a.ID.String()) != 1 || apart != (groupOf(a) != groupOf(b)) {
				return false
			}
		}
		if i > 0 && groupOf(a) != groupOf(s.v.Nodes[i-1]) {
			walls++
		}
	}
	return s.id != 0 || strings.Count(string(s.pane().rows[1]), "║") == walls
}

func logSignChecks() checks {
	return checks{
		"  match, next: %v's view": fact(func(s *statement) bool { return leads(s.node(0)) && s.node(0).Term == newestLeader(s.v).Term }),

		"partition: %s":          fact(showsPartition),
		"known as committed":     cellsWith("▐", func(_ *statement, n *view.Node, i uint64) bool { return i <= n.Commit }),
		"not known as committed": cellsWith("[", func(_ *statement, n *view.Node, i uint64) bool { return i > n.Commit }),
		"· missing":              cellsWith("·", func(_ *statement, n *view.Node, i uint64) bool { return i > n.Log.Last() }),
		"░ compacted":            cellsWith("░", func(_ *statement, n *view.Node, i uint64) bool { return i <= n.Log.Compacted }),
		"→ in flight": cellsWith("→", func(s *statement, n *view.Node, i uint64) bool {
			return slices.ContainsFunc(s.v.Messages, func(m view.InFlight) bool { return m.To == n.ID && carriesIndex(m.Message, i) })
		}),
		"! held back": cellsWith("!", func(_ *statement, n *view.Node, i uint64) bool {
			return leads(n) && i > n.Commit && n.Log.Term(i) < n.Term && isMajorityOf(n.Config, matchingUpTo(n, votersOf(n.Config), i))
		}),
		"✗ conflict": cellsWith("✗", (*statement).isInConflict),
		"term %d":    fact(func(s *statement) bool { return s.v.Nodes[s.countEarlier("term %d")].Term == s.number(0) }),
		"up to %v": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool {
				return n.Log.Compacted == s.number(1) && n.Log.CompactedTerm == s.number(0)
			})
		}),
		"%d…%d of %d": fact(func(s *statement) bool {
			isLongest := func(n *view.Node) bool { return n.Log.Last() == s.number(2) }
			return slices.ContainsFunc(s.v.Nodes, isLongest) && (s.id != 0 || s.pane().eachArea(frame.Entry, func(item frame.Item, _ string) bool {
				return s.number(0) <= item.Number && item.Number <= s.number(1)
			}))
		}),
	}
}

// carriesIndex reports whether a message replicates the entry at an index, or has a snapshot that ends there.
func carriesIndex(m *view.Message, index uint64) bool {
	return m.Snapshot != nil && m.Snapshot.Index == index ||
		m.Type == raftpb.MsgApp && slices.ContainsFunc(m.Entries, func(e raftpb.Entry) bool { return e.Index == index })
}

// isInConflict reports whether a node's entry is excluded by a committed one, or by the log of a leader that the node
// accepts. A committed entry is in conflict only after a violation.
func (s *statement) isInConflict(n *view.Node, index uint64) bool {
	term := n.Log.Term(index)
	if s.wasCommitted(term, index) {
		return len(s.v.Violations) > 0
	}
	if leader := newestLeader(s.v); leader != nil && leader.Term >= n.Term && index >= leader.Log.Compacted && !leader.Log.Holds(n.Log.Entry(index)) {
		return true
	}
	for step := s.at; step >= 0; step-- {
		for _, other := range s.step(step).Nodes {
			at := min(other.Commit, index)
			if by := other.Log.Term(at); by != 0 && s.excludesEntry(by, at, term, index) {
				return true
			}
		}
	}
	return false
}

func logNoteChecks() checks {
	hasCommitted := func(s *statement) bool {
		n := s.node(0)
		return leads(n) && n.Commit == s.number(2) && n.Log.Term(n.Commit) == s.number(1)
	}
	wait := func(s *statement, entries uint64) bool {
		n, next := s.node(0), s.number(2)+1
		hasMajority := isMajorityOf(n.Config, matchingUpTo(n, votersOf(n.Config), next))
		return hasCommitted(s) && n.Commit+entries == n.Log.Last() && !hasMajority && !s.wasCommitted(n.Log.Term(next), next)
	}
	return checks{
		"all logs are empty": fact(func(s *statement) bool { return every(s.v.Nodes, func(n *view.Node) bool { return n.Log.Last() == 0 }) }),
		"There is no leader. A node votes only for a candidate whose log is at least as up to date as its own (§5.4.1).": general(
			"raft.Step: raftLog.isUpToDate", func(s *statement) bool { return newestLeader(s.v) == nil }),
		"leader %v has committed all of its log, up to %v": fact(func(s *statement) bool {
			return hasCommitted(s) && s.node(0).Log.Last() == s.number(2)
		}),
		"leader %v has committed up to %v; 1 more entry waits for a majority":   fact(func(s *statement) bool { return wait(s, 1) }),
		"leader %v has committed up to %v; %d more entries wait for a majority": fact(func(s *statement) bool { return wait(s, s.number(3)) }),
		"has compacted its log up to %v: entry %d is in its snapshot": fact(func(s *statement) bool {
			l := s.subject().Log
			return l.CompactedTerm == s.number(0) && l.Compacted == s.number(1) && s.hasSnapshotOf(s.subject(), s.number(2))
		}),
		"has no entry %d: its log ends at %v": fact(func(s *statement) bool {
			l := s.subject().Log
			return s.number(0) > l.Last() && l.Last() == s.number(2) && l.Term(l.Last()) == s.number(1)
		}),
	}
}

// hasSnapshotOf reports whether a node has saved or received a snapshot that covers an index.
func (m *moment) hasSnapshotOf(n *view.Node, index uint64) bool {
	received, _ := m.lastEvent(func(e *view.Event) bool {
		return e.Kind == view.Delivered && e.Node == n.ID && e.Message().Snapshot != nil && e.Message().Snapshot.Index >= index
	})
	return n.Disk.Snapshot >= index || received != nil
}

// notedEntry checks a text about the entry with which the note begins.
func notedEntry(holds func(s *statement, n *view.Node, term, index uint64) bool) func(*statement) bool {
	return func(s *statement) bool {
		id, index := s.id, s.index
		if id == 0 {
			rows := s.pane().rows
			isNote := func(row []rune) bool {
				_, err := fmt.Sscanf(strings.TrimLeft(string(row), " ✗"), "n%d %d/%d", &id, new(uint64), &index)
				return err == nil
			}
			if !slices.ContainsFunc(rows, isNote) {
				return false
			}
		}
		n := s.v.Node(id)
		return holds(s, n, n.Log.Term(index), index)
	}
}

func logEntryChecks() checks {
	const ownTermOnly = "raftLog.maybeCommit; the paper, §5.4.2"
	return checks{
		"is committed and applied": fact(notedEntry(func(s *statement, n *view.Node, term, i uint64) bool {
			return s.wasCommitted(term, i) && n.Applied >= i
		})),
		"is committed, but not applied yet": fact(notedEntry(func(s *statement, n *view.Node, term, i uint64) bool {
			return s.wasCommitted(term, i) && n.Applied < i
		})),
		"is applied, but the node does not know that it is committed": fact(notedEntry(func(_ *statement, n *view.Node, _, i uint64) bool {
			return n.Commit < i && i <= n.Applied
		})),
		"is committed, but the node does not know it": fact(notedEntry(func(s *statement, n *view.Node, term, i uint64) bool {
			return s.wasCommitted(term, i) && n.Commit < i
		})),
		"is in the logs of %s; another entry is committed at this index": fact(notedEntry(func(s *statement, _ *view.Node, term, i uint64) bool {
			hasOther := func(n *view.Node) bool { return n.Commit >= i && n.Log.Term(i) != term }
			return slices.Equal(s.nodeIDs(0), holdersOf(s.v, term, i)) && s.anyStep(0, s.at, func(x *view.Step) bool { return slices.ContainsFunc(x.Nodes, hasOther) })
		})),
		"may be committed; it is in the logs of %s": fact(notedEntry(func(s *statement, n *view.Node, term, i uint64) bool {
			isPassed := func(x *view.Step) bool {
				return slices.ContainsFunc(x.Nodes, func(n *view.Node) bool { return n.Commit >= i })
			}
			return n.Commit < i && s.anyStep(0, s.at, isPassed) && slices.Equal(s.nodeIDs(0), holdersOf(s.v, term, i))
		})),
		"is not committed; it is in the logs of %s": fact(notedEntry(func(s *statement, _ *view.Node, term, i uint64) bool {
			return !s.wasCommitted(term, i) && slices.Equal(s.nodeIDs(0), holdersOf(s.v, term, i))
		})),
		"is on a majority (%s), but not committed: leader %v counts only entries of its own term %d (§5.4.2, figure 8)": general(ownTermOnly,
			notedEntry(func(s *statement, n *view.Node, term, i uint64) bool {
				holders := holdersOf(s.v, term, i)
				onMajority := slices.Equal(s.nodeIDs(0), holders) && isMajorityOf(n.Config, holders)
				return onMajority && !s.wasCommitted(term, i) && leads(s.node(1)) && s.node(1).Term == s.number(2) && term < s.number(2)
			})),
		"is committed, but leader %v does not know it yet: it counts only entries of its own term %d (§5.4.2)": general(ownTermOnly,
			notedEntry(func(s *statement, n *view.Node, term, i uint64) bool {
				return s.wasCommitted(term, i) && n == s.node(0) && leads(n) && n.Commit < i && n.Term == s.number(1) && term < n.Term
			})),
		", not on disk yet": prediction(notedEntry(func(s *statement, n *view.Node, _, i uint64) bool { return s.isLostInCrash(n, i) })),
	}
}

func logConflictChecks() checks {
	leaderHasOther := func(s *statement, term, i uint64) bool {
		return leads(s.node(0)) && s.number(2) == i && s.node(0).Log.Term(i) == s.number(1) && s.number(1) != term
	}
	return checks{
		"conflicts with %v's %v: it is overwritten when %v replicates its log": prediction(
			notedEntry(func(s *statement, n *view.Node, term, i uint64) bool {
				return leaderHasOther(s, term, i) && s.isRemovedByReplication(n, i)
			})),
		"is after the end of leader %v's log: it is removed when %v replicates its log": prediction(
			notedEntry(func(s *statement, n *view.Node, _, i uint64) bool {
				return leads(s.node(0)) && s.node(0).Log.Last() < i && s.isRemovedByReplication(n, i)
			})),
		"was committed, but leader %v does not have it, and will try to overwrite it": general("raftLog.maybeAppend",
			notedEntry(leaderLacksCommitted)),
		"%v is not in the configuration of %v": fact(func(s *statement) bool { return progressOf(s.node(1), s.nodeID(0)) == nil }),
		"conflicts with %v's %v, although %v has committed it. raft never overwrites a committed entry": general("raftLog.maybeAppend",
			notedEntry(func(s *statement, n *view.Node, term, i uint64) bool {
				return leaderHasOther(s, term, i) && n == s.node(3) && n.Commit >= i
			})),
		"is missing in leader %v's log, although %v has committed it. raft never overwrites a committed entry": general("raftLog.maybeAppend",
			notedEntry(func(s *statement, n *view.Node, _, i uint64) bool {
				return leads(s.node(0)) && s.node(0).Log.Last() < i && n == s.node(1) && n.Commit >= i
			})),
		"differs from %v's %v, although the terms are equal. This violates log-matching, and no MsgApp repairs it": general("raftLog.findConflict",
			notedEntry(func(s *statement, n *view.Node, term, i uint64) bool {
				own, other := n.Log.Entry(i), s.node(0).Log.Entry(s.number(2))
				return other.Index == i && other.Term == term && term == s.number(1) && !bytes.Equal(own.Data, other.Data)
			})),
		"is lost: %s": general("the paper, §5.4.3", notedEntry(func(s *statement, _ *view.Node, term, i uint64) bool {
			return s.part(0).supersedes(term, i)
		})),
		"is committed on %v, but %v was committed too. No log can have both": fact(notedEntry(func(s *statement, _ *view.Node, term, i uint64) bool {
			return s.node(0).Commit >= i && s.node(0).Log.Term(i) == term && s.excludesEntry(s.number(1), s.number(2), term, i)
		})),
		". %v leads an older term, so the nodes at term %d ignore its MsgApps": general("raft.Step: m.Term < r.Term", func(s *statement) bool {
			isAtTerm := func(n *view.Node) bool { return n.Term == s.number(1) }
			return leads(s.node(0)) && s.node(0).Term < s.number(1) && slices.ContainsFunc(s.v.Nodes, isAtTerm)
		}),
	}
}

// leaderLacksCommitted reports whether n accepts the leader in argument 0, which does not have n's committed entry term/i.
func leaderLacksCommitted(s *statement, n *view.Node, term, i uint64) bool {
	return s.wasCommitted(term, i) && leads(s.node(0)) && s.node(0).Term >= n.Term && s.node(0).Log.Term(i) != term
}

// isRemovedByReplication checks the promise that the leader in argument 0 removes an entry of n. The note must name an
// obstacle if there is one. On a branch with a healed network, the entry must be gone when n has caught up.
func (s *statement) isRemovedByReplication(n *view.Node, index uint64) bool {
	leader, term := s.node(0), n.Log.Term(index)
	hasObstacle := progressOf(leader, n.ID) == nil || !answers(s.v, leader.ID, n.ID)
	namesObstacle := slices.ContainsFunc(s.later, func(other *statement) bool { return other.format == ", but %s" })
	if s.wasCommitted(term, index) || leader.Term < n.Term || hasObstacle != namesObstacle {
		return false
	}
	end := remember(s.moment, "healed run", func() *view.View {
		b := s.branch()
		b.do("heal")
		b.do("run 4")
		return b.view()
	})
	p := progressOf(end.Node(leader.ID), n.ID)
	hasCaughtUp := p != nil && end.Node(leader.ID).Term == leader.Term && p.Match >= leader.Log.Last()
	return !hasCaughtUp || end.Node(n.ID).Log.Term(index) != term || !end.Node(n.ID).Up
}

func logPlaceChecks() checks {
	const place = "%v %v: %s"
	at := func(holds func(s *statement, n *view.Node, index uint64) bool) check {
		return fact(func(s *statement) bool {
			i := slices.IndexFunc(s.later, func(other *statement) bool { return other.format == place })
			return holds(s, s.subject(), s.later[i].number(2))
		})
	}
	return checks{
		place: fact(func(s *statement) bool {
			n, index, names := s.node(0), s.number(2), strings.Split(s.text(3), ", ")
			isApplied, isSnapshot := n.Applied == index && !s.isOfProgram(), n.Disk.Snapshot == index && !s.isOfProgram()
			return n.Log.Term(index) == s.number(1) &&
				slices.Contains(names, "applied") == isApplied && slices.Contains(names, "snapshot") == isSnapshot
		}),
		"first index":    at(func(_ *statement, n *view.Node, i uint64) bool { return n.Log.Compacted+1 == i }),
		"last index":     at(func(_ *statement, n *view.Node, i uint64) bool { return n.Log.Last() == i }),
		"commit index":   at(func(_ *statement, n *view.Node, i uint64) bool { return n.Commit == i }),
		"last on disk":   at(func(s *statement, n *view.Node, i uint64) bool { return i == n.Log.Last() || s.isLostInCrash(n, i+1) }),
		"first conflict": at(func(s *statement, n *view.Node, i uint64) bool { return s.isInConflict(n, i) }),
		"first of term %d": at(func(s *statement, n *view.Node, i uint64) bool {
			return n.Log.Term(i) == s.number(0) && n.Log.Term(i-1) != s.number(0)
		}),
	}
}
