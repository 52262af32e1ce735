package session

import (
	"context"
	"runtime"

	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/disk"
	"raftviz/cluster/explain/harmstory"
	"raftviz/cluster/explore"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// harmSearch is the search of the command "explore" with raftviz's own nodes.
type harmSearch struct {
	options explore.Options
	// ofLoop is set if a node has got a Ready loop.
	ofLoop bool
	// solution is the loop that solves the task, nil for none. The task has put off the mistakes that this loop has.
	solution *view.Loop

	// found has a short run, and story tells it if ofLoop is set.
	found *explore.Finding
	story *explore.Story
	// runs and breach are the results of the random runs.
	runs   int
	breach *view.Breach
	// isPutOff is set once a harm was left out because of the solution.
	isPutOff bool
}

// solutionLoop returns the last loop of stages in the solution of the branch's task, nil for none.
func (b *branch) solutionLoop() (last *view.Loop) {
	if b.rules == nil {
		return nil
	}
	for _, c := range b.rules.Solution {
		if loop, hasStages := c.Whole().Args["STAGE..."].(view.Loop); hasStages && setsLoop(c.Whole()) {
			last = &loop
		}
	}
	return last
}

// search runs a search. The function that Progress has set can end it. That function gets the number of runs, and then the
// number of attempts to make the run shorter, with an unknown total.
func (s *Session) search(h *harmSearch) error {
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	if runtime.GOOS == "js" { // as "raftviz explore" does; in a page, no other cluster runs meanwhile
		defer disk.SetSegmentBytes(wal.SegmentSizeBytes)
		disk.SetSegmentBytes(16 << 10)
	}
	err := h.run(ctx, func(done, total int) {
		if s.progress != nil {
			if err := s.progress(done, total); err != nil {
				cancel(err)
			}
		}
	})
	if err != nil {
		return err
	}
	return context.Cause(ctx)
}

// run tries the situations of a textbook first, and then random runs.
func (h *harmSearch) run(ctx context.Context, report func(done, total int)) (err error) {
	if h.ofLoop {
		h.found, err = h.textbook(ctx)
	}
	if err == nil && h.found == nil && !h.isPutOff {
		h.found, err = h.randomRuns(ctx, report)
	}
	if err != nil || h.found == nil || !h.ofLoop {
		return err
	}
	if h.story, err = h.found.Story(); err == nil && !h.accepts(h.story) {
		h.found = nil
	}
	return err
}

// textbook plays the situations. A task is about its own cluster, so other sizes count only if it has put nothing off.
func (h *harmSearch) textbook(ctx context.Context) (*explore.Finding, error) {
	if h.solution != nil {
		own := h.options
		own.FewerNodes = false
		if f, err := explore.Textbook(ctx, own, h.accepts); f != nil || err != nil || h.isPutOff {
			return f, err
		}
	}
	return explore.Textbook(ctx, h.options, h.accepts)
}

func (h *harmSearch) accepts(story *explore.Story) bool {
	isPutOff := h.solution != nil && story.Mistake.IsIn(*h.solution)
	h.isPutOff = h.isPutOff || isPutOff
	return !isPutOff
}

func (h *harmSearch) randomRuns(ctx context.Context, report func(done, total int)) (*explore.Finding, error) {
	runs, attempts := 0, 0
	result, err := explore.Search(ctx, h.options, func(int) {
		runs++
		report(runs, h.options.Seeds)
	})
	if h.runs, h.breach = result.Seeds, result.Breach; err != nil || result.Finding == nil {
		return nil, err
	}
	return explore.Minimise(ctx, result.Finding, func(int) {
		attempts++
		report(attempts, 0)
	})
}

// withoutHarm returns the output for a search without a finding. v has the user's nodes.
func (h *harmSearch) withoutHarm(v *view.View) Explored {
	if h.isPutOff {
		return Explored{Sayer: say.Line("explore: found only mistakes that this task leaves for later"), IsPutOff: true}
	}
	out := Explored{Breach: h.breach, Runs: h.runs}
	text := say.New("explore: nothing was violated in %d runs with random faults", h.runs)
	if b := h.breach; b != nil {
		text = say.New("%s; %s", text, b)
		if n := v.Node(b.Node); n != nil {
			out.Mistake = harmstory.MistakeOf(n.Loop, b)
		}
	}
	out.Sayer = say.Line("%s", text)
	return out
}
