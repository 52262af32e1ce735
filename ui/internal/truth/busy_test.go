package truth

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
)

// This file has the law of a busy Ready. It reads the row and the box from the cells of a whole screen.

// busyCommands fill Readies with several items. $a and $b stand for two nodes, and $n for a new one.
var busyCommands = []string{
	"put a 1; put b 2; put c 3; remove $a; put d 4; ready leader; deliver all; ready $b; deliver all; settle",
	"put a 1; add $n; put b long-value-of-the-key-b; ready leader; deliver all; run 3",
	"change +$n ~$a implicit; put e 5; run 4",
	"isolate $a; put a 1; put b 2; settle; snapshot leader; heal; tick leader; ready leader; deliver all; ready $a; ready $b; tick leader; put c 3; deliver all; run 2",
	"isolate leader; put lost 1; put lost 2; settle; campaign $a; settle; put f 6; settle; heal; run 3",
	"isolate leader; put lost 3; settle; campaign $b; settle; remove $a; heal; run 3",
	"put a 1; ready leader; drop all; tick leader; put b 2; ready leader; deliver all; run 1",
	"put x 1 via $a; put y 2 via $a; read x via $a; ready $a; deliver all; run 1",
	"crash $a; fill 70; put z 1; settle; restart $a; run 3",
	"stall $a 3; put g 7; run 1; put h 8; campaign $b; run 4",
}

// runBusily returns a run with batches, membership changes, snapshots and faults.
func runBusily(seed int) *run {
	random, nodes := rand.New(rand.NewPCG(uint64(seed), 2)), 3+seed%3
	settings := []string{"", "raft=3.7 prevote=true", "raft=3.7 async=true", "index=1000 msgsize=0"}[seed%4]
	r := newRun(fmt.Sprint("seed ", seed))
	lines := []string{fmt.Sprintf("cluster nodes=%d seed=%d catchup=0 %s", nodes, seed, settings), "settle", "campaign 1", "settle"}
	for i, k := range random.Perm(len(busyCommands))[:6] {
		names := strings.NewReplacer("$a", fmt.Sprint(1+random.IntN(nodes)), "$b", fmt.Sprint(1+random.IntN(nodes)), "$n", fmt.Sprint(nodes+1+i%4))
		lines = append(lines, labtest.Lines(names.Replace(busyCommands[k])+"; heal; until leader != 0 within 40")...)
	}
	for _, line := range lines {
		_ = r.do(line) // a command that is not possible now is no part of the run
	}
	return r
}

// findRareParts names what makes a Ready busy.
func findRareParts(k take) (parts []string) {
	rd := k.step.Events[0].Ready()
	messages := slices.Concat(rd.Messages, rd.PeerResponses())
	hasAmongOthers := func(matches func(m *view.Message) bool) bool {
		return slices.ContainsFunc(messages, matches) && !every(messages, matches)
	}
	hasChange := func(entries []raftpb.Entry) bool {
		return slices.ContainsFunc(entries, isConfChange) && !every(entries, isConfChange)
	}
	for part, has := range map[string]bool{
		"a Snapshot": rd.Snapshot != nil, "replaced entries": k.replaced != nil, "a SoftState": rd.Soft != nil,
		"a change among Entries": hasChange(rd.Entries), "a change among CommittedEntries": hasChange(rd.CommittedEntries),
		"a MsgSnap among messages": hasAmongOthers(func(m *view.Message) bool { return m.Snapshot != nil }),
		"a refusal among messages": hasAmongOthers(func(m *view.Message) bool { return m.Reject }),
		"many messages":            len(messages) > len(k.step.Nodes), "many entries": len(rd.Entries)+len(rd.CommittedEntries) > 2,
	} {
		if has {
			parts = append(parts, part)
		}
	}
	return parts
}

func TestABusyReadyStaysTrueAndKeepsItsRareParts(t *testing.T) {
	seen := map[string]int{}
	for seed := range labtest.Size(8, 120) {
		r := runBusily(seed)
		f := frametest.Showing(r.session, frame.ReadyPage)
		for _, k := range findTakes(r) {
			parts := findRareParts(k)
			for _, part := range parts {
				seen[part]++
			}
			if parts == nil {
				continue
			}
			for _, size := range labtest.Sample(ringScreens, 3) {
				for _, page := range []frame.Page{frame.ReadyPage, frame.ClusterPage} {
					if fault := findScreenFault(f, k, page, size.w, size.h); fault != "" {
						t.Fatalf("%s, step %d, %v at %v: %s", r.name, k.step.Step, page, size, fault)
					}
				}
			}
		}
		_ = r.session.Close()
	}
	if t.Log(seen); len(seen) < 9 {
		t.Errorf("the runs have only %v", slices.Sorted(maps.Keys(seen)))
	}
}

var fiveFields = []string{"HardState", "Entries", "Messages", "CommittedEntries", "Snapshot"}

// findScreenFault checks a Ready when it is taken, and while it waits in the step before.
func findScreenFault(f *frame.Frame, k take, page frame.Page, w, h int) string {
	f.Page, f.Focus, f.Ring = page, frame.NoPane, true
	for _, f.At = range []int{k.step.Step, k.step.Step - 1} {
		frametest.Select(f, k.step.Node)
		f.Causes = f.Causes.At(f.At)
		screen, l := rowsOf(drawInto(f, w, h)), scene.Layout(f, w, h)
		box, table := cutPane(screen, l.Panes[frame.FieldsPane]), cutPane(screen, l.Panes[frame.EventsPane])
		isTaken := f.At == k.step.Step
		if showsOther := !isTaken && strings.Contains(box[0], " Ready #") && !strings.Contains(box[0], " Ready of "); showsOther {
			continue
		}
		fault := findBoxFault(box, k, isTaken)
		if fault == "" && isTaken && table != nil {
			fault = findRowFault(table, box[0], k)
		}
		if fault != "" {
			return fault + "\n" + strings.Join(say.Each(screen, func(row []rune) string { return string(row) }), "\n")
		}
	}
	return ""
}

func cutPane(screen [][]rune, pane grid.Rect) (rows []string) {
	for _, row := range screen[pane.Y:pane.Bottom()] {
		rows = append(rows, string([]rune(fmt.Sprintf("%-*s", pane.Right(), string(row)))[pane.X:pane.Right()]))
	}
	return rows
}

// fieldHeads has the verb and the name of each of the five fields.
var fieldHeads = []*regexp.Regexp{
	regexp.MustCompile(`^ +save +HardState\b`), regexp.MustCompile(`^ +save +Entries\b`), regexp.MustCompile(`^ +send +Messages\b`),
	regexp.MustCompile(`^ +apply +CommittedEntries\b`), regexp.MustCompile(`^ +save\+apply +Snapshot\b`),
}

// fieldValue matches the value of a field, up to its arrow or to the end of the row.
var fieldValue = regexp.MustCompile(`^ *(–|.*?)(?: [●·─━]+[▷▶●✗].*| ▶ .*| *$|  .*)`)

// readBox returns the values of the five fields. ok is false unless they have the first rows of the box, in their order.
// In a narrow and high box, each value has the row below its name.
func readBox(box []string) (values []string, ok bool) {
	rows, pitch := box[1:], 1
	if len(rows) > 2 && fieldHeads[1].MatchString(rows[2]) {
		pitch = 2
	}
	for i, head := range fieldHeads {
		if (i+1)*pitch > len(rows) || !head.MatchString(rows[i*pitch]) {
			return nil, false
		}
		rest := head.ReplaceAllString(rows[(i+1)*pitch-1], "")
		values = append(values, fieldValue.FindStringSubmatch(rest)[1])
	}
	return values, true
}

func findBoxFault(box []string, k take, isTaken bool) string {
	values, ok := readBox(box)
	if !ok {
		return "the box lacks one of the five fields"
	}
	rd := k.step.Events[0].Ready()
	messages := findMessagesFault(values[2], rd.Messages, nil)
	switch {
	case rd.Async && len(rd.Messages) == 0: // the row has the messages for the threads
		messages = ""
	case !isTaken && strings.Contains(messages, "less important"): // their entries are not known yet
		messages = ""
	case len(rd.Messages) > 0 && !strings.Contains(values[2], "→"):
		return "no message has its receiver"
	}
	if rd.Snapshot != nil && !strings.Contains(values[4], " ") {
		return "the Snapshot has no members, and no sign for that"
	}
	return firstFault(values, findEntriesFault(values[1], rd.Entries, k.replaced), messages,
		findEntriesFault(values[3], rd.CommittedEntries, nil), findSnapshotFault(values[4], rd.Snapshot))
}

// firstFault takes the faults of the fields after HardState.
func firstFault(values []string, faults ...string) string {
	for i, fault := range faults {
		if fault != "" {
			return fmt.Sprintf("%s %q: %s", fiveFields[i+1], values[i+1], fault)
		}
	}
	return ""
}

var (
	tableTitle = regexp.MustCompile(`\p{L}[\pL.]*`)
	titleCause = regexp.MustCompile(`(last )?cause: (.*?)(?: \(#\d+\))?(?: in step \d+)? ─`)
)

// findRowFault checks the highlighted row of the table. title is that of the box.
func findRowFault(table []string, title string, k take) string {
	at := slices.IndexFunc(table, func(row string) bool { return strings.HasPrefix(row, "▸") })
	if at < 0 || !strings.Contains(table[at], k.name()+" ") {
		return "the table lacks the Ready"
	}
	row, rd := []rune(table[at]), k.step.Events[0].Ready()
	var cells []string
	titles := findInRow(tableTitle, []rune(table[0]))
	for i, column := range titles {
		end := len(row)
		if i+1 < len(titles) {
			end = titles[i+1].x
		}
		cells = append(cells, strings.TrimSpace(string(row[column.x:end])))
	}
	if hasChange := slices.ContainsFunc(slices.Concat(rd.Entries, rd.CommittedEntries), isConfChange); hasChange != (row[1] == '±') {
		return "only a membership change has the sign for it"
	}
	if said := titleCause.FindStringSubmatch(title); said != nil && strings.Contains(table[0], "cause") && !isSameCause(cells[2], said) {
		return "the row and the box have different causes"
	}
	// A blank ends the row.
	values, lastWidth := cells[len(cells)-len(fiveFields):], len(row)-titles[len(titles)-1].x-1
	if strings.HasPrefix(values[0], "(") { // the Ready has only fields without a column
		values = slices.Repeat([]string{"·"}, len(fiveFields))
	}
	return firstFault(values, findEntriesFault(values[1], rd.Entries, k.replaced), findMessagesFault(values[2], rd.Messages, rd.PeerResponses()),
		findEntriesFault(values[3], rd.CommittedEntries, nil), findSnapshotCellFault(values[4], lastWidth, rd.Snapshot))
}

// findSnapshotCellFault checks a snapshot in the table. It has only its index if its position does not fit in the width.
func findSnapshotCellFault(text string, width int, s *view.Snapshot) string {
	if s != nil && len(fmt.Sprint(s.Term, "/", s.Index)) > width {
		return faultUnless(text == fmt.Sprint(s.Index), "its index is false")
	}
	return findSnapshotFault(text, s)
}

// isSameCause compares a cell, which can be cut, with a match of titleCause. A message keeps its sender.
func isSameCause(cell string, said []string) bool {
	cell, isLast := strings.CutPrefix(cell, "… ")
	if kind, sender, isMessage := strings.Cut(cell, " from "); isMessage && strings.HasPrefix(said[2], "Msg") {
		begin, isCut := strings.CutSuffix("Msg"+strings.TrimPrefix(kind, "Msg"), "…")
		hasKind := strings.HasPrefix(said[2], begin+" ") || isCut && strings.HasPrefix(said[2], begin)
		return isLast == (said[1] != "") && hasKind && strings.HasSuffix(said[2], " from "+sender)
	}
	begin, isCut := strings.CutSuffix(cell, "…")
	return isLast == (said[1] != "") && (cell == said[2] || isCut && strings.HasPrefix(said[2], begin))
}
