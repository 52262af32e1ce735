package view_test

import (
	"errors"
	"fmt"
	"log"

	"raftviz/cluster"
	"raftviz/cluster/view"
)

// The steps of a lab contain each Ready. This finds the one in which a new leader appends its first entry.
func ExampleStep_NewReady() {
	lab, err := cluster.New(cluster.Defaults(), "")
	if err != nil {
		log.Fatal(err)
	}
	defer lab.Close()
	if err := errors.Join(lab.Settle(), lab.Campaign(1), lab.Settle()); err != nil {
		log.Panic(err)
	}

	for i := range lab.Len() {
		step := lab.Step(i)
		if rd := step.NewReady(); rd != nil && step.Node == 1 && len(rd.Entries) == 1 {
			fmt.Printf("Ready #%d saves %s, and sends %d messages\n", rd.Number, view.DescribeEntries(rd.Entries), len(rd.Messages))
		}
	}
	// Output: Ready #3 saves 2/4 empty, and sends 2 messages
}
