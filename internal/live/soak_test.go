package live

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/cluster/realtime"
	"raftviz/cluster/view"
)

// requestsPerSecond is the number of puts and reads that TestSoak sends per second.
const requestsPerSecond = 500

// TestSoak puts and reads while links fail and nodes crash. It checks that no property is violated. In a
// long run it also checks that the heap stops growing once old steps are dropped.
func TestSoak(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	f := startCluster(t, 3, func(c *Config) {
		c.Tick, c.DataDir, c.Keep = tick/4, t.TempDir(), 200_000
		c.Settings.Snapshot, c.Settings.CatchUp = 1000, 500
	})
	f.do("until leader != 0", "resume")
	began, length := time.Now(), time.Duration(labtest.Rounds(2))*time.Second
	stop, sent := make(chan struct{}), make(chan int)
	go func() { sent <- f.sendRequests(stop) }()
	var heaps []uint64
	faults, next := 0, began.Add(length/20)
	for time.Since(began) < length {
		time.Sleep(time.Duration(200+rand.IntN(1500)) * time.Millisecond)
		f.injectFault()
		faults++
		if paused, why := f.cluster.Lab().Paused(); paused {
			t.Fatalf("the cluster is paused: %v", why)
		}
		if time.Now().After(next) {
			heaps, next = append(heaps, heap()), next.Add(length/20)
		}
	}
	close(stop)
	requests := <-sent
	f.do("heal")
	f.restartNodes()
	f.mustPut(0, "last", "put")
	f.restartNodes()
	f.do(`until all([1,2,3], node(#).kv["last"] == "put")`, "expect len(violations) == 0", "check")
	t.Logf("%d requests and %d faults in %v, %d steps; heap in MB: %v", requests, faults, length, f.cluster.Lab().Len(), heaps)
	if n := len(heaps); length >= time.Minute && heaps[n-1] > heaps[n/2]*3/2 {
		t.Errorf("the heap grew from %d to %d MB in the second half", heaps[n/2], heaps[n-1])
	}
}

// sendRequests sends requestsPerSecond until stop is closed. It returns the number of
// requests that a node has accepted.
func (f *fixture) sendRequests(stop <-chan struct{}) (sent int) {
	began := time.Now()
	ticker := time.NewTicker(10 * time.Millisecond)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
		case <-stop:
			return sent
		}
		// While there is no leader, no node accepts requests. They are sent later.
		for due := int(time.Since(began) * requestsPerSecond / time.Second); sent < due && f.sendRequest(sent); {
			sent++
			select {
			case <-stop: // a slow machine never catches up
				return sent
			default:
			}
		}
	}
}

// restartNodes restarts all nodes that are down. It does this twice, because a crash at a stage that was
// requested before can happen after the first restart.
func (f *fixture) restartNodes() {
	for range 2 {
		for id := 1; id <= 3; id++ {
			if n := f.cluster.Lab().View().Node(view.NodeID(id)); !n.Up {
				f.do(fmt.Sprintf("restart %d", id))
			}
		}
		f.do("until leader != 0", "run 30", "resume")
	}
}

// sendRequest sends request number i through the first node that accepts it. It reports whether there is
// one.
func (f *fixture) sendRequest(i int) bool {
	kind := view.PutRequest
	if i%10 == 0 {
		kind = view.ReadRequest
	}
	for via := range 3 {
		if f.cluster.Lab().Ask(kind, view.NodeID(1+(i+via)%3), fmt.Sprintf("key-%d", rand.IntN(1000)), fmt.Sprint(i), func(realtime.Answer) {}) == nil {
			return true
		}
	}
	return false
}

// injectFault causes a random fault, or repairs earlier ones. A node stays down, and a link stays cut,
// until a later call repairs it.
func (f *fixture) injectFault() {
	v := f.cluster.Lab().View()
	id := 1 + rand.IntN(3)
	var line string
	switch n := v.Node(view.NodeID(id)); {
	case !n.Up:
		line = fmt.Sprintf("restart %d", id)
	case rand.IntN(3) == 0:
		line = "heal"
	case rand.IntN(4) == 0:
		line = fmt.Sprintf("crash %d at %s", id, []string{"save-wal", "send", "publish", "advance"}[rand.IntN(4)])
	case rand.IntN(4) == 0:
		line = fmt.Sprintf("crash %d power", id)
	case rand.IntN(2) == 0:
		line = fmt.Sprintf("isolate %d", id)
	default:
		line = fmt.Sprintf("link all delay=0..%d loss=%d%%", rand.IntN(3), rand.IntN(20))
	}
	if _, err := f.session.Do(line); err != nil {
		f.Logf("%s: %v", line, err) // the node has crashed or started in the meantime
	}
}

// heap returns the size of the heap in MB after a garbage collection.
func heap() uint64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc >> 20
}
