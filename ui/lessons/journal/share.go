package journal

import "time"

// This file limits how much a student can add to a journal.

// freeEvents is the number of events of one share that need no pause. Nobody changes an answer so often on purpose.
const freeEvents = 100

// share is what one place says about one question or task, or about its name. Each has a limit of its own, so a flood
// costs no answer to another question.
type share struct {
	kind Kind
	Step
	place int
	task  string
}

type usage struct {
	events int
	last   time.Time
}

func shareOf(e Event) share { return share{e.Kind, e.step(), e.Place, e.Task} }

func (c *Class) countShare(e Event) {
	c.shares[shareOf(e)] = usage{c.shares[shareOf(e)].events + 1, e.Time}
}

// Pause returns how much later the class would take a student's event, 0 if it takes it now. Beyond freeEvents, each pause
// is a second longer than the last. So a share has at most 1,200 events after a week, and no student is shut out.
func (c *Class) Pause(e Event) time.Duration {
	used := c.shares[shareOf(e)]
	if e.Place == wholeClass || used.events < freeEvents {
		return 0
	}
	pause := time.Duration(used.events-freeEvents+1) * time.Second
	return max(pause-e.Time.Sub(used.last).Abs(), 0)
}
