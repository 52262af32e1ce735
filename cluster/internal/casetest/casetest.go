// Package casetest runs the cases of table tests whose results are text. A line of a case can have several commands, with
// "; " between them. Like the whole core, it does not import package testing.
package casetest

import (
	"fmt"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// Test is the part of a *testing.T that a case needs.
type Test interface {
	Fatal(args ...any)
	Fatalf(format string, args ...any)
}

// Case is the cluster of one case, and what its questions have printed.
type Case struct {
	T       Test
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

// Run runs the lines of the case on a new cluster. A line has commands, or else "?" and a question, which ask answers. The
// result has the questions and their answers.
func (c *Case) Run(t Test, lines string, ask func(Question)) string {
	c.T, c.Session = t, session.New("")
	defer c.Session.Close()
	for line := range strings.SplitSeq(lines, "\n") {
		if question, ok := strings.CutPrefix(line, "? "); ok {
			c.Println(line)
			ask(strings.Fields(question))
			continue
		}
		for command := range strings.SplitSeq(line, "; ") {
			if _, err := c.Session.Do(command); err != nil {
				t.Fatalf("%s: %v", command, err)
			}
		}
	}
	return c.out.String()
}

// Script runs the cases of a file on one cluster, until the command "cluster" begins another. The zero value has none.
type Script struct{ session *session.Session }

// Run returns the output of the commands of a case. Only "trace" may fail, and its error is a part of the output.
func (s *Script) Run(lines string) (string, error) {
	var out strings.Builder
	for command := range strings.SplitSeq(strings.ReplaceAll(lines, "; ", "\n"), "\n") {
		if s.session == nil || strings.HasPrefix(command, "cluster") {
			s.Close()
			s.session = session.New("")
		}
		output, err := s.session.Do(command)
		out.WriteString(say.English(output))
		if err != nil && !strings.HasPrefix(command, "trace ") {
			return "", fmt.Errorf("%s: %w", command, err)
		} else if err != nil {
			out.WriteString(err.Error() + "\n")
		}
	}
	return out.String(), nil
}

// Close closes the cluster.
func (s *Script) Close() {
	if s.session != nil {
		_ = s.session.Close()
	}
}
