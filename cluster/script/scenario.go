package script

import (
	"cmp"
	"errors"
	"os"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// parseScenario translates a test scenario of etcd raft, a file of testdata in its repository, into
// commands. The error has each problem only once, also if it is
// on several lines.
func parseScenario(name, text string) (*Script, error) {
	s, all := &Script{Name: name, scenario: map[int]*directive{}}, directives(text)
	t := translator{raft37: needsRaft37(all), showsSnapshots: strings.Contains(text, " MsgSnap ")}
	var wrong []error
	reported := make(map[string]bool)
	for _, d := range all {
		s.scenario[d.line] = &d
		lines, err := t.translate(&d)
		for _, line := range lines {
			var c command.Command
			if c, err = command.Parse(line); err != nil {
				break
			}
			s.Lines = append(s.Lines, Line{d.line, c})
		}
		if err != nil && !reported[err.Error()] && len(wrong) < maxErrors {
			reported[err.Error()] = true
			wrong = append(wrong, &Error{name, d.line, err})
		}
	}
	return s, errors.Join(wrong...)
}

// translator translates the commands of raft's package rafttest in their order.
type translator struct {
	// nodes is the number of nodes that the scenario has added.
	nodes int
	// members are the voters and learners in the configuration of the first nodes.
	members []string
	// started are the nodes that the lab has started.
	started []int
	// options are the options of the first nodes, as arguments of the command "cluster".
	options []string
	// raft37 is set if the nodes run raft 3.7, and showsSnapshots if the expected output has a MsgSnap.
	raft37, showsSnapshots bool
}

// translate returns the lines for a directive. The comment before it becomes a note, if there is
// a cluster already.
func (t *translator) translate(d *directive) ([]string, error) {
	started := t.nodes > 0
	lines, err := t.commands(d)
	switch {
	case err != nil:
		return nil, err
	case started && d.comment != "":
		lines = append([]string{"note " + command.Quote(d.comment)}, lines...)
	case !started && len(lines) > 0 && d.name != "add-nodes":
		return nil, say.Errorf("%s: there is no node yet; add-nodes comes first", d.name)
	}
	return lines, nil
}

// electionTicks is the election timeout of the nodes in rafttest.
const electionTicks = "3"

// templates has the commands that become one line. $0 is the first argument, $to the option "to".
var templates = map[string]string{
	"campaign":                        "campaign $0",
	"compact":                         "compact $0 $1",
	"forget-leader":                   "forget-leader $0",
	"send-snapshot":                   "send-snapshot $0->$1",
	"raft-log":                        "show log $0",
	"raft-state":                      "show cluster",
	"report-unreachable":              "unreachable $0->$1",
	"set-randomized-election-timeout": "timeout $0 $timeout",
	"status":                          "show node $0",
	"tick-election":                   "tick $0 " + electionTicks,
	"tick-heartbeat":                  "tick $0",
	"transfer-leadership":             "transfer $to",
}

// commands returns the lines that do the same as a scenario's command.
func (t *translator) commands(d *directive) ([]string, error) {
	if template := templates[d.name]; template != "" {
		return []string{os.Expand(template, func(key string) string { return d.values[key] })}, nil
	}
	switch d.name {
	case "add-nodes":
		return t.addNodes(d)
	case "deliver-msgs":
		return messages(d), nil
	case "process-ready":
		return t.processReady(d), nil
	case "propose":
		return []string{"put x " + command.Quote(d.values["1"]) + " via " + d.values["0"]}, nil
	case "propose-conf-change":
		return t.changes(d)
	case "stabilize":
		return []string{"settle " + t.toSettle(d) + " rounds"}, nil
	case "log-level", "_breakpoint":
		return nil, nil
	case "process-append-thread":
		return readyIn(view.AppendLane, d.args), nil
	case "process-apply-thread":
		return readyIn(view.ApplyLane, d.args), nil
	}
	return nil, say.Errorf("%s: unknown command; a file with a line of four dashes is read as a test scenario of etcd raft", d.name)
}

// processReady returns the lines for process-ready. rafttest also takes an empty Ready, and the lab does not.
func (t *translator) processReady(d *directive) []string {
	return say.Each(d.args, func(node string) string {
		switch {
		case d.expectsEmptyReady(node):
			return "expect !node(" + node + ").readyWaiting"
		case slices.Contains(t.options, "async=true"):
			return "ready " + node + " lane=" + view.RaftLane.String()
		}
		return "ready " + node
	})
}

// readyIn returns a line for each node that processes one Ready in a lane.
func readyIn(lane view.Lane, nodes []string) []string {
	return say.Each(nodes, func(node string) string { return "ready " + node + " lane=" + lane.String() })
}

// toSettle returns the nodes on which stabilize works, "" for all. The lab starts a node when a change adds it, but in
// rafttest the node does nothing before its add-nodes.
func (t *translator) toSettle(d *directive) string {
	notAdded := func(id int) bool { return id > t.nodes }
	if len(d.args) > 0 || !slices.ContainsFunc(t.started, notAdded) {
		return strings.Join(d.args, ",")
	}
	added := slices.DeleteFunc(slices.Sorted(slices.Values(t.started)), notAdded)
	return strings.Join(say.Each(slices.Compact(added), strconv.Itoa), ",")
}

// renamedOptions has the options of add-nodes that have another name in the command "cluster".
var renamedOptions = map[string]string{
	"async-storage-writes":           "async",
	"disable-conf-change-validation": "novalidation",
	"max-committed-size-per-ready":   "committedsize",
	"read-only":                      "readonly",
	"step-down-on-removal":           "stepdown",
}

// clusterOptions returns the options of add-nodes as arguments of the command "cluster".
func clusterOptions(d *directive) (options []string, err error) {
	for _, key := range d.options {
		name := cmp.Or(renamedOptions[key], key)
		if setting.Find(name) == nil { // an option and a setting with the same name have the same meaning
			return nil, say.Errorf("add-nodes: raftviz has no option %s", key)
		}
		options = append(options, name+"="+strings.Replace(d.values[key], "lease-based", "lease", 1))
	}
	return options, nil
}

// addNodes returns the lines for add-nodes. The first add-nodes starts the cluster.
func (t *translator) addNodes(d *directive) ([]string, error) {
	count, err := strconv.Atoi(d.values["0"])
	if err != nil || count < 1 || count > view.MaxNodes {
		return nil, say.Errorf("add-nodes: %q is not a number of nodes", d.values["0"])
	}
	first := t.nodes + 1
	t.nodes += count
	options, err := clusterOptions(d)
	switch {
	case err != nil:
		return nil, err
	case first > 1:
		return t.addLaterNodes(first, options)
	}
	t.members, t.options = strings.Split(d.values["voters"]+","+d.values["learners"], ","), options
	for id := range count {
		t.started = append(t.started, id+1)
	}
	// In rafttest only the compact command compacts a log, and a removed node goes on.
	line := "cluster nodes=" + d.values["0"] + " election=" + electionTicks + " catchup=1000000000 linger=1000 " + strings.Join(options, " ")
	if t.raft37 {
		line += " raft=" + view.Raft37.String()
	}
	if t.showsSnapshots { // rafttest has no transport that reports them
		return []string{line, "violate no-report-snapshot"}, nil
	}
	return []string{line}, nil
}

// addLaterNodes returns the lines that start the nodes from first on, if they are members of the first configuration. All
// others start when a change adds them. Only their index can differ from the first nodes.
func (t *translator) addLaterNodes(first int, options []string) (lines []string, err error) {
	index := ""
	for _, option := range options {
		key, _, _ := strings.Cut(option, "=")
		switch {
		case key == "index" && slices.Contains(t.members, strconv.Itoa(t.nodes)):
			index = " " + option
		case key == "index" || !slices.Contains(t.options, option):
			return nil, say.Errorf("add-nodes: %s= is allowed only for the first nodes; in raftviz a later node starts with an empty disk", key)
		}
	}
	for id := first; id <= t.nodes; id++ {
		if n := strconv.Itoa(id); slices.Contains(t.members, n) {
			lines, t.started = append(lines, "restart "+n+index), append(t.started, id)
		}
	}
	return lines, nil
}

// messages returns the lines for deliver-msgs. It delivers the messages to some nodes, and drops those to
// others. With type=, it does this only for one type of messages.
func messages(d *directive) []string {
	lines := each("deliver ->", d.args)
	if drop := d.values["drop"]; drop != "" {
		lines = append(lines, each("drop ->", strings.Split(drop, ","))...)
	}
	for i := range lines {
		lines[i] += " " + d.values["type"]
	}
	return lines
}

// each returns one line for each argument: command, directly followed by the argument.
func each(command string, args []string) []string {
	return say.Each(args, func(arg string) string { return command + arg })
}

// changes returns the line that proposes a change of the configuration. The input "v1 l2 r3" adds
// n1 as a voter and n2 as a learner, and removes n3. An empty input leaves the joint configuration. In
// raftviz the leader always gets a change of v1.
func (t *translator) changes(d *directive) ([]string, error) {
	via := " via " + d.values["0"]
	if len(d.input) == 0 {
		return []string{"leave-joint" + via}, nil
	}
	line := "change"
	for _, change := range d.input {
		node, one, sign := change[1:], "", ""
		switch change[0] {
		case 'v':
			one, sign = "add "+node, "+"
		case 'l':
			one, sign = "add "+node+" learner", "~"
		case 'r':
			one, sign = "remove "+node, "-"
		default:
			return nil, say.Errorf("%s: raftviz has no change %q; v2, l2 and r2 are allowed", d.name, change)
		}
		if id, err := strconv.Atoi(node); err == nil && sign != "-" {
			t.started = append(t.started, id)
		}
		if d.values["v1"] == "true" {
			if len(d.input) > 1 {
				return nil, say.Errorf("%s: v1=true allows one change, not %d", d.name, len(d.input))
			}
			return []string{one}, nil
		}
		line += " " + sign + node
	}
	return []string{line + " " + d.values["transition"] + via}, nil
}
