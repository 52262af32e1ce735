package loopcheck

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/explore"
	"raftviz/cluster/view"
)

// The limits of the search for harm. They count work and not time, so that a file always gives the same result.
const (
	maxHarmSeeds = 30
	// maxShortening is the number of commands in all attempts to shorten a script.
	maxShortening = 2000
	maxPrinted    = 10
)

// explain describes a run with a breach or an error, and searches for harm.
func (c *Check) explain(ctx context.Context, what string, r *run) (*Failure, error) {
	lines, err := c.harm(ctx, r)
	if err != nil {
		return nil, err
	}
	f := &Failure{What: what, Breach: r.breach, Lines: lines}
	switch {
	case lines != nil:
		shown, err := c.run(ctx, lines)
		if err != nil {
			return nil, err
		}
		f.Harm = fmt.Sprint(shown.failed)
		if r.breach == nil || shown.breach != nil && shown.breach.Obligation == r.breach.Obligation {
			r, f.Breach = shown, shown.breach
		}
	case r.breach != nil:
		f.Lines = append(r.upTo(r.breach.Step), "contract")
	default:
		return nil, fmt.Errorf("check: cannot find out whether %s: %v", what, r.failed)
	}
	r.lab.Walk(0, func(step int, events []view.Event) bool {
		for _, e := range events {
			switch b := f.Breach; {
			case b != nil && e.Node != b.Node:
			case e.Kind == view.Logged:
				f.Printed = append(f.Printed[max(0, len(f.Printed)+1-maxPrinted):], e.String())
			case b != nil && e.Kind == view.Took && int(e.Index) == b.Ready:
				f.Ready = e.Subject.(*view.Ready)
			}
		}
		return f.Breach == nil || step < f.Breach.Step
	})
	return f, nil
}

// harm returns a script in which a safety property is violated, a node stops, or a task is not done. It returns nil if
// it finds none. It tries the failed run, then the tasks, then random faults.
func (c *Check) harm(ctx context.Context, failed *run) ([]string, error) {
	if lines, err := c.harmOf(ctx, failed); lines != nil || err != nil {
		return lines, err
	}
	for _, t := range tasks {
		r, err := c.task(ctx, t)
		if err != nil {
			return nil, err
		}
		if lines, err := c.harmOf(ctx, r); lines != nil || err != nil {
			return lines, err
		}
	}
	f, err := c.search(ctx, explore.Options{Nodes: 3, Seeds: min(c.Seeds, maxHarmSeeds), Faults: faults})
	if f == nil || err != nil {
		return nil, err
	}
	return c.shortest(ctx, f)
}

// harmOf looks for harm in a run. Then it lets a node lose power right after its breach, and at the end of the run.
func (c *Check) harmOf(ctx context.Context, r *run) ([]string, error) {
	if _, unmet := errors.AsType[*command.Unmet](r.failed); unmet && r.lines[len(r.lines)-1] != "contract" {
		return r.lines, nil
	}
	var tries [][]string
	if r.failed != nil {
		tries = append(tries, r.lines)
	}
	for _, b := range r.lab.Breaches(r.lab.Len()) {
		// The messages that the node has sent arrive. Then the leader relies on them, or another node campaigns.
		loss := fmt.Sprintf("crash %[1]d power; settle; restart %[1]d; settle; ", b.Node)
		rival := fmt.Sprintf("isolate 1; campaign %d; settle", b.Node%3+1)
		tries = append(tries,
			slices.Concat(r.upTo(b.Step), strings.Split(loss+"run 2", "; ")),
			slices.Concat(r.upTo(b.Step), strings.Split(strings.Replace(loss, "; ", "; cut 1->3; ", 1)+rival, "; ")),
			slices.Concat(r.lines, strings.Split(loss+"run 2", "; ")))
	}
	for _, lines := range tries {
		f, err := explore.Play(lines)
		if c.Ran(); err != nil {
			return nil, err
		}
		if f != nil {
			return c.shortest(ctx, f)
		}
	}
	return nil, ctx.Err()
}

// shortest returns the commands of a short script that fails with the finding.
func (c *Check) shortest(ctx context.Context, f *explore.Finding) ([]string, error) {
	ctx, enough := context.WithCancel(ctx)
	defer enough()
	if c.unshortened {
		enough()
	}
	left := maxShortening
	f, err := explore.Minimise(ctx, f, func(commands int) {
		c.Ran()
		if left -= commands; left < 0 {
			enough()
		}
	})
	lines := strings.Split(strings.TrimSpace(f.Script("")), "\n")
	return slices.DeleteFunc(lines, func(line string) bool { return strings.HasPrefix(line, "#") }), err
}
