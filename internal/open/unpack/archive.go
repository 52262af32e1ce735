package unpack

import (
	"archive/tar"
	"archive/zip"
	"bufio"
	"bytes"
	"cmp"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"raftviz/cluster/say"
)

const (
	zipMagic = "PK\x03\x04"
	// zipEncrypted is a bit in the flags of an entry.
	zipEncrypted = 1
)

// IsArchive reports whether unpacked content is a tar or zip archive.
func IsArchive(r *bufio.Reader) bool {
	return hasAt(r, 257, "ustar\x00") || hasAt(r, 257, "ustar  \x00") || hasAt(r, 0, zipMagic)
}

// Extraction unpacks the regular files of one archive. It creates no links, so no file can leave the folder.
type Extraction struct {
	Budget *Budget
	Folder string
	// Wanted selects files by their names. The files of data directories are always unpacked.
	Wanted func(name string) bool
	// Admit gets the unpacked size of each entry before it is read. Its error ends the work. It can be nil.
	Admit func(size int64) error
	// Rename can change the names of a ZIP's entries before they are unpacked. Its error ends the work. It can be nil.
	Rename func([]*zip.File) error
	// Progress gets the number of bytes of the archive that were read since its last call. Its error ends the work.
	Progress func(n int64) error
}

// Run unpacks the archive up to the first error.
func (x Extraction) Run(file *os.File, size int64) error {
	packed := bufio.NewReader(&Counter{Reader: io.NewSectionReader(file, 0, size), Count: x.Progress})
	if hasAt(packed, 0, zipMagic) {
		return x.unzip(file, size)
	}
	content, err := x.Budget.Stream(packed)
	if err != nil {
		return err
	}
	for archive := tar.NewReader(content); ; {
		h, err := archive.Next()
		if err == io.EOF {
			_, err = io.Copy(io.Discard, content) // the checksum is at the end
			return err
		}
		if err == nil && h.Typeflag != tar.TypeLink {
			err = x.save(h.Name, h.FileInfo(), func() (io.ReadCloser, error) { return io.NopCloser(archive), nil })
		}
		if err != nil {
			return err
		}
	}
}

func (x Extraction) unzip(file *os.File, size int64) error {
	archive, err := zip.NewReader(file, size)
	if err != nil {
		return err
	}
	if x.Rename != nil {
		if err := x.Rename(archive.File); err != nil {
			return err
		}
	}
	for _, f := range archive.File {
		f.Name = strings.ReplaceAll(f.Name, `\`, "/") // only its last character can show that an entry is a folder
		if f.Flags&zipEncrypted != 0 {
			return say.Errorf("it needs a password")
		}
		if err := cmp.Or(x.save(nameOf(f), f.FileInfo(), f.Open), x.Progress(int64(f.CompressedSize64))); err != nil {
			return err
		}
	}
	return nil
}

// nameOf returns the name of a ZIP's entry. The format says that a name which is not UTF-8 is in code page 437.
func nameOf(f *zip.File) string {
	if utf8.ValidString(f.Name) {
		return f.Name
	}
	name, _ := charmap.CodePage437.NewDecoder().String(f.Name) // each byte has a character
	return name
}

func (x Extraction) save(name string, info fs.FileInfo, open func() (io.ReadCloser, error)) error {
	size := int64(min(uint64(info.Size()), maxBytes+1))
	if x.Admit != nil {
		if err := x.Admit(size); err != nil {
			return err
		}
	}
	if err := x.Budget.File(); err != nil || !info.Mode().IsRegular() && !isDataFolder(info) {
		return err
	}
	name = strings.TrimLeft(strings.ReplaceAll(name, `\`, "/"), "/")
	if filepath.Separator == '\\' {
		name = strings.ReplaceAll(name, ":", "-") // Windows does not allow the times that bundles have in their names
	}
	if !filepath.IsLocal(name) {
		return Limit(say.New("the path %q leaves the archive", name))
	}
	if info.IsDir() {
		return os.MkdirAll(filepath.Join(x.Folder, name), 0o700)
	}
	base, ext := filepath.Base(name), filepath.Ext(name)
	data := isDataFile(base)
	if data || ext == ".tmp" {
		x.Budget.allowed.Add(min(size, 64<<20)) // etcd fills the files of a WAL with 64 MB of zeros
	}
	if !data && !x.Wanted(base) || strings.HasPrefix(base, "._") { // macOS adds such a file to each file
		return nil
	}
	path := filepath.Join(x.Folder, name)
	if err := cmp.Or(x.Budget.Write(size), os.MkdirAll(filepath.Dir(path), 0o700)); err != nil {
		return err
	}
	from, err := open()
	if err != nil {
		return err
	}
	defer from.Close()
	to, err := os.Create(path)
	if err != nil {
		return err
	}
	n, err := io.Copy(sparse{to}, &Counter{Reader: from, Count: func(int64) error { return x.Progress(0) }})
	if err = cmp.Or(err, to.Truncate(n), to.Close()); err == nil && info.ModTime().Year() > 1980 {
		err = os.Chtimes(path, info.ModTime(), info.ModTime()) // a journal has no years
	}
	return err
}

func isDataFile(base string) bool {
	ext := filepath.Ext(base)
	return base == "db" || ext == ".wal" || ext == ".snap" || strings.HasSuffix(base, ".snap.db")
}

// isDataFolder reports whether a folder matters even if it is empty: it shows that a member has lost its files.
func isDataFolder(info fs.FileInfo) bool {
	return info.IsDir() && (info.Name() == "wal" || info.Name() == "snap")
}

// sparse writes a file in which blocks of zeros need no space.
type sparse struct{ file *os.File }

func (s sparse) Write(b []byte) (int, error) {
	if bytes.Count(b, []byte{0}) < len(b) {
		return s.file.Write(b)
	}
	_, err := s.file.Seek(int64(len(b)), io.SeekCurrent)
	return len(b), err
}
