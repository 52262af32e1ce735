package main

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"sync"
	"time"
)

// This file is added to the small node. "GET /run/NAME" runs one of its cases.

var cases = map[string]func(){
	"timers": timers, "block": block, "release": func() { gate <- 2 }, "decode": decode, "feed": feed,
	"loop": loop, "grow": grow, "queue": queue, "rivals": rivals, "exit": exit, "crash": func() { go crash() },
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
