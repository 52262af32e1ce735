package condition

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
)

// unknownNames returns the names of a scope whose values are unknown in v. prefix comes before each name.
func unknownNames(t *testing.T, v *view.View, s Scope, prefix string) (names []string) {
	t.Helper()
	for _, name := range s.Names {
		if strings.Contains(name.Name, "(") {
			continue
		}
		err := evaluate(t, v, "string("+prefix+name.Name+`) != "?"`)
		if errors.Is(err, ErrUnknown) && strings.HasPrefix(err.Error(), name.Name+" ") {
			names = append(names, name.Name)
		} else if err != nil {
			t.Errorf("%s: %v", name.Name, err)
		}
	}
	return names
}

// evaluate returns the error of a condition that must not be false.
func evaluate(t *testing.T, v *view.View, text string) error {
	t.Helper()
	c, err := Compile(text)
	if err != nil {
		t.Fatal(err)
	}
	holds, err := c.Holds(v)
	if holds == (err != nil) {
		t.Errorf("%s: Holds returns %v, %v", text, holds, err)
	}
	return err
}

const backlogFields = "unstable unstableOffset offsetInProgress unstableSnapshot storageFirst storageLast applying raftApplied " +
	"queuedReads postponedReads"

func TestEachFactMakesItsFieldsUnknown(t *testing.T) {
	for fact, want := range map[view.Facts]string{
		0:                 "",
		view.FactUp:       "up failure",
		view.FactRole:     "role lead",
		view.FactTerm:     "term vote",
		view.FactLog:      "first last",
		view.FactCommit:   "commit",
		view.FactApplied:  "applied",
		view.FactConfig:   "learner voters outgoing learners learnersNext autoLeave",
		view.FactProgress: "transferee pendingConfIndex progress",
		view.FactReady:    "ready stage readyWaiting " + backlogFields,
		view.FactTimers:   "electionElapsed electionTimeout heartbeatElapsed",
		view.FactDisk:     "snapshot",
		view.FactStore:    "kv",
		view.FactStages: "waitsForNil stage readyWaiting crashAt failDiskAt stalledTicks " +
			"appendQueue appendStage appendStalledTicks applyQueue applyStage applyStalledTicks responses " + backlogFields + " clockSkew fsyncTicks fsyncLeft broken loop raft stalled",
	} {
		v := exampleView(t)
		v.Nodes[0].Unknown = fact
		if got := strings.Join(unknownNames(t, v, Scopes()[1], "node(1)."), " "); got != want {
			t.Errorf("without the facts %b, the unknown fields are %q, want %q", fact, got, want)
		}
	}
}

func TestFewFieldsOfAnUnobservedNodeAreKnown(t *testing.T) {
	for want, change := range map[string]func(*view.Node){
		"id remote watched silent removed":                   func(n *view.Node) { n.Unknown = ^view.Facts(0) },
		"id remote watched silent removed role learner term": func(n *view.Node) { n.Remote = true },
	} {
		v := exampleView(t)
		change(v.Nodes[0])
		unknown := unknownNames(t, v, Scopes()[1], "node(1).")
		var known []string
		for _, name := range Scopes()[1].Names {
			if !slices.Contains(unknown, name.Name) {
				known = append(known, name.Name)
			}
		}
		if got := strings.Join(known, " "); got != want {
			t.Errorf("the known fields are %q, want %q", got, want)
		}
	}
}

func TestValuesOfTheClusterAndOfMessagesCanBeUnknown(t *testing.T) {
	nothing := &view.View{Origin: &view.Origin{}, Nodes: []*view.Node{{ID: 1, Unknown: ^view.Facts(0)}}}
	elsewhere, logged := exampleView(t), exampleView(t)
	elsewhere.Nodes[1].Up, elsewhere.Nodes[1].Remote = false, true
	logged.Origin, logged.Messages[0].Partial = &view.Origin{}, true
	for _, tt := range []struct {
		view         *view.View
		scope        int
		prefix, want string
	}{
		{exampleView(t), 0, "", ""},
		{nothing, 0, "", "tick leader leaders available term messages broken caughtUp answer"},
		{elsewhere, 0, "", "leaders caughtUp"},
		{exampleView(t), 4, "messages[0].", ""},
		{logged, 4, "messages[0].", "logTerm index commit entries sent due"},
	} {
		if got := strings.Join(unknownNames(t, tt.view, Scopes()[tt.scope], tt.prefix), " "); got != tt.want {
			t.Errorf("the unknown values are %q, want %q", got, tt.want)
		}
	}
}

func TestEachWayToReadAnUnknownValueFails(t *testing.T) {
	v := exampleView(t)
	v.Origin, v.Nodes[1].Unknown = &view.Origin{}, view.FactApplied|view.FactLog|view.FactStore
	for want, conditions := range map[string][]string{
		"applied of n2": {
			`node(leader).applied == 0`, `node(2)["applied"] == 0`, `node(2)?.applied == 0`, `let n = node(2); n.applied == 0`,
			`all(1..3, node(#).applied >= 0)`, `any(map(1..3, node(#)), .applied == 9)`, `[node(2), 1][0].applied == 0`,
			`get([node(2), 1][0], "applied") == 0`, `let f = "applied"; [node(2), 1][0][f] == 0`, `node(2).applied in 0..9`,
			`map(filter(1..3, # == 2), node(#).applied) == [0]`, `(node(2).applied ?? 0) == 0`,
		},
		"kv of n2":      {`node(2).kv["x"] == ""`, `node(2).kv.x == ""`, `"x" not in node(2).kv`},
		"entry 5 of n2": {`entry(2, 5) == nil`, `entry(2, 5)?.term == 3`},
		"tick":          {`tick in 0..99`, `$env.tick == 0`, `map(filter(1..3, # == 2), tick) == [0]`},
	} {
		for _, text := range conditions {
			if err := evaluate(t, v, text); err == nil || err.Error() != want+" is unknown, because the files do not have it" {
				t.Errorf("%s: the error is %v, want that %s is unknown", text, err, want)
			}
		}
	}
	for _, text := range []string{`node(1).applied == 3`, `true || node(2).applied == 0`, `node(2).commit == 5`, `{"applied": 1}.applied == 1`} {
		if err := evaluate(t, v, text); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
}
