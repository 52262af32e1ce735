package live

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// mustRefuse checks that a member does not start, because other members know that it has acknowledged
// entries or voted before.
func (p *processes) mustRefuse(id int, join bool) {
	p.Helper()
	peers := p.peers[:3]
	if join {
		peers = p.peers
	}
	c, err := Start(p.config(id, peers, join))
	if err == nil {
		c.Close()
	}
	if !errors.As(err, new(*Forgotten)) || strings.Contains(err.Error(), "\n") {
		p.Errorf("n%d starts without its files with the error %v; want a Forgotten error of one line", id, err)
	}
}

// awaitPromised waits until the file of member id says that another member has acknowledged entries or
// voted: see known.Promised.
func (p *processes) awaitPromised(id int, other string) {
	p.Helper()
	p.await(fmt.Sprintf("the file of n%d says that n%s has made promises", id, other), func() bool {
		data, err := os.ReadFile(filepath.Join(p.dirs[id-1], fileName))
		_, about, found := strings.Cut(string(data), `"`+other+`": {`)
		about, _, _ = strings.Cut(about, "}")
		return err == nil && found && strings.Contains(about, `"promised": true`)
	})
}

// A member that has lost acknowledged entries could vote for a leader that lacks them, too. So
// committed entries could get lost.
func TestAMemberThatLostItsFilesDoesNotStart(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 10)
	p.awaitPromised(1, "2")
	// Followers do not acknowledge entries to each other. They must know about the promises nevertheless.
	p.await("n1 leads, and n2 follows it", func() bool {
		_, _ = p.members[0].session.Do("transfer 1")
		return p.node(1).Role == view.Leader && p.node(2).Lead == 1
	})
	p.stop(3)
	if err := os.Remove(filepath.Join(p.dirs[2], fileName)); err != nil {
		t.Fatal(err)
	}
	p.start(3, p.peers[:3], false)
	p.awaitPromised(3, "2")
	p.stop(2)
	p.dirs[1] = t.TempDir()
	p.mustRefuse(2, false)
	p.mustRefuse(2, false) // now its directory exists
	p.stop(1)
	p.mustRefuse(2, false)
	p.stop(3)
	p.start(3, p.peers[:3], false)
	p.mustRefuse(2, false)
}

func TestTheIDOfARemovedMemberIsNotUsedAgain(t *testing.T) {
	t.Parallel()
	p := startProcesses(t, 3)
	p.putKeys(1, 10)
	p.addFourth(1)
	p.await("n4 has joined", func() bool { return p.hasKey(4, "key-9") })
	p.awaitPromised(1, "4")
	p.stop(4)
	p.reconfigure(1, raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: 4})
	p.dirs[3] = t.TempDir()
	p.mustRefuse(4, true)
}

func TestAMemberCanStartLongAfterTheOthers(t *testing.T) {
	t.Parallel()
	p := newProcesses(t, 3)
	p.promisedTime = time.Hour // the first run of n3 is shorter, also on a busy machine
	p.start(1, p.peers[:3], false)
	p.start(2, p.peers[:3], false)
	p.putKeys(1, 10)

	// The first run of n3 closes before it has saved anything.
	c, err := Start(p.config(3, p.peers[:3], false))
	if err != nil {
		t.Fatal(err)
	}
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	p.start(3, p.peers[:3], false)
	p.await("n3 has the last key", func() bool { return p.hasKey(3, "key-9") })
}

// Each member asks the others for its promises while they start, too.
func TestNewMembersCanStartAtTheSameTime(t *testing.T) {
	t.Parallel()
	p := newProcesses(t, 3)
	var starts sync.WaitGroup
	for id := 1; id <= 3; id++ {
		starts.Go(func() {
			began := time.Now()
			c, err := Start(p.config(id, p.peers[:3], false))
			if err != nil {
				t.Errorf("n%d: %v", id, err)
				return
			}
			t.Logf("n%d started in %v", id, time.Since(began).Round(time.Millisecond))
			if err := c.Close(); err != nil || c.Warning != nil {
				t.Errorf("n%d closes with the error %v and the warning %q, want none", id, err, c.Warning)
			}
		})
	}
	starts.Wait()
}

// One peer does not answer. The other one answers like raftexample, which does not know whether a member
// has made promises.
func TestANewMemberStartsIfPeersCannotAnswer(t *testing.T) {
	t.Parallel()
	hangs, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer hangs.Close()
	example := httptest.NewServer(http.NotFoundHandler())
	defer example.Close()
	p := newProcesses(t, 3)
	p.peers[0], p.peers[2] = "http://"+hangs.Addr().String(), example.URL
	p.start(2, p.peers[:3], false)
	if text := p.members[1].cluster.Warning; !strings.HasPrefix(text.String(), "n3 cannot say whether n2 has") {
		t.Errorf("the warning is %q; want one that n3 cannot say it", text)
	}
	p.await("n2 has saved something", func() bool { return p.node(2).Saved() > 0 })
	p.stop(2)
	p.start(2, p.peers[:3], false)
	if text := p.members[1].cluster.Warning; text != nil {
		t.Errorf("n2 has its files, but there is a warning: %s", text)
	}
}

// The file of an earlier raftviz has only the URLs of the members.
func TestAMembersFileOfAnEarlierVersionIsRead(t *testing.T) {
	t.Parallel()
	p := newProcesses(t, 3)
	p.start(1, p.peers[:3], false)
	p.stop(1)
	text := `{"1": {"url": "` + p.peers[0] + `"}, "4": {"url": "` + p.peers[3] + `"}}`
	if err := os.WriteFile(filepath.Join(p.dirs[0], fileName), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	p.start(1, p.peers[:3], false)
	if got := p.members[0].cluster.Address(4); got != p.peers[3] {
		t.Errorf("the URL of n4 is %q, want %q", got, p.peers[3])
	}
}

func TestAFurtherMemberIsWarnedOfAForgottenJoin(t *testing.T) {
	t.Parallel()
	for _, join := range []bool{false, true} {
		p := newProcesses(t, 2)
		p.start(1, p.peers[:1], false)
		p.members[0].cluster.members.learn(raftpb.ConfChange{NodeID: 2, Context: []byte(p.peers[1])}.AsV2())
		p.start(2, p.peers[:2], join)
		text := p.members[1].cluster.Warning
		if warns := text != nil && strings.HasPrefix(text.String(), "--join is missing: n1"); warns == join {
			t.Errorf("with join %t, the warning is %v", join, text)
		}
	}
}

func TestAFirstMemberIsNotToldToLeaveIfTheListsDiffer(t *testing.T) {
	t.Parallel()
	p := newProcesses(t, 3)
	p.start(1, p.peers[:2], false)
	p.start(3, p.peers[:3], false)
	text := fmt.Sprint(p.members[2].cluster.Warning)
	if !strings.HasPrefix(text, "the lists in --cluster differ: n1 was started without n3") || strings.Contains(text, "remove") {
		t.Errorf("the warning is %s", text)
	}
}

func TestALiveNodeKeepsNoStore(t *testing.T) {
	t.Parallel()
	p := newProcesses(t, 1)
	p.start(1, p.peers[:1], false)
	p.members[0].mustFail("restart 1 applied=0", "works only with the lab's own nodes")
}
