package screen

import (
	"fmt"
	"path/filepath"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func TestActingInThePastStartsABranch(t *testing.T) {
	s := elected(t, 80, 24)
	newest := s.m.trace.newest()
	s.press("[")
	s.status("back 10", "P plays the recorded steps; a new command here starts a branch")
	s.shows("lab · seed 1", fmt.Sprintf("◀ step %d of %d", newest-10, newest))
	s.press("T")
	s.status("tick all", fmt.Sprintf("branch-1 begins at step %d of main; B shows all branches; 3 steps", newest-10))
	s.shows("lab · branch-1", fmt.Sprintf("step %d ", newest-7))
	if s.m.Past() {
		t.Error("the newest step of the branch is not shown")
	}
	s.do("branch main")
	s.shows("lab · main", fmt.Sprintf("◀ step %d of %d", newest-10, newest))
	s.press("esc")
	s.shows(fmt.Sprintf("step %d ", newest))
	s.press("B")
	s.shows("▸ 2  branch-1", fmt.Sprintf("branch-1 begins at step %d of main", newest-10))
	s.press("enter")
	s.status("branch branch-1", fmt.Sprintf("step %d of %d in branch-1", newest-7, newest-7))
	s.do("branches")
	s.shows("looked at", "esc close")
}

func TestAFileIsLoadedAsABranch(t *testing.T) {
	s := elected(t, 80, 24)
	s.do("put x 1", "settle")
	savedStep := s.m.trace.newest()
	file := command.Quote(filepath.Join(t.TempDir(), "won.raft"))
	s.do("save "+file, "crash 1")
	s.press("[")
	s.do("load " + file)
	s.shows("lab · won", fmt.Sprintf("step %d ", savedStep))
	if n := s.m.node(); !n.Up || s.m.Past() {
		t.Errorf("step %d of %d is shown and %v is up: %v; want the newest step and a node that is up",
			s.m.at, s.m.trace.newest(), n.ID, n.Up)
	}
	s.do("diff main won")
	s.shows("n1: commit 4 | 5", "esc close")
}

// TestTheMenuOfBranchesScrolls opens a menu with more branches than the screen has rows. Below the
// last branch, the selection returns to the first one.
func TestTheMenuOfBranchesScrolls(t *testing.T) {
	s := open(t, 80, 24)
	for range 30 {
		s.do("fork")
	}
	s.press("B")
	s.shows("▸    branch-29")
	s.press("enter")
	s.shows("lab · branch-29")
	s.press("B", "down", "down", "down")
	s.shows("▸ 1  main")
	s.press("enter")
	s.shows("lab · main")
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
	newest := s.m.trace.newest()
	v := s.m.view().Violations[0]
	if v.Steps[1] != newest || s.m.Past() {
		t.Errorf("step %d of %d is shown, want step %d with the violation", s.m.at, newest, v.Steps[1])
	}
	s.status("settle", v.Text.String())
	s.shows("✗ election-safety", "▮▮ paused", fmt.Sprintf("(steps %d and %d)", v.Steps[0], newest),
		"1 line of the script did not run", "leaders n1 n2", "✗ forget-vote-on-")
	s.press("!")
	s.status(fmt.Sprintf("goto %d", v.Steps[0]), v.String())
	s.shows("! breach of keep-promises", "leader ★ n1")
	s.press("!")
	s.status(fmt.Sprintf("goto %d", newest), v.String())
}

func TestAViolationPausesPlay(t *testing.T) {
	s := open(t, 120, 40, doubleVote...)
	s.press("P", "+", "+", "+", "+")
	for range 20 {
		s.send(s.m.play.Due(s.m.playSteps))
	}
	s.shows("▮▮ paused", "✗ election-safety", "n1 and n2 were both elected leader of term 3")
	s.do("step")
	if s.m.Past() {
		t.Error("after the violation, the command step does not show a new step")
	}
}

// TestPlayingInThePastShowsTheRecordedSteps plays from an older step up to the newest one.
func TestPlayingInThePastShowsTheRecordedSteps(t *testing.T) {
	s := elected(t, 120, 40)
	newest := s.m.trace.newest()
	s.press("[", "P")
	s.status("forward", "")
	s.shows("seed 1 ", "▶ playing", fmt.Sprintf("◀ step %d of %d", newest-9, newest))
	s.press("left")
	s.shows("▮▮ paused", fmt.Sprintf("◀ step %d", newest-10))
	s.press("P")
	for range 20 {
		s.send(s.m.play.Due(s.m.playSteps))
	}
	s.status("", "this is the newest step; P runs new steps")
	if s.m.Past() || s.m.play.On() || s.m.trace.newest() != newest || len(s.m.state.Branches) != 1 {
		t.Errorf("step %d of %d is shown, want the newest, %d", s.m.at, s.m.trace.newest(), newest)
	}
}

// TestTheKeysForStepsShowRecordedStepsInThePast presses the keys that run steps at the first step.
func TestTheKeysForStepsShowRecordedStepsInThePast(t *testing.T) {
	s := elected(t, 120, 40)
	s.do("crash 2", "put x 1", "settle", "tick all")
	newest := s.m.trace.newest()
	s.press("{", "alt+3")
	for _, tt := range []struct {
		key  string
		want func(*view.Step) bool
	}{{" ", func(s *view.Step) bool { return s.View.Step == 1 }}, {"t", isTick}, {"s", runsStage}, {"r", endsReady}, {"t", isTick}} {
		s.press(tt.key)
		if step := s.m.trace.step(s.m.at); !tt.want(step) || tt.key != " " && step.Node != 3 {
			t.Errorf("%q shows step %d of n%d, which is a %v", tt.key, s.m.at, step.Node, step.Kind)
		}
	}
	if s.m.trace.newest() != newest || len(s.m.state.Branches) != 1 {
		t.Errorf("the cluster has changed: there are %d steps, not %d", s.m.trace.newest(), newest)
	}
}

// TestUndoTakesBackCommandsWithDifferentNumbersOfSteps also runs one of them again.
func TestUndoTakesBackCommandsWithDifferentNumbersOfSteps(t *testing.T) {
	s := open(t, 80, 24)
	s.press("S")
	settled := s.m.trace.newest()
	s.do("tick all", "tick all 40")
	s.press("u")
	s.status("undo", fmt.Sprintf("took back \"tick all 40\"; step %d of %[1]d; ctrl-r runs it again", settled+3))
	s.press("u", "u", "ctrl+r")
	s.status("redo", "")
	s.shows(fmt.Sprintf("step %d of %[1]d", settled))
	s.press("u", "u")
	s.status("undo", "no command was run on this branch")
	if !s.m.status.Error {
		t.Error("the note that nothing can be undone is not shown as an error")
	}
}

func TestAWatchIsFoundFromTheMenuAndTheHeaderKeepsTheTick(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24)
	s.do("run 100", "watch tick > 90")
	s.shows("tick 100")
	s.press("b", "r")
	s.shows("▮▮ watch 1 at step", "false → true", "tick 91 ")
	s.do("help conditions")
	s.shows("names of a condition", "the virtual clock")
}

func TestABreakpointPauses(t *testing.T) {
	s := open(t, 80, 24)
	s.press("b", "o", "leader != 0", "enter")
	s.status("breakpoint leader != 0", "breakpoint 1")
	s.press("P", "+", "+", "+", "+", "+", "+")
	for range 100 {
		s.send(s.m.play.Due(s.m.playSteps))
	}
	s.shows("▮▮ paused", "▮▮ breakpoint 1 at step", "leader != 0", "leader ★ n")
	if s.m.status.Error || s.m.Past() {
		t.Errorf("the status is %+v, step %d of %d is shown", s.m.status, s.m.at, s.m.trace.newest())
	}
	s.do("breakpoint term > 2", "breakpoints")
	s.shows("breakpoint 1: leader != 0", "breakpoint 2: term > 2", "esc close")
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
	s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	s.do("step 200000", "goto 150000")
	newest, lab := s.m.trace.newest(), s.m.trace.lab
	msgs := make(chan tea.Msg, 100)
	inTheMiddle, resume := make(chan struct{}), make(chan struct{})
	d.Session.Progress(func(done, total int) error {
		err := d.progress(done, total)
		if done == 65536 {
			close(inTheMiddle)
			<-resume
		}
		return err
	})
	s.m.maxWait = 0
	_, cmd := s.m.Update(runes("T"))
	perform(cmd, msgs)
	<-inTheMiddle
	s.m.Update(func() { s.m.stillRunning(s.m.running) })
	s.shows("replaying 65,536 of 150,001 steps, esc cancels", "esc stop")
	s.m.Update(tea.KeyMsg{Type: tea.KeyEsc})
	s.shows("stopping…")
	close(resume)
	s.waitUntilIdle(msgs)
	s.status("tick all", "stopped; nothing has changed")
	if s.m.trace.lab != lab || s.m.at != 150000 || s.m.trace.newest() != newest || len(d.Branches()) != 1 {
		t.Errorf("step %d of %d is shown, want step 150000 of %d; branches are %+v, want only main",
			s.m.at, s.m.trace.newest(), newest, d.Branches())
	}
}

// TestANewBranchIsShownWhileItsFirstCommandRuns runs a long command in the past.
func TestANewBranchIsShownWhileItsFirstCommandRuns(t *testing.T) {
	s := elected(t, 80, 24)
	s.press("[")
	from, lab := s.m.at, s.m.trace.lab
	msgs := s.runAsync("run 100000")
	for s.m.trace.lab == lab && s.m.running != nil {
		s.m.Update(func() { s.m.stillRunning(s.m.running) })
	}
	s.shows("running… step")
	if s.m.at <= from || s.m.Past() {
		t.Errorf("step %d of %d is shown, want the newest step, after step %d", s.m.at, s.m.trace.newest(), from)
	}
	s.m.Update(tea.KeyMsg{Type: tea.KeyEsc})
	s.waitUntilIdle(msgs)
	s.status("run 100000", "stopped after")
	s.shows("lab · branch-1")
}

// TestANewClusterStartsABranch chooses another seed and more nodes from the menu.
func TestANewClusterStartsABranch(t *testing.T) {
	s := elected(t, 120, 40)
	s.press("C", "s")
	s.status("cluster seed=2", ") goes to the next Ready")
	s.shows("seed 2", "seed-2", "step 0 of 0")
	s.press("C", "5")
	if got := len(s.m.view().Nodes); got != 5 || s.m.state.Settings.Seed != 2 {
		t.Errorf("the cluster has %d nodes and seed %d, want 5 nodes and seed 2", got, s.m.state.Settings.Seed)
	}
	s.press("C", "o", "41", "enter")
	s.status("cluster nodes=5 seed=41", "")
	s.press("B", "1")
	s.shows("leader ★ n3")
}
