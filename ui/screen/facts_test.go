package screen

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file lists what views 1 and 2 tell. It has no golden file, so -update cannot change it. A new drawing must keep each line.
// factreader_test.go says how each fact is read from the cells, and which value of the step it must equal.
//
// Only the row of boxes has the leader that each node follows, the term of each folded entry, the number of each message,
// how many nodes match a stale leader, and the role as a word with five or more nodes on a small screen.

// situations has the commands that follow the election of n1.
var situations = map[string]string{
	"election":         "crash 1; timeout 2 11; timeout 3 19; run 4; campaign 2; ready 2; deliver 2->3",
	"put, not saved":   "put x 1; next",
	"put, saved":       "put x 1; ready 1",
	"refusal":          "isolate 2; put a 1; settle; transfer 3; run 1 settled; heal; until node(3).progress[2].next in [5, 7]; next",
	"two leaders":      "isolate 1; put a 1 via 1; campaign 2; settle",
	"crash in a Ready": "crash 2 at send; put x 1; ready 1; deliver 1->2; ready 2",
	"half-applied":     "add 4; until 4 in node(1).voters",
	"commit":           "put x 1; until node(1).commit == node(1).last",
	"waiting Ready":    "put x 1; ready 1; deliver 1->2",
	"new member":       "add 4; until len(node(1).progress) == 4; next",
	"committed change": "add 4; until node(1).commit == node(1).last; next",
	"quorum lost":      "crash 2; crash 3; isolate 1; run 5",
	"long store":       "put w 6; put x 7; put y 100; put z 2; settle",
	"snapshot":         "crash 3; fill 9; settle; snapshot 1; settle; restart 3; until any(messages, .type == \"MsgSnap\")",
}

// The levels and the sizes of the table. Each size must show all that a smaller one does.
var (
	simple, numbers = []ringlayout.Level{ringlayout.WithoutNumbers}, []ringlayout.Level{ringlayout.WithNumbers}
	both            = slices.Concat(simple, numbers)
	factSizes       = [][2]int{{80, 24}, {100, 30}, {120, 35}, {160, 45}, {200, 50}}
)

const each = "each situation"

var factTable = []struct {
	situation string
	nodes     int
	fact      string
	levels    []ringlayout.Level
	from      string
}{
	{each, 3, "role and term of each node", both, "80x24"},
	{each, 5, "role and term of each node", both, "80x24"},
	{each, 3, "five fields of the Ready", both, "80x24"},
	{each, 5, "five fields of the Ready", both, "80x24"},
	{each, 3, "row or count of each message in flight", both, "80x24"},
	{each, 5, "row or count of each message in flight", both, "80x24"},
	{each, 3, "timers as bars", simple, "80x24"},
	{each, 5, "timers as bars", simple, "80x24"},
	{each, 3, "timers and timeouts", numbers, "80x24"},
	{each, 5, "timers and timeouts", numbers, "80x24"},
	{each, 3, "kv beside the logs", simple, "80x24"},
	{each, 5, "kv beside the logs", simple, "80x24"},
	{each, 5, "kv beside the logs", numbers, "120x35"},
	{each, 3, "vote, commit and applied", numbers, "100x30"},
	{each, 5, "vote, commit and applied", numbers, "120x35"},
	{each, 3, "match and next", numbers, "80x24"},
	{each, 5, "match and next", numbers, "80x24"},
	{each, 3, "state of each follower", numbers, "100x30"},
	{each, 5, "state of each follower", numbers, "120x35"},
	{each, 4, "role and term of each node", both, "80x24"},
	{each, 4, "timers as bars", simple, "80x24"},
	{each, 4, "timers and timeouts", numbers, "80x24"},
	{each, 4, "commit and applied", numbers, "120x35"},
	{each, 4, "match and next", numbers, "80x24"},
	{each, 4, "state of each follower", numbers, "80x24"},
	{each, 3, "heartbeat timer of each leader", numbers, "80x24"},
	{each, 4, "heartbeat timer of each leader", numbers, "80x24"},
	{each, 5, "heartbeat timer of each leader", numbers, "80x24"},
	{each, 3, "step in the header", both, "80x24"},
	{each, 5, "step in the header", both, "80x24"},

	{"commit", 5, "changed commit", numbers, "80x24"},
	{"commit", 3, "cause in the list", both, "80x24"},
	{"commit", 4, "cause in the list", both, "80x24"},
	{"commit", 5, "cause in the list", both, "80x24"},
	{"waiting Ready", 3, "cause in the title", both, "80x24"},
	{"crash in a Ready", 3, "cause in the title", both, "80x24"},
	{"new member", 3, "commit and applied", numbers, "120x35"},
	{"new member", 3, "state of each follower", numbers, "80x24"},
	{"committed change", 3, "commit and applied", numbers, "120x35"},
	{"committed change", 3, "state of each follower", numbers, "80x24"},
	{"long store", 3, "only whole values", both, "80x24"},

	{"election", 3, "vote, commit and applied", numbers, "80x24"},
	{"election", 5, "votes", numbers, "120x35"},
	{"election", 5, "quorum", simple, "80x24"},
	{"election", 5, "quorum", numbers, "100x30"},
	{"election", 5, "changed vote", numbers, "120x35"},
	{"election", 3, "cause with the candidate's last entry", numbers, "80x24"},
	{"election", 3, "plain words on a lane", simple, "80x24"},

	{"put, not saved", 3, "newest entry with its content", both, "80x24"},
	{"put, not saved", 5, "newest entry with its content", both, "80x24"},
	{"put, not saved", 3, "whether it is saved", both, "80x24"},
	{"put, not saved", 5, "whether it is saved", both, "80x24"},
	{"put, not saved", 3, "next stage", both, "80x24"},
	{"put, not saved", 3, "client", both, "80x24"},
	{"put, not saved", 3, "changed next", numbers, "80x24"},
	{"put, not saved", 3, "loop", numbers, "120x35"},
	{"put, saved", 3, "whether it is saved", both, "80x24"},
	{"put, saved", 3, "vote, commit and applied", numbers, "80x24"},
	{"put, saved", 3, "quorum", both, "80x24"},
	{"put, saved", 5, "quorum", both, "80x24"},
	{"put, saved", 5, "client", both, "80x24"},
	{"put, saved", 3, "raft's names in the list", numbers, "80x24"},
	{"put, saved", 3, "plain words on a lane", simple, "80x24"},

	{"refusal", 3, "vote, commit and applied", numbers, "80x24"},
	{"refusal", 3, "state of each follower", numbers, "80x24"},
	{"refusal", 3, "newest entry with its content", both, "80x24"},
	{"refusal", 3, "cause with the refused index and the hint", numbers, "80x24"},
	{"refusal", 5, "cause with the refused index and the hint", numbers, "80x24"},
	{"refusal", 3, "hint in the list", numbers, "80x24"},
	{"refusal", 3, "changed next", numbers, "80x24"},
	{"refusal", 5, "changed next", numbers, "80x24"},
	{"refusal", 3, "stores", both, "80x24"},
	{"refusal", 3, "who does not know of the commit", simple, "80x24"},

	{"two leaders", 3, "vote, commit and applied", numbers, "80x24"},
	{"two leaders", 3, "state of each follower", numbers, "80x24"},
	{"two leaders", 3, "conflict", both, "80x24"},
	{"two leaders", 5, "conflict", both, "80x24"},
	{"two leaders", 5, "who is cut off", both, "80x24"},

	{"crash in a Ready", 3, "stages that ran, and those that did not", both, "80x24"},
	{"crash in a Ready", 5, "stages that ran, and those that did not", both, "80x24"},
	{"crash in a Ready", 3, "vote, commit and applied", numbers, "80x24"},

	{"half-applied", 3, "for whom n4 is a voter", both, "80x24"},
	{"half-applied", 3, "newest entry with its content", both, "80x24"},

	{"snapshot", 3, "compacted log", both, "80x24"},
	{"snapshot", 5, "compacted log", both, "80x24"},
	{"snapshot", 3, "raft's names in the list", numbers, "80x24"},
	{"snapshot", 3, "state of each follower", numbers, "80x24"},
}

// isRun reports whether a situation is tried with so many founders. Those that add n4 begin with three.
func isRun(situation string, nodes int) bool {
	return nodes == 3 || nodes <= 5 && !strings.HasPrefix(situations[situation], "add 4")
}

func TestWhatViewOneTells(t *testing.T) {
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(situations)), 4) {
		commands := situations[name]
		for _, nodes := range []int{3, 4, 5} {
			if !isRun(name, nodes) {
				continue
			}
			t.Run(fmt.Sprint(name, " with ", nodes), func(t *testing.T) {
				s := ledByN1(t, fmt.Sprint("nodes=", nodes))
				s.pressView(ringlayout.ViewName)
				s.Do(labtest.Lines(commands)...)
				for _, level := range both {
					if s.M.Viewer.Content().Level != level {
						s.Press("#")
					}
					checkFacts(t, s, name, nodes)
				}
			})
		}
	}
}

// checkFacts checks the lines of the table for a situation at the shown level.
func checkFacts(t *testing.T, s *screen, situation string, nodes int) {
	var reached []string
	for _, size := range factSizes {
		s.Resize(size[0], size[1])
		reached = append(reached, fmt.Sprint(size[0], "x", size[1]))
		r := readView(s)
		for _, line := range factTable {
			isAbout := (line.situation == situation || line.situation == each) && line.nodes == nodes
			if !isAbout || !slices.Contains(line.levels, s.M.Viewer.Content().Level) || !slices.Contains(reached, line.from) {
				continue
			}
			if r.missing = nil; !r.tells(line.fact) {
				t.Errorf("%v lacks the %s: %q\n%s", size, line.fact, r.missing, strings.Join(r.rows, "\n"))
			}
		}
	}
}

func TestEachLineOfTheTableOfFactsIsChecked(t *testing.T) {
	for _, line := range factTable {
		isSize := slices.ContainsFunc(factSizes, func(size [2]int) bool { return fmt.Sprint(size[0], "x", size[1]) == line.from })
		hasNodes := line.nodes >= 3 && isRun(line.situation, line.nodes)
		if situations[line.situation] == "" && line.situation != each || factReaders[line.fact] == nil || !isSize || !hasNodes {
			t.Errorf("no run checks %v", line)
		}
	}
}

// factsOfViewTwo has what view 2 tells while n1 has yet to save the put x=1, and the size from which it does.
var factsOfViewTwo = []struct{ from, pattern string }{
	{"80x24", `(?s)tick 0 +step \d+ .*leader ★ n1 +term 2`},
	{"80x24", `tick +Ready .*HardState .*Entries .*Messages .*Committed.*Snap.*\n(.* n\d #\d.*\n){9}`},
	{"80x24", `Ready #6 of n1 ─+ cause: put x=1`},
	{"80x24", `n3 #2 .*term 2 vote n1 .*VoteResp → n1`},
	{"80x24", `n1 #4 .*commit 4 .*App → n2.* 2/4`},
	{"80x24", `save +HardState +–.*\n.*save +Entries +2/5 x=1 .* WAL .*\n.*send +Messages +MsgApp → n2 n3 with 2/5 .*network after the save`},
	{"80x24", `SoftState +– +ReadStates +– +MustSync +true|MustSync +true  because`},
	{"120x35", `Entries +2/5 x=1 .* WAL .* MemoryStorage`},
	{"80x24", `CommittedEntries –.*\n.*Snapshot +–`},
	{"80x24", `(?s)▶ .*save-wal.*append-storage.*send.*advance`},
	{"80x24", `1 ?━+ term 2 ━+●`},
	{"120x35", `n1 #4 +MsgAppResp .*← n2`},
	{"120x35", `unstable .*\[2/5\].*\n.*WAL .*2/4.*\n.*MemoryStorage .*2/4`},
	{"120x35", `(?s)commit 4.*applied 4`},
	{"120x35", `a crash resets it to 3`},
	{"120x35", `(?s)saveSnapshot\(.*▶ +saveWAL\(rd\).*publish\(.*node\.Advance\(\).*client waits`},
	{"160x45", `A crash now would lose`},
}

func TestWhatViewTwoTells(t *testing.T) {
	s := ledByN1(t, "nodes=3")
	s.Do("put x 1", "next")
	s.Press("2")
	var reached []string
	for _, size := range factSizes {
		s.Resize(size[0], size[1])
		reached = append(reached, fmt.Sprint(size[0], "x", size[1]))
		for _, fact := range factsOfViewTwo {
			if slices.Contains(reached, fact.from) && !regexp.MustCompile(fact.pattern).MatchString(s.M.View()) {
				t.Errorf("%v lacks %s:\n%s", size, fact.pattern, s.M.View())
			}
		}
	}
}
