package logs

import (
	"bytes"
	"regexp"
)

// This file recognizes the lines of etcd 3.4 and older whose beginning, with the time, was cut off.

// syslogTag names etcd in syslog, if the line lacks the number of the process.
const syslogTag = "etcd:"

// loggerRest matches the rest of capnslog's prefix: perhaps the level, and the package.
var loggerRest = regexp.MustCompile(`^(?:([CEWNID]) \| [\w/]+|raft|rafthttp|etcdmain|embed|mvcc|wal|etcdserver[\w/]*|pkg/\w+): `)

// cutSyslogTag removes the tag, and a host before it, if the line has them.
func cutSyslogTag(line []byte) []byte {
	first, rest, _ := bytes.Cut(line, []byte(" "))
	if string(first) == syslogTag {
		return rest
	}
	canBeHost := !bytes.HasSuffix(first, []byte(":")) // unlike "panic:"
	if message, ok := bytes.CutPrefix(rest, []byte(syslogTag+" ")); ok && canBeHost {
		return message
	}
	return line
}

// splitLoggerRest splits a line that begins with loggerRest, and returns false for other lines.
func (e *parsedLine) splitLoggerRest(line []byte) bool {
	first, _, _ := bytes.Cut(line, []byte(" "))
	if len(first) > 1 && !bytes.HasSuffix(first, []byte(":")) { // this is faster than the pattern
		return false
	}
	m := loggerRest.FindSubmatch(head(line))
	if m == nil {
		return false
	}
	e.text, e.ofEtcd, e.logged = line[len(m[0]):], true, m[1] != nil
	e.setLevel(m[1])
	return true
}

// namesEtcd reports whether the logger or the process of a line is etcd's.
func (e *parsedLine) namesEtcd() bool { return e.ofEtcd || containsAny(e.process, "etcd[", syslogTag) }

// isBareMessage reports whether a line without a time continues a log of such lines. A stack follows a panic.
func (r *reader) isBareMessage(e *parsedLine) bool {
	return e.at == 0 && len(r.log.Lines) > 0 && r.panicked == 0
}
