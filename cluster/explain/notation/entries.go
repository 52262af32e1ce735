package notation

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Entries returns a list of entries: "2/5 a=1, 2/6 b=2", "2/5…2/11 with remove n1", "2/5…2/11".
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
	return w.fit(width, s.withAll(width), s.withSome(width), s.withOnlyChanges(), s.withNone())
}

// summary writes the forms of a list of entries. Its methods named with… return them, by the entries that they still name.
type summary struct {
	Writer
	list
	census
	// merged has the membership changes, in their order.
	merged []change
	// news is merged without the first members, unless the list has nothing else.
	news []change
}

func (w Writer) summarize(l list) *summary {
	s := &summary{Writer: w, list: l, census: l.takeCensus()}
	for _, i := range s.changes[max(len(s.changes)-maxNamed, 0):] {
		if e, n := l.at(i), len(s.merged); n == 0 || !s.merged[n-1].extend(e) {
			s.merged = append(s.merged, change{first: e, last: e})
		}
	}
	s.news = s.merged
	if len(s.merged) > 0 && s.merged[0].addsFirstMembers() && s.merged[0].last != l.at(l.len()-1) {
		s.news = s.merged[1:]
	}
	return s
}

// writeExtent returns the range of all entries. Those of a proposal have no positions yet, so it counts them.
func (s *summary) writeExtent() Text {
	if s.at(0).Index == 0 {
		return s.countEntries(s.len())
	}
	return writeRange(positionOf(s.at(0)), positionOf(s.at(s.len()-1)))
}

func (w Writer) countEntries(count int) Text { return minor(w.Say(view.Entries(count))) }

const (
	// minEntryWidth is the width of the shortest entry in a list: "2/5 x=1, ".
	minEntryWidth = 9
	// minContentWidth is the same without the position: "x=1, ".
	minContentWidth = 5
	// usualDataWidth is the width to which a list cuts long values, before it leaves out entries.
	usualDataWidth = 14
	// maxNamedNoOps is the most no-op entries that a list names. More of them are a fill.
	maxNamedNoOps = 3
)

// withAll returns the forms that name each entry.
func (s *summary) withAll(width int) ladder {
	return func(yield func(Text) bool) {
		if s.len() == 1 && len(s.changes) == 0 && s.at(0).Index > 0 {
			yield(s.Entry(s.at(0), width))
			return
		}
		isTooLong := max(len(s.changes), s.data) > maxNamed || s.noOps > maxNamedNoOps
		if isTooLong || s.data+s.noOps > width/minEntryWidth+1 {
			return
		}
		if yield(s.nameAll(width, false)) && yield(s.nameAll(usualDataWidth, false)) {
			yield(s.nameAll(usualDataWidth, true))
		}
	}
}

// nameAll lists all entries with their positions. isShort is as in writeChange.
func (s *summary) nameAll(dataWidth int, isShort bool) Text {
	var texts []Text
	add := func(first, last *raftpb.Entry, content Text) {
		if first.Index > 0 {
			content = join(" ", writeRange(positionOf(first), positionOf(last)), content)
		}
		texts = append(texts, content)
	}
	changes := s.merged
	for i := range s.len() {
		if e := s.at(i); !isChange(e) {
			add(e, e, s.Content(e, max(dataWidth, usualDataWidth)))
		} else if c := changes[0]; c.last == e {
			add(c.first, c.last, s.writeChange(c, isShort))
			changes = changes[1:]
		}
	}
	return join(", ", texts...)
}

// withSome returns the range of all entries with the most important ones: "2/5…2/11 with remove n1, f=6". The oldest puts go
// first, and then the oldest membership changes.
func (s *summary) withSome(width int) ladder {
	return func(yield func(Text) bool) {
		if s.len() == 1 {
			return
		}
		changes, places := s.news, s.newest[:min(len(s.newest), max(width, 0)/minContentWidth)]
		if len(s.changes) > maxNamed {
			places = nil
		}
		if len(changes)+s.data == 0 { // nothing is more important than the first members
			changes = s.merged
		}
		start := join(" ", s.writeExtent(), minor(s.phrase("with")))
		for len(changes)+len(places) > 0 {
			if !yield(join(" ", start, s.nameSome(changes, places))) {
				return
			}
			if len(places) > 0 {
				places = places[:len(places)-1]
			} else {
				changes = changes[1:]
			}
		}
	}
}

// nameSome lists some membership changes and the entries at some places, in the order of the log. places has the newest first.
func (s *summary) nameSome(changes []change, places []int) Text {
	var texts []Text
	for _, i := range slices.Backward(places) {
		for ; len(changes) > 0 && changes[0].first.Index < s.at(i).Index; changes = changes[1:] {
			texts = append(texts, s.writeChange(changes[0], true))
		}
		texts = append(texts, s.Content(s.at(i), usualDataWidth))
	}
	texts = append(texts, say.Each(changes, func(c change) Text { return s.writeChange(c, true) })...)
	return join(", ", texts...)
}

// withOnlyChanges returns the forms that name the newest membership change without a position: "remove n1 …".
func (s *summary) withOnlyChanges() ladder {
	return func(yield func(Text) bool) {
		if len(s.news) == 0 {
			return
		}
		var rest Text
		newest := s.news[len(s.news)-1]
		if newest.first != s.at(0) || newest.last != s.at(s.len()-1) {
			rest = cutSign
		}
		for _, form := range s.withOtherKinds(newest) {
			if !yield(form) {
				return
			}
		}
		if !yield(join(" ", s.writeChange(newest, true), rest)) || newest.addsFirstMembers() {
			return
		}
		if s.len() > 1 {
			rest = cutSign
		}
		yield(join(" ", rare(anyChange), rest))
	}
}

// withOtherKinds returns the forms that show that a list has more than membership changes: "x=1, add n4 …". A list from the
// beginning of the log has its first position: "1/1 … add n4".
func (s *summary) withOtherKinds(newest change) (forms []Text) {
	first, last := s.at(0), s.at(s.len()-1)
	isFromStart := first.Index == 1 && s.data+s.noOps > 0
	add := func(named Text, namesLast, namesAll bool) {
		if isFromStart {
			named = join(" ", writeRange(positionOf(first), positionOf(first)), cutSign, named)
		}
		if !namesAll && !(isFromStart && namesLast) {
			named = join(" ", named, cutSign)
		}
		forms = append(forms, named)
	}
	if len(s.newest) > 0 && len(s.news) == 1 && len(s.changes) <= maxNamed { // a put takes no room from a change
		namesAll := s.data == 1 && s.noOps == 0 && len(s.merged) == 1
		add(s.nameSome([]change{newest}, s.newest[:1]), newest.last == last || s.newest[0] == s.len()-1, namesAll)
	}
	if isFromStart {
		add(s.writeChange(newest, true), newest.last == last, false)
	}
	if isFromStart && newest.last == last { // "add n4 …" would seem to begin with the change
		forms = append(forms, join("", writeRange(positionOf(first), positionOf(first)), cutSign, s.writeChange(newest, true)))
	}
	return forms
}

// withNone returns the forms that name no entry. A single entry keeps its position at any width.
func (s *summary) withNone() ladder {
	forms := []Text{s.writeExtent()}
	if s.len() > 1 && s.noOps == s.len() {
		forms = slices.Insert(forms, 0, join(": ", forms[0], minor(s.phrase("%d no-ops", s.noOps))))
	}
	if s.len() > 1 {
		forms = append(forms, s.countEntries(s.len()), cutSign)
	}
	return slices.Values(forms)
}

// addToEach returns the forms with a text behind each.
func addToEach(forms ladder, separator string, text Text) ladder {
	return func(yield func(Text) bool) {
		for form := range forms {
			if !yield(join(separator, form, text)) {
				return
			}
		}
	}
}

// fitReplacing returns the entries with those that they replace. Only a membership change is more important than these.
func (s *summary) fitReplacing(old replaced, width int) Text {
	note := rare(s.phrase("replaces %s", writeRange(old.first, old.last).String()))
	room := width - s.measure(note) - len(", ")
	all, some := addToEach(s.withAll(room), ", ", note), addToEach(s.withSome(room), ", ", note)
	if len(s.news) > 0 {
		cut := join(" ", s.writeChange(s.news[len(s.news)-1], true), cutSign)
		short := slices.Values([]Text{cut, join(" ", rare(anyChange), cutSign)})
		return s.fit(width, all, some, addToEach(s.withOnlyChanges(), ", ", note), short, s.withNone())
	}
	extent := s.writeExtent()
	short := []Text{join(", ", extent, note), join(" ", extent, note), note, rare(s.phrase("replaces"))}
	return s.fit(width, all, some, slices.Values(short), s.withNone())
}
