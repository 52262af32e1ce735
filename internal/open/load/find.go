package load

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/unpack"
)

// inputs has the log files and the data directories that the user's paths name.
type inputs struct {
	ctx      context.Context
	progress *progress
	budget   unpack.Budget
	logs     []logFile
	// recordings are the files of the recorder.
	recordings []string
	// places are the data directories that the user named, or that are directly in a named folder. found has those at
	// any depth.
	places, found []datadir.Place
	// empty has the folders that the user named, and that are empty.
	empty []string
	// follows has the next directory after each one that the user named directly. lastNamed is the last one so far.
	follows   map[string]string
	lastNamed string
	// archives has the path of each archive by the temporary folder with its files.
	archives map[string]string
	// skipped says why files or folders cannot be read.
	skipped  []error
	problems []evidence.Problem
	// unread names a file in the last folder that was not read because of its name, "" for none.
	unread string
}

// logFile is a file that can be a log.
type logFile struct {
	path string
	size int64
	// optional is set if the user named only the folder of the file. It is ignored if it is not a log of etcd or raft.
	optional bool
}

// find finds out which paths are logs, and which are data directories.
func (f *inputs) find(paths []string) (err error) {
	f.follows = map[string]string{}
	for _, path := range expand(paths) {
		before := len(f.logs) + len(f.recordings) + len(f.found) + len(f.skipped) + len(f.places)
		f.unread = ""
		info, err := os.Stat(path)
		switch {
		case path == "-":
			f.logs, err = append(f.logs, logFile{path: path}), nil
		case os.IsNotExist(err):
			return say.Errorf("open: %s does not exist; give log files or data directories of members", path)
		case err != nil:
		case info.IsDir() && isEmpty(path):
			f.empty = append(f.empty, path)
			f.follows[f.lastNamed], f.lastNamed = path, path
			continue
		case info.IsDir():
			f.addNamed(path)
			err = f.search(path, 0)
		case info.Mode().IsRegular():
			err = f.addFile(logFile{path: path, size: info.Size()}, 0)
		default: // a pipe can be read only once
			f.logs = append(f.logs, logFile{path: path})
		}
		if err != nil {
			return say.Errorf("open: %w", err)
		}
		if before == len(f.logs)+len(f.recordings)+len(f.found)+len(f.skipped)+len(f.places) {
			return f.errEmpty(path)
		}
	}
	f.logs = unique(f.logs, func(l logFile) string {
		target, _ := filepath.EvalSymlinks(l.path) // /var/log/containers has links to /var/log/pods
		return cmp.Or(target, l.path)
	})
	f.places = unique(f.places, func(p datadir.Place) string { return p.WAL + "\n" + p.Snap })
	wal := func(p datadir.Place) string { return filepath.Clean(p.WAL) }
	named := say.Each(f.places, wal)
	databases := f.foundWithoutWAL()
	f.found = slices.DeleteFunc(unique(f.found, wal), func(p datadir.Place) bool { return p.WAL == "" || slices.Contains(named, wal(p)) })
	f.found = append(f.found, databases...)
	return nil
}

// isEmpty reports whether a folder has no more than a --wal-dir that has lost its files: the next file that etcd has prepared,
// and the folder of a new file system.
func isEmpty(folder string) bool {
	entries, err := os.ReadDir(folder)
	matters := func(e fs.DirEntry) bool { return filepath.Ext(e.Name()) != ".tmp" && e.Name() != "lost+found" }
	return err == nil && !slices.ContainsFunc(entries, matters)
}

// addNamed adds the data directories in a folder that the user named.
func (f *inputs) addNamed(folder string) {
	places, _ := datadir.Find(folder) // search reports the errors
	f.places = append(f.places, places...)
	if len(places) == 1 {
		f.follows[f.lastNamed], f.lastNamed = places[0].Dir, places[0].Dir
	}
}

// addFile adds a log, a recording or an archive. depth is the number of archives around it.
func (f *inputs) addFile(l logFile, depth int) error {
	if isRecording(l.path) {
		f.recordings = append(f.recordings, l.path)
		return nil
	}
	isArchive, err := f.addArchive(l.path, depth)
	if !isArchive {
		f.logs = append(f.logs, l)
	}
	return err
}

// search adds the files that can be logs by their names, and the data directories, at any depth in a folder. It does
// not follow links to folders, which can form a loop, or lead out of a bundle.
func (f *inputs) search(folder string, depth int) error {
	entries, err := os.ReadDir(folder)
	if err != nil {
		f.skipped = append(f.skipped, err)
		return nil
	}
	if slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return dataName.MatchString(e.Name()) }) {
		places, err := datadir.Find(folder)
		f.found = append(f.found, places...)
		if errors.Is(err, fs.ErrPermission) {
			f.skipped = append(f.skipped, err)
			entries = slices.DeleteFunc(entries, fs.DirEntry.IsDir)
		}
	}
	for _, e := range entries {
		if depth == 0 { // the entries of archives are counted already
			err = f.budget.File()
		}
		switch path := filepath.Join(folder, e.Name()); {
		case err != nil:
		case e.IsDir():
			err = f.search(path, depth)
		case logName.MatchString(e.Name()):
			if info, missing := os.Stat(path); missing == nil && info.Mode().IsRegular() {
				err = f.addFile(logFile{path, info.Size(), true}, depth)
			}
		default:
			f.unread = e.Name()
		}
		if err := cmp.Or(f.ctx.Err(), err); err != nil {
			return err
		}
	}
	return nil
}

// leftOut returns the problem for a file or directory that cannot be read, if others can be read.
func leftOut(err error) evidence.Problem {
	return evidence.Problem{Text: say.New("A file was left out: %v.", err)}
}

// errEmpty returns the error for paths in which nothing was found.
func (f *inputs) errEmpty(folder string) error {
	if f.unread != "" {
		return say.Errorf("open: no data of a member and no log of etcd or raft was found in %s; files such as %q were skipped for their names, so give logs by their own paths", folder, f.unread)
	}
	return say.Errorf("open: %s has neither the data of a member nor a log of etcd or raft; give log files or data directories of members", folder)
}

// unique removes the elements that have the same path as an earlier element.
func unique[T any](all []T, path func(T) string) []T {
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(x T) bool {
		p := filepath.Clean(path(x))
		again := seen[p]
		seen[p] = true
		return again
	})
}

// expand replaces patterns such as *.log by the files that match them. Only Windows needs this, because the shells of
// other systems do it.
func expand(paths []string) (all []string) {
	for _, path := range paths {
		matches, err := filepath.Glob(path)
		if _, missing := os.Lstat(path); missing == nil || path == "-" || err != nil || len(matches) == 0 {
			matches = []string{path}
		}
		all = append(all, matches...)
	}
	return all
}

const logExtensions = `logs?|txt|out|err|json|jsonl|ndjson|csv|tsv`

var (
	// logName matches the names of files that can be logs, recordings or archives: alpha.log, etcd.log.2.gz, syslog.1, log-alpha, logs.zip.
	logName = regexp.MustCompile(`(?i)(\.(` + logExtensions + `)|^(messages|syslog|stderr|stdout))([.-][\w.:-]+)?$` +
		`|\.(gz|xz|zst|bz2|tar|t[gx]z|tbz2?|zip|raftrec(\.old)?)$|^journalctl|^(etcd[_-]|k[03]s[_-])[^.]*$|^([^.]*[_-])?logs?([_-][^.]*)?$|logs?\.yaml$`)
	// dataName matches the names in a data directory.
	dataName = regexp.MustCompile(`^(member|wal|[0-9a-f]{16}-[0-9a-f]{16}\.wal)$`)
)
