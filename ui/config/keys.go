package config

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
)

// Action is something that a key does.
type Action struct {
	// Name is the name in configuration files.
	Name string
	// Place is the part of the program where the keys work, such as a menu. In each place, a key
	// has at most one action.
	Place string
	// Does says what the action does.
	Does string
	// Keys are the default keys. Like all keys of this package, they have Bubble Tea's names,
	// such as "ctrl+t", and " " for the space bar.
	Keys []string
	// Fixed is set if the keys cannot be changed. Typed is set if the user types text in that
	// place. Then the keys must not be characters.
	Fixed, Typed bool
}

// keys checks the table [keys], and stores it in c.Keys.
func (p *parser) keys(c *Config, value any, actions []Action) {
	table, ok := value.(map[string]any)
	if !ok {
		p.fail("keys", say.Errorf(`keys: %s is not allowed; write a line [keys], and below it lines like step = ["space"]`, written(value)))
		return
	}
	c.Keys = map[string][]string{}
	for name, value := range table {
		i := slices.IndexFunc(actions, func(a Action) bool { return a.Name == name })
		if i < 0 {
			p.fail("keys."+name, noAction(name, actions))
			continue
		}
		keys, err := keyList(value, &actions[i])
		if err != nil {
			p.fail("keys."+name, say.Errorf("keys: %s: %s", name, err))
			continue
		}
		c.Keys[name] = keys
	}
	p.clashes(c.Keys, actions)
}

// noAction returns the error for an unknown action. It suggests an action with a similar name, if
// there is one.
func noAction(name string, actions []Action) error {
	for _, a := range actions {
		if strings.Contains(a.Name, name) || len(a.Name) > 2 && strings.Contains(name, a.Name) {
			return say.Errorf("keys: %q is not an action (do you mean %s?); `raftviz info --keys` lists all actions", name, a.Name)
		}
	}
	return say.Errorf("keys: %q is not an action; `raftviz info --keys` lists all actions", name)
}

// keyList returns the keys for an action. value is what the file has: a key or a list of keys.
func keyList(value any, a *Action) (keys []string, err error) {
	list, ok := value.([]any)
	if one, is := value.(string); is {
		list, ok = []any{one}, true
	}
	switch {
	case a.Fixed:
		return nil, say.Errorf("cannot be changed; it is always %s", Shown(a.Keys))
	case !ok, len(list) == 0:
		return nil, say.Errorf(`%s is not allowed; write a key, or a list of keys like ["T", "ctrl+t"]`, written(value))
	}
	for _, v := range list {
		text, ok := v.(string)
		k := parseKey(text)
		switch {
		case !ok || k == "":
			return nil, say.Errorf("%s is not a key; allowed are characters, and names like space, enter, f5, ctrl+t and alt+x", written(v))
		case k == "ctrl+c" || k == "ctrl+z":
			return nil, say.Errorf("%s is not allowed: it always quits or suspends the program", k)
		case a.Typed && utf8.RuneCountInString(k) == 1:
			return nil, say.Errorf("%q is not allowed where the user types text; allowed are keys like f5 or ctrl+t", k)
		}
		if !slices.Contains(keys, k) {
			keys = append(keys, k)
		}
	}
	return keys, nil
}

// clashes reports each key that the file gives to two actions in the same Place. A default key is no
// clash, because the user's key wins.
func (p *parser) clashes(given map[string][]string, actions []Action) {
	type keyAt struct{ place, key string }
	owner := map[keyAt]string{}
	for _, a := range actions {
		for _, k := range given[a.Name] {
			at := keyAt{a.Place, k}
			if other := owner[at]; other != "" {
				p.fail("keys."+a.Name, say.Errorf("keys: %s: %s is already a key of %s; choose another one, or give %s other keys",
					a.Name, Shown([]string{k}), other, other))
			}
			owner[at] = a.Name
		}
	}
}

// keyTypes has the types of the keys that are not characters, by Bubble Tea's names. Bubble Tea has no list of
// its key types, so this tries all numbers that they can have.
var keyTypes = func() map[string]tea.KeyType {
	types := map[string]tea.KeyType{}
	for t := tea.KeyType(-200); t < 200; t++ {
		if name := t.String(); name != "" && t != tea.KeyRunes {
			types[name] = t
		}
	}
	return types
}()

// Press returns the message that Bubble Tea sends for a key.
func Press(key string) tea.KeyMsg {
	base, alt := strings.CutPrefix(key, "alt+")
	t, named := keyTypes[base]
	if !named {
		t = tea.KeyRunes
	}
	k := tea.KeyMsg{Type: t, Alt: alt}
	if !named || t == tea.KeySpace {
		k.Runes = []rune(base)
	}
	return k
}

// parseKey returns Bubble Tea's name of a key in the file. It returns "" for an unknown key.
func parseKey(text string) string {
	text = strings.NewReplacer("ctrl-", "ctrl+", "alt-", "alt+", "shift-", "shift+").Replace(text)
	base, alt := strings.CutPrefix(text, "alt+")
	switch base {
	case "space":
		base = " "
	case "pgdn":
		base = "pgdown"
	}
	if _, named := keyTypes[base]; !named && (utf8.RuneCountInString(base) != 1 || base < " ") {
		return ""
	}
	if alt {
		return "alt+" + base
	}
	return base
}

// shownNames has the keys that the screen shows with a symbol or another name.
var shownNames = map[string]string{"left": "←", "right": "→", "up": "↑", "down": "↓", "pgdown": "pgdn"}

// Shown returns keys as the screen shows them: "← space ctrl-t".
func Shown(keys []string) string {
	var shown []string
	for _, k := range keys {
		k = cmp.Or(shownNames[k], k)
		if len(k) > 1 {
			k = strings.ReplaceAll(k, "+", "-")
		}
		shown = append(shown, withSpace(k))
	}
	return strings.Join(shown, " ")
}

// withSpace replaces Bubble Tea's name of the space bar, " ", with "space".
func withSpace(key string) string { return strings.Replace(key, " ", "space", 1) }

// Line returns the line that gives the action its default keys in a configuration file. A
// comment in the line says what the action does. For an action without keys, the whole line is a comment.
func (a Action) Line() string {
	if len(a.Keys) == 0 {
		return fmt.Sprintf("%-36s # %s", "# "+a.Name+" has no key", a.Does)
	}
	keys := say.Each(a.Keys, func(k string) string { return fmt.Sprintf("%q", withSpace(k)) })
	return fmt.Sprintf("%-36s # %s", fmt.Sprintf("%s = [%s]", a.Name, strings.Join(keys, ", ")), a.Does)
}
