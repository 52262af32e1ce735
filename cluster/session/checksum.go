package session

import (
	"encoding/json"
	jsonv2 "encoding/json/v2"
	"fmt"
	"hash/crc32"
	"io"
	"reflect"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// stateSum returns a checksum of the cluster. It covers all fields, logs and stores. It changes with the fields of a
// view, so it must not be stored.
func stateSum(v *view.View) uint32 {
	h := crc32.NewIEEE()
	writeJSON(h, []any{v, contents(v)})
	return h.Sum32()
}

// sum returns the checksum of the fields that the layout covers, and of all logs and stores. It is the CRC of a line
// of JSON.
func (l *layout) sum(v *view.View) uint32 {
	covered := v.WithDropped().WithLastSeen()
	covered.Violations = nil
	for _, found := range v.Violations {
		if found.Property <= lastCoveredProperty {
			covered.Violations = append(covered.Violations, found)
		}
	}
	h := crc32.NewIEEE()
	l.write(h, reflect.ValueOf([]any{covered, contents(&covered)}))
	fmt.Fprintln(h)
	return h.Sum32()
}

// matches reports whether a view has a saved checksum. JSON tells a nil list from an empty one, but for the requests and
// the messages this depends only on how the last element was removed. So both forms count.
func (l *layout) matches(v *view.View, saved uint32) bool {
	same := *v
	for _, same.Requests = range equalLists(v.Requests) {
		for _, same.Messages = range equalLists(v.Messages) {
			if l.sum(&same) == saved {
				return true
			}
		}
	}
	return false
}

// equalLists returns the list, or both forms of an empty one.
func equalLists[T any](list []T) [][]T {
	if len(list) == 0 {
		return [][]T{nil, {}}
	}
	return [][]T{list}
}

// write writes a value as encoding/json does, but only the fields that the layout covers.
func (l *layout) write(w io.Writer, v reflect.Value) {
	names, listed := l.fields[v.Type()]
	isPointer := v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface
	isList := v.Kind() == reflect.Slice && v.Type().Elem().Kind() != reflect.Uint8 // JSON has bytes as a string
	switch {
	case listed:
		l.writeFields(w, v, names)
	case isPointer && !v.IsNil():
		l.write(w, v.Elem())
	case isList && !v.IsNil():
		l.writeList(w, v)
	default:
		writeJSON(w, v.Interface())
	}
}

func (l *layout) writeFields(w io.Writer, v reflect.Value, names []string) {
	if text, ok := reflect.TypeAssert[say.Text](v); ok && l.sentence != nil {
		v = reflect.ValueOf(l.sentence(text))
	}
	fmt.Fprint(w, "{")
	for i, name := range names {
		if i > 0 {
			fmt.Fprint(w, ",")
		}
		fmt.Fprintf(w, "%q:", name)
		l.write(w, v.FieldByName(name))
	}
	fmt.Fprint(w, "}")
}

func (l *layout) writeList(w io.Writer, v reflect.Value) {
	fmt.Fprint(w, "[")
	for i := range v.Len() {
		if i > 0 {
			fmt.Fprint(w, ",")
		}
		l.write(w, v.Index(i))
	}
	fmt.Fprint(w, "]")
}

// storedJSON has the options for the JSON that a saved checksum covers.
var storedJSON = jsonv2.JoinOptions(json.DefaultOptionsV1(),
	jsonv2.WithMarshalers(jsonv2.MarshalFunc(func(s string) ([]byte, error) { return kv.QuoteJSON(s), nil })))

func writeJSON(w io.Writer, value any) {
	data, err := jsonv2.Marshal(value, storedJSON)
	if err != nil {
		panic(err) // JSON can represent every value in a view
	}
	_, _ = w.Write(data) // w is a hash, which returns no error
}

// content has the log and the store of a node. The JSON of a view omits them, because they are in
// private fields.
type content struct {
	Log   []raftpb.Entry
	Store json.RawMessage
}

func contents(v *view.View) []content {
	all := make([]content, len(v.Nodes))
	for i, n := range v.Nodes {
		for at := n.Log.First(); at <= n.Log.Last(); at++ {
			all[i].Log = append(all[i].Log, *n.Log.Entry(at))
		}
		all[i].Store = n.KV.JSON()
	}
	return all
}
