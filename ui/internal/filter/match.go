package filter

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// Empty reports whether the filter matches every event.
func (f *Filter) Empty() bool {
	return len(f.words)+len(f.nodes)+len(f.terms)+len(f.keys)+len(f.messages) == 0 && !f.kinds.notEmpty
}

// Words returns the words of the filter in lower case.
func (f *Filter) Words() []string { return f.words }

// matchFacts checks everything except the words.
func (f *Filter) matchFacts(s *view.Step, e *view.Event) bool {
	if len(f.nodes) > 0 && !slices.ContainsFunc(f.nodes, func(id view.NodeID) bool { return concerns(e, id) }) {
		return false
	}
	return f.matchSubject(e) && f.matchTerm(s, e)
}

// concerns reports whether an event happened on a node. Losses and delays of a message concern
// both the sender and the receiver.
func concerns(e *view.Event, id view.NodeID) bool {
	if e.Node == id {
		return true
	}
	switch e.Kind {
	case view.Dropped, view.Lost, view.Duplicated, view.Delayed:
		return e.Peer == id
	}
	return false
}

// matchSubject checks the event's kind, its messages and its keys.
func (f *Filter) matchSubject(e *view.Event) bool {
	ofType := func(m *view.Message) bool { return slices.Contains(f.kinds.types, m.Type) }
	// A node takes a Ready before it sends the messages, so kind:MsgApp does not match there.
	if f.kinds.notEmpty && !f.kinds.events[e.Kind] && (e.Kind == view.Took || !hasMessage(e, ofType)) {
		return false
	}
	wanted := func(m *view.Message) bool { return slices.Contains(f.messages, m.ID) }
	// The Count of a Duplicated event is the ID of the copy.
	copied := e.Kind == view.Duplicated && slices.Contains(f.messages, e.CopyID())
	if len(f.messages) > 0 && !copied && !hasMessage(e, wanted) {
		return false
	}
	return len(f.keys) == 0 || slices.ContainsFunc(ranges(e, f.writtenKeys), func(r kv.Range) bool { return slices.ContainsFunc(f.keys, r.Has) })
}

// hasMessage reports whether match returns true for the message of an event, or for a message of
// its Ready.
func hasMessage(e *view.Event, match func(*view.Message) bool) bool {
	if m := e.Message(); m != nil {
		return match(m)
	}
	if rd := e.Ready(); rd != nil {
		return e.Kind != view.SavedWAL && slices.ContainsFunc(rd.Messages, match)
	}
	return false
}

// Keys returns the keys of the store that an event is about: the key of a client's request, or
// the keys in the entries of a message or a Ready. It leaves out deleted ranges of keys.
func Keys(e *view.Event) (keys []string) {
	for _, r := range ranges(e, readingEachOnce()) {
		if r.To == "" {
			keys = append(keys, r.From)
		}
	}
	return keys
}

// ranges returns the same keys as Keys, and ranges of keys.
func ranges(e *view.Event, written keyReader) (keys []kv.Range) {
	if r := e.Request(); r != nil {
		return []kv.Range{{From: r.Key}}
	}
	if entry := e.Entry(); entry != nil {
		return written.add(nil, []raftpb.Entry{*entry})
	}
	if m := e.Message(); m != nil {
		return written.add(nil, m.Entries)
	}
	if rd := e.Ready(); rd != nil {
		// Took is about the whole Ready, SavedWAL about its Entries, and Sent about its Messages.
		if e.Kind != view.Sent {
			keys = written.add(keys, rd.Entries)
		}
		if e.Kind != view.SavedWAL {
			for _, m := range rd.Messages {
				keys = written.add(keys, m.Entries)
			}
		}
		if e.Kind == view.Took {
			keys = written.add(keys, rd.CommittedEntries)
		}
	}
	return keys
}

// keyReader returns the keys that the data of an entry writes.
type keyReader func(data []byte) []kv.Range

// readingEachOnce returns a keyReader that skips data which it has read. The messages of a Ready share the data of its
// entries, and a key can be long.
func readingEachOnce() keyReader {
	read, long := map[*byte]bool{}, []string(nil)
	return func(data []byte) []kv.Range {
		if len(data) == 0 || read[&data[0]] {
			return nil
		}
		read[&data[0]] = true
		if slices.ContainsFunc(long, func(key string) bool { return kv.PutsKey(data, key) }) {
			return nil
		}
		keys := kv.WrittenKeys(data)
		if len(keys) == 1 && keys[0].To == "" && len(keys[0].From) > view.BriefBytes {
			long = append(long, keys[0].From)
		}
		return keys
	}
}

// writtenKeys is a keyReader that cuts a key of a put as soon as it is longer than those of the filter.
func (f *Filter) writtenKeys(data []byte) []kv.Range {
	const largeBytes = 4 << 10 // below this, a copy is cheaper than a failed Peek
	if len(data) > largeBytes {
		longest := slices.MaxFunc(f.keys, func(a, b string) int { return len(a) - len(b) })
		if put, err := kv.Peek(data, len(longest)+1); err == nil {
			return []kv.Range{{From: put.Key}}
		}
	}
	return kv.WrittenKeys(data)
}

// add appends the keys that the entries change to keys, unless keys already has them.
func (written keyReader) add(keys []kv.Range, entries []raftpb.Entry) []kv.Range {
	for i := range entries {
		if entries[i].Type != raftpb.EntryNormal {
			continue
		}
		for _, r := range written(entries[i].Data) {
			if !slices.Contains(keys, r) {
				keys = append(keys, r)
			}
		}
	}
	return keys
}

// matchTerm reports whether the filter has the raft term of an event. This is the term of the
// event's message. For an event without a message, it is the term of the node. A filter without
// terms like term:3 matches every event.
func (f *Filter) matchTerm(s *view.Step, e *view.Event) bool {
	if len(f.terms) == 0 {
		return true
	}
	if m := e.Message(); m != nil {
		return slices.Contains(f.terms, m.Term)
	}
	n := s.View.Node(e.Node)
	return n != nil && slices.Contains(f.terms, n.Term)
}

// rowOf returns the event's row on the screen in lower case, "" if the filter has no words. The row is followed by the
// sentence of a trace if that differs, so that raft's own words, such as "Log:2/4", find the event too.
func (f *Filter) rowOf(e *view.Event, in lang.Language) string {
	if len(f.words) == 0 {
		return ""
	}
	data := func(e *raftpb.Entry) string { return in.Say(view.SayData(e)) }
	text := in.Node(e.Node) + " " + in.Say(e)
	if e.Message() != nil || e.Entry() != nil {
		text = notation.Writer{Say: in.Say, Data: data, Width: grid.Width, Clip: grid.Clip}.Event(e) + " | " + text
	}
	return strings.ToLower(text)
}

// matchWords reports whether a row has all words.
func (f *Filter) matchWords(text string) bool {
	return !slices.ContainsFunc(f.words, func(w string) bool { return !strings.Contains(text, w) })
}
