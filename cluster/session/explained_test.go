package session

import (
	"errors"
	"strings"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

// lastOutput runs lines that "; " separates, also through violations. It returns the last output in one line.
func lastOutput(t *testing.T, lines string) string {
	t.Helper()
	s, last := newSession(t), ""
	for _, line := range labtest.Lines(lines) {
		output, err := s.Do(line)
		if err != nil && !errors.As(err, new(*cluster.Violated)) {
			t.Fatalf("%s: %v", line, err)
		}
		last = say.English(output)
	}
	return strings.Join(strings.Fields(last), " ")
}

func TestAnOutputNamesWhatReallyHappened(t *testing.T) {
	const (
		elected     = "settle; campaign 1; settle; "
		longerLog   = "cluster; given logs=1,1,1,1 | 1,2 | 1,2; given 2 commit=2; violate longest-log-wins; "
		overwritten = "cluster; given logs=1,2 | 1,2 | 1; given 1 commit=2; violate vote-for-any-log; isolate 1; campaign 3; settle; "
		restarted   = "cluster; " + elected + "put x 1; settle; crash 2 power; restart 2; settle; "
		transfer    = elected + "crash 3; change ~3 implicit; transfer 3; run 30; "
		rejected    = "; campaign 1; until any(messages, .reject); deliver 2->1 MsgAppResp; why ready"
	)
	for name, tt := range map[string]struct{ lines, want, not string }{
		"a lost vote":                {longerLog + "cut 3->1; campaign 1; settle; check", "n2 granted", "n3 granted"},
		"a late vote":                {longerLog + "campaign 1; ready 1; settle 2,3; deliver 2->1; deliver 3->1; settle; settle; check", "possibly", "n3 granted"},
		"an overwritten commit":      {overwritten + "settle; violated durability; check", "n1 had committed 2/2 empty, and n2 has lost it", "durability holds"},
		"a commit that a quorum has": {overwritten + "check", "durability holds", "has lost it"},
		"a step before the loss":     {overwritten + "settle; goto 18; check", "durability holds", "has lost it"},
		"a lost commit index":        {restarted + "trace x", "n2 restarted with commit index 4", "again"},
		"a second application":       {restarted + "run 2; trace x", "n2 applied 2/5 again", "n1 restarted"},
		"a kept commit index":        {"cluster; " + elected + "put x 1; settle; put y 1; settle; crash 2; restart 2; trace x", "lost the effect of 2/5", "commit index"},
		"a restart with a snapshot":  {"cluster; " + elected + "put x 1; settle; snapshot 2; crash 2; restart 2; trace x", "is committed", "restarted"},
		"a dropped leave":            {"cluster raft=3.7; " + transfer + "trace change", "because n1 transfers its leadership to n3", "restarted"},
		"a joint configuration":      {"cluster raft=3.7; " + transfer + "trace change", "n1 is still in the joint configuration", "restarted"},
		"a later put":                {"cluster raft=3.7; " + transfer + "put x 1; trace change", "raft dropped", "still in"},
		"raft 3.5 leaves":            {"cluster; " + transfer + "trace change", "is committed", "joint"},
		"no transfer":                {"cluster raft=3.7; " + elected + "change ~3 implicit; settle; trace change", "is committed", "joint"},
		"a skipped term":             {"cluster; given logs=1,1,4,4 | 1,1,2,3,3 | 1,1,4,4" + rejected, "index 3 for n2: it skips its own entries with a term above the hint's term 3", "after the hint"},
		"a short log":                {"cluster; given logs=1,1,4,4 | 1,1 | 1,1,4,4" + rejected, "index 3 for n2, which is the first one after the hint", "skips"},
		"a lost MsgApp": {
			"cluster; " + elected + "put x 1; ready 1; drop 1->2; put y 1; until any(messages, .reject); deliver 2->1 MsgAppResp; why ready 1",
			"index 5 for n2: in the state replicate", "skips",
		},
		"uncommitted bytes": {"cluster uncommitted=100; " + elected + "put a 1; put b 2; trace b", "and the limit is 100", "counts 0"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := lastOutput(t, tt.lines); !strings.Contains(got, tt.want) || strings.Contains(got, tt.not) {
				t.Errorf("want %q and not %q in: %s", tt.want, tt.not, got)
			}
		})
	}
}
