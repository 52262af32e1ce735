package screen

import (
	"fmt"

	"raftviz/cluster"
	"raftviz/cluster/history"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/story"
	"raftviz/ui/internal/code/usercode"
	"raftviz/ui/internal/summary"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/player"
)

// shown is the screen's copy of the session: the steps of the current branch, which of them is visible, and whether
// that changes by itself.
type shown struct {
	mode Mode
	// recording is the recording that the mode shows, nil for none.
	recording *Recording
	play      player.Player
	trace     trace
	summary   summary.Summary
	state     cmdrunner.State
	// at is the number of the shown step. It is the step that the session looks at, or the newest
	// one while a command runs.
	at int
}

// At returns the number of the shown step.
func (s *shown) At() int { return s.at }

// Oldest returns the number of the oldest step that is kept.
func (s *shown) Oldest() int { return s.trace.oldest }

// Step returns step number i of the current branch, or the oldest step if i is less.
func (s *shown) Step(i int) *view.Step { return s.trace.step(i) }

// State returns the state of the session after the last command.
func (s *shown) State() cmdrunner.State { return s.state }

// Past reports whether the screen shows an older step than the newest.
func (s *shown) Past() bool { return s.at < s.trace.newest() }

// recorded reports whether the screen shows the recording of a real cluster.
func (s *shown) recorded() bool { return s.recording != nil }

// replays reports whether the keys that run steps only show recorded ones: in a recording, and at an older step.
func (s *shown) replays() bool { return s.mode.Traits().ReadOnly || s.Past() }

// clusterRuns reports whether a live cluster makes steps by itself.
func (s *shown) clusterRuns() bool { return s.mode.Traits().realTime && !s.state.Paused }

// playing reports whether the shown step changes without a key press.
func (s *shown) playing() bool { return s.play.On() || s.clusterRuns() && !s.Past() }

// nextStep returns the command for the next steps, new or recorded ones.
func (s *shown) nextStep(steps int) string {
	line := "step"
	if s.replays() {
		line = "forward"
	}
	if steps > 1 {
		line += fmt.Sprintf(" %d", steps)
	}
	return line
}

// view returns the cluster after the shown step.
func (s *shown) view() *view.View { return &s.trace.step(s.at).View }

// fewOperations reports whether the operations are few enough to be checked without the command
// "check".
func (s *shown) fewOperations() bool { return len(s.summary.OperationsUpTo(s.at)) <= maxAutoChecked }

// violation returns the last violation on this branch, nil for none.
func (s *shown) violation() *view.Violation {
	all := s.trace.step(s.trace.newest()).Violations
	if len(all) == 0 {
		return nil
	}
	return all[len(all)-1]
}

func (s *shown) storyAt(step int) story.Line { return story.At(s.trace.step, &s.summary, step) }

// refusal returns the event with which raft has refused the request of a command, nil for none.
func (s *shown) refusal(out Outcome) *view.Event {
	if out.Made() == 0 {
		return nil
	}
	return s.trace.step(out.First).Refusal()
}

// trace has the steps that the screen knows: those with the numbers oldest..len-1.
type trace struct {
	// lab has made the steps. It is nil before the first command.
	lab *cluster.Lab
	// program is the source that the lab runs, nil for raftviz's own nodes.
	program *usercode.Program
	// kept stays readable when the lab drops steps.
	kept        *history.Kept
	oldest, len int
}

// step returns step number i, or the oldest step if i is less.
func (t *trace) step(i int) *view.Step { return t.kept.Step(i) }

// newest returns the number of the newest step, -1 if there is none.
func (t *trace) newest() int { return t.len - 1 }
