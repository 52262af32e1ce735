package lessonview

import (
	"slices"
	"sync/atomic"

	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// This file keeps the clicks of the last slide. Each frame needs them several times, and a whole class shows the same slide.

// slideKey has the comparable values that divide reads.
type slideKey struct {
	language                    lang.Language
	step                        *walkthrough.Step
	right                       int
	ran, hasClass, hasBegunTask bool
}

// dividedSlide has the result of divide, and all that it depends on.
type dividedSlide struct {
	key                              slideKey
	termsBefore, termsAfter, outputs []string
	clicks                           []click
}

var lastSlide atomic.Pointer[dividedSlide]

// findClicks returns the same as divide. The caller must not change the result.
func findClicks(in lang.Language, l *frame.Lesson) []click {
	key := slideKey{language: in, step: l.Step, right: l.Right, ran: l.Ran, hasClass: l.HasClass, hasBegunTask: hasBegunTask(l)}
	if last := lastSlide.Load(); last != nil && last.key == key && last.hasTextsOf(l) {
		return last.clicks
	}
	now := &dividedSlide{
		key: key, termsBefore: slices.Clone(l.Terms.Before), termsAfter: slices.Clone(l.Terms.After), outputs: slices.Clone(l.Outputs),
		clicks: divide(in, l),
	}
	lastSlide.Store(now)
	return now.clicks
}

func (s *dividedSlide) hasTextsOf(l *frame.Lesson) bool {
	return slices.Equal(s.termsBefore, l.Terms.Before) && slices.Equal(s.termsAfter, l.Terms.After) && slices.Equal(s.outputs, l.Outputs)
}
