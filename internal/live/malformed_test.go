package live

import (
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// FuzzPeerPort sends any request to a peer port. No request may stop the node.
func FuzzPeerPort(f *testing.F) {
	message := func(m raftpb.Message) []byte {
		data, err := m.Marshal()
		if err != nil {
			f.Fatal(err)
		}
		return data
	}
	f.Add("POST", "/raft", "1000", []byte("no message"))
	f.Add("POST", "/raft", "2", []byte{})
	f.Add("POST", "/raft", "1000", message(raftpb.Message{Type: raftpb.MsgHeartbeat, From: 2, To: 1, Term: 1 << 40, Commit: 1 << 50}))
	f.Add("POST", "/raft", "1000", message(raftpb.Message{Type: raftpb.MsgProp, From: 2, To: 1}))
	f.Add("POST", "/raft", "1000", message(raftpb.Message{Type: raftpb.MsgSnap, From: 2, To: 1, Term: 9, Snapshot: raftpb.Snapshot{Data: []byte("{")}}))
	f.Add("POST", "/raft", "1000", message(raftpb.Message{Type: raftpb.MsgApp, From: 99, To: 1}))
	f.Add("POST", "/raft/snapshot", "1000", []byte("x"))
	f.Add("GET", "/raft/stream/message/7", "1000", []byte{})
	f.Add("GET", "/raft/probing", "", []byte{})
	f.Add("PUT", membersPath, "", []byte("{}"))
	f.Add("GET", membersPath, "", []byte{})
	c, err := Start(Config{Settings: Defaults(1), Peers: []string{"http://127.0.0.1:0"}, Tick: testTick})
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(func() {
		if err := c.Close(); err != nil {
			f.Error(err)
		}
	})
	if err := c.Run(); err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, method, path, cluster string, body []byte) {
		r, err := http.NewRequest(method, "/", strings.NewReader(string(body)))
		if err != nil {
			return
		}
		r.URL.Path = path
		r.Header.Set("X-Etcd-Cluster-ID", cluster)
		r.Header.Set("X-Server-From", "2")
		r.Header.Set("X-PeerURLs", "not a URL")
		setVersion(r)
		func() {
			// rafthttp ends a connection with a panic, and net/http recovers from it.
			defer func() { recover() }()
			c.ports[1].server.Handler.ServeHTTP(httptest.NewRecorder(), r)
		}()
		if n := c.Lab().View().Node(1); !n.Up {
			t.Fatalf("the request has stopped n1: %s", n.Failure)
		}
	})
}

func TestMalformedMessagesStopNoNode(t *testing.T) {
	t.Parallel()
	f := startCluster(t, 3, nil)
	f.do("until leader != 0", "resume")
	for id := view.NodeID(1); id <= 3; id++ {
		for _, m := range []raftpb.Message{
			{Type: raftpb.MsgHeartbeat, From: uint64(id%3 + 1), To: uint64(id), Term: 2, Commit: 1 << 40},
			{Type: raftpb.MsgAppResp, From: uint64(id%3 + 1), To: uint64(id), Term: 2, Index: 1 << 40},
			{Type: raftpb.MsgReadIndex, From: uint64(id%3 + 1), To: uint64(id)},
			{Type: raftpb.MsgHup, From: uint64(id%3 + 1), To: uint64(id)},
		} {
			data, err := m.Marshal()
			if err != nil {
				t.Fatal(err)
			}
			for _, body := range []string{string(data), string(data[:len(data)/2]), strings.Repeat("x", 1<<16)} {
				sendBody(t, f.cluster.members.url(id), body)
			}
		}
	}
	http.DefaultClient.CloseIdleConnections()
	f.mustPut(0, "x", "1")
	f.do(`until all([1,2,3], node(#).kv["x"] == "1")`, "expect len(violations) == 0", "expect all([1,2,3], node(#).up)")
}

// sendBody sends a body to a peer port like rafthttp's pipeline, which sends a message this way.
func sendBody(t *testing.T, url, body string) {
	t.Helper()
	r, err := http.NewRequest(http.MethodPost, url+"/raft", strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header.Set("X-Etcd-Cluster-ID", fmt.Sprintf("%x", clusterID))
	setVersion(r)
	if answer, err := http.DefaultClient.Do(r); err == nil {
		_, _ = io.Copy(io.Discard, answer.Body)
		answer.Body.Close()
		if answer.StatusCode == http.StatusPreconditionFailed {
			t.Error("rafthttp refuses the request before it reads the message")
		}
	}
}

// setVersion sets the version headers. Without them rafthttp refuses a request.
func setVersion(r *http.Request) {
	r.Header.Set("X-Server-Version", "3.5.0")
	r.Header.Set("X-Min-Cluster-Version", "3.0.0")
}

// After a message with a huge term, the members continue from this term and elect a leader.
func TestHugeTermDoesNotStopElections(t *testing.T) {
	t.Parallel()
	cases := map[string][]uint64{
		"the highest term that every node accepts": {1 << 62},
		"the highest possible term":                {1<<64 - 1},
		// After these messages, n2 is so far ahead that the others need several steps to reach its term.
		"the same several times, to one member": {1<<64 - 1, 1<<64 - 1, 1<<64 - 1, 1<<64 - 1},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(cases)), 3) {
		terms := cases[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startProcesses(t, 3)
			p.putKeys(1, 1)
			for _, term := range terms {
				data, err := (&raftpb.Message{Type: raftpb.MsgHeartbeat, From: 1, To: 2, Term: term}).Marshal()
				if err != nil {
					t.Fatal(err)
				}
				before := p.node(2).Term
				sendBody(t, p.peers[1], string(data))
				p.await("n2 has a much higher term", func() bool { return p.node(2).Term > before+1<<31 })
			}
			http.DefaultClient.CloseIdleConnections()
			mustCommit := func(value string) {
				p.await("n2 accepts a put", func() bool { return p.members[1].put(2, "after", value) == nil })
				p.await("all members have the put", func() bool {
					return !slices.ContainsFunc([]int{1, 2, 3}, func(id int) bool {
						got, _ := p.node(id).KV.Get("after")
						return got != value
					})
				})
			}
			mustCommit("the message")
			for id := 1; id <= 3; id++ {
				p.stop(id)
			}
			for id := 1; id <= 3; id++ {
				p.start(id, p.peers[:3], false)
			}
			mustCommit("a restart")
		})
	}
}

// raftexample's store loads the newest snapshot file, but raft starts from the newest one with a valid
// record in the WAL. A node that violates the rule load-newest-snapshot has the same bug, and
// the safety checks find it.
func TestStoreAndRaftStartFromTheSameSnapshot(t *testing.T) {
	t.Parallel()
	for _, broken := range []bool{false, true} {
		t.Run(fmt.Sprintf("broken %v", broken), func(t *testing.T) {
			dir := t.TempDir()
			f := startSteady(t, func(c *Config) { c.DataDir, c.Settings.Snapshot, c.Settings.CatchUp = dir, 20, 100 })
			f.do("resume")
			for i := range 30 {
				f.mustPut(2, "x", fmt.Sprint(i))
			}
			f.do("crash 1", "resume")
			for i := range 30 {
				f.mustPut(2, "x", fmt.Sprint(100+i))
			}
			newer, err := filepath.Glob(filepath.Join(dir, "n2", "snap", "*.snap"))
			if err != nil || len(newer) < 2 {
				t.Fatal(newer, err)
			}
			name := newer[len(newer)-1]
			data, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(filepath.Join(dir, "n1", "snap", filepath.Base(name)), data, 0o600); err != nil {
				t.Fatal(err)
			}
			if broken {
				f.do("violate load-newest-snapshot on 1")
				_, err := f.session.Do("restart 1")
				if err == nil {
					_, err = f.session.Do(`until node(1).kv["x"] == "129"`)
				}
				if err == nil || !strings.Contains(err.Error(), "state-machine-safety") {
					t.Errorf("the error is %v; want a violation of state-machine-safety", err)
				}
				return
			}
			f.do("restart 1", `until node(1).kv["x"] == "129"`, "expect len(violations) == 0", "check")
		})
	}
}
