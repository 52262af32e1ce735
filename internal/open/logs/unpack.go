package logs

import (
	"bufio"
	"bytes"
	"cmp"
	"io"
	"io/fs"
	"os"
	"time"

	"golang.org/x/text/runes"
	"golang.org/x/text/transform"

	"raftviz/cluster/say"
	"raftviz/internal/open/unpack"
)

// input is the unpacked content of a log file while it is read.
type input struct {
	*bufio.Reader
	// path is the path of the file with the plain text: that of temporary if there is one.
	path            string
	file, temporary *os.File
	// plain is set if the content can be read from the file again. pipe is set if it is not a regular file.
	plain, pipe bool
	changed     time.Time
	// done is the number of bytes that were read of the original file. total is its size, 0 if it is unknown.
	done, total int64
}

// open opens a log file. "-" is standard input.
func (s *scanner) open(path string) (err error) {
	in := &input{path: path, file: os.Stdin, changed: time.Now()}
	if path != "-" {
		if in.file, err = os.Open(path); err != nil {
			return err
		}
	}
	defer func() {
		if err != nil {
			in.close(true)
		}
	}()
	info, err := in.file.Stat()
	if err != nil {
		return err
	}
	if info.IsDir() {
		return say.Errorf("%s is a directory, not a log file", path)
	}
	if info.Mode()&fs.ModeDevice != 0 && path != "-" && path != "/dev/stdin" {
		return say.Errorf("%s is a device, not a log file", path)
	}
	s.in = in
	size := int64(bufferBytes)
	if in.pipe = path == "-" || !info.Mode().IsRegular(); !in.pipe {
		in.total, in.changed, size = info.Size(), info.ModTime(), min(size, info.Size()+512)
	}
	if s.Name == path { // otherwise its archive was counted
		s.Budget.Input(in.total)
	}
	raw := bufio.NewReaderSize(&unpack.Counter{Reader: in.file, Count: s.count}, int(size))
	if in.Reader, err = s.Budget.Stream(raw); err != nil {
		return say.Errorf("cannot unpack %s: %w", s.Name, err)
	}
	if unpack.IsArchive(in.Reader) {
		return say.Errorf("%s is an archive; save it as a .tar or .zip file, and give the path of that file", s.Name)
	}
	var content io.Reader = in.Reader
	if start, _ := in.Peek(4096); bytes.IndexByte(start, '\n') < 0 && bytes.Count(start, []byte("\r")) > 1 {
		content = transform.NewReader(content, runes.Map(returnToNewline))
	}
	if in.plain = content == raw && !in.pipe; content != raw {
		in.Reader = bufio.NewReaderSize(content, bufferBytes)
	}
	return nil
}

func returnToNewline(r rune) rune {
	if r == '\r' {
		return '\n'
	}
	return r
}

// count counts bytes that were read of the original file.
func (s *scanner) count(n int64) (err error) {
	s.in.done += n
	if s.in.pipe {
		s.Budget.Input(n)
		err = s.Budget.Write(n)
	}
	if s.rewritten != nil { // replay is the other half of the work
		return cmp.Or(err, s.report(s.in.done/2))
	}
	return cmp.Or(err, s.report(s.in.done))
}

func (in *input) createTemporary() (err error) {
	if in.temporary, err = os.CreateTemp("", "raftviz-*.log"); err == nil {
		in.path = in.temporary.Name()
	}
	return err
}

// close closes the files. If remove is set, it removes the temporary file.
func (in *input) close(remove bool) {
	in.file.Close()
	if in.temporary != nil {
		in.temporary.Close()
		if remove {
			os.Remove(in.path)
		}
	}
}
