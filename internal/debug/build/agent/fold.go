//go:build unix && go1.26

package agent

import (
	"reflect"

	"raftviz/cluster/debuggee/wire"
)

// This file folds and unfolds runs of empty entries: see wire.MinFolded. It uses reflection, because the types of raftpb differ
// between the versions of raft. Those of 3.7 are pointers, and have pointers to their numbers.

// foldNote returns a note with folded entries.
func foldNote(n wire.Note) wire.Note {
	n.Entries = foldEntries(n.Entries)
	if n.State != nil {
		state := *n.State
		state.NewEntries, n.State = foldEntries(state.NewEntries), &state
		for i := range state.NewMessages { // no response has entries
			m := reflect.ValueOf(&state.NewMessages[i].Message).Elem()
			m.Set(foldMessage(reflect.ValueOf(m.Interface())))
		}
	}
	if n.Ready != nil {
		rd := *n.Ready
		rd.Entries, rd.CommittedEntries, n.Ready = foldEntries(rd.Entries), foldEntries(rd.CommittedEntries), &rd
		if messages := reflect.ValueOf(rd.Messages); messages.IsValid() {
			folded := reflect.MakeSlice(messages.Type(), messages.Len(), messages.Len())
			for i := range messages.Len() {
				folded.Index(i).Set(foldMessage(messages.Index(i)))
			}
			reflect.ValueOf(&rd.Messages).Elem().Set(folded)
		}
	}
	return n
}

// foldMessage returns a message with folded entries. It does not change its argument.
func foldMessage(m reflect.Value) reflect.Value {
	fields := reflect.Indirect(m)
	entries := fields.FieldByName("Entries")
	if entries.Len() < wire.MinFolded {
		return m
	}
	folded := reflect.New(fields.Type())
	folded.Elem().Set(fields)
	folded.Elem().FieldByName("Entries").Set(reflect.ValueOf(foldEntries(entries.Interface())))
	if m.Kind() == reflect.Pointer {
		return folded
	}
	return folded.Elem()
}

// entryFields has the indexes of the fields of an Entry.
type entryFields struct{ term, index, kind, data []int }

func fieldsOf(entries reflect.Value) entryFields {
	t := reflect.Indirect(entries.Index(0)).Type()
	indexOf := func(name string) []int {
		f, _ := t.FieldByName(name)
		return f.Index
	}
	return entryFields{indexOf("Term"), indexOf("Index"), indexOf("Type"), indexOf("Data")}
}

// entryHead is what folding needs of an entry.
type entryHead struct {
	term, index uint64
	isEmpty     bool
}

func (f entryFields) headOf(entry reflect.Value) entryHead {
	e := reflect.Indirect(entry)
	isEmpty := e.FieldByIndex(f.data).Len() == 0 && numberIn(e.FieldByIndex(f.kind)) == 0
	return entryHead{numberIn(e.FieldByIndex(f.term)), numberIn(e.FieldByIndex(f.index)), isEmpty}
}

// foldEntries returns a slice of entries with its runs folded. The slice can be nil.
func foldEntries[Entries any](given Entries) Entries {
	entries := reflect.ValueOf(given)
	if !entries.IsValid() || entries.Len() < wire.MinFolded {
		return given
	}
	f, folded := fieldsOf(entries), reflect.Zero(entries.Type())
	for from := 0; from < entries.Len(); {
		first, to := f.headOf(entries.Index(from)), from+1
		for to < entries.Len() && first.isEmpty && f.headOf(entries.Index(to)) == (entryHead{first.term, first.index + uint64(to-from), true}) {
			to++
		}
		if last := entries.Index(to - 1); to-from >= wire.MinFolded {
			folded = reflect.Append(folded, entries.Index(from), last, last)
		} else {
			folded = reflect.AppendSlice(folded, entries.Slice(from, to))
		}
		from = to
	}
	return folded.Interface().(Entries)
}

// unfoldMessage unfolds the entries of a message in place.
func unfoldMessage(m reflect.Value) {
	entries := reflect.Indirect(m).FieldByName("Entries")
	if entries.Len() == 0 {
		return
	}
	f, whole := fieldsOf(entries), reflect.New(entries.Type()).Elem()
	for i := 0; i < entries.Len(); i++ {
		whole.Set(reflect.Append(whole, entries.Index(i)))
		if i+2 >= entries.Len() {
			continue
		}
		first, last := f.headOf(entries.Index(i)), f.headOf(entries.Index(i+1))
		if isFolded := last.isEmpty && last.index > first.index && last == f.headOf(entries.Index(i+2)); isFolded {
			f.appendRun(whole, entries.Index(i), int(last.index-first.index))
			i += 2
		}
	}
	entries.Set(whole)
}

// appendRun appends the empty entries that follow one.
func (f entryFields) appendRun(entries, first reflect.Value, count int) {
	head, like, begin := f.headOf(first), reflect.Indirect(first), entries.Len()
	entries.Grow(count)
	entries.SetLen(begin + count)
	for i := range count {
		e := entries.Index(begin + i)
		if e.Kind() == reflect.Pointer {
			e.Set(reflect.New(like.Type()))
			e = e.Elem()
		}
		e.FieldByIndex(f.kind).Set(like.FieldByIndex(f.kind))
		setNumber(e.FieldByIndex(f.term), head.term)
		setNumber(e.FieldByIndex(f.index), head.index+1+uint64(i))
	}
}

func setNumber(field reflect.Value, value uint64) {
	if field.Kind() == reflect.Pointer {
		field.Set(reflect.ValueOf(new(uint64)))
		field = field.Elem()
	}
	field.SetUint(value)
}
