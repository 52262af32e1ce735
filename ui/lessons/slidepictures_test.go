package lessons

import (
	"strings"
	"testing"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// This file tests what the pictures of slides have, and what they leave out.

// presentAt presents a step of the course, from 1, before or after its commands.
func presentAt(t *testing.T, name string, step int, ran bool) *lessonScreen {
	s := present(t, 80, 24, walkthrough.OwnLesson("en", name))
	s.goTo(lessonstate.Position{Step: step - 1, Ran: ran})
	return s
}

func TestASlideHasThePictureOfItsText(t *testing.T) {
	const before, after = false, true
	for _, c := range []struct {
		name, lesson string
		step         int
		ran          bool
		shows, lacks []string
	}{
		{"the struct", "ready", 1, after, []string{"type Ready struct {", "Entries []pb.Entry", "// new entries: save them", "MustSync bool"}, nil},
		{"the loop", "ready", 5, after, []string{"3/5 x=1", "✓   saveWAL(rd)", "▶   node.Advance()", "MemoryStorage", "waits for Advance"}, nil},
		{"no key", "ready", 2, before, []string{"it waits"}, []string{"s runs", "V open"}},
		{"no note in a question", "ready", 7, before, []string{"commit 5"}, []string{"resets it to 4"}},
		{"a whole call", "ready", 10, after, []string{"▶   must(storage.Append(rd.Entries))"}, nil},
		{"a marked stage below the ring", "save-before-send", 5, after, []string{"▲  MsgVoteResp ✓", "✓ send  ▶ save-wal"}, nil},
		{"only the fields", "ready", 9, before, []string{"commit 5→8", "Snapshot    3/8"}, []string{"logs", "saveSnapshot", "unstable"}},
		{"a term beside its text", "async", 2, after, []string{"The two MsgApp", "append thread ·"}, nil},
		{"a whole summary", "confstate", 10, after, []string{"• A snapshot lists", "• A new voter counts"}, nil},
		{"the rows of a story", "ready", 6, after, []string{"n1 #6", "n2 #5", "n1 #7"}, []string{"no-op", "n3 #"}},
		{"no number of a step", "ready", 7, after, []string{"Files of n2"}, []string{"of step 1"}},
		{"the proposal", "shape", 3, after, []string{"PUT /greeting=hello waits", "╮   /greeting=hello", "Ready waits", "[2/5]"}, []string{"httpstopc"}},
		{"only the marked names", "shape", 4, after, []string{"▶ WAL", "Entries 2/5"}, []string{"advance", "Propose", "commitC", "confChangeC"}},
		{"the committed entry", "shape", 7, after, []string{"has its answer", "│ /greeting=hello │", "╯   /greeting=hello"}, []string{"waits"}},
		{"the store beside an entry", "shape", 6, after, []string{"kv"}, nil},
		{"a put that a log has", "replication", 8, after, []string{"waits for p=1"}, []string{"client ✗"}},
		{"a put that no log has", "shape", 11, after, []string{"client ✗", "/city=rome is overwritten"}, []string{"waits for"}},
		{"the entry before a commit", "replication", 7, before, []string{"MsgApp after 2/9, commit 9"}, nil},
		{"the hint", "replication", 9, after, []string{"✗ hint 2/12"}, nil},
		{"the entry before a range", "replication", 10, before, []string{"MsgApp 3/10…4/14 after 2/9"}, nil},
		{"no message of the last page", "election", 7, before, []string{"0 of 12"}, []string{"MsgVote"}},
		{"the voters of a marked node", "members", 9, before, []string{"on n1: voters n1…n5", "on n2: voters n1 n2 n3"}, nil},
		{"one note for all nodes", "members", 11, before, []string{"Network · n1 n4 n5 | n2 n3"}, []string{"cut off"}},
		{"a removed node", "members", 13, after, []string{"removed", "not applied on n2"}, []string{"leaving"}},
		{"the voters", "members", 1, after, []string{"on n1: voters n1 n2 n3"}, nil},
		{"the voters of a snapshot", "confstate", 6, after, []string{"snapshot at 8: voters n1 n2 n3", "voters n1…n4"}, nil},
		{"a role below a disk", "ready", 4, after, []string{"n1 ▪ follower"}, nil},
		{"both disks", "ready", 14, after, []string{"n2 ✗, commit 4 on disk", "n3 ✗, commit 5 on disk"}, nil},
		{"one name for a stage", "ready", 6, after, []string{"saveWAL"}, []string{"save-wal"}},
		{"the value of a long key", "shape", 10, before, []string{"/greeting=hello"}, nil},
		{"a timer that has not run out", "election", 3, after, []string{"15 of 16"}, []string{"▰▰▰▰▰"}},
		{"no alert above a summary", "crash", 13, after, []string{"What you have learnt"}, []string{"breach"}},
		{"a marked key of a long store", "snapshot", 11, after, []string{"… l=12"}, nil},
		{"the marked progress", "replication", 5, after, []string{"inflight 3"}, nil},
		{"the writes in a conflict", "figure8", 3, after, []string{"2/7 x=milk", "3/7 x=tea"}, nil},
		{"a write beside no-op entries", "figure8", 7, after, []string{"2/7 x=milk"}, nil},
		{"two quorums", "members", 9, after, []string{"quorum 2 of 3", "quorum 3 of 5"}, nil},
		{"both halves of a joint configuration", "members", 10, after, []string{"old n1…n3, new n1 n2 n4 n5"}, nil},
		{"all voters of a snapshot", "confstate", 9, after, []string{"snapshot at 12: voters n1…n4"}, nil},
		{"a panic", "crash", 12, after, []string{"tocommit(6) is out of range", "[lastIndex(4)]"}, nil},
		{"a change beside a newer entry", "practice-restarts", 5, after, []string{"[2/5"}, nil},
		{"no unexplained tag", "ready", 9, before, []string{"MsgSnap"}, []string{"no campaign"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			s := presentAt(t, c.lesson, c.step, c.ran)
			s.Shows(c.shows...)
			s.Lacks(c.lacks...)
		})
	}
}

func TestAReaderSeesTheLoopWithoutAKey(t *testing.T) {
	openCourseAt(t, "ready", 4).Shows("saveWAL(rd)", "unstable", "CommittedEntries")
}

func TestTheEditorOfALoopEndsWithItsTask(t *testing.T) {
	s := presentAt(t, "loop", 4, false)
	s.Shows("what breaks?")
	s.goTo(lessonstate.Position{Step: 4})
	s.Lacks("what breaks?")
}

func TestAListOfASlideStaysTogether(t *testing.T) {
	text := lessonWith("## A\nOne.\n\nTwo.\n\nThree.\n\n- first\n- second\n- third\n")
	s := present(t, 80, 24, newWalk(t, text).Lesson)
	s.Lacks("first")
	s.Press(" ")
	s.Shows("first", "third")
	long := lessonWith("## A\n" + strings.Repeat("- early\n", 3) + strings.Repeat("- late\n", 3))
	present(t, 80, 24, newWalk(t, long).Lesson).Lacks("late")
}

func TestTheClassSeesAllCommandsOfALine(t *testing.T) {
	s := presentAt(t, "five-minutes", 4, false)
	s.Do("crash 2; put z 9; settle")
	s.Shows("› crash 2; put z 9; settle")
}

func TestThePresentersEndCountsNoTasks(t *testing.T) {
	l := newWalk(t, withTask).Lesson
	s := present(t, 80, 24, l)
	s.goTo(walkOf(s.M).Beginning(len(l.Steps)))
	s.Lacks("solved")
}
