package story

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/ui/internal/summary"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// told runs commands in a new cluster, and returns the commands with the lines of the story. A line is written once for
// the first step that has it. "■" marks the end of a part.
func told(t *testing.T, lines ...string) string {
	t.Helper()
	s := session.New("")
	defer func() { _ = s.Close() }()
	var b strings.Builder
	past, said, next := &summary.Summary{}, "", 0
	for _, line := range lines {
		if _, err := s.Do(line); err != nil && !errors.As(err, new(*cluster.Violated)) {
			t.Fatalf("%s: %v", line, err)
		}
		lab := s.Lab()
		past.Grow(lab, lab.Len())
		fmt.Fprintf(&b, "> %s\n", line)
		for ; next < lab.Len(); next++ {
			l := At(lab.Step, past, next)
			text := map[bool]string{true: "■ "}[l.Ended] + cmp.Or(l.Heartbeats, l.Text).String()
			if text != said && text != "" {
				fmt.Fprintf(&b, "%4d %s\n", next, text)
			}
			said = text
		}
	}
	return b.String()
}

func TestStory(t *testing.T) {
	elected := []string{"cluster nodes=3 seed=1", "until leader != 0", "settle"}
	for name, lines := range map[string][]string{
		"the leader crashes and comes back":    {"crash 3", "run 15", "restart 3", "run 3"},
		"a put":                                {"put x 1", "settle", "put y 2 via 1", "settle"},
		"a follower crashes before it answers": {"crash 2 at send", "put x 1", "settle", "restart 2", "run 2"},
		"a leader cannot reach the others":     {"isolate 3", "put y 2 via 3", "run 15", "heal", "run 2", "isolate 2", "run 20"},
		"a follower cannot be reached":         {"isolate 1", "put x 1", "run 20", "heal", "run 30"},
		"members come and go":                  {"add 4", "run 2", "remove 1", "run 2", "add 5 learner", "run 2"},
		"a follower gets a snapshot":           {"crash 1", "put a 1", "put b 1", "put c 1", "put d 1", "put e 1", "put f 1", "settle", "snapshot 3", "restart 1", "run 2"},
		"a follower gets the kept entries":     {"isolate 1", "put a 1", "put b 1", "settle", "snapshot 3", "heal", "run 2"},
		"a new member gets a snapshot":         {"put a 1", "put b 1", "put c 1", "put d 1", "put e 1", "put f 1", "settle", "snapshot 3", "add 4", "run 2"},
		"a new member cannot be reached":       {"add 4", "isolate 4", "run 2"},
		"no majority is left":                  {"crash 1", "crash 2", "put x 1", "run 2", "crash 3", "restart 1", "restart 2", "run 20"},
	} {
		t.Run(strings.ReplaceAll(name, " ", "-"), func(t *testing.T) {
			t.Parallel()
			golden.RequireEqual(t, told(t, append(elected[:3:3], lines...)...))
		})
	}
}

func TestStoryOfUnusualRuns(t *testing.T) {
	const elected = "cluster nodes=3;settle;campaign 1;settle;"
	for name, script := range map[string]string{
		"only the links to the leader are cut": elected + "cut 2->1;cut 3->1;put x 1;run 50",
		"all nodes restart":                    elected + "crash 1;crash 2;crash 3;restart 1;restart 2;restart 3;step",
		"a member leaves in two steps":         elected + "change -3 explicit;run 3;leave-joint;run 3",
		"a voter becomes a learner":            elected + "change ~3 explicit;run 3;leave-joint;run 3;promote 3;run 3",
		"a voter is added again":               elected + "add 2;settle",
		"both followers are stalled":           elected + "stall 2 1000;stall 3 1000;put x 1;run 2",
		"the others have higher terms":         elected + "partition 1 | 2 | 3;run 30;heal;put x 1 via 1;run 60",
		"the leader hands over":                elected + "transfer 2;settle",
		"a new member compacts its log":        "cluster nodes=3 catchup=2;settle;campaign 1;settle;add 4;until node(4).applied == 5;ready 4;snapshot 4;run 2",
		"one of two removes itself":            "cluster nodes=2;settle;campaign 1;settle;remove 1;run 30",
		"a pre-vote is no vote":                "cluster nodes=3 prevote=true;settle;campaign 1;ready 1;settle 2,3;deliver 2->1;ready 1;delay 1->3 50;settle",
		"a sole voter saves before it commits": "cluster nodes=1;settle;campaign 1;settle;put x 1;settle",
	} {
		t.Run(strings.ReplaceAll(name, " ", "-"), func(t *testing.T) {
			t.Parallel()
			golden.RequireEqual(t, told(t, labtest.Lines(script)...))
		})
	}
}

// The user can do anything, so the story must know what to say, or say nothing.
func TestEveryStepOfAScriptCanBeTold(t *testing.T) {
	files, err := filepath.Glob("../../../screen/examples/*.raft")
	more, _ := filepath.Glob("../../../../cluster/testdata/scripts/*.raft")
	if err != nil || len(files) == 0 || len(more) == 0 {
		t.Fatal("there are no scripts", err)
	}
	for _, file := range labtest.Sample(append(files, more...), 12) {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			s, err := script.Open(file, nil)
			if err != nil {
				t.Fatal(err)
			}
			var lines []string
			for _, l := range s.Lines {
				lines = append(lines, l.Command.String())
			}
			if text := told(t, lines...); strings.Contains(text, "%!") {
				t.Error(text)
			}
		})
	}
}

// lastTold returns the last line of the story after commands with semicolons between them.
func lastTold(t *testing.T, script string) string {
	t.Helper()
	lines := slices.DeleteFunc(strings.Split(told(t, labtest.Lines(script)...), "\n"), func(line string) bool {
		return line == "" || strings.HasPrefix(line, ">")
	})
	return lines[len(lines)-1]
}

func TestStoryTellsOfASkippedChange(t *testing.T) {
	t.Parallel()
	const alone, three = "cluster nodes=1;settle;campaign 1;settle;", "cluster nodes=3;settle;campaign 1;settle;"
	for script, want := range map[string]string{
		alone + "remove 1;settle":                                                 "the last voter cannot be removed",
		alone + "change ~1;settle":                                                "the last voter must stay a voter",
		alone + "add 2 learner;settle;remove 1;settle":                            "the last voter cannot be removed",
		three + "remove 2;settle;remove 3;settle;remove 1;settle":                 "the last voter cannot be removed",
		three + "change -1 -2 -3;settle":                                          "the last voter cannot be removed",
		alone + "remove 1;settle;put x 1;settle":                                  "x=1",
		alone + "remove 1;settle;add 2 learner;until node(2).applied == 4;settle": "n2",
	} {
		if got := lastTold(t, script); !strings.Contains(got, want) {
			t.Errorf("%s: the story ends with %q, want %q", script, got, want)
		}
	}
}

func TestStoryTellsOfAForgottenCommitIndex(t *testing.T) {
	t.Parallel()
	const elected = "cluster nodes=3;settle;campaign 1;settle;"
	for script, want := range map[string]string{
		"crash 2":                "The log of n2 is safe, but it has forgotten that index 4 is committed.",
		"crash 2 power":          "The log of n2 is safe, but it has forgotten that index 4 is committed.",
		"crash 1":                "The log of n1 is safe, but it has forgotten that index 4 is committed.",
		"crash 2;crash 3":        "The log of n3 is safe, but it has forgotten that index 4 is committed.",
		"fill 3;settle;crash 2":  "The log of n2 is safe, but it has forgotten that index 7 is committed.",
		"stop 2":                 "The log of n2 is safe on its disk.",
		"crash 2;put x 1;settle": "",
		"crash 2;restart 2":      "",
		"isolate 2;put x 1;settle;heal;until node(2).commit == 5;crash 2":                                        "up to index 4, and the entries after that are lost.",
		"add 4;until len(node(2).voters) == 4;crash 2":                                                           "it returns to the old members until it learns again that index 5 is committed.",
		"add 4;until node(2).commit == 5;crash 2":                                                                "it has forgotten that index 5 is committed.",
		"crash 3;put x 1;settle;snapshot 1;compact 1 5;restart 3;until ready(3).snapshot != nil;stage 3;crash 3": "but raft will not use it: the saved commit index is lower.",
		"put a 1;crash 1": "up to index 4, and the entries after that are lost.",
	} {
		got := lastTold(t, elected+script)
		if !strings.HasSuffix(got, want) || strings.Contains(got, "forgotten") != strings.Contains(want, "forgotten") {
			t.Errorf("%s: the story ends with %q, want %q", script, got, want)
		}
	}
}
