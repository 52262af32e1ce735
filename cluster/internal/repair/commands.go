package repair

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// In returns the plan as text for sh. Each line is a comment, or a part of a command.
func (p *Plan) In(printer say.Printer) string {
	w := &writer{Plan: p, printer: printer, replaces: map[view.NodeID]view.NodeID{}, empty: map[view.NodeID]bool{}}
	if p.Fails != nil {
		w.comment(say.New("DO NOT RUN THIS PLAN."))
	}
	w.comment(say.New("The rehearsal of this repair: %s.", p.Verdict()))
	w.comment(say.New("This holds for the files that were opened. Stop the clients first, because later writes can be lost too. A key with a lease ends unless a client renews the lease."))
	w.comment(say.New("Run one step at a time, and stop if a command or its check fails. Names and URLs come from the files, so read them first. Give etcdctl its certificates in ETCDCTL_ variables, and set these variables on each host:"))
	w.comment(say.New("  DATA_DIR  the data directory; copy and move a --wal-dir with it"))
	w.comment(say.New("  BACKUP    another directory, with room for the copies"))
	w.comment(say.New("  STOP      a command that stops etcd if it runs, and waits for that"))
	w.comment(say.New("  FLAGS     the other flags of etcd: listen URLs, certificates"))
	w.prepare()
	for i, a := range p.r.Actions {
		w.action(i, a)
	}
	return w.text.String()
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
}

const (
	columns     = 68
	memberDir   = `"${DATA_DIR:?}/member"`
	newBackup   = `copy=$(mktemp -d "${BACKUP:?}/etcd.XXXXXX")`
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
		check := `test -z "$!" || kill -0 "$!"`
		if i == len(w.first)-1 {
			check = cmp.Or(w.health(w.after(-1), w.first...), check)
		}
		w.step(id, say.New("start etcd, unless it runs"), check, w.etcd(id), waitForEtcd)
	}
}

func (w *writer) action(i int, a *Action) {
	id := a.Member
	started := cmp.Or(w.health(w.after(i), id), `kill -0 "$!"`)
	switch a.Kind {
	case Stop:
		w.stop(id, say.New("stop etcd"))
	case Wipe:
		w.wipe(id)
	case Restore:
		w.wipe(id)
		w.step(id, say.New("restore the files; set FROM to the folder member of %s on this host", a.Dir), `diff -r "$FROM" `+memberDir, `cp -a "${FROM:?}" `+memberDir)
	case Start:
		w.step(id, say.New("start etcd"), started, w.etcd(id), waitForEtcd)
	case Force:
		if slices.Contains(w.first, id) {
			w.copy(id) // the first copy was of a running member
		}
		w.step(id, say.New("start a new cluster; use this flag only for this one start"), started, w.etcd(id, "--force-new-cluster"), waitForEtcd)
		replaced := slices.Collect(maps.Values(w.replaces))
		w.free = a.Before.Where(func(n *view.Node) bool { return n.ID != id && !slices.Contains(replaced, n.ID) })
	case Join:
		w.wipe(id)
		w.step(id, say.New("start etcd without data"), started, w.etcd(id, "--initial-cluster="+w.initialCluster(a), "--initial-cluster-state=existing"), waitForEtcd)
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

// request writes an action that etcdctl does.
func (w *writer) request(i int, a *Action) {
	id, via, config := a.Member, a.Via, a.Before.Node(a.Via).Config
	voters := slices.DeleteFunc(slices.Clone(config.Voters), func(id view.NodeID) bool { return !runs(a.Before, id) })
	if other := slices.IndexFunc(voters, func(v view.NodeID) bool { return v != id }); via == id && other >= 0 {
		via = voters[other] // a member may stop before it answers its own removal
	}
	list, hex := w.ctl(via)+"member list", fmt.Sprintf("%x", uint64(id))
	listed := func() string { return list + " |\n  grep -F -e ', '" + w.peerURLs(id)[0] + "," }
	if id <= view.MaxNodes {
		hex = `"$(` + listed() + ` | cut -d, -f1)"` // etcd chooses the ID of a new member
	}
	switch a.Kind {
	case Add, AddLearner:
		title := say.New("add %v; set the variables that end in _%d here and in the later steps", id, id)
		if a.Refused == nil && w.reuseHost(i, id) {
			title = say.New("add %v, with the name and the host of %v", id, w.host(id))
		}
		add, check := w.ctl(via)+"member add \\\n  --peer-urls="+strings.Join(w.peerURLs(id), ","), listed()
		if a.Kind == AddLearner {
			add += " --learner"
		} else if 2*len(voters) <= len(config.Voters)+1 {
			check = w.ctl(via) + "endpoint status" // there is no quorum until the new member runs
		}
		w.step(via, title, check, waitForEtcd, add+" -- "+w.name(id))
	case Promote:
		w.step(via, say.New("promote %v", id), listed()+" | grep 'false$'", waitForEtcd, w.ctl(via)+"member promote \\\n  "+hex)
	case Remove:
		check := "members=$(" + list + ") &&\n  ! echo \"$members\" | grep -F -e ', '" + w.peerURLs(id)[0] + ","
		w.step(via, say.New("remove %v", id), check, waitForEtcd, w.ctl(via)+"member remove \\\n  "+hex, waitForEtcd)
		if a.Refused == nil {
			w.free = append(w.free, id)
		}
	case Transfer:
		w.step(via, say.New("make %v the leader", id), w.ctl(id)+"endpoint status | grep ', true, false,'", w.ctl(voters...)+"move-leader \\\n  "+hex)
	case Disarm:
		if full(a) {
			revision := "revision=$(" + w.ctl(via) + "\\\n  endpoint status -w fields | sed -n 's/^\"Revision\" : //p')"
			w.step(via, say.New("delete all old revisions, and free their space"), w.ctl(voters...)+"endpoint status",
				revision, w.ctl(via)+`compact --physical "$revision"`, w.ctl(voters...)+"--command-timeout=10m defrag")
		}
		w.step(via, say.New("end the alarms"), w.ctl(via)+"endpoint health", w.ctl(via)+"alarm disarm")
	}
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
	w.step(id, title, "! "+w.ctl(id)+"endpoint status", "${STOP:?}")
}

func (w *writer) copy(id view.NodeID) {
	w.step(id, say.New("copy the files"), `ls -l "$copy"/member/*`, newBackup+" &&\n  cp -a "+memberDir+` "$copy"`)
}

func (w *writer) wipe(id view.NodeID) {
	if !w.empty[w.host(id)] {
		w.empty[w.host(id)] = true
		w.step(id, say.New("move old files away, if there are any"), "test ! -e "+memberDir,
			"${STOP:?} && "+newBackup+" &&\n  { test ! -e "+memberDir+` || mv "$DATA_DIR/member" "$copy"; }`)
	}
}

// health returns a check that waits until the members that follow a leader in v serve clients, "" if there are none.
// A start can take several of etcd's timeouts.
func (w *writer) health(v *view.View, ids ...view.NodeID) string {
	serving, check := v.Where(func(n *view.Node) bool { return slices.Contains(ids, n.ID) && n.Up && n.Lead != 0 }), "health"
	if len(serving) == 0 {
		return ""
	}
	for _, id := range serving {
		if n := v.Node(id); !slices.Contains(n.Config.Voters, id) || Alarmed(n.KV) != nil {
			check = "status" // a learner, or a member with an alarm, is never healthy
		}
	}
	return w.ctl(serving...) + "\\\n  --command-timeout=60s endpoint " + check
}

func (w *writer) ctl(ids ...view.NodeID) string {
	flags := say.Each(ids, func(id view.NodeID) string { return "--endpoints=" + w.clientURLs(id)[0] })
	return "etcdctl " + strings.Join(flags, " \\\n  ") + " "
}

func (w *writer) etcd(id view.NodeID, flags ...string) string {
	if w.r.NoStrictCheck {
		flags = append(flags, "--strict-reconfig-check=false")
	}
	return strings.Join(append([]string{
		`etcd ${FLAGS:?} --data-dir="${DATA_DIR:?}" --name=` + w.name(id),
		"--initial-advertise-peer-urls=" + strings.Join(w.peerURLs(id), ","),
		"--advertise-client-urls=" + strings.Join(w.clientURLs(id), ","),
	}, flags...), " \\\n  ") + " &"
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

// name, peerURLs and clientURLs return words for the shell. They are variables if the files do not have the values.
func (w *writer) name(id view.NodeID) string {
	if name := w.r.member(w.host(id)).Name; name != "" {
		return quote(name)
	}
	return fmt.Sprintf(`"${NAME_%d:-%v}"`, id, id)
}

func (w *writer) peerURLs(id view.NodeID) []string {
	return words(w.r.member(w.host(id)).PeerURLs, "PEER_URL", id)
}

func (w *writer) clientURLs(id view.NodeID) []string {
	return words(w.r.member(w.host(id)).ClientURLs, "CLIENT_URL", id)
}

func words(values []string, variable string, id view.NodeID) []string {
	if len(values) == 0 {
		return []string{fmt.Sprintf(`"${%s_%d:?}"`, variable, id)}
	}
	return say.Each(values, quote)
}

var plainWord = regexp.MustCompile(`^[\w@%+=:,./-]+$`)

// quote returns a word for sh, on one line. Control characters become visible text, because a terminal obeys them even
// between quotes.
func quote(s string) string {
	if plainWord.MatchString(s) {
		return s
	}
	return "'" + strings.ReplaceAll(oneLine(s), "'", `'\''`) + "'"
}

func oneLine(s string) string {
	return strings.NewReplacer("\n", `\n`, "\t", `\t`).Replace(say.Printable(strings.ToValidUTF8(s, "?")))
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
