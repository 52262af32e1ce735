// Package unpack unpacks compressed files and archives within the limits of docs/limits.md.
package unpack

import (
	"bufio"
	"compress/bzip2"
	"errors"
	"io"
	"io/fs"
	"sync/atomic"
	"syscall"

	"github.com/klauspost/compress/gzip"
	"github.com/klauspost/compress/zstd"
	"github.com/ulikunitz/xz"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"raftviz/cluster/say"
)

const (
	// Input can unpack to freeBytes plus maxRatio times its size, but not to more than maxBytes.
	freeBytes, maxRatio, maxBytes = 256 << 20, 500, 16 << 30
	// lineBytes is what a line counts towards that limit, because the time for short lines depends on their number.
	// Most lines of etcd are longer.
	lineBytes = 100
	// maxWindowBytes is the memory of a decoder. "xz -9" needs half of it, and "zstd --long" all.
	maxWindowBytes = 128 << 20
	// MaxDepth is the maximum number of compressions around a file, and of archives around it.
	MaxDepth = 4
	// maxFiles is the maximum number of entries in all folders and archives.
	maxFiles = 500_000
)

type limitError struct{ *say.Text }

func (e limitError) Error() string { return e.String() }

// Limit returns the error for input that is past a limit.
func Limit(text *say.Text) error { return limitError{text} }

// IsFatal reports whether an error comes from a limit or from writing a temporary file, and not from a damaged file.
func IsFatal(err error) bool {
	_, limit := errors.AsType[limitError](err)
	file, ok := errors.AsType[*fs.PathError](err)
	return limit || ok && (file.Op == "write" || errors.Is(err, syscall.ENOSPC))
}

// Budget counts what is unpacked from all files together. The zero value is ready, also for concurrent use.
type Budget struct{ allowed, decoded, written, lines, files atomic.Int64 }

// Input counts bytes of the user's own files.
func (b *Budget) Input(n int64) { b.allowed.Add(min(n, maxBytes) * maxRatio) }

// Write counts bytes of temporary files.
func (b *Budget) Write(n int64) error { return b.check(b.written.Add(min(n, maxBytes+1))) }

// Lines counts lines of logs, and records of exports. Files that are not packed cannot reach the limit.
func (b *Budget) Lines(n int) error {
	if allowed := (freeBytes + b.allowed.Load()) / lineBytes; b.lines.Add(int64(n)) > allowed {
		return Limit(say.New("it unpacks to more than %d lines, which is too many for its size; if you trust it, unpack it first", allowed))
	}
	return nil
}

// File counts an entry of a folder or an archive.
func (b *Budget) File() error {
	if b.files.Add(1) > maxFiles {
		return Limit(say.New("there are more than %d files; give the folders of the members", maxFiles))
	}
	return nil
}

func (b *Budget) check(n int64) error {
	switch {
	case n > maxBytes:
		return Limit(say.New("the input needs more than %d GB of temporary files; give the logs as plain files", maxBytes>>30))
	case n > freeBytes+b.allowed.Load():
		return Limit(say.New("it unpacks to more than %d times its size; if you trust it, unpack it first", maxRatio))
	}
	return nil
}

// Counter is a reader that calls Count after each read. It repeats its first error, so that a Peek cannot lose it.
type Counter struct {
	io.Reader
	Count func(n int64) error
	err   error
}

func (c *Counter) Read(b []byte) (n int, _ error) {
	if c.err == nil {
		n, c.err = c.Reader.Read(b)
		if err := c.Count(int64(n)); err != nil {
			c.err = err
		}
	}
	return n, c.err
}

// packings are the formats that can be unpacked. magic has the first bytes of such a file.
var packings = []struct {
	magic  string
	unpack func(io.Reader) (io.Reader, error)
}{
	{"\x1f\x8b", func(r io.Reader) (io.Reader, error) { return gzip.NewReader(r) }},
	{"\xfd7zXZ\x00", func(r io.Reader) (io.Reader, error) { return xz.ReaderConfig{DictCap: maxWindowBytes}.NewReader(r) }},
	{"\x28\xb5\x2f\xfd", func(r io.Reader) (io.Reader, error) {
		// With a concurrency of 1, it starts no goroutines that read ahead.
		return zstd.NewReader(r, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxMemory(maxWindowBytes))
	}},
	{"BZh", func(r io.Reader) (io.Reader, error) { return bzip2.NewReader(r), nil }},
	// Windows writes UTF-16 when the output of a command goes to a file.
	{"\xff\xfe", toUTF8}, {"\xfe\xff", toUTF8}, {"\xef\xbb\xbf", toUTF8},
}

func toUTF8(r io.Reader) (io.Reader, error) {
	return transform.NewReader(r, unicode.BOMOverride(transform.Nop)), nil
}

// Stream returns the unpacked content of r, or r itself if the content is not packed. The content can be packed several
// times.
func (b *Budget) Stream(r *bufio.Reader) (*bufio.Reader, error) { return b.stream(r, 0) }

func (b *Budget) stream(r *bufio.Reader, depth int) (*bufio.Reader, error) {
	for _, p := range packings {
		if !hasAt(r, 0, p.magic) {
			continue
		}
		if depth == MaxDepth {
			return nil, TooDeep()
		}
		unpacked, err := p.unpack(r)
		if err != nil {
			return nil, err
		}
		counted := &Counter{Reader: unpacked, Count: func(n int64) error { return b.check(b.decoded.Add(n)) }}
		return b.stream(bufio.NewReader(counted), depth+1)
	}
	return r, nil
}

// TooDeep returns the error for input that is past MaxDepth.
func TooDeep() error { return Limit(say.New("it is packed more than %d times", MaxDepth)) }

func hasAt(r *bufio.Reader, offset int, magic string) bool {
	start, _ := r.Peek(offset + len(magic))
	return len(start) > offset && string(start[offset:]) == magic
}
