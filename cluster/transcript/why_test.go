package transcript

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// TestWhyIsRightAfterRandomCommands asks why about every entry of every node. The answer must have at most
// 80 columns and agree with the view, and the commands that it suggests must work.
func TestWhyIsRightAfterRandomCommands(t *testing.T) {
	for seed := range uint64(labtest.Size(1, labtest.Rounds(6))) {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			t.Parallel()
			on := session.New("")
			defer on.Close()
			if _, err := on.Do(fmt.Sprintf("cluster seed=%d snapshot=4 catchup=1 delay=%d", seed, seed%3)); err != nil {
				t.Fatal(err)
			}
			r := rand.New(rand.NewPCG(seed, 1))
			for range labtest.Size(2, 60) {
				_, _ = on.Do(randomLine(r, on.Lab().View()))
				_, _ = on.Do(fmt.Sprintf("step %d", 1+r.IntN(40)))
				commands := askAll(t, on)
				if len(commands) == 0 {
					continue
				}
				follow(t, on, commands[r.IntN(len(commands))])
			}
		})
	}
}

// follow runs the commands of one piece of advice, in their order.
func follow(t *testing.T, on *session.Session, advice string) {
	t.Helper()
	for line := range strings.SplitSeq(advice, ", ") {
		// If a rule is broken, the suggested command can cause a violation.
		_, err := on.Do(line)
		if err != nil && !errors.As(err, new(*cluster.Violated)) && !errors.As(err, new(*session.Break)) {
			t.Fatalf("after %d steps, the suggested command %q fails: %v", on.Lab().Len(), line, err)
		}
	}
}

// askAll asks about the leader, the last election, each node and every entry. It returns the commands that
// the answers suggest.
func askAll(t *testing.T, on *session.Session) (commands []string) {
	t.Helper()
	for _, subject := range []string{"leader", "election", "1", "2", "3", "4"} {
		output, err := on.Do("why " + subject)
		answer := say.English(output)
		if err != nil || answer == "" {
			t.Fatalf("why %s: %q, %v", subject, answer, err)
		}
		checkWidth(t, answer)
		commands = append(commands, suggested(answer)...)
	}
	for _, n := range on.View().Nodes { // an older step can be shown
		for index := uint64(1); index <= n.Log.Last()+2; index++ {
			var options []session.Option
			if index != n.Applied+1 { // replays for each entry would take too long
				options = append(options, session.WithoutForecast)
			}
			output, err := on.Do(fmt.Sprintf("why %d %d", n.ID, index), options...)
			if err != nil {
				t.Fatal(err)
			}
			answer := say.English(output)
			checkAnswer(t, answer, on.View(), n, index)
			commands = append(commands, suggested(answer)...)
		}
	}
	return commands
}

// checkWidth checks that an answer fits a terminal of 80 columns.
func checkWidth(t *testing.T, answer string) {
	t.Helper()
	for line := range strings.SplitSeq(answer, "\n") {
		if w := ansi.StringWidth(line); w > 80 {
			t.Errorf("the line has %d columns, want at most 80: %s", w, line)
		}
	}
}

// checkAnswer checks the answer about the entry of a node at an index.
func checkAnswer(t *testing.T, answer string, v *view.View, n *view.Node, index uint64) {
	t.Helper()
	checkWidth(t, answer)
	if !v.RunsRaft() {
		checkObservedAnswer(t, answer, n, index)
		return
	}
	answer = strings.Join(strings.Fields(strings.ReplaceAll(answer, "\nbecause ", "; ")), " ")
	first, _, _ := strings.Cut(strings.ReplaceAll(answer, " next ", "; "), "; ")
	inLog := n.Log.Entry(index) != nil
	if got, want := strings.Contains(first, "is not committed"), inLog && !v.IsCommitted(n, index); got != want {
		t.Errorf("%v has commit %d, and the answer about entry %d is: %s", n.ID, n.Commit, index, first)
	}
	if got, want := strings.Contains(answer, "it is applied"), index <= n.Applied && index <= n.Commit && n.Up; got != want {
		t.Errorf("%v has applied %d and commit %d, and the answer about entry %d is: %s", n.ID, n.Applied, n.Commit, index, answer)
	}
}

// checkObservedAnswer is checkAnswer after a rule of the algorithm was switched off. The answer then has no verdict.
func checkObservedAnswer(t *testing.T, answer string, n *view.Node, index uint64) {
	t.Helper()
	want := fmt.Sprintf("its commit index is %d\n", n.Commit)
	switch e := n.Log.Entry(index); {
	case e != nil && index <= n.Commit:
		want = fmt.Sprintf("%v has %s, and counts it", n.ID, view.SayEntry(e))
	case e != nil:
		want = fmt.Sprintf("%v has %s, and does not count it", n.ID, view.SayEntry(e))
	}
	if !strings.Contains(strings.ReplaceAll(answer, "\n    ", " "), want) {
		t.Errorf("the answer about entry %d of %v lacks %q: %s", index, n.ID, want, answer)
	}
}

// suggested returns each piece of advice in an answer, with commas between its commands.
func suggested(answer string) (commands []string) {
	lines := strings.SplitSeq(strings.ReplaceAll(answer, "\n    ", " "), "\n")
	for line := range lines {
		if _, try, ok := strings.Cut(line, "try: "); ok {
			commands = append(commands, try)
		} else if try, ok := strings.CutPrefix(line, "try  "); ok {
			commands = append(commands, strings.Join(strings.Fields(try), " "))
		}
	}
	return commands
}
