package host

import (
	"strings"
	"testing"
)

var shownNames = map[string]string{"node/main.go": "dir/main.go", "node/store/kv.go": "dir/store/kv.go"}

func TestAStackHasTheUsersFramesAndTheCallThatBlocks(t *testing.T) {
	const (
		lock  = "internal/sync.(*Mutex).lockSlow(0xc0)\n\tinternal/sync/mutex.go:149 +0x15d\nsync.(*Mutex).Lock(...)\n\tsync/mutex.go:46\n"
		hook  = "go.etcd.io/raft/v3.(*steppedNode).Propose({0x1, 0x2})\n\tgo.etcd.io/raft/v3@v3.6.0/raftviz_raft_node.go:9 +0x1\n"
		put   = "node/store.(*KV).Put(0xc0, {0x1, 0x2})\n\tnode/store/kv.go:7 +0x2b\n"
		sort  = "sort.Slice(0x1)\n\tsort/slice.go:29 +0x1\n"
		loop  = "main.loop()\n\tnode/main.go:30 +0x1\n"
		start = "created by main.run(0x1) in goroutine 1\n\tnode/main.go:99 +0x1"
	)
	for frames, want := range map[string]string{
		lock + put + sort + loop + start:  "sync.(*Mutex).Lock ← store.(*KV).Put (dir/store/kv.go:7) ← loop (dir/main.go:30)",
		hook + loop:                       "loop (dir/main.go:30)",
		loop:                              "loop (dir/main.go:30)",
		lock:                              "",
		strings.Repeat(loop, maxFrames+1): strings.Repeat("loop (dir/main.go:30) ← ", maxFrames) + "…",
	} {
		if got := userStack("goroutine 7 [sync.Mutex.Lock]:\n"+frames, shownNames); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
