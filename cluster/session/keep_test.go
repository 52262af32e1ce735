package session

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
)

// newWithFewStepsKept returns a session that has made more than 400 steps and keeps at most 40 of them.
func newWithFewStepsKept(t *testing.T) *Session {
	s := New("")
	t.Cleanup(func() { s.Close() })
	s.Keep(40)
	for _, line := range []string{"cluster", "until leader != 0", "put x 1", "settle", "run 40", "first 8 run 9"} {
		mustDo(t, s, line)
	}
	if oldest, newest := s.Lab().Oldest(), s.Lab().Len()-1; newest < 400 || newest-oldest >= 40 || newest-oldest < 30 {
		t.Fatalf("the steps %d-%d are kept, want between 30 and 40 steps after 400", oldest, newest)
	}
	return s
}

func TestErrorsNameTheStepsThatAreKept(t *testing.T) {
	s := newWithFewStepsKept(t)
	kept := strings.NewReplacer("OLD", strconv.Itoa(s.Lab().Oldest()), "NEW", strconv.Itoa(s.Lab().Len()-1))
	for _, tt := range []struct{ line, output, err string }{
		{line: "goto 12", err: "goto: step 12 is no longer kept; steps are OLD-NEW"},
		{line: "goto 100000", err: "goto: there is no step 100000 in main; steps are OLD-NEW"},
		{line: "diff 12", err: "diff: step 12 is no longer kept; steps are OLD-NEW"},
		{line: "trace x", err: `trace: no put of key "x" is in the kept steps, OLD-NEW`},
		{line: "back 1000", output: "step OLD of NEW\n"},
		{line: "back", err: `back: step OLD is the oldest that is kept; "forward" and "goto" show later steps`},
		{line: "forward 1000", output: "step NEW of NEW\n"},
	} {
		output, err := s.Do(tt.line)
		errText := ""
		if err != nil {
			errText = err.Error()
		}
		if say.English(output) != kept.Replace(tt.output) || errText != kept.Replace(tt.err) {
			t.Errorf("%s returns %q with the error %q; want %q, %q", tt.line, output, errText, kept.Replace(tt.output), kept.Replace(tt.err))
		}
	}
}

// The session keeps all commands, so a fork can replay steps that are no longer kept.
func TestAForkNeedsNoDroppedSteps(t *testing.T) {
	s := newWithFewStepsKept(t)
	mustDo(t, s, "back 10")
	at := s.At()
	want := stateSum(&s.Lab().Step(at).View)
	mustDo(t, s, "fork")
	if got := stateSum(&s.Lab().Step(at).View); got != want || s.Lab().Len() != at+1 || s.Lab().Oldest() == 0 {
		t.Errorf("the fork has %d steps, want %d; the oldest that is kept is %d; the checksum of the last is %x, want %x", s.Lab().Len(), at+1, s.Lab().Oldest(), got, want)
	}
}

func TestSaveAndLoadNeedNoDroppedSteps(t *testing.T) {
	file := filepath.Join(t.TempDir(), "a.raft")
	few, all := newWithFewStepsKept(t), New("")
	defer all.Close()
	mustDo(t, few, "save "+file)
	for _, s := range []*Session{few, all} {
		if output := mustDo(t, s, "load "+file); !strings.Contains(output, "ended in the same state") {
			t.Errorf("load says %q", output)
		}
	}
	if few.Lab().Oldest() == 0 {
		t.Error("the loaded session keeps all steps, want at most 40")
	}
}

// A violation is a conflict between two steps. The checks find it as long as both steps are kept.
func TestViolationsAreFoundAlthoughOldStepsAreDropped(t *testing.T) {
	for _, r := range labtest.Sample(rule.All(), 5) {
		t.Run(r.String(), func(t *testing.T) {
			lines, err := script.Open(filepath.Join("../testdata/rules", r.String()+".raft"), nil)
			if err != nil {
				t.Fatal(err)
			}
			all := violationsOf(t, lines, 0)
			safe := []rule.Rule{rule.SaveHardStateBeforeSnapshot, rule.SnapshotRecordBeforeFile, rule.NoReportSnapshot, rule.SkipSnapshotConfState}
			if len(all) == 0 && !slices.Contains(safe, r) { // those only stop a node or its progress
				t.Fatal("the script causes no violation")
			}
			distance := 0 // the maximum number of steps from one conflicting step to the other
			for _, v := range all {
				distance = max(distance, v.Steps[1]-v.Steps[0]+1)
			}
			keep := (distance+1)*8/7 + 8 // Lab drops an eighth of the steps at once
			if got := violationsOf(t, lines, keep); !slices.EqualFunc(got, all, equal) {
				t.Errorf("with %d steps kept, the violations are %v\nwith all steps, they are %v", keep, got, all)
			}
		})
	}
}

// equal reports whether two violations have the same text and the same steps.
func equal(a, b *view.Violation) bool { return a.String() == b.String() && a.Steps == b.Steps }

// violationsOf runs a script with keep steps kept, 0 for all, and returns the violations.
func violationsOf(t *testing.T, lines *script.Script, keep int) []*view.Violation {
	s := New("")
	defer s.Close()
	s.Keep(keep)
	for _, l := range lines.Lines {
		_, _ = s.Run(l.Command) // a violation is an error
	}
	_, _ = s.Do("check")
	if keep > 0 && s.Lab().Oldest() == 0 && s.Lab().Len() > keep {
		t.Fatal("no old step was dropped")
	}
	return s.View().Violations
}

// With few steps kept, the checks find the same violations as with all steps, except conflicts with a dropped
// step.
func TestTheSameViolationsAreFoundWithFewStepsKept(t *testing.T) {
	found := 0
	rapid.Check(t, func(t *rapid.T) {
		all, few := New(""), New("")
		defer all.Close()
		defer few.Close()
		few.Keep(rapid.IntRange(20, 200).Draw(t, "keep"))
		both := func(line string) {
			for _, s := range []*Session{all, few} {
				_, _ = s.Do(line)
			}
		}
		both(dice(t).Setup())
		both("until leader != 0 within 100")
		commonLine := rapid.SampledFrom([]string{
			"check", "put x 1", "put x 2", "read x", "run 9", "settle", "crash 1 power", "crash 2 power", "crash 3 power", "crash 1", "restart 1",
			"restart 2", "restart 3", "campaign 1", "campaign 2", "isolate 1", "heal", "partition 1,2 | 3", "snapshot 1",
		})
		for range rapid.IntRange(1, 3).Draw(t, "rules") {
			both("violate " + rapid.SampledFrom(rule.All()).Draw(t, "rule").String())
		}
		for range rapid.IntRange(20, labtest.Size(25, 120)).Draw(t, "lines") {
			both(rapid.OneOf(rapid.Custom(randomLine), commonLine, commonLine).Draw(t, "line"))
			a, f := all.View().Violations, few.View().Violations
			if len(a)+len(f) == 0 {
				continue
			}
			oldest := few.Lab().Oldest()
			switch {
			case len(a) == 0:
				t.Fatalf("with steps from %d kept, there is a false violation at step %d: %v", oldest, few.At(), f[0])
			case len(f) > 0 && (f[0].Property != a[0].Property || f[0].Steps[1] != a[0].Steps[1]):
				t.Fatalf("with steps from %d kept, the violation is %v at step %d; with all steps, it is %v at step %d", oldest, f[0], f[0].Steps[1], a[0], a[0].Steps[1])
			case len(f) == 0 && a[0].Steps[0] >= oldest && a[0].Property != view.Linearizability:
				t.Fatalf("with steps from %d kept, no violation is found; with all steps, it is %v in steps %v", oldest, a[0], a[0].Steps)
			case len(f) > 0:
				found++
			}
			return
		}
	})
	t.Logf("%d violations were found with few steps kept", found)
}
