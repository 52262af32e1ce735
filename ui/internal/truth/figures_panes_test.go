package truth

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// roleSigns matches the sign of a role, or of a node that is not up.
const roleSigns = `([★▪▫◌◐◆◇✗▼–])`

// signOf returns the sign of a node.
func (m *moment) signOf(n *view.Node) string {
	end, _ := m.lastEvent(func(e *view.Event) bool {
		return e.Node == n.ID && (e.Kind == view.Crashed || e.Kind == view.Stopped)
	})
	switch {
	case n.Removed && !n.Up:
		return "–"
	case n.Starting():
		return "◐"
	case !n.Up:
		return either(n.Failure == nil && end != nil && end.StopCause() > view.StoppedByFailure, "▼", "✗")
	case n.Learner && !leads(n):
		return "▫"
	}
	return map[view.Role]string{view.Follower: "▪", view.Candidate: "◆", view.PreCandidate: "◇", view.Leader: "★"}[n.Role]
}

// signOnCard is signOf for a card. There, a node that does not know itself as a member has the sign that the leader's
// configuration gives it, or else that of the node that has applied most.
func (m *moment) signOnCard(n *view.Node) string {
	informed := slices.DeleteFunc(slices.Clone(m.v.Nodes), func(n *view.Node) bool { return !n.Up || len(n.Config.Voters) == 0 })
	if !n.Up || n.Config.Has(n.ID) || len(informed) == 0 {
		return m.signOf(n)
	}
	mostApplied := slices.MaxFunc(informed, func(a, b *view.Node) int {
		return cmp.Or(cmp.Compare(a.Applied, b.Applied), cmp.Compare(a.Log.Last(), b.Log.Last()))
	})
	switch config := cmp.Or(newestLeader(m.v), mostApplied).Config; {
	case slices.Contains(config.Learners, n.ID) && !leads(n):
		return "▫"
	case !config.Has(n.ID) && n.Log.Last() == 0 && !n.Removed:
		return "◌"
	}
	return m.signOf(n)
}

// either returns yes or no.
func either(holds bool, yes, no string) string {
	if holds {
		return yes
	}
	return no
}

// ofMember returns the check of a figure whose first group names a member of the item's leader.
func ofMember(values func(p *view.Progress) string) func(*sighting) any {
	return func(s *sighting) any {
		p := progressOf(s.n, view.NodeID(s.number(0)))
		return spaced(p.ID, values(p))
	}
}

func cardFigures() []figure {
	card := func(pattern string, want func(s *sighting) any) figure {
		return figure{frame.NodesPane, frame.Node, pattern, want}
	}
	return []figure{
		card(`^\S+ (?:▸ )?(n\d) `+roleSigns, func(s *sighting) any { return spaced(s.n.ID, s.signOnCard(s.n)) }),
		card(`Ready #(\d+) ▶ ([a-z-]+) `, func(s *sighting) any {
			if s.n.Ready != nil && (s.n.StalledTicks == 0 || s.n.Threads == nil) {
				return spaced(s.n.Ready.Number, s.n.Stage)
			}
			return s.nextInLanes()
		}),
		card(`→ (n\d) (\w+) match (\d+) `, ofMember(func(p *view.Progress) string { return spaced(p.State, p.Match) })),
		card(`([■□]) (\d+)/(\d+) `, func(s *sighting) any {
			index := s.number(2)
			return spaced(either(index <= s.n.Commit, "■", "□"), s.n.Log.Term(index), index)
		}),
		card(`kv (\w)=(\d+) `, func(s *sighting) any { return spaced(s.groups[0], s.n.KV.Map()[s.groups[0]]) }),
		card(`([▐▕])(\d+)[▌▏]? (?:· )*[│┃]`, func(s *sighting) any { // the last entry
			last := s.n.Log.Last()
			return spaced(either(last <= s.n.Commit, "▐", "▕"), s.n.Log.Term(last))
		}),
	}
}

func logFigures() []figure {
	// cell leaves out the item that is the whole row.
	cell := func(pattern string, want func(n *view.Node, index uint64) any) figure {
		return figure{frame.LogsPane, frame.Entry, pattern, func(s *sighting) any {
			if strings.HasPrefix(s.text, fmt.Sprint(s.item.Number, " ")) {
				return nil
			}
			return want(s.n, s.item.Number)
		}}
	}
	mark := func(word string, at func(n *view.Node) uint64) figure {
		return cell(` (`+word+`) `, func(n *view.Node, index uint64) any { return either(at(n) == index, word, "") })
	}
	return []figure{
		cell(`^[▐▕] ?(\d+)`, func(n *view.Node, index uint64) any { return n.Log.Term(index) }),
		cell(`[▌▏] (\w=\d+) `, func(n *view.Node, index uint64) any {
			return strings.TrimPrefix(spellChange(n.Log.Entry(index)), "put ")
		}),
		mark("commit", func(n *view.Node) uint64 { return n.Commit }),
		mark("applied", func(n *view.Node) uint64 { return n.Applied }),
		mark("disk", (*view.Node).Saved),
		mark("snapshot", func(n *view.Node) uint64 { return n.Disk.Snapshot }),
	}
}

// ready returns the last Ready of the item's node.
func (s *sighting) ready() *lastReady {
	return (&statement{moment: s.moment, topic: topic{id: s.item.Node}}).lastReady()
}

// entries returns the field of the Ready that the item names.
func (s *sighting) entries() []raftpb.Entry {
	if s.item.Name == "Entries" {
		return s.ready().Entries
	}
	return s.ready().CommittedEntries
}

func readyFigures() []figure {
	field := func(pattern string, want func(s *sighting) any) figure {
		return figure{frame.FieldsPane, frame.ReadyField, pattern, want}
	}
	return []figure{
		field(`^HardState.* term (?:\d+→)?(\d+) `, func(s *sighting) any { return s.ready().Hard.Term }),
		field(`^HardState.* vote (?:\S+→)?(n\d|–) `, func(s *sighting) any { return idOrDash(view.NodeID(s.ready().Hard.Vote)) }),
		field(`^HardState.* commit (?:\d+→)?(\d+) `, func(s *sighting) any { return s.ready().Hard.Commit }),
		field(`^\w*Entries (\d+)/(\d+) `, func(s *sighting) any { return spaced(s.entries()[0].Term, s.entries()[0].Index) }),
		field(`^\w*Entries (–) `, func(s *sighting) any { return either(len(s.entries()) == 0, "–", "") }),
		field(`^CommittedEntries .*[▶▷✗] (kv,|kv|ApplyConfChange) `, func(s *sighting) any {
			hasPut := slices.ContainsFunc(s.entries(), func(e raftpb.Entry) bool { return !isConfChange(e) && len(e.Data) > 0 })
			return either(slices.ContainsFunc(s.entries(), isConfChange), either(hasPut, "kv,", "ApplyConfChange"), "kv")
		}),
		field(`^Messages (Msg\w+) → (n\d) [^;+]*$`, func(s *sighting) any { return spaced(s.firstMessage().Type, s.firstMessage().To) }),
		field(`^(?:Messages|Responses) .*[·●]▶ (network)`, func(s *sighting) any {
			return either(s.ready().stepOf(stageOfPart[s.item.Name]) == nil, "network", "sent")
		}),
		field(`^(?:Messages|Responses) .*[─━]▶ (network)`, func(s *sighting) any {
			return either(s.ready().stepOf(stageOfPart[s.item.Name]) != nil, "network", "not sent")
		}),
		{frame.FieldsPane, frame.Message, `^· #(\d+) (Msg\w+) → (n\d) `, func(s *sighting) any {
			return spaced(s.item.Number, s.message().Type, s.message().To)
		}},
		field(`^MustSync (true|false) `, func(s *sighting) any { return s.ready().MustSync }),
		field(`^MustSync (later) `, func(s *sighting) any { return either(s.n.ReadyWaiting, "later", "no Ready waits") }),
		{frame.FieldsPane, frame.Entry, `^· (\d+)/(\d+) `, func(s *sighting) any {
			e := s.entries()[s.item.Number-s.entries()[0].Index]
			return spaced(e.Term, e.Index)
		}},
		{frame.SourcePane, frame.Code, `([✓▶·✗]) \S.*\) ([a-z-]+) $`, func(s *sighting) any {
			s.item.Node = s.f.ReadyNode()
			s.n = s.v.Node(s.item.Node)
			for _, stage := range s.ready().Plan {
				if stage.String() == s.groups[1] {
					return spaced(s.signOfStage(stage), stage)
				}
			}
			return nil
		}},
	}
}

func (s *sighting) signOfStage(stage view.Stage) string {
	switch r := s.ready(); {
	case r.stepOf(stage) != nil:
		return either(r.failure(stage) == nil, "✓", "✗")
	case r.Async && s.n.Up:
		first, next := s.lanesOf(s.n.ID).nextIn(stage.Lane())
		return either(first == r && next == stage, "▶", "·")
	case s.n.Stage == view.NoStage:
		return "✗"
	}
	return either(s.n.Stage == stage, "▶", "·")
}

// message returns the message of the item. It can be from a later step, because space-time shows these too.
func (s *sighting) message() *view.Message {
	return remember(s.moment, "messages", func() map[int]*view.Message {
		all := map[int]*view.Message{}
		s.lab.Kept().Walk(0, func(step int, events []view.Event) bool {
			for _, m := range s.step(step).Messages {
				all[m.ID] = m.Message
			}
			for _, e := range events {
				if rd := e.Ready(); rd != nil {
					for _, m := range slices.Concat(rd.Messages, rd.PeerResponses()) {
						all[m.ID] = m
					}
				}
				if e.Kind == view.SentByHand {
					m := e.Message()
					all[m.ID] = m
				}
			}
			return true
		})
		return all
	})[int(s.item.Number)]
}

func messageFigures() []figure {
	of := func(pane frame.Pane, pattern string, want func(m *view.Message) any) figure {
		return figure{pane, frame.Message, pattern, func(s *sighting) any { return want(s.message()) }}
	}
	all := []figure{
		of(frame.MessagesPane, `^#(\d+) (n\d)→(n\d) (Msg\w+) +term (\d+) `, func(m *view.Message) any { return spaced(m.ID, m.From, m.To, m.Type, m.Term) }),
		of(frame.MessagesPane, ` (n\d): (Msg\w+) `, func(m *view.Message) any { return spaced(m.From, m.Type) }),
		of(frame.MessagesPane, ` ✓ up to (\d+) `, func(m *view.Message) any { return m.Index }),
		of(frame.MessagesPane, ` index (\d+) `, func(m *view.Message) any { return m.Index }),
		of(frame.MessagesPane, `([◁◀]·|·[▷▶])`, func(m *view.Message) any { return either(m.To < m.From, "◀·", "·▶") }),
		of(frame.FieldsPane, `#(\d+) (Msg\w+) → (n\d) `, func(m *view.Message) any { return spaced(m.ID, m.Type, m.To) }),
		of(frame.SpaceTimePane, `^(◀)|(▶) $`, func(m *view.Message) any { return either(m.To < m.From, "◀", "▶") }),
		of(frame.SpaceTimePane, `App \S+ (?:\S+ )?after (\d+)/(\d+)[ ,]`, func(m *view.Message) any { return spaced(m.LogTerm, m.Index) }),
		{frame.SpaceTimePane, frame.Message, `App (\d+)/(\d+)[ …]`, func(s *sighting) any {
			first := s.message().Entries[0]
			return spaced(first.Term, first.Index)
		}},
	}
	for _, pane := range []frame.Pane{frame.MessagesPane, frame.FieldsPane} {
		all = append(all,
			of(pane, ` commit (\d+) `, func(m *view.Message) any { return m.Commit }),
			of(pane, ` log (\d+)/(\d+) `, func(m *view.Message) any { return spaced(m.LogTerm, m.Index) }))
	}
	return all
}

// tableFigures returns the figures of the views progress, kv and events.
func tableFigures() []figure {
	return []figure{
		{frame.ProgressPane, frame.Member, `^(n\d) .*(probe|replicate|snapshot)(?:, paused| ▮▮)? (?:\d+/\d+ )?(\d+) (\d+) `,
			ofMember(func(p *view.Progress) string { return spaced(p.State, p.Match, p.Next) })},
		{frame.ProgressPane, frame.Member, `^(n\d) .* (\d+) of \d+ $`, ofMember(func(p *view.Progress) string { return spaced(p.Inflight) })},
		{frame.ProgressPane, frame.Node, `^n\d ` + roleSigns + ` \D+ (\d+) (\S+) (\S+) (\d+)/(\d+) (\d+) $`, func(s *sighting) any {
			n, last := s.n, s.n.Log.Last()
			return spaced(s.signOf(n), n.Term, idOrDash(n.Vote), idOrDash(n.Lead), n.Log.Term(last), last, n.Commit)
		}},
		{frame.ConfigPane, frame.Configuration, ` voters (n\d(?: n\d)*) (?:learners|$)`, func(s *sighting) any {
			if s.n.Config.Joint() {
				return nil
			}
			voters := s.n.Config.Voters
			if s.area.Rect.W < 80 { // a narrow pane continues the list in the next row
				voters = voters[:min(len(voters), len(strings.Fields(s.groups[0])))]
			}
			return spacedIDs(voters)
		}},
		{frame.StoresPane, frame.Node, `^` + roleSigns + ` (n\d) (\d+) $`, func(s *sighting) any { return spaced(s.signOf(s.n), s.n.ID, s.n.Applied) }},
		{frame.StoresPane, frame.Key, `^(?:≠ )?(\d+|·) $`, func(s *sighting) any {
			value, has := s.n.KV.Get(s.item.Name)
			return either(has, value, "·")
		}},
		{frame.EventsPane, frame.Event, `^(\d+) (n\d) \S? ?(?:took|saved|sent|received|applied) `, func(s *sighting) any {
			return spaced(s.item.Step, s.step(s.item.Step).Events[s.item.Number].Node)
		}},
	}
}

// fileFigures compares the rows of the disk view with the files of a run that has ended in the step.
func fileFigures() []figure {
	record := func(s *sighting) *disk.Record {
		return &remember(s.moment, fmt.Sprint("files ", s.n.ID), func() *disk.Listing {
			files, _ := act.ListFiles(s.still().Lab().Sim, s.n.ID, s.still().Lab().Len()-1)
			return files
		}).Records[s.item.Number-1]
	}
	return []figure{
		{frame.FilesPane, frame.Record, `^(\d+) (?:✓ )?(entry|snapshot) (\d+)/(\d+) `, func(s *sighting) any {
			return spaced(s.item.Number, record(s).Kind, record(s).Term, record(s).Index)
		}},
		{frame.FilesPane, frame.Record, ` (\d+) [■□○] [a-z]`, func(s *sighting) any { return record(s).Bytes }},
		{frame.FilesPane, frame.Record, `^\d+ (✓) entry (\d+)/(\d+) `, func(s *sighting) any {
			left := remember(s.moment, "crash of all", func() *view.View { return s.afterCrashOfAll("").view() }).Node(s.n.ID).Log
			return spaced(either(left.Entry(s.number(2)) != nil, "✓", ""), left.Term(s.number(2)), s.number(2))
		}},
	}
}
