package explore

import (
	"context"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/explore/internal/programsearch"
	"raftviz/cluster/say"
)

// ProgramFaults are the kinds of faults that a user's program can get.
const ProgramFaults = AllFaults &^ (Power | Disk)

// ProgramWorkers limits the default number of workers for a user's program. Each runs a process for each node.
const ProgramWorkers = 4

// ProgramOptions has the settings of a search in a user's program.
type ProgramOptions struct {
	// Options gives Nodes, Steps, Faults, Safety, Seed, Seeds and Workers. Each seed is one run.
	Options
	// Requests are the user's own ones, as METHOD PATH [BODY]: see CheckRequest.
	Requests []string
	// Enough ends the search when it is closed, but lets it finish the bugs that it has. It can be nil.
	Enough <-chan struct{}
	// OnlyFirst ends the search at its first bug.
	OnlyFirst bool

	// The calls of the following functions do not overlap. An error ends the search. Each can be nil.

	// Learnt gets sentences about the program, before the runs with faults.
	Learnt func([]*say.Text) error
	// Found gets each bug as soon as its script is short.
	Found func(*Bug) error
	// Worked is called after each run, and after each attempt to shorten one.
	Worked func(ProgramResult) error
}

// ProgramResult says what a search in a user's program has done.
type ProgramResult programsearch.Result

// Bug is a finding in a user's program, with its story and the commands that repeat it.
type Bug programsearch.Bug

// Script returns the script of a bug, "" if it has none. Its comments have the story, and the command lines that have found it
// and that run it.
func (b *Bug) Script(foundBy, runBy string) string {
	return (*programsearch.Bug)(b).Script(foundBy, runBy)
}

// CheckRequest returns an error unless a text is valid in ProgramOptions.Requests.
func CheckRequest(text string) error { return programsearch.CheckRequest(text) }

// SearchProgram searches a user's program for bugs, and goes on after each. It first learns what the program can do, and runs
// its plain build. It ends after o.Seeds runs, or when ctx ends, which is no error. A program that it cannot test is an error.
func SearchProgram(ctx context.Context, p *debuggee.Program, o ProgramOptions) (ProgramResult, error) {
	inner := programsearch.Options{
		Nodes: o.Nodes, Steps: o.Steps, Faults: engine.Faults(o.Faults), Safety: o.Safety, Seed: o.Seed, Seeds: o.Seeds, Workers: o.Workers,
		Requests: o.Requests, Enough: o.Enough, OnlyFirst: o.OnlyFirst,
		Learnt: func(all []*say.Text) error { return notify(o.Learnt, all) },
		Found:  func(b *programsearch.Bug) error { return notify(o.Found, (*Bug)(b)) },
		Worked: func(r programsearch.Result) error { return notify(o.Worked, ProgramResult(r)) },
	}
	result, err := programsearch.Search(ctx, p, inner)
	return ProgramResult(result), err
}

// notify calls a function, unless it is nil.
func notify[T any](listener func(T) error, value T) error {
	if listener == nil {
		return nil
	}
	return listener(value)
}
