// Command stepdiff runs the same generated scripts in two builds of raftviz, and compares them step by step. It is built
// twice, so it uses only released names. The old build generates the scripts, and the new one repeats them:
//
//	OLD -record [-seed N] [-scripts N] [-texts] | NEW
//
// It exits with 1 if a step differs, and prints that script. Run it in the root of the repository, where the scripts find
// their loops in Go. `make steps` compares the last release with the work tree.
package main

import (
	"encoding/gob"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"strings"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// header precedes the runs of the old build.
type header struct {
	FirstSeed uint64
	Scripts   int
	// Texts makes the comparison include the sentences of each step. Without it, the builds may word them differently.
	Texts bool
	// EventKinds is the number of kinds that the old build has. A release may add more.
	EventKinds int
}

func main() {
	h := header{EventKinds: view.NumEventKinds()}
	records := flag.Bool("record", false, "generate the scripts, and write their steps to the standard output")
	flag.Uint64Var(&h.FirstSeed, "seed", 1, "the seed of the first script")
	flag.IntVar(&h.Scripts, "scripts", 500, "the number of scripts")
	flag.BoolVar(&h.Texts, "texts", false, "also compare the sentences of events and errors")
	flag.Parse()
	log.SetFlags(0)
	var err error
	labtest.ReplayInMemory(func() {
		if *records {
			err = recordAll(h, os.Stdout)
		} else {
			err = compareAll(os.Stdin, os.Stdout)
		}
	})
	if err != nil {
		log.Fatal("stepdiff: ", err)
	}
}

// recordAll writes the header, and the run of each script.
func recordAll(h header, to io.Writer) error {
	encoder := gob.NewEncoder(to)
	err := encoder.Encode(h)
	for i := 0; i < h.Scripts && err == nil; i++ {
		err = encoder.Encode(generate(h, h.FirstSeed+uint64(i)))
	}
	return err
}

// compareAll repeats the runs that recordAll has written, and prints those that differ.
func compareAll(from io.Reader, out io.Writer) error {
	const maxPrinted, progressEvery = 3, 250
	decoder := gob.NewDecoder(from)
	var h header
	if err := decoder.Decode(&h); err != nil {
		return fmt.Errorf("the old build has sent no header: %w", err)
	}
	var steps, differing, rejudged int
	for i := range h.Scripts {
		var was []outcome
		if err := decoder.Decode(&was); err != nil {
			return fmt.Errorf("the old build has ended after %d of %d scripts: %w", i, h.Scripts, err)
		}
		r := repeat(h, was)
		steps += r.equalSteps
		switch {
		case r.isRejudged:
			rejudged++
		case r.difference != "":
			differing++
			fmt.Fprintf(out, "seed %d: %s\n", h.FirstSeed+uint64(i), r.difference)
			if differing <= maxPrinted {
				fmt.Fprintf(out, "    %s\n", strings.Join(r.lines, "\n    "))
			}
		}
		if done := i + 1; done%progressEvery == 0 || done == h.Scripts {
			fmt.Fprintf(out, "steps: %d scripts, %d equal steps; %d scripts differ, %d end at another verdict of the safety checks\n", done, steps, differing, rejudged)
		}
	}
	if differing > 0 {
		return fmt.Errorf("%d scripts make other steps than in the old build", differing)
	}
	return nil
}
