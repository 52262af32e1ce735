package notation

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Entries returns a list of entries: "2/5 a=1, 2/6 b=2", "2/8 remove n1 and 6 puts", "2/5…2/11".
//
// If the list is the field Entries of a Ready, pass the node that will save them as saver, in its state before it takes that
// Ready. The text then also says which stored entries they replace. Pass nil for any other list.
func (w Writer) Entries(entries []raftpb.Entry, saver *view.Node, width int) Text {
	return w.fitEntries(list{entries: entries}, saver, width)
}

// EntriesInLog writes a part of a log in the same way as Entries, without copying it.
func (w Writer) EntriesInLog(log *view.Log, s view.Span, saver *view.Node, width int) Text {
	return w.fitEntries(list{log: log, span: s}, saver, width)
}

func (w Writer) fitEntries(l list, saver *view.Node, width int) Text {
	if l.len() == 0 {
		return nil
	}
	s := w.summarize(l)
	if old, ok := findReplaced(saver, l.at(0)); ok {
		return s.fitReplacing(old, width)
	}
	return w.fit(width, s.withData(width), s.withChanges(), s.withSomeChanges(), s.withCounts())
}

// summary writes the forms of a list of entries. Its methods named with… return them, by the least important item that they
// still name.
type summary struct {
	Writer
	list
	census
	// merged has the membership changes, in their order.
	merged []change
}

func (w Writer) summarize(l list) *summary {
	s := &summary{Writer: w, list: l, census: l.takeCensus()}
	for _, i := range s.changes[max(len(s.changes)-maxNamed, 0):] {
		if e, n := l.at(i), len(s.merged); n == 0 || !s.merged[n-1].extend(e) {
			s.merged = append(s.merged, change{first: e, last: e})
		}
	}
	return s
}

// writeSpan returns the range of all entries. It is nil for those of a proposal, which have no positions yet.
func (s *summary) writeSpan() Text {
	if s.at(0).Index == 0 {
		return nil
	}
	return writeRange(positionOf(s.at(0)), positionOf(s.at(s.len()-1)))
}

const (
	// minEntryWidth is the width of the shortest entry in a list: "2/5 x=1, ".
	minEntryWidth = 9
	// usualDataWidth is the width to which a list cuts long values, before it leaves out entries.
	usualDataWidth = 14
	// maxNamedNoOps is the most no-op entries that a list names. More of them are a fill.
	maxNamedNoOps = 3
)

// withData returns the forms that name all membership changes and some other entries.
func (s *summary) withData(width int) ladder {
	return func(yield func(Text) bool) {
		if len(s.changes) > maxNamed {
			return
		}
		if s.len() == 1 && len(s.changes) == 0 && s.at(0).Index > 0 {
			yield(s.Entry(s.at(0), width))
			return
		}
		if canNameAll := s.data <= maxNamed && s.noOps <= maxNamedNoOps; canNameAll && s.data+s.noOps <= width/minEntryWidth+1 {
			others := s.findOthers()
			if !yield(s.name(others, width)) || !yield(s.name(others, usualDataWidth)) {
				return
			}
		}
		for count := min(len(s.newest), width/minEntryWidth); count > 0; count-- {
			named := s.addRest(s.name(s.newest[:count], usualDataWidth), s.data-count)
			if !yield(join(": ", s.writeSpan(), named)) {
				return
			}
		}
	}
}

// findOthers returns the places of the entries that are no membership changes.
func (s *summary) findOthers() (places []int) {
	for i := range s.len() {
		if !isChange(s.at(i)) {
			places = append(places, i)
		}
	}
	return places
}

// name lists the membership changes and the entries at some other places, in the order of the log.
func (s *summary) name(places []int, dataWidth int) Text {
	var texts []Text
	changes := s.merged
	for _, i := range slices.Sorted(slices.Values(places)) {
		e := s.at(i)
		for ; len(changes) > 0 && changes[0].first.Index < e.Index; changes = changes[1:] {
			texts = append(texts, s.changeForms(changes[0])[wholeChange])
		}
		text := s.Content(e, max(dataWidth, usualDataWidth))
		if e.Index > 0 {
			text = join(" ", writeRange(positionOf(e), positionOf(e)), text)
		}
		texts = append(texts, text)
	}
	return join(", ", append(texts, s.nameChanges(changes, wholeChange))...)
}

func (s *summary) nameChanges(changes []change, level int) Text {
	return join(", ", say.Each(changes, func(c change) Text { return s.changeForms(c)[level] })...)
}

// addRest counts the no-op entries, and so many entries with data, behind the named ones: "… and 6 puts".
func (s *summary) addRest(named Text, data int) Text {
	rest := s.countByKind(data)
	if rest == nil {
		return named
	}
	return slices.Concat(named, minor(s.phrase(" and ")), rest)
}

// countByKind returns "6 puts, 1 no-op".
func (s *summary) countByKind(data int) Text {
	count := func(n int, one, many *say.Text) Text {
		switch n {
		case 0:
			return nil
		case 1:
			return minor(s.Say(one))
		}
		return minor(s.Say(many))
	}
	if all := data + s.noOps; s.hasForeignData {
		return count(all, view.Entries(1), view.Entries(all))
	}
	puts := count(data, say.New("1 put"), say.New("%d puts", data))
	return join(", ", puts, count(s.noOps, say.New("1 no-op"), say.New("%d no-ops", s.noOps)))
}

// withChanges returns the forms that name all membership changes, and count the other entries.
func (s *summary) withChanges() ladder {
	return func(yield func(Text) bool) {
		if len(s.changes) == 0 || len(s.changes) > maxNamed {
			return
		}
		rest := s.data + s.noOps
		counted := s.addRest(s.nameChanges(s.merged, wholeChange), s.data)
		if rest > 0 && (!yield(join(": ", s.writeSpan(), counted)) || !yield(counted)) {
			return
		}
		for level := range changeLevels {
			if !yield(join(" ", s.nameChanges(s.merged, level), leftOut(rest))) {
				return
			}
		}
	}
}

// withSomeChanges returns the forms that lack the oldest membership changes, or their nodes.
func (s *summary) withSomeChanges() ladder {
	return func(yield func(Text) bool) {
		for first := 1; first < len(s.merged); first++ {
			rest := s.len()
			for _, c := range s.merged[first:] {
				rest -= c.count()
			}
			for level := shortChange; level < changeLevels; level++ {
				if !yield(join(" ", s.nameChanges(s.merged[first:], level), leftOut(rest))) {
					return
				}
			}
		}
		if len(s.changes) > 0 {
			yield(join(" ", rare("change"), leftOut(s.len()-1)))
		}
	}
}

// withCounts returns the forms that name no entry.
func (s *summary) withCounts() ladder {
	var forms []Text
	if len(s.changes) == 0 {
		forms = append(forms, join(": ", s.writeSpan(), s.countByKind(s.data)))
	}
	if span := s.writeSpan(); span != nil {
		forms = append(forms, span)
	}
	if s.len() > 1 || s.at(0).Index == 0 {
		forms = append(forms, minor(times(s.len())))
	}
	return slices.Values(forms)
}

// fitReplacing returns the entries with those that they replace. Only a membership change is more important than these.
func (s *summary) fitReplacing(old replaced, width int) Text {
	note := rare(s.phrase("replaces %s", writeRange(old.first, old.last).String()))
	short := note
	if count := int(old.last.index-old.first.index) + 1; count > 1 {
		short = rare(s.phrase("replaces %s", times(count)))
	}
	add := func(forms ladder, separator string, note Text) ladder {
		return func(yield func(Text) bool) {
			for form := range forms {
				if !yield(join(separator, form, note)) {
					return
				}
			}
		}
	}
	whole := add(s.withData(width-s.measure(note)-len(", ")), ", ", note)
	if len(s.changes) > 0 {
		cut := minor("…")
		return s.fit(width, whole, add(s.withChanges(), ", ", note), add(s.withChanges(), ", ", short),
			add(s.withChanges(), " ", cut), add(s.withSomeChanges(), " ", cut), s.withCounts())
	}
	alone := slices.Values([]Text{note, short, rare(s.phrase("replaces"))})
	return s.fit(width, whole, add(s.withCounts(), ", ", note), add(s.withCounts(), " ", note), add(s.withCounts(), " ", short), alone, s.withCounts())
}
