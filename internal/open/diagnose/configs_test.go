package diagnose

import (
	"fmt"
	"strings"
	"testing"
)

// startsWith returns the story of a start of raftexample whose log ends with an index, and which then applies configurations.
func startsWith(member, second, last int, configs ...string) string {
	story := fmt.Sprintf("%[1]d %[2]d replaying WAL of member %[1]d\n%[1]d %[2]d INFO: %[1]d switched to configuration voters=()\n"+
		"%[1]d %[2]d INFO: newRaft %[1]d [peers: [], term: 0, commit: %[3]d, applied: 0, lastindex: %[3]d, lastterm: 0]\n", member, second, last)
	for _, config := range configs {
		story += fmt.Sprintf("%d %d has %s\n", member, second, config)
	}
	return story
}

func TestConfigurationsWithoutOneHistory(t *testing.T) {
	t.Parallel()
	const (
		goesOn       = "1 40 INFO: 1 [term: 3] ignored a MsgHeartbeat message with lower term from 2 [term: 2]\n"
		fromSnapshot = "1 0 replaying WAL of member 1\n 1 0 has 1\n 1 0 INFO: newRaft 1 [peers: [1], term: 2, commit: 20, applied: 10, lastindex: 20, lastterm: 2]\n"
		restores     = "3 5 has 2 3 4\n 3 5 INFO: 3 [commit: 9, lastindex: 9, lastterm: 2] restored snapshot [index: 9, term: 2]\n"
	)
	all := []string{"1", "1 2", "1 2 3"}
	others := func(second, last int) string {
		return startsWith(2, second, last, all...) + startsWith(3, second, last, all...)
	}
	leftover := startsWith(1, 0, 2, "1")
	inTerm2 := func(start string) string { return strings.Replace(start, "lastterm: 0", "lastterm: 2", 1) }
	const followsN2 = "2 2 leads 3\n 3 2 follows 2 3\n 1 2 follows 2 3\n"
	for name, c := range map[string]struct{ story, has string }{
		"an old WAL":               {leftover + others(0, 0) + "1 1 leads 3\n 2 2 leads 2\n 3 2 follows 2 2\n" + goesOn, "raftexample-1"},
		"a short WAL follows":      {inTerm2(startsWith(1, 0, 3, "1")) + others(0, 0), "had the entry 2/3"},
		"a long WAL follows":       {inTerm2(startsWith(1, 0, 9, "1")) + others(0, 0) + followsN2, "had committed index 9"},
		"its own WAL follows":      {inTerm2(startsWith(1, 0, 9, all...)) + others(0, 0) + followsN2, ""},
		"its first entries follow": {strings.Replace(startsWith(1, 0, 2, "1", "1 2"), "lastterm: 0", "lastterm: 1", 1) + others(0, 0) + followsN2, ""},
		"a long WAL is replayed":   {inTerm2(startsWith(1, 0, 9, "1")) + others(0, 0) + "2 2 leads 3\n", ""},
		"the logs end in a replay": {inTerm2(startsWith(1, 2, 9, "1")) + others(0, 0) + followsN2, ""},
		"the others lead first":    {leftover + others(0, 0) + "2 1 leads 2\n 3 1 follows 2 2\n 1 2 leads 3\n", "raftexample-1"},
		"no second leader":         {leftover + startsWith(2, 0, 0, "1", "1 2") + "1 1 leads 3\n", "never had that configuration"},
		"all have restarted":       {leftover + others(0, 4) + "1 1 leads 3\n 2 2 leads 3\n" + goesOn, "node2 was the leader"},
		"an old snapshot":          {fromSnapshot + others(0, 0) + "1 1 leads 3\n 2 20 leads 2\n" + goesOn, "node2 was the leader"},
		"other lists of peers":     {startsWith(1, 0, 0, "1", "1 2") + startsWith(3, 0, 0, all...) + "1 2 campaigns 1\n", "began a new cluster"},
		"other changes":            {startsWith(1, 0, 9, "1", "1 2", "1 2 4") + startsWith(3, 0, 9, all...), "neither ever had"},
		"a cluster grows":          {startsWith(1, 0, 0, "1") + "1 1 leads 2\n 1 5 has 1 2\n" + startsWith(2, 5, 0) + "2 6 follows 1 2\n 2 6 has 1\n 2 6 has 1 2\n 2 30 leads 3\n" + goesOn, ""},
		"a cluster shrinks":        {startsWith(1, 0, 0, "1", "1 2") + startsWith(2, 0, 0, "1", "1 2") + "2 2 leads 2\n 1 20 has 1\n 1 22 leads 3\n" + goesOn, ""},
		"it shrinks, with a skew":  {startsWith(1, 0, 0, "1", "1 2") + startsWith(2, 0, 0, "1", "1 2") + "1 20 has 1\n 1 22 leads 3\n 2 22 leads 2\n" + goesOn, ""},
		"a member is behind":       {startsWith(1, 0, 4, all...) + startsWith(2, 0, 9, "1", "1 2", "1 2 3", "1 2 3 4") + "1 2 campaigns 2\n", ""},
		"a RawNode is ahead":       {startsWith(1, 0, 4, all...) + startsWith(2, 0, 0, all...) + "2 1 INFO: 2 became follower at term 2\n 2 1 has 1 2 3 4\n 1 2 campaigns 2\n", ""},
		"a start is not over":      {leftover + others(0, 0), ""},
		"a snapshot skips some":    {startsWith(2, 0, 9, "1", "1 2", "1 2 3", "1 2 3 4") + startsWith(3, 0, 3, all...) + restores, ""},
		"a line is cut":            {leftover + "1 0 INFO: 1 switched to configuration voters=(1 2\n" + others(0, 0) + "1 1 campaigns 2\n", ""},
		"the folder was deleted":   {startsWith(1, 0, 0, "1") + "1 1 leads 2\n" + startsWith(1, 60, 0, all...) + others(60, 0) + "2 62 leads 2\n", ""},
	} {
		plain, _ := exampleLogs(c.story)
		r := reportOfFiles(t, plain)
		text := flat(r)
		if isReported := strings.Contains(text, "cannot have one history"); isReported != (c.has != "") || !strings.Contains(text, c.has) {
			t.Errorf("%s: want a conflict with %q, or none without a text:\n%s", name, c.has, r)
		}
		if c.has != "" && (r.Incidents[0].status != ongoing || strings.Contains(text, "state over") || strings.Contains(text, "lost its leadership") || r.state.leader != 0) {
			t.Errorf("%s: the report sees one cluster, or an end of the conflict:\n%s", name, r)
		}
	}
}

func TestEachFileOfEtcdsJSONLinesIsAccepted(t *testing.T) {
	t.Parallel()
	const head = `{"level":"%s","ts":"2026-05-05T12:00:00.000000Z",%s}` + "\n"
	foreign := fmt.Sprintf(head, "info", `"caller":"shop/cart.go:7","msg":"sold"`)
	for line, want := range map[string]string{
		fmt.Sprintf(head, "warn", `"msg":"failed to lock file","error":"fileutil: file already locked"`): "healthy members write too: 1",
		fmt.Sprintf(head, "info", `"caller":"mvcc/hash.go:151","msg":"storing new hash"`):                "understood 0 of 1 line",
		fmt.Sprintf(head, "info", `"msg":"started remote peer","remote-peer-id":"2"`):                    "understood 0 of 1 line",
	} {
		r := reportOfFiles(t, map[string][]byte{"one.log": []byte(line), "shop.log": []byte(foreign)})
		if text := flat(r); !strings.Contains(text, want) || !strings.Contains(text, "read: 1 file") || strings.Contains(text, "no fault") {
			t.Errorf("%s: want %q of one file, and no all-clear:\n%s", line, want, r)
		}
	}
}
