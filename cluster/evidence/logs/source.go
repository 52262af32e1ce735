package logs

import "bytes"

// sourceID returns a number for the process that wrote a line. Log collectors write the name of the process before the
// line. The number is 0 if there is no name.
func (r *reader) sourceID(e *parsedLine) int32 {
	name := sourceName(e.prefix)
	if len(name) == 0 {
		return 0
	}
	id, ok := r.sourceIDs[string(name)]
	if !ok {
		if r.sourceIDs == nil {
			r.sourceIDs = map[string]int32{}
		}
		id = int32(len(r.sourceIDs) + 1)
		r.sourceIDs[string(name)] = id
	}
	return id
}

// sourceName returns the part of a prefix that names a process: "[pod/etcd-0/etcd]" for kubectl, "etcd-1" for compose,
// and "host-1 etcd[2531]" for systemd and syslog.
func sourceName(prefix []byte) []byte {
	if i := bytes.IndexByte(prefix, ']'); i > 0 && prefix[0] == '[' {
		return prefix[:i+1]
	}
	if i := bytes.Index(prefix, []byte("]: ")); i > 0 {
		start := bytes.LastIndexByte(prefix[:i], ' ')
		return prefix[bytes.LastIndexByte(prefix[:max(start, 0)], ' ')+1 : i+1]
	}
	if i := bytes.Index(prefix, []byte(" | ")); i > 0 && !isDigit(prefix[0]) {
		return bytes.TrimSpace(prefix[:i])
	}
	if bytes.IndexByte(prefix, ':') < 0 { // another collector; a prefix with a colon is a time
		return bytes.TrimSpace(prefix)
	}
	return nil
}
