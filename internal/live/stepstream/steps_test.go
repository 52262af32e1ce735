package stepstream

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// labWithManyEvents returns a Lab with most kinds of steps and events.
func labWithManyEvents(t testing.TB) *cluster.Lab {
	t.Helper()
	s := setting.Defaults()
	s.Snapshot, s.CatchUp, s.Nodes, s.Names = 10, 3, 3, []string{"alpha", "beta"}
	l, err := cluster.New(s, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(act.Run(l.Sim, 40))
	for i := range 60 {
		must(l.Put(fmt.Sprint("key", i%7), "value", l.View().Leader()))
		must(act.Run(l.Sim, 1))
		lead := l.View().Leader()
		other := lead%3 + 1
		switch i {
		case 10:
			must(act.Partition(l.Sim, [][]view.NodeID{{other}}))
		case 40:
			must(act.Partition(l.Sim, nil))
			must(act.Run(l.Sim, 30))
		case 45:
			must(l.Crash(other, true))
		case 50:
			must(act.Restart(l.Sim, other))
			must(command.Find("read").Run(l, command.Args{"KEY": "key1", "via": lead}))
			must(act.Run(l.Sim, 30))
		case 55:
			must(act.Add(l.Sim, 4, true))
			must(act.Run(l.Sim, 30))
		}
	}
	return l
}

func TestDecodedStepsEqualTheEncodedOnes(t *testing.T) {
	l := labWithManyEvents(t)
	var out bytes.Buffer
	e := NewEncoder(&out)
	for i := range l.Len() {
		if err := e.Encode(l.Step(i)); err != nil {
			t.Fatal(err)
		}
	}
	t.Logf("%d steps take %d bytes each", l.Len(), out.Len()/l.Len())
	d := NewDecoder(&out)
	var last *view.Step
	for i := range l.Len() {
		s, first, err := d.Decode()
		if err != nil || first != (i == 0) {
			t.Fatalf("step %d is read with the error %v, and as the first of a stream: %v", i, err, first)
		}
		want := l.Step(i)
		if i%10 == 0 || labtest.Long() {
			if d := difference(reflect.ValueOf(s), reflect.ValueOf(want), "step"); d != "" {
				t.Fatalf("step %d: %s", i, d)
			}
		}
		for k := range want.Nodes {
			got, n := s.Nodes[k], want.Nodes[k]
			if !reflect.DeepEqual(got.Backlog, n.Backlog) || !reflect.DeepEqual(got.Waiting, n.Waiting) {
				t.Fatalf("step %d: the Backlog or Waiting of %v differs; is a list empty, but not nil?", i, n.ID)
			}
			if i > 0 && k < len(last.Nodes) && (want.Nodes[k] == l.Step(i - 1).Nodes[k]) != (s.Nodes[k] == last.Nodes[k]) {
				t.Errorf("step %d shares n%d with the step before, or the original does, but not both", i, k+1)
			}
		}
		last = s
	}
	if _, _, err := d.Decode(); err != io.EOF {
		t.Errorf("the stream ends with the error %v, want EOF", err)
	}
}

func TestPromotionsAndDroppedEntriesCanBeDecoded(t *testing.T) {
	l, err := cluster.New(setting.Defaults(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	const script = "settle; campaign 1; settle; add 4 learner; run 3; loop 2 save-wal send publish advance; promote 4; run 3; put x 1; run 3"
	for _, line := range labtest.Lines(script) {
		c, err := (&command.Parser{View: l.View()}).Parse(line)
		if err == nil {
			_, err = c.Do(l)
		}
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	var stream bytes.Buffer
	e, d, hasDropped := NewEncoder(&stream), NewDecoder(&stream), false
	for i := range l.Len() {
		if err := e.Encode(l.Step(i)); err != nil {
			t.Fatal(err)
		}
		s, _, err := d.Decode()
		if err != nil {
			t.Fatalf("step %d: %v", i, err)
		}
		if d := difference(reflect.ValueOf(s), reflect.ValueOf(l.Step(i)), "step"); d != "" {
			t.Fatalf("step %d: %s", i, d)
		}
		hasDropped = hasDropped || s.Nodes[1].WithDropped() != s.Nodes[1]
	}
	if !hasDropped || l.View().Promotions() == nil {
		t.Error("the steps lack a dropped entry or a promotion")
	}
}

func TestAStorageThatIsLongerThanTheLogCanBeDecoded(t *testing.T) {
	l, err := cluster.New(setting.Defaults(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	err = errors.Join(l.Settle(), l.Campaign(1), l.Settle(), act.Isolate(l.Sim, 1), l.Put("x", "lost", 1), l.Put("y", "lost", 1),
		l.Campaign(2), l.Settle(), act.Heal(l.Sim), act.Run(l.Sim, 2))
	if err != nil {
		t.Fatal(err)
	}
	var stream bytes.Buffer
	e, d, wasLonger := NewEncoder(&stream), NewDecoder(&stream), false
	for i := range l.Len() {
		if err := e.Encode(l.Step(i)); err != nil {
			t.Fatal(err)
		}
		s, _, err := d.Decode()
		if err != nil {
			t.Fatalf("step %d: %v", i, err)
		}
		wasLonger = wasLonger || s.Nodes[0].StorageLast() > s.Nodes[0].Log.Last()
	}
	if !wasLonger {
		t.Error("the storage of n1 was never longer than its log")
	}
}

// difference describes the first difference between a decoded value and the original. It returns "" if they
// are equal.
func difference(got, want reflect.Value, path string) string {
	if want.Type() == reflect.TypeFor[*view.Log]() || want.Type() == reflect.TypeFor[*kv.State]() {
		if got, want := fmt.Sprint(content(got)), fmt.Sprint(content(want)); got != want {
			return fmt.Sprintf("%s is %s, not %s", path, got, want)
		}
		return ""
	}
	if text, ok := want.Interface().(*say.Text); ok { // its arguments may have been replaced by their texts
		if got := got.Interface().(*say.Text); got.String() != text.String() {
			return fmt.Sprintf("%s is %q, not %q", path, got, text)
		}
		return ""
	}
	switch want.Kind() {
	case reflect.Pointer, reflect.Interface:
		if got.IsNil() || want.IsNil() {
			if got.IsNil() != want.IsNil() {
				return fmt.Sprintf("%s is %v, not %v", path, got, want)
			}
			return ""
		}
		return difference(got.Elem(), want.Elem(), path)
	case reflect.Struct:
		for i := range want.NumField() {
			if d := difference(field(got, i), field(want, i), path+"."+want.Type().Field(i).Name); d != "" {
				return d
			}
		}
	case reflect.Slice:
		if got.Len() != want.Len() {
			return fmt.Sprintf("%s has %d elements, not %d", path, got.Len(), want.Len())
		}
		for i := range want.Len() {
			if d := difference(got.Index(i), want.Index(i), fmt.Sprint(path, i)); d != "" {
				return d
			}
		}
	case reflect.Map:
		if !reflect.DeepEqual(got.Interface(), want.Interface()) {
			return fmt.Sprintf("%s is %v, not %v", path, got, want)
		}
	default:
		if !got.Equal(want) {
			return fmt.Sprintf("%s is %v, not %v", path, got, want)
		}
	}
	return ""
}

// content returns what a log or a store contains.
func content(v reflect.Value) any {
	log, ok := v.Interface().(*view.Log)
	if !ok {
		return v.MethodByName("Map").Call(nil)[0]
	}
	text := fmt.Sprint(log.Compacted, log.CompactedTerm)
	for i := log.First(); i <= log.Last(); i++ {
		text += fmt.Sprint(" ", *log.Entry(i))
	}
	return text
}

// fill sets all fields of a value that are not pointers. It uses numbers that are valid in every field.
func fill(v reflect.Value) {
	switch {
	case v.CanInt():
		v.SetInt(1)
	case v.CanUint():
		v.SetUint(1)
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.String:
		v.SetString("probe")
	case v.Kind() == reflect.Struct:
		for _, field := range v.Fields() {
			fill(field)
		}
	case v.Kind() == reflect.Slice && !points(v.Type()):
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		fill(v.Index(1))
	}
}

// This test also finds new fields of package view that are not encoded.
func TestEveryFieldIsEncoded(t *testing.T) {
	n := &view.Node{Log: &view.Log{}, KV: kv.NewState(nil), Disk: &view.Disk{}, Config: &view.Config{}, Progress: make([]view.Progress, 1), Ready: &view.Ready{}}
	m := &view.Message{Snapshot: &view.Snapshot{}, Entries: make([]raftpb.Entry, 1)}
	r := &view.Request{}
	e := make([]view.Event, 2)
	s := &view.Step{Message: m, Events: e}
	s.Links, s.Requests, s.Messages = &view.Links{Rules: make([]view.LinkRule, 1)}, []*view.Request{r}, []view.InFlight{{Message: m}}
	for _, v := range []any{n, n.Disk, n.Config, &n.Progress[0], n.Ready, m, m.Snapshot, &m.Entries[0], r, &e[0], &e[1], s, s.Links, &s.Links.Rules[0]} {
		fill(reflect.ValueOf(v).Elem())
	}
	s.Nodes = []*view.Node{n}
	e[0].Kind, e[1].Kind = view.Noted, view.Delivered
	e[1].SetSubject(m)
	var out bytes.Buffer
	if err := NewEncoder(&out).Encode(s); err != nil {
		t.Fatal(err)
	}
	got, _, err := NewDecoder(&out).Decode()
	if err != nil {
		t.Fatal(err)
	}
	if d := difference(reflect.ValueOf(got), reflect.ValueOf(s), "step"); d != "" {
		t.Error(d)
	}
}

func TestTheErrorNamesAnotherFormatVersion(t *testing.T) {
	other := title + "1"
	_, _, err := NewDecoder(strings.NewReader(string(rune(len(other))) + other)).Decode()
	if err == nil || !strings.Contains(err.Error(), `"1"`) || strings.Contains(err.Error(), "\n") {
		t.Errorf("the error is %v; want one line with the version \"1\"", err)
	}
}

// The decoder does not allocate memory for a length before it has read as many bytes.
func TestWrongLengthsTakeNoMemory(t *testing.T) {
	long := binary.AppendUvarint(nil, maxFrame)
	if n := testing.AllocsPerRun(10, func() { NewDecoder(bytes.NewReader(long)).Decode() }); n > 20 {
		t.Errorf("a frame that is too short causes %v allocations, want at most 20", n)
	}
	long = binary.AppendUvarint(nil, maxFrame+1)
	if _, _, err := NewDecoder(bytes.NewReader(long)).Decode(); err == nil || !strings.Contains(err.Error(), "allowed") {
		t.Errorf("the error for a frame that is too long is %v", err)
	}
}

func TestLongListsOfEmptyValuesAreRefused(t *testing.T) {
	labtest.OnlyLong(t)
	var list []value[any] // each is a long list of empty values
	for range 64 {
		list = append(list, value[any]{Type: formOf[reflect.TypeFor[[]view.Progress]()].number, Data: make([]struct{}, maxList)})
	}
	empty, err := cbor.Marshal(list)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := new(Decoder).take(empty); err == nil || !strings.Contains(err.Error(), "too much memory") {
		t.Errorf("the error for long lists of empty values is %v; want one about the memory", err)
	}
}

// Each text contains the one before twice or in hexadecimal form, so the time or the memory to print it
// doubles.
func TestTextsThatGrowExponentiallyAreRefused(t *testing.T) {
	for _, c := range []struct{ format, first string }{{"%s%[1]s", "x"}, {"%s%[1]s", ""}, {"%x", "x"}} {
		text := say.New(c.first)
		for range 64 {
			text = say.New(c.format, text)
		}
		var out bytes.Buffer
		if err := NewEncoder(&out).Encode(&view.Step{Events: []view.Event{{Kind: view.Noted, Reason: text}}}); err != nil {
			t.Fatal(err)
		}
		if _, _, err := NewDecoder(&out).Decode(); err == nil || !strings.Contains(err.Error(), "too much memory") {
			t.Errorf("%q in %q: the error is %v; want one about the memory", c.first, c.format, err)
		}
	}
}

func TestInterfacesCanHaveNumbersAndTexts(t *testing.T) {
	type sentence struct {
		Format string
		Args   []any
	}
	before := subjects
	defer func() { subjects = before }()
	subjects = append(subjects[:len(subjects):len(subjects)], reflect.TypeFor[*view.NodeID](), reflect.TypeFor[*string]())
	addForms(reflect.TypeFor[*sentence]())
	want := &sentence{"%v is %s", []any{view.NodeID(2), "down", nil, &view.Request{ID: 3, Node: 1}}}
	e := NewEncoder(io.Discard)
	e.step = &view.Step{}
	e.plain(reflect.ValueOf(want))
	frame, err := cbor.Marshal(e.frame)
	if err != nil || e.err != nil {
		t.Fatal(err, e.err)
	}
	d := &Decoder{}
	if _, err := d.take(frame); err != nil {
		t.Fatal(err)
	}
	if got := d.values[len(d.values)-1]; !reflect.DeepEqual(got, want) {
		t.Errorf("%v is read as %v", want, got)
	}
}

func TestAProposedChangeSurvivesTheStream(t *testing.T) {
	l := labWithManyEvents(t)
	at, _ := l.Kept().Last(l.Len()-1, func(_ int, e *view.Event) bool { return e.Kind == view.ConfigProposed })
	var out bytes.Buffer
	if err := NewEncoder(&out).Encode(l.Step(at)); err != nil {
		t.Fatal(err)
	}
	s, _, err := NewDecoder(&out).Decode()
	if err != nil {
		t.Fatal(err)
	}
	e, want := &s.Events[0], raftpb.ConfChange{Type: raftpb.ConfChangeAddLearnerNode, NodeID: 4}
	if !reflect.DeepEqual(e.ProposedChange(), want) || e.Reason.String() != view.SayConfChange(want).String() {
		t.Errorf("the event %q proposes %v, want %v", e, e.ProposedChange(), want)
	}
}
