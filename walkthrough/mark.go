package walkthrough

import (
	"regexp"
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
	// Last is the last index of a mark for several entries, else 0.
	Last uint64
	// term is that of entry/TERM/INDEX, else 0. filters is the part after "?".
	term    uint64
	filters string
}

const markScheme = "raft:"

// markKinds says for each kind of mark whether its items have numbers.
var markKinds = map[string]bool{
	"node": true, "progress": true, "configuration": true, "snapshot": true, "entry": true, "request": true, "record": true,
	"message": false, "field": false, "stage": false, "key": false, "get": false, "name": false,
}

// Term returns the term of a mark such as entry/2/5. It is 0 if the mark has none.
func (m Mark) Term() uint64 { return m.term }

func (m Mark) String() string {
	address := markScheme + m.Kind + "/" + m.Name
	if m.filters != "" {
		address += "?" + m.filters
	}
	return address
}

// parseMark returns the mark for the address of a link. It is zero for other links.
func parseMark(address string) (m Mark, err error) {
	item, ok := strings.CutPrefix(address, markScheme)
	if !ok {
		return m, nil
	}
	m.Kind, m.Name, _ = strings.Cut(item, "/")
	numbered, known := markKinds[m.Kind]
	if markFilters[m.Kind] != nil {
		m.Name, m.filters, _ = strings.Cut(m.Name, "?")
	}
	if m.Kind == "entry" {
		m.parseEntries()
	} else if numbered {
		m.Number, _ = strconv.ParseUint(m.Name, 10, 64)
	}
	if !known || m.Name == "" || numbered && m.Number == 0 {
		return Mark{}, say.Errorf("%q is not a mark; after raft: come node/N, progress/N, configuration/N, snapshot/N, entry/INDEX, request/N, record/N, message/TYPE, field/NAME, stage/NAME, key/KEY, get/KEY or name/NAME", say.Excerpt(address))
	}
	return m, m.checkFilters()
}

// entriesName matches "7", "2/7" and "4-5".
var entriesName = regexp.MustCompile(`^(?:([1-9]\d*)/)?(\d+)(?:-([1-9]\d*))?$`)

// maxMarkedEntries is more than a screen can show.
const maxMarkedEntries = 100

// parseEntries reads the Name of a mark for entries. It leaves Number 0 if the name is wrong.
func (m *Mark) parseEntries() {
	parts := entriesName.FindStringSubmatch(m.Name)
	if parts == nil {
		return
	}
	m.term, _ = strconv.ParseUint(parts[1], 10, 64)
	m.Number, _ = strconv.ParseUint(parts[2], 10, 64)
	m.Last, _ = strconv.ParseUint(parts[3], 10, 64)
	if m.Last != 0 && (m.Last < m.Number || m.Last-m.Number >= maxMarkedEntries) {
		m.Number = 0
	}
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
