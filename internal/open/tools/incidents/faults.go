//go:build linux

package main

import (
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"os/exec"
	"syscall"
	"time"

	"raftviz/internal/open/tools/etcdtest"
)

// injector runs one scenario. This file has the faults of processes, disks and the network.
type injector struct {
	*recording
	random *rand.Rand
	// victim is a voter whose process no other scenario controls.
	victim *member
	// lasting asks for a fault that is not repaired.
	lasting bool
}

// sleep waits for a random number of seconds.
func (in *injector) sleep(least, most float64) {
	time.Sleep(time.Duration((least + in.random.Float64()*(most-least)) * float64(time.Second)))
}

// begin notes an action on the victim.
func (in *injector) begin(kind string) (end func()) { return in.note(kind, []*member{in.victim}) }

func (in *injector) kill() { in.takeDown("kill", (*member).Kill, 0, in.victim) }
func (in *injector) stop() { in.takeDown("stop", (*member).Stop, 0, in.victim) }

func (in *injector) killMajority() {
	in.takeDown("kill", (*member).Kill, 5, append(without(in.voters, in.victim)[:len(in.voters)/2], in.victim)...)
}

func (in *injector) takeDown(kind string, how func(*member), leastSeconds float64, members ...*member) {
	end := in.note(kind, members)
	for _, m := range members {
		how(m)
	}
	in.sleep(leastSeconds, 9)
	if in.lasting && len(in.voters) > 1 { // No log could show that the only member was killed.
		return
	}
	for _, m := range members {
		m.Start()
	}
	end()
}

func (in *injector) crashLoop() {
	defer in.begin("kill")()
	for range 3 + in.random.IntN(3) {
		in.victim.Kill()
		in.sleep(0.2, 1.5)
		in.victim.Start()
		in.sleep(1, 3)
	}
}

func (in *injector) pause() {
	least := 7.0 // A short pause of a follower leaves no line in any log.
	if in.victim == in.lastLeader() {
		least = 3
	}
	defer in.begin("pause")()
	in.victim.Signal(syscall.SIGSTOP)
	in.sleep(least, 11)
	in.victim.Signal(syscall.SIGCONT)
}

// slowDisk delays each fdatasync by more than a second, above which etcd warns.
func (in *injector) slowDisk() {
	defer in.begin("slow-disk")()
	strace := exec.Command("strace", "-f", "-qq", "-o", os.DevNull, "-p", fmt.Sprint(in.victim.PID()),
		"-e", "trace=fdatasync", "-e", fmt.Sprint("inject=fdatasync:delay_enter=", 1_100_000+in.random.IntN(1_200_000)))
	check(strace.Start())
	in.sleep(6, 10)
	check(strace.Process.Signal(syscall.SIGINT))
	if err := strace.Wait(); strace.ProcessState.ExitCode() == 1 {
		log.Fatal("strace cannot attach itself to etcd: ", err)
	}
}

func (in *injector) isolate() {
	in.cut("cut", []*member{in.victim}, without(in.Members(), in.victim), oneOf(in.random, etcdtest.Cut, etcdtest.Cut, etcdtest.Reset), 7, 12)
}

// shortCut is longer than an election timeout, and usually too short to break a connection.
func (in *injector) shortCut() {
	in.lasting = false
	in.cut("cut", []*member{in.victim}, without(in.Members(), in.victim), etcdtest.Cut, 2.2, 4)
}

// partition cuts off the largest minority.
func (in *injector) partition() {
	minority := append(without(in.voters, in.victim)[:len(in.voters)/2-1], in.victim)
	in.cut("cut", minority, without(in.Members(), minority...), etcdtest.Cut, 7, 12)
}

func (in *injector) cutLink() {
	in.cut("cut", []*member{in.victim}, []*member{oneOf(in.random, without(in.voters, in.victim)...)}, etcdtest.Cut, 7, 12)
}

func (in *injector) cutOneWay() {
	in.cut(oneOf(in.random, "cut-from", "cut-to"), []*member{in.victim}, without(in.Members(), in.victim), etcdtest.Cut, 7, 12)
}

func (in *injector) cut(kind string, members, others []*member, state etcdtest.LinkState, least, most float64) {
	set := func(state etcdtest.LinkState) {
		for _, m := range members {
			for _, other := range others {
				if kind != "cut-to" {
					in.SetLink(m, other, state)
				}
				if kind != "cut-from" {
					in.SetLink(other, m, state)
				}
			}
		}
	}
	end := in.note(kind, members, others...)
	set(state)
	if in.sleep(least, most); !in.lasting {
		set(etcdtest.Open)
		end()
	}
}
