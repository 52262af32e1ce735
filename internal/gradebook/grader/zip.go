package grader

import (
	"archive/zip"
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/userfile"
	"raftviz/internal/gradebook/office"
)

// These are the limits of docs/limits.md. The size of a ZIP includes that of the ZIPs in it.
const (
	// maxGivenZipBytes is for a ZIP on the command line, which can have a whole class.
	maxGivenZipBytes = 4 << 30
	maxZipBytes      = 64 << 20
	// minEntryBytes is what an empty file or a folder counts, so that the number of entries has a limit too.
	minEntryBytes = 4 << 10
	maxZipDepth   = 4
)

// errClassTooLarge ends grade. Otherwise the ZIPs of one student could take the space that those of another need.
var errClassTooLarge = say.Errorf("the ZIPs in it unpack to more than %d GiB; unpack it first", maxGivenZipBytes>>30)

// errEncoding ends grade, because a student must not lose points for the names that their ZIP program has written.
var errEncoding = say.Errorf("unpack it first, or name their encoding, as in --encoding gbk; a list and a ZIP of a western Windows need --encoding windows-1252,cp850")

// archive is a ZIP of homework that is unpacked.
type archive struct {
	// name is the ZIP's path for the teacher, and folder is where its files are.
	name, folder string
	// outer is the ZIP around this one, nil for none.
	outer    *archive
	isGiven  bool
	unpacked int64
}

// nameOf replaces the temporary folder in a path or a text by the name of the ZIP. a can be nil.
func (a *archive) nameOf(text string) string {
	if a == nil {
		return text
	}
	return strings.ReplaceAll(text, a.folder, a.name)
}

// findTop returns the folder at the top of a given ZIP, which can be the only one in it. It returns "" for a ZIP in a folder
// or in another ZIP, which a student can have packed.
func (a *archive) findTop() string {
	if !a.isGiven {
		return ""
	}
	entries, _ := os.ReadDir(a.folder) // addFolder reports an error
	entries = slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return e.Name() == macFolder })
	if len(entries) == 1 && entries[0].IsDir() {
		return filepath.Join(a.folder, entries[0].Name())
	}
	return a.folder
}

func (a *archive) depth() int {
	if a == nil {
		return 0
	}
	return 1 + a.outer.depth()
}

// admit counts an entry for the ZIP and for those around it.
func (a *archive) admit(size int64) error {
	size = max(size, minEntryBytes)
	for zip := a; zip != nil; zip = zip.outer {
		switch exceeds := func(limit int64) bool { return zip.unpacked+size > limit }; {
		case !zip.isGiven && exceeds(maxZipBytes):
			return say.Errorf("it unpacks to more than %d MiB", maxZipBytes>>20)
		case exceeds(maxGivenZipBytes) && zip != a:
			return say.Errorf("%s: %w", Printable(zip.name), errClassTooLarge)
		case exceeds(maxGivenZipBytes):
			return say.Errorf("it unpacks to more than %d GiB", maxGivenZipBytes>>30)
		}
	}
	for zip := a; zip != nil; zip = zip.outer {
		zip.unpacked += size
	}
	return nil
}

// addZip adds the files of a ZIP as those of a folder. A ZIP that cannot be unpacked is one file without points.
func (c *collector) addZip(zip homework) error {
	a := &archive{name: filepath.Clean(zip.name()), outer: zip.in}
	a.isGiven = a.name == zip.root
	err := c.unpack(zip.path, a)
	if isFatal := errors.Is(err, errClassTooLarge) || errors.Is(err, errEncoding) || c.ctx.Err() != nil; isFatal {
		return cmp.Or(c.ctx.Err(), err)
	}
	if a.folder == "" || disk.IsMachineError(err) {
		return say.Errorf("%s cannot be unpacked: %w; set TMPDIR to a folder with enough space", Printable(a.name), userfile.Cause(err))
	}
	if err != nil {
		zip.damage = say.Errorf("the ZIP cannot be unpacked: %s", a.nameOf(err.Error()))
		if a.isGiven { // it counts as a file, and not as a folder
			zip.root = filepath.Dir(zip.root)
		}
		c.files = append(c.files, zip)
		return os.RemoveAll(a.folder)
	}
	before := c.count()
	if err := c.addFolder(homework{path: a.folder, in: a, root: zip.root}, a.findTop()); err != nil || c.count() > before {
		return err
	}
	zip.skipped = "it has no file"
	c.files = append(c.files, zip)
	return nil
}

// unpack creates the folder of an archive, and fills it from the ZIP at path.
func (c *collector) unpack(path string, a *archive) (err error) {
	if c.temp == "" {
		if c.temp, err = os.MkdirTemp("", "raftviz-zips-"); err != nil {
			return err
		}
		c.bar = c.newBar(-1, "bytes", "unpack")
	}
	if a.folder, err = os.MkdirTemp(c.temp, ""); err != nil {
		return err
	}
	if a.depth() > maxZipDepth {
		return say.Errorf("it is packed more than %d times", maxZipDepth)
	}
	return c.unpackZip(path, a.folder, func(size int64) error {
		_ = c.bar.Add64(size)
		return cmp.Or(c.ctx.Err(), a.admit(size))
	}, func(entries []*zip.File) error {
		notes, err := office.FixNames(entries, c.encoding)
		if err != nil {
			return say.Errorf("%s: the names in it are %w; %w", Printable(a.name), err, errEncoding)
		}
		for _, note := range notes {
			c.notes = append(c.notes, say.New("%s: %s", Printable(a.name), note))
		}
		return nil
	})
}

func (c *collector) clearBar() {
	if c.bar != nil {
		_ = c.bar.Clear()
	}
}

// close removes the unpacked files.
func (c *collector) close() { _ = os.RemoveAll(c.temp) }
