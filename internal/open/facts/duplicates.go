package facts

import (
	"slices"
	"strings"

	"raftviz/internal/open/evidence"
)

// This file finds the processes that were started while their member ran already. They write to the same log, and fail.

// The parts of the errors about a port and about files that another process has.
var (
	PortInUse  = []string{"address already in use", "Only one usage of each socket"}
	FilesInUse = []string{"file already locked", "cannot lock data directory"}
)

// FoundInUse reports whether a line says that another process has the port or the files. The line can be None.
func (f *Facts) FoundInUse(line int) bool {
	if !f.Is(line, evidence.Panicked, evidence.UnknownError) {
		return false
	}
	has := func(part string) bool { return strings.Contains(f.Text(line).Reason, part) }
	return slices.ContainsFunc(PortInUse, has) || slices.ContainsFunc(FilesInUse, has)
}

// maxLookAhead is the number of lines in which the outcome of a start is searched. It keeps the time linear.
const maxLookAhead = 1000

// duplicateAt returns the lines of a second process that begins at a line while p has not ended, nil if there is none.
// A start is such a process if it finds its port or its files in use, or if it fails and p goes on.
func (f *Facts) duplicateAt(p *Life, line int) []int {
	if p == nil || !f.mayBeginDuplicate(p, line) {
		return nil
	}
	own, failure, firstGoesOn := f.failedStart(line)
	if failure == None {
		return nil
	}
	if f.FoundInUse(failure) || firstGoesOn && p.Verbose { // a log of warnings can lack the next start
		return own
	}
	return nil
}

// mayBeginDuplicate reports whether a line is the first one of a start while p runs.
func (f *Facts) mayBeginDuplicate(p *Life, line int) bool {
	switch l := &f.Lines[line]; {
	case l.Detail == evidence.Launched, l.Kind == evidence.Starting, l.Detail == evidence.BadFlags:
		return p.Ran && p.Ending() == None
	case !p.Verbose && f.FoundInUse(line): // a log of warnings has only the error of a start
		return p.Ran && p.Ending() == None
	}
	return false
}

// failedStart reads the lines of a member from the beginning of a start until a raft node starts. own has the lines of
// that start, and failure is the one at which it ended or got stuck, or None. firstGoesOn is set if a running node wrote
// one of the other lines.
func (f *Facts) failedStart(first int) (own []int, failure int, firstGoesOn bool) {
	failure = None
	stage, nextBegan := 0, false
	for i := first; i < min(first+maxLookAhead, len(f.Lines)); i++ {
		l := &f.Lines[i]
		if l.Member != f.Lines[first].Member {
			continue
		}
		if f.Is(i, evidence.Launched, evidence.Starting) {
			nextBegan = nextBegan || failure != None || StartStage(l) == stage
			stage = StartStage(l)
		} else if StartStage(l) > 0 || f.Is(i, evidence.SwitchedConfig) {
			break
		}
		firstGoesOn = firstGoesOn || f.showsRunning(i)
		if nextBegan || !f.belongsToStart(i, failure) {
			continue
		}
		own = append(own, i)
		if f.Is(i, evidence.Panicked, evidence.Blocked) || f.FoundInUse(i) {
			failure = i
		}
	}
	return own, failure, firstGoesOn
}

// belongsToStart reports whether a process without a raft node writes a line. failure is its last error so far, or None.
func (f *Facts) belongsToStart(line, failure int) bool {
	if failure != None && f.Time(line)-f.Time(failure) > Shutdown {
		return false
	}
	if f.Is(failure, evidence.Panicked) {
		return f.Is(line, evidence.Exited, evidence.Ended)
	}
	return f.Is(line, evidence.Launched, evidence.Starting, evidence.Named, evidence.Advertises, evidence.Blocked,
		evidence.UnknownError, evidence.Stopping, evidence.Stopped, evidence.Panicked, evidence.Exited)
}

// addDuplicate adds a process that was started beside first.
func (f *Facts) addDuplicate(first *Life, lines []int) {
	p := f.newLife(lines[0])
	for _, i := range lines {
		f.addToLife(p, i)
	}
	p.Begun, p.Beside, first.Duplicates = true, first, append(first.Duplicates, p)
}
