package explore

import (
	"context"
	"runtime"

	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/disk"
	"raftviz/cluster/explain/harmstory"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Explored is the output of the command "explore".
type Explored struct {
	say.Sayer
	// Harm says how the run on the new branch ends. It is nil if the search has found no such run.
	Harm *say.Text
	// Breach is set if there is no Harm, but a node has breached the Ready contract in one of the Runs.
	Breach *view.Breach
	Runs   int
	// Title names the harm of a user's program, whose Harm is the whole story. Otherwise it is "".
	Title say.Word
	// Story tells the Harm of a Ready loop or a program in plain words. Otherwise it is nil.
	Story *Story
	// Mistake is the one of the loop that explains the Harm or the Breach. It is zero if none is known.
	Mistake harmstory.Mistake
	// IsPutOff is set if the search has only found mistakes that the solution of the task has too.
	IsPutOff bool
}

// HarmSearch is the search of the command "explore" with raftviz's own nodes.
type HarmSearch struct {
	Options Options
	// OfLoop is set if a node has got a Ready loop.
	OfLoop bool
	// Solution is the loop that solves the task, nil for none. The task has put off the mistakes that this loop has.
	Solution *view.Loop

	// Found has a short run, and story tells it if OfLoop is set.
	Found *Finding
	story *Story
	// runs and breach are the results of the random runs.
	runs   int
	breach *view.Breach
	// isPutOff is set once a harm was left out because of the solution.
	isPutOff bool
}

// Run runs the search. An error of progress ends it. progress gets the number of runs, and then the number of attempts
// to make the run shorter, with an unknown total.
func (h *HarmSearch) Run(progress func(done, total int) error) error {
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	if runtime.GOOS == "js" { // as "raftviz explore" does; in a page, no other cluster runs meanwhile
		defer disk.SetSegmentBytes(wal.SegmentSizeBytes)
		disk.SetSegmentBytes(16 << 10)
	}
	err := h.run(ctx, func(done, total int) {
		if err := progress(done, total); err != nil {
			cancel(err)
		}
	})
	if err != nil {
		return err
	}
	return context.Cause(ctx)
}

// run tries the situations of a textbook first, and then random runs.
func (h *HarmSearch) run(ctx context.Context, report func(done, total int)) (err error) {
	if h.OfLoop {
		h.Found, err = h.textbook(ctx)
	}
	if err == nil && h.Found == nil && !h.isPutOff {
		h.Found, err = h.randomRuns(ctx, report)
	}
	if err != nil || h.Found == nil || !h.OfLoop {
		return err
	}
	if h.story, err = h.Found.Story(); err == nil && !h.accepts(h.story) {
		h.Found = nil
	}
	return err
}

// textbook plays the situations. A task is about its own cluster, so other sizes count only if it has put nothing off.
func (h *HarmSearch) textbook(ctx context.Context) (*Finding, error) {
	if h.Solution != nil {
		own := h.Options
		own.FewerNodes = false
		if f, err := Textbook(ctx, own, h.accepts); f != nil || err != nil || h.isPutOff {
			return f, err
		}
	}
	return Textbook(ctx, h.Options, h.accepts)
}

func (h *HarmSearch) accepts(story *Story) bool {
	isPutOff := h.Solution != nil && story.Mistake.IsIn(*h.Solution)
	h.isPutOff = h.isPutOff || isPutOff
	return !isPutOff
}

func (h *HarmSearch) randomRuns(ctx context.Context, report func(done, total int)) (*Finding, error) {
	runs, attempts := 0, 0
	result, err := Search(ctx, h.Options, func(int) {
		runs++
		report(runs, h.Options.Seeds)
	})
	if h.runs, h.breach = result.Seeds, result.Breach; err != nil || result.Finding == nil {
		return nil, err
	}
	return Minimise(ctx, result.Finding, func(int) {
		attempts++
		report(attempts, 0)
	})
}

// WithoutHarm returns the output for a search without a finding. v has the user's nodes.
func (h *HarmSearch) WithoutHarm(v *view.View) Explored {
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

// WithHarm returns the output for a finding. v ends the run of its script, and position says where the session has it.
func (h *HarmSearch) WithHarm(v *view.View, position say.Sayer) Explored {
	text := problem(v)
	if h.Found.Kind() == NoRecovery {
		text = say.New("%v does not recover: all faults have ended, but it has not applied a new put", h.Found.Node)
	}
	out := Explored{Sayer: say.Line("%s; %s", text, position), Harm: text, Runs: h.runs}
	if h.story != nil {
		out.Story, out.Mistake = h.story, h.story.Mistake
	}
	return out
}

// problem returns the last violation of the view, or says which node has stopped by itself.
func problem(v *view.View) *say.Text {
	if n := len(v.Violations); n > 0 {
		return v.Violations[n-1].WithCause(v.Violations[n-1].Text)
	}
	for _, n := range v.Nodes {
		if n.Failure != nil {
			return say.New("%v stopped: %s", n.ID, n.FailureText())
		}
	}
	return nil
}
