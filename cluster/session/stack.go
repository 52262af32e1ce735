package session

import (
	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/explain/stack"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
)

// stack runs the command "stack" on a branch.
func (s *Session) stack(b *branch, a command.Args) (say.Sayer, error) {
	if err := b.checkReplayable("stack"); err != nil {
		return nil, err
	}
	step := a.Int("STEP")
	if step < 0 {
		step = b.at()
	}
	if step > b.newest() {
		return nil, say.Errorf("stack: there is no step %d; the newest one is %d", step, b.newest())
	}
	trace, err := s.traceStep(b, step)
	if err != nil {
		return nil, say.Errorf("stack: %w", err)
	}
	tree := stack.New(trace, s.files)
	if hint := readycause.StackHint(b.lab.Kept(), step); hint != nil {
		tree.Rows = append(tree.Rows, stack.Row{Text: hint})
	}
	if frame := a.Int("frame"); frame > 0 && !tree.Select(frame) {
		return nil, say.Errorf(`stack: step %d has no frame %d; "stack %d" lists them`, step, frame, step)
	}
	return tree, nil
}

// traceStep makes the steps of a branch again up to one, and returns the calls into raft of that one.
func (s *Session) traceStep(from *branch, step int) (*raftcalls.Trace, error) {
	b, trace := &branch{shown: -1}, &raftcalls.Trace{Step: step}
	start := func() (*cluster.Lab, error) { return from.lab.StartTraced(trace) }
	if err := s.build(b, start, step+1, func() error {
		b.lab.Keep(keptOfRevisit)
		b.lab.Sim.Log.SkipsPastFiles = true
		return b.repeatAll(from, step+1)
	}); err != nil {
		return nil, err
	}
	return trace, b.lab.Close()
}
