//go:build unix

package terminput

import (
	"errors"
	"io"
	"time"

	"golang.org/x/sys/unix"
)

// readsFiles reports whether the replies of a local terminal can be taken out of its input.
const readsFiles = true

// wrap returns a file whose reads pass a reader.
func wrap(f File, o Options) File { return wrapped{f, newReader(&fileSource{File: f}, o)} }

// hasInput reports whether a read of the file would return at once.
func hasInput(f File) bool { return (&fileSource{File: f}).awaitInput(0) == nil }

type wrapped struct {
	File
	reader *reader
}

func (w wrapped) Read(p []byte) (int, error) { return w.reader.Read(p) }

// fileSource reads single bytes, so that all others stay in the system's queue.
type fileSource struct {
	File
	buffer [1]byte
}

func (f *fileSource) next(wait time.Duration) (byte, error) {
	if wait != forever {
		if err := f.awaitInput(wait); err != nil {
			return 0, err
		}
	}
	_, err := io.ReadFull(f.File, f.buffer[:])
	return f.buffer[0], err
}

// awaitInput uses select, because the poll of macOS does not support terminals.
func (f *fileSource) awaitInput(wait time.Duration) error {
	fd, deadline := int(f.Fd()), time.Now().Add(wait)
	for {
		var files unix.FdSet
		files.Set(fd)
		timeout := unix.NsecToTimeval(max(time.Until(deadline), 0).Nanoseconds())
		switch ready, err := unix.Select(fd+1, &files, nil, nil, &timeout); {
		case errors.Is(err, unix.EINTR):
		case err == nil && ready == 0:
			return errSilent
		default:
			return err
		}
	}
}
