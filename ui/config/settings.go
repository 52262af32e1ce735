package config

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/pelletier/go-toml/v2"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// Setting is a setting of the configuration file. A test generates docs/config.md from all
// settings.
type Setting struct {
	Name string
	// About describes the setting in a few words.
	About say.Word
	// Allowed describes its values. Default is the default value as TOML.
	Allowed, Default string
	// set puts a value of the file into c. Its error says which values are allowed.
	set func(c *Config, value any) error
}

// Settings has all settings, except the table [keys].
var Settings = []Setting{
	{"theme", "the colour theme", paint.Allowed().String(), `"auto"`, func(c *Config, v any) error {
		return oneOf(&c.Theme, v, paint.ThemeNames())
	}},
	{"lang", "the language of the screen; without it, LC_ALL, LC_MESSAGES or LANG decides", "en, zh", `"en"`, func(c *Config, v any) error {
		return oneOf(&c.Lang, v, []string{lang.English.Code(), lang.Chinese.Code()})
	}},
	{"ascii", "use only ASCII characters", `true, false or "auto"`, `"auto"`, func(c *Config, v any) error {
		return setEither(&c.ASCII, &c.Unicode, v)
	}},
	{"mouse", "use the mouse: clicks, the wheel and dragging", "true or false", "true", func(c *Config, v any) error {
		return setIfFalse(&c.NoMouse, v)
	}},
	{"motion", "let messages and the parts of a Ready move, and the steps of lessons play; false shows only still pictures", "true or false", "true", func(c *Config, v any) error {
		return setIfFalse(&c.NoMotion, v)
	}},
	{"home", "begin with the home screen, which says what to do first", "true or false", "true", func(c *Config, v any) error {
		return setIfFalse(&c.NoHome, v)
	}},
	{"view", "the view that is shown first", strings.Join(frame.ViewNames(), ", "), `"ring"`, func(c *Config, v any) error {
		return oneOf(&c.View, v, frame.ViewNames())
	}},
	{"numbers", "begin each ring with or without raft's numbers; with auto, Explore a cluster, the lab for curl and most examples lack them", `true, false or "auto"`, `"auto"`, func(c *Config, v any) error {
		return setEither(&c.Numbers, &c.NoNumbers, v)
	}},
	{"speed", "the speed of playing at the start; 1 is about four steps per second", "0.25, 0.5, 1, 2 and so on up to 64", "1", setSpeed},
	{"nodes", "the number of nodes of the cluster at the start", fmt.Sprintf("1 to %d", view.MaxNodes), "3", func(c *Config, v any) error {
		n, ok := v.(int64)
		if !ok || n < 1 || n > view.MaxNodes {
			return say.Errorf("%s is not allowed; allowed are 1 to %d", written(v), view.MaxNodes)
		}
		c.Nodes = int(n)
		return nil
	}},
	{"seed", "the random seed", "0 and more", "1", func(c *Config, v any) error {
		n, ok := v.(int64)
		if !ok || n < 0 {
			return say.Errorf("%s is not allowed; allowed are whole numbers, 0 and more", written(v))
		}
		c.Seed, c.SeedSet = uint64(n), true
		return nil
	}},
	{"page", "the address of raftviz's page, for the links that :share makes", "an address that begins with https://, http:// or file://", `""`, func(c *Config, v any) error {
		address, ok := v.(string)
		if !ok || !pageAddress.MatchString(address) {
			return say.Errorf("%s is not allowed; allowed is an address without #, like https://example.org/raftviz/", written(v))
		}
		c.Page = address
		return nil
	}},
}

// checkQuotes returns an error if a value is a text that would be allowed without its quotes.
func (s Setting) checkQuotes(v any) error {
	var unquoted struct{ Value any }
	text, isText := v.(string)
	if !isText || toml.Unmarshal([]byte("Value = "+text), &unquoted) != nil || s.set(new(Config), unquoted.Value) != nil {
		return nil
	}
	return say.Errorf("%q is a text because of its quotes; write %s = %s", text, s.Name, written(unquoted.Value))
}

func settingNames() []string { return say.Each(Settings, func(s Setting) string { return s.Name }) }

var pageAddress = regexp.MustCompile(`^((https?|file)://[^#\pC\pZ]+)?$`)

// Speeds are the allowed speeds of playing. Speed 1 is about four steps per second.
var Speeds = []float64{0.25, 0.5, 1, 2, 4, 8, 16, 32, 64}

func setSpeed(c *Config, v any) error {
	times, ok := v.(float64)
	if n, whole := v.(int64); whole {
		times, ok = float64(n), true
	}
	if !ok || !slices.Contains(Speeds, times) {
		return say.Errorf("%s is not allowed; allowed are 0.25, 0.5, 1, 2, 4, 8, 16, 32 and 64", written(v))
	}
	c.Speed = times
	return nil
}

func oneOf(to *string, v any, names []string) error {
	name, ok := v.(string)
	if !ok || !slices.Contains(names, name) {
		return say.Errorf("%s is not allowed; allowed are %s", written(v), strings.Join(names, ", "))
	}
	*to = name
	return nil
}

// setEither sets one flag for true, the other one for false, and neither for "auto".
func setEither(yes, no *bool, v any) error {
	on, isBool := v.(bool)
	if !isBool && v != "auto" {
		return say.Errorf(`%s is not allowed; allowed are true, false and "auto"`, written(v))
	}
	*yes, *no = on, isBool && !on
	return nil
}

// setIfFalse sets a flag if v is false, and clears it if v is true.
func setIfFalse(flag *bool, v any) error {
	on, ok := v.(bool)
	if !ok {
		return say.Errorf("%s is not allowed; allowed are true and false", written(v))
	}
	*flag = !on
	return nil
}

// written returns a value of the file for an error message. Lists and tables are too long, so
// it returns "a list" or "a table" for them.
func written(v any) any {
	switch v := v.(type) {
	case string:
		return fmt.Sprintf("%q", v)
	case float64:
		if v == math.Trunc(v) && math.Abs(v) < math.MaxInt32 { // Sprint would hide the point
			return fmt.Sprintf("%.1f", v)
		}
	case []any:
		return say.Word("a list")
	case map[string]any:
		return say.Word("a table")
	}
	return fmt.Sprint(v)
}
