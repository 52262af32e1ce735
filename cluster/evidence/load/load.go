// Package load reads the log files and data directories that a user gives to the command "raftviz open", in any order.
// It finds out which of them belong to the same member.
package load

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"raftviz/cluster/evidence"
	"raftviz/cluster/evidence/datadir"
	"raftviz/cluster/evidence/logs"
	"raftviz/cluster/say"
)

// Options say how the files are read. The zero value is what most callers want.
type Options struct {
	// Values and Decoder are those of datadir.Options.
	Values  bool
	Decoder string
	// Progress is called from time to time. done is the number of bytes that were read, and total the number of all
	// bytes as far as it is known. The calls do not overlap. Progress can be nil.
	Progress func(done, total int64)
}

// Open reads log files and data directories. A path can be a log file, a data directory, a folder with several of
// these, "-" for a log on standard input, or a pattern such as *.log.
//
// Compressed logs and standard input are unpacked into temporary files. The caller must remove them with Close. The
// text of the error has one line. Damaged files are not an error. They are in Evidence.Problems.
func Open(ctx context.Context, paths []string, o Options) (*evidence.Evidence, error) {
	inputs, err := find(paths)
	if err != nil {
		return nil, err
	}
	r := reader{inputs: inputs, logs: make([]*logs.Log, len(inputs.logs)), members: make([]*datadir.Content, len(inputs.places))}
	if err := r.read(ctx, o); err != nil {
		r.removeTemporary()
		return nil, err
	}
	e, err := r.evidence()
	if err != nil {
		r.removeTemporary()
		return nil, err
	}
	return e, nil
}

// Close removes the temporary files of the evidence.
func Close(e *evidence.Evidence) error {
	var first error
	for _, f := range e.Files {
		if f.Content != "" {
			first = cmp.Or(first, logs.Remove(f))
		}
	}
	return first
}

// reader reads all files at the same time.
type reader struct {
	inputs  *inputs
	logs    []*logs.Log
	members []*datadir.Content
}

func (r *reader) read(ctx context.Context, o Options) error {
	errs := make([]error, len(r.members)+len(r.logs))
	progress := newProgress(len(errs), o.Progress)
	var running sync.WaitGroup
	for i, place := range r.inputs.places {
		running.Go(func() {
			r.members[i], errs[i] = place.Read(ctx, datadir.Options{Values: o.Values, Decoder: o.Decoder, Progress: progress.of(i)})
		})
	}
	for i, log := range r.inputs.logs {
		n := len(r.members) + i
		running.Go(func() {
			l, err := logs.Read(ctx, log.path, progress.of(n))
			if log.optional && ctx.Err() == nil && err != nil {
				err = nil // the file is not a log
			} else if log.optional && err == nil && !hasRaft(l) {
				l, err = nil, logs.Remove(l.File)
			}
			r.logs[i], errs[n] = l, err
		})
	}
	running.Wait()
	if err := cmp.Or(ctx.Err(), cmp.Or(errs[:len(r.members)]...)); err != nil {
		return say.Errorf("open: %w", err)
	}
	r.logs = slices.DeleteFunc(r.logs, func(l *logs.Log) bool { return l == nil })
	setOrigins(r.logs)
	first := cmp.Or(errs...)
	switch {
	case len(r.logs)+len(r.members) > 0: // one bad log does not hide the others
		for _, err := range errs {
			if err != nil {
				r.inputs.problems = append(r.inputs.problems, leftOut(err))
			}
		}
	case first != nil:
		return say.Errorf("open: %w", first)
	case len(r.inputs.problems) > 0:
		return say.Errorf("open: %s", r.inputs.problems[0].Text)
	default:
		return errEmpty(r.inputs.logs[0].folder)
	}
	return nil
}

// hasRaft reports whether a log comes from etcd or raft. Lines about panics do not prove this, because every program
// can write them.
func hasRaft(l *logs.Log) bool {
	return slices.ContainsFunc(l.Lines, func(l evidence.Line) bool {
		return l.Kind != evidence.Panicked && l.Detail != evidence.UnknownError
	})
}

func (r *reader) removeTemporary() {
	for _, l := range r.logs {
		if l != nil {
			_ = logs.Remove(l.File)
		}
	}
}

// progress adds the progress of several readers.
type progress struct {
	mu          sync.Mutex
	done, total []int64
	report      func(done, total int64)
}

func newProgress(readers int, report func(done, total int64)) *progress {
	return &progress{done: make([]int64, readers), total: make([]int64, readers), report: report}
}

// of returns the Progress function for one reader, nil if it is not needed.
func (p *progress) of(i int) func(done, total int64) {
	if p.report == nil {
		return nil
	}
	return func(done, total int64) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.done[i], p.total[i] = done, max(done, total)
		var allDone, allTotal int64
		for k := range p.done {
			allDone, allTotal = allDone+p.done[k], allTotal+p.total[k]
		}
		p.report(allDone, allTotal)
	}
}
