package program

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
)

// full is a Ready with something in most fields.
var full = raft.Ready{
	HardState:        raftpb.HardState{Term: 2, Vote: 1, Commit: 4},
	Entries:          []raftpb.Entry{{Term: 2, Index: 5}, {Term: 2, Index: 6}},
	CommittedEntries: []raftpb.Entry{{Term: 2, Index: 4}},
	Messages:         []raftpb.Message{{Type: raftpb.MsgApp}},
}

// with returns the template with this code in its loop.
func with(code string) string { return strings.Replace(template, "_ = rd", code, 1) }

func TestPlanHasTheCallsInOrder(t *testing.T) {
	for _, test := range []struct {
		code   string
		stages string
		broken rule.Set
	}{
		{"_ = rd", "[]", 0},
		{"n.Send(rd.Messages); n.SaveWAL(rd.HardState, rd.Entries); n.Advance()", "[send save-wal advance]", 0},
		{"if !raft.IsEmptySnap(rd.Snapshot) { n.SaveSnapshot(rd.Snapshot) }; n.Advance()", "[advance]", 0},
		{"switch { case len(rd.Entries) > 1: n.Advance() }", "[advance]", 0},
		{"for _, m := range rd.Messages { if m.Type == raftpb.MsgApp { n.Send(rd.Messages) } }", "[send]", 0},
		{"f := func() { n.Advance() }; f()", "[advance]", 0},
		{"n.Publish(rd.CommittedEntries)", "[publish]", 0},
		{"n.Publish(rd.Entries)", "[publish]", rule.Set(0).With(rule.ApplyUncommittedEntries)},
		{"n.SaveWAL(raftpb.HardState{}, rd.Entries)", "[save-wal]", rule.Set(0).With(rule.ForgetHardState)},
	} {
		t.Run(test.code, func(t *testing.T) {
			t.Parallel()
			p, err := compile("loop.go", with(test.code))
			if err != nil {
				t.Fatal(err)
			}
			for range 2 { // the second Ready gives the same result
				stages, broken, err := p.Plan(full)
				if err != nil || fmt.Sprint(stages) != test.stages || broken != test.broken {
					t.Errorf("Plan = %v, %v, %v; want %s, %v", stages, broken, err, test.stages, test.broken)
				}
			}
		})
	}
}

// Errors have the line of the user's file.
func TestWrongProgramsHaveAnErrorWithTheLine(t *testing.T) {
	line := 1 + strings.Count(template[:strings.Index(template, "_ = rd")], "\n")
	for code, want := range map[string]string{
		"n.Save(rd.HardState)":                       "undefined",
		"n.Send(rd.Entries)":                         "as []raftpb.Message value",
		"n.Send(rd.Messages":                         "missing",
		"go n.Advance()":                             "the statement go is not allowed",
		"<-make(chan int)":                           "other channels",
		"select {}":                                  "waits for ever",
		"recover()":                                  "raftviz cannot run recover",
		"for { }":                                    "does not come back to n.Ready()",
		"for { <-n.Ready() }":                        "",
		"var f func(); f = func() { f() }; f()":      "such a deep recursion",
		"return":                                     "readyLoop has returned",
		"_ = rd.Entries[7]":                          "panic: index out of range",
		"_ = rd.Entries[3:]":                         "panic: index out of range",
		"_ = rd.Lead":                                "panic: nil pointer dereference",
		"_ = *rd.SoftState":                          "panic: nil pointer dereference",
		"_ = 1 / len(rd.ReadStates)":                 "panic: integer divide by zero",
		"var m map[int]int; m[1] = 1":                "panic: assignment to entry in nil map",
		"panic(7)":                                   "panic: 7",
		"raft.NewMemoryStorage()":                    "raftviz cannot run raft.NewMemoryStorage",
		"c := n.Ready(); c = nil; <-c":               "the channel is nil",
		"_ = make([]byte, 1<<40)":                    "more than 64 MiB",
		`for s := "x"; ; { s += s }`:                 "more than 64 MiB",
		"n.Send(make([]raftpb.Message, 1))":          "not in rd.Messages",
		"rd.Messages[0].Term++; n.Send(rd.Messages)": "not in rd.Messages",
		"rd.Vote = 0; n.SaveWAL(rd.HardState, nil)":  "not in rd.HardState",
		"n.AppendStorage(rd.CommittedEntries)":       "not in rd.Entries",
	} {
		t.Run(code, func(t *testing.T) {
			t.Parallel()
			p, err := compile("loop.go", with(code))
			if err == nil {
				_, _, err = p.Plan(full)
			}
			switch {
			case want == "" && err != nil:
				t.Errorf("the error is %v, want none", err)
			case want != "" && (err == nil || !strings.HasPrefix(err.Error(), fmt.Sprintf("loop.go:%d:", line)) || !strings.Contains(err.Error(), want)):
				t.Errorf("the error is %v, want %q in line %d", err, want, line)
			}
		})
	}
}

// Each sample gives the same result in the interpreter as compiled.
func TestTheInterpreterAgreesWithTheCompiler(t *testing.T) {
	text, err := os.ReadFile("samples_test.go")
	if err != nil {
		t.Fatal(err)
	}
	head, list, _ := strings.Cut(string(text), "var samples")
	sources := regexp.MustCompile(`(?ms)^\tfunc\(rd raft.Ready\) string ({[^\n]*}|{.*?^\t}),$`).FindAllStringSubmatch(list, -1)
	if len(sources) != len(samples) {
		t.Fatalf("found the source of %d of %d samples", len(sources), len(samples))
	}
	for i, source := range sources {
		p, err := compile("loop.go", head+"func readyLoop(n Node) { for rd := range n.Ready() { fmt.Print(sample(rd)) } }\nfunc sample(rd raft.Ready) string "+source[1])
		if err != nil {
			t.Errorf("%v in %s", err, source[1])
			continue
		}
		r := p.Start()
		_, got, err := r.Calls(full)
		r.Stop()
		if want := samples[i](full); err != nil || got != want {
			t.Errorf("got %q, %v; want %q from %s", got, err, want, source[1])
		}
	}
}

func TestVariablesLiveAsLongAsTheProcess(t *testing.T) {
	const head = "func readyLoop(n Node) {"
	for _, declared := range []string{"var count int\n" + head, head + "var count int"} {
		p, err := compile("loop.go", strings.Replace(with("count++; println(count)"), head, declared, 1))
		if err != nil {
			t.Fatal(err)
		}
		for range 2 { // as after a crash
			a, b, got := p.Start(), p.Start(), ""
			for _, r := range []*Process{a, a, b} {
				_, printed, _ := r.Calls(full)
				got += printed
			}
			a.Stop()
			b.Stop()
			if want := "1\n2\n1\n"; got != want {
				t.Errorf("%q: the loops print %q, want %q", declared, got, want)
			}
		}
	}
}
