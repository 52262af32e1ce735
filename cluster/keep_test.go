package cluster

import (
	"errors"
	"fmt"
	"reflect"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"raftviz/cluster/act"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// Dropping old steps causes no violation, and the remaining steps still have their stores.
func TestDroppingStepsCausesNoViolation(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		l, err := New(randomSettings(t), "")
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		l.Keep(rapid.IntRange(1, 150).Draw(t, "keep"))
		contents := map[int][]map[string]string{}
		l.Watch(func(number int) error {
			s := l.Step(number)
			if len(s.Violations) > 0 {
				t.Fatalf("step %d has a violation although no rule is broken: %v", s.Step, s.Violations[0])
			}
			equalNodes(t, l, s)
			contents[number] = contentsOf(s)
			return nil
		})
		actions := randomCommands(l)
		actions["check"] = func(t *rapid.T) {
			if err := act.Check(l.Sim); err != nil {
				t.Fatalf("Check returns an error although no rule is broken: %v", err)
			}
			at := rapid.IntRange(l.Oldest(), l.Len()-1).Draw(t, "at")
			if found := act.CheckLinearizable(l.Sim, at); len(found) > 0 {
				t.Fatalf("step %d of the kept steps %d-%d has a violation although no rule is broken: %v", at, l.Oldest(), l.Len()-1, found[0])
			}
		}
		mostlyWithPuts(t, l)
		t.Repeat(actions)
		for i := l.Oldest(); i < l.Len(); i++ {
			if got := contentsOf(l.Step(i)); i > 0 && !reflect.DeepEqual(got, contents[i]) {
				t.Fatalf("step %d of the kept steps %d-%d: the stores are %v, want %v as recorded", i, l.Oldest(), l.Len()-1, got, contents[i])
			}
		}
	})
}

// contentsOf returns the keys and values of each node's store.
func contentsOf(s *view.Step) (all []map[string]string) {
	for _, n := range s.Nodes {
		if n != nil {
			all = append(all, n.KV.Map())
		}
	}
	return all
}

// Other goroutines can read steps while the lab adds and drops some. For a dropped step they get
// the oldest one that is kept.
func TestStepsCanBeReadWhileTheLabDropsSome(t *testing.T) {
	l, err := New(setting.Defaults(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	l.Keep(500)
	done := make(chan struct{})
	var readers sync.WaitGroup
	for range 2 {
		readers.Go(func() {
			for i := 0; ; i++ {
				select {
				case <-done:
					return
				default:
				}
				readSteps(t, l, i)
			}
		})
	}
	for i := range 300 {
		err = errors.Join(err, l.Put(fmt.Sprint("k", i%9), fmt.Sprint(i), 0), act.Run(l.Sim, 1))
	}
	close(done)
	readers.Wait()
	if err != nil {
		t.Error(err)
	}
	if l.Oldest() < 5000 {
		t.Errorf("the oldest of %d steps is %d, want at least 5000", l.Len(), l.Oldest())
	}
}

// readSteps reads steps and stores in several ways. Different i select different steps.
func readSteps(t *testing.T, l *Lab, i int) {
	kept := l.Kept()
	at := kept.Oldest() + i*37%(kept.Len()-kept.Oldest())
	if s := kept.Step(at); s.View.Step != at || len(s.Nodes) != 3 {
		t.Errorf("Step(%d) returns step %d with %d nodes, want 3 nodes", at, s.View.Step, len(s.Nodes))
	}
	if s := l.Step(at); s.View.Step < at {
		t.Errorf("Step(%d) returns the older step %d", at, s.View.Step)
	}
	walked := 0
	kept.Walk(0, func(int, []view.Event) bool { walked++; return true })
	if walked != kept.Len()-kept.Oldest() {
		t.Errorf("Walk visits %d steps, want %d", walked, kept.Len()-kept.Oldest())
	}
	v := l.View()
	for _, n := range v.Nodes {
		if got := n.KV.Map(); len(got) != n.KV.Len() {
			t.Errorf("%v has the keys %v, but Len is %d", n.ID, got, n.KV.Len())
		}
	}
}
