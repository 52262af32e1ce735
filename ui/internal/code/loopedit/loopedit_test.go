package loopedit

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
)

func loopOf(t *testing.T, text string) view.Loop {
	t.Helper()
	loop, err := view.ParseLoop(strings.Fields(text))
	if err != nil {
		t.Fatal(err)
	}
	return loop
}

func TestChangesOfALoop(t *testing.T) {
	loop := loopOf(t, "save-wal send advance")
	rows := Rows(view.Stages())
	for want, got := range map[string]view.Loop{
		"save-wal advance":              rows.Switch(loop, view.Send),
		"save-wal send publish advance": rows.Switch(loop, view.Publish),
		"empty":                         rows.Switch(loopOf(t, "send"), view.Send),
		"send save-wal advance":         rows.Move(view.Send, view.SaveWAL).Loop(loop.Has),
		"send advance save-wal":         rows.Move(view.SaveWAL, view.Advance).Loop(loop.Has),
		"advance send save-wal":         rows.Of(loopOf(t, "advance send save-wal")).Loop(loop.Has),
	} {
		if got.String() != want {
			t.Errorf("the loop is %q, want %q", got, want)
		}
	}
}

// Any two calls are switched, and then switched back in either order.
func TestSwitchingMovesNoRow(t *testing.T) {
	for _, start := range []view.Loop{{}, view.EmptyLoop, loopOf(t, "advance send publish save-wal")} {
		rows := Rows(nil).Of(start)
		for _, a := range view.Stages() {
			for _, b := range view.Stages() {
				for _, keys := range [][]view.Stage{{a, b, b, a}, {a, b, a, b}} {
					loop := start
					for _, s := range keys {
						if loop = rows.Switch(loop, s); !slices.Equal(rows.Of(loop), rows) {
							t.Errorf("switching %v moves the rows %v to %v", keys, rows, rows.Of(loop))
						}
					}
					if loop != start {
						t.Errorf("switching %v makes %q of %q", keys, loop, start)
					}
				}
			}
		}
	}
}

func TestTheRowsDoNotGiveTheUsualOrderAway(t *testing.T) {
	const want = "send advance append-storage apply-snapshot publish save-wal save-snapshot trigger-snapshot"
	if got := view.LoopOf(Rows(nil).Of(loopOf(t, "send"))).String(); got != want {
		t.Errorf("the rows are %s", got)
	}
}

func TestGivenReturnsTheLastLoopOfANode(t *testing.T) {
	commands := []string{"loop all a.go", "loop 1 send", "loop 2 publish", "first 1 loop 2 advance", `put "loop all" 1`}
	for id, want := range map[view.NodeID]string{1: "send", 2: "advance"} {
		if got, isGoFile := Given(commands, nil, id); got.String() != want || isGoFile {
			t.Errorf("%v has the loop %q, in Go: %t; want %q", id, got, isGoFile, want)
		}
	}
	if _, isGoFile := Given(commands, nil, 3); !isGoFile {
		t.Error("n3 has no loop in Go")
	}
}

func TestGivenSkipsLinesThatSetNoLoop(t *testing.T) {
	for want, commands := range map[string][]string{
		"default": {"settle", "loop 2 send"},
		"send":    {"loop all send", "loop 99 publish", "put x 1", "note loop 1 publish"},
		"publish": {"loop 1 a.go", "first 1000000000 loop all publish"},
	} {
		if got, isGoFile := Given(commands, nil, 1); got.String() != want || isGoFile {
			t.Errorf("%q give the loop %q, in Go: %t; want %q", commands, got, isGoFile, want)
		}
	}
}
