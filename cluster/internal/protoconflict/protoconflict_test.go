package protoconflict

import (
	"testing"

	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
)

// conflicts registers a file twice, as two generated packages would, and reports whether protobuf panics.
func conflicts(t *testing.T, path, pkg string) (panics bool) {
	defer func() { panics = recover() != nil }()
	for range 2 {
		file, err := protodesc.NewFile(&descriptorpb.FileDescriptorProto{
			Name: &path, Package: &pkg, MessageType: []*descriptorpb.DescriptorProto{{Name: new("Entry")}},
		}, nil)
		if err != nil {
			t.Fatal(err)
		}
		_ = protoregistry.GlobalFiles.RegisterFile(file)
	}
	return false
}

// This test has no package that calls Restore, so it begins in the state in which a program initialises its packages.
func TestOnlyRaftsConflictsAreIgnoredAndOnlyUntilRestore(t *testing.T) {
	t.Setenv("GOLANG_PROTOBUF_REGISTRATION_CONFLICT", "")
	defer func(hook func(descriptor, error) bool) { ignoreConflict = hook }(ignoreConflict)
	if !conflicts(t, "shop.proto", "shop") {
		t.Error("a conflict in another program's package is ignored")
	}
	if conflicts(t, "raft.proto", "raftpb") {
		t.Error("the conflict between the versions of raft panics")
	}
	Restore()
	if !conflicts(t, "raft.proto", "raftpb") {
		t.Error("a conflict is ignored after Restore")
	}
}
