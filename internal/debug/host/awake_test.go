package host

import (
	"os"
	"testing"
	"testing/synctest"
	"time"
)

// suspendedPipe lets an hour pass in each of its first reads, and then has data.
type suspendedPipe struct{ timeouts int }

func (*suspendedPipe) SetReadDeadline(time.Time) error { return nil }

func (p *suspendedPipe) Read([]byte) (int, error) {
	if p.timeouts--; p.timeouts >= 0 {
		time.Sleep(time.Hour)
		return 0, os.ErrDeadlineExceeded
	}
	return 1, nil
}

func TestASuspensionDoesNotCountAsSilence(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for timeouts, want := range map[int]error{1: nil, 60: os.ErrDeadlineExceeded} {
			r := patientReader{&suspendedPipe{timeouts}, maxSilence}
			if _, err := r.Read(make([]byte, 1)); err != want {
				t.Errorf("after %d timeouts, the error is %v, want %v", timeouts, err, want)
			}
		}
	})
}
