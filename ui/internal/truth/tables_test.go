package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/command/show"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// The cells of a table are no sentences, and a dash or a missing row claims something too. So the checks in this file
// build each table from the steps, and compare it with the printed one. A heading of the table triggers the check.

func init() {
	speakers = append(speakers, &speaker{
		name: "show", steps: 2,
		speak: func(m *moment) {
			for _, what := range []string{"cluster", "log"} {
				m.ask(topic{asked: "show " + what})
			}
		},
		checks: checks{"role": fact(showsEachNode), "index": fact(showsEachEntry)},
	})
}

var columnGap = regexp.MustCompile(`  +`)

// tableRows returns the cells of the table in a text, without its headings.
func tableRows(text say.Sayer) (rows [][]string) {
	for line := range strings.Lines(say.English(text)) {
		if cells := columnGap.Split(strings.TrimSpace(line), -1); len(cells) > 1 {
			rows = append(rows, cells)
		}
	}
	return rows[min(1, len(rows)):]
}

func showsEachNode(s *statement) bool {
	name := func(id view.NodeID) string { return strings.Replace(fmt.Sprintf("n%d", id), "n0", "-", 1) }
	return slices.EqualFunc(tableRows(show.Cluster(&s.step(s.at).View, nil)), s.v.Nodes, func(row []string, n *view.Node) bool {
		log := fmt.Sprintf("%d-%d", n.Log.Compacted+1, n.Log.Last())
		if n.Log.Compacted == n.Log.Last() {
			log = fmt.Sprint("empty after ", n.Log.Last())
		}
		want := []string{name(n.ID), roleCell(n), fmt.Sprint(n.Term), name(n.Vote), name(n.Lead), fmt.Sprint(n.Commit), fmt.Sprint(n.Applied), log, timerCell(n), readyCell(n), "-"}
		if n.Config != nil {
			want[len(want)-1] = n.Config.String()
		}
		if s.isOfProgram() {
			hideUnknownCells(want, n)
		}
		return slices.Equal(row, want)
	})
}

// hideUnknownCells changes the row of a program in "show cluster".
func hideUnknownCells(row []string, n *view.Node) {
	const term, vote, commit, applied, log, configuration = 2, 3, 5, 6, 7, 10
	row[applied] = "?"
	if !n.Up {
		row[configuration] = "?"
	}
	if hasShutDown(n) {
		for _, column := range []int{term, vote, commit, log} {
			row[column] = "?"
		}
	}
}

func roleCell(n *view.Node) string {
	switch {
	case n.Up && n.Learner:
		return n.Role.String() + " (learner)"
	case n.Up:
		return n.Role.String()
	case n.Failure != nil:
		return "stopped"
	case n.Removed:
		return "removed"
	}
	return "down"
}

func timerCell(n *view.Node) string {
	switch {
	case !n.Up:
		return "-"
	case n.FsyncLeft > 0:
		return fmt.Sprintf("fsync: %d left", n.FsyncLeft)
	case n.StalledTicks > 0:
		return fmt.Sprintf("stalled, %d left", n.StalledTicks)
	case leads(n):
		return fmt.Sprint("heartbeat ", n.HeartbeatElapsed)
	}
	return fmt.Sprintf("election %d of %d", n.ElectionElapsed, n.ElectionTimeout)
}

func readyCell(n *view.Node) string {
	switch t := n.Threads; {
	case n.Ready != nil:
		return fmt.Sprintf("#%d, next %v", n.Ready.Number, n.NextStage())
	case t != nil && len(t.Append.Queue)+len(t.Apply.Queue) > 0:
		return fmt.Sprintf("queues: append %d, apply %d", len(t.Append.Queue), len(t.Apply.Queue))
	case n.ReadyWaiting:
		return "waiting"
	}
	return "-"
}

func showsEachEntry(s *statement) bool {
	return every(tableRows(show.Log(&s.step(s.at).View)), func(row []string) bool {
		var index, last uint64
		_, _ = fmt.Sscanf(row[0], "%d…%d", &index, &last)
		return slices.EqualFunc(row[1:], s.v.Nodes, func(cell string, n *view.Node) bool {
			want := runCell(n, index, last)
			start, isShortened := strings.CutSuffix(cell, "…")
			return cell == want || isShortened && strings.HasPrefix(want, start)
		})
	})
}

func entryCell(n *view.Node, index uint64) string {
	switch e := n.Log.Entry(index); {
	case n.Unknown.Has(view.FactLog):
		return "?"
	case index <= n.Log.Compacted:
		return "● compacted"
	case e == nil:
		return "·"
	case index <= n.Commit:
		return fmt.Sprintf("● %d %s", e.Term, view.DescribeData(e))
	default:
		return fmt.Sprintf("○ %d %s", e.Term, view.DescribeData(e))
	}
}

func traceTableChecks() checks {
	return checks{"saved": fact(listsEachCopy)}.and(
		wording("appended", "committed", "applied", "%s, no fsync", "%s, in a snapshot")) // listsEachCopy compares them too
}

// copyRow has the cells of a node in the table of a trace.
type copyRow struct{ saved, appended, committed, applied string }

var noCopy = copyRow{"-", "-", "-", "-"}

// cells returns the printed row. That of a program has no cell for applying.
func (r copyRow) cells(n *view.Node) []string {
	if !n.HidesApplying() {
		return []string{n.ID.String(), r.saved, r.appended, r.committed, r.applied}
	}
	if r.appended == "-" && strings.HasSuffix(r.applied, "snapshot") {
		r.appended = r.applied
	}
	return []string{n.ID.String(), r.saved, r.appended, r.committed}
}

func listsEachCopy(s *statement) bool {
	return every(s.more.(*trace.Story).Entries, func(e *trace.Entry) bool {
		var want [][]string
		for _, n := range s.v.Nodes {
			if r := s.copyOn(n.ID, e); r != noCopy {
				want = append(want, r.cells(n))
			}
		}
		got := tableRows(show.Trace(&trace.Story{Entries: []*trace.Entry{e}, OfProgram: s.isOfProgram()}))
		if !slices.EqualFunc(got, want, slices.Equal) {
			s.detail = fmt.Sprintf("\nthe table of %v has %q, and the steps have %q", e, got, want)
		}
		return s.detail == ""
	})
}

// copyOn returns the first step in which a node has done each thing with an entry. The row begins again when the node's
// log loses the entry, unless a snapshot has it.
func (s *statement) copyOn(id view.NodeID, e *trace.Entry) copyRow {
	row := noCopy
	for step := s.traced().Step; step <= s.at; step++ {
		then := &statement{moment: s.rewound(step), topic: s.topic}
		for _, event := range s.step(step).Events {
			if cell, note := then.cellOf(&row, id, &event, e); cell != nil && *cell == "-" {
				*cell = fmt.Sprint(step, note)
			}
		}
		n := then.v.Node(id)
		if !s.hasCopy(then.former(id), e) || s.hasCopy(n, e) {
			continue
		}
		if isInSnapshot := n.Log.Compacted >= e.Index && then.tracedWasCommitted(e.Term, e.Index); !isInSnapshot {
			row = noCopy
		}
	}
	return row
}

func (s *statement) hasCopy(n *view.Node, e *trace.Entry) bool {
	return n != nil && n.Log.Term(e.Index) == e.Term && s.hasNoOtherData(n, e.Index)
}

// cellOf returns the cell of a node's row that an event fills, nil for none, and the words after its step.
func (s *statement) cellOf(row *copyRow, id view.NodeID, event *view.Event, e *trace.Entry) (cell *string, note string) {
	if event.Node != id {
		return nil, ""
	}
	is := func(x raftpb.Entry) bool { return x.Term == e.Term && x.Index == e.Index && s.isTracedPut(&x) }
	var fills bool
	switch event.Kind {
	case view.SavedWAL:
		cell, fills = &row.saved, event.Count > 0 && slices.ContainsFunc(event.Ready().Entries, is)
		if !event.Synced {
			note = ", no fsync"
		}
	case view.AppendedStorage:
		cell, fills = &row.appended, event.Count > 0 && slices.ContainsFunc(savingReady(s.former(id)).Entries, is)
	case view.CommitAdvanced:
		cell, fills = &row.committed, s.former(id).Commit < e.Index && e.Index <= event.Index && s.hasCopy(s.v.Node(id), e)
	case view.Applied, view.ConfigChanged:
		cell, fills = &row.applied, is(*event.Entry())
	case view.AppliedSnapshot:
		cell, fills, note = &row.applied, event.Index >= e.Index && s.tracedWasCommitted(e.Term, e.Index), ", in a snapshot"
	}
	if !fills {
		return nil, ""
	}
	return cell, note
}
