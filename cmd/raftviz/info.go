package main

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/charmbracelet/lipgloss"
	"github.com/charmbracelet/x/term"
	"github.com/muesli/termenv"
	"github.com/spf13/cobra"

	"raftviz/ui/config"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/display"
	"raftviz/ui/screen/rescued"
)

func newInfo(in lang.Language) *cobra.Command {
	var l look
	var keys bool
	c := &cobra.Command{
		Use:        "info",
		SuggestFor: []string{"config", "settings", "env", "doctor", "about", "keys"},
		Short:      in.T("print the paths of all files, and the settings of the screen"),
		Long: in.T("raftviz info prints the paths of all files that raftviz uses, and the settings of the screen in this\n" +
			"terminal.\n\n" +
			"With --keys, it prints all actions with their keys, in the format of the configuration file."),
		Args: noArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			if _, err := l.read(c); err != nil {
				return err
			}
			if keys {
				return printKeys(c.OutOrStdout(), l.Keys)
			}
			return l.info(c.OutOrStdout())
		},
	}
	l.flags(in, c)
	c.Flag("view").DefValue = "ring"
	c.Flags().BoolVar(&keys, "keys", false, in.T("print all actions with their keys"))
	return c
}

// info prints the files and settings, one per row.
func (l *look) info(to io.Writer) error {
	rows := [][2]string{
		{"version", version()},
		{"configuration", describe(l.path())},
		{"state", describe(config.StateFile(""))},
		{"history", describe(screen.HistoryFile())},
		{"unsaved work", describe(rescued.Dir())},
		{"crash reports", cmdrunner.CrashDir},
		{"temporary data", filepath.Join(cmdrunner.CrashDir, "raftviz-…") + ", removed at the end"},
		{"theme", l.themeInWords()},
		{"colours", colours()},
		{"characters", map[bool]string{true: "ASCII", false: "Unicode"}[l.ASCII]},
		{"mouse", map[bool]string{true: "off", false: "on"}[l.NoMouse]},
		{"keys", fmt.Sprintf("%d changed by the configuration", len(l.Keys))},
		{"terminal", terminal()},
	}
	for _, r := range rows {
		if _, err := fmt.Fprintf(to, "%-15s %s\n", r[0], r[1]); err != nil {
			return err
		}
	}
	return nil
}

// describe returns a path as info prints it, with a remark if the file does not exist. path is "" if there is
// no home directory.
func describe(path string) string {
	switch _, err := os.Stat(path); {
	case path == "":
		return "none: there is no home directory"
	case err != nil:
		return path + " (does not exist)"
	}
	return path
}

// themeInWords returns the name of the theme, and how it is drawn in this terminal.
func (l *look) themeInWords() string {
	name := cmp.Or(l.Theme, paint.Auto)
	switch {
	case screen.LocalDisplay().Colours == termenv.Ascii:
		return fmt.Sprintf("%s, drawn as %s, because there are no colours", name, paint.NoColor)
	case name == paint.Auto:
		return "auto: dark or light, as the terminal tells the screen"
	}
	return name
}

// colours returns the terminal's colour profile.
func colours() string {
	name := lipgloss.ColorProfile().Name()
	if screen.LocalDisplay().Colours != termenv.Ascii {
		name = display.Colours(lipgloss.ColorProfile(), os.Getenv).Name()
	}
	if os.Getenv("NO_COLOR") != "" {
		name += ", because NO_COLOR is set"
	}
	return name
}

// terminal returns the terminal's type and size.
func terminal() string {
	name := cmp.Or(os.Getenv("TERM"), "TERM is not set")
	if w, h, err := term.GetSize(os.Stdout.Fd()); err == nil {
		return fmt.Sprintf("%s, %dx%d", name, w, h)
	}
	return name + "; standard output is not a terminal"
}

// printKeys prints the actions with their keys, as lines of a configuration file. given has the keys
// that the user has configured, by the name of the action. Actions whose keys are fixed are left out.
func printKeys(to io.Writer, given map[string][]string) error {
	var b strings.Builder
	place := ""
	for _, a := range screen.ActionsWith(given) {
		if a.Fixed {
			continue
		}
		if a.Place != place {
			place = a.Place
			fmt.Fprintf(&b, "# %s\n", place)
		}
		fmt.Fprintln(&b, a.Line())
	}
	_, err := io.WriteString(to, b.String())
	return err
}

// shownPath returns a path with ~ for the home directory, so that help is the same for all users.
func shownPath(path string) string {
	home, err := os.UserHomeDir()
	if rest, ok := strings.CutPrefix(path, home); ok && err == nil {
		return "~" + rest
	}
	return path
}
