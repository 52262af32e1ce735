package host

import (
	"context"
	"io"
	"os"
	"time"
)

// Time in which raftviz was suspended must not count against a program. So a long wait consists of short ones, and each counts
// at most as long as it was meant to be.

// patientReader reads from a pipe until its time is used up.
type patientReader struct {
	from interface {
		io.Reader
		SetReadDeadline(time.Time) error
	}
	left time.Duration
}

func (r *patientReader) Read(to []byte) (int, error) {
	for r.left > 0 {
		began := time.Now()
		_ = r.from.SetReadDeadline(began.Add(time.Second)) // Read reports a closed pipe
		count, err := r.from.Read(to)
		r.left -= min(time.Since(began), time.Second)
		if !os.IsTimeout(err) {
			return count, err
		}
	}
	return 0, os.ErrDeadlineExceeded
}

// withAwakeTimeout is context.WithTimeout for the time in which raftviz runs.
func withAwakeTimeout(parent context.Context, limit time.Duration) (context.Context, context.CancelFunc) {
	const part = 100 * time.Millisecond
	ctx, cancel := context.WithCancel(parent)
	go func() {
		defer cancel()
		for left := limit; left > 0 && ctx.Err() == nil; left -= part {
			time.Sleep(part)
		}
	}()
	return ctx, cancel
}
