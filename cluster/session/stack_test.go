package session

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/explain/stack"
	"raftviz/cluster/say"
)

func stackOf(t *testing.T, s *Session, line string) *stack.Tree {
	t.Helper()
	output, err := s.Do(line)
	if err != nil {
		t.Fatal(err)
	}
	return output.(*stack.Tree)
}

// afterElection returns s with a cluster whose leader is n1.
func afterElection(t testing.TB, s *Session, settings string) *Session {
	t.Cleanup(func() { s.Close() })
	for _, line := range []string{"cluster " + settings, "settle", "campaign 1", "settle"} {
		mustDo(t, s, line)
	}
	return s
}

func TestEachFrameIsInItsFunctionOfRaftsSource(t *testing.T) {
	t.Parallel()
	for _, settings := range []string{"raft=3.5", "raft=3.7", "raft=3.7 async=true"} {
		s, frames := afterElection(t, New(""), settings), 0
		for _, step := range []int{0, 16, 34, 53, 60} {
			for _, r := range stackOf(t, s, fmt.Sprint("stack ", step)).Rows {
				name := r.Function[strings.Index(r.Function, ".")+1:]
				if r.Text != nil || strings.HasPrefix(name, "func") {
					continue
				}
				if r.Source == nil {
					t.Fatalf("%s: %s has no source", settings, r.Short())
				}
				line := r.Line - 1
				for !strings.HasPrefix(r.Source[line], "func ") {
					line--
				}
				if frames++; !strings.Contains(r.Source[line], " "+name+"(") {
					t.Errorf("%s: %s is in %q, not in %s", settings, r.Short(), r.Source[line], r.Function)
				}
			}
		}
		if frames == 0 {
			t.Errorf("%s: no frames", settings)
		}
	}
}

func TestAStackNamesACallWithoutCallbacks(t *testing.T) {
	s := afterElection(t, New(""), "")
	for line, want := range map[string]string{"tick 1": "n1 calls Tick", "put x 1 via 2": "n2 calls Step(MsgProp)"} {
		mustDo(t, s, line)
		if got := stackOf(t, s, "bt").String(); !strings.Contains(got, want) || !strings.Contains(got, "no more was observed") {
			t.Errorf("%s:\n%s", line, got)
		}
	}
}

func TestAGuestGetsALinkAndNoSource(t *testing.T) {
	s := afterElection(t, ForGuest(Limits{Steps: 100, Kept: 10, Branches: 1, Line: 100}), "")
	lines := strings.Fields(stackOf(t, s, "stack 60").String())
	if last := lines[len(lines)-1]; !strings.HasPrefix(last, "https://github.com/etcd-io/etcd/blob/v3.5.") {
		t.Errorf("the output ends with %q", last)
	}
}

func TestTheReplayOfAStackCanBeStopped(t *testing.T) {
	s := afterElection(t, New(""), "")
	mustDo(t, s, "run 100")
	stop, steps := errors.New("stop"), s.Lab().Len()
	s.Progress(func(_, total int) error {
		if total != steps {
			t.Errorf("the replay has %d steps, want %d", total, steps)
		}
		return stop
	})
	if _, err := s.Do("stack"); !errors.Is(err, stop) || s.Lab().Len() != steps || len(s.Branches()) != 1 {
		t.Errorf("got %v, %d steps and %d branches", err, s.Lab().Len(), len(s.Branches()))
	}
}

// BenchmarkCauses compares the answers about calls into raft with a replay. Message 10 is one of
// the oldest, so its search reads all steps.
func BenchmarkCauses(b *testing.B) {
	for _, steps := range []int{10_000, 100_000} {
		b.Run(fmt.Sprint(steps), func(b *testing.B) { benchmarkCauses(b, steps) })
	}
}

func benchmarkCauses(b *testing.B, steps int) {
	s := afterElection(b, New(""), "snapshot=10000")
	for s.Lab().Len() < steps {
		mustDo(b, s, "settle")
		mustDo(b, s, "put x 1")
	}
	mustDo(b, s, "watch entry(1, 1).term") // it never changes, so rewind reads all steps
	var replay float64
	b.Run("replay", func(b *testing.B) {
		for b.Loop() {
			again := &branch{shown: -1}
			if err := errors.Join(s.replay(again, s.current, s.Lab().Len()), again.lab.Close()); err != nil {
				b.Fatal(err)
			}
		}
		replay = b.Elapsed().Seconds() / float64(b.N)
	})
	for _, line := range []string{"why ready", "why message 10", "stack", "print node(1).commit", "rewind"} {
		b.Run(line, func(b *testing.B) {
			for b.Loop() {
				if output, err := s.Do(line); err != nil || say.English(output) == "" {
					b.Fatal(err)
				}
				mustDo(b, s, "goto newest")
			}
			if replay > 0 {
				b.ReportMetric(b.Elapsed().Seconds()/float64(b.N)/replay, "answer/replay")
			}
		})
	}
}
