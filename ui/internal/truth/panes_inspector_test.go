package truth

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/inspect"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "pane of the inspector", source: []string{"ui/internal/inspect/", "ui/internal/summary/"}, steps: paneSteps, speak: speakOfItems,
		checks: inspectedItemChecks().and(wording("tick %d", "raft's counters, before and after", "%d → %d", "%d (randomized)"), inspectedEntryChecks(), inspectedStepChecks(), inspectedFileChecks(), inspectedFateChecks(), operationReasonChecks(),
			inspectorRunChecks(), inspectedAnswerChecks(), inspectedDiskChecks(), elsewhere("asked in step %d, at index %d"),
			wording(" ", ", ", " · ", "#%d", "%s (%s)", "%s of %v", "%s.", "%s: %s", "%v, %s", "%v %s", "HardState", "Snapshot %s", "WAL record %d", "a stage",
				"as raft logs it", "Here: %s.", "%s; the Raft paper calls it %s", "old voters", "new voters", "term %d", "after a crash", "after a power loss", "allocated", "arrives", "cause", "configuration", "delivery", "disk", "empty", "end", "ended in", "entry", "event", "result",
				"events of step %d", "failure", "file %s", "first record", "index %d", "key %s", "message", "message #%d", "node", "on the nodes",
				"operations, newest first", "outcome", "position", "progress", "progress of %v", "quorum", "request", "request %d", "see also",
				"value", "written by", "read by", "outline", "outline up to etcd %s", "next step", "none", "on %v at step %d", "segment of the WAL", "sent", "snapshot file", "state, as in the Raft paper", "step", "store", "the configuration", "used", "violation", "what the words mean", "why"),
			elsewhere("%d to %d", "its entries are unknown", "is committed", "place", "state", "the line in the log", "time", "unknown")),
	})
}

// inspectedDiskChecks compares the values of a node's disk with the records in its real files.
func inspectedDiskChecks() checks {
	isIn := func(where disk.Where) check {
		return fact(func(s *statement) bool {
			files := s.realFiles(s.inspected().Node)
			before, with, all := savedValues(files, where-1), savedValues(files, where), savedValues(files, disk.Buffered)
			for i, synced := range savedValues(files, disk.Synced) {
				isNew := all[i] == s.text(0) && with[i] == all[i] && before[i] != all[i]
				if isNew && synced == s.text(1) {
					return true
				}
			}
			return false
		})
	}
	return checks{"%v in the buffer, %v on disk": isIn(disk.Buffered), "%v in the OS cache, %v on disk": isIn(disk.HandedOver)}
}

// savedValues returns the last index, the term, the vote and the commit index in the records that are at least as durable as where.
func savedValues(files *disk.Listing, where disk.Where) [4]string {
	var hard raftpb.HardState
	var last, snapshot uint64
	records := slices.DeleteFunc(slices.Clone(files.Records), func(r disk.Record) bool { return r.Where > where })
	for _, r := range records {
		switch r.Kind {
		case disk.KindHardState:
			hard = r.Hard
		case disk.KindEntry:
			last = r.Index
		}
	}
	for _, r := range records {
		if r.Kind == disk.KindSnapshot && r.Index <= hard.Commit {
			snapshot = max(snapshot, r.Index)
		}
	}
	vote := "none"
	if hard.Vote != 0 {
		vote = view.NodeID(hard.Vote).String()
	}
	return [4]string{fmt.Sprint(max(last, snapshot)), fmt.Sprint(hard.Term), vote, fmt.Sprint(hard.Commit)}
}

// inspected is the field `more` of the inspector's topics.
type inspected struct {
	frame.Item
	f *frame.Frame
}

func (s *statement) inspected() inspected { return s.more.(inspected) }

// speakOfItems describes the items of one node, and the newest messages, operations and events.
func speakOfItems(m *moment) {
	n := m.v.Nodes[m.at%len(m.v.Nodes)]
	f := m.pastPaneFrame()
	f.Selected, f.Ready = n.ID, frame.ReadySteps(f.Step, n.ID, 0, m.at)
	f.Disk = m.frame(frame.DiskPage, n.ID).Disk
	describe := func(item frame.Item) {
		m.listen(topic{asked: fmt.Sprintf("inspect %+v", item), id: item.Node, index: item.Number, more: inspected{item, f}}, func() {
			inspect.Describe(f, item).Text()
			if i, ok := f.Summary.Find(item.Step, item.Number); ok && item.Kind == frame.Operation {
				say.English(f.Summary.Operations[i].FateAt(m.at))
			}
		})
	}
	for _, item := range slices.Concat(itemsOfNode(n, f.Disk.Listing), m.itemsOfCluster()) {
		if hasNoPane := item.Kind == frame.Key || item.Kind == frame.Stage; m.isOfProgram() && hasNoPane {
			continue
		}
		describe(item)
	}
	if f.Causes.EndsWithoutReady(n.ID) {
		f.Ready = nil
		describe(frame.Item{Kind: frame.Node, Node: n.ID})
	}
	older := *f
	f, older.Oldest = &older, m.at
	describe(frame.Item{Kind: frame.Moment, Step: m.at / 2})
}

func itemsOfNode(n *view.Node, files *disk.Listing) []frame.Item {
	items := []frame.Item{
		{Kind: frame.Node}, {Kind: frame.Member, Number: 1}, {Kind: frame.Stage, Number: uint64(max(n.Stage, view.SaveWAL))},
		{Kind: frame.Entry, Number: n.Log.Last() + 1},
	}
	for _, name := range []string{"SoftState", "HardState", "ReadStates", "Entries", "Snapshot", "CommittedEntries", "Messages"} {
		items = append(items, frame.Item{Kind: frame.ReadyField, Name: name})
	}
	// The checks of a record need two branches, so only the files of every fourth length are described.
	if files != nil && len(files.Records)%4 == 1 {
		items = append(items, frame.Item{Kind: frame.Record, Number: uint64(len(files.Records))}, frame.Item{Kind: frame.File, Name: files.Segments[0].Name})
	}
	for i := range items {
		items[i].Node = n.ID
	}
	return items
}

func (m *moment) itemsOfCluster() []frame.Item {
	items := []frame.Item{{Kind: frame.Key, Name: "x"}, {Kind: frame.Moment, Step: m.at}, {Kind: frame.Event, Step: m.at}}
	if s := m.step(m.at); s.Kind == view.KindTake { // its row in the table of Readies
		items = append(items, frame.Item{Kind: frame.Event, Node: s.Node, Step: m.at})
	}
	for _, n := range m.v.Nodes {
		items = append(items, frame.Item{Kind: frame.Configuration, Node: n.ID})
		for _, index := range tellingIndexes(m.v, n) {
			items = append(items, frame.Item{Kind: frame.Entry, Node: n.ID, Number: index})
		}
	}
	for _, flying := range m.v.Messages[max(len(m.v.Messages)-2, 0):] {
		items = append(items, frame.Item{Kind: frame.Message, Step: m.at, Number: uint64(flying.ID)})
	}
	for _, r := range m.requestsUpTo(m.at) {
		items = append(items, frame.Item{Kind: frame.Operation, Node: r.Node, Step: r.Step, Number: r.ID})
	}
	return items
}

// inspectedRequest returns the request of an operation, or of a row in the description of a key.
func (s *statement) inspectedRequest() *view.Request {
	if row := s.after("%v, %s"); row != nil {
		return row.args[0].(*view.Request)
	}
	return s.requestsUpTo(s.inspected().Step)[len(s.requestsUpTo(s.inspected().Step))-1]
}

// inspectedReady returns the newest Ready of the inspected node.
func (s *statement) inspectedReady() *view.Ready {
	if s.lab.Settings().Async && s.lanesOf(s.id).last != nil { // the one on which a lane has worked last
		return s.lanesOf(s.id).last.Ready
	}
	for step := s.at; ; step-- {
		if rd := s.step(step).View.Node(s.id).Ready; rd != nil {
			return rd
		}
	}
}

func inspectedItemChecks() checks {
	const appliedUpTo = "%s   (applied up to %d)"
	withStore := func(s *statement, place int) *view.Node {
		return s.v.Node(s.v.Where(func(n *view.Node) bool { return n.Up || n.Applied > 0 })[place])
	}
	isQuorumOf := func(s *statement, arg int, voters []view.NodeID) bool {
		return s.int(arg+1) == len(voters) && s.int(arg) == len(voters)/2+1 && s.int(arg) <= len(voters)
	}
	return checks{
		"%d more":                               fact(func(s *statement) bool { return s.subject().KV.Len() == 12+s.int(0) }),
		"progress of %v on leader %v":           fact(func(s *statement) bool { return leads(s.node(1)) && progressOf(s.node(1), s.nodeID(0)) != nil }),
		"the configuration that %v has applied": fact(func(s *statement) bool { return s.node(0).Up }),
		"the first members of %v": fact(func(s *statement) bool {
			return !s.node(0).Up && s.node(0).Config.String() == s.step(0).View.Node(s.nodeID(0)).Config.String()
		}),
		"the configuration in the snapshot of %v": fact(func(s *statement) bool {
			return !s.node(0).Up && (s.node(0).Disk.Snapshot > 0 || len(s.node(0).Config.Voters) == 0)
		}),
		"%d of %d voters": general("quorum.MajorityConfig.VoteResult", func(s *statement) bool {
			return isQuorumOf(s, 0, s.subject().Config.Voters) && len(s.subject().Config.Outgoing) == 0
		}),
		"%d of %d old voters, and %d of %d new voters": general("quorum.JointConfig.VoteResult", func(s *statement) bool {
			return isQuorumOf(s, 0, s.subject().Config.Outgoing) && isQuorumOf(s, 2, s.subject().Config.Voters)
		}),
		appliedUpTo: fact(func(s *statement) bool {
			n := withStore(s, s.countEarlier(appliedUpTo))
			value, found := n.KV.Get(s.inspected().Name)
			return n.Applied == s.number(1) && (!found || value == s.text(0))
		}),
		"no value": fact(func(s *statement) bool {
			_, found := withStore(s, s.countEarlier(appliedUpTo)-1).KV.Get(s.inspected().Name)
			return !found
		}),
		"Ready #%d": fact(func(s *statement) bool { return s.inspectedReady().Number == s.int(0) }),
		"Ready #%d of %v": fact(func(s *statement) bool {
			if s.inspected().Kind == frame.Event {
				return s.step(s.at).Events[0].Index == s.number(0) && s.args[1] == s.step(s.at).Node
			}
			return s.inspectedReady().Number == s.int(0) && s.args[1] == s.id
		}),
		"the Ready that waits on %v":        fact(func(s *statement) bool { return s.node(0).ReadyWaiting }),
		"a start has stages, but no fields": fact(func(s *statement) bool { return s.inspectedReady().Number == 0 }),
		"start of %v":                       fact(func(s *statement) bool { return s.inspectedReady().Number == 0 }),
		"It does not exist at step %d. Press %s or %s to go back to an earlier step.": fact(func(s *statement) bool {
			n, kind := s.subject(), s.inspected().Kind
			return s.int(0) == s.at && (kind == frame.Member && progressOf(n, 1) == nil || kind == frame.ReadyField && n.Ready == nil)
		}),
	}
}

// entryStatusFormats has the texts that say what a node has at the index of an entry. Each node gets one.
var entryStatusFormats = []string{
	"compacted: the snapshot replaces it", "no: its snapshot has %v instead", "no: its log ends at index %d", "no: it has %s at this index",
	"its log is compacted up to index %d", "is committed", "its entries are unknown",
	"not committed, as far as the node knows", "applied, but not committed, as far as the node knows", "committed and applied", "committed, not applied yet",
}

// entryOnNode checks the status of the inspected entry on a node.
func entryOnNode(holds func(s *statement, n *view.Node, e *raftpb.Entry) bool) func(*statement) bool {
	return func(s *statement) bool {
		return holds(s, s.v.Nodes[s.countEarlier(entryStatusFormats...)], s.subject().Log.Entry(s.index))
	}
}

func hasSameEntry(n *view.Node, e *raftpb.Entry) bool {
	own := n.Log.Entry(e.Index)
	return own != nil && own.Term == e.Term && bytes.Equal(own.Data, e.Data)
}

func inspectedEntryChecks() checks {
	hasIt := func(committed, applied bool) check {
		return fact(entryOnNode(func(_ *statement, n *view.Node, e *raftpb.Entry) bool {
			return hasSameEntry(n, e) && n.Commit >= e.Index == committed && n.Applied >= e.Index == applied
		}))
	}
	return checks{
		"%v has compacted its log up to %s. The snapshot replaces this entry.": fact(func(s *statement) bool {
			l := s.node(0).Log
			return s.text(1) == fmt.Sprintf("%d/%d", l.CompactedTerm, l.Compacted) && s.hasSnapshotOf(s.node(0), s.index)
		}),
		"%v has no entry at this index. Its log ends at index %d.": fact(func(s *statement) bool {
			return s.node(0).Log.Last() == s.number(1) && s.index > s.number(1)
		}),
		"compacted: the snapshot replaces it": fact(entryOnNode(func(s *statement, n *view.Node, e *raftpb.Entry) bool {
			// Log Matching (Raft 5.3): a log with the last entry of the snapshot has all the others too.
			isInSnapshot := s.subject().Log.Term(n.Log.Compacted) == n.Log.CompactedTerm
			return n.Log.Compacted >= e.Index && (isInSnapshot || s.wasCommitted(e.Term, e.Index))
		})),
		"its log is compacted up to index %d": fact(entryOnNode(func(s *statement, n *view.Node, e *raftpb.Entry) bool {
			return n.Log.Compacted == s.number(0) && n.Log.Compacted >= e.Index
		})),
		"no: its snapshot has %v instead": fact(entryOnNode(func(s *statement, n *view.Node, e *raftpb.Entry) bool {
			return n.Log.Compacted >= s.number(1) && s.replacesEntry(s.number(0), s.number(1), e.Term, e.Index)
		})),
		"no: its log ends at index %d": fact(entryOnNode(func(s *statement, n *view.Node, e *raftpb.Entry) bool {
			return n.Log.Last() == s.number(0) && n.Log.Last() < e.Index
		})),
		"no: it has %s at this index": fact(entryOnNode(func(s *statement, n *view.Node, e *raftpb.Entry) bool {
			own := n.Log.Entry(e.Index)
			return !hasSameEntry(n, e) && s.text(0) == positionOfEntry(own)+" "+strings.TrimPrefix(spellChange(own), "put ")
		})),
		"not committed, as far as the node knows": hasIt(false, false), "applied, but not committed, as far as the node knows": hasIt(false, true),
		"committed, not applied yet": hasIt(true, false), "committed and applied": hasIt(true, true),
		"%s; not on its disk yet": prediction(entryOnNode(func(s *statement, n *view.Node, e *raftpb.Entry) bool { return s.isLostInCrash(n, e.Index) })),
	}
}

func inspectedStepChecks() checks {
	// hasMessage reports whether an event of one of some kinds in step s.int(0) has the inspected message.
	hasMessage := func(s *statement, kinds ...view.EventKind) bool {
		isIt := func(m *view.Message) bool { return uint64(m.ID) == s.index }
		return slices.ContainsFunc(s.step(s.int(0)).Events, func(e view.Event) bool {
			if rd := e.Ready(); rd != nil {
				return slices.Contains(kinds, e.Kind) && slices.ContainsFunc(rd.Messages, isIt)
			}
			return slices.Contains(kinds, e.Kind) && isIt(e.Message())
		})
	}
	return checks{
		"#%d %v %v → %v": fact(func(s *statement) bool {
			messages := say.Each(s.v.Messages, func(m view.InFlight) *view.Message { return m.Message })
			if rd := readyTakenIn(s.step(s.at)); rd != nil && s.inspected().Kind == frame.Event {
				messages = append(rd.PeerResponses(), rd.Messages...)
			}
			return slices.ContainsFunc(messages, func(m *view.Message) bool {
				return m.ID == s.int(0) && m.Type == s.args[1] && m.From == s.nodeID(2) && m.To == s.nodeID(3)
			})
		}),
		"%s, step %d": fact(func(s *statement) bool { return s.step(s.int(1)).Events[s.index].Kind == s.args[0] }),
		"step %d: %s": fact(func(s *statement) bool { return hasMessage(s, view.Delivered, view.Dropped, view.Lost) }),
		"step %d": fact(func(s *statement) bool {
			switch item := s.inspected(); item.Kind {
			case frame.Message:
				return hasMessage(s, view.Sent, view.SentByHand)
			case frame.Operation:
				_, acknowledged := s.endOfRequest(s.inspectedRequest(), view.Acknowledged)
				isReplaced := s.after("acknowledged, but %s") != nil
				return item.Step <= s.int(0) && s.int(0) <= s.at && (acknowledged == 0 || acknowledged == s.int(0) || isReplaced)
			case frame.Key:
				return s.step(s.int(0)).Events[0].Kind == view.Got
			default:
				return s.int(0) == item.Step
			}
		}),
		"Step %d is not kept any more. Only the steps %d-%d are kept.": fact(func(s *statement) bool {
			return s.int(0) < s.int(1) && s.int(1) == s.inspected().f.Oldest && s.int(2) == s.lab.Len()-1
		}),
	}
}

// survivesAsRecord reports whether the inspected WAL record is still there after the crash that its row is about.
func (s *statement) survivesAsRecord() bool {
	how := ""
	if s.after("after a power loss") != nil {
		how = "power"
	}
	b := s.afterCrashOfAll(how)
	if n := s.subject(); how != "" && !n.Up && !n.Starting() { // only a node that runs can lose power
		b = remember(s.moment, fmt.Sprint("power loss of ", s.id), func() *branch {
			b := s.replay()
			b.do("restart %d slowly", s.id) // its first stage writes nothing
			b.do("crash %d power", s.id)
			return b
		})
	}
	files, err := act.ListFiles(b.lab.Sim, s.id, b.lab.Len()-1)
	return err == nil && uint64(count(files.Records, func(r disk.Record) bool { return r.Where != disk.NeverWritten })) >= s.index
}

func inspectedFileChecks() checks {
	return checks{
		"These are the files at step %d.": fact(func(s *statement) bool { return s.int(0) == s.at }),
		"still there":                     prediction((*statement).survivesAsRecord),
		"%d bytes": fact(func(s *statement) bool {
			segment := s.inspected().f.Disk.Listing.Segments[0]
			if s.after("allocated") != nil {
				return s.int(0) == segment.Bytes
			}
			return s.inspected().Kind != frame.File || s.int(0) == segment.Used
		}),
		"%d bytes: %s": fact(func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool {
				isIt := func(m *view.Message) bool { return m.Snapshot != nil && len(m.Snapshot.Data) == s.int(0) }
				rd := e.Ready()
				return rd != nil && slices.ContainsFunc(rd.Messages, isIt) || e.Kind == view.SentByHand && isIt(e.Message())
			})
			return e != nil
		}),
	}
}

func inspectedFateChecks() checks {
	return checks{
		"pending": fact(ofRequest(requestIsPending)),
		"≠ stale": fact(func(s *statement) bool { return s.later[0].format == "%v had %s" }),
		"refused": prediction(ofRequest(requestWasRefused)),
		"acknowledged": fact(ofRequest(func(s *statement, r *view.Request) bool {
			e, _ := s.endOfRequest(r, view.Acknowledged)
			return e != nil || r.Kind == view.GetRequest
		})),
		"overwritten": fact(ofRequest(func(s *statement, r *view.Request) bool { return len(s.entriesOfPut(r)) > 0 && !s.isPutCommitted(r) })),
		"lost": prediction(func(s *statement) bool {
			if s.inspected().Kind == frame.Record {
				return !s.survivesAsRecord()
			}
			return ofRequest(requestIsUnanswered)(s)
		}),
	}
}

// hasLedToNoReady reports whether the shown step has given the node nothing for a Ready. That step can be its first start.
func hasLedToNoReady(s *statement) bool {
	c := s.calledIn(s.at, s.id)
	if c.was == nil {
		return !c.now.ReadyWaiting && c.now.Ready == nil
	}
	return c.changesNoReady()
}

// inspectedAnswerChecks has the titles of the answers about a node. The speakers "causes" and "why" have their sentences.
func inspectedAnswerChecks() checks {
	return checks{
		"why no Ready":       fact(hasLedToNoReady),
		"why a Ready waits":  fact(func(s *statement) bool { return s.subject().ReadyWaiting }),
		"why Ready #%d":      fact(func(s *statement) bool { return s.inspected().f.ShownReady().Number == s.int(0) }),
		"why not committed":  fact(func(s *statement) bool { return s.subject().Log.Entry(s.subject().Commit+1) != nil }),
		"why next has moved": fact(func(s *statement) bool { return slices.ContainsFunc(s.v.Nodes, leads) }),
	}.and(wording("%s"))
}
