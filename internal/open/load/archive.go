package load

import (
	"archive/zip"
	"bufio"
	"cmp"
	"os"
	"path/filepath"
	"strings"

	"raftviz/cluster/say"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/logs"
	"raftviz/internal/open/unpack"
)

// addArchive unpacks an archive into a temporary folder, and searches that. It returns false if the file is not an
// archive. depth is the number of archives around it.
func (f *inputs) addArchive(path string, depth int) (bool, error) {
	file, err := os.Open(path)
	if err != nil {
		return false, nil // reading it as a log says why
	}
	defer file.Close()
	info, statErr := file.Stat()
	content, err := new(unpack.Budget).Stream(bufio.NewReader(file))
	if statErr != nil || err != nil || !unpack.IsArchive(content) {
		return false, nil
	}
	name := f.shown(path)
	if depth == unpack.MaxDepth {
		return true, say.Errorf("cannot unpack %s: %w", name, unpack.TooDeep())
	}
	if depth == 0 {
		f.budget.Input(info.Size())
	}
	folder, err := os.MkdirTemp("", "raftviz-*")
	if err != nil {
		return true, err
	}
	folder = filepath.Clean(folder)
	f.archives[folder] = name
	report, done := f.progress.add(info.Size()), int64(0)
	err = unpack.Extraction{Budget: &f.budget, Folder: folder, Wanted: logName.MatchString, Progress: func(n int64) error {
		done += n
		report(done, info.Size())
		return f.ctx.Err()
	}}.Run(file, info.Size())
	report(info.Size(), info.Size())
	if err != nil {
		if err = say.Errorf("cannot unpack %s: %w", name, err); unpack.IsFatal(err) {
			return true, err
		}
		f.skipped = append(f.skipped, err)
		// The damage of the archive must not look like that of a member's data.
		defer func(n int) { f.found = f.found[:n] }(len(f.found))
	}
	return true, f.search(folder, depth+1)
}

// Unpack writes the regular files of one archive into a folder, within the limits of Open. It calls admit with the size
// of each entry before it reads that entry, and stops at its error. It leaves archives in the archive packed.
// rename changes the names of a ZIP's entries first, and can be nil.
func Unpack(path, folder string, admit func(size int64) error, rename func([]*zip.File) error) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return err
	}
	if content, err := new(unpack.Budget).Stream(bufio.NewReader(file)); err != nil || !unpack.IsArchive(content) {
		return say.Errorf("it is empty, or no archive")
	}
	all := unpack.Extraction{
		Budget:   new(unpack.Budget),
		Folder:   folder,
		Wanted:   func(string) bool { return true },
		Admit:    admit,
		Rename:   rename,
		Progress: func(int64) error { return nil },
	}
	all.Budget.Input(info.Size())
	return all.Run(file, info.Size())
}

// shown returns the path for the user: "logs.zip/alpha.log" for a file that was unpacked.
func (f *inputs) shown(path string) string {
	for dir := path; len(f.archives) > 0 && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if archive, ok := f.archives[dir]; ok {
			return archive + strings.TrimPrefix(path, dir)
		}
	}
	return path
}

// showData replaces the temporary paths of a data directory.
func (f *inputs) showData(c *datadir.Content) {
	c.Data.Dir = f.shown(c.Data.Dir)
	if etcd := c.Data.Etcd; etcd != nil {
		etcd.WAL.Path, etcd.Database.Path = f.shown(etcd.WAL.Path), f.shown(etcd.Database.Path)
	}
	for i := range c.Files {
		c.Files[i].Path = f.shown(c.Files[i].Path)
	}
	for i := range c.Problems {
		c.Problems[i].File = f.shown(c.Problems[i].File)
	}
}

// moveOut moves the file of these logs out of the folder of its archive, which is removed before Open returns.
func moveOut(all []*logs.Log) error {
	to, err := os.CreateTemp("", "raftviz-*.log")
	if err != nil {
		return err
	}
	err = cmp.Or(to.Close(), os.Rename(all[0].File.Content, to.Name()))
	for _, l := range all {
		l.File.Content = to.Name()
	}
	return err
}

func (f *inputs) removeArchives() {
	for folder := range f.archives {
		_ = os.RemoveAll(folder)
	}
}
