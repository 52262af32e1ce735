package diagnose

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	etcdwal "go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/say"
	"raftviz/internal/open/facts"
	"raftviz/internal/open/tools/logforms"
)

// exampleVerbs has raftexample's lines for each verb of a story. $0 is the member, and $1 and $2 are the next words. A
// line that begins with "INFO" is from raft's logger, and one with a brace has no time.
var exampleVerbs = map[string]string{
	"begins": `replaying WAL of member $0
		INFO: $0 switched to configuration voters=()
		INFO: newRaft $0 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]
		INFO: $0 switched to configuration voters=(1 2 3)`,
	"restarts": `replaying WAL of member $0
		INFO: $0 switched to configuration voters=()
		INFO: newRaft $0 [peers: [], term: 2, commit: 9, applied: 0, lastindex: 9, lastterm: 2]
		INFO: $0 switched to configuration voters=(1 2 3)`,
	"leads": `INFO: $0 is starting a new election at term 1
		INFO: $0 became leader at term $1
		INFO: raft.node: $0 elected leader $0 at term $1`,
	"follows":   "INFO: raft.node: $0 elected leader $1 at term $2",
	"campaigns": "INFO: $0 is starting a new election at term $1",
	"has":       "INFO: $0 switched to configuration voters=($*)",
	"leaves":    "I've been removed from the cluster! Shutting down.",
	"connects":  `{"level":"info","msg":"established TCP streaming connection with remote peer","local-member-id":"$0","remote-peer-id":"$1"}`,
	"probes":    `{"level":"warn","msg":"prober detected unhealthy status","remote-peer-id":"$1","error":"connection refused"}`,
	"misses":    `{"level":"warn","msg":"lost TCP streaming connection with remote peer","local-member-id":"$0","remote-peer-id":"$1","error":"$+"}`,
}

// exampleLogs returns the files of a story whose lines have a member, a second, and a verb or a message. It returns
// them as plain logs, and as goreman prints them two hours east of the members' time.
func exampleLogs(story string) (plain, goreman map[string][]byte) {
	plain, goreman = map[string][]byte{}, map[string][]byte{}
	for line := range strings.Lines(strings.TrimSpace(story)) {
		words := append(strings.Fields(line), "", "")
		second, _ := strconv.Atoi(words[1])
		at, name := logforms.SketchTime(float64(second)), "node"+words[0]
		rest := func(from int) string { return strings.TrimSpace(strings.Join(words[from:], " ")) }
		messages, ok := exampleVerbs[words[2]]
		if !ok {
			messages = rest(2)
		}
		fill := strings.NewReplacer("$0", words[0], "$1", words[3], "$2", words[4], "$*", rest(3), "$+", rest(4))
		for message := range strings.Lines(fill.Replace(messages)) {
			message = withTime(strings.TrimSpace(message), at)
			plain[name+".log"] = fmt.Appendln(plain[name+".log"], message)
			goreman["all.log"] = fmt.Appendf(goreman["all.log"], "%s %s | %s\n", at.Add(2*time.Hour).Format(time.TimeOnly), name, message)
		}
	}
	return plain, goreman
}

func withTime(message string, at time.Time) string {
	switch stamp := at.Format("2006/01/02 15:04:05 "); {
	case strings.HasPrefix(message, "INFO"), strings.HasPrefix(message, "DEBUG"):
		return "raft" + stamp + message
	case strings.HasPrefix(message, "{"), strings.HasPrefix(message, "Terminating"), strings.HasPrefix(message, "panic"):
		return message
	default:
		return stamp + message
	}
}

func reportOfFiles(t *testing.T, files map[string][]byte) *Report {
	t.Helper()
	dir := t.TempDir()
	if err := logforms.Save(dir, files); err != nil {
		t.Fatal(err)
	}
	return Of(read(t, dir))
}

// etcdAdvice matches etcd's tools and flags. --cluster and --join are raftexample's, and --json and --lab are raftviz's.
var etcdAdvice = regexp.MustCompile(`etcdctl|etcdutl|etcd_|--[^cjl]|--listen|--cert`)

// threeNodes is a cluster of raftexample that 1 leads in term 2.
const threeNodes = `1 0 begins
	2 0 begins
	3 0 begins
	1 2 leads 2
	2 2 follows 1 2
	3 2 follows 1 2
`

func TestRaftexample(t *testing.T) {
	t.Parallel()
	const (
		removes3  = "1 4 has 1 2\n 2 4 has 1 2\n 3 4 misses 2 EOF\n 3 4 has 1 2\n 3 4 leaves\n 1 4 misses 3 EOF\n"
		replays3  = "3 # restarts\n 3 # has 1 2\n 3 # leaves\n"
		portInUse = "listen tcp :22380: bind: address already in use"
		restarted = "killed? node1, killed? node2, killed? node3"
	)
	for name, c := range map[string]storyCase{
		"a clean run":               {threeNodes, "", "the logs show no fault", "was added"},
		"a removal":                 {threeNodes + removes3, "", "node3 (ID 3) was removed at 12:00:04", "down:"},
		"the state after it":        {threeNodes + removes3, "", "running: node1, node2; removed: node3", "probably"},
		"only its last line":        {"3 0 follows 1 2\n 3 4 INFO: 3 switched to configuration voters=(1 2)\n 3 4 leaves", "", "removed: node3", ""},
		"a join":                    {threeNodes + "1 4 has 1 2 3 4\n 4 6 restarts\n 4 6 follows 1 2", "", "node4 (ID 4) was added at 12:00:04", ""},
		"a learner is promoted":     {threeNodes + "1 4 INFO: 1 switched to configuration voters=(1 2 3) learners=(4)\n 1 5 has 1 2 3 4", "", "n4 (ID 4) became a voter", ""},
		"a change after a start":    {"1 0 restarts\n 1 2 leads 3\n 1 4 has 1 2", "", "n3 (ID 3) was removed at 12:00:04", ""},
		"a replayed change":         {"2 0 restarts\n 2 0 follows 1 2\n 2 1 has 1 2 3 4", "", "", "was added"},
		"a late start":              {"2 0 begins\n 2 1 follows 1 2\n 2 4 has 1 2", "", "n3 (ID 3) was removed at 12:00:04", ""},
		"a piece of a start":        {"2 0 has 1\n 2 0 has 1 2", "", "", "was added"},
		"a piece of a slow start":   {"2 0 INFO: 2 became follower at term 2\n 2 2 has 1\n 2 2 has 1 2", "", "", "was added"},
		"a piece with a later join": {"2 0 has 1 2 3\n 2 60 has 1 2 3 4", "", "n4 (ID 4) was added at 12:01:00", ""},
		"a piece with a removal":    {"2 0 has 1 2 3\n 2 0 has 1 2", "", "probably, n3 (ID 3) was removed", ""},
		"a learner stays one":       {threeNodes + repeat("1 # INFO: 1 switched to configuration voters=(1 2 3) learners=(4)\n", "4", "5"), "", "was added", "became a voter"},
		"a joiner's old changes": {
			"4 0 replaying WAL of member 4\n 4 0 INFO: newRaft 4 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]\n" +
				"4 1 follows 1 2\n 4 1 has 1\n 4 1 has 1 2", "", "", "was added",
		},
		"a start with a hole":         {"4 0 replaying WAL of member 4\n 4 1 follows 1 2\n 4 1 has 1\n 4 1 has 1 2", "", "", "was added"},
		"a cut line":                  {threeNodes + "1 4 INFO: 1 switched to configuration voters=(1 2", "", "", "was removed"},
		"a late piece of the removed": {"1 0 begins\n 1 2 leads 2\n 1 4 has 1 2\n 3 5 follows 1 2", "", "removed: node3", ""},
		"it explains no later fault": {
			threeNodes + removes3 + repeat(replays3, "30") + "2 90 campaigns 2\n 2 90 INFO: raft.node: 2 lost leader 1 at term 3\n 2 91 leads 3", "removed-member node3, unknown node1", "", "",
		},
		"it is removed again":   {threeNodes + removes3 + "1 20 has 1 2 3\n 1 40 has 1 2", "", "removed: node3", ""},
		"a line of its own":     {threeNodes + "2 9 Failed to read on PUT (EOF)", "", "understood 17 of 18 lines", ""},
		"a removed node starts": {threeNodes + removes3 + repeat(replays3, "30"), "removed-member node3", "a member with a new ID", ""},
		"only that start":       {repeat(replays3, "30"), "removed-member node3", "", ""},
		"it has lost its removal": {
			threeNodes + removes3 + "3 30 restarts\n 3 32 campaigns 2\n 3 32 misses 1 EOF\n 3 34 campaigns 3\n 3 36 campaigns 4", "removed-member node3", "running: node1, node2;", "",
		},
		"it is added again": {
			threeNodes + removes3 + "1 20 has 1 2 3\n 3 22 restarts\n 3 22 has 1 2\n 3 22 has 1 2 3\n 3 22 follows 1 2", "", "node3 (ID 3) was added at 12:00:20", "removed: ",
		},
		"the peers do not know it": {
			`3 0 restarts
			3 1 {"level":"warn","msg":"peer became inactive","peer-id":"1","error":"failed to dial 1 on stream Message (peer 1 failed to find local node 3)"}
			3 2 campaigns 2`, "", "", "down:",
		},
		"a voter that never started":   {threeNodes + "1 4 has 1 2 3 4\n 1 9 probes 4\n 3 12 Terminating node3", "never-started?, killed? node3", "probably, there is no leader with a quorum", ""},
		"only a probe shows the time":  {threeNodes + "1 4 has 1 2 3 4\n 1 9 probes 4", "never-started?", "node1 leads term 2", ""},
		"a voter was just added":       {threeNodes + "1 4 has 1 2 3 4\n 1 4 probes 2", "unreachable node2", "", "never started"},
		"a join without the flag":      {threeNodes + "1 4 has 1 2 3 4\n 4 6 begins\n 4 6 follows 1 2", "wrong-settings node4", "with --join", "no fault"},
		"a start before the POST":      {threeNodes + "4 3 begins\n 1 6 has 1 2 3 4\n 4 6 follows 1 2\n 1 9 has 1 2 4", "wrong-settings node4", "", ""},
		"a return without the flag":    {threeNodes + removes3 + "1 20 has 1 2 3\n 3 22 begins\n 3 22 follows 1 2", "wrong-settings node3", "started at 12:00:22", ""},
		"a removed node without files": {threeNodes + removes3 + "3 22 begins", "removed-member node3", "", ""},
		"a join with the flag": {
			threeNodes + "1 4 has 1 2 3 4\n 4 6 replaying WAL of member 4\n 4 6 INFO: newRaft 4 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]\n" +
				"4 6 follows 1 2\n 4 6 has 1", "", "no fault", "",
		},
		"a wrong URL in an entry": {
			threeNodes + `2 9 {"level":"panic","msg":"failed NewURLs","error":"x"}` + "\n" + repeat("2 9 connects #\n", "1", "3", "1") + "2 9 panic: failed NewURLs",
			"wrong-settings node2", "a peer URL is not valid", "",
		},
		"two panics of Go": {"2 0 begins\n 2 0 panic: x\n 2 5 restarts\n 2 5 panic: x", "exited node2, exited node2", "", ""},
		"a second process, then a kill": {
			threeNodes + "2 9 replaying WAL of member 2\n 2 9 raftexample: error loading wal (fileutil: file already locked)\n 1 20 misses 2 unexpected EOF",
			"killed? node2, wrong-settings node2", "a second process of node2", "",
		},
		"one lost stream is one end": {threeNodes + "1 9 misses 3 unexpected EOF\n 3 20 restarts\n 3 22 follows 1 2", "killed? node3", "", "down:"},
		"two lost streams are two": {
			threeNodes + "1 9 misses 3 unexpected EOF\n 3 20 restarts\n 1 20 connects 3\n 3 22 follows 1 2\n 1 40 misses 3 unexpected EOF", "killed? node3, killed? node3", "down: node3", "",
		},
		"the port for raft":       {"3 0 begins\n 3 0 raftexample: Failed to listen rafthttp (" + portInUse + ")", "wrong-settings node3", "another process uses its port", ""},
		"the port for clients":    {"3 0 begins\n 3 0 " + portInUse, "wrong-settings node3", "down: node3", ""},
		"a second process":        {threeNodes + "2 9 replaying WAL of member 2\n 2 9 raftexample: error loading wal (fileutil: file already locked)", "wrong-settings node2", "a second process of node2", "down:"},
		"a damaged WAL":           {"2 0 replaying WAL of member 2\n 2 0 raftexample: error listing snapshots (walpb: crc mismatch)", "damaged-files node2", "DELETE and POST", ""},
		"a cut WAL":               {"2 0 replaying WAL of member 2\n 2 0 raftexample: failed to read WAL (unexpected EOF)", "damaged-files node2", "", ""},
		"an unknown fatal error":  {threeNodes + "2 9 raftexample: could not decode message (EOF)", "panicked node2", "down: node2", "etcd's issues"},
		"an error of etcd's kind": {"2 0 begins\n 2 0 raftexample: Failed to listen rafthttp (bind: cannot assign requested address)", "wrong-settings node2", "does not have the address", ""},
		"an ID above 9":           {"2 0 replaying WAL of member 12\n 2 0 INFO: c became follower at term 2", "", "still starting: node2 raftviz", ""},
		"the end of a process":    {threeNodes + "2 9 Terminating node2", "killed? node2", "down: node2", ""},
		"all start again":         {threeNodes + repeat("# 60 restarts\n", "1", "2", "3") + "2 62 leads 3", restarted, "node1's process ended suddenly, between 12:00:02 and 12:01:00", ""},
	} {
		plain, goreman := exampleLogs(c.story)
		forms := []map[string][]byte{plain}
		if len(plain) > 1 { // with one name, the file names the member
			forms = append(forms, goreman)
		}
		for _, files := range forms {
			r := reportOfFiles(t, files)
			c.check(t, name, r)
			if found := etcdAdvice.FindString(r.String()); found != "" || strings.Contains(r.String(), "ambiguous") {
				t.Errorf("%s: the report has %q, or doubts the times:\n%s", name, found, r)
			}
		}
	}
}

func TestLinesWithoutATimeGiveOnlyLimits(t *testing.T) {
	t.Parallel()
	const (
		killed = threeNodes + "3 50 INFO: 3 no leader at term 2; dropping proposal\n 1 600 misses 3 unexpected EOF\n"
		back   = "3 900 restarts\n 1 900 connects 3\n 3 900 connects 1\n 3 900 follows 1 2\n"
	)
	for name, c := range map[string]struct{ story, plain, goreman string }{
		"no limit":     {killed, "ended suddenly, at 12:00:50 or later", "ended suddenly, at 12:10:00 "},
		"the end":      {killed, "(12:00:50 UTC or later)", "(12:10:00 UTC)"},
		"a next start": {killed + back, "between 12:00:50 and 12:15:00 state over", "ended suddenly, at 12:10:00 state over"},
		"its evidence": {killed + back, "failed at 12:00:02 or later: unexpected EOF", "failed at 12:10:00: unexpected EOF"},
		"a timeout":    {"1 2 leads 2\n 1 60 misses 3 i/o timeout\n 2 2 follows 1 2", "failed at 12:00:02 or later", "failed at 12:01:00:"},
		"a removal":    {killed + "1 700 has 1 2", "node3's process ended suddenly", "node3's process ended suddenly"},
		"a long timeout": {
			"1 2 leads 2\n 1 60 misses 3 i/o timeout\n 1 70 campaigns 2\n 1 70 connects 3\n 2 2 follows 1 2",
			"could not reach n3, at 12:00:02 or later", "could not reach n3, from 12:01:00 to 12:01:10",
		},
		"midnight": {"1 35990 leads 2\n 2 35990 follows 1 2\n 1 36010 misses 3 unexpected EOF", "or later", "at 22:00:10 "},
	} {
		plain, goreman := exampleLogs(c.story)
		for want, files := range map[*string]map[string][]byte{&c.plain: plain, &c.goreman: goreman} {
			if r := reportOfFiles(t, files); !strings.Contains(flat(r), *want) {
				t.Errorf("%s: the report lacks %q:\n%s", name, *want, r)
			}
		}
	}
}

func TestWrongPeerURLsAreNoEndOfTheOthers(t *testing.T) {
	t.Parallel()
	const story = "1 0 begins\n 2 0 begins\n 3 0 begins\n 1 2 leads 2\n 2 2 follows 1 2\n"
	plain, goreman := exampleLogs(story + repeat("3 # campaigns 1\n 3 # probes 1\n 3 # probes 2\n 1 # probes 3\n 2 # probes 3\n", "20", "25", "30"))
	for _, files := range []map[string][]byte{plain, goreman} {
		if r := reportOfFiles(t, files); strings.Contains(flat(r), "down:") || !strings.Contains(flat(r), "the same peer URLs") {
			t.Error(r)
		}
	}
}

func TestLinesWithoutATimeSayNothingAboutClocks(t *testing.T) {
	t.Parallel()
	if r := Of(read(t, "testdata/raftexample-removal.tar.gz")); !strings.Contains(flat(r), "node1 (ID 1) was removed at 21:03:31") || !r.allClear() {
		t.Error(r)
	}
	plain, goreman := exampleLogs("1 0 begins\n 2 0 begins\n 1 1 connects 2\n 2 1 connects 1")
	if facts.Of(reportOfFiles(t, plain).Evidence).SameClock(1, 2) || !facts.Of(reportOfFiles(t, goreman).Evidence).SameClock(1, 2) {
		t.Error("only a connection with times shows that two clocks agree")
	}
}

func TestPrefixesOfRaftexamplesLines(t *testing.T) {
	t.Parallel()
	const (
		begins = "2026/01/01 12:00:00 replaying WAL of member 1\n"
		fails  = "2026/01/01 12:00:05 listen tcp :1: bind: address already in use\n"
	)
	for _, prefix := range []string{"", "\x1b[32m12:00:00 one | \x1b[m", "12:00:00 web.1  | ", "Jan 01 12:00:00 host raftexample[7]: "} {
		if r := reportOfFiles(t, map[string][]byte{"a.log": []byte(prefix + begins + prefix + fails)}); findings(r) != "wrong-settings a" {
			t.Errorf("%q:\n%s", prefix, r)
		}
	}
	for log, want := range map[string]string{
		"raft2026/01/01 12:00:00 INFO: 1 became leader at term 2\n" + fails: "running: a", // other programs can go on
		`12:00:00 {"level":"info","msg":"1 became leader at term 2"}`:       "is ambiguous",
		`{"level":"info","msg":"1 became leader at term 2"}`:                "The lines have no times",
	} {
		if r := reportOfFiles(t, map[string][]byte{"a.log": []byte(log)}); !strings.Contains(flat(r), want) {
			t.Errorf("want %q:\n%s", want, r)
		}
	}
}

// ofEtcdAlone are the rules that need a line which only etcd's server writes.
var ofEtcdAlone = []string{
	"restores", "loneRestores", "differentSnapshots", "forcedClusters", "splitBrains", "emptyStarts", "certificates", "wrongAddresses",
	"defragmentations", "alarms", "fullDatabases", "unpublished", "slowRequests", "lateHeartbeats", "slowReads", "slowStarts",
	"endedTransfers",
}

func TestAnotherProgramGetsNoAdviceForEtcd(t *testing.T) {
	t.Parallel()
	checkRule := func(r rule, story string) {
		h := historyOf(sketch(t, story), facts.Everything)
		h.OtherProgram = true
		for _, in := range r.find(h) {
			if text := in.In(say.Printer{}); etcdAdvice.MatchString(text[strings.Index(text, "\n"):]) {
				t.Errorf("%s:\n%s", r.name(), text)
			}
		}
	}
	for _, r := range rules {
		for _, c := range ruleCases[r.name()] {
			if !slices.Contains(ofEtcdAlone, r.name()) {
				checkRule(r, c.story)
			}
		}
	}
	for _, f := range failures {
		if !strings.Contains(f.parts[0], "--") { // the report quotes the error
			checkRule(rule{find: failedProcesses}, "a1 0 failed | level=fatal | error="+f.parts[0])
		}
	}
}

func TestWhatShowsAnotherProgram(t *testing.T) {
	t.Parallel()
	const lost = "tocommit(9) is out of range [lastIndex(2)]. Was the raft log corrupted, truncated, or lost?"
	for log, isEtcd := range map[string]bool{
		"raft2026/01/01 12:00:00 INFO: 8e9e05c52164694d became follower at term 2":                                                              true,
		"raft2026/01/01 12:00:00 INFO: 2 became follower at term 2":                                                                             false,
		"2026/01/01 12:00:00 replaying WAL of member 8589934592":                                                                                false,
		`time="2026-01-01T12:00:00Z" level=info msg="8e9e05c52164694d became follower at term 2" module=raft`:                                   false,
		"2026-01-01 12:00:00.100 UTC 0023 INFO [orderer.consensus.etcdraft] run -> 8e9e05c52164694d became follower at term 2 channel=a node=1": false,
	} {
		r := reportOfFiles(t, map[string][]byte{"a.log": []byte(log + "\npanic: " + lost + "\n")})
		if text := flat(r); strings.Contains(text, "etcdctl") != isEtcd || !strings.Contains(text, "if the others have a quorum: remove") {
			t.Errorf("%s:\n%s", log, r)
		}
	}
}

func TestEmptyFoldersOfSnapshotsNeedNoNote(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	wal, snap := filepath.Join(dir, "raftexample-1"), filepath.Join(dir, "raftexample-1-snap")
	w, err := etcdwal.Create(nil, wal, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(w.Close(), os.Mkdir(snap, 0o700)); err != nil {
		t.Fatal(err)
	}
	if r := Of(read(t, wal, snap)); strings.Contains(flat(r), "folder is empty") {
		t.Error(r)
	}
}

func TestDataOfRaftexampleGetsNoAdviceForEtcd(t *testing.T) {
	t.Parallel()
	if r := Of(read(t, "testdata/raftexample-damaged.tar.gz")); etcdAdvice.MatchString(r.String()) || !strings.Contains(flat(r), "remove n2, and add a member with a new ID") || strings.Contains(flat(r), "was behind") {
		t.Error(r)
	}
}
