package repair

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// In returns the plan as text for sh. Each line is a comment, or a part of a command.
func (p *Plan) In(printer say.Printer) string {
	w := &writer{Plan: p, printer: printer, replaces: map[view.NodeID]view.NodeID{}, empty: map[view.NodeID]bool{}, variables: hostVariables(p.r.Sources)}
	if p.howToGive != nil {
		w.comment(say.New("There is no plan: %s.", p.Doubt))
		for _, how := range p.howToGive {
			w.comment(how)
		}
		return w.text.String()
	}
	w.prepare()
	for i, a := range p.r.Actions {
		w.action(i, a)
	}
	steps := w.text.String() // the header needs their variables
	w.text.Reset()
	w.header(steps)
	return w.text.String() + steps
}

// header writes the result, and what the operator needs before the first step.
func (w *writer) header(steps string) {
	switch {
	case w.Fails != nil && w.Loss.Discards() != nil, w.Loss.isAvoidable(w.r.Sources):
		w.comment(say.New("DO NOT RUN THIS PLAN: %s.", w.Verdict()))
	case w.Fails != nil:
		w.comment(say.New("DO NOT RUN THIS PLAN."))
		fallthrough
	default:
		w.comment(say.New("The rehearsal of this repair: %s.", w.Verdict()))
	}
	if w.Loss.Discards() != nil {
		w.comment(say.New("`raftviz open --report DIR...` says which data is the newest, and how to keep it."))
	}
	for _, s := range w.r.Sources {
		if w.returnsWithoutFiles(s.ID) {
			w.comment(say.New("%v returns with its old ID but without files, so it forgets its votes and entries. If its files are intact, open them too. Otherwise replace the member.", s.ID))
		}
	}
	for _, a := range w.r.Actions {
		if a.Kind == Force && a.Refused == nil && w.filesBefore(a).NeedsRestore(len(w.r.Sources)-1) {
			w.comment(say.New("Do not run this plan on etcd 3.4, on 3.5 before 3.5.22, or on 3.6.0. They cut entries that %v has applied, so new members can lack writes. Restore its database instead, with `snapshot restore`.", a.Member))
		}
	}
	w.comment(say.New("This holds for the files that were opened. Stop the clients first, because later writes can be lost too. A key with a lease ends unless a client renews the lease."))
	w.comment(say.New("Run one step at a time, and stop if a command or its check fails. Names and URLs come from the files, so read them first. Be root or the owner of the files. Give etcdctl its certificates and its user in ETCDCTL_ variables, and set these variables on each host:"))
	w.declare(steps)
	w.comment(say.New("A running etcd locks its database, so flock shows whether it runs."))
}

// returnsWithoutFiles reports whether a member that has run before the repair starts without files.
func (p *Plan) returnsWithoutFiles(id view.NodeID) bool {
	joins := func(a *Action) bool { return a.Kind == Join && a.Member == id }
	return slices.ContainsFunc(p.r.Actions, joins) && p.r.hasRun(id)
}

func (p *Plan) String() string { return p.In(p.end.Names.Printer()) }

// writer writes the steps of a plan.
type writer struct {
	*Plan
	printer say.Printer
	text    strings.Builder
	steps   int
	// free has the removed members whose hosts are unused. replaces has the one whose host a new member gets.
	free     []view.NodeID
	replaces map[view.NodeID]view.NodeID
	// empty has the hosts whose files were moved away.
	empty map[view.NodeID]bool
	// variables has those that the steps so far can use, and restores is the number of restored folders.
	variables []variable
	restores  int
}

const (
	columns     = 68
	waitForEtcd = "sleep 6" // for an election, and for the 5 s after which etcd counts a connection
)

// prepare copies the files, and brings production into the state with which the lab began.
func (w *writer) prepare() {
	for _, s := range w.r.Sources {
		switch {
		case s.Log == nil && w.r.member(s.ID).Name == "":
		case s.Log == nil:
			w.stop(s.ID, say.New("stop etcd, unless the host is lost; its files were not opened"))
		case !slices.Contains(w.first, s.ID):
			w.stop(s.ID, say.New("stop etcd"))
		case w.restartAll:
			w.stop(s.ID, say.New("stop etcd; this repair needs a restart of all members"))
		}
	}
	for _, s := range w.r.Sources {
		if s.Log != nil {
			w.copy(s.ID)
		}
	}
	for i, id := range w.first {
		check := isRunning
		if i == len(w.first)-1 { // only now can there be a quorum
			check = w.started(w.after(-1), id, w.first...)
		}
		w.start(id, say.New("start etcd, unless it runs"), check)
	}
}

func (w *writer) action(i int, a *Action) {
	id := a.Member
	switch a.Kind {
	case Stop:
		w.stop(id, say.New("stop etcd"))
	case Wipe:
		w.wipe(id)
	case Restore:
		w.restore(a)
	case Start:
		w.start(id, say.New("start etcd"), w.started(w.after(i), id))
	case Force:
		w.force(a)
	case Join:
		w.wipe(id)
		w.start(id, say.New("start etcd without data"), w.started(w.after(i), id), "--initial-cluster="+w.initialCluster(a), "--initial-cluster-state=existing")
	case Failed:
	default:
		w.request(i, a)
	}
	if a.Kind >= Restore && a.Kind <= Join {
		w.empty[w.host(id)] = false
	}
	if a.Refused != nil {
		w.comment(say.New("This fails in the lab: %s", a.Refused))
	}
}

// force starts a new cluster, and at once restarts its member without the flag. With the flag, each later start would
// remove all other members again.
func (w *writer) force(a *Action) {
	id := a.Member
	if slices.Contains(w.first, id) {
		w.copy(id) // the first copy was of a running member
	}
	title := say.New("start a new cluster")
	flags, why := w.filesBefore(a).ForceFlags()
	if why != nil {
		title = say.New("%s. %s", title, why)
	}
	w.start(id, title, w.alone(a.After, id), flags...)
	if a.Refused == nil {
		w.stop(id, say.New("stop etcd, and remove %s from wherever you have put it", strings.Join(flags, " ")))
		w.start(id, say.New("start etcd without %s", strings.Join(flags, " ")), w.serves(a.After, id))
	}
	replaced := slices.Collect(maps.Values(w.replaces))
	w.free = a.Before.Where(func(n *view.Node) bool { return n.ID != id && !slices.Contains(replaced, n.ID) })
}

// filesBefore returns the opened or restored files of the member of an action, nil if it has none.
func (p *Plan) filesBefore(a *Action) *Files { return p.r.lineageUpTo(a.Before.Step).files[a.Member] }

// request writes an action that etcdctl does.
func (w *writer) request(i int, a *Action) {
	id, via := a.Member, a.Via
	voters := runningVoters(a)
	if other := slices.IndexFunc(voters, func(v view.NodeID) bool { return v != id }); via == id && other >= 0 {
		via = voters[other] // a member may stop before it answers its own removal
	}
	hex := fmt.Sprintf("%x", uint64(id))
	if id <= view.MaxNodes {
		hex = `"$(` + w.listed(via, id) + ` | cut -d, -f1)"` // etcd chooses the ID of a new member
	}
	switch a.Kind {
	case Add, AddLearner:
		w.add(i, a, via)
	case Promote:
		w.step(via, say.New("promote %v", id), w.listed(via, id)+" | grep 'false$'", waitForEtcd, w.ctl(via)+"member promote \\\n  "+hex)
	case Remove:
		w.change(a, via, say.New("remove %v", id), w.ctl(via)+"member remove \\\n  "+hex, w.unlisted(via, id))
		if a.Refused == nil {
			w.free = append(w.free, id)
		}
	case Transfer:
		w.step(via, say.New("make %v the leader", id), w.ctl(id)+"endpoint status |\n  grep ', true, false,'", w.ctl(voters...)+"move-leader \\\n  "+hex)
	case Disarm:
		if full(a) {
			w.freeSpace(a, via)
		}
		w.step(via, say.New("end the alarms"), both("alarms=$("+w.ctl(via)+"alarm list)", `test -z "$alarms"`), w.ctl(via)+"alarm disarm")
	}
}

func (w *writer) add(i int, a *Action, via view.NodeID) {
	id := a.Member
	title := say.New("add %v on a new host", id)
	if a.Refused == nil && w.reuseHost(i, id) {
		title = say.New("add %v, with the name and the host of %v", id, w.host(id))
	}
	command := w.ctl(via) + "member add \\\n  --peer-urls=" + strings.Join(w.peerURLs(id), ",")
	if a.Kind == AddLearner {
		command += " --learner"
	}
	w.change(a, via, title, command+" -- "+w.name(id), w.listed(via, id))
}

// change writes a step that adds or removes a member. check needs a quorum. Without one, etcdctl's own result counts.
func (w *writer) change(a *Action, via view.NodeID, title *say.Text, command, check string) {
	commands := []string{waitForEtcd, command}
	if !keepsQuorum(a) {
		commands, check = append(commands, keepResult), succeeded
	}
	if a.Kind == Remove {
		commands = append(commands, waitForEtcd) // the member may have been the leader
	}
	w.step(via, title, check, commands...)
}

// keepsQuorum reports whether a majority of the voters runs after a change, and before a new member starts.
func keepsQuorum(a *Action) bool {
	running, voters := runningVoters(a), slices.Clone(a.Before.Node(a.Via).Config.Voters)
	switch a.Kind {
	case Add:
		voters = append(voters, a.Member)
	case Remove:
		voters = slices.DeleteFunc(voters, func(id view.NodeID) bool { return id == a.Member })
	}
	return (&view.Config{Voters: voters}).Majority(func(id view.NodeID) bool { return slices.Contains(running, id) })
}

// runningVoters returns the voters that run before a request.
func runningVoters(a *Action) []view.NodeID {
	return slices.DeleteFunc(slices.Clone(a.Before.Node(a.Via).Config.Voters), func(id view.NodeID) bool { return !runs(a.Before, id) })
}

// reuseHost gives a new member the host of a removed one that does not start again after action i, and empties it.
func (w *writer) reuseHost(i int, id view.NodeID) bool {
	for k, old := range w.free {
		if w.r.member(w.host(old)).Name != "" && !slices.ContainsFunc(w.r.Actions[i:], func(a *Action) bool { return a.Member == old }) {
			w.replaces[id], w.free = old, slices.Delete(w.free, k, k+1)
			w.wipe(id)
			return true
		}
	}
	return false
}

// host returns the first member that had the host of a member.
func (w *writer) host(id view.NodeID) view.NodeID {
	if old, ok := w.replaces[id]; ok {
		return w.host(old)
	}
	return id
}

func (w *writer) stop(id view.NodeID, title *say.Text) {
	w.step(id, title, w.stopped(id), "${STOP:?}")
}

// start writes a step that starts etcd. It does nothing on a host where etcd runs.
func (w *writer) start(id view.NodeID, title *say.Text, check string, flags ...string) {
	if w.r.NoStrictCheck {
		flags = append(flags, "--strict-reconfig-check=false")
	}
	if HasSeparateWAL(w.r.Sources) {
		flags = append(flags, "--wal-dir="+walDir)
	}
	etcd := strings.Join(append([]string{
		`  etcd ${FLAGS:?} --data-dir="${DATA_DIR:?}" --name=` + w.name(id),
		"--initial-advertise-peer-urls=" + strings.Join(w.peerURLs(id), ","),
		"--advertise-client-urls=" + strings.Join(w.clientURLs(id), ","),
	}, flags...), " \\\n    ") + " &"
	w.step(id, title, check, "if "+isStopped+"; then", etcd, "fi", waitForEtcd)
}

// initialCluster lists all members, as etcd requires of one that joins.
func (w *writer) initialCluster(a *Action) string {
	var all []string
	via := a.Before.Node(a.Before.ClientNode())
	for _, id := range append(a.Before.Where(func(n *view.Node) bool { return n.ID != a.Member && (via == nil || via.Config.Has(n.ID)) }), a.Member) {
		for _, url := range w.peerURLs(id) {
			all = append(all, w.name(id)+"="+url)
		}
	}
	return strings.Join(all, ",")
}

func (w *writer) step(on view.NodeID, title *say.Text, check string, commands ...string) {
	w.steps++
	w.text.WriteString("\n")
	var host any = w.host(on)
	if urls := w.r.member(w.host(on)).PeerURLs; len(urls) > 0 {
		host = say.New("%s (%s)", host, urls[0])
	}
	w.comment(say.New("%d. on %v: %s", w.steps, host, title))
	w.text.WriteString(strings.Join(commands, "\n") + "\n")
	w.comment(say.New("check:"))
	w.text.WriteString(check + "\n")
}

// comment breaks long words too, so that no screen puts a part of a name on a line without "#".
func (w *writer) comment(text *say.Text) {
	for line := range strings.SplitSeq(ansi.Hardwrap(say.WrapHanging(oneLine(text.In(w.printer)), columns, 0), columns, true), "\n") {
		w.text.WriteString("# " + line + "\n")
	}
}
