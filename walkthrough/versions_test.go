package walkthrough

import (
	"encoding/binary"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// note is what a lesson on raft 3.5 says about raft 3.7.
type note struct {
	lesson, english, chinese string
	// commands run on raft 3.7, and must not fail. holds then gets the last step, unless it is nil.
	commands string
	holds    func(s *view.Step) bool
}

const (
	singleLeader = "cluster nodes=1 raft=3.7; settle; campaign 1; settle; "
	leaderOf3    = "cluster raft=3.7 catchup=0; settle; campaign 1; settle; "
	skipsAdvance = singleLeader + "violate skip-advance on 1; put y 2; ready 1; put z 3; ready 1"
)

var notesOnRaft37 = []note{
	{
		lesson: "10-confstate", english: "raft 3.7 does not even wait for the heartbeat.", chinese: "raft 3.7 甚至不等心跳，立即重发。",
		commands: leaderOf3 + "violate skip-snapshot-confstate; put x 1; settle; snapshot 1; add 4; until any(messages, #.type == \"MsgSnap\"); settle",
		holds:    func(s *view.Step) bool { return s.Events[0].Kind == view.Held },
	},
	{lesson: "11-loop", english: "raft 3.7 can panic.", chinese: "raft 3.7 则可能 panic。", commands: skipsAdvance, holds: hasPanicked},
	{
		lesson: "11-loop", english: "With the AsyncStorageWrites of raft 3.7, there is no Advance", chinese: "如果启用 raft 3.7 的 AsyncStorageWrites，就不再调用 Advance",
		commands: "cluster raft=3.7 async=true; first 1 stage 1",
		holds: func(s *view.Step) bool {
			plan := s.View.Node(1).Ready.Plan
			return slices.Contains(plan, view.SaveWAL) && !slices.Contains(plan, view.Advance)
		},
	},
	{
		lesson: "16-reads", english: "(in raft 3.7, one counter covers all pending reads)", chinese: "（raft 3.7 用一个计数器涵盖所有等待中的 read）",
		commands: leaderOf3 + "put x 1; settle; read x; ready 1; drop all; read x; ready 1; deliver 1->2; ready 2; deliver 2->1",
		holds: func(s *view.Step) bool {
			const reads = 2
			return binary.LittleEndian.Uint64([]byte(s.Message.Context)) == reads && s.View.Node(1).Waiting.Reads == reads
		},
	},
}

func hasPanicked(s *view.Step) bool {
	return strings.Contains(s.View.Node(1).Failure.String(), "without call to Advance")
}

func TestNotesOnRaft37AreTrue(t *testing.T) {
	for _, n := range notesOnRaft37 {
		t.Run(n.english, func(t *testing.T) {
			s := session.New("")
			defer s.Close()
			for _, line := range labtest.Lines(n.commands) {
				if _, err := s.Do(line); err != nil {
					t.Fatalf("%s: %v", line, err)
				}
			}
			if n.holds != nil && !n.holds(s.Lab().Step(s.At())) {
				t.Error("the note is false")
			}
		})
	}
}

// notesOnEtcd has the sentences about versions of etcd's programs, which no lab can check. Each names its place in etcd's source.
var notesOnEtcd = map[string]string{
	"etcd 3.5 and 3.6 call ApplyConfChange again; 3.7 takes the members from its database.": "buildConfStateFromV3store in etcdserver/bootstrap.go",
	"etcd 3.5 和 3.6 会再次调用 ApplyConfChange；3.7 则从自己的数据库读取成员。":                                "the same",
	"This lesson reads version 3.6": "contrib/raftexample",
	"阅读它的 3.6 版":                    "the same",
}

// The lessons that run raft 3.7 check their statements themselves.
func TestEachNoteOnANewerRaftHasACheck(t *testing.T) {
	newerVersion := regexp.MustCompile(`.{0,30}\b3\.[6-9]\b.{0,30}`)
	course := os.DirFS("course")
	paths, _ := fs.Glob(course, "*/*.md")
	found := 0
	for _, path := range paths {
		data, err := fs.ReadFile(course, path)
		if err != nil {
			t.Fatal(err)
		}
		text := strings.Join(strings.Fields(strings.ReplaceAll(string(data), "\n>", " ")), " ")
		if strings.Contains(text, "raft=3.7") {
			continue
		}
		for _, n := range notesOnRaft37 {
			for _, sentence := range []string{n.english, n.chinese} {
				if strings.Contains(path, n.lesson) && strings.Contains(text, sentence) {
					text = strings.Replace(text, sentence, "", 1)
					found++
				}
			}
		}
		for sentence := range notesOnEtcd {
			text = strings.Replace(text, sentence, "", 1)
		}
		for _, unchecked := range newerVersion.FindAllString(text, -1) {
			t.Errorf("%s: %q has no check in notesOnRaft37", path, unchecked)
		}
	}
	if want := 2 * len(notesOnRaft37); found != want {
		t.Errorf("the lessons have %d of the %d checked sentences", found, want)
	}
}
