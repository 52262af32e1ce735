//go:build linux

package main

import (
	"bytes"
	"errors"
	"os"
	"strings"

	"raftviz/internal/open/tools/etcdtest"
)

// This file has what operators do, rightly or wrongly, and the alarms.

func (in *injector) nothing() { in.sleep(3, 10) }

func (in *injector) defragment() {
	defer in.note("defragment", in.voters)()
	for _, m := range in.voters {
		retry(func() error {
			_, err := m.Ctl("defrag", "--command-timeout=1m")
			return err
		})
		in.sleep(0.2, 1)
	}
}

func (in *injector) moveLeader() {
	from, to := in.leader(), in.follower()
	defer in.note("move-leader", []*member{from, to})()
	check(from.Call("maintenance/transfer-leadership", object{"targetID": in.await(to)}, nil))
}

func (in *injector) upgrade() {
	for _, m := range in.Members() {
		end := in.note("stop", []*member{m})
		m.Stop()
		in.sleep(0.2, 2)
		m.Version = etcdtest.NextVersion(m.Version, 1)
		m.Start()
		in.await(m)
		end()
		in.sleep(2, 4)
	}
}

// replace replaces a member by a new one with the same name and address. It may still run when it is removed.
func (in *injector) replace() {
	id := in.await(in.victim)
	if in.random.IntN(2) == 0 || in.victim == in.leader() {
		in.shutDown()
	}
	in.remove(in.victim, id)
	in.sleep(2, 3)
	in.victim.Stop()
	check(os.RemoveAll(in.victim.Path()))
	in.join(in.victim, false)
}

// grow promotes a learner. It adds one if there is none.
func (in *injector) grow() {
	if len(in.Members()) == len(in.voters) {
		in.join(in.newMember("zeta"), true)
	}
	learner := without(in.Members(), in.voters...)
	defer in.note("promote", learner)()
	retry(func() error {
		return in.leader().Call("cluster/member/promote", object{"ID": in.await(learner...)}, nil)
	})
}

// neverStart adds a voter that never runs, and kills as many members as the cluster could lose before.
func (in *injector) neverStart() {
	m := in.newMember("eta")
	in.note("never-start", []*member{m})
	in.add(m, false)
	in.sleep(2, 6)
	in.takeDown("kill", (*member).Kill, 6, in.voters[:len(in.voters)/2]...)
}

// restore restores all voters from one snapshot. Sometimes a member of the new cluster is killed later.
func (in *injector) restore() {
	must(in.leader().Ctl("snapshot", "save", "backup.db"))
	in.sleep(1, 2)
	end := in.note("restore", in.Members())
	for _, m := range in.Members() {
		m.Stop()
	}
	token := oneOf(in.random, "etcd-cluster", "restored") // With the default token, all IDs stay the same.
	for _, m := range in.voters {
		in.restoreBackup(m, token)
	}
	for _, m := range in.voters {
		m.Start()
	}
	in.await(in.voters...)
	end()
	if in.random.IntN(2) == 0 {
		in.sleep(3, 5)
		in.kill()
	}
}

// restoreOne restores a single follower, which keeps its ID. The leader remembers its acknowledgements, so it panics.
func (in *injector) restoreOne() {
	must(in.leader().Ctl("snapshot", "save", "backup.db"))
	in.victim = in.follower()
	in.shutDown()
	in.restoreBackup(in.victim, "etcd-cluster")
	in.failToStart("restore-one", nil)
}

func (in *injector) restoreBackup(m *member, token string) {
	check(os.RemoveAll(m.Path()))
	must(in.Run("etcdutl", "snapshot", "restore", "backup.db", "--name="+m.Name, "--data-dir="+m.Name,
		etcdtest.InitialCluster(in.voters...), "--initial-cluster-token="+token, "--initial-advertise-peer-urls="+m.PeerURL()))
}

// move gives a member another peer URL, as etcd's manual describes it.
func (in *injector) move() {
	m, id := in.victim, in.await(in.victim)
	defer in.begin("move")()
	m.Moved = true
	retry(func() error { return in.leader().MovePeerURL(m, id) })
	m.Stop()
	in.sleep(0.2, 2)
	m.Start()
	in.await(m)
}

// forceNewCluster recovers from the loss of all other members.
func (in *injector) forceNewCluster() {
	in.lasting = true
	in.takeDown("kill", (*member).Kill, 4, without(in.Members(), in.victim)...)
	in.shutDown()
	defer in.begin("force-new-cluster")()
	in.victim.Start("--force-new-cluster")
	in.await(in.victim)
}

// splitBrain forces a new cluster on a member that is only cut off.
func (in *injector) splitBrain() {
	in.lasting = true
	in.isolate()
	in.shutDown()
	in.note("split-brain", []*member{in.victim}, without(in.Members(), in.victim)...)
	in.victim.Start("--force-new-cluster")
	retry(func() error { return in.victim.Put("side", "minority") })
}

func (in *injector) fillDatabase() {
	end := in.note("fill", in.Members())
	retry(func() error {
		_ = in.leader().Put("large", strings.Repeat("x", 200_000)) // The alarm is the result.
		return in.needAlarm("NOSPACE")
	})
	if in.sleep(2, 4); in.random.IntN(2) == 0 {
		return
	}
	retry(func() error { return in.leader().Call("kv/deleterange", object{"key": []byte("large")}, nil) })
	retry(func() error {
		if err := compact(in.leader()); err != nil && !strings.Contains(err.Error(), "has been compacted") {
			return err
		}
		return nil
	})
	in.defragment() // This leaves out a learner, which then raises the alarm again.
	retry(func() error {
		_, err := in.leader().Ctl("alarm", "disarm")
		return err
	})
	end()
}

// corrupt changes a value in the database of a stopped member.
func (in *injector) corrupt() {
	retry(func() error { return in.victim.Put("canary", "right value") })
	in.shutDown()
	edit(in.victim.Path(database), func(data []byte) { copy(data, bytes.ReplaceAll(data, []byte("right value"), []byte("wrong value"))) })
	in.begin("corrupt")
	in.victim.Start()
	retry(func() error { return in.needAlarm("CORRUPT") })
}

// needAlarm returns an error unless the alarm is active.
func (r *recording) needAlarm(name string) error {
	s, err := r.leader().Status()
	if err == nil && !strings.Contains(strings.Join(s.Errors, " "), name) {
		return errors.New("etcd does not raise the alarm " + name)
	}
	return err
}

func (in *injector) follower() *member { return oneOf(in.random, without(in.voters, in.leader())...) }

func (r *recording) add(m *member, learner bool) {
	var id uint64
	retry(func() (err error) {
		id, err = r.leader().Add(m, learner)
		return err
	})
	r.mu.Lock()
	defer r.mu.Unlock()
	r.truth.Names[hex(id)] = m.Name
}

func (r *recording) join(m *member, learner bool) {
	defer r.note("add", []*member{m})()
	r.add(m, learner)
	m.Start("--initial-cluster-state=existing")
	r.await(m)
}

func (r *recording) remove(m *member, id uint64) {
	defer r.note("remove", []*member{m})()
	retry(func() error {
		err := r.leader().Call("cluster/member/remove", object{"ID": id}, nil)
		if err != nil && strings.Contains(err.Error(), "member not found") { // An earlier request timed out, and took effect.
			return nil
		}
		return err
	})
}
