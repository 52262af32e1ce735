// This program compiles against release d031c00f. It reaches the fields of internal types through public declarations.
package main

import (
	"fmt"

	"raftviz/cluster/node"
	"raftviz/ui/frame"
)

func main() {
	var c node.Config
	if c.Calls != nil {
		fmt.Println(c.Calls.QueuedEntries)
	}
	var f frame.Frame
	if f.Tick != nil {
		fmt.Println(f.Tick.Rows[0].GaveUpCandidacy)
	}
}
