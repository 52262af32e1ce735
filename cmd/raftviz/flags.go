package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/lang"
)

// wholeNumber is the value of a flag that accepts the whole numbers from min to max. The default can be another
// number, which then means that the flag is not given.
type wholeNumber[T int | int64 | uint64] struct {
	to       *T
	min, max T
}

// numberFlag adds a flag for a whole number from min to max.
func numberFlag[T int | int64 | uint64](flags *pflag.FlagSet, to *T, name string, value, min, max T, usage string) {
	*to = value
	flags.Var(wholeNumber[T]{to, min, max}, name, usage)
}

func (n wholeNumber[T]) String() string { return fmt.Sprint(*n.to) }
func (n wholeNumber[T]) Type() string   { return "int" }

func (n wholeNumber[T]) Set(text string) error {
	value, err := strconv.ParseUint(text, 10, 64)
	if err != nil || value < uint64(n.min) || value > uint64(n.max) {
		return notAllowed(text, say.New("%d to %d", n.min, n.max))
	}
	*n.to = T(value)
	return nil
}

// versionList is the value of the flag --raft.
type versionList struct{ to *view.Versions }

// raftFlag adds the flag --raft.
func raftFlag(in lang.Language, flags *pflag.FlagSet, to *view.Versions) {
	flags.Var(versionList{to}, "raft", in.T("run this `VERSION` of raft: 3.5 (default), 3.7, or one for each node, such as 3.5,3.7,3.7"))
}

func (l versionList) String() string { return l.to.String() }
func (l versionList) Type() string   { return "string" }

func (l versionList) Set(text string) (err error) {
	if *l.to, err = view.ParseVersions(text); err != nil {
		return notAllowed(text, view.VersionsAllowed())
	}
	return nil
}

func notAllowed(text string, allowed any) error {
	if text == "" {
		text = `""`
	}
	return say.Errorf("%s is not allowed; allowed are %s", text, allowed)
}

// flagError returns the error for a flag that is unknown or has a wrong value.
func flagError(c *cobra.Command, err error) error {
	wrong, hasWrongValue := errors.AsType[*pflag.InvalidValueError](err)
	if !hasWrongValue && c.Flags().Lookup("put") != nil && c.Flags().NArg() > 0 {
		return say.Errorf("%w; the flags of your program follow --, and %s --help lists the others", err, c.CommandPath())
	}
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		if hint := flagHint(c, cmp.Or(unknown.GetSpecifiedShortnames(), unknown.GetSpecifiedName())); hint != nil {
			return say.Errorf("%w; %s", err, hint)
		}
	}
	if !hasWrongValue {
		return say.Errorf("%w; %s --help lists the flags", err, c.CommandPath())
	}
	why := wrong.Unwrap()
	switch wrong.GetFlag().Value.Type() {
	case "bool":
		why = notAllowed(wrong.GetValue(), "true, false")
	case "duration":
		why = notAllowed(wrong.GetValue(), say.New("times such as 30s or 5m"))
	}
	return say.Errorf("%s: --%s: %w", c.Name(), wrong.GetFlag().Name, why)
}

// checkGiven returns an error if a value is empty, such as that of a shell's variable that is not set, or if a flag is
// missing that the command needs.
func checkGiven(c *cobra.Command, args []string) (err error) {
	if c.Name() == cobra.ShellCompRequestCmd { // it completes an empty argument
		return nil
	}
	if slices.Contains(args, "") {
		return say.Errorf("%s: an argument is empty; usage: %s", c.Name(), c.UseLine())
	}
	c.Flags().VisitAll(func(f *pflag.Flag) {
		needed := f.Annotations[cobra.BashCompOneRequiredFlag] != nil
		if value := f.Value.String(); err == nil && (f.Changed && (value == "" || value == "[]") || needed && !f.Changed) {
			name, _ := pflag.UnquoteUsage(f)
			err = say.Errorf("%s: --%s has no value; write --%[2]s %s", c.Name(), f.Name, name)
		}
	})
	return err
}

// aShell returns an error if "raftviz completion" has an argument that is not one of its subcommands.
func aShell(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	shells := say.Each(c.Commands(), (*cobra.Command).Name)
	return say.Errorf("%s: %w", c.Name(), notAllowed(args[0], strings.Join(shells, ", ")))
}
