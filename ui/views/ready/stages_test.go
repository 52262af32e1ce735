package ready

import (
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/inspect"
	"raftviz/ui/internal/nodecode"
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
			v := newReadyView(frameOf(t, 1, test.lines...))
			if v.state(test.stage) != skipped {
				t.Fatalf("%v is not skipped; the plan is %v", test.stage, v.rd.Plan)
			}
			if got := v.whySkipped(test.stage); got != test.want {
				t.Errorf("the reason for skipping %v is %q, want %q", test.stage, got, test.want)
			}
		})
	}
	enough := newReadyView(frameOf(t, 1, script([]string{"cluster seed=5 snapshot=4"}, script(committing[1:], takeReady)...)...))
	if enough.state(view.TriggerSnapshot) != toCome {
		t.Error("more than 4 entries are applied, but the Ready will not trigger a snapshot")
	}
}

// TestTheStageThatRanLastIsShown has a Ready with more stages than fit in a row.
func TestTheStageThatRanLastIsShown(t *testing.T) {
	lines := append(frametest.SendingSnapshot(), "deliver MsgSnap", "stage 3")
	v := newReadyView(frameOf(t, 3, lines...))
	g := grid.New(80, 1)
	v.line(g.Canvas())
	got := g.Render(grid.Plain())
	if want := "   ✓ save-snapshot  ▶ save-wal  · apply-snapshot  · append-storage  · send  …"; !strings.HasPrefix(got, want) {
		t.Errorf("the row is %q, want %q", got, want)
	}
}

func TestStagesHaveTheirStates(t *testing.T) {
	for name, test := range map[string]struct {
		lines []string
		want  map[view.Stage]state
	}{
		"unfinished": {script(committing, "stage 1"), map[view.Stage]state{
			view.SaveSnapshot: skipped, view.SaveWAL: done, view.AppendStorage: next, view.Send: toCome, view.Advance: toCome}},
		"finished": {script(committing, "ready 1"), map[view.Stage]state{view.SaveWAL: done, view.Advance: done}},
		"crashed":  {script(committing, "stage 1", "crash 1"), map[view.Stage]state{view.SaveWAL: done, view.AppendStorage: lost, view.Advance: lost}},
		"failed":   {script(committing, "fail-disk 1 at save-wal", "stage 1"), map[view.Stage]state{view.SaveWAL: failed, view.AppendStorage: lost}},
	} {
		t.Run(name, func(t *testing.T) {
			v := newReadyView(frameOf(t, 1, test.lines...))
			for s, want := range test.want {
				if got := v.state(s); got != want {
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
			v := newReadyView(f)
			if v.current() != s {
				t.Fatalf("the next stage is %v, want %v", v.current(), s)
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

// TestSelectedStageIsExplained selects each stage. The view explains it and shows its code
// until the next step.
func TestSelectedStageIsExplained(t *testing.T) {
	f := frameOf(t, 1, script(committing, "stage 1")...)
	draw(f, 120, 40)
	items := frametest.Items(f, frame.Stage)
	if len(items) != len(view.Stages()) {
		t.Fatalf("%d stages can be selected, want %d", len(items), len(view.Stages()))
	}
	for _, item := range items {
		f.Cursors[frame.StagesPane] = item
		s := view.Stage(item.Number)
		v := newReadyView(f)
		text := draw(f, 120, 40).Render(grid.Plain())
		line := strings.TrimSpace(nodecode.Find().Stages[s].Text())
		if v.chosen() != s || !strings.Contains(text, line) || !strings.Contains(presentLine(f), line) && s != view.AppendStorage {
			t.Errorf("%v is selected, but not shown:\n%s", s, text)
		}
	}
	f.At--
	frametest.Select(f, 1)
	if v := newReadyView(f); v.chosen() != view.SaveWAL {
		t.Errorf("at another step %v is explained, want %v", v.chosen(), view.SaveWAL)
	}
}

// TestEverythingCanBeSelected counts the items of a Ready with two entries and four messages.
func TestEverythingCanBeSelected(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1", "put y 2", takeReady)...)
	draw(f, 200, 60)
	for kind, want := range map[frame.Kind]int{frame.Entry: 2, frame.Message: 4, frame.ReadyField: 8} {
		if got := len(frametest.Items(f, kind)); got != want {
			t.Errorf("%d items of kind %d can be selected, want %d", got, kind, want)
		}
	}
	taken := f.Ready[0].View.Step
	for _, m := range frametest.Items(f, frame.Message) {
		if m.Step != taken {
			t.Errorf("message %d belongs to step %d, but the Ready to step %d", m.Number, m.Step, taken)
		}
	}
}

// TestEverythingCanBeInspected opens the description of each item that can be selected.
// Some of the messages are not sent yet.
func TestEverythingCanBeInspected(t *testing.T) {
	for _, lines := range [][]string{script(led, "put x 1", "put y 2", takeReady), script(committing, "ready 1")} {
		f := frameOf(t, 1, lines...)
		draw(f, 200, 60)
		for _, s := range frametest.Some(t, f.HitAreas) {
			if s.Item.Kind == frame.Code {
				continue
			}
			if d := inspect.Describe(f, s.Item); d == nil || d.Term == "" {
				t.Errorf("%+v is described as %+v", s.Item, d)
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
