package walkthrough

import (
	"slices"
	"strings"
)

// This file finds the lessons of the program's own course that have only questions.

// practiceWord begins their names.
const practiceWord = "practice"

// practiceSynonyms are the words that stand for the next of these lessons.
var practiceSynonyms = []string{practiceWord, "practise", "quiz", "predict", "练习"}

func isPractice(l *Lesson) bool { return l.own && strings.HasPrefix(l.Name, practiceWord) }

// findMeant returns the lessons that some words can mean. p can be nil.
func (c *Course) findMeant(text string, p *Progress) []*Lesson {
	if slices.Contains(practiceSynonyms, strings.ToLower(text)) {
		if l := c.nextPractice(p); l != nil {
			return []*Lesson{l}
		}
	}
	return c.search(text)
}

// nextPractice returns the first unfinished practice lesson, or the first one if all are finished.
func (c *Course) nextPractice(p *Progress) (first *Lesson) {
	for _, l := range c.Lessons {
		switch {
		case !isPractice(l):
		case p == nil || !p.Of(l).Finished:
			return l
		case first == nil:
			first = l
		}
	}
	return first
}

// preferTeaching leaves out the practice lessons, unless there are no others. Their titles repeat the words of other titles.
func preferTeaching(found []*Lesson) []*Lesson {
	if teaching := slices.DeleteFunc(slices.Clone(found), isPractice); len(teaching) > 0 {
		return teaching
	}
	return found
}
