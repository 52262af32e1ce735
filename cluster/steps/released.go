package steps

import (
	"reflect"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// releasedVersions are the formats that a Decoder reads besides its own: the common one, and that of 1b4c0dad, which
// writes no other. It can, because the format only grows: forms and fields keep their numbers, and a missing field is
// zero. The text files in testdata have these numbers, and a test compares them.
var releasedVersions = []string{commonVersion, "2.72.49721e77"}

// releasedForms has the types of the released forms, in the order of their numbers. Other types get the numbers
// after them.
var releasedForms = []reflect.Type{
	reflect.TypeFor[*view.Step](), reflect.TypeFor[*view.Origin](), reflect.TypeFor[*view.Source](),
	reflect.TypeFor[[]*view.Node](), reflect.TypeFor[*view.Node](), reflect.TypeFor[*view.Config](),
	reflect.TypeFor[[]view.Progress](), reflect.TypeFor[*view.Ready](), reflect.TypeFor[*raft.SoftState](),
	reflect.TypeFor[[]raft.ReadState](), reflect.TypeFor[[]raftpb.Entry](), reflect.TypeFor[*view.Snapshot](),
	reflect.TypeFor[[]*view.Message](), reflect.TypeFor[*view.Message](), reflect.TypeFor[*view.Disk](),
	reflect.TypeFor[*say.Text](), reflect.TypeFor[[]any](), reflect.TypeFor[*view.Request](),
	reflect.TypeFor[*view.Violation](), reflect.TypeFor[*raftpb.Entry](), reflect.TypeFor[*view.Role](),
	reflect.TypeFor[*view.Stage](), reflect.TypeFor[*view.Timer](), reflect.TypeFor[*rule.Rule](),
	reflect.TypeFor[*view.Start](), reflect.TypeFor[*view.NodeID](), reflect.TypeFor[*int64](),
	reflect.TypeFor[*string](), reflect.TypeFor[[]view.InFlight](), reflect.TypeFor[*view.Links](),
	reflect.TypeFor[[]view.Link](), reflect.TypeFor[[]view.LinkRule](), reflect.TypeFor[[]*view.Request](),
	reflect.TypeFor[[]*view.Violation](), reflect.TypeFor[[]view.Event](), reflect.TypeFor[*view.Code](),
}
