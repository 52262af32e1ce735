package logs

import (
	"bytes"
	"regexp"
	"time"
)

// This file reads the output of goreman, with which raftexample's README starts a cluster. It writes a clock and a name
// before each line: "21:03:28 raftexample1 | ". foreman and honcho do the same.

var supervisorPrefix = regexp.MustCompile(`^\d\d:\d\d:\d\d +[^ |]+ +\| `)

// supervisorClock gives the lines without a time of their own the supervisor's time. Its clock has no date and no zone,
// so these come from the last line that had both times.
type supervisorClock struct {
	// clock is the supervisor's time of day in that line, and at is the line's own time. at is 0 before the first one.
	clock, at int64
}

// cutClock removes the supervisor's clock from a line, and returns its time of day. found is false for other lines.
func cutClock(line []byte) (rest []byte, clock int64, found bool) {
	if len(line) < len("21:03:28") || line[2] != ':' && line[0] != '\x1b' {
		return line, 0, false
	}
	line = withoutColours(line)
	if !supervisorPrefix.Match(head(line)) {
		return line, 0, false
	}
	clock, n := parseClock(line)
	return bytes.TrimLeft(line[n:], " "), clock, true
}

// timeOf returns the time of a line with the supervisor's clock, 0 if it is unknown. own is 0 if the line has no time of
// its own.
func (c *supervisorClock) timeOf(clock, own int64) int64 {
	const day = int64(24 * time.Hour)
	switch {
	case own != 0:
		c.clock, c.at = clock, own
	case c.at != 0:
		passed := (clock - c.clock + day) % day
		c.clock, c.at = clock, c.at+passed
	}
	return c.at
}
