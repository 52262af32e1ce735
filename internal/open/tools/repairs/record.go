//go:build linux

package main

import (
	"bytes"
	"fmt"
	"io"
	"log"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"raftviz/internal/open/tools/etcdtest"
)

type (
	member = etcdtest.Member
	object = etcdtest.Object
)

// site is the real cluster of a case.
type site struct {
	*etcdtest.Cluster
	recording
	into          string
	random        *rand.Rand
	victim, other *member
	keys          atomic.Int32
	// withLogs is set if the lab also gets the logs.
	withLogs bool
	// mu guards the lists of keys.
	mu sync.Mutex
}

// record runs the case of a seed. The logs of the members and of the plan stay in into/hosts.
func record(seed int, programs, into string) *recording {
	log.SetPrefix(fmt.Sprintf("seed %d: ", seed))
	dir := filepath.Join(into, "hosts")
	check(os.RemoveAll(into))
	check(os.MkdirAll(filepath.Join(dir, "copies"), 0o700))
	random, fault := rand.New(rand.NewPCG(uint64(seed), 2)), faults[seed%len(faults)]
	choices := strings.Fields(fault.likely)
	if random.IntN(3) == 0 {
		choices = slices.Sorted(maps.Keys(repairs))
	}
	versions := etcdtest.Versions[1:]
	if fault.name == "mixed-versions" {
		versions = versions[:len(versions)-1]
	}
	s := &site{into: into, random: random, recording: recording{
		Version: versions[random.IntN(len(versions))], Fault: fault.name, Repair: choices[random.IntN(len(choices))], NoStrictCheck: random.IntN(8) == 0,
		PeerTLS: random.IntN(3) == 0, Auth: random.IntN(3) == 0,
	}}
	flags := []string{"--unsafe-no-fsync", fmt.Sprint("--snapshot-count=", []int{20, 20, 10_000}[random.IntN(3)])}
	s.Cluster = etcdtest.New(etcdtest.Config{
		Programs: programs, Version: s.recording.Version, Dir: dir, Number: 50_000 + seed%12_000, Flags: flags,
		PeerTLS: s.recording.PeerTLS, Auth: s.recording.Auth, Fatal: log.Panic,
	}, []string{"alpha", "beta", "gamma", "delta", "epsilon"}[:[]int{3, 3, 3, 5}[random.IntN(4)]]...)
	defer s.clean()
	order := random.Perm(len(s.Members()))
	s.victim, s.other = s.Members()[order[0]], s.Members()[order[1]]
	s.start()
	if s.recording.Auth {
		s.other.EnableAuth()
	}
	s.write(5 + random.IntN(15))
	time.Sleep(time.Second)
	copyFiles(s.victim.Path(), filepath.Join(into, "backup"))
	if random.IntN(3) == 0 {
		_ = s.other.Call("kv/compaction", object{"revision": 6}, nil)
	}
	s.write(20 + random.IntN(20))
	fault.inject(s)
	time.Sleep(2 * time.Second) // members that still run write nothing after this
	for _, m := range s.Members() {
		copyFiles(m.Path(), filepath.Join(into, "opened", m.Name))
		if s.withLogs {
			check(os.WriteFile(filepath.Join(into, "opened", m.Name+".log"), must(os.ReadFile(m.Path()+".log")), 0o600))
		}
	}
	s.Script = s.script()
	p := s.rehearse(into)
	check(os.WriteFile(filepath.Join(into, "plan.sh"), []byte(p.String()), 0o644))
	s.Steps = p.steps
	members := s.Members()
	s.runPlan(p.header)
	s.tryUnusable(p.Unusable)
	s.tryRestore(p.restore, members)
	return &s.recording
}

func (s *site) start() {
	s.Hosts = map[string]string{}
	for _, m := range s.Members() {
		m.Start()
	}
	for _, m := range s.Members() {
		retry(func() error { return m.Put("ready", "1") })
		s.Hosts[fmt.Sprintf("%x", must(m.Status()).Header.Member)] = m.Name
	}
}

func (s *site) others() []*member {
	return slices.DeleteFunc(s.Members(), func(m *member) bool { return m == s.victim })
}

func (s *site) host(name string) *member {
	all := s.Members()
	return all[slices.IndexFunc(all, func(m *member) bool { return m.Name == name })]
}

func (s *site) runs(m *member) bool {
	_, err := os.Stat(m.Path() + ".pid")
	return m.PID() != 0 || err == nil
}

// observe asks the members that run.
func (s *site) observe() {
	real := &s.Real
	real.Keys = map[string]map[string]string{}
	var leader *member
	for _, m := range s.Members() {
		if m.RunsElsewhere = s.runs(m); !m.RunsElsewhere {
			continue
		}
		real.Running = append(real.Running, m.Name)
		status, err := m.Status()
		if err != nil || status.Leader == 0 {
			continue
		}
		if status.Leader == status.Header.Member {
			leader = m
		}
		real.Keys[m.Name] = keysOf(m)
	}
	slices.Sort(real.Running)
	if real.Leader = leader != nil; !real.Leader {
		s.Works = false
		return
	}
	_, err := leader.Ctl("put", "probe", "1")
	real.Writable = err == nil
	members, _ := leader.Ctl("member", "list")
	s.Works = s.Works && real.Writable && strings.Count(members, "\n") == len(real.Running)
	revision := func(m *member) string { return rangeOf(m, "ready", "").Header.Revision }
	for _, name := range real.Running {
		m := s.host(name)
		hasSameData := maps.Equal(real.Keys[name], real.Keys[leader.Name]) &&
			etcdtest.Eventually(5*time.Second, func() bool { return revision(m) == revision(leader) })
		s.Works = s.Works && strings.Contains(members, m.PeerURL()) && hasSameData
	}
}

// rangeResponse is etcd's answer to a read.
type rangeResponse struct {
	Header struct{ Revision string }
	KVs    []struct{ Key, Value []byte }
}

// rangeOf reads from the member's own database. A learner answers this too.
func rangeOf(m *member, key, end string) (r rangeResponse) {
	retry(func() error {
		return m.Call("kv/range", object{"key": []byte(key), "range_end": []byte(end), "serializable": true}, &r)
	})
	return r
}

func keysOf(m *member) map[string]string {
	keys := map[string]string{}
	for _, kv := range rangeOf(m, "\x00", "\x00").KVs {
		keys[string(kv.Key)] = string(kv.Value)
	}
	return keys
}

// tryUnusable starts etcd from the files that the lab refuses, because no plan does that.
func (s *site) tryUnusable(names []string) {
	s.Close()
	time.Sleep(time.Second) // until the ports are free
	for _, name := range names {
		m := s.host(name)
		check(os.RemoveAll(m.Path()))
		copyFiles(filepath.Join(s.into, "opened", name), m.Path())
		if m.Start(); m.Ends(10 * time.Second) {
			s.Real.Unusable = append(s.Real.Unusable, name)
		}
	}
}

func (s *site) clean() {
	s.Close()
	for _, f := range must(os.ReadDir(s.Dir)) {
		if !strings.HasSuffix(f.Name(), ".log") {
			check(os.RemoveAll(filepath.Join(s.Dir, f.Name())))
		}
	}
}

// copyFiles copies a data directory without most of the space that etcd has reserved in its files.
func copyFiles(from, to string) {
	const reserve, maxBytes = 32 << 10, 32 << 20
	for _, path := range must(filepath.Glob(filepath.Join(from, "member/*/*"))) {
		if strings.HasSuffix(path, ".tmp") {
			continue
		}
		file, err := os.Open(path)
		if os.IsNotExist(err) { // a running member has removed it
			continue
		}
		check(err)
		data := must(io.ReadAll(io.LimitReader(file, maxBytes)))
		check(file.Close())
		target := filepath.Join(to, must(filepath.Rel(from, path)))
		check(os.MkdirAll(filepath.Dir(target), 0o700))
		check(os.WriteFile(target, data[:min(len(data), (len(bytes.TrimRight(data, "\x00"))/reserve+2)*reserve)], 0o600))
	}
}

func retry(request func() error) {
	var err error
	etcdtest.Eventually(time.Minute, func() bool {
		err = request()
		return err == nil
	})
	check(err)
}
