package cluster_test

import (
	"errors"
	"fmt"
	"log"

	"raftviz/cluster"
	"raftviz/cluster/view"
)

// An entry is committed while a majority of the nodes is up.
func Example() {
	lab, err := cluster.New(cluster.Defaults(), "")
	if err != nil {
		log.Fatal(err)
	}
	defer lab.Close()

	if err := errors.Join(lab.Settle(), lab.Campaign(1), lab.Settle()); err != nil {
		log.Panic(err)
	}
	if err := errors.Join(lab.Crash(3, false), lab.Put("x", "1", 1), lab.Settle()); err != nil {
		log.Panic(err)
	}
	value, _, err := lab.Lookup(2, "x")
	if err != nil {
		log.Panic(err)
	}
	fmt.Printf("%v leads, and n2 has x=%s\n", lab.View().Leader(), value)
	// Output: n1 leads, and n2 has x=1
}

// The steps of a lab contain each Ready. This finds the one in which a new leader appends its first entry.
func ExampleLab_Step() {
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
