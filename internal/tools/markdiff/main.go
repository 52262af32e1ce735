// Command markdiff gives the same generated goals, lessons, hand-ins and class lists to two builds of raftviz, and lists each
// difference in their marks. It exits with 1 if the new build takes away a point, or gives a student another's points.
//
//	markdiff [-seed N] [-keep DIR] OLD NEW
//
// `make marks` compares the last release with the work tree.
package main

import (
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
)

func main() {
	seed := flag.Uint64("seed", 1, "generate the inputs from this seed")
	keep := flag.String("keep", "", "keep the inputs in this folder")
	flag.Parse()
	log.SetFlags(0)
	if flag.NArg() != 2 {
		log.Fatal("markdiff: two programs are needed: markdiff OLD NEW")
	}
	breaks, err := compareAll(flag.Arg(0), flag.Arg(1), *seed, *keep)
	if err != nil {
		log.Fatal("markdiff: ", err)
	}
	if breaks > 0 {
		log.Fatalf("markdiff: %d differences break a promise; -keep DIR keeps their files", breaks)
	}
}

// compareAll prints the differences, and returns the number of breaks among them. dir is "" for a temporary folder.
func compareAll(oldProgram, newProgram string, seed uint64, dir string) (breaks int, err error) {
	if dir == "" {
		if dir, err = os.MkdirTemp("", "markdiff-"); err != nil {
			return 0, err
		}
		defer os.RemoveAll(dir)
	}
	random := rand.New(rand.NewPCG(seed, 0))
	inputs := slices.Concat(goalInputs(random), lessonInputs(random), classInputs(random), appliedInputs(random), folderInputs())
	compared, differing := 0, 0
	for i, in := range inputs {
		folder := filepath.Join(dir, strconv.Itoa(i))
		was, now, err := runBoth(in, folder, oldProgram, newProgram)
		if err != nil {
			return breaks, fmt.Errorf("input %d, %s: %w", i, in.about, err)
		}
		compared += len(was)
		for _, d := range compare(was, now, in.deserved) {
			fmt.Printf("input %d, %s\n    %s\n", i, in.about, d)
			differing++
			if d.isBreak {
				breaks++
			}
		}
	}
	fmt.Printf("marks: %d compared, %d differ, %d of these are breaks\n", compared, differing, breaks)
	return breaks, nil
}

// runBoth writes an input into a folder, and returns the marks of both programs.
func runBoth(in input, folder, oldProgram, newProgram string) (was, now marks, err error) {
	if err := in.write(folder); err != nil {
		return nil, nil, err
	}
	var oldErr error
	var running sync.WaitGroup
	running.Go(func() { was, oldErr = in.mark(program{oldProgram, folder}) })
	now, err = in.mark(program{newProgram, folder})
	running.Wait()
	if oldErr != nil {
		return nil, nil, fmt.Errorf("the old program: %w", oldErr)
	}
	return was, now, err
}
