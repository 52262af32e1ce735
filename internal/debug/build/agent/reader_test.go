//go:build unix

package agent

import (
	"errors"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"raftviz/cluster/debuggee/wire"
)

type (
	ring struct {
		name string
		next *ring
	}
	guarded struct {
		Lock  sync.Mutex
		Count int
		table map[string]int
	}
	// borrowed has the private fields of a library.
	borrowed strings.Reader
	// loud fails the test if the agent calls one of its methods.
	loud int
)

func (loud) String() string { panic("called") }

func textOf(r *reader, address any) string {
	Own(reflect.TypeFor[ring]().PkgPath())
	text := r.describe(func() reflect.Value { return reflect.ValueOf(address).Elem() })
	return regexp.MustCompile("\x04.*?\x05|\x06").ReplaceAllString(text, "")
}

func TestATextIsTrueAndSaysWhatItLeavesOut(t *testing.T) {
	cycle, counter := &ring{name: "a"}, new(atomic.Int64)
	cycle.next = cycle
	counter.Store(7)
	var itself any
	itself = &itself
	for want, address := range map[string]any{
		"3":                               new(loud(3)),
		"1.5s":                            new(1500 * time.Millisecond),
		"7":                               counter,
		`error "no"`:                      new(errors.New("no")),
		"nil":                             new(error),
		`"a\nb"`:                          new([]byte("a\nb")),
		"(2 bytes)\x0e\"\\x00\\x01\"\x0f": new("\x00\x01"),
		"[1, 2, 3, 4, 5, … 6 in all]":     new([]int{1, 2, 3, 4, 5, 6}),
		`{"a":1, "b":2}`:                  new(map[string]int{"b": 2, "a": 1}),
		"{… 6 keys}":                      new(map[int]int{1: 1, 2: 2, 3: 3, 4: 4, 5: 5, 6: 6}),
		"{Count:1 …}":                     &guarded{Count: 1},
		"{…}":                             (*borrowed)(strings.NewReader("private")),
		"…":                               &itself,
		wire.Opaque + "chan int":          new(make(chan int)),
		wire.Opaque + "*sync.Map":         new(new(sync.Map)),

		`{name:"a" next:{name:"a" next:{name:"a" next:{name:"a" next:{…}}}}}`: cycle,
		`"a` + strings.Repeat("é", 29) + `"… (81 bytes)`:                      new("a" + strings.Repeat("é", 40)),
	} {
		if got := textOf(&reader{isAtRest: true}, address); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWhatAnotherGoroutineCanWriteIsNotRead(t *testing.T) {
	value := &guarded{Count: 1, table: map[string]int{"a": 1}}
	for _, tt := range []struct {
		name     string
		other    Frame
		isUnread bool
	}{
		{"another field", Frame{writes: &site{Site: wire.Site{Writes: []string{"name"}}}}, false},
		{"a field", Frame{writes: &site{Site: wire.Site{Writes: []string{"Count"}}}}, true},
		{"an element", Frame{writes: &site{Site: wire.Site{Writes: []string{wire.Elements}}}}, true},
		{"through a pointer", Frame{writes: &site{Site: wire.Site{Writes: []string{wire.Anything}}}}, true},
		{"a caller of the user's function", Frame{writes: &site{Site: wire.Site{Writes: []string{"Count"}}}, isSuspended: true}, false},
	} {
		frames = []*Frame{&tt.other}
		r := newReader()
		r.isAtRest = true // the test's process has several threads
		if got := textOf(r, value); (got == wire.Unreadable) != tt.isUnread {
			t.Errorf("%s: got %q", tt.name, got)
		}
	}
	frames = nil
}

func TestAnArgumentThatIsAMapIsNoticed(t *testing.T) {
	s := &site{Site: wire.Site{Variables: []string{"g"}, Operands: []wire.Path{{Parts: []wire.Part{{Field: "table"}}}}}}
	if new(reader).lookForMap(s, []any{new(&guarded{})}); !s.usesMap || !s.isSeen {
		t.Errorf("got %+v", s)
	}
}
