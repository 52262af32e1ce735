package cmdrunner

import (
	"os"
	"sync/atomic"
	"time"

	"raftviz/ui/screen/terminput"
)

// Turns lets the commands of many guests share the processor. Only a few of them run at the same time. A command that
// lasts longer than its turn waits in a queue of long commands. So the long commands of some guests do not hold up the
// short ones of others.
type Turns struct {
	running chan struct{}
	// again is held by the long command that is next.
	again chan struct{}
	// quiet is the time in Unix nanoseconds until which no command goes on.
	quiet atomic.Int64
}

const (
	firstTurn  = 10 * time.Millisecond // most commands end in this time
	turnLength = 2 * time.Millisecond
	// quietTime is how long the guests' commands wait after a key of the presenter, so that all screens show the
	// result at once.
	quietTime = 100 * time.Millisecond
	// maxTurn is the longest time for which one slow step or check holds up other commands. It then runs beside them.
	maxTurn = quietTime + 50*time.Millisecond
)

// NewTurns returns turns for n commands that run at the same time.
func NewTurns(n int) *Turns {
	return &Turns{running: make(chan struct{}, n), again: make(chan struct{}, 1)}
}

// Hush lets the guests' commands wait for quietTime.
func (t *Turns) Hush() { t.quiet.Store(time.Now().Add(quietTime).UnixNano()) }

// Hushing returns the input of a presenter. Each key that is read from it calls Hush.
func (t *Turns) Hushing(terminal *os.File) terminput.File { return hushingTerminal{terminal, t} }

// hushingTerminal is the terminal of a presenter. It hushes the guests' commands as soon as it has read a key. The next
// read blocks and keeps its processor for up to 20 ms. Meanwhile only an idle processor of Go's scheduler handles the key.
type hushingTerminal struct {
	*os.File
	turns *Turns
}

func (t hushingTerminal) Read(keys []byte) (int, error) {
	defer t.turns.Hush()
	return t.File.Read(keys)
}

// turn is the turn of one engine.
type turn struct {
	*Turns
	// ends is when another command may run.
	ends time.Time
	// overdue ends the turn of a command that does not call next in time.
	overdue *time.Timer
}

// take waits until the command may run for this time.
func (t *turn) take(length time.Duration) {
	t.running <- struct{}{} // Go serves the goroutines that wait here in the order in which they came
	t.ends = time.Now().Add(length)
	t.overdue = time.AfterFunc(maxTurn, func() { <-t.running })
}

// begin waits for the first turn of a command.
func (t *turn) begin() { t.take(firstTurn) }

// next is called after each step of a command. If the turn has lasted long enough, it waits for another one.
func (t *turn) next() {
	now := time.Now()
	if quiet := t.quiet.Load() - now.UnixNano(); quiet > 0 {
		time.Sleep(time.Duration(quiet))
	}
	if now.After(t.ends) {
		t.end()
		t.again <- struct{}{}
		t.take(turnLength)
		<-t.again
	}
}

// end ends the last turn of a command.
func (t *turn) end() {
	if t.overdue.Stop() {
		<-t.running
	}
}
