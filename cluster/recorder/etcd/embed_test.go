package record_test

import (
	"path/filepath"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	record "raftviz/cluster/recorder/etcd"
)

type embedsNode struct{ raft.Node }

type embedsTwice struct {
	name string
	*embedsNode
}

type embedsItself struct{ *embedsItself }

func TestCallsReachAnEmbeddedRecorder(t *testing.T) {
	const messages = 1000 // each needs at least a byte in the file
	for name, c := range map[string]struct {
		wrap     func(raft.Node) any
		recorded bool
	}{
		"the node":        {func(n raft.Node) any { return n }, true},
		"a struct":        {func(n raft.Node) any { return embedsNode{n} }, true},
		"two pointers":    {func(n raft.Node) any { return &embedsTwice{"alpha", &embedsNode{n}} }, true},
		"a nil pointer":   {func(raft.Node) any { return &embedsTwice{} }, false},
		"a nil interface": {func(raft.Node) any { return embedsNode{} }, false},
		"nil":             {func(raft.Node) any { return nil }, false},
		"a cycle": {func(raft.Node) any {
			v := &embedsItself{}
			v.embedsItself = v
			return v
		}, false},
	} {
		file := filepath.Join(t.TempDir(), "alpha.raftrec")
		config := &raft.Config{ID: 1, ElectionTick: 10, HeartbeatTick: 1, Storage: raft.NewMemoryStorage(), MaxInflightMsgs: 1}
		node := record.Node(raft.RestartNode(config), file)
		record.Sent(c.wrap(node), make([]raftpb.Message, messages)...)
		node.Stop()
		if size := len(read(t, file)); (size > messages) != c.recorded {
			t.Errorf("%s: the recording has %d bytes", name, size)
		}
	}
}
