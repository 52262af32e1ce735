package inspect

import (
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// The widths of the text in a dialog on screens of 80, 120 and 200 columns.
const (
	narrow = 72
	middle = 112
	wide   = 160
)

// story makes a cluster of three nodes with messages in flight. n2 processes a Ready.
var story = []string{
	"cluster seed=42 heartbeat=3 delay=1", "settle", "until leader != 0", "settle", "put x 1", "run 8", "put y 2", "ready 2", "put z 3",
	`until node(2).stage == "send"`,
}

func item(kind frame.Kind, node view.NodeID, number uint64) frame.Item {
	return frame.Item{Kind: kind, Node: node, Number: number}
}

// items returns items of most kinds in the cluster that story makes.
func items(f *frame.Frame) map[string]frame.Item {
	message := f.View().Messages[0].ID
	return map[string]frame.Item{
		"node":            item(frame.Node, 1, 0),
		"leader":          item(frame.Node, 2, 0),
		"message":         {Kind: frame.Message, Number: uint64(message), Step: f.At},
		"message_arrived": {Kind: frame.Message, Number: 1, Step: 60},
		"entry":           item(frame.Entry, 2, 5),
		"entry_missing":   item(frame.Entry, 2, 99),
		"stage":           item(frame.Stage, 2, uint64(view.SaveWAL)),
		"stage_to_come":   item(frame.Stage, 2, uint64(view.Advance)),
		"ready_hardstate": {Kind: frame.ReadyField, Node: 2, Name: "HardState"},
		"ready_entries":   {Kind: frame.ReadyField, Node: 2, Name: "Entries"},
		"ready_messages":  {Kind: frame.ReadyField, Node: 2, Name: "Messages"},
		"ready_empty":     {Kind: frame.ReadyField, Node: 2, Name: "Snapshot"},
		"member":          item(frame.Member, 2, 3),
		"configuration":   item(frame.Configuration, 1, 0),
		"key":             {Kind: frame.Key, Name: "x"},
		"operation":       {Kind: frame.Operation, Number: 1, Step: f.Summary.Operations[0].Asked},
		"event":           {Kind: frame.Event, Step: 57},
		"event_ready":     {Kind: frame.Event, Step: 49},
		"moment":          {Kind: frame.Moment, Step: 72},
		"gone":            {Kind: frame.Message, Number: 12345, Step: 3},
	}
}

func TestItemsAreDescribed(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, story...)
	frametest.Select(f, 2)
	for name, item := range items(f) {
		t.Run(name, func(t *testing.T) { check(t, Describe(f, item), narrow) })
	}
	t.Run("leader_wide", func(t *testing.T) { check(t, Describe(f, item(frame.Node, 2, 0)), wide) })
	t.Run("copied", func(t *testing.T) { golden.RequireEqual(t, Describe(f, item(frame.Entry, 2, 5)).Text()) })
}

// check compares all lines of a description with its golden file.
func check(t *testing.T, d *Description, columns int) {
	t.Helper()
	if d == nil {
		t.Fatal("the item has no description")
	}
	lines := append([]frame.Line{frame.Words(paint.Title, d.Say(d.Title)), nil}, d.Lines(columns)...)
	if w := frame.Widest(lines[1:]); w > columns {
		t.Errorf("the description is %d columns wide; %d fit", w, columns)
	}
	g := grid.New(columns+2, len(lines))
	for y, l := range lines {
		for _, p := range l {
			g.Canvas().Text(1+p.At, y, p.Style, p.Text)
		}
	}
	frametest.RequireEqual(t, g)
}

func TestAnOverwrittenPutIsDescribed(t *testing.T) {
	f := frametest.Of(t, frame.KeyValuePage, frametest.Divided()...)
	check(t, Describe(f, frame.Item{Kind: frame.Operation, Step: f.Summary.Operations[1].Asked}), narrow)
}

func TestTheDiskOfANodeSaysWhatIsNotOnDisk(t *testing.T) {
	const led = "settle; campaign 1; settle; "
	for commands, want := range map[string]string{
		led + "put x 1; settle":                        "commit: 5 in the buffer, 4 on disk",
		led + "violate no-fsync; put x 1; settle":      "last: 5 in the OS cache, 4 on disk",
		"settle; violate no-fsync; campaign 1; settle": "vote: n1 in the OS cache, none on disk",
		led + "put x 1; settle; stop 2":                "",
	} {
		f := frametest.Of(t, frame.ClusterPage, labtest.Lines(commands)...)
		text := strings.Join(strings.Fields(Describe(f, item(frame.Node, 2, 0)).Text()), " ")
		if !strings.Contains(text, want) || want == "" && strings.Contains(text, ", 4 on disk") {
			t.Errorf("%s: want %q in: %s", commands, want, text)
		}
	}
}

func TestFilesAreDescribed(t *testing.T) {
	f := frametest.Files(t, 1, append(story, "snapshot 1", "put z 4")...)
	l := f.Disk.Listing
	for name, item := range map[string]frame.Item{
		"record":   item(frame.Record, 1, uint64(len(l.Records))),
		"segment":  {Kind: frame.File, Node: 1, Name: l.Segments[0].Name},
		"snapshot": {Kind: frame.File, Node: 1, Name: l.Snapshots[0].Name},
		"gone":     item(frame.Record, 1, 9999),
	} {
		t.Run(name, func(t *testing.T) {
			d := Describe(f, item)
			check(t, d, narrow)
			requireExplained(t, d)
		})
	}
}

func TestTheEmptyItemHasNoDescription(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster seed=1")
	if d := Describe(f, frame.Item{}); d != nil {
		t.Errorf("the empty item is described as %q", d.Title)
	}
}

// selfExplaining has the names of fields that need no explanation.
var selfExplaining = []string{
	"after a crash", "after a power loss", "allocated", "arrives", "bytes", "end", "ended in", "hex", "sent", "text", "type", "used", "why",
}

// lists has the beginnings of the titles of groups whose rows are elements of a list, not fields.
var lists = []string{"Entries", "events of step", "on the nodes", "operations", "progress", "store"}

// requireExplained fails for each field that needs an explanation and has none.
func requireExplained(t *testing.T, d *Description) {
	t.Helper()
	for _, g := range d.groups {
		for _, r := range g.rows {
			name, title := d.Say(r.name), d.Say(g.title)
			isList := slices.ContainsFunc(lists, func(l string) bool { return strings.HasPrefix(title, l) })
			continuesField := r.write != nil && name == ""
			if !isList && !continuesField && !slices.Contains(selfExplaining, name) && (r.means == nil || d.Say(r.means) == "") {
				t.Errorf("the field %q in the group %q is not explained", name, title)
			}
		}
	}
	if d.Term != "" && explained(d.Term) == nil {
		t.Errorf("the glossary has no term %q", d.Term)
	}
}

func TestEveryFieldIsExplained(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, story...)
	frametest.Select(f, 2)
	for name, item := range items(f) {
		t.Run(name, func(t *testing.T) { requireExplained(t, Describe(f, item)) })
	}
}

// faults makes a run with many faults.
var faults = []string{
	"cluster seed=1 snapshot=3 catchup=1", "settle", "until leader != 0", "settle", "isolate 1",
	"put a 1", "put b 2", "put c 3", "put d 4", "settle", "heal", "run 400", "add 4", "settle", "crash 2 power", "restart 2",
	"read a", "run 100", "violate send-before-save", "obey send-before-save", "transfer 3", "run 100",
}

// TestEveryEventIsDescribed opens each event of a run with faults.
func TestEveryEventIsDescribed(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, faults...)
	seen := map[view.EventKind]int{}
	for i := 0; i <= f.Newest; i++ {
		for n, e := range f.Step(i).Events {
			if seen[e.Kind]++; seen[e.Kind] > 20 && !labtest.Long() {
				continue
			}
			d := Describe(f, frame.Item{Kind: frame.Event, Step: i, Number: uint64(n)})
			if d == nil || !strings.Contains(d.paragraph(), f.Say(e)) {
				t.Fatalf("event %d of step %d, %v, is described as %+v", n, i, e, d)
			}
			if w := frame.Widest(d.Lines(narrow)); w > narrow {
				t.Fatalf("the description of event %d of step %d is %d columns wide; %d fit", n, i, w, narrow)
			}
		}
	}
}

// Lines returns the lines of Layout.
func (d *Description) Lines(columns int) []frame.Line {
	lines, _, _ := d.Layout(columns)
	return lines
}
