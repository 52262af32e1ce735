package main

import (
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/kv"
)

const (
	// maxKills is the largest number of kills in one cluster, because each restart reads a longer log.
	maxKills = 20
	// restartTimeout is long enough for a busy machine.
	restartTimeout = time.Minute
	// Values have minValueBytes to maxValueBytes bytes. Large ones are written in several parts, so that a
	// kill can happen between two parts.
	minValueBytes, maxValueBytes = 10, 900_000
)

// processCluster has three nodes, each in its own process. A test kills and restarts them.
type processCluster struct {
	*testing.T
	// stderr is the file for the stderr of all processes.
	stderr *os.File
	dir    string
	// peers has the peer URLs, as --cluster takes them. ports has the nodes' ports for clients.
	peers string
	ports []int
	// running has the processes, nil for a node that was killed.
	running []*exec.Cmd
	began   time.Time

	mu sync.Mutex
	// ops has the operations of the clients by key.
	ops map[string][]porcupine.Operation
	// round is a part of the keys' names. New keys keep the history of each key short.
	round int
}

// The test kills processes at random moments, while clients send requests. It checks that each process serves clients
// again after a restart, and that all answers are linearizable.
func TestKilledProcessesLoseNoAcknowledgedWrite(t *testing.T) {
	t.Parallel()
	for left := labtest.Size(1, labtest.Rounds(4)); left > 0; left -= maxKills {
		t.Run("", func(t *testing.T) { killProcesses(t, min(left, maxKills)) })
	}
}

func killProcesses(t *testing.T, kills int) {
	c := newProcessCluster(t)
	for id := range 3 {
		c.start(id)
	}
	for id := range 3 {
		c.waitUntilServes(id)
	}
	stop := make(chan struct{})
	var clients sync.WaitGroup
	for client := range 4 {
		clients.Go(func() {
			c.sendRequests(client, stop)
		})
	}
	slowest := time.Duration(0)
	for i := range kills {
		time.Sleep(time.Duration(20+rand.IntN(300)) * time.Millisecond)
		id := rand.IntN(3)
		c.kill(id)
		c.start(id)
		slowest = max(slowest, c.waitUntilServes(id))
		c.mu.Lock()
		c.round = i + 1
		c.mu.Unlock()
	}
	close(stop)
	clients.Wait()
	c.readAll()
	answered, open := c.checkHistory()
	for id := range c.running {
		c.kill(id)
	}
	stderr, err := os.ReadFile(c.stderr.Name())
	if err != nil {
		t.Fatal(err)
	}
	torn := strings.Count(string(stderr), "is cut off")
	t.Logf("%d kills, %d of them during the write of a WAL record; %d operations have an answer, %d have none; the slowest restart took %v",
		kills, torn, answered, open, slowest.Round(time.Millisecond))
	if t.Failed() {
		t.Logf("%s", stderr)
	}
}

// newProcessCluster prepares a cluster. Its processes do not run yet.
func newProcessCluster(t *testing.T) *processCluster {
	c := &processCluster{T: t, dir: t.TempDir(), running: make([]*exec.Cmd, 3), began: time.Now(), ops: map[string][]porcupine.Operation{}}
	var err error
	if c.stderr, err = os.OpenFile(filepath.Join(c.dir, "stderr"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.stderr.Close() })
	var urls []string
	for range 3 {
		urls = append(urls, fmt.Sprintf("http://127.0.0.1:%d", labtest.FreePort()))
		c.ports = append(c.ports, labtest.FreePort())
	}
	c.peers = strings.Join(urls, ",")
	t.Cleanup(func() {
		for id, p := range c.running {
			if p != nil {
				c.kill(id)
			}
		}
	})
	return c
}

// start starts a node's process. The node keeps its directory, and runs any version of raft.
func (c *processCluster) start(id int) {
	version := view.AllVersions()[rand.IntN(len(view.AllVersions()))]
	p := exec.Command("raftviz", "live", "--headless", "--raft", version.String(), "--id", fmt.Sprint(id+1), "--cluster", c.peers,
		"--port", fmt.Sprint(c.ports[id]), "--data-dir", filepath.Join(c.dir, fmt.Sprint(id+1)))
	p.Stderr = c.stderr
	if err := p.Start(); err != nil {
		c.Fatal(err)
	}
	c.running[id] = p
}

// kill kills a node's process with SIGKILL.
func (c *processCluster) kill(id int) {
	p := c.running[id]
	c.running[id] = nil
	if err := p.Process.Signal(syscall.SIGKILL); err != nil {
		c.Errorf("node %d had already ended: %v", id+1, err)
	}
	ended := p.Wait()
	if exit, ok := errors.AsType[*exec.ExitError](ended); !ok || exit.ExitCode() != -1 {
		c.Errorf("node %d had already ended: %v", id+1, ended)
	}
}

// waitUntilServes waits until a node answers a linearizable read, and returns how long that took.
func (c *processCluster) waitUntilServes(id int) time.Duration {
	began := time.Now()
	for time.Since(began) < restartTimeout {
		if status, _ := c.ask(http.MethodGet, id, "ready?consistency=linearizable", ""); status == http.StatusOK || status == http.StatusNotFound {
			return time.Since(began)
		}
		time.Sleep(5 * time.Millisecond)
	}
	c.Errorf("node %d did not answer a read within %v", id+1, restartTimeout)
	return time.Since(began)
}

// ask sends a request to a node. Status 0 means that there was no answer.
func (c *processCluster) ask(method string, id int, path, body string) (status int, answer string) {
	request, err := http.NewRequest(method, fmt.Sprintf("http://127.0.0.1:%d/%s", c.ports[id], path), strings.NewReader(body))
	if err != nil {
		c.Error(err)
		return 0, ""
	}
	client := http.Client{Timeout: 10 * time.Second}
	response, err := client.Do(request)
	if err != nil {
		return 0, ""
	}
	defer response.Body.Close()
	data, err := io.ReadAll(response.Body)
	if err != nil {
		return 0, ""
	}
	return response.StatusCode, string(data)
}

// sendRequests puts and reads keys at random nodes until stop is closed.
func (c *processCluster) sendRequests(client int, stop <-chan struct{}) {
	for n := 0; ; n++ {
		select {
		case <-stop:
			return
		default:
		}
		c.mu.Lock()
		key := fmt.Sprintf("key-%d-%d", c.round, rand.IntN(8))
		c.mu.Unlock()
		if n%3 == 0 {
			c.read(client, rand.IntN(3), key)
		} else {
			// The sizes are uniform on a logarithmic scale.
			size := minValueBytes * math.Pow(maxValueBytes/minValueBytes, rand.Float64())
			c.put(client, rand.IntN(3), key, fmt.Sprintf("%d-%d", client, n), int(size))
		}
		time.Sleep(time.Duration(rand.IntN(10)) * time.Millisecond)
	}
}

// unanswered is the time of the answer of an operation without one.
const unanswered = 1 << 62

// padding is repeated to make values larger.
const padding = "."

// now returns the nanoseconds since the start of the test.
func (c *processCluster) now() int64 { return int64(time.Since(c.began)) }

// put sets a key and records the operation. The value is padded to size bytes, and recorded without the padding. An
// operation without an answer can take effect at any later time.
func (c *processCluster) put(client, id int, key, value string, size int) {
	o := porcupine.Operation{ClientId: client, Input: kv.Put{Key: key, Val: value}, Call: c.now()}
	status, _ := c.ask(http.MethodPut, id, key+"?wait=commit", value+strings.Repeat(padding, max(0, size-len(value))))
	o.Return = c.now()
	if status != http.StatusNoContent {
		o.Return = unanswered
	}
	c.record(key, o)
}

// read reads a key and records the operation, if there is an answer.
func (c *processCluster) read(client, id int, key string) {
	o := porcupine.Operation{ClientId: client, Input: kv.Get{Key: key}, Call: c.now()}
	status, value := c.ask(http.MethodGet, id, key+"?consistency=linearizable", "")
	o.Return = c.now()
	switch status {
	case http.StatusOK:
		o.Output = kv.Answer{Value: strings.TrimRight(value, padding+"\n"), Found: true}
	case http.StatusNotFound:
		o.Output = kv.Answer{}
	default:
		return
	}
	c.record(key, o)
}

func (c *processCluster) record(key string, o porcupine.Operation) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.ops[key] = append(c.ops[key], o)
}

// readAll reads every key from every node.
func (c *processCluster) readAll() {
	c.mu.Lock()
	var keys []string
	for key := range c.ops {
		keys = append(keys, key)
	}
	c.mu.Unlock()
	for _, key := range keys {
		for id := range 3 {
			c.read(9, id, key)
		}
	}
}

// checkHistory checks that the history of each key is linearizable. This also shows that no acknowledged write is
// lost. It returns the numbers of operations with and without an answer.
func (c *processCluster) checkHistory() (answered, open int) {
	model := kv.Model(nil)
	for key, ops := range c.ops {
		for i := range ops {
			// For porcupine, a client has one operation at a time. An operation without an answer never ends, so
			// each operation gets its own client.
			ops[i].ClientId = i
			if ops[i].Return == unanswered {
				open++
			} else {
				answered++
			}
		}
		if porcupine.CheckOperationsTimeout(model, ops, 30*time.Second) != porcupine.Ok {
			c.Errorf("the history of %s is not linearizable, or the check of its %d operations takes more than 30 s", key, len(ops))
		}
	}
	return answered, open
}
