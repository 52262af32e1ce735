// Package commandtests has the tests of cluster.Lab that are written as command lines.
//
// They import command or session, which import cluster. In the folder cluster, they would make Go compile these packages
// a second time, with the internal tests of cluster.
package commandtests

import (
	"errors"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func do(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// playLines runs commands that are separated by "; ". The first one starts the cluster. A violation does not end them.
func playLines(t *testing.T, commands string) *cluster.Lab {
	t.Helper()
	lines := labtest.Lines(commands)
	first, err := (&command.Parser{}).Parse(lines[0])
	do(t, err)
	l, err := cluster.New(command.Settings(first.Args), "")
	do(t, err)
	t.Cleanup(func() { do(t, l.Close()) })
	for _, line := range lines[1:] {
		if err := playLine(t, l, line); err != nil && !errors.As(err, new(*cluster.Violated)) {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return l
}

func playLine(t *testing.T, l *cluster.Lab, line string) error {
	t.Helper()
	c, err := (&command.Parser{View: l.View()}).Parse(line)
	if err == nil {
		_, err = c.Do(l)
	}
	return err
}
