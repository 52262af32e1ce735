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
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"raftviz/cluster/evidence/internal/etcdtest"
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
	s := &site{into: into, random: random, recording: recording{
		Version: etcdtest.Versions[1+seed%3], Fault: fault.name, Repair: choices[random.IntN(len(choices))], NoStrictCheck: random.IntN(8) == 0,
	}}
	flags := []string{"--unsafe-no-fsync", fmt.Sprint("--snapshot-count=", []int{20, 20, 10_000}[random.IntN(3)])}
	s.Cluster = etcdtest.New(etcdtest.Config{Programs: programs, Version: s.Version, Dir: dir, Number: 50_000 + seed%12_000, Flags: flags, Fatal: log.Panic},
		[]string{"alpha", "beta", "gamma", "delta", "epsilon"}[:[]int{3, 3, 3, 5}[random.IntN(4)]]...)
	defer s.clean()
	order := random.Perm(len(s.Members()))
	s.victim, s.other = s.Members()[order[0]], s.Members()[order[1]]
	s.start()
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
	}
	s.Script = s.script()
	p := s.rehearse(into)
	check(os.WriteFile(filepath.Join(into, "plan.sh"), []byte(p.String()), 0o644))
	s.Steps = p.steps
	s.runPlan()
	s.tryUnusable(p.Unusable)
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

// service does for each step what systemd does on a host. PID is a process from before the repair, 0 for none.
const service = `set -e
etcd() {
	"$PROGRAMS/etcd" "$@" >>"$DATA_DIR.log" 2>&1 &
	echo $! >"$DATA_DIR.pid"
	wait $! || true
	rm "$DATA_DIR.pid"
}
stop() {
	if test -e "$DATA_DIR.pid"; then PID=$(cat "$DATA_DIR.pid"); fi
	if test "$PID" = 0; then return; fi
	kill "$PID" || true
	for i in $(seq 60); do kill -0 "$PID" || return 0; sleep 0.5; done
	kill -9 "$PID"; sleep 1
}
`

// runPlan runs all steps, also after one has failed, as the rehearsal did.
func (s *site) runPlan() {
	// The guard ends its process group when its input ends, also if this program is killed.
	guard := exec.Command("sh", "-c", "read _; kill -9 0")
	guard.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	input := must(guard.StdinPipe())
	check(guard.Start())
	defer guard.Wait()
	defer input.Close()

	programs := filepath.Join(s.Programs, s.Version)
	env := []string{"PROGRAMS=" + programs, "PATH=" + programs + ":" + os.Getenv("PATH"), "BACKUP=copies", "STOP=stop", "FROM=../backup/member"}
	hosts := maps.Clone(s.Hosts)
	hosts["7"], hosts["8"] = s.NewMember("n7").Name, s.NewMember("n8").Name
	for id, name := range hosts {
		env = append(env, "PEER_URL_"+id+"="+s.host(name).PeerURL(), "CLIENT_URL_"+id+"="+s.host(name).ClientURL())
	}
	output := must(os.Create(filepath.Join(s.Dir, "plan.log")))
	defer output.Close()
	s.Works = true
	for i, step := range s.Steps {
		m := s.host(step.Host)
		if step.UnlessRunning && s.runs(m) {
			step.Commands = ""
		}
		const checkFailed = 99
		cmd := exec.Command("sh", "-c", fmt.Sprintf("%s%stest $? = 0\n{ %s} || exit %d", service, step.Commands, step.Check, checkFailed))
		cmd.Dir, cmd.Stdout, cmd.Stderr = s.Dir, output, output
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: guard.Process.Pid}
		cmd.Env = append(slices.Clip(env), "DATA_DIR="+m.Name, fmt.Sprint("PID=", m.PID()),
			"FLAGS=--unsafe-no-fsync --listen-peer-urls="+m.PeerURL()+" --listen-client-urls="+m.ClientURL())
		err := cmd.Run()
		fmt.Fprintf(output, "== step %d: %v\n", i+1, err)
		if s.Works = s.Works && err == nil; err != nil && cmd.ProcessState.ExitCode() != checkFailed && step.isRequest() {
			s.Real.Refused = append(s.Real.Refused, i+1)
		}
	}
	time.Sleep(8 * time.Second)
	s.observe()
}

// observe asks the members that run.
func (s *site) observe() {
	real := &s.Real
	real.Keys = map[string]map[string]string{}
	var leader *member
	for _, m := range s.Members() {
		if !s.runs(m) {
			continue
		}
		real.Running = append(real.Running, m.Name)
		status, err := m.Ctl("endpoint", "status", "-w", "fields")
		if err != nil || strings.Contains(status, "\"Leader\" : 0\n") {
			continue
		}
		if line, _ := m.Ctl("endpoint", "status"); strings.Contains(line, ", true, false,") {
			leader = m
		}
		real.Keys[m.Name] = map[string]string{}
		for pair := range slices.Chunk(strings.Fields(must(m.Ctl("get", "", "--prefix", "--consistency=s"))), 2) {
			real.Keys[m.Name][pair[0]] = pair[1]
		}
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
	for _, name := range real.Running {
		s.Works = s.Works && strings.Contains(members, s.host(name).PeerURL()) && maps.Equal(real.Keys[name], real.Keys[leader.Name])
	}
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
	const reserve, maxBytes = 32 << 10, 4 << 20
	for _, path := range must(filepath.Glob(filepath.Join(from, "member/*/*"))) {
		if strings.HasSuffix(path, ".tmp") {
			continue
		}
		file := must(os.Open(path))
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
