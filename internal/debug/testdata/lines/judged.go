package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
)

// This file is added to the small node. It writes its own lines and values into the file of --told.

var (
	toldPath = flag.String("told", "", "")
	counter  int
	box      = &safe{}
)

type safe struct {
	mu   sync.Mutex
	n    int
	hits atomic.Int64
}

// tell gets names and values. It adds lasting variables that its line does not name.
func tell(pairs ...any) {
	writeTold(append(pairs, "counter", counter, "box.n", box.n, "box.hits", box.hits.Load()))
}

// at writes only its line.
func at(value int) int {
	writeTold(nil)
	return value
}

func writeTold(pairs []any) {
	_, file, line, _ := runtime.Caller(2)
	text := fmt.Sprint(filepath.Base(file), ":", line)
	for i := 0; i < len(pairs); i += 2 {
		text += fmt.Sprintf(" %s=%#v", pairs[i], pairs[i+1])
	}
	f, _ := os.OpenFile(*toldPath, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	defer f.Close()
	fmt.Fprintln(f, text)
}

func judged() {
	throughPointers()
	control()
	fromLibraries()
	_ = generic([]string{"a", "b"})
	_ = nested{Key: "k"}.method(3)
	inGoroutines()
	result := recovered()
	tell("result", result)
}

type pair struct {
	Key  string
	Next *pair
}

func throughPointers() {
	x, p := 1, &pair{Key: "a"}
	alias, list := &x, []int{1, 2, 3}
	*alias = 2
	tell("x", x)
	p.Next = p
	tell("p.Next.Next.Key", p.Next.Next.Key)
	p, p.Key = nil, "b"
	if at(0) == 1 && p.Key == "" {
		return
	}
	other := list[1:]
	other[0], x = 7, 1
	tell("list[x]", list[x], "list[0]", list[0])
	box.raise(3)
	box.hits.Add(2)
	tell()
}

func (s *safe) raise(by int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.n += by
	tell("s.n", s.n, "by", by)
}

func control() {
	n := 0
again:
	n = at(n + 1)
	if n < 3 {
		goto again
	}
	switch at(n) {
	case 3:
		counter := "hides the package's"
		_ = at(len(counter))
		fallthrough
	default:
		tell("n", n)
	}
	for _, v := range []any{1, "one", nil} {
		switch v := v.(type) {
		case int:
			tell("v", v)
		case string:
			const n = 5
			tell("v", v)
		}
	}
	for i := range slices.Values([]int{4, 5}) {
		counter += i
		tell("i", i, "n", n)
	}
}

func fromLibraries() {
	flags := flag.NewFlagSet("", flag.PanicOnError)
	flags.IntVar(&counter, "counter", 1, "")
	var isSet bool
	flags.BoolVar(&isSet, "set", false, "")
	tell("isSet", isSet)
	_ = flags.Parse([]string{"-counter=40", "-set"})
	tell("isSet", isSet)
	var decoded pair
	var table map[string]int
	if err := errors.Join(json.Unmarshal([]byte(`{"Key":"k"}`), &decoded), json.Unmarshal([]byte(`{"k":9}`), &table)); err == nil {
		tell("decoded.Key", decoded.Key, "table[decoded.Key]", table[decoded.Key])
	}
}

func generic[T any](all []T) (last T) {
	defer func() {
		tell("last", last)
	}()
	for _, one := range all {
		tell("one", one)
	}
	return all[len(all)-1]
}

type nested struct{ pair }

func (n nested) method[T any](value T) T {
	tell("n.Key", n.Key, "value", value)
	return value
}

func inGoroutines() {
	work, done := make(chan int), make(chan bool)
	sum := 0
	go func() {
		for got := range work {
			sum += got
			counter++
			tell("got", got, "sum", sum)
			done <- true
		}
	}()
	for i := range 3 {
		work <- i + 10
		<-done
		tell("sum", sum)
	}
}

func recovered() (result string) {
	defer func() {
		result = fmt.Sprint(recover())
		tell("result", result)
	}()
	panic("on purpose")
}
