package command

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

var rerunSpec = &Spec{
	Name:    "rerun",
	Params:  []Param{{Name: changesUsage, Type: variationType(readSettings), Optional: true}},
	Summary: "run the commands of the branch again with other settings, on a new branch",
	Help: `It takes the settings of "cluster", and compares the totals of both runs. Checks such as "expect" are left out. If a ` +
		`command fails in the new run, the run stops there. "crash leader" and the commands of keys follow the roles ` +
		`in each run, but a typed "crash 2" stays n2. "step" and "next" finish the same work.`,
	Examples: []string{"rerun election=3", "rerun nodes=5 prevote=true", "rerun seed=17"},
	guessed:  "what-if again",
	traits:   traits{onNewLab, ownEffect, keepsClock, causesNoFault, needsReplays},
}

var seedsSpec = &Spec{
	Name:    "seeds",
	Params:  []Param{{Name: seedsUsage, Type: variationType(readSeeds), Optional: true}},
	Summary: "run the commands of the branch with many seeds, and show how their totals vary",
	Help: `It does what "rerun" does, for the seeds from 1 to COUNT, by default 100. The totals are elections, split votes, ticks in ` +
		`which no leader reaches a quorum, and the ticks that puts wait. With settings, a second table has the runs with these. ` +
		`The cluster does not change.`,
	Examples: []string{"seeds 10", "seeds 5 election=3"},
	guessed:  "sweep statistics histogram monte-carlo",
	traits:   traits{onNodes, TriesSeeds, keepsClock, causesNoFault, needsReplays},
	Look: func(*cluster.Lab, int, Args) (say.Sayer, error) { // only a session can replay
		return nil, say.Errorf("seeds: this needs a lab that can be replayed")
	},
}

// The Param.Name of a Variation. The usage puts brackets around it.
const (
	changesUsage = "SETTING=VALUE..."
	seedsUsage   = "COUNT] [SETTING=VALUE..."
)

const defaultSeeds, maxSeeds = 100, 10_000

// Variation is the argument of "rerun" and "seeds".
type Variation struct {
	// Changes are arguments of the command "cluster", "" for none.
	Changes string
	// seeds is 0 if the line has no number.
	seeds int
}

// VariationOf returns the argument of "rerun" or "seeds".
func VariationOf(a Args) Variation { return cmp.Or(a[changesUsage], a[seedsUsage]).(Variation) }

// Seeds returns the number of seeds to try.
func (v Variation) Seeds() int { return cmp.Or(v.seeds, defaultSeeds) }

// Apply returns the settings with the changes. It is an error if they do not fit together.
func (v Variation) Apply(s setting.Settings) (setting.Settings, error) {
	values, err := Find("cluster").parse(v.Changes, nil, false)
	if err != nil {
		return s, err
	}
	for _, key := range listKeys(v.Changes) {
		setting.Find(key).Set(&s, values[key])
	}
	return s, s.Validate()
}

// listKeys returns the keys in a text that the command "cluster" accepts.
func listKeys(changes string) []string {
	words, _ := Split(changes)
	return say.Each(words, func(word string) string {
		key, _, _ := strings.Cut(say.Narrow(word), "=")
		return key
	})
}

func variationType(read func(text string) (Variation, error)) *Type {
	return &Type{
		allowed: say.Word("settings of cluster, such as election=3"),
		zero:    Variation{},
		readLine: func(rest string, _ *view.View) (any, string, error) {
			v, err := read(strings.Trim(cutComment(rest, shellParts), blanks))
			return v, "", err
		},
		write: func(value any) string {
			v := value.(Variation)
			if v.seeds == 0 {
				return v.Changes
			}
			return strings.TrimSpace(strconv.Itoa(v.seeds) + " " + v.Changes)
		},
		candidates: func(v *view.View, before []string) []string {
			return Complete("cluster "+before[0]+before[1], v)
		},
	}
}

func readSettings(text string) (Variation, error) {
	for _, key := range listKeys(text) {
		switch {
		case setting.Find(key) != nil:
		case key == "loss" || Find(key) != nil:
			return Variation{}, say.Errorf(`%q belongs to a command; to change a command, "save" the run, edit the file and "load" it`, key)
		default:
			return Variation{}, say.Errorf(`%q is no setting; "help cluster" lists them, such as election=3`, say.Excerpt(key))
		}
	}
	_, err := Find("cluster").parse(text, nil, false)
	return Variation{Changes: strings.Trim(text, blanks)}, err
}

func readSeeds(text string) (v Variation, err error) {
	count := 0
	if first, rest := cutName(text); first != "" && !strings.Contains(first, "=") {
		if count, err = readNumber(first, 1, maxSeeds); err != nil {
			return v, say.Errorf("COUNT %q %w", say.Excerpt(first), err)
		}
		text = rest
	}
	if slices.Contains(listKeys(text), "seed") {
		return v, say.Errorf(`the seeds are 1 to COUNT; "rerun seed=7" runs a single one`)
	}
	isNumber := func(word string) bool { _, err := strconv.Atoi(word); return err == nil }
	if slices.ContainsFunc(listKeys(text), isNumber) {
		return v, say.Errorf(`COUNT comes first, as in "seeds 5 election=3"`)
	}
	v, err = readSettings(text)
	v.seeds = count
	return v, err
}
