package programsearch

import (
	"context"
	"runtime"
	"sync/atomic"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/say"
)

// FirstBug searches a program until it has a bug, as the command "explore" does. progress gets the number of runs. While a finding
// is shortened, it gets the number of attempts, with an unknown total.
func FirstBug(p *debuggee.Program, nodes, runs int, requests []string, progress func(done, total int) error) (bug *Bug, result Result, err error) {
	var ended, attempts atomic.Int64
	o := Options{
		Nodes: nodes, Steps: firstBugSteps, Faults: Faults,
		Seed: 1, Seeds: runs, Workers: min(runtime.NumCPU(), DefaultWorkers),
		Requests: requests, OnlyFirst: true,
		Learnt: func([]*say.Text) error { return nil },
		Found: func(b *Bug) error {
			bug = b
			return nil
		},
		Worked: func(r Result) error {
			ended.Store(int64(r.Runs))
			attempts.Add(int64(min(r.Shortening, 1)))
			return nil
		},
	}
	check := func() error {
		if count := int(attempts.Load()); count > 0 {
			return progress(count, 0)
		}
		return progress(int(ended.Load()), runs)
	}
	search := func(ctx context.Context) {
		if result, err = Search(ctx, p, o); err == nil {
			err = ctx.Err()
		}
	}
	if stopped := p.Await(check, search); stopped != nil {
		return nil, result, stopped
	}
	return bug, result, err
}

// firstBugSteps is the limit of a run in "raftviz explore", so that both find the same.
const firstBugSteps = 3000

// WithoutBug returns the output of a search that has found nothing.
func (r Result) WithoutBug() say.Sayer {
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
