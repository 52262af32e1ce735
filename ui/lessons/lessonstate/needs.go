package lessonstate

import (
	"slices"

	"raftviz/walkthrough"
)

// This file decides which lessons a reader can take.

// FindMissing returns the lessons that l needs and the reader does not know, in the order of the course. The reader knows
// each finished lesson, the lessons in alsoRead, and all that these need.
func FindMissing(c *walkthrough.Course, l *walkthrough.Lesson, p *walkthrough.Progress, alsoRead ...*walkthrough.Lesson) []*walkthrough.Lesson {
	known, needed := map[string]bool{l.Name: true}, map[string]bool{}
	addWithNeeds(needed, c, l)
	for _, other := range c.All() {
		isAlsoRead := slices.ContainsFunc(alsoRead, func(read *walkthrough.Lesson) bool { return read.File == other.File })
		if other.File != l.File && (p.Of(other).Finished || isAlsoRead) {
			addWithNeeds(known, c, other)
		}
	}
	return slices.DeleteFunc(slices.Clone(c.All()), func(o *walkthrough.Lesson) bool { return known[o.Name] || !needed[o.Name] })
}

// addWithNeeds adds the name of a lesson to a set, and the names of all lessons that it needs, directly or not.
func addWithNeeds(names map[string]bool, c *walkthrough.Course, l *walkthrough.Lesson) {
	if l == nil || names[l.Name] {
		return
	}
	names[l.Name] = true
	for _, need := range l.Needs {
		addWithNeeds(names, c, c.Find(need))
	}
}

// findMissing returns what the reader must take before l, when they have reached the end of their lesson.
func (w *Walk) findMissing(l *walkthrough.Lesson) []*walkthrough.Lesson {
	return FindMissing(w.Course, l, w.Progress, w.Lesson.Whole())
}

// findNeedsOfNext returns the names of the lessons that the reader must take before the next one. It is not known what
// an audience has learnt.
func (w *Walk) findNeedsOfNext() (names []string) {
	hasAudience := w.Presents != nil || w.HasClass
	if next := w.Next(); next != nil && !hasAudience {
		for _, l := range w.findMissing(next) {
			names = append(names, l.Name)
		}
	}
	return names
}
