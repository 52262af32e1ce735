//go:build linux

package main

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"raftviz/internal/open/tools/etcdtest"
)

// operator pastes the steps of a plan into sh, and compares each check with what has really happened.
type operator struct {
	*site
	env    []string
	output *os.File
	// group is the process group of all shells, and of the members that they start.
	group int
}

// service does for each step what systemd does on a host. PID is a process from before the repair, 0 for none.
const service = `
etcd() {
	if test -e "$DATA_DIR.pid" || test "$PID" != 0; then : >second-etcd; return; fi
	"$PROGRAMS/etcd" "$@" >>"$DATA_DIR.log" 2>&1 &
	echo $! >"$DATA_DIR.pid"
	wait $!
	rm "$DATA_DIR.pid"
}
runs() { test -e "$DATA_DIR.pid" || { test "$PID" != 0 && kill -0 "$PID"; }; }
stop() {
	runs || return 0
	process=$(cat "$DATA_DIR.pid" || echo "$PID")
	kill "$process"
	for i in $(seq 60); do runs || return 0; sleep 0.5; done
	kill -9 "$process"; sleep 1
}
`

// etcdctl is the program that the plan calls. It notes a failure.
const etcdctl = `#!/bin/sh
"$PROGRAMS/etcdctl" "$@" || { status=$?; : >etcdctl-failed; exit $status; }
`

// runPlan checks the variables with the header, and runs all steps, also after one has failed, as the rehearsal did.
func (s *site) runPlan(header string) {
	// guard kills its process group when its stdin closes. So the plan leaves no process behind, even if this program is killed.
	guard := exec.Command("sh", "-c", "read _; kill -9 0")
	guard.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	input := must(guard.StdinPipe())
	check(guard.Start())
	defer guard.Wait()
	defer input.Close()
	output := must(os.Create(filepath.Join(s.Dir, "plan.log")))
	defer output.Close()

	o := &operator{site: s, env: s.variables(), output: output, group: guard.Process.Pid}
	for _, m := range s.Members() {
		if o.shell(m, "sh", "-c", header) != nil {
			s.WrongChecks = append(s.WrongChecks, "the header needs an unknown variable on "+m.Name)
		}
	}
	s.Works = true
	for i, step := range s.Steps {
		o.run(i+1, step)
	}
	time.Sleep(8 * time.Second)
	s.observe()
}

// variables returns the variables that are the same on all hosts. It adds the hosts of new members.
func (s *site) variables() []string {
	check(os.MkdirAll(filepath.Join(s.Dir, "bin"), 0o700))
	check(os.WriteFile(filepath.Join(s.Dir, "bin", "etcdctl"), []byte(etcdctl), 0o700))
	env := []string{"PATH=" + filepath.Join(s.Dir, "bin") + ":" + os.Getenv("PATH"), "BACKUP=copies", "STOP=stop", "FROM=../backup/member"}
	if s.recording.Auth {
		// Operators often set the endpoints together with the user.
		env = append(env, "ETCDCTL_USER="+etcdtest.Login, "ETCDCTL_ENDPOINTS="+s.other.ClientURL())
	}
	hosts := maps.Clone(s.Hosts)
	hosts["7"], hosts["8"] = s.NewMember("n7").Name, s.NewMember("n8").Name
	for hex, name := range hosts {
		id := fmt.Sprint(must(strconv.ParseUint(hex, 16, 64)))
		env = append(env, "PEER_URL_"+id+"="+s.host(name).PeerURL(), "CLIENT_URL_"+id+"="+s.host(name).ClientURL())
	}
	return env
}

// run runs the check of a step, then its commands, and then the check again.
func (o *operator) run(number int, step step) {
	m := o.host(step.Host)
	wrong := func(text string) { o.WrongChecks = append(o.WrongChecks, fmt.Sprintf("step %d: %s", number, text)) }
	// A check that waits for a member has not passed.
	if o.shell(m, "timeout", "5", "sh", "-c", step.Check) == nil && !o.hasEffect(step, false) {
		wrong("the check passes before the step")
	}
	o.noted("etcdctl-failed")

	const noteFailure = "test $? = 0 || : >step-failed\ntest ! -e etcdctl-failed || : >refused\n"
	err := o.shell(m, "sh", "-c", service+step.Commands+noteFailure+step.Check)
	failed, refused := o.noted("step-failed"), o.noted("refused")
	fmt.Fprintf(o.output, "== step %d: %v\n", number, err)
	switch worked := o.hasEffect(step, !failed && !refused); {
	case worked && err != nil:
		wrong("the check fails, but the step has worked")
	case !worked && err == nil:
		wrong("the check passes, but the step has failed")
	}
	if o.noted("second-etcd") {
		wrong("it starts a second etcd")
	}
	if refused {
		o.Real.Refused = append(o.Real.Refused, number)
	}
	o.Works = o.Works && err == nil && !refused
}

// hasEffect reports whether a host is as a step shall leave it. For a step without a process, succeeded decides.
func (o *operator) hasEffect(step step, succeeded bool) bool {
	switch {
	case step.isStop():
		return !o.runs(o.host(step.Host))
	case step.isStart():
		return o.runs(o.host(step.Host))
	}
	return succeeded
}

// noted reports whether a shell has created a file, and removes it.
func (o *operator) noted(file string) bool { return os.Remove(filepath.Join(o.Dir, file)) == nil }

func (o *operator) shell(m *member, program string, args ...string) error {
	flags := append(m.SecurityFlags(), "--unsafe-no-fsync", "--listen-peer-urls="+m.PeerURL(), "--listen-client-urls="+m.ClientURL())
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = o.Dir, o.output, o.output
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pgid: o.group}
	cmd.Env = append(slices.Clip(o.env), "PROGRAMS="+filepath.Join(o.Programs, m.Version), "DATA_DIR="+m.Name,
		fmt.Sprint("PID=", m.PID()), "FLAGS="+strings.Join(flags, " "))
	return cmd.Run()
}
