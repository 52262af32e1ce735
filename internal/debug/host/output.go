package host

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"time"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

const (
	// maxLines is the number of lines that a step keeps. They are the last ones.
	maxLines = 50
	// maxColumns limits a line, and maxOutputBytes all kept lines of a process.
	maxColumns, maxOutputBytes = 500, 16 << 20
)

// output reads what a process prints. It leaves out what differs in each run: times, ports and addresses in memory.
type output struct {
	host *Host
	from *os.File
	// batches has the lines of each command. It is closed at the end of the output.
	batches chan []string

	// Only the reading goroutine uses the following fields, until it has closed batches.
	lines              []string
	skipped, keptBytes int
	// last is the last line, and flagError the complaint of package flag, which its usage follows.
	last, flagError string
	// panicText and panicPlace are those of a panic. inTrace is set after the first line of a stack trace.
	panicText  string
	panicPlace *view.Source
	inTrace    bool
}

func readOutput(from *os.File, h *Host) *output {
	o := &output{host: h, from: from, batches: make(chan []string, 2)} // one for a command, and one for the end
	go o.read()
	return o
}

func (o *output) read() {
	defer close(o.batches)
	defer o.from.Close()
	for in := bufio.NewReader(o.from); ; {
		line, err := readLine(in)
		line, isMarked := bytes.CutSuffix(line, []byte(wire.OutputMark))
		o.add(strings.TrimRight(string(line), "\r\n"))
		if err != nil {
			o.batches <- o.batch()
			return
		}
		if isMarked {
			if o.keptBytes > maxOutputBytes {
				o.skipped, o.lines = o.skipped+len(o.lines), nil
			}
			o.inTrace, o.panicText, o.panicPlace = false, "", nil // the program has survived
			o.batches <- o.batch()
		}
	}
}

// readLine reads a line of any length, and returns its beginning and its end.
func readLine(in *bufio.Reader) (line []byte, err error) {
	const keptBytes = 4 * maxColumns
	for err = bufio.ErrBufferFull; err == bufio.ErrBufferFull; {
		var part []byte
		part, err = in.ReadSlice('\n')
		if line = append(line, part...); len(line) > 2*keptBytes {
			line = append(line[:keptBytes], line[len(line)-keptBytes:]...)
		}
	}
	return line, err
}

var (
	// varying matches the time of package log, the client in a panic of a handler, and the address of a signal.
	varying    = regexp.MustCompile(`\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(\.\d+)? | serving 127\.0\.0\.1:\d+|^\[signal .*`)
	traceHead  = regexp.MustCompile(`^goroutine \d+ .*\[.*\]( \{.*\})?:$`)
	traceCall  = regexp.MustCompile(`^\S+\(.*\)$|^created by |^\.\.\..* elided`)
	tracePlace = regexp.MustCompile(`^\t(.+):(\d+)( .*)?$`)
)

func (o *output) add(line string) {
	line = varying.ReplaceAllString(line, "")
	place := tracePlace.FindStringSubmatch(line)
	switch {
	case line == "", o.inTrace && traceCall.MatchString(line):
	case traceHead.MatchString(line):
		o.inTrace = true
	case o.inTrace && place != nil:
		o.addFrame(place[1], place[2])
	default:
		o.addText(say.English(say.Cut(say.Printable(o.host.portNames.Replace(line)), maxColumns)))
	}
}

// addFrame keeps a frame of a stack trace if it is in the user's files.
func (o *output) addFrame(file, line string) {
	if shown := o.host.ShownNames[file]; shown != "" {
		place := &view.Source{File: shown}
		place.Line, _ = strconv.Atoi(line)
		o.panicPlace = cmp.Or(o.panicPlace, place)
		o.keep("  at " + place.String())
	}
}

func (o *output) addText(line string) {
	o.inTrace, o.last = false, line
	switch {
	case strings.HasPrefix(line, "panic: "), strings.HasPrefix(line, "fatal error: "):
		o.panicText, o.panicPlace = line, nil
	case strings.HasPrefix(line, "flag "), strings.HasPrefix(line, "invalid value "):
		o.flagError = line
	}
	o.keep(line)
}

func (o *output) keep(line string) {
	if o.lines = append(o.lines, line); len(o.lines) > maxLines {
		o.lines, o.skipped = o.lines[1:], o.skipped+1
	}
}

// batch returns the lines since its last call.
func (o *output) batch() (lines []string) {
	if o.skipped > 0 {
		lines = append(lines, fmt.Sprintf("(raftviz has left out %d lines)", o.skipped))
	}
	for _, line := range o.lines {
		lines, o.keptBytes = append(lines, line), o.keptBytes+len(line)
	}
	o.lines, o.skipped = nil, 0
	return lines
}

// take returns the lines of a command that has ended.
func (o *output) take() []string { return <-o.batches }

// finish lets the reading end after the process, even if a child has left its process group and keeps the pipe open.
func (o *output) finish() { _ = o.from.SetDeadline(time.Now().Add(5 * time.Second)) }

// exit describes the end of the process.
func (o *output) exit(state *os.ProcessState) *debuggee.Exit {
	for range o.batches {
	}
	const usageStatus = 2
	e := &debuggee.Exit{Status: state.String(), IsClean: state.Success(), Panic: o.panicText, Place: o.panicPlace, LastLine: o.last}
	if state.ExitCode() == usageStatus && o.flagError != "" {
		e.LastLine, e.IsUsage = o.flagError, !strings.HasPrefix(o.flagError, "invalid value ")
	}
	return e
}
