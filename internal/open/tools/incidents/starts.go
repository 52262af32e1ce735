//go:build linux

package main

import (
	"bytes"
	"log"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"raftviz/internal/open/tools/etcdtest"
)

// This file has the faults that show when a member starts.

// shutDown stops the victim, to prepare a fault.
func (in *injector) shutDown() {
	defer in.begin("prepare")()
	if in.victim.Signal(syscall.SIGTERM); !in.victim.Ends(time.Minute) {
		in.victim.Kill() // A member of 3.4 can hang while it is cut off.
	}
	in.sleep(0.5, 2)
}

// failToStart starts the victim up to three times, and checks that it exits. repair is nil if the fault stays.
func (in *injector) failToStart(kind string, repair func(), flags ...string) {
	end := in.begin(kind)
	for range 1 + in.random.IntN(3) {
		if in.victim.Start(flags...); !in.victim.Ends(30 * time.Second) {
			log.Fatalf("%s runs in spite of %s", in.victim.Name, kind)
		}
		in.sleep(1, 2)
	}
	if repair != nil && in.random.IntN(3) == 0 {
		repair()
		in.victim.Start()
		end()
	}
}

func (in *injector) wrongFlag() {
	in.shutDown()
	in.failToStart("wrong-flag", func() {}, oneOf(in.random,
		"--max-snapshot=3", "--heartbeat-interval=500", "--election-timeout=1s", "--listen-client-urls=127.0.0.1", "--auto-compaction-retention=often"))
}

func (in *injector) addressInUse() {
	in.shutDown()
	l := must(net.Listen("tcp", strings.TrimPrefix(in.victim.ClientURL(), "http://")))
	in.failToStart("address-in-use", func() { l.Close() })
}

func (in *injector) noPermission() {
	in.shutDown()
	m := in.victim
	if os.Getuid() == 0 { // root may open every file.
		const nobody = 65534
		m.User = &syscall.Credential{Uid: nobody, Gid: nobody}
		check(filepath.WalkDir(m.Path(), func(path string, _ os.DirEntry, _ error) error { return os.Chown(path, nobody, nobody) }))
		check(os.Chmod(in.Dir, 0o755))
	}
	path := oneOf(in.random, m.Path(), m.Path(database), m.Path(firstWAL))
	repair := func() { check(os.Chmod(path, 0o700)) }
	defer repair() // The directory must be removable.
	check(os.Chmod(path, 0))
	in.failToStart("no-permission", repair)
}

// lockedDatabase holds the lock, as a second etcd does. The member waits for it, and says so after 10 s.
func (in *injector) lockedDatabase() {
	in.shutDown()
	fd := must(syscall.Open(in.victim.Path(database), syscall.O_RDWR|syscall.O_CLOEXEC, 0))
	check(syscall.Flock(fd, syscall.LOCK_EX))
	end := in.begin("locked")
	in.victim.Start()
	if in.sleep(11, 13); !in.lasting {
		check(syscall.Close(fd))
		end()
	}
}

// wrongCertificate names a file that is missing, or that is no certificate.
func (in *injector) wrongCertificate() {
	in.shutDown()
	if in.random.IntN(2) == 0 {
		check(os.WriteFile(filepath.Join(in.Dir, "server.pem"), []byte("empty\n"), 0o644))
	}
	in.failToStart("wrong-certificate", func() {}, "--cert-file=server.pem", "--key-file=server.pem",
		"--listen-client-urls="+strings.Replace(in.victim.ClientURL(), "http", "https", 1))
}

func (in *injector) expireCertificate()  { in.startWithCertificate(etcdtest.Expired) }
func (in *injector) foreignCertificate() { in.startWithCertificate(etcdtest.Foreign) }

// startWithCertificate restarts the victim, because open connections outlast their certificate.
func (in *injector) startWithCertificate(kind etcdtest.Certificate) {
	in.shutDown()
	in.victim.SetCertificate(kind)
	end := in.begin("peer-certificate")
	in.victim.Start()
	if in.sleep(7, 12); !in.lasting {
		in.victim.SetCertificate(etcdtest.Valid)
		end()
	}
}

// moveWithoutUpdate starts the victim with another peer URL than the cluster has for it.
func (in *injector) moveWithoutUpdate() {
	m, id := in.victim, in.await(in.victim)
	in.shutDown()
	m.Moved = true
	end := in.begin("peer-url")
	m.Start()
	if in.sleep(7, 12); !in.lasting {
		retry(func() error { return in.leader().MovePeerURL(m, id) })
		end()
	}
}

// joinTooOld replaces the victim by a member whose version is older than that of the cluster.
func (in *injector) joinTooOld() {
	m, id := in.victim, in.await(in.victim)
	in.shutDown()
	in.remove(m, id)
	check(os.RemoveAll(m.Path()))
	m.Version = etcdtest.NextVersion(m.Version, -1)
	end := in.begin("add")
	in.add(m, false)
	end()
	in.failToStart("too-old", nil, "--initial-cluster-state=existing")
}

func (in *injector) damage() {
	in.shutDown()
	if in.random.IntN(2) == 0 {
		edit(in.victim.Path(firstWAL), func(data []byte) { data[bytes.Index(data, []byte("value-"))]++ })
	} else {
		edit(in.victim.Path(database), func(data []byte) { clear(data[oneOf(in.random, 0, 2*os.Getpagesize()):]) })
	}
	in.failToStart("damage", nil)
}

// wipe and oldCopy use a follower, because only a leader that remembers its acknowledgements makes it panic.
func (in *injector) wipe() {
	in.victim = in.follower()
	in.shutDown()
	check(os.RemoveAll(in.victim.Path()))
	in.failToStart("lose-data", nil, "--initial-cluster-state="+oneOf(in.random, "new", "existing"))
}

func (in *injector) oldCopy() {
	in.victim = in.follower()
	m := in.victim
	in.shutDown()
	check(os.CopyFS(m.Path()+".old", os.DirFS(m.Path())))
	m.Start()
	in.await(m)
	in.sleep(3, 5)
	in.shutDown()
	check(os.RemoveAll(m.Path()))
	check(os.Rename(m.Path()+".old", m.Path()))
	in.failToStart("lose-data", nil)
}

func (in *injector) startRemoved() {
	id := in.await(in.victim)
	in.shutDown()
	in.remove(in.victim, id)
	in.begin("start-removed")
	in.victim.Start()
}

// otherCluster starts a member of a new cluster at the victim's address.
func (in *injector) otherCluster() {
	in.shutDown()
	check(os.RemoveAll(in.victim.Path()))
	in.begin("other-cluster")
	in.victim.Start(oneOf(in.random, "--initial-cluster-token=other", etcdtest.InitialCluster(in.victim)))
}

const (
	database = "member/snap/db"
	firstWAL = "member/wal/0000000000000000-0000000000000000.wal"
)

func edit(path string, change func([]byte)) {
	data := must(os.ReadFile(path))
	change(data)
	check(os.WriteFile(path, data, 0o600))
}
