package steps

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// fillAll gives a value to each field that v has or points to. It ends at the depth 0, because types can contain themselves.
func fillAll(v reflect.Value, depth int) {
	switch {
	case depth == 0 || v.Type() == reflect.TypeFor[*view.Log]() || v.Type() == reflect.TypeFor[*kv.State]():
	case v.CanInt():
		v.SetInt(1)
	case v.CanUint():
		v.SetUint(1)
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.String:
		v.SetString("x")
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fillAll(v.Elem(), depth-1)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fillAll(v.Index(0), depth)
	case v.Kind() == reflect.Array:
		fillAll(v.Index(0), depth)
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fillAll(v.Field(i), depth)
		}
	}
}

// writtenNumbers returns the header of a stream, and the numbers that lead to each form and field in it: "11", "11 2",
// "11 2 0".
func writtenNumbers(t *testing.T, stream []byte) (header string, paths map[string]bool) {
	paths = map[string]bool{}
	var add func(path string, data any)
	add = func(path string, data any) {
		paths[path] = true
		switch data := data.(type) {
		case []any:
			for _, element := range data {
				add(path, element)
			}
		case map[any]any:
			for key, field := range data {
				add(fmt.Sprint(path, " ", key), field)
			}
		}
	}
	for len(stream) > 0 {
		length, n := binary.Uvarint(stream)
		frame := stream[n:][:length]
		stream = stream[n+len(frame):]
		if header == "" {
			header = string(frame)
			continue
		}
		var values []value[any]
		if err := cbor.Unmarshal(frame, &values); err != nil {
			t.Fatal(err)
		}
		for _, v := range values {
			if v.Type >= firstForm {
				add(fmt.Sprint(v.Type), v.Data)
			}
		}
	}
	return header, paths
}

// numbersOfF015e866 returns the paths that f015e866 knows, as writtenNumbers does.
func numbersOfF015e866(t *testing.T) map[string]bool {
	known, number := map[string]bool{}, regexp.MustCompile(`(\d+):`)
	for _, line := range releasedNumbers(t, "f015e866") {
		var path []string
		for _, match := range number.FindAllStringSubmatch(line, -1) {
			path = append(path, match[1])
			known[strings.Join(path, " ")] = true
		}
	}
	return known
}

// The step has all fields of today's types, so the test also covers those that are added later.
func TestReleasedReadersGetOnlyTheFieldsThatTheyKnow(t *testing.T) {
	var s view.Step
	fillAll(reflect.ValueOf(&s).Elem(), 5)
	for _, f := range forms[firstForm+1:] { // all but the step itself
		if f.of.Kind() == reflect.Pointer {
			argument := reflect.New(f.of).Elem()
			fillAll(argument, 2)
			s.Events[0].Reason.Args = append(s.Events[0].Reason.Args, argument.Interface())
		}
	}
	known := numbersOfF015e866(t)
	for _, reader := range []string{"", "2.999.0"} {
		var stream bytes.Buffer
		if err := NewEncoderFor(&stream, reader).Encode(&s); err != nil {
			t.Fatal(err)
		}
		header, written := writtenNumbers(t, stream.Bytes())
		if want := "raftviz steps, version 2.70.13d3a475"; header != want {
			t.Errorf("the header is %q, want %q", header, want)
		}
		for path := range written {
			if !known[path] {
				t.Errorf("the stream has the form and field %s, which f015e866 does not know", path)
			}
		}
		for path := range known {
			if !written[path] && !slices.Contains(notFilled, path) {
				t.Errorf("the stream lacks the form and field %s, which f015e866 has", path)
			}
		}
	}
}

// notFilled are the fields that fillAll leaves empty: View.Names, Node.Log, Node.KV and Event.Subject.
var notFilled = []string{"4 0 4", "8 28", "8 29", "38 9"}

// roundTrip returns the events that a reader with a version gets.
func roundTrip(t *testing.T, reader string, events []view.Event) []view.Event {
	t.Helper()
	n := &view.Node{ID: 1, Log: view.NewLog(0, 0), Disk: &view.Disk{}}
	var stream bytes.Buffer
	if err := NewEncoderFor(&stream, reader).Encode(&view.Step{View: view.View{Nodes: []*view.Node{n}}, Events: events}); err != nil {
		t.Fatal(err)
	}
	s, _, err := NewDecoder(&stream).Decode()
	if err != nil {
		t.Fatal(err)
	}
	return s.Events
}

func TestReleasedReadersGetOnlyTheEventsThatTheyKnow(t *testing.T) {
	events := []view.Event{
		{Kind: view.Started, Node: 1, Subject: view.StartAlone},
		{Kind: view.Started, Node: 1, Subject: view.StartRecorded},
		{Kind: view.Stopped, Node: 1, Reason: say.New("it started %v", view.StartRecorded)},
	}
	for kind := view.Recovered + 1; int(kind) < view.NumEventKinds(); kind++ {
		events = append(events, view.Event{Kind: kind, Node: 1})
	}
	got := roundTrip(t, "", events)
	if len(got) != 2 || got[0] != events[0] || got[1].Reason.Args[0] != "from its Storage" {
		t.Errorf("a released reader gets %v, want the first event, and the third with a string as its argument", got)
	}

	newer := []view.Event{events[1], {Kind: view.Ended, Node: 1}}
	if got := roundTrip(t, Version(), newer); !slices.Equal(got, newer) {
		t.Errorf("a reader of this version gets %v, want %v", got, newer)
	}
}

// A released reader refuses a stream with a value that it does not know. An Encoder can leave out an event, but not the
// role or the stage of a node.
func TestReleasedReadersKnowAllValuesOfTheOtherEnumerations(t *testing.T) {
	released := map[string]uint64{
		"view.Kind": 9, "view.Stage": 14, "view.Role": 3, "view.ProgressState": 2, "view.RequestKind": 2,
		"raft.StateType": 3, "raftpb.MessageType": 18, "raftpb.EntryType": 2,
	}
	for of, now := range highest {
		_, filtered := commonHighest[of]
		neverSent := of == reflect.TypeFor[view.Property]() // each process finds its own violations
		inLaterField := of == reflect.TypeFor[view.RaftVersion]() || of == reflect.TypeFor[view.RejectionCause]()
		if !filtered && !neverSent && !inLaterField && now != released[of.String()] {
			t.Errorf("%v has a new value; the Encoder must replace it by a released one in the common format", of)
		}
	}
}
