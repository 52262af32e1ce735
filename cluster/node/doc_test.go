package node

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// ofRaftexample has the functions in contrib/raftexample/raft.go of etcd 3.6.
var ofRaftexample = strings.Fields(`newRaftNode saveSnap entriesToApply publishEntries loadSnapshot openWAL replayWAL writeError
	startRaft stop stopHTTP publishSnapshot maybeTriggerSnapshot serveChannels processMessages serveRaft Process IsIDRemoved
	ReportUnreachable ReportSnapshot`)

func readFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestThePackageCommentLeadsToEachFunctionOfRaftexample(t *testing.T) {
	listed := map[string]bool{}
	for _, row := range regexp.MustCompile(`(?m)^//\t *(\S+) +(\S+\.go) +(.+)$`).FindAllStringSubmatch(readFile(t, "doc.go"), -1) {
		theirs, file, source := row[1], row[2], readFile(t, row[2])
		listed[theirs] = true
		for ours := range strings.SplitSeq(row[3], ", ") {
			if !regexp.MustCompile(`(?m)^func (\(.+\) )?` + ours + `\(`).MatchString(source) {
				t.Errorf("%s has no function %s", file, ours)
			}
		}
		isOwnFile := !strings.HasPrefix(file, "../")
		if isOwnFile && !regexp.MustCompile(`//.*(rc\.|is )`+theirs+`\b`).MatchString(source) {
			t.Errorf("no comment in %s names rc.%s", file, theirs)
		}
	}
	for _, name := range ofRaftexample {
		if !listed[name] {
			t.Errorf("the table in doc.go lacks %s", name)
		}
	}
}
