package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"

	"github.com/spf13/cobra"

	"raftviz/cluster/say"
	"raftviz/cmd/raftviz/internal/noquery"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/ui/screen"
)

func init() { noquery.RestoreTERM() }

// look is the appearance of the screen, from flags and from the configuration file.
type look struct {
	// file is the flag --config.
	file string
	screen.Appearance
}

// flags adds the flags that the screen and pictures have.
func (l *look) flags(in lang.Language, c *cobra.Command) {
	flags := c.Flags()
	flags.StringVar(&l.file, "config", "", in.F("read the configuration from `FILE` (default %s)", shownPath(config.File())))
	flags.StringVar(&l.Theme, "theme", paint.Auto, in.F("use the colour theme `NAME`: %s", paint.Allowed()))
	flags.StringVar(&l.View, "view", frame.Page(0).String(), in.T("start with the view `NAME`"))
	flags.BoolVar(&l.ASCII, "ascii", false, in.T("use only ASCII characters"))
	complete(c, "theme", paint.ThemeNames())
	complete(c, "view", frame.ViewNames())
}

// screenFlags adds the flags that the screen has.
func (l *look) screenFlags(in lang.Language, c *cobra.Command) {
	l.flags(in, c)
	c.Flag("view").DefValue = "ring"
	c.Flags().BoolVar(&l.NoMouse, "no-mouse", false, in.T("do not use the mouse, so that the terminal can select text"))
}

// complete makes the shell complete the values of a flag.
func complete(c *cobra.Command, flag string, values []string) {
	if err := c.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp)); err != nil {
		panic(fmt.Sprintf("completion of --%s: %v", flag, err)) // the flag does not exist
	}
}

// read reads the configuration file and sets the appearance. Flags that the user gives take precedence. A
// missing file is an error only if --config names it.
func (l *look) read(c *cobra.Command) (config.Config, error) {
	file, err := config.Load(l.path(), screen.ActionsWith(nil))
	if errors.Is(err, fs.ErrNotExist) && l.file == "" {
		file, err = config.Config{}, nil
	}
	if err != nil {
		return file, err
	}
	l.Language, l.Speed, l.Keys = screenLanguage(c, file), file.Speed, file.Keys
	c.Annotations = map[string]string{langName: l.Language.Code()}
	changed := c.Flags().Changed
	if !changed("theme") {
		l.Theme = file.Theme
	}
	if !changed("view") {
		l.View = file.View
	}
	l.Unicode = !l.ASCII
	if !changed("ascii") {
		l.ASCII, l.Unicode = file.ASCII, file.Unicode
	}
	l.NoMotion, l.PageURL = file.NoMotion, file.Page
	l.Numbers, l.NoNumbers = file.Numbers, file.NoNumbers
	if !changed("no-mouse") {
		l.NoMouse = file.NoMouse
	}
	if err := l.Check(); err != nil {
		return file, say.Errorf("--%w", err)
	}
	return file, nil
}

// path returns the path of the configuration file.
func (l *look) path() string { return cmp.Or(l.file, config.File()) }
