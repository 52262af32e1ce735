package scene

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/muesli/termenv"

	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// checkScreen compares a screen with its golden file.
func checkScreen(t *testing.T, f *frame.Frame, w, h int) {
	t.Helper()
	frametest.RequireEqual(t, drawInto(f, w, h))
}

func TestScreen(t *testing.T) {
	frametest.EachSize(t, append(slices.Clone(frametest.Screens), [2]int{60, 15}, [2]int{40, 10}, [2]int{30, 8}), func(t *testing.T, w, h int) {
		checkScreen(t, sampleFrame(3), w, h)
	})
}

// TestSmallScreenSaysWhatIsWrong reads the first row of the smallest screen.
func TestSmallScreenSaysWhatIsWrong(t *testing.T) {
	f := sampleFrame(3)
	f.Newest = 1_000_000
	for _, tt := range []struct {
		change func(*view.View)
		want   []string
	}{
		{func(*view.View) {}, []string{"leader ★ n2", "tick 37", "step 214"}},
		{func(v *view.View) { v.Violations = []*view.Violation{{Property: view.ElectionSafety}} }, []string{"step 214", "✗ violated"}},
	} {
		tt.change(f.View())
		head, _, _ := strings.Cut(drawInto(f, frame.MinWidth, frame.MinHeight).Render(grid.Plain()), "\n")
		for _, want := range tt.want {
			if !strings.Contains(head, want) {
				t.Errorf("the first row does not show %q: %q", want, head)
			}
		}
	}
}

func TestManyNodes(t *testing.T) {
	for _, members := range []int{1, 5, 9} {
		t.Run(fmt.Sprint(members), func(t *testing.T) { checkScreen(t, sampleFrame(members), 80, 24) })
	}
}

// TestUnusualNodeStates also has a partition.
func TestUnusualNodeStates(t *testing.T) {
	f := sampleFrame(5)
	v := f.View()
	lead, down, failed, removed, learner := v.Nodes[1], v.Nodes[0], v.Nodes[2], v.Nodes[3], v.Nodes[4]
	lead.Transferee, lead.CrashAt = 5, view.Send
	lead.Config = &view.Config{Voters: []view.NodeID{1, 2, 3}, Outgoing: []view.NodeID{1, 2}, Learners: []view.NodeID{5}}
	lead.Progress[0].State, lead.Progress[0].Paused = view.StateProbe, true
	lead.Progress[4].State, lead.Progress[4].PendingSnapshot = view.StateSnapshot, 6
	down.Up, down.Lead = false, 0
	failed.Up, failed.Failure = false, say.New("the disk of n3 failed while it saved the WAL")
	removed.Up, removed.Removed = false, true
	learner.Learner, learner.Log = true, learner.Log.Compact(3, 1)
	v.Links = &view.Links{Groups: [][]view.NodeID{{1, 2}, {3}}, Cut: []view.Link{{From: 4, To: 5}}}
	frametest.EachSize(t, [][2]int{{80, 24}, {200, 60}}, func(t *testing.T, w, h int) { checkScreen(t, f, w, h) })
}

// TestViolation draws violated properties, and nodes that break rules.
func TestViolation(t *testing.T) {
	found := &view.Violation{
		Property: view.StateMachineSafety, Nodes: []view.NodeID{1, 2}, Term: 2, Index: 7, Steps: [2]int{162, 214},
		Text: say.New("n1 applied 2/7 put y=3 and n2 applied 3/7 put x=a-rather-long-value at index 7"),
	}
	f := sampleFrame(3)
	v := f.View()
	v.Violations = []*view.Violation{found, {Property: view.ElectionSafety}, found}
	shown := f.Step(f.At)
	shown.Events = append(shown.Events, view.Event{Kind: view.Violated, Node: 2, Term: 2, Index: 7}.About(found))
	v.Nodes[0].Broken = rule.Set(0).With(rule.NoFsync)
	v.Nodes[1].Broken = v.Nodes[0].Broken.With(rule.SaveHardStateBeforeSnapshot).With(rule.SkipAdvance)
	v.Nodes[2].Broken = rule.Set(0).With(rule.SaveHardStateBeforeSnapshot)
	f.Status = frame.Status{Line: "until leader == 2 within 50", Note: found.String(), Error: true}
	frametest.EachSize(t, frametest.Screens, func(t *testing.T, w, h int) { checkScreen(t, f, w, h) })
	if Clipped(f, 80, 24) {
		t.Error("the text of the violation is cut")
	}
}

// TestBranch draws an older step of a branch.
func TestBranch(t *testing.T) {
	frametest.EachSize(t, [][2]int{{80, 24}, {120, 40}}, func(t *testing.T, w, h int) {
		f := sampleFrame(3)
		f.Branch, f.Newest, f.Upcoming = "no-vote", 12_345, ""
		checkScreen(t, f, w, h)
	})
}

func TestPausedByABreakpoint(t *testing.T) {
	f := sampleFrame(3)
	f.Status = frame.Status{Line: "step 256", Note: `breakpoint 2 at step 214: any(messages, len(#.entries) > 0) && node(1).role == "leader"`, Paused: true}
	checkScreen(t, f, 80, 24)
}

// TestALongErrorIsNotCut has errors that fit, and one that needs too many rows.
func TestALongErrorIsNotCut(t *testing.T) {
	f := sampleFrame(3)
	for _, words := range []int{10, 20, 30} {
		f.Status = frame.Status{Line: "deliver #99", Note: strings.Repeat("word ", words-1) + "last", Error: true}
		if got := drawInto(f, 80, 24).Render(grid.Plain()); !strings.Contains(got, "last") || Clipped(f, 80, 24) {
			t.Errorf("an error of %d words is cut:\n%s", words, got)
		}
	}
	f.Status.Note = strings.Repeat("word ", 70)
	if !Clipped(f, 80, 24) {
		t.Error("an error of 70 words does not fit, but Clipped returns false")
	}
}

// TestHeaderHasOneState draws a cluster that is not playing while a long command runs.
func TestHeaderHasOneState(t *testing.T) {
	f := sampleFrame(3)
	f.Status = frame.Status{Line: "run 100000", Note: "running… step 4,711, esc stops it", Busy: true}
	for _, columns := range []int{80, 120, 200} {
		if got := headerRow(f, columns); !strings.Contains(got, "▶ running") || strings.Contains(got, "paused") {
			t.Errorf("the header is %q while a command runs", got)
		}
	}
}

func TestReadyThatIsNotDone(t *testing.T) {
	f := sampleFrame(3)
	lead := f.View().Nodes[1]
	f.Ready[0].View.Nodes = append([]*view.Node(nil), f.Ready[0].View.Nodes...)
	before := *lead
	f.Ready[0].View.Nodes[1] = &before
	lead.Ready, lead.Stage, lead.Up, lead.Progress = nil, view.NoStage, false, nil
	checkScreen(t, f, 120, 40)
}

func TestLookingBack(t *testing.T) {
	f := sampleFrame(3)
	f.Newest, f.Upcoming, f.Playing, f.Speed = 240, "", true, "4×"
	f.Focus, f.Cursors[frame.EventsPane] = frame.EventsPane, frame.Item{Kind: frame.Event, Step: 212}
	checkScreen(t, f, 80, 24)
}

func TestPromptAndDialogs(t *testing.T) {
	for name, open := range map[string]func(*frame.Frame){
		"prompt": func(f *frame.Frame) {
			f.Prompt = &frame.Prompt{
				Input: inputOf("cr", 2), Chosen: 0, Hint: "crash N [at STAGE] [power]",
				Choices: []frame.Choice{{Text: "crash", About: "kill the process"}, {Text: "create"}},
			}
		},
		"menu": func(f *frame.Frame) {
			f.Dialog = &frame.Dialog{
				Title: "members", Chosen: 1, Keys: []frame.Hint{{Key: "enter", Does: "choose"}},
				Menu: []frame.MenuItem{{Key: "a", Does: "add n4", Line: "add 4"}, {Key: "p", Does: "promote n2", Disabled: "n2 is no learner"}},
			}
		},
		"form": func(f *frame.Frame) {
			f.Dialog = &frame.Dialog{
				Title: "put", Field: 1, Note: "a key is needed", Keys: []frame.Hint{{Key: "esc", Does: "close"}},
				Fields: []frame.Field{{Name: "key", About: "its name"}, {Name: "value", Input: inputOf("語 two", 1)}},
			}
		},
		"text": func(f *frame.Frame) {
			d := &frame.Dialog{Title: "show log", Scroll: 3, Keys: []frame.Hint{{Key: "esc", Does: "close"}}}
			for i := range 60 {
				d.Lines = append(d.Lines, frame.Words(paint.Text, fmt.Sprintf("line %d", i)))
			}
			f.Dialog = d
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := sampleFrame(3)
			open(f)
			checkScreen(t, f, 80, 24)
		})
	}
}

// TestNoLineIsWiderThanTheScreen draws random frames, with texts that do not fit.
func TestNoLineIsWiderThanTheScreen(t *testing.T) {
	const seed = 11
	r := rand.New(rand.NewPCG(seed, seed))
	look := grid.NewPalette(paint.Dark, termenv.TrueColor)
	for range labtest.Size(100, 600) {
		w, h, members := 1+r.IntN(300), 1+r.IntN(100), 1+r.IntN(9)
		f := sampleFrame(members)
		f.Status.Note = strings.Repeat("語 and more ", r.IntN(20))
		f.Status.Error = r.IntN(2) == 0
		f.Branch = strings.Repeat("語", r.IntN(60))
		f.Upcoming = strings.Repeat("long ", r.IntN(60))
		f.Selected = view.NodeID(1 + r.IntN(members))
		f.Focus, f.Page = frame.Pane(r.IntN(int(frame.Panes))), frame.Page(r.IntN(int(frame.Pages)))
		if r.IntN(2) == 0 {
			f.Prompt = &frame.Prompt{Input: inputOf(strings.Repeat("語x", r.IntN(200)), r.IntN(400)), Chosen: -1,
				Choices: []frame.Choice{{Text: strings.Repeat("a", r.IntN(400)), About: "語"}}}
		}
		if r.IntN(2) == 0 {
			f.Dialog = &frame.Dialog{Title: strings.Repeat("t", r.IntN(300)), Lines: make([]frame.Line, r.IntN(200)), Scroll: r.IntN(300)}
		}
		lines := strings.Split(drawInto(f, w, h).Render(look), "\n")
		if len(lines) != h {
			t.Fatalf("seed %d: %d lines on a screen of %dx%d", seed, len(lines), w, h)
		}
		for y, line := range lines {
			if got := ansi.StringWidth(line); got != w {
				t.Fatalf("seed %d: row %d is %d columns wide on a screen of %dx%d with %d nodes", seed, y, got, w, h, members)
			}
		}
	}
}
