package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// finishedReady has all steps of a node's Ready, after a branch has run the stages that were left.
type finishedReady struct {
	lastReady
	overtaken bool
}

func (s *statement) finishedReady() *finishedReady {
	return remember(s.moment, fmt.Sprint("finished Ready ", s.id), func() *finishedReady {
		if s.lastReady().Async {
			return s.finishInLanes()
		}
		r, b := &finishedReady{lastReady: *s.lastReady()}, s.branch()
		r.steps = slices.Clone(r.steps)
		b.until(int(s.subject().StalledTicks), func(v *view.View) bool { return v.Node(s.id).StalledTicks == 0 })
		for range len(r.Plan) - len(r.steps) {
			if left := b.view().Node(s.id).FsyncLeft; left > 0 {
				b.until(int(left), func(v *view.View) bool { return v.Node(s.id).FsyncLeft == 0 })
			}
			b.do("stage %d", s.id)
		}
		for i := s.at + 1; i < b.lab.Len() && len(r.steps) < len(r.Plan); i++ {
			if step := b.lab.Step(i); step.Node == s.id && step.Kind == view.KindStage {
				r.steps = append(r.steps, step)
			}
		}
		r.overtaken = b.overtaken()
		return r
	})
}

// stageDoes returns the check of a prediction about a stage. holds gets the stage's step, and its first event of a kind.
func stageDoes(stage view.Stage, kind view.EventKind, holds func(s *statement, step *view.Step, e *view.Event) bool) check {
	return prediction(func(s *statement) bool {
		r := s.finishedReady()
		step := r.stepOf(stage)
		if step == nil || r.failure(stage) != nil {
			s.void = r.overtaken
			return false
		}
		e := eventIn([]*view.Step{step}, s.id, kind)
		return e != nil && holds(s, step, e)
	})
}

// atArguments reports whether an event is at the position that the first two arguments name.
func atArguments(s *statement, _ *view.Step, e *view.Event) bool {
	return e.Term == s.number(0) && e.Index == s.number(1)
}

// namesData reports whether the first argument names so many entries, and the HardState if hard is set.
func (s *statement) namesData(entries int32, hard bool) bool {
	text := s.text(0)
	var named int32
	_, _ = fmt.Sscanf(text, "%d", &named) // it stays 0 if the text names no entries
	return named == entries && strings.Contains(text, "HardState") == hard
}

// savesWAL returns the check of a prediction about the stage save-wal.
func savesWAL(synced bool, because func(s *statement, r *lastReady, after *view.Disk) bool) check {
	return stageDoes(view.SaveWAL, view.SavedWAL, func(s *statement, step *view.Step, e *view.Event) bool {
		return e.Synced == synced && s.namesData(e.Count, e.Reason != nil) && because(s, s.lastReady(), step.View.Node(s.id).Disk)
	})
}

// beginsSegment reports whether the subject's WAL has one more segment when its Ready is done.
func (s *statement) beginsSegment() bool {
	b := s.replay()
	before, _ := act.ListFiles(b.lab.Sim, s.id, b.lab.Len()-1)
	b.until(int(s.subject().StalledTicks), func(v *view.View) bool { return v.Node(s.id).StalledTicks == 0 })
	b.do("ready %d", s.id)
	after, _ := act.ListFiles(b.lab.Sim, s.id, b.lab.Len()-1)
	return len(after.Segments) == len(before.Segments)+1
}

func stageSaveChecks() checks {
	savesSnapshot := func(hasFile, synced bool) check {
		return stageDoes(view.SaveSnapshot, view.SavedSnapshot, func(s *statement, step *view.Step, e *view.Event) bool {
			return atArguments(s, step, e) && e.WroteSnapshotFile() == hasFile && (!hasFile || e.Synced == synced)
		})
	}
	return checks{
		"This stage calls WAL.Save with %s and fsyncs. MustSync is true, because %s.": savesWAL(true,
			func(_ *statement, r *lastReady, _ *view.Disk) bool { return r.MustSync }),
		"This stage calls WAL.Save with %s, which only buffers it. The lab adds WAL.Sync, which raftexample lacks: a restart uses the snapshot only if the commit index is also on disk.": savesWAL(true,
			func(s *statement, r *lastReady, _ *view.Disk) bool {
				return !r.MustSync && r.Snapshot != nil && s.savedHardSinceStart() && !s.walHadOtherVote()
			}),
		" The lab adds the call SetHardState.": fact(func(s *statement) bool {
			return !raft.IsEmptyHardState(s.lastReady().Hard)
		}),
		"This stage calls WAL.Save with %s and fsyncs, although MustSync is false. After a start, etcd's WAL does not know the saved HardState, and takes every HardState as new.": savesWAL(true,
			func(s *statement, r *lastReady, _ *view.Disk) bool { return !r.MustSync && !s.savedHardSinceStart() }),
		"This stage calls WAL.Save with %s and fsyncs, although MustSync is false. The last HardState in the WAL has another term or vote.": savesWAL(true,
			func(s *statement, r *lastReady, _ *view.Disk) bool { return !r.MustSync && s.walHadOtherVote() }),
		"This stage calls WAL.Save with %s. The data stays in the WAL's buffer. MustSync is false, because %s.": savesWAL(false,
			func(_ *statement, r *lastReady, d *view.Disk) bool { return !r.MustSync && d.BufferedBytes > 0 }),
		"This stage calls WAL.Save with %s. The data stays in the WAL's buffer, although MustSync is true: the WAL has this term and vote already.": savesWAL(false,
			func(s *statement, r *lastReady, d *view.Disk) bool {
				return r.MustSync && d.BufferedBytes > 0 && !s.walHadOtherVote()
			}),
		"This stage calls WAL.Save with %s, but skips the fsync. The data stays in the OS cache.": savesWAL(false,
			func(_ *statement, _ *lastReady, d *view.Disk) bool {
				return d.BufferedBytes == 0 && d.UnsyncedBytes > 0
			}),
		"This stage calls WAL.Save with %s. The WAL's segment is full, so the WAL fsyncs it and begins a new one.": savesWAL(true,
			func(s *statement, _ *lastReady, _ *view.Disk) bool { return s.beginsSegment() }),
		"This stage saves nothing, because the node leaves out the HardState.": stageDoes(view.SaveWAL, view.SavedWAL,
			func(_ *statement, _ *view.Step, e *view.Event) bool { return e.Bytes == 0 }),

		"This stage calls Snapshotter.SaveSnap, which writes snapshot %v to a file. Then it calls WAL.SaveSnapshot, which adds a record to the WAL, and fsyncs. The file comes first, so that every record has its file.": savesSnapshot(true, true),
		"This stage writes snapshot %v to a file, and adds its record to the WAL. It skips the fsync, so both stay in the OS cache.":                                                                                      savesSnapshot(true, false),
		"This stage adds the record of snapshot %v to the WAL, but does not write its file.":                                                                                                                              savesSnapshot(false, false),
	}
}

func stagePlanChecks() checks {
	mustSync := func(holds func(r *lastReady) bool) check {
		return general("raft.Ready: Messages are sent after the data is on stable storage", func(s *statement) bool { return holds(s.lastReady()) })
	}
	return checks{
		"This stage calls MemoryStorage.ApplySnapshot with snapshot %v, and the store recovers from the snapshot. Both are in memory, so nothing is fsynced.": stageDoes(
			view.ApplySnapshot, view.AppliedSnapshot, func(s *statement, step *view.Step, e *view.Event) bool {
				return atArguments(s, step, e) && eventIn([]*view.Step{step}, s.id, view.SavedSnapshot) == nil
			}),
		"This stage writes the missing file of snapshot %v. Then MemoryStorage and the store recover from the snapshot.": stageDoes(
			view.ApplySnapshot, view.SavedSnapshot, atArguments),
		"This stage adds %s to MemoryStorage, where raft reads its log. Nothing is fsynced.": stageDoes(
			view.AppendStorage, view.AppendedStorage, func(s *statement, _ *view.Step, e *view.Event) bool {
				return s.namesData(e.Count, !raft.IsEmptyHardState(s.lastReady().Hard))
			}),
		"This stage gives these messages to the network: %s. ": stageDoes(view.Send, view.Sent, func(s *statement, _ *view.Step, e *view.Event) bool {
			sent := e.Ready().Messages
			return every(sent, func(m *view.Message) bool {
				return strings.Contains(s.text(0), m.Type.String()+" →") && slices.Contains(s.nodeIDs(0), m.To)
			})
		}),
		"Before that, HardState and Entries must be fsynced.":  mustSync(func(r *lastReady) bool { return r.MustSync }),
		"Before that, Snapshot and HardState must be fsynced.": mustSync(func(r *lastReady) bool { return r.Snapshot != nil }),
		"This Ready has no data that must be fsynced before.":  mustSync(func(r *lastReady) bool { return !r.MustSync && r.Snapshot == nil }),

		"This stage applies %s in memory, and answers the clients that wait for them.": stageDoes(view.Publish, view.Published,
			func(s *statement, step *view.Step, e *view.Event) bool {
				applied := step.View.Node(s.id).Log.Slice(e.Index+1-uint64(e.Count), int(e.Count))
				if committed := s.lastReady().CommittedEntries; len(committed) == int(e.Count) && committed[e.Count-1].Index == e.Index {
					applied = committed // the log can have lost them to a snapshot
				}
				s.detail = findEntriesFault(s.text(0), applied, nil)
				return s.detail == ""
			}),
		"This stage skips the entries up to index %d, because the store has them.": stageDoes(view.Publish, view.SkippedApplied,
			func(s *statement, step *view.Step, e *view.Event) bool {
				appliesOne := hasEvent(step, func(e *view.Event) bool {
					return (e.Kind == view.Applied || e.Kind == view.ConfigChanged) && e.Index <= s.number(0)
				})
				return e.Index == s.number(0) && !appliesOne
			}),
		" A ConfChange is for RawNode.ApplyConfChange, not for the store.": general("raftexample: publishEntries", func(s *statement) bool {
			return slices.ContainsFunc(slices.Concat(s.lastReady().CommittedEntries, s.lastReady().Entries), isConfChange)
		}),
		"This stage calls RawNode.ApplyConfChange for %s. The node uses the new configuration from now on.": stageDoes(view.Publish, view.ConfigChanged, namesSubject),
		"This stage skips %s, because the configuration does not allow this change.":                        stageDoes(view.Publish, view.ConfigRejected, namesSubject),
		"This stage skips %s: the node does not call RawNode.ApplyConfChange.": stageDoes(view.Publish, view.Omitted,
			func(_ *statement, _ *view.Step, e *view.Event) bool { return e.Rule() == rule.DropConfChangeApply }),

		"This stage calls MemoryStorage.CreateSnapshot with the data of the store, and saves the snapshot with Snapshotter.SaveSnap and WAL.SaveSnapshot. If it then calls MemoryStorage.Compact, it spares the last %s for slow followers.": stageDoes(
			view.TriggerSnapshot, view.TriggeredSnapshot, func(s *statement, step *view.Step, e *view.Event) bool {
				var spared uint64
				_, _ = fmt.Sscanf(s.text(0), "%d", &spared)
				compacted := eventIn([]*view.Step{step}, s.id, view.Compacted)
				return compacted == nil || compacted.Index+spared <= e.Index
			}),
		"This stage makes no snapshot, because the node has one at index %d.": stageDoes(view.TriggerSnapshot, view.Refused,
			func(s *statement, step *view.Step, _ *view.Event) bool {
				n := step.View.Node(s.id)
				return s.number(0) == max(n.Disk.Snapshot, n.Log.Compacted)
			}),
		"This stage calls RawNode.Advance. Now raft knows that Ready #%d is done, and can return the next one.": stageDoes(view.Advance, view.Advanced,
			func(s *statement, _ *view.Step, e *view.Event) bool { return e.Index == s.number(0) }),
		"%v applies its own removal before this stage. The stage runs only if the node does not stop at once.": prediction(removesItself),
		"This stage of the start will %s.": prediction(func(s *statement) bool {
			r := s.finishedReady()
			s.void = r.overtaken
			return r.stepOf(stageOfPurpose[s.text(0)]) != nil && s.lastReady().stepOf(stageOfPurpose[s.text(0)]) == nil
		}),
	}
}

func isConfChange(e raftpb.Entry) bool { return e.Type != raftpb.EntryNormal }

// removesItself reports whether the node is removed when its stage publish has run.
func removesItself(s *statement) bool {
	r := s.finishedReady()
	s.void = r.overtaken
	step := r.stepOf(view.Publish)
	return step != nil && step.View.Node(s.id).Removed
}

// namesSubject reports whether the first argument is the entry of an event.
func namesSubject(s *statement, _ *view.Step, e *view.Event) bool {
	entry := e.Entry()
	return s.text(0) == positionOfEntry(entry)+" "+spellChange(entry)
}

func stagePastChecks() checks {
	notRun := func(s *statement) bool {
		r, stage := s.lastReady(), s.args[2].(view.Stage)
		return !s.node(0).Up && slices.Contains(r.Plan, stage) && r.stepOf(stage) == nil
	}
	failedWith := func(s *statement, stage view.Stage, reason string) bool {
		e := s.lastReady().failure(stage)
		return e != nil && say.English(e.Reason) == reason
	}
	return checks{
		"%v %s before the stage %v. A restart recovers only the part of Ready #%d that is on disk.": fact(func(s *statement) bool {
			return notRun(s) && s.int(3) == s.lastReady().Number
		}),
		"%v %s before the stage %v. The next start runs all stages again.": fact(func(s *statement) bool { return notRun(s) && s.lastReady().IsStart() }),
		"The stage %v failed, so %v stopped. A node must not send or apply data that it could not save. %s.": fact(func(s *statement) bool {
			return failedWith(s, s.args[0].(view.Stage), s.text(2))
		}),
		"The stage %v has run.": fact(func(s *statement) bool { return s.lastReady().stepOf(s.args[0].(view.Stage)) != nil }),
		"Step %d: %s.": fact(func(s *statement) bool {
			step, selected := s.step(s.int(0)), s.drawing().stage
			isSelected := selected == view.NoStage || selected == step.Stage
			return isSelected && slices.Contains(s.lastReady().steps, step) && strings.HasPrefix(s.text(1), step.Events[0].String())
		}),
	}
}

// appliedSinceSnapshot returns the number of entries that the subject has applied since its last snapshot, when it has
// processed its last Ready.
func (s *statement) appliedSinceSnapshot() uint64 {
	r := s.lastReady()
	applied, snapshot := r.taken.Applied, s.snapshotIndexAt(r.first)
	if r.Snapshot != nil {
		applied, snapshot = r.Snapshot.Index, r.Snapshot.Index
	}
	entries := r.CommittedEntries
	if r.taken.Broken.Has(rule.ApplyUncommittedEntries) {
		entries = r.Entries
	} else if r.taken.Broken.Has(rule.ApplyBeforeCommit) && leads(r.taken) {
		applied = r.taken.Log.Last()
	}
	for _, e := range entries {
		applied = max(applied, e.Index)
	}
	return applied - min(applied, snapshot)
}

func stageSkipChecks() checks {
	lacks := func(holds func(r *lastReady) bool) check {
		return fact(func(s *statement) bool { return holds(s.lastReady()) })
	}
	needs := func(s *statement) bool {
		return s.number(0) == s.lab.Settings().Snapshot+1 && s.appliedSinceSnapshot() < s.number(0)
	}
	return checks{
		"The stage %v is skipped: %s.": fact(func(s *statement) bool {
			stage := s.args[0].(view.Stage)
			return !s.subject().Loop.Has(stage) || !slices.Contains(s.lastReady().Plan, stage)
		}),
		"the node's Ready loop does not have this stage": fact(func(s *statement) bool {
			lacks := func(n *view.Node) bool { return n != nil && !slices.Contains(n.Loop.Stages(), s.drawing().stage) }
			return lacks(s.subject()) || lacks(s.lastReady().taken)
		}),
		"no Snapshot in this Ready":   lacks(func(r *lastReady) bool { return r.Snapshot == nil }),
		"no Entries and no HardState": lacks(func(r *lastReady) bool { return len(r.Entries) == 0 && raft.IsEmptyHardState(r.Hard) }),
		"no Messages":                 lacks(func(r *lastReady) bool { return len(r.Messages) == 0 }),
		"no CommittedEntries":         lacks(func(r *lastReady) bool { return len(r.CommittedEntries) == 0 }),
		"no Entries to apply (apply-uncommitted-entries)": lacks(func(r *lastReady) bool {
			return len(r.Entries) == 0 && r.taken.Broken.Has(rule.ApplyUncommittedEntries)
		}),
		"already applied (apply-before-commit)": lacks(func(r *lastReady) bool {
			return r.CommittedEntries[len(r.CommittedEntries)-1].Index <= r.taken.Applied && r.taken.Broken.Has(rule.ApplyBeforeCommit)
		}),
		"a snapshot needs %d applied entries":          fact(needs),
		"a snapshot needs %d applied entries (now %d)": fact(func(s *statement) bool { return needs(s) && s.number(1) == s.appliedSinceSnapshot() }),
	}
}

// stageOfPurpose has the stage that each purpose describes.
var stageOfPurpose = map[string]view.Stage{
	"save the leader's snapshot in a file and the WAL":                view.SaveSnapshot,
	"save HardState and Entries in the WAL, fsync if needed":          view.SaveWAL,
	"load the leader's snapshot into memory and the store":            view.ApplySnapshot,
	"add the Entries to MemoryStorage":                                view.AppendStorage,
	"send the Messages to other nodes":                                view.Send,
	"apply committed puts and ConfChanges":                            view.Publish,
	"snapshot the store and compact the log":                          view.TriggerSnapshot,
	"tell raft that this Ready is done":                               view.Advance,
	"deliver the votes and acknowledgements that waited for the save": view.SendResponses,
	"tell raft which entries are applied":                             view.ReportApplied,
	"open the WAL at the position of the snapshot":                    view.OpenWAL,
	"read the HardState and the entries after the snapshot":           view.ReadWAL,
	"give snapshot, HardState and entries to MemoryStorage":           view.FillStorage,
	"start raft with the content of MemoryStorage":                    view.StartNode,
	"load the snapshot into the store":                                view.LoadStore,
	"load the newest snapshot with a record in the WAL":               view.LoadSnapshot,
}

// stagePurposeChecks returns checks that each purpose is said about its stage.
func stagePurposeChecks() checks {
	const source = "raftexample: serveChannels and replayWAL in raft.go"
	all := checks{"Stage %v: %s.": general(source, func(s *statement) bool { return stageOfPurpose[s.text(1)] == s.args[0] })}
	for purpose, stage := range stageOfPurpose {
		all[purpose] = general(source, func(s *statement) bool { return s.drawing().stage == stage })
	}
	return all
}
