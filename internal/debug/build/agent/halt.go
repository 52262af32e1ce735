//go:build unix && go1.26

package agent

import (
	"fmt"
	"os"

	"raftviz/cluster/debuggee/wire"
)

// This file stops the program before a line. Each other goroutine finishes its present statement, so that all calls of the WAL
// and the transport have their notes. The command then ends as usual, and raftviz kills the process.

var (
	// linesMu guards halt and isHidden. halt.Count is the number of runs that are left.
	halt     = haltOfStart()
	isHidden bool
	// halted is closed at the line.
	halted = make(chan struct{})
)

func haltOfStart() (h wire.Halt) {
	_, _ = fmt.Sscan(os.Getenv(wire.HaltVariable), &h.Place, &h.Count)
	return h
}

func planHalt(c wire.Command) {
	linesMu.Lock()
	defer linesMu.Unlock()
	isHidden = c.IsHidden
	if c.Halt != nil {
		halt = *c.Halt
	}
}

// countLine counts a run of a line, and reports whether the program must halt before it.
func (s *site) countLine() (halts bool) {
	if isHidden {
		return false
	}
	sites[s.Place].runsOfLine++
	if halt.Count == 0 || halt.Place != s.Place {
		return false
	}
	halt.Count--
	return halt.Count == 0
}

func isHalted() bool {
	select {
	case <-halted:
		return true
	default:
		return false
	}
}

// haltHere releases linesMu, and does not return.
func (f *Frame) haltHere() {
	kind := wire.Halted
	if f.site.IsHeld {
		kind = wire.HaltedAtMark
	}
	f.site, f.writes = f.next, nil
	Connect() // an init function can run before that of raft
	write(wire.Note{Kind: kind})
	close(halted)
	linesMu.Unlock()
	select {}
}
