package transcript

import (
	"encoding/json"
	"slices"

	"raftviz/cluster/record"
	"raftviz/cluster/view"
)

// object is a JSON object whose values stay encoded.
type object map[string]json.RawMessage

// withNulls returns a record.Step or a record.View for JSON. The fields of a stepped program that raftviz does not know
// become null.
func withNulls(value any, v *view.View) any {
	if !slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Kind == view.SteppedProgram }) {
		return value
	}
	whole := recoded[object](value)
	nodes := recoded[[]object](whole["nodes"])
	for _, fields := range nodes {
		n := v.Node(recoded[view.NodeID](fields["id"]))
		for name := range fields {
			if !record.Knows(n, name) {
				fields[name] = nil
			}
		}
	}
	whole["nodes"] = recoded[json.RawMessage](nodes)
	return whole
}

// recoded reads the JSON of a value into another type. The types of package record cause no error.
func recoded[T any](value any) (result T) {
	encoded, _ := json.Marshal(value)
	_ = json.Unmarshal(encoded, &result)
	return result
}
