package command

import (
	"slices"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/program"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

var nodeSpecs = []*Spec{
	{
		Name:     "campaign",
		Params:   []Param{{Name: "N", Type: upNode}},
		Summary:  "make a node start an election now",
		Examples: []string{"campaign 2"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return l.Campaign(a.Node("N")) },
	},
	{
		Name:    "forget-leader",
		Params:  []Param{{Name: "N", Type: upNode}},
		Summary: "make a follower forget its leader, so that it can vote at once",
		Help: "This is raft's ForgetLeader, and needs raft 3.7. With CheckQuorum, a follower ignores vote requests for an " +
			"election timeout after the leader's last message. A program that knows that the leader is dead can end this wait.",
		Examples: []string{"forget-leader 2"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, needsOwnNode},
		Run:      func(l *cluster.Lab, a Args) error { return l.ForgetLeader(a.Node("N")) },
	},
	{
		Name: "crash",
		Params: []Param{
			{Name: "N", Type: upNode},
			{Word: "at", Name: "STAGE", Type: aStage, Optional: true, programs: needsStages},
			{Word: "power", Type: yesOrNo, Optional: true, programs: needsDisk},
		},
		Summary: "kill a node's process, now or just before a stage of a Ready",
		Help: `The data in the WAL's buffer is lost. With "power", the machine loses power, so data without an ` +
			`fsync is lost too. With "at", the node crashes when it next reaches STAGE. A Ready skips the stages ` +
			"that have nothing to do. The stages from load-snapshot to load-store belong to the node's start. With async=true, " +
			"send-responses and report-applied take the place of advance.",
		Examples: []string{"crash 2", "crash 2 at save-wal", "crash 2 at send power"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesFault, withPrograms},
		Run:      runCrash,
	},
	{
		Name:    "stop",
		Params:  []Param{{Name: "N", Type: upNode}},
		Summary: "end a node's process in the orderly way, so that no data is lost",
		Help: "The node closes its WAL, which also saves what was in the buffer. In raftexample, this happens when proposeC is closed. " +
			`"crash" ends the process at once, and "restart" starts it again.`,
		Examples: []string{"stop 2"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesFault, needsOwnNode},
		Run:      func(l *cluster.Lab, a Args) error { return l.Stop(a.Node("N")) },
	},
	{
		Name: "restart",
		Params: []Param{
			{Name: "N", Type: offNode},
			{Word: "alone", Type: yesOrNo, Optional: true, programs: needsDisk, fault: true},
			{Word: "slowly", Type: yesOrNo, Optional: true, programs: needsOwnNode},
			{Key: "raft", Name: "3.5|3.7", Type: aVersion, Optional: true, programs: needsOwnNode, Doc: "the version of raft from now on, as in a rolling upgrade"},
			{Key: "index", Name: "INDEX", Type: number(1, cluster.MaxEntries), Optional: true, programs: needsDisk, Doc: "for a member that has never run, the index of the snapshot from which it starts"},
		},
		Summary: "start a node again from its WAL and snapshots",
		Help: `With "slowly", only the first stage of the start runs. "stage" runs the next one, and "ready" all ` +
			"that are left. The stages are load-snapshot, open-wal, read-wal, fill-storage, start-node and load-store. " +
			`The node is up after the last one. With "alone", the node starts as the only member of a new cluster, as with etcd's flag ` +
			"--force-new-cluster. It drops the entries that it does not know to be committed, and removes all other members.",
		Examples: []string{"restart 2", "restart 2 slowly", "restart 2 alone", "restart 2 raft=3.7"},
		traits:   traits{onNodes, Restarts, keepsClock, causesNoFault, withPrograms},
		Run:      runRestart,
		remark:   remarkOnRestart,
	},
	{
		Name:    "restore",
		Params:  []Param{{Name: "N", Type: offNode}, {Name: "DIR", Type: aDirectory}},
		Summary: "replace the files of a node by a copy of a data directory, and start the node",
		Help: "This works in a lab that was started from data directories with `raftviz open --lab`. DIR is another " +
			"data directory of the same member, such as a backup. It is only read.",
		Examples:   []string{"restore 3 /backup/gamma"},
		traits:     traits{onNodes, ownEffect, keepsClock, causesFault, needsDisk},
		ReadsFiles: true,
		Run: func(l *cluster.Lab, a Args) error {
			if d := a["DIR"].(Directory); d.Copy != nil {
				return l.RestartFrom(a.Node("N"), d.Copy)
			}
			return ErrNoDirectories
		},
	},
	{
		Name:    "stall",
		Params:  []Param{{Name: "N", Type: upNode}, {Name: "TICKS", Type: number(1, maxTicks)}, laneParam},
		Summary: "stall a node for some ticks, as on a slow disk or a paused machine",
		Help: "The node stops its timers and its Ready loop, and answers no messages. Messages to it wait. After " +
			"TICKS ticks the node goes on with its old state, and does not know that time has passed. The other " +
			`nodes go on meanwhile. "crash" ends the stall earlier. With async=true, lane=append stalls only the disk, and ` +
			"lane=apply only the state machine. The queue of that thread grows, and raft goes on.",
		Examples: []string{"stall 1 30", "stall 1 30 lane=append"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesFault, withPrograms},
		Run:      runStall,
	},
	{
		Name:    "wipe",
		Params:  []Param{{Name: "N", Type: offNode}},
		Summary: "remove all files of a node that is down",
		Help: `"restart" then starts the node with an empty log. The node has forgotten which entries it ` +
			"acknowledged and for whom it voted. A member must never forget this, and the command shows the " +
			"damage. To replace a member correctly, remove it, and add a new one with an unused ID.",
		Examples: []string{"wipe 2"},
		traits:   traits{onNodes, LosesFiles, keepsClock, causesFault, needsDisk},
		Run:      func(l *cluster.Lab, a Args) error { return l.Wipe(a.Node("N")) },
	},
	{
		Name:    "timeout",
		Params:  []Param{{Name: "N", Type: upNode}, {Name: "TICKS", Type: number(1, 2*cluster.MaxTicks-1)}},
		Summary: "set a node's current randomized election timeout",
		Help: `TICKS must be from E to 2*E-1, where E is the cluster's setting "election". raft chooses from the ` +
			"same range. The timeout is valid until raft chooses the next one.",
		Examples: []string{"timeout 1 12"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return l.SetTimeout(a.Node("N"), a.Int("TICKS")) },
	},
	{
		Name:     "snapshot",
		Params:   []Param{{Name: "N", Type: upNode}},
		Summary:  "make a node take a snapshot and compact its log now",
		Examples: []string{"snapshot 1"},
		traits:   traits{onNodes, TakesSnapshot, keepsClock, causesNoFault, needsOwnNode},
		Run:      func(l *cluster.Lab, a Args) error { return l.Snapshot(a.Node("N")) },
	},
	{
		Name:    "compact",
		Params:  []Param{{Name: "N", Type: upNode}, {Name: "INDEX", Type: number(1, cluster.MaxEntries)}},
		Summary: "remove the entries of a node's log up to an applied index",
		Help: "If the last snapshot is older than INDEX, the node takes a new one first. If a follower needs a removed " +
			"entry, the leader sends it a snapshot.",
		Examples: []string{"compact 1 11"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, needsOwnNode},
		Run:      func(l *cluster.Lab, a Args) error { return l.Compact(a.Node("N"), uint64(a.Int("INDEX"))) },
	},
	{
		Name:    "fail-disk",
		Params:  []Param{{Name: "N", Type: upNode}, {Word: "at", Name: "STAGE", Type: aStage}},
		Summary: "make a node's next write in a stage fail, as on a full disk",
		Help: "The stages that write are save-snapshot, save-wal and trigger-snapshot. In the two snapshot " +
			"stages only the snapshot file fails, because the WAL has allocated its space before. The node stops " +
			`with the error, and acknowledges nothing that it has not saved. "restart" starts it again.`,
		Examples: []string{"fail-disk 2 at save-wal"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesFault, needsDisk},
		Run:      func(l *cluster.Lab, a Args) error { return l.FailDisk(a.Node("N"), a["at"].(view.Stage)) },
	},
	{
		Name:     "violate",
		Params:   []Param{{Name: "RULE", Type: aRule}, {Word: "on", Name: "N", Type: aNode, Optional: true}},
		Summary:  "break a rule of the Ready contract or of Raft, to show the damage",
		Help:     `Without "on", all nodes break the rule, also those that join later.`,
		Examples: []string{"violate send-before-save", "violate no-fsync on 2"},
		traits:   traits{onNodes, BreaksRule, keepsClock, causesNoFault, needsOwnNode},
		Run:      func(l *cluster.Lab, a Args) error { return l.Violate(a["RULE"].(rule.Rule), a.Node("on")) },
	},
	{
		Name:     "obey",
		Params:   []Param{{Name: "RULE", Type: aRule}, {Word: "on", Name: "N", Type: aNode, Optional: true}},
		Summary:  "stop breaking a rule",
		Examples: []string{"obey send-before-save", "obey no-fsync on 2"},
		traits:   traits{onNodes, ObeysRule, keepsClock, causesNoFault, needsOwnNode},
		Run:      func(l *cluster.Lab, a Args) error { return l.Obey(a["RULE"].(rule.Rule), a.Node("on")) },
	},
	{
		Name:    "raftexample",
		Params:  []Param{{Name: "2020|3.6", Type: oneOf("2020", "3.6")}, {Word: "on", Name: "N", Type: aNode, Optional: true}},
		Summary: "run the raftexample of 2020, as in most articles, or that of etcd 3.6",
		Help: "In 2020, a nil on commitC ended the replay, and the WAL was saved before the snapshot. That version breaks the rules " +
			"save-hardstate-before-snapshot, snapshot-record-before-file, wait-for-nil, skip-snapshot-confstate and no-report-snapshot. " +
			`A new cluster runs 3.6. Without "on", all nodes get the version, also those that join later. The version of raft stays the same.`,
		Examples: []string{"raftexample 2020", "raftexample 3.6 on 2"},
		traits:   traits{onNodes, BreaksRule, keepsClock, causesNoFault, needsOwnNode},
		Run: func(l *cluster.Lab, a Args) error {
			return l.SetRaftexample2020(a.Text("2020|3.6") == "2020", a.Node("on"))
		},
	},
	{
		Name: "loop",
		Params: []Param{
			{Name: "N|all", Type: orAll(aNode)}, {Name: "STAGE...", Type: aLoop, Optional: true, Default: view.EmptyLoop},
			{Key: "schedule", Name: "NUMBER", Type: number(0, maxSchedule), Optional: true, Doc: "runs the goroutines of a Go file in one of the orders of loop check; 0 is the usual one"},
			{Word: "strict", Type: yesOrNo, Optional: true, Doc: "refuses a Go file where loop check cannot decide"},
			{Word: "large", Type: yesOrNo, Optional: true, Doc: "lets the limits of a Go file grow with its Readies, as in the large tasks of loop check"},
		},
		Summary: "choose which stages a node runs for each Ready, and in which order",
		Help: "The node never runs a stage that you leave out. Without advance, raft 3.5's RawNode returns the same Ready again, and the " +
			"node processes it again at each tick. raftexample uses raft.Node, which would return no further Ready. With an " +
			"empty loop, the node never asks raft for a Ready. If a stage needs the result of a missing stage, the node stops. " +
			`"default" is the usual loop. A restart keeps the loop. "all" includes the nodes that join later. The name of a file ending in .go is a loop in Go: ` +
			`see "raftviz loop". The command reads the file each time you give it. Replays and saved sessions keep that text.`,
		Examples: []string{"loop 1 send save-wal advance", "loop all", "loop all default"},
		traits:   traits{onNodes, SetsLoop, keepsClock, causesNoFault, needsOwnNode},
		Run:      runLoop,
	},
}

const maxSchedule = 1_000_000

func runLoop(l *cluster.Lab, a Args) error {
	var o program.Options
	o.Schedule, _ = a["schedule"].(int) // Args that a program has made can lack these
	o.Strict, _ = a["strict"].(bool)
	o.Large, _ = a["large"].(bool)
	if file, ok := a["STAGE..."].(goFile); ok {
		o.Source = a.pin().Source
		return l.SetProgramWith(string(file), a.Node("N|all"), o)
	}
	if o != (program.Options{}) {
		return say.Errorf("loop: schedule=, \"strict\" and \"large\" need a Go file")
	}
	return l.SetLoop(a["STAGE..."].(view.Loop), a.Node("N|all"))
}

// goFile is the path of a Go file that has a Ready loop.
type goFile string

// LoopText returns the stages of a loop, or the path of a Go file, as the command "loop" reads them.
func LoopText(loop string) string {
	if IsLoopFile(loop) {
		return Quote(loop)
	}
	return loop
}

// IsLoopFile reports whether the command "loop" reads this word as the path of a Go file.
func IsLoopFile(word string) bool { return strings.HasSuffix(word, ".go") }

// aLoop is the stages of a Ready loop, "save-wal send advance", or a Go file.
var aLoop = &Type{
	allowed: say.New("%s; or default, or empty, or a Go file", say.Join(view.Stages(), ", ")),
	zero:    view.EmptyLoop,
	asTyped: true,
	read: func(words []string) (any, int, error) {
		if IsLoopFile(words[0]) {
			return goFile(words[0]), 1, nil
		}
		loop, err := view.ParseLoop(words)
		return loop, len(words), err
	},
	write: func(value any) string {
		if file, ok := value.(goFile); ok {
			return LoopText(string(file))
		}
		return value.(view.Loop).String()
	},
	candidates: func(_ *view.View, before []string) []string {
		words := say.Each(view.Stages(), view.Stage.String)
		if len(before) == 0 {
			words = append(words, "default", "empty")
		}
		return slices.DeleteFunc(words, func(word string) bool { return slices.Contains(before, word) })
	},
}

// ErrNoDirectories is the error of "restore" in a cluster that was not started from data directories.
var ErrNoDirectories = say.Errorf("restore: this cluster was not started from data directories; raftviz open --lab DIR... starts such a lab")

// Directory is a data directory that a command reads.
type Directory struct {
	Path string
	// Copy is its content. Parse leaves it nil, and package session sets it before the command runs. So the
	// directory is read only once, also if the command is repeated on another branch.
	Copy *cluster.Copy
}

var aDirectory = oneWord(say.Word("a path; quote it if it has spaces"), Directory{},
	func(word string) (Directory, error) {
		if word == "" {
			return Directory{}, say.Errorf("is empty; the path of a data directory is needed")
		}
		return Directory{Path: word}, nil
	},
	func(d Directory) string { return Quote(d.Path) }).keptAsTyped()

func runRestart(l *cluster.Lab, a Args) error {
	restart, index := l.Restart, uint64(a.Int("index"))
	switch alone, slowly := a.Bool("alone"), a.Bool("slowly"); {
	case alone && slowly:
		return say.Errorf("restart: \"alone\" and \"slowly\" cannot be used together")
	case index > 0 && (alone || slowly):
		return say.Errorf("restart: index= cannot be used together with \"alone\" or \"slowly\"")
	case index > 0:
		restart = func(id view.NodeID) error { return l.StartBehind(id, index) }
	case alone:
		restart = l.RestartAlone
	case slowly:
		restart = l.RestartInStages
	}
	if a.Text("raft") == "" {
		return restart(a.Node("N"))
	}
	version, err := view.ParseVersions(a.Text("raft"))
	if err != nil {
		return err
	}
	return l.RestartWith(version[0], a.Node("N"), restart)
}

func runStall(l *cluster.Lab, a Args) error {
	if a.lane() != view.NoLane {
		return l.StallIn(a.Node("N"), a.lane(), a.Int("TICKS"))
	}
	return l.Stall(a.Node("N"), a.Int("TICKS"))
}

func runCrash(l *cluster.Lab, a Args) error {
	if at := a["at"].(view.Stage); at != view.NoStage {
		return l.CrashAt(a.Node("N"), at, a.Bool("power"))
	}
	return l.Crash(a.Node("N"), a.Bool("power"))
}
