// Package load reads the log files and data directories that a user gives to the command "raftviz open", in any order.
// It finds out which of them belong to the same member.
package load

import (
	"cmp"
	"context"
	"errors"
	"runtime"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/say"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/logs"
	"raftviz/internal/open/unpack"
)

// Options say how the files are read. The zero value is what most callers want.
type Options struct {
	// Values and Decoder are those of datadir.Options.
	Values  bool
	Decoder string
	// Since and Until select the lines of the logs by their times: "16:37", "2026-12-17" or "2026-12-17T16:37:19+02:00".
	// Both ends are included, and "" is no limit.
	Since, Until string
	// Progress is called from time to time. done is the number of bytes that were read, and total the number of all
	// bytes as far as it is known. The calls do not overlap. Progress can be nil.
	Progress func(done, total int64)
}

// Open reads log files and data directories. A path can be a log file, a data directory, a recording, a folder or an archive
// with these at any depth, "-" for a log on standard input, or a pattern such as *.log.
//
// Compressed logs and standard input are unpacked into temporary files. The caller must remove them with Close. The
// text of the error has one line. Damaged files are not an error. They are in Evidence.Problems.
func Open(ctx context.Context, paths []string, o Options) (*evidence.Evidence, error) {
	w, err := parseWindow(o)
	if err != nil {
		return nil, err
	}
	r := reader{inputs: &inputs{ctx: ctx, progress: &progress{report: o.Progress}, archives: map[string]string{}}}
	defer r.inputs.removeArchives()
	if err := r.inputs.find(paths); err != nil {
		return nil, err
	}
	var e *evidence.Evidence
	defer func() { r.removeUnused(e) }()
	if err := r.read(ctx, o, w); err != nil {
		return nil, say.Errorf("open: %w", err)
	}
	if len(r.logs)+len(r.members)+len(r.inputs.recordings) == 0 && w == (window{}) {
		return nil, r.inputs.errEmpty(strings.Join(paths, ", "))
	}
	if len(r.all) == 0 && len(r.inputs.recordings) > 0 && w != (window{}) {
		return nil, say.Errorf("open: --since and --until work only with log files; leave them out")
	}
	if err := w.check(r.logs); err != nil {
		return nil, err
	}
	all, err := r.evidence()
	if err == nil {
		err = r.inputs.addRecordings(all, o)
	}
	if err == nil {
		e = all
	}
	return e, err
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

// reader reads several files at the same time.
type reader struct {
	inputs *inputs
	// all has the logs that were read, and logs has those of members.
	all, logs []*logs.Log
	members   []*datadir.Content
}

// maxReaders limits the open files, and the memory of the decoders.
const maxReaders = 8

func (r *reader) read(ctx context.Context, o Options, w window) error {
	in := r.inputs
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	places := slices.Concat(in.places, in.found)
	data, files, errs := make([]*datadir.Content, len(places)), make([][]*logs.Log, len(in.logs)), make([]error, len(in.logs))
	jobs := make(chan func() error, len(places)+len(in.logs))
	for i, place := range places {
		options := datadir.Options{Values: o.Values, Decoder: o.Decoder, Progress: in.progress.add(0)}
		jobs <- func() (err error) {
			data[i], err = place.Read(ctx, options)
			return err
		}
	}
	for i, file := range in.logs {
		options := logs.Options{Name: in.shown(file.path), Keep: w.keep(), Progress: in.progress.add(file.size), Budget: &in.budget}
		jobs <- func() error {
			if files[i], errs[i] = logs.ReadAll(ctx, file.path, options); unpack.IsFatal(errs[i]) {
				return errs[i]
			}
			if errs[i] == nil && options.Name != file.path && files[i][0].File.Content == file.path {
				return moveOut(files[i])
			}
			return nil
		}
	}
	close(jobs)
	var running sync.WaitGroup
	for range min(2*runtime.GOMAXPROCS(0), maxReaders) {
		running.Go(func() {
			for job := range jobs {
				if ctx.Err() != nil {
					return
				}
				if err := job(); err != nil {
					fail(err)
				}
			}
		})
	}
	running.Wait()
	if r.all = slices.Concat(files...); ctx.Err() != nil {
		return cmp.Or(in.ctx.Err(), context.Cause(ctx))
	}
	if err := in.joinHalves(ctx, places, data, datadir.Options{Values: o.Values, Decoder: o.Decoder}); err != nil {
		return err
	}
	r.members = slices.DeleteFunc(data, func(c *datadir.Content) bool { return c == nil }) // nil was a separate WAL
	for _, c := range r.members {
		in.showData(c)
	}
	r.chooseLogs(files, errs)
	if len(r.logs)+len(r.members)+len(r.inputs.recordings) == 0 {
		return cmp.Or(in.skipped...)
	}
	for _, err := range in.skipped { // one bad file does not hide the others
		in.problems = append(in.problems, leftOut(err))
	}
	return nil
}

// chooseLogs leaves out the logs of other programs. It gets the logs and the error of each file.
func (r *reader) chooseLogs(files [][]*logs.Log, errs []error) {
	named := map[*logs.Log]bool{}
	for i, file := range r.inputs.logs {
		if errs[i] != nil && !(file.optional && errors.Is(errs[i], logs.ErrNoLog)) {
			r.inputs.skipped = append(r.inputs.skipped, errs[i])
		}
		if !file.optional && (len(files[i]) == 1 || !slices.ContainsFunc(files[i], isOfEtcd)) {
			for _, l := range files[i] {
				named[l] = l.Container == ""
			}
		}
	}
	setOrigins(r.all)
	r.logs = r.inputs.ofOneGroup(ofMembers(r.all, named))
}

// isOfEtcd reports whether the lines or the header of a log show that it is etcd's.
func isOfEtcd(l *logs.Log) bool { return hasRaft(l) || isEtcdContainer(l.Container) }

// hasRaft reports whether a log comes from etcd or raft. Lines about panics do not prove this, because every program
// can write them.
func hasRaft(l *logs.Log) bool {
	return slices.ContainsFunc(l.Lines, func(l evidence.Line) bool {
		return l.Kind != evidence.Panicked && l.Detail != evidence.UnknownError
	})
}

// removeUnused removes the temporary files that the evidence does not need. e is nil after an error.
func (r *reader) removeUnused(e *evidence.Evidence) {
	used := map[string]bool{}
	for _, l := range r.logs {
		used[l.File.Content] = e != nil
	}
	for _, l := range r.all {
		if !used[l.File.Content] {
			_ = logs.Remove(l.File)
		}
	}
}

// progress adds the progress of several readers.
type progress struct {
	mu                    sync.Mutex
	done, total, reported int64
	report                func(done, total int64)
}

// add returns the Progress function for one more reader, whose total is size so far. No reader may run meanwhile.
func (p *progress) add(size int64) func(done, total int64) {
	p.total += size
	var before int64
	return func(done, total int64) {
		p.mu.Lock()
		defer p.mu.Unlock()
		total = max(done, total)
		p.done, p.total = p.done+done-before, p.total+total-size
		before, size = done, total
		if p.report != nil && (p.done-p.reported >= 1<<20 || p.done == p.total) {
			p.reported = p.done
			p.report(p.done, p.total)
		}
	}
}
