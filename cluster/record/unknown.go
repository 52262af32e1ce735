package record

import (
	"reflect"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/explain/availability"
	"raftviz/cluster/view"
)

// This file says which values the source of a step knows. An unknown value is zero, or it is only what the files have
// said at some time. It must not be shown or compared.

// factNames has the words of the tag fact. "-" marks a field that each source knows.
var factNames = map[string]view.Facts{
	"-": 0, "up": view.FactUp, "role": view.FactRole, "term": view.FactTerm, "log": view.FactLog, "commit": view.FactCommit,
	"applied": view.FactApplied, "config": view.FactConfig, "progress": view.FactProgress, "ready": view.FactReady,
	"timers": view.FactTimers, "disk": view.FactDisk, "store": view.FactStore, "stages": view.FactStages,
	"backlog": view.FactReady | view.FactStages,
}

// need is what a source must know for one field.
type need struct {
	facts view.Facts
	// inferred is set if the local nodes know the field of a node in another process.
	inferred bool
	// backlog is set if the field comes from view.Node.Backlog, which a user's program has while it is up.
	backlog bool
	// stepped is set if the field is known for a user's program in a lab, although its stages are not.
	stepped bool
}

// needs returns the need of each field of WholeNode, by its name in JSON. It panics if a field has no valid tag.
var needs = sync.OnceValue(func() map[string]need {
	all := map[string]need{}
	for _, f := range reflect.VisibleFields(reflect.TypeFor[WholeNode]()) {
		if f.Anonymous {
			continue
		}
		words, inferred := strings.CutSuffix(f.Tag.Get("fact"), ",inferred")
		words, stepped := strings.CutSuffix(words, ",stepped")
		n := need{inferred: inferred, backlog: words == "backlog", stepped: stepped}
		for word := range strings.SplitSeq(words, ",") {
			fact, ok := factNames[word]
			if !ok {
				panic("record: the field " + f.Name + " needs a tag fact with words of factNames")
			}
			n.facts |= fact
		}
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		all[name] = n
	}
	return all
})

// Knows reports whether the source of a node knows a field of WholeNode. field is its name in JSON, such as "commit",
// "kv" or "disk.last". Knows returns true for other names.
func Knows(n *view.Node, field string) bool {
	elsewhere := n.Remote && !n.Watched
	if n.Unknown == 0 && !elsewhere {
		return true
	}
	outer, _, _ := strings.Cut(field, ".")
	need := needs()[outer]
	if elsewhere && need.facts != 0 && !need.inferred {
		return false
	}
	if n.Kind == view.SteppedProgram && (need.stepped || need.backlog && n.Up) {
		return true
	}
	return !n.Unknown.Has(need.facts)
}

// KnowsOfCluster reports whether the source of a view knows a value of the whole cluster: "tick", "leader", "leaders",
// "term", "available", "messages", "broken", "answer" or "caughtUp". It returns true for other names.
func KnowsOfCluster(v *view.View, name string) bool {
	switch name {
	case "tick":
		return v.Origin == nil // a recording has wall-clock times instead
	case "leader":
		return knowsLeader(v)
	case "leaders":
		return knowsLeader(v) && v.KnownLeader() == v.Leader() // the list has no unobserved node
	case "term":
		return v.Term() != 0 || !slices.ContainsFunc(v.Nodes, mayRun)
	case "available":
		return knowsLeader(v) && availability.IsKnown(v)
	case "messages":
		return len(v.Messages) > 0 || anyKnows(v, "ready") // logs have only a few messages
	case "broken":
		return anyKnows(v, "broken")
	case "answer":
		return v.Origin == nil
	case "caughtUp":
		return v.Origin == nil && !slices.ContainsFunc(v.Nodes, (*view.Node).Unobserved)
	}
	return true
}

func knowsLeader(v *view.View) bool { return v.KnownLeader() != 0 || anyKnows(v, "role") }

// mayRun reports whether a node may be up in a term that View.Term does not count.
func mayRun(n *view.Node) bool { return n.Unobserved() || n.Up && !Knows(n, "term") }

// anyKnows reports whether a field is known for at least one node. It is true for a view without nodes.
func anyKnows(v *view.View, field string) bool {
	return len(v.Nodes) == 0 || slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return Knows(n, field) })
}
