package raftexample

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

func TestFindKnowsTheSpellingsOfArticles(t *testing.T) {
	for name, want := range map[string]string{
		"proposeC": "proposeC", "proposec": "proposeC", "readCommits": "kvstore.readCommits", "rc.replayWAL": "raftNode.replayWAL",
		"kvstore": "kvstore", "kvStore": "kvStore", "serveHttpKVAPI": "serveHTTPKVAPI", "raftNode.loadSnapshot": "raftNode.loadSnapshot",
		"getSnapshot": "getSnapshot", "MemoryStorage": "raftStorage",
	} {
		if id := Find(name); id == nil || id.Name != want {
			t.Errorf("Find(%q) = %v, want %s", name, id, want)
		}
	}
	for _, name := range []string{"", ".", "proposeD"} {
		if id := Find(name); id != nil {
			t.Errorf("Find(%q) = %s, want nothing", name, id.Name)
		}
	}
}

func TestWritersAndReadersAreKnownNames(t *testing.T) {
	for id := range All {
		for name := range strings.SplitSeq(id.Writers+", "+id.Readers, ", ") {
			if name != "" && Find(name) == nil {
				t.Errorf("%s names %s, which has no description", id.Name, name)
			}
		}
	}
}

func TestEachLineOfAnOutlineFits(t *testing.T) {
	for _, function := range append(slices.Collect(maps.Keys(present)), EventLoop) {
		if id := Find(function); id == nil || id.Name != function {
			t.Errorf("%s has an outline, but no description", function)
		}
		lines := slices.Concat(UsualOutline(function).Lines, OutlineOf(function, view.Loop{}, ^rule.Set(0)).Lines)
		for _, in := range lang.Languages() {
			for _, line := range lines {
				text := line.Code
				if text == "" {
					text = in.Say(line.Says)
				}
				if grid.Width(text) > OutlineWidth {
					t.Errorf("%s: %q has more than %d columns", function, text, OutlineWidth)
				}
			}
		}
	}
}
