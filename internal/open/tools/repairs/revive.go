//go:build linux

package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/load"
	"raftviz/internal/open/tools/etcdtest"
)

// This file follows the advice for a member with a whole WAL and a damaged database. The host of the second member is lost,
// and the third member has only files that are older than the newest snapshot.

// past is what has happened to the cluster before and after the old files of the third member were copied.
type past struct {
	name          string
	before, after func(*site)
}

var pasts = []past{
	{"plain", nil, nil},
	{"restored", (*site).restoreAll, nil},
	{"restored-and-old-snapshots-purged", (*site).restoreAll, (*site).purgeSnapshots},
	{"restored-with-auth-and-new-members", func(s *site) { s.restoreAll(); s.other.EnableAuth(); s.addAndRemove() }, (*site).addAndRemove},
	{"restored-with-a-stale-snap-db", (*site).restoreAll, (*site).leaveReceivedDatabase},
	{"wal-purged-before", (*site).purgeWAL, nil},
	{"wal-purged-after", nil, (*site).purgeWAL},
	{"snapshot-received-before", (*site).receiveSnapshot, nil},
	{"snapshot-received-after", nil, (*site).receiveSnapshot},
}

const (
	snapshotCount = 50
	// catchUpEntries is the number of entries that a leader keeps before its snapshot.
	catchUpEntries = 5000
)

// revive runs each past on a version, and reports whether all advice has kept all acknowledged puts.
func revive(programs, into, version string) (ok bool) {
	ok = true
	for i, p := range pasts {
		log.SetPrefix(version + " " + p.name + ": ")
		dir := filepath.Join(into, version+"-"+p.name)
		check(os.RemoveAll(dir))
		check(os.MkdirAll(dir, 0o700))
		s := &site{into: dir, Cluster: etcdtest.New(etcdtest.Config{
			Programs: programs, Version: version, Dir: dir, Number: 62_000 + len(pasts)*slices.Index(etcdtest.Versions, version) + i,
			Flags: []string{"--unsafe-no-fsync", fmt.Sprint("--snapshot-count=", snapshotCount), "--max-snapshots=0"}, Auth: true, Fatal: log.Panic,
		}, "alpha", "beta", "gamma")}
		advised, result, keepsAll := s.tryRevival(p)
		fmt.Printf("%s %s: advised: %t; %s\n", version, p.name, advised, result)
		ok = ok && (keepsAll || !advised)
	}
	return ok
}

// tryRevival follows the report. Without an advice, it tries the same steps, to see whether they were rightly left out.
func (s *site) tryRevival(p past) (advised bool, result string, keepsAll bool) {
	defer s.clean()
	s.victim, s.other = s.host("alpha"), s.host("beta")
	stale := s.host("gamma")
	s.breakAfter(p, stale)
	moved, lent := s.advisedFiles(stale)
	if advised = moved != nil; !advised {
		moved, lent = s.newerFiles(), stale.Path("member/snap/db")
	}
	for _, name := range moved {
		check(os.Remove(s.victim.Path("member/snap", name)))
	}
	if lent != "" {
		check(os.WriteFile(s.victim.Path("member/snap/db"), must(os.ReadFile(lent)), 0o600))
	}
	lost := 0
	for range 2 { // the second start uses the snapshots that the first one has written
		if !s.startsWith(stale) {
			return advised, "alpha does not start", false
		}
		lost = max(lost, s.lacking(s.victim), s.lacking(stale))
		s.Close()
	}
	return advised, fmt.Sprintf("files moved: %d; database copied: %t; puts lost: %d of %d", len(moved), lent != "", lost, len(s.Acknowledged)), lost == 0
}

// breakAfter lets a past happen, and then damages the victim's database and puts the old files of stale back.
func (s *site) breakAfter(p past, stale *member) {
	s.start()
	s.puts(snapshotCount / 2)
	if p.before != nil {
		p.before(s)
	}
	s.puts(snapshotCount * 3 / 2)
	stale.Stop()
	check(os.CopyFS(filepath.Join(s.Dir, "old"), os.DirFS(stale.Path())))
	s.restart(stale)
	s.puts(2 * snapshotCount)
	if p.after != nil {
		p.after(s)
	}
	s.puts(snapshotCount / 2)
	retry(func() error { return s.victim.Put("ready", "1") }) // now its WAL has all acknowledged puts
	s.Close()
	check(os.WriteFile(s.victim.Path("member/snap/db"), make([]byte, 32<<10), 0o600))
	check(os.RemoveAll(stale.Path()))
	check(os.Rename(filepath.Join(s.Dir, "old"), stale.Path()))
}

var olderText = regexp.MustCompile(`move these files out of member/snap: (.+)\. Put a copy of (.+) there as db`)

// advisedFiles reads the report as an operator does. It returns the files to move away, nil for no advice, and the database
// to copy, "" for none.
func (s *site) advisedFiles(stale *member) (moved []string, lent string) {
	e := must(load.Open(context.Background(), []string{s.victim.Path(), stale.Path()}, load.Options{}))
	report := diagnose.Of(e)
	check(os.WriteFile(filepath.Join(s.Dir, "report.log"), []byte(report.String()), 0o644))
	for _, fix := range report.Incidents[0].Fix {
		if m := olderText.FindStringSubmatch(fix.String()); m != nil {
			return strings.Split(m[1], ", "), m[2]
		}
		if strings.Contains(fix.String(), "move all files in member/snap out") {
			for _, f := range must(os.ReadDir(s.victim.Path("member/snap"))) {
				moved = append(moved, f.Name())
			}
		}
	}
	return moved, ""
}

// newerFiles returns the victim's database, and its snapshots that are newer than the database of the stale member.
func (s *site) newerFiles() []string {
	e := must(load.Open(context.Background(), []string{s.host("gamma").Path()}, load.Options{}))
	names := []string{"db"}
	for _, path := range s.snapshots() {
		if indexOf(path) > e.Newest().Applied {
			names = append(names, filepath.Base(path))
		}
	}
	return names
}

func (s *site) snapshots() []string { return must(filepath.Glob(s.victim.Path("member/snap/*.snap"))) }

func indexOf(snapshot string) (index uint64) {
	var term uint64
	must(fmt.Sscanf(filepath.Base(snapshot), "%x-%x.snap", &term, &index))
	return index
}

// startsWith starts the victim and another member. It reports whether the victim stays up until both accept writes.
func (s *site) startsWith(other *member) bool {
	s.victim.Start()
	other.Start()
	retry(func() error {
		if s.victim.PID() == 0 {
			return nil
		}
		return cmp.Or(s.victim.Put("ready", "1"), other.Put("ready", "1"))
	})
	return s.victim.PID() != 0
}

// lacking returns the number of acknowledged puts that a member does not have.
func (s *site) lacking(m *member) (count int) {
	values := map[string]string{}
	for _, kv := range rangeOf(m, "w", "x").KVs {
		values[string(kv.Key)] = string(kv.Value)
	}
	for _, key := range s.Acknowledged {
		if values[key] != "v"+key {
			count++
		}
	}
	return count
}

// puts writes new keys until a number of them is acknowledged.
func (s *site) puts(count int) {
	for range count {
		if !etcdtest.Eventually(time.Minute, func() bool { return s.put(s.other) }) {
			log.Panic("the cluster accepts no writes")
		}
	}
}

func (s *site) restart(m *member, flags ...string) {
	m.Start(flags...)
	retry(func() error { return m.Put("ready", "1") })
}

func (s *site) restoreAll() {
	time.Sleep(time.Second) // a snapshot has only what the database has committed
	must(s.other.Ctl("snapshot", "save", "backup.db"))
	s.Close()
	for _, m := range s.Members() {
		s.restore(m, "backup.db")
	}
	s.start()
}

// purgeSnapshots deletes the victim's old snapshots, as --max-snapshots=1 does after up to 30 s.
func (s *site) purgeSnapshots() {
	all := s.snapshots()
	for _, path := range all[:len(all)-1] {
		check(os.Remove(path))
	}
}

// leaveReceivedDatabase adds the file that remains if a member gets a snapshot and does not use it. It is damaged, so a
// start that used it would fail.
func (s *site) leaveReceivedDatabase() {
	for _, path := range s.snapshots() {
		check(os.WriteFile(s.victim.Path(fmt.Sprintf("member/snap/%016x.snap.db", indexOf(path))), make([]byte, 32<<10), 0o600))
	}
}

func (s *site) addAndRemove() {
	var id uint64
	learner := s.NewMember(fmt.Sprint("learner", len(s.Members())))
	retry(func() (err error) {
		id, err = s.other.Add(learner, true)
		return err
	})
	retry(func() error { return s.other.Call("cluster/member/remove", object{"ID": id}, nil) })
}

// purgeWAL writes until the victim has begun a third file of its WAL, and lets it delete the first one.
func (s *site) purgeWAL() {
	segments := func() []string { return must(filepath.Glob(s.victim.Path("member/wal/*.wal"))) }
	first := segments()[0]
	large := object{"key": []byte("absent" + strings.Repeat("x", 700_000))} // its deletion fills only the WAL
	for len(segments()) < 3 {
		retry(func() error { return s.victim.Call("kv/deleterange", large, nil) })
	}
	s.puts(2 * snapshotCount)
	s.victim.Stop()
	s.restart(s.victim, "--max-wals=1")
	if !etcdtest.Eventually(time.Minute, func() bool { return segments()[0] != first }) {
		log.Panic("the WAL was not purged")
	}
}

// receiveSnapshot stops the victim for so long that the leader must send it a snapshot.
func (s *site) receiveSnapshot() {
	const clients = 32
	s.victim.Stop()
	var running sync.WaitGroup
	for range clients {
		running.Go(func() { s.puts((catchUpEntries + 4*snapshotCount) / clients) })
	}
	running.Wait()
	s.restart(s.victim)
	if !strings.Contains(string(must(os.ReadFile(s.victim.Path()+".log"))), "restored snapshot") {
		log.Panic("the leader has sent no snapshot")
	}
}
