//go:build unix

package screen

import (
	"context"
	"errors"
	"maps"
	"slices"
	"syscall"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/screen/screentest"
)

// runLive runs the program with a live cluster.
func runLive() (err error) {
	c, err := startLive()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	return Run(context.Background(), withTools(Options{Live: &Live{Session: session.Live(c.Lab()), About: "here"}}))
}

// TestALiveClusterExitsWithTheRightStatus quits the program in several ways and states. The
// terminal must be restored each time.
func TestALiveClusterExitsWithTheRightStatus(t *testing.T) {
	t.Parallel()
	endings := map[string]screentest.Ending{
		"q":                              {Keys: "q"},
		"quit":                           {Keys: ":quit\r"},
		"ctrl-c":                         {Keys: "\x03"},
		"SIGTERM":                        {Signal: syscall.SIGTERM, Code: screentest.Terminated},
		"quit while it is paused":        {Before: " ", Shown: "paused", Keys: ":quit\r"},
		"quit after a crash of a node":   {Before: "c", Keys: ":quit\r"},
		"q while an older step is shown": {Before: ":goto 3\r", Shown: "step 3 of", Keys: "q"},
		"ctrl-c while a command runs":    {Before: ":until leader == 9\r", Shown: "waiting…", Keys: "\x03"},
		"SIGTERM while a command runs":   {Before: ":until leader == 9\r", Shown: "waiting…", Keys: ":", Signal: syscall.SIGTERM, Code: screentest.Terminated},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(endings)), 3) {
		e := endings[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tm := screentest.InTerminal(t, screentest.Program("live"))
			tm.Wait("★ leader")
			e.End(t, tm)
		})
	}
}
