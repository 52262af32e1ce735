package show

import (
	"slices"
	"strings"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// unknown is the text for a value that the source of a step does not know.
const unknown = "?"

// ifKnown returns the value, or unknown if the field of the node is unknown. See record.Knows.
func ifKnown(n *view.Node, field string, value any) any {
	if record.Knows(n, field) {
		return value
	}
	return unknown
}

// ifKnownOfCluster is ifKnown for a value of the whole cluster.
func ifKnownOfCluster(v *view.View, name string, value any) any {
	if record.KnowsOfCluster(v, name) {
		return value
	}
	return unknown
}

// nodeFields returns the fields of a node without its log and its store. Those that are unknown have that as their value.
func nodeFields(p say.Printer, n *view.Node) []record.Field {
	all := markUnsynced(p, n, record.Fields(record.WithoutLog(n)), "disk.commit")
	for i, f := range all {
		if !record.Knows(n, f.Name) {
			all[i].Value = unknown
		}
	}
	return all
}

// splitKnown returns the known fields of a node, and the names of the others. "disk" stands for all of its fields.
func splitKnown(n *view.Node, all []record.Field) (known []record.Field, unknownNames []string) {
	for _, f := range all {
		if record.Knows(n, f.Name) {
			known = append(known, f)
		} else {
			outer, _, _ := strings.Cut(f.Name, ".")
			unknownNames = append(unknownNames, outer)
		}
	}
	if !record.Knows(n, "progress") {
		unknownNames = append(unknownNames, "progress")
	}
	return known, slices.Compact(unknownNames)
}
