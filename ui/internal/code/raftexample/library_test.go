package raftexample

import (
	"maps"
	"reflect"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

func TestTheFieldsOfConfigAndTheTypesAreDescribed(t *testing.T) {
	names := slices.AppendSeq(slices.Collect(maps.Keys(raftpb.EntryType_value)), maps.Keys(raftpb.ConfChangeType_value))
	for field := range reflect.TypeFor[raft.Config]().Fields() {
		names = append(names, "Config."+field.Name)
	}
	for _, name := range names {
		if id := Find(Short(name)); id == nil || id.Name != name {
			t.Errorf("%s has no description", name)
		}
	}
}
