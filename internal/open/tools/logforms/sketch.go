package logforms

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// verbs has etcd's lines for each verb of a sketch. $0 is the member, $1 and $2 are the next words, and $* is all that
// follows $1. The cluster has the voters a1, b1 and c1.
var verbs = map[string][]string{
	"starts": {
		"starting an etcd server | name=$0 | election-timeout=1s", "$0 switched to configuration voters=(161 177 193)",
		"published local member to cluster through raft | cluster-id=cc",
	},
	"stops":        {"received signal; shutting down | signal=terminated", "closed etcd server"},
	"leads":        {"$0 became leader at term $1", "raft.node: $0 elected leader $0 at term $1"},
	"follows":      {"raft.node: $0 elected leader $1 at term $2"},
	"loses":        {"raft.node: $0 lost leader $1 at term $2"},
	"steps-down":   {"$0 stepped down to follower since quorum is not active", "$0 became follower at term $1", "raft.node: $0 lost leader $0 at term $1"},
	"campaigns":    {"$0 is starting a new election at term $1"},
	"asks":         {"$0 [logterm: 2, index: 9] sent MsgVote request to $1 at term $2"},
	"grants":       {"$0 [logterm: 2, index: 9, vote: 0] cast MsgVote for $1 [logterm: 2, index: 9] at term $2"},
	"rejects":      {"$0 [logterm: 2, index: 9, vote: $0] rejected MsgVote from $1 [logterm: 2, index: 9] at term $2"},
	"ignores":      {"$0 [logterm: 2, index: 9, vote: 0] ignored MsgVote from $1 [logterm: 2, index: 9] at term $2: lease is not expired (remaining ticks: 9)"},
	"connects":     {"established TCP streaming connection with remote peer | remote-peer-id=$1"},
	"loses-stream": {"lost TCP streaming connection with remote peer | level=warn | remote-peer-id=$1 | error=$*"},
	"probes":       {"prober detected unhealthy status | level=warn | remote-peer-id=$1 | error=$*"},
	"compacts":     {"finished scheduled compaction | compact-revision=$1 | took=1ms"},
}

// Sketch returns the JSON logs of etcd for a short story, by the names of their files. Each line of the story has a
// member, a time in seconds, and either one of the verbs or a message with its fields:
//
//	a1 0 starts
//	a1 1.5 follows b1 2
//	a1 9 slow fdatasync | level=warn | took=2s
func Sketch(story string) map[string][]byte {
	files := map[string][]byte{}
	for line := range strings.Lines(strings.TrimSpace(story)) {
		words := strings.Fields(line)
		member, messages := words[0], []string{strings.Join(words[2:], " ")}
		at := SketchTime(must(strconv.ParseFloat(words[1], 64)))
		if verbs[words[2]] != nil {
			messages = verbs[words[2]]
		}
		args := append(words[3:], "", "")
		fill := strings.NewReplacer("$0", member, "$1", args[0], "$2", args[1], "$*", strings.Join(args[1:], " "))
		for _, message := range messages {
			files[member+".log"] = append(files[member+".log"], sketchLine(member, at, fill.Replace(message))...)
		}
	}
	return files
}

// SketchTime returns the time of a line of a sketch. It has a fraction, so that the log does not seem to have whole seconds.
func SketchTime(seconds float64) time.Time {
	return time.Date(2026, 1, 1, 12, 0, 0, 1000, time.UTC).Add(time.Duration(seconds * float64(time.Second)))
}

func sketchLine(member string, at time.Time, text string) string {
	parts, level, fields := strings.Split(text, " | "), "info", ""
	for _, field := range parts[1:] {
		if name, value, _ := strings.Cut(strings.TrimSpace(field), "="); name == "level" {
			level = value
		} else if name == "local-member-id" {
			member = value
		} else {
			fields += fmt.Sprintf(",%q:%q", name, value)
		}
	}
	return fmt.Sprintf(`{"level":%q,"ts":%q,"msg":%q,"local-member-id":%q%s}`+"\n", level, at.Format(time.RFC3339Nano), parts[0], member, fields)
}
