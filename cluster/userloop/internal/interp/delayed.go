package interp

import (
	"reflect"
	"slices"

	"raftviz/cluster/say"
)

// delayed is the scheduler for Host.Delay. Goroutines run in the order of their start, each until it waits, and a select
// takes its first case that is ready. Saved sessions depend on these orders, and on the one data race that it reports.
type delayed struct {
	m *Machine
	// unguarded has what goroutines have read at the end of the last turn, without any synchronisation.
	unguarded []read
}

// delayState is what the scheduler knows of a goroutine.
type delayState struct {
	// left is the rest of its Delay.
	left         int
	reads        []read
	synchronises bool
}

// read is memory that a goroutine has read in a line, and its content when the goroutine stopped.
type read struct {
	memory, content reflect.Value
	line            int
}

func (*delayed) beginTurn()        {}
func (*delayed) beforeSync()       {}
func (*delayed) interrupts() bool  { return true }
func (*delayed) firstCase(int) int { return 0 }

func (d *delayed) started(g *goroutine) {
	g.left = d.m.Delay
	if g.left == 0 && d.m.inMain() {
		d.resume(g)
	}
}

// beforeCall lets those goroutines run that have waited for their Delay. It does nothing in one of them.
func (d *delayed) beforeCall() {
	if !d.m.inMain() {
		return
	}
	for _, g := range slices.Clone(d.m.goroutines) {
		if g.left--; g.left <= 0 {
			d.resume(g)
		}
	}
}

func (d *delayed) runOthers() bool {
	before := d.m.progress
	for _, g := range slices.Clone(d.m.goroutines) {
		d.resume(g)
	}
	return d.m.progress != before
}

func (d *delayed) resume(g *goroutine) {
	interruptions := d.m.interruptions
	d.m.resume(g)
	if !g.synchronises && d.m.interruptions == interruptions { // an interrupted one can still change what it has read
		for _, r := range g.reads {
			d.unguarded = append(d.unguarded, read{r.memory, clone(r.memory), r.line})
		}
	}
	g.left, g.reads = d.m.Delay, nil
}

// endTurn checks that the turn has not changed what a goroutine of the turn before reads. A real one could run that late.
func (d *delayed) endTurn() {
	for _, r := range d.unguarded {
		if !identical(r.memory, r.content) {
			d.m.FailIn(r.line, say.Errorf("data race: a goroutine can still read here what the loop changes for the next Ready; give it a copy"))
		}
	}
	d.unguarded = nil
}

func (d *delayed) read(memory reflect.Value) {
	if g := d.m.current; d.m.Unawaited() && !g.synchronises {
		g.reads = append(g.reads, read{memory: memory, line: d.m.line})
	}
}
