package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/exact"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file reads the glosses of the exact Ready. Package exact compares its values with those of raft. A check here reads the
// steps around the Ready, and takes from a row only its place.

func init() {
	speakers = append(speakers, &speaker{
		name: "exact Ready", source: []string{"cluster/explain/exact/"}, steps: 6, speak: speakOfExactReadies,
		checks: exactStateChecks().and(exactListChecks(), exactSnapshotChecks(), exactRequestChecks(), exactAnswerChecks(), exactThreadChecks(), exactTitleChecks(),
			wording("folded", "(zeros hidden)", "the Data, decoded", ", ", " ", "for the WAL", "for their receivers", "to deliver afterwards", "the state machine's content"),
			elsewhere("not in the recording", "unknown until it is taken", "unknown", "only partly known", "and the rest")),
	})
}

// glossed is the topic of a gloss.
type glossed struct {
	// take is the step that has taken rd. now is its node after that step.
	take *view.Step
	rd   *view.Ready
	now  *view.Node
	row  *exact.Row
	// m is the message of the row, nil for none.
	m *view.Message
}

func speakOfExactReadies(m *moment) {
	for at := m.at; at > max(m.at-5*recentSteps, 0) && !m.mayDrop(); at-- {
		take := m.step(at)
		if take.Events[0].Kind != view.Took {
			continue
		}
		rd, now := take.Events[0].Ready(), take.View.Node(take.Node)
		for _, fold := range []exact.Fold{exact.FoldNothing, exact.FoldUnused} {
			for _, row := range m.lab.ExactReadies().Taken(at, now, rd).Rows(fold, "") {
				about := topic{asked: fmt.Sprintf("%s of the Ready of step %d", row.Path, at), id: now.ID, more: glossed{take, rd, now, &row, row.Message}}
				m.listen(about, func() { _ = say.English(row.Gloss) + say.English(row.Note) })
			}
		}
	}
	for _, n := range m.v.Nodes {
		show, _ := command.Parse(fmt.Sprint("show exact ", uint64(n.ID)))
		text, _ := show.Spec.Look(m.lab, m.at, show.Args)
		m.listen(topic{asked: show.String(), id: n.ID}, func() { say.English(text) })
	}
}

// ofGloss checks a gloss. The command "show exact" prints the same ones, and only its title is judged.
func ofGloss(holds func(s *statement, g glossed) bool) check {
	return fact(func(s *statement) bool {
		g, isGloss := s.more.(glossed)
		return !isGloss || holds(s, g)
	})
}

// ofSent checks a gloss in a message of one of some types.
func ofSent(holds func(s *statement, g glossed) bool, types ...raftpb.MessageType) check {
	return ofGloss(func(s *statement, g glossed) bool {
		return g.m != nil && slices.Contains(types, g.m.Type) && holds(s, g)
	})
}

func isAny(*statement, glossed) bool             { return true }
func namesReceiver(s *statement, g glossed) bool { return s.nodeID(0) == g.m.To }

// hardBefore returns the last HardState that the node has saved before it took the Ready.
func (g glossed) hardBefore(s *statement) *view.Disk {
	return s.step(g.take.Step - 1).View.Node(g.now.ID).Disk
}

// previous returns the node when it took its previous Ready, or after its start.
func (g glossed) previous(s *statement) *view.Node {
	return s.step(s.lastStepUpTo(g.take.Step-1, func(step *view.Step) bool {
		n := step.View.Node(g.now.ID)
		isStart := step.Step > 0 && n.Up && !isUp(s.step(step.Step-1).View.Node(n.ID))
		return isStart || step.Node == n.ID && step.Kind == view.KindTake
	})).View.Node(g.now.ID)
}

// lacksAdvance reports whether the node has not called Advance for its previous Ready. raft 3.5 then repeats the HardState.
func (g glossed) lacksAdvance(s *statement) bool {
	has := func(step *view.Step, kind view.EventKind) bool {
		return step.Node == g.now.ID && slices.ContainsFunc(step.Events, func(e view.Event) bool { return e.Kind == kind })
	}
	last := s.lastStepUpTo(g.take.Step-1, func(step *view.Step) bool { return has(step, view.Took) || has(step, view.Advanced) })
	return has(s.step(last), view.Took)
}

func exactStateChecks() checks {
	became := func(role view.Role) check {
		return ofGloss(func(_ *statement, g glossed) bool { return g.now.Role == role && g.rd.Soft != nil })
	}
	return checks{
		"it became the leader": became(view.Leader), "it began an election": became(view.Candidate), "it began a pre-vote": became(view.PreCandidate),
		"a follower without a leader": ofGloss(func(_ *statement, g glossed) bool { return g.now.Role == view.Follower && g.now.Lead == 0 }),
		"a follower of %v":            ofGloss(func(s *statement, g glossed) bool { return g.now.Role == view.Follower && g.now.Lead == s.nodeID(0) }),
		"no change": ofGloss(func(s *statement, g glossed) bool {
			was := g.previous(s)
			return was.Role == g.now.Role && was.Lead == g.now.Lead
		}),
		"empty: no change": ofGloss(func(s *statement, g glossed) bool {
			was := g.previous(s)
			return was.Term == g.now.Term && was.Vote == g.now.Vote && was.Commit == g.now.Commit
		}),
		"term %d→%d": ofGloss(func(s *statement, g glossed) bool {
			return g.hardBefore(s).Term == s.number(0) && g.now.Term == s.number(1)
		}),
		"commit %d→%d": ofGloss(func(s *statement, g glossed) bool {
			return g.hardBefore(s).Commit == s.number(0) && g.now.Commit == s.number(1)
		}),
		"votes for %v": ofGloss(func(s *statement, g glossed) bool { return g.now.Vote == s.nodeID(0) }),

		"raft asks for no fsync":      ofGloss(func(_ *statement, g glossed) bool { return !g.rd.MustSync && !hasResponses(g.rd) }),
		"but Responses need an fsync": ofGloss(func(_ *statement, g glossed) bool { return !g.rd.MustSync && hasResponses(g.rd) }),
		"Responses can need an fsync": ofGloss(func(_ *statement, g glossed) bool { return !g.rd.MustSync && g.rd.Async }),
		"because of the Entries":      ofGloss(func(_ *statement, g glossed) bool { return g.rd.MustSync && len(g.rd.Entries) > 0 }),
		"because of Term or Vote": ofGloss(func(s *statement, g glossed) bool {
			was := g.previous(s)
			return was.Term != g.now.Term || was.Vote != g.now.Vote || g.lacksAdvance(s)
		}),
	}
}

// entriesOfRow returns the list that a row stands for, or is in.
func (g glossed) entriesOfRow() []raftpb.Entry {
	switch {
	case g.m != nil:
		return g.m.Entries
	case g.row.Part == view.PartCommittedEntries || slices.ContainsFunc(g.row.Fields, func(f exact.Field) bool { return f.Value == "rd.CommittedEntries" }):
		return g.rd.CommittedEntries
	}
	return g.rd.Entries
}

func (g glossed) hasChange() bool {
	return slices.ContainsFunc(g.rd.CommittedEntries, func(e raftpb.Entry) bool {
		return e.Type == raftpb.EntryConfChange || e.Type == raftpb.EntryConfChangeV2
	})
}

func exactListChecks() checks {
	ofReady := func(holds func(rd *view.Ready) bool) check {
		return ofGloss(func(_ *statement, g glossed) bool { return holds(g.rd) })
	}
	return checks{
		"no read is confirmed": ofReady(func(rd *view.Ready) bool { return len(rd.ReadStates) == 0 }),
		"confirmed reads":      ofReady(func(rd *view.Ready) bool { return len(rd.ReadStates) > 0 }),
		"nothing new to save":  ofReady(func(rd *view.Ready) bool { return len(rd.Entries) == 0 }),
		"nothing to apply":     ofReady(func(rd *view.Ready) bool { return len(rd.CommittedEntries) == 0 }),
		"nothing to send":      ofReady(func(rd *view.Ready) bool { return len(rd.Messages) == 0 && rd.Append == nil }),
		"none from a leader":   ofReady(func(rd *view.Ready) bool { return rd.Snapshot == nil }),
		"from the leader":      ofReady(func(rd *view.Ready) bool { return rd.Snapshot != nil }),
		"as %s":                ofReady(func(rd *view.Ready) bool { return fmt.Sprint(rd.Entries) == fmt.Sprint(rd.CommittedEntries) }),
		"new in the log":       ofGloss(func(_ *statement, g glossed) bool { return g.now.Log.Has(g.rd.Entries) }),

		"for ApplyConfChange":   ofGloss(func(_ *statement, g glossed) bool { return g.hasChange() }),
		"for the state machine": ofGloss(func(_ *statement, g glossed) bool { return len(g.rd.CommittedEntries) > 0 && !g.hasChange() }),
		"%d more": ofGloss(func(s *statement, g glossed) bool {
			var first, last int
			_, err := fmt.Sscanf(g.row.Label[strings.Index(g.row.Label, "["):], "[%d…%d]", &first, &last)
			return err == nil && s.int(0) == last-first+1
		}),
		"index %d to %d": ofGloss(func(s *statement, g glossed) bool {
			list := g.entriesOfRow()
			return list[0].Index == s.number(0) && int(s.number(1)-s.number(0)) == len(list)-1
		}),
		"answer once %d is applied": ofGloss(func(s *statement, g glossed) bool {
			if g.m != nil {
				return g.m.Type == raftpb.MsgReadIndexResp && g.m.Index == s.number(0)
			}
			return slices.ContainsFunc(g.rd.ReadStates, func(r raft.ReadState) bool { return r.Index == s.number(0) })
		}),
	}
}

// snapshotOfRow returns the snapshot that raft has given.
func (g glossed) snapshotOfRow() *view.Snapshot {
	switch {
	case g.m == nil:
		return g.rd.Snapshot
	case g.m.Snapshot.Replaces != nil:
		return g.m.Snapshot.Replaces
	}
	return g.m.Snapshot
}

func exactSnapshotChecks() checks {
	ofConfig := func(isJoint bool, holds func(c *view.Config) bool) check {
		return ofGloss(func(_ *statement, g glossed) bool {
			c := &g.snapshotOfRow().Config
			return c.Joint() == isJoint && holds(c)
		})
	}
	isAnyConfig := func(*view.Config) bool { return true }
	return checks{
		"no joint configuration": ofConfig(false, isAnyConfig), "only used while joint": ofConfig(false, isAnyConfig), "joint: the old voters": ofConfig(true, isAnyConfig),
		"raft proposes to leave it": ofConfig(true, func(c *view.Config) bool { return c.AutoLeave }),
		"the program must leave it": ofConfig(true, func(c *view.Config) bool { return !c.AutoLeave }),
		"covers the log up to %d/%d": ofGloss(func(s *statement, g glossed) bool {
			return g.snapshotOfRow().Term == s.number(0) && g.snapshotOfRow().Index == s.number(1) && g.m != nil
		}),
		"%d/%d replaces the whole log": ofGloss(func(s *statement, g glossed) bool {
			return g.snapshotOfRow().Term == s.number(0) && g.snapshotOfRow().Index == s.number(1) && g.m == nil && g.now.Commit >= s.number(1)
		}),
		"the members that come with it": ofGloss(func(_ *statement, g glossed) bool { return g.snapshotOfRow().Index > 0 }),
		"Storage has given no data":     ofGloss(func(_ *statement, g glossed) bool { return len(g.snapshotOfRow().Data) == 0 }),
		"an empty store":                ofGloss(func(_ *statement, g glossed) bool { return string(g.snapshotOfRow().Data) == "{}" }),
		"from Storage.Snapshot":         ofSent(isAny, raftpb.MsgSnap),
		"the node sends %d/%d instead": ofSent(func(s *statement, g glossed) bool {
			return g.now.Applied == s.number(1) && g.m.Snapshot.Term == s.number(0)
		}, raftpb.MsgSnap),
		"a snapshot for %v": ofSent(namesReceiver, raftpb.MsgSnap),
	}
}

func exactRequestChecks() checks {
	const app, vote, preVote, beat, beatResp = raftpb.MsgApp, raftpb.MsgVote, raftpb.MsgPreVote, raftpb.MsgHeartbeat, raftpb.MsgHeartbeatResp
	hasContext := func(want bool) func(*statement, glossed) bool {
		return func(_ *statement, g glossed) bool { return (g.m.Context != "") == want }
	}
	// sinceLastReady reports whether the node has had some state while raft filled the Ready.
	sinceLastReady := func(s *statement, g glossed, holds func(n *view.Node) bool) bool {
		for at := g.take.Step; at >= 0 && isUp(s.step(at).View.Node(g.now.ID)); at-- {
			if holds(s.step(at).View.Node(g.now.ID)) {
				return true
			}
		}
		return false
	}
	return checks{
		"replicates the log to %v": ofSent(namesReceiver, app), "asks %v for its vote": ofSent(namesReceiver, vote), "a heartbeat for %v": ofSent(namesReceiver, beat),
		"tells %v to campaign now":  ofSent(namesReceiver, raftpb.MsgTimeoutNow),
		"forwarded to %v":           ofSent(namesReceiver, raftpb.MsgProp, raftpb.MsgReadIndex, raftpb.MsgTransferLeader),
		"would %v vote in term %d?": ofSent(func(s *statement, g glossed) bool { return namesReceiver(s, g) && g.m.Term == s.number(1) }, preVote),
		"the previous entry is %d/%d": ofSent(func(s *statement, g glossed) bool {
			isInLog := func(n *view.Node) bool { return n.Log.Last() >= s.number(1) && n.Log.Term(s.number(1)) == s.number(0) }
			return (len(g.m.Entries) == 0 || g.m.Entries[0].Index == s.number(1)+1) && sinceLastReady(s, g, isInLog)
		}, app),
		"the leader has no entry %d": ofSent(func(s *statement, g glossed) bool {
			return sinceLastReady(s, g, func(n *view.Node) bool { return n.Log.Last() < s.number(0) })
		}, app),
		"its last entry is %d/%d": ofSent(func(s *statement, g glossed) bool {
			return sinceLastReady(s, g, func(n *view.Node) bool { return n.Log.Last() == s.number(1) && n.Log.Term(n.Log.Last()) == s.number(0) })
		}, vote, preVote),
		"the leader's commit index":    ofSent(func(_ *statement, g glossed) bool { return g.m.Commit <= g.now.Commit }, app),
		"commit, at most %v's match":   ofSent(func(s *statement, g glossed) bool { return namesReceiver(s, g) && g.m.Commit <= g.now.Commit }, beat),
		"none in this MsgApp":          ofSent(func(_ *statement, g glossed) bool { return len(g.m.Entries) == 0 }, app),
		"names a read; not for a log":  ofSent(isAny, raftpb.MsgReadIndex, raftpb.MsgReadIndexResp),
		"no leadership transfer":       ofSent(hasContext(false), vote, preVote),
		"a transfer: ignore the lease": ofSent(func(_ *statement, g glossed) bool { return g.m.Context == "CampaignTransfer" }, vote),
		"not about a read":             ofSent(hasContext(false), beat, beatResp),
		"for reads: am I the leader?":  ofSent(hasContext(true), beat),
		"confirms the leader's reads":  ofSent(hasContext(true), beatResp),
		"the rest as [%d]": ofGloss(func(s *statement, g glossed) bool {
			list := g.rd.Messages
			if g.row.Part == view.PartResponses {
				list = g.rd.Append.Responses
			}
			other := *list[s.int(0)]
			other.To = g.m.To
			return other.String() == g.m.String() && other.Context == g.m.Context
		}),
		"unused in this message": ofGloss(func(_ *statement, g glossed) bool {
			isUsed := func(f exact.Field) bool { return g.m != nil && slices.Contains(usedFields[g.m.Type], f.Name) }
			return !slices.ContainsFunc(g.row.Fields, isUsed)
		}),
	}
}

// usedFields has the fields that the receiver of a message always reads: see raft.go.
var usedFields = map[raftpb.MessageType][]string{
	raftpb.MsgApp: {"LogTerm", "Index", "Entries", "Commit"}, raftpb.MsgAppResp: {"Index", "Reject"}, raftpb.MsgSnap: {"Snapshot"},
	raftpb.MsgVote: {"LogTerm", "Index", "Context"}, raftpb.MsgPreVote: {"LogTerm", "Index", "Context"}, raftpb.MsgVoteResp: {"Reject"}, raftpb.MsgPreVoteResp: {"Reject"},
	raftpb.MsgHeartbeat: {"Commit", "Context"}, raftpb.MsgHeartbeatResp: {"Context"}, raftpb.MsgReadIndexResp: {"Index", "Entries"},
}

// ofRefusal checks a gloss of a rejection against the request, and the node before it got that.
func ofRefusal(holds func(s *statement, request *view.Message, was *view.Node) bool) check {
	return ofGloss(func(s *statement, g glossed) bool {
		at := s.lastStepUpTo(g.take.Step, func(step *view.Step) bool {
			return slices.ContainsFunc(step.Events, func(e view.Event) bool { return e.Kind == view.Rejected && e.Rejection() == g.m.Rejection })
		})
		return g.m.Reject && (g.m.Rejection == nil || holds(s, s.step(at).Message, s.step(at-1).View.Node(g.now.ID)))
	})
}

func exactAnswerChecks() checks {
	const appResp, voteResp, preVoteResp = raftpb.MsgAppResp, raftpb.MsgVoteResp, raftpb.MsgPreVoteResp
	accepts := func(_ *statement, g glossed) bool { return !g.m.Reject }
	return checks{
		"the answer to %v":         ofSent(namesReceiver, appResp, voteResp, preVoteResp, raftpb.MsgHeartbeatResp, raftpb.MsgReadIndexResp),
		"the node counts itself":   ofSent(func(_ *statement, g glossed) bool { return g.m.To == g.now.ID }, appResp, voteResp, preVoteResp),
		"it says yes":              ofSent(accepts, voteResp, preVoteResp),
		"no rejection, so no hint": ofSent(accepts, appResp),
		"it acknowledges no entry": ofSent(func(_ *statement, g glossed) bool { return !g.m.Reject && g.m.Index == 0 }, appResp),
		"its log matches up to %d": ofSent(func(s *statement, g glossed) bool { return !g.m.Reject && g.m.Index == s.number(0) }, appResp),
		"refused":                  ofGloss(func(_ *statement, g glossed) bool { return g.m.Reject }),

		"no: it is at term %d": ofRefusal(func(s *statement, r *view.Message, was *view.Node) bool {
			return was.Term == s.number(0) && r.Term < was.Term
		}),
		"no: it voted for %v": ofRefusal(func(s *statement, r *view.Message, was *view.Node) bool {
			return was.Vote == s.nodeID(0) && was.Vote != r.From
		}),
		"no: it follows %v": ofRefusal(func(s *statement, _ *view.Message, was *view.Node) bool { return was.Lead == s.nodeID(0) }),
		"no: it has %d/%d there": ofRefusal(func(s *statement, r *view.Message, was *view.Node) bool {
			return r.Index == s.number(1) && was.Log.Term(r.Index) == s.number(0) && r.LogTerm != s.number(0)
		}),
		"no: its log ends at %d/%d": ofRefusal(func(s *statement, _ *view.Message, was *view.Node) bool {
			return was.Log.Last() == s.number(1) && was.Log.Term(s.number(1)) == s.number(0)
		}),
		"Index of the refused MsgApp": ofRefusal(func(s *statement, r *view.Message, _ *view.Node) bool {
			return r.Type == raftpb.MsgApp && r.Index == s.more.(glossed).m.Index
		}),
		"the term at RejectHint": ofRefusal(func(s *statement, _ *view.Message, was *view.Node) bool {
			m := s.more.(glossed).m
			return was.Log.Term(m.RejectHint) == m.LogTerm
		}),
		"logs may match up to %d/%d": ofRefusal(func(s *statement, r *view.Message, was *view.Node) bool {
			return s.number(1) < r.Index && was.Log.Term(s.number(1)) == s.number(0)
		}),
		"any match is before %d/%d": ofRefusal(func(s *statement, r *view.Message, was *view.Node) bool {
			return s.number(1) == r.Index && was.Log.Term(r.Index) == s.number(0) && r.LogTerm != s.number(0)
		}),
	}
}

// hasResponses reports whether the append thread must deliver something after it has saved a Ready.
func hasResponses(rd *view.Ready) bool {
	return rd.Async && rd.Append != nil && (len(rd.Append.Responses) > 0 || rd.Append.Stable != nil)
}

func exactThreadChecks() checks {
	hasStage := func(stage view.Stage) check {
		return ofGloss(func(_ *statement, g glossed) bool {
			return g.rd.Async && g.m == nil && slices.Contains(g.rd.Plan, stage)
		})
	}
	return checks{
		"for the append thread":   ofGloss(func(_ *statement, g glossed) bool { return len(g.rd.StagesIn(view.AppendLane)) > 0 }),
		"tells raft: it is saved": hasStage(view.SendResponses), "from the HardState": hasStage(view.SaveWAL),
		"for the apply thread": hasStage(view.ReportApplied), "tells raft: it is applied": hasStage(view.ReportApplied),
		"the log up to %d/%d": ofGloss(func(s *statement, g glossed) bool {
			return g.now.Log.Last() == s.number(1) && g.now.Log.Term(s.number(1)) == s.number(0)
		}),
	}
}

func exactTitleChecks() checks {
	lastTake := func(s *statement) *view.Step {
		return s.step(s.lastStepUpTo(s.at, func(step *view.Step) bool { return step.Node == s.id && step.Events[0].Kind == view.Took }))
	}
	return checks{
		"Ready #%d of %v":            fact(func(s *statement) bool { return lastTake(s).Events[0].Index == s.number(0) && s.nodeID(1) == s.id }),
		"the Ready that waits on %v": fact(func(s *statement) bool { return s.node(0).ReadyWaiting }),
		"%s; next: %v":               fact(func(s *statement) bool { return s.text(1) == s.subject().Stage.String() }),
		"%s; %v is down":             fact(func(s *statement) bool { return !s.node(1).Up }),
		"%s, the last one":           fact(func(s *statement) bool { return s.subject().Up && s.subject().Ready == nil }),
		"%v has no Ready to show":    fact(func(s *statement) bool { return !s.node(0).ReadyWaiting && (!s.node(0).Up || s.node(0).Ready == nil) }),
	}
}

// exactMarkChecks has the words of the marks, for the speaker of the Ready's panes.
func exactMarkChecks() checks {
	isNext := func(stages ...view.Stage) check {
		return fact(func(s *statement) bool {
			return slices.ContainsFunc(view.Lanes(), func(lane view.Lane) bool {
				_, next := s.subject().Work(lane)
				return slices.Contains(stages, next)
			})
		})
	}
	return checks{
		"next: save it to a file": isNext(view.SaveSnapshot), "next: write to the WAL": isNext(view.SaveWAL), "next: replace log and store": isNext(view.ApplySnapshot),
		"next: to MemoryStorage": isNext(view.AppendStorage), "next: send them": isNext(view.Send), "next: apply them": isNext(view.Publish),
		"next: deliver them": isNext(view.SendResponses, view.ReportApplied),
	}.and(wording("field", "copy as Go", "tick back", "key\x04close", "key\x04next pane"),
		inLessons("the same Ready, as raft returns it"),
		elsewhere("%v has taken no Ready in tick %d.")) // only the screen decides this, and its tests check it
}
