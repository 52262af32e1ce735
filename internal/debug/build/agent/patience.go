//go:build unix && go1.26

package agent

import (
	"syscall"
	"time"
)

// moment is the beginning of a wait for the program.
type moment struct {
	wall time.Time
	// used is the processor time of the process so far.
	used time.Duration
}

func thisMoment() moment {
	var usage syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &usage) // it fails only for another argument
	return moment{time.Now(), time.Duration(usage.Utime.Nano() + usage.Stime.Nano())}
}

// machinePatience is the time that a program can wait for a busy machine.
const machinePatience = 30 * time.Second

// isHeldUp reports whether the machine is the reason why a program has not done its work within a limit. It waits for a
// system call, such as an fsync, or has not had a processor for that long.
func (began moment) isHeldUp(a activity, limit time.Duration) bool {
	lacksProcessor := a.busy != nil && thisMoment().used-began.used < limit
	return (a.inSystemCall || lacksProcessor) && time.Since(began.wall) < machinePatience
}

// awakeTime measures a wait that polls, without the time in which the process had no processor.
type awakeTime struct {
	last time.Time
	sum  time.Duration
}

// add counts one poll, and returns the time so far.
func (t *awakeTime) add() time.Duration {
	const longestPoll = 2 * time.Millisecond
	t.sum, t.last = t.sum+min(time.Since(t.last), longestPoll), time.Now()
	return t.sum
}
