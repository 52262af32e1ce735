// Package config reads the user's configuration file, and returns the paths of the program's
// files.
package config

import (
	"cmp"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/pelletier/go-toml/v2"
	"github.com/pelletier/go-toml/v2/unstable"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
)

// Config has the values of a configuration file. Settings that the file does not have are zero.
type Config struct {
	Theme, View, Lang string
	// Speed is the speed of playing, as a multiple of the normal speed.
	Speed float64
	// ASCII replaces all symbols with ASCII characters. NoMouse leaves the mouse to the terminal.
	ASCII, NoMouse bool
	// Unicode is set by "ascii = false", which keeps the symbols in each terminal.
	Unicode bool
	// NoMotion is set if the screen shows only still pictures.
	NoMotion bool
	// NoHome begins with a cluster instead of the home screen.
	NoHome bool
	// Nodes is the size of a new cluster, and Seed its seed. SeedSet is set if the file has a
	// seed, because 0 is a seed.
	Nodes   int
	Seed    uint64
	SeedSet bool
	// Page is the address of raftviz's page for links.
	Page string
	// Keys maps the name of an action to its keys. Other actions keep the default keys that are not taken here.
	Keys map[string][]string
	// Numbers and NoNumbers are set by "numbers = true" and "numbers = false".
	Numbers, NoNumbers bool
}

// Load reads the file at path. actions are all actions that have keys. The error wraps
// fs.ErrNotExist if the file does not exist. The error for a mistake in the file begins with
// "path:line: ".
func Load(path string, actions []Action) (Config, error) {
	_, text, err := script.ReadAs(path, nil, "a configuration", maxBytes)
	if cause, ok := errors.AsType[syscall.Errno](err); ok {
		return Config{}, say.Errorf("%s: cannot be read: %w", path, cause)
	}
	if err != nil {
		return Config{}, err
	}
	return Parse(path, []byte(text), actions)
}

// maxBytes is the maximum size of a configuration file.
const maxBytes = 1 << 20

// Parse reads the content of a configuration file. It returns the same errors as Load. If the file
// has several mistakes, the error is about the first one. path is used in errors only.
func Parse(path string, data []byte, actions []Action) (Config, error) {
	data = withOrdinarySpaces(data)
	var values map[string]any
	if err := toml.Unmarshal(data, &values); err != nil {
		line, reason := syntaxError(data, err)
		return Config{}, say.Errorf("%s:%d: %s", path, line, reason)
	}
	p := parser{lines: lines(data)}
	var c Config
	for name, value := range values {
		if name == "keys" {
			p.keys(&c, value, actions)
		} else {
			p.setting(&c, name, value)
		}
	}
	if len(p.mistakes) > 0 {
		first := slices.MinFunc(p.mistakes, func(a, b mistake) int {
			return cmp.Or(cmp.Compare(a.line, b.line), strings.Compare(a.err.Error(), b.err.Error()))
		})
		return Config{}, say.Errorf("%s:%d: %s", path, first.line, first.err)
	}
	return c, nil
}

// syntaxError returns the line and the reason for an error of the TOML decoder.
func syntaxError(data []byte, err error) (line int, reason error) {
	reason = say.Errorf("%s; the file must be TOML", strings.TrimPrefix(err.Error(), "toml: "))
	at, ok := errors.AsType[*toml.DecodeError](err)
	if !ok {
		return 1, reason
	}
	line, column := at.Position()
	text := strings.Split(string(data), "\n")[line-1]
	if rest := text[min(column-1, len(text)):]; strings.IndexAny(rest, "“”„‘’") == 0 {
		reason = say.Errorf(`this quote is curly; write a text between two "`) // the decoder names only its first byte
	}
	return line, reason
}

// parser collects the mistakes in a file.
type parser struct {
	lines    map[string]int // see the function lines
	mistakes []mistake
}

type mistake struct {
	line int // from 1
	err  error
}

// fail records a mistake in a setting or table. name has the form of the names in p.lines. A name
// in an inline table has no line of its own, so the mistake gets the line of the table.
func (p *parser) fail(name string, err error) {
	table, _, _ := strings.Cut(name, ".")
	p.mistakes = append(p.mistakes, mistake{cmp.Or(p.lines[name], p.lines[table], 1), err})
}

// setting checks a setting that is not in a table, and stores its value in c.
func (p *parser) setting(c *Config, name string, value any) {
	i := slices.IndexFunc(Settings, func(s Setting) bool { return s.Name == name })
	if i < 0 {
		p.fail(name, say.Errorf("%q is not a setting; allowed are %s and [keys]", name, strings.Join(settingNames(), ", ")))
	} else if err := Settings[i].set(c, value); err != nil {
		p.fail(name, say.Errorf("%s: %s", name, cmp.Or(Settings[i].checkQuotes(value), err)))
	}
}

// lines maps each name in a TOML file to the first line that has it. There are names of settings
// ("theme"), of tables ("keys"), and of settings in a table ("keys.step").
func lines(data []byte) map[string]int {
	var p unstable.Parser
	p.Reset(data)
	at := map[string]int{}
	table := ""
	for p.NextExpression() {
		e := p.Expression()
		name, line := dotted(&p, e.Key())
		if e.Kind == unstable.KeyValue {
			name = table + name
		} else {
			table = name + "."
		}
		outer, _, _ := strings.Cut(name, ".")
		for _, n := range []string{name, outer} {
			if at[n] == 0 {
				at[n] = line
			}
		}
	}
	return at
}

// dotted returns a TOML key as one text, like "keys.step", and its line.
func dotted(p *unstable.Parser, key unstable.Iterator) (name string, line int) {
	var parts []string
	for key.Next() {
		parts = append(parts, string(key.Node().Data))
		line = p.Shape(key.Node().Raw).Start.Line
	}
	return strings.Join(parts, "."), line
}

// File returns the default path of the configuration file: $XDG_CONFIG_HOME/raftviz/config.toml
// or ~/.config/raftviz/config.toml. It returns "" if neither XDG_CONFIG_HOME nor a home directory
// is set.
func File() string { return under("XDG_CONFIG_HOME", ".config", "config.toml") }

// StateFile returns the path of a file that the program writes for its next run, and for the name "" the
// directory of these files: $XDG_STATE_HOME/raftviz or ~/.local/state/raftviz. It returns "" if neither
// XDG_STATE_HOME nor a home directory is set.
func StateFile(name string) string {
	return under("XDG_STATE_HOME", filepath.Join(".local", "state"), name)
}

// under returns the path DIR/raftviz/name. DIR is the value of an environment variable. If this is
// not an absolute path, DIR is a folder in the home directory. under returns "" if there is no home
// directory.
func under(variable, folder, name string) string {
	base := os.Getenv(variable)
	if !filepath.IsAbs(base) {
		home, err := os.UserHomeDir()
		if err != nil {
			return ""
		}
		base = filepath.Join(home, folder)
	}
	return filepath.Join(base, "raftviz", name)
}
