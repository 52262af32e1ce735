//go:build linux

package main

import (
	"bytes"
	"fmt"
	"log"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"raftviz/internal/open/tools/accuracy"
)

// exampleInjector runs one scenario on raftexample.
type exampleInjector struct {
	*example
	random *rand.Rand
	victim *exampleNode
	// lasting asks for a fault that is not repaired.
	lasting bool
}

// exampleScenarios are the scenarios of raftexample. A change gives each seed another one.
var exampleScenarios = []func(*exampleInjector){
	(*exampleInjector).pause, // a clean run
	(*exampleInjector).killAndStart,
	(*exampleInjector).remove,
	(*exampleInjector).join,
	(*exampleInjector).portInUse,
	(*exampleInjector).damage,
}

// recordExample runs the scenario of a seed on three nodes of raftexample, and writes the logs and the truth to a new
// directory.
func recordExample(seed int, program, into string) {
	random := rand.New(rand.NewPCG(uint64(seed), 1))
	x := &example{program: program, dir: must(os.MkdirTemp("", fmt.Sprint("raftexample-", seed, "-"))), seed: seed}
	x.truth = accuracy.Truth{Seed: seed, Version: accuracy.Raftexample, Names: map[string]string{}}
	log.SetPrefix(fmt.Sprintf("seed %d (see %s): ", seed, x.dir))
	nodes := []*exampleNode{x.newNode(), x.newNode(), x.newNode()}
	for _, n := range nodes {
		x.start(n)
	}
	in := &exampleInjector{example: x, random: random, victim: oneOf(random, append(nodes, x.leader())...), lasting: random.IntN(2) == 0}
	x.truth.Ready = time.Now()
	go x.write()
	in.pause()
	exampleScenarios[seed%len(exampleScenarios)](in)
	time.Sleep(8 * time.Second) // Elections end, and rafthttp's prober reports.
	x.save(into)
	check(os.RemoveAll(x.dir))
}

// pause waits for 1 to 13 s.
func (in *exampleInjector) pause() {
	time.Sleep(time.Second + time.Duration(in.random.Int64N(int64(12*time.Second))))
}

func (in *exampleInjector) killAndStart() {
	end := in.note("kill", in.victim)
	in.kill(in.victim)
	if in.pause(); !in.lasting {
		in.start(in.victim)
		end()
	}
}

// remove removes a node, which then ends. Sometimes it is started again.
func (in *exampleInjector) remove() {
	end := in.note("remove", in.victim)
	must(in.leader().request(http.MethodDelete, fmt.Sprint("/", in.victim.id), ""))
	in.awaitEnd(in.victim)
	end()
	if in.lasting {
		in.pause()
		in.note("start-removed", in.victim)
		in.start(in.victim)
	}
}

func (in *exampleInjector) join() {
	n := in.newNode()
	n.joins = true
	defer in.note("add", n)()
	must(in.leader().request(http.MethodPost, fmt.Sprint("/", n.id), "http://"+n.peer))
	in.pause()
	in.start(n)
	in.await(n.name+" finds no leader", func() bool { return n.state >= 0 })
}

// portInUse takes the port for raft or the one for clients.
func (in *exampleInjector) portInUse() {
	in.shutDown()
	listener := must(net.Listen("tcp", oneOf(in.random, in.victim.peer, in.victim.api)))
	go http.Serve(listener, http.NotFoundHandler()) // It ends with the listener.
	end := in.note("address-in-use", in.victim)
	in.start(in.victim)
	in.awaitEnd(in.victim)
	if in.pause(); !in.lasting {
		check(listener.Close())
		in.start(in.victim)
		end()
	}
}

// damage changes a byte of a record in the WAL, or cuts the file inside one.
func (in *exampleInjector) damage() {
	in.shutDown()
	path := filepath.Join(in.dir, fmt.Sprint("raftexample-", in.victim.id), filepath.Base(firstWAL))
	data := must(os.ReadFile(path))
	at := bytes.Index(data, []byte("value-"))
	data[at]++
	check(os.WriteFile(path, oneOf(in.random, data, data[:at]), 0o600))
	in.note("damage", in.victim)
	in.start(in.victim)
	in.awaitEnd(in.victim)
}

// shutDown kills the victim before another action. raftexample has no orderly stop.
func (in *exampleInjector) shutDown() {
	defer in.note("prepare", in.victim)()
	in.kill(in.victim)
	in.pause()
}
