package truth

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// crashTrial is the result of a crash of one node on a branch.
type crashTrial struct {
	before, after *view.Node
	// event is the Crashed event, nil if the node was down and stays so.
	event *view.Event
	files *disk.Listing
	// restarted is the node after the restart that follows the crash.
	restarted *view.Node
	// crashedAgain is set if a planned crash has ended the restart.
	crashedAgain bool
}

// crashOf crashes a node on a branch, and restarts it. The crashes of different nodes do not affect each other, so they
// share the branch.
func (m *moment) crashOf(id view.NodeID, power bool) *crashTrial {
	how := ""
	if power {
		how = "power"
	}
	return remember(m, fmt.Sprint("crash ", id, how), func() *crashTrial {
		b := remember(m, "crashes "+how, m.replay)
		t := &crashTrial{before: m.v.Node(id)}
		if power && !t.before.Up && !t.before.Starting() { // only a process can lose power
			b.do("restart %d slowly", id)
		}
		if b.do("crash %d %s", id, how) {
			t.event = eventIn([]*view.Step{b.lab.Step(b.lab.Len() - 1)}, id, view.Crashed)
		}
		t.after = b.view().Node(id)
		t.files, _ = act.ListFiles(b.lab.Sim, id, b.lab.Len()-1)
		b.do("restart %d", id)
		t.restarted = b.view().Node(id)
		t.crashedAgain = t.after.CrashAt.InStart()
		return t
	})
}

// damaged reports whether the files cannot be read after the crash.
func (t *crashTrial) damaged() bool {
	return t.files.Killed.Err != nil && t.after.Log.Last() == 0 && t.after.Failure != nil
}

// keepsEntry reports whether the node has an entry after the crash, in its log or in its snapshot.
func (t *crashTrial) keepsEntry(term, index uint64) bool {
	return index <= t.after.Log.Compacted || t.after.Log.Term(index) == term
}

// loss compares the node before and after the crash. It returns the English text for the difference, "" for none.
func (t *crashTrial) loss() string {
	var parts []string
	before, after, log := t.before, t.after, t.before.Log
	switch {
	case before.Vote != 0 && (after.Vote != before.Vote || after.Term != before.Term):
		parts = append(parts, fmt.Sprintf("its vote for %v at term %d", before.Vote, before.Term))
	case after.Term < before.Term:
		parts = append(parts, fmt.Sprint("term ", before.Term))
	}
	if !t.keepsEntry(log.CompactedTerm, log.Compacted) {
		index := max(log.Compacted, before.Disk.Snapshot)
		parts = append(parts, t.lossOfSnapshot(log.Term(index), index))
	}
	var missing []uint64
	for i := log.First(); i <= log.Last(); i++ {
		if !t.keepsEntry(log.Term(i), i) {
			missing = append(missing, i)
		}
	}
	if len(missing) == 1 {
		parts = append(parts, "entry "+view.SayEntry(log.Entry(missing[0])).String())
	} else if len(missing) > 1 {
		first, last := missing[0], missing[len(missing)-1]
		parts = append(parts, fmt.Sprintf("entries %d/%d to %d/%d", log.Term(first), first, log.Term(last), last))
	}
	if parts == nil && after.Commit < before.Commit {
		return fmt.Sprintf("the commit index %d, which raft learns again", before.Commit)
	}
	return say.English(say.Join(parts, " and "))
}

// lossOfSnapshot returns the words for a snapshot that the node's log lacks after the crash.
func (t *crashTrial) lossOfSnapshot(term, index uint64) string {
	name := fmt.Sprintf("snapshot %d/%d", term, index)
	if hasSnapshotFile(t.files, term, index) && savedCommit(t.files) < index {
		return fmt.Sprintf(lostCommitOfSnapshot, t.before.Commit, name)
	}
	return name
}

const lostCommitOfSnapshot = "the commit index %d (%s stays on disk, but raft will not use it without that index)"

// realFiles reads the files that a node had in the step of the moment. It asks no view.
func (m *moment) realFiles(id view.NodeID) *disk.Listing {
	taken, err := act.TakeFiles(m.lab.Sim, id, m.at)
	if err != nil {
		panic(err)
	}
	files, err := taken.List()
	if err != nil {
		panic(err)
	}
	return files
}

func hasSnapshotFile(files *disk.Listing, term, index uint64) bool {
	return slices.ContainsFunc(files.Snapshots, func(f disk.SnapshotFile) bool { return f.Term == term && f.Index == index })
}

// savedCommit returns the commit index in the WAL's last HardState.
func savedCommit(files *disk.Listing) (commit uint64) {
	for _, r := range files.Records {
		if r.Kind == disk.KindHardState {
			commit = r.Hard.Commit
		}
	}
	return commit
}

// isInFiles reports whether the WAL's last entry with an index has a term, or a snapshot file ends with that entry.
func isInFiles(files *disk.Listing, term, index uint64) bool {
	var saved uint64
	for _, r := range files.Records {
		if r.Kind == disk.KindEntry && r.Index == index {
			saved = r.Term
		}
	}
	return saved == term && term != 0 || hasSnapshotFile(files, term, index)
}

// loses reports whether the crash has lost exactly what a text names, and whether the Crashed event says the same. The
// text is "" for nothing.
func (t *crashTrial) loses(text string) bool {
	want := keptFiles
	if text != "" {
		want = "it lost " + text
	}
	return !t.damaged() && t.loss() == text && (t.event == nil || t.event.Loss().String() == want)
}

// keptFiles is the text of a crash that has lost nothing of the files.
const keptFiles = "its log and HardState are on disk; its store was in memory"

// This speaker is the Crashed event of each node whose process runs.
func init() {
	named := fact(func(s *statement) bool { return strings.Contains(s.more.(*crashTrial).loss(), s.String()) })
	speakers = append(speakers, &speaker{
		name: "ready: crash", source: []string{"cluster/view/loss.go"}, steps: 2,
		speak: func(m *moment) {
			for _, id := range m.nodesOfPanes() {
				for _, power := range []bool{false, true} {
					if power && m.isOfProgram() {
						continue
					}
					if t := m.crashOf(id, power); t.event != nil {
						m.listen(topic{asked: fmt.Sprint("crash ", id, ", power: ", power), id: id, more: t}, func() {
							say.English(t.event)
							say.Printer{Brief: true}.Say(t.event)
						})
					}
				}
			}
		},
		checks: checks{
			"it lost %s":            fact(func(s *statement) bool { return s.more.(*crashTrial).loses(s.text(0)) }),
			keptFiles:               fact(func(s *statement) bool { return s.more.(*crashTrial).loses("") }),
			"its files are damaged": fact(func(s *statement) bool { return !s.more.(*crashTrial).restarted.Up }),

			"its vote for %v at term %d": named,
			"term %d":                    named,
			"snapshot %d/%d":             named,
			lostCommitOfSnapshot:         named,
			"entry %s":                   named,
			"entries %d/%d to %d/%d":     named,
			"the commit index %d, which raft learns again": general("raft paper, figure 2: commitIndex is volatile state", named.holds),
		}.and(wording(" and "), onlyOfPrograms(crashProgramChecks())),
	})
}
