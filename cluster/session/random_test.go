package session

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// dice returns evenly distributed numbers. rapid prefers small ones, and with them the first rows of the table.
func dice(t *rapid.T) draw.Dice {
	return rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), rapid.Uint64().Draw(t, "stream"))).IntN
}

// patterns has command lines in which N stands for a node, K for a small number, S for a stage, L for the stages of
// a loop and R for a rule.
var patterns = []string{
	"step K", "step", "step", "run K", "settle", "settle", "tick all K", "tick N K", "stage N", "stage N K", "ready N",
	"put x K", "put y K", "put x K via N", "get x via N", "read y via N", "read x",
	"add N", "add N learner", "add N again", "stall N K", "stall N K", "wipe N", "promote N", "remove N", "transfer N", "change +N ~N -N auto", "change +N -N explicit", "leave-joint",
	"campaign N", "crash N", "crash N power", "crash N at S", "crash N at S power", "restart N", "restart N", "restart N", "restart N slowly", "restart N slowly",
	"snapshot N", "compact N K", "settle N rounds", "unreachable N->N", "deliver ->N", "fail-disk N at save-wal", "deliver all", "deliver N->N", "drop N->N", "duplicate all", "delay all K",
	"cut N->N", "mend N->N", "isolate N", "partition 1 | 2,3", "heal", "heal", "link all delay=0..3 loss=K%", "link N->N loss=50%",
	"until leader == N within K", "until node(N).commit > K within K", "until leader != 0 within 40",
	"until entry(N, K).term == 2 within K", "first K run 5", "first K until node(N).applied > 5", "first K settle",
	"expect term >= 0", "expect term == K", "show cluster", "violated election-safety", "note K",
	"violate R", "violate R on N", "obey R", "loop N L", "loop all L", "loop all", "loop all default", "nonsense",
}

// randomLine returns a line from the command table, or one of the patterns with random values.
func randomLine(t *rapid.T) string {
	if rapid.Bool().Draw(t, "from the table") {
		return dice(t).Action()
	}
	line := rapid.SampledFrom(patterns).Draw(t, "pattern")
	for i := 0; i < len(line); i++ {
		fill := ""
		switch {
		case strings.HasPrefix(line[i:], "N"):
			fill = fmt.Sprint(rapid.IntRange(1, 5).Draw(t, "N"))
		case strings.HasPrefix(line[i:], "K"):
			fill = fmt.Sprint(rapid.IntRange(1, 25).Draw(t, "K"))
		case strings.HasPrefix(line[i:], "S"):
			fill = rapid.SampledFrom(slices.Concat(view.Stages(), view.StartStages())).Draw(t, "S").String()
		case strings.HasPrefix(line[i:], "L"):
			stages := rapid.SliceOfNDistinct(rapid.SampledFrom(view.Stages()), 0, -1, rapid.ID)
			fill = view.LoopOf(stages.Draw(t, "L")).String()
		case strings.HasPrefix(line[i:], "R"):
			fill = rapid.SampledFrom(rule.Every.Rules()).Draw(t, "R").String()
		default:
			continue
		}
		line = line[:i] + fill + line[i+1:]
	}
	return line
}

// randomSession returns a session that has run random lines. It has stopped some of them early.
func randomSession(t *rapid.T, lines int) *Session {
	s := New("")
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	mustDo(t, s, dice(t).Setup())
	for range lines {
		stopNextCommand(t, s)
		line := randomLine(t)
		_, err := s.Do(line)
		t.Log(line, err)
	}
	s.Watch(nil)
	return s
}

// stopNextCommand stops the next command after at most 20 steps in one of four cases.
func stopNextCommand(t *rapid.T, s *Session) {
	left := rapid.IntRange(-60, 20).Draw(t, "stop")
	s.Watch(func(int) error {
		if left--; left == 0 {
			return errors.New("stopped by the test")
		}
		return nil
	})
}

// mustDo runs a line, which must not fail, and returns its output.
func mustDo(t rapid.TB, s *Session, line string) string {
	t.Helper()
	output, err := s.Do(line)
	if err != nil {
		t.Fatalf("%s: %v", line, err)
	}
	return say.English(output)
}

// plain returns a step in a form that reflect.DeepEqual can compare. Steps share parts of their logs and
// stores, so plain returns the content of these separately.
func plain(s *view.Step) (step view.Step, logs, stores []any) {
	step = *s
	step.Nodes = nil
	for _, n := range s.Nodes {
		if n == nil {
			step.Nodes = append(step.Nodes, nil)
			continue
		}
		var entries []any
		for i := n.Log.First(); i <= n.Log.Last(); i++ {
			entries = append(entries, *n.Log.Entry(i))
		}
		logs = append(logs, []any{n.Log.Compacted, n.Log.CompactedTerm, entries})
		stores = append(stores, n.KV.Map())
		copied := *n
		copied.Log, copied.KV = nil, nil
		step.Nodes = append(step.Nodes, &copied)
	}
	return step, logs, stores
}

// sameSteps checks that the first steps of two branches are equal.
func sameSteps(t rapid.TB, a, b *branch, count int) {
	t.Helper()
	for i := range count {
		step, logs, stores := plain(a.lab.Step(i))
		step2, logs2, stores2 := plain(b.lab.Step(i))
		if !reflect.DeepEqual(step, step2) || !reflect.DeepEqual(logs, logs2) || !reflect.DeepEqual(stores, stores2) {
			t.Fatalf("step %d differs:\n%+v\n%+v", i, a.lab.Step(i), b.lab.Step(i))
		}
	}
}

func TestForwardAfterBackShowsTheSameStep(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := randomSession(t, 12)
		newest := s.Lab().Len() - 1
		if newest < 1 {
			return
		}
		from := rapid.IntRange(1, newest).Draw(t, "from")
		mustDo(t, s, fmt.Sprint("goto ", from))
		before, _, _ := plain(s.Lab().Step(s.At()))
		steps := rapid.IntRange(1, from).Draw(t, "steps")
		mustDo(t, s, fmt.Sprint("back ", steps))
		if s.At() != from-steps || s.View().Step != from-steps {
			t.Fatalf("back shows step %d, want %d", s.At(), from-steps)
		}
		mustDo(t, s, fmt.Sprint("forward ", steps))
		if after, _, _ := plain(s.Lab().Step(s.At())); !reflect.DeepEqual(before, after) {
			t.Fatalf("step %d has changed", from)
		}
		if len(s.Branches()) != 1 || s.Lab().Len() != newest+1 {
			t.Fatalf("back and forward have changed the steps or the branches")
		}
	})
}

func TestTheSameCommandsMakeTheSameStepsInAFork(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := randomSession(t, 15)
		main := s.current
		at := rapid.IntRange(0, main.newest()).Draw(t, "at")
		mustDo(t, s, fmt.Sprint("goto ", at))
		mustDo(t, s, "fork")
		sameSteps(t, main, s.current, at+1)
		if s.Lab().Len() != at+1 {
			t.Fatalf("the fork at step %d has %d steps, want %d", at, s.Lab().Len(), at+1)
		}

		// A fork at the end of a command can run all later commands again.
		i := rapid.IntRange(0, len(main.done)).Draw(t, "commands")
		begin := 1
		if i > 0 {
			begin = main.done[i-1].end
		}
		mustDo(t, s, "branch main")
		mustDo(t, s, fmt.Sprint("goto ", begin-1))
		mustDo(t, s, "fork")
		for _, d := range main.done[i:] {
			if d.end > begin {
				_, err := s.Do(d.written(d.end - begin))
				t.Log(d.written(d.end-begin), err)
			}
			begin = d.end
		}
		if s.Lab().Len() != main.lab.Len() {
			t.Fatalf("the fork has %d steps, want %d", s.Lab().Len(), main.lab.Len())
		}
		sameSteps(t, main, s.current, s.Lab().Len())
	})
}

func readFile(t rapid.TB, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func TestRepeatingACommandAtItsFirstStepStartsNoBranch(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := randomSession(t, 12)
		newest := s.current.newest()
		i := rapid.IntRange(0, max(len(s.current.done)-1, 0)).Draw(t, "command")
		if i >= len(s.current.done) {
			return
		}
		begin, d := 1, s.current.done[i]
		if i > 0 {
			begin = s.current.done[i-1].end
		}
		if d.end == begin {
			return // a check
		}
		mustDo(t, s, fmt.Sprint("goto ", begin-1))
		_, err := s.Do(d.written(d.end - begin))
		t.Log(d.written(d.end-begin), err)
		if s.At() != d.end-1 || s.current.newest() != newest || len(s.Branches()) != 1 {
			t.Fatalf("the session shows step %d of %d on one of %d branches, want step %d of %d on one", s.At(), s.current.newest(), len(s.Branches()), d.end-1, newest)
		}
	})
}

func TestBranchesStayATreeThroughUndoAndDeletion(t *testing.T) {
	lines := rapid.SampledFrom([]string{
		"tick 1", "tick 2", "step 3", "goto 0", "back 1", "undo", "undo", "redo", "redo", "fork", "fork other",
		"branch main", "branch branch-1", "delete-branch main", "delete-branch branch-1", "delete-branch other",
	})
	rapid.Check(t, func(t *rapid.T) {
		s := New("")
		defer s.Close()
		mustDo(t, s, "cluster nodes=2")
		for _, line := range rapid.SliceOfN(lines, 15, 30).Draw(t, "lines") {
			_, err := s.Do(line)
			t.Log(line, err)
			if !slices.Contains(s.branches, s.current) || s.At() > s.current.newest() {
				t.Fatalf("the session shows step %d of %s, but has %+v", s.At(), s.current.name, s.Branches())
			}
			for _, b := range s.branches {
				if b.parent != nil && (!slices.Contains(s.branches, b.parent) || b.fork > min(b.newest(), b.parent.newest())) {
					t.Fatalf("%s begins at no step of %+v", b.name, s.Branches())
				}
			}
		}
	})
}
