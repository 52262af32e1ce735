package truth

import (
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// fixedSince2020 has the rules that raftexample began to follow in February 2021 and in spring 2022.
var fixedSince2020 = []rule.Rule{
	rule.WaitForNil, rule.SnapshotRecordBeforeFile, rule.NoReportSnapshot, rule.SkipSnapshotConfState, rule.SaveHardStateBeforeSnapshot,
}

func (s *statement) oldRules(id view.NodeID) int {
	return count(s.rulesBrokenBy(id), func(r rule.Rule) bool { return slices.Contains(fixedSince2020, r) })
}

func (s *statement) runs2020(id view.NodeID) bool { return s.oldRules(id) == len(fixedSince2020) }

func (s *statement) startsOld() bool {
	return s.subject().WaitsForNil || slices.Contains(s.rulesBrokenBy(s.id), rule.WaitForNil)
}

// showsVersion reports whether the picture has the channels of the subject's version, and whether a version that the
// heading names without a remark is that version.
func (s *statement) showsVersion() bool {
	broken := len(s.rulesBrokenBy(s.id))
	switch {
	case s.paneShows("applyDoneC") == s.startsOld(), s.paneShows("chan *string") != s.startsOld():
		return false
	case s.paneShows("(2020)"):
		return s.runs2020(s.id) && broken == len(fixedSince2020)
	case s.paneShows("(etcd 3.6)"):
		return broken == 0 && !s.startsOld() && !s.subject().Loop.Own
	}
	return true
}

// replaysEntries reports whether the WAL of the subject, which starts in the step, has entries after its snapshot.
func (s *statement) replaysEntries() bool { return s.subject().Disk.Last > s.subject().Disk.Snapshot }

func (s *statement) sendsNilAtStart() bool {
	return s.startsIn(view.FillStorage) && s.startsOld() && !s.replaysEntries()
}

// showsNextCalls reports whether the goroutines name the calls that the subject makes next.
func (s *statement) showsNextCalls() bool {
	stage := s.subject().Stage
	hasNil := (stage == view.StartNode || stage == view.LoadStore) && s.startsOld() && !s.replaysEntries()
	next := stageCalls[stage]
	switch {
	case s.startsOld():
	case stage == view.StartNode:
		next = "snapshotterReady"
	case stage == view.LoadStore:
		next = "newKVStore"
	}
	return s.paneShows("next: "+next) && s.paneShows("next: Load") == hasNil
}

func insideVersionChecks() checks {
	loads := func(holds func(*statement) bool) check {
		return general("raftexample: raftNode.loadSnapshot", func(s *statement) bool { return s.startsIn(view.LoadSnapshot) && holds(s) })
	}
	replaysIn := func(function string, stage view.Stage) check {
		return general("raftexample 3.4: "+function, func(s *statement) bool { return s.startsIn(stage) && s.startsOld() && s.replaysEntries() })
	}
	isChanged := func(s *statement) bool {
		loop, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.LoopChanged && (e.Node == 0 || e.Node == s.id) })
		return loop != nil && s.loopSetFor(s.id) != "default" || len(s.rulesBrokenBy(s.id)) > s.oldRules(s.id)
	}
	return checks{
		"2020, changed":     fact(func(s *statement) bool { return s.runs2020(s.id) && isChanged(s) }),
		"etcd 3.6, changed": fact(func(s *statement) bool { return s.oldRules(s.id) == 0 && isChanged(s) }),
		"mixed versions":    fact(func(s *statement) bool { return !s.runs2020(s.id) && (s.oldRules(s.id) > 0 || s.startsOld()) }),

		"loads the newest snapshot that has a record in the WAL":       loads(func(s *statement) bool { return !s.startsOld() }),
		"loads the newest snapshot file":                               loads(func(s *statement) bool { return s.runs2020(s.id) }),
		"loads the newest snapshot file; raftviz skips an invalid one": loads((*statement).startsOld),
		"sets lastIndex to the last entry of the WAL":                  replaysIn("raftNode.replayWAL", view.FillStorage),
		"waits on commitC for the entries of the replay":               replaysIn("kvstore.readCommits", view.LoadStore),

		"is empty in this version, but raftviz tells raft": general("raftexample 3.4: raftNode.ReportUnreachable", func(s *statement) bool {
			return s.hasEvents(s.id, view.Unreachable, view.SnapshotReported) && slices.Contains(s.rulesBrokenBy(s.id), rule.NoReportSnapshot)
		}),
		"is empty, so raft does not learn whether the snapshot has arrived": callsOn("raftNode.ReportSnapshot", func(s *statement, e *view.Event) bool {
			return e.Kind == view.Omitted && e.Rule() == rule.NoReportSnapshot && !s.hasEvents(s.id, view.SnapshotReported)
		}),
	}
}
