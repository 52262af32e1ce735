package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	diskview "raftviz/ui/internal/views/disk"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "ready: disk", source: []string{"ui/internal/views/disk/"}, steps: 2, speak: speakDisk,
		checks: diskFileChecks().and(diskRecoveryChecks(), diskSnapshotChecks(), onlyOfPrograms(diskProgramChecks()), wording(": ")),
	})
}

func speakDisk(m *moment) {
	for _, id := range m.nodesOfPanes() {
		about, f := topic{asked: fmt.Sprint("view disk of ", id), id: id}, m.frameWithoutFiles(frame.DiskPage, id)
		frametest.ReadFiles(f, m.lab) // from the end of the run
		m.judgeDrawing(about, drawing{}, 100, 12, func(c grid.Canvas) { diskview.Draw(f, c) })
		for _, height := range []int{12, 40} { // the short form and the long one
			m.judgeDrawing(about, drawing{}, 100, height, func(c grid.Canvas) { diskview.DrawRecovery(f, c) })
		}
	}
}

const (
	ifCrashes    = "if the process crashes now (%s), a restart recovers"
	ifLosesPower = "if the machine loses power now, a restart recovers"
	ifRestarts   = "%v is down; a restart (%s) recovers"
	ifReturns    = "%v was removed; a restart (%s) recovers"
	ifStarting   = "%v is starting, and recovers"
)

// sections has the headings of the parts of the recovery pane.
var sections = []string{ifCrashes, ifLosesPower, ifRestarts, ifReturns, ifStarting}

// trialOfSection returns the crash that the part of the recovery pane with the statement is about.
func (s *statement) trialOfSection() *crashTrial {
	return s.crashOf(s.id, s.after(sections...).format == ifLosesPower)
}

// recovers returns the check of a prediction about the node after the crash.
func recovers(holds func(s *statement, n *view.Node) bool) check {
	return prediction(func(s *statement) bool {
		t := s.trialOfSection()
		s.void = t.crashedAgain
		return t.restarted.Up && holds(s, t.after)
	})
}

// stoppedFiles returns the subject's files after it has written its buffer, so with all that it has saved.
func (s *statement) stoppedFiles() *disk.Listing {
	return remember(s.moment, fmt.Sprint("stopped files ", s.id), func() *disk.Listing {
		if s.isOfProgram() { // it cannot be stopped, but the listing of a killed one has the records that were never written
			return s.crashOf(s.id, false).files
		}
		b := remember(s.moment, "stops", s.replay)
		b.do("stop %d", s.id)
		files, _ := act.ListFiles(b.lab.Sim, s.id, b.lab.Len()-1)
		return files
	})
}

// recordsLostBy returns the number of the WAL's records that a crash removes.
func (s *statement) recordsLostBy(power bool) int {
	return len(s.stoppedFiles().Records) - len(s.crashOf(s.id, power).files.Records)
}

// cacheHasData reports whether a power loss removes more of the files than a crash of the process.
func (s *statement) cacheHasData() bool {
	killed, powerLost := s.crashOf(s.id, false).files, s.crashOf(s.id, true).files
	return len(powerLost.Records) < len(killed.Records) || len(powerLost.Snapshots) < len(killed.Snapshots)
}

// namesHardState reports whether the arguments are a term, a vote and a commit index.
func (s *statement) namesHardState(term uint64, vote view.NodeID, commit uint64) bool {
	voted := s.nodeIDs(1)
	return s.number(0) == term && s.number(2) == commit && (vote == 0 && voted == nil || slices.Equal(voted, []view.NodeID{vote}))
}

func diskFileChecks() checks {
	return checks{
		"term %d, vote %s, commit %d": fact(func(s *statement) bool {
			if s.after(sections...) != nil {
				n := s.trialOfSection().after
				return s.namesHardState(n.Term, n.Vote, n.Commit)
			}
			if s.after("record") == nil { // the summary
				hs := s.stoppedFiles().Killed.Hard
				return s.namesHardState(hs.Term, view.NodeID(hs.Vote), hs.Commit)
			}
			return slices.ContainsFunc(s.stoppedFiles().Records, func(r disk.Record) bool {
				return s.namesHardState(r.Hard.Term, view.NodeID(r.Hard.Vote), r.Hard.Commit)
			})
		}),
		" · log up to %d%s": fact(func(s *statement) bool {
			left := s.stoppedFiles().Killed
			if left.Err == nil && s.number(0) == max(left.Last.Index, left.Snapshot.Index) {
				return true
			}
			var last uint64 // the WAL can have more than a restart would use
			for _, r := range s.stoppedFiles().Records {
				if r.Kind == "entry" || r.Kind == "snapshot" && r.Index > last {
					last = r.Index
				}
			}
			return s.number(0) == last
		}),
		" · snapshot %d": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.stoppedFiles().Snapshots, func(f disk.SnapshotFile) bool { return f.Index == s.number(0) })
		}),
		"the files cannot be recovered": fact(func(s *statement) bool { return !s.subject().Up && !s.crashOf(s.id, false).restarted.Up }),
		"■ everything is fsynced":       prediction(func(s *statement) bool { return s.recordsLostBy(true) == 0 && !s.cacheHasData() }),
		"○ %d bytes in the WAL's buffer": prediction(func(s *statement) bool {
			bytes, records := 0, s.stoppedFiles().Records
			for _, r := range records[len(records)-s.recordsLostBy(false):] {
				bytes += r.Bytes
			}
			return s.int(0) == bytes
		}),
		"  □ %d bytes in the OS cache": prediction((*statement).cacheHasData),
		"□ in the OS cache":            prediction((*statement).cacheHasData),
		"○ in the buffer": prediction(func(s *statement) bool {
			return len(s.rowsWith(s.format)) == min(s.recordsLostBy(false), len(s.rowsWith("HardState")))
		}),
		"■ fsynced": prediction(func(s *statement) bool {
			return every(s.rowsWith(s.format), func(row string) bool {
				var record int // it stays 0 in the row of a file
				_, _ = fmt.Sscan(row, &record)
				return record <= len(s.crashOf(s.id, true).files.Records)
			})
		}),
		"as of step %d": fact(func(s *statement) bool { return s.int(0) == s.at }),
		"files of %v":   fact(func(s *statement) bool { return s.nodeID(0) == s.id }),
	}.and(
		wording("%s of %s", "bytes", "content", "record", "state", "other nodes", "term", "vote", "commit", "log up to", "recovery", "snapshot", "entries", "lost", "snapshot %v: ",
			"✓ marks the records that a restart after a crash uses"),
		// The judge always draws a node that exists, with files that it has read.
		elsewhere("the files are being read", "the files cannot be read: %v", "as collected, not as of this step",
			"%v has no files at this step; %s and %s select another node", "the restart repairs the files: %s"),
	)
}

// entriesText returns the range of the entries in a log, as the recovery pane has it.
func entriesText(log *view.Log) string {
	first, last := log.First(), log.Last()
	switch {
	case first > last:
		return "none"
	case first == last:
		return fmt.Sprintf("%d/%d", log.Term(last), last)
	}
	return fmt.Sprintf("%d/%d…%d/%d", log.Term(first), first, log.Term(last), last)
}

// snapshotText returns the position of the snapshot with which a log begins.
func snapshotText(log *view.Log) string {
	if log.Compacted == 0 {
		return "none"
	}
	return fmt.Sprintf("%d/%d", log.CompactedTerm, log.Compacted)
}

func hasNoHardState(n *view.Node) bool {
	return raft.IsEmptyHardState(raftpb.HardState{Term: n.Term, Vote: uint64(n.Vote), Commit: n.Commit})
}

func diskRecoveryChecks() checks {
	namesEntries := recovers(func(s *statement, n *view.Node) bool { return strings.HasPrefix(s.text(0)+",", entriesText(n.Log)+",") })
	return checks{
		ifCrashes: fact(func(s *statement) bool { return s.subject().Up }),
		ifRestarts: fact(func(s *statement) bool {
			return !s.subject().Up && !s.subject().Removed && s.subject().Stage == view.NoStage
		}),
		ifStarting:   fact(func(s *statement) bool { return slices.Contains(view.StartStages(), s.subject().Stage) }),
		ifReturns:    fact(func(s *statement) bool { return !s.subject().Up && s.hasAppliedRemoval(s.id) }),
		ifLosesPower: fact(func(s *statement) bool { return s.cacheHasData() || !s.crashOf(s.id, true).restarted.Up }),
		"after a power loss, a restart recovers the same: the files are fsynced": prediction(func(s *statement) bool { return !s.cacheHasData() }),

		"✗ nothing: the restart fails. %s":          prediction(func(s *statement) bool { return !s.trialOfSection().restarted.Up }),
		"nothing: the node starts without any data": recovers(func(_ *statement, n *view.Node) bool { return n.Log.Last() == 0 && hasNoHardState(n) }),
		"snapshot: %s · %s · entries: %s": recovers(func(s *statement, n *view.Node) bool {
			return s.text(0) == snapshotText(n.Log) && s.text(2) == entriesText(n.Log)
		}),
		"%v: the newest one that has a file and a WAL record, and is not after commit %d": recovers(func(s *statement, n *view.Node) bool {
			return raftlog.At(s.number(0), s.number(1)).String() == snapshotText(n.Log) && s.number(2) == n.Commit
		}),
		"none: the log is read from its beginning": recovers(func(_ *statement, n *view.Node) bool { return n.Log.Compacted == 0 }),
		"no HardState":                     recovers(func(_ *statement, n *view.Node) bool { return hasNoHardState(n) }),
		"%s: the last record that remains": recovers(func(_ *statement, n *view.Node) bool { return !hasNoHardState(n) }),
		"none":                             recovers(func(_ *statement, n *view.Node) bool { return n.Log.Compacted == 0 || n.Log.Last() == n.Log.Compacted }),
		"%s, after the snapshot":           namesEntries,
		"%s; if several records have the same index, the last one counts": namesEntries,

		"✗ lost: %s": prediction(func(s *statement) bool { return s.trialOfSection().loses(s.text(0)) }),
		"nothing":    prediction(func(s *statement) bool { return s.trialOfSection().loses("") }),
		"✗ %v has the fault %v, so it can recover a different state": fact(func(s *statement) bool {
			return slices.Contains(s.node(0).Broken.Names(), s.text(1))
		}),
	}
}

// diskSnapshotChecks returns the checks of the reasons why a restart loads a snapshot file or not.
func diskSnapshotChecks() checks {
	// about returns a check that gets the snapshot which the pane has named last, and the crash of the process.
	about := func(holds func(s *statement, index uint64, recorded bool, t *crashTrial) bool) check {
		return prediction(func(s *statement) bool {
			index, t := s.after("snapshot %v: ").number(1), s.crashOf(s.id, false)
			recorded := slices.ContainsFunc(t.files.Records, func(r disk.Record) bool { return r.Kind == "snapshot" && r.Index == index })
			return holds(s, index, recorded, t)
		})
	}
	return checks{
		"the newest with a valid WAL record": about(func(_ *statement, index uint64, _ bool, t *crashTrial) bool {
			return index == t.after.Log.Compacted
		}),
		"a newer one also has a valid WAL record": about(func(_ *statement, index uint64, recorded bool, t *crashTrial) bool {
			return recorded && index < t.after.Log.Compacted
		}),
		"its WAL record is not valid, because the last saved commit index is %d": about(func(s *statement, index uint64, recorded bool, t *crashTrial) bool {
			return recorded && s.number(0) == t.after.Commit && index > t.after.Commit && index != t.after.Log.Compacted
		}),
		"✗ snapshot %s has a record in the WAL, but no file": fact(func(s *statement) bool {
			files, name := s.stoppedFiles(), func(term, index uint64) string { return fmt.Sprintf("%d/%d", term, index) }
			return slices.ContainsFunc(files.Records, func(r disk.Record) bool { return r.Kind == "snapshot" && name(r.Term, r.Index) == s.text(0) }) &&
				!slices.ContainsFunc(files.Snapshots, func(f disk.SnapshotFile) bool { return name(f.Term, f.Index) == s.text(0) })
		}),
	}
}
