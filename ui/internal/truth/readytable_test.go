package truth

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/readytable"
)

// This file checks the table of Readies, and the Readies in JSON. Both read the Ready that a step has taken. The judge reads
// what raft had collected in the step before, which the lab takes from raft's own fields.

// take is a step in which raft has returned a Ready.
type take struct {
	step *view.Step
	// number counts the node's takes since its start. hardBefore is the last HardState before, or the one in the WAL.
	number     int
	hardBefore raftpb.HardState
	// node is the node before the step.
	node *view.Node
	// replaced are the entries of earlier Readies, or of the files, that the Entries overwrite.
	replaced []raftpb.Entry
}

func (k take) name() string { return fmt.Sprintf("%v #%d", k.step.Node, k.number) }

// storages has the entries that each node has read at its start, or has got in its Readies since then.
type storages map[view.NodeID][]raftpb.Entry

func (all storages) start(n *view.Node) {
	all[n.ID] = nil
	for i := n.Log.First(); i <= n.Log.Last(); i++ {
		all[n.ID] = append(all[n.ID], *n.Log.Entry(i))
	}
}

// save follows the Ready of a step as MemoryStorage would, and returns the entries that it loses.
func (all storages) save(s *view.Step) (replaced []raftpb.Entry) {
	rd := s.Events[0].Ready()
	if rd.Snapshot != nil {
		all[s.Node] = nil
	}
	if len(rd.Entries) == 0 {
		return nil
	}
	old := all[s.Node]
	kept := count(old, func(e raftpb.Entry) bool { return e.Index < rd.Entries[0].Index })
	all[s.Node] = slices.Concat(old[:kept], rd.Entries)
	for i, e := range old[kept:] {
		if i < len(rd.Entries) && e.Term != rd.Entries[i].Term {
			return old[kept+i:]
		}
	}
	return nil
}

// findTakes returns all takes of a run.
func findTakes(r *run) (takes []take) {
	counts, hard := map[view.NodeID]int{}, map[view.NodeID]raftpb.HardState{}
	stored := storages{}
	for _, n := range r.lab.Step(0).Nodes {
		stored.start(n)
	}
	for i := 1; i < r.lab.Len(); i++ {
		s := r.lab.Step(i)
		if s.Kind == view.KindStart || s.Stage.InStart() || hasEvent(s, func(e *view.Event) bool { return e.Kind == view.Started }) {
			counts[s.Node] = 0
			stored.start(s.View.Node(s.Node))
		}
		if s.Kind != view.KindTake || s.Events[0].Kind == view.Stopped {
			continue
		}
		n := r.lab.Step(i - 1).View.Node(s.Node)
		if counts[n.ID]++; counts[n.ID] == 1 {
			hard[n.ID] = raftpb.HardState{Term: n.Disk.Term, Vote: uint64(n.Disk.Vote), Commit: n.Disk.Commit}
		}
		takes = append(takes, take{s, counts[n.ID], hard[n.ID], n, stored.save(s)})
		if n.Waiting.Hard {
			hard[n.ID] = n.Outline().Hard
		}
	}
	return takes
}

func TestTheTableAndJSONHaveEachReadyOnce(t *testing.T) {
	cuts := 0
	for seed := range labtest.Size(7, 80) {
		if runsAsCode(seed) { // raft can drop entries that the judge's logs still have
			continue
		}
		r := generate(seed)
		takes := findTakes(r)
		t.Run(r.name, func(t *testing.T) {
			checkReadiesInJSON(t, r, takes)
			checkUnfoldedTable(t, r, takes)
			checkFolds(t, drawWholeTable(r, false), takes)
			printed, _ := r.session.Do("show readies")
			checkFolds(t, strings.Split(say.English(printed), "\n"), takes)
			cuts += checkCuts(t, r, say.English(printed))
		})
		r.session.Close()
	}
	if labtest.Long() && cuts == 0 {
		t.Error("no crash has cut a Ready short")
	}
}

func checkReadiesInJSON(t *testing.T, r *run, takes []take) {
	var got, want []string
	for i := range r.lab.Len() {
		var s record.Step
		data, _ := json.Marshal(record.StepOf(&r.lab.Step(i).View, r.lab.Step(i), ""))
		if err := json.Unmarshal(data, &s); err != nil {
			t.Fatal(err)
		}
		if s.Ready != nil {
			got = append(got, formatJSONReady(i, s.Ready))
		}
	}
	entries := func(es []raftpb.Entry) []record.Entry {
		return say.Each(es, func(e raftpb.Entry) record.Entry { return record.EntryOf(&e) })
	}
	for _, k := range takes {
		o, w := k.node.Outline(), k.node.Waiting
		snapshot := uint64(0)
		if o.Snapshot != nil {
			snapshot = o.Snapshot.Index
		}
		want = append(want, fmt.Sprint(k.step.Step, k.number, w.Soft, o.Hard, entries(o.Entries), entries(o.CommittedEntries), snapshot, w.Reads, w.Messages, w.Responses))
	}
	requireSameRows(t, "JSON", got, want)
}

func formatJSONReady(step int, rd *record.Ready) string {
	var hard raftpb.HardState
	if h := rd.HardState; h != nil {
		hard = raftpb.HardState{Term: h.Term, Vote: uint64(h.Vote), Commit: h.Commit}
	}
	snapshot := uint64(0)
	if rd.Snapshot != nil {
		snapshot = rd.Snapshot.Index
	}
	count := func(messages []record.Message) (counts view.MessageCounts) {
		for _, m := range messages {
			counts = counts.AddWith(raftpb.MessageType(raftpb.MessageType_value[m.Type]), view.NodeID(m.To), m.Reject, len(m.Entries))
		}
		return counts
	}
	forOthers := slices.DeleteFunc(rd.Responses, func(m record.Message) bool { return m.To == m.From })
	return fmt.Sprint(step, rd.Number, rd.SoftState != nil, hard, rd.Entries, rd.CommittedEntries, snapshot, len(rd.ReadStates), count(rd.Messages), count(forOthers))
}

func requireSameRows(t *testing.T, of string, got, want []string) {
	t.Helper()
	for i := range min(len(got), len(want)) {
		if got[i] != want[i] {
			t.Fatalf("%s has\n%s\nraft had\n%s", of, got[i], want[i])
		}
	}
	if len(got) != len(want) {
		t.Fatalf("%s has %d Readies, want %d", of, len(got), len(want))
	}
}

// drawWholeTable returns the lines of a pane that has room for all rows.
func drawWholeTable(r *run, unfolded bool) []string {
	f := frametest.Showing(r.session, frame.ReadyPage)
	f.Unfolded = unfolded
	g := grid.New(170, r.lab.Len()+2)
	readytable.Draw(f, g.Canvas())
	return say.Each(rowsOf(g), func(row []rune) string { return fmt.Sprintf("%-170s", string(row)) })
}

var (
	readyName = regexp.MustCompile(`^[▸✗± \d]*(n\d #\d+) `)
	foldText  = regexp.MustCompile(`(\d+) Readies with only heartbeats(?:, up to tick (\d+))?`)
	cutText   = regexp.MustCompile(`Ready #(\d+) is cut short (before|in) ([a-z-]+)`)
)

func checkUnfoldedTable(t *testing.T, r *run, takes []take) {
	lines := drawWholeTable(r, true)
	columnOf := func(title string) int { return len([]rune(lines[0][:strings.Index(lines[0], " "+title)+1])) }
	starts := append(say.Each([]string{"HardState", "Entries", "Messages", "CommittedEntries", "Snapshot"}, columnOf), 170)
	rows := slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return !readyName.MatchString(line) })
	names := say.Each(rows, func(row string) string { return readyName.FindStringSubmatch(row)[1] })
	requireSameRows(t, "the table", names, say.Each(takes, take.name))
	for i, k := range takes {
		checkCells(t, rows[i], starts, k)
	}
}

// checkCells compares the five fields in a row with the Ready of a take. starts has their columns, and the end of the row.
func checkCells(t *testing.T, line string, starts []int, k take) {
	t.Helper()
	cells := slices.Repeat([]string{"·"}, 5)
	if row := []rune(line); row[starts[0]] != '(' { // else the row names only fields without a column
		for c := range cells {
			cells[c] = strings.TrimSpace(string(row[starts[c]:starts[c+1]]))
		}
	}
	o, rd := k.node.Outline(), k.step.Events[0].Ready()
	areTrue := []bool{
		isHardStateCell(cells[0], k), findEntriesFault(cells[1], o.Entries, k.replaced) == "", findMessagesFault(cells[2], rd.Messages, rd.PeerResponses()) == "",
		findEntriesFault(cells[3], o.CommittedEntries, nil) == "", findSnapshotFault(cells[4], rd.Snapshot) == "",
	}
	if c := slices.Index(areTrue, false); c >= 0 {
		t.Fatalf("step %d: %q is false in\n%s\nraft had %+v after %v", k.step.Step, cells[c], line, k.node.Waiting, k.hardBefore)
	}
}

// isHardStateCell reports whether the values of a cell make the new HardState from the one before. A cut sign stands for
// further new values.
func isHardStateCell(cell string, k take) bool {
	if !k.node.Waiting.Hard || cell == "·" {
		return !k.node.Waiting.Hard && cell == "·"
	}
	hard, want := k.hardBefore, k.node.Outline().Hard
	for pattern, field := range map[*regexp.Regexp]*uint64{termInCell: &hard.Term, voteInCell: &hard.Vote, commitInCell: &hard.Commit} {
		if found := pattern.FindStringSubmatch(cell); found != nil {
			*field, _ = strconv.ParseUint(found[1], 10, 64) // no vote is 0
		}
	}
	if !strings.HasSuffix(cell, "…") {
		return hard == want
	}
	isTrue := (!termInCell.MatchString(cell) || hard.Term == want.Term) && (!voteInCell.MatchString(cell) || hard.Vote == want.Vote)
	votesAgain := want.Vote != 0 && want.Term != k.hardBefore.Term && !voteInCell.MatchString(cell)
	return isTrue && (hard != want || votesAgain)
}

var (
	termInCell   = regexp.MustCompile(`^term (\d+)`)
	voteInCell   = regexp.MustCompile(`no vote|vote n(\d)`)
	commitInCell = regexp.MustCompile(`commit (\d+)`)
)

// checkFolds checks that each Ready has its row, or is counted among the heartbeats.
func checkFolds(t *testing.T, lines []string, takes []take) {
	var names []string
	for _, line := range lines {
		if name := readyName.FindStringSubmatch(line); name != nil {
			names = append(names, name[1])
		}
		fold := foldText.FindStringSubmatch(line)
		if fold == nil {
			continue
		}
		count, _ := strconv.Atoi(fold[1])
		folded := takes[len(names) : len(names)+count]
		if slices.ContainsFunc(folded, hasMoreThanHeartbeats) || fold[2] != "" && fold[2] != fmt.Sprint(folded[count-1].step.Tick) {
			t.Fatalf("false from step %d on: %s", folded[0].step.Step, line)
		}
		names = append(names, say.Each(folded, take.name)...)
	}
	requireSameRows(t, "the folded table", names, say.Each(takes, take.name))
}

func hasMoreThanHeartbeats(k take) bool {
	w := k.node.Waiting
	changesState, hasData := w.Soft || w.Hard || w.Snapshot, w.Entries+w.Committed > 0 || w.Reads+len(w.Responses) > 0
	return changesState || hasData || slices.ContainsFunc(w.Messages, func(c view.MessageCount) bool { return !strings.Contains(c.Type.String(), "Heartbeat") })
}

// checkCuts compares the printed crashes with the stages that have run, and returns the number of Readies that were cut short.
func checkCuts(t *testing.T, r *run, printed string) (cuts int) {
	for line := range strings.Lines(printed) {
		for _, said := range cutText.FindAllStringSubmatch(line, -1) {
			cuts++
			at, _ := strconv.Atoi(strings.Fields(line)[0])
			number, _ := strconv.Atoi(said[1])
			left := findStagesNotRun(r, at, number)
			isInside := r.lab.Step(at).Stage.String() == said[3]
			if len(left) == 0 || left[0].String() != said[3] || isInside != (said[2] == "in") {
				t.Errorf("%v have not run: %s", left, line)
			}
		}
	}
	return cuts
}

// findStagesNotRun returns the stages of a Ready that no step has run before its node went down in a step.
func findStagesNotRun(r *run, down, number int) []view.Stage {
	var ran []view.Stage
	for i := down - 1; ; i-- {
		s := r.lab.Step(i)
		if rd := s.AsyncReady(&r.lab.Step(i - 1).View); s.Node != r.lab.Step(down).Node || rd != nil && rd.Number != number {
			continue
		}
		if rd := readyTakenIn(s); rd != nil {
			return slices.DeleteFunc(slices.Clone(rd.Plan), func(stage view.Stage) bool { return slices.Contains(ran, stage) })
		}
		ran = append(ran, s.Stage)
	}
}
