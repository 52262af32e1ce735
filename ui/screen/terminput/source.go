package terminput

import (
	"errors"
	"io"
	"time"
)

// source has the bytes of a terminal.
type source interface {
	// next returns errSilent if no byte arrives in time.
	next(wait time.Duration) (byte, error)
}

const forever time.Duration = -1

var errSilent = errors.New("the terminal sends nothing")

// stream is the source for a connection, whose reads have no timeout.
type stream struct {
	chunks chan string
	rest   string
}

// newStream reads in the background, until the input ends or done is closed.
func newStream(from io.Reader, done <-chan struct{}) *stream {
	s := &stream{chunks: make(chan string, 1)}
	go func() {
		defer close(s.chunks)
		buffer := make([]byte, 256) // a throttled connection must not pause for escapeWait after one read
		for {
			n, err := from.Read(buffer)
			select {
			case s.chunks <- string(buffer[:n]):
			case <-done:
				return
			}
			if err != nil {
				return
			}
		}
	}()
	return s
}

func (s *stream) next(wait time.Duration) (byte, error) {
	for s.rest == "" {
		var timeout <-chan time.Time
		if wait != forever && len(s.chunks) == 0 {
			timeout = time.After(wait)
		}
		select {
		case chunk, ok := <-s.chunks:
			if !ok {
				return 0, io.EOF
			}
			s.rest = chunk
		case <-timeout:
			return 0, errSilent
		}
	}
	b := s.rest[0]
	s.rest = s.rest[1:]
	return b, nil
}
