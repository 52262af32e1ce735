package usercode

import (
	"slices"
	"testing"
)

const mainFile = `package main
import ("log"; "example.com/kv/store"; "go.etcd.io/etcd/server/v3/wal")
type server struct{ wal *wal.WAL; store *store.Store }
func (s *server) run() {
	for {
		select {
		case rd := <-node.Ready():
			must(s.wal.Save(rd.HardState))
			must(s.Save(rd.HardState))
			transport.Send(refresh(rd.Messages))
			if len(rd.CommittedEntries) > 0 {
				s.store.Apply(rd.CommittedEntries)
			}
			log.Print()
			s.Save(refresh(refresh(rd)))
		}
	}
}
// Save has the name of a method of etcd.
func (s *server) Save(any) error { return nil }
func refresh[T any](x T) T { return x }
func must(error) {}
`

func example() *Program {
	return parse(map[string]*string{
		"main.go":        new(mainFile),
		"store/store.go": new("package store\ntype Store struct{}\nfunc (*Store) Apply(any) {\n}\n"),
		"log/log.go":     new("package log\nfunc Print() {}\n"),
	}, "main.go", 7)
}

func TestTheLoopIsTheForAroundTheReady(t *testing.T) {
	if got, want := example().Loop, (Part{"main.go", "run", 5, 17}); got != want {
		t.Errorf("the loop is %v, want %v", got, want)
	}
}

func TestACalleeIsAFunctionOfTheModule(t *testing.T) {
	p := example()
	save, refresh, apply := Part{"main.go", "Save", 19, 20}, Part{"main.go", "refresh", 21, 21}, Part{"store/store.go", "Apply", 3, 4}
	for line, want := range map[int][]Part{
		5:  nil,
		7:  nil,
		8:  nil,
		9:  {save},
		10: {refresh},
		11: {apply},
		12: {apply},
		14: nil,
		15: {refresh, save},
	} {
		if got := p.Callees(line); !slices.Equal(got, want) {
			t.Errorf("%s: the callees are %v, want %v", p.Text("main.go", line), got, want)
		}
	}
}
