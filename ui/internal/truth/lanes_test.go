package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the checks of the Ready panes and the boxes for nodes with AsyncStorageWrites.

// laneHistory has the Readies of a node since its start, as the events show them.
type laneHistory struct {
	readies []*lastReady
	// last is the one on which the node has worked last, nil for none.
	last *lastReady
}

// lanesOf replays the events of a node. A stage belongs to the oldest Ready that has it and has not run it.
func (m *moment) lanesOf(id view.NodeID) *laneHistory {
	return remember(m, fmt.Sprint("lanes of ", id), func() *laneHistory {
		h := &laneHistory{}
		for i := 0; i <= m.at; i++ {
			if step := m.step(i); step.Node == id {
				h.add(step)
			}
		}
		return h
	})
}

func (h *laneHistory) add(step *view.Step) {
	switch e := &step.Events[0]; {
	case step.Kind == view.KindStart, step.Stage.InStart():
		*h = laneHistory{}
	case e.Kind == view.Took:
		h.last = &lastReady{Ready: e.Ready(), first: step.Step, taken: step.View.Node(step.Node)}
		h.readies = append(h.readies, h.last)
	case step.Kind == view.KindResponses:
		h.last = h.readies[e.Index-1]
	case step.Kind == view.KindStage:
		h.last = h.readies[slices.IndexFunc(h.readies, func(r *lastReady) bool { return r.lacks(step.Stage) })]
		h.last.steps = append(h.last.steps, step)
	}
}

// lacks reports whether a stage of the plan has not run.
func (r *lastReady) lacks(stage view.Stage) bool {
	return slices.Contains(r.Plan, stage) && r.stepOf(stage) == nil
}

// queue returns the Readies that the stage send has queued for a thread, and that the thread has not finished.
func (h *laneHistory) queue(lane view.Lane) []*lastReady {
	return slices.DeleteFunc(slices.Clone(h.readies), func(r *lastReady) bool {
		isLeft := func(stage view.Stage) bool { return stage.Lane() == lane && r.lacks(stage) }
		return r.lacks(view.Send) || !slices.ContainsFunc(r.Plan, isLeft)
	})
}

// nextIn returns the stage that a lane runs next and its Ready, nil if the lane is idle.
func (h *laneHistory) nextIn(lane view.Lane) (*lastReady, view.Stage) {
	for _, r := range h.readies {
		for _, stage := range r.Plan {
			if isQueued := stage == view.Send || !r.lacks(view.Send); stage.Lane() == lane && r.lacks(stage) && isQueued {
				return r, stage
			}
		}
	}
	return nil, view.NoStage
}

// stallOf returns the ticks for which a lane of a node is still stalled.
func (m *moment) stallOf(id view.NodeID, lane view.Lane) (left int) {
	for i := 0; i <= m.at; i++ {
		for _, e := range m.step(i).Events {
			switch {
			case e.Node != id:
			case e.Kind == view.Stalled:
				left = max(left, int(e.Count))
			case e.Kind == view.LaneStalled && e.Lane() == lane, e.Kind == view.FsyncBegan && lane == view.AppendLane:
				left = int(e.Count)
			case e.Kind == view.TickMissed, e.Kind == view.Ticked && !m.step(i-1).View.Node(id).HasDueTick():
				left = max(left-1, 0)
			case e.Kind == view.Crashed, e.Kind == view.Stopped:
				left = 0
			}
		}
	}
	return left
}

// laneArg returns the lane whose title or word is argument i.
func (s *statement) laneArg(i int) view.Lane {
	if lane, ok := s.args[i].(view.Lane); ok {
		return lane
	}
	return view.Lanes()[slices.IndexFunc(view.Lanes(), func(l view.Lane) bool { return l.Title() == s.args[i].(say.Word) })]
}

// finishInLanes runs the lanes of the subject's last Ready that can begin with it now, each on a branch of its own.
func (s *statement) finishInLanes() *finishedReady {
	r := &finishedReady{lastReady: *s.lastReady()}
	r.steps = slices.Clone(r.steps)
	for _, lane := range view.Lanes() {
		if first, _ := s.lanesOf(s.id).nextIn(lane); first != s.lastReady() {
			continue
		}
		b := s.branch()
		b.finishLane(s.id, lane)
		for i := s.at + 1; i < b.lab.Len(); i++ {
			if step := b.lab.Step(i); step.Kind == view.KindStage {
				r.steps = append(r.steps, step)
			}
		}
		r.overtaken = r.overtaken || b.overtaken()
	}
	return r
}

// finishLane runs the remaining stages of a lane's current Ready. A safety violation interrupts `ready`, so it repeats the
// command until that Ready is done.
func (b *branch) finishLane(id view.NodeID, lane view.Lane) {
	present := func() *view.Ready {
		rd, _ := b.view().Node(id).Work(lane)
		return rd
	}
	for first := present(); ; {
		_, err := b.session.Do(fmt.Sprintf("ready %d lane=%v", id, lane))
		if !isViolation(err) || present() != first {
			return
		}
	}
}

// sendingStage returns the stage that sends the votes and acknowledgements of a Ready.
func (r *lastReady) sendingStage() view.Stage {
	if r.Append != nil && slices.ContainsFunc(r.Append.Responses, func(m *view.Message) bool { return m.To != m.From }) {
		return view.SendResponses
	}
	return view.Send
}

func laneStageChecks() checks {
	return checks{
		"This stage waits, because the %s is stalled for %d more ticks.": fact(func(s *statement) bool {
			return s.stallOf(s.id, s.laneArg(0)) == s.int(1) && s.explainsStageOf(s.laneArg(0))
		}),
		"This stage runs in the %s, after the stage send has queued the %s.": fact(func(s *statement) bool {
			return s.lastReady().lacks(view.Send) && s.explainsStageOf(s.laneArg(0))
		}),
		"This stage waits, because the %s is still busy with Ready #%d.": fact(func(s *statement) bool {
			queue := s.lanesOf(s.id).queue(s.laneArg(0))
			return queue[0].Number == s.int(1) && slices.Index(queue, s.lastReady()) > 0
		}),
		"The thread skips these entries, because raft has accepted a snapshot of the leader that has them.": stageDoes(view.Publish, view.Overtaken,
			func(*statement, *view.Step, *view.Event) bool { return true }),
		"This stage delivers the responses: %s. A vote or an acknowledgement counts only now, also the node's own.": stageDoes(view.SendResponses, view.Responded,
			func(s *statement, _ *view.Step, _ *view.Event) bool {
				return every(s.lastReady().Append.Responses, func(m *view.Message) bool {
					return strings.Contains(s.text(0), m.Type.String()) && slices.Contains(s.nodeIDs(0), m.To)
				})
			}),
		"This stage delivers MsgStorageApplyResp. raft learns from it that index %d is applied.": stageDoes(view.ReportApplied, view.Responded,
			func(s *statement, step *view.Step, _ *view.Event) bool {
				n := step.View.Node(s.id)
				return n.Applied == s.number(0) || max(n.Applied, n.Log.Compacted) > s.number(0)
			}),
		"They need not wait for a save.": general("raft.send: only responses are in msgsAfterAppend", func(s *statement) bool { return s.lastReady().Async }),
		"The %s gets a %s.": prediction(func(s *statement) bool {
			r := s.finishedReady()
			s.void = r.overtaken
			queues := func(e view.Event) bool { return e.Kind == view.Queued && e.Lane() == s.laneArg(0) }
			return r.stepOf(view.Send) != nil && slices.ContainsFunc(r.stepOf(view.Send).Events, queues)
		}),
		"This stage calls WAL.Save with %s and fsyncs, although MustSync is false. raft requires this of a MsgStorageAppend with responses.": savesWAL(true,
			func(_ *statement, r *lastReady, _ *view.Disk) bool {
				return !r.MustSync && slices.Contains(r.Plan, view.SendResponses)
			}),
		"  but fsynced, because responses wait for the save": fact(func(s *statement) bool {
			r := s.lastReady()
			return !r.MustSync && eventIn(r.steps, s.id, view.SavedWAL).Synced && slices.Contains(r.Plan, view.SendResponses)
		}),
	}
}

// explainsStageOf reports whether the stage that the pane explains can be one that a lane has yet to run.
func (s *statement) explainsStageOf(lane view.Lane) bool {
	selected, r := s.drawing().stage, s.lastReady()
	return slices.ContainsFunc(r.Plan, func(stage view.Stage) bool {
		return stage.Lane() == lane && r.lacks(stage) && (selected == view.NoStage || selected == stage)
	})
}

// eachLaneRow reports whether a condition holds for each lane in whose row the statement stands.
func (s *statement) eachLaneRow(holds func(lane view.Lane) bool) bool {
	whole := regexp.MustCompile(regexp.QuoteMeta(s.String()) + `(\D|$)`) // "stalled: 1" is not in "stalled: 15"
	return every(view.Lanes(), func(lane view.Lane) bool {
		isOfLane := func(row string) bool {
			return strings.HasPrefix(strings.TrimSpace(row), lane.String()+" ") && whole.MatchString(row)
		}
		return !slices.ContainsFunc(s.rowsWith(s.String()), isOfLane) || holds(lane)
	})
}

func lanePaneChecks() checks {
	stalled := fact(func(s *statement) bool {
		return s.eachLaneRow(func(lane view.Lane) bool { return s.stallOf(s.id, lane) == s.int(0) })
	})
	return checks{
		"stalled for %d more ticks": stalled, "stalled: %d": stalled,
		"down": fact(func(s *statement) bool { return s.v.Node(s.id).Down() }),
		"idle": prediction(func(s *statement) bool {
			// A refused command leaves the branch as it is, so all lanes can try the same one.
			b := remember(s.moment, "idle lanes", s.branch)
			return s.eachLaneRow(func(lane view.Lane) bool { return !b.do("stage %d lane=%v", s.id, lane) })
		}),
		"no data": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.lanesOf(s.id).queue(view.AppendLane), func(r *lastReady) bool { return !slices.Contains(r.Plan, view.SaveWAL) })
		}),
		"in the queue": fact(forParts(func(s *statement, part string) bool {
			return slices.Contains(s.lanesOf(s.id).queue(stageOfPart[part].Lane()), s.lastReady()) && s.lastReady().lacks(stageOfPart[part])
		})),
		"replaced since": fact(forParts(func(s *statement, part string) bool {
			h, r := s.lanesOf(s.id), s.lastReady()
			savedLater := func(later *lastReady) bool { return later.Number > r.Number && later.stepOf(view.SaveWAL) != nil }
			return r.stepOf(view.SaveWAL) != nil && slices.ContainsFunc(h.readies, savedLater) && !s.survives(part, false)
		})),
	}.and(wording("lanes", "  then "))
}

func laneBoxChecks() checks {
	stalled := fact(inBox(func(s *statement, n *view.Node) bool { return s.stallOf(n.ID, s.laneArg(0)) == s.int(1) }))
	return checks{
		"%v stalled: %d": stalled,
		"%v stalled: %d, queue %d": fact(inBox(func(s *statement, n *view.Node) bool {
			return s.stallOf(n.ID, s.laneArg(0)) == s.int(1) && len(s.lanesOf(n.ID).queue(s.laneArg(0))) == s.int(2)
		})),
		"○ responses wait": prediction(inBox(func(s *statement, n *view.Node) bool {
			b := s.branch()
			b.do("deliver ->%d", n.ID)
			got := func(v *view.View) bool {
				return b.happened(func(e *view.Event) bool { return e.Kind == view.GotResponses && e.Node == n.ID }) != nil
			}
			b.until(int(n.StalledTicks), got)
			s.void = b.overtaken()
			return got(nil)
		})),
	}
}

// nextInLanes returns the number of the Ready and the stage that the item's node runs next. A thread that runs comes
// before a stalled raft lane.
func (s *sighting) nextInLanes() string {
	for _, lane := range []view.Lane{view.AppendLane, view.ApplyLane, view.RaftLane} {
		if r, stage := s.lanesOf(s.n.ID).nextIn(lane); r != nil && (lane == view.RaftLane || s.stallOf(s.n.ID, lane) == 0) {
			return spaced(r.Number, stage)
		}
	}
	return "no stage"
}

// firstMessage returns the first message of the item's Ready to another node.
func (s *sighting) firstMessage() *view.Message {
	all := s.ready().Messages
	if a := s.ready().Append; a != nil {
		all = slices.Concat(all, a.Responses)
	}
	return all[slices.IndexFunc(all, func(m *view.Message) bool { return m.To != s.n.ID || m.Type.String() == "MsgProp" })]
}
