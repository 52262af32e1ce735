package stepstream

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"math"
	"reflect"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// Encoder writes steps, oldest first. For each step it writes only the values that the step before
// does not have, so a Decoder must read everything from the first step on.
type Encoder struct {
	to io.Writer
	// step is the current step. last has the nodes of the step before.
	step *view.Step
	last []*view.Node
	// now is the current node. was is the same node in the step before, nil if it was not there.
	now, was *view.Node
	graph    graph
	// numbers has the number of each value that was written.
	numbers map[identity]int
	// frame has the values of the current frame, and buffer its bytes.
	frame  []value[any]
	buffer bytes.Buffer
	// err is the first error.
	err error
}

// identity identifies a value by its address. length is the length of a list, and -1 for other
// values.
type identity struct {
	at     any
	length int
}

// NewEncoder returns an Encoder that writes to a writer. Several Encoders can use the same writer,
// one after the other. A Decoder recognises where the next one begins.
func NewEncoder(to io.Writer) *Encoder {
	e := &Encoder{to: to, numbers: map[identity]int{}}
	e.buffer.WriteString(title + version)
	return e
}

// Encode writes a step. After an error the Encoder must not be used any more.
func (e *Encoder) Encode(s *view.Step) error {
	if e.buffer.Len() > 0 {
		e.write()
	}
	e.step = s
	last := view.View{Nodes: e.last}
	for _, n := range s.Nodes {
		e.was, e.now = last.Node(n.ID), n
		e.number(reflect.ValueOf(n))
	}
	e.plain(reflect.ValueOf(s))
	e.flush()
	e.last = s.Nodes
	if now := e.graph.forget(); now != nil {
		for id, n := range e.numbers {
			if e.numbers[id] = now[n]; now[n] == 0 {
				delete(e.numbers, id)
			}
		}
	}
	return e.err
}

// Idle writes an empty frame, which a Decoder skips. This keeps a connection alive.
func (e *Encoder) Idle() error {
	_, err := e.to.Write([]byte{0})
	return err
}

// number returns the number of the value that v points to. It writes the value if it is new.
// nil and empty lists have the number 0.
func (e *Encoder) number(v reflect.Value) int {
	if v.Kind() == reflect.Interface {
		v = e.plainArgument(v.Elem())
		if v.IsValid() && v.Kind() != reflect.Pointer {
			box := reflect.New(v.Type())
			box.Elem().Set(v)
			v = box
		}
	}
	if !v.IsValid() || v.IsNil() || v.Kind() == reflect.Slice && v.Len() == 0 {
		return 0
	}
	id := identity{length: -1}
	if v.Kind() == reflect.Slice {
		id = identity{v.Index(0).Addr().Interface(), v.Len()}
	} else {
		id.at = v.Interface()
	}
	n := e.numbers[id]
	if n != 0 {
		return n
	}
	switch of := v.Interface().(type) {
	case *view.Log:
		n = e.log(of)
	case *kv.State:
		n = e.store(of)
	case *raftpb.Entry:
		n = e.entries(v, []raftpb.Entry{*of})
	case []raftpb.Entry:
		n = e.entries(v, of)
	case *view.Snapshot:
		n = e.snapshot(of)
	default:
		n = e.plain(v)
	}
	e.numbers[id] = n
	return n
}

// plainArgument converts an argument of a text to a type that can be written. It converts integers
// to int64, and other values that the format does not have to their text.
func (e *Encoder) plainArgument(v reflect.Value) reflect.Value {
	switch {
	case !v.IsValid() || formOfArgument(v.Type()) != nil:
		return v
	case v.Type().NumMethod() == 0 && v.CanInt():
		return reflect.ValueOf(v.Int())
	case v.Type().NumMethod() == 0 && v.CanUint() && v.Uint() <= math.MaxInt64:
		return reflect.ValueOf(int64(v.Uint()))
	}
	return reflect.ValueOf(fmt.Sprint(v.Interface()))
}

// add adds a value to the frame and returns its number.
func (e *Encoder) add(form int, data any, refs ...int) int {
	e.frame = append(e.frame, value[any]{Type: form, Data: data})
	e.graph.refs = append(e.graph.refs, refs)
	return len(e.graph.refs)
}

// plain writes a value according to its form, after the values that it points to.
func (e *Encoder) plain(v reflect.Value) int {
	f := formOf[v.Type()]
	if f == nil {
		e.err = fmt.Errorf("a step points to a %v, which has no form", v.Type())
		return 0
	}
	data := reflect.New(f.data).Elem()
	var refs []int
	link := func(to, from reflect.Value) {
		n := e.number(from)
		to.SetInt(int64(n))
		refs = append(refs, n)
	}
	if v.Kind() == reflect.Pointer {
		convert(data, v.Elem(), link)
	} else {
		data.Set(reflect.MakeSlice(f.data, v.Len(), v.Len()))
		for i := range v.Len() {
			convert(data.Index(i), v.Index(i), link)
		}
	}
	return e.add(f.number, data.Addr().Interface(), refs...)
}

// entries writes a list of entries, or a single entry if v is a pointer. If a log of the step has
// them, it writes only their position there.
func (e *Encoder) entries(v reflect.Value, list []raftpb.Entry) int {
	for _, n := range e.step.Nodes {
		if n.Log.Has(list) {
			if log := e.numbers[identity{n.Log, -1}]; log != 0 {
				part := sliceValue{Log: log, Index: list[0].Index}
				if v.Kind() == reflect.Slice {
					part.Count = len(list)
				}
				return e.add(sliceForm, part)
			}
		}
	}
	return e.plain(v)
}

// log writes the differences between a node's log and its log in the step before.
func (e *Encoder) log(now *view.Log) int {
	v, next := logValue{Last: now.Last(), Compacted: now.Compacted, CompactedTerm: now.CompactedTerm}, now.First()
	if e.was != nil && follows(e.was.Log, now) {
		v.Base, next = e.numbers[identity{e.was.Log, -1}], now.DiffersAt(e.was.Log)
	}
	for next <= now.Last() {
		count, size := 0, 0
		for ; next+uint64(count) <= now.Last() && count < maxList && size < partBytes; count++ {
			size += len(now.Entry(next+uint64(count)).Data) + 32
		}
		v.Entries = append(v.Entries, e.number(reflect.ValueOf(now.Slice(next, count))))
		if next += uint64(count); next <= now.Last() {
			e.flush()
		}
	}
	return e.add(logForm, v)
}

// follows reports whether a log can be made from an older one by writing entries and compacting.
func follows(old, now *view.Log) bool {
	return now.Compacted >= old.Compacted && now.Compacted <= old.Last() && now.CompactedTerm == old.Term(now.Compacted)
}

// store writes the entries that the node has applied to its store in this step. If it has applied
// none, for example after a snapshot, store writes the whole content.
func (e *Encoder) store(now *kv.State) int {
	var v storeValue
	if _, put := now.Last(); put && e.was != nil && e.was.KV != nil {
		v.Base = e.numbers[identity{e.was.KV, -1}]
		for _, event := range e.step.Events {
			if event.Kind == view.Applied && event.Node == e.now.ID {
				v.Applied = append(v.Applied, e.number(reflect.ValueOf(event.Entry())))
			}
		}
		if len(v.Applied) > 0 {
			return e.add(storeForm, v)
		}
	}
	content, size := map[string]string{}, 0
	for key, value := range now.All {
		if size > partBytes || len(content) == maxList {
			v.Content = append(v.Content, e.add(contentForm, content))
			e.flush()
			content, size = map[string]string{}, 0
		}
		content[key] = value
		size += len(key) + len(value) + 16
	}
	v.Base, v.Content = 0, append(v.Content, e.add(contentForm, content))
	return e.add(storeForm, v)
}

// snapshot writes a large snapshot in a frame of its own. If it is too large for a frame, its
// data is left out.
func (e *Encoder) snapshot(s *view.Snapshot) int {
	if len(s.Data) > maxFrame-partBytes {
		short := *s
		short.Data, s = nil, &short
	}
	if len(s.Data) > partBytes {
		e.flush()
		defer e.flush()
	}
	return e.plain(reflect.ValueOf(s))
}

// flush writes the values since the last frame as a frame.
func (e *Encoder) flush() {
	e.err = cmp.Or(e.err, encoding.MarshalToBuffer(e.frame, &e.buffer))
	clear(e.frame)
	e.frame = e.frame[:0]
	e.write()
}

// write writes the bytes in the buffer as a frame.
func (e *Encoder) write() {
	defer e.buffer.Reset()
	if e.err == nil && e.buffer.Len() > maxFrame {
		e.err = fmt.Errorf("step %d has a frame of %d bytes; allowed are %d", e.step.View.Step, e.buffer.Len(), maxFrame)
	}
	for _, part := range [][]byte{binary.AppendUvarint(nil, uint64(e.buffer.Len())), e.buffer.Bytes()} {
		if e.err == nil {
			_, e.err = e.to.Write(part)
		}
	}
}
