package truth

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/views/inside"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "ready: inside", source: []string{"ui/views/inside/"}, steps: 2,
		speak: func(m *moment) {
			for _, id := range m.nodesOfPanes() {
				f := m.frameWithoutFiles(frame.InsidePage, id)
				m.judgeDrawing(topic{asked: fmt.Sprint("view inside of ", id), id: id}, drawing{}, 110, 26, func(c grid.Canvas) { inside.Draw(f, c) })
			}
		},
		checks: insideBoxChecks().and(insideCallChecks(), insideStartChecks()),
	})
}

// memoryStorage returns the range of the entries in the subject's MemoryStorage. It repeats all calls that changed it.
func (s *statement) memoryStorage() (first, last uint64) {
	for i := range s.at + 1 {
		for _, e := range s.step(i).Events {
			switch {
			case e.Node != s.id:
			case e.Kind == view.Started: // the entries of a new cluster are not there yet
				n := s.step(i).View.Node(s.id)
				first, last = n.Log.First(), n.Disk.Last
			case e.Kind == view.AppliedSnapshot:
				first, last = e.Index+1, e.Index
			case e.Kind == view.AppendedStorage && e.Count > 0:
				last = e.Index
			case e.Kind == view.Compacted:
				first = e.Index + 1
			}
		}
	}
	return first, last
}

// hasWorked reports whether a node's program has run in the step. What a user sets from outside does not count.
func (s *statement) hasWorked(id view.NodeID) bool {
	outside := []view.EventKind{
		view.Armed, view.DiskArmed, view.Stalled, view.Wiped, view.TimeoutSet, view.RuleBroken, view.RuleObeyed, view.LoopChanged,
		view.Dropped, view.Duplicated, view.Delayed, view.Lost, view.Violated, view.Breached, view.Abandoned, view.Refused,
	}
	return slices.ContainsFunc(s.step(s.at).Events, func(e view.Event) bool {
		return e.Node == id && !slices.Contains(outside, e.Kind) && e.Subject != view.StallTimer
	})
}

// showsStore reports whether the box of the store has the first key and its value, if there are few and they are short.
func (s *statement) showsStore() bool {
	const few, short = 3, 16
	if n := s.subject(); n.Up && n.KV.Len() <= few {
		for key, value := range n.KV.All {
			return len(key+value) > short || s.paneShows("▶│ "+key+"="+value)
		}
	}
	return true
}

func insideBoxChecks() checks {
	return checks{
		"  term ": fact(func(s *statement) bool {
			n := s.subject()
			return s.paneShows(fmt.Sprintf("term %d  commit %d  appliedIndex %d  snapshotIndex %d ", n.Term, n.Commit, n.Applied, s.snapshotIndexAt(s.at)))
		}),
		"entries ": fact(func(s *statement) bool {
			first, last := s.memoryStorage()
			return s.paneShows(fmt.Sprintf("entries %d–%d ", first, last))
		}),
		"empty": fact(func(s *statement) bool {
			first, last := s.memoryStorage()
			return (len(s.rowsWith("empty")) == 2) == (first > last && s.subject().KV.Len() == 0) && (first > last || s.subject().KV.Len() == 0)
		}),
		"to %d nodes": fact(func(s *statement) bool {
			n := s.subject()
			peers := map[view.NodeID]bool{n.ID: true, n.Lead: true, 0: true}
			for _, id := range slices.Concat(votersOf(n.Config), n.Config.Learners) {
				peers[id] = true
			}
			return s.int(0) == len(peers)-2 && (!leads(n) || s.int(0) == count(n.Progress, func(p view.Progress) bool { return p.ID != n.ID }))
		}),
		"last ":             fact(func(s *statement) bool { return s.paneShows(fmt.Sprintf("last %d ", s.subject().Disk.Last)) }),
		"snapshot at ":      fact(func(s *statement) bool { return s.paneShows(fmt.Sprintf("snapshot at %d ", s.subject().Disk.Snapshot)) }),
		"no snapshot":       fact(func(s *statement) bool { return s.subject().Disk.Snapshot == 0 }),
		"%d keys":           fact(func(s *statement) bool { return s.int(0) == len(s.subject().KV.Map()) }),
		"serves":            fact(func(s *statement) bool { return s.subject().Up && !s.subject().WaitsForNil }),
		"raftexample on %v": fact(func(s *statement) bool { return s.nodeID(0) == s.id && s.showsStore() }),
		"✗ closed":          fact(func(s *statement) bool { return s.subject().WaitsForNil }),

		"starts; the next stage is %v": fact(func(s *statement) bool { return !s.subject().Up && s.args[0] == s.subject().Stage }),
		"✗ the process does not run; only its files are left": fact(func(s *statement) bool {
			return !s.subject().Up && s.subject().Stage == view.NoStage
		}),
		"%v does nothing in this step.":          fact(func(s *statement) bool { return !s.hasWorked(s.nodeID(0)) }),
		"%v does nothing in this step. %v acts.": fact(func(s *statement) bool { return !s.hasWorked(s.nodeID(0)) && s.hasWorked(s.nodeID(1)) }),
	}.and(elsewhere("This node runs in another process, so raftviz does not know its internal state."))
}

// callsOn returns the check of a text about a function of raftexample. The step must have a matching event of the subject.
func callsOn(function string, matches func(s *statement, e *view.Event) bool) check {
	return general("raftexample: "+function, func(s *statement) bool {
		return slices.ContainsFunc(s.step(s.at).Events, func(e view.Event) bool { return e.Node == s.id && matches(s, &e) })
	})
}

// callsAt is callsOn for events of some kinds.
func callsAt(function string, kinds ...view.EventKind) check {
	return callsOn(function, func(_ *statement, e *view.Event) bool { return slices.Contains(kinds, e.Kind) })
}

func insideCallChecks() checks {
	requests := func(function string, kind view.RequestKind) check {
		return callsOn(function, func(s *statement, e *view.Event) bool {
			return e.Kind == view.Proposed && e.Subject.(*view.Request).Kind == kind && !s.subject().WaitsForNil
		})
	}
	stops := func(function string, counts ...int32) check {
		return callsOn(function, func(_ *statement, e *view.Event) bool {
			return e.Kind == view.Stopped && slices.Contains(counts, e.Count)
		})
	}
	publishes := func(puts bool) check {
		return callsOn("raftNode.publishEntries", func(s *statement, e *view.Event) bool {
			return e.Kind == view.Published && (eventIn([]*view.Step{s.step(s.at)}, s.id, view.Applied) != nil) == puts
		})
	}
	savesSnapshot := func(recordFirst bool) check {
		return callsOn("raftNode.saveSnap", func(s *statement, e *view.Event) bool {
			saves := e.Kind == view.SavedSnapshot || e.Kind == view.TriggeredSnapshot
			inParts := s.step(s.at).Stage == view.ApplySnapshot || s.subject().Broken.Has(rule.SnapshotRecordBeforeFile)
			return saves && inParts == recordFirst
		})
	}
	return checks{
		"reads the client's HTTP request": callsOn("httpKVAPI.ServeHTTP", func(s *statement, e *view.Event) bool {
			return e.Kind == view.ConfigProposed || (e.Kind == view.Proposed || e.Kind == view.Got) && !s.subject().WaitsForNil
		}),
		"encodes key and value with gob":                                       requests("kvstore.Propose", view.PutRequest),
		"reads the text from proposeC and proposes it to raft":                 requests("raftNode.serveChannels", view.PutRequest),
		"asks the leader for a read index; raftexample does not do this":       requests("it has no call of node.ReadIndex", view.ReadRequest),
		"starts an election at once; raftexample does not do this":             callsAt("it has no call of node.Campaign", view.Campaigned),
		"asks the leader to hand over; raftexample does not do this":           callsAt("it has no call of node.TransferLeadership", view.TransferStarted),
		"reads the map of this node, which can be stale":                       callsAt("kvstore.Lookup", view.Got),
		"receives the change from confChangeC and proposes it to raft":         callsAt("raftNode.serveChannels", view.ConfigProposed),
		"returns what raft asks the program to do next":                        callsAt("raftNode.serveChannels", view.Took),
		"gives HardState and Entries to the WAL":                               callsAt("raftNode.serveChannels", view.SavedWAL),
		"gives raft its saved log back, in memory":                             callsAt("raftNode.serveChannels", view.AppendedStorage),
		"replaces raft's log in memory by the snapshot":                        callsAt("raftNode.serveChannels", view.AppliedSnapshot),
		"sends nil on commitC, so that the store loads the snapshot":           callsAt("raftNode.publishSnapshot", view.AppliedSnapshot),
		"sends the messages to the other nodes":                                callsAt("raftNode.serveChannels", view.Sent),
		"sends the committed puts on commitC":                                  publishes(true),
		"reads the committed entries; none of them is a put for commitC":       publishes(false),
		"decodes the entry and writes the key into the map":                    callsAt("kvstore.readCommits", view.Applied),
		"tells raft the new configuration":                                     callsAt("raftNode.publishEntries", view.ConfigChanged),
		"connects to a new member, or forgets a removed one":                   callsAt("raftNode.publishEntries", view.ConfigChanged),
		"returns the map as JSON":                                              callsAt("kvstore.getSnapshot", view.TriggeredSnapshot),
		"removes old entries from MemoryStorage":                               callsAt("raftNode.maybeTriggerSnapshot", view.Compacted),
		"tells raft that the Ready is done":                                    callsAt("raftNode.serveChannels", view.Advanced),
		"gives the message to raft: node.Step":                                 callsAt("raftNode.Process", view.Delivered),
		"tells raft that a node cannot be reached":                             callsAt("raftNode.ReportUnreachable", view.Unreachable),
		"tells raft whether the snapshot has arrived":                          callsAt("raftNode.ReportSnapshot", view.SnapshotReported),
		"ends the process at once; only the files are left":                    callsAt("it has no handler for signals", view.Crashed),
		"ends the process at once; nothing is closed":                          stops("log.Fatal", 0),
		"finds the removal of this node, and ends the loop":                    stops("raftNode.publishEntries", 1),
		"finds that proposeC is closed, and closes stopc, which ends the loop": stops("raftNode.serveChannels", 2),
		"closes httpstopc, waits for httpdonec, and closes commitC and errorC": stops("raftNode.stop", 1, 2),
		"writes the snapshot file, and then its record in the WAL":             savesSnapshot(false),
		"writes the record in the WAL before the snapshot file":                savesSnapshot(true),

		"waits in a select for the clock, the next Ready, an error or the end": callsOn("raftNode.serveChannels", func(_ *statement, e *view.Event) bool {
			return e.Kind == view.Took || e.Kind == view.Ticked && e.Subject != view.StallTimer
		}),
		"advances raft's clock, every 100 ms": callsOn("raftNode.serveChannels", func(_ *statement, e *view.Event) bool {
			return e.Kind == view.Ticked && e.Subject != view.StallTimer
		}),
		"takes a snapshot after snapCount entries": callsOn("raftNode.maybeTriggerSnapshot", func(s *statement, e *view.Event) bool {
			return e.Kind == view.TriggeredSnapshot && s.step(s.at).Stage == view.TriggerSnapshot
		}),
		"takes a snapshot early, because a user has asked for it": callsOn("raftNode.maybeTriggerSnapshot", func(s *statement, e *view.Event) bool {
			return e.Kind == view.TriggeredSnapshot && s.step(s.at).Kind == view.KindControl
		}),
		"puts the current ConfState into the MsgSnap": callsOn("raftNode.processMessages", func(s *statement, e *view.Event) bool {
			isSnapshot := func(m *view.Message) bool { return m.Type == raftpb.MsgSnap }
			return e.Kind == view.Sent && slices.ContainsFunc(e.Subject.(*view.Ready).Messages, isSnapshot) && !s.subject().Broken.Has(rule.SkipSnapshotConfState)
		}),
	}.and(elsewhere("reads a message of another node from the network"))
}

func insideStartChecks() checks {
	// in returns the check for a function of a whole start, or of one of its stages.
	in := func(function string, stage view.Stage) check {
		return callsOn(function, func(s *statement, e *view.Event) bool {
			return e.Kind == view.Recovered && e.Subject == stage || e.Kind == view.Started && s.step(s.at).Stage == view.NoStage
		})
	}
	return checks{
		"creates the snapshotter and starts everything else":                 in("raftNode.startRaft", view.LoadSnapshot),
		"loads the newest snapshot that has a record in the WAL":             in("raftNode.loadSnapshot", view.LoadSnapshot),
		"opens the WAL at the position of the snapshot":                      in("raftNode.openWAL", view.OpenWAL),
		"reads the HardState and the entries":                                in("raftNode.replayWAL", view.ReadWAL),
		"fills MemoryStorage with snapshot, HardState and entries":           in("raftNode.replayWAL", view.FillStorage),
		"starts raft with the content of MemoryStorage":                      in("raftNode.startRaft", view.StartNode),
		"gets the snapshotter from snapshotterReady, and loads the snapshot": in("newKVStore", view.LoadStore),
		"reads the snapshot and the WAL, and fills MemoryStorage":            callsAt("raftNode.replayWAL", view.Started),
		"begins to listen for clients": callsOn("serveHttpKVAPI", func(s *statement, e *view.Event) bool {
			return (e.Kind == view.Started || e.Subject == view.LoadStore) && !s.subject().WaitsForNil
		}),
	}
}
