package command

import (
	"cmp"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/cluster/walltime"
)

// historySpecs are the commands that package session runs. Only a session knows the branches and
// the shown step.
var historySpecs = []*Spec{
	{
		Name:    "back",
		Params:  []Param{{Name: "STEPS", Type: number(1, maxPlace), Optional: true, Default: 1}},
		Summary: "look at an earlier step",
		Help: "The steps are in memory, so nothing runs again. If a command acts on the cluster while an older step is " +
			"shown, a new branch starts at that step. No branch starts if the command only repeats what a branch has.",
		Examples: []string{"back", "back 10"},
		traits:   traits{onAnySteps, GoesBack, keepsClock, causesNoFault, withPrograms},
		guessed:  "reverse reverse-step backward backwards step-back",
	},
	{
		Name:     "forward",
		Params:   []Param{{Name: "STEPS", Type: number(1, maxPlace), Optional: true, Default: 1}},
		Summary:  "look at a later step",
		Help:     "It stops at breakpoints.",
		Examples: []string{"forward", "forward 10"},
		traits:   traits{onAnySteps, GoesForward, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:     "prev",
		Params:   []Param{{Name: "COUNT", Type: number(1, maxPlace), Optional: true, Default: 1}},
		Summary:  "look at the step in which the previous Ready was taken",
		Help:     `It counts the same Readies as "next". Before the first one, it goes to the oldest step.`,
		Examples: []string{"prev", "prev 3"},
		guessed:  "previous reverse-next",
		traits:   traits{onAnySteps, GoesBackToReady, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:    "goto",
		Params:  []Param{{Name: "STEP", Type: aMoment}},
		Summary: "look at a step of the branch, or go to a tick",
		Help: "If a command acts on the cluster while an older step is shown, a new branch starts at that step. " +
			"With \"newest\", the screen always shows the newest step. The steps of a recording also have wall-clock times " +
			"in UTC. If you give a time, the first step at or after it is shown. A time without a date is on the day of the shown step. " +
			`"goto tick N" shows the end of a tick. For a later tick than the newest, the cluster runs as with "run TICKS settled".`,
		Examples: []string{"goto 0", "goto 24", "goto tick 12", "goto newest", "goto 14:46:23", "goto 2021-09-11 14:46:23.6"},
		traits:   traits{onAnySteps, GoesTo, keepsClock, causesNoFault, withPrograms},
		guessed:  "jump seek",
	},
	{
		Name:    "undo",
		Summary: "take back the last command that acted on the cluster",
		Help: "raftviz starts a new cluster and repeats all commands except the last one. If the last command started a " +
			"branch at an older step, raftviz removes that branch instead. If the cluster played after the command, undo takes " +
			"back these steps too. On a live cluster, no command can be undone.",
		Examples: []string{"undo"},
		guessed:  "u revert rollback",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:     "redo",
		Summary:  "run the undone command again",
		Help:     "You can redo a command until another one acts on the cluster.",
		Examples: []string{"redo"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:    "fork",
		Params:  []Param{{Name: "NAME", Type: aBranch, Optional: true}},
		Summary: "start a new branch at the shown step",
		Help: "raftviz repeats the commands up to that step on a new cluster, whose files are in a temporary directory. " +
			"The old branch does not change. Without NAME, the branch is called branch-1, branch-2 and so on.",
		Examples: []string{"fork", "fork no-crash"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:     "branches",
		Summary:  "list the branches",
		Examples: []string{"branches"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:     "branch",
		Params:   []Param{{Name: "NAME", Type: aBranch}},
		Summary:  "go to another branch, at the step that was shown there last",
		Examples: []string{"branch main"},
		guessed:  "checkout switch",
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:     "rename-branch",
		Params:   []Param{{Name: "NAME", Type: aBranch}, {Name: "NEW", Type: aBranch}},
		Summary:  "give a branch another name",
		Examples: []string{"rename-branch branch-1 two-leaders"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:     "delete-branch",
		Params:   []Param{{Name: "NAME", Type: aBranch}},
		Summary:  "delete a branch that is not shown",
		Examples: []string{"delete-branch branch-1"},
		traits:   traits{onNodes, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:     "diff",
		Params:   []Param{{Name: "A", Type: aPlace}, {Name: "B", Type: aPlace, Optional: true}},
		Summary:  "compare two steps or branches, node by node",
		Help:     "The name of a branch means its newest step. Without B, A is compared with the shown step. For two branches, it begins with their totals, and the first step at which they part.",
		Examples: []string{"diff 0", "diff 3 24", "diff main", "diff main@24 branch-1@24"},
		traits:   traits{onAnySteps, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	rerunSpec,
	{
		Name:    "save",
		Params:  []Param{{Name: "FILE", Type: aFile}},
		Summary: "write the branch to a new file",
		Help: `The file is a script. It has the command "cluster", the commands that acted on the cluster, and ` +
			`the checks that held. Its last line is a comment with checksums. "load" uses them to check the ` +
			"replay.",
		Examples: []string{"save election.raft"},
		guessed:  "w wq export record",
		traits:   traits{onNodes, Saves, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:     "save!",
		Params:   []Param{{Name: "FILE", Type: aFile}},
		Summary:  "write the branch to a file, and overwrite the file if it exists",
		Examples: []string{"save! election.raft"},
		traits:   traits{onNodes, Saves, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:    "load",
		Params:  []Param{{Name: "FILE", Type: aFile}},
		Summary: "run a saved session or a script on a new branch",
		Help: `The branch gets the name of the file. "load" says whether the replay of a saved session ended in ` +
			`the same state. If a command fails, "load" reports the error, and the session does not change.`,
		Examples:       []string{"load election.raft"},
		guessed:        "source import replay",
		traits:         traits{onNewLab, ownEffect, keepsClock, causesNoFault, withPrograms},
		NeedsNoCluster: true,
	},
	{
		Name:    "rebuild",
		Summary: "build your program again, and repeat the commands on a new branch",
		Help: `This works in "raftviz debug". It shows the first step that differs from the present run, and says how both runs end. ` +
			"After a compile error, nothing changes.",
		Examples: []string{"rebuild"},
		traits:   traits{onNewLab, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name: "explore",
		Params: []Param{
			{Key: "runs", Name: "NUMBER", Type: number(1, exploredRuns), Optional: true, Default: exploredRuns, Doc: "ends the search after this number of runs"},
			{Word: asCode, Type: yesOrNo, Optional: true, Doc: "changes nothing; stored files have it"},
		},
		Summary: "search for a short run in which the nodes violate a safety property",
		Help: "raftviz runs clusters with random faults. Their nodes have the Ready loops and the broken rules of this branch. If a " +
			"property is violated, if a node stops by itself, or if the cluster does not recover, raftviz makes the run as short as it " +
			`can, and puts it on a new branch. The screen plays it from the beginning. Otherwise it names a breach of the Ready contract, if a run had one. The same nodes always have the same result. ` +
			`Your own program gets the search of "raftviz explore DIR", with the requests that you have sent with "http" on this branch. ` +
			`"raftviz explore" has more settings.`,
		Examples: []string{"explore", "explore runs=100"},
		guessed:  "fuzz chaos random",
		traits:   traits{onNewLab, Explores, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:    "breakpoint",
		alias:   "break",
		Params:  []Param{{Name: "COND", Type: aStop}},
		Summary: "stop every command at a message, stage, field, line or condition",
		Help: `A message, such as "MsgSnap" or "refused MsgApp", stops when it is sent. A field, such as "Snapshot", stops when a node ` +
			`takes a Ready that has it, "ConfChange" when the Ready has a membership change, and "entry 5" when it has that entry. A stage, such as "send", or its line, such as "43", ` +
			`stops before it runs. "on N" limits these to one node, and "on leader" to the node that leads now; a message then also stops when N receives it. ` +
			"A condition must be false at the step before. COND can also be one of three words: \"election\" stops " +
			"when a node becomes the leader, \"commit\" when the cluster commits entries, and \"acknowledgement\" when a client " +
			"gets its answer. A command that does not run the schedule, such as \"add\", ends first. Breakpoints are numbered from 1. A replay does not stop at them. \"break\" is short for \"breakpoint\". " +
			`In "raftviz debug", any line, such as "kvstore.go:99", and any function, such as "replayWAL" or "func send", stops after the step that runs it.`,
		Examples:       []string{"breakpoint leader == 2", "breakpoint len(leaders) > 1", "breakpoint election", "breakpoint refused MsgApp", "breakpoint send on 2"},
		guessed:        "b bp tbreak",
		traits:         traits{onAnySteps, ownEffect, keepsClock, causesNoFault, withPrograms},
		NeedsNoCluster: true,
	},
	{
		Name:    "watch",
		Params:  []Param{{Name: "EXPR", Type: anExpression}},
		Summary: "stop every command at a step that changes a value",
		Help: `A watch is a breakpoint that shows the old and the new value, and the call that has changed it. It also stops if the value appears or ` +
			`disappears, as that of an entry can. "breakpoints" lists it, and "clear" removes it. ` +
			`In "raftviz debug", EXPR can be a variable of the program, such as "appliedIndex" or "var term on 2".`,
		Examples:       []string{"watch node(1).commit", "watch entry(1, 5).term"},
		guessed:        "watchpoint monitor",
		traits:         traits{onAnySteps, ownEffect, keepsClock, causesNoFault, withPrograms},
		NeedsNoCluster: true,
	},
	{
		Name:    "continue",
		Params:  []Param{{Word: "within", Name: "TICKS", Type: number(1, maxTicks), Optional: true}},
		Summary: "go forward to the next breakpoint or watch",
		Help: `It first goes through the recorded steps. After the newest one, it runs for at most TICKS ticks, ` +
			`as with "run TICKS settled". Without "within", a lab runs for at most 1000 ticks, and a live cluster resumes. ` +
			`Without breakpoints, a lab stays at its newest step.`,
		Examples: []string{"continue", "continue within 50"},
		guessed:  "c cont",
		traits:   traits{onAnySteps, ownEffect, movesClock, causesNoFault, withPrograms},
	},
	{
		Name:     "rewind",
		Summary:  "go back to the previous breakpoint or watch",
		Help:     `It stops at the same steps as "continue": after the change. If there is none, it shows the oldest step.`,
		Examples: []string{"rewind"},
		guessed:  "rc reverse-continue",
		traits:   traits{onAnySteps, ownEffect, keepsClock, causesNoFault, withPrograms},
	},
	{
		Name:           "breakpoints",
		Summary:        "list the breakpoints",
		Examples:       []string{"breakpoints"},
		traits:         traits{onAnySteps, ownEffect, keepsClock, causesNoFault, withPrograms},
		NeedsNoCluster: true,
	},
	{
		Name:           "clear",
		Params:         []Param{{Name: "NUMBER", Type: number(1, maxPlace), Optional: true}},
		Summary:        "remove one breakpoint, or all",
		Examples:       []string{"clear", "clear 1"},
		guessed:        "clear-all unwatch delete-breakpoint",
		traits:         traits{onAnySteps, ownEffect, keepsClock, causesNoFault, withPrograms},
		NeedsNoCluster: true,
	},
}

// Place is a step of a branch.
type Place struct {
	// Branch is the name of the branch, "" for the current one.
	Branch string
	// Step is the number of the step, -1 for the newest.
	Step int
}

// String returns STEP, BRANCH or BRANCH@STEP, and "" for nil.
func (p *Place) String() string {
	switch {
	case p == nil:
		return ""
	case p.Branch == "":
		return strconv.Itoa(p.Step)
	case p.Step < 0:
		return p.Branch
	}
	return p.Branch + "@" + strconv.Itoa(p.Step)
}

// aPlace is the type of an argument that is a *Place. An argument that is left out is nil.
var aPlace = oneWord(say.Word("STEP, BRANCH or BRANCH@STEP"), (*Place)(nil), readPlace, (*Place).String)

func readPlace(word string) (*Place, error) {
	name, number, both := strings.Cut(word, "@")
	if both {
		step, err := readNumber(number, 0, maxPlace)
		if err != nil {
			return nil, say.Errorf("has no step after the @; BRANCH@STEP is allowed")
		}
		name, err = readBranch(name)
		return &Place{name, step}, err
	}
	if step, err := readNumber(word, 0, maxPlace); err == nil {
		return &Place{"", step}, nil
	}
	name, err := readBranch(word)
	return &Place{name, -1}, err
}

// Moment is a step, a tick, or a wall-clock time in a recording.
type Moment struct {
	// Step is the number of the step, if Time has no Text. Newest stands for the newest step.
	Step int
	Time walltime.Moment
	// IsTick is set if Step is the number of a tick.
	IsTick bool
}

// Newest is the Step of a Moment that means the newest step when the command runs.
const Newest = -1

const newestWord, tickWord = "newest", "tick"

// String returns "24", "tick 12", "newest" or "2021-09-11 14:46:23".
func (m Moment) String() string {
	if m.Step == Newest {
		return newestWord
	}
	if m.IsTick {
		return tickWord + " " + strconv.Itoa(m.Step)
	}
	return cmp.Or(m.Time.Text, strconv.Itoa(m.Step))
}

// aMoment is the type of an argument that is a Moment.
var aMoment = &Type{
	allowed:    say.New("0-%d, tick N, newest, or a time such as 14:46:23 or 2021-09-11 14:46:23", maxPlace),
	zero:       Moment{},
	read:       readMoment,
	write:      func(value any) string { return value.(Moment).String() },
	candidates: func(*view.View, []string) []string { return []string{newestWord, tickWord} },
}

// readMoment reads one word, or two if the first is a date or "tick".
func readMoment(words []string) (any, int, error) {
	if words[0] == newestWord {
		return Moment{Step: Newest}, 1, nil
	}
	if words[0] == tickWord {
		if len(words) == 1 {
			return nil, 1, say.Errorf(`needs a number, as in "goto tick 12"`)
		}
		tick, err := readNumber(words[1], 0, maxPlace)
		return Moment{Step: tick, IsTick: true}, 2, err
	}
	for n := min(len(words), 2); n > 0; n-- {
		if at, ok := walltime.Parse(strings.Join(words[:n], " ")); ok {
			return Moment{Time: at}, n, nil
		}
	}
	if strings.ContainsAny(strings.TrimPrefix(words[0], "-"), ":-") {
		return nil, 1, isNot("a time", say.New("it is written as 14:46:23 or 2021-09-11 14:46:23"))
	}
	step, err := readNumber(words[0], 0, maxPlace)
	return Moment{Step: step}, 1, err
}

// maxPlace is larger than the number of any step.
const maxPlace = 1 << 40

// branchChars are the characters that the name of a branch can have.
const branchChars = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_."

// MaxBranch is the maximum length of a branch's name.
const MaxBranch = 32

var branchAllowed = say.New("at most %d letters, digits, -, _ and ., but not only digits", MaxBranch)

// aBranch is the type of an argument that is the name of a branch.
var aBranch = oneWord(branchAllowed, "", readBranch, sameWord)

func readBranch(word string) (string, error) {
	if len(word) > MaxBranch || strings.Trim(word, branchChars) != "" || strings.Trim(word, "0123456789") == "" {
		return "", isNot("the name of a branch", say.New("allowed are %s", branchAllowed))
	}
	return word, nil
}

// BranchName turns a text, such as the name of a file, into a valid name for a branch. It replaces
// characters that are not allowed by dashes, and truncates a long text. If the result is empty or has
// only digits, it begins with "session-".
func BranchName(text string) string {
	name := strings.Map(func(r rune) rune {
		if strings.ContainsRune(branchChars, r) {
			return r
		}
		return '-'
	}, text)
	name = name[:min(len(name), MaxBranch)]
	if _, err := readBranch(name); err != nil {
		return "session-" + name[:min(len(name), MaxBranch-len("session-"))]
	}
	return name
}

// exploredRuns limits the runs of the command "explore". A wrong Ready loop fails much earlier, and a user waits for the result.
const exploredRuns = 300
