package screen

import (
	"cmp"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/screen/keyaction"
)

// Keymap has the keys of a screen.
type Keymap struct {
	language *lang.Language
	// keys is the table of all keys. remapped has the first key of each action that the user has
	// given other keys, by the name of the action.
	keys     []binding
	remapped map[string]string
	// buttons has the names of the buttons of a touch screen, by the name of the action. It is nil on other screens.
	buttons map[string]string
	// hidden is the action for the view that the screen does not have. The report and the inside of a node have the same key.
	hidden keyaction.ID
	// charset says whether the screen is drawn in ASCII now.
	charset frame.Signs
}

func newKeymap(in *lang.Language) Keymap {
	return Keymap{language: in, keys: keyTable(), hidden: keyaction.View(frame.ReportPage)}
}

// row returns the binding of an action.
func (km *Keymap) row(id keyaction.ID) *binding {
	return km.binding(func(b *binding) bool { return b.id == id })
}

// named returns the binding for a name that comes back from a frame or from the page, nil for none.
func (km *Keymap) named(name string) *binding {
	return km.binding(func(b *binding) bool { return name == b.id.Name() })
}

// Supply gives a row of the table the action of a mode or a role, and replaces the reasons for which it may do nothing.
func (km *Keymap) Supply(id keyaction.ID, do Action, why ...Reason) {
	b := km.row(id)
	b.do, b.why = do, why
}

// Restrict adds a reason for which an action may do nothing.
func (km *Keymap) Restrict(id keyaction.ID, why Reason) {
	b := km.row(id)
	b.why = append(slices.Clip(b.why), why)
}

// Caption lets the words of an action in the bottom line change. If words returns "", the action has its usual ones.
func (km *Keymap) Caption(id keyaction.ID, words func(m *Model) string) { km.row(id).caption = words }

// binding returns the first binding that matches, nil for none.
func (km *Keymap) binding(matches func(b *binding) bool) *binding {
	for i := range km.keys {
		if matches(&km.keys[i]) {
			return &km.keys[i]
		}
	}
	return nil
}

// Of returns the first key of an action as the screen writes it, or its button.
func (km *Keymap) Of(id keyaction.ID) string {
	b := km.row(id)
	if len(b.keys) == 0 {
		return km.language.T("(no key)")
	}
	return cmp.Or(km.buttons[id.Name()], km.charset.Keys(config.Shown(b.firstKey())))
}

// boundIn returns the binding of a key in a place, nil for none. Full-width punctuation without a binding of its own has
// that of its ASCII form.
func (km *Keymap) boundIn(p place, k tea.KeyMsg) *binding {
	return km.boundAmong(func(b *binding) bool { return b.place == p }, k)
}

// boundAmong is boundIn for the bindings that match.
func (km *Keymap) boundAmong(matches func(*binding) bool, k tea.KeyMsg) *binding {
	boundTo := func(key string) *binding {
		return km.binding(func(b *binding) bool { return matches(b) && slices.Contains(b.keys, key) && b.id != km.hidden })
	}
	if k.Type == tea.KeyCtrlJ { // until the program has started, the terminal turns enter into this key
		return cmp.Or(boundTo(k.String()), boundTo(tea.KeyEnter.String()))
	}
	return cmp.Or(boundTo(k.String()), boundTo(say.Narrow(k.String())))
}

// actionIn returns the id of a key's action in a place, nil if it has none.
func (km *Keymap) actionIn(p place, k tea.KeyMsg) keyaction.ID {
	if b := km.boundIn(p, k); b != nil {
		return b.id
	}
	return nil
}

// keyText translates a text of the table of keys.
func (km *Keymap) keyText(text string) string { return km.language.Within("key", text) }

// placeHints returns the keys of an overlay for the bottom line.
func (km *Keymap) placeHints(p place) []frame.Hint {
	var hints []frame.Hint
	for _, b := range km.keys {
		if b.place == p && b.hint.rank == usual {
			hints = append(hints, km.placeHint(&b))
		}
	}
	return hints
}

// placeHint returns the hint for a key of an overlay. In ASCII, an arrow key has its name, which its words must not repeat.
func (km *Keymap) placeHint(b *binding) frame.Hint {
	h := frame.Hint{Key: km.charset.Keys(b.label), Does: km.keyText(b.does), Action: b.id.Name()}
	switch {
	case h.Key != h.Does:
	case b.place == inPager:
		h.Does = km.language.T("scroll")
	case b.id == keyaction.MenuUp:
		h.Does = km.language.Within("item", "previous")
	default:
		h.Does = km.language.Within("item", "next")
	}
	return h
}

// remap gives actions the user's keys. keys has them by the name of the action. They must be valid.
// The other actions keep those of their default keys that the user has not taken, which may be none.
func (km *Keymap) remap(keys map[string][]string) {
	taken := map[place][]string{}
	for _, b := range km.keys {
		for _, k := range keys[b.id.Name()] {
			if !slices.Contains(b.keys, k) && b.id != km.hidden {
				taken[b.place] = append(taken[b.place], k)
			}
		}
	}
	km.remapped = map[string]string{}
	for i := range km.keys {
		b := &km.keys[i]
		ks := keys[b.id.Name()]
		if len(ks) == 0 {
			ks = slices.DeleteFunc(slices.Clone(b.keys), func(k string) bool {
				return slices.Contains(taken[b.place], k) || b.yields && slices.Contains(taken[onMain], k)
			})
			if len(ks) == len(b.keys) {
				continue
			}
		}
		b.keys, b.label = ks, config.Shown(ks)
		km.remapped[b.id.Name()] = km.Of(b.id)
		if len(ks) == 0 {
			b.label, b.hint = km.Of(b.id), never
		}
	}
}

// firstKey returns a list with the first key, which is empty if the action has no key.
func (b *binding) firstKey() []string { return b.keys[:min(len(b.keys), 1)] }

func (km *Keymap) pausedNote() string {
	return km.language.F("the cluster is paused; %s resumes it", km.Of(keyaction.Play))
}
