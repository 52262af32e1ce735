package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/lang"
)

// This file judges the row of the members, the notes about snapshots, and the reasons not to offer a request.

func init() {
	speakers = append(speakers, &speaker{name: "offers", source: []string{"ui/internal/pane/offer/"}, steps: paneSteps, speak: speakOffers, checks: offerChecks()})
}

func speakOffers(m *moment) {
	for _, id := range m.nodesOfPanes() {
		m.listen(topic{asked: fmt.Sprint("offers for ", id), id: id}, func() {
			v := m.v
			for _, o := range []offer.Obstacle{offer.Campaign(v, id), offer.Snapshot(v, id), offer.Put(v), offer.LeaveJoint(v),
				offer.Promote(v, id), offer.Remove(v, id), offer.Transfer(v, id), offer.Read(v, id), offer.AddAgain(v, id)} {
				lang.English.Say(o.Why)
			}
		})
	}
}

func offerChecks() checks {
	ofNode := func(holds func(n *view.Node) bool) check {
		return fact(func(s *statement) bool { return holds(s.node(0)) })
	}
	onLeader := func(holds func(s *statement, c *view.Config) bool) check {
		return fact(func(s *statement) bool { return holds(s, s.v.Node(s.v.Leader()).Config) })
	}
	isUnfinished := func(n *view.Node) bool {
		inLanes := n.Threads != nil && len(n.Threads.Append.Queue)+len(n.Threads.Apply.Queue)+len(n.Threads.Responses) > 0
		return n.Applied < n.Commit || n.Ready != nil || n.Waiting != nil || inLanes
	}
	return checks{
		"%v does not run here":         ofNode(func(n *view.Node) bool { return !n.Up }),
		"%v is stalled":                fact(func(s *statement) bool { return s.stallOf(s.nodeID(0), view.RaftLane) > 0 }),
		"%v knows no leader":           ofNode(func(n *view.Node) bool { return n.Lead == 0 }),
		"%v is already the leader":     ofNode(leads),
		"%v has not finished applying": ofNode(isUnfinished),
		"%v does not serve clients":    ofNode(func(n *view.Node) bool { return n.WaitsForNil }),
		"%v transfers its leadership":  ofNode(func(n *view.Node) bool { return leads(n) && n.Transferee != 0 }),
		"%v has applied nothing new":   fact(func(s *statement) bool { return s.node(0).Applied <= s.snapshotIndexAt(s.at) }),
		"no node leads":                fact(func(s *statement) bool { return !slices.ContainsFunc(s.v.Nodes, leads) }),
		"%v is near its limit of entries": fact(func(s *statement) bool {
			n := s.node(0)
			return s.lab.Settings().Uncommitted > 0 && (min(n.Applied, n.Commit) < n.Log.Last() || isUnfinished(n))
		}),
		"%v must first finish index %d": fact(func(s *statement) bool {
			n := s.node(0)
			return n.PendingConfIndex == s.number(1) && s.number(1) <= n.Log.Last() && (min(n.Applied, n.Commit) < s.number(1) || isUnfinished(n))
		}),
		"%v first needs a new entry": ofNode(func(n *view.Node) bool { return leads(n) && n.PendingConfIndex > n.Log.Last() }),
		"the MemoryStorage of %v lacks index %d": prediction(func(s *statement) bool {
			b := s.branch()
			b.do("snapshot %d", s.nodeID(0))
			return s.node(0).Applied == s.number(1) && b.happened(func(e *view.Event) bool { return e.Kind == view.TriggeredSnapshot }) == nil
		}),
		"%v is not a voter": fact(func(s *statement) bool {
			return !isVoter(s.node(0)) || !slices.Contains(votersOf(s.v.Node(s.v.Leader()).Config), s.id)
		}),
		"the configuration is joint":     onLeader(func(_ *statement, c *view.Config) bool { return len(c.Outgoing) > 0 }),
		"the configuration is not joint": onLeader(func(_ *statement, c *view.Config) bool { return len(c.Outgoing) == 0 }),
		"%v is not a learner":            fact(func(s *statement) bool { return !slices.Contains(s.v.Node(s.v.Leader()).Config.Learners, s.id) }),
		"%v was not removed":             fact(func(s *statement) bool { return s.subject().Up || !s.subject().Removed }),
		"%v is not a member":             onLeader(func(s *statement, c *view.Config) bool { return !c.Has(s.nodeID(0)) }),
		"%v is the only voter":           onLeader(func(s *statement, c *view.Config) bool { return slices.Equal(votersOf(c), s.nodeIDs(0)) }),
	}
}

// listed returns the nodes of argument i, which has names or numbers.
func (s *statement) listed(i int) (ids []view.NodeID) {
	for word := range strings.FieldsSeq(s.text(i)) {
		ids = append(ids, view.NodeID(word[len(word)-1]-'0'))
	}
	return ids
}

func memberRowChecks() checks {
	inRow := func(holds func(s *statement, on *view.Node) bool) check {
		return fact(func(s *statement) bool { return holds(s, s.after("on %v: ").node(0)) })
	}
	outside := func(isNew bool) check {
		return inRow(func(s *statement, on *view.Node) bool {
			return every(s.listed(0), func(id view.NodeID) bool { return !on.Config.Has(id) && (!isNew || s.v.Node(id).Log.Last() == 0) })
		})
	}
	pending := func(committed bool) check {
		return inRow(func(s *statement, on *view.Node) bool {
			for i := on.Applied + 1; i <= on.Log.Last(); i++ {
				if e := on.Log.Entry(i); e != nil && s.wasProposed(e) && isConfChange(*e) {
					return describes(s.text(0), e) && (i <= on.Commit || s.wasCommitted(e.Term, i)) == committed
				}
			}
			return false
		})
	}
	return checks{
		"on %v: ": fact(func(s *statement) bool { return s.node(0).Up }),
		"voters %s": inRow(func(s *statement, on *view.Node) bool {
			return !on.Config.Joint() && slices.Equal(s.listed(0), on.Config.Voters)
		}),
		"joint voters %s & %s": inRow(func(s *statement, on *view.Node) bool {
			return slices.Equal(s.listed(0), on.Config.Voters) && slices.Equal(s.listed(1), on.Config.Outgoing)
		}),
		"learners %s":                        inRow(func(s *statement, on *view.Node) bool { return slices.Equal(s.listed(0), on.Config.Learners) }),
		"joining: %s":                        outside(true),
		"not a member yet: %s":               outside(true),
		"not a member: %s":                   outside(false),
		"%s is committed, not applied":       pending(true),
		"%s is not committed":                pending(false),
		"%s is committed, not applied on %v": fact(isUnappliedOnNode),
	}.and(disagreementChecks())
}

func boxSnapshotChecks() checks {
	has := inBox(func(s *statement, n *view.Node) bool {
		of := *s
		of.id = n.ID
		return of.snapshotIndexAt(s.at) == s.number(0)
	})
	received := fact(inBox(func(s *statement, n *view.Node) bool {
		e, _ := s.lastEvent(func(e *view.Event) bool {
			m := e.Message()
			return e.Kind == view.Delivered && m.To == n.ID && m.Snapshot != nil && m.Snapshot.Index == s.number(0)
		})
		return e != nil
	}))
	return checks{
		"snapshot at %d": fact(has), "snap %d": fact(has),
		"snapshot %d received": received, "got snap %d": received,
		"snapshot %d restored": fact(inBox(func(s *statement, n *view.Node) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool {
				return e.Node == n.ID && (e.Kind == view.Started || e.Kind == view.AppliedSnapshot || e.Kind == view.TriggeredSnapshot)
			})
			return has(s) && e.Kind != view.TriggeredSnapshot
		})),
		"snapshot → %s": fact(inBox(func(s *statement, n *view.Node) bool {
			return every(s.nodeIDs(0), func(to view.NodeID) bool {
				flies := func(m view.InFlight) bool { return m.Snapshot != nil && m.From == n.ID && m.To == to }
				return progressOf(n, to).PendingSnapshot > 0 || slices.ContainsFunc(s.v.Messages, flies)
			})
		})),
	}
}

func readySnapshotChecks() checks {
	took := fact(func(s *statement) bool {
		e, _ := s.lastEventOn(view.TriggeredSnapshot)
		return e != nil && e.Index == s.number(len(s.args)-1)
	})
	return checks{
		"%v wrote its own snapshot at %d to a file": took, "own snapshot at %d": took,
		"%s, newer than the saved one at %d": fact(func(s *statement) bool { return s.args[1] == s.subject().Disk.Snapshot && sendsUnsavedSnapshot(s) }),
		"%s, made anew":                      fact(sendsUnsavedSnapshot),
		"the MsgSnap for %v has a snapshot at %d": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.lastReady().Messages, func(m *view.Message) bool {
				return m.To == s.nodeID(0) && m.Snapshot != nil && m.Snapshot.Index == s.number(1)
			})
		}),
		"started from the snapshot at %d": fact(func(s *statement) bool {
			_, started := s.lastEventOn(view.Started)
			return started == s.at && s.subject().Disk.Snapshot == s.number(0)
		}),
		"applied, in a snapshot": prediction(func(s *statement) bool {
			es := s.lastReady().CommittedEntries
			return s.crashOf(s.id, false).files.Killed.Snapshot.Index >= es[len(es)-1].Index
		}),
	}.and(wording(" (pinned)"))
}

func sendsUnsavedSnapshot(s *statement) bool {
	isUnsaved := func(m *view.Message) bool { return m.Snapshot != nil && m.Snapshot.Index > s.subject().Disk.Snapshot }
	return slices.ContainsFunc(s.lastReady().Messages, isUnsaved)
}

// wasProposed reports whether a leader has appended an entry. The others are those of the bootstrap.
func (s *statement) wasProposed(e *raftpb.Entry) bool {
	return e.Term > 1 || s.lab.Settings().Index > 0 || s.lab.Given().Exists()
}
