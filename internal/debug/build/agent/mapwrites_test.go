//go:build unix

package agent

import (
	"fmt"
	"maps"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"raftviz/cluster/debuggee/wire"
)

// beside runs work again and again in another goroutine on the test's only thread, up to the end of the test.
func beside(t *testing.T, work func()) {
	threads := runtime.GOMAXPROCS(1)
	var isAtEnd atomic.Bool
	var done sync.WaitGroup
	done.Go(func() {
		for !isAtEnd.Load() {
			work()
		}
	})
	t.Cleanup(func() {
		isAtEnd.Store(true)
		done.Wait()
		runtime.GOMAXPROCS(threads)
	})
}

func TestAMapIsReadBesideAGoroutineThatCanRun(t *testing.T) {
	beside(t, runtime.Gosched)
	for range 100 {
		runtime.Gosched()
		if got := textOf(new(reader), &map[string]int{"a": 1}); got != `{"a":1}` {
			t.Fatalf("got %q", got)
		}
	}
}

func TestAMapIsNotReadWhileGoHasInterruptedAWrite(t *testing.T) {
	if !hasWritingFlag {
		t.Fatal("this version of Go has renamed the flag")
	}
	if build, _ := debug.ReadBuildInfo(); slices.Contains(build.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		t.Skip("the test reads beside a write on purpose")
	}
	shared := map[int]int{}
	beside(t, func() { // most of its time goes into growing the map
		for range 1000 {
			shared[len(shared)] = 1
		}
	})
	for textOf(new(reader), &shared) != wire.Unreadable {
		if runtime.Gosched(); len(shared) > 20_000_000 {
			t.Fatal("no write was noticed")
		}
	}
}

func TestNoOtherGoroutineRunsDuringTheCopyOfAMap(t *testing.T) {
	var rounds atomic.Int64
	beside(t, func() { rounds.Add(1); runtime.Gosched() })
	var before, after int64
	new(reader).copyFromMap(reflect.ValueOf(map[int]int{}), func() {
		before = rounds.Load()
		for began := time.Now(); time.Since(began) < 50*time.Millisecond; { // five of Go's time slices
		}
		after = rounds.Load()
	})
	if before != after {
		t.Errorf("another goroutine has made %d rounds", after-before)
	}
}

func TestWithSeveralThreadsAMapIsReadOnlyAtRest(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	for isAtRest, want := range map[bool]string{false: wire.Unreadable, true: "{1:2}"} {
		if got := textOf(&reader{isAtRest: isAtRest}, &map[int]int{1: 2}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestALargeMapHasTheSameKeysInEachRun(t *testing.T) {
	large, want := map[string]int{}, []string{}
	for i := range 2 * wire.MaxListedKeys {
		key := fmt.Sprintf("%05d", i)
		large[key], want = i, append(want, strconv.Quote(key))
	}
	changes := wire.Map{Set: map[string]string{}}
	(&listing{hasKey: map[string]bool{}}).update(&reader{isAtRest: true}, reflect.ValueOf(large), &changes)
	if got := slices.Sorted(maps.Keys(changes.Set)); !slices.Equal(got, want[:wire.MaxListedKeys]) || changes.Len != len(large) {
		t.Errorf("%d of %d keys are listed, and the last one is %s", len(got), changes.Len, got[len(got)-1])
	}
}
