package session

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftviz/cluster/command"
	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

// The laws in this file draw their commands from the command table, so they also hold for the next command.

// started returns a session that has run a line, and is closed after the case.
func started(t *rapid.T, line string) *Session {
	s := New("")
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	mustDo(t, s, line)
	return s
}

// try runs a line that can fail, and returns all that the user gets.
func try(t *rapid.T, s *Session, line string) string {
	output, err := s.Do(line)
	t.Log(line, err)
	return fmt.Sprint(say.English(output), err)
}

// question is try for a question. It stops a long search, as a user would.
func question(t *rapid.T, s *Session, line string) string {
	if command.SpecOf(line).Does(command.SearchesFuture) {
		defer s.Progress(nil)
		s.Progress(func(tries, _ int) error {
			if tries > 2 {
				return errors.New("stopped by the test")
			}
			return nil
		})
	}
	return try(t, s, line)
}

// sameRun checks that two branches have the same steps, even if other commands have made them.
func sameRun(t rapid.TB, a, b *branch) {
	t.Helper()
	for i := range min(a.lab.Len(), b.lab.Len()) {
		if x, y := a.lab.Step(i), b.lab.Step(i); !sameAction(x, y) || fmt.Sprint(x.Events) != fmt.Sprint(y.Events) {
			t.Fatalf("step %d differs:\ntick %d: %v\ntick %d: %v", i, x.Tick, x.Events, y.Tick, y.Events)
		}
	}
	if a.newest() != b.newest() || stateSum(a.lab.View()) != stateSum(b.lab.View()) {
		t.Fatalf("the runs end in different states, after %d and %d steps", a.newest(), b.newest())
	}
}

// onlyLooks reports whether a command asks a question, shows another step or sets a stop.
func onlyLooks(s *command.Spec) bool {
	return draw.Looks(s) || s.OfSession() && s.InRecordings() && !s.MovesClock()
}

// runsToTick reports whether a line goes to a tick that may not have ended. The cluster then runs to it.
func runsToTick(s *Session, line string) bool {
	c, _ := command.Parse(line)
	to, _ := c.Args["STEP"].(command.Moment)
	return to.IsTick && to.Step >= s.current.lab.View().Tick
}

func TestLookingChangesNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := dice(t)
		setup := d.Setup()
		plain, watched := started(t, setup), started(t, setup)
		for range labtest.Size(3, 15) {
			for range 3 {
				if line := d.Line(onlyLooks); !runsToTick(watched, line) {
					question(t, watched, line)
				}
			}
			mustDo(t, watched, "goto newest")
			try(t, watched, "watch "+d.One("node(2).electionElapsed", "len(messages)", "step"))
			if d(4) == 0 {
				goOnWithStops(t, d, plain, watched)
			}
			line := d.Action()
			if c, _ := command.Parse(line); c.Whole().Spec.OnlyRunsSchedule() { // a stop would end it
				mustDo(t, watched, "clear")
			}
			try(t, plain, line)
			try(t, watched, line)
		}
		sameRun(t, plain.current, watched.current)
	})
}

// goOnWithStops goes from stop to stop in one session, and makes as many steps of the schedule in the other.
func goOnWithStops(t *rapid.T, d draw.Dice, plain, watched *Session) {
	if !watched.View().Node(1).Up { // without nodes, only "run" moves the clock
		return
	}
	mustDo(t, watched, "clear")
	mustDo(t, watched, "watch "+d.One("node(2).electionElapsed", "len(messages)", "step"))
	line := "continue within 1"
	for range 12 {
		if _, err := watched.Do(line); !errors.As(err, new(*Break)) {
			break
		}
		line = d.One("continue within 1", "run 1")
	}
	for range watched.At() - plain.At() {
		try(t, plain, "step")
	}
	sameRun(t, plain.current, watched.current)
	try(t, plain, "step")
	try(t, watched, "step")
}

// The ends of three loops in Go. The interpreter refuses the last one while it runs.
const (
	correctEnd = "n.Send(rd.Messages); n.Advance()"
	silentEnd  = "n.Advance()"
	refusedEnd = "n.Send(rd.Messages); go n.Advance()"
)

func writeLoop(t rapid.TB, path, end string) {
	head, _, _ := strings.Cut(readFile(t, "testdata/released/loop.go"), "\nfunc readyLoop")
	loop := head + `
func readyLoop(n Node) {
	for rd := range n.Ready() {
		n.SaveSnapshot(rd.Snapshot); n.SaveWAL(rd.HardState, rd.Entries)
		n.ApplySnapshot(rd.Snapshot); n.AppendStorage(rd.Entries)
		n.Publish(rd.CommittedEntries); n.TriggerSnapshot()
		` + end + "\n}\n}\n"
	if err := os.WriteFile(path, []byte(loop), 0o644); err != nil {
		t.Fatal(err)
	}
}

// editingSession is randomSession with given logs, and with a loop in Go whose file changes between the commands.
func editingSession(t *rapid.T, dir string) *Session {
	d, loop := dice(t), filepath.Join(dir, "loop.go")
	s := started(t, d.Setup())
	if d(4) == 0 {
		try(t, s, d.Of(command.Find("given")))
	}
	for range 15 {
		for d(8) == 0 {
			writeLoop(t, loop, d.One(correctEnd, correctEnd, silentEnd, refusedEnd))
			try(t, s, "loop "+d.One("all", "1", "2")+" "+command.Quote(loop))
		}
		stopNextCommand(t, s)
		try(t, s, randomLine(t))
		s.Watch(nil)
	}
	writeLoop(t, loop, d.One(silentEnd, "no Go"))
	return s
}

func TestAReplayIsTheRun(t *testing.T) {
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		d, s := dice(t), editingSession(t, dir)
		run := s.current
		mustDo(t, s, "fork replay")
		sameSteps(t, run, s.current, run.lab.Len())

		mustDo(t, s, "watch step")
		undone := 0
		for most := 1 + d(8); undone < most && s.CanUndo(); undone++ {
			mustDo(t, s, "undo")
			sameSteps(t, run, s.current, s.Lab().Len())
		}
		for range undone {
			try(t, s, "redo")
		}
		if sameRun(t, run, s.current); len(s.branches) != 2 {
			t.Fatalf("redo has started a branch: %v", s.Branches())
		}

		mustDo(t, s, "branch main")
		mustDo(t, s, "fork asked")
		for _, line := range []string{d.Line(draw.Looks), d.Line(draw.Looks), d.Line(draw.Looks), "restart 1", "step 9"} {
			mustDo(t, s, "branch main")
			want := question(t, s, line)
			mustDo(t, s, "branch asked")
			if got := question(t, s, line); got != want {
				t.Fatalf("%s: the replay says\n%s\nand the run\n%s", line, got, want)
			}
		}
		sameRun(t, run, s.current)
	})
}

func TestWhatIsSavedOpensWhole(t *testing.T) {
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		d, s := dice(t), editingSession(t, dir)
		if d(2) == 0 {
			mustDo(t, s, fmt.Sprint("goto ", d(s.Lab().Len())))
			mustDo(t, s, "fork")
			try(t, s, "put z 1")
		}
		first, second := filepath.Join(dir, "first.raft"), filepath.Join(dir, "second.raft")
		mustDo(t, s, "save! "+first)
		saved := s.current
		if got := mustDo(t, s, "load "+first); !strings.Contains(got, sameState) || saved == s.current {
			t.Fatalf("load says %q", got)
		}
		sameRun(t, saved, s.current)
		mustDo(t, s, "save! "+second)
		if one, two := readFile(t, first), readFile(t, second); one != two {
			t.Fatalf("saved:\n%s\nsaved again:\n%s", one, two)
		}
	})
}
