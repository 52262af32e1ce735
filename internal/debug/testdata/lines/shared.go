package main

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

// This file is added to the small node. "GET /run/NAME" runs one of its cases.

var cases = map[string]func(){
	"timers": timers, "block": block, "release": func() { gate <- 2 }, "decode": decode, "feed": feed,
	"loop": loop, "grow": grow, "queue": queue, "rivals": rivals, "exit": exit, "crash": func() { go crash() },
	"insert": insert, "empty": empty, "skip": skip, "replace": func() { clear(large); large["new"] = "w" },
	"assign": assign, "copy": copyAll,
}

func withCases(next http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/", next)
	mux.HandleFunc("/run/{name}", func(_ http.ResponseWriter, r *http.Request) { cases[r.PathValue("name")]() })
	return mux
}

var (
	leasesMu sync.Mutex
	leases   = map[string]int{"a": 1}
	gate     = make(chan int)
)

// timers write a map on the real clock. They hold its lock, so the program is correct.
func timers() {
	go func() {
		for i := 0; ; i++ {
			leasesMu.Lock()
			leases[fmt.Sprint(i%500)] = (<-time.After(50 * time.Microsecond)).Nanosecond()
			leasesMu.Unlock()
			time.Sleep(101 * time.Millisecond / time.Duration(1+i%2*1000))
		}
	}()
	time.AfterFunc(0, expire)
}

func expire() {
	leasesMu.Lock()
	defer leasesMu.Unlock()
	defer delete(leases, "7")
	time.AfterFunc(200*time.Microsecond, expire)
}

func block() {
	leases["b"] = 1
	go func() { leases["a"] = <-gate }()
}

var fromPipe, toPipe = io.Pipe()

func decode() {
	target := &struct{ Leases *map[string]int }{&leases}
	go func() { _ = json.NewDecoder(fromPipe).Decode(target) }()
}

func feed() { fmt.Fprint(toPipe, `{"Leases":{"c":3}}`) }

var total int

func loop() {
	for i := range 1000 {
		add(i)
	}
	total++ // after the loop
}

func add(i int) {
	total += i
	if i == 900 {
		total-- // only once
	}
}

var large = map[string]string{}

func grow() {
	more := map[string]string{}
	for i := range 1200 {
		more[fmt.Sprint("key ", i)] = "v"
	}
	maps.Copy(large, more)
}

// assign and copyAll change all values, and keep the length.
func assign() {
	for i := range 1200 {
		large[fmt.Sprint("key ", i)] = "assigned"
	}
}

var copied = func() map[string]string {
	all := map[string]string{}
	for i := range 1200 {
		all[fmt.Sprint("key ", i)] = "copied"
	}
	return all
}()

func copyAll() { maps.Copy(large, copied) }

func queue() {
	buffered := make(chan int, 3)
	for i := range 3 {
		buffered <- i * 2 // queued
	}
	close(buffered)
	for got := range buffered {
		total = got
	}
	last := make(chan int, 1)
	last <- 9 // to a call
	add(<-last)
}

// rivals has two receivers. Go runs the one first that has got the second value.
func rivals() {
	work := make(chan int)
	var ready, done sync.WaitGroup
	for range 2 {
		ready.Add(1)
		done.Add(1)
		go func() {
			defer done.Done()
			ready.Done()
			got := <-work
			_ = got + 1
		}()
	}
	ready.Wait()
	work <- 1 // first
	work <- 2 // second
	done.Wait()
}

func exit() {
	status := 3
	os.Exit(status)
}

func crash() {
	var none *struct{ n int }
	none.n++
}

// insert runs lines beside a library that writes a map. Only one goroutine uses that map, so the program is correct.
func insert() {
	var isAtEnd atomic.Bool
	var done sync.WaitGroup
	done.Go(func() {
		maps.Insert(leases, func(yield func(string, int) bool) {
			for !isAtEnd.Load() && yield("a", 1) {
			}
		})
	})
	for range 8 {
		runtime.Gosched()
		runtime.Gosched() // beside the library
		runtime.Gosched()
	}
	isAtEnd.Store(true)
	done.Wait()
}

type refusal struct{}

func (*refusal) Error() string { return "refused" }

type optional struct {
	Text *string
	Any  any
	Err  error
}

func empty() {
	var none *refusal
	var err error = none
	absent, zero, toNil := optional{}, optional{new(string), 0, err}, &none
	_, _, _ = absent, zero, toNil // empty values
}

// skip has receives that only seem to run, and one of a library.
func skip() {
	numbers, isWanted := make(chan int, 9), false
	for i := range 8 {
		numbers <- i // skipped or not
	}
	_ = isWanted && <-numbers > 0
	total = <-numbers
	_ = isWanted || <-numbers > 0
	total = <-numbers
	switch {
	case !isWanted, <-numbers > 0:
	}
	total = <-numbers
	for ; isWanted; <-numbers {
	}
	total = <-numbers
	reflect.ValueOf(numbers).Recv()
	total = <-numbers
}
