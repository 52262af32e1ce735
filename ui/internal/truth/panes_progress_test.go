package truth

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/progress"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "pane of the progress", source: []string{"ui/internal/views/progress/"}, steps: paneSteps, speak: speakOfProgress,
		checks: progressHeadChecks().and(elsewhere(", committed"), progressRowChecks(), progressPauseChecks(), progressQuorumChecks(), configPaneChecks(), obstacleChecks(), waitingReadChecks(),
			wording("progress", "member", "state", "active", "inflight", "node", "role", "term", "vote", "leader", "last", "commit", ": ", "; ",
				"for ", "majority", ", ", "to commit", "committed", "on all nodes:", "on %s:", "held back", "nobody",
				"a change", "logs", "configuration", "  applied by each node"),
			elsewhere("  leader %v, term %d, runs in another process", "The files do not say what a leader knows about the other members.",
				"log, empty", "no voter is in the configuration", "the leader has no entry of its term %d yet, so it commits nothing",
				"unknown", "down", "runs in another process, so its configuration is not known here")),
	})
}

// speakOfProgress draws the progress of each leader, or the advice for each node if none leads. The pane is as wide as
// on a screen of 120 columns, or of 200.
func speakOfProgress(m *moment) {
	for _, n := range m.v.Nodes {
		if leads(n) || newestLeader(m.v) == nil {
			for _, width := range []int{66, 110} {
				m.drawPane(topic{asked: fmt.Sprint("progress with ", n.ID), id: n.ID}, m.paneFrame(n.ID), width, 80, progress.Draw)
			}
		}
	}
	m.drawPane(topic{asked: "configuration"}, m.paneFrame(1), 160, 30, progress.DrawConfig)
}

func progressHeadChecks() checks {
	leadsTerm := fact(func(s *statement) bool { return leads(s.node(0)) && s.node(0).Term == s.number(1) })
	return checks{
		"  leader %v, term %d": leadsTerm, "%v leads term %d: see below": leadsTerm,
		" leads term %d. The progress of its members:": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool {
				return leads(n) && n.Term == s.number(0) && s.pane().has("%v leads term %d. The", n.ID, n.Term)
			})
		}),
		"  there is no leader": fact(func(s *statement) bool { return newestLeader(s.v) == nil }),
		"A follower starts an election after its election timeout. %s runs a tick, and %s tells the selected node to campaign.": prediction(func(s *statement) bool {
			b := remember(s.moment, "election keys", s.branch)
			return isVoter(s.subject()) && b.do("tick %d", s.id) && b.do("campaign %d", s.id)
		}),
		"A follower starts an election after its election timeout, but %s.": general("raft.tickElection", func(s *statement) bool {
			n := s.subject()
			return !n.Up || n.StalledTicks > 0 || n.FsyncLeft > 0 || !isVoter(n)
		}),
		"%v is not a voter in its configuration": fact(func(s *statement) bool { return !isVoter(s.node(0)) }),
	}
}

// tableLeader returns the leader whose table a text belongs to. Each table begins with the title of its first column.
func (s *statement) tableLeader() *view.Node {
	others := slices.DeleteFunc(slices.Clone(s.v.Nodes), func(n *view.Node) bool { return !leads(n) || n.ID == s.id })
	slices.SortStableFunc(others, func(a, b *view.Node) int { return cmp.Compare(b.Term, a.Term) })
	return append([]*view.Node{s.subject()}, others...)[s.countEarlier("member")-1]
}

// memberRowsWith checks each row of a member that has a word.
func memberRowsWith(word string, holds func(leader *view.Node, p *view.Progress) bool) check {
	return fact(func(s *statement) bool {
		return s.pane().eachArea(frame.Member, func(item frame.Item, text string) bool {
			leader := s.v.Node(item.Node)
			return !strings.Contains(text, " "+word+" ") || holds(leader, progressOf(leader, view.NodeID(item.Number)))
		})
	})
}

var trackSigns = regexp.MustCompile(`[■□?·]+`)

// tracksWith checks each entry of the first leader that has a sign in a track. It leaves out tracks in which a sign
// stands for several entries.
func tracksWith(sign rune, holds func(s *statement, p *view.Progress, index uint64) bool) check {
	return fact(func(s *statement) bool {
		label := s.earlier[slices.IndexFunc(s.earlier, func(other *statement) bool { return strings.HasPrefix(other.format, "log %d…") })]
		return label.format != "log %d…%d" || s.pane().eachArea(frame.Member, func(item frame.Item, text string) bool {
			for i, r := range []rune(trackSigns.FindString(text)) {
				if item.Node == s.id && r == sign && !holds(s, progressOf(s.subject(), view.NodeID(item.Number)), label.number(0)+uint64(i)) {
					return false
				}
			}
			return true
		})
	})
}

func progressRowChecks() checks {
	endsWithLog := fact(func(s *statement) bool {
		return s.number(0) <= s.number(1) && s.tableLeader().Log.Last() == s.number(1)
	})
	return checks{
		"leads":   fact(namesEachObstacle),
		"paused":  memberRowsWith("paused", func(_ *view.Node, p *view.Progress) bool { return p.Paused }),
		"learner": memberRowsWith("learner", func(l *view.Node, p *view.Progress) bool { return slices.Contains(l.Config.Learners, p.ID) }),
		"yes":     memberRowsWith("yes", func(_ *view.Node, p *view.Progress) bool { return p.RecentActive }),
		"no":      memberRowsWith("no", func(_ *view.Node, p *view.Progress) bool { return !p.RecentActive }),

		" of %v":    fact(func(s *statement) bool { return s.int(0) == s.lab.Settings().Inflight }),
		"log %d…%d": endsWithLog, "log %d…%d, %d per ■": endsWithLog,
		"%d per ■":      fact(func(s *statement) bool { return 1 < s.number(0) && s.number(0) <= s.tableLeader().Log.Last() }),
		" acknowledged": tracksWith('■', func(_ *statement, p *view.Progress, i uint64) bool { return i <= p.Match }),
		"  ? guessed":   tracksWith('?', func(_ *statement, p *view.Progress, i uint64) bool { return p.Match < i && i < p.Next }),
		"  · to send":   tracksWith('·', func(_ *statement, p *view.Progress, i uint64) bool { return i > p.Match }),
		" sent":         tracksWith('□', (*statement).hasSentIndex),

		"a learner does not count for a majority": general("tracker.ProgressTracker.Committed", func(s *statement) bool {
			return len(s.tableLeader().Config.Learners) > 0
		}),
		"%v has not answered this leader yet": fact(func(s *statement) bool { return s.lastAnswerTo(s.tableLeader(), s.nodeID(0)) == 0 }),
		"%v has not answered since the last CheckQuorum": fact(func(s *statement) bool {
			leader := s.tableLeader()
			answered := s.lastAnswerTo(leader, s.nodeID(0))
			for step := s.at; step > answered; step-- {
				if s.step(step).Node == leader.ID && s.step(step).Kind == view.KindTick && s.step(step).View.Node(leader.ID).ElectionElapsed == 0 {
					return true
				}
			}
			return answered == 0
		}),
	}
}

// namesEachObstacle reports whether only leaders lead, and whether the pane has a remark for each member that cannot answer.
func namesEachObstacle(s *statement) bool {
	silent := 0
	rightRows := s.pane().eachArea(frame.Member, func(item frame.Item, text string) bool {
		member := view.NodeID(item.Number)
		assumesRule := s.lacksRule() && s.v.Exchange(item.Node, member).Kind == view.TermTooLow
		if member != item.Node && !answers(s.v, item.Node, member) && !assumesRule {
			silent++
		}
		return strings.Contains(text, " leads ") == (member == item.Node)
	})
	return rightRows && s.countEarlier(sortedKeys(obstacleChecks())...) == silent
}

// hasSentIndex reports whether the selected leader has sent an entry to a member, or a snapshot with it.
func (s *statement) hasSentIndex(p *view.Progress, index uint64) bool {
	covers := func(m *view.Message) bool {
		reaches := m.Snapshot != nil && m.Snapshot.Index >= index || m.Type == raftpb.MsgApp && m.Index+uint64(len(m.Entries)) >= index
		return m.To == p.ID && m.Term == s.subject().Term && reaches
	}
	e, _ := s.lastEvent(func(e *view.Event) bool {
		return e.Node == s.id && slices.ContainsFunc(sentIn(e), covers)
	})
	return e != nil
}

// isAnswerTo reports whether a message is a member's answer in the term of a leader.
func isAnswerTo(m *view.Message, leader *view.Node, member view.NodeID) bool {
	isAnswer := m != nil && (m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgHeartbeatResp)
	return isAnswer && m.From == member && m.To == leader.ID && m.Term == leader.Term
}

// lastAnswerTo returns the step in which a leader has last received an answer of a member, 0 for none.
func (m *moment) lastAnswerTo(leader *view.Node, member view.NodeID) int {
	_, step := m.lastEvent(func(e *view.Event) bool {
		return e.Kind == view.Delivered && isAnswerTo(e.Message(), leader, member)
	})
	return step
}

func progressPauseChecks() checks {
	untilAnswer := prediction(func(s *statement) bool { return s.staysPaused(s.nodeID(0), 0) })
	inFlight := func(s *statement) *view.Message {
		return s.v.Messages[slices.IndexFunc(s.v.Messages, func(m view.InFlight) bool { return m.ID == s.int(0) })].Message
	}
	return checks{
		"paused: %d MsgApps are not acknowledged, which is the limit": general("tracker.Progress.IsPaused", func(s *statement) bool {
			isFull := func(p view.Progress) bool { return p.Paused && int(p.Inflight) == s.int(0) }
			return s.int(0) == s.lab.Settings().Inflight && slices.ContainsFunc(s.tableLeader().Progress, isFull)
		}),
		"paused: the MsgApps that are not acknowledged have reached the limit of %d bytes": general("tracker.Inflights.Full", func(s *statement) bool {
			return slices.ContainsFunc(s.tableLeader().Progress, func(p view.Progress) bool {
				return p.State == view.StateReplicate && s.fillsBytes(s.tableLeader(), &p, 0)
			})
		}),
		"paused until %v answers with a MsgAppResp or a MsgHeartbeatResp":                                        untilAnswer,
		"paused until %v acknowledges index %d, or answers after the snapshot is reported as received or failed": untilAnswer,
		"paused until MsgAppResp #%d or another answer arrives":                                                  prediction(func(s *statement) bool { return s.staysPaused(inFlight(s).From, s.int(0)) }),
		"paused until MsgApp #%d or a heartbeat is answered": prediction(func(s *statement) bool {
			m := inFlight(s)
			return m.From == s.tableLeader().ID && m.Term == s.tableLeader().Term && s.staysPaused(m.To, 0)
		}),
	}
}

// sendsAppendAfter reports whether a leader sends a member a MsgApp after a step, and before the member's next answer.
func (b *branch) sendsAppendAfter(step int, leader, member view.NodeID) bool {
	isAppend := func(m *view.Message) bool { return m.Type == raftpb.MsgApp && m.From == leader && m.To == member }
	for i := step + 1; i < b.lab.Len(); i++ {
		s := b.lab.Step(i)
		if s.Kind == view.KindDeliver && isAnswerTo(s.Message, s.View.Node(leader), member) {
			break
		}
		if hasEvent(s, func(e *view.Event) bool { return sendsMessage(e, isAppend) }) {
			return true
		}
	}
	return false
}

// staysPaused reports whether a leader's progress for a member is paused until an answer arrives. If that answer is the
// message with the ID `ending`, it must change the progress, or cause the next probe.
func (s *statement) staysPaused(member view.NodeID, ending int) bool {
	leader, b := s.tableLeader(), s.untouchedRun()
	paused := *progressOf(leader, member)
	for i := s.at + 1; paused.Paused && i < b.lab.Len(); i++ {
		step := b.lab.Step(i)
		now := progressOf(step.View.Node(leader.ID), member)
		if now == nil {
			break // the leader or the member is gone
		}
		if step.Kind == view.KindDeliver && step.Message.ID == ending {
			paused.RecentActive = true
			return *now != paused || b.sendsAppendAfter(i, leader.ID, member)
		}
		if step.Kind == view.KindDeliver && isAnswerTo(step.Message, leader, member) {
			break
		}
		paused = *now
	}
	return paused.Paused
}
