package userloop

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
)

// runReadies gives a loop up to 400 Readies, and returns the error that has stopped it. Its variables are declared before the loop.
func runReadies(t *testing.T, variables, body string) error {
	p, err := compile("loop.go", `package main

import ("bytes"; "fmt"; "strings"; "time"; "go.etcd.io/etcd/raft/v3")

var _, _, _, _ = bytes.Clone, fmt.Sprint, strings.Join, time.Now

type Node interface {
	Ready() <-chan raft.Ready
	Advance()
}

func readyLoop(n Node) {
	mib := strings.Repeat("x", 1<<20); _ = mib
	`+variables+`
	for range n.Ready() {
		`+body+`
		n.Advance()
	}
}`)
	if err != nil {
		t.Fatal(err)
	}
	r := p.Start()
	defer r.Stop()
	for i := 0; i < 400 && err == nil; i++ {
		_, _, err = r.Calls(full)
	}
	return err
}

func TestALoopThatEatsMemoryStops(t *testing.T) {
	cases := map[string][2]string{
		"append":        {"s := []int{0}", "s = append(s, s[:min(len(s), 1<<20)]...)"},
		"one append":    {"s := make([]byte, 40<<20)", "_ = append(s, s...)"},
		"many slices":   {"var all [][]byte", "all = append(all, append([]byte(nil), mib...))"},
		"make":          {"var all [][]byte", "all = append(all, make([]byte, len(mib)))"},
		"joined":        {"var all []string", `all = append(all, mib+"y")`},
		"converted":     {"var all [][]byte", "all = append(all, []byte(mib))"},
		"a map":         {"m := map[int][1<<20]byte{}; var a [1<<20]byte", "m[len(m)] = a"},
		"a list":        {"type e struct{ next *e; a [1000]int }; var l *e", "for range 100 { l = &e{next: l} }"},
		"interfaces":    {"var all []any; var a [1<<20]byte", "all = append(all, a)"},
		"channels":      {"var all []chan int", "all = append(all, make(chan int, 1<<17))"},
		"a builder":     {"var b strings.Builder", "b.WriteString(mib)"},
		"a buffer":      {"var b bytes.Buffer", "fmt.Fprint(&b, mib)"},
		"Grow":          {"var b bytes.Buffer", "b.Grow(1<<50)"},
		"Sprint":        {"var all []string", "all = append(all, fmt.Sprint(mib))"},
		"errors":        {"var all []error", `all = append(all, fmt.Errorf("%s", mib))`},
		"ReplaceAll":    {"", `_ = strings.ReplaceAll(mib[:200], "x", mib)`},
		"Join":          {"", `_ = strings.Join(make([]string, 200), mib)`},
		"defer":         {"", "for range 5000 { defer n.Advance() }"},
		"closures":      {"f := func() {}", "for range 5000 { g := f; f = func() { g() } }"},
		"timers":        {"", "for range 5000 { time.NewTimer(time.Hour) }"},
		"waiting calls": {"var f func(int); f = func(d int) { if d > 0 { f(d-1) }; select {} }", "go f(4000)"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 4) {
		if err := runReadies(t, cases[name][0], cases[name][1]); err == nil || !strings.Contains(err.Error(), " MiB") {
			t.Errorf("%s: the error is %v", name, err)
		}
	}
}

func TestALoopThatReleasesItsMemoryGoesOn(t *testing.T) {
	cases := map[string][2]string{
		"a window":          {"var all [][]byte", "all = append(all[max(len(all)-20, 0):], []byte(mib))"},
		"a map":             {"m := map[int][1<<20]byte{}; var a [1<<20]byte; i := 0", "i++; m[i] = a; delete(m, i-3)"},
		"a buffer":          {"var b bytes.Buffer", "b.Reset(); b.WriteString(mib)"},
		"parts of a string": {"", `for range 50 { _, mib, _ = strings.Cut(mib, "x") }`},
		"parts of a buffer": {"b := bytes.NewBufferString(mib)", "for range 50 { b.Next(1) }"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 2) {
		if err := runReadies(t, cases[name][0], cases[name][1]); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}
