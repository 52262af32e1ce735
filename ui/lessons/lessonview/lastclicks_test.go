package lessonview

import (
	"reflect"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

func TestKeptClicksAreThoseOfTheSlide(t *testing.T) {
	changes := map[string]func(*frame.Lesson, *lang.Language){
		"nothing":      func(*frame.Lesson, *lang.Language) {},
		"language":     func(_ *frame.Lesson, in *lang.Language) { *in = lang.Chinese },
		"ran":          func(l *frame.Lesson, _ *lang.Language) { l.Ran = !l.Ran },
		"class":        func(l *frame.Lesson, _ *lang.Language) { l.HasClass = true },
		"right":        func(l *frame.Lesson, _ *lang.Language) { l.Right = 1 },
		"moves":        func(l *frame.Lesson, _ *lang.Language) { l.Task.Moves = 1 },
		"terms before": func(l *frame.Lesson, _ *lang.Language) { l.Terms.Before = nil },
		"terms after":  func(l *frame.Lesson, _ *lang.Language) { l.Terms.After = []string{"Ready"} },
		"outputs":      func(l *frame.Lesson, _ *lang.Language) { l.Outputs = []string{"an output"} },
	}
	for _, name := range []string{"members", "ready"} {
		steps := walkthrough.OwnLesson("en", name).Steps
		for i := range steps {
			for what, change := range changes {
				for _, ran := range []bool{false, true} {
					l, in := frame.Lesson{Step: &steps[i], Presented: true, Ran: ran, Right: -1}, lang.English
					l.Terms.Before = []string{"HardState"}
					findClicks(in, &l)
					change(&l, &in)
					if !reflect.DeepEqual(findClicks(in, &l), divide(in, &l)) {
						t.Errorf("%s, step %d: the clicks are stale after a change of %s", name, i+1, what)
					}
				}
			}
		}
	}
}
