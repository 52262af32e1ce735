// Package casetest runs the cases in the folder testdata of a package's tests. The files have the format of datadriven,
// and the flag -rewrite writes the present results into them. A line can have several commands, with "; " between them.
package casetest

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// Case is the cluster of one case, and what its questions have printed.
type Case struct {
	T       *testing.T
	Session *session.Session
	out     strings.Builder
}

// Print adds text to the result of the case.
func (c *Case) Print(text string) { c.out.WriteString(text) }

// Println adds a line to the result of the case.
func (c *Case) Println(values ...any) { fmt.Fprintln(&c.out, values...) }

// Question has the words of a line after its "?". The first one is the kind of the question.
type Question []string

// Word returns word i, or "" if the question is shorter.
func (q Question) Word(i int) string {
	if i >= len(q) {
		return ""
	}
	return q[i]
}

// Number returns word i as a number, or 0 if it is none.
func (q Question) Number(i int) int {
	n, _ := strconv.Atoi(q.Word(i))
	return n
}

// Node returns word i as the ID of a node.
func (q Question) Node(i int) view.NodeID { return view.NodeID(q.Number(i)) }

// Index returns word i as the index of an entry.
func (q Question) Index(i int) uint64 { return uint64(q.Number(i)) }

// Asker prints the answers to the questions of one case.
type Asker interface{ Ask(Question) }

// RunQuestions runs each case on a new cluster. A line has commands, or else "?" and a question. The result has the
// questions and their answers.
func RunQuestions(t *testing.T, newAsker func(*Case) Asker) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		t.Parallel()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			c := &Case{T: t, Session: session.New("")}
			defer c.Session.Close()
			asker := newAsker(c)
			for line := range strings.SplitSeq(d.Input, "\n") {
				if question, ok := strings.CutPrefix(line, "? "); ok {
					c.Println(line)
					asker.Ask(strings.Fields(question))
					continue
				}
				for command := range strings.SplitSeq(line, "; ") {
					if _, err := c.Session.Do(command); err != nil {
						d.Fatalf(t, "%s: %v", command, err)
					}
				}
			}
			return c.out.String()
		})
	})
}

// RunCommands runs the cases of a file on one cluster, until the command `cluster` begins another. The result has the
// output of the commands. Only `trace` may fail.
func RunCommands(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		t.Parallel()
		s := session.New("")
		defer func() { s.Close() }()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var out strings.Builder
			for command := range strings.SplitSeq(strings.ReplaceAll(d.Input, "; ", "\n"), "\n") {
				if strings.HasPrefix(command, "cluster") {
					s.Close()
					s = session.New("")
				}
				output, err := s.Do(command)
				out.WriteString(say.English(output))
				if err != nil && !strings.HasPrefix(command, "trace ") {
					d.Fatalf(t, "%s: %v", command, err)
				} else if err != nil {
					out.WriteString(err.Error() + "\n")
				}
			}
			return out.String()
		})
	})
}
