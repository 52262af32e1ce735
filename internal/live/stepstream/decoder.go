package stepstream

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"reflect"
	"strings"

	"github.com/fxamacker/cbor/v2"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Decoder reads the steps that an Encoder wrote. The input may be hostile.
type Decoder struct {
	from  *bufio.Reader
	frame bytes.Buffer
	// last is the last step that was read, nil for none.
	last  *view.Step
	graph graph
	// values has the value with number n at index n-1.
	values []any
	// Messages has the messages in the last step that were in no step before it.
	Messages []*view.Message
	// refs has the numbers of the values that the current value points to.
	refs []int
	// room is the number of bytes of memory that the remaining values of the frame can take.
	room int
	// begun is set after the header was read.
	begun bool
}

// NewDecoder returns a Decoder that reads from a reader. It may read more than it needs.
func NewDecoder(from io.Reader) *Decoder { return &Decoder{from: bufio.NewReaderSize(from, 1<<16)} }

// Decode returns the next step. The step shares the values that did not change with the step
// before. begins is set if the step is the first one of an Encoder, so that steps may be missing
// before it. At the end the error is io.EOF. After an error the Decoder must not be used any more.
func (d *Decoder) Decode() (s *view.Step, begins bool, err error) {
	d.Messages = nil
	for {
		frame, err := d.read()
		if err != nil {
			return nil, false, err
		}
		theirs, header := bytes.CutPrefix(frame, []byte(title))
		switch {
		case header && string(theirs) != version:
			return nil, false, fmt.Errorf("the stream has format version %.20q, and this raftviz reads %q; both processes need the same version of raftviz", theirs, version)
		case header:
			*d = Decoder{from: d.from, begun: true}
		case len(frame) == 0:
		case !d.begun:
			return nil, false, errors.New("the stream does not begin with its header")
		default:
			if s, err = d.take(frame); s != nil || err != nil {
				begins, d.last = d.last == nil, s
				return s, begins, err
			}
		}
	}
}

// read reads a frame. It allocates memory only for bytes that have arrived.
func (d *Decoder) read() ([]byte, error) {
	length, err := binary.ReadUvarint(d.from)
	if err != nil {
		return nil, err
	}
	if length > maxFrame {
		return nil, fmt.Errorf("a frame has %d bytes; allowed are %d", length, maxFrame)
	}
	d.frame.Reset()
	if _, err := io.CopyN(&d.frame, d.from, int64(length)); err != nil {
		return nil, io.ErrUnexpectedEOF
	}
	return d.frame.Bytes(), nil
}

// take decodes the values of a frame. It returns the step, nil if the frame has none.
func (d *Decoder) take(frame []byte) (*view.Step, error) {
	var list []value[cbor.RawMessage]
	if err := decoding.Unmarshal(frame, &list); err != nil {
		return nil, err
	}
	d.room = 1<<20 + 16*len(frame)
	for i, w := range list {
		d.refs = nil
		v, err := d.value(w.Type, w.Data)
		if err == nil {
			err = check(v)
		}
		if text, ok := v.(*say.Text); ok && err == nil {
			d.measure(text)
		}
		if err == nil && d.room < 0 {
			err = errors.New("it takes too much memory")
		}
		if err != nil {
			return nil, fmt.Errorf("value %d: %w", len(d.values)+1, err)
		}
		d.values = append(d.values, v)
		d.graph.refs = append(d.graph.refs, d.refs)
		switch v := v.(type) {
		case *view.Message:
			d.Messages = append(d.Messages, v)
		case *view.Step:
			if i < len(list)-1 {
				return nil, errors.New("a frame has values after its step")
			}
			if err := checkStep(d.last, v); err != nil {
				return nil, err
			}
			d.forget()
			return v, nil
		}
	}
	return nil, nil
}

// measure subtracts the length of the printed text from d.room. A text can contain another one many
// times, so a few bytes of input can become a text that is too long for the memory.
func (d *Decoder) measure(text *say.Text) {
	d.countTexts(text, 1)
	verbs := strings.Count(text.Format, "%")
	for _, arg := range text.Args {
		if d.room < 0 {
			return // it is not safe to print the argument
		}
		d.room -= (1 + verbs) * len(fmt.Sprint(arg))
	}
}

// countTexts subtracts one byte from d.room for each text that is printed with a value, and for each
// argument of this text. times says how often the value is printed. countTexts itself prints nothing.
func (d *Decoder) countTexts(value any, times int) {
	if v, ok := value.(*view.Violation); ok {
		value = v.WithCause(v.Text)
	}
	text, ok := value.(*say.Text)
	if !ok || text == nil || d.room < 0 {
		return
	}
	d.room -= times * (1 + len(text.Args))
	for _, arg := range text.Args {
		d.countTexts(arg, times*(1+strings.Count(text.Format, "%")))
	}
}

// forget drops the values that the Encoder has dropped after this step.
func (d *Decoder) forget() {
	for n, now := range d.graph.forget() {
		if now != 0 {
			d.values[now-1] = d.values[n-1]
		}
	}
	clear(d.values[len(d.graph.refs):])
	d.values = d.values[:len(d.graph.refs)]
}

// refer returns the values with these numbers, which must be of type T.
func refer[T any](d *Decoder, numbers ...int) ([]T, error) {
	values := make([]T, len(numbers))
	for i, n := range numbers {
		ok := n > 0 && n <= len(d.values)
		if ok {
			values[i], ok = d.values[n-1].(T)
		}
		if !ok {
			return nil, fmt.Errorf("value %d does not exist, or is no %v", n, reflect.TypeFor[T]())
		}
	}
	return values, nil
}

// value decodes a value. form is the index of its form.
func (d *Decoder) value(form int, data []byte) (any, error) {
	switch {
	case form == logForm:
		return derive(data, d.log)
	case form == storeForm:
		return derive(data, d.store)
	case form == sliceForm:
		return derive(data, d.slice)
	case form == contentForm:
		return derive(data, func(content map[string]string) (any, error) { return content, nil })
	case form < 0 || form >= len(forms):
		return nil, fmt.Errorf("form %d does not exist", form)
	}
	return d.plain(forms[form], data)
}

// derive decodes the instructions for a derived value, and calls build to make the value.
func derive[D any](data []byte, build func(D) (any, error)) (any, error) {
	var d D
	if err := decoding.Unmarshal(data, &d); err != nil {
		return nil, err
	}
	return build(d)
}

// plain decodes a value that Encoder.plain has written.
func (d *Decoder) plain(f *form, data []byte) (any, error) {
	from := reflect.New(f.data)
	err := decoding.Unmarshal(data, from.Interface())
	if err != nil {
		return nil, err
	}
	from = from.Elem()
	if !inRange(from) {
		return nil, errors.New("a number is out of range")
	}
	link := func(to, from reflect.Value) {
		n := int(from.Int())
		if n > len(d.values) || !reflect.TypeOf(d.values[n-1]).AssignableTo(to.Type()) {
			err = fmt.Errorf("value %d does not exist, or is no %v", n, to.Type())
			return
		}
		v := reflect.ValueOf(d.values[n-1])
		if to.Kind() == reflect.Interface && v.Kind() == reflect.Pointer && v.Elem().Kind() != reflect.Struct {
			v = v.Elem() // the subject itself is no pointer
		}
		to.Set(v)
		d.refs = append(d.refs, n)
	}
	if f.of.Kind() == reflect.Pointer {
		v := reflect.New(f.of.Elem())
		convert(v.Elem(), from, link)
		return v.Interface(), err
	}
	d.room -= from.Len() * int(f.of.Elem().Size())
	v := reflect.MakeSlice(f.of, from.Len(), from.Len())
	for i := range from.Len() {
		convert(v.Index(i), from.Index(i), link)
	}
	return v.Interface(), err
}

// slice returns a list of entries of a log, or a pointer to a single entry if from.Count is 0.
func (d *Decoder) slice(from sliceValue) (any, error) {
	logs, err := refer[*view.Log](d, from.Log)
	if err != nil {
		return nil, err
	}
	first, last := logs[0].Entry(from.Index), logs[0].Entry(from.Index+uint64(max(from.Count, 1))-1)
	switch {
	case from.Count < 0 || from.Count > maxList || first == nil || last == nil:
		return nil, fmt.Errorf("the log has no %d entries from %d on", from.Count, from.Index)
	case from.Count == 0:
		return first, nil
	}
	return logs[0].Slice(from.Index, from.Count), nil
}

// log makes a log from an older one or from nothing.
func (d *Decoder) log(from logValue) (any, error) {
	d.room -= 1 << 14 // a log allocates large arrays for its entries
	log := view.NewLog(from.Compacted, from.CompactedTerm)
	if from.Base != 0 {
		bases, err := refer[*view.Log](d, from.Base)
		if err != nil {
			return nil, err
		}
		log = bases[0]
	}
	lists, err := refer[[]raftpb.Entry](d, from.Entries...)
	if err != nil {
		return nil, err
	}
	for _, list := range lists {
		for i, e := range list {
			if e.Index < log.First() || e.Index > log.Last()+1 || i > 0 && e.Index != log.Last()+1 {
				return nil, fmt.Errorf("entry %d does not follow %d", e.Index, log.Last())
			}
			log = log.Append(e)
		}
	}
	if from.Last > log.Last() || from.Compacted < log.Compacted || from.Compacted > from.Last {
		return nil, fmt.Errorf("a log cannot have entries %d to %d", from.Compacted+1, from.Last)
	}
	return log.UpTo(from.Last).Compact(from.Compacted, from.CompactedTerm), nil
}

// store makes a store from an older one or from its content.
func (d *Decoder) store(from storeValue) (any, error) {
	contents, err := refer[map[string]string](d, from.Content...)
	if err != nil {
		return nil, err
	}
	if from.Base == 0 {
		all := map[string]string{}
		for _, content := range contents {
			maps.Copy(all, content)
		}
		return kv.NewState(all), nil
	}
	bases, err := refer[*kv.State](d, from.Base)
	if err != nil {
		return nil, err
	}
	applied, err := refer[*raftpb.Entry](d, from.Applied...)
	if err != nil {
		return nil, err
	}
	store := bases[0]
	for _, e := range applied {
		if store, err = store.Apply(e.Data); err != nil {
			return nil, err
		}
	}
	return store, nil
}
