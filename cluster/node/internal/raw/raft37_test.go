package raw

import (
	"reflect"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// fillFields gives each number and each bool of a struct a value that is not zero. The numbers differ.
func fillFields(pointer any) {
	next := int64(1)
	for _, v := range reflect.ValueOf(pointer).Elem().Fields() {
		switch next++; {
		case v.CanInt():
			v.SetInt(next)
		case v.CanUint():
			v.SetUint(uint64(next))
		case v.Kind() == reflect.Bool:
			v.SetBool(true)
		}
	}
}

func TestConfigReachesEveryFieldOfRaft37(t *testing.T) {
	var c raft.Config
	var newer NewerConfig
	fillFields(&c)
	fillFields(&newer)
	exceptions := []string{"TraceLogger"} // a logger changes no behaviour
	for field, got := range reflect.ValueOf(config37(c, newer)).Elem().Fields() {
		want := reflect.ValueOf(c).FieldByName(field.Name)
		if !want.IsValid() {
			want = reflect.ValueOf(newer).FieldByName(field.Name)
		}
		switch {
		case slices.Contains(exceptions, field.Name):
		case !want.IsValid() || got.IsZero():
			t.Errorf("%s cannot be set", field.Name)
		case got.Kind() != reflect.Interface && !got.Equal(want.Convert(got.Type())):
			t.Errorf("%s is %v, want %v", field.Name, got, want)
		}
	}
}

func TestAMessageKeepsEveryFieldInRaft37(t *testing.T) {
	var want, got raftpb.Message
	fillFields(&want)
	want.Type, want.Context = raftpb.MsgSnap, []byte("context")
	want.Entries = []raftpb.Entry{{Term: 1, Index: 2}, {Term: 3, Index: 4, Type: raftpb.EntryConfChangeV2, Data: []byte("change")}}
	config := raftpb.ConfState{Voters: []uint64{1}, VotersOutgoing: []uint64{2}, Learners: []uint64{3}, LearnersNext: []uint64{2}, AutoLeave: true}
	want.Snapshot = raftpb.Snapshot{Data: []byte("{}"), Metadata: raftpb.SnapshotMetadata{Index: 5, Term: 6, ConfState: config}}
	converted := messageTo37(&want)
	if messageFrom37(&got, converted, nil); !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
	for i, e := range converted.Entries {
		if got, want := entrySize37(&want.Entries[i]), proto.Size(e); int(got) != want {
			t.Errorf("entry %d has %d bytes, but raft counts %d", i, got, want)
		}
	}
}
