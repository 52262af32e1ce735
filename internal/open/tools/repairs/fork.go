//go:build linux

package main

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/evidence"
	"raftviz/internal/open/load"
)

// This file causes two histories. One follower is behind, and the other one loses its data while the leader is away. It
// then votes for the first one. follow.go does what the report says.

// oldPuts is the number of acknowledged puts that only the old history has.
const oldPuts = 40

// newHistory is what the new leader achieves.
type newHistory struct {
	name string
	// commits is not set if its voter is killed after the election. Then no file has a commit index in the new history.
	commits bool
	puts    int
	// compacts is set if its members restart from a snapshot. The old leader then gets a snapshot if it returns.
	compacts bool
}

var newHistories = []newHistory{
	{name: "no-commit"},
	{name: "no-puts", commits: true},
	{name: "fewer-puts", commits: true, puts: 5},
	{name: "more-puts", commits: true, puts: 2 * oldPuts},
	{name: "compacted", commits: true, puts: 2 * oldPuts, compacts: true},
}

// absence is the way in which the old leader is away.
type absence struct {
	name   string
	signal syscall.Signal
	// returns is set if it goes on after the new history has begun.
	returns bool
}

var absences = []absence{{"killed", syscall.SIGKILL, false}, {"frozen", syscall.SIGSTOP, false}, {"paused", syscall.SIGSTOP, true}}

// fork runs the incident of a seed. 15 seeds in a row have each new history with each absence once.
func fork(seed int, programs, version, into string) *combination {
	log.SetPrefix(fmt.Sprintf("%s seed %d: ", version, seed))
	random := rand.New(rand.NewPCG(uint64(seed), 4))
	history, away := newHistories[seed%len(newHistories)], absences[seed%len(absences)]
	c := &combination{Version: version, Members: 3, WithLogs: random.IntN(4) > 0}
	s := newScene(c, seed, programs, into, random)
	defer s.clean()

	s.start()
	leader := (&follower{scene: s}).leader()
	s.other, s.victim = leader, leader
	behind, wiped := s.others()[0], s.others()[1]
	c.Faults = []string{away.name + " " + leader.Name, "wiped " + wiped.Name, history.name + " " + behind.Name}
	s.puts(10 + random.IntN(30))
	s.addBallast()
	behind.Stop()
	s.puts(oldPuts)
	oldTerm := must(leader.Status()).RaftTerm
	time.Sleep(time.Duration(random.IntN(2)) * time.Second) // the database may or may not have the last puts
	leader.Signal(away.signal)
	s.electWithoutData(behind, wiped)
	if !history.commits {
		wiped.Kill()
	}
	s.other = behind
	s.puts(history.puts)
	if history.compacts {
		s.restartFromSnapshots(behind, wiped)
	}
	if away.returns {
		leader.Signal(syscall.SIGCONT)
	}
	time.Sleep(electionTime)

	s.collect(c.WithLogs)
	c.Advice = adviceIn(into)
	s.follow(c)
	s.checkFork(c, oldTerm, behind, wiped)
	return c
}

// addBallast makes a member without data need several messages to catch up. So it can be killed before a commit.
func (s *scene) addBallast() {
	for range 4 {
		retry(func() error { return s.other.Put("ballast", strings.Repeat("b", 600<<10)) })
	}
	time.Sleep(time.Second) // until all members have it
}

// electWithoutData starts a member without its files, and returns as soon as it has elected the one that is behind.
func (s *scene) electWithoutData(behind, wiped *member) {
	count := func(m *member, text string) int { return bytes.Count(must(os.ReadFile(m.Path()+".log")), []byte(text)) }
	awaitLine := func(m *member, text string) {
		before := count(m, text)
		m.Start()
		for end := time.Now().Add(time.Minute); count(m, text) == before; time.Sleep(time.Millisecond) {
			if time.Now().After(end) {
				log.Panicf("%s does not log %q", m.Name, text)
			}
		}
	}
	wiped.Kill()
	check(os.RemoveAll(wiped.Path()))
	awaitLine(wiped, "newRaft") // it would refuse to start if another member answered
	awaitLine(behind, "became leader")
}

// restartFromSnapshots restarts members twice: to save a snapshot, and to forget the entries before it.
func (s *scene) restartFromSnapshots(members ...*member) {
	for _, flags := range [][]string{{"--snapshot-count=1"}, nil} {
		for _, m := range members {
			m.Kill()
			m.Start(flags...)
		}
		s.puts(5)
		time.Sleep(time.Second) // until the snapshots are saved
	}
}

// checkFork notes which members of the new history had saved a commit index in it. The advice has failed unless it has
// repaired the cluster, and the report has named each put that is missing. For an overwritten history, it only counts them.
func (s *scene) checkFork(c *combination, oldTerm uint64, newSide ...*member) {
	e := must(load.Open(context.Background(), []string{filepath.Join(s.into, "opened", "*")}, load.Options{}))
	defer load.Close(e)
	dataOf := func(m *member) *evidence.Data {
		return e.Members[slices.IndexFunc(e.Members, func(other *evidence.Member) bool { return other.Name == m.Name })].Data
	}
	for _, m := range newSide {
		if d := dataOf(m); d.Log.Term(d.Committed()) > oldTerm {
			c.SavedCommit = append(c.SavedCommit, m.Name)
		}
	}
	switch c.Result {
	case tooLate, breached:
		return
	case noAdvice, noSafeWay:
		c.Result, c.Breach = breached, string(c.Result)
		return
	}
	named := slices.Concat(diagnose.Of(e).Copies[0].Writes.Keys, putKey.FindAllString(strings.Join(c.Advice, " "), -1))
	has := keysOf(s.running()[0])
	for _, key := range s.Acknowledged {
		if has[key] == "" && !slices.Contains(named, key) {
			c.Result, c.Breach = breached, "the report does not name the lost put "+key
		}
	}
}

var putKey = regexp.MustCompile(`\bw\d+\b`)
