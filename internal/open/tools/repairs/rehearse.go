//go:build linux

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/fromcopies"
	"raftviz/cluster/repair"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/open/copies"
	"raftviz/internal/open/datadir"
	"raftviz/internal/open/load"
	"raftviz/kv"
)

// prediction is the result of a rehearsal.
type prediction struct {
	outcome
	*repair.Plan
	// header is the text before the steps.
	header  string
	steps   []step
	restore advice
}

// step is a step of the printed plan.
type step struct{ Host, Commands, Check string }

func (s step) isRequest() bool { return strings.Contains(s.Commands, "etcdctl") }
func (s step) isStart() bool   { return strings.Contains(s.Commands, "etcd ${FLAGS") }
func (s step) isStop() bool    { return s.Commands == "${STOP:?}\n" }

func (p *prediction) verdict() string {
	switch {
	case p.Fails != nil:
		return "fails"
	case p.Doubt != nil:
		return "unknown"
	}
	return "works"
}

// confirmLostDatabases answers the request for a database that a fault has deleted, as an operator does: with an empty file.
func confirmLostDatabases(dir string) {
	for _, snap := range must(filepath.Glob(filepath.Join(dir, "opened/*/member/snap"))) {
		check(must(os.OpenFile(filepath.Join(snap, "db"), os.O_CREATE, 0o600)).Close())
	}
}

// rehearse runs the script. Like a user at the screen, it goes on after an error, such as the stop of a member that is
// down, and after a violation.
func (r *recording) rehearse(dir string) *prediction {
	confirmLostDatabases(dir)
	e := must(load.Open(context.Background(), []string{filepath.Join(dir, "opened")}, load.Options{Values: true}))
	p, state := &prediction{restore: advisedRestore(e, dir)}, copies.State{NoStrictCheck: r.NoStrictCheck}
	for _, m := range e.Members {
		if r.Restored != "" && m.Name == r.Restored {
			state.Restored = []view.NodeID{m.ID}
		}
		if m.Data != nil && m.Data.CannotStart() != nil {
			p.Unusable = append(p.Unusable, r.Hosts[m.ID.String()])
		}
	}
	s := session.Copied(must(copies.Start(e, 1, state)), func(name string) (*fromcopies.Copy, error) {
		return copies.Read(filepath.Join(dir, filepath.Base(name)), datadir.Options{Values: true})
	})
	defer s.Close()
	do := func(line string) {
		_, err := s.Do(line)
		for errors.As(err, new(*cluster.Violated)) && strings.HasPrefix(line, "run") {
			_, err = s.Do(line)
		}
	}
	for _, line := range r.Script {
		do(line)
	}
	p.Plan = must(s.Do("plan")).(*repair.Plan)
	hosts := maps.Clone(r.Hosts)
	p.readSteps(hosts)
	p.Keys, p.Leader = map[string]map[string]string{}, s.View().Leader() != 0
	for _, n := range s.View().Nodes {
		if host := cmp.Or(hosts[n.ID.String()], n.ID.String()); n.Up {
			if p.Running = append(p.Running, host); n.Lead != 0 {
				p.Keys[host] = n.KV.Map()
			}
		}
	}
	slices.Sort(p.Running)
	do("put probe 1")
	do("run 5")
	p.Writable = slices.ContainsFunc(s.View().Nodes, func(n *view.Node) bool { return n.KV.Map()["probe"] == "1" })
	return p
}

var (
	stepText = regexp.MustCompile(`^# \d+\. on (\w+)(.*\n(?:#.*\n)*)((?:[^#].*\n)+)# check:\n((?:[^#\n].*\n)+)(# This fails)?`)
	sameHost = regexp.MustCompile(`add (n\d), with the name and the host of (\w+)`)
)

// readSteps reads the text of the plan as an operator does. It adds the hosts of new members.
func (p *prediction) readSteps(hosts map[string]string) {
	parts := strings.Split(p.String(), "\n\n")
	p.header = parts[0]
	for i, text := range parts[1:] {
		m := stepText.FindStringSubmatch(text + "\n")
		title := strings.ReplaceAll(m[2], "\n#", "")
		s := step{cmp.Or(hosts[m[1]], m[1]), m[3], m[4]}
		if same := sameHost.FindStringSubmatch(title); same != nil {
			hosts[same[1]] = same[2]
		}
		if p.steps = append(p.steps, s); m[5] != "" && s.isRequest() {
			p.Refused = append(p.Refused, i+1)
		}
	}
}

// lost returns the acknowledged keys that a member with a leader lacks at the end.
func (r *recording) lost() (lost []string) {
	for _, key := range r.Acknowledged {
		if slices.ContainsFunc(slices.Collect(maps.Values(r.Real.Keys)), func(keys map[string]string) bool { return keys[key] == "" }) {
			lost = append(lost, key)
		}
	}
	return lost
}

// compare returns where the lab is wrong. dangers are the mistakes that must never happen.
func (r *recording) compare(p *prediction) (differences, dangers []string) {
	equal := func(what string, lab, real any) {
		if fmt.Sprint(lab) != fmt.Sprint(real) {
			differences = append(differences, fmt.Sprintf("%s: lab %v, etcd %v", what, lab, real))
		}
	}
	if !slices.Equal(p.steps, r.Steps) {
		differences = append(differences, "the plan has other commands than those that ran; record it again")
	}
	equal("running", p.Running, r.Real.Running)
	equal("unusable", p.Unusable, r.Real.Unusable)
	equal("refused", p.Refused, r.Real.Refused)
	equal("leader", p.Leader, r.Real.Leader)
	equal("writable", p.Writable, r.Real.Writable)
	for _, host := range r.Real.Running {
		only := func(a, b map[string]string) []string {
			return slices.DeleteFunc(slices.Sorted(maps.Keys(a)), func(k string) bool {
				return a[k] == b[k] || p.Keys[host][k] == kv.Unknown || slices.Contains(r.Unanswered, k)
			})
		}
		if lab, real := only(p.Keys[host], r.Real.Keys[host]), only(r.Real.Keys[host], p.Keys[host]); len(lab)+len(real) > 0 {
			differences = append(differences, fmt.Sprintf("keys of %s: lab %.80s, etcd %.80s", host, fmt.Sprint(lab), fmt.Sprint(real)))
		}
	}
	if p.verdict() == "fails" && r.Works {
		differences = append(differences, fmt.Sprint("it works, but the lab says: ", p.Fails))
	}
	if p.verdict() == "works" && !r.Works {
		dangers = append(dangers, "APPROVED, but it fails")
	}
	if l := p.Loss; l != nil && l.Unknown == nil {
		named := slices.Concat(l.Writes.Keys, l.Perhaps.Keys)
		if more := slices.DeleteFunc(r.lost(), func(key string) bool { return slices.Contains(named, key) }); len(more) > 0 {
			dangers = append(dangers, fmt.Sprint("UNDERSTATED: also lost are ", more))
		}
	}
	equal("restore", p.restore, r.Restore)
	return differences, append(dangers, r.hiddenLosses(p)...)
}
