// Package draw makes random command lines from the command table, for property tests. A new row of the table is drawn
// without a change here.
//
// The package is in testdata, so that the tests of all folders can import it although it is not part of the API.
package draw

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/command"
)

// Dice returns a random number from 0 to n-1, as rand.IntN does.
type Dice func(n int) int

// One returns one of the texts.
func (d Dice) One(texts ...string) string { return texts[d(len(texts))] }

// Setup returns the command "cluster" with random settings and frequent snapshots.
func (d Dice) Setup() string {
	return fmt.Sprintf("cluster nodes=%s seed=%d snapshot=%d catchup=%d delay=%d linger=%d prevote=%v",
		d.One("3", "3", "3", "1", "2", "4", "5"), d(1<<30), 2+d(8), d(5), d(3), d(3), d(2) == 1) +
		d.One("", " inflight=1 uncommitted=100", " checkquorum=true readonly=lease") +
		d.One("", " raft=3.7", " raft=3.7 async=true")
}

// Acts reports whether a command changes the shown cluster.
func Acts(s *command.Spec) bool { return s.Run != nil && !s.StartsLab() && !s.NamesFiles() }

// Looks reports whether a command only asks about the shown cluster.
func Looks(s *command.Spec) bool { return s.Run == nil && s.Look != nil }

// Action returns a line that changes the cluster. Most rows of the table are faults, so each second line only lets the
// cluster work.
func (d Dice) Action() string {
	if d(2) == 0 {
		return d.Line(Acts)
	}
	return d.vary(d.One("until leader != 0 within 40", "put x 1", "put y 2", "settle", "run 5", "step 12", "restart 2", "heal"))
}

// Line returns a line with one of the allowed commands. The line parses, but a cluster can refuse it.
func (d Dice) Line(allowed func(*command.Spec) bool) string {
	specs := slices.DeleteFunc(slices.Clone(command.Specs()), func(s *command.Spec) bool { return !allowed(s) })
	return d.Of(specs[d(len(specs))])
}

// Of is Line for one command.
func (d Dice) Of(s *command.Spec) string {
	line := d.vary(d.One(s.Examples...))
	if s.Checks && s.Run != nil && !strings.Contains(line, " within ") {
		return valid(line+" within 30", line) // the default makes tests slow
	}
	return line
}

// vary changes the numbers of a line and one of its words, and can add a word.
func (d Dice) vary(line string) string {
	line = valid(number.ReplaceAllStringFunc(line, d.otherNumber), line)
	line = valid(d.withOtherWord(line), line)
	return valid(d.withOtherWord(line+" "), line)
}

var number = regexp.MustCompile(`[1-9][0-9]*`)

// otherNumber returns a number of about the same size. Most small ones are nodes.
func (d Dice) otherNumber(text string) string {
	n, _ := strconv.Atoi(text)
	if d(3) == 0 {
		return text
	}
	return strconv.Itoa(1 + d(max(n+1, 3)))
}

// withOtherWord replaces an argument by a word that completion offers in its place.
func (d Dice) withOtherWord(line string) string {
	words := strings.Split(line, " ")
	i := d(len(words))
	if offered := command.Complete(strings.Join(words[:i], " ")+" ", nil); i > 0 && len(offered) > 0 {
		words[i] = d.One(offered...)
	}
	return strings.TrimSpace(strings.Join(words, " "))
}

// valid returns the line if it parses, and otherwise the fallback.
func valid(line, fallback string) string {
	if _, err := command.Parse(line); err != nil {
		return fallback
	}
	return line
}
