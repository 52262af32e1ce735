package diagnose

import (
	"bytes"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/internal/open/logs"
	"raftviz/internal/open/tools/logforms"
)

func TestACommitIndexOutsideTheLog(t *testing.T) {
	t.Parallel()
	const fails = "b1 0 starting an etcd server\n b1 0 b1 state.commit # is out of range [120, 134] | level=panic"
	checkStories(t, map[string]storyCase{
		"above it":   {repeat(fails, "135"), "data-lost b1", "etcdctl member remove", "older than its snapshot"},
		"below it":   {repeat(fails, "97"), "damaged-files b1", "its log reaches index 134", "etcdctl"},
		"its cause":  {repeat(fails, "97"), "damaged-files b1", "does not show why. Probably the WAL has lost its end", "This happens if"},
		"the advice": {repeat(fails, "97"), "damaged-files b1", ".broken", "ValidSnapshotEntries"},
	})
}

func TestWhatAForcedStartHasDropped(t *testing.T) {
	t.Parallel()
	const (
		starts = "c1 5 starting an etcd server\n"
		forces = "c1 5 forcing restart member | cluster-id=cc | commit-index=50\n"
		drops3 = "dropped the entries that it did not know to be committed: 3."
	)
	checkStories(t, map[string]storyCase{
		"nothing":     {starts + forces, "forced-new-cluster c1", "No line says that it dropped", "index 50"},
		"in JSON":     {starts + "c1 5 discarding uncommitted WAL entries | number-of-discarded-entries=3\n" + forces, "forced-new-cluster c1", drops3, ""},
		"as text":     {starts + "c1 5 discarding 3 uncommitted WAL entries\n" + forces, "forced-new-cluster c1", drops3, ""},
		"after a run": {"c1 0 leads 2\n c1 1 stops\n c1 5 discarding 3 uncommitted WAL entries\n" + forces, "forced-new-cluster c1", drops3, ""},
	})
}

func TestAnEmptyWALDirectoryIsNoEmptyDataDirectory(t *testing.T) {
	t.Parallel()
	const (
		withDir    = "b1 # starting an etcd server | data-dir=/data | wal-dir-dedicated=/wal\n"
		withoutDir = "b1 # starting an etcd server | data-dir=/data\n"
		runs       = "b1 1 follows a1 2\n b1 5 stops\n"
		refused    = "b1 9 discovery failed | level=fatal | error=member b1 has already been bootstrapped\n"
		panics     = "b1 9 tocommit(9) is out of range [lastIndex(0)] | level=panic\n"
		keep       = "keep the data directory of b1"
		replace    = "etcdctl member remove"
	)
	checkStories(t, map[string]storyCase{
		"it is empty":        {repeat(withDir, "9") + refused, "data-lost b1", keep, replace},
		"in etcd 3.4":        {repeat(withoutDir, "9") + "b1 9 dedicated WAL dir = /wal\n" + refused, "data-lost b1", keep, replace},
		"the flag is lost":   {repeat(withDir, "0") + runs + repeat(withoutDir, "9") + refused, "data-lost b1", "had the WAL directory /wal at 12:00:00", replace},
		"it began anew":      {repeat(withDir, "9") + startsEmpty + panics, "data-lost b1", keep, replace},
		"it was repaired":    {repeat(withDir, "9") + refused + repeat(withDir, "20") + "b1 21 follows a1 2\n b1 30 compacts 7", "data-lost b1", "state over", keep},
		"there is none":      {repeat(withoutDir, "9") + refused, "data-lost b1", replace, "directory is empty"},
		"it has an old copy": {repeat(withDir, "9") + panics, "data-lost b1", replace, keep},
		"a short WAL":        {repeat(withDir, "9") + "b1 9 b1 state.commit 9 is out of range [1, 5] | level=panic", "data-lost b1", replace, keep},
		"a new member fails": {repeat(withDir, "9") + startsEmpty + "b1 9 odd | level=fatal", "exited b1", "", keep},
		"the leader's index": {repeat(withDir, "9") + startsEmpty + panics, "data-lost b1", "index 9 is committed", ""},
		"another error":      {repeat(withDir, "9") + "b1 9 discovery failed | level=fatal | error=member count is unequal", "wrong-settings b1", "", keep},
	})
}

func TestTheNextStartIsNotTheTimeOfAnEnd(t *testing.T) {
	t.Parallel()
	const (
		created    = "b1 # newRaft b1 [peers: [b1], term: 2, commit: 9, applied: 9, lastindex: 9, lastterm: 2]\n"
		raftStarts = "b1 # b1 switched to configuration voters=(177)\n b1 # b1 became follower at term 2\n" + created
		between    = "b1's process ended suddenly, between 12:00:05 and 12:15:00"
	)
	checkStories(t, map[string]storyCase{
		"etcd":                     {"b1 0 starts\n b1 5 follows a1 2\n b1 900 starts", "killed? b1", between, "host at"},
		"raft alone":               {repeat(raftStarts, "0") + "b1 5 follows a1 2\n" + repeat(raftStarts, "900"), "killed? b1", between, ""},
		"a leader":                 {"b1 0 starts\n b1 5 leads 2\n b1 900 starts\n b1 901 leads 3", "killed? b1", between, "lost its leadership at"},
		"a follower saw it":        {"b1 0 starts\n b1 5 leads 2\n c1 20 starts\n c1 21 follows b1 2\n c1 60 campaigns 2\n c1 60 leads 3\n b1 900 starts", "killed? b1", "lost its leadership to c1 at 12:01:00", ""},
		"an excerpt saw it":        {"b1 0 starts\n b1 5 leads 2\n c1 60 campaigns 2\n c1 60 loses b1 3\n c1 60 leads 3\n b1 900 starts", "killed? b1", "lost its leadership to c1 at 12:01:00", ""},
		"all were stopped":         {"b1 0 starts\n b1 5 leads 2\n b1 9 stops\n c1 900 starts\n c1 901 leads 3", "", "in term 2 ended with its process", "lost its leadership"},
		"a stop has its time":      {"b1 0 starts\n b1 9 stops\n b1 900 starts", "", "was stopped, at 12:00:09", ""},
		"a start without a leader": {"b1 0 starts\n b1 5 leads 2\n b1 900 starts\n c1 950 follows a1 3", "killed? b1", between, "lost its leadership"},
		"a leader is back at once": {"b1 0 starts\n b1 5 leads 2\n b1 5.5 starts\n b1 7 leads 3", "killed? b1", "lost its leadership at 12:00:07", ""},
		"a restart":                {"b1 0 starts\n b1 900 starts", "", "was restarted, at 12:15:00", ""},
		"an older line of raft":    {"b1 0 follows a1 2\n b1 5 b1 switched to configuration voters=(177)\n" + repeat(created, "900"), "killed? b1", between, ""},
		"a quick start":            {"b1 0 starts\n b1 5 follows a1 2\n b1 5.5 starts", "killed? b1", "suddenly, at 12:00:05", "between"},
		"another saw it":           {led + "a1 60 loses-stream b1 unexpected EOF\n b1 900 starts", "killed? b1", "suddenly, at 12:01:00", "between"},
	})
	var report bytes.Buffer
	if err := Of(sketch(t, "b1 0 starts\n b1 5 follows a1 2\n b1 900 starts")).WriteJSON(&report); err != nil {
		t.Fatal(err)
	}
	for _, field := range []string{`"begin": "2026-01-01T12:00:05`, `"orLater": true`} {
		if !strings.Contains(report.String(), field) {
			t.Errorf("the JSON lacks %s:\n%s", field, &report)
		}
	}
}

func TestAnOldLineSaysNothingAboutThePresent(t *testing.T) {
	t.Parallel()
	const (
		searches = "a1 0 follows c1 5\n a1 4 campaigns 5\n"
		election = "a1 0 starts\n b1 0 starts\n c1 0 starts\n b1 1 campaigns 1\n c1 1 campaigns 1\n a1 1.1 leads 2\n"
		since    = "a1 has known no leader"
	)
	checkStories(t, map[string]storyCase{
		"it has won":            {searches + "b1 9 follows a1 7", "unknown a1, unknown", "a1 knew no leader at 12:00:04, which was over by 12:00:09", "no leader is known"},
		"it led before":         {searches + "b1 5 follows a1 4", "unknown a1, unknown a1", since, "was over"},
		"its log ends":          {searches + "b1 60 compacts 7", "unknown a1", "but its lines end at 12:00:04", since},
		"its next process":      {searches + repeat("a1 # campaigns 5\n", "6", "8", "10", "12", "14") + "a1 15 stops\n a1 60 starts\n a1 61 follows c1 5", "unknown a1", "which was over by 12:01:01", since},
		"it has won at once":    {searches + repeat("a1 # campaigns 5\n", "6", "8", "10", "12", "14") + "b1 16 follows a1 7", "unknown a1, unknown", "which was over by 12:00:16", since},
		"another has won":       {"a1 0 follows c1 5\n" + repeat("a1 # campaigns 5\n", "4", "6", "8", "10", "12", "14") + "b1 60 follows c1 7", "unknown a1, unknown", "but its lines end at 12:00:14", "was over"},
		"a higher term":         {"a1 0 starts\n b1 0 starts\n c1 0 starts\n a1 1 leads 2\n b1 1.1 campaigns 5\n c1 1.1 campaigns 5", "", "there is no leader with a quorum", ""},
		"all follow at the end": {led, "", "UTC): a1 leads term 2", ""},
		"all logs end":          {searches + "b1 5 compacts 7", "unknown a1", since, ""},
		"the logs go on":        {election + "b1 9 compacts 7\n c1 9 compacts 7", "", "there is no leader with a quorum", ""},
		"the vote at the end":   {election, "", "probably, a1 leads term 2", ""},
	})
}

func TestUnknownLinesOfRaftAreRead(t *testing.T) {
	t.Parallel()
	for _, log := range []string{
		"raft2026/07/01 12:00:00 DEBUG: 1 decreased progress of 3 to [StateProbe match=0 next=3]",
		`{"level":"debug","ts":"2026-07-01T12:00:00Z","logger":"raft","msg":"1 decreased progress of 3 to [StateProbe match=0 next=3]"}`,
	} {
		if r := reportOfFiles(t, map[string][]byte{"a.log": []byte(log + "\n" + log)}); len(r.Evidence.Lines) != 1 || r.allClear() {
			t.Error(r)
		}
	}
	for _, log := range []string{"2026/07/01 12:00:00 INFO: 1 file was saved", "raft2026/07/01 12:00:00 1 file was saved"} {
		dir := t.TempDir()
		if err := logforms.Save(dir, map[string][]byte{"a.log": []byte(log)}); err != nil {
			t.Fatal(err)
		}
		if _, err := logs.ReadAll(t.Context(), filepath.Join(dir, "a.log"), logs.Options{}); !errors.Is(err, logs.ErrNoLog) {
			t.Errorf("%s: got %v, want no log", log, err)
		}
	}
}

func TestAProblemOfAFileIsNamedOnce(t *testing.T) {
	t.Parallel()
	log := repeat(`host-# 01/02/2026 12:00:00 {"level":"info","msg":"# became follower at term 2"}`+"\n", "1", "2", "3")
	if r := reportOfFiles(t, map[string][]byte{"all.log": []byte(log)}); strings.Count(flat(r), "is ambiguous") != 1 {
		t.Error(r)
	}
}

func TestAnOutageLastsBeyondItsLines(t *testing.T) {
	t.Parallel()
	const outage = led + "b1 5 stops\n c1 5 stops\n a1 7 steps-down 2\n a1 9 campaigns 2\n"
	checkStories(t, map[string]storyCase{
		"all stop":               {outage + "a1 10 stops\n a1 200 starts\n b1 200 starts\n a1 201 leads 3", "quorum-lost b1+c1", "from 12:00:07 on, and the next leader in the logs is at 12:03:21", ""},
		"a quick return":         {outage + "a1 10 stops\n a1 11 starts\n b1 11 starts\n a1 12 leads 3", "quorum-lost b1+c1", "no quorum from 12:00:07 to", ""},
		"it found a leader":      {outage + "b1 20 starts\n a1 20 leads 3\n b1 20 follows a1 3\n b1 90 leads 4", "quorum-lost b1+c1, unknown a1", "no quorum from 12:00:07 to 12:00:20", ""},
		"members that came back": {led + "b1 5 stops\n c1 5 stops\n b1 6 starts\n c1 6 starts\n b1 6 follows a1 2\n c1 6 follows a1 2", "", "a1 leads term 2 with a quorum", ""},
		"they have no logs": {
			"a1 0 starts\n a1 1 leads 2\n" + repeat("a1 5 loses-stream # unexpected EOF\n a1 6 probes # connection refused\n a1 9 connects #\n", "b1", "c1"),
			"killed?, killed?", "a1 leads term 2 with a quorum", "",
		},
		"the last line": {"a1 0 starts\n a1 9 an unknown line", "", "to 2026-01-01 12:00:09", ""},
	})
}

func TestAMemberThatHasNotRestartedHasLostNoData(t *testing.T) {
	t.Parallel()
	const (
		panics   = " tocommit(8) is out of range [lastIndex(7)]. Was the raft log corrupted, truncated, or lost? | level=panic\n"
		votes    = "b1 0 starts\n b1 1 b1 became follower at term 2\n b1 1 grants a1 2\n"
		noLoss   = "a1 says that index 8 is committed, but the log of b1 ends at index 7"
		replaces = "member remove"
	)
	checkStories(t, map[string]storyCase{
		"it has voted":         {votes + "b1 1.1 follows a1 2\n b1 1.3" + panics, "panicked b1", noLoss, replaces},
		"it has rejected":      {"b1 0 starts\n b1 1 rejects c1 2\n b1 1.1 b1 became follower at term 2\n b1 1.3" + panics, "panicked b1", "the leader says", replaces},
		"it has led":           {"b1 0 starts\n b1 1 leads 2\n b1 1.2 b1 became follower at term 3\n b1 1.2" + panics, "panicked b1", "b1 was the leader at", replaces},
		"it has long followed": {"b1 0 starts\n b1 1 follows a1 2\n b1 60" + panics, "panicked b1", noLoss, replaces},
		"it panics again":      {votes + "b1 1.3" + panics + "b1 5 starts\n b1 5.1" + panics, "panicked b1, panicked b1", "second process", replaces},
		"it has just started":  {"b1 0 starts\n b1 1 follows a1 2\n b1 1.1" + panics, "data-lost b1", replaces, ""},
		"it has restarted":     {votes + "b1 2 follows a1 2\n b1 30 stops\n b1 40 starts\n b1 41" + panics, "data-lost b1", replaces, ""},
		"the term is newer":    {votes + "b1 2 b1 became follower at term 9\n b1 2" + panics, "data-lost b1", replaces, ""},
		"its log is shorter now": {votes + "b1 1.3" + panics + "b1 5 starts\n b1 5.1" + strings.Replace(panics, "(7)", "(0)", 1),
			"panicked b1, data-lost b1", replaces, ""},
	})
}

func TestAMemberThatWasAddedAgainIsNotAddedOnceMore(t *testing.T) {
	t.Parallel()
	const (
		asked   = "b1 0 starts\n b1 0.2 ignored streaming request; ID mismatch | level=warn | remote-peer-id-header=e5\n"
		removed = "b1 0.4 data-dir used by this member must be removed | level=warn\n"
	)
	checkStories(t, map[string]storyCase{
		"the advice":       {asked + removed, "removed-member b1", "do not add it again", "member add"},
		"the line":         {asked + removed, "removed-member b1", "ask for the ID e5", "cannot explain"},
		"the members":      {asked + removed, "removed-member b1", "", "no files of e5"},
		"nobody asks":      {"b1 0 starts\n" + removed, "removed-member b1", "member add", "do not add"},
		"the ID has a log": {asked + removed + "e5 0 compacts 7", "removed-member b1", "member add", "do not add"},
	})
}

func TestTheLogOfAPeerShowsTheEndOfACut(t *testing.T) {
	t.Parallel()
	cut := "a1 0 follows c1 4\n" + repeat("a1 # campaigns 4\n", "5", "12") + repeat("a1 # probes b1 i/o timeout\n a1 # probes c1 i/o timeout\n", "15", "20")
	const back, unsettled = "c1 360 connects a1\n c1 1200 compacts 7\n", "whether it is over"
	for name, c := range map[string]struct{ story, has, lacks string }{
		"it is back":            {cut + back, "the cut between a1 and c1 was over by 12:06:00", unsettled},
		"its lines are old":     {cut + back, "the leader and the quorum are unknown", "no leader is known to"},
		"its lines are new":     {cut + "c1 21 compacts 7", "no leader is known to a1", "was over"},
		"the clock can differ":  {cut + "c1 22 connects a1", unsettled, "was over by"},
		"it is lost again":      {cut + back + "c1 1201 loses-stream a1 i/o timeout", unsettled, "the cut between a1 and c1 was over"},
		"another one lacks it":  {cut + back + "b1 400 probes a1 i/o timeout", unsettled, "the cut between a1 and c1 was over"},
		"it meets another peer": {cut + "c1 360 connects b1", unsettled, "the cut between a1 and c1 was over"},
	} {
		if text := flat(Of(sketch(t, c.story))); !strings.Contains(text, c.has) || strings.Contains(text, c.lacks) {
			t.Errorf("%s: want %q without %q:\n%s", name, c.has, c.lacks, text)
		}
	}
}

func TestNoReasonRepeatsItsHeadline(t *testing.T) {
	t.Parallel()
	asked := Of(sketch(t, "a1 1 a1 [term: 8] received a MsgVote message with higher term from b1 [term: 9]\n a1 1 loses c1 9\n a1 1.1 follows b1 9"))
	if !strings.Contains(flat(asked), "because b1 asked for a vote in term 9") {
		t.Errorf("the report is\n%s", asked)
	}
	recorded := labtest.Sample(labtest.Glob(t, incidents+"/*"), 8)
	for _, r := range append(say.Each(recorded, func(path string) *Report { return Of(read(t, path)) }), asked) {
		for _, in := range r.Incidents {
			if in.Leader != 0 && len(in.Because) > 0 && strings.HasPrefix(in.Headline.String(), in.Because[0].Text.String()+":") {
				t.Errorf("the first reason repeats %q", in.Headline)
			}
		}
	}
}

func TestAnEndWithoutATimeNamesNone(t *testing.T) {
	t.Parallel()
	const log = "etcd[2]: name = alpha\netcd[2]: restarting member 8e9e05c52164694d in cluster cdf818194e3a8c32 at commit index 5\n" +
		"etcd[2]: panic: 8e9e05c52164694d state.commit 5 is out of range [9, 9]\n"
	if r := reportOfFiles(t, map[string][]byte{"a.log": []byte(log)}); !strings.Contains(flat(r), "alpha ended: its saved commit index") {
		t.Error(r)
	}
}
