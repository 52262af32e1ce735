//go:build unix && go1.26

package agent

import (
	"encoding/json"
	"os"
	"runtime"
	"slices"
	"sync"

	"raftviz/cluster/debuggee/wire"
)

// This file records the lines of the user's module. The build adds these calls:
//
//	f := Enter(sites, 7); defer f.Leave()    to each function
//	if f.At(8) { f.See(&x, &y) }             before each statement
//
// So a goroutine needs linesMu to get from one statement to the next. That makes it safe to read values: see reader.

// maxNamedCalls is the number of calls of one function in a command that look up their goroutine at once. That takes
// microseconds, so a later call does it only if it gets to a line that is recorded.
const maxNamedCalls = 64

var (
	recordsLines = os.Getenv(wire.LinesVariable) == "true"

	// linesMu guards all variables of the recording.
	linesMu sync.Mutex
	sites   []*site
	// counted has the sites that have run in this command.
	counted []*site
	// frames has the calls that have not returned. spareFrames saves a hot function from making garbage.
	frames, spareFrames []*Frame
	// threads has the goroutines that are in the module, by the heads of their stack traces.
	threads = map[string]*thread{}
	// unsent has the runs since the last note.
	unsent                         []wire.Run
	runCount, threadCount, leftOut int
	// hasMoved is set if a site was reached since the last command has ended.
	hasMoved bool
)

type site struct {
	wire.Site
	// runs counts the runs in this command.
	runs int
	// runsOfLine counts those of all sites of the line in this process. Only the site at Place has it.
	runsOfLine int32
	// The first run shows whether a range is over a channel, and whether an operand is a map.
	isSeen, hasChannel, usesMap bool
}

type thread struct {
	name   string
	number int
	stack  []*Frame
	// isMuted is set during Unrecorded.
	isMuted bool
}

// Frame is one call of a function. It is nil in a process that records nothing.
type Frame struct {
	// thread is nil until it is needed. position is the index in frames.
	thread          *thread
	position, depth int
	// number is that of the first run, 0 before it.
	number int

	// site is the present one, and addresses are its variables, if See has got them. next is the site for See.
	site, next *site
	addresses  []any
	// listed is the number of the run at site, 0 if it is not listed. operands has its values.
	listed   int
	operands []string
	// listsNext is set if See must list its run, and haltsNext if it must not return.
	listsNext, haltsNext bool
	// writes is the statement that runs. It is suspended while the frame is in a call of the user's module.
	writes      *site
	isSuspended bool
	// isAfterTick is set from a muted site up to the next wait. hasMutedCaller is set in the calls of such a site.
	isAfterTick, hasMutedCaller bool
	// ends has a value for each of the Channels of site. offered is the last run at the site offeredAt, 0 if it is not listed.
	ends      []channelEnd
	offered   int
	offeredAt *site
}

// Enter begins a call. table has the sites of the function's file as JSON.
func Enter(table string, entry int) *Frame {
	if !recordsLines {
		return nil
	}
	linesMu.Lock()
	defer linesMu.Unlock()
	if entry >= len(sites) || sites[entry] == nil {
		loadSites(table)
	}
	var f *Frame
	if last := len(spareFrames) - 1; last >= 0 {
		f, spareFrames = spareFrames[last], spareFrames[:last]
	} else {
		f = new(Frame)
	}
	f.position, f.site = len(frames), sites[entry]
	frames = append(frames, f)
	if f.site.runs < maxNamedCalls {
		f.joinThread()
	}
	return f
}

func loadSites(table string) {
	var all []*site
	if err := json.Unmarshal([]byte(table), &all); err != nil {
		panic(err)
	}
	for _, s := range all {
		if s.Number >= len(sites) {
			sites = append(sites, make([]*site, s.Number+1-len(sites))...)
		}
		sites[s.Number] = s
	}
}

// Unrecorded runs a call into the program that only a hook makes, and the real library would not. The caller's goroutine must
// not be in the user's module.
func Unrecorded(call func()) {
	if recordsLines {
		name := ownGoroutine()
		linesMu.Lock()
		threads[name] = &thread{name: name, isMuted: true}
		linesMu.Unlock()
		defer func() {
			linesMu.Lock()
			defer linesMu.Unlock()
			delete(threads, name)
		}()
	}
	call()
}

func (f *Frame) joinThread() {
	name := ownGoroutine()
	if threads[name] == nil {
		threadCount++
		threads[name] = &thread{name: name, number: threadCount}
	}
	f.thread, f.hasMutedCaller = threads[name], threads[name].isMuted
	if f.depth = len(f.thread.stack); f.depth > 0 {
		caller := f.thread.stack[f.depth-1]
		caller.isSuspended, f.hasMutedCaller = true, caller.hasMutedCaller || caller.site.IsMuted
	}
	f.thread.stack = append(f.thread.stack, f)
}

// At says that the call has reached a site. If it returns true, it keeps linesMu, and See must follow.
func (f *Frame) At(number int) bool { return f != nil && f.reach(number) }

func (f *Frame) reach(number int) bool {
	linesMu.Lock()
	s := sites[number]
	countWrite(f.writes)
	hasMoved, f.writes, f.isSuspended = true, nil, false
	if isHalted() {
		linesMu.Unlock()
		select {}
	}
	f.isAfterTick = s.IsMuted || f.isAfterTick && s.IsHead
	isLine := !f.isMuted() && !s.IsHeld
	f.haltsNext = isLine && s.countLine()
	f.next, f.listsNext = s, f.haltsNext || isLine && s.count()
	needsValues := f.listsNext || f.listed != 0 || s.IsHeld
	if needsValues || !s.isSeen || s.hasChannel || len(f.ends) > 0 {
		return true
	}
	f.site, f.writes, f.addresses = s, s, nil
	linesMu.Unlock()
	return false
}

// isMuted reports whether the real clock has caused what the call does. That would be in another step in each run.
func (f *Frame) isMuted() bool { return f.isAfterTick || f.hasMutedCaller }

// count counts a run, and reports whether it is listed.
func (s *site) count() bool {
	if s.runs++; s.runs == 1 {
		counted = append(counted, s)
	}
	if s.runs > wire.MaxRuns {
		leftOut++
	}
	return s.runs <= wire.MaxRuns
}

// See gets the addresses of the site's Variables, records the run, and releases the lock of At.
func (f *Frame) See(addresses ...any) {
	s := f.next
	if f.listsNext && f.thread == nil {
		f.joinThread()
	}
	if s.IsEntry && f.thread != nil && f.depth == 0 {
		reportDirectRequest(addresses)
	}
	r := newReader()
	run := wire.Run{Site: s.Number, Received: f.endChannels(s.Case)}
	if s.Case != 0 && f.offeredAt == f.site {
		run.Offer = f.offered
	}
	if s.Receiver != "" && f.listsNext {
		noteReceiver(s.Receiver, addresses[0])
	}
	if f.listsNext || s.IsHeld || f.listed != 0 && !f.isMuted() {
		f.record(r, run, s, addresses)
	} else {
		f.listed = 0
	}
	if f.haltsNext {
		f.haltHere()
	}
	f.site, f.writes, f.addresses = s, s, addresses
	r.lookForMap(s, addresses)
	f.beginChannels(r)
	linesMu.Unlock()
	if s.CanExit {
		flushLines(false)
	}
}

// record completes a run with the values, and adds it. s is nil at the end of the call.
func (f *Frame) record(r *reader, run wire.Run, s *site, addresses []any) {
	runCount++
	if f.number == 0 {
		f.number = runCount
	}
	run.Call, run.LeftOut, run.Lasting = f.number, leftOut, r.changedLasting()
	if f.listed != 0 {
		if now := r.operands(f.site, f.addresses, nil); !slices.Equal(now, f.operands) {
			run.After = now
		}
	}
	if f.listed = 0; s != nil {
		locals := r.locals(s, addresses)
		f.operands = r.operands(s, addresses, locals)
		run.Values = append(locals, f.operands...)
	}
	if s != nil && f.listsNext {
		run.IsListed, run.Goroutine, run.Depth = true, f.thread.number, f.depth
		run.Nth, run.Halts = sites[s.Place].runsOfLine, f.haltsNext
		f.listed, leftOut = runCount, 0
	}
	unsent = append(unsent, run)
}

// Deferred runs before the deferred call of a site, which can write.
func (f *Frame) Deferred(number int) {
	if f != nil {
		linesMu.Lock()
		countWrite(f.writes)
		f.writes, f.isSuspended = sites[number], false
		linesMu.Unlock()
	}
}

// Leave ends a call, also in a panic.
func (f *Frame) Leave() {
	if f == nil {
		return
	}
	linesMu.Lock()
	countWrite(f.writes)
	hasMoved, f.writes = true, nil
	run := wire.Run{Site: wire.Returned, Received: f.endChannels(0)}
	if f.number != 0 {
		f.record(newReader(), run, nil, nil)
	}
	isOutermost := f.thread != nil && f.depth == 0
	f.remove()
	linesMu.Unlock()
	if isOutermost && endsProcess() {
		flushLines(false)
	}
}

func (f *Frame) remove() {
	if t := f.thread; t != nil {
		t.stack = slices.DeleteFunc(t.stack, func(other *Frame) bool { return other == f })
		if len(t.stack) == 0 {
			delete(threads, t.name)
		} else {
			t.stack[len(t.stack)-1].isSuspended = false
		}
	}
	last := frames[len(frames)-1]
	frames[f.position], last.position = last, f.position
	frames = frames[:len(frames)-1]
	*f = Frame{}
	spareFrames = append(spareFrames, f)
}

// endsProcess reports whether Leave was called by a panic, or by the function main.
func endsProcess() bool {
	var counters [3]uintptr // the compiler can put a wrapper around a deferred call
	callers := runtime.CallersFrames(counters[:runtime.Callers(3, counters[:])])
	for more := true; more; {
		var caller runtime.Frame
		if caller, more = callers.Next(); caller.Function == "runtime.gopanic" || caller.Function == "main.main" {
			return true
		}
	}
	return false
}

// flushMu keeps the notes in order. The program's goroutines must not wait for the pipe, so linesMu cannot do that.
var flushMu sync.Mutex

// flushLines sends the runs so far. At the end of a command it adds the state of the process.
func flushLines(endsCommand bool) {
	flushMu.Lock()
	defer flushMu.Unlock()
	var l wire.Lines
	linesMu.Lock()
	if endsCommand && hasMoved {
		l.Rest = describeRest()
		for _, s := range counted {
			s.runs = 0
		}
		counted, hasMoved = counted[:0], false
	}
	l.Runs, unsent = unsent, nil
	linesMu.Unlock()
	if l.Runs != nil || l.Rest != nil {
		write(wire.Note{Kind: wire.RanLines, Lines: &l})
	}
}

func describeRest() *wire.Rest {
	r, rest := newReader(), &wire.Rest{}
	r.isAtRest = true
	for _, f := range frames {
		if f.site.IsHeld { // other goroutines can have changed its variables since it has stopped
			f.record(r, wire.Run{Site: f.site.Number}, f.site, f.addresses)
		}
		if f.thread == nil {
			rest.CallsLeftOut++
		}
	}
	for _, t := range threads {
		if t.isMuted {
			continue
		}
		w := wire.Waiter{Goroutine: t.number}
		for _, f := range t.stack {
			w.Sites = append(w.Sites, f.site.Number)
		}
		rest.Waits = append(rest.Waits, w)
	}
	slices.SortFunc(rest.Waits, func(a, b wire.Waiter) int { return a.Goroutine - b.Goroutine })
	rest.Lasting, rest.Maps = r.changedLasting(), r.changedMaps()
	forgetLostOffers()
	return rest
}
