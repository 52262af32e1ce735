package breakpoint

import (
	"testing"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// stepNumber is a watch of the number of a step.
type stepNumber struct{ Watch }

func (stepNumber) Value(s *view.Step) say.Sayer { return say.New("%d", s.Step) }

func TestOnlyAWatchHasAValue(t *testing.T) {
	s := &view.Step{Step: 7}
	for want, b := range map[string]Breakpoint{"election": {Text: "election"}, "step = 7": {Text: "step", Watch: stepNumber{}}} {
		if got := b.At(s).String(); got != want || b.IsWatch() != (want != b.Text) {
			t.Errorf("got %q, want %q; it is a watch: %v", got, want, b.IsWatch())
		}
	}
}
