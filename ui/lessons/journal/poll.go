package journal

import (
	"cmp"
	"slices"
	"time"

	"raftviz/ui/lessons/lessonstate"
)

// wholeClass stands for all places.
const wholeClass = 0

// poll has the history of one question in one class. A nil poll has no answers, and is not shown.
type poll struct {
	title string
	// right is zero while it is unknown.
	right lessonstate.Choice
	// answers has those of each place from before its result, oldest first.
	answers map[int][]entry
	// results has when each place, or the whole class, has first seen the result.
	results map[int]entry
}

// entry is an answer or a shown result. The choice of an answer is zero if it takes the last one back.
type entry struct {
	number int
	time   time.Time
	choice lessonstate.Choice
}

func newPoll() *poll { return &poll{answers: map[int][]entry{}, results: map[int]entry{}} }

func lastOf(answers []entry) entry {
	if len(answers) == 0 {
		return entry{}
	}
	return answers[len(answers)-1]
}

func (p *poll) answersOf(place int) []entry {
	if p == nil {
		return nil
	}
	return p.answers[place]
}

func (p *poll) isShown(place int) bool {
	if p == nil {
		return false
	}
	_, toPlace := p.results[place]
	_, toClass := p.results[wholeClass]
	return toPlace || toClass
}

func (p *poll) answer(place int, e Event) {
	if !p.isShown(place) {
		p.answers[place] = append(p.answers[place], entry{e.Number, e.Time, e.choice()})
	}
}

func (p *poll) show(place int, e Event) {
	if _, hasSeen := p.seenBy(place); !hasSeen {
		p.results[place] = entry{number: e.Number, time: e.Time}
	}
}

// seenBy returns when a place is known to have seen the result. One that was shown to the whole class counts only for a
// place with an answer, because another can have been absent.
func (p *poll) seenBy(place int) (result entry, hasSeen bool) {
	if p == nil {
		return entry{}, false
	}
	result, hasSeen = p.results[place]
	if !hasSeen && lastOf(p.answers[place]).choice != 0 {
		result, hasSeen = p.results[wholeClass]
	}
	return result, hasSeen
}

// merge joins the histories of two places. The first result that either has seen ends the answers of both.
func (p *poll) merge(from, to int) {
	answers := slices.Concat(p.answers[from], p.answers[to])
	slices.SortStableFunc(answers, func(a, b entry) int { return cmp.Compare(a.number, b.number) })
	if given, hasSeen := p.results[from]; hasSeen {
		if own, hasOwn := p.results[to]; !hasOwn || given.number < own.number {
			p.results[to] = given
		}
	}
	if result, hasSeen := p.results[to]; hasSeen {
		answers = slices.DeleteFunc(answers, func(a entry) bool { return a.number > result.number })
	}
	p.answers[to] = answers
	delete(p.answers, from)
	delete(p.results, from)
}

// renumber follows a new order of the options. A choice that is not found becomes none.
func (p *poll) renumber(find func(lessonstate.Choice) (lessonstate.Choice, bool)) {
	p.right, _ = find(p.right)
	for _, answers := range p.answers {
		for i := range answers {
			answers[i].choice, _ = find(answers[i].choice)
		}
	}
}
