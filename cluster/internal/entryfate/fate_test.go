package entryfate

import (
	"testing"

	"raftviz/cluster/raftlog"
)

func TestTheEvidenceDecidesAFate(t *testing.T) {
	for name, c := range map[string]struct {
		evidence Evidence
		want     Verdict
	}{
		"after the commits":      {Evidence{Last: raftlog.At(2, 4), RunsRaft: true}, Verdict{}},
		"a forgotten commit":     {Evidence{Last: raftlog.At(2, 5), CommittedTerm: 2}, Verdict{Fate: Committed, Reason: Durable}},
		"an unsaved commit":      {Evidence{Last: raftlog.At(2, 4), CommittedTerm: 2}, Verdict{Fate: Committed, Reason: Unsaved}},
		"a second commit":        {Evidence{Last: raftlog.At(3, 5), CommittedTerm: 3, IsCommittedOnNode: true, RunsRaft: true}, Verdict{Committed, Durable, raftlog.At(3, 5)}},
		"another entry":          {Evidence{Last: raftlog.At(4, 9), CommittedTerm: 3, RunsRaft: true}, Verdict{Lost, Replaced, raftlog.At(3, 5)}},
		"another unsaved entry":  {Evidence{Last: raftlog.At(2, 4), CommittedTerm: 3, RunsRaft: true}, Verdict{}},
		"a later term before it": {Evidence{Last: raftlog.At(3, 4), RunsRaft: true}, Verdict{Lost, Overtaken, raftlog.At(3, 4)}},
		"without Raft's rules":   {Evidence{Last: raftlog.At(3, 5), CommittedTerm: 3}, Verdict{}},
		"only a snapshot":        {Evidence{Last: raftlog.At(3, 9), RunsRaft: true}, Verdict{Fate: Unknown, Reason: OnlyInSnapshot}},
		"a twin":                 {Evidence{Last: raftlog.At(2, 5), CommittedTerm: 2, HasTwin: true}, Verdict{Fate: Unknown, Reason: Twin}},
		"dropped entries":        {Evidence{Last: raftlog.At(2, 5), CommittedTerm: 2, HasDroppedEntries: true}, Verdict{Fate: Unknown, Reason: DroppedEntries}},
		"a commit that is shown": {Evidence{Last: raftlog.At(2, 5), IsCommittedOnNode: true, HasTwin: true, HasDroppedEntries: true}, Verdict{Fate: Committed, Reason: Durable}},
	} {
		c.evidence.Entry = raftlog.At(2, 5)
		if got := Of(c.evidence); got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
