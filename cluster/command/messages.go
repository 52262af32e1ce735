package command

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// whichHelp is the help of the commands that have the argument WHICH.
const whichHelp = say.Word("WHICH is one message, such as #41, or a pattern: 1->3, ->3, 1->3 MsgApp, MsgApp or " +
	"all. A pattern selects every message that matches, the oldest first. ->3 selects all messages to n3. If " +
	"there are none, the command does nothing. With other patterns it then fails.")

var messageSpecs = []*Spec{
	{
		Name:     "deliver",
		Params:   []Param{{Name: "WHICH", Type: which}},
		Summary:  "deliver messages in flight to their receivers, and do nothing else",
		Help:     whichHelp,
		Examples: []string{"deliver #41", "deliver 1->3", "deliver 1->3 MsgApp", "deliver MsgVote", "deliver ->3", "deliver all"},
		guessed:  "send receive recv",
		traits:   traits{onNodes, Delivers, keepsClock, causesNoFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.Deliver(l.Sim, a["WHICH"].(act.Which)) },
	},
	{
		Name:     "drop",
		Params:   []Param{{Name: "WHICH", Type: which}},
		Summary:  "drop messages in flight",
		Help:     whichHelp,
		Examples: []string{"drop #41", "drop 1->3 MsgHeartbeat"},
		guessed:  "lose discard",
		traits:   traits{onNodes, DropsMessages, keepsClock, causesFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.Drop(l.Sim, a["WHICH"].(act.Which)) },
	},
	{
		Name:     "duplicate",
		Params:   []Param{{Name: "WHICH", Type: which}},
		Summary:  "send a copy of messages that are in flight",
		Help:     whichHelp,
		Examples: []string{"duplicate #41", "duplicate MsgApp"},
		guessed:  "dup resend",
		traits:   traits{onNodes, DefersMessages, keepsClock, causesFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.Duplicate(l.Sim, a["WHICH"].(act.Which)) },
	},
	{
		Name:     "delay",
		Params:   []Param{{Name: "WHICH", Type: which}, {Name: "TICKS", Type: number(1, setting.MaxTicks)}},
		Summary:  "set when messages in flight arrive, in ticks from now",
		Help:     whichHelp,
		Examples: []string{"delay #41 3", "delay 1->3 MsgApp 5"},
		guessed:  "hold postpone reorder",
		traits:   traits{onNodes, DefersMessages, keepsClock, causesFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.Delay(l.Sim, a["WHICH"].(act.Which), a.Int("TICKS")) },
	},
	{
		Name: "link",
		Params: []Param{
			{Name: "1->2|all", Type: orAll(aLink)},
			{Key: "delay", Name: "2..5", Type: delayRange, Optional: true},
			{Key: "loss", Name: "10%", Type: percent, Optional: true},
		},
		Summary: "set the delay and the loss of a link from now on",
		Help: "delay is a number of ticks or a range. loss is the percentage of messages that get lost. The seed " +
			"determines what happens to each message. An option that is left out keeps its value. Without options, the " +
			"link is again as at the start of the cluster.",
		Examples: []string{"link 1->2 delay=2..5 loss=10%", "link all delay=3", "link 1->2"},
		guessed:  "latency lag loss slow jitter network net netem",
		traits:   traits{onNodes, SetsLink, keepsClock, causesFault, withPrograms},
		remark:   remarkOnLink,
		Run:      func(l *cluster.Lab, a Args) error { return act.SetLink(l.Sim, linkRule(l, a)) },
	},
	{
		Name:     "cut",
		Params:   []Param{{Name: "1->2", Type: aLink}},
		Summary:  "lose every message that one node sends to another from now on",
		Help:     "Messages that are in flight already still arrive, unless you drop them.",
		Examples: []string{"cut 1->2"},
		guessed:  "block unlink sever",
		traits:   traits{onNodes, ownEffect, keepsClock, causesFault, withPrograms},
		remark:   remarkOnCut,
		Run:      func(l *cluster.Lab, a Args) error { return act.Cut(l.Sim, a["1->2"].(view.Link)) },
	},
	{
		Name:     "mend",
		Params:   []Param{{Name: "1->2", Type: aLink}},
		Summary:  "undo cut",
		Examples: []string{"mend 1->2"},
		guessed:  "unblock uncut",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.Mend(l.Sim, a["1->2"].(view.Link)) },
	},
	{
		Name:    "unreachable",
		Params:  []Param{{Name: "1->2", Type: aLink}},
		Summary: "report to a node's raft that another node is unreachable",
		Help: "rafthttp reports this when it fails to send a message. If the leader has the other node in state " +
			"replicate, it changes the state to probe. The link itself does not change.",
		Examples: []string{"unreachable 1->2"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesFault, withPrograms},
		Run:      func(l *cluster.Lab, a Args) error { return act.ReportUnreachable(l.Sim, a["1->2"].(view.Link)) },
	},
	{
		Name:     "send-snapshot",
		Params:   []Param{{Name: "1->2", Type: aLink}},
		Summary:  "make the leader send a snapshot for which its raft has not asked",
		Help:     "The snapshot has the leader's applied state. The leader's progress changes only when the answer arrives.",
		Examples: []string{"send-snapshot 1->2"},
		guessed:  "install-snapshot",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, needsOwnNode},
		Run:      func(l *cluster.Lab, a Args) error { return act.SendSnapshot(l.Sim, a["1->2"].(view.Link)) },
	},
	{
		Name:    "report-snapshot",
		Params:  []Param{{Name: "1->2", Type: aLink}, {Word: "failed", Type: yesOrNo, Optional: true}},
		Summary: "report to the leader's raft that its snapshot has arrived or failed",
		Help: "If the leader has the other node in state snapshot, it changes the state to probe. The lab reports each " +
			`snapshot itself, as rafthttp does, except after "violate no-report-snapshot".`,
		Examples: []string{"report-snapshot 1->2", "report-snapshot 1->2 failed"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesFault, withPrograms},
		Run: func(l *cluster.Lab, a Args) error {
			status := raft.SnapshotFinish
			if a.Bool("failed") {
				status = raft.SnapshotFailure
			}
			return act.ReportSnapshot(l.Sim, a["1->2"].(view.Link), status)
		},
	},
	{
		Name:    "partition",
		Params:  []Param{{Name: "1,2 | 3", Type: partition}},
		Summary: "split the nodes into groups that cannot reach one another",
		Help: "Nodes that are in no group form one more group. A new partition replaces the old one. " +
			"Messages that are in flight already still arrive, unless you drop them.",
		Examples: []string{"partition 1,2 | 3", "partition 1 | 2,3 | 4,5"},
		guessed:  "split netsplit split-brain separate divide",
		traits:   traits{onNodes, ownEffect, keepsClock, causesFault, withPrograms},
		remark:   remarkOnPartition,
		Run:      func(l *cluster.Lab, a Args) error { return act.Partition(l.Sim, a["1,2 | 3"].([][]view.NodeID)) },
	},
	{
		Name:     "isolate",
		Params:   []Param{{Name: "N", Type: aNode}},
		Summary:  "separate one node from all others",
		Help:     "Messages that are in flight already still arrive, unless you drop them.",
		Examples: []string{"isolate 1"},
		guessed:  "disconnect unplug offline blackhole detach",
		traits:   traits{onNodes, ownEffect, keepsClock, causesFault, withPrograms},
		remark:   remarkOnIsolate,
		Run:      func(l *cluster.Lab, a Args) error { return act.Isolate(l.Sim, a.Node("N")) },
	},
	{
		Name:     "heal",
		Summary:  "mend all links, and end the partition",
		Help:     `It also removes the delay and the loss that the command "link" has set.`,
		Examples: []string{"heal"},
		guessed:  "reconnect connect rejoin unpartition unisolate merge online fix repair",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
		Run:      func(l *cluster.Lab, _ Args) error { return act.Heal(l.Sim) },
	},
}

// linkRule returns the rule that the command "link" sets. An option that is left out keeps its current
// value. Without any option, the rule is the one from the start of the cluster.
func linkRule(l *cluster.Lab, a Args) view.LinkRule {
	link, delay, loss := a["1->2|all"].(view.Link), a["delay"].(*tickRange), a["loss"].(*int)
	rule := view.LinkRule{MinDelay: l.Settings().Delay, MaxDelay: l.Settings().Delay}
	if r := l.View().Links.Rule(link); r != nil && (delay != nil || loss != nil) {
		rule = *r
	}
	rule.Link = link
	if delay != nil {
		rule.MinDelay, rule.MaxDelay = delay.min, delay.max
	}
	if loss != nil {
		rule.LossPercent = *loss
	}
	return rule
}

// tickRange is a range of ticks, both ends included.
type tickRange struct{ min, max int }

// delayRange is the type of the option delay: a range of ticks, "2..5", or one number, "3".
var delayRange = oneWord(say.New("a number or a range of ticks, 0-%d", setting.MaxTicks), (*tickRange)(nil), readRange,
	func(r *tickRange) string {
		switch {
		case r == nil:
			return ""
		case r.min == r.max:
			return strconv.Itoa(r.min)
		}
		return fmt.Sprintf("%d..%d", r.min, r.max)
	})

func readRange(word string) (*tickRange, error) {
	first, last, isRange := strings.Cut(word, "..")
	if !isRange {
		last = first
	}
	low, errLow := readNumber(first, 0, setting.MaxTicks)
	high, errHigh := readNumber(last, 0, setting.MaxTicks)
	if err := cmp.Or(errLow, errHigh); err != nil {
		return nil, err
	}
	if high < low {
		return nil, isNot("a range", say.New("the smaller number comes first, such as 2..5"))
	}
	return &tickRange{low, high}, nil
}

// percent is the type of the option loss: "10%" or "10".
var percent = oneWord(say.Word("0%-100%"), (*int)(nil),
	func(word string) (*int, error) {
		n, err := readNumber(strings.TrimSuffix(word, "%"), 0, 100)
		if err != nil {
			return nil, isNot("a percentage", say.Word("0%-100% is allowed"))
		}
		return &n, nil
	},
	func(n *int) string {
		if n == nil {
			return ""
		}
		return strconv.Itoa(*n) + "%"
	})
