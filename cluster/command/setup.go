package command

import (
	"reflect"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

var setupSpecs = []*Spec{{
	Name:    "cluster",
	Params:  settingParams(),
	Summary: "start a cluster; in a script, only the first command can do this",
	Help: `In a session, the new cluster is on a branch of its own. With "index", the nodes start from a ` +
		`snapshot at that index and term 1, and not from one ConfChange entry per node. "voters" and "learners" ` +
		`set the configuration in that snapshot. Without "voters", all nodes that are not learners are voters. ` +
		`With a list of versions, "raft" starts a mixed cluster. The last version also holds for all further nodes.`,
	Examples: []string{
		"cluster nodes=3 seed=1",
		"cluster nodes=5 seed=42 prevote=true checkquorum=true delay=2",
		"cluster nodes=3 index=10 voters=1,2 learners=3",
		"cluster nodes=3 names=alpha,beta,gamma",
		"cluster nodes=3 checkquorum=true readonly=lease inflight=4",
		"cluster raft=3.7 stepdown=true",
		"cluster raft=3.5,3.7,3.7",
	},
	harm: causesNoFault,
	Run:  func(*cluster.Lab, Args) error { return ErrSecondCluster },
}}

// settingParams returns one argument for each field of cluster.Settings. Each key is the name of
// the field in lower case: see setting.
func settingParams() []Param {
	d := cluster.Defaults()
	params := []Param{
		{Key: "nodes", Type: number(1, view.MaxNodes), Default: d.Nodes, Doc: "number of nodes"},
		{Key: "seed", Type: seed, Default: d.Seed, Doc: "determines all random choices"},
		{Key: "election", Type: number(2, cluster.MaxTicks), Default: d.Election, Doc: "raft's ElectionTick"},
		{Key: "heartbeat", Type: number(1, cluster.MaxTicks-1), Default: d.Heartbeat, Doc: "raft's HeartbeatTick"},
		{Key: "prevote", Type: yesOrNo, Default: d.PreVote, Doc: "raft's PreVote"},
		{Key: "checkquorum", Type: yesOrNo, Default: d.CheckQuorum, Doc: "raft's CheckQuorum"},
		{Key: "snapshot", Type: number(1, cluster.MaxEntries), Default: int(d.Snapshot), Doc: "applied entries between two snapshots"},
		{Key: "catchup", Type: number(0, cluster.MaxEntries), Default: int(d.CatchUp), Doc: "entries before a snapshot that stay in the log"},
		{Key: "delay", Type: number(0, cluster.MaxTicks), Default: d.Delay, Doc: "delay of messages, in ticks"},
		{Key: "index", Name: "INDEX", Type: number(1, cluster.MaxEntries), Doc: "index of the snapshot from which the nodes start"},
		{Key: "names", Name: "alpha,beta", Type: nameList, Doc: "names of nodes 1, 2 and so on, for commands and the screen"},
		{Key: "voters", Name: "1,2", Type: nodeList, Doc: "voters in the snapshot from which the nodes start"},
		{Key: "learners", Name: "3", Type: nodeList, Doc: "learners in the snapshot from which the nodes start"},
		{Key: "msgsize", Type: number(0, cluster.MaxBytes), Default: int(d.MessageSize), Doc: "raft's MaxSizePerMsg, in bytes; 0 means one entry per MsgApp"},
		{Key: "linger", Name: "TICKS", Type: orElse(d.Linger, number(0, cluster.MaxTicks)), Doc: "how long a removed node still runs, in ticks"},
		{Key: "inflight", Name: "MSGS", Type: orElse(d.Inflight, number(1, cluster.MaxInflight)), Doc: "raft's MaxInflightMsgs, the unanswered MsgApps per follower"},
		{Key: "uncommitted", Name: "BYTES", Type: orElse(int(d.Uncommitted), number(0, cluster.MaxBytes)), Doc: "raft's MaxUncommittedEntriesSize; 0 means no limit"},
		{Key: "readonly", Name: "safe|lease", Type: orElse(d.ReadOnly, oneOf(cluster.ReadOnlyOptions...)), Doc: "raft's ReadOnlyOption; lease needs checkquorum=true"},
		{Key: "raft", Name: "3.5|3.7", Type: versionList, Doc: "the version of raft; 3.5 if it is left out"},
		{Key: "noforwarding", Name: "true|false", Type: yesOrNo, Doc: "raft's DisableProposalForwarding"},
		{Key: "committedsize", Name: "BYTES", Type: number(0, cluster.MaxBytes), Doc: "raft's MaxCommittedSizePerReady; 0 means msgsize"},
		{Key: "inflightbytes", Name: "BYTES", Type: number(0, cluster.MaxBytes), Doc: "raft's MaxInflightBytes, at least msgsize; 0 means no limit; needs raft=3.7"},
		{Key: "stepdown", Name: "true|false", Type: yesOrNo, Doc: "raft's StepDownOnRemoval; needs raft=3.7"},
		{Key: "novalidation", Name: "true|false", Type: yesOrNo, Doc: "raft's DisableConfChangeValidation; needs raft=3.7"},
		{Key: "async", Name: "true|false", Type: yesOrNo, Doc: "raft's AsyncStorageWrites: each node has an append thread and an apply thread; needs raft=3.7"},
	}
	for i := range params {
		params[i].Optional = true
	}
	return params
}

// versionList is the version of raft for all nodes, or one for each: "3.7", "3.5,3.7,3.7".
var versionList = oneWord(view.VersionsAllowed(), view.Versions(nil), view.ParseVersions, view.Versions.String).
	withCandidates(func(*view.View) []string { return say.Each(view.AllVersions(), view.RaftVersion.String) })

// aVersion is one version of raft as a text, "" if it is left out.
var aVersion = oneOf(say.Each(view.AllVersions(), view.RaftVersion.String)...)

// ErrSecondCluster is the error for a script that starts a second cluster. Only a session can have
// several clusters.
var ErrSecondCluster = say.Errorf("cluster: there is a cluster already; in a script, only the first command can start one")

// Settings returns the settings of a new cluster from the arguments of the command "cluster".
func Settings(a Args) (s cluster.Settings) {
	for key, value := range a {
		field := setting(&s, key)
		field.Set(reflect.ValueOf(value).Convert(field.Type()))
	}
	return s
}

// Setup returns the cluster command that starts a cluster with the settings s.
func Setup(s cluster.Settings) Command {
	c := Command{Find("cluster"), Args{}}
	for _, p := range c.Spec.Params {
		c.Args[p.Key] = setting(&s, p.Key).Convert(reflect.TypeOf(p.Type.zero)).Interface()
	}
	return c
}

// setting returns the field of s for an argument of the command "cluster". The names differ only in
// case, except for msgsize.
func setting(s *cluster.Settings, key string) reflect.Value {
	if key == "msgsize" {
		key = "MessageSize"
	}
	return reflect.ValueOf(s).Elem().FieldByNameFunc(func(name string) bool { return strings.EqualFold(name, key) })
}
