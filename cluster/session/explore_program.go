package session

import (
	"context"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/explore"
	"raftviz/cluster/explore/programsearch"
	"raftviz/cluster/say"
)

// exploreProgram runs the command "explore" for a user's program. The first finding gets a new branch with a name.
func (s *Session) exploreProgram(name string, runs int) (say.Sayer, error) {
	if file := s.program.Edited(); file != "" { // the plain build would have the new source
		return nil, say.Errorf(`explore: %s has changed; "rebuild" comes first`, file)
	}
	bug, result, err := s.firstBug(runs)
	switch {
	case err != nil:
		return nil, say.Errorf("explore: %w", err)
	case bug == nil:
		return Explored{Sayer: withoutBug(result), Runs: result.Runs}, nil
	}
	story := say.New("%s %s", say.New("%s.", bug.Title), say.Join(bug.Story, " "))
	if bug.Lines == nil {
		return Explored{Sayer: say.Line("%s", story), Runs: result.Runs}, nil
	}
	b := &branch{name: name, shown: -1}
	if _, err := s.runText(b, name, strings.Join(bug.Lines, "\n")); err != nil {
		return nil, say.Errorf("explore: %w", err)
	}
	s.add(b)
	return Explored{Sayer: say.Line("%s", story), Harm: story, Title: bug.Title, Story: &explore.Story{Sentences: bug.Story}, Runs: result.Runs}, nil
}

func withoutBug(r programsearch.Result) say.Sayer {
	var l say.Lines
	l.Paragraph(say.New("Nothing was found in %d runs. This is no proof.", r.Runs))
	l.Paragraph(say.New("The runs had %s.", r.Tried))
	if r.Notes != nil {
		for _, note := range r.Notes.Sentences {
			l.Paragraph(note)
		}
	}
	l.Paragraph(say.New("The search cannot see: %s.", r.Unseen))
	return &l
}

// firstBug searches the program until it has a bug. The function that Progress has set gets the number of runs. While a finding
// is shortened, it gets the number of attempts, with an unknown total.
func (s *Session) firstBug(runs int) (bug *programsearch.Bug, result programsearch.Result, err error) {
	var ended, attempts atomic.Int64
	o := programsearch.Options{
		Nodes: s.current.lab.Settings().Nodes, Steps: exploredProgramSteps, Faults: programsearch.Faults,
		Seed: 1, Seeds: runs, Workers: min(runtime.NumCPU(), programsearch.DefaultWorkers),
		Requests: s.current.ownRequests(), OnlyFirst: true,
		Learnt: func([]*say.Text) error { return nil },
		Found: func(b *programsearch.Bug) error {
			bug = b
			return nil
		},
		Worked: func(r programsearch.Result) error {
			ended.Store(int64(r.Runs))
			attempts.Add(int64(min(r.Shortening, 1)))
			return nil
		},
	}
	check := func() error {
		if count := int(attempts.Load()); count > 0 {
			return s.reportProgress(count, 0)
		}
		return s.reportProgress(int(ended.Load()), runs)
	}
	search := func(ctx context.Context) {
		if result, err = programsearch.Search(ctx, s.program, o); err == nil {
			err = ctx.Err()
		}
	}
	if stopped := s.program.Await(check, search); stopped != nil {
		return nil, result, stopped
	}
	return bug, result, err
}

// exploredProgramSteps is the limit of a run in "raftviz explore", so that both find the same.
const exploredProgramSteps = 3000

// ownRequests returns the different requests that the user has sent with the command "http".
func (b *branch) ownRequests() (all []string) {
	for _, d := range b.done {
		if a := d.command.Whole().Args; a["METHOD"] != nil {
			body, _ := debuggee.BodyOf(a) // the command has run
			request := strings.Join([]string{a.Text("METHOD"), a.Text("PATH"), body}, " ")
			if programsearch.CheckRequest(request) == nil && !slices.Contains(all, request) {
				all = append(all, request)
			}
		}
	}
	return all
}
