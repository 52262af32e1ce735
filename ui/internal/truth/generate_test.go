package truth

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// generator makes the commands of a run from a seed.
type generator struct {
	*rand.Rand
	*run
	// puts is the number of puts so far. Each one has its own value.
	puts int
}

// A family is a group of commands. A run uses the family "usual" and some others, so that the faults of a family meet
// each other often. In a command, each word that begins with $ is replaced: see generator.word.
var families = map[string][]string{
	"usual": {
		"put $key $value", "put $key $value;settle", "put $key $value via $node nowait", "put $key $value via $node;step $few",
		"settle", "settle $nodes", "run $few", "run $few", "run $many", "step $few", "step $many", "ready $node",
		"stage $node", "tick $node $few", "deliver $flying",
	},
	"crashes": {
		"crash $node", "crash $leader", "crash $node power", "stop $node", "restart $down", "restart $down", "restart $down;run $few",
		"restart $down slowly", "crash $node;restart $down", "crash $node at $stage;put $key $value;settle",
	},
	"partitions": {
		"isolate $node", "isolate $leader", "partition $nodes", "heal", "heal;run $few",
		"isolate $leader;put $key $value;put $key $value;run $many;put $key $value via $node;settle",
	},
	"cuts": {
		"cut $link", "cut $link;cut $link", "cut $node->$leader", "cut $leader->$node", "mend $cut", "heal",
		"cut $link;cut $link;put $key $value;settle;isolate $leader",
	},
	"links": {"link $link loss=$loss%", "link $link delay=$few", "link $link delay=$many", "link $link delay=1..$many", "link all delay=0..2", "link all loss=10%", "heal"},
	"messages": {
		"step $few;drop $flying", "step $few;duplicate $flying", "step $few;delay $flying $many", "unreachable $link",
		"put $key $value via $node;step $few;duplicate all", "step $few;drop all",
	},
	"stalls":    {"stall $node $many", "stall $leader $many", "stall $node $few"},
	"elections": {"campaign $node", "campaign $node;step $many", "campaign $node;campaign $node", "transfer $node", "transfer $node;step $few", "put $key $value;step $many;campaign $node;step $many", "timeout $node $timeout"},
	"members": {
		"add $new", "add $new learner", "promote $node", "remove $node", "remove $leader", "change ~$leader", "change ~$node",
		"change +$new -$node $transition", "change +$new ~$node $transition", "change -$node explicit", "leave-joint", "add $new;step $many",
		"first 1 add $new", "remove $node;step $many",
	},
	"snapshots": {
		"snapshot $node", "snapshot $leader", "compact $leader $applied", "put $key $value;put $key $value;settle;snapshot $leader",
		"isolate $node;put $key $value;settle;snapshot $leader;heal;step $many",
	},
	"upgrades": {"crash $node;restart $down raft=$version", "stop $leader;restart $down raft=$version;run $few", "restart $down raft=$version"},
	"calls by hand": {
		"forget-leader $node", "forget-leader $node;campaign $node;step $many", "send-snapshot $leader->$node", "send-snapshot $leader->$node;step $few",
		"report-snapshot $leader->$node", "report-snapshot $leader->$node failed",
	},
	"steps by hand": {
		"tick $node;$hand;$hand;put $key $value", "put $key $value;$hand;$hand;$hand;$hand", "$hand;$hand;$hand;$hand;$hand;$hand",
		"tick $leader;ready $leader;$hand;$hand;put $key $value;$hand", "campaign $node;$hand;$hand;$hand;$hand", "read $key via $node;$hand;$hand;$hand",
	},
	"reads": {"read $key", "read $key via $node", "read $key via $node;step $few", "read $key via $node;settle", "get $key via $node"},
	"disks": {"fail-disk $node at save-wal", "fail-disk $node at trigger-snapshot", "crash $node;wipe $down", "restart $down", "crash $node at $stage"},
	"rules": {"violate $rule", "violate $rule on $node", "obey $rule", "loop $node $loop", "loop all $loop", "loop all default"},
}

// byHand has the single steps that a user makes in any order.
var byHand = []string{"tick $node", "stage $node", "stage $node $few", "ready $node", "ready $leader", "deliver $flying", "deliver $flying"}

// inLanes is the family that three of four runs with AsyncStorageWrites use too.
var inLanes = []string{
	"stall $node $many lane=$lane", "stall $leader $many lane=$lane", "stall $node $few lane=$lane", "stall $node $many lane=append;put $key $value;settle",
	"stall $leader $many lane=$lane;put $key $value;settle", "stall $node $many lane=append;campaign $node;step $many",
	"stage $node lane=$lane", "put $key $value;ready $leader lane=raft;deliver all;ready $node lane=raft",
}

// breaksAlgorithm reports whether the run of a seed breaks rules of the algorithm.
func breaksAlgorithm(seed int) bool { return *algorithmFlag || seed%10 == 2 }

// againstAlgorithm is the family of these runs. It makes the situations in which the rules matter.
var againstAlgorithm = []string{
	"violate $algorithm", "obey $algorithm", "heal;campaign $node;campaign $node;settle", "heal;run $few",
	"isolate $leader;put $key $value;put $key $value;campaign $node;settle;heal;campaign $node;step $many",
	"put $key $value;ready $leader;duplicate all;delay $flying 1;put $key $value;step $many;deliver all",
	"put $key $value;ready $leader;delay all $few;campaign $node;step $many;deliver all",
}

// runsAsCode reports whether the run of a seed has loops with the word as-code.
func runsAsCode(seed int) bool { return seed%20 == 7 }

// asCode is the family of these runs. Without append-storage or apply-snapshot, raft drops a part of the log.
var asCode = []string{
	"loop $node $loop as-code", "loop all $loop as-code", "loop all default",
	"loop $node save-snapshot save-wal apply-snapshot send publish trigger-snapshot advance as-code;put $key $value;settle",
	"loop $node save-snapshot save-wal append-storage send publish trigger-snapshot advance as-code",
}

// keepsStores reports whether the run of a seed restarts nodes with applied=.
func keepsStores(seed int) bool { return seed%4 == 1 }

// withKeptStore is the family of these runs. A crash can lose the commit index, and a stop within a Ready leaves the store behind it.
var withKeptStore = []string{
	"stop $node;restart $down applied=store", "stop $node;restart $down applied=0;step $few", "crash $node;restart $down applied=0",
	"crash $node;restart $down applied=store;restart $down applied=0;run $few", "crash $leader power;restart $down applied=0;step $many",
	"put $key $value;step $many;stop $node;restart $down applied=$applied", "restart $down applied=$applied", "restart $down slowly applied=0",
	"put $key $value;settle;crash $node;restart $down;get $key via $node",
}

var placeholders = regexp.MustCompile(`\$[a-z]+`)

// rare has the families that break the assumptions of Raft. Fewer runs use them.
var rare = []string{"disks", "rules"}

func newGenerator(seed int) *generator {
	return &generator{Rand: rand.New(rand.NewPCG(uint64(seed), 37)), run: newRun(fmt.Sprint("seed ", seed))}
}

// generate returns the run of a seed.
func generate(seed int) *run {
	g := newGenerator(seed)
	g.isGenerated = true
	if err := g.do(g.cluster(seed)); err != nil {
		panic(err)
	}
	if g.IntN(8) > 0 {
		g.commands("until leader != 0;settle")
	}
	choices := g.choices()
	if breaksAlgorithm(seed) {
		g.commands("violate $algorithm;violate $algorithm;violate $algorithm;violate $algorithm on $node")
		choices = slices.Concat(choices, againstAlgorithm, againstAlgorithm)
	}
	if runsAsCode(seed) {
		choices = slices.Concat(choices, asCode, families["snapshots"])
	}
	if g.lab.Settings().Index > 0 { // its first leader has term 1, like the entries of a bootstrap
		g.commands(pick(g, families["members"]...))
	}
	if keepsStores(seed) {
		choices = slices.Concat(choices, withKeptStore)
	}
	for range 8 + g.IntN(20) {
		g.commands(pick(g, choices...))
	}
	return g.run
}

func (g *generator) cluster(seed int) string {
	nodes := pick(g, 1, 2, 2, 3, 3, 3, 3, 3, 4, 4, 5, 5, 6, 7)
	checkQuorum := g.IntN(3) == 0
	text := fmt.Sprintf("cluster nodes=%d seed=%d election=%d heartbeat=%d prevote=%v checkquorum=%v snapshot=%d catchup=%d delay=%d",
		nodes, seed, pick(g, 10, 10, 6), pick(g, 1, 1, 2, 3), g.IntN(3) == 0, checkQuorum, pick(g, 20, 20, 3, 6), pick(g, 0, 1, 5), pick(g, 0, 0, 2, 1))
	for _, setting := range []string{"msgsize=0", "inflight=1", "uncommitted=100", "linger=15"} {
		if g.IntN(8) == 0 {
			text += " " + setting
		}
	}
	if checkQuorum && g.IntN(3) == 0 {
		text += " readonly=lease"
	}
	if g.IntN(4) == 0 {
		text += " index=5"
		if nodes > 1 && g.IntN(2) == 0 {
			text += fmt.Sprint(" learners=", nodes)
		}
	}
	return text + g.versions(text)
}

// versions returns the versions of raft, and settings for them. text has the other settings.
func (g *generator) versions(text string) string {
	versions := pick(g, "3.5", "3.5", "3.7", "3.7", "mixed", "async", "async")
	settings := []string{"noforwarding=true", "committedsize=1"}
	switch versions {
	case "mixed":
		versions = pick(g, "3.5,3.7", "3.7,3.5", "3.5,3.7,3.5,3.7", "3.7,3.7,3.5")
	case "async":
		versions = "3.7 async=true"
		fallthrough
	case "3.7":
		settings = append(settings, "stepdown=true", "novalidation=true", "inflightbytes=100")
	}
	more := " raft=" + versions
	for _, setting := range settings {
		if g.IntN(6) == 0 {
			more += " " + setting
		}
	}
	if strings.Contains(more, "inflightbytes") && !strings.Contains(text, "msgsize") {
		more += " msgsize=100" // it must not be above inflightbytes
	}
	return more
}

// choices returns the commands of the families that the run uses.
func (g *generator) choices() []string {
	choices := slices.Clone(families["usual"])
	for _, name := range sortedKeys(families) {
		oneIn := 3
		if slices.Contains(rare, name) {
			oneIn = 8
		}
		if name != "usual" && g.IntN(oneIn) == 0 {
			choices = append(choices, families[name]...)
		}
	}
	if g.lab.Settings().Async && g.IntN(4) > 0 {
		choices = append(choices, inLanes...)
	}
	return choices
}

// commands runs commands that are separated by semicolons.
func (g *generator) commands(templates string) {
	for template := range strings.SplitSeq(templates, ";") {
		_ = g.do(placeholders.ReplaceAllStringFunc(template, g.word)) // many are not possible, such as a put at a node that is down
	}
}

// word returns a value for a placeholder.
func (g *generator) word(placeholder string) string {
	if word, ok := g.nodeWord(placeholder); ok {
		return word
	}
	v := g.lab.View()
	switch placeholder {
	case "$hand":
		return placeholders.ReplaceAllStringFunc(pick(g, byHand...), g.word)
	case "$key":
		return pick(g, "x", "x", "y")
	case "$value":
		g.puts++
		return fmt.Sprint(g.puts)
	case "$few":
		return fmt.Sprint(1 + g.IntN(4))
	case "$many":
		return fmt.Sprint(5 + g.IntN(25))
	case "$loss":
		return fmt.Sprint(pick(g, 20, 50, 100))
	case "$timeout":
		return fmt.Sprint(v.Timing.Election + g.IntN(v.Timing.Election))
	case "$applied":
		return fmt.Sprint(pick(g, v.Nodes...).Applied)
	case "$flying":
		if len(v.Messages) == 0 {
			return "all"
		}
		return fmt.Sprint("#", pick(g, v.Messages...).ID)
	case "$stage":
		return g.stage()
	case "$lane":
		return pick(g, "raft", "append", "append", "apply", "apply")
	case "$transition":
		return pick(g, "auto", "implicit", "explicit")
	case "$version":
		return pick(g, view.AllVersions()...).String()
	case "$rule":
		return pick(g, slices.DeleteFunc(rule.All(), func(r rule.Rule) bool { return !r.Applies(g.lab.Settings().Async) })...).String()
	case "$algorithm":
		return pick(g, rule.Algorithm.Rules()...).String()
	case "$loop":
		return g.loop()
	}
	panic("unknown placeholder " + placeholder)
}

// nodeWord returns a value for a placeholder that stands for nodes or a link.
func (g *generator) nodeWord(placeholder string) (word string, ok bool) {
	v := g.lab.View()
	anyOf := func(ids []view.NodeID) string {
		if len(ids) == 0 {
			return fmt.Sprintf("%d", pick(g, v.Nodes...).ID)
		}
		return fmt.Sprintf("%d", pick(g, ids...))
	}
	switch placeholder {
	case "$node":
		return anyOf(nil), true
	case "$leader":
		return anyOf(v.Leaders()), true
	case "$down":
		return anyOf(v.Where((*view.Node).Down)), true
	case "$new":
		return fmt.Sprint(min(len(v.Nodes)+1, view.MaxNodes)), true
	case "$nodes":
		var some []string
		for _, i := range g.Perm(len(v.Nodes))[:1+g.IntN(max(len(v.Nodes)-1, 1))] {
			some = append(some, fmt.Sprintf("%d", v.Nodes[i].ID))
		}
		return strings.Join(some, ","), true
	case "$cut":
		if len(v.Links.Cut) > 0 {
			link := pick(g, v.Links.Cut...)
			return fmt.Sprintf("%d->%d", link.From, link.To), true
		}
		return "1->2", true
	case "$link":
		return anyOf(nil) + "->" + anyOf(nil), true
	}
	return "", false
}

// stage returns a stage that the nodes run for a Ready.
func (g *generator) stage() string {
	stages := view.Stages()
	if g.lab.Settings().Async {
		stages = slices.DeleteFunc(view.AllStages(), func(s view.Stage) bool { return s.Lane() == view.NoLane })
	}
	return pick(g, stages...).String()
}

// loop returns a Ready loop in which one stage is moved or missing, or the empty loop.
func (g *generator) loop() string {
	stages := view.Stages()
	from := g.IntN(len(stages))
	stage := stages[from]
	stages = slices.Delete(stages, from, from+1)
	switch g.IntN(8) {
	case 0:
		return "empty"
	case 1, 2:
	default:
		stages = slices.Insert(stages, g.IntN(len(stages)+1), stage)
	}
	return view.LoopOf(stages).String()
}

func pick[T any](g *generator, choices ...T) T { return choices[g.IntN(len(choices))] }
