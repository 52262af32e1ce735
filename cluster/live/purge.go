package live

import (
	"time"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.uber.org/zap"
)

const (
	// keptSegments is the number of the newest WAL segments that always stay. It is the same as in
	// etcd's server. raftexample never removes files.
	keptSegments = 5
	// purgeEvery is the time between two removals.
	purgeEvery = 10 * time.Second
)

// purgeWAL removes old WAL segments of a node until end is called. It does not remove segments that a
// restart needs, because the WAL has locked them. It ignores errors, because old files do no harm.
// It leaves snapshot files alone, because package disk removes those.
func purgeWAL(walDir string) (end func()) {
	stop := make(chan struct{})
	done, _ := fileutil.PurgeFileWithDoneNotify(zap.NewNop(), walDir, "wal", keptSegments, purgeEvery, stop)
	return func() {
		close(stop)
		<-done
	}
}
