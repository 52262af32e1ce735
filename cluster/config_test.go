package cluster

import (
	"reflect"
	"slices"
	"testing"

	"raftviz/cluster/setting"
)

// With the test of package raw, this shows that each field of raft.Config has a setting.
func TestSettingsReachEveryFieldOfRaftsConfig(t *testing.T) {
	l, err := New(setting.Defaults(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	// The node sets the first three. Applied must be the index of the snapshot that the store has loaded, which is the default.
	known := []string{"ID", "Storage", "Logger", "Applied"}
	for _, r := range setting.Rows {
		if r.Raft == "" {
			continue
		}
		known, l.Sim.Settings = append(known, r.Raft), setting.Settings{}
		switch {
		case r.Max > 0:
			r.Set(&l.Sim.Settings, r.Max)
		case r.Choices != nil:
			r.Set(&l.Sim.Settings, r.Choices[1])
		default:
			r.Set(&l.Sim.Settings, true)
		}
		if _, set := raftFields(l); !slices.Equal(set, []string{r.Raft}) {
			t.Errorf("for the setting %s, Starter.Config sets the fields %v, want %s", r.Key, set, r.Raft)
		}
	}
	all, _ := raftFields(l)
	for _, name := range all {
		if !slices.Contains(known, name) {
			t.Errorf("no setting sets %s", name)
		}
	}
}

// raftFields returns the names of all fields in raft's configuration for a node, and of those that are not zero.
func raftFields(l *Lab) (all, set []string) {
	c := l.Sim.Starter.Config(1, nil)
	for _, config := range []any{c.Raft, c.Newer} {
		for field, value := range reflect.ValueOf(config).Fields() {
			all = append(all, field.Name)
			if !value.IsZero() {
				set = append(set, field.Name)
			}
		}
	}
	return all, set
}
