package stepstream

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"regexp"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// highest has the highest valid value of each enumeration. Only live clusters send steps, so the stages and the kind of step
// of AsyncStorageWrites are not valid.
var highest = map[reflect.Type]uint64{
	reflect.TypeFor[view.ProgressState]():  uint64(view.StateSnapshot),
	reflect.TypeFor[view.Timer]():          uint64(view.StallTimer),
	reflect.TypeFor[view.Start]():          uint64(view.StartRecorded),
	reflect.TypeFor[rule.Rule]():           uint64(len(rule.All())),
	reflect.TypeFor[view.Kind]():           uint64(view.KindNote),
	reflect.TypeFor[view.Stage]():          uint64(view.LoadStore),
	reflect.TypeFor[view.Lane]():           uint64(view.ApplyLane),
	reflect.TypeFor[view.RaftVersion]():    uint64(len(view.AllVersions()) - 1),
	reflect.TypeFor[view.Role]():           uint64(view.PreCandidate),
	reflect.TypeFor[view.EventKind]():      uint64(view.NumEventKinds() - 1),
	reflect.TypeFor[view.RequestKind]():    uint64(view.GetRequest),
	reflect.TypeFor[view.RejectionCause](): uint64(view.HasOtherEntry),
	reflect.TypeFor[view.Property]():       uint64(len(view.Properties())),
	reflect.TypeFor[raft.StateType]():      uint64(raft.StatePreCandidate),
	reflect.TypeFor[raftpb.MessageType]():  uint64(raftpb.MsgPreVoteResp),
	reflect.TypeFor[raftpb.EntryType]():    uint64(raftpb.EntryConfChangeV2),
}

// check returns an error for a value that the program cannot handle. The values that v points to
// were checked before.
func check(v any) (err error) {
	switch v := v.(type) {
	case *view.Message:
		read := v.Type == raftpb.MsgReadIndex || v.Type == raftpb.MsgReadIndexResp
		if v.ID == 0 || v.From == 0 || v.To == 0 || read && len(v.Entries) == 0 {
			err = errors.New("it is incomplete")
		}
	case *view.Code:
		if v.Text == nil {
			err = errors.New("it is incomplete")
		}
	case *view.Request:
		if v.Node == 0 {
			err = errors.New("it is incomplete")
		}
	case *view.Node:
		err = checkNode(v)
	case []view.Event:
		for i := range v {
			if e := &v[i]; !e.Complete() {
				return fmt.Errorf("event %v has a subject of the wrong type, %T", e.Kind, e.SubjectField().Interface())
			}
		}
	case []view.InFlight:
		return checkAll(v, func(f view.InFlight) bool { return f.Message != nil })
	case *say.Text:
		if wideVerb.MatchString(v.Format) {
			return fmt.Errorf("the text %.40q has a verb that is too wide", v.Format)
		}
	case []*view.Node:
		return checkAll(v, func(n *view.Node) bool { return n != nil })
	case []*view.Message:
		return checkAll(v, func(m *view.Message) bool { return m != nil })
	case []*view.Request:
		return checkAll(v, func(r *view.Request) bool { return r != nil })
	case []*view.Violation:
		return checkAll(v, func(f *view.Violation) bool { return f != nil && len(f.Nodes) > 0 })
	}
	return err
}

// wideVerb matches a verb with a width of three digits or more, which makes a long text from a
// short value.
var wideVerb = regexp.MustCompile(`%[^a-zA-Z%]*(\*|\d{3})`)

// checkAll returns an error if complete returns false for an element of a list.
func checkAll[T any](list []T, complete func(T) bool) error {
	if slices.ContainsFunc(list, func(element T) bool { return !complete(element) }) {
		return errors.New("an element of the list is incomplete")
	}
	return nil
}

// inRange reports whether all numbers in a value are valid: they are not negative and less than
// math.MaxInt64, and enumerations have known values. The ID of a member can be any number.
func inRange(v reflect.Value) bool {
	switch kind := v.Kind(); {
	case v.CanUint():
		limit, named := highest[v.Type()]
		return v.Type() == idType || v.Uint() < math.MaxInt64 && (!named || v.Uint() <= limit)
	case v.CanInt():
		limit, named := highest[v.Type()]
		return v.Int() >= 0 && (!named || uint64(v.Int()) <= limit)
	case kind == reflect.Struct:
		for i := range v.NumField() {
			if !inRange(v.Field(i)) {
				return false
			}
		}
	case kind == reflect.Array || kind == reflect.Slice && v.Type() != bytesType:
		for i := range v.Len() {
			if !inRange(v.Index(i)) {
				return false
			}
		}
	}
	return true
}

var bytesType, idType = reflect.TypeFor[[]byte](), reflect.TypeFor[view.NodeID]()

// maxApplied is the maximum number of entries that a node can apply in one step. It also limits how
// far its applied index can be after the end of its log. The safety checks visit each of these
// entries.
const maxApplied = 1 << 20

// maxMembers is the maximum number of members of a cluster. Real clusters have at most a few dozen.
const maxMembers = 1000

// checkNode returns an error for a node that contradicts itself.
func checkNode(n *view.Node) error {
	switch {
	case n.ID == 0 || n.Log == nil || n.Disk == nil || n.Up && (n.Config == nil || n.KV == nil):
		return errors.New("it is incomplete")
	case n.Threads != nil:
		return errors.New("it has storage threads")
	case uint64(n.Overwritten) > n.Disk.Last:
		return fmt.Errorf("it has overwritten %d entries of %d", n.Overwritten, n.Disk.Last)
	case (n.Ready == nil) != (n.Stage == view.NoStage) || n.Ready != nil && !slices.Contains(n.Ready.Plan, n.Stage):
		return fmt.Errorf("stage %v does not belong to its Ready", n.Stage)
	case n.Applied > n.Log.Last()+maxApplied:
		return fmt.Errorf("it has applied index %d, but its log ends with %d", n.Applied, n.Log.Last())
	case len(n.Progress) > maxMembers:
		return fmt.Errorf("it has the progress of %d members; allowed are %d", len(n.Progress), maxMembers)
	}
	return nil
}

// checkStep returns an error for a step that contradicts itself or the step before it. was is the
// step before, nil for the first step.
func checkStep(was, s *view.Step) error {
	needsNode := s.Kind == view.KindTick || s.Kind == view.KindTake || s.Kind == view.KindStage || s.Kind == view.KindDeliver
	if s.Kind == view.KindDeliver && s.Message == nil || needsNode && s.Node == 0 || s.Node != 0 && s.View.Node(s.Node) == nil {
		return fmt.Errorf("step %v is incomplete", s.Kind)
	}
	if len(s.Nodes) > maxMembers {
		return fmt.Errorf("a step has %d nodes; allowed are %d", len(s.Nodes), maxMembers)
	}
	maxIndex := map[view.NodeID]uint64{} // the highest index that each node can have applied
	for i, n := range s.Nodes {
		if i > 0 && n.ID <= s.Nodes[i-1].ID {
			return fmt.Errorf("%v comes after %v", n.ID, s.Nodes[i-1].ID)
		}
		maxIndex[n.ID] = n.Applied
		if was != nil && was.View.Node(n.ID) != nil && !loadsStore(s.Events, n.ID) {
			maxIndex[n.ID] = was.View.Node(n.ID).Applied + maxApplied
		}
		if n.Applied > maxIndex[n.ID] {
			return fmt.Errorf("%v cannot have applied index %d", n.ID, n.Applied)
		}
	}
	for _, e := range s.Events {
		if s.View.Node(e.Node) == nil && (e.Node != 0 || !ofCluster(e.Kind)) {
			return fmt.Errorf("event %v is about %v, which is not in the step", e.Kind, e.Node)
		}
		if entry := e.Entry(); entry != nil && e.Kind != view.Overwrote && entry.Index > maxIndex[e.Node] {
			return fmt.Errorf("%v cannot have applied index %d", e.Node, entry.Index)
		}
	}
	return nil
}

// ofCluster reports whether events of a kind can be about the whole cluster instead of a node.
func ofCluster(kind view.EventKind) bool {
	return kind == view.LinksChanged || kind == view.RuleBroken || kind == view.RuleObeyed || kind == view.LoopChanged || kind == view.Noted
}

// loadsStore reports whether a node has loaded its store from files or a snapshot, according to the
// events of a step. Then its applied index can have any value.
func loadsStore(events []view.Event, id view.NodeID) bool {
	return slices.ContainsFunc(events, func(e view.Event) bool {
		return e.Node == id && (e.Kind == view.Started || e.Kind == view.AppliedSnapshot)
	})
}
