package session

import (
	"errors"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/internal/stoppoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// trigger decides at which steps a breakpoint stops. It compares a step only with the one before, so it stops at the same
// steps in both directions.
type trigger interface {
	// noun is the name of the command that sets the trigger, and String its argument.
	noun() say.Word
	String() string
	read(lab *cluster.Lab, s *view.Step) reading
	// reason says why the trigger stops at a step, nil if it does not.
	reason(before, after reading) *say.Text
}

// reading is what a trigger has found at a step.
type reading struct {
	holds bool
	hits  []stoppoint.Hit
	// event is set if the stop must quote it, because no change of a node's raft says the same.
	event *view.Event
	// value has at most maxWatched bytes, and digest stands for the others.
	value, digest string
	// err is the error of the evaluation, for example because an entry does not exist. Then the other fields are zero.
	err error
}

// onCondition stops when a condition becomes true.
type onCondition struct{ *condition.Condition }

func (onCondition) noun() say.Word { return say.Word("breakpoint") }

func (t onCondition) read(_ *cluster.Lab, s *view.Step) reading {
	holds, err := t.Holds(&s.View)
	return reading{holds: holds, err: err}
}

func (t onCondition) reason(before, after reading) *say.Text {
	if before.holds || !after.holds {
		return nil
	}
	return say.New("%s", t.String())
}

// onEvent stops at each step that has an event. It is one of command.StopEvents.
type onEvent string

func (onEvent) noun() say.Word { return say.Word("breakpoint") }

func (t onEvent) String() string { return string(t) }

func (t onEvent) read(_ *cluster.Lab, s *view.Step) reading {
	matches := stopEvents[string(t)]
	i := slices.IndexFunc(s.Events, func(e view.Event) bool { return matches(&s.View, &e) })
	if i >= 0 && (s.IsRecorded() || t == command.Acknowledgement) {
		return reading{holds: true, event: &s.Events[i]}
	}
	return reading{holds: i >= 0}
}

func (t onEvent) reason(_, after reading) *say.Text {
	switch {
	case !after.holds:
		return nil
	case after.event != nil:
		return say.New("%s: %s", t.String(), say.Cut(*after.event, 2*maxShown))
	}
	return say.New("%s", t.String())
}

// stopEvents has a function for each of command.StopEvents. It reports whether an event is of this kind. v is the
// cluster after the event.
var stopEvents = map[string]func(v *view.View, e *view.Event) bool{
	command.Election:        func(_ *view.View, e *view.Event) bool { return e.Became(view.Leader) },
	command.Acknowledgement: func(_ *view.View, e *view.Event) bool { return e.Kind == view.Acknowledged },
	// The leader commits an entry first. When the followers raise their commit index later, no new entry is committed.
	command.Commit: func(v *view.View, e *view.Event) bool {
		return e.Kind == view.CommitAdvanced && !slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
			return n.ID != e.Node && n.Commit >= e.Index
		})
	},
}

// onChange stops when the value of an expression changes, appears or disappears.
type onChange struct{ *condition.Expression }

func (onChange) noun() say.Word { return say.Word("watch") }

func (t onChange) read(_ *cluster.Lab, s *view.Step) reading {
	value, digest, err := t.Excerpt(&s.View, maxWatched)
	return reading{value: value, digest: digest, err: err}
}

func (t onChange) reason(before, after reading) *say.Text {
	if before.value == after.value && before.digest == after.digest {
		return nil
	}
	if before.value == after.value {
		return say.New("%s has changed after its first %d KiB", t.String(), maxWatched>>10)
	}
	skip := skippable(before.value, after.value)
	return say.New("%s: %s → %s", t.String(), before.shown(skip), after.shown(skip))
}

const (
	// maxShown is the length at which a watch cuts a value.
	maxShown = 60
	// maxWatched is the number of bytes that a watch keeps of a value.
	maxWatched = 64 << 10
)

// skippable returns how many bytes at the beginning of two values are left out, so that their first difference is shown.
func skippable(a, b string) int {
	if max(len(a), len(b)) <= maxShown {
		return 0
	}
	same := 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}
	startOfField := strings.LastIndexByte(a[:same], ',') + 1
	return max(startOfField, same-maxShown/2)
}

// shown returns the value without its first skip bytes.
func (r reading) shown(skip int) any {
	switch {
	case errors.Is(r.err, condition.ErrUnknown), errors.Is(r.err, condition.ErrLimit):
		return say.Word("unknown")
	case r.err != nil:
		return say.Word("no value")
	case skip > 0:
		return say.Cut("…"+strings.ToValidUTF8(r.value[skip:], ""), maxShown)
	}
	return say.Cut(r.value, maxShown)
}
