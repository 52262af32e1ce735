package logs

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftviz/internal/open/evidence"
)

// hourOf returns a file with a message at several minutes of an hour.
func hourOf(hour int, message string) (text string) {
	for minute := range 4 {
		text += fmt.Sprintf("2026-03-09 %02d:%02d:00.100000 I | raft: %s\n", hour, minute, message)
	}
	return text
}

func TestJoinedFilesAreReadInTheOrderOfTheirTimes(t *testing.T) {
	t.Parallel()
	term := func(hour, term int) string { return hourOf(hour, fmt.Sprint("a1 became follower at term ", term)) }
	compacted := func(hour, revision int) string {
		return hourOf(hour, fmt.Sprintf("finished scheduled compaction at %d (took 1ms)", revision))
	}
	const restored = "newRaft a1 [peers: [a1], term: 1, commit: 1, applied: 1, lastindex: 1, lastterm: 1]"
	a, b, c := term(1, 2), term(2, 3), term(3, 4)
	for name, test := range map[string]struct {
		text  string
		hours []int
	}{
		"c b a": {c + b + a, []int{1, 2, 3}},
		"c a b": {c + a + b, []int{1, 2, 3}},
		"b a c": {b + a + c, []int{1, 2, 3}},
		"b c a": {b + c + a, []int{1, 2, 3}},
		"a c b": {a + c + b, []int{1, 2, 3}},

		"no term in the newer file":         {compacted(3, 9) + a, []int{1, 3}},
		"a restore in the newer file":       {hourOf(3, restored) + a, []int{1, 3}},
		"a restore in the older file":       {c + term(1, 9) + hourOf(2, restored), []int{1, 2, 3}},
		"a clock was set: terms go on":      {c + term(1, 5), []int{3, 1}},
		"a clock was set: revisions go on":  {compacted(3, 7) + compacted(1, 9), []int{3, 1}},
		"a clock was set within the period": {a + c + term(2, 4), []int{1, 3, 2}},
	} {
		lines, _ := Order([]*Log{read(t, test.text)})
		var hours []int
		for _, l := range lines {
			hours = append(hours, time.Unix(0, l.Time).UTC().Hour())
		}
		if hours = slices.Compact(hours); !slices.Equal(hours, test.hours) {
			t.Errorf("%s: got the hours %v, want %v", name, hours, test.hours)
		}
	}
}

func TestAJoinedFileEndsWithItsNewestLine(t *testing.T) {
	t.Parallel()
	log := read(t, hourOf(3, "a1 became follower at term 2")+hourOf(4, "not kept")+hourOf(1, "a1 became follower at term 2"))
	Order([]*Log{log})
	if got := period(log.File); got != "01:00 04:03" {
		t.Errorf("the file covers %s", got)
	}
}

func period(f *evidence.File) string {
	return time.Unix(0, f.First).UTC().Format("15:04 ") + time.Unix(0, f.Last).UTC().Format("15:04")
}

func TestOtherLinesGiveATimeItsZone(t *testing.T) {
	t.Parallel()
	const leads = "a1 became leader at term 2"
	json := func(clock string) string {
		return `{"level":"info","ts":"2026-03-09T` + clock + `","msg":"` + leads + `"}`
	}
	for name, lines := range map[string][]string{
		"east":             {json("19:00:00.1+0900"), "2026/03/09 19:30:00 ends"},
		"west":             {json("05:00:00.1-05:00"), "2026/03/09 05:30:00 ends"},
		"before etcd":      {"2026/03/09 19:00:00 begins", json("19:30:00.1+0900")},
		"console":          {"2026-03-09T15:30:00.100+0530\tinfo\traft/raft.go:77\t" + leads, "2026-03-09 16:00:00.100000 I | shop: ends"},
		"summer time ends": {json("11:00:00.1+0100"), json("10:10:00.1Z"), "2026/03/09 10:30:00 ends"},
		"a program in UTC": {json("19:00:00.1+0900"), "2026/03/09 10:00:02 ready", "2026/03/09 10:30:00 ends"},
		"journal":          {"Mar 09 19:00:00 h shop[1]: " + json("19:00:00.1+0900"), "Mar 09 19:10:00 h shop[1]: 2026/03/09 19:10:00 ready", "Mar 09 19:30:00 h systemd[1]: Stopped"},
		"another host":     {"[pod/a/etcd] " + json("19:00:00.1+0900"), "[pod/b/etcd] 2026-03-09 10:30:00.100000 I | raft: " + leads},
	} {
		if got := period(read(t, strings.Join(lines, "\n")+"\n").File); got != "10:00 10:30" {
			t.Errorf("%s: the file covers %s", name, got)
		}
	}
}

func TestNonBreakingSpacesAreBlanks(t *testing.T) {
	t.Parallel()
	log := read(t, strings.ReplaceAll(hourOf(1, "a1 became leader at term 2"), " ", "\u00a0"))
	if len(log.Lines) != 4 || period(log.File) != "01:00 01:03" {
		t.Errorf("got %d lines for %s", len(log.Lines), period(log.File))
	}
}
