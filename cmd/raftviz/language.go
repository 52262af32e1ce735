package main

import (
	"fmt"
	"regexp"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftviz/cluster/say"
	"raftviz/ui/config"
	"raftviz/ui/lang"
)

// langName is the name of the flag --lang.
const langName = "lang"

// language returns the language that --lang names. Without --lang, it returns the language of the environment.
// It reads the flag before the commands exist, because newRoot needs the language for their help.
func language(args []string) (lang.Language, error) {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.ParseErrorsAllowlist.UnknownFlagsHandling = pflag.IgnoreUnknownFlag
	flags.BoolP("help", "h", false, "")
	name := flags.String(langName, "", "")
	// The command reports other errors of the flags.
	if err := flags.Parse(args); err != nil || *name == "" {
		return lang.FromEnvironment(localeVariable), nil
	}
	l, err := lang.Parse(*name)
	if err != nil {
		return lang.English, fmt.Errorf("--%s: %w", langName, err)
	}
	return l, nil
}

// addLangFlag adds --lang to all commands.
func addLangFlag(in lang.Language, root *cobra.Command) {
	root.PersistentFlags().String(langName, "", in.T("use this `LANGUAGE`: en or zh (default: that of LC_ALL, LC_MESSAGES or LANG)"))
	complete(root, langName, say.Each(lang.Languages(), lang.Language.Code))
}

// screenLanguage returns the language in which a command draws. The flag --lang comes first, then the
// configuration file, then the environment. Commands without a screen, such as screenshot, ignore the
// environment: their default is English. With --headless, the language is always English.
func screenLanguage(c *cobra.Command, file config.Config) lang.Language {
	if c.Flags().Changed("headless") {
		return lang.English
	}
	for _, name := range []string{c.Flag(langName).Value.String(), file.Lang} {
		if l, err := lang.Parse(name); err == nil {
			return l
		}
	}
	if hasScreen(c) {
		return lang.FromEnvironment(localeVariable)
	}
	return lang.English
}

// defaults matches the default values that cobra adds to the help of flags.
var defaults = regexp.MustCompile(`(?m) \(default ([^:()]*)\)$`)

// plainSwitches removes the value that pflag prints behind a switch, and aligns the descriptions again.
func plainSwitches(flags string) string {
	var b strings.Builder
	columns := tabwriter.NewWriter(&b, 0, 0, 3, ' ', 0)
	fmt.Fprint(columns, flagColumn.ReplaceAllString(flags, "$1\t"))
	_ = columns.Flush() // a Builder does not fail
	return b.String()
}

// flagColumn matches a flag in the help, up to its description.
var flagColumn = regexp.MustCompile(`(?m)^( +(?:-\w, )?--.*?)(?:\[=true\|false\])?   +`)

// translateHelp translates cobra's own texts in the help.
func translateHelp(in lang.Language, root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	root.InitDefaultVersionFlag()
	translated := fmt.Sprintf(in.T(" (default %s)"), "${1}")
	cobra.AddTemplateFunc("withDefaults", func(flags string) string { return defaults.ReplaceAllString(flags, translated) })
	cobra.AddTemplateFunc("plainSwitches", plainSwitches)
	headings := strings.NewReplacer(
		"Usage:", in.T("Usage:"),
		"Aliases:", in.T("Aliases:"),
		"Examples:", in.T("Examples:"),
		"Available Commands:", in.T("Available Commands:"),
		"Global Flags:", in.T("Global Flags:"),
		"Flags:", in.T("Flags:"),
		"Additional help topics:", in.T("Additional help topics:"),
		`Use "{{.CommandPath}} [command] --help" for more information about a command.`,
		in.T(`Use "{{.CommandPath}} [command] --help" for more information about a command.`),
		"FlagUsages |", "FlagUsages | withDefaults | plainSwitches |",
	)
	root.SetUsageTemplate(headings.Replace(root.UsageTemplate()))
	for _, c := range commandsFrom(root) {
		c.InitDefaultHelpFlag()
		c.Flags().Lookup("help").Usage = in.F("help for %s", c.Name())
		switch c.Name() {
		case "help":
			c.Short = in.T("Help about any command")
		case "completion":
			c.Short = in.T("Generate the autocompletion script for the specified shell")
			c.Args, c.RunE = aShell, func(c *cobra.Command, _ []string) error { return c.Help() }
		}
	}
	root.Flags().Lookup("version").Usage = in.F("version for %s", root.Name())
}

// commandsFrom returns a command and all its subcommands.
func commandsFrom(c *cobra.Command) []*cobra.Command {
	all := []*cobra.Command{c}
	for _, below := range c.Commands() {
		all = append(all, commandsFrom(below)...)
	}
	return all
}
