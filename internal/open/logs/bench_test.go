package logs

import (
	"bufio"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// otherLines are lines that a busy member writes all the time, by format. %s is the time.
var otherLines = map[string][]string{"json": {
	`{"level":"info","ts":"%s","caller":"mvcc/index.go:214","msg":"compact tree index","revision":184467440}`,
	`{"level":"info","ts":"%s","caller":"mvcc/kvstore_compaction.go:68","msg":"finished scheduled compaction","compact-revision":184467440,"took":"24.123456ms","hash":3022741245,"current-db-size-bytes":52428800,"current-db-size":"52 MB","current-db-size-in-use-bytes":31457280,"current-db-size-in-use":"31 MB"}`,
	`{"level":"info","ts":"%s","caller":"traceutil/trace.go:171","msg":"trace[1832716923] range","detail":"{range_begin:/registry/pods/kube-system/; range_end:/registry/pods/kube-system0; response_count:41; response_revision:184467440; }","duration":"118.236171ms","start":"2026-12-17T16:37:01.417Z","end":"2026-12-17T16:37:01.535Z","steps":["trace[1832716923] 'agreement among raft nodes before linearized reading'  (duration: 41.21ms)","trace[1832716923] 'range keys from in-memory index tree'  (duration: 71.7ms)"],"step_count":2}`,
	`{"level":"warn","ts":"%s","caller":"embed/config_logging.go:169","msg":"rejected connection","remote-addr":"10.0.3.17:48812","server-name":"","error":"EOF"}`,
	`{"level":"info","ts":"%s","caller":"etcdserver/server.go:1456","msg":"triggering snapshot","local-member-id":"4fa144323b14869d","local-member-applied-index":20000200,"local-member-snapshot-index":20000100,"local-member-snapshot-count":100}`,
	`{"level":"info","ts":"%s","caller":"fileutil/purge.go:77","msg":"purged","path":"/var/lib/etcd/member/snap/000000000000003c-000000000a5f9e52.snap"}`,
}, "capnslog": {
	`%s I | mvcc: store.index: compact 184467440`,
	`%s I | mvcc: finished scheduled compaction at 184467440 (took 24.123456ms)`,
	`%s I | embed: rejected connection from "10.0.3.17:48812" (error "EOF", ServerName "")`,
	`%s I | etcdserver: start to snapshot (applied: 20000200, lastsnap: 20000100)`,
	`%s I | pkg/fileutil: purged file /var/lib/etcd/member/snap/000000000000003c-000000000a5f9e52.snap successfully`,
	`%s W | etcdserver: read-only range request "key:\"/registry/pods/\" range_end:\"/registry/pods0\" " with result "range_response_count:41 size:91234" took too long (118.236171ms) to execute`,
}}

// slowApply is a line that is kept and that a member with a slow disk writes very often.
const slowApply = `{"level":"warn","ts":"%s","caller":"etcdserver/util.go:170","msg":"apply request took too long","took":"%dms","expected-duration":"100ms","prefix":"read-only range ","request":"key:\"/registry/leases/kube-node-lease/\" range_end:\"/registry/leases/kube-node-lease0\" count_only:true ","response":"range_response_count:0 size:8","error":"context canceled"}`

// writeLarge writes a log of about so many bytes. Few of its lines are kept, and most of these are slow
// requests.
func writeLarge(tb testing.TB, format string, size int) string {
	others := otherLines[format]
	path := filepath.Join(tb.TempDir(), "large.log")
	f, err := os.Create(path)
	if err != nil {
		tb.Fatal(err)
	}
	defer f.Close()
	w := bufio.NewWriterSize(f, 1<<20)
	random := rand.New(rand.NewPCG(1, 2))
	at := time.Date(2026, 12, 17, 0, 0, 0, 0, time.UTC)
	for written := 0; written < size; {
		at = at.Add(time.Duration(random.IntN(2000)) * time.Microsecond)
		now := at.Format("2006-01-02T15:04:05.000000Z")
		var n int
		switch r := random.IntN(1000); {
		case r < 1:
			n, _ = fmt.Fprintf(w, `{"level":"info","ts":"%s","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"4fa144323b14869d became follower at term %d"}`+"\n", now, written/1000)
		case r < 20:
			n, _ = fmt.Fprintf(w, slowApply+"\n", now, 100+random.IntN(400))
		default:
			n, _ = fmt.Fprintf(w, others[r%len(others)]+"\n", now)
		}
		written += n
	}
	if err := w.Flush(); err != nil {
		tb.Fatal(err)
	}
	return path
}

// BenchmarkRead reads a large log. The file is in the page cache, so the processor is the limit.
func BenchmarkRead(b *testing.B) {
	const size = 256 << 20
	for format := range otherLines {
		b.Run(format, func(b *testing.B) {
			path := writeLarge(b, format, size)
			b.SetBytes(size)
			for b.Loop() {
				log, err := readAsOneLog(context.Background(), path)
				if err != nil {
					b.Fatal(err)
				}
				b.ReportMetric(float64(len(log.Lines)), "lines")
			}
		})
	}
}

// BenchmarkOrder puts a million lines of three members in order. They elect a leader again and again.
func BenchmarkOrder(b *testing.B) {
	var logs []*Log
	for id := view.NodeID(1); id <= 3; id++ {
		log := &Log{File: &evidence.File{}}
		for i := range 333_000 {
			term := uint64(i/9 + 1)
			l := evidence.Line{Member: id, Number: int32(i + 1), Time: int64(i) * 1e8, Term: term, Message: raftpb.MsgVote}
			candidate := view.NodeID(term%3 + 1)
			l.Peer = candidate
			switch {
			case id != candidate:
				l.Kind = []evidence.Kind{evidence.HigherTerm, evidence.BecameFollower, evidence.GrantedVote}[i%3]
				l.LogTerm = term
			case i%9 < 3:
				l.Kind, l.Peer = evidence.SentVoteRequest, (id+view.NodeID(i%2))%3+1
			default:
				l.Kind = evidence.BecameLeader
			}
			log.Lines = append(log.Lines, l)
		}
		logs = append(logs, log)
	}
	for b.Loop() {
		Order(logs)
	}
}
