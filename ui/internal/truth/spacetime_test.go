package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/spacetime"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "ready: space-time", source: []string{"ui/internal/views/spacetime/"}, steps: 2, speak: speakSpaceTime,
		checks: spaceTimeMarkChecks().and(spaceTimePanelChecks()),
	})
}

// speakSpaceTime draws the diagram, and then selects the first, a middle and the last message in it.
func speakSpaceTime(m *moment) {
	about, f := topic{asked: "view space-time"}, m.frameWithoutFiles(frame.SpaceTimePage, m.v.Nodes[0].ID)
	m.judgeDrawing(about, drawing{}, 120, 24, func(c grid.Canvas) { spacetime.Draw(f, c) })
	arrows := slices.DeleteFunc(slices.Clone(f.HitAreas), func(a frame.HitArea) bool { return a.Item.Kind != frame.Message })
	for i, a := range arrows {
		if i == 0 || i == len(arrows)/2 || i == len(arrows)-1 {
			f.Cursors[frame.SpaceTimePane] = a.Item
			selected := drawing{message: &view.Message{ID: int(a.Item.Number)}}
			about.asked = fmt.Sprint("view space-time with message #", a.Item.Number)
			m.judgeDrawing(about, selected, 100, 16, func(c grid.Canvas) { spacetime.Draw(f, c) })
		}
	}
}

// marksEvent returns the check of the words beside a mark. A step up to the moment must have a matching event of one of the
// kinds. Wherever the diagram has the words, the steps of that row must have such an event on a lane beside them.
func marksEvent(matches func(s *statement, e *view.Event) bool, kinds ...view.EventKind) check {
	return fact(func(s *statement) bool {
		fits := func(e *view.Event) bool { return slices.Contains(kinds, e.Kind) && (matches == nil || matches(s, e)) }
		e, _ := s.lastEvent(fits)
		return e != nil && every(s.diagramRows(), func(r diagramRow) bool {
			return every(r.withoutLabels().lanesBeside(s.String()), func(beside []view.NodeID) bool {
				return s.anyStep(r.first, r.last, func(step *view.Step) bool {
					return hasEvent(step, func(e *view.Event) bool { return fits(e) && slices.Contains(beside, e.Node) })
				})
			})
		})
	})
}

// payloadLikeAMark matches the labels of arrows that end in the words of a mark.
var payloadLikeAMark = regexp.MustCompile(`(App|Resp|Vote|Heartbeat|entries,|after \d+/\d+,) (commit|term) \d+`)

func (r diagramRow) withoutLabels() diagramRow {
	r.text = payloadLikeAMark.ReplaceAllStringFunc(r.text, func(label string) string { return strings.Repeat("x", len(label)) })
	return r
}

// isOnlyTermOfMessage reports whether a message has had the term of a statement, and no mark of the diagram has its words.
func (s *statement) isOnlyTermOfMessage() bool {
	sent, _ := s.lastEvent(func(e *view.Event) bool {
		m := e.Message()
		return m != nil && m.Term == s.number(0)
	})
	return sent != nil && every(s.diagramRows(), func(r diagramRow) bool { return len(r.withoutLabels().lanesBeside(s.String())) == 0 })
}

// labelsArrow returns the check of a word on an arrow. A row with the word must deliver or lose a message with the index
// after it. In the last row, that message can be in flight.
func labelsArrow(word string, matches func(m *view.Message, index uint64) bool) check {
	return fact(func(s *statement) bool {
		label := regexp.MustCompile(word + `(\d+)[ →,]`)
		return every(s.diagramRows(), func(r diagramRow) bool {
			return every(label.FindAllStringSubmatch(r.text, -1), func(found []string) bool {
				index, _ := strconv.ParseUint(found[1], 10, 64)
				ends := func(e *view.Event) bool {
					m := e.Message()
					return m != nil && slices.Contains([]view.EventKind{view.Delivered, view.Lost, view.Dropped}, e.Kind) && matches(m, index)
				}
				flies := func(f view.InFlight) bool { return matches(f.Message, index) }
				return s.anyStep(r.first, r.last, func(step *view.Step) bool { return hasEvent(step, ends) }) ||
					r.last == s.at && slices.ContainsFunc(s.v.Messages, flies)
			})
		})
	})
}

func spaceTimeMarkChecks() checks {
	term := func(s *statement, e *view.Event) bool { return e.Term == s.number(0) }
	index := func(s *statement, e *view.Event) bool { return e.Index == s.number(0) }
	lane := func(s *statement, e *view.Event) bool { return fmt.Sprint(e.Lane().Title()) == s.text(0) }
	peer := func(s *statement, e *view.Event) bool { return e.Peer == s.nodeID(0) }
	return checks{
		"leads term %d": marksEvent(func(s *statement, e *view.Event) bool { return e.Became(view.Leader) && term(s, e) }, view.RoleChanged),
		"term %d": fact(func(s *statement) bool { // the speaker "crash" judges it as a part of a Crashed event
			hasTerm := func(m *view.Message, term uint64) bool { return m.Term == term }
			isTrue := marksEvent(term, view.TermChanged).holds(s) || s.isOnlyTermOfMessage()
			return s.after("it lost %s") != nil || isTrue && labelsArrow("(?:Resp|Vote) term ", hasTerm).holds(s)
		}),
		"votes %v":    marksEvent(peer, view.Voted),
		"ignores %v":  marksEvent(peer, view.VoteIgnored),
		"%s stalls":   marksEvent(lane, view.LaneStalled),
		"commit %d":   marksEvent(index, view.CommitAdvanced),
		"applied %d":  marksEvent(index, view.Published),
		"snapshot %d": marksEvent(index, view.TriggeredSnapshot, view.AppliedSnapshot),
		"applied":     marksEvent(nil, view.Published),
		"starts":      marksEvent(nil, view.Started),
		"stopped":     marksEvent(nil, view.Stopped),
		"refused":     marksEvent(nil, view.Refused),
		"applied %s": marksEvent(func(s *statement, e *view.Event) bool {
			return say.English(view.SayData(e.Entry())) == s.text(0)
		}, view.ConfigChanged),
		"next: %s": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return n.Stage == s.args[0] })
		}),
		"up to %s": labelsArrow("✓ up to ", func(m *view.Message, index uint64) bool {
			return m.Type == raftpb.MsgAppResp && !m.Reject && m.Index == index
		}),
		"commit %s": labelsArrow("App commit ", func(m *view.Message, index uint64) bool {
			return m.Type == raftpb.MsgApp && len(m.Entries) == 0 && m.Commit == index
		}),
		"%d ticks":                fact(func(s *statement) bool { return s.hadQuietTicks(s.int(0)) }),
		"%d rounds of heartbeats": fact(foldsRounds),
		"1 round of heartbeats":   fact(foldsRounds),
	}
}

// hadQuietTicks reports whether so many ticks of the clock have passed without a delivery of more than heartbeats.
func (s *statement) hadQuietTicks(want int) bool {
	since := 0
	for i := range s.at + 1 {
		step := s.step(i)
		if step.Tick-since >= want {
			return true
		}
		if step.Kind == view.KindDeliver && step.View.Node(step.Node) != nil && !isHeartbeatOrAnswer(step.Message) {
			since = step.Tick
		}
	}
	return false
}

func isHeartbeatOrAnswer(m *view.Message) bool {
	return m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgHeartbeatResp
}

// foldsRounds checks each row that has the statement. Between its neighbours, so many stages must have sent heartbeats
// that have no arrow, and from the first to the last of them no node may have changed.
func foldsRounds(s *statement) bool {
	want := 1
	if len(s.args) > 0 {
		want = s.int(0)
	}
	return every(s.diagramRows(), func(r diagramRow) bool {
		if !strings.Contains(r.text, " "+s.String()+" ") {
			return true
		}
		var sends []int
		for at := r.first + 1; at <= r.last; at++ { // the row above has the step r.first
			if hasEvent(s.step(at), func(e *view.Event) bool {
				return sendsMessage(e, func(m *view.Message) bool { return m.Type == raftpb.MsgHeartbeat })
			}) {
				sends = append(sends, at)
			}
		}
		if len(sends) < want {
			return false
		}
		folded := sends[len(sends)-want:]
		if r.last == s.at { // no row below it says where it ends
			folded = sends[:want]
		}
		before, after := s.step(folded[0]), s.step(folded[want-1])
		return every(after.Nodes, func(n *view.Node) bool {
			was := before.View.Node(n.ID)
			return was.Term == n.Term && was.Role == n.Role && was.Commit == n.Commit && was.Applied == n.Applied && was.Log.Last() == n.Log.Last()
		})
	})
}

func spaceTimePanelChecks() checks {
	endsWith := func(kinds ...view.EventKind) check {
		return fact(func(s *statement) bool {
			return slices.ContainsFunc(s.step(s.int(0)).Events, func(e view.Event) bool {
				m := e.Message()
				return m != nil && m.ID == s.drawing().message.ID && slices.Contains(kinds, e.Kind)
			})
		})
	}
	return checks{
		"sent at step %d":    fact(func(s *statement) bool { return s.int(0) == s.sendingStep(s.drawing().message.ID) }),
		"arrived at step %d": endsWith(view.Delivered),
		"╳ lost at step %d":  endsWith(view.Lost, view.Dropped),
		"in flight": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Messages, func(f view.InFlight) bool { return f.ID == s.drawing().message.ID })
		}),
		"in flight: %s": fact(func(s *statement) bool {
			hasSnapshot := slices.ContainsFunc(s.v.Messages, func(f view.InFlight) bool { return f.Snapshot != nil })
			return len(s.v.Messages) > 0 && hasSnapshot == strings.Contains(s.text(0), "Snap")
		}),
		"in flight at step %d": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.step(s.int(0)).Messages, func(f view.InFlight) bool { return f.ID == s.drawing().message.ID })
		}),
		"The arrow also stands for %d later messages of this type on the same way.": fact(func(s *statement) bool {
			id := s.drawing().message.ID
			var sent []*view.Message
			for at := s.sendingStep(id); at <= s.at; at++ {
				for _, e := range s.step(at).Events {
					sent = append(sent, sentIn(&e)...)
				}
			}
			i := slices.IndexFunc(sent, func(m *view.Message) bool { return m.ID == id })
			follows := func(m *view.Message) bool {
				return m.From == sent[i].From && m.To == sent[i].To && m.Type == sent[i].Type
			}
			return count(sent[i+1:], follows) >= s.int(0)
		}),
		"from step %d on ": fact(func(s *statement) bool { return 0 < s.int(0) && s.int(0) <= s.at }),
	}.and(
		wording("(key %s folds) ", "(key %s unfolds) ", "(%s shows all labels) "),
		wording("space-time", "signs", "step", "step ", "tick", "  tick ", "now", "now %d", "now: step %d", ", ", "term", "request",
			"the pane is too narrow for all nodes; %s zooms", "─▶ append ", "─▶ heartbeat ", "─▶ snapshot", "─▶ vote "),
		wording("failed", "leads", "while it leads", "candidate", "pre-candidate", "votes, new term", "commit advances", "sends", "answer follows",
			"client request", "snapshot", "configuration", "lost", "partition", "goes down", "still in flight", "heartbeat", "accepted", "start", "only ticks"), // the legend
		elsewhere("%s later", "time", "step %d", "nothing logged", "warning", "its log ends", "to another process"),
	)
}
