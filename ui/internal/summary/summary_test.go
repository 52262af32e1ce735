package summary

import (
	"reflect"
	"testing"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// run returns a session that has run these commands.
func run(t testing.TB, lines ...string) *session.Session {
	t.Helper()
	s := session.New("")
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	for _, line := range lines {
		do(t, s, line)
	}
	return s
}

// do runs a command, which must not fail.
func do(t testing.TB, s *session.Session, line string) {
	t.Helper()
	if _, err := s.Do(line); err != nil {
		t.Fatalf("%s: %v", line, err)
	}
}

// moments has commands, and the kinds of moments in the steps of each command.
var moments = []struct {
	line string
	want []moment.Kind
}{
	{"cluster seed=1", nil},
	{"settle", nil},
	{"until leader != 0", []moment.Kind{moment.Elected}},
	{"settle", []moment.Kind{moment.Committed}},
	{"put x 1", nil},
	{"settle", []moment.Kind{moment.Committed}},
	{"snapshot 1", []moment.Kind{moment.Snapshotted}},
	{"crash 1", []moment.Kind{moment.Crashed}},
	{"restart 1", []moment.Kind{moment.Restarted}},
	{"settle", nil},
	{"partition 1 | 2,3", []moment.Kind{moment.Faulted}},
	{"heal", []moment.Kind{moment.Mended}},
	{"cut 1->2", []moment.Kind{moment.Faulted}},
	{"mend 1->2", []moment.Kind{moment.Mended}},
	{"link 1->2 delay=1..2", []moment.Kind{moment.Faulted}},
	{"heal", []moment.Kind{moment.Mended}},
	{"violate no-fsync on 2", []moment.Kind{moment.Faulted}},
	{"obey no-fsync on 2", []moment.Kind{moment.Mended}},
	{"add 4", nil},
	{"settle", []moment.Kind{moment.Committed, moment.Configured}},
	{"run 5", nil},
	{"remove 4", nil},
	{"settle", []moment.Kind{moment.Committed, moment.Configured}},
	{"crash 1 at send", []moment.Kind{moment.Faulted}},
	{"put x 2", nil},
	{"settle", []moment.Kind{moment.Committed, moment.Crashed}},
	{"restart 1", []moment.Kind{moment.Restarted}},
	{"fail-disk 1 at save-wal", []moment.Kind{moment.Faulted}},
	{"put x 3", nil},
	{"settle", []moment.Kind{moment.Committed, moment.Crashed}},
	{"restart 1", []moment.Kind{moment.Restarted}},
	{"until node(1).commit == node(3).commit within 50", nil},
}

func TestCommandsMakeMoments(t *testing.T) {
	s := run(t)
	var c Summary
	for _, m := range moments {
		from := 0
		if s.Lab() != nil {
			from = s.Lab().Len()
		}
		do(t, s, m.line)
		to := s.Lab().Len()
		c.Grow(s.Lab(), to)
		var got []moment.Kind
		for k := range moment.Kinds {
			if c.Count(k, from, to) > 0 {
				got = append(got, k)
			}
		}
		if !reflect.DeepEqual(got, m.want) {
			t.Errorf("%s: steps %d to %d have %v, want %v", m.line, from, to-1, got, m.want)
		}
	}
}

// TestViolationIsAMoment has two leaders in one term.
func TestViolationIsAMoment(t *testing.T) {
	lines := []string{
		"cluster seed=1", "settle", "until leader != 0", "settle", "violate forget-vote-on-restart on 3",
		"campaign 1", "ready 1", "campaign 2", "ready 2", "deliver 1->3 MsgVote", "ready 3", "crash 3", "restart 3",
		"deliver 2->3 MsgVote",
	}
	s := run(t, lines...)
	if _, err := s.Do("settle"); err == nil {
		t.Fatal("n3 has voted twice in a term, but no property is violated")
	}
	var c Summary
	c.Grow(s.Lab(), s.Lab().Len())
	want := s.Lab().View().Violations[0].Steps[1]
	if step, ok := c.Next(moment.Violated, 0); !ok || step != want {
		t.Errorf("the violation is at step %d (%v), want %d", step, ok, want)
	}
	if step, ok := c.Next(moment.Violated, want+1); ok {
		t.Errorf("another violation is at step %d", step)
	}
}

// TestTermsAndElectionsMatchTheSteps compares the summary with the view of every step.
func TestTermsAndElectionsMatchTheSteps(t *testing.T) {
	s := run(t, "cluster nodes=5 seed=3", "until leader != 0", "run 5", "isolate 1", "run 60", "heal", "run 30", "crash 2", "run 60")
	var c Summary
	c.Grow(s.Lab(), s.Lab().Len())
	var term uint64
	var before []view.NodeID
	elected := 0
	for i := range s.Lab().Len() {
		v := &s.Lab().Step(i).View
		term = max(term, v.Term())
		if got := c.TermAt(i); got != term {
			t.Fatalf("the term at step %d is %d, want %d", i, got, term)
		}
		leaders := v.Leaders()
		if len(leaders) > len(before) {
			elected++
			if step, ok := c.Next(moment.Elected, i); !ok || step != i {
				t.Errorf("at step %d %v lead, and before it %v; but the next election is at step %d", i, leaders, before, step)
			}
		}
		before = leaders
	}
	if term < 4 || c.Count(moment.Elected, 0, s.Lab().Len()) != elected {
		t.Errorf("the summary has %d elections, want %d; the last term is %d, want at least 4", c.Count(moment.Elected, 0, s.Lab().Len()), elected, term)
	}
	if before, after := c.TermAt(-1), c.TermAt(1<<30); before != 0 || after != term {
		t.Errorf("the terms before the first and after the last step are %d and %d, want 0 and %d", before, after, term)
	}
}

func TestSummaryGrowsInPieces(t *testing.T) {
	var lines []string
	for _, m := range moments {
		lines = append(lines, m.line)
	}
	lab := run(t, lines...).Lab()
	var whole, pieces Summary
	whole.Grow(lab, lab.Len())
	for n := 0; n < lab.Len(); n += 7 {
		pieces.Grow(lab, n)
		pieces.Grow(lab, n/2) // these steps are already in the summary
	}
	pieces.Grow(lab, lab.Len())
	if !reflect.DeepEqual(whole, pieces) {
		t.Errorf("read in pieces, the summary is\n%+v\nat once\n%+v", pieces, whole)
	}
}

func BenchmarkGrow(b *testing.B) {
	s := run(b, "cluster seed=1", "until leader != 0", "settle")
	const steps = 1_000_000
	for s.Lab().Len() < steps {
		do(b, s, "put x 1")
		do(b, s, "settle")
	}
	b.ReportAllocs()
	for b.Loop() {
		var c Summary
		c.Grow(s.Lab(), steps)
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/steps, "ns/step")
}
