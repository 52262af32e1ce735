package explore_test

import (
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/explore"
	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/transcript"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) {
	explore.UseMemory(options())
	os.Exit(m.Run())
}

func options() explore.Options {
	return explore.Options{Nodes: 3, Steps: 3000, Faults: explore.AllFaults, Seed: 1, Workers: 2}
}

// breaking returns the options of `raftviz explore --violate RULE`.
func breaking(r rule.Rule) explore.Options {
	o := options()
	o.Seeds, o.Violate, o.FewerNodes = 334, []rule.Rule{r}, true
	return o
}

// maxCommands is the largest number of commands in the script of a finding.
const maxCommands = 40

// onlyHarm has the kind of finding for the rules that can have only one.
var onlyHarm = map[rule.Rule]string{
	rule.SkipSnapshotConfState: explore.NoRecovery, rule.NoReportSnapshot: explore.NoRecovery,
	rule.ForgetVoteOnRestart: "election-safety", rule.PublishBeforeSave: "durability",
}

// TestSearchFindsEachBrokenRule shortens the scripts only in its long form, because that takes most of the time.
func TestSearchFindsEachBrokenRule(t *testing.T) {
	long := labtest.Size(0, 1) == 1
	rules := labtest.Sample(rule.All(), 9)
	if testing.Short() {
		rules = []rule.Rule{rule.SnapshotBeforeApply}
	}
	for _, r := range rules {
		t.Run(r.String(), func(t *testing.T) {
			t.Parallel()
			found := find(t, breaking(r))
			checkFails(t, found)
			if want := onlyHarm[r]; want != "" && found.Kind() != want {
				t.Errorf("the search finds %s, want %s", found.Text, want)
			}
			if hasSymptom := r == rule.ReorderApply || r == rule.DropConfChangeApply; hasSymptom && found.Property == view.StateMachineSafety {
				t.Errorf("the search ends with the symptom: %s", found.Text)
			}
			if !long {
				return
			}
			least := minimise(t, found)
			if least.Kind() != found.Kind() {
				t.Errorf("the shortened script finds %s, want %s", least.Kind(), found.Kind())
			}
			if script := least.Script(""); !strings.Contains(script, "# The cause is `violate "+r.String()) || !strings.Contains(script, "# The breach: ") {
				t.Errorf("the script does not blame the rule, or does not mark the breach:\n%s", script)
			}
			checkFails(t, least)
			checkReadable(t, least)
		})
	}
}

// TestSearchBreaksEachIncompleteLoop has the loops of a reader who adds one stage after the other. Each of them must
// break within seconds, because the reader waits for it.
func TestSearchBreaksEachIncompleteLoop(t *testing.T) {
	labtest.OnlyLong(t)
	for _, test := range []struct{ loop, finds string }{
		{"send", "election-safety"},
		{"send save-wal", "does not recover"},
		{"save-wal send publish", "does not recover"},
		{"save-wal send publish advance", "log-matching"},
		{"save-wal append-storage send publish advance", "does not recover"},
		{"save-wal append-storage send publish trigger-snapshot advance", "out of bound"},
		{"save-wal apply-snapshot append-storage send publish trigger-snapshot advance", ""},
		{"save-wal save-snapshot apply-snapshot append-storage send publish trigger-snapshot advance", "out of range"},
	} {
		t.Run(test.loop, func(t *testing.T) {
			t.Parallel()
			o := options()
			o.Setup, o.Seeds = explore.WithLoop(test.loop), 100
			found := search(t, o).Finding
			if found == nil || !strings.Contains(found.Text, test.finds) {
				t.Fatalf("the search found %+v, want %q", found, test.finds)
			}
			least := minimise(t, found)
			checkFails(t, least)
			checkReadable(t, least)
		})
	}
}

// find returns the finding of a search, which must have one.
func find(t testing.TB, o explore.Options) *explore.Finding {
	t.Helper()
	result := search(t, o)
	if result.Finding == nil {
		t.Fatalf("the search found nothing in the %d seeds from %d on", result.Seeds, o.Seed)
	}
	return result.Finding
}

func minimise(t testing.TB, f *explore.Finding) *explore.Finding {
	t.Helper()
	least, err := explore.Minimise(context.Background(), f, nil)
	if err != nil {
		t.Fatal(err)
	}
	return least
}

// commandsOf returns the lines of a finding's script that are no comments.
func commandsOf(t testing.TB, f *explore.Finding) []script.Line {
	t.Helper()
	s, err := script.Parse("found.raft", f.Script("a test"))
	if err != nil {
		t.Fatal(err)
	}
	return s.Lines
}

// checkReadable checks that a script is short, has scenes, marks the harm, and hides nothing behind a number of steps.
func checkReadable(t *testing.T, f *explore.Finding) {
	t.Helper()
	text, commands := f.Script("a test"), commandsOf(t, f)
	hides := slices.ContainsFunc(commands, func(l script.Line) bool { return l.Command.Spec.Name == "step" })
	isTold := strings.Contains(text, "# Scene 1.") && strings.Contains(text, "# The harm: ")
	if len(commands) > maxCommands || hides || !isTold {
		t.Errorf("the script is not readable:\n%s", text)
	}
}

func search(t testing.TB, o explore.Options) explore.Result {
	t.Helper()
	result, err := explore.Search(context.Background(), o, nil)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// checkFails runs the finding's script as `raftviz run` does. The last line must fail with the error of the finding.
func checkFails(t *testing.T, f *explore.Finding) {
	t.Helper()
	s, err := script.Parse("found.raft", f.Script("a test"))
	if err != nil {
		t.Fatal(err)
	}
	on := session.New("")
	err = transcript.Run(context.Background(), s, on, io.Discard, transcript.Quiet)
	if closing := on.Close(); closing != nil {
		t.Fatal(closing)
	}
	if transcript.ExitStatus(err) != transcript.ExitUnmet || !strings.Contains(err.Error(), f.Fails()) {
		t.Errorf("the script ends with %v, want %s", err, f.Fails())
	}
	if at, ok := errors.AsType[*script.Error](err); ok && at.Line != s.Lines[len(s.Lines)-1].Number {
		t.Errorf("the script fails in line %d, want its last line, %d", at.Line, s.Lines[len(s.Lines)-1].Number)
	}
}

// TestSearchFindsNothingWithoutABrokenRule fails if a check is wrong or if raftviz has a bug.
func TestSearchFindsNothingWithoutABrokenRule(t *testing.T) {
	o := options()
	o.Seeds, o.Recovery, o.FewerNodes = labtest.Size(12_000, labtest.Rounds(100_000))/o.Steps, true, true
	result := search(t, o)
	if f := result.Finding; f != nil {
		t.Fatalf("the search found:\n%s", f.Script("a test"))
	}
	if result.Steps < int64(o.Seeds*o.Steps) {
		t.Errorf("%d seeds have %d steps, want at least %d for each seed", o.Seeds, result.Steps, o.Steps)
	}
}

func TestNumberOfWorkersDoesNotChangeTheFinding(t *testing.T) {
	o := options()
	o.Seeds, o.Violate = 300, []rule.Rule{rule.ForgetHardState}
	var first explore.Result
	for _, workers := range labtest.Sample([]int{1, 2, 7}, 2) {
		o.Workers = workers
		result := search(t, o)
		if result.Finding == nil {
			t.Fatalf("with %d workers the search found nothing", workers)
		}
		if first.Finding == nil {
			first = result
			continue
		}
		if result.Seeds != first.Seeds || result.Steps != first.Steps || result.Finding.Script("") != first.Finding.Script("") {
			t.Errorf("with %d workers: %d seeds, %d steps, %+v\nwith one: %d seeds, %d steps, %+v", workers,
				result.Seeds, result.Steps, result.Finding, first.Seeds, first.Steps, first.Finding)
		}
	}
}

func TestInterruptedSearchReturnsItsProgress(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	runs := 0
	result, err := explore.Search(ctx, options(), func(int) {
		if runs++; runs == 3 {
			cancel()
		}
	})
	if err != nil || result.Finding != nil {
		t.Fatal(result, err)
	}
	if result.Seeds < 3 || result.Steps < 3*3000 {
		t.Errorf("the result has %d seeds and %d steps, want at least 3 seeds with 3000 steps each", result.Seeds, result.Steps)
	}
}

func TestParseFaultsReadsTheOutputOfString(t *testing.T) {
	for _, text := range append(strings.Split(explore.AllFaults.String(), ","), "none", "crash,power", "loss,delay,members") {
		set, err := explore.ParseFaults(text)
		if err != nil || set.String() != text {
			t.Errorf("%q is read as %v, %v", text, set, err)
		}
	}
	if set, err := explore.ParseFaults(explore.AllFaults.String()); err != nil || set != explore.AllFaults {
		t.Errorf("all faults are read as %v, %v", set, err)
	}
	want := `unknown fault "fire"; faults are crash, power, disk, partition, loss, delay, messages, elections, members, replay, or none`
	if _, err := explore.ParseFaults("crash,fire"); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
