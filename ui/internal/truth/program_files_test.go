package truth

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/view"
)

// This file has the sentences about the files of a program. A test of package screen compares view 7 with etcd's readers.

// hasShutDown reports whether a process has ended without a panic, and either with status 0 or after its removal.
func hasShutDown(n *view.Node) bool {
	failure := n.Failure.String()
	return !n.Up && !strings.Contains(failure, "panic") && (n.Removed || strings.Contains(failure, "exit status 0"))
}

// aboutFiles has the texts about the files of a program for which the speaker's own check holds.
var aboutFiles = []string{
	"files of %v", "These are the files at step %d.", "%v's disk has commit index %d", "%v is down; its disk has the entry and commit index %d",
	"%v is down, and a restart would not read %v from its files", "✗ snapshot %s has a record in the WAL, but no file", lostCommitOfSnapshot,
}

func fileProgramChecks() checks {
	return checks{
		"its disk has the log up to index %d, and term %d": prediction(func(s *statement) bool {
			n := s.crashOf(s.subject().ID, false).restarted
			return n.Log.Last() == s.number(0) && n.Term == s.number(1)
		}),
		"term %d, vote %s, commit %d": fact(func(s *statement) bool {
			files := s.crashOf(s.id, false).files
			names := func(r disk.Record) bool {
				return s.namesHardState(r.Hard.Term, view.NodeID(r.Hard.Vote), r.Hard.Commit)
			}
			return slices.ContainsFunc(files.Records, names)
		}),
		"The places of this node's entries are unknown.": fact(func(s *statement) bool { return hasShutDown(s.subject()) }),
		"○ in the buffer": prediction(func(s *statement) bool {
			return s.subject().Up && len(s.rowsWith(s.format)) <= s.countRecords(disk.NeverWritten)
		}),
		"in the file": prediction((*statement).survivesAsRecord),
	}.and(diskProgramChecks(), headerProgramChecks(), crashProgramChecks())
}

// countRecords counts the subject's records in a state after a kill.
func (s *statement) countRecords(where disk.Where) int {
	return count(s.crashOf(s.id, false).files.Records, func(r disk.Record) bool { return r.Where == where })
}

func diskProgramChecks() checks {
	// returns compares the rows below the heading with the state in which the program restarts.
	returns := func(s *statement) bool {
		n, entries := s.crashOf(s.id, false).restarted, "no log entries"
		if first, last := n.Log.First(), n.Log.Last(); first <= last {
			entries = fmt.Sprintf("entries %d/%d to %d/%d", n.Log.Term(first), first, n.Log.Term(last), last)
		}
		return len(s.rowsWith(fmt.Sprintf("commit %d; %s", n.Commit, entries))) == 1 || !n.Up || n.Backlog.Unstable > 0
	}
	return checks{
		"after a kill now, etcd's functions return": prediction(func(s *statement) bool { return s.subject().Up && returns(s) }),
		"%v is down; etcd's functions return":       prediction(func(s *statement) bool { return !s.node(0).Up && returns(s) }),
		"■ in the file": prediction(func(s *statement) bool {
			return every(s.rowsWith(s.format), func(row string) bool {
				var record int // it stays 0 in the row of a file
				_, _ = fmt.Sscan(row, &record)
				return record <= s.countRecords(disk.InFile)
			})
		}),
		"✗ never written": prediction(func(s *statement) bool {
			return !s.subject().Up && s.crashOf(s.id, false).restarted.Commit < s.lastSavedCommit()
		}),
	}
}

// lastSavedCommit returns the commit index in the subject's last call of wal.Save with a HardState.
func (s *statement) lastSavedCommit() uint64 {
	e, _ := s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && e.Kind == view.SavedWAL && e.SavedHardState() })
	return e.Ready().Hard.Commit
}

// headerProgramChecks has the warnings about a start with two snapshots.
func headerProgramChecks() checks {
	// hasStartedBehindAFile reports whether a node has started with a snapshot file after the beginning of its log.
	hasStartedBehindAFile := func(s *statement, id view.NodeID) bool {
		return s.anyStep(0, s.at, func(step *view.Step) bool {
			if eventIn([]*view.Step{step}, id, view.Started) == nil {
				return false
			}
			files, _ := act.ListFiles(s.lab.Sim, id, step.Step)
			return slices.ContainsFunc(files.Snapshots, func(f disk.SnapshotFile) bool { return f.Index > step.View.Node(id).Log.Compacted })
		})
	}
	return checks{
		"! %v and its raft loaded different snapshots": fact(func(s *statement) bool { return hasStartedBehindAFile(s, s.nodeID(0)) }),
		"%v has loaded snapshot %v at %s in step %d, but its raft has started after index %d, so older entries can be applied over it": fact(
			func(s *statement) bool { return hasStartedBehindAFile(s, s.nodeID(0)) }),
		"! snapshots differ": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return hasStartedBehindAFile(s, n.ID) })
		}),
	}
}

func crashProgramChecks() checks {
	return checks{
		"its files have its whole log and its HardState": prediction(func(s *statement) bool {
			t := s.more.(*crashTrial)
			return t.loss() == "" && t.restarted.Log.Last() == t.before.Log.Last() && t.restarted.Commit == t.before.Commit
		}),
	}
}

// staysLostAfter204 checks that a put was answered, and that no node commits it when all are up and connected.
func staysLostAfter204(s *statement) bool {
	r, b := s.args[0].(*view.Request), s.branch()
	answer, _ := s.lastEvent(func(e *view.Event) bool {
		put := e.Request()
		return e.Kind == view.Answered && put != nil && put.ID == r.ID
	})
	b.do("heal")
	for _, n := range s.v.Nodes {
		b.do("restart %d", n.ID) // it can be up already
	}
	b.do("run 30")
	return answer != nil && every(b.view().Nodes, func(n *view.Node) bool {
		e := b.lab.Processes().Debuggee.EntryOf(r, n.Log)
		return e == nil || e.Index > n.Commit
	})
}
