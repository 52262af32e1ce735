package logs

import (
	"bytes"
	"regexp"
)

// The functions of this file split the lines of one logger each, and return false for other lines. start is the part
// of the line in which the logger's prefix can be.

const levelNames = "debug DEBUG info INFO warn WARN warning WARNING error ERROR fatal FATAL panic PANIC"

var (
	isLevel   = setOf(levelNames)
	isPackage = setOf("raft rafthttp etcdserver etcdmain embed mvcc")
	terminal  = regexp.MustCompile(`^(INFO|WARN|ERRO|FATA)\[\d{4}\] `)
	oldPD     = regexp.MustCompile(` [\w-]+\.go:\d+: \[(debug|info|warning|error|fatal|panic)\] `)
	// ofPackage matches a message of etcd's packages in a line of oldPD.
	ofPackage = regexp.MustCompile(`^[\w/]+: \[(.*?) ?\]?$`)
	fabric    = regexp.MustCompile(`^(?:([A-Z]{4}) |.{0,5})\[[\w.]+\] \S+ -> (?:([A-Z]{4}) [0-9a-f]{3,} )?`)
)

// splitLogfmt splits a line of logrus, which k0s, k3s and Docker use: `time="…" level=info msg="…" module=raft`.
func (p *parser) splitLogfmt(e *parsedLine, line, start []byte, depth int) bool {
	if bytes.IndexByte(start, '=') < 0 {
		return false
	}
	level, message := index(start, "level="), index(start, " msg=")
	if level < 0 || message < level {
		return false
	}
	rest := line[message+len(" msg="):]
	length, whole := valueLength(rest)
	prefix, at, _ := bytes.Cut(line[:level], []byte("time="))
	n := len(p.buffer)
	p.buffer = append(append(append(p.buffer, prefix...), bytes.Trim(at, `" `)...), ' ')
	m := len(p.buffer)
	p.buffer = unescape(p.buffer, unquote(rest[:length]))
	if e.cut = !whole && hasPrefix(rest, `"`); e.cut {
		p.buffer = append(p.buffer, ellipsis...)
	}
	inner := p.buffer[n:]
	if p.split(e, inner, depth+1); !e.logged && !e.fatal {
		e.prefix, e.text, e.json = inner[:m-n], inner[m-n:], p.fields(rest[length:])
		e.setLevel(line[level+len("level="):])
	}
	e.logged, e.ofOtherProgram = true, index(rest[length:], " module=raft") >= 0
	return true
}

// fields returns `a=1 b="x y"` or `[a=1] [b="x y"]` as the fields of a JSON object.
func (p *parser) fields(text []byte) []byte {
	start := len(p.buffer)
	for {
		key, rest, _ := bytes.Cut(bytes.TrimLeft(text, "[] "), []byte("="))
		n, whole := valueLength(rest)
		if !whole {
			return p.buffer[start:]
		}
		p.buffer = append(append(append(appendKey(p.buffer, key), '"'), unquote(rest[:n])...), '"')
		text = rest[n:]
	}
}

// splitCapnslog splits a line of etcd 3.4 and older: "2021-09-11 14:46:23.606939 I | raft: …".
func (e *parsedLine) splitCapnslog(line, start []byte) bool {
	for i := 3; i < len(start); i++ {
		n := bytes.IndexByte(start[i:], '|')
		if i += n; n < 0 || i+2 > len(line) {
			break
		}
		if line[i-3] == ' ' && 'A' <= line[i-2] && line[i-2] <= 'Z' && line[i-1] == ' ' {
			e.prefix, e.text, e.ofEtcd = line[:i-3], line[i+2:], true
			e.setLevel(line[i-2:])
			if i := bytes.IndexByte(e.text, ' '); i > 0 && e.text[i-1] == ':' {
				e.text = e.text[i+1:] // the name of the package
			}
			return true
		}
	}
	return false
}

// splitConsole splits a line in zap's console format. The line has tabs between the time, the level, the name of the
// logger, the caller, the message and a JSON object. The name and the object can be missing.
func (e *parsedLine) splitConsole(line, start []byte) bool {
	caller := index(start, ".go:")
	if caller < 0 {
		return false
	}
	rest := line[caller+len(".go:"):]
	if rest = rest[digits(rest):]; !hasPrefix(rest, "\t") {
		return false
	}
	e.prefix, e.ofEtcd = line[:caller], true
	e.text, e.json, _ = bytes.Cut(rest[1:], []byte("\t"))
	for part := range bytes.SplitSeq(e.prefix, []byte("\t")) {
		if isLevel[string(part)] {
			e.setLevel(part)
		}
	}
	return true
}

// splitPD splits a line of TiDB's PD: `[2025/06/15 10:08:56.180 +08:00] [WARN] [raft.go:77] ["…"] [peer-id=1d9]`.
func (p *parser) splitPD(e *parsedLine, line, start []byte) bool {
	if index(start, "] [") < 0 {
		return false
	}
	parts := bytes.SplitN(line, []byte("] ["), 5)
	for i, n := 1, len(parts[0]); i+2 < len(parts); i, n = i+1, n+3+len(parts[i]) {
		if isLevel[string(parts[i])] {
			rest := line[n+len(parts[i])+len(parts[i+1])+3*len("] ["):]
			length, whole := valueLength(rest)
			e.prefix, e.text, e.json = line[:n], unquote(rest[:length]), p.fields(rest[length:])
			if e.cut = !whole; e.cut {
				e.text = append(bytes.Clone(e.text), ellipsis...)
			}
			e.setLevel(parts[i])
			return true
		}
	}
	return false
}

// splitOldPD splits a line of PD 2: "2019/02/11 08:30:02.101 raft.go:857: [info] …". A message that PD passes on from
// etcd's logger is in brackets: "log.go:88: [info] rafthttp: […]".
func (e *parsedLine) splitOldPD(line, start []byte) bool {
	if index(start, ": [") < 0 { // this is faster than the pattern
		return false
	}
	at := oldPD.FindSubmatchIndex(start)
	if at == nil {
		return false
	}
	e.prefix, e.text = line[:at[0]], line[at[1]:]
	e.setLevel(line[at[2]:])
	if m := ofPackage.FindSubmatch(e.text); m != nil {
		e.text = m[1]
	}
	return true
}

// splitFabric splits a line of a Fabric orderer: "… UTC 0023 INFO [orderer.consensus.etcdraft] run -> … channel=a node=1".
// In old versions, the level and the number are after the arrow.
func (e *parsedLine) splitFabric(line, start []byte) bool {
	arrow := index(start, " -> ")
	if arrow < 0 {
		return false
	}
	at := max(bytes.LastIndexByte(line[:arrow], '[')-len("INFO "), 0)
	m := fabric.FindSubmatch(start[at:])
	if m == nil || m[1] == nil && m[2] == nil {
		return false
	}
	e.prefix, e.text, e.ofOtherProgram = line[:arrow], line[at+len(m[0]):], true
	if e.setLevel(m[1]); m[2] != nil {
		e.setLevel(m[2])
	}
	if i := bytes.LastIndex(e.text, []byte(channelKey)); i >= 0 {
		if group, _, ok := bytes.Cut(e.text[i:], []byte(" node=")); ok {
			e.group = group
		}
		e.text = e.text[:i]
	}
	return true
}

// splitPlain splits a line without a logger, or one of raft's own logger: "raft2026/12/17 16:37:03 INFO: ". Programs
// can change this format, for example to "2026/12/17 16:37:03 raft.go:764: INFO: ".
// etcd 2 and shortened lines have only the name of a package: "raft: ". On a terminal, k3s writes "FATA[0004] ".
func (p *parser) splitPlain(e *parsedLine, line, start []byte) {
	if e.splitLoggerRest(line) {
		return
	}
	from := max(index(start, "raft20"), index(start, "raft 20"), 0)
	if _, n := p.parseTime(line[from:]); n == 0 {
		from = 0
	}
	e.text = cutSyslogTag(p.cutEnvelope(line[from:]))
	if _, n := p.parseTime(e.text); n > 0 {
		e.text = bytes.TrimLeft(e.text[n:], " ")
	}
	e.prefix = line[:len(line)-len(e.text)]
	word, after, _ := bytes.Cut(e.text, []byte(": "))
	if index(word, ".go:") > 0 && bytes.IndexByte(word, ' ') < 0 || isPackage[string(word)] {
		e.text = after
		word, after, _ = bytes.Cut(e.text, []byte(": "))
	}
	if isLevel[string(word)] && word[0] <= 'Z' {
		e.text, e.logged = after, true
		e.setLevel(word)
	} else if prefix := terminal.Find(head(e.text)); prefix != nil {
		e.text, e.logged = e.text[len(prefix):], true
		e.setLevel(prefix)
	}
}
