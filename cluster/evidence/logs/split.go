package logs

import (
	"bytes"
	"encoding/json"
	"strconv"
	"unicode/utf8"
)

// parsedLine has the parts of a line. The slices share memory with the line or with a buffer of the reader.
type parsedLine struct {
	// prefix is everything before the message: times, the name of a container or host, and the level.
	prefix []byte
	// text is the message.
	text []byte
	// json is the JSON object with the other fields of the message, nil if there is none.
	json []byte
	// outer is the JSON object of a collector that has the line as a string, nil if there is none.
	outer []byte
	// fatal is set if the process ends after this line.
	fatal bool
	// level is levelError for a fatal line too.
	level level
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

// etcdJSON is the beginning of each JSON line of etcd. A collector can write something before it.
var etcdJSON = []byte(`{"level":"`)

// split splits a line in any of the formats. A file can have lines in several formats, so it looks only at the line.
// buffer is memory for a line that is a JSON string in an object of a collector.
func split(line []byte, buffer *[]byte) parsedLine {
	if len(line) > 0 && line[0] == '{' && bytes.Contains(head(line), []byte(`": `)) {
		line = compact(line) // a collector has written the JSON object again, with blanks
	}
	if i := bytes.Index(line, etcdJSON); i >= 0 {
		return splitJSON(line[:i], line[i:])
	}
	if len(line) > 0 && line[0] == '{' {
		return splitEnvelope(line, buffer)
	}
	return splitPlain(line)
}

// compact removes the blanks between the parts of a JSON object. It returns the same line if it is no valid JSON.
func compact(line []byte) []byte {
	var b bytes.Buffer
	if json.Compact(&b, line) != nil {
		return line
	}
	return b.Bytes()
}

// splitJSON splits a line that etcd wrote as JSON.
func splitJSON(prefix, object []byte) parsedLine {
	e := parsedLine{prefix: prefix, json: object}
	e.text = e.field(messageKey)
	e.setLevel(object[len(etcdJSON):])
	return e
}

var (
	messageKey = []byte(`"msg":`)
	// textKeys are the JSON names that collectors use for the line of the program.
	textKeys = [][]byte{[]byte(`"log":`), []byte(`"MESSAGE":`), []byte(`"message":`), messageKey}
	// timeKeys are the JSON names for the time. The most exact one is first.
	timeKeys = [][]byte{[]byte(`"ts":`), []byte(`"time":`), []byte(`"timestamp":`), []byte(`"__REALTIME_TIMESTAMP":`)}
)

// splitEnvelope splits the JSON object of a collector, which has the line of the program as a string. Docker's
// json-file and "journalctl -o json" write such objects.
func splitEnvelope(line []byte, buffer *[]byte) parsedLine {
	for _, key := range textKeys {
		inner := field(line, key)
		if inner == nil {
			continue
		}
		*buffer = unescape((*buffer)[:0], inner)
		inner = trim(*buffer)
		var e parsedLine
		if i := bytes.Index(inner, etcdJSON); i >= 0 {
			e = splitJSON(inner[:i], inner[i:])
		} else {
			e = splitPlain(inner)
		}
		e.outer = line
		if e.json == nil {
			e.json = line // some collectors put the fields of etcd next to its message
		}
		return e
	}
	return parsedLine{}
}

// splitPlain splits a line without JSON. It first removes the prefix of a collector, and then the prefix of the
// program's logger.
func splitPlain(line []byte) parsedLine {
	e := parsedLine{text: cutSyslog(line)}
	if !e.cutCapnslog() && !e.cutConsole() {
		e.cutGoLogger()
	}
	if after, ok := bytes.CutPrefix(e.text, []byte("panic: ")); ok {
		e.text, e.level, e.fatal = after, levelError, true
	}
	e.prefix = line[:len(line)-len(e.text)-len(e.json)]
	return e
}

// cutSyslog removes the prefix of systemd and syslog: "Dec 17 16:37:01 host-1 etcd[2531]: ". The number in brackets can
// be missing.
func cutSyslog(line []byte) []byte {
	const date = "Dec 17 16:37:01 "
	if i := bytes.Index(head(line), []byte("]: ")); i > 0 && isDigit(line[i-1]) {
		return line[i+3:]
	}
	if len(line) < len(date) || line[3] != ' ' || line[9] != ':' || line[12] != ':' {
		return line
	}
	_, process, _ := bytes.Cut(line[len(date):], []byte(" "))
	if i := bytes.Index(process, []byte(": ")); i > 0 && bytes.IndexByte(process[:i], ' ') < 0 {
		return process[i+2:]
	}
	return line
}

// cutCapnslog removes the prefix of etcd 3.4 and older from the text: "2021-09-11 14:46:23.606939 I | raft: ". It also
// removes the prefix of docker compose, "etcd-1  | ". It returns false if the text does not have the prefix of etcd.
func (e *parsedLine) cutCapnslog() bool {
	for range 2 {
		i := bytes.IndexByte(head(e.text), '|')
		if i < 3 || i+2 > len(e.text) || e.text[i-1] != ' ' {
			return false
		}
		before, level := e.text[i-3], e.text[i-2]
		e.text = e.text[i+2:]
		if before == ' ' && 'A' <= level && level <= 'Z' {
			e.setLevel([]byte{level})
			if i := bytes.Index(head(e.text), []byte(": ")); i > 0 && bytes.IndexByte(e.text[:i], ' ') < 0 {
				e.text = e.text[i+2:] // the name of the package
			}
			return true
		}
	}
	return false
}

// cutConsole splits a line in zap's console format. The line has tabs between the time, the level, the name of the
// logger, the caller, the message and a JSON object. The name and the object can be missing. It returns false for other
// formats.
func (e *parsedLine) cutConsole() bool {
	if bytes.IndexByte(head(e.text), '\t') < 0 {
		return false
	}
	var level []byte
	for rest := e.text; ; {
		part, after, ok := bytes.Cut(rest, []byte("\t"))
		if !ok {
			return false
		}
		if bytes.Contains(part, []byte(".go:")) {
			e.text, e.json, _ = bytes.Cut(after, []byte("\t"))
			e.setLevel(level)
			return true
		}
		if len(rest) < len(e.text) && level == nil {
			level = part
		}
		rest = after
	}
}

// cutGoLogger removes the prefix of raft's own logger from the text: "raft2026/12/17 16:37:03 INFO: ". Programs can
// change this format, for example to "2026/12/17 16:37:03 raft.go:764: INFO: ".
func (e *parsedLine) cutGoLogger() {
	const date = "2026/12/17 16:37:03 "
	start := 0
	if i := bytes.Index(head(e.text), []byte("raft20")); i >= 0 {
		start = i + len("raft")
	}
	if _, n := parseDateTime(e.text[start:]); n == 0 || e.text[start+4] != '/' || len(e.text) < start+len(date) {
		return
	}
	e.text = e.text[start+len(date):]
	if i := bytes.Index(head(e.text), []byte(".go:")); i > 0 && bytes.IndexByte(e.text[:i], ' ') < 0 {
		_, e.text, _ = bytes.Cut(e.text, []byte(" "))
	}
	level, after, _ := bytes.Cut(e.text, []byte(": "))
	switch string(level) {
	case "DEBUG", "INFO", "WARN", "ERROR", "FATAL":
		e.setLevel(level)
		e.text = after
	}
}

// head returns the beginning of a line. The name of the program and the level are searched only there.
func head(line []byte) []byte { return line[:min(len(line), 160)] }

func isDigit(c byte) bool { return '0' <= c && c <= '9' }

// field returns the value of a field of the JSON object, nil if there is none. key is the name with its quotes and the
// colon. A string in the object cannot contain the key, because quotes in a string are escaped. Quotes in the value
// stay escaped.
func (e *parsedLine) field(key []byte) []byte { return field(e.json, key) }

func field(json, key []byte) []byte {
	i := bytes.Index(json, key)
	if i < 0 {
		return nil
	}
	value := json[i+len(key):]
	if len(value) == 0 || value[0] != '"' {
		if i := bytes.IndexAny(value, ",}"); i >= 0 {
			return value[:i]
		}
		return value
	}
	value = value[1:]
	for i := 0; i < len(value); i++ {
		switch value[i] {
		case '\\':
			i++
		case '"':
			return value[:i]
		}
	}
	return value // the line was cut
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
