package view

import (
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/kv"
)

// DescribeData returns an entry's content in English: "put x=1", "add n4", "empty".
func DescribeData(e *raftpb.Entry) string { return say.English(SayData(e)) }

// SayEntry returns an entry's position and content: "2/5 put x=1". The entry of a new
// leader is "2/4 empty", and "2/4 no-op" on the screen.
func SayEntry(e *raftpb.Entry) *say.Text { return say.New("%d/%d %s", e.Term, e.Index, SayData(e)) }

// SayData returns the same text as DescribeData, but it can be translated.
func SayData(e *raftpb.Entry) say.Sayer {
	if e.Type == raftpb.EntryNormal && len(e.Data) == 0 {
		return noOp
	}
	if e.Type == raftpb.EntryNormal && len(e.Data) > BriefBytes {
		return say.New("%s", largeData(e.Data))
	}
	if e.Type == raftpb.EntryNormal {
		return say.New("%s", kv.Describe(e.Data))
	}
	cc, err := DecodeConfChange(e)
	if err != nil {
		return say.New("%s", "undecodable "+e.Type.String())
	}
	return SayConfChange(cc)
}

// SayEntries returns entries as one text: "2/5 put x=1, 2/6 empty".
func SayEntries(es []raftpb.Entry) say.Sayer { return entryList{es} }

// DescribeEntries returns the text of SayEntries in English.
func DescribeEntries(es []raftpb.Entry) string { return say.English(SayEntries(es)) }

// DecodeConfChange returns the change in an entry of type EntryConfChange or EntryConfChangeV2. It returns
// an error if the entry's data is malformed.
func DecodeConfChange(e *raftpb.Entry) (raftpb.ConfChangeI, error) {
	if e.Type == raftpb.EntryConfChange {
		var cc raftpb.ConfChange
		err := cc.Unmarshal(e.Data)
		return cc, err
	}
	var cc raftpb.ConfChangeV2
	err := cc.Unmarshal(e.Data)
	return cc, err
}

// SayConfChange returns a configuration change as text: "add n4", "change +n4 -n1 (explicit)".
func SayConfChange(cc raftpb.ConfChangeI) *say.Text {
	if v1, ok := cc.AsV1(); ok {
		return say.New("%s %v", changeWords[v1.Type].verb, NodeID(v1.NodeID))
	}
	v2 := cc.AsV2()
	if v2.LeaveJoint() {
		return say.New("%s", "leave-joint")
	}
	words := []any{"change"}
	for _, c := range v2.Changes {
		words = append(words, say.New("%s%v", changeWords[c.Type].sign, NodeID(c.NodeID)))
	}
	switch v2.Transition {
	case raftpb.ConfChangeTransitionJointExplicit:
		words = append(words, "(explicit)")
	case raftpb.ConfChangeTransitionJointImplicit:
		words = append(words, "(implicit)")
	}
	return say.New("%s", say.Join(words, " "))
}

// changeWords has the verb and the sign for each type of change.
var changeWords = map[raftpb.ConfChangeType]struct{ verb, sign string }{
	raftpb.ConfChangeAddNode:        {"add", "+"},
	raftpb.ConfChangeRemoveNode:     {"remove", "-"},
	raftpb.ConfChangeUpdateNode:     {"update", "="},
	raftpb.ConfChangeAddLearnerNode: {"add learner", "~"},
}

// String returns the configuration as raft logs it: "voters=(n1 n2 n3)", or for a joint one
// "voters=(n1 n2)&&(n1)".
func (c *Config) String() string { return c.In(say.Printer{}) }

// In returns the same text as String, but it uses the names that p has.
func (c *Config) In(p say.Printer) string {
	idSet := func(ids []NodeID) string {
		return "(" + strings.Join(say.Each(ids, func(id NodeID) string { return id.In(p) }), " ") + ")"
	}
	var b strings.Builder
	b.WriteString("voters=" + idSet(c.Voters))
	if c.Joint() {
		b.WriteString("&&" + idSet(c.Outgoing))
	}
	if len(c.Learners) > 0 {
		b.WriteString(" learners=" + idSet(c.Learners))
	}
	if len(c.LearnersNext) > 0 {
		b.WriteString(" learners_next=" + idSet(c.LearnersNext))
	}
	if c.AutoLeave {
		b.WriteString(" autoleave")
	}
	return b.String()
}
