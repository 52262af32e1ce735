package session_test

import (
	"fmt"
	"log"

	"raftviz/cluster/session"
)

// A session runs the commands of scripts, and can go back in time.
func Example() {
	s := session.New("")
	defer s.Close()
	do := func(lines ...string) {
		for _, line := range lines {
			if _, err := s.Do(line); err != nil {
				log.Panic(err)
			}
		}
	}

	do("cluster nodes=3", "settle", "campaign 1", "settle")
	fmt.Println(s.View().Leader(), "leads")

	do("goto 0", "settle", "campaign 2", "settle")
	fmt.Println(s.View().Leader(), "leads on branch", len(s.Branches()))
	// Output:
	// n1 leads
	// n2 leads on branch 2
}
