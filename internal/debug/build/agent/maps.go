//go:build unix && go1.26

package agent

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/debuggee/wire"
)

// This file reads the lasting maps that have strings as keys.

// listing has the keys of a map that raftviz knows. Of a large map it keeps the first ones that it has seen, so that they stay the same.
type listing struct {
	items  []item
	hasKey map[string]bool
	// length and writes are the map's length and writeCount at the last complete look.
	length, writes int
}

// item is a key with a copy of its element, and the text of that.
type item struct {
	key, element reflect.Value
	text         string
}

var (
	listings = map[string]*listing{}
	// writeCount grows with each statement that can have changed a map.
	writeCount = 1
)

// smallMap is the size up to which each command reads a map. For larger ones, the time would grow with the square of the puts.
const smallMap = 32

// countWrite gets a statement that has run, or still runs. It can be nil.
func countWrite(s *site) {
	if s != nil && (s.usesMap || len(s.Writes) > 0) {
		writeCount++
	}
}

// changedMaps returns each such map, with its changes since the last call.
func (r *reader) changedMaps() (all []wire.Map) {
	for _, f := range frames {
		if f.writes != nil && f.writes.usesMap {
			countWrite(f.writes)
		}
	}
	now := map[string]*listing{}
	for _, l := range r.listLasting() {
		t := l.value.Type()
		if t.Kind() != reflect.Map || t.Key().Kind() != reflect.String || !isPlain(t.Elem()) && t.Elem().Kind() != reflect.Interface {
			continue
		}
		if now[l.Name] = listings[l.Name]; now[l.Name] == nil {
			now[l.Name] = &listing{hasKey: map[string]bool{}}
		}
		m := wire.Map{Name: l.Name, Set: map[string]string{}}
		m.IsUnreadable = !r.try(func() {
			if v := r.find(&l); v.IsValid() && r.mayRead(wire.Elements) {
				now[l.Name].update(r, exported(v), &m)
			}
		})
		all = append(all, m)
	}
	listings = now
	return all
}

// copyItems returns the elements of the listed keys, and all other items if the listing has room for some.
func (l *listing) copyItems(m reflect.Value) (elements []reflect.Value, others []item) {
	kept := 0
	for _, it := range l.items {
		element := m.MapIndex(it.key.Convert(m.Type().Key())) // the name can mean a map of another type now
		if element.IsValid() {
			kept++
		}
		elements = append(elements, element)
	}
	for all := m.MapRange(); kept < wire.MaxListedKeys && kept+len(others) < m.Len() && all.Next(); {
		if key := all.Key(); !l.hasKey[key.String()] {
			others = append(others, item{key: key, element: all.Value()})
		}
	}
	return elements, others
}

// update reads a map, and notes the changes. It quotes the keys, because JSON would damage bytes that are no text.
func (l *listing) update(r *reader, m reflect.Value, changes *wire.Map) {
	if changes.Len = m.Len(); changes.Len > smallMap && changes.Len == l.length && l.writes == writeCount {
		return
	}
	var elements []reflect.Value
	var others []item
	if !r.copyFromMap(m, func() { changes.Len = m.Len(); elements, others = l.copyItems(m) }) {
		return
	}
	read := func(it *item, element reflect.Value) {
		if element.Kind() == reflect.String && it.element.Equal(element) {
			return
		}
		if text := r.itemText(element, 0); !r.isBlocked {
			if text != it.text {
				changes.Set[strconv.Quote(it.key.String())] = text
			}
			it.element, it.text = element, text
		}
	}
	for i := range l.items {
		it := &l.items[i]
		if element := elements[i]; element.IsValid() {
			read(it, element)
		} else {
			changes.Deleted = append(changes.Deleted, strconv.Quote(it.key.String()))
			delete(l.hasKey, it.key.String())
		}
	}
	if changes.Deleted != nil {
		l.items = slices.DeleteFunc(l.items, func(it item) bool { return !l.hasKey[it.key.String()] })
	}
	// Go's order of the keys differs in each run.
	slices.SortFunc(others, func(a, b item) int { return strings.Compare(a.key.String(), b.key.String()) })
	for _, it := range others[:min(len(others), wire.MaxListedKeys-len(l.items))] {
		l.items, l.hasKey[it.key.String()] = append(l.items, item{key: it.key}), true
		read(&l.items[len(l.items)-1], it.element)
	}
	if !r.isBlocked {
		l.length, l.writes = changes.Len, writeCount
	}
}
