package node

import (
	"reflect"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"raftviz/cluster/view"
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
	config := view.Config{Voters: []view.NodeID{1}, Outgoing: []view.NodeID{2}, Learners: []view.NodeID{3}, LearnersNext: []view.NodeID{2}, AutoLeave: true}
	want.Snapshot = ToSnapshot(&view.Snapshot{Index: 5, Term: 6, Config: config, Data: []byte("{}")})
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

// raft 3.7 reads 8 bytes of the context, and uses the number as a position in its queue of reads.
func TestALeaderOfRaft37AdmitsOnlyContextsThatItHasSent(t *testing.T) {
	n := startMemberWith(t, view.Raft37, true)
	if err := n.ReadIndex("7"); err != nil {
		t.Fatal(err)
	}
	for context, want := range map[string]bool{"": true, "\x01\x00\x00\x00\x00\x00\x00\x00": true, "\x02\x00\x00\x00\x00\x00\x00\x00": false, "7": false} {
		err := n.Admits(&raftpb.Message{Type: raftpb.MsgHeartbeatResp, From: 2, To: 1, Term: 2, Context: []byte(context)})
		if (err == nil) != want {
			t.Errorf("the error for the context %q is %v", context, err)
		}
	}
}
