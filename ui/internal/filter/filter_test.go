package filter

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"

	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/lang"
)

// runSession returns a session with puts, lost messages, a crash and a restart. It also runs the lines.
func runSession(t testing.TB, lines ...string) *session.Session {
	t.Helper()
	s := session.New("")
	t.Cleanup(func() { _ = s.Close() })
	for _, line := range append([]string{
		"cluster seed=42 heartbeat=3", "settle", "until leader != 0", "settle", "put x 1", "put 'a b' 2", "settle",
		"isolate 1", "put x 3", "settle", "crash 3", "heal", "restart 3", "run 100",
	}, lines...) {
		if _, err := s.Do(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return s
}

func parse(t testing.TB, text string) Filter {
	t.Helper()
	f, err := Parse(text)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return f
}

// TestFiltersFindTheirEvents compares each filter with a simple function that checks every event.
func TestFiltersFindTheirEvents(t *testing.T) {
	lab := runSession(t).Lab()
	aboutX := func(s *view.Step, e *view.Event) bool { return slices.Contains(Keys(e), "x") }
	for text, want := range map[string]func(s *view.Step, e *view.Event) bool{
		"commit INDEX": func(_ *view.Step, e *view.Event) bool {
			return strings.Contains(e.String(), "commit") && strings.Contains(e.String(), "index")
		},
		"leader term": func(_ *view.Step, e *view.Event) bool {
			return strings.Contains(e.String(), "leader") && strings.Contains(e.String(), "term")
		},
		"entry and hard": func(_ *view.Step, e *view.Event) bool {
			return strings.Contains(e.String(), "entry") && strings.Contains(e.String(), "and") && strings.Contains(strings.ToLower(e.String()), "hard")
		},
		"sent msgvote n1": func(_ *view.Step, e *view.Event) bool {
			return strings.Contains(e.String(), "sent") && strings.Contains(e.String(), "MsgVote") && concerns(e, 1)
		},
		"fsync": func(_ *view.Step, e *view.Event) bool { return strings.Contains(e.String(), "fsync") },
		"ready softstate": func(_ *view.Step, e *view.Event) bool {
			return strings.Contains(e.String(), "Ready") && strings.Contains(e.String(), "SoftState")
		},
		"node:3":       func(_ *view.Step, e *view.Event) bool { return concerns(e, 3) },
		"n3":           func(_ *view.Step, e *view.Event) bool { return concerns(e, 3) },
		"node:1 n3":    func(_ *view.Step, e *view.Event) bool { return concerns(e, 1) || concerns(e, 3) },
		"kind:crash":   func(_ *view.Step, e *view.Event) bool { return slices.Contains(e.Kind.Groups(), "crash") },
		"kind:applied": func(_ *view.Step, e *view.Event) bool { return e.Kind == view.Applied },
		"kind:MsgApp": func(_ *view.Step, e *view.Event) bool {
			m := e.Message()
			rd := e.Ready()
			return m != nil && m.Type.String() == "MsgApp" ||
				e.Kind == view.Sent && slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return m.Type.String() == "MsgApp" })
		},
		"key:x":     aboutX,
		`key:"a b"`: func(_ *view.Step, e *view.Event) bool { return slices.Contains(Keys(e), "a b") },
		"#7": func(_ *view.Step, e *view.Event) bool {
			return hasMessage(e, func(m *view.Message) bool { return m.ID == 7 }) || e.Kind == view.Duplicated && e.Count == 7
		},
		"key:x node:2":  func(s *view.Step, e *view.Event) bool { return aboutX(s, e) && concerns(e, 2) },
		"key:x applied": func(s *view.Step, e *view.Event) bool { return aboutX(s, e) && strings.Contains(e.String(), "applied") },
		"term:2 kind:ticked": func(s *view.Step, e *view.Event) bool {
			return e.Kind == view.Ticked && s.View.Node(e.Node).Term == 2
		},
		"kind: node: #": func(*view.Step, *view.Event) bool { return true },
	} {
		t.Run(text, func(t *testing.T) {
			f := New(parse(t, text), lang.English, true, lab.Len())
			got := f.scan(lab, 0, lab.Len())
			var expected []Ref
			for i := range lab.Len() {
				s := lab.Step(i)
				for n := range s.Events {
					if want(s, &s.Events[n]) {
						expected = append(expected, Ref{i, n})
					}
				}
			}
			if !slices.Equal(got, expected) || len(got) == 0 {
				t.Errorf("the filter finds %d events; it must find exactly the %d that match, and at least one", len(got), len(expected))
			}
		})
	}
}

// TestRaftsLogIsOmitted searches with and without raft's own log. A filter for kind:raft always finds it.
func TestRaftsLogIsOmitted(t *testing.T) {
	lab := runSession(t).Lab()
	for _, tt := range []struct {
		text string
		raft bool
		want bool
	}{{"became", false, false}, {"became", true, true}, {"kind:raft", false, true}} {
		f := New(parse(t, tt.text), lang.English, tt.raft, lab.Len())
		got := slices.ContainsFunc(f.scan(lab, 0, lab.Len()), func(r Ref) bool {
			return lab.Step(r.Step).Events[r.Number].Kind == view.Raft
		})
		if got != tt.want {
			t.Errorf("%q finds lines of raft's log: %v, want %v (Found.Raft is %v)", tt.text, got, tt.want, tt.raft)
		}
	}
}

// TestFoundForgetsDroppedSteps drops steps during the search.
func TestFoundForgetsDroppedSteps(t *testing.T) {
	lab := runSession(t).Lab()
	wanted := parse(t, "kind:message")
	whole := New(wanted, lang.English, false, 0).scan(lab, 0, lab.Len())
	f := New(wanted, lang.English, false, lab.Len()/2)
	for dropped, more := 0, true; more; dropped += 5 {
		_, more = f.Search(lab, lab.Len(), 40)
		f.Drop(dropped)
		left := slices.DeleteFunc(slices.Clone(whole), func(r Ref) bool { return r.Step < max(f.From, dropped) || r.Step >= f.To })
		if !slices.Equal(f.Events, left) {
			t.Fatalf("without the steps before %d, the steps %d-%d have %d matching events, want %d", dropped, f.From, f.To-1, len(f.Events), len(left))
		}
	}
	if got := f.Done(lab.Len()); got != 100 {
		t.Errorf("%d %% of the steps have been read, want 100 %%", got)
	}
	f.Drop(lab.Len() + 10)
	if _, more := f.Search(lab, lab.Len()+10, 40); len(f.Events) != 0 || more || f.Done(lab.Len()+10) != 100 {
		t.Errorf("all steps were dropped, but there are %d events, and more steps to read: %v", len(f.Events), more)
	}
}

// TestSearchInChunksFindsAllEvents reads steps in chunks while the cluster makes new ones. The result
// must be the same as for reading all steps at once.
func TestSearchInChunksFindsAllEvents(t *testing.T) {
	lab := runSession(t).Lab()
	wanted := parse(t, "kind:message")
	whole := New(wanted, lang.English, false, 0).scan(lab, 0, lab.Len())
	for _, chunk := range []int{1, 7, 64, 1000} {
		steps := lab.Len() / 2
		f := New(wanted, lang.English, false, steps)
		for more := true; more; steps = min(steps+chunk/2, lab.Len()) {
			_, more = f.Search(lab, steps, chunk)
		}
		f.Search(lab, lab.Len(), lab.Len())
		if f.Done(lab.Len()) != 100 || len(f.Events) != len(whole) {
			t.Fatalf("chunks of %d: %d events were found in %d %% of the steps, want %d in 100 %%", chunk, len(f.Events), f.Done(lab.Len()), len(whole))
		}
		for i, r := range whole {
			if f.Events[i] != r || f.Index(r.Step, r.Number) != i {
				t.Fatalf("chunks of %d: event %d is %v, want %v; Index returns %d", chunk, i, f.Events[i], r, f.Index(r.Step, r.Number))
			}
		}
		middle := whole[len(whole)/2].Step
		if got := f.UpTo(middle); got <= len(whole)/2 {
			t.Errorf("chunks of %d: up to step %d there are %d events, want more than %d", chunk, middle, got, len(whole)/2)
		}
		if got := f.UpTo(-1); got != 0 {
			t.Errorf("chunks of %d: before the first step there are %d events, want 0", chunk, got)
		}
		if got := f.Index(middle, 999); got != -1 {
			t.Errorf("chunks of %d: an event that does not exist has the index %d, want -1", chunk, got)
		}
	}
}

func TestErrorsNameAllowedValues(t *testing.T) {
	for text, want := range map[string]string{
		"node:0": "nodes are 1 to 9", "node:x": "nodes are 1 to 9", "kind:nonsense": "election", "term:x": "a number", "#x": "a number",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error for %s is %v, want one with %q", text, err, want)
		}
	}
}

func TestEveryKindMatches(t *testing.T) {
	for _, name := range KindNames() {
		if f := parse(t, "kind:"+name); f.Empty() {
			t.Errorf("kind:%s is an empty filter", name)
		}
	}
	for i := range view.NumEventKinds() {
		kind := view.EventKind(i)
		f := parse(t, "kind:"+kind.String())
		if !f.Match(&view.Step{Events: []view.Event{{Kind: kind}}}, 0, lang.English) {
			t.Errorf("kind:%v does not match an event of this kind", kind)
		}
	}
}

// FuzzParse checks that the text of a filter can be parsed again.
func FuzzParse(f *testing.F) {
	for _, text := range []string{"", "a b", "node:2 kind:crash key:x term:3 #41", `key:"a b`, "kind:", "kind:nothing", "n9 N1", "::", "#", `\`, "key:'", "語"} {
		f.Add(text)
	}
	s := &view.Step{View: view.View{}, Events: []view.Event{{Kind: view.Noted, Reason: say.New("a note")}}}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := Parse(text)
		if err != nil {
			if !strings.Contains(err.Error(), ": unknown ") {
				t.Errorf("the error for %q is %v, want one with \": unknown \"", text, err)
			}
			return
		}
		if again, err := Parse(got.Text); err != nil || fmt.Sprint(again) != fmt.Sprint(got) {
			t.Errorf("%q is read as %v, then as %v (%v)", text, got, again, err)
		}
		if matches := got.Match(s, 0, lang.English); got.Empty() && !matches {
			t.Errorf("%q is an empty filter, but does not match an event", text)
		}
	})
}

// FuzzTerm checks that Term quotes every key in such a way that Parse reads the same key.
func FuzzTerm(f *testing.F) {
	f.Add("x")
	f.Add(`a "b' c\`)
	f.Add("\r")
	f.Add("键'\u3000")
	f.Fuzz(func(t *testing.T, key string) {
		if key == "" {
			return
		}
		got, err := Parse(Term("key", key))
		if err != nil || len(got.keys) != 1 || got.keys[0] != key {
			t.Errorf("the key %q is read as %q (%v)", key, got.keys, err)
		}
	})
}

// BenchmarkScan searches a long history for words, a kind and a node.
func BenchmarkScan(b *testing.B) {
	s := runSession(b, "run 100000")
	lab := s.Lab()
	for name, text := range map[string]string{"words": "became leader", "kind": "kind:crash", "node": "node:2"} {
		b.Run(name, func(b *testing.B) {
			f := New(parse(b, text), lang.English, false, lab.Len())
			for b.Loop() {
				f.scan(lab, 0, lab.Len())
			}
			b.ReportMetric(float64(lab.Len())*float64(b.N)/b.Elapsed().Seconds(), "steps/s")
		})
	}
}

func TestAMessageIsFoundByTheWordsOfTheScreenAndOfRaft(t *testing.T) {
	m := &view.Message{From: 2, To: 1, Type: raftpb.MsgAppResp, Term: 3, Index: 16}
	s := &view.Step{Events: []view.Event{view.Event{Kind: view.Delivered, Node: 1}.About(m)}}
	for text, want := range map[string]bool{"n2→n1 up to 16": true, "n2->n1 0/16": true, "rejected": false} {
		if f := parse(t, text); f.Match(s, 0, lang.English) != want {
			t.Errorf("%q matches: %v, want %v", text, !want, want)
		}
	}
}
