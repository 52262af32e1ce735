package ready

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/codepane"
	"raftviz/ui/internal/views/ready/readystate"
)

// TestSkippedStagesHaveAReason has Readies whose plan does not have some of the stages.
func TestSkippedStagesHaveAReason(t *testing.T) {
	for name, test := range map[string]struct {
		lines []string
		stage view.Stage
		want  string
	}{
		"uncommitted entries": {script(committing, "violate apply-uncommitted-entries on 1", takeReady), view.Publish, "no Entries to apply (apply-uncommitted-entries)"},
		"no snapshot":         {script(led, "put x 1", takeReady), view.SaveSnapshot, "no Snapshot in this Ready"},
		"nothing to apply":    {script(led, "put x 1", takeReady), view.Publish, "no CommittedEntries"},
		"nothing to save":     {led, view.SaveWAL, "no Entries and no HardState"},
		"not enough applied":  {script(committing, takeReady), view.TriggerSnapshot, "a snapshot needs 21 applied entries (now 5)"},
		"exactly enough":      {script([]string{"cluster seed=5 snapshot=5"}, script(committing[1:], takeReady)...), view.TriggerSnapshot, "a snapshot needs 6 applied entries (now 5)"},
	} {
		t.Run(name, func(t *testing.T) {
			v := explainerOf(frameOf(t, 1, test.lines...))
			if v.StateOf(test.stage) != readystate.Skipped {
				t.Fatalf("%v is not skipped; the plan is %v", test.stage, v.Value.Plan)
			}
			if got := v.whySkipped(test.stage); got != test.want {
				t.Errorf("the reason for skipping %v is %q, want %q", test.stage, got, test.want)
			}
		})
	}
	enough := readystate.Of(frameOf(t, 1, script([]string{"cluster seed=5 snapshot=4"}, script(committing[1:], takeReady)...)...))
	if enough.StateOf(view.TriggerSnapshot) != readystate.ToCome {
		t.Error("more than 4 entries are applied, but the Ready will not trigger a snapshot")
	}
}

// TestTheStageThatRanLastIsShown has a Ready with more stages than fit in a row.
func TestTheStageThatRanLastIsShown(t *testing.T) {
	lines := append(frametest.SendingSnapshot(), "deliver MsgSnap", "stage 3")
	g := grid.New(80, 1)
	codepane.DrawLoop(frameOf(t, 3, lines...), g.Canvas())
	got := g.Render(grid.Plain())
	if want := "   ✓ save-snapshot  ▶ save-wal  · apply-snapshot  · append-storage  · send  +1"; !strings.HasPrefix(got, want) {
		t.Errorf("the row is %q, want %q", got, want)
	}
}

func TestStagesHaveTheirStates(t *testing.T) {
	for name, test := range map[string]struct {
		lines []string
		want  map[view.Stage]readystate.State
	}{
		"unfinished": {script(committing, "stage 1"), map[view.Stage]readystate.State{
			view.SaveSnapshot: readystate.Skipped, view.SaveWAL: readystate.Done, view.AppendStorage: readystate.Next, view.Send: readystate.ToCome, view.Advance: readystate.ToCome}},
		"finished": {script(committing, "ready 1"), map[view.Stage]readystate.State{view.SaveWAL: readystate.Done, view.Advance: readystate.Done}},
		"crashed":  {script(committing, "stage 1", "crash 1"), map[view.Stage]readystate.State{view.SaveWAL: readystate.Done, view.AppendStorage: readystate.Lost, view.Advance: readystate.Lost}},
		"failed":   {script(committing, "fail-disk 1 at save-wal", "stage 1"), map[view.Stage]readystate.State{view.SaveWAL: readystate.Failed, view.AppendStorage: readystate.Lost}},
	} {
		t.Run(name, func(t *testing.T) {
			v := explainerOf(frameOf(t, 1, test.lines...))
			for s, want := range test.want {
				if got := v.StateOf(s); got != want {
					t.Errorf("%v is in state %d, want %d", s, got, want)
				}
			}
		})
	}
}

// TestEveryStageIsExplained runs Readies that have all fields, and reads the explanation of
// each stage before it runs.
func TestEveryStageIsExplained(t *testing.T) {
	explained := map[view.Stage]bool{}
	for _, test := range []struct {
		id    view.NodeID
		lines []string
	}{
		{3, behind},
		{1, script([]string{"cluster seed=5 snapshot=4"}, script(committing[1:], takeReady)...)},
	} {
		id, lines := test.id, test.lines
		f := frameOf(t, id, lines...)
		stages := f.View().Node(id).Ready.Plan
		for ran, s := range stages {
			if ran > 0 {
				lines = script(lines, "stage "+id.String())
				f = frameOf(t, id, lines...)
			}
			v := explainerOf(f)
			if v.CurrentStage() != s {
				t.Fatalf("the next stage is %v, want %v", v.CurrentStage(), s)
			}
			text := v.sentence(s) + " " + v.crashNow()
			if !strings.HasPrefix(text, "This stage ") || !strings.Contains(text, "A crash now would lose") {
				t.Errorf("%v is explained as %q", s, text)
			}
			explained[s] = true
		}
	}
	for _, s := range view.Stages() {
		if !explained[s] {
			t.Errorf("no Ready has the stage %v", s)
		}
	}
}

// selectLine selects the line of the code pane that has a text.
func selectLine(t *testing.T, f *frame.Frame, text string) {
	t.Helper()
	rows := strings.Split(draw(f, 120, 60).Render(grid.Plain()), "\n")
	for _, a := range f.HitAreas {
		if a.Item.Kind == frame.Code && !a.Rect.Empty() && strings.Contains(rows[a.Rect.Y], text) {
			f.Focus, f.Cursors[frame.SourcePane] = frame.SourcePane, a.Item
			return
		}
	}
	t.Fatalf("no line has %q:\n%s", text, strings.Join(rows, "\n"))
}

func captionOf(f *frame.Frame) string {
	_, text := Explain(f, f.Cursors[f.Focus])
	return text
}

func TestTheCaptionExplainsTheSelectedCallUntilTheNextStep(t *testing.T) {
	f := frameOf(t, 1, script(committing, "stage 1")...)
	if got := captionOf(f); got != "" {
		t.Errorf("no call is selected, but the caption is %q", got)
	}
	for line, want := range map[string]string{
		"saveSnapshot(":   "The stage save-snapshot is skipped: no Snapshot in this Ready.",
		"saveWAL(":        fmt.Sprintf("save-wal · Step %d: n1 saved", f.At),
		"storage.Append":  "append-storage · This stage adds HardState to MemoryStorage",
		"send(rd":         "send · This stage gives these messages to the network",
		"triggerSnapshot": "a snapshot needs 21 applied entries",
		"node.Advance":    "advance · This stage calls RawNode.Advance",
	} {
		selectLine(t, f, line)
		if got := captionOf(f); !strings.Contains(got, want) || !strings.Contains(got, "A crash now would lose") {
			t.Errorf("the caption of %s is %q, want %q and what a crash loses", line, got, want)
		}
	}
	f.At--
	frametest.Select(f, 1)
	if got := captionOf(f); got != "" {
		t.Errorf("at another step, the caption is %q", got)
	}
}

func TestCallsAreExplainedWhileAReadyWaits(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1")...)
	for line, want := range map[string]string{
		"node.Ready()": "The node calls RawNode.Ready next.",
		"send(rd":      "Stage send: send the Messages to other nodes.",
	} {
		if selectLine(t, f, line); !strings.HasPrefix(captionOf(f), want) {
			t.Errorf("the caption of %s is %q, want %q", line, captionOf(f), want)
		}
	}
}

// fieldItem returns a field of n1's Ready.
func fieldItem(part view.ReadyPart) frame.Item {
	return frame.Item{Kind: frame.ReadyField, Node: 1, Name: string(part)}
}

// The Ready has two entries and four messages.
func TestOnlyTheSelectedFieldListsItsItems(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1", "put y 2", takeReady)...)
	f.Focus = frame.FieldsPane
	for part, want := range map[view.ReadyPart][3]int{view.PartHardState: {8, 0, 0}, view.PartEntries: {8, 2, 0}, view.PartMessages: {8, 0, 4}} {
		f.Cursors[frame.FieldsPane] = fieldItem(part)
		draw(f, 200, 60)
		messages := frametest.Items(f, frame.Message)
		if got := [3]int{len(frametest.Items(f, frame.ReadyField)), len(frametest.Items(f, frame.Entry)), len(messages)}; got != want {
			t.Errorf("with %s selected, the fields, entries and messages are %v, want %v", part, got, want)
		}
		for _, m := range messages {
			if taken := f.Ready[0].View.Step; m.Step != taken {
				t.Errorf("message %d belongs to step %d, but the Ready to step %d", m.Number, m.Step, taken)
			}
		}
	}
}

// TestFieldsScroll goes through all rows with the arrow keys, on a screen that is too small for them.
func TestFieldsScroll(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1", "put y 2", "put z 3", takeReady)...)
	f.Focus = frame.FieldsPane
	draw(f, 80, 24)
	cursor, reached := &f.Cursors[frame.FieldsPane], map[frame.Item]bool{}
	for range 40 {
		*cursor = f.Next(frame.FieldsPane, *cursor, 1)
		reached[*cursor] = true
		text := draw(f, 80, 24).Render(grid.Plain())
		if *cursor == f.Ends[frame.FieldsPane][1] && !strings.Contains(text, "ReadStates") {
			t.Errorf("the last row is selected, but not visible:\n%s", text)
		}
	}
	if want := 3 + 6 + 1; len(reached) < want { // entries, messages and at least one field
		t.Errorf("the arrow keys reach %d rows, want at least %d", len(reached), want)
	}
}
