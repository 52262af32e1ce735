package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/internal/views/ready/codepane"
)

// This file has what the screen says only about a lab of processes.

// screenSpeakers has the speakers of the screen that are asked about a program. The panes of the others only say why they are empty.
var screenSpeakers = []string{
	"header", "narrator", "ready: stages", "ready: messages", "ready: space-time", "pane of the nodes", "pane of the logs",
	"pane of the progress", "pane of the stores", "pane of the events", "pane of the timeline", "pane of the inspector",
	"ready: disk", "ready: crash", "places of the entries",
}

func speakOfProgramsReady(m *moment, about topic, f *frame.Frame) {
	m.judgeDrawing(about, drawing{}, 100, 40, func(c grid.Canvas) { codepane.DrawRecorded(f, c) })
	m.judgeDrawing(about, drawing{}, 140, 60, func(c grid.Canvas) { ready.DrawExact(f, c) })
	m.judgeDrawing(about, drawing{}, 200, 40, func(c grid.Canvas) { codepane.DrawSource(f, c) })
}

// statementsOfLastReady returns the steps in which the subject has run a line since it took its last Ready, by that line.
func (s *statement) statementsOfLastReady() map[int]*view.Step {
	steps := map[int]*view.Step{}
	for _, at := s.lastEventOn(view.Took, view.Started); at <= s.at; at++ {
		if e := eventIn([]*view.Step{s.step(at)}, s.id, view.RanStatement); e != nil {
			steps[int(e.Count)] = s.step(at)
		}
	}
	return steps
}

// linesWith returns the numbers of the lines of code that have a mark or a remark.
func (s *statement) linesWith(text string) (lines []int) {
	for _, row := range s.rowsWith(text) {
		var line int
		if _, err := fmt.Sscan(row, &line); err == nil {
			lines = append(lines, line)
		}
	}
	return lines
}

// marksTheRightLines compares each mark and each remark of the code pane with the steps.
func marksTheRightLines(s *statement) bool {
	steps, n := s.statementsOfLastReady(), s.subject()
	saw := func(remark string, holds func(e view.Event) bool) bool {
		return every(s.linesWith(remark), func(line int) bool { return slices.ContainsFunc(steps[line].Events, holds) })
	}
	is := func(kind view.EventKind) func(view.Event) bool {
		return func(e view.Event) bool { return e.Kind == kind }
	}
	var next []int
	if n.Ready != nil {
		next = []int{n.Ready.Code.Next()}
	} else if n.Up {
		next = s.linesWith("<-node.Ready()")
	}
	return slices.Equal(s.linesWith("▶"), next) && saw("✓", is(view.RanStatement)) && saw(" sent", is(view.Sent)) &&
		saw(" MemoryStorage", is(view.AppendedStorage)) && saw(" Advance ", is(view.Advanced)) &&
		saw("WAL + fsync", func(e view.Event) bool { return e.Kind == view.SavedWAL && e.Synced }) &&
		saw("WAL, no fsync", func(e view.Event) bool { return e.Kind == view.SavedWAL && !e.Synced })
}

func codeProgramChecks() checks {
	return checks{
		"WAL, no fsync": fact(marksTheRightLines),
		"the next line names it": fact(func(s *statement) bool {
			code := s.subject().Ready.Code
			return strings.Contains(strings.Split(*code.Text, "\n")[code.Next()-1], "rd.")
		}),
		"saved with an fsync": fact(func(s *statement) bool {
			_, take := s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && e.Kind == view.Took })
			_, save := s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && e.Kind == view.SavedWAL && e.Synced })
			_, plain := s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && e.Kind == view.SavedWAL })
			_, record := s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && e.Kind == view.SavedSnapshot })
			return save > take || plain > take && record >= plain
		}),
		"saved without an fsync": fact(func(s *statement) bool {
			save, _ := s.lastEvent(func(e *view.Event) bool {
				return e.Node == s.id && (e.Kind == view.SavedWAL || e.Kind == view.SavedSnapshot)
			})
			return !save.Synced
		}),
		"not finished": fact(func(s *statement) bool {
			return !s.subject().Up && every(s.linesWith("not finished"), func(line int) bool {
				ran := s.statementsOfLastReady()[line]
				return ran == nil || !ran.View.Node(s.id).Up
			})
		}),
		"↑ breach of %v in step %d": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.step(s.int(1)).Events, func(e view.Event) bool {
				return e.Kind == view.Breached && e.Node == s.id && strings.Contains(e.Reason.String(), s.text(0))
			})
		}),
	}.and(wording("The calls of each statement appear here.", "raftviz finds no function of your module to open here."))
}

func narratorProgramChecks() checks {
	ran := func(s *statement, line int) bool {
		e := s.more.(toldEvent)
		return e.before.Node(e.Node).Ready.Code.Next() == line
	}
	return checks{
		"%v has known since its start that %s is committed.": aboutTaker(func(s *statement, n *view.Node) bool {
			index := s.lastNamed(s.captioned().CommittedEntries).Index
			for at := s.lastStartOf(n.ID).began; eventIn([]*view.Step{s.step(at)}, n.ID, view.Delivered) == nil; at++ {
				if s.step(at).View.Node(n.ID).Commit >= index {
					return true
				}
			}
			return false
		}),
		"%v has run line %d.": fact(func(s *statement) bool { return ran(s, s.int(1)) && s.more.(toldEvent).Node == s.nodeID(0) }),
		"Line %d: %s.": fact(func(s *statement) bool {
			isTold := func(e view.Event) bool { return say.English(e) == s.text(1) }
			return ran(s, s.int(0)) && slices.ContainsFunc(s.step(s.more.(toldEvent).after.Step).Events, isTold)
		}),
		"%s is committed.":                fact(func(s *statement) bool { return s.isCommittedEntry(s.narratedPut(0)) }),
		"%v has the entry %q in its log.": fact(func(s *statement) bool { return s.unappliedChange(s.node(0), 1) != nil }),
		"%v has caught up: raft has given it all committed entries.": fact(func(s *statement) bool {
			return s.node(0).Up && s.node(0).Applied >= s.highestCommit()
		}),
		"The read of %s has no answer from %v yet.": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Requests, func(r *view.Request) bool {
				return r.Kind == view.ReadRequest && r.Key == s.text(0) && r.Node == s.nodeID(1)
			})
		}),
	}
}

func boxProgramChecks() checks {
	return checks{
		"its files are unknown": fact(inBox(func(_ *statement, n *view.Node) bool { return hasShutDown(n) })),
		"%s is committed":       memberRowChecks()["%s is committed, not applied"],
	}
}

// logProgramChecks has the texts about logs and configurations, which the panes and the inspector share.
func logProgramChecks() checks {
	someNodeIsDown := fact(func(s *statement) bool { return !every(s.v.Nodes, isUp) })
	return checks{
		"its entries are unknown": fact(func(s *statement) bool { return slices.ContainsFunc(s.v.Nodes, hasShutDown) }),
		"unknown":                 someNodeIsDown,
		"is committed":            fact(func(s *statement) bool { return s.wasCommitted(s.subject().Log.Term(s.index), s.index) }),
		", committed": fact(pendingRowsWith(", committed", func(s *statement, e *raftpb.Entry, _ string) bool {
			return s.wasCommitted(e.Term, e.Index)
		})),
	}
}

// screenProgramChecks is the screen's part of programChecks.
func screenProgramChecks() checks {
	return checks{
		"open the call": fact(marksTheRightLines), // each code pane has this text
		"linearizability: no read was answered up to step %d": fact(func(s *statement) bool {
			answersRead := func(e view.Event) bool {
				return e.Kind == view.Acknowledged && e.Request().Kind == view.ReadRequest
			}
			return !s.anyStep(0, s.int(0), func(step *view.Step) bool { return slices.ContainsFunc(step.Events, answersRead) })
		}),
		"no violation": fact(func(s *statement) bool { return violatedProperties(s) == 0 }),
		"✗ error": fact(ofRequest(func(s *statement, r *view.Request) bool {
			e, _ := s.endOfRequest(r, view.Abandoned)
			return strings.Contains(e.Reason.String(), fmt.Sprint("gets ", e.Count))
		})),
		"client gets an error": fact(func(s *statement) bool {
			e, r := s.lastRequestWith(view.Abandoned)
			return e.Count != 0 && s.clientRowHas(r.Asks(), r)
		}),
		"client gets an error: %s": fact(func(s *statement) bool {
			e, _ := s.lastRequestWith(view.Abandoned)
			return e.Count != 0 && e.Reason.String() == s.text(0)
		}),
		"✓ got": fact(ofRequest(func(s *statement, r *view.Request) bool {
			return r.Kind == view.GetRequest && s.pane().has("%v %d ✓ got: %s ", r.Node, r.Step, r.Answer())
		})),
	}.and(codeProgramChecks(), narratorProgramChecks(), boxProgramChecks(), logProgramChecks(), comparedProgramChecks(), wording("what the program did"))
}

// aboutDutiesOrConfigurations has the screen's texts that say what raft demands, or in which applying is a call of ApplyConfChange.
var aboutDutiesOrConfigurations = []string{
	"apply", "save+apply", // the verbs before the fields of a Ready
	"A Ready is raft's list of things to do: save these entries, send these messages, apply what is committed.",
	"%v may answer a read when it has applied index %d.",
	"Before a linearizable read, %v asks %v which index %v must have applied.",
	"%v answers as the leader of term %d: the read on %v must wait until index %d is applied.",
	"%v has received the snapshot at index %d. raft hands it over in a Ready, to be saved and applied.",
	"%v applied %s: the configuration is %s", "applied %s", "the configuration that %v has applied", "  applied by each node",
	"no voters: it has applied no configuration yet",
	"%v has applied the change, and sends %v no new entries. Other members still have to apply it.",
}

// claimsNothingOnScreen reports whether a text has a word of unknownTopics, but no claim about it.
func claimsNothingOnScreen(s *statement) bool {
	isNameOfView := s.format == "disk" && strings.HasPrefix(s.asked, "the header")
	isTitle := s.format == "stores"
	return isNameOfView || isTitle || slices.Contains(aboutDutiesOrConfigurations, s.format)
}

// hasReturnedToSelect reports whether a program has run all statements for the Ready.
func (r *lastReady) hasReturnedToSelect() bool {
	return slices.ContainsFunc(r.steps, func(s *view.Step) bool { return s.View.Node(s.Node).Up && s.View.Node(s.Node).Ready == nil })
}

// quotesProgram reports whether argument 1 is the output or an answer of a statement for the subject's last Ready.
func (s *statement) quotesProgram() bool {
	return s.isOfProgram() && slices.ContainsFunc(s.lastReady().steps, func(step *view.Step) bool {
		return slices.ContainsFunc(step.Events, func(e view.Event) bool { return e.Reason != nil && e.Reason.String() == s.text(1) })
	})
}
