package lessonstate

import (
	"cmp"
	"slices"
)

// This file keeps the votes on a question without conditions after its wording has changed.

// withWordingOf returns a saved step with today's checksums, if its question has only another wording. That is so if the title,
// the number of the options and the right one are the same.
func (s outlineStep) withWordingOf(now outlineStep) outlineStep {
	isPlain := s.Plain != nil || !slices.ContainsFunc(s.Options, func(o outlineOption) bool { return o.ID != o.Text })
	if !isPlain || now.Plain == nil || s.Title != now.Title || len(s.Options) != len(now.Options) {
		return s
	}
	removed, added := s.listOptionsNotIn(now), now.listOptionsNotIn(s)
	if len(removed) != len(added) || len(removed) > 1 && s.Plain == nil { // their order in the file is unknown
		return s
	}
	options := slices.Clone(s.Options)
	for i, option := range removed {
		options[option] = now.Options[added[i]]
	}
	for i, option := range s.Plain {
		if option.IsChecked != now.Plain[slices.Index(now.Options, options[i])].IsChecked {
			return s
		}
	}
	s.Question, s.Options = now.Question, options
	return s
}

// listOptionsNotIn returns the indexes of the options that another step lacks, in the order of the lesson's file.
func (s outlineStep) listOptionsNotIn(other outlineStep) (indexes []int) {
	for i, o := range s.Options {
		if !slices.Contains(other.Options, o) {
			indexes = append(indexes, i)
		}
	}
	if s.Plain != nil {
		slices.SortFunc(indexes, func(a, b int) int { return cmp.Compare(s.Plain[a].Place, s.Plain[b].Place) })
	}
	return indexes
}
