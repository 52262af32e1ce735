//go:build linux

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/open/diagnose"
	"raftviz/internal/open/load"
	"raftviz/internal/open/tools/etcdtest"
)

// This file reads the report as an operator does, and runs each command once.

// healthInterval is a little longer than the time for which etcd refuses a change after a member has connected.
const healthInterval = 7 * time.Second

// adviceIn returns the sentences under "to do" in the report about a recording. Their paths are relative to it.
func adviceIn(dir string) (sentences []string) {
	e := must(load.Open(context.Background(), []string{filepath.Join(dir, "opened", "*")}, load.Options{}))
	defer load.Close(e)
	for _, in := range diagnose.Of(e).Folded().Incidents {
		for _, fix := range in.Fix {
			sentences = append(sentences, strings.ReplaceAll(fix.In(e.Names().Printer()), dir+"/", ""))
		}
	}
	return sentences
}

// follower is an operator who follows the report.
type follower struct {
	*scene
	// acted is set once they have changed something. isLeftAlone is set if the report knows no way for their case.
	acted, isLeftAlone bool
	// lacksQuorum is set if the condition of a replacement was false.
	lacksQuorum bool
	// repeatsAdd is set if the report says to repeat a refused `member add`. isTooLate is set if it says that a history is
	// already overwritten.
	repeatsAdd, isTooLate bool
	// mayLose is the number of puts whose loss the report has announced.
	mayLose int
}

// instruction is a kind of sentence. do gets the groups of its pattern.
type instruction struct {
	pattern string
	do      func(f *follower, groups []string) error
}

// instructions has all advice that the faults can cause. Each row that matches a sentence runs.
var instructions = []instruction{
	{`^(first )?keep a copy|^before you change|^do not |^set --|^the advice for all members is above|^later writes can be|^to use its host again`, nil},
	{`^stop the clients now|^if clients have written|^export the lost keys|^write these keys again`, nil},
	{`^keep the data directories of .* Open the copies`, func(f *follower, _ []string) error { f.isLeftAlone = true; return nil }},
	{`^raftviz knows no way to start a cluster with all`, nil},
	{`^(if they have no quorum, .*)?raftviz knows no safe way|^start no member yet|^examine the copy`, func(f *follower, _ []string) error { f.isLeftAlone = true; return nil }},
	{`lost writes: (?:at least )?(\w+)(?:.*; (\d+) more may)?`, (*follower).expectLoss},
	{`^stop ([\w, ]+)$`, (*follower).stop},
	{`^restart (.*), unless it is down`, (*follower).restartRunning},
	{`^wait 10 s`, func(*follower, []string) error { time.Sleep(10 * time.Second); return nil }},
	{`^restart the leader`, (*follower).restartLeader},
	{`^start (\w+), if it does not run|^then start (.*) with the usual flags`, (*follower).startNamed},
	{`^start (.*)\. If their data is lost`, (*follower).startQuorum},
	{`^start each of these members that is down: (.*)\. If one cannot`, (*follower).startOrRemove},
	{`Stop it\. Then, on (\w+),`, (*follower).stop},
	{`on (\w+), move (member/snap/db|all files|these files out of member/snap: .*?\. )(?:.* a copy of (\S+))?`, (*follower).moveFiles},
	{`Then, on (\w+),.* Start it with the usual flags`, (*follower).startNamed},
	{"^if the (?:others have|cluster has) a quorum: remove (.*) with `etcdctl member remove`", (*follower).replace},
	{`^start (\w+) once with (.*)\. When it takes writes, restart it`, (*follower).force},
	{`"unhealthy cluster", wait and repeat`, func(f *follower, _ []string) error { f.repeatsAdd = true; return nil }},
	{`^add (.*) again, one at a time`, (*follower).add},
	{`^stop the clients, and copy the data directory`, func(f *follower, _ []string) error { f.acted, f.isTooLate = true, true; return nil }},
	{"copy (.+) to each host. Run `(?:etcdutl|ETCDCTL_API=3 etcdctl) ([^`]+)`", (*follower).restoreAll},
}

// follow runs the advice of a combination, and notes the result.
func (s *scene) follow(c *combination) {
	f := &follower{scene: s}
	var err error
	for i := 0; i < len(c.Advice) && err == nil && !f.isLeftAlone; i++ {
		err = f.obey(c.Advice[i])
	}
	c.Result = noAdvice
	if f.isLeftAlone {
		c.Result = noSafeWay
	} else if f.acted && err == nil {
		if c.Result = repaired; f.isTooLate {
			c.Result = tooLate
		}
		c.Lost, err = f.verify()
	}
	if err != nil {
		c.Result, c.Breach = breached, err.Error()
	}
}

func (f *follower) obey(sentence string) error {
	if strings.HasPrefix(sentence, "if they have no quorum") && !f.lacksQuorum {
		return nil
	}
	err := fmt.Errorf("unknown advice: %s", sentence)
	for _, in := range instructions {
		groups := regexp.MustCompile(in.pattern).FindStringSubmatch(sentence)
		if groups == nil {
			continue
		}
		if err = nil; in.do != nil {
			err = in.do(f, groups[1:])
		}
		if err != nil {
			break
		}
	}
	return err
}

// verify checks that each running member takes writes, has the same revision, and lacks no more puts than announced.
func (f *follower) verify() (lost int, err error) {
	running := f.running()
	for _, m := range running {
		if !etcdtest.Eventually(30*time.Second, func() bool { return m.Put("ready", "1") == nil }) {
			return 0, fmt.Errorf("%s takes no writes", m.Name)
		}
		lost = max(lost, f.lacking(m))
	}
	agree := func() bool {
		return len(slices.Compact(say.Each(running, func(m *member) string { return rangeOf(m, "ready", "").Header.Revision }))) == 1
	}
	switch {
	case !etcdtest.Eventually(electionTime, agree):
		return lost, errors.New("no member runs, or their revisions differ")
	case lost > f.mayLose:
		return lost, fmt.Errorf("%d puts are lost, but the report says %d", lost, f.mayLose)
	}
	return lost, nil
}

// expectLoss reads "at least N" as N. Only "unknown" allows any loss.
func (f *follower) expectLoss(groups []string) error {
	certain, _ := strconv.Atoi(groups[0])
	perhaps, _ := strconv.Atoi(groups[1])
	if f.mayLose = certain + perhaps; groups[0] == "unknown" {
		f.mayLose = math.MaxInt
	}
	return nil
}

// named returns the members that texts name, by their names or their IDs.
func (f *follower) named(texts ...string) []*member {
	text := strings.Join(texts, " ")
	return slices.DeleteFunc(f.Members(), func(m *member) bool {
		return text != "all members" && !strings.Contains(text, m.Name) && !strings.Contains(text, f.idOf(m))
	})
}

// reachable is named without the lost hosts.
func (f *follower) reachable(texts ...string) []*member {
	return slices.DeleteFunc(f.named(texts...), func(m *member) bool { return slices.Contains(f.lost, m) })
}

// stop kills, as a supervisor does with a member that waits for a quorum and ignores SIGTERM.
func (f *follower) stop(groups []string) error {
	for _, m := range f.named(groups...) {
		if m.Signal(syscall.SIGTERM); !m.Ends(healthInterval) {
			m.Kill()
		}
	}
	f.acted = true
	return nil
}

// launch starts the members that are down. It fails if one of them ends.
func (f *follower) launch(members []*member, flags ...string) error {
	members = slices.DeleteFunc(members, func(m *member) bool { return m.PID() != 0 })
	for _, m := range members {
		m.Start(flags...)
		f.acted = true
	}
	if len(members) > 0 {
		time.Sleep(healthInterval)
	}
	for _, m := range members {
		if m.PID() == 0 {
			return fmt.Errorf("%s does not start", m.Name)
		}
	}
	return nil
}

func (f *follower) startNamed(groups []string) error { return f.launch(f.reachable(groups...)) }

func (f *follower) startQuorum(groups []string) error {
	err := f.startNamed(groups)
	f.isLeftAlone = len(f.reachable(groups...)) < len(f.named(groups...)) && f.leader() == nil
	return err
}

func (f *follower) startOrRemove(groups []string) error {
	_ = f.startNamed(groups) // the advice says what to do then
	for _, m := range f.named(groups...) {
		if m.PID() == 0 && f.leader() != nil {
			if _, err := f.ctl("member", "remove", f.idOf(m)); err != nil {
				return err
			}
		}
	}
	return nil
}

// leader returns the member that leads and takes writes, nil if there is none after some elections.
func (f *follower) leader() (leader *member) {
	etcdtest.Eventually(3*electionTime, func() bool {
		for _, m := range f.running() {
			if s, err := m.Status(); err == nil && s.Leader == s.Header.Member && m.Put("ready", "1") == nil {
				leader = m
			}
		}
		return leader != nil
	})
	return leader
}

func (f *follower) ctl(args ...string) (string, error) {
	f.acted = true
	if leader := f.leader(); leader != nil {
		return leader.Ctl(args...)
	}
	return "", fmt.Errorf("etcdctl %v: no member leads", args)
}

func (f *follower) restartLeader([]string) error {
	leader := f.leader()
	if leader == nil {
		return nil
	}
	return f.restartRunning([]string{leader.Name})
}

func (f *follower) restartRunning(groups []string) error {
	running := slices.DeleteFunc(f.named(groups...), func(m *member) bool { return m.PID() == 0 })
	return cmp.Or(f.stop(groups), f.launch(running))
}

var memberID = regexp.MustCompile(`\(ID (\w+)\)`)

func (f *follower) replace(groups []string) error {
	if f.lacksQuorum = f.leader() == nil; f.lacksQuorum {
		return nil
	}
	for _, id := range memberID.FindAllStringSubmatch(groups[0], -1) {
		if _, err := f.ctl("member", "remove", id[1]); err != nil {
			return err
		}
	}
	return f.add(groups)
}

var initialCluster = regexp.MustCompile(`ETCD_INITIAL_CLUSTER="(.*)"`)

func (f *follower) add(groups []string) error {
	for _, m := range f.reachable(groups...) {
		if !m.Ends(3 * electionTime) {
			return fmt.Errorf("the old process of %s still runs", m.Name)
		}
		var output string
		var err error
		etcdtest.Eventually(time.Minute, func() bool {
			output, err = f.ctl("member", "add", m.Name, "--peer-urls="+m.PeerURL())
			return !f.repeatsAdd || !strings.Contains(output, "unhealthy cluster")
		})
		if err != nil {
			return err
		}
		check(os.RemoveAll(m.Path()))
		time.Sleep(time.Second) // the operator changes to that host
		if err := f.launch([]*member{m}, "--initial-cluster="+initialCluster.FindStringSubmatch(output)[1], "--initial-cluster-state=existing"); err != nil {
			return err
		}
	}
	return nil
}

func (f *follower) force(groups []string) error {
	if err := f.launch(f.reachable(groups[0]), strings.Fields(groups[1])...); err != nil {
		return err
	}
	return f.restartLeader(nil)
}

// moveFiles gets a member, the words for its files, and perhaps the database to copy.
func (f *follower) moveFiles(groups []string) error {
	m, files, lent := f.host(groups[0]), groups[1], groups[2]
	for _, file := range must(os.ReadDir(m.Path("member/snap"))) {
		if files == "all files" || strings.Contains(files, file.Name()) {
			check(os.Remove(m.Path("member/snap", file.Name())))
		}
	}
	if lent == "" {
		return nil
	}
	return os.WriteFile(m.Path("member/snap/db"), must(os.ReadFile(filepath.Join(f.into, lent))), 0o600)
}

func (f *follower) restoreAll(groups []string) error {
	f.Close()
	hosts := f.reachable("all members")
	if err := f.restoreOn(hosts, advice{groups[0], groups[1]}); err != nil {
		return err
	}
	return f.launch(hosts)
}
