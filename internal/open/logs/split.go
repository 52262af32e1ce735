package logs

import (
	"bytes"
	"regexp"
	"strconv"
	"unicode/utf8"
)

// parsedLine has the parts of a line. The slices share memory with the line or with a buffer of the parser.
type parsedLine struct {
	// prefix is everything before the message: times, the name of a container or host, and the level.
	prefix []byte
	// text is the message.
	text []byte
	// json is the JSON object with the other fields of the message, nil if there is none.
	json []byte
	envelope
	// at is the time of the line, 0 if it has none.
	at int64
	// group names the raft group, if the program runs several.
	group []byte
	// logged is set if a known logger wrote the line, and ofEtcd if it is one of etcd's. timedLogger is set if the
	// prefix ends with the logger's time and other words of the logger.
	logged, ofEtcd, timedLogger bool
	// ofOtherProgram is set if the logger is that of Fabric or Docker, which use raft without etcd.
	ofOtherProgram bool
	// cut is set if the end of the line is missing.
	cut bool
	// panicked is set if Go has printed the line for a panic.
	panicked bool
	// untimed is set if the line has the time of an earlier line.
	untimed bool
	// fatal is set if the process ends after this line.
	fatal bool
	// level is levelError for a fatal line too.
	level level
}

// ofRaft reports whether the line has the prefix or the name of raft's logger.
func (e *parsedLine) ofRaft() bool {
	return e.logged && (containsAny(e.prefix, "raft20", "raft 20") || string(e.field([]byte(`"logger":`))) == "raft")
}

// level is the severity of a line. It is levelInfo if the line has none.
type level uint8

const (
	levelInfo level = iota
	levelWarn
	levelError
)

// setLevel sets the level from a text that begins with its name in any logger: "warn", "ERRO", "C".
func (e *parsedLine) setLevel(name []byte) {
	e.level, e.fatal = levelInfo, false
	if len(name) == 0 {
		return
	}
	switch name[0] | 0x20 {
	case 'w':
		e.level = levelWarn
	case 'e':
		e.level = levelError
	case 'f', 'p', 'c':
		e.level, e.fatal = levelError, true
	}
}

const (
	// etcdJSON is the beginning of each JSON line of etcd. A collector can write something before it.
	etcdJSON = `{"level":"`
	// ellipsis ends a text that was cut, so that the rest of a number or an ID is not taken for all of it.
	ellipsis = "…"
	// channelKey is before the name of the raft group in a line of Fabric.
	channelKey = " channel="
)

var (
	nonBreakingSpace = []byte("\u00a0")
	messageKey       = []byte(`"msg":`)
	timeKeys         = [][]byte{[]byte(`"ts":`), []byte(`"time":`), []byte(`"timestamp":`)}
	colour           = regexp.MustCompile("\x1b\\[[0-9;?]*[A-Za-z]")
)

// parser splits the lines of one file. A file can have lines in several formats.
type parser struct {
	// newest is the time after which no line can have been written. It gives the year of times without a year.
	newest int64
	// hosts has the hosts before the lines of known loggers.
	hosts       map[string]bool
	longestHost int
	// zone is the difference between the program's time and the collector's local time, in the last line that had both.
	// zoneOf is the envelope of that line.
	zone       int64
	zoneOf     envelope
	zones      hostZones
	supervisor supervisorClock
	// pasted is set if the beginning of the file has non-breaking spaces, as a copy from a web page does.
	pasted bool
	// badTime is the first time that could not be read.
	badTime string
	// line, buffer and host are memory for the current line.
	line   parsedLine
	buffer []byte
	host   [256]byte
}

// parse splits a line. The result is valid until the next call.
func (p *parser) parse(line []byte) *parsedLine {
	e := &p.line
	*e, p.buffer = parsedLine{}, p.buffer[:0]
	if p.pasted {
		line = bytes.ReplaceAll(line, nonBreakingSpace, []byte(" "))
	}
	line, clock, isSupervised := cutClock(line)
	p.split(e, line, 0)
	p.readEnvelope(e)
	if e.logged && len(e.host) > 0 && e.process == nil && !p.hosts[string(e.host)] && len(p.hosts) < maxHosts {
		if p.hosts == nil {
			p.hosts = map[string]bool{}
		}
		p.hosts[string(e.host)], p.longestHost = true, max(p.longestHost, len(e.host))
	}
	e.at = p.timeOf(e)
	if isSupervised {
		e.at = p.supervisor.timeOf(clock, e.at)
	}
	return e
}

func withoutColours(line []byte) []byte {
	if bytes.IndexByte(line, '\x1b') < 0 {
		return line
	}
	return colour.ReplaceAll(line, nil)
}

// split finds the message. If it is a string in the line of another program, split rewrites that line as a prefix
// before the message, and begins again.
func (p *parser) split(e *parsedLine, line []byte, depth int) {
	if depth > maxDepth {
		return
	}
	if hasPrefix(line, "EVENTS\t") {
		line = p.fromAWS(line)
	}
	line = bytes.Trim(withoutColours(line), " \r\n")
	brace := bytes.IndexByte(line, '{')
	if brace >= 0 && !hasPrefix(line[brace:], `{"`) {
		brace = index(line, `{"`)
	}
	if brace >= 0 && hasPrefix(line[brace:], `{""`) { // a row of a table without its header
		line = bytes.ReplaceAll(line, []byte(`""`), []byte(`"`))
		brace = index(line, `{"`)
	}
	// A collector can add an object with its own fields to etcd's.
	isJSON := brace >= 0 && hasPrefix(line[brace:], etcdJSON)
	if isJSON && (depth > 0 || !bytes.HasSuffix(line, []byte("}}")) || index(line, `"kubernetes":{`) < 0) && e.splitJSON(line[:brace], line[brace:]) {
		return
	}
	start := line[:min(len(line), 400)]
	if brace >= 0 {
		start = start[:min(len(start), brace)]
	}
	if p.splitField(e, line, depth) || p.splitLogfmt(e, line, start, depth) {
		return
	}
	if p.splitTimed(e, line, start) {
		e.logged, e.timedLogger = true, true
	} else if brace < 0 || !p.splitRecord(e, line[:brace], line[brace:], depth) {
		p.splitPlain(e, line, start)
	}
	if after, ok := bytes.CutPrefix(e.text, []byte("panic: ")); ok {
		e.text, e.level, e.fatal, e.panicked = after, levelError, true, true
	}
}

// splitTimed tries the loggers that write a time before each message.
func (p *parser) splitTimed(e *parsedLine, line, start []byte) bool {
	if e.splitCapnslog(line, start) || e.splitConsole(line, start) {
		return true
	}
	return e.splitOldPD(line, start) || p.splitPD(e, line, start) || e.splitFabric(line, start)
}

// fromAWS rewrites a line of "aws logs --output text". Its columns are EVENTS, numbers, perhaps the stream, the message
// and the time.
func (p *parser) fromAWS(line []byte) []byte {
	var r record
	columns := bytes.Split(line, []byte("\t"))
	if last := columns[len(columns)-1]; digits(last) == len(last) {
		r.values[timeRole], columns = last, columns[:len(columns)-1]
	}
	if len(columns) > 4 && digits(columns[2]) == len(columns[2]) {
		r.values[hostRole], columns = columns[3], columns[2:]
	}
	return append(p.appendEnvelope(nil, &r), bytes.Join(columns[min(2, len(columns)):], []byte("\t"))...)
}

// splitJSON splits a line that etcd wrote as JSON. It returns false if a whole object has no message.
func (e *parsedLine) splitJSON(prefix, object []byte) bool {
	if object[len(object)-1] != '}' {
		if _, whole := valueLength(object); !whole {
			e.cut = true
			// The beginning of a message or an error is useful, unlike that of other fields.
			if before := object[:bytes.LastIndex(object, []byte(`":"`))+2]; bytes.HasSuffix(before, messageKey) || bytes.HasSuffix(before, errorKey) {
				object = append(bytes.Clone(bytes.TrimRight(object, `>\`+ellipsis)), ellipsis+`"`...)
			}
		}
	}
	if e.text = field(object, messageKey); e.text == nil && !e.cut {
		return false
	}
	e.prefix, e.json, e.logged, e.ofEtcd = prefix, object, true, true
	e.setLevel(object[len(etcdJSON):])
	return true
}

// loneField matches one field of a JSON document as grep prints it, perhaps after the file and the number of the line.
var loneField = regexp.MustCompile(`^([^\s"{]*[:-])?\s*"[\w@.]+" ?: ?\[?"`)

// splitField splits such a line, if the field has a message.
func (p *parser) splitField(e *parsedLine, line []byte, depth int) bool {
	quote := bytes.IndexByte(head(line), '"')
	if quote < 0 || depth > 0 {
		return false
	}
	followsWords := bytes.IndexByte(bytes.TrimSpace(line[:quote]), ' ') >= 0 // this is faster than the pattern
	if followsWords || !loneField.Match(head(line)) {
		return false
	}
	return p.splitRecord(e, append(line[:quote:quote], ' '), line[quote:], depth)
}

// splitRecord splits the JSON object of a collector, such as those of Docker's json-file and "journalctl -o json".
func (p *parser) splitRecord(e *parsedLine, prefix, object []byte, depth int) bool {
	var r record
	if r.read(nil, object, 0); r.values[textRole] == nil || index(prefix, "panic: ") >= 0 {
		return false
	}
	n := len(p.buffer)
	if r.values[hostRole] == nil || r.values[timeRole] == nil {
		p.buffer = append(p.buffer, prefix...)
	}
	p.buffer = r.appendText(p.appendEnvelope(p.buffer, &r))
	p.split(e, p.buffer[n:], depth+1)
	if !e.logged {
		e.json = object // some collectors put the fields of etcd next to its message
	}
	return true
}

func hasPrefix(b []byte, prefix string) bool {
	return len(b) >= len(prefix) && string(b[:len(prefix)]) == prefix
}

func index(b []byte, part string) int { return bytes.Index(b, []byte(part)) }

// digits returns the number of digits at the beginning of b.
func digits(b []byte) (n int) {
	for n < len(b) && isDigit(b[n]) {
		n++
	}
	return n
}

// head returns the beginning of a line. The name of the program and the level are searched only there.
func head(line []byte) []byte { return line[:min(len(line), 160)] }

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// field returns the value of a field of the JSON object, nil if it is missing or cut. key is the name with its quotes and the
// colon. A string in the object cannot contain the key, because quotes in a string are escaped. Quotes in the value
// stay escaped.
func (e *parsedLine) field(key []byte) []byte { return field(e.json, key) }

func field(json, key []byte) []byte {
	for found := false; !found; {
		i := bytes.Index(json, key[1:]) // JSON is full of quotes, so a search that begins with one is slow
		if i < 0 {
			return nil
		}
		found, json = i > 0 && json[i-1] == '"', json[i+len(key)-1:]
	}
	value := bytes.TrimLeft(json, " ")
	if hasPrefix(value, `"`) { // most strings have no escaped quote
		if end := bytes.IndexByte(value[1:], '"'); end >= 0 && value[end] != '\\' {
			return value[1 : end+1]
		}
	}
	n, whole := valueLength(value)
	if !whole {
		return nil
	}
	return unquote(value[:n])
}

// unescape appends the text of a JSON string to b.
func unescape(b, s []byte) []byte {
	for len(s) > 0 {
		i := bytes.IndexByte(s, '\\')
		if i < 0 || i+1 == len(s) {
			return append(b, s...)
		}
		b = append(b, s[:i]...)
		c := s[i+1]
		s = s[i+2:]
		switch c {
		case 'n':
			b = append(b, '\n')
		case 't':
			b = append(b, '\t')
		case 'r':
			b = append(b, '\r')
		case 'u':
			if len(s) >= 4 {
				r, _ := strconv.ParseUint(string(s[:4]), 16, 32)
				b = utf8.AppendRune(b, rune(r))
				s = s[4:]
			}
		default:
			b = append(b, c)
		}
	}
	return b
}
