package logs

import (
	"bytes"
	"iter"
	"strings"
	"time"
)

// role is the meaning of a field in the record of a collector.
type role int

const (
	textRole role = iota
	timeRole
	hostRole
	containerRole
	programRole
	pidRole
	roles
)

// roleNames has the names that collectors use for each role, the best one first. See fieldName for their spelling.
var roleNames = [roles]string{
	textRole:      "log textpayload line message msg original body",
	timeRole:      "tsns sourcerealtimetimestamp time timestamp realtimetimestamp ts date",
	hostRole:      "podname pod logstreamname logstream hostname host nodename instance instanceid",
	containerRole: "containername container",
	programRole:   "syslogidentifier",
	pidRole:       "pid",
}

type rankedRole struct {
	role role
	// rank is higher for better names, and 0 for unknown ones.
	rank int
}

var roleOf = func() map[string]rankedRole {
	all := map[string]rankedRole{}
	for r, list := range roleNames {
		names := strings.Fields(list)
		for i, name := range names {
			all[name] = rankedRole{role(r), len(names) - i}
		}
	}
	return all
}()

// fieldName appends the letters of the last part of a key to b, in lower case. "name" keeps the part before it, so
// "kubernetes.pod.name" and "pod_name" are both "podname".
func fieldName(b, parent, key []byte) []byte {
	if before, last, hasDot := bytes.CutLast(key, []byte(".")); hasDot {
		parent, key = before, last
	}
	if bytes.EqualFold(key, []byte("name")) {
		b = fieldName(b, nil, parent)
	}
	for _, c := range key {
		if c |= 0x20; 'a' <= c && c <= 'z' {
			b = append(b, c)
		}
	}
	return b
}

// record is one line with its envelope, as a collector stores it. The values are JSON strings without their quotes.
type record struct {
	values [roles][]byte
	ranks  [roles]int
	// parsed is the object with the fields of the line, if the collector has parsed it.
	parsed []byte
}

// set uses a field if it is the best one for its role so far. It reports whether the field is the text.
func (r *record) set(parent, key, value []byte) bool {
	var name [64]byte
	f := roleOf[string(fieldName(name[:0], parent, key))]
	if f.rank <= r.ranks[f.role] || len(value) == 0 || string(value) == "-" || string(value) == "null" {
		return false
	}
	if f.role == textRole && string(key) == "@log" { // CloudWatch's name of the group
		return false
	}
	r.values[f.role], r.ranks[f.role] = value, f.rank
	return f.role == textRole
}

// read reads the fields of a JSON object, and of the objects in it.
func (r *record) read(parent, object []byte, depth int) {
	for key, value := range pairs(object) {
		if value[0] == '{' {
			if depth < maxDepth {
				r.read(key, value, depth+1)
			}
			continue
		}
		if value[0] == '[' { // Elastic has each field as a list
			value = bytes.TrimSpace(value[1:max(len(value)-1, 1)])
		}
		if r.set(parent, key, unquote(value)) {
			r.parsed = nil
			if bytes.HasSuffix(key, []byte("msg")) || index(object, `caller":`) >= 0 && !hasPrefix(value, `"{`) {
				r.parsed = object
			}
		}
	}
}

func (r *record) appendHost(b []byte) []byte {
	b = append(b, r.values[hostRole]...)
	if container := r.values[containerRole]; container != nil {
		b = append(append(b, '/'), container...)
	}
	return b
}

// appendEnvelope appends the envelope as kubectl and systemd write it: "[host] time program[7]: ".
func (p *parser) appendEnvelope(b []byte, r *record) []byte {
	if host := r.appendHost(p.host[:0]); len(host) > 0 {
		b = append(append(append(b, '['), bytes.ReplaceAll(bytes.TrimPrefix(host, []byte("/")), []byte(" "), []byte("-"))...), "] "...)
	}
	at := bytes.TrimSpace(r.values[timeRole])
	if _, n := p.parseTime(at); n > 0 {
		b = append(append(b, at[:n]...), ' ')
	} else if s := parseEpoch(at); s.nanos != 0 {
		b = time.Unix(0, s.nanos).UTC().AppendFormat(b, time.RFC3339Nano+" ")
	} else if len(at) > 0 && p.badTime == "" {
		p.badTime = string(head(at))
	}
	if program := r.values[programRole]; program != nil {
		b = append(append(append(append(b, program...), "[0"...), r.values[pidRole]...), "]: "...)
	}
	return b
}

// appendText appends the line as the program wrote it.
func (r *record) appendText(b []byte) []byte {
	if r.parsed == nil {
		return unescape(b, r.values[textRole])
	}
	level, fields := []byte("info"), []byte(nil)
	for key, value := range pairs(r.parsed) {
		key = key[bytes.LastIndexByte(key, '.')+1:]
		if string(key) == "level" {
			level = unquote(value)
		} else if value[0] != '{' && string(key) != "msg" {
			fields = append(appendKey(fields, key), value...)
		}
	}
	b = append(append(append(b, etcdJSON...), level...), `","msg":"`...)
	return append(append(append(append(b, r.values[textRole]...), '"'), fields...), '}')
}

func appendKey(b, key []byte) []byte { return append(append(append(b, `,"`...), key...), `":`...) }

func unquote(value []byte) []byte {
	if len(value) > 0 && value[0] == '"' {
		return bytes.TrimSuffix(value[1:], []byte(`"`))
	}
	return value
}

// pairs returns the keys and values of a JSON object, which can be cut. Unlike encoding/json, it needs no memory.
func pairs(object []byte) iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		for rest := object; ; {
			if rest = bytes.TrimLeft(rest, "{, \t"); !hasPrefix(rest, `"`) {
				return
			}
			n, _ := valueLength(rest)
			key := unquote(rest[:n])
			rest = bytes.TrimLeft(rest[n:], ": \t")
			if n, _ = valueLength(rest); n == 0 || !yield(key, rest[:n]) {
				return
			}
			rest = rest[n:]
		}
	}
}

// valueLength returns the length of the JSON value at the beginning of b. whole is false if b ends before the value.
func valueLength(b []byte) (n int, whole bool) {
	depth := 0
	for i := 0; i < len(b); i++ {
		switch b[i] {
		case '"':
			for i++; i < len(b) && b[i] != '"'; i++ {
				if b[i] == '\\' {
					i++
				}
			}
			if depth == 0 && i < len(b) {
				return i + 1, true
			}
		case '{', '[':
			depth++
		case '}', ']':
			if depth--; depth <= 0 {
				return i + 1 + depth, true
			}
		case ',', ' ':
			if depth == 0 {
				return i, true
			}
		}
	}
	return len(b), false
}
