package live

import (
	"net"
	"testing"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/types"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// A process that is paused keeps its connections, but reads nothing. RemovePeer waits until the write to
// such a peer has ended, which the write timeout limits.
func TestAPeerThatReadsNothingCanBeRemoved(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 5)
	p.stop(3)
	port := p.members[0].cluster.ports[1]
	lab := p.members[0].cluster.Lab()
	stuck := openStream(t, p.peers[0], 3)
	defer stuck.Close()
	message := raftpb.Message{Type: raftpb.MsgHeartbeat, From: 1, To: 3, Term: 1, Context: make([]byte, 1<<20)}
	for range 32 {
		lab.Lock()
		port.transport.Send([]raftpb.Message{message})
		lab.Unlock()
		time.Sleep(testTick)
	}
	removed := make(chan struct{})
	go func() {
		defer close(removed)
		lab.Lock()
		defer lab.Unlock()
		port.transport.RemovePeer(types.ID(3))
	}()
	select {
	case <-removed:
	case <-time.After(time.Minute):
		t.Error("RemovePeer still waits for the peer after a minute")
		stuck.Close()
		<-removed
	}
}

// openStream opens the message stream from the peer port at url to member id. It reads nothing from it.
func openStream(t *testing.T, url string, id view.NodeID) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", url[len("http://"):])
	if err != nil {
		t.Fatal(err)
	}
	_, err = c.Write([]byte("GET /raft/stream/message/" + types.ID(id).String() + " HTTP/1.1\r\nHost: x\r\n" +
		"X-Server-From: " + types.ID(id).String() + "\r\nX-Server-Version: 3.5.0\r\nX-Min-Cluster-Version: 3.0.0\r\n" +
		"X-Etcd-Cluster-ID: 1000\r\nX-Raft-To: 1\r\n\r\n"))
	if err != nil {
		t.Fatal(err)
	}
	return c
}
