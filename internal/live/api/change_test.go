package api

import (
	"testing"

	"raftviz/cluster/session"
)

func TestAChangeIsAppliedOnlyAfterAdvance(t *testing.T) {
	t.Parallel()
	s := session.New("")
	defer s.Close()
	removal, addition := change{member: 3}, change{member: 3, adds: true}
	for _, tt := range []struct {
		line               string
		isRemoved, isAdded bool
	}{
		{"cluster seed=1", false, false}, // the first members are not applied
		{"settle", false, true},
		{"campaign 1", false, true},
		{"settle", false, true},
		{"remove 3", false, false},
		{"until 3 not in node(1).voters", false, false},
		{"ready 1", true, false},
		{"crash 1", false, false},
	} {
		if _, err := s.Do(tt.line); err != nil {
			t.Fatal(err)
		}
		n := s.View().Node(1)
		if isRemoved, isAdded := removal.isAppliedBy(n), addition.isAppliedBy(n); isRemoved != tt.isRemoved || isAdded != tt.isAdded {
			t.Errorf("after %s, n3 counts as removed: %v, and as added: %v", tt.line, isRemoved, isAdded)
		}
	}
}
