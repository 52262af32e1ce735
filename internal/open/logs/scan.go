package logs

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/unpack"
)

const (
	// sampleLines is the number of lines from which the layout of a file is found.
	sampleLines = 400
	// maxRecordBytes is the maximum size of a record in an export, and maxDepth that of the envelopes around a line.
	maxRecordBytes, maxDepth = 16 << 20, 6
	// maxRewritten is the maximum number of lines that are sorted. Their places need 160 MB.
	maxRewritten = 5_000_000
	// maxHosts is the maximum number of hosts in one file. The lines of further hosts count as lines without a host.
	maxHosts = 1000
	// A pipe must have a known line among its first maxUnknownBytes and maxUnknownLines, because it can be endless.
	maxUnknownBytes, maxUnknownLines = 256 << 20, 2_000_000
)

// Options say how ReadAll reads a file. All fields can be zero.
type Options struct {
	// Name is the path that the user knows, if the file is a temporary one from an archive. Remove then removes it.
	Name string
	// Keep selects lines by their times. Other lines only give the IDs and names of members.
	Keep func(time int64) bool
	// Progress is called from time to time. done is the number of bytes that were read, and total the size of the file,
	// or 0 if it is unknown.
	Progress func(done, total int64)
	// Budget is shared by the files that are opened together.
	Budget *unpack.Budget
}

// ReadAll reads a log file, or standard input if the path is "-". It copies standard input and unpacks files that are
// compressed with gzip, xz, zstd or bzip2 to a temporary file. The caller must remove this file with Remove.
//
// It returns one log for each host, pod or container whose lines the file has. These logs share their temporary file.
// A log can be without lines if Keep is set. ReadAll returns an error if the file cannot be read, or if it has no line
// of raft or etcd. If only a part of the file can be read, Log.Problems says so.
func ReadAll(ctx context.Context, path string, o Options) ([]*Log, error) {
	return (&scanner{ctx: ctx, Options: o, byHost: true}).scan(path)
}

// ErrNoLog matches the error for a file without a line of etcd or raft.
var ErrNoLog = errors.New("no log")

type noLog struct{ *say.Text }

func (e noLog) Error() string      { return e.String() }
func (noLog) Is(target error) bool { return target == ErrNoLog }

// scanner finds the lines in a file, and gives each to the reader of its writer.
type scanner struct {
	Options
	parser
	layout
	ctx    context.Context
	in     *input
	byHost bool
	// bytes is the size of the plain text so far.
	bytes int64
	// writers has the writers in the order of the file, and byName has them by host and group. current is the writer
	// of the last line that came from a logger or was kept.
	writers []*writer
	byName  map[string]*writer
	current *writer
	// section is the one of the current line.
	section section
	// programs says for the programs of a journal whether their lines are read.
	programs map[string]bool
	// tried is memory for isForeign.
	tried evidence.Line
	// uncounted is the number of lines that the Budget does not know yet.
	uncounted int
	// known is set if a line was kept.
	known bool
	// lacksTimes is set if a line of etcd came before any time.
	lacksTimes bool
}

// writer has the lines of one host.
type writer struct {
	name    string
	section section
	// inside reads the lines that Options.Keep selects, and outside reads the others.
	inside, outside *reader
	last            int64
	cut, untimed    int
}

func (s *scanner) scan(path string) (all []*Log, err error) {
	s.Name, s.Budget = cmp.Or(s.Name, path), cmp.Or(s.Budget, new(unpack.Budget))
	s.latest, s.byName, s.programs = map[string]int64{}, map[string]*writer{}, map[string]bool{}
	if err := s.open(path); err != nil {
		return nil, cmp.Or(s.ctx.Err(), err)
	}
	defer func() { s.in.close(err != nil) }()
	// The times in the file can be later than its last change, because they can be from another time zone.
	s.newest = s.in.changed.Add(24 * time.Hour).UnixNano()
	damage := s.read()
	s.keepSpares()
	switch {
	case s.report(max(s.in.done, s.in.total)) != nil:
		return nil, s.ctx.Err()
	case unpack.IsFatal(damage) || damage != io.EOF && !s.known:
		return nil, say.Errorf("cannot read %s: %w", s.Name, damage)
	case !s.known && s.lacksTimes:
		return nil, noLog{say.New("%s has lines of etcd without times, and raftviz knows none of their messages; give the whole log with its times", s.Name)}
	case !s.known:
		return nil, noLog{say.New("%s has no line of etcd or raft", s.Name)}
	}
	for _, w := range s.writers {
		if !w.isEmpty() {
			all = append(all, s.finish(w))
		}
	}
	s.addProblems(all[0], damage)
	return all, nil
}

// addProblems adds the problems of the whole file to one of its logs.
func (s *scanner) addProblems(log *Log, damage error) {
	add := func(offset int64, text *say.Text) {
		log.Problems = append(log.Problems, evidence.Problem{File: log.File.Path, Offset: offset, Text: text})
	}
	if slices.ContainsFunc(s.writers, (*writer).hasCutLines) {
		add(0, say.New("Long lines are cut off, so details are missing. Save the log to a file instead of copying it from a terminal."))
	}
	if s.badTime != "" && slices.ContainsFunc(s.writers, (*writer).isMostlyUntimed) {
		add(0, say.New("The time %q is ambiguous or has an unknown form, so raftviz ignores it. Export times as in 2026-12-17T16:37:01Z.", s.badTime))
	} else if !slices.ContainsFunc(s.writers, func(w *writer) bool { return w.last != 0 }) {
		add(0, say.New("The lines have no times, so raftviz reads them in their order. It cannot find the faults that only times show, such as a stalled process."))
	}
	if damage != io.EOF {
		add(s.bytes, say.New("The rest of the file cannot be read: %v.", damage))
	}
}

// read reads the file up to the first error, which is io.EOF for a whole file.
func (s *scanner) read() error {
	start, _ := s.in.Peek(s.in.Size())
	s.pasted = bytes.Contains(start, nonBreakingSpace)
	var export func() error
	if dumpStart.Match(head(start)) {
		s.section = betweenLogs
	} else if export = s.findExport(start); export == nil {
		s.sample(start)
	}
	direct := export == nil && s.wrapped == 0 && !s.unordered()
	if !direct || !s.in.plain {
		if err := s.in.createTemporary(); err != nil {
			return err
		}
	}
	if direct {
		from := io.Reader(s.in.Reader)
		if !s.in.plain {
			from = io.TeeReader(from, s.in.temporary)
		}
		return s.readRows(from, func(row []byte, number int, offset int64) error {
			s.take(row, number, offset)
			return nil
		})
	}
	s.rewritten = bufio.NewWriter(s.in.temporary)
	read := export
	if export == nil {
		read = s.unwrap
	}
	err := read()
	if unpack.IsFatal(err) {
		return err
	}
	return cmp.Or(s.replay(export != nil || s.unordered()), err)
}

// readRows calls use for each row of the text, up to the first error.
func (s *scanner) readRows(from io.Reader, use func(row []byte, number int, offset int64) error) error {
	rows := bufio.NewReaderSize(from, s.in.Size())
	var long []byte
	for end, number := int64(0), 1; ; number++ {
		begin := end
		var row []byte
		err := bufio.ErrBufferFull
		for err == bufio.ErrBufferFull {
			var part []byte
			part, err = rows.ReadSlice('\n')
			end += int64(len(part))
			if len(row) == 0 {
				// If logrotate truncates a file while a program writes to it, the file begins with zeros.
				row = bytes.TrimLeft(part, "\x00")
				begin = end - int64(len(row))
				if err == bufio.ErrBufferFull {
					long = append(long[:0], row...)
					row = long
				}
			} else if len(row) < maxLineBytes {
				row = append(row, part...)
			}
			if s.in.pipe && !s.known && s.rewritten == nil && (end > maxUnknownBytes || number > maxUnknownLines) {
				return unpack.Limit(say.New("its first %d MB or %d lines have no line of etcd or raft", maxUnknownBytes>>20, maxUnknownLines))
			}
		}
		if s.rewritten == nil {
			s.bytes = end
		}
		if len(row) > 0 {
			if err := cmp.Or(use(trim(row[:min(len(row), maxLineBytes)]), number, begin), s.countLines(1)); err != nil {
				return err
			}
		}
		if err != nil {
			return err
		}
	}
}

// countLines counts lines towards the Budget. It does so in batches, because all readers share the Budget.
func (s *scanner) countLines(n int) error {
	const batch = 64
	if s.uncounted += n; s.uncounted < batch {
		return nil
	}
	n, s.uncounted = s.uncounted, 0
	return s.Budget.Lines(n)
}

// report shows the progress. It returns an error if the user has cancelled.
func (s *scanner) report(done int64) error {
	if s.Progress != nil {
		s.Progress(done, s.in.total)
	}
	return s.ctx.Err()
}

// take gives a line to the reader of its writer.
func (s *scanner) take(line []byte, number int, offset int64) {
	if next, ok := sectionOf(line); ok && s.byHost {
		s.beginSection(next)
		return
	}
	clipped := s.clipped > 0 && utf8.RuneCount(line) == s.clipped && line[len(line)-1] != '}'
	if clipped {
		line = append(line[:len(line):len(line)], ellipsis...)
	}
	e := s.parse(line)
	if !s.admit(e) {
		return
	}
	w := s.writerOf(e)
	if e.at == 0 {
		s.noteUntimed(w, e)
	}
	e.untimed = e.at == 0
	e.at = cmp.Or(e.at, w.last)
	w.last = e.at
	r := w.inside
	if s.Keep != nil && !s.Keep(e.at) {
		r = w.outside
	} else if clipped || e.cut && len(line) < 4096 { // container runtimes split much longer lines
		w.cut++
	}
	f, kept := r.log.File, len(r.log.Lines)
	f.Lines++
	f.First, f.Last, f.LastNumber, f.LastOffset = cmp.Or(f.First, e.at), e.at, number, offset
	period := &r.log.period
	period.From, period.To = min(cmp.Or(period.From, e.at), e.at), max(period.To, e.at)
	if e.level == levelWarn {
		f.LastWarning = e.at
	}
	r.line(e)
	if len(r.log.Lines) != kept {
		s.known, s.current = true, w
		r.log.EtcdFailed = r.log.EtcdFailed || e.fatal && etcdPackage.Match(line)
	} else if e.logged {
		s.current = w
	}
}

// noteUntimed counts a line without a time, and notes what the user must be told about it.
func (s *scanner) noteUntimed(w *writer, e *parsedLine) {
	w.untimed++
	if s.badTime == "" && w.untimed < 10 {
		s.badTime = string(unknownTime.Find(e.prefix))
	}
	if w.last == 0 && e.namesEtcd() {
		s.lacksTimes = true
	}
}

var (
	unknownTime = regexp.MustCompile(`(\S+ +){0,2}\d+:\d\d:\d\d`)
	etcdPackage = regexp.MustCompile(`\| (etcdmain|etcdserver|embed|mvcc|wal)\b|\b(etcdmain|etcdserver|embed)/\w+\.go:`)
	hostProgram = regexp.MustCompile(`etcd|systemd$|^init$|kernel|k3s|k0s|rke2`)
)

// admit reports whether a line is read. Of a foreign program, only lines about an alarm are, and never as a fatal error.
func (s *scanner) admit(e *parsedLine) bool {
	if !s.isForeign(e) {
		return true
	}
	e.fatal = false
	return namesAlarm(e)
}

// isForeign reports whether a line of a journal is from a program that has not run etcd or raft. Its errors and panics
// are not the member's.
func (s *scanner) isForeign(e *parsedLine) bool {
	if e.process == nil {
		return false
	}
	name := e.process[:bytes.LastIndexAny(e.process, "[:")]
	ours, seen := s.programs[string(name)]
	if !ours {
		ours = e.ofEtcd || !seen && hostProgram.Match(name) || s.isOfMember(e)
		if (ours || !seen) && len(s.programs) < maxHosts {
			s.programs[string(name)] = ours
		}
	}
	return !ours
}

// isOfMember reports whether only etcd, raft or raftexample writes the message of a line. Any Go program can panic.
func (s *scanner) isOfMember(e *parsedLine) bool {
	isOfEtcd := etcdPatterns.match(e, &s.tried) && s.tried.Kind != evidence.Panicked
	return isOfEtcd || examplePatterns.match(e, &s.tried)
}

func (s *scanner) writerOf(e *parsedLine) *writer {
	if w := s.current; w != nil && (len(e.host) == 0 && !e.logged || w.name == string(e.host) && e.group == nil) {
		return w
	}
	name := append(e.host, e.group...)
	if !s.byHost || len(s.writers) >= maxHosts && s.byName[string(name)] == nil {
		name = nil
	}
	w := s.byName[string(name)]
	if w == nil {
		w = &writer{name: string(name), section: s.section, inside: newReader(s.Name, maxLines), outside: newReader(s.Name, maxLines/100)}
		s.writers, s.byName[w.name] = append(s.writers, w), w
	}
	return w
}

// beginSection gives the following lines new writers, because the section of a newer process can come first.
func (s *scanner) beginSection(next section) {
	for len(s.writers) > 0 && s.writers[len(s.writers)-1].isEmpty() && len(s.writers) < maxHosts {
		s.writers = s.writers[:len(s.writers)-1] // a dump has very many containers
	}
	if len(s.writers) < maxHosts {
		s.section, s.current = next, nil
		clear(s.byName)
	}
}

func (w *writer) isEmpty() bool { return len(w.inside.log.Lines)+len(w.outside.log.Lines) == 0 }

// hasCutLines allows one cut line, because the last line of a running member can be incomplete.
func (w *writer) hasCutLines() bool { return !w.isEmpty() && w.cut > 1 }

func (w *writer) isMostlyUntimed() bool { return !w.isEmpty() && w.untimed*2 > w.inside.log.File.Lines }

func newReader(path string, maxLines int) *reader {
	r := &reader{log: &Log{File: &evidence.File{Path: path}, Names: view.Names{}}, maxLines: maxLines, sourceIDs: map[string]int32{}}
	r.resetMerging()
	return r
}

// finish completes the log of a writer.
func (s *scanner) finish(w *writer) *Log {
	r, log := w.inside, w.inside.log
	log.File.Content, log.File.Bytes = s.in.path, s.bytes
	log.Host, log.Group, _ = strings.Cut(w.name, channelKey)
	log.Host, log.Container = cmp.Or(log.Host, w.section.title), w.section.container
	r.findMembers()
	w.outside.findMembers()
	log.assume(w.outside.log.File.Member)
	w.outside.log.assume(log.File.Member)
	w.outside.findNames()
	maps.Copy(log.Names, w.outside.log.Names)
	r.findNames()
	return log
}

// assume gives all lines to a member, unless a line says who wrote it.
func (log *Log) assume(id view.NodeID) {
	if !slices.ContainsFunc(log.Lines, func(l evidence.Line) bool { return l.Member != 0 }) {
		log.File.Member = id
		for i := range log.Lines {
			log.Lines[i].Member = id
		}
	}
}
