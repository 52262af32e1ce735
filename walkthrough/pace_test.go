package walkthrough

import "testing"

// maxPresses is how often a reader of the course presses space in a row without a question or a task.
const maxPresses = 5

func TestNoLessonLetsTheReaderOnlyPressSpace(t *testing.T) {
	for _, l := range Own("en").All() {
		presses := 0
		endRow := func(before string) {
			if presses > maxPresses {
				t.Errorf("%s: the reader presses space %d times in a row before %q", l.Name, presses, before)
			}
			presses = 0
		}
		for _, s := range l.Steps {
			if s.Question != nil || s.Task != nil {
				endRow(s.Title)
			}
			if s.Task == nil && s.HasResult() {
				presses++ // it runs the commands
			}
			presses++ // it goes on
		}
		endRow("the end")
	}
}
