package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/internal/views/ready/codepane"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "ready: stages", source: []string{"ui/internal/views/ready/"}, steps: 2, speak: speakReady,
		checks: readyTitleChecks().and(onlyOfPrograms(codeProgramChecks()), readyFieldChecks(), readyMessageChecks(), readyOutcomeChecks(), readyRemainsChecks(), readyAppliedChecks(), briefOutcomeChecks(), readyCrashChecks(), readyOutlineChecks(), readySnapshotChecks(),
			stagePlanChecks(), stageSaveChecks(), stagePastChecks(), stageSkipChecks(), stagePurposeChecks(), laneStageChecks(), lanePaneChecks(), codeChecks(),
			exactMarkChecks(), readyClientChecks(), wording(causeTexts...), wording("where entries are", "explain"), inLessons(
				"the role and the leader: not saved", "term, vote, commit index: save them", "confirmed reads: answer them", "new entries: save them",
				"from the leader: save and apply it", "committed entries: apply them", "for other nodes: send them", "the save must wait for the disk")),
	})
}

// speakReady draws the fields of a node's Ready, and its stages with each stage selected.
func speakReady(m *moment) {
	for _, id := range m.nodesOfPanes() {
		speakOfKeptReady(m, id)
		speakOfReadyOfTick(m, id)
		speakOfNoReady(m, id)
		about := topic{asked: fmt.Sprint("view ready of ", id), id: id}
		f := m.frameWithoutFiles(frame.ReadyPage, id)
		m.judgeDrawing(about, drawing{}, 140, 9, func(c grid.Canvas) { ready.Draw(f, c) })
		if m.isOfProgram() {
			speakOfProgramsReady(m, about, f)
			continue
		}
		if m.at == 0 {
			welcomed := *f
			welcomed.Status.Explains = true
			m.judgeDrawing(about, drawing{}, 140, 9, func(c grid.Canvas) { ready.Draw(&welcomed, c) })
		}
		m.judgeDrawing(about, drawing{}, 78, 9, func(c grid.Canvas) { ready.Draw(f, c) }) // it has the brief outcomes
		m.judgeDrawing(about, drawing{}, 39, 7, func(c grid.Canvas) { codepane.DrawSource(f, c) })
		m.judgeDrawing(about, drawing{}, 45, 25, func(c grid.Canvas) { codepane.DrawSource(f, c) })
		m.judgeDrawing(about, drawing{}, 140, 60, func(c grid.Canvas) { ready.DrawExact(f, c) })
		m.judgeDrawing(about, drawing{}, 140, 6, func(c grid.Canvas) { ready.Draw(m.frameWithoutFiles(frame.ClusterPage, id), c) })
		m.judgeDrawing(about, drawing{}, 100, 14, func(c grid.Canvas) { codepane.DrawLoop(f, c) })
		wait := frame.Item{Kind: frame.Code, Step: m.at, Name: nodecode.File, Number: uint64(nodecode.Find().Take)}
		m.judgeDrawing(about, drawing{}, 0, 0, func(grid.Canvas) { ready.Explain(f, wait) })
		if m.v.Node(id).ReadyWaiting {
			speakOfStages(m, about, f, append(view.Stages(), view.LoadSnapshot))
			if f.Settings.Async {
				speakOfStages(m, about, f, []view.Stage{view.SendResponses, view.ReportApplied})
			}
			f.Page = frame.DiskPage // it still has the stages of the last Ready
			m.judgeDrawing(about, drawing{}, 100, 25, func(c grid.Canvas) { codepane.DrawSource(f, c) })
		}
		if rd := f.ShownReady(); rd != nil && (rd.IsStart() || rd.Async) {
			speakOfStages(m, about, f, rd.Plan)
		} else {
			speakOfStages(m, about, f, view.Stages())
		}
	}
}

// speakOfStages asks for the caption of each stage.
func speakOfStages(m *moment, about topic, f *frame.Frame, stages []view.Stage) {
	for _, stage := range stages {
		item := frame.Item{Kind: frame.Stage, Node: about.id, Step: m.at, Number: uint64(stage)}
		m.judgeDrawing(about, drawing{stage: stage}, 0, 0, func(grid.Canvas) { ready.Explain(f, item) })
	}
}

// codeChecks returns the checks of the notes in the code pane.
func codeChecks() checks {
	return checks{
		"not called": fact(leavesOutACall),
		"+1 call":    fact(func(s *statement) bool { return s.countHiddenCalls() == 1 }),
		"+%d calls":  fact(func(s *statement) bool { return s.countHiddenCalls() == s.int(0) }),
		"The loop has changed. This pane shows it from the node's next Ready on.": fact(hasNewLoop),
		"With AsyncStorageWrites the dim lines differ: two more goroutines save and apply, without Advance.": general(
			"Config.AsyncStorageWrites", func(s *statement) bool { return s.lab.Settings().Async }),
		"raft %s has pointers in a Ready, and counts its own vote and entries in Advance.": general(
			"RawNode.stepsOnAdvance of 3.7", func(s *statement) bool { return s.subject().Raft == view.Raft37 && !s.lab.Settings().Async }),
	}.and(wording("This call goes into etcd. The program says about it:",
		"Your loop calls the lab. A real node has this code for the same stage."))
}

// readyClientChecks returns the checks of the words about the clients of a node.
func readyClientChecks() checks {
	isAnswered := func(s *statement, confirmed raft.ReadState) bool {
		id, err := strconv.ParseUint(string(confirmed.RequestCtx), 10, 64)
		return err == nil && s.answerTo(id) != nil
	}
	namesIndexes := fact(func(s *statement) bool {
		isIndexOf := func(text string, r raft.ReadState) bool { return text == fmt.Sprint(r.Index) }
		return slices.EqualFunc(strings.Split(s.text(0), ", "), s.lastReady().ReadStates, isIndexOf)
	})
	return checks{
		"lab: SetHardState": fact(func(s *statement) bool {
			rd := s.lastReady()
			return len(rd.Entries) == 0 && rd.Hard.Term > 0
		}),
		"client waits": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Requests, func(r *view.Request) bool { return r.Node == s.id && !r.NoWait })
		}),
		"read index %s": namesIndexes, "index %s": namesIndexes,
		"answered": fact(func(s *statement) bool {
			return every(s.lastReady().ReadStates, func(r raft.ReadState) bool { return isAnswered(s, r) })
		}),
		"not answered yet": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.lastReady().ReadStates, func(r raft.ReadState) bool { return !isAnswered(s, r) })
		}),
		"after the apply": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.lastReady().ReadStates, func(r raft.ReadState) bool { return !isAnswered(s, r) && r.Index > s.subject().Applied })
		}),
	}.and(wording("client", "with publish", "from the next Ready on"))
}

// hasNewLoop reports whether a loop has changed since the subject took its last Ready, which can be before a restart.
func hasNewLoop(s *statement) bool {
	_, took := s.lastEventOn(view.Took)
	change, at := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.LoopChanged && (e.Node == 0 || e.Node == s.id) })
	return change != nil && at > took
}

// leavesOutACall reports whether the subject has lacked a stage or a call at some step since it took its last Ready.
func leavesOutACall(s *statement) bool {
	for at := max(s.lastReady().first, 0); at <= s.at; at++ {
		n := s.step(at).View.Node(s.id)
		if n == nil {
			continue
		}
		lacksStage := len(n.Loop.Stages()) < len(view.Stages())
		if lacksStage || slices.ContainsFunc([]rule.Rule{rule.NoFsync, rule.DropConfChangeApply, rule.NoReportSnapshot}, n.Broken.Has) {
			return true
		}
	}
	return false
}

// lastReady is the last Ready of a node, or its last start in stages, as the steps have recorded it.
type lastReady struct {
	*view.Ready
	// first is the step that took it, and taken the node after that step.
	first int
	taken *view.Node
	// steps have run its stages.
	steps []*view.Step
}

// lastReady returns the last Ready of the subject. The field Ready is nil if there is none since the node's start.
func (s *statement) lastReady() *lastReady {
	if s.lab.Settings().Async && s.lanesOf(s.id).last != nil {
		return s.lanesOf(s.id).last
	}
	return remember(s.moment, fmt.Sprint("last Ready ", s.id), func() *lastReady {
		r := &lastReady{}
		for r.first = s.at; r.first >= 0; r.first-- {
			step := s.step(r.first)
			if step.Node != s.id {
				continue
			}
			r.taken = step.View.Node(s.id)
			switch {
			case step.Kind == view.KindStart:
				return r
			case step.Kind == view.KindTake:
				r.Ready = step.Events[0].Ready()
				return r
			case step.Kind == view.KindStage:
				r.steps = slices.Insert(r.steps, 0, step)
			}
			if step.Stage == view.LoadSnapshot {
				r.Ready = &view.Ready{Plan: view.StartStages()}
				return r
			}
		}
		return r
	})
}

// stepOf returns the step that ran a stage, nil for none.
func (r *lastReady) stepOf(stage view.Stage) *view.Step {
	if i := slices.IndexFunc(r.steps, func(s *view.Step) bool { return s.Stage == stage }); i >= 0 {
		return r.steps[i]
	}
	return nil
}

// failure returns the event of the error that has ended a stage, nil for none.
func (r *lastReady) failure(stage view.Stage) *view.Event {
	if step := r.stepOf(stage); step != nil {
		if e := eventIn([]*view.Step{step}, step.Node, view.Stopped); e != nil && e.StopCause() == view.StoppedByFailure {
			return e
		}
	}
	return nil
}

// complete reports whether all stages have run without an error.
func (r *lastReady) complete() bool {
	if r.Foreign {
		return r.hasReturnedToSelect()
	}
	return every(r.Plan, func(s view.Stage) bool { return r.stepOf(s) != nil && r.failure(s) == nil })
}

// takesReady reports whether the command "stage" takes a new Ready.
func (s *statement) takesReady() bool {
	return remember(s.moment, fmt.Sprint("takes a Ready ", s.id), func() bool {
		b := s.branch()
		b.do("stage %d", s.id)
		return b.happened(func(e *view.Event) bool { return e.Kind == view.Took && e.Node == s.id }) != nil
	})
}

func panicsAtReady(s *statement) bool {
	b := s.branch()
	b.do("stage %d", s.id)
	failure := b.view().Node(s.id).Failure
	return failure != nil && strings.Contains(failure.String(), "without call to Advance")
}

// wentDownBy returns the check of a text that says how the subject went down.
func wentDownBy(kind view.EventKind, cause view.StopCause) check {
	return fact(func(s *statement) bool {
		for i := s.lastReady().first; i <= s.at; i++ {
			for _, e := range s.step(i).Events {
				if e.Node == s.id && (e.Kind == view.Crashed || e.Kind == view.Stopped) {
					return e.Kind == kind && e.StopCause() == cause
				}
			}
		}
		return false
	})
}

func readyTitleChecks() checks {
	waits := fact(func(s *statement) bool { return s.subject().ReadyWaiting })
	isFollowed := fact(func(s *statement) bool { return s.subject().ReadyWaiting && s.lastReady().complete() })
	return checks{
		"this step has led to no Ready": fact(func(s *statement) bool {
			c := s.calledIn(s.at, s.id)
			return c.Node == s.id && c.changesNoReady() && !c.now.ReadyWaiting
		}),
		"✓ done in tick %d":            fact(func(s *statement) bool { return s.showsReadyOfTick(s.int(0)) }),
		"✓ in tick %d":                 fact(func(s *statement) bool { return s.showsReadyOfTick(s.int(0)) }),
		"in progress":                  fact(func(s *statement) bool { return s.subject().Up && !s.lastReady().complete() }),
		"✗ not done":                   fact(func(s *statement) bool { return !s.subject().Up && !s.lastReady().complete() }),
		"✓ done, the next Ready waits": isFollowed,
		"✓ now idle":                   fact((*statement).keepsReady),
		"✓ done, then only heartbeats": fact((*statement).keepsReady),
		"✗ not done: %s %s":            fact(func(s *statement) bool { return !s.node(0).Up && !s.lastReady().complete() }),
		"✓ done":                       fact(func(s *statement) bool { return s.lastReady().complete() }),
		"✗ %v is down":                 fact(func(s *statement) bool { return !s.node(0).Up && !s.node(0).Removed }),
		"%v was removed":               fact(func(s *statement) bool { return s.hasAppliedRemoval(s.nodeID(0)) }),
		"✓ next waits":                 isFollowed,
		" of %d": fact(func(s *statement) bool {
			r := s.lastReady()
			return s.int(0) == len(r.Plan) && s.paneShows(fmt.Sprintf("stage %d of", len(r.steps)+1))
		}),
		"a start has stages, but no fields": fact(func(s *statement) bool { return s.lastReady().IsStart() }),

		"crashed":                 wentDownBy(view.Crashed, view.NotStopped),
		"was stopped by an error": wentDownBy(view.Stopped, view.StoppedByFailure),
		"was stopped by a user":   wentDownBy(view.Stopped, view.StoppedByUser),
		"was removed and stopped": wentDownBy(view.Stopped, view.StoppedByRemoval),

		"%v is down: %s starts it again": prediction(func(s *statement) bool {
			t := s.crashOf(s.id, false)
			s.void = t.crashedAgain
			return !s.subject().Up && t.restarted.Up
		}),
		"%v is down, and cannot start from its files": prediction(func(s *statement) bool { return !s.crashOf(s.id, false).restarted.Up }),
		"it waits": prediction((*statement).takesReady),
		"The node calls RawNode.Ready next. It returns everything that must be saved, sent and applied now.":  prediction((*statement).takesReady),
		"it waits, but raft 3.7 panics when it is taken: an Advance is missing":                               prediction(panicsAtReady),
		"The node calls RawNode.Ready next. raft 3.7 panics then, because the last Ready has had no Advance.": prediction(panicsAtReady),
		"its lanes have work":    prediction(func(s *statement) bool { return s.branch().do("stage %d", s.id) && !s.takesReady() }),
		"A Ready waits, but %s.": waits,
		"it waits, but %s":       waits,
		"no Ready: %s":           fact(func(s *statement) bool { return s.subject().Ready == nil && !s.subject().ReadyWaiting }),
		"no Ready: raft has nothing to do. %s runs a tick, %s proposes a put": prediction(func(s *statement) bool {
			b := s.branch()
			return !b.do("stage %d", s.id) && b.do("run 1 settled")
		}),
		"%v is stalled for %d more ticks":   obstacleChecks()["%v is stalled for %d more ticks"],
		"%v runs the raftexample of 2020. ": fact(func(s *statement) bool { return s.runs2020(s.nodeID(0)) }),
		"%v has the fault %v: it %s. ": fact(func(s *statement) bool {
			return slices.Contains(s.node(0).Broken.Names(), s.text(1))
		}),
		"%v: %s": fact(func(s *statement) bool { return len(s.node(0).Loop.Stages()) == 0 || s.quotesProgram() }),
		"it never calls Advance: raft 3.7 then counts neither its own vote nor its own entries, and panics at the next Ready if work still waits for Advance": general(
			"RawNode.acceptReady of 3.7", func(s *statement) bool { return lacksAdvanceOn37(s.subject()) }),
		"%v: %s. ": fact(func(s *statement) bool { return !slices.Contains(s.node(0).Loop.Stages(), view.Advance) }),
		"A Ready is raft's list of things to do: save these entries, send these messages, apply what is committed.": general(
			"raft.Ready", func(s *statement) bool { return s.subject().Ready == nil }),
	}.and(
		wording(" of %s", "%s and %s", ", ", "; ", ": ", "stage ", "outside the loop", "save", "send", "apply", "save+apply", "open the call", "open call", "back", "change it", "explain, change", "back to the loop", "stack", "the Ready loop", "the loop", "a model", "file", "network", "no such node"),
		elsewhere("%v runs in another process, so its Readies are not known here", "%v, of another process, is down",
			"This stage calls WAL.Save with %s. A live node adds WAL.Sync, because a membership change is committed.",
			"  but a live node fsyncs the commit of a change",
			"it waits, in another process", "no Ready: raft has nothing to do", "no recorded Ready",
			"? not known", "unknown",
			"%s, or more than %d MiB in them", " It spares at most %d MiB.",
			"what the program did", "Advance has not been called", "the stages inside the program: so far no call of %s",
			"AsyncStorageWrites: storage threads save and apply, and there is no Advance"),
	)
}

// hardBefore returns the HardState with which raft compares that of the last Ready: see RawNode.prevHardSt.
func (s *statement) hardBefore() (hs raftpb.HardState) {
	for i := range s.lastReady().first {
		step := s.step(i)
		if n := step.View.Node(s.id); eventIn([]*view.Step{step}, s.id, view.Started) != nil {
			hs = raftpb.HardState{Term: n.Term, Vote: uint64(n.Vote), Commit: n.Commit}
		}
		if eventIn([]*view.Step{step}, s.id, view.Advanced) != nil {
			if rd := s.step(i - 1).View.Node(s.id).Ready; !raft.IsEmptyHardState(rd.Hard) {
				hs = rd.Hard
			}
		}
		if e := eventIn([]*view.Step{step}, s.id, view.Took); e != nil {
			if rd := e.Ready(); rd.Async && !raft.IsEmptyHardState(rd.Hard) {
				hs = rd.Hard
			}
		}
	}
	return hs
}

// hardIsNewIn returns the check of a reason for MustSync.
func hardIsNewIn(term, vote bool) check {
	return fact(func(s *statement) bool {
		r, before := s.lastReady(), s.hardBefore()
		if r.Snapshot != nil && !r.MustSync {
			return false // the snapshot is new too
		}
		return !raft.IsEmptyHardState(r.Hard) && r.MustSync == (term || vote) && (r.Hard.Term != before.Term) == term && (r.Hard.Vote != before.Vote) == vote
	})
}

// savedHardSinceStart reports whether the subject has saved a HardState between its start and the save of its last Ready.
func (s *statement) savedHardSinceStart() bool {
	_, started := s.lastEventOn(view.Started)
	for i := started; i <= s.stepBeforeSave().Step; i++ {
		if e := eventIn([]*view.Step{s.step(i)}, s.id, view.SavedWAL); e != nil && e.Reason != nil {
			return true
		}
	}
	return false
}

// walHadOtherVote reports whether the last HardState before the Ready has another term or vote than that of the Ready.
func (s *statement) walHadOtherVote() bool {
	hs, disk := s.lastReady().Hard, s.stepBeforeSave().View.Node(s.id).Disk
	return disk.Term != hs.Term || uint64(disk.Vote) != hs.Vote
}

// stepBeforeSave returns the step before the stage save-wal of the last Ready, or the present one if that has not run.
func (s *statement) stepBeforeSave() *view.Step {
	if saved := s.lastReady().stepOf(view.SaveWAL); saved != nil {
		return s.step(saved.Step - 1)
	}
	return s.step(s.at)
}

// walIsLong reports whether the subject's WAL has more than one segment.
func (s *statement) walIsLong() bool { return len(s.crashOf(s.id, false).files.Segments) > 1 }

func readyFieldChecks() checks {
	syncedBecause := func(reason func(s *statement) bool) check {
		return fact(func(s *statement) bool {
			r := s.lastReady()
			return !r.MustSync && eventIn(r.steps, s.id, view.SavedWAL).Synced && reason(s)
		})
	}
	return checks{
		"there are Entries": fact(func(s *statement) bool { return s.lastReady().MustSync && len(s.lastReady().Entries) > 0 }),
		"there is nothing to save": fact(func(s *statement) bool {
			r := s.lastReady()
			return len(r.Entries) == 0 && r.Snapshot == nil && raft.IsEmptyHardState(r.Hard)
		}),
		"raft does not count a Snapshot": fact(func(s *statement) bool { return !s.lastReady().MustSync && s.lastReady().Snapshot != nil }),
		"only the commit index is new":   hardIsNewIn(false, false),
		"term and vote are new":          hardIsNewIn(true, true),
		"the term is new":                hardIsNewIn(true, false),
		"the vote is new":                hardIsNewIn(false, true),
		"term or vote is new":            fact(func(s *statement) bool { return s.lastReady().MustSync && len(s.lastReady().Entries) == 0 }),

		"  but the lab fsyncs after a snapshot":                   syncedBecause(func(s *statement) bool { return s.lastReady().Snapshot != nil }),
		"  but fsynced, because the WAL was just opened":          syncedBecause(func(s *statement) bool { return !s.savedHardSinceStart() }),
		"  but fsynced, because the WAL had another term or vote": syncedBecause((*statement).walHadOtherVote),
		"  but fsynced, because a segment was full":               syncedBecause((*statement).walIsLong),

		"  %d bytes": fact(func(s *statement) bool { return s.int(0) == len(s.lastReady().Snapshot.Data) }),
		"request %s may read at index %d": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.lastReady().ReadStates, func(r raft.ReadState) bool {
				return string(r.RequestCtx) == string(s.args[0].([]byte)) && r.Index == s.number(1)
			})
		}),
	}.and(wording("  because %s", "  commit ", "none", "  vote ", "lead ", "term "))
}

// partInRow finds the field of a row: behind its verb in the box, and behind its sign in the exact Ready.
var partInRow = regexp.MustCompile(`^[ ▸✓✗○▶–]*(?:[a-z+]+ +)?(HardState|Entries|Snapshot|Messages|Responses|CommittedEntries) `)

// forParts returns the check of a word beside the fields of a Ready. holds is called for each field whose row has it.
func forParts(holds func(s *statement, part string) bool) func(s *statement) bool {
	return func(s *statement) bool {
		return every(s.rowsWith(s.format), func(row string) bool {
			part := partInRow.FindStringSubmatch(row)
			return part == nil || holds(s, part[1])
		})
	}
}

// survives reports whether a part of the last Ready is in the node's files after a crash.
func (s *statement) survives(part string, power bool) bool {
	r, t := s.lastReady(), s.crashOf(s.id, power)
	switch part {
	case "HardState":
		return t.after.Term == r.Hard.Term && uint64(t.after.Vote) == r.Hard.Vote && t.after.Commit >= r.Hard.Commit
	case "Snapshot":
		return t.files.Killed.Snapshot.Index >= r.Snapshot.Index
	}
	last := r.Entries[len(r.Entries)-1]
	if !t.damaged() || !t.before.Up {
		return t.keepsEntry(last.Term, last.Index)
	}
	for _, record := range t.files.Records {
		if record.Kind == "entry" && record.Term == last.Term && record.Index == last.Index {
			return true
		}
	}
	return false
}

// sentBeforeSave reports whether the last Ready was sent, and has data that must be fsynced but is not in the files.
func (s *statement) sentBeforeSave() bool {
	r := s.lastReady()
	unsaved := len(r.Entries) > 0 && !s.survives("Entries", false) || !raft.IsEmptyHardState(r.Hard) && !s.survives("HardState", false)
	return r.stepOf(r.sendingStage()) != nil && r.MustSync && unsaved
}

// keepsSnapshotFile reports whether a part is the Snapshot of the last Ready, and the subject has its file.
func (s *statement) keepsSnapshotFile(part string) bool {
	snapshot := s.lastReady().Snapshot
	return part == "Snapshot" && hasSnapshotFile(s.realFiles(s.id), snapshot.Term, snapshot.Index)
}

// keepsEntryRecords reports whether a part is the Entries of the last Ready, and the subject's files have the last one.
func (s *statement) keepsEntryRecords(part string) bool {
	entries := s.lastReady().Entries
	return part == "Entries" && isInFiles(s.realFiles(s.id), entries[len(entries)-1].Term, entries[len(entries)-1].Index)
}

// stageOfPart has the stage that takes each part of a Ready to its first destination.
var stageOfPart = map[string]view.Stage{
	"HardState": view.SaveWAL, "Entries": view.SaveWAL, "Snapshot": view.SaveSnapshot, "Messages": view.Send, "CommittedEntries": view.Publish,
	"Responses": view.SendResponses,
}

func readyOutcomeChecks() checks {
	saved := func(killed, powerLost bool) check {
		return prediction(forParts(func(s *statement, part string) bool {
			return s.survives(part, false) == killed && s.survives(part, true) == powerLost
		}))
	}
	return checks{
		"on disk":         saved(true, true),
		"in the OS cache": saved(true, false),
		"in the buffer": prediction(forParts(func(s *statement, part string) bool {
			return !s.survives(part, false) && s.subject().Disk.BufferedBytes > 0
		})),
		"not valid yet": general("wal.ValidSnapshotEntries", forParts(func(s *statement, part string) bool {
			return part == "Snapshot" && !s.survives(part, false) && s.lastReady().stepOf(view.SaveSnapshot) != nil
		})),
		"still on disk": fact(forParts(func(s *statement, part string) bool { return !s.subject().Up && s.survives(part, false) })),
		"sent": fact(forParts(func(s *statement, part string) bool {
			if part == "Messages" && s.isOfProgram() { // one statement can save and send, and its step names only the first stage
				return eventIn(s.lastReady().steps, s.id, view.Sent) != nil
			}
			return part != "Messages" && part != "Responses" || s.lastReady().stepOf(stageOfPart[part]) != nil
		})),
		"? not known until it is taken": fact(isBesideWaitingSync),
		"later":                         fact(func(s *statement) bool { return s.subject().ReadyWaiting }), // the same in a narrow place
		"✗ too early":                   fact((*statement).sentBeforeSave),
		"after the save": fact(func(s *statement) bool {
			r := s.lastReady()
			return r.stepOf(view.SaveWAL) == nil && slices.Contains(r.Plan[:slices.Index(r.Plan, r.sendingStage())], view.SaveWAL)
		}),
		"did not run": fact(forParts(func(s *statement, part string) bool {
			return !s.subject().Up && (s.lastReady().stepOf(stageOfPart[part]) == nil || part == "Snapshot")
		})),
		"failed": fact(forParts(func(s *statement, part string) bool {
			return s.lastReady().failure(stageOfPart[part]) != nil || part == "Snapshot" && s.lastReady().failure(view.ApplySnapshot) != nil
		})),
		"skipped": fact(forParts(func(s *statement, part string) bool {
			broken := s.lastReady().taken.Broken != 0 || s.subject().Broken != 0
			skipsEntries := s.skippedChange() || s.skippedKnownEntries()
			return !slices.Contains(s.lastReady().Plan, stageOfPart[part]) || broken || part == "CommittedEntries" && skipsEntries
		})),
	}
}

// readyRemainsChecks are those of the words about what a node that is down has kept of its Ready.
func readyRemainsChecks() checks {
	return checks{
		"this write is lost": fact(forParts(func(s *statement, part string) bool {
			return !s.subject().Up && (part == "CommittedEntries" || !s.survives(part, false) && !s.keepsSnapshotFile(part) && !s.keepsEntryRecords(part))
		})),
		"on disk, but unused": fact(forParts(func(s *statement, part string) bool {
			return !s.subject().Up && s.keepsSnapshotFile(part) && !s.survives(part, false)
		})),
		"files are damaged": fact(func(s *statement) bool { return !s.subject().Up && s.realFiles(s.id).Killed.Err != nil }),
		"commit index is lost": fact(func(s *statement) bool {
			n, hard := s.subject(), s.lastReady().Hard
			return !n.Up && n.Term == hard.Term && uint64(n.Vote) == hard.Vote && savedCommit(s.realFiles(s.id)) < hard.Commit
		}),
		"still in the log": fact(func(s *statement) bool {
			entries := s.lastReady().CommittedEntries
			return !s.subject().Up && savedEntry(s.subject(), &entries[len(entries)-1])
		}),
	}
}

// skippedChange reports whether the stage publish has run, and has not applied each ConfChange of the last Ready.
func (s *statement) skippedChange() bool {
	r := s.lastReady()
	step := r.stepOf(view.Publish)
	return step != nil && count(step.Events, func(e view.Event) bool { return e.Kind == view.ConfigChanged }) < count(r.CommittedEntries, isConfChange)
}

func readyAppliedChecks() checks {
	published := func(s *statement) bool { return eventIn(s.lastReady().steps, s.id, view.Published) != nil }
	return checks{
		"applied, only in memory": fact(func(s *statement) bool { return published(s) && s.subject().Up }),
		"applied": fact(func(s *statement) bool {
			return published(s) && (s.subject().Up || s.hasAppliedRemoval(s.id)) && !s.skippedChange()
		}),
		"partly skipped":       fact((*statement).skippedSomeEntries),
		"incomplete":           fact((*statement).skippedChange),
		"lost with the memory": fact(func(s *statement) bool { return published(s) && !s.subject().Up }),
	}
}

// skippedKnownEntries reports whether the stage publish of the last Ready has skipped entries that a snapshot or a kept store has.
func (s *statement) skippedKnownEntries() bool {
	steps := s.lastReady().steps
	return eventIn(steps, s.id, view.Overtaken) != nil || eventIn(steps, s.id, view.SkippedApplied) != nil
}

// skippedSomeEntries reports whether the stage publish of the last Ready has skipped entries, and has applied others.
func (s *statement) skippedSomeEntries() bool {
	steps := s.lastReady().steps
	return eventIn(steps, s.id, view.SkippedApplied) != nil && eventIn(steps, s.id, view.Published) != nil
}

func readyCrashChecks() checks {
	return checks{
		"A crash now would lose no data.": prediction(func(s *statement) bool { return s.crashOf(s.id, false).loses("") }),
		"A crash now would lose %s.":      prediction(func(s *statement) bool { return s.crashOf(s.id, false).loses(s.text(0)) }),
		" A power loss would lose %s.":    prediction(func(s *statement) bool { return s.crashOf(s.id, true).loses(s.text(0)) }),
		"After a crash now, the node could not start from its files.": prediction(func(s *statement) bool {
			return !s.crashOf(s.id, false).restarted.Up
		}),
		" After a power loss, the node could not start from its files.": prediction(func(s *statement) bool {
			return !s.crashOf(s.id, true).restarted.Up
		}),
		" The Messages would not be sent.": fact(func(s *statement) bool {
			return len(s.lastReady().Messages) > 0 && s.lastReady().stepOf(view.Send) == nil
		}),
		" The Messages were sent before the save.": fact((*statement).sentBeforeSave),
	}
}

// isBesideWaitingSync checks a text that only MustSync of a waiting Ready may have. The other fields are known.
func isBesideWaitingSync(s *statement) bool {
	return s.subject().ReadyWaiting && every(s.rowsWith(s.format), func(row string) bool { return strings.Contains(row, "MustSync") })
}
