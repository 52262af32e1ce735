//go:build unix

package screen

import (
	"context"
	"errors"
	"syscall"
	"testing"

	"raftviz/cluster/session"
)

// runLive runs the program with a live cluster.
func runLive() (err error) {
	c, err := startLive()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	return Run(context.Background(), Options{Live: &Live{Session: session.Live(c.Lab()), About: "here"}})
}

// TestALiveClusterExitsWithTheRightStatus quits the program in several ways and states. The
// terminal must be restored each time.
func TestALiveClusterExitsWithTheRightStatus(t *testing.T) {
	t.Parallel()
	for name, e := range map[string]ending{
		"q":                              {keys: "q"},
		"quit":                           {keys: ":quit\r"},
		"ctrl-c":                         {keys: "\x03"},
		"SIGTERM":                        {signal: syscall.SIGTERM, code: terminated},
		"quit while it is paused":        {before: " ", shown: "paused", keys: ":quit\r"},
		"quit after a crash of a node":   {before: "c", keys: ":quit\r"},
		"q while an older step is shown": {before: ":goto 3\r", shown: "step 3 of", keys: "q"},
		"ctrl-c while a command runs":    {before: ":until leader == 9\r", shown: "waiting…", keys: "\x03"},
		"SIGTERM while a command runs":   {before: ":until leader == 9\r", shown: "waiting…", keys: ":", signal: syscall.SIGTERM, code: terminated},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tm := inTerminal(t, program("live"))
			tm.wait("leader ★")
			e.end(t, tm)
		})
	}
}
