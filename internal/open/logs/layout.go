package logs

import (
	"bufio"
	"bytes"
	"cmp"
	"hash/crc32"
	"slices"
	"unicode/utf8"

	"raftviz/cluster/say"
	"raftviz/internal/open/unpack"
)

// layout says how the lines of a file differ from those that the program wrote.
type layout struct {
	// wrapped and clipped are the widths at which a terminal has wrapped or cut the lines, 0 if it has not.
	wrapped, clipped int
	// forward and back count how often the time goes forward and back between two lines of a host.
	forward, back int
	latest        map[string]int64
	// places has the lines that were written again, and rewritten is their file.
	places    []place
	rewritten *bufio.Writer
}

// place is a line in the temporary file. number is its number in the user's file.
type place struct {
	time, offset   int64
	number, length int32
	// host is a hash of the host, 0 for none. exact is set if a logger wrote the time, with a fraction.
	host  uint32
	exact bool
}

// sample finds the layout from the first lines. The parser learns the hosts and the time zone from them.
func (s *scanner) sample(start []byte) {
	rows := bytes.SplitN(start, []byte("\n"), sampleLines+1)
	rows = rows[:min(len(rows), sampleLines)]
	width := 0
	for i := range rows {
		rows[i] = withoutColours(trim(rows[i]))
		width = max(width, utf8.RuneCount(rows[i]))
	}
	var begun, continued, full, cut, short int
	ends := map[byte]bool{}
	for i, row := range rows {
		e := s.parse(row)
		s.step(e)
		if e.begins() {
			begun++
		}
		if width < 40 || utf8.RuneCount(row) < width && !e.cut {
			continue
		}
		if full++; !isDigit(row[len(row)-1]) {
			ends[row[len(row)-1]] = true
		}
		if isCut := e.cut; i+1 < len(rows) && len(rows[i+1]) > 0 && !s.parse(rows[i+1]).begins() {
			if continued++; isCut {
				cut++
			}
			if utf8.RuneCount(row) < width {
				short++
			}
		}
	}
	s.supervisor = supervisorClock{}                   // the lines are read again from the beginning
	if len(s.hosts) > 9 && len(s.hosts)*10 > begun*9 { // a column has an ID for each line
		s.byHost = false
	}
	switch {
	case hasSections(rows): // tables and traces look like wrapped lines, and each section has its own times
		s.forward, s.back = 0, 0
	case begun > 0 && continued+cut >= 2 && continued*10 >= begun:
		if s.wrapped = width; short*2 >= continued { // the lines are wrapped between words, so no row is full
			s.wrapped++
		}
	case len(ends) >= 4 && full*5 >= len(rows): // equal lines have equal lengths too, but not different ends
		s.clipped = width
	}
}

// begins reports whether a row is the beginning of a line, and not the rest of a wrapped one.
func (e *parsedLine) begins() bool {
	return e.logged || e.fatal || e.process != nil || e.at != 0 && !hasPrefix(e.text, `"`) && !hasPrefix(e.text, `\"`)
}

// step counts the direction of the time since the last line of the same host.
func (s *scanner) step(e *parsedLine) {
	if e.at == 0 {
		return
	}
	at := e.at
	if e.coarse {
		at -= at % 1e9
	}
	switch last := s.latest[string(e.host)]; {
	case last == 0 || sameTime(last, at):
	case last < at:
		s.forward++
	default:
		s.back++
	}
	if len(s.latest) < maxHosts {
		s.latest[string(e.host)] = at
	}
}

// sameTime reports whether two times can be equal. Some lines of a log can have only seconds.
func sameTime(a, b int64) bool { return a == b || a/1e9 == b/1e9 && (a%1e9 == 0 || b%1e9 == 0) }

// unordered reports whether the time goes back more often than changes of a clock explain.
func (l *layout) unordered() bool { return l.back > l.forward || l.back >= 5 && l.back*3 > l.forward }

// unwrap writes the lines of the file again, and joins those that a terminal has wrapped.
func (s *scanner) unwrap() error {
	var line []byte
	var first, width int
	err := s.readRows(s.in, func(row []byte, number int, _ int64) (err error) {
		row = withoutColours(row)
		if s.wrapped > 0 && len(line) > 0 && len(row) > 0 && len(line) < maxLineBytes && s.continues(line, width, row) {
			if width < s.wrapped && line[len(line)-1] != ' ' { // a copy loses the blank at the end of a row
				line = append(line, ' ')
			}
		} else {
			err = s.rewrite(line, first)
			line, first = line[:0], number
		}
		line, width = append(line, row...), utf8.RuneCount(row)
		return err
	})
	return cmp.Or(s.rewrite(line, first), err)
}

// continues reports whether a row belongs to the line before it, whose last row has this width.
func (s *scanner) continues(line []byte, width int, row []byte) bool {
	e := *s.parse(line)
	next := s.parse(row)
	if e.cut {
		return !next.logged && next.process == nil
	}
	return width >= s.wrapped-1 && !next.begins() && (e.json == nil || line[len(line)-1] != '}')
}

// rewrite writes a line to the temporary file, from which replay reads it.
func (s *scanner) rewrite(line []byte, number int) error {
	if len(line) == 0 {
		return nil
	}
	if len(s.places) == maxRewritten {
		return unpack.Limit(say.New("it has more than %d lines that must be sorted or joined; export a shorter time", maxRewritten))
	}
	line = line[:min(len(line), maxLineBytes)]
	e := s.parse(line)
	s.step(e)
	s.places = append(s.places, place{e.at, s.bytes, int32(number), int32(len(line)), crc32.ChecksumIEEE(e.host), e.logged && !e.coarse})
	s.bytes += int64(len(line)) + 1
	_, _ = s.rewritten.Write(line) // WriteByte returns the error too
	return cmp.Or(s.rewritten.WriteByte('\n'), s.Budget.Write(int64(len(line))))
}

// replay reads the rewritten lines, the oldest first.
func (s *scanner) replay(sort bool) error {
	if err := s.rewritten.Flush(); err != nil {
		return err
	}
	if s.back > s.forward {
		slices.Reverse(s.places)
	}
	if sort {
		before := map[uint32]int64{}
		for i := range s.places { // a line without an exact time stays behind the last line of its host
			p := &s.places[i]
			if p.time == 0 || !p.exact && before[p.host]-p.time < 1e9 {
				p.time = max(p.time-1e9, before[p.host]) // a collector reads a line some time after it was written
			}
			before[p.host], before[0] = p.time, p.time
		}
		slices.SortStableFunc(s.places, func(a, b place) int { return cmp.Compare(a.time, b.time) })
	}
	line := make([]byte, maxLineBytes)
	for i, p := range s.places {
		if _, err := s.in.temporary.ReadAt(line[:p.length], p.offset); err != nil {
			return err
		}
		if i%(1<<14) == 0 {
			if err := s.report(s.in.done/2 + s.in.done/2*int64(i)/int64(len(s.places))); err != nil {
				return err
			}
		}
		s.take(line[:p.length], int(p.number), p.offset)
	}
	return nil
}
