package differences

import (
	"errors"
	"os"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

func TestMain(m *testing.M) { os.Exit(labtest.MainInMemory(m)) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func write(t *testing.T, file, text string) {
	t.Helper()
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// do runs commands. As in a script, a violation is no error.
func do(t *testing.T, s *session.Session, lines ...string) {
	t.Helper()
	for _, line := range lines {
		if _, err := s.Do(line); err != nil && !errors.As(err, new(*cluster.Violated)) {
			t.Fatalf("%s: %v", line, err)
		}
	}
}

// mattersIn reports whether a row matters in a step of a lab.
func (r *row) mattersIn(l *cluster.Lab, at int) bool {
	m, ok := momentOf(l.Step, at, l.Step(at).Node, l.Settings().CatchUp)
	return ok && r.matters != nil && r.matters(m)
}
