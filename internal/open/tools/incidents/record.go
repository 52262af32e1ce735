//go:build linux

package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"time"

	"raftviz/internal/open/tools/accuracy"
	"raftviz/internal/open/tools/etcdtest"
)

type (
	member = etcdtest.Member
	object = etcdtest.Object
)

// recording is a cluster that is being recorded. If a step fails, the program ends, and the members end with it.
type recording struct {
	*etcdtest.Cluster
	// voters are the members with which the cluster began.
	voters []*member

	mu    sync.Mutex
	truth accuracy.Truth
	// current has the index in truth.States for each member that answered the last request.
	current map[*member]int
}

// record runs the scenario of a seed, and writes the logs and the truth to a new directory.
func record(seed int, programs, into string) {
	random := rand.New(rand.NewPCG(uint64(seed), 1))
	p := planOf(seed, random)
	dir := must(os.MkdirTemp("", fmt.Sprint("incident-", seed, "-")))
	log.SetPrefix(fmt.Sprintf("seed %d (see %s): ", seed, dir))
	r := &recording{
		Cluster: etcdtest.New(etcdtest.Config{
			Programs: programs, Version: p.version, Dir: dir, Number: seed, Flags: p.flags, Proxied: p.proxied,
			PeerTLS: p.peerTLS, Auth: p.auth, Fatal: log.Fatal,
		}, []string{"alpha", "beta", "gamma", "delta", "epsilon"}[:p.voters]...),
		truth: accuracy.Truth{
			Seed: seed, Version: p.version, Flags: p.flags, PeerTLS: p.peerTLS, Auth: p.auth, Upgraded: p.upgraded, Names: map[string]string{},
		},
		current: map[*member]int{},
	}
	go r.watchMachine()
	r.bootstrap(p)
	go r.write()
	go r.read()
	time.Sleep(6 * time.Second)

	// Each scenario has a voter of its own. The leader is preferred, because its faults cause elections.
	victims := slices.Clone(r.voters)
	random.Shuffle(len(victims), func(i, j int) { victims[i], victims[j] = victims[j], victims[i] })
	if i := slices.Index(victims, r.leader()); random.IntN(3) == 0 {
		victims[0], victims[i] = victims[i], victims[0]
	}
	var running sync.WaitGroup
	for i, s := range p.scenarios {
		in := &injector{r, rand.New(rand.NewPCG(random.Uint64(), 1)), victims[i], i == 0 && p.lasting}
		running.Go(func() {
			in.sleep(0, 3)
			s.run(in)
		})
	}
	running.Wait()
	time.Sleep(8 * time.Second) // Elections end, and pending requests time out.
	r.save(into)
	check(os.RemoveAll(dir))
}

func (r *recording) bootstrap(p plan) {
	r.voters = r.Members()
	for _, m := range r.voters[:p.upgraded] {
		m.Version = etcdtest.NextVersion(p.version, 1)
	}
	for _, m := range r.voters {
		m.Start()
	}
	r.await(r.voters...)
	if p.auth {
		r.voters[0].EnableAuth()
	}
	for _, m := range r.voters {
		go r.watch(m)
	}
	r.truth.Ready = time.Now()
	if p.learner {
		r.join(r.newMember("zeta"), true)
	}
}

func (r *recording) newMember(name string) *member {
	m := r.NewMember(name)
	go r.watch(m)
	return m
}

// note writes down that an action begins. It lasts until end is called, or until the recording ends.
func (r *recording) note(kind string, members []*member, others ...*member) (end func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	i := len(r.truth.Actions)
	r.truth.Actions = append(r.truth.Actions, accuracy.Action{Kind: kind, Members: names(members), Others: names(others), Span: accuracy.Span{Begin: time.Now()}})
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.truth.Actions[i].End = time.Now()
	}
}

// save copies the logs and ends the cluster. It keeps the lock, which stops the observers.
func (r *recording) save(into string) {
	check(os.MkdirAll(into, 0o755))
	for _, m := range r.Members() {
		if len(m.Lives()) > 0 {
			text := must(os.ReadFile(m.Path() + ".log"))
			check(os.WriteFile(filepath.Join(into, m.Name+".log"), text, 0o644))
		}
	}
	end := time.Now()
	time.Sleep(500 * time.Millisecond) // The observers must also see an election in the last lines.
	r.mu.Lock()
	t := &r.truth
	t.End = end
	r.Close()
	for i, a := range t.Actions {
		if a.End.IsZero() {
			t.Actions[i].End = t.End
		}
	}
	for _, m := range r.Members() {
		for _, l := range m.Lives() {
			ending := map[syscall.Signal]string{0: "exited", syscall.SIGKILL: "killed", syscall.SIGTERM: "stopped"}[l.Signal]
			if l.End.After(t.End) {
				ending, l.End = "", t.End
			}
			t.Lives = append(t.Lives, accuracy.Life{Member: m.Name, Ending: ending, Span: accuracy.Span{Begin: l.Begin, End: l.End}})
		}
	}
	text := must(json.MarshalIndent(t, "", " "))
	check(os.WriteFile(filepath.Join(into, "truth.json"), text, 0o644))
}

func names(members []*member) (all []string) {
	for _, m := range members {
		all = append(all, m.Name)
	}
	return all
}

func without(all []*member, some ...*member) []*member {
	return slices.DeleteFunc(slices.Clone(all), func(m *member) bool { return slices.Contains(some, m) })
}

// retry repeats a request until it succeeds, as an operator does while the cluster is not healthy.
func retry(request func() error) {
	var err error
	etcdtest.Eventually(time.Minute, func() bool {
		if err = request(); err != nil {
			time.Sleep(500 * time.Millisecond)
		}
		return err == nil
	})
	check(err)
}
