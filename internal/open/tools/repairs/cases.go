//go:build linux

package main

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"raftviz/internal/open/tools/etcdtest"
)

// repairs has the scripts. VICTIM is the member that the fault hits, OTHER is another voter, and a line with EACH is
// repeated for all members. A member that is down before the repair is stopped first.
var repairs = map[string]string{
	"restart":         "restart EACH",
	"replace":         "stop VICTIM; run 60; remove VICTIM; run 60; add 7",
	"replace-running": "run 60; remove VICTIM; run 60; add 7",
	"replace-learner": "stop VICTIM; run 60; remove VICTIM; run 60; add 7 learner; run 60; promote 7; run 60; transfer 7",
	"replace-disarm":  "stop VICTIM; run 60; remove VICTIM; run 60; add 7; run 60; disarm",
	"add-first":       "stop VICTIM; run 60; add 7; run 60; remove VICTIM",
	"add-learner":     "run 60; add 7 learner",
	"remove-other":    "stop VICTIM; run 60; remove OTHER",
	"force-victim":    "stop EACH; restart VICTIM alone",
	"force-grow":      "stop EACH; restart OTHER alone; run 60; add 7; run 60; add 8",
	"force-then-old":  "stop EACH; restart OTHER alone; run 60; restart VICTIM",
	"wipe":            "stop VICTIM; wipe VICTIM; run 60; restart VICTIM",
	"wipe-running":    "run 60; stop VICTIM; wipe VICTIM; run 60; restart VICTIM",
	"force-running":   "run 60; stop VICTIM; restart VICTIM alone",
	"restore":         "stop VICTIM; run 60; restore VICTIM backup",
	"disarm":          "run 60; disarm",
}

// faults break the cluster. Two of three cases try one of the likely repairs, and the others try any.
var faults = []struct {
	name, likely string
	inject       func(*site)
}{
	{"member-dies", "replace replace-learner add-first remove-other wipe", func(s *site) { s.lose(s.victim) }},
	{"majority-lost", "force-victim replace", func(s *site) {
		s.killUnderLoad()
		for _, m := range s.others() {
			check(os.RemoveAll(m.Path()))
		}
	}},
	{"all-killed", "force-victim force-grow restart", (*site).killUnderLoad},
	{"behind-then-all-killed", "force-victim force-grow force-then-old", func(s *site) {
		s.lose(s.victim)
		s.killUnderLoad()
	}},
	{"bad-database", "force-victim restart replace", (*site).damageDatabase},
	{"no-database", "force-victim restart", func(s *site) {
		s.victim.Kill()
		check(os.Remove(s.victim.Path("member/snap/db")))
		if s.random.IntN(2) == 0 {
			check(os.WriteFile(s.victim.Path("member/snap/db"), nil, 0o600))
		}
	}},
	{"no-snapshot-files", "force-victim restart", func(s *site) {
		s.victim.Kill()
		for _, file := range must(filepath.Glob(s.victim.Path("member/snap/*.snap"))) {
			check(os.Remove(file))
		}
		if s.random.IntN(2) == 0 {
			s.oldDatabase()
		}
	}},
	{"old-copy", "restart replace force-victim restore", func(s *site) {
		s.preferFollower()
		s.victim.Kill()
		check(os.RemoveAll(s.victim.Path()))
		copyFiles(filepath.Join(s.into, "backup"), s.victim.Path())
		if s.random.IntN(2) == 0 && !s.NoStrictCheck {
			s.Restored = s.victim.Name
		}
	}},
	{"learner", "force-victim force-grow add-learner", func(s *site) {
		s.victim = s.add(true)
		s.victim.Start("--initial-cluster-state=existing")
		retry(func() error { return s.victim.Call("kv/range", object{"key": []byte("a"), "serializable": true}, nil) })
		s.write(10)
		s.Close()
	}},
	{"never-started", "replace add-first remove-other restart", func(s *site) { s.victim = s.add(false) }},
	{"nospace", "disarm restart replace", func(s *site) { s.alarm("NOSPACE") }},
	{"corrupt", "replace-disarm replace force-grow", func(s *site) { s.alarm("CORRUPT") }},
	{"different-snapshots", "restart replace force-victim", func(s *site) {
		must(s.other.Ctl("snapshot", "save", "old.db"))
		s.write(20)
		time.Sleep(time.Second) // a snapshot has only what the database has committed
		must(s.other.Ctl("snapshot", "save", "new.db"))
		s.Close()
		for _, m := range s.Members() {
			s.restore(m, map[bool]string{true: "old.db", false: "new.db"}[m == s.victim])
		}
		s.start()
		s.put(s.other)
	}},
	{"restored-alone", "restart replace force-victim", func(s *site) {
		must(s.other.Ctl("snapshot", "save", "old.db"))
		s.write(10)
		s.Close()
		s.restore(s.victim, "old.db")
	}},
	{"mixed-versions", "force-victim force-grow replace", (*site).upgradeSome},
	{"peer-url-changed", "restart replace force-victim", (*site).moveVictim},
	{"defragmented", "restart replace force-victim", func(s *site) {
		_ = s.other.Call("kv/compaction", object{"revision": 15, "physical": true}, nil)
		for _, m := range s.Members()[s.random.IntN(2):] {
			must(m.Ctl("defrag"))
		}
		s.killUnderLoad()
	}},
	{"heavy-load", "replace replace-learner force-grow", func(s *site) {
		s.loadHeavily()
		s.lose(s.victim)
	}},
	{damagedWALs, "force-victim", (*site).damageOtherWALs},
}

// script returns the lines of the repair.
func (s *site) script() (lines []string) {
	ids := map[string]string{}
	for id, host := range s.Hosts {
		ids[host] = "0x" + id
	}
	text := repairs[s.Repair] + "; run 100"
	if s.victim.PID() == 0 && s.other.PID() != 0 {
		text = "stop VICTIM; " + text
	}
	for line := range strings.SplitSeq(strings.NewReplacer("VICTIM", ids[s.victim.Name], "OTHER", ids[s.other.Name]).Replace(text), "; ") {
		for i, m := range s.Members() {
			if i == 0 || strings.Contains(line, "EACH") {
				lines = append(lines, strings.Replace(line, "EACH", ids[m.Name], 1))
			}
		}
	}
	return lines
}

// put writes a new key.
func (s *site) put(via *member) bool {
	key := fmt.Sprint("w", s.keys.Add(1))
	err := via.Put(key, "v"+key)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.Acknowledged = append(s.Acknowledged, key)
	} else {
		s.Unanswered = append(s.Unanswered, key)
	}
	return err == nil
}

// write sends puts, and between them transactions, deletes and requests about leases, some of which fail.
func (s *site) write(count int) {
	key := func() []byte { return fmt.Append(nil, "k", s.random.IntN(8)) }
	put := func() object {
		return object{"key": key(), "value": fmt.Append(nil, s.random.IntN(3)), "lease": s.random.IntN(4)}
	}
	for range count {
		s.put(s.other)
		route, request := "kv/put", put()
		switch s.random.IntN(9) {
		case 0:
			route, request = "kv/deleterange", object{"key": key(), "range_end": key()}
		case 1, 2:
			route, request = "lease/grant", object{"ID": 1 + s.random.IntN(3), "TTL": 3600}
		case 3:
			route, request = "lease/revoke", object{"ID": 1 + s.random.IntN(3)}
		case 4, 5, 6:
			target, n := s.random.IntN(5), s.random.IntN(3)
			field := []string{"version", "create_revision", "mod_revision", "value", "lease"}[target]
			compare := object{"key": key(), "target": target, "result": s.random.IntN(4), field: []any{n, 15 * n, 15 * n, fmt.Append(nil, n), n}[target]}
			route, request = "kv/txn", object{"compare": []object{compare}, "success": []object{{"request_put": put()}}, "failure": []object{{"request_put": put()}}}
		}
		_ = s.other.Call(route, request, nil)
	}
}

func (s *site) lose(m *member) {
	m.Kill()
	retry(func() error { return s.other.Put("ready", "1") })
	s.write(5 + s.random.IntN(20))
}

func (s *site) killUnderLoad() {
	if s.other.Call("lease/grant", object{"ID": 9, "TTL": 3}, nil) == nil { // it expires after the repair
		_ = s.other.Call("kv/put", object{"key": []byte("short"), "value": []byte("1"), "lease": 9}, nil)
	}
	var clients sync.WaitGroup
	for i := range 8 {
		clients.Go(func() {
			for s.put(s.Members()[i%3]) {
			}
		})
	}
	time.Sleep(time.Duration(50+s.random.IntN(200)) * time.Millisecond)
	s.Close()
	clients.Wait()
}

// loadHeavily writes enough for several segments of the WAL.
func (s *site) loadHeavily() {
	const clients, putsPerClient = 16, 100
	var running sync.WaitGroup
	for i := range clients {
		running.Go(func() {
			via := s.Members()[i%len(s.Members())]
			for range putsPerClient {
				s.put(via)
			}
			retry(func() error { return via.Put("large", strings.Repeat("x", 200_000)) })
		})
	}
	running.Wait()
	retry(func() error { return s.other.Put("large", "x") })
}

func (s *site) restore(m *member, snapshot string) {
	check(os.RemoveAll(m.Path()))
	must(s.Run("etcdutl", "snapshot", "restore", snapshot,
		"--name="+m.Name, "--data-dir="+m.Name, "--initial-advertise-peer-urls="+m.PeerURL(), etcdtest.InitialCluster(s.Members()...)))
}

// upgradeSome leaves a rolling upgrade unfinished. Only the logs show this.
func (s *site) upgradeSome() {
	s.withLogs = true
	m := []*member{s.victim, s.other}[s.random.IntN(2)]
	m.Stop()
	m.Version = etcdtest.NextVersion(m.Version, 1)
	s.restart(m)
	s.write(10)
}

// moveVictim gives the victim another peer URL. If it is stopped first, its own files keep the old one.
func (s *site) moveVictim() {
	id := must(s.victim.Status()).Header.Member
	if s.random.IntN(2) == 0 {
		s.lose(s.victim)
	}
	s.victim.Moved = true
	retry(func() error { return s.other.MovePeerURL(s.victim, id) })
	time.Sleep(time.Second) // until all members know it
	s.lose(s.victim)
}

func (s *site) oldDatabase() {
	check(os.WriteFile(s.victim.Path("member/snap/db"), must(os.ReadFile(filepath.Join(s.into, "backup/member/snap/db"))), 0o600))
}

func (s *site) damageDatabase() {
	s.victim.Kill()
	path, page := s.victim.Path("member/snap/db"), os.Getpagesize()
	db := must(os.ReadFile(path))
	switch s.random.IntN(5) {
	case 0:
		s.oldDatabase()
		return
	case 1:
		clear(db)
	case 2:
		db = db[:3*page]
	default: // a meta page, a page in use or a free page
		clear(db[s.random.IntN(7)*page:][:page])
	}
	check(os.WriteFile(path, db, 0o600))
}

// damageOtherWALs leaves the last writes only in the databases of members that cannot start.
func (s *site) damageOtherWALs() {
	s.lose(s.victim)
	time.Sleep(time.Second) // until the databases have all writes
	s.Close()
	for _, m := range s.others() {
		path := must(filepath.Glob(m.Path("member/wal/*.wal")))[0]
		wal := must(os.ReadFile(path))
		// The checksum covers a value. The last one is left out, because damage there can look like a torn write.
		wal[bytes.Index(wal, []byte("v"+s.Acknowledged[s.random.IntN(len(s.Acknowledged)-1)]))]++
		check(os.WriteFile(path, wal, 0o600))
	}
}

// preferFollower makes sure that the victim does not lead, so that the leader remembers its log.
func (s *site) preferFollower() {
	if status := must(s.victim.Status()); status.Leader == status.Header.Member {
		must(s.victim.Ctl("move-leader", fmt.Sprintf("%x", must(s.other.Status()).Header.Member)))
		s.write(5)
		time.Sleep(time.Second)
	}
}

func (s *site) add(learner bool) *member {
	m := s.NewMember("zeta")
	retry(func() error {
		id, err := s.other.Add(m, learner)
		if err == nil {
			s.Hosts[fmt.Sprintf("%x", id)] = m.Name
		}
		return err
	})
	time.Sleep(time.Second) // until all members know it
	return m
}

func (s *site) alarm(name string) {
	id := fmt.Sprint(must(s.victim.Status()).Header.Member)
	retry(func() error {
		return s.other.Call("maintenance/alarm", object{"action": "ACTIVATE", "alarm": name, "memberID": id}, nil)
	})
	before := len(s.Unanswered)
	s.write(10)
	s.Unanswered = s.Unanswered[:before] // these puts were refused, and the lab must know it
}
