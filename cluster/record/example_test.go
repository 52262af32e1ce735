package record_test

import (
	"encoding/json"
	"fmt"
	"log"

	"raftviz/cluster/record"
)

// A program decodes the lines of "raftviz run --json" into Steps. This line is shortened.
func ExampleStep() {
	const line = `{"step":19,"command":"campaign 1","node":1,"nodes":[{"id":1,"role":"candidate","term":2}]}`

	var step record.Step
	if err := json.Unmarshal([]byte(line), &step); err != nil {
		log.Fatal(err)
	}
	for _, n := range step.Nodes {
		fmt.Printf("after %q, node %d is a %s in term %d\n", step.Command, n.ID, n.Role, n.Term)
	}
	// Output: after "campaign 1", node 1 is a candidate in term 2
}
