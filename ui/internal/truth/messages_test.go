package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/messages"
	"raftviz/ui/paint"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "ready: messages", source: []string{"ui/internal/views/messages/", "ui/internal/pane/traffic/"}, steps: 2, speak: speakMessages,
		checks: messageListChecks().and(messageMeaningChecks(), messageRequestChecks(), messageVoteChecks(), messageOutlookChecks(), linkFaultChecks(),
			clientChecks(), clientFateChecks(), wireChecks()),
	})
}

// speakMessages draws the messages as arrows, and as a list. It selects the oldest message of each kind, for
// the zoomed list and for the caption.
func speakMessages(m *moment) {
	about, f := topic{asked: "the messages in flight"}, m.frameWithoutFiles(frame.ClusterPage, m.v.Nodes[0].ID)
	for _, rows := range []int{19, 4} {
		m.judgeDrawing(about, drawing{}, 160, 1+rows, func(c grid.Canvas) {
			for _, n := range m.v.Nodes { // the arrows hang below the boxes of the nodes
				f.Hit(frame.NodesPane, c, grid.Rect{X: m.lineOf(n.ID) - 5, W: 10, H: 1}, frame.Item{Kind: frame.Node, Node: n.ID})
			}
			messages.Draw(f, c.Sub(grid.Rect{Y: 1, W: 160, H: rows}))
		})
		f.HitAreas = nil
	}
	m.judgeDrawing(about, drawing{}, 160, 4, func(c grid.Canvas) { messages.Draw(f, c) })
	m.judgeDrawing(about, drawing{}, 40, 4, func(c grid.Canvas) { messages.Draw(f, c) }) // it has no room for the faults
	f.Focus, f.Zoom = frame.MessagesPane, frame.MessagesPane
	m.judgeDrawing(about, drawing{}, 160, 24, func(c grid.Canvas) { messages.Draw(f, c) })
	seen := map[string]bool{}
	for _, flight := range m.v.Messages {
		if kind := fmt.Sprint(flight.Type, flight.Reject, flight.Term, len(flight.Entries) > 0); !seen[kind] {
			seen[kind] = true
			about.asked = fmt.Sprint("message #", flight.ID)
			f.Cursors[frame.MessagesPane] = frame.Item{Kind: frame.Message, Number: uint64(flight.ID), Step: m.at}
			m.judgeDrawing(about, drawing{message: flight.Message}, 160, 24, func(c grid.Canvas) { messages.Draw(f, c) })
			unzoomed := *f
			unzoomed.Zoom, about.asked = frame.NoPane, "caption of "+about.asked
			m.judgeDrawing(about, drawing{message: flight.Message}, 160, 1, func(c grid.Canvas) { c.Text(0, 0, paint.Text, messages.Caption(&unzoomed)) })
		}
	}
}

// anyMessage returns the check of a word that needs a matching message in flight, or one that has ended: its arrow stays
// until its row is needed.
func anyMessage(matches func(m *view.Message) bool) check {
	return fact(func(s *statement) bool {
		ended, _ := s.lastEvent(func(e *view.Event) bool { m := e.Message(); return m != nil && matches(m) })
		flies := slices.ContainsFunc(s.v.Messages, func(m view.InFlight) bool { return matches(m.Message) })
		return flies || ended != nil && s.arrowsHaveEnded()
	})
}

// waitingRequest returns the request with a number, if it was made and has no answer. It returns nil otherwise.
func (s *statement) waitingRequest(id uint64) (request *view.Request, step int) {
	e, step := s.lastEvent(func(e *view.Event) bool { r := e.Request(); return r != nil && r.ID == id })
	if e == nil || e.Kind != view.Proposed {
		return nil, 0
	}
	return e.Request(), step
}

// namesOldestRequest reports whether the first argument names the oldest request, and whether so many others wait.
func (s *statement) namesOldestRequest(others int) bool {
	r, _ := s.waitingRequest(s.v.Requests[0].ID)
	return r != nil && s.text(0) == grid.Clip(fmt.Sprintf("%s via %v", r.Asks(), r.Node), 32) && !r.NoWait &&
		count(s.v.Requests, func(r *view.Request) bool { return !r.NoWait }) == others+1
}

// termExcludesEntry reports whether a committed entry of the term by excludes the entry term/index.
func (m *moment) termExcludesEntry(by, term, index uint64) bool {
	for i := index; i > 0; i-- {
		if m.excludesEntry(by, i, term, index) {
			return true
		}
	}
	return false
}

// highestTerm returns the highest term of all nodes, also of those that are down.
func (s *statement) highestTerm() (term uint64) {
	for _, n := range s.v.Nodes {
		term = max(term, n.Term)
	}
	return term
}

func messageListChecks() checks {
	isVoteAnswer := func(m *view.Message) bool { return m.Type == raftpb.MsgVoteResp || m.Type == raftpb.MsgPreVoteResp }
	granted := anyMessage(func(m *view.Message) bool { return isVoteAnswer(m) && !m.Reject })
	rejected := anyMessage(func(m *view.Message) bool { return m.Reject })
	ended := func(kind view.EventKind) check {
		return fact(func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == kind })
			return e != nil && s.arrowsHaveEnded()
		})
	}
	return checks{
		"yes": granted, "  granted": granted, "no": rejected, "  rejected": rejected,
		"  context ": anyMessage(func(m *view.Message) bool { return m.Type == raftpb.MsgReadIndex || m.Type == raftpb.MsgReadIndexResp }),
		"dropped":    ended(view.Dropped),
		"lost": prediction(func(s *statement) bool {
			request := s.after(" has waited since step %d (request %d)")
			if request == nil { // it is the end of an arrow
				return ended(view.Lost).holds(s)
			}
			b := remember(s.moment, "settled for requests", func() *branch { b := s.branch(); b.do("settle"); return b })
			return b.happened(func(e *view.Event) bool {
				return e.Kind == view.Acknowledged && e.Request().ID == request.number(1)
			}) == nil
		}),
		": nothing":      fact(func(s *statement) bool { return len(s.v.Messages) == 0 }),
		" · %d–%d of %d": fact(func(s *statement) bool { return s.int(1) <= s.int(2) && s.int(2) == len(s.v.Messages) }),
		"sent at tick %d": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Messages, func(m view.InFlight) bool { return s.step(s.sendingStep(m.ID)).Tick == s.int(0) })
		}),
		"and %s more": fact(func(s *statement) bool {
			return s.text(0) == fmt.Sprint(len(s.drawing().message.Entries)-6, " entries")
		}),
		"%s waits":                fact(func(s *statement) bool { return s.namesOldestRequest(0) }),
		"%s and %d more wait":     fact(func(s *statement) bool { return s.namesOldestRequest(s.int(1)) }),
		"%s %s; its client waits": fact(func(s *statement) bool { return s.namesOldestRequest(0) }),
		" has waited since step %d (request %d)": fact(func(s *statement) bool {
			r, step := s.waitingRequest(s.number(1))
			return r != nil && !r.NoWait && step == s.int(0)
		}),
	}.and(wording("in flight", ", ", "term ", "to  ", "commit", "  commit ", "  hint ", "  index ", "  log ", "  snapshot ",
		"2  two messages are in flight", "≈  the link delays or loses messages"))
}

// sendingStep returns the step that has sent a message, or has made it as a duplicate.
func (m *moment) sendingStep(id int) int {
	_, step := m.lastEvent(func(e *view.Event) bool {
		isSent := slices.ContainsFunc(sentIn(e), func(m *view.Message) bool { return m.ID == id })
		return isSent || e.Kind == view.Duplicated && int(e.Count) == id
	})
	return step
}

func linkFaultChecks() checks {
	anyRule := func(matches func(s *statement, r view.LinkRule) bool) check {
		return fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Links.Rules, func(r view.LinkRule) bool { return matches(s, r) })
		})
	}
	return checks{
		"all links":     anyRule(func(_ *statement, r view.LinkRule) bool { return r.From == 0 }),
		" delay %d..%d": anyRule(func(s *statement, r view.LinkRule) bool { return r.MinDelay == s.int(0) && r.MaxDelay == s.int(1) }),
		" loss %d%%":    anyRule(func(s *statement, r view.LinkRule) bool { return r.LossPercent == s.int(0) }),
		"cut %v↔%v": fact(func(s *statement) bool {
			return isCut(s.v, s.nodeID(0), s.nodeID(1)) && isCut(s.v, s.nodeID(1), s.nodeID(0))
		}),
		"cut %v→%v":  fact(func(s *statement) bool { return isCut(s.v, s.nodeID(0), s.nodeID(1)) }),
		"all others": fact(func(s *statement) bool { return len(s.v.Links.Groups) == 1 }),
		"network": fact(func(s *statement) bool { // it stands for faults that have no room
			l := s.v.Links
			return len(l.Groups)+len(l.Cut)+len(l.Rules) > 0
		}),
		"partition %s": fact(func(s *statement) bool {
			group, _, _ := strings.Cut(s.text(0), "|")
			return every(s.v.Nodes, func(n *view.Node) bool {
				return strings.Contains(group, n.ID.String()) || isCut(s.v, s.nodeIDs(0)[0], n.ID)
			})
		}),
		"✗  the link loses all messages": fact(func(s *statement) bool { // the legend of the matrix
			crosses, dead := 0, 0
			nodes := slices.DeleteFunc(slices.Clone(s.v.Nodes), func(n *view.Node) bool { return n.Removed && !n.Up })
			for _, from := range nodes {
				for _, row := range s.rowsWith(fmt.Sprintf("▏ %v   ", from.ID)) {
					_, cells, _ := strings.Cut(strings.Replace(row, s.format, "", 1), "▏")
					crosses += strings.Count(cells, "✗")
				}
				dead += count(nodes, func(to *view.Node) bool {
					return to != from && (isCut(s.v, from.ID, to.ID) || lossOf(s.v, from.ID, to.ID) == 100)
				})
			}
			return crosses == dead || !s.paneShows(s.format)
		}),
	}
}
