//go:build linux

package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/open/tools/accuracy"
	"raftviz/internal/open/tools/etcdtest"
)

// example is a cluster of etcd's raftexample that is being recorded. example_faults.go has its scenarios.
type example struct {
	program, dir string
	seed         int

	mu    sync.Mutex
	nodes []*exampleNode
	truth accuracy.Truth
	// goreman has the lines of all nodes as goreman prints them.
	goreman bytes.Buffer
}

// exampleNode is a member of raftexample. example.mu guards log, process, life and state.
type exampleNode struct {
	id   int
	name string
	// peer and api are the addresses for raft and for clients.
	peer, api string
	joins     bool

	log     bytes.Buffer
	process *os.Process // nil if it does not run
	// life and state are indexes in the Lives and the States of the truth. state is -1 for none.
	life, state int
}

// newNode prepares a node with the next ID.
func (x *example) newNode() *exampleNode {
	x.mu.Lock()
	defer x.mu.Unlock()
	id := len(x.nodes) + 1
	host := fmt.Sprintf("127.251.%d.%d", x.seed%250, id)
	// raftexample serves clients at all addresses, so each node of each recording needs a port of its own.
	port := 27000 + x.seed%250*10 + id
	n := &exampleNode{id: id, name: fmt.Sprint("raftexample", id), peer: host + ":22380", api: fmt.Sprint(host, ":", port), state: -1}
	for _, address := range []string{n.peer, n.api} { // No request may reach another program.
		check(must(net.Listen("tcp", address)).Close())
	}
	x.nodes, x.truth.Names[hex(uint64(id))] = append(x.nodes, n), n.name
	return n
}

func (x *example) start(n *exampleNode) {
	x.mu.Lock()
	defer x.mu.Unlock()
	peers := say.Each(x.nodes, func(other *exampleNode) string { return "http://" + other.peer })
	_, port, _ := strings.Cut(n.api, ":")
	cmd := exec.Command(x.program, "--id", strconv.Itoa(n.id), "--cluster", strings.Join(peers, ","), "--port", port, fmt.Sprint("--join=", n.joins))
	cmd.Dir, cmd.Env, cmd.SysProcAttr = x.dir, []string{"TZ=UTC"}, &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	output := must(cmd.StdoutPipe())
	cmd.Stderr = cmd.Stdout
	x.printAsGoreman(n, fmt.Sprintf("Starting %s on port %d", n.name, 4900+100*n.id))
	n.life = len(x.truth.Lives)
	x.truth.Lives = append(x.truth.Lives, accuracy.Life{Member: n.name, Span: accuracy.Span{Begin: time.Now()}})
	check(cmd.Start())
	n.process = cmd.Process
	go func() {
		for lines := bufio.NewScanner(output); lines.Scan(); {
			x.addLine(n, lines.Text())
		}
		_ = cmd.Wait() // The reason is in the log.
		x.noteEnd(n, cmd.ProcessState.Exited())
	}()
}

// printAsGoreman adds a line with goreman's colour, clock and name. The caller holds the lock.
func (x *example) printAsGoreman(n *exampleNode, line string) {
	fmt.Fprintf(&x.goreman, "\x1b[%dm%s %s | \x1b[m%s\n", 31+n.id, time.Now().UTC().Format(time.TimeOnly), n.name, line)
}

// leaderLine matches the lines in which raft.Node announces its SoftState. raftexample has no request for its status.
var leaderLine = regexp.MustCompile(`raft.node: \w+ (elected|changed|lost) leader (?:from \w+ to )?(\w+) at term (\d+)`)

func (x *example) addLine(n *exampleNode, line string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	n.log.WriteString(line + "\n")
	x.printAsGoreman(n, line)
	m := leaderLine.FindStringSubmatch(line)
	if m == nil {
		return
	}
	status := accuracy.Status{ID: hex(uint64(n.id)), Leader: m[2], Term: must(strconv.ParseUint(m[3], 10, 64))}
	if m[1] == "lost" {
		status.Leader = "0"
	}
	x.endState(n)
	n.state = len(x.truth.States)
	x.truth.States = append(x.truth.States, accuracy.State{Member: n.name, Status: status, Span: accuracy.Span{Begin: time.Now()}})
}

// endState ends the node's present state, if it has one. The caller holds the lock.
func (x *example) endState(n *exampleNode) {
	if n.state >= 0 {
		x.truth.States[n.state].End, n.state = time.Now(), -1
	}
}

func (x *example) noteEnd(n *exampleNode, byItself bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	life := &x.truth.Lives[n.life]
	life.End, life.Ending = time.Now(), "killed"
	if byItself {
		life.Ending = "exited"
	}
	x.endState(n)
	x.printAsGoreman(n, "Terminating "+n.name)
	n.process = nil
}

func (x *example) kill(n *exampleNode) {
	x.mu.Lock()
	check(n.process.Kill())
	x.mu.Unlock()
	x.awaitEnd(n)
}

func (x *example) awaitEnd(n *exampleNode) {
	x.await(n.name+" does not end", func() bool { return n.process == nil })
}

// leader waits for a node that says that it leads.
func (x *example) leader() (leader *exampleNode) {
	x.await("there is no leader", func() bool {
		leader = x.lastLeader()
		return leader != nil
	})
	return leader
}

// lastLeader returns a node that says that it leads, nil for none. The caller holds the lock.
func (x *example) lastLeader() *exampleNode {
	for _, n := range x.nodes {
		if n.state >= 0 && x.truth.States[n.state].Leader == hex(uint64(n.id)) {
			return n
		}
	}
	return nil
}

// await waits for a condition, which it tests under the lock.
func (x *example) await(otherwise string, condition func() bool) {
	holds := etcdtest.Eventually(time.Minute, func() bool {
		x.mu.Lock()
		defer x.mu.Unlock()
		return condition()
	})
	if !holds {
		log.Fatal(otherwise)
	}
}

// request returns the body of the answer to a request.
func (n *exampleNode) request(method, path, body string) (string, error) {
	client := http.Client{Timeout: time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	answer, err := client.Do(must(http.NewRequest(method, "http://"+n.api+path, strings.NewReader(body))))
	if err != nil {
		return "", err
	}
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	return string(text), err
}

// write sends puts to the leader. raftexample answers before the commit, so a put counts when a read returns its value.
func (x *example) write() {
	for i := 1; ; i++ {
		time.Sleep(250 * time.Millisecond)
		leader, value := x.leader(), fmt.Sprint("value-", i)
		isApplied := func() bool {
			got, _ := leader.request(http.MethodGet, "/key", "")
			return got == value
		}
		if _, err := leader.request(http.MethodPut, "/key", value); err == nil && etcdtest.Eventually(250*time.Millisecond, isApplied) {
			x.mu.Lock()
			x.truth.Writes = append(x.truth.Writes, time.Now().Truncate(time.Millisecond))
			x.mu.Unlock()
		}
	}
}

// note writes down that an action begins. It lasts until end is called, or until the recording ends.
func (x *example) note(kind string, n *exampleNode) (end func()) {
	x.mu.Lock()
	defer x.mu.Unlock()
	i := len(x.truth.Actions)
	x.truth.Actions = append(x.truth.Actions, accuracy.Action{Kind: kind, Members: []string{n.name}, Span: accuracy.Span{Begin: time.Now()}})
	return func() {
		x.mu.Lock()
		defer x.mu.Unlock()
		x.truth.Actions[i].End = time.Now()
	}
}

// save writes the logs and the truth, and kills the nodes. It keeps the lock, so the logs get no further line.
func (x *example) save(into string) {
	x.mu.Lock()
	check(os.MkdirAll(into, 0o755))
	t := &x.truth
	t.End = time.Now()
	for _, n := range x.nodes {
		x.endState(n)
		if n.process != nil {
			t.Lives[n.life].End = t.End
			check(n.process.Kill())
		}
		check(os.WriteFile(filepath.Join(into, n.name+".log"), n.log.Bytes(), 0o644))
	}
	for i, a := range t.Actions {
		if a.End.IsZero() {
			t.Actions[i].End = t.End
		}
	}
	check(os.WriteFile(filepath.Join(into, accuracy.GoremanFile), x.goreman.Bytes(), 0o644))
	check(os.WriteFile(filepath.Join(into, "truth.json"), must(json.MarshalIndent(t, "", " ")), 0o644))
}
