//go:build linux

package main

import (
	"fmt"
	"log"
	"strings"
	"sync"
	"time"
)

// This file has what clients do to a healthy cluster.

// loadHeavily writes and reads as fast as the cluster answers.
func (in *injector) loadHeavily() {
	const clients, keysPerClient, putsPerRead = 16, 100, 50
	defer in.note("load", in.Members())()
	value, end := strings.Repeat("x", oneOf(in.random, 100, 1000, 10_000)), time.Now().Add(12*time.Second)
	var running sync.WaitGroup
	for client := range clients {
		running.Go(func() {
			m, prefix := in.voters[client%len(in.voters)], fmt.Sprintf("load/%02d/", client)
			for n := 1; time.Now().Before(end); n++ {
				_ = m.Put(fmt.Sprint(prefix, n%keysPerClient), value) // A client goes on after a timeout.
				if n%putsPerRead == 0 {
					_ = m.Call("kv/range", object{"key": []byte(prefix), "range_end": []byte(prefix + "~")}, nil)
				}
			}
		})
	}
	running.Wait()
}

// defragmentLarge fills the database, so that each defragmentation blocks its member for some time.
func (in *injector) defragmentLarge() {
	const megabytes = 80
	end := in.note("load", in.Members())
	for n := range megabytes {
		retry(func() error { return in.leader().Put(fmt.Sprint("large-", n), strings.Repeat("x", 1_000_000)) })
		in.sleep(0.05, 0.1)
	}
	end()
	in.defragment()
}

// refuseClients logs in with a wrong password, and as a user that does not exist.
func (in *injector) refuseClients() {
	defer in.begin("wrong-password")()
	for range 3 + in.random.IntN(10) {
		if in.victim.Call("auth/authenticate", object{"name": oneOf(in.random, "root", "nobody"), "password": "wrong"}, nil) == nil {
			log.Fatal("etcd accepts a wrong password")
		}
		in.sleep(0.1, 1)
	}
}
