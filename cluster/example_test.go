package cluster_test

import (
	"errors"
	"fmt"
	"log"

	"raftviz/cluster"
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
