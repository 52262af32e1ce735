package screen

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/screen/screentest"
	"raftviz/ui/screen/seek"
)

func TestActingInThePastStartsABranch(t *testing.T) {
	s := elected(t, 80, 24)
	newest := s.M.Viewer.Newest()
	s.Press("[")
	s.Status("back 10", "P plays the recorded steps; a new command here starts a branch")
	s.Shows("Cluster · seed 1 · raft 3.5 ─", fmt.Sprintf("◀ step %d of %d", newest-10, newest))
	s.Press("T")
	s.Status("tick all", fmt.Sprintf("branch-1 begins at step %d of main; B shows all branches", newest-10))
	s.Shows("seed 1 · branch-1", fmt.Sprintf("step %d ", newest-7))
	if s.M.Viewer.Past() {
		t.Error("the newest step of the branch is not shown")
	}
	s.Do("branch main")
	s.Shows("seed 1 · main", fmt.Sprintf("◀ step %d of %d", newest-10, newest))
	s.Press("esc")
	s.Shows(fmt.Sprintf("step %d ", newest))
	s.Press("B")
	s.Shows("▸ 2  branch-1", fmt.Sprintf("branch-1 begins at step %d of main", newest-10))
	s.Press("enter")
	s.Status("branch branch-1", fmt.Sprintf("step %d of %d in branch-1", newest-7, newest-7))
	s.Do("branches")
	s.Shows("looked at", "esc close")
}

func TestAFileIsLoadedAsABranch(t *testing.T) {
	s := elected(t, 80, 24)
	s.Do("put x 1", "settle")
	savedStep := s.M.Viewer.Newest()
	file := command.Quote(filepath.Join(t.TempDir(), "won.raft"))
	s.Do("save "+file, "crash 1")
	s.Press("[")
	s.Do("load " + file)
	s.Shows("seed 1 · won", fmt.Sprintf("step %d ", savedStep))
	if n := s.M.Viewer.Node(); !n.Up || s.M.Viewer.Past() {
		t.Errorf("step %d of %d is shown and %v is up: %v; want the newest step and a node that is up",
			s.M.Viewer.At(), s.M.Viewer.Newest(), n.ID, n.Up)
	}
	s.Do("diff main won")
	s.Shows("ticks without a working leader")
	s.Press(slices.Repeat([]string{"down"}, 8)...)
	s.Shows("n1: commit 4 | 5", "esc close")
}

// TestTheMenuOfBranchesScrolls opens a menu with more branches than the screen has rows. Below the
// last branch, the selection returns to the first one.
func TestTheMenuOfBranchesScrolls(t *testing.T) {
	s := open(t, 80, 24)
	for range 30 {
		s.Do("fork")
	}
	s.Press("B")
	s.Shows("▸    branch-29")
	s.Press("enter")
	s.Shows("seed 1 · branch-29")
	s.Press("B", "down", "down", "down")
	s.Shows("▸ 1  main")
	s.Press("enter")
	s.Shows("seed 1 · main")
}

// doubleVote is a script that ends with two leaders in one term.
var doubleVote = []string{
	"cluster seed=1", "settle", "until leader != 0", "settle", "violate forget-vote-on-restart on 3",
	"campaign 1", "ready 1", "campaign 2", "ready 2", "deliver 1->3 MsgVote", "ready 3", "crash 3", "restart 3",
	"deliver 2->3 MsgVote",
}

// TestAScriptStopsAtAViolation runs a script as `raftviz --script` does.
func TestAScriptStopsAtAViolation(t *testing.T) {
	s := open(t, 80, 24, append(doubleVote, "settle", "put x 1")...)
	newest := s.M.Viewer.Newest()
	v := s.M.Viewer.View().Violations[0]
	if v.Steps[1] != newest || s.M.Viewer.Past() {
		t.Errorf("step %d of %d is shown, want step %d with the violation", s.M.Viewer.At(), newest, v.Steps[1])
	}
	s.Status("settle", v.Text.String())
	s.Shows("✗ election-safety", "▮▮ paused", fmt.Sprintf("(steps %d and %d)", v.Steps[0], newest),
		"1 line of the script did not run", "n1 ★ leader", "n2 ★ leader", "✗ forget-vote-on-")
	s.Press("!")
	s.Status(fmt.Sprintf("goto %d", v.Steps[0]), v.String())
	s.Shows("! breach of keep-promises", "n1 ★ leader")
	s.Press("!")
	s.Status(fmt.Sprintf("goto %d", newest), v.String())
}

func TestAViolationPausesPlay(t *testing.T) {
	s := open(t, 120, 40, doubleVote...)
	s.Press("P", "+", "+", "+", "+")
	for range 20 {
		s.PlayNext()
	}
	s.Shows("▮▮ paused", "✗ election-safety", "n1 and n2 were both elected leader of term 3")
	s.Do("step")
	if s.M.Viewer.Past() {
		t.Error("after the violation, the command step does not show a new step")
	}
}

// TestPlayingInThePastShowsTheRecordedSteps plays from an older step up to the newest one.
func TestPlayingInThePastShowsTheRecordedSteps(t *testing.T) {
	s := elected(t, 120, 40)
	newest := s.M.Viewer.Newest()
	s.Press("[", "P")
	s.Status("forward", "")
	s.Shows("seed 1 ", "▶ playing", fmt.Sprintf("◀ step %d of %d", newest-9, newest))
	s.Press("left")
	s.Shows("▮▮ paused", fmt.Sprintf("◀ step %d", newest-10))
	s.Press("P")
	for range 20 {
		s.PlayNext()
	}
	s.Status("", "this is the newest step; P runs new steps")
	if s.M.Viewer.Past() || s.M.Player.On() || s.M.Viewer.Newest() != newest || len(s.M.Viewer.State().Branches) != 1 {
		t.Errorf("step %d of %d is shown, want the newest, %d", s.M.Viewer.At(), s.M.Viewer.Newest(), newest)
	}
}

// TestTheKeysForStepsShowRecordedStepsInThePast presses the keys that run steps at the first step.
func TestTheKeysForStepsShowRecordedStepsInThePast(t *testing.T) {
	s := elected(t, 120, 40)
	s.Do("crash 2", "put x 1", "settle", "tick all")
	newest := s.M.Viewer.Newest()
	s.Press("{", "alt+3", "0")
	for _, tt := range []struct {
		key  string
		want func(*view.Step) bool
	}{{" ", func(s *view.Step) bool { return s.View.Step == 1 }}, {"s", seek.RunsStage}, {"r", seek.EndsReady}} {
		s.Press(tt.key)
		if step := s.M.Viewer.Step(s.M.Viewer.At()); !tt.want(step) || tt.key != " " && step.Node != 3 {
			t.Errorf("%q shows step %d of n%d, which is a %v", tt.key, s.M.Viewer.At(), step.Node, step.Kind)
		}
	}
	if s.M.Viewer.Newest() != newest || len(s.M.Viewer.State().Branches) != 1 {
		t.Errorf("the cluster has changed: there are %d steps, not %d", s.M.Viewer.Newest(), newest)
	}
}

// TestUndoTakesBackCommandsWithDifferentNumbersOfSteps also runs one of them again.
func TestUndoTakesBackCommandsWithDifferentNumbersOfSteps(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("S")
	settled := s.M.Viewer.Newest()
	s.Do("tick all", "tick all 40")
	s.Press("u")
	s.Status("undo", fmt.Sprintf("took back \"tick all 40\"; step %d of %[1]d; ctrl-r runs it again", settled+3))
	s.Press("u", "u", "ctrl+r")
	s.Status("redo", "")
	s.showsNewest(settled)
	s.Press("u", "u")
	s.Status("undo", "no command was run on this branch")
	if !s.M.Status.Current().Error {
		t.Error("the note that nothing can be undone is not shown as an error")
	}
}

func TestAWatchIsFoundFromTheMenuAndTheHeaderKeepsTheTick(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24)
	s.Do("run 100", "watch tick > 90")
	s.Shows("tick 100")
	s.Press("b", "r")
	s.Shows("▮▮ watch 1 at step", "false → true", "tick 91 ")
	s.Do("help conditions")
	s.Shows("names of a condition", "the virtual clock")
}

func TestABreakpointPauses(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("b", "o", "leader != 0", "enter")
	s.Status("breakpoint leader != 0", "breakpoint 1")
	s.Press("P", "+", "+", "+", "+", "+", "+")
	for range 100 {
		s.PlayNext()
	}
	s.Shows("▮▮ paused", "▮▮ breakpoint 1 at step", "leader != 0", "n3 ★ leader")
	if s.M.Status.Current().Error || s.M.Viewer.Past() {
		t.Errorf("the status is %+v, step %d of %d is shown", s.M.Status.Current(), s.M.Viewer.At(), s.M.Viewer.Newest())
	}
	s.Do("breakpoint term > 2", "breakpoints")
	s.Shows("breakpoint 1: leader != 0", "breakpoint 2: term > 2", "esc close")
}

// observed is a session that keeps the engine's function for the progress, so that a test can call it.
type observed struct {
	*session.Session
	progress func(done, total int) error
}

func (o *observed) Progress(f func(done, total int) error) { o.progress = f }

// TestALongReplayShowsProgressAndCanBeCancelled blocks a replay in the middle until the test has
// read the screen.
func TestALongReplayShowsProgressAndCanBeCancelled(t *testing.T) {
	d := &observed{Session: session.New("")}
	s := newScreen(t, d, "cluster seed=1", "until leader != 0", "settle")
	s.Send(tea.WindowSizeMsg{Width: 80, Height: 24})
	at, middle := 1000*labtest.Size(6, 150), 2048*labtest.Size(1, 32)
	s.Do(fmt.Sprint("step ", at*4/3), fmt.Sprint("goto ", at))
	newest, lab := s.M.Viewer.Newest(), s.M.Viewer.Lab()
	msgs := make(chan tea.Msg, 100)
	inTheMiddle, resume := make(chan struct{}), make(chan struct{})
	d.Session.Progress(func(done, total int) error {
		err := d.progress(done, total)
		if done == middle {
			close(inTheMiddle)
			<-resume
		}
		return err
	})
	s.M.maxWait = 0
	_, cmd := s.M.Update(screentest.Runes("T"))
	screentest.Perform(cmd, msgs)
	<-inTheMiddle
	s.M.Update(func() { s.M.stillRunning(s.M.running) })
	s.Shows(fmt.Sprintf("replaying %d,%03d of %d,001 steps, esc cancels", middle/1000, middle%1000, at/1000), "esc stop")
	s.M.Update(tea.KeyMsg{Type: tea.KeyEsc})
	s.Shows("stopping…")
	close(resume)
	s.WaitUntilIdle(msgs)
	s.Status("tick all", "stopped; nothing has changed")
	if s.M.Viewer.Lab() != lab || s.M.Viewer.At() != at || s.M.Viewer.Newest() != newest || len(d.Branches()) != 1 {
		t.Errorf("step %d of %d is shown, want step %d of %d; branches are %+v, want only main",
			s.M.Viewer.At(), s.M.Viewer.Newest(), at, newest, d.Branches())
	}
}

// TestANewBranchIsShownWhileItsFirstCommandRuns runs a long command in the past.
func TestANewBranchIsShownWhileItsFirstCommandRuns(t *testing.T) {
	s := elected(t, 80, 24)
	s.Press("[")
	from, lab := s.M.Viewer.At(), s.M.Viewer.Lab()
	msgs := s.runAsync("run 100000")
	for s.M.Viewer.Lab() == lab && s.M.running != nil {
		s.M.Update(func() { s.M.stillRunning(s.M.running) })
	}
	s.Shows("running… step")
	if s.M.Viewer.At() <= from || s.M.Viewer.Past() {
		t.Errorf("step %d of %d is shown, want the newest step, after step %d", s.M.Viewer.At(), s.M.Viewer.Newest(), from)
	}
	s.M.Update(tea.KeyMsg{Type: tea.KeyEsc})
	s.WaitUntilIdle(msgs)
	s.Status("run 100000", "stopped after")
	s.Shows("seed 1 · branch-1")
}

// TestANewClusterStartsABranch chooses another seed and more nodes from the menu.
func TestANewClusterStartsABranch(t *testing.T) {
	s := elected(t, 120, 40)
	s.Press("C", "s")
	s.Status("cluster seed=2", "this is a new cluster; the old one is a branch, which B lists")
	s.Shows("seed 2", "seed-2")
	s.showsNewest(0)
	s.Press("C", "5")
	if got := len(s.M.Viewer.View().Nodes); got != 5 || s.M.Viewer.State().Settings.Seed != 2 {
		t.Errorf("the cluster has %d nodes and seed %d, want 5 nodes and seed 2", got, s.M.Viewer.State().Settings.Seed)
	}
	s.Press("C", "o", "41", "enter")
	s.Status("cluster nodes=5 seed=41", "")
	s.Press("B", "1")
	s.Shows("n3 ★ leader")
}
