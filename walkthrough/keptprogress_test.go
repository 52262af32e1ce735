package walkthrough

import (
	"maps"
	"slices"
	"testing"
)

// withQuestion returns the lesson shortened, whose steps with the stored numbers 0 and 3 have the options a and b.
func withQuestion() *Lesson {
	l := shortened()
	l.Steps[1].Question = &Question{Options: []Option{{Right: "a"}, {Right: "b"}}}
	l.Steps[0].Question = l.Steps[1].Question
	return l
}

func TestSetKeepsTheAnswersThatALessonCannotShow(t *testing.T) {
	type answers = map[string]string
	for name, tt := range map[string]struct {
		stored    string
		set, want answers
		wantRight int
	}{
		"a lost step":            {"chosen = {1 = 'x', 3 = 'a'}", answers{"1": "a"}, answers{"1": "x", "3": "a"}, 2},
		"a step beyond the end":  {"chosen = {9 = 'x'}", answers{}, answers{"9": "x"}, 2},
		"a lost question":        {"chosen = {4 = 'x'}", nil, answers{"4": "x"}, 2},
		"a lost option":          {"chosen = {3 = 'x'}", answers{}, answers{"3": "x"}, 2},
		"a new answer for it":    {"chosen = {3 = 'x'}", answers{"1": "b"}, answers{"3": "b"}, 2},
		"a finished lesson":      {"finished = true\nchosen = {3 = 'a'}", answers{}, answers{"3": "a"}, 2},
		"a new start":            {"chosen = {1 = 'x', 3 = 'a'}", answers{}, answers{"1": "x"}, 1},
		"another answer":         {"chosen = {3 = 'a'}", answers{"1": "b"}, answers{"3": "b"}, 1},
		"a key that is no step":  {"chosen = {x = 'a', -1 = 'a'}", answers{}, answers{"x": "a", "-1": "a"}, 2},
		"a new start in d5b0543": {"answers = {3 = 1}", answers{}, answers{}, 1},
	} {
		l := withQuestion()
		l.numbered = numberedOptions{"3": {"a", "b"}}
		p, _ := progressIn(t, "right = 2\n"+tt.stored)
		p.Set(l, Reached{Chosen: tt.set, Right: 1})
		if got := p.Lessons["short"]; !maps.Equal(got.Chosen, tt.want) || got.Right != tt.wantRight {
			t.Errorf("%s: the answers are %v with %d right, want %v with %d", name, got.Chosen, got.Right, tt.want, tt.wantRight)
		}
	}
}

func TestSetKeepsTheSeenStepsThatALessonHasLost(t *testing.T) {
	p, _ := progressIn(t, "seen = [0, 1, 5, 9]")
	for range 2 {
		p.Set(shortened(), p.Of(shortened()))
	}
	if got := slices.Sorted(slices.Values(p.Lessons["short"].Seen)); !slices.Equal(got, []int{0, 1, 5, 9}) {
		t.Errorf("the seen steps are %v", got)
	}
}

// The lessons got their last tasks in release a0fe4eb7.
func TestAReaderWhoFinishedALessonBeforeItHadATaskHasNotSeenIt(t *testing.T) {
	l := shortened()
	l.Steps[2].Task = new(Task)
	for stored, want := range map[string][]int{
		"step = 3\ndone = true":      {0, 1},
		"step = 4\ndone = true":      {0, 1, 2},
		"step = 0\nsolved = {4 = 2}": {0, 1, 2},
	} {
		p, _ := progressIn(t, "finished = true\n"+stored)
		if got := p.Of(l).Seen; !slices.Equal(got, want) {
			t.Errorf("after %q, the steps %v are seen, want %v", stored, got, want)
		}
	}
}
