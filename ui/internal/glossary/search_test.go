package glossary

import (
	"strings"
	"testing"
)

func TestSearchKnowsTheWordsOfLearners(t *testing.T) {
	want := map[string]string{
		"NOOP": "no-op entry", "dummy entries": "no-op entry", "append entries": "MsgApp", "hard state": "HardState",
		"elections": "candidate", "commit index": "Commit", "Progress.Match": "Match", "banana": "", "-": "",
		"walpb.Snapshot": "walpb.Snapshot", "wal.SaveSnapshot": "walpb.Snapshot", "wal.ValidSnapshotEntries": "ValidSnapshotEntries",
		"pendingConf": "pendingConfIndex", "pend": "",
	}
	for name, words := range learnersWords {
		for word := range strings.SplitSeq(words, ", ") {
			want[word] = name
		}
	}
	for word, name := range want {
		if term, _ := Search(word); term.Name != name {
			t.Errorf("%s leads to %q, want %q", word, term.Name, name)
		}
	}
}
