package record_test

import (
	"fmt"
	"log"
	"os"
	"path/filepath"

	"go.etcd.io/etcd/raft/v3"

	record "raftviz/cluster/recorder/etcd"
)

// The program wraps its node, and uses it as before. "raftviz open alpha.raftrec" then shows its Readies.
func ExampleNode() {
	dir, err := os.MkdirTemp("", "example")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)

	storage := raft.NewMemoryStorage()
	config := &raft.Config{ID: 1, Storage: storage, ElectionTick: 10, HeartbeatTick: 1, MaxInflightMsgs: 8, MaxSizePerMsg: 1024}
	node := record.Node(raft.StartNode(config, []raft.Peer{{ID: 1}}), filepath.Join(dir, "alpha.raftrec"))

	rd := <-node.Ready()
	if err := storage.Append(rd.Entries); err != nil {
		log.Panic(err)
	}
	record.Saved(node, rd) // optional
	node.Advance()

	node.Stop()
	fmt.Println("entries:", len(rd.Entries), "error:", node.Err())
	// Output: entries: 1 error: <nil>
}
