package logs

import (
	"regexp"

	"raftviz/internal/open/evidence"
)

// This file accepts a file that has JSON lines of etcd, although none of them is about raft or a fault.

// ofEtcdServer matches the fields that tell a JSON line of etcd from those of other programs with the same logger: a caller
// in a package of etcd 3.4 to 3.7, or the ID of a member.
var ofEtcdServer = regexp.MustCompile(`"caller":"(api|apply|auth|backend|embed|etcdhttp|etcdmain|etcdserver|fileutil|flags|lease|` +
	`membership|mvcc|netutil|osutil|raft|raft/v3@[^/]*|v3@[^/]*|rafthttp|read|schema|snap|storage|traceutil|transport|txn|v2\w+|v3\w+|verify|version|wal)/\w+\.go:` +
	`|"(local-member|remote-peer)-id":`)

// noteSpare remembers a line that is not kept, as long as the log has no other one.
func (r *reader) noteSpare(e *parsedLine) {
	isNeeded := r.spare == nil && len(r.log.Lines) == 0 && !r.temporary
	if !isNeeded || e.json == nil || !e.ofEtcd {
		return
	}
	if !ofEtcdServer.Match(e.json) && !etcdPatterns.match(e, &r.current) {
		return
	}
	f := r.log.File
	r.spare = &evidence.Line{Detail: evidence.OtherRaftLine, Untimed: e.untimed, Time: e.at, Offset: f.LastOffset, Number: int32(f.LastNumber)}
	if id := e.field(localKey); id != nil {
		setID(&r.spare.Member, id)
	}
}

// keepSpares keeps the spare line of each writer, if the file has no kept line.
func (s *scanner) keepSpares() {
	if s.known {
		return
	}
	for _, w := range s.writers {
		for _, r := range []*reader{w.inside, w.outside} {
			if r.spare != nil {
				r.current, s.known = *r.spare, true
				r.add(0)
			}
		}
	}
}
