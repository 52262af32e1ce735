package walkthrough

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
)

// Mark names the item on the screen that some words of a lesson are about. A lesson writes it as a link:
// [the vote](raft:field/HardState). The zero value is no mark.
type Mark struct {
	// Kind is a key of markKinds, such as "node".
	Kind string
	// Name says which item of this kind is meant. Number is the same for the kinds that have numbers, else 0.
	Name   string
	Number uint64
}

const markScheme = "raft:"

// markKinds says for each kind of mark whether its items have numbers.
var markKinds = map[string]bool{
	"node": true, "progress": true, "configuration": true, "entry": true, "request": true, "record": true,
	"message": false, "field": false, "stage": false, "key": false, "name": false,
}

func (m Mark) String() string { return markScheme + m.Kind + "/" + m.Name }

// parseMark returns the mark for the address of a link. It is zero for other links.
func parseMark(address string) (m Mark, err error) {
	item, ok := strings.CutPrefix(address, markScheme)
	if !ok {
		return m, nil
	}
	m.Kind, m.Name, _ = strings.Cut(item, "/")
	numbered, known := markKinds[m.Kind]
	if numbered {
		m.Number, _ = strconv.ParseUint(m.Name, 10, 64)
	}
	if !known || m.Name == "" || numbered && m.Number == 0 {
		return Mark{}, say.Errorf("%q is not a mark; after raft: come node/N, progress/N, configuration/N, entry/INDEX, request/N, record/N, message/TYPE, field/NAME, stage/NAME, key/KEY or name/NAME", excerpt(address))
	}
	return m, nil
}

// Marks returns the marks in the text that a reader sees before the commands of the step have run, or afterwards.
func (s *Step) Marks(ran bool) (all []Mark) {
	blocks := s.Before
	switch {
	case ran && s.Question != nil:
		blocks = slices.Concat(s.Question.Explanation, s.After)
	case ran && len(s.After) > 0:
		blocks = s.After
	}
	for _, b := range blocks {
		for _, span := range b.Spans {
			if span.Mark != (Mark{}) && !slices.Contains(all, span.Mark) {
				all = append(all, span.Mark)
			}
		}
	}
	return all
}
