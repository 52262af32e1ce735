package ui

import (
	"cmp"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
)

// keymap has the keys of a screen.
type keymap struct {
	language *lang.Language
	// keys is the table of all keys. remapped has the first key of each action that the user has
	// given other keys, by the name of the action.
	keys     []binding
	remapped map[string]string
	// buttons has the names of the buttons of a touch screen, by the name of the action. It is nil on other screens.
	buttons map[string]string
	// hidden is the action for the view that the screen does not have. The report and the inside of a node have the same key.
	hidden string
}

func newKeymap(in *lang.Language) keymap {
	return keymap{language: in, keys: keyTable(), hidden: "view-report"}
}

// named returns the binding of an action, nil for none.
func (km *keymap) named(name string) *binding {
	return km.binding(func(b *binding) bool { return name == b.name() })
}

// supply gives a row of the table the action of a mode or a role, and replaces the reasons for which it may do nothing.
// It panics if there is no such row.
func (km *keymap) supply(name string, do action, why ...reason) {
	b := km.named(name)
	b.do, b.why = do, why
}

// binding returns the first binding that matches, nil for none.
func (km *keymap) binding(matches func(b *binding) bool) *binding {
	for i := range km.keys {
		if matches(&km.keys[i]) {
			return &km.keys[i]
		}
	}
	return nil
}

// keyOf returns the first key of an action as the screen writes it, or its button. It panics if there
// is no such action.
func (km *keymap) keyOf(name string) string {
	b := km.named(name)
	if len(b.keys) == 0 {
		return km.language.T("(no key)")
	}
	return cmp.Or(km.buttons[name], config.Shown(b.firstKey()))
}

// boundIn returns the binding of a key in a place, nil for none.
func (km *keymap) boundIn(p place, k tea.KeyMsg) *binding {
	return km.binding(func(b *binding) bool {
		return b.place == p && slices.Contains(b.keys, k.String()) && b.name() != km.hidden
	})
}

// actionIn returns the id of a key's action in a place, "" if it has none.
func (km *keymap) actionIn(p place, k tea.KeyMsg) string {
	if b := km.boundIn(p, k); b != nil {
		return b.id
	}
	return ""
}

// keyText translates a text of the table of keys.
func (km *keymap) keyText(text string) string { return km.language.Within("key", text) }

// placeHints returns the keys of an overlay for the bottom line.
func (km *keymap) placeHints(p place) []frame.Hint {
	var hints []frame.Hint
	for _, b := range km.keys {
		if b.place == p && b.hint.rank == usual {
			hints = append(hints, frame.Hint{Key: b.label, Does: km.keyText(b.does), Action: b.name()})
		}
	}
	return hints
}

// remap gives actions the user's keys. keys has them by the name of the action. They must be valid.
// The other actions keep those of their default keys that the user has not taken, which may be none.
func (km *keymap) remap(keys map[string][]string) {
	taken := map[place][]string{}
	for _, b := range km.keys {
		for _, k := range keys[b.name()] {
			if !slices.Contains(b.keys, k) && b.name() != km.hidden {
				taken[b.place] = append(taken[b.place], k)
			}
		}
	}
	km.remapped = map[string]string{}
	for i := range km.keys {
		b := &km.keys[i]
		ks := keys[b.name()]
		if len(ks) == 0 {
			ks = slices.DeleteFunc(slices.Clone(b.keys), func(k string) bool {
				return slices.Contains(taken[b.place], k) || b.yields && slices.Contains(taken[onMain], k)
			})
			if len(ks) == len(b.keys) {
				continue
			}
		}
		b.keys, b.label = ks, config.Shown(ks)
		km.remapped[b.name()] = km.keyOf(b.name())
		if len(ks) == 0 {
			b.label, b.hint = km.keyOf(b.name()), never
		}
	}
}

// yielding makes a binding of a lesson lose a key that the user has given to an action of the main screen.
// The keys without which nobody can go through a lesson do not yield.
func (b binding) yielding() binding {
	b.yields = true
	return b
}

// firstKey returns a list with the first key, which is empty if the action has no key.
func (b *binding) firstKey() []string { return b.keys[:min(len(b.keys), 1)] }

func (km *keymap) pausedNote() string {
	return km.language.F("the cluster is paused; %s resumes it", km.keyOf("play"))
}
