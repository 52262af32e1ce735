package repair

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the checks of a plan. A check fails if its step has failed, and only then. So it never concludes from an
// error of etcdctl, and it asks etcd only where there is a quorum: with authentication, each call of etcdctl needs one
// to log in.

const (
	// etcd locks its database for as long as it runs. flock would create a missing file, and it exits with 1 only for a
	// lock that somebody else has.
	database  = `"${DATA_DIR:?}/member/snap/db"`
	isStopped = "{ test ! -e " + database + " ||\n  flock -n " + database + " true; }"
	isRunning = "test -e " + database + " &&\n  { flock -n " + database + " true; test $? = 1; }"

	// keepResult follows a command whose effect nobody can be asked about, and succeeded is its check.
	keepResult = "result=$?"
	succeeded  = `test "${result:?}" = 0`
)

// both joins commands or checks, so that each runs only if the one before it has succeeded. It skips empty ones.
func both(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " &&\n  ")
}

// stopped returns the check that no etcd runs on the host of a member. It needs the member's files if there must be
// some, because a wrong DATA_DIR or a lack of permission would look like a stopped member.
func (w *writer) stopped(id view.NodeID) string {
	isOpened := func(s Source) bool { return s.ID == w.host(id) && s.Log != nil }
	if slices.ContainsFunc(w.r.Sources, isOpened) && !w.empty[w.host(id)] {
		return both("test -d "+memberDir, isStopped)
	}
	return isStopped
}

// started returns the check that a member runs. It also waits for each of the members `with` that serves clients in v.
func (w *writer) started(v *view.View, id view.NodeID, with ...view.NodeID) string {
	serving := v.Where(func(n *view.Node) bool {
		followsLeader := n.Up && n.Lead != 0
		isVoter := followsLeader && slices.Contains(n.Config.Voters, n.ID) // a learner refuses a login
		return isVoter && (n.ID == id || slices.Contains(with, n.ID))
	})
	if slices.Contains(serving, id) {
		return w.serves(v, serving...)
	}
	return both(isRunning, w.serves(v, serving...))
}

// serves returns a check that waits until voters serve clients, "" for no voters. A start can take several of etcd's
// timeouts.
func (w *writer) serves(v *view.View, voters ...view.NodeID) string {
	if len(voters) == 0 {
		return ""
	}
	question := "health"
	if slices.ContainsFunc(voters, func(id view.NodeID) bool { return Alarmed(v.Node(id).KV) != nil }) {
		question = "status" // a member with an alarm is never healthy
	}
	return w.ctl(voters...) + "\\\n  --dial-timeout=60s --command-timeout=60s endpoint " + question
}

// alone returns the check that a member serves clients as the only member of its cluster.
func (w *writer) alone(v *view.View, id view.NodeID) string {
	return both(w.serves(v, id), "test \"$("+w.ctl(id)+"member list |\n  grep -c .)\" = 1")
}

// listed returns a command that prints the line of member id in the list of member via, and fails if there is none.
func (w *writer) listed(via, id view.NodeID) string {
	return w.ctl(via) + "member list |\n  " + w.grepMember(id)
}

// unlisted returns the check that member via answers with a list that lacks member id.
func (w *writer) unlisted(via, id view.NodeID) string {
	return both("members=$("+w.ctl(via)+"member list)", `! echo "$members" | `+w.grepMember(id))
}

func (w *writer) grepMember(id view.NodeID) string {
	return "grep -F -e ', '" + w.peerURLs(id)[0] + ","
}

// ctl returns the beginning of a call of etcdctl. It sets the variable, because etcdctl refuses the flag --endpoints if
// the operator has set the variable too.
func (w *writer) ctl(ids ...view.NodeID) string {
	urls := say.Each(ids, func(id view.NodeID) string { return w.clientURLs(id)[0] })
	return "ETCDCTL_ENDPOINTS=" + strings.Join(urls, ",\\\n") + " etcdctl "
}
