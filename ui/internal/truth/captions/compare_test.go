package captions

import (
	"encoding/json"
	"flag"
	"maps"
	"os"
	"slices"
	"testing"

	"raftviz/cluster/view"
)

var (
	recordTo  = flag.String("record", "", "write the captions of generated runs to this file")
	compareTo = flag.String("compare", "", "compare the captions of generated runs with those in this file")
	runs      = flag.Int("runs", 60, "the number of runs for -record")
)

// loss is a kind of event that an earlier build has told, and this one does not.
type loss struct {
	count int
	// was, now, seed and input are those of its first case.
	was, now string
	seed     uint64
	input    int
}

// hasHappened reports whether a kind of event belongs to the shown step. The story repeats older events beside later steps.
// The caption of a tick or a Ready has only its own events.
func hasHappened(kind string, s shown) bool {
	if s.Input == "." || s.Input == ")" || slices.Contains(listEvents(s.before, s.after), kind) {
		return true
	}
	return slices.ContainsFunc(s.after.Nodes, func(n *view.Node) bool {
		was := s.before.Node(n.ID)
		return was != nil && changes[kind] != nil && changes[kind](was, n)
	})
}

// changes says how a step changes a node, for the kinds that listEvents lacks.
var changes = map[string]func(was, n *view.Node) bool{
	"a restart": func(was, n *view.Node) bool { return !was.Up && n.Up },
	"a vote":    func(was, n *view.Node) bool { return n.Up && n.Vote != was.Vote && n.Vote != 0 && n.Vote != n.ID },
	"an overwritten log": func(was, n *view.Node) bool {
		return n.Up && n.Log.Term(was.Log.Last()) != was.Log.Term(was.Log.Last())
	},
	"a snapshot": func(was, n *view.Node) bool { return n.Log.Compacted > was.Log.Compacted },
	"an append":  func(was, n *view.Node) bool { return was.Up && n.Log.Last() > was.Log.Last() },
}

// addLosses compares the captions of a run. It ends where the two builds show different steps, and returns how far it has come.
func addLosses(losses map[string]*loss, seed uint64, earlier, now []shown) (compared int) {
	for i, s := range now {
		if s.Step != earlier[i].Step {
			return i
		}
		for kind, words := range kinds {
			if !words.MatchString(earlier[i].Caption) || words.MatchString(s.Caption) || !hasHappened(kind, s) {
				continue
			}
			if losses[kind] == nil {
				losses[kind] = &loss{was: earlier[i].Caption, now: s.Caption, seed: seed, input: i}
			}
			losses[kind].count++
		}
	}
	return len(now)
}

func TestAnEventThatOnlyTheEarlierCaptionTellsIsALoss(t *testing.T) {
	now := play(t, 0)
	earlier, losses := slices.Clone(now), map[string]*loss{}
	at := slices.IndexFunc(now, func(s shown) bool { return s.Input == "." })
	earlier[at].Caption += " n2 overwrote its log."
	if compared := addLosses(losses, 0, earlier, now); compared != len(now) || len(losses) != 1 || losses["an overwritten log"].input != at {
		t.Errorf("%d captions have the losses %v", compared, losses)
	}
}

// .ci/captions runs this test with -record in a release, and with -compare in the work tree.
func TestNoKindOfEventOfAReleaseIsLost(t *testing.T) {
	var recorded [][]shown
	switch {
	case *recordTo != "":
		for seed := range uint64(*runs) {
			t.Run("record", func(t *testing.T) { recorded = append(recorded, play(t, seed)) })
		}
		text, _ := json.Marshal(recorded)
		if err := os.WriteFile(*recordTo, text, 0o644); err != nil {
			t.Fatal(err)
		}
		return
	case *compareTo == "":
		t.Skip("make captions runs this test")
	}
	text, err := os.ReadFile(*compareTo)
	if err != nil || json.Unmarshal(text, &recorded) != nil {
		t.Fatalf("%s has no captions: %v", *compareTo, err)
	}
	losses, compared := map[string]*loss{}, 0
	for seed, earlier := range recorded {
		t.Run("compare", func(t *testing.T) { compared += addLosses(losses, uint64(seed), earlier, play(t, uint64(seed))) })
	}
	t.Logf("%d captions compared", compared)
	for _, kind := range slices.Sorted(maps.Keys(losses)) {
		l := losses[kind]
		t.Errorf("%d captions have lost %s, such as\n  before: %s\n  now:    %s\n  after:  %s", l.count, kind, l.was, l.now, describe(l.seed, l.input))
	}
}
