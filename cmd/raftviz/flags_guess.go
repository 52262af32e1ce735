package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// This file answers unknown subcommands and flags. The meaning of a word goes before its spelling.

// guessedUse is a use of the program that has no subcommand of its own.
type guessedUse struct {
	// words are separated by blanks.
	words string
	hint  say.Word
}

var guessedUses = []guessedUse{
	{"start tui ui gui lab sim simulate simulator sandbox playground interactive cluster play visualize", "raftviz without arguments opens the screen with a cluster"},
	{"demo demos example examples scenario scenarios", "raftviz without arguments offers examples, and raftviz walk has the lessons"},
	{"step steps stepping tick ticks manual pause paused debug", "start raftviz, and choose \"Tick by tick\"; there, . runs one tick, and ) goes to the next Ready"},
	{"speed fast slow autoplay interval", "on the screen, P plays, and + and - change the speed"},
	{"present presentation presenter slides lecture projector", "raftviz walk --present NAME presents a lesson, and raftviz walk lists them"},
	{"quiz practice practise predict", "raftviz walk practice asks you to predict the next Ready"},
	{"no-color no-colour nocolor", "the environment variable NO_COLOR=1 switches colours off"},
	{"docs doc usage commands", "raftviz --help lists the subcommands, and raftviz help TERM explains a term"},
}

// guessedFlags has the words that people try for a flag, by the flag's name.
var guessedFlags = map[string]string{
	"again":    "restart reset",
	"ascii":    "plain no-unicode",
	"cluster":  "peers members initial-cluster",
	"config":   "c conf settings",
	"data-dir": "d dir data directory wal-dir storage",
	"headless": "daemon background no-ui no-tui",
	"http":     "port api rest listen",
	"id":       "name node-id member",
	"join":     "existing initial-cluster-state",
	"json":     "format",
	"lang":     "l language locale zh chinese english",
	"listen":   "p port addr address host bind",
	"nodes":    "n size count num-nodes cluster cluster-size members peers servers replicas",
	"notes":    "speaker speaker-notes",
	"out":      "o output",
	"output":   "out file",
	"port":     "p http",
	"present":  "p presentation presenter slides lecture projector teach teacher class classroom",
	"quiet":    "q silent",
	"script":   "f file load replay scenario",
	"seed":     "s random",
	"task":     "exercise quiz",
	"theme":    "dark light color colour colors",
	"verbose":  "v debug trace step",
	"version":  "v",
}

func hasWord(list, word string) bool { return slices.Contains(strings.Fields(list), word) }

// didYouMean returns nil for no lines.
func didYouMean(lines ...string) say.Sayer {
	if len(lines) == 0 {
		return nil
	}
	return say.New("did you mean %s?", say.Join(lines, " or "))
}

// unknownCommand returns the error for arguments that begin with no subcommand.
func unknownCommand(root *cobra.Command, args []string) error {
	if hint := commandHint(root, args); hint != nil {
		return say.Errorf("unknown command %q; %s", args[0], hint)
	}
	return say.Errorf("unknown command %q; raftviz run FILE runs a script, raftviz --help lists the commands", args[0])
}

// evidenceName matches the usual names of logs and recordings.
var evidenceName = regexp.MustCompile(`\.(log|raftrec|gz|zst|xz)$`)

// commandHint says what such arguments can mean, nil for nothing.
func commandHint(root *cobra.Command, args []string) say.Sayer {
	word := strings.ToLower(args[0])
	if hint := meantUse(root, word); hint != nil {
		return hint
	}
	info, statErr := os.Stat(args[0])
	_, numberErr := strconv.ParseUint(word, 10, 8)
	isLesson := slices.ContainsFunc(walkthrough.Groups, func(g walkthrough.Group) bool { return slices.Contains(g.Names, word) })
	switch {
	case isLesson, strings.HasSuffix(word, ".md"):
		return didYouMean("raftviz walk " + command.Quote(args[0]))
	case statErr == nil && info.IsDir(), evidenceName.MatchString(word):
		return didYouMean("raftviz open " + command.Quote(args[0]))
	case strings.Contains(word, ":") && statErr != nil:
		return nil // probably an address
	case statErr == nil, strings.ContainsAny(word, "./"):
		return say.New("raftviz --script %[1]s opens it on the screen, and raftviz run %[1]s runs it without one", command.Quote(args[0]))
	case numberErr == nil:
		return didYouMean("raftviz --nodes " + word)
	}
	if flags := meantFlags(root, word); flags != nil {
		return didYouMean(flags...)
	}
	if meant := command.Meant(strings.Join(args, " ")); meant != nil {
		return say.New("start raftviz, and type :%s there; raftviz run FILE runs such commands from a script", meant[0])
	}
	if name := say.Intended(word, subcommandNames(root)); name != "" {
		return didYouMean("raftviz " + name)
	}
	return nil
}

func subcommandNames(root *cobra.Command) (names []string) {
	for _, c := range root.Commands() {
		if !c.Hidden {
			names = append(append(names, c.Name()), c.Aliases...)
		}
	}
	return names
}

// meantUse names the use or the subcommands for which people use a word, nil for none. It reads SuggestFor itself, because
// cobra's SuggestionsFor mixes in names that are only spelt alike.
func meantUse(root *cobra.Command, word string) say.Sayer {
	for _, use := range guessedUses {
		if hasWord(use.words, word) {
			return use.hint
		}
	}
	var lines []string
	for _, c := range root.Commands() {
		if c.Name() == word || c.HasAlias(word) || slices.Contains(c.SuggestFor, word) {
			lines = append(lines, c.CommandPath())
		}
	}
	return didYouMean(lines...)
}

func flagNames(c *cobra.Command) (names []string) {
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			names = append(names, f.Name)
		}
	})
	return names
}

// meantFlags returns the flags of a command for which people use a word.
func meantFlags(c *cobra.Command, word string) (flags []string) {
	for _, name := range flagNames(c) {
		if name == word || hasWord(guessedFlags[name], word) {
			flags = append(flags, "--"+name)
		}
	}
	return flags
}

// flagHint says what an unknown flag can mean, nil for nothing. The name can end in a value, as in -n5.
func flagHint(c *cobra.Command, name string) say.Sayer {
	if !c.HasParent() && c.Flags().NArg() > 0 {
		return say.OfError(unknownCommand(c, c.Flags().Args()))
	}
	word, _, _ := strings.Cut(strings.ToLower(name), "=")
	word = strings.TrimRight(word, "0123456789")
	if flags := meantFlags(c, word); flags != nil {
		return didYouMean(flags...)
	}
	if word == "lesson" || word == "list" {
		return say.New("raftviz walk lists the lessons, and raftviz walk NAME opens one")
	}
	intended := say.Intended(word, flagNames(c))
	switch {
	case intended != "":
		return didYouMean("--" + intended)
	case !c.HasParent():
		return rootFlagHint(c, word)
	}
	return nil
}

// rootFlagHint says where the program has what a flag asks for, nil for nowhere.
func rootFlagHint(root *cobra.Command, word string) say.Sayer {
	if hint := meantUse(root, strings.TrimSuffix(word, "-mode")); hint != nil {
		return hint
	}
	for _, p := range command.Setup(setting.Defaults()).Spec.Params {
		if strings.HasPrefix(strings.ReplaceAll(word, "-", ""), p.Key) {
			return say.New("start raftviz, and type :%s there; raftviz run FILE runs such commands from a script", "cluster "+p.Key+"=…")
		}
	}
	var lines []string
	for _, c := range root.Commands() {
		if slices.Contains(flagNames(c), word) {
			lines = append(lines, c.CommandPath()+" --"+word)
		}
	}
	return didYouMean(lines...)
}

// explainTopics lets "raftviz help" also explain the commands of the screen, and terms.
func explainTopics(in lang.Language, root *cobra.Command) {
	help, _, _ := root.Find([]string{"help"})
	ofSubcommand := help.Run
	help.Run = func(c *cobra.Command, args []string) {
		named, _, _ := root.Find(args)
		asked, err := command.Parse("help " + strings.Join(args, " "))
		isSubcommand := len(args) == 0 || named != root
		if !isSubcommand && err != nil {
			defer fmt.Fprintln(os.Stderr, in.F("%v", err)) // below the general help, where the user looks
		}
		if isSubcommand || err != nil {
			ofSubcommand(c, args)
			return
		}
		text, _ := asked.Spec.Look(nil, 0, asked.Args) // it cannot fail
		fmt.Print(in.Say(text))
	}
}
