package transcript

import (
	"bufio"
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// randomLine returns a command line of random words that the completion offers.
func randomLine(r *rand.Rand, v *view.View) string {
	pick := func(words []string) string { return words[r.IntN(len(words))] }
	// A saved file would change the completion for other tests, so there is no save. explore takes too long.
	line := pick(slices.DeleteFunc(command.Complete("", v), func(word string) bool { return strings.HasPrefix(word, "save") || word == "explore" }))
	for range 6 {
		if _, err := command.Parse(line); err == nil && r.IntN(3) > 0 {
			break
		}
		words := command.Complete(line+" ", v)
		if len(words) == 0 {
			words = []string{"1", "2", "12"} // a number, a key or a value
		}
		line += " " + pick(words)
		if strings.HasSuffix(line, "=") {
			line += "3"
		}
	}
	return line
}

// runRandomLines runs random lines in a session and returns the steps and the output. Each line depends
// on the state of the cluster, and so on all lines before it.
func runRandomLines(t *testing.T, seed uint64, lines int) []byte {
	t.Helper()
	var out bytes.Buffer
	to := bufio.NewWriter(&out)
	w := JSON(to, nil)
	on := session.New("")
	defer on.Close()
	var before *view.View
	on.Watch(func(number int) error {
		s := on.Lab().Step(number)
		w.step("", before, s)
		before = &s.View
		return nil
	})
	r := rand.New(rand.NewPCG(seed, 0))
	if _, err := on.Do(fmt.Sprintf("cluster seed=%d snapshot=4 catchup=1 delay=%d", seed, seed%3)); err != nil {
		t.Fatal(err)
	}
	for range lines {
		line := randomLine(r, on.Lab().View())
		output, err := on.Do(line)
		fmt.Fprintln(to, line, say.English(output), err)
		if _, err := on.Do("run 3"); err != nil {
			fmt.Fprintln(to, err)
		}
	}
	w.end(on.Lab(), nil)
	if err := to.Flush(); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// No random command panics, and the same seed gives the same bytes.
func TestRandomCommandsAreReproducible(t *testing.T) {
	for seed := range uint64(labtest.Size(1, labtest.Rounds(5))) {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			t.Parallel()
			lines := labtest.Size(40, 80)
			first := runRandomLines(t, seed, lines)
			if again := runRandomLines(t, seed, lines); !bytes.Equal(first, again) {
				t.Errorf("the second run differs from the first: %s", difference(again, first))
			}
		})
	}
}
