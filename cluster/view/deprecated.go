package view

import (
	"fmt"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
)

// This file keeps the names of release d5b0543 working.

// Deprecated: Use [EventKind].
type What = EventKind

// Deprecated: Use [NumEventKinds].
const Whats = EventKinds

// Deprecated: Use [Node.Unobserved].
func (n *Node) Elsewhere() bool { return n.Unobserved() }

// Deprecated: Use [View.HasRemote].
func (v *View) Apart() bool { return v.HasRemote() }

// Deprecated: Use [View.ClientNode].
func (v *View) Client() NodeID { return v.ClientNode() }

// Deprecated: Use [View.KnownLeader].
func (v *View) Known() NodeID { return v.KnownLeader() }

// Deprecated: Use [Request.In].
func (r *Request) Says() string { return say.English(r) }

// Deprecated: Use [Violation.String].
func (v *Violation) English() string { return v.String() }

// Deprecated: Use Violation.Text.
func (v *Violation) Says() string { return v.Text.String() }

// Deprecated: Use [Event.String].
func (e Event) English() string { return e.String() }

// Deprecated: Use [SayConfChange].
func DescribeConfChange(cc raftpb.ConfChangeI) string { return SayConfChange(cc).String() }

// Deprecated: Use [SayEntries].
func DescribeEntries(es []raftpb.Entry) string { return say.English(SayEntries(es)) }

// Deprecated: Use [SayEntry].
func DescribeEntry(e *raftpb.Entry) string { return SayEntry(e).String() }

// Deprecated: Use [Properties] and [Property.String].
func ParseProperty(name string) (Property, error) { return byName("property", name, Properties()) }

// Deprecated: Use [Stages] and [Stage.String].
func ParseStage(name string) (Stage, error) { return byName("stage", name, Stages()) }

func byName[T fmt.Stringer](kind, name string, all []T) (none T, err error) {
	for _, v := range all {
		if v.String() == name {
			return v, nil
		}
	}
	return none, fmt.Errorf("unknown %s %q; allowed are %v", kind, name, all)
}

// EventKinds is the number of the kinds of events up to Recovered.
//
// Deprecated: Use [NumEventKinds], which counts later kinds too.
const EventKinds = int(Recovered) + 1

// AlwaysChecked is the number of the properties before Linearizability.
//
// Deprecated: Use [NumAlwaysChecked], which counts later properties too.
const AlwaysChecked = int(Linearizability - 1)

// Stepped reports whether these unknown facts are those that a user's program in a lab had in release 8903ad92.
//
// Deprecated: Use Node.Kind.
func (all Facts) Stepped() bool { return all.Foreign() && all&(FactTimers|FactStore) == FactStore }
