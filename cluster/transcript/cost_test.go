package transcript

import (
	"io"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/command/testdata/draw"
	"raftviz/cluster/labtest"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
)

func runText(t *testing.T, text string, f Format) error {
	s, err := script.Parse("a.raft", text)
	if err != nil {
		return err
	}
	on := session.New("")
	defer on.Close()
	return Run(t.Context(), s, on, io.Discard, f)
}

// costOf returns the bytes that the process allocates for a script. So the test must not be parallel.
func costOf(run func(text string) error, lines []string) (uint64, error) {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	err := run(strings.Join(lines, "\n"))
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc, err
}

// troubleAndQuestions returns a script that ends without a quorum, and a line for each question that succeeds there. It also
// checks that a question fails without its output exactly if it fails with it.
func troubleAndQuestions(t *testing.T, d draw.Dice, searches bool) (lines, questions []string) {
	on := session.New("")
	defer on.Close()
	for _, line := range []string{d.Setup(), "run 25", d.Action(), d.Action(), "isolate 1", "isolate 2", "isolate 3"} {
		if _, err := on.Do(line); err == nil {
			lines = append(lines, line)
		}
	}
	drawn := []string{"why leader", "stack", "stack 99999", "can step > 0", "can len(1..9999999) > 0"}
	for _, s := range command.Specs() {
		if draw.Looks(s) || s.Does(command.ChecksSafety) {
			drawn = append(drawn, d.Of(s))
		}
	}
	for _, line := range drawn {
		_, hidden := on.Do(line, session.WithoutOutput)
		if isSlow := hidden == nil && command.SpecOf(line).Does(command.SearchesFuture); !isSlow || searches {
			if _, shown := on.Do(line); (shown == nil) != (hidden == nil) {
				t.Errorf("%s gives %v, but without output %v", line, shown, hidden)
			}
		}
		if hidden == nil && !strings.Contains(line, " frame") { // only a replay knows whether a frame exists
			questions = append(questions, line)
		}
	}
	return lines, questions
}

// A replay doubles the cost of a script. The command "load" runs a file in the same way as a link.
func TestNothingIsReplayedForOutputThatNobodySees(t *testing.T) {
	for seed := range labtest.Size(1, 10) {
		lines, questions := troubleAndQuestions(t, rand.New(rand.NewPCG(uint64(seed), 5)).IntN, labtest.Long())
		for name, run := range map[string]func(string) error{
			"--quiet": func(text string) error { return runText(t, text, Quiet) },
			"--json":  func(text string) error { return runText(t, text, JSON) },
			"a link": func(text string) error {
				on, _, err := session.Shared(text, session.Limits{Steps: 50_000, Line: 1000}, func(int, int) error { return nil })
				if err != nil {
					return err
				}
				return on.Close()
			},
		} {
			questions := slices.DeleteFunc(slices.Clone(questions), func(line string) bool {
				return name == "--json" && command.SpecOf(line).Does(command.TriesSeeds) // JSON has its output
			})
			without, _ := costOf(run, lines)
			if with, err := costOf(run, slices.Concat(lines, questions)); err != nil || with > without*3/2 {
				t.Errorf("%s allocates %d bytes instead of %d for %q after %q; %v", name, with, without, questions, lines, err)
			}
		}
	}
}
