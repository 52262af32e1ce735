package stepstream

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"reflect"
	"strings"

	"github.com/fxamacker/cbor/v2"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// A stream is a sequence of frames. A frame has its length in bytes, as a varint, and a CBOR array
// of values. The last value is a step. If the new values of a step do not fit into one frame,
// frames without a step come before it. The first frame is the header: title and version. A reader
// ignores empty frames.

// value is a step, or a value that steps point to. Values are numbered from 1, in the order in
// which they are written. A value comes after the values that it points to.
type value[D any] struct {
	_ struct{} `cbor:",toarray"`
	// Type is the number of the value's form.
	Type int
	// Data is the value. It has the numbers of other values instead of pointers to them.
	Data D
}

// Derived values are written as instructions to make them from other values.
type (
	// logValue makes a log. Begin with the log that has the number Base, or with an empty log if
	// Base is 0. Append the lists of Entries, which may overwrite entries. Then remove the entries
	// after Last and those up to Compacted.
	logValue struct {
		_                              struct{} `cbor:",toarray"`
		Base                           int
		Entries                        []int
		Last, Compacted, CompactedTerm uint64
	}
	// storeValue makes a store. Begin with the store that has the number Base, and apply the
	// entries Applied. If Base is 0, the store has the keys and values of the maps Content.
	storeValue struct {
		_                struct{} `cbor:",toarray"`
		Base             int
		Applied, Content []int
	}
	// sliceValue is a list of Count entries of the log with the number Log, from Index on. If Count
	// is 0, it is a pointer to the single entry at Index.
	sliceValue struct {
		_     struct{} `cbor:",toarray"`
		Log   int
		Index uint64
		Count int
	}
)

// form describes how values of a type are written. The type is a pointer or a list.
type form struct {
	// number is the form's index in forms.
	number int
	of     reflect.Type
	// data is the type of value.Data.
	data reflect.Type
}

// forms has a form for each type that a step can point to. Its first elements are nil, because
// their numbers are those of the derived values.
var (
	forms  = make([]*form, firstForm)
	formOf = map[reflect.Type]*form{}
)

const (
	logForm = iota
	storeForm
	sliceForm
	contentForm
	firstForm
)

// subjects has the types that an interface in a step can hold, such as the subject of an event. For a
// type that is no pointer, it has a pointer to this type.
var subjects = []reflect.Type{
	reflect.TypeFor[*view.Message](), reflect.TypeFor[*view.Ready](), reflect.TypeFor[*view.Request](),
	reflect.TypeFor[*view.Violation](), reflect.TypeFor[*raftpb.Entry](),
	reflect.TypeFor[*view.Role](), reflect.TypeFor[*view.Stage](), reflect.TypeFor[*view.Timer](), reflect.TypeFor[*rule.Rule](), reflect.TypeFor[*view.Start](),
	reflect.TypeFor[*say.Text](), reflect.TypeFor[*view.NodeID](), reflect.TypeFor[*int64](), reflect.TypeFor[*string](),
	reflect.TypeFor[*view.Lane](), reflect.TypeFor[*view.Rejection](),
}

// version identifies the format. It has a checksum of the types, so it changes with them. The
// number at its beginning is for other changes.
var version = func() string {
	addForms(reflect.TypeFor[*view.Step]())
	sum := crc32.NewIEEE()
	for _, f := range forms[firstForm:] {
		fmt.Fprintln(sum, f.of, f.data)
	}
	return fmt.Sprintf("2.%d.%x", view.NumEventKinds(), sum.Sum32())
}()

// formOfArgument returns the form in which a value of an interface is written, nil if its type has none.
func formOfArgument(t reflect.Type) *form {
	return cmp.Or(formOf[t], formOf[reflect.PointerTo(t)])
}

// addForms adds a form for a type, and for all types that its values can point to.
func addForms(t reflect.Type) {
	if formOf[t] != nil || t == reflect.TypeFor[*view.Log]() || t == reflect.TypeFor[*kv.State]() {
		return
	}
	f := &form{number: len(forms), of: t}
	forms = append(forms, f)
	formOf[t] = f
	f.data = wireType(t.Elem())
	if t.Kind() == reflect.Slice {
		f.data = reflect.SliceOf(f.data)
	}
}

// wireType returns the type in the stream for t. A struct becomes a struct with the same fields.
// CBOR writes the position of a field instead of its name, and omits zero fields. A pointer becomes
// the number of the value.
func wireType(t reflect.Type) reflect.Type {
	switch {
	case t.Kind() == reflect.Struct:
		fields := make([]reflect.StructField, t.NumField())
		for i := range fields {
			tag := fmt.Sprintf(`cbor:"%d,keyasint,omitzero"`, i)
			fields[i] = reflect.StructField{Name: exportedName(t.Field(i)), Type: wireType(t.Field(i).Type), Tag: reflect.StructTag(tag)}
		}
		return reflect.StructOf(fields)
	case t.Kind() == reflect.Interface:
		for _, subject := range subjects {
			addForms(subject)
		}
		return reflect.TypeFor[int]()
	case points(t):
		addForms(t)
		return reflect.TypeFor[int]()
	}
	return t
}

// subjectIndex is the index of the subject in view.Event, which is the only private field that a stream contains.
var subjectIndex = reflect.TypeFor[view.Event]().NumField() - 1

// exportedName returns the name of a field with a capital first letter.
func exportedName(f reflect.StructField) string { return strings.ToUpper(f.Name[:1]) + f.Name[1:] }

// field is v.Field(i), but can also read and set the subject of an event.
func field(v reflect.Value, i int) reflect.Value {
	if i == subjectIndex && v.Type() == reflect.TypeFor[view.Event]() {
		return v.Addr().Interface().(*view.Event).SubjectField()
	}
	return v.Field(i)
}

// points reports whether t is written as the number of a value. This is so for pointers,
// interfaces, and lists of structs, pointers or interfaces.
func points(t reflect.Type) bool {
	kind := t.Kind()
	if kind == reflect.Slice {
		kind = t.Elem().Kind()
		return kind == reflect.Struct || kind == reflect.Pointer || kind == reflect.Interface
	}
	return kind == reflect.Pointer || kind == reflect.Interface
}

// convert copies a value to a value of its wire type, or the other way round. It calls link where
// one of them has a pointer and the other a number.
func convert(to, from reflect.Value, link func(to, from reflect.Value)) {
	switch {
	case from.IsZero():
	case from.Kind() == reflect.Struct:
		for i := range from.NumField() {
			convert(field(to, i), field(from, i), link)
		}
	case to.Type() == from.Type():
		to.Set(from)
	default:
		link(to, from)
	}
}

// graph says which values point to which others. The Encoder and the Decoder have the same graph,
// so they forget the same values.
type graph struct {
	// refs has for the value with number n, at index n-1, the numbers of the values that it points
	// to.
	refs [][]int
	// limit is the number of values up to which forget drops nothing.
	limit int
}

// minLimit is the minimum of graph.limit.
const minLimit = 1024

// forget drops all values that cannot be reached from the newest one, and numbers the others again.
// It returns the new number of each value by its old number, 0 for a dropped one. If there are not
// more values than the limit, it does nothing and returns nil.
func (g *graph) forget() []int {
	if len(g.refs) <= max(g.limit, minLimit) {
		return nil
	}
	numbers := make([]int, len(g.refs)+1)
	numbers[len(g.refs)] = 1
	for n := len(g.refs); n > 0; n-- {
		if numbers[n] != 0 {
			for _, ref := range g.refs[n-1] {
				numbers[ref] = 1
			}
		}
	}
	kept := 0
	numbers[0] = 0
	for n, refs := range g.refs {
		if numbers[n+1] == 0 {
			continue
		}
		for i, ref := range refs {
			refs[i] = numbers[ref]
		}
		g.refs[kept] = refs
		kept++
		numbers[n+1] = kept
	}
	g.refs, g.limit = g.refs[:kept], 2*kept
	return numbers
}

const (
	// maxFrame is the maximum size of a frame in bytes. maxList is the maximum length of a list.
	maxFrame = 16 << 20
	maxList  = 1 << 16
	// partBytes is the approximate size at which logs and stores are split into frames.
	partBytes = 1 << 19
)

// title is the beginning of the header. The version comes after it.
const title = "raftviz steps, version "

var encoding, decoding = func() (cbor.UserBufferEncMode, cbor.DecMode) {
	enc, err := cbor.EncOptions{}.UserBufferEncMode()
	if err != nil {
		panic(err)
	}
	dec, err := cbor.DecOptions{
		MaxArrayElements: maxList, MaxMapPairs: maxList, MaxNestedLevels: 16,
		IndefLength: cbor.IndefLengthForbidden, TagsMd: cbor.TagsForbidden,
		UTF8: cbor.UTF8DecodeInvalid, // keys and values can have any bytes
	}.DecMode()
	if err != nil {
		panic(err)
	}
	return enc, dec
}()
