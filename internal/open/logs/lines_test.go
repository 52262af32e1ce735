package logs

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// at is the time of the lines in these tests.
var at = time.Date(2021, 9, 11, 14, 46, 23, 606939000, time.UTC).UnixNano()

// TestPrefixes reads one line as each logger and collector writes it.
func TestPrefixes(t *testing.T) {
	t.Parallel()
	const (
		text = "4fa144323b14869d became leader at term 7"
		json = `{"level":"info","ts":"2021-09-11T14:46:23.606939Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"` + text + `"}`
	)
	escaped := strings.ReplaceAll(json, `"`, `\"`)
	seconds := at / 1e9 * 1e9
	for name, line := range map[string]struct {
		text string
		time int64
	}{
		"etcd":                       {json, at},
		"JSON written again":         {strings.NewReplacer(`":`, `": `, `,"`, `, "`).Replace(json), at},
		"etcd 3.4":                   {strings.Replace(json, "606939Z", "606Z", 1), at / 1e6 * 1e6},
		"zone":                       {strings.Replace(json, "14:46:23.606939Z", "16:46:23.606939+0200", 1), at},
		"epoch":                      {strings.Replace(json, `"2021-09-11T14:46:23.606939Z"`, "1631371583.5", 1), seconds + 5e8},
		"zap console":                {"2021-09-11T14:46:23.606939Z\tinfo\traft\tetcdserver/zap_raft.go:77\t" + text, at},
		"zap console without logger": {"2021-09-11T14:46:23.606939Z\tINFO\traft/raft.go:77\t" + text + "\t{\"a\": 1}", at},
		"capnslog":                   {"2021-09-11 14:46:23.606939 I | raft: " + text, at},
		"raft":                       {"raft2021/09/11 14:46:23 INFO: " + text, seconds},
		"cri":                        {"2021-09-11T14:46:23.606939123Z stderr F " + json, at},
		"cri with capnslog":          {"2021-09-11T14:46:23.606939Z stderr F 2021-09-11 16:46:23.606930 I | raft: " + text, at - 9000},
		"docker":                     {`{"log":"` + escaped + `\n","stream":"stderr","time":"2021-09-11T14:46:23.61Z"}`, at},
		"docker with capnslog":       {`{"log":"2021-09-11 16:46:23.606930 I | raft: ` + text + `\n","stream":"stderr","time":"2021-09-11T14:46:23.606939Z"}`, at - 9000},
		"kubectl --prefix":           {"[pod/etcd-0/etcd] " + json, at},
		"kubectl --timestamps":       {"2021-09-11T14:46:23.606939123Z " + json, at},
		"kubectl with both":          {"[pod/etcd-0/etcd] 2021-09-11T14:46:23.606939Z raft2021/09/11 16:46:23 INFO: " + text, at},
		"compose":                    {"etcd-1  | " + json, at},
		"compose with colours":       {"\x1b[36metcd-1  | \x1b[0m2021-09-11 14:46:23.606939 I | raft: " + text, at},
		"systemd":                    {"Sep 11 14:46:23 host-1 etcd[2531]: " + text, seconds},
		"syslog":                     {"Sep 11 14:46:23 host-1 etcd: " + text, seconds},
		"go log":                     {"2021/09/11 14:46:23 raft.go:764: INFO: " + text, seconds},
		"other collector":            {`{"message":"` + text + `","service":"etcd","timestamp":"2021-09-11T14:46:23.606939Z"}`, at},
		"systemd short-precise":      {"Sep 11 14:46:23.606939 host-1 etcd[2531]: " + text, at},
		"systemd short-iso":          {"2021-09-11T16:46:23+0200 host-1 etcd[2531]: " + text, seconds},
		"systemd with JSON":          {"Sep 11 16:46:23 host-1 etcd[2531]: " + json, at},
		"systemd json":               {`{"_PID":"2531","__REALTIME_TIMESTAMP":"1631371583606939","_HOSTNAME":"host-1","MESSAGE":"` + text + `"}`, at},
		"systemd json with JSON":     {`{"MESSAGE":"` + escaped + `","__REALTIME_TIMESTAMP":"1631371583606999"}`, at},
	} {
		r, p := newReader("", 10), parser{newest: time.Date(2022, 3, 1, 0, 0, 0, 0, time.UTC).UnixNano()}
		r.line(p.parse([]byte(line.text)))
		want := []evidence.Line{{Kind: evidence.BecameLeader, Member: gamma, Term: 7, Time: line.time}}
		if !reflect.DeepEqual(r.log.Lines, want) {
			t.Errorf("%s: got %+v, want %+v", name, r.log.Lines, want)
		}
	}
}

// TestTexts has texts of etcd 3.2 to 3.6 that testdata does not have. {…} after a text are the other fields
// of a JSON line.
func TestTexts(t *testing.T) {
	t.Parallel()
	const peer = view.NodeID(0x8211f1d0f64f3269)
	reason := func(s string) *evidence.Text { return &evidence.Text{Reason: s} }
	clusters := &evidence.Text{Cluster: 0xcdf818194e3a8c32, OtherCluster: 0xdf589155262f8a10}
	for text, want := range map[string]evidence.Line{
		"4fa144323b14869d [quorum:2] has received 2 MsgVoteResp votes and 1 vote rejections":                                {Kind: evidence.CountedVotes, Member: gamma, Message: raftpb.MsgVoteResp, Count: 2, Index: 1},
		"4fa144323b14869d (leader true) A tick missed to fire. Node blocks too long!":                                       {Kind: evidence.MissedTick, Member: gamma},
		"A tick missed to fire. Node blocks too long!":                                                                      {Kind: evidence.MissedTick},
		"4fa144323b14869d [term 7] starts to transfer leadership to 8211f1d0f64f3269":                                       {Kind: evidence.TransferBegan, Member: gamma, Peer: peer, Term: 7},
		"4fa144323b14869d [commit: 5, lastindex: 6, lastterm: 1] restored snapshot [index: 9, term: 2]":                     {Kind: evidence.RestoredSnapshot, Member: gamma, Index: 9, LogTerm: 2},
		"4fa144323b14869d switched to configuration voters=(1 2)&&(1 2 3) learners=(4) learners_next=(3) autoleave":         {Kind: evidence.SwitchedConfig, Member: gamma, Text: &evidence.Text{Config: &view.Config{Voters: []view.NodeID{1, 2}, Outgoing: []view.NodeID{1, 2, 3}, Learners: []view.NodeID{4}, LearnersNext: []view.NodeID{3}, AutoLeave: true}}},
		"tocommit(49) is out of range [lastIndex(20)]. Was the raft log corrupted, truncated, or lost?":                     {Kind: evidence.CommitLost, Index: 49, Count: 20},
		"sync duration of 1.5s, expected less than 1s":                                                                      {Kind: evidence.SlowDisk, Took: 15e8},
		`slow fdatasync {"took":"1.5s","expected-duration":"1s"}`:                                                           {Kind: evidence.SlowDisk, Took: 15e8},
		`read-only range request "key:\"a\" " with result "range_response_count:0 size:4" took too long (120ms) to execute`: {Kind: evidence.SlowApply, Took: 12e7, Count: 1},
		"failed to send out heartbeat on time (exceeded the 100ms timeout for 1.2s)":                                        {Kind: evidence.SlowHeartbeat, Took: 12e8, Count: 1},
		"failed to send out heartbeat on time (exceeded the 100ms timeout for 1.2s, to 8211f1d0f64f3269)":                   {Kind: evidence.SlowHeartbeat, Took: 12e8, Peer: peer, Count: 1},
		`leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk {"to":"8211f1d0f64f3269","heartbeat-interval":"100ms","expected-duration":"200ms","exceeded-duration":"1.2s"}`: {Kind: evidence.SlowHeartbeat, Took: 12e8, Peer: peer, Count: 1},
		"the clock difference against peer 8211f1d0f64f3269 is too high [4.2s > 1s] (prober \"ROUND_TRIPPER_SNAPSHOT\")":                                                                                                       {Kind: evidence.ClockDiffers, Took: 42e8, Peer: peer, Count: 1},
		"peer 8211f1d0f64f3269 became active":                                                                                {Kind: evidence.PeerActive, Peer: peer},
		"peer 8211f1d0f64f3269 became inactive":                                                                              {Kind: evidence.PeerInactive, Peer: peer},
		"lost the TCP streaming connection with peer 8211f1d0f64f3269 (stream MsgApp v2 reader)":                             {Kind: evidence.StreamLost, Peer: peer},
		"established a TCP streaming connection with peer 8211f1d0f64f3269 (stream Message writer)":                          {Kind: evidence.StreamEstablished, Peer: peer},
		"failed to dial 8211f1d0f64f3269 on stream Message (dial tcp 10.0.0.2:2380: i/o timeout)":                            {Kind: evidence.PeerUnreachable, Peer: peer, Count: 1, Text: reason("dial tcp 10.0.0.2:2380: i/o timeout")},
		"health check for peer 8211f1d0f64f3269 could not connect: dial tcp: timeout":                                        {Kind: evidence.PeerUnreachable, Peer: peer, Count: 1, Text: reason("dial tcp: timeout")},
		"request cluster ID mismatch (got df589155262f8a10 want cdf818194e3a8c32)":                                           {Kind: evidence.WrongCluster, Count: 1, Text: clusters},
		"request sent was ignored (cluster ID mismatch: peer[8211f1d0f64f3269]=df589155262f8a10, local=cdf818194e3a8c32)":    {Kind: evidence.WrongCluster, Count: 1, Peer: peer, Text: clusters},
		"rejected the stream from peer 8211f1d0f64f3269 since it was removed":                                                {Kind: evidence.RemovedPeer, Peer: peer, Count: 1},
		"dropped internal raft message to 8211f1d0f64f3269 since pipeline's sending buffer is full (bad/overloaded network)": {Kind: evidence.DroppedMessage, Peer: peer, Count: 1},
		"4fa144323b14869d [logterm: 7, index: 9] sent vote request to 8211f1d0f64f3269 at term 8":                            {Kind: evidence.SentVoteRequest, Member: gamma, Peer: peer, Message: raftpb.MsgVote, Term: 8, LogTerm: 7, Index: 9},
		"4fa144323b14869d received vote from 8211f1d0f64f3269 at term 8":                                                     {Kind: evidence.ReceivedVote, Member: gamma, Peer: peer, Message: raftpb.MsgVoteResp, Term: 8},
		"4fa144323b14869d received vote rejection from 8211f1d0f64f3269 at term 8":                                           {Kind: evidence.ReceivedNoVote, Member: gamma, Peer: peer, Message: raftpb.MsgVoteResp, Term: 8},
		`rejected connection from "10.0.0.7:40124" (error "remote error: tls: bad certificate", ServerName "")`:              {Kind: evidence.RejectedConnection, Count: 1, Text: &evidence.Text{Addresses: "10.0.0.7", Reason: "remote error: tls: bad certificate"}},
		"starting member 4fa144323b14869d in cluster cdf818194e3a8c32":                                                       {Kind: evidence.StartedMember, Member: gamma, Text: &evidence.Text{Cluster: 0xcdf818194e3a8c32}},
		"restarting member 4fa144323b14869d in cluster cdf818194e3a8c32 at commit index 11":                                  {Kind: evidence.Restarted, Member: gamma, Index: 11, Text: &evidence.Text{Cluster: 0xcdf818194e3a8c32}},
		"forcing restart of member 4fa144323b14869d in cluster cdf818194e3a8c32 at commit index 11":                          {Kind: evidence.ForcedNew, Member: gamma, Index: 11, Text: &evidence.Text{Cluster: 0xcdf818194e3a8c32}},
		"received terminated signal, shutting down...":                                                                       {Kind: evidence.Signal, Text: reason("terminated")},
		"published {Name:gamma ClientURLs:[http://10.0.0.3:2379]} to cluster cdf818194e3a8c32":                               {Kind: evidence.Named, Text: &evidence.Text{Name: "gamma", ClientURLs: "http://10.0.0.3:2379", Cluster: 0xcdf818194e3a8c32}},
		"added member 8211f1d0f64f3269 [http://10.0.0.2:2380] to cluster cdf818194e3a8c32":                                   {Kind: evidence.AddedMember, Peer: peer, Text: &evidence.Text{Addresses: "http://10.0.0.2:2380", Cluster: 0xcdf818194e3a8c32}},
		"removed member 8211f1d0f64f3269 from cluster cdf818194e3a8c32":                                                      {Kind: evidence.RemovedMember, Peer: peer, Text: &evidence.Text{Cluster: 0xcdf818194e3a8c32}},
		"alarm NOSPACE raised by peer 8211f1d0f64f3269":                                                                      {Kind: evidence.AlarmRaised, Peer: peer, Text: reason("NOSPACE")},
		"etcd.service: Main process exited, code=killed, status=9/KILL":                                                      {Kind: evidence.Exited, Text: reason("9/KILL")},
		"added member 8211f1d0f64f3269 [http://10.0.0.2:2380] to cluster cdf818194e3a8c32 from store":                        {Detail: evidence.StoredMember, Peer: 0x8211f1d0f64f3269, Text: &evidence.Text{Addresses: "http://10.0.0.2:2380"}},
		"dead became leader": {},
	} {
		e := parsedLine{text: []byte(text)}
		if i := strings.Index(text, " {\""); i > 0 {
			e = parsedLine{text: []byte(text[:i]), json: []byte(text[i+1:])}
		}
		r := reader{log: &Log{File: &evidence.File{}}, maxLines: 10}
		r.resetMerging()
		got := evidence.Line{}
		if r.understand(&e, &r.current) {
			r.add(0)
			got = r.log.Lines[0]
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s\n got %+v %+v\nwant %+v %+v", text, got, got.Text, want, want.Text)
		}
	}
}
