package session

import (
	"strings"
	"testing"
)

// Links, requests and guests give their commands to such sessions.
func TestASessionWithoutAProgramCannotGetOne(t *testing.T) {
	guest := ForGuest(Limits{Line: 1000, Branches: 5, Steps: 1000})
	defer guest.Close()
	for _, s := range []*Session{newSession(t, "cluster"), guest} {
		for line, want := range map[string]string{
			"debug .": "unknown command", "cluster program=.": "program=", "rebuild .": "rebuild: ", "rebuild": "raftviz's own",
		} {
			if _, err := s.Do(line); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: the error is %v, want %q", line, err, want)
			}
		}
	}
}
