package logs

import (
	"bytes"
	"regexp"
	"strings"
	"time"
)

// envelope says who wrote a line, and when. Collectors write it before the line.
type envelope struct {
	// host is the host, pod or container. It is empty if the line does not name one.
	host []byte
	// process is the program with its number in a journal: "etcd[2531]".
	process []byte
	// time is the best time before the message, and times is the number of times there.
	time  stamp
	times int
	// coarse is set if the last time of the line has no fraction.
	coarse bool
}

var (
	// noName has the words before a message that do not name its writer.
	noName = setOf("stdout stderr F P UTC AM PM Mon Tue Wed Thu Fri Sat Sun DEFAULT " + levelNames)
	// grepNumber matches the number of the line that grep -n writes after the name of a file.
	grepNumber = regexp.MustCompile(`^([^:]*\.[^:]*?)(:\d+:|-\d+-|-)$`)
	label      = regexp.MustCompile(`(\w+)="([^"]*)"`)
	separates  = [256]bool{' ': true, '\t': true, '[': true, ']': true, '"': true, '|': true, ',': true, ';': true}
)

func setOf(words string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		set[word] = true
	}
	return set
}

// readEnvelope reads the prefix of a line. All its words that are not times, numbers or levels name the writer.
func (p *parser) readEnvelope(e *parsedLine) {
	host, lastWord := p.host[:0], 0
	for rest := e.prefix; len(rest) > 0; {
		if separates[rest[0]] {
			rest = rest[1:]
			continue
		}
		if s, n := p.parseTime(rest); n > 0 {
			if e.time.yearless && !s.yearless { // the journal's own lines need the year and the zone of this one
				p.zone, p.zoneOf = zoneOffset(p.zones.inUTC(host, s), e.time.nanos), e.envelope
			}
			e.addTime(s)
			e.host, rest = host, rest[n:]
			if e.timedLogger && bytes.Count(rest, []byte(":")) < 2 {
				break
			}
			continue
		}
		n := p.wordLength(rest)
		word := rest[:n]
		if rest[0] == '{' { // Loki's labels
			n = max(bytes.IndexByte(rest, '}')+1, n)
			var r record
			for _, m := range label.FindAllSubmatch(rest[:n], -1) {
				r.set(nil, m[1], m[2])
			}
			word = r.appendHost(nil)
		}
		pid := pidLength(rest[n:])
		followsHost := len(host) > 0 && e.times > 0 && rest[n-1] == ':'
		switch {
		case e.process != nil:
		case pid > 0 || string(word) == syslogTag || followsHost:
			host = host[lastWord:]
			e.host, e.process = host, rest[:n+pid]
		case isName(word):
			if c := word[len(word)-1]; c == '-' || c == ':' && bytes.Count(word, []byte(":")) == 2 {
				word = grepNumber.ReplaceAll(word, []byte("$1"))
			}
			if len(host) > 0 {
				host = append(host, '/')
			}
			lastWord = len(host)
			host = append(host, bytes.TrimSuffix(word, []byte(":"))...)
		}
		rest = rest[n:]
	}
	if !e.timedLogger { // otherwise the words after the last time are the logger's
		e.host = host
	}
}

// addTime chooses between the times of a line. The program wrote the last one, which is the most exact. A collector
// can add the time zone to it, or the fraction of the second.
func (e *envelope) addTime(s stamp) {
	e.times++
	e.coarse = s.nanos%1e9 == 0
	switch {
	case s.zoned || !e.time.zoned:
		e.time = s
	case s.nanos%1e9 != 0 || e.time.nanos%1e9 == 0:
		e.time.nanos = s.nanos + zoneOffset(e.time.nanos, s.nanos)
	}
}

// zoneOffset returns the difference between the time zones of two times of one line.
func zoneOffset(a, b int64) int64 { return int64(time.Duration(a - b).Round(15 * time.Minute)) }

// wordLength returns the length of the first word. A time after "file:", as grep writes it, is the next word.
func (p *parser) wordLength(b []byte) int {
	n := 1
	for ; n < len(b) && !separates[b[n]]; n++ {
		if b[n-1] == ':' || b[n-1] == '-' && isDigit(b[max(n-2, 0)]) {
			if _, length := p.parseTime(b[n:]); length > 0 {
				break
			}
		}
	}
	return n
}

// pidLength returns the length of "[2531]" before a colon at the beginning of b, 0 if it is not there.
func pidLength(b []byte) int {
	if len(b) > 0 && b[0] == '[' {
		if n := 1 + digits(b[1:]); n > 1 && hasPrefix(b[n:], "]:") {
			return n + 1
		}
	}
	return 0
}

// isName reports whether a word can be the name or the address of a host.
func isName(word []byte) bool {
	return !noName[string(word)] && (bytes.ContainsFunc(word, func(r rune) bool { return r > '`' }) ||
		bytes.Count(word, []byte(".")) == 3 || len(word) > 1 && 'A' <= word[0] && word[0] <= 'Z')
}

// cutEnvelope removes the prefixes of collectors from a line that no known logger wrote, such as a panic.
func (p *parser) cutEnvelope(line []byte) []byte {
	if i := index(head(line), "]: "); i > 0 && pidLength(line[max(bytes.LastIndexByte(line[:i], '['), 0):]) > 0 {
		return line[i+3:]
	}
	for named, timed := false, false; len(line) > 0; {
		word := line[:bytes.IndexAny(head(line), " \t")+1]
		after := bytes.TrimLeft(line[len(word):], " ")
		s, n := p.parseTime(line)
		switch {
		case n > 0:
			timed = true
			if words := bytes.SplitN(line[n:], []byte(" "), 4); s.yearless && len(words) == 4 && bytes.HasSuffix(words[2], []byte(":")) {
				return words[3] // syslog: "Dec 17 16:37:01 host-1 etcd: "
			}
		case timed && (hasPrefix(line, "stderr ") || hasPrefix(line, "stdout ")):
			return line[min(len(line), len("stderr F ")):]
		case len(word) > 1 && word[len(word)-1] == '\t': // a column
			n = len(word)
		case named:
			return line
		case line[0] == '[' && bytes.HasSuffix(word, []byte("] ")): // kubectl
			n, named = len(word), true
		case timed && line[0] == '{' && !hasPrefix(line, `{"`): // Loki
			n, named = bytes.IndexByte(line, '}')+1, true
		case hasPrefix(after, "| "): // compose
			n, named = len(line)-len(after)+1, true
		default:
			n, named = p.knownHost(line), true
		}
		line = bytes.TrimLeft(line[n:], " \t")
	}
	return line
}

// knownHost returns the length of the first words of a line if they are the host of other lines. Without these lines,
// the prefixes of stern and talosctl look like a part of the message.
func (p *parser) knownHost(line []byte) int {
	name := p.host[:0]
	for i, c := range line[:min(len(line), p.longestHost+2)] {
		if c == ' ' {
			if p.hosts[string(bytes.TrimSuffix(name, []byte(":")))] {
				return i
			}
			c = '/'
		}
		name = append(name, c)
	}
	return 0
}
