package walkthrough

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the answers to a question. A choice is the index of one option. If the question has Several set, it is a
// set of options instead, with the bit 1<<index for each. So two answers are the same if their numbers are. -1 is no choice.

// Includes reports whether choice selects an option. option is an index in q.Options.
func (q *Question) Includes(choice, option int) bool {
	if !q.Several || choice < 0 {
		return choice == option
	}
	return choice&(1<<option) != 0
}

// Choose returns the choice after the reader has pressed an option. If the question has Several set, this marks or unmarks
// the option, and no mark is no choice.
func (q *Question) Choose(choice, option int) int {
	if !q.Several {
		return option
	}
	if marked := max(choice, 0) ^ 1<<option; marked != 0 {
		return marked
	}
	return -1
}

// Allows reports whether choice is valid: it selects at least one option, and only options that the question has.
func (q *Question) Allows(choice int) bool {
	if q.Several {
		return 0 < choice && choice < 1<<len(q.Options)
	}
	return 0 <= choice && choice < len(q.Options)
}

// OptionsOf returns the indexes of the options that choice selects.
func (q *Question) OptionsOf(choice int) (options []int) {
	for i := range q.Options {
		if q.Includes(choice, i) {
			options = append(options, i)
		}
	}
	return options
}

// Mistakes returns the indexes of the options that the reader has got wrong. With several marks, a missing mark counts too.
func (q *Question) Mistakes(choice, right int) []int {
	switch {
	case choice < 0 || right < 0 || choice == right:
		return nil
	case q.Several:
		return q.OptionsOf(choice ^ right)
	}
	return q.OptionsOf(choice)
}

// ChoiceID identifies a choice in a Progress. It is the ID of the option, or a line with the ID of each marked one.
func (q *Question) ChoiceID(choice int) string {
	ids := say.Each(q.OptionsOf(choice), func(i int) string { return q.Options[i].ID() })
	if !q.Several {
		return strings.Join(ids, "")
	}
	slices.Sort(ids)
	return strings.Join(ids, "\n") + "\n"
}

// FindChoice is the inverse of ChoiceID. It returns -1 if the question lacks one of the options, or is of the other kind.
func (q *Question) FindChoice(id string) int {
	lines, isSet := strings.CutSuffix(id, "\n")
	if isSet != q.Several {
		return -1
	}
	choice := -1
	for line := range strings.SplitSeq(lines, "\n") {
		option := slices.IndexFunc(q.Options, func(o Option) bool { return o.ID() == line })
		if option < 0 {
			return -1
		}
		choice = q.Choose(choice, option)
	}
	return choice
}

// RightChoice returns the choice with the options whose conditions hold in v. It returns an error if no option is right,
// or more than the question allows.
func (q *Question) RightChoice(v *view.View) (int, error) {
	right := -1
	for i, o := range q.Options {
		switch holds, err := o.holds(v); {
		case err != nil:
			return 0, say.Errorf("option %q: %w: %s", plain(o.Text), err, o.Right)
		case holds && right >= 0 && !q.Several:
			return 0, say.Errorf("two options are right: %s, %s; exactly one must be right", q.Options[right].ID(), o.ID())
		case holds:
			right = q.Choose(right, i)
		}
	}
	switch {
	case right >= 0:
		return right, nil
	case q.Several:
		return 0, say.Errorf("no option is right; at least one must be right")
	}
	return 0, say.Errorf("no option is right; exactly one must be right")
}
