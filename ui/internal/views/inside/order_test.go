package inside

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

func TestPublishEntriesHasTheOrderOfItsVersion(t *testing.T) {
	for version, want := range map[string][]string{"2020": {"change", "x=1", "change", "y=2"}, "3.6": {"change", "x=1 …"}} {
		p := newPane(led(t, "raftexample "+version, "put x 1", "settle", "remove 3", "settle", "put y 2", "settle",
			"stop 1", "restart 1", "until node(1).applied > 0"), 1)
		var got []string
		for _, c := range p.Calls {
			switch c.Line.Key {
			case "change":
				got = append(got, "change")
			case "puts":
				got = append(got, p.Cargo(&c))
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("raftexample %s publishes %q, want %q", version, got, want)
		}
	}
}

// showsUntil checks that each picture of a motion has a text, up to the call with a line.
func showsUntil(t *testing.T, f *frame.Frame, text, line string) {
	t.Helper()
	calls := newPane(f, f.Selected).Calls
	for i, c := range calls {
		f.Motion = 1 - (float64(i)+0.5)/float64(len(calls))
		if got := textOf(f, 101, 60); !strings.Contains(got, text) {
			t.Fatalf("during %s the pane lacks %q:\n%s", c.Function, text, got)
		}
		if c.Line.Key == line {
			return
		}
	}
	t.Errorf("no call has the line %q", line)
}

func TestSnapshotIndexChangesInTheLastLine(t *testing.T) {
	for _, settings := range []string{"", "catchup=0"} {
		f := led(t, "cluster nodes=1 snapshot=2 "+settings, "settle", "campaign 1", "settle", "put x 1", "until node(1).snapshot > 0")
		showsUntil(t, f, "snapshotIndex 0", "file")
		f.Cursors[frame.InsidePane] = frame.Item{Kind: frame.Identifier, Name: "snapshotIndex"}
		showsUntil(t, f, "snapshotIndex: 0", "set")
	}
}

func TestAStartingNodeServesLast(t *testing.T) {
	f := led(t, "add 4")
	frametest.Select(f, 4)
	showsUntil(t, f, "│ – │confChangeC", "serve")
	showsUntil(t, f, "│ – │◀───Send", "transport")
	showsUntil(t, f, "serveRaft not running", "go")
	showsUntil(t, led(t, forEver...), "serveRaft not running", "go")
}

func TestAStopInsideAReadyDoesNotPassTheSelect(t *testing.T) {
	got := textOf(led(t, "put x 1", "stage 1", "stop 1"), 120, 40)
	if strings.Contains(got, "stopc: stop") || !strings.Contains(got, "would finish") {
		t.Errorf("the pane is\n%s", got)
	}
}

func TestAStartNamesItsCallOfRaft(t *testing.T) {
	for script, want := range map[string]string{
		"cluster":                     "raft.StartNode",
		"cluster; crash 1; restart 1": "raft.StartNode",
		"cluster; crash 1; restart 1 slowly; stage 1 4": "raft.StartNode",
		"crash 1; restart 1":                            "raft.RestartNode",
		"crash 1; restart 1 slowly; stage 1 4":          "raft.RestartNode",
		"add 4":                                         "raft.RestartNode",
		"raftexample 2020; add 4":                       "raft.StartNode",
	} {
		f := led(t, labtest.Lines(script)...)
		frametest.Select(f, max(f.Step(f.At).Node, 1))
		if got := textOf(f, 80, 19); !strings.Contains(got, want) {
			t.Errorf("after %q the pane lacks %s:\n%s", script, want, got)
		}
	}
}
