package cluster

import (
	"reflect"
	"slices"
	"testing"

	"raftviz/cluster/view"
)

// With the test of package node, this shows that each field of raft.Config has a setting.
func TestSettingsReachEveryFieldOfRaftsConfig(t *testing.T) {
	s := Defaults()
	s.Raft, s.ReadOnly, s.CommittedSize, s.InflightBytes = view.Versions{view.Raft37}, "lease", 1, s.MessageSize
	s.PreVote, s.CheckQuorum, s.NoForwarding, s.StepDown, s.NoValidation, s.Async = true, true, true, true, true, true
	l, err := New(s, "")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	// The node sets the first three. Applied must be the index of the snapshot that the store has loaded, which is the default.
	notSettings := []string{"ID", "Storage", "Logger", "Applied"}
	c := l.config(1)
	for _, config := range []any{c.Raft, c.Newer} {
		for field, value := range reflect.ValueOf(config).Fields() {
			if value.IsZero() && !slices.Contains(notSettings, field.Name) {
				t.Errorf("no setting sets %s", field.Name)
			}
		}
	}
}
