//go:build linux

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/open/tools/etcdtest"
)

// This file causes two faults at once. follow.go then does what the report says.

// combination is the file outcome.json of such an incident. The files for the report are in the folder "opened" beside it.
type combination struct {
	Version string
	Members int
	// Faults has the name of each fault, and its host.
	Faults []string
	// Cold is set if all members were down meanwhile, and those with a fault started first.
	Cold, WithLogs bool
	// SavedCommit has the members of a second history whose files have a commit index in it.
	SavedCommit []string `json:",omitempty"`
	// Advice has the report's sentences about what to do, and Result what has come of them.
	Advice []string
	Result result
	// Lost counts the acknowledged puts that a member lacks after the repair. Breach says how the advice has failed.
	Lost   int
	Breach string
}

type result string

const (
	noAdvice  result = "no advice"
	noSafeWay result = "no safe way"
	repaired  result = "repaired"
	tooLate   result = "overwritten before the report"
	breached  result = "the advice failed"
)

// scene is the cluster of a combination.
type scene struct {
	*site
	// lost has the hosts that do not come back.
	lost []*member
}

// mishap is a fault of one member. If it changes files, the member is killed before it, and started after it.
type mishap struct {
	name         string
	changesFiles bool
	inject       func(*scene, *member)
}

var mishaps = []mishap{
	{"kill", false, func(_ *scene, m *member) { m.Kill() }},
	{"lost-host", false, func(s *scene, m *member) { m.Kill(); s.lost = append(s.lost, m) }},
	{"removal", false, (*scene).remove},
	{"damaged-wal", true, (*scene).damageWAL},
	{"cut-wal", true, (*scene).cutWAL},
	{"damaged-database", true, func(_ *scene, m *member) { check(os.WriteFile(m.Path("member/snap/db"), make([]byte, 32<<10), 0o600)) }},
	{"old-copy", true, func(_ *scene, m *member) { replaceFiles(m, m.Path()+".old") }},
	{"restore", true, func(s *scene, m *member) { s.restore(m, "backup.db") }},
	{"copy-of-another", true, (*scene).copyAnother},
}

// blow is a mishap with its member.
type blow struct {
	mishap
	*member
}

// combine runs the incident of a seed. 81 seeds in a row have each ordered pair of faults once.
func combine(seed int, programs, version, into string) *combination {
	log.SetPrefix(fmt.Sprintf("%s seed %d: ", version, seed))
	random := rand.New(rand.NewPCG(uint64(seed), 3))
	c := &combination{Version: version, Members: []int{3, 3, 5}[random.IntN(3)], Cold: random.IntN(3) == 0, WithLogs: random.IntN(4) > 0}
	s := newScene(c, seed, programs, into, random)
	defer s.clean()

	order, all := random.Perm(c.Members), s.Members()
	blows := []blow{{mishaps[seed%len(mishaps)], all[order[0]]}, {mishaps[seed/len(mishaps)%len(mishaps)], all[order[1]]}}
	if blows[0].changesFiles && blows[1].changesFiles && random.IntN(4) == 0 {
		blows[1].member = blows[0].member
	}
	s.other = all[order[2]]
	c.Faults = say.Each(blows, func(b blow) string { return b.name + " " + b.Name })
	s.prepare()
	if c.Cold {
		s.strikeCold(blows)
	} else {
		s.strike(blows)
	}
	s.collect(c.WithLogs)
	c.Advice = adviceIn(into)
	s.follow(c)
	return c
}

// newScene empties the folder of a recording, and returns a cluster that does not run yet.
func newScene(c *combination, seed int, programs, into string, random *rand.Rand) *scene {
	dir := filepath.Join(into, "hosts")
	check(os.RemoveAll(into))
	check(os.MkdirAll(dir, 0o700))
	return &scene{site: &site{into: into, random: random, Cluster: etcdtest.New(etcdtest.Config{
		Programs: programs, Version: c.Version, Dir: dir, Number: 40_000 + 2000*slices.Index(etcdtest.Versions, c.Version) + seed%2000,
		Flags: []string{fmt.Sprint("--snapshot-count=", []int{20, 10_000}[random.IntN(2)])}, Fatal: log.Panic,
	}, []string{"alpha", "beta", "gamma", "delta", "epsilon"}[:c.Members]...)}}
}

// prepare starts the cluster, and takes the old copies and the snapshot between its puts.
func (s *scene) prepare() {
	s.start()
	s.puts(10 + s.random.IntN(30))
	time.Sleep(time.Second) // until the databases have all writes
	for _, m := range s.Members() {
		copyFiles(m.Path(), m.Path()+".old")
	}
	must(s.other.Ctl("snapshot", "save", "backup.db"))
	s.puts(30 + s.random.IntN(30))
	time.Sleep(time.Second)
}

// strike causes one fault after the other, while the other members run.
func (s *scene) strike(blows []blow) {
	for _, b := range blows {
		if b.changesFiles {
			b.Kill()
		}
		b.inject(s, b.member)
		if b.changesFiles {
			b.Start()
		}
		s.offerPuts()
	}
}

// strikeCold changes the files while all members are down. Their members start first, so they can elect one of them.
func (s *scene) strikeCold(blows []blow) {
	changesFiles := func(b blow) bool { return b.changesFiles }
	s.strike(slices.DeleteFunc(slices.Clone(blows), changesFiles))
	ran := s.running()
	s.Close()
	var changed []*member
	for _, b := range blows {
		if b.changesFiles {
			b.inject(s, b.member)
			changed = append(changed, b.member)
		}
	}
	for _, group := range [][]*member{slices.Compact(changed), ran} {
		for _, m := range group {
			if m.PID() == 0 {
				m.Start()
			}
		}
		s.offerPuts()
	}
}

// electionTime is enough for an election, and for the end of a member that cannot start.
const electionTime = 4 * time.Second

// offerPuts writes some keys through each member that accepts them.
func (s *scene) offerPuts() {
	time.Sleep(electionTime)
	for _, m := range s.running() {
		for n := 0; n < 5 && s.put(m); n++ {
		}
	}
	time.Sleep(time.Second)
}

func (s *scene) running() []*member {
	return slices.DeleteFunc(s.Members(), func(m *member) bool { return m.PID() == 0 })
}

// collect copies the files of the hosts that are not lost.
func (s *scene) collect(withLogs bool) {
	for _, m := range s.Members() {
		if slices.Contains(s.lost, m) {
			continue
		}
		copyFiles(m.Path(), filepath.Join(s.into, "opened", m.Name))
		if withLogs {
			check(os.WriteFile(filepath.Join(s.into, "opened", m.Name+".log"), must(os.ReadFile(m.Path()+".log")), 0o600))
		}
	}
}

// remove asks for the removal of a member. etcd refuses it if that would lose the quorum.
func (s *scene) remove(m *member) {
	time.Sleep(healthInterval)
	if _, err := s.other.Ctl("member", "remove", s.idOf(m)); err != nil {
		log.Print("the removal is refused")
	}
}

// idOf returns the ID with which a host began.
func (s *scene) idOf(m *member) string {
	for id, name := range s.Hosts {
		if name == m.Name {
			return id
		}
	}
	return ""
}

// changeWAL lets change edit the WAL at a random place. That is behind its first records, and before its last ones.
func (s *scene) changeWAL(m *member, change func(wal []byte, at int) []byte) {
	path := must(filepath.Glob(m.Path("member/wal/*.wal")))[0]
	wal := must(os.ReadFile(path))
	used := len(bytes.TrimRight(wal, "\x00"))
	check(os.WriteFile(path, change(wal[:min(len(wal), used+4096)], used/4+s.random.IntN(used/2)), 0o600))
}

func (s *scene) damageWAL(m *member) {
	s.changeWAL(m, func(wal []byte, at int) []byte {
		copy(wal[at:], "this is damage, and no record")
		return wal
	})
}

func (s *scene) cutWAL(m *member) {
	s.changeWAL(m, func(wal []byte, at int) []byte { return wal[:at] })
}

func (s *scene) copyAnother(m *member) {
	others := slices.DeleteFunc(s.Members(), func(other *member) bool { return other == m || slices.Contains(s.lost, other) })
	replaceFiles(m, others[s.random.IntN(len(others))].Path())
}

func replaceFiles(m *member, from string) {
	check(os.RemoveAll(m.Path()))
	copyFiles(from, m.Path())
}

// tally prints the results of combinations, and reports whether no advice has failed.
func tally(dirs []string) (ok bool) {
	counts := map[string]int{}
	ok = true
	for _, dir := range dirs {
		c := read[combination](dir)
		counts[fmt.Sprintf("%s: %s", c.Version, c.Result)]++
		counts[c.Version+": lose acknowledged puts"] += min(c.Lost, 1)
		if c.Result == breached {
			fmt.Println(dir, c.Faults, c.Breach)
			ok = false
		}
	}
	fmt.Println(string(must(json.MarshalIndent(counts, "", " "))))
	return ok
}
