package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/inspect"
	"raftviz/ui/internal/views/inside"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "ready: inside", source: []string{"ui/internal/views/inside/", "ui/internal/code/examplestate/"}, steps: 4, speak: speakOfInside,
		checks: insideBoxChecks().and(insideValueChecks(), insidePlaceChecks(), insideClientChecks(), insideCallChecks(), insideStartChecks(), insideNilChecks(),
			insideVersionChecks(), wording("%v · a model", "serveChannels › proposals", "serveChannels › event loop", "source", "in this step", "in earlier steps", "value", "written by", "read by"),
			inLessons("client", "disk", "log", "membership changes", "the loop", "waits", "An arrow is a channel or a call. 2/5 means term 2, index 5.",
				"» runs now, ✓ has run, ▶ runs next, ○ waits here")),
	})
}

// speakOfInside draws the view for one node at a time, and inspects the names whose values only the inspector has.
func speakOfInside(m *moment) {
	for _, id := range m.nodesOfPanes() {
		f := m.frameWithoutFiles(frame.InsidePage, id)
		m.judgeDrawing(topic{asked: fmt.Sprint("view inside of ", id), id: id}, drawing{}, 100, 100, func(c grid.Canvas) { inside.Draw(f, c) })
		if m.lab.Settings().Async { // the view has no names to select
			return
		}
		for _, name := range []string{"proposeC", "confChangeC", "commitC", "errorC", "stopc", "snapshotterReady", "kvstore", "mu", "node"} {
			m.listen(topic{asked: name, id: id}, func() { inspect.Describe(f, frame.Item{Kind: frame.Identifier, Node: id, Name: name}).Text() })
		}
	}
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

// publishedConfig returns the configuration that the subject has got at its start, from ApplyConfChange or from a snapshot
// that it has applied.
func (s *statement) publishedConfig() *view.Config {
	config := &view.Config{}
	for i := range s.at + 1 {
		for _, e := range s.step(i).Events {
			switch {
			case e.Node != s.id:
			case e.Kind == view.Started, e.Kind == view.ConfigChanged:
				config = s.step(i).View.Node(s.id).Config
			case e.Kind == view.AppliedSnapshot:
				config = &s.step(i - 1).View.Node(s.id).Ready.Snapshot.Config
			}
		}
	}
	return config
}

// confState returns raftexample's field of that name. It is empty until the subject has applied something.
func (s *statement) confState() *view.Config {
	if s.subject().Applied == 0 {
		return &view.Config{}
	}
	return s.publishedConfig()
}

// hasWorked reports whether a node's program has run in the step. What a user sets from outside does not count.
func (s *statement) hasWorked(id view.NodeID) bool {
	outside := []view.EventKind{
		view.Armed, view.DiskArmed, view.Stalled, view.Wiped, view.TimeoutSet, view.RuleBroken, view.RuleObeyed, view.LoopChanged,
		view.Dropped, view.Duplicated, view.Delayed, view.Lost, view.Violated, view.Breached, view.Abandoned, view.Refused,
		view.Compared, view.ClockSet, view.DiskSet, view.FsyncBegan, view.TickMissed,
	}
	return slices.ContainsFunc(s.step(s.at).Events, func(e view.Event) bool {
		return e.Node == id && !slices.Contains(outside, e.Kind) && !e.IsTickOf(view.StallTimer)
	})
}

// showsField reports whether the box of raftNode has a field with a value. A long value is in the next rows, at
// the right edge.
func (s *statement) showsField(name string, value any) bool {
	text := strings.ReplaceAll(regexp.QuoteMeta(fmt.Sprint(value)), " ", `(?: | ?│.*\n.*│ +)`)
	return regexp.MustCompile(`│ ` + name + `( +` + text + `[ │]| +│.*\n.*│ +` + text + ` ?│)`).MatchString(strings.Join(s.rowsWith(""), "\n"))
}

// showsStore reports whether the box of the store has the first key and its value, if there are few and they are short.
func (s *statement) showsStore() bool {
	const few, short = 3, 12
	if n := s.subject(); n.KV.Len() <= few {
		for key, value := range n.KV.All {
			return len(key+value) > short || s.paneShows("│ "+key+"="+value) || s.paneShows(fmt.Sprintf("│ %d keys", n.KV.Len()))
		}
	}
	return true
}

// showsFields reports whether the boxes have the values of a node that is up.
func (s *statement) showsFields() bool {
	n := s.subject()
	fields := map[string]any{
		"Term": n.Term, "Commit": n.Commit, "appliedIndex": n.Applied, "snapshotIndex": s.snapshotIndexAt(s.at),
		"snapCount": s.lab.Settings().Snapshot, "id": uint64(n.ID),
	}
	if c := s.confState(); len(c.Voters) > 0 && len(c.Outgoing)+len(c.Learners) == 0 {
		fields["confState"] = spacedIDs(c.Voters)
	}
	if n.Ready != nil {
		fields["Ready"] = fmt.Sprint("#", n.Ready.Number)
	}
	if n.WaitsForNil || n.Broken.Has(rule.WaitForNil) {
		fields["lastIndex"] = s.lastIndex()
	}
	for name, value := range fields {
		if !s.showsField(name, value) {
			return false
		}
	}
	first, last := s.memoryStorage()
	return s.showsStore() && (first > last || s.paneShows(fmt.Sprintf("│ %d–%d ", first, last)))
}

// lastIndex returns the last index that the subject's WAL had after its snapshot at its last start, 0 for none.
func (s *statement) lastIndex() any {
	_, step := s.lastEventOn(view.Started)
	switch n := s.step(step).View.Node(s.id); {
	case step < s.at-frame.LookBack:
		return "unknown"
	case n.Disk.Last > n.Log.Compacted:
		return n.Disk.Last
	}
	return 0
}

// stageCalls has the name by which an outline or a goroutine names each stage.
var stageCalls = map[view.Stage]string{
	view.SaveSnapshot: "saveSnap", view.SaveWAL: "wal.Save", view.ApplySnapshot: "publishSnapshot", view.AppendStorage: "raftStorage.Append",
	view.Send: "transport.Send", view.Publish: "publishEntries", view.TriggerSnapshot: "maybeTriggerSnapshot", view.Advance: "node.Advance",
	view.LoadSnapshot: "loadSnapshot", view.OpenWAL: "openWAL", view.ReadWAL: "wal.ReadAll", view.FillStorage: "raftStorage.Append",
	view.StartNode: "StartNode",
}

// marksStages reports whether the event loop has the marks of the stage that has run and of the next one, and whether it
// waits in its select if there is neither.
func (s *statement) marksStages() bool {
	n, step := s.subject(), s.step(s.at)
	ran := step.Node == s.id && step.Stage != view.NoStage && !step.Stage.InStart()
	if ran && !s.paneShows("»   "+stageCalls[step.Stage]) {
		return false
	}
	if n.Stage != view.NoStage && !(ran && n.Stage == step.Stage) && !s.paneShows("▶   "+stageCalls[n.Stage]) {
		return false
	}
	return s.paneShows("← ticker ") == (n.Stage == view.NoStage)
}

func (s *statement) isGone() bool { return !s.subject().Up && !s.subject().Starting() }

// peers returns the number of the peers of the subject's transport. It is -1 if a leader has a progress for another node.
func (s *statement) peers() int {
	n, all := s.subject(), map[view.NodeID]bool{}
	for i := range max(s.lab.Settings().Nodes, int(s.id)) {
		all[view.NodeID(i+1)] = true
	}
	config := n.Config
	if n.Up {
		config = s.publishedConfig()
		s.removePeers(all)
	}
	for _, id := range slices.Concat(votersOf(config), config.Learners, []view.NodeID{n.ID}) {
		all[id] = true
	}
	if leads(n) && slices.ContainsFunc(n.Progress, func(p view.Progress) bool { return !all[p.ID] }) {
		return -1
	}
	return len(all) - 1
}

// removePeers repeats the subject's calls of RemovePeer since its start.
func (s *statement) removePeers(peers map[view.NodeID]bool) {
	_, started := s.lastEventOn(view.Started)
	for i := started; i <= s.at; i++ {
		for _, e := range s.step(i).Events {
			if e.Node != s.id || e.Kind != view.ConfigChanged {
				continue
			}
			change, _ := view.DecodeConfChange(e.Entry())
			for _, c := range change.AsV2().Changes {
				if c.Type == raftpb.ConfChangeRemoveNode {
					delete(peers, view.NodeID(c.NodeID))
				}
			}
		}
	}
}

// showsWhatIsEmpty reports whether the map, MemoryStorage and confState are called empty if and only if they are.
func (s *statement) showsWhatIsEmpty() bool {
	n := s.subject()
	if s.asked == "kvstore" {
		return n.KV.Len() == 0
	}
	if n.Starting() {
		return n.Disk.Last < n.Log.First()
	}
	first, last := s.memoryStorage()
	return len(s.rowsWith("│ empty ")) == countTrue(first > last, n.KV.Len() == 0) &&
		s.showsField("confState", "empty") == (len(s.confState().Voters) == 0)
}

func insideBoxChecks() checks {
	urls := func(s *statement) int { return max(s.lab.Settings().Nodes, int(s.id)) }
	return checks{
		"a model of raftexample on %v": fact(func(s *statement) bool {
			return s.nodeID(0) == s.id && s.showsVersion() && (!s.subject().Up || s.showsFields() && s.marksStages())
		}),
		"empty": fact((*statement).showsWhatIsEmpty),
		"none": fact(func(s *statement) bool {
			n := s.subject()
			return s.paneShows("│ none ") == (n.Disk.Snapshot == 0) && s.showsField("Ready", "none") == (n.Up && n.Ready == nil && !n.ReadyWaiting)
		}),
		"1 peer":   fact(func(s *statement) bool { return s.peers() == 1 }),
		"%d peers": fact(func(s *statement) bool { return s.peers() == s.int(0) }),
		"1 URL":    general("raftexample: --cluster lists the node itself", func(s *statement) bool { return urls(s) == 1 }),
		"%d URLs":  general("raftexample: --cluster lists the node itself", func(s *statement) bool { return urls(s) == s.int(0) }),
		"last ":    fact(func(s *statement) bool { return s.paneShows(fmt.Sprintf("last %d ", s.subject().Disk.Last)) }),
		"at ":      fact(func(s *statement) bool { return s.paneShows(fmt.Sprintf("│ at %d ", s.subject().Disk.Snapshot)) }),
		"1 key":    fact(func(s *statement) bool { return len(s.subject().KV.Map()) == 1 }),
		"%d keys":  fact(func(s *statement) bool { return s.int(0) == len(s.subject().KV.Map()) }),
		"serves":   fact(func(s *statement) bool { return s.subject().Up && !s.subject().WaitsForNil }),
		"✗ closed": fact(func(s *statement) bool { return !s.subject().Up || s.subject().WaitsForNil }),
		"○ waits":  fact(func(s *statement) bool { return s.subject().ReadyWaiting }),
		"unknown":  fact(func(s *statement) bool { return s.lastIndex() == "unknown" }),
		"snapshot %d": fact(func(s *statement) bool {
			return s.newestStep(func(step *view.Step) bool {
				n := step.View.Node(s.id)
				isTaken := n != nil && n.Ready != nil && n.Ready.Snapshot != nil && n.Ready.Snapshot.Index == s.number(0)
				return isTaken || n != nil && (n.Disk.Snapshot == s.number(0) || n.Log.Compacted == s.number(0))
			}) != nil
		}),
		"The process does not run. Only its files are left.": fact((*statement).isGone),

		"%v does nothing in this step.":          fact(func(s *statement) bool { return !s.hasWorked(s.nodeID(0)) }),
		"%v does nothing in this step. %v acts.": fact(func(s *statement) bool { return !s.hasWorked(s.nodeID(0)) && s.hasEvents(s.nodeID(1)) }),
	}.and(elsewhere("This node runs in another process, so raftviz does not know its internal state."))
}

func countTrue(conditions ...bool) int {
	return count(conditions, func(holds bool) bool { return holds })
}

// hasEvents reports whether the step has an event of one of some kinds on a node. Without kinds, each event counts.
func (s *statement) hasEvents(id view.NodeID, kinds ...view.EventKind) bool {
	return slices.ContainsFunc(s.step(s.at).Events, func(e view.Event) bool {
		return e.Node == id && (len(kinds) == 0 || slices.Contains(kinds, e.Kind))
	})
}

// stopsBetweenStages reports whether a user stops the subject in the step, while it has stages left.
func (s *statement) stopsBetweenStages() bool {
	stop := s.inStep(view.Stopped, s.id)
	return stop != nil && stop.StopCause() == view.StoppedByUser && len(s.former(s.id).StagesLeft()) > 0
}

// usesChannel reports whether the step sends on the channel that the statement is about, or closes it.
func (s *statement) usesChannel() (sends, closes bool) {
	n, step := s.subject(), s.step(s.at)
	stop := eventIn([]*view.Step{step}, s.id, view.Stopped)
	if s.stopsBetweenStages() {
		return false, false
	}
	switch s.asked {
	case "proposeC":
		put := eventIn([]*view.Step{step}, s.id, view.Proposed)
		return put != nil && put.Request().Kind == view.PutRequest && !n.WaitsForNil, stop != nil && stop.StopCause() == view.StoppedByUser
	case "confChangeC":
		return s.hasEvents(s.id, view.ConfigProposed), false
	case "commitC":
		return s.hasEvents(s.id, view.Applied, view.AppliedSnapshot) || s.sendsNilAtStart() || s.getsNilAfterReplay(), stop != nil && stop.StopCause() != view.StoppedByFailure
	case "snapshotterReady":
		isOld := n.WaitsForNil || n.Broken.Has(rule.WaitForNil)
		return s.startsIn(view.LoadSnapshot) && isOld || s.startsIn(view.StartNode) && !isOld, false
	case "stopc":
		return false, stop != nil && stop.StopCause() == view.StoppedByUser
	}
	return false, stop != nil && stop.StopCause() != view.StoppedByFailure
}

// insideValueChecks are about the values in the inspector. The topic is the inspected name.
func insideValueChecks() checks {
	isIdle := func(s *statement) bool {
		sends, closes := s.usesChannel()
		return !sends && !closes
	}
	reads := func(s *statement) bool { return s.hasEvents(s.id, view.Got, view.TriggeredSnapshot) }
	writes := func(s *statement) bool {
		loads := s.startsIn(view.LoadStore) && !s.subject().WaitsForNil || s.getsNilAtStart() || s.getsNilAfterReplay()
		return s.hasEvents(s.id, view.Applied, view.AppliedSnapshot) || loads && s.subject().Disk.Snapshot > 0
	}
	return checks{
		"carries %s in this step":      fact(func(s *statement) bool { sends, _ := s.usesChannel(); return sends }),
		"closed in this step":          fact(func(s *statement) bool { _, closes := s.usesChannel(); return closes }),
		"carries nothing in this step": fact(isIdle),
		"empty; %s waits on it": fact(func(s *statement) bool {
			isBusy := s.asked == "stopc" && s.subject().Up && s.subject().Stage != view.NoStage
			return isIdle(s) && !s.isGone() && !isBusy
		}),
		"empty; the proposal loop waits on it": fact(func(s *statement) bool {
			return isIdle(s) && !s.isGone() && (s.asked == "proposeC" || s.asked == "confChangeC")
		}),
		"locked for reading in this step": general("raftexample: kvstore.Lookup, kvstore.getSnapshot", reads),
		"locked for writing in this step": general("raftexample: kvstore.readCommits, kvstore.recoverFromSnapshot", writes),
		"not locked":                      fact(func(s *statement) bool { return !reads(s) && !writes(s) }),
		"%s, term %d, commit %d": fact(func(s *statement) bool {
			n := s.subject()
			return s.args[0] == n.Role && s.number(1) == n.Term && s.number(2) == n.Commit
		}),
	}
}

func insidePlaceChecks() checks {
	return checks{
		"listens":     fact(func(s *statement) bool { return s.subject().Up || s.subject().Stage == view.LoadStore }),
		"not started": fact(func(s *statement) bool { return s.subject().Starting() || s.subject().WaitsForNil }),
		"not running": fact((*statement).isGone),
		"next: ":      fact((*statement).showsNextCalls),
	}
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

// requests is callsOn for the request of a client to a node that serves clients.
func requests(function string, kind view.RequestKind) check {
	return callsOn(function, func(s *statement, e *view.Event) bool {
		return e.Kind == view.Proposed && e.Request().Kind == kind && !s.subject().WaitsForNil
	})
}

func insideClientChecks() checks {
	return checks{
		"reads the client's HTTP request": callsOn("httpKVAPI.ServeHTTP", func(s *statement, e *view.Event) bool {
			return slices.Contains([]view.EventKind{view.ConfigProposed, view.Proposed, view.Got}, e.Kind) && !s.subject().WaitsForNil
		}),
		"raftexample answers 204 here, and does not wait for the commit": callsOn("httpKVAPI.ServeHTTP", func(s *statement, e *view.Event) bool {
			return (e.Kind == view.Proposed || e.Kind == view.ConfigProposed) && !s.hasEvents(s.id, view.Refused)
		}),
		"has not begun to listen, so the client gets no connection": callsOn("main", func(s *statement, e *view.Event) bool {
			return e.Kind == view.Refused && s.subject().WaitsForNil
		}),
		"encodes key and value with gob":                                        requests("kvstore.Propose", view.PutRequest),
		"gives raft the put from proposeC":                                      requests("raftNode.serveChannels", view.PutRequest),
		"asks the leader for a read index; raftexample does not do this":        requests("it has no call of node.ReadIndex", view.ReadRequest),
		"reads the map of this node, which can be stale":                        callsAt("kvstore.Lookup", view.Got),
		"answers without asking raft":                                           callsAt("httpKVAPI.ServeHTTP", view.Got),
		"gives raft the change from confChangeC; the kvstore has no part in it": callsAt("raftNode.serveChannels", view.ConfigProposed),
	}
}

func insideCallChecks() checks {
	stops := func(function string, causes ...view.StopCause) check {
		return callsOn(function, func(s *statement, e *view.Event) bool {
			return slices.Contains(causes, e.StopCause()) && !s.stopsBetweenStages()
		})
	}
	crashes := func(how string) check {
		return callsOn("it has no handler for signals", func(_ *statement, e *view.Event) bool {
			return e.Kind == view.Crashed && e.Reason.String() == how
		})
	}
	publishes := func(puts bool) check {
		return callsOn("raftNode.publishEntries", func(s *statement, e *view.Event) bool {
			return e.Kind == view.Published && (eventIn([]*view.Step{s.step(s.at)}, s.id, view.Applied) != nil) == puts
		})
	}
	savesSnapshot := func(part string, holds func(s *statement) bool) check {
		return callsOn("raftNode.saveSnap", func(s *statement, e *view.Event) bool {
			return e.Kind == view.TriggeredSnapshot && holds(s) || e.Kind == view.SavedSnapshot && strings.HasPrefix(e.Reason.String(), part)
		})
	}
	recordFirst := func(s *statement) bool { return s.subject().Broken.Has(rule.SnapshotRecordBeforeFile) }
	return checks{
		"is added by the lab if wal.Save has not fsynced after a snapshot": callsOn("it has no call of wal.Sync", func(s *statement, e *view.Event) bool {
			return e.Kind == view.SavedWAL && e.Synced && s.lastReady().Snapshot != nil
		}),
		"is added by the lab; raftexample's loop lacks it": callsOn("only replayWAL calls SetHardState", func(s *statement, e *view.Event) bool {
			return e.Kind == view.AppendedStorage && !raft.IsEmptyHardState(s.lastReady().Hard)
		}),
		"proposes no-op entries; raftexample does not do this":                        callsAt("it proposes only puts and changes", view.Filled),
		"starts an election at once; raftexample does not do this":                    callsAt("it has no call of node.Campaign", view.Campaigned),
		"makes a follower forget its leader; raftexample does not do this":            callsAt("it has no call of node.ForgetLeader", view.ToldToForget),
		"sends a snapshot for which raft has not asked; raftexample does not do this": callsAt("it sends only the messages of a Ready", view.SentByHand),
		"raftexample does not use AsyncStorageWrites. The view \"ready\" shows the lanes of these nodes, and their code.": general(
			"raftexample: raft.Config in startRaft", func(s *statement) bool { return s.lab.Settings().Async }),
		"asks the leader to hand over; raftexample does not do this":     callsAt("it has no call of node.TransferLeadership", view.TransferStarted),
		"returns what raft asks the program to do next":                  callsAt("raftNode.serveChannels", view.Took),
		"gives HardState and Entries to the WAL":                         callsAt("raftNode.serveChannels", view.SavedWAL),
		"gives raft its saved log back, in memory":                       callsAt("raftNode.serveChannels", view.AppendedStorage),
		"replaces raft's log in memory by the snapshot":                  callsAt("raftNode.serveChannels", view.AppliedSnapshot),
		"sends nil on commitC, so that the store loads the snapshot":     callsAt("raftNode.publishSnapshot", view.AppliedSnapshot),
		"sends the messages to the other nodes":                          callsAt("raftNode.serveChannels", view.Sent),
		"sends the committed puts on commitC":                            publishes(true),
		"reads the committed entries; none of them is a put for commitC": publishes(false),
		"drops the entries that are applied already":                     callsAt("raftNode.publishEntries", view.SkippedApplied),
		"decodes the entry and writes the key into the map":              callsAt("kvstore.readCommits", view.Applied),
		"tells raft the new configuration":                               callsAt("raftNode.publishEntries", view.ConfigChanged),
		"connects to a new member, or forgets a removed one":             callsAt("raftNode.publishEntries", view.ConfigChanged),
		"returns the map as JSON":                                        callsAt("kvstore.getSnapshot", view.TriggeredSnapshot),
		"removes old entries from MemoryStorage":                         callsAt("raftNode.maybeTriggerSnapshot", view.Compacted),
		"tells raft that the Ready is done":                              callsAt("raftNode.serveChannels", view.Advanced),
		"gives the message to raft: node.Step":                           callsAt("raftNode.Process", view.Delivered),
		"tells raft that a node cannot be reached":                       callsAt("raftNode.ReportUnreachable", view.Unreachable),
		"tells raft whether the snapshot has arrived":                    callsAt("raftNode.ReportSnapshot", view.SnapshotReported),
		"ends the process at once; only the files are left":              crashes("crashed"),
		"ends the process at once; only the fsynced data is left":        crashes("lost power"),
		"ends the process at once; nothing is closed":                    stops("log.Fatal", view.StoppedByFailure),
		"finds the removal of this node, and ends the loop":              stops("raftNode.publishEntries", view.StoppedByRemoval),

		"sets snapshotIndex": callsAt("raftNode.maybeTriggerSnapshot", view.TriggeredSnapshot),
		"would finish its stages first; raftviz stops at once":  general("raftexample: raftNode.serveChannels", (*statement).stopsBetweenStages),
		"finds that proposeC is closed":                         stops("raftNode.serveChannels", view.StoppedByUser),
		"closes stopc, which ends the event loop":               stops("raftNode.serveChannels", view.StoppedByUser),
		"closes httpstopc, which ends serveRaft":                stops("raftNode.stopHTTP", view.StoppedByRemoval, view.StoppedByUser),
		"closes httpdonec, for which stopHTTP waits":            stops("raftNode.serveRaft", view.StoppedByRemoval, view.StoppedByUser),
		"closes commitC, which ends readCommits":                stops("raftNode.stop", view.StoppedByRemoval, view.StoppedByUser),
		"closes errorC, which ends main":                        stops("raftNode.stop", view.StoppedByRemoval, view.StoppedByUser),
		"closes applyDoneC, because the map has the puts":       callsAt("kvstore.readCommits", view.Applied),
		"writes the snapshot file":                              savesSnapshot("the file", func(*statement) bool { return true }),
		"writes the snapshot's record in the WAL":               savesSnapshot("the file, then", func(s *statement) bool { return !recordFirst(s) }),
		"writes the record in the WAL before the snapshot file": savesSnapshot("the WAL's record", recordFirst),

		"advances raft's clock, every 100 ms": callsOn("raftNode.serveChannels", func(_ *statement, e *view.Event) bool {
			return e.Kind == view.Ticked && !e.IsTickOf(view.StallTimer)
		}),
		"takes a snapshot after snapCount entries": callsOn("raftNode.maybeTriggerSnapshot", func(s *statement, e *view.Event) bool {
			return e.Kind == view.TriggeredSnapshot && s.step(s.at).Stage == view.TriggerSnapshot
		}),
		"takes a snapshot early, because a user has asked for it": callsOn("raftNode.maybeTriggerSnapshot", func(s *statement, e *view.Event) bool {
			return e.Kind == view.TriggeredSnapshot && s.step(s.at).Kind == view.KindControl
		}),
		"puts the current ConfState into the MsgSnap": callsOn("raftNode.processMessages", func(s *statement, e *view.Event) bool {
			isSnapshot := func(m *view.Message) bool { return m.Type == raftpb.MsgSnap }
			return e.Kind == view.Sent && slices.ContainsFunc(e.Ready().Messages, isSnapshot) && !s.subject().Broken.Has(rule.SkipSnapshotConfState)
		}),
	}.and(elsewhere("reads a message of another node from the network"))
}

// startsIn reports whether the subject runs a stage of its start in the step, by itself or as a part of a whole start.
func (s *statement) startsIn(stage view.Stage) bool {
	step := s.step(s.at)
	return step.Stage == stage && s.hasEvents(s.id, view.Recovered) || step.Stage == view.NoStage && s.hasEvents(s.id, view.Started)
}

func insideStartChecks() checks {
	in := func(function string, stage view.Stage) check {
		return general("raftexample: "+function, func(s *statement) bool { return s.startsIn(stage) })
	}
	return checks{
		"starts startRaft in a goroutine, and returns the channels":  in("newRaftNode", view.LoadSnapshot),
		"creates the snapshotter and starts everything else":         in("raftNode.startRaft", view.LoadSnapshot),
		"opens the WAL at the position of the snapshot":              in("raftNode.openWAL", view.OpenWAL),
		"reads the HardState and the entries":                        in("raftNode.replayWAL", view.ReadWAL),
		"fills MemoryStorage with snapshot, HardState and entries":   in("raftNode.replayWAL", view.FillStorage),
		"starts raft with the content of MemoryStorage":              in("raftNode.startRaft", view.StartNode),
		"starts the transport, and adds each other URL of peers":     in("raftNode.startRaft", view.StartNode),
		"starts serveRaft and serveChannels":                         in("raftNode.startRaft", view.StartNode),
		"loads the snapshot if there is one, and starts readCommits": in("newKVStore", view.LoadStore),
		"hands the snapshotter to main": general("raftexample: raftNode.startRaft", func(s *statement) bool {
			return s.startsIn(view.StartNode) && !s.startsOld() || s.startsIn(view.LoadSnapshot) && s.startsOld()
		}),
		"begins to listen for clients": general("raftexample: serveHTTPKVAPI", func(s *statement) bool {
			return (s.startsIn(view.LoadStore) || s.getsNilAfterReplay()) && !s.subject().WaitsForNil
		}),
	}
}

// getsNilAtStart reports whether the subject starts in the old way from a WAL that has no entries after the snapshot.
func (s *statement) getsNilAtStart() bool {
	return s.startsIn(view.LoadStore) && s.subject().Broken.Has(rule.WaitForNil) && s.lastIndex() == 0
}

// getsNilAfterReplay reports whether the subject waited for a nil, and publishes the last entry of its replay in the step.
func (s *statement) getsNilAfterReplay() bool {
	if s.step(s.at).Stage != view.Publish || s.step(s.at).Node != s.id {
		return false
	}
	_, started := s.lastEventOn(view.Started)
	before, last := s.step(s.at-1).View.Node(s.id), s.step(started).View.Node(s.id).Disk.Last
	return before.WaitsForNil && before.Applied < last && last <= s.subject().Applied
}

// insideNilChecks are about raftexample up to etcd 3.4, and about the nil that later versions still have.
func insideNilChecks() checks {
	const source = "raftexample 3.4: newKVStore, kvstore.readCommits"
	getsNil := func(s *statement) bool { return s.getsNilAtStart() || s.getsNilAfterReplay() }
	endsReplay := general(source, func(s *statement) bool { return getsNil(s) && !s.subject().WaitsForNil })
	return checks{
		"calls readCommits itself, to wait for the end of the replay": general(source, func(s *statement) bool {
			return s.startsIn(view.LoadSnapshot) && s.startsOld()
		}),
		"sends nil at once, because the WAL has no entries to replay": general("raftexample 3.4: raftNode.replayWAL", (*statement).sendsNilAtStart),
		"sends nil after the entry at lastIndex":                      general("raftexample 3.4: raftNode.publishEntries", (*statement).getsNilAfterReplay),
		`takes the nil as "load the snapshot", and waits on commitC again`: general(source, func(s *statement) bool {
			return s.hasEvents(s.id, view.AppliedSnapshot) || getsNil(s) && s.subject().WaitsForNil
		}),
		`finds no snapshot file, and takes the nil as "the replay is done"`: endsReplay,
		"starts readCommits a second time, in a goroutine":                  endsReplay,
		"newKVStore waits for ever in the first readCommits: nil loads the snapshot": general(source, func(s *statement) bool {
			return s.subject().WaitsForNil && s.subject().Disk.Snapshot > 0
		}),
		"newKVStore waits in the first readCommits for the nil that ends the replay": fact(func(s *statement) bool { return s.subject().WaitsForNil }),
	}
}
