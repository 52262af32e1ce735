package debugger

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/screen"
	"raftviz/ui/screen/keyaction"
)

// This file leads through a tour of raftexample. The tour runs its commands on a new branch, and then opens the walk at some of
// the recorded lines.

// lineTour is a tour through the lines of raftexample.
type lineTour struct {
	title say.Word
	// scene has the commands that start the cluster and prepare it. action has those whose lines the stops show.
	scene, action []string
	stops         []tourStop
	// filesStop is the number of the stop that shows its node's files instead of its line, 0 for none.
	filesStop int
	// next says what the user can do after the last stop.
	next func(m *screen.Model) string
}

// tourStop is the first run of a line, from the step of the stop before it on.
type tourStop struct {
	node view.NodeID
	// function is as in linelog.Line. call is a part of the line.
	function, call string
	says           say.Word
}

// tourRun is a tour whose commands have run. The zero value is no tour.
type tourRun struct {
	*lineTour
	lab *cluster.Lab
	// lines has the line of each stop. at is the index of the last one that was shown, and end the tour's last step.
	lines   []*linelog.Line
	at, end int
}

// close ends the tour. Its cluster stays.
func (r *tourRun) close() { *r = tourRun{} }

// ToursTitle is the heading of the tours.
const ToursTitle say.Word = "tours of raftexample"

// TourItems returns an item for each tour.
func (d *Tool) TourItems(m *screen.Model) (items []screen.Item) {
	for i := range lineTours {
		t := &lineTours[i]
		items = append(items, screen.Item{Key: strconv.Itoa(i + 1), Does: m.Say(t.title), Name: m.F("%d stops", len(t.stops)), Act: screen.Queued(func(m *screen.Model) { d.startTour(m, t) })})
	}
	return items
}

// openTours opens the menu with which raftexample begins.
func (d *Tool) openTours(m *screen.Model) {
	m.OpenMenu(screen.Menu{Title: m.Say(ToursTitle), Items: func(m *screen.Model) []screen.Item {
		return append(d.TourItems(m), screen.Item{Key: "0", Does: m.T("no tour: step it yourself"), Act: func(*screen.Model) {}})
	}})
}

// startTour runs the commands of a tour, and shows its first stop. The user's earlier cluster stays on its branch.
func (d *Tool) startTour(m *screen.Model, t *lineTour) {
	if m.Home != nil {
		screen.CloseHome(m)
	}
	if m.Status.Refuse(screen.WhyNoLines(m)) {
		return
	}
	m.Pause()
	hadWork := m.Work.Exists(m)
	run := func(lines []string, then func()) {
		m.RunLines(screen.ReadLines(lines...), !hadWork, func(screen.Outcome) { then() }, session.WithoutOutput, session.WithoutBreakpoints)
	}
	run(t.scene, func() {
		first := 0
		if len(t.scene) > 1 {
			first = m.Viewer.At() + 1
		}
		run(append(d.linesToNameTour(m), t.action...), func() { d.showFirstStop(m, t, first) })
	})
}

// linesToNameTour returns the commands that give the shown branch the name of a tour. They delete the branch of the last tour,
// unless the user has changed it.
func (d *Tool) linesToNameTour(m *screen.Model) (lines []string) {
	taken := map[string]bool{}
	for _, b := range m.Viewer.State().Branches {
		if b.Name == d.tourBranch {
			lines = append(lines, "delete-branch "+b.Name)
		} else {
			taken[b.Name] = true
		}
	}
	name := "tour"
	for i := 2; taken[name]; i++ {
		name = "tour-" + strconv.Itoa(i)
	}
	return append(lines, "rename-branch "+m.Viewer.State().Branch.Name+" "+name)
}

// noteChangeOfTour makes the branch of the last tour the user's own, if a command has changed it.
func (d *Tool) noteChangeOfTour(m *screen.Model, before []session.Branch) {
	newestIn := func(branches []session.Branch) int {
		if i := slices.IndexFunc(branches, func(b session.Branch) bool { return b.Name == d.tourBranch }); i >= 0 {
			return branches[i].Newest
		}
		return -1
	}
	if d.tourBranch != "" && newestIn(before) != newestIn(m.Viewer.State().Branches) {
		d.tourBranch = ""
	}
}

// showFirstStop finds the lines of the stops, from a step on.
func (d *Tool) showFirstStop(m *screen.Model, t *lineTour, step int) {
	run := tourRun{lineTour: t, lab: m.Viewer.Lab(), end: m.Viewer.Newest()}
	for _, stop := range t.stops {
		log := logOf(m, stop.node)
		later := log.Lines[log.First(step):]
		i := slices.IndexFunc(later, func(l *linelog.Line) bool { return stop.isAt(l, run.lab) })
		if i < 0 {
			m.Status.ShowError(m.F("the tour cannot go on: %v has not run %s in %s", stop.node, stop.call, stop.function))
			return
		}
		run.lines, step = append(run.lines, later[i]), later[i].Step
	}
	d.tour, d.tourBranch = run, m.Viewer.State().Branch.Name
	d.showStop(m)
}

func (s tourStop) isAt(l *linelog.Line, lab *cluster.Lab) bool {
	if l.Function != s.function || l.IsEntry {
		return false
	}
	return strings.Contains(strings.Split(*lab.Program().Files[l.File], "\n")[l.Line-1], s.call)
}

func (d *Tool) showStop(m *screen.Model) {
	if d.tour.at+1 == d.tour.filesStop {
		d.showFiles(m)
		return
	}
	d.openWalk(m, d.tour.stops[d.tour.at].node, d.tour.lines[d.tour.at], "")
}

// isTouring reports whether the screen shows a walk in the steps of a tour. The user can have left its stop with the walk's keys.
func (d *Tool) isTouring(m *screen.Model) bool {
	return d.tour.lineTour != nil && d.tour.lab == m.Viewer.Lab() && d.tour.end == m.Viewer.Newest() && (d.shownWalk(m) != nil || d.isAtFiles(m))
}

// tourCaption returns the sentence of the shown stop, "" at another line.
func (d *Tool) tourCaption(m *screen.Model) string {
	if !d.isTouring(m) || d.walk.line != d.tour.lines[d.tour.at] {
		return ""
	}
	return m.F("Stop %d of %d: %s", d.tour.at+1, len(d.tour.stops), d.tour.stops[d.tour.at].says)
}

// moveInTour goes to the next stop, or to the previous one if by is -1. After the last one, the user has the tour's cluster.
func (d *Tool) moveInTour(m *screen.Model, by int) {
	if !d.isTouring(m) { // a key has waited for the one that ended the tour
		return
	}
	if d.tour.at = max(d.tour.at+by, 0); d.tour.at < len(d.tour.stops) {
		d.showStop(m)
		return
	}
	d.finishTour(m)
}

// leaveTour is what esc does in a tour. The first press only says what the next one does.
func (d *Tool) leaveTour(m *screen.Model) {
	warning := m.F("Press %s again to end the tour, or %s for its next stop.", m.Keys.Of(keyaction.Leave), m.Keys.Of(keyaction.Step))
	if m.Status.Current().Note == warning {
		d.finishTour(m)
		return
	}
	m.Status.Clear()
	m.Status.Explain(warning)
}

// finishTour ends the tour, and shows its last step.
func (d *Tool) finishTour(m *screen.Model) {
	next := d.tour.next
	d.tour.close()
	d.returnToNewest(m, func(m *screen.Model) {
		m.Status.Clear()
		m.Status.Explain(subject.Sentences(m.T("The tour has ended."), next(m), m.F(":%s has six tours.", screen.ExamplesMenu)))
	})
}

// supplyTourKeys lets the keys for a step and for going back move between the stops during a tour.
func (d *Tool) supplyTourKeys(m *screen.Model) {
	for id, by := range map[keyaction.ID]int{keyaction.Step: 1, keyaction.Back: -1} {
		usual := *m.Keys.Row(id)
		do := func(m *screen.Model) {
			if d.isTouring(m) {
				m.InTurn(func(m *screen.Model) { d.moveInTour(m, by) })
			} else {
				usual.Do(m)
			}
		}
		m.Keys.Supply(id, do, func(m *screen.Model) string { return screen.Unless(d.isTouring(m), usual.WhyNot(m)) })
	}
}

// tourHints returns the keys of the bottom line during a tour. A narrow screen drops the last ones.
func (d *Tool) tourHints(m *screen.Model) []frame.Hint {
	next, previous := m.Keys.HintFor(keyaction.Step, m.T("next stop")), m.Keys.HintFor(keyaction.Back, m.T("previous stop"))
	if d.isAtFiles(m) {
		return []frame.Hint{next, previous}
	}
	if m.Viewer.IsInExact() || m.Viewer.HasSelected() || d.walk.line.IsFatal {
		return append([]frame.Hint{next, previous}, d.walkHints(m)...)
	}
	return slices.Concat([]frame.Hint{next}, m.Keys.Hints(m, keyaction.NextLine, keyaction.StepOver, keyaction.StepOut),
		[]frame.Hint{m.Keys.HintFor(keyaction.Crash, m.T("crash here")), previous}, m.Keys.Hints(m, keyaction.PreviousLine))
}

// withLeader returns the commands that start a cluster in which n1 leads, and further ones.
func withLeader(cluster string, further ...string) []string {
	return slices.Concat([]string{cluster, "settle", "campaign 1", "settle"}, further)
}

// withSnapshots starts a cluster that takes a snapshot at index 4, after its election, and the next one at index 8.
const withSnapshots = "cluster snapshot=3 catchup=1"

// lineTours are the tours in the order of their menu.
var lineTours = []lineTour{{
	title: "The start", scene: []string{"cluster"}, action: []string{"settle", "campaign 1", "settle"},
	stops: []tourStop{
		{1, "main", "newRaftNode(", "main has made proposeC and confChangeC, gives them to the raftNode, and gets commitC back."},
		{1, "newRaftNode", "startRaft(", "The node starts in a goroutine, so newRaftNode returns before raft exists."},
		{1, "raftNode.openWAL", "wal.Create(", "n1 has no WAL yet, so it creates an empty one."},
		{1, "raftNode.startRaft", "StartNode(", "Without a WAL and without --join, StartNode gives the log one entry for each member."},
		{1, "newKVStore", "readCommits(", "The kvstore begins with an empty map, and this goroutine will fill it from commitC."},
		{1, "raftNode.serveChannels", "wal.Save(", "The loop has its first Ready, and saves the three entries that add the members."},
		{1, "raftNode.publishEntries", "ApplyConfChange(", "These entries count as committed without an election, so n1 applies them at once."},
		{1, "raftNode.serveChannels", "Advance(", "Advance tells raft that this Ready is done, so raft can return the next one."},
	},
	next: adviseOwnPut,
}, {
	title: "A put", scene: withLeader("cluster"), action: []string{"put x 1", "settle"},
	stops: []tourStop{
		{1, "httpKVAPI.ServeHTTP", "Propose(", "The leader n1 has got PUT /x, and its handler passes it to the kvstore."},
		{1, "kvstore.Propose", "proposeC <-", "The kvstore sends the encoded pair to proposeC, and does not write its map."},
		{1, "raftNode.serveChannels.func", "node.Propose(", "Another goroutine has received the put, and gives it to raft."},
		{1, "httpKVAPI.ServeHTTP", "WriteHeader(", "The client gets its 204 before the entry is saved or committed, and hears nothing more."},
		{1, "raftNode.serveChannels", "wal.Save(", "A Ready has the put in Entries, and the leader saves it in its WAL."},
		{1, "raftNode.serveChannels", "transport.Send(", "The leader sends the entry to both followers, each in a MsgApp."},
		{2, "raftNode.serveChannels", "wal.Save(", "The follower n2 runs the same loop, and saves the entry before it answers."},
		{1, "raftNode.publishEntries", "commitC <-", "A majority has the entry, so a later Ready has it in CommittedEntries, and it goes to commitC."},
		{1, "kvstore.readCommits", "kvStore[", "Only this line puts the pair into the map, where a GET on n1 can find it."},
	},
	next: adviseOwnPut,
}, {
	title: "A membership change", scene: withLeader("cluster"), action: []string{"add 4", "until caughtUp", "settle"},
	stops: []tourStop{
		{1, "httpKVAPI.ServeHTTP", "confChangeC <-", "POST /4 becomes a ConfChange with n4's URL, and does not go through the kvstore."},
		{1, "raftNode.serveChannels.func", "ProposeConfChange(", "The change is proposed like a put, and the members stay the same for now."},
		{4, "raftNode.startRaft", "RestartNode(", "n4 starts with --join, so it calls RestartNode with an empty log, and knows no members."},
		{1, "raftNode.publishEntries", "ApplyConfChange(", "The old members have committed the entry, and only this call makes n4 a voter for n1."},
		{1, "raftNode.publishEntries", "AddPeer(", "raft knows only IDs, so the program gives n4's URL to the transport."},
		{4, "raftNode.Process", "Step(", "The first message reaches n4, and its transport hands it to raft."},
		{4, "raftNode.publishEntries", "ApplyConfChange(", "n4 has got the leader's log, and learns the members by applying it from the first entry on."},
	},
	next: func(m *screen.Model) string {
		return m.F("Press %s to add or remove a member yourself.", m.Keys.Of(keyaction.Members))
	},
}, {
	title: "A snapshot", scene: withLeader(withSnapshots, "put a 1", "put b 2", "put c 3", "settle"), action: []string{"put d 4", "settle"},
	stops: []tourStop{
		{1, "kvstore.readCommits", "kvStore[", "The kvstore applies d=4, the fourth put since the last snapshot."},
		{1, "raftNode.maybeTriggerSnapshot", "snapCount", "Four entries are more than snapCount, which snapshot=3 has lowered from 10,000."},
		{1, "kvstore.getSnapshot", "Marshal(", "The data of the snapshot is the whole map, as JSON."},
		{1, "raftNode.maybeTriggerSnapshot", "CreateSnapshot(", "The storage adds the index, the term and the members, and keeps the snapshot for slow followers."},
		{1, "raftNode.saveSnap", "SaveSnap(", "The file comes first, so that the WAL never names a snapshot that does not exist."},
		{1, "raftNode.saveSnap", "SaveSnapshot(", "The WAL gets a record of the snapshot, from which a restart will read on."},
		{1, "raftNode.maybeTriggerSnapshot", "Compact(", "The log in memory keeps one entry, as catchup=1 says, and no file is deleted."},
	},
	next: func(m *screen.Model) string {
		return m.F("Four puts of your own cause the next snapshot: press %s for each, then %s and %s.",
			m.Keys.Of(keyaction.Put), m.Keys.Of(keyaction.Settle), m.Keys.Of(keyaction.NextLine))
	},
}, {
	title:  "A restart",
	scene:  withLeader(withSnapshots, "put a 1", "put b 2", "put c 3", "put d 4", "settle", "put e 5", "settle", "crash 2"),
	action: []string{"restart 2", "until caughtUp", "settle"},
	stops: []tourStop{
		{2, "raftNode.loadSnapshot", "LoadNewestAvailable(", "n2 was killed after five puts, and now loads the newest snapshot that its WAL names."},
		{2, "raftNode.replayWAL", "ReadAll(", "The WAL returns the HardState, and the entries after that snapshot."},
		{2, "raftNode.replayWAL", "Append(", "A new MemoryStorage has got the snapshot and the HardState, and now gets the entry with e=5."},
		{2, "raftNode.startRaft", "RestartNode(", "n2 has a WAL, so RestartNode takes the log and the members from the storage."},
		{2, "newKVStore", "recoverFromSnapshot(", "The kvstore reads the snapshot file itself, and gets the first four puts back."},
		{2, "raftNode.publishEntries", "commitC <-", "raft returns the committed entries after the snapshot again, so e=5 goes to commitC a second time."},
		{2, "kvstore.readCommits", "kvStore[", "After this line, the map is as it was before the crash."},
	},
	next: func(m *screen.Model) string {
		return m.F("Press %s to crash a node yourself, then %s and %s.", m.Keys.Of(keyaction.Crash), m.Keys.Of(keyaction.Restart), m.Keys.Of(keyaction.NextLine))
	},
}, {
	title: "A crash between two lines",
	scene: withLeader(withSnapshots, "put a 1", "settle", "put c 2", "settle", "crash 3", "put a 3", "settle", "put b 4", "settle",
		"restart 3", "settle"),
	action:    []string{"crash 3 at raft.go:131", "until !node(3).up", "restart 3", "settle"},
	filesStop: 3,
	stops: []tourStop{
		{3, "raftNode.saveSnap", "SaveSnap(", "n3 has missed a=3 and b=4, so the leader has sent its snapshot of index 8. This line writes the file."},
		{3, "raftNode.saveSnap", "SaveSnapshot(", "n3 dies before this line. The file of index 8 exists, but the WAL has no record of it."},
		{3, "raftNode.saveSnap", "SaveSnapshot(", "These are n3's files. LoadNewestAvailable returns the snapshot of index 4, but Load that of index 8."},
		{3, "raftNode.loadSnapshot", "LoadNewestAvailable(", "n3 restarts. walSnaps has the WAL's records, and only a file with such a record counts."},
		{3, "raftNode.openWAL", "wal.Open(", "This is why the record exists: the WAL is read from it on. For index 8, it has no place to begin."},
		{3, "raftNode.replayWAL", "ApplySnapshot(", "So raft takes the older snapshot of index 4, which fits the log and the HardState."},
		{3, "kvstore.loadSnapshot", "Load(", "The kvstore does not ask the WAL, and takes the newest file."},
		{3, "newKVStore", "recoverFromSnapshot(", "That is the file of index 8, with a=3 and b=4. The store is now ahead of raft."},
		{3, "kvstore.readCommits", "kvStore[", "raft replays the old a=1. Until n3 catches up, it serves a=1 with b=4, which never existed."},
	},
	next: func(m *screen.Model) string {
		return m.F("In any walk or tour, %s crashes the node before the shown line.", m.Keys.Of(keyaction.Crash))
	},
}}

func adviseOwnPut(m *screen.Model) string {
	if screen.ServesCurl(m) {
		return m.F("Put a key with %s, or with curl in another terminal; :save FILE keeps both.", m.Keys.Of(keyaction.Put))
	}
	return m.F("Press %s to put a key yourself, and %s for its lines.", m.Keys.Of(keyaction.Put), m.Keys.Of(keyaction.NextLine))
}
