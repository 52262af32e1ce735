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
	practice := slices.DeleteFunc(slices.Clone(c.Lessons), func(l *Lesson) bool { return !isPractice(l) })
	if len(practice) > 0 && slices.Contains(practiceSynonyms, strings.ToLower(text)) {
		return []*Lesson{p.firstUnfinished(practice)}
	}
	return c.search(text)
}

// preferTeaching leaves out the practice lessons, unless there are no others. Their titles repeat the words of other titles.
func preferTeaching(found []*Lesson) []*Lesson {
	if teaching := slices.DeleteFunc(slices.Clone(found), isPractice); len(teaching) > 0 {
		return teaching
	}
	return found
}
