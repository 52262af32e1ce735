// Exposed lists what other programs can use of a module's internal types. They cannot name such a type, but they reach its
// fields and methods through a public declaration. apidiff does not look at these, so .ci/apidiff compares this list.
//
// Usage: exposed DIR
package main

import (
	"fmt"
	"go/types"
	"log"
	"os"

	"golang.org/x/tools/go/packages"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: exposed DIR")
	}
	loaded, err := packages.Load(&packages.Config{Dir: os.Args[1], Mode: packages.NeedName | packages.NeedTypes}, "./...")
	if err != nil {
		log.Fatal("exposed: ", err)
	}
	if packages.PrintErrors(loaded) > 0 {
		os.Exit(1)
	}
	var module []*types.Package
	for _, p := range loaded {
		module = append(module, p.Types)
	}
	for _, line := range listExposed(module) {
		fmt.Println(line)
	}
}
