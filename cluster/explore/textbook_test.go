package explore

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func textbookStory(t *testing.T, o Options) (*Finding, string) {
	f, err := Textbook(t.Context(), o, nil)
	if err != nil {
		t.Fatal(err)
	}
	if f == nil {
		return nil, ""
	}
	story, err := f.Story()
	if err != nil {
		t.Fatal(err)
	}
	return f, say.English(say.Join(story.Sentences, " "))
}

func TestTheTextbookPrefersTheHarmThatTeaches(t *testing.T) {
	for _, tt := range labtest.Sample([]struct {
		nodes             int
		loop, start, harm string
	}{
		{3, "append-storage send save-wal publish advance", "cluster nodes=3", "n3 leads now, and x=1 is gone."},
		{5, "append-storage send save-wal publish advance", "cluster nodes=5", "n5 leads now, and x=1 is gone."},
		{3, "append-storage send publish advance", "cluster nodes=3", "Now no node has x=1, so the confirmed put is gone."},
		{3, "save-wal append-storage send publish", "cluster nodes=3", "no further Ready, so no put can commit."},
		// Three nodes only panic, at a snapshot.
		{3, "save-snapshot apply-snapshot append-storage publish save-wal send trigger-snapshot advance", "cluster nodes=1", "the confirmed put is gone."},
		{3, "save-wal append-storage send publish advance", "cluster nodes=3 catchup=0", "the store of n3 does not get it."},
	}, 3) {
		f, story := textbookStory(t, Options{Nodes: tt.nodes, Setup: WithLoop(tt.loop), FewerNodes: true})
		if f == nil || f.Lines[0] != tt.start || !strings.HasSuffix(story, tt.harm) {
			t.Errorf("%s has the story %q of %+v", tt.loop, story, f)
		}
	}
}

// loopsWithOneChange returns the usual loop with each call moved to each place, or switched off.
func loopsWithOneChange() (loops []string) {
	usual := view.Stages()
	for i, stage := range usual {
		others := slices.Delete(slices.Clone(usual), i, i+1)
		loops = append(loops, view.LoopOf(others).String())
		for place := range usual {
			loops = append(loops, view.LoopOf(slices.Insert(slices.Clone(others), place, stage)).String())
		}
	}
	slices.Sort(loops)
	return slices.Compact(loops)
}

func TestEachLoopWithOneChangeGetsPlainWords(t *testing.T) {
	for _, loop := range labtest.Sample(loopsWithOneChange(), 60) {
		for _, version := range (view.Versions{view.Raft35, view.Raft37}) {
			_, story := textbookStory(t, Options{Nodes: 3, Raft: view.Versions{version}, Setup: WithLoop(loop), FewerNodes: true})
			for _, riddle := range []string{"made a mistake", "The harm:", "stopped:", "fsync", "faults"} {
				if strings.Contains(story, riddle) || strings.Count(story, ".") > 3 {
					t.Errorf("%s on raft %v: %s", loop, version, story)
				}
			}
		}
	}
}

func TestNoSituationHarmsTheUsualLoop(t *testing.T) {
	for _, nodes := range labtest.Sample([]int{3, 1, 2, 4, 5, 9}, 6) {
		o := Options{Nodes: nodes, Setup: WithLoop("default")}
		for _, lines := range o.textbookScripts() {
			if f, err := (goal{patience: hastyTimeouts, key: "x"}).inMemory().play(lines); f != nil || err != nil {
				t.Errorf("%q: %+v, %v", lines, f, err)
			}
		}
	}
}
