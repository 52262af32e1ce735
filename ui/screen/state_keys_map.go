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
	keys     []Binding
	remapped map[string]string
	// buttons has the names of the buttons of a touch screen, by the name of the action. It is nil on other screens.
	buttons map[string]string
	// hidden is the action for the view that the screen does not have. The report and the inside of a node have the same key.
	hidden keyaction.ID
	// Charset says whether the screen is drawn in ASCII now.
	Charset frame.Signs
}

// Row returns the binding of an action.
func (km *Keymap) Row(id keyaction.ID) *Binding {
	return km.Find(func(b *Binding) bool { return b.ID == id })
}

// Named returns the binding for a name that comes back from a frame or from the page, nil for none.
func (km *Keymap) Named(name string) *Binding {
	return km.Find(func(b *Binding) bool { return name == b.ID.Name() })
}

// Supply gives a row of the table the action of a mode or a role, and replaces the reasons for which it may do nothing.
func (km *Keymap) Supply(id keyaction.ID, do Action, why ...Reason) {
	b := km.Row(id)
	b.Do, b.why = do, why
}

// Restrict adds a reason for which an action may do nothing.
func (km *Keymap) Restrict(id keyaction.ID, why Reason) {
	b := km.Row(id)
	b.why = append(slices.Clip(b.why), why)
}

// Bind gives a row of the table the action of a tool. Its reasons stay.
func (km *Keymap) Bind(id keyaction.ID, do Action) { km.Row(id).Do = do }

// BindItems names the commands of the menu that an action opens: see Allows.
func (km *Keymap) BindItems(id keyaction.ID, items func(*State) []Item) { km.Row(id).items = items }

// Rows returns the whole table, in the order of the help. The caller must not change it.
func (km *Keymap) Rows() []Binding { return km.keys }

// Caption lets the words of an action in the bottom line change. If words returns "", the action has its usual ones.
func (km *Keymap) Caption(id keyaction.ID, words func(m *State) string) { km.Row(id).caption = words }

// Find returns the first binding that matches, nil for none.
func (km *Keymap) Find(matches func(b *Binding) bool) *Binding {
	for i := range km.keys {
		if matches(&km.keys[i]) {
			return &km.keys[i]
		}
	}
	return nil
}

// Of returns the first key of an action as the screen writes it, or its button.
func (km *Keymap) Of(id keyaction.ID) string {
	b := km.Row(id)
	if len(b.keys) == 0 {
		return km.language.T("(no key)")
	}
	return cmp.Or(km.buttons[id.Name()], km.Charset.Keys(config.Shown(b.FirstKey())))
}

// OfItem returns how a text names an item of a menu: by its key, or on a touch screen by its words.
func (km *Keymap) OfItem(key, does string) string {
	if km.buttons != nil {
		return "[" + does + "]"
	}
	return key
}

// OfHeal is OfItem for the item of the faults that heals the network.
func (km *Keymap) OfHeal() string {
	return km.OfItem("h", km.language.T("heal every link and partition"))
}

// boundIn returns the binding of a key in a place, nil for none. Full-width punctuation without a binding of its own has
// that of its ASCII form.
func (km *Keymap) boundIn(p KeyPlace, k tea.KeyMsg) *Binding {
	return km.boundAmong(func(b *Binding) bool { return b.Place == p }, k)
}

// boundAmong is boundIn for the bindings that match.
func (km *Keymap) boundAmong(matches func(*Binding) bool, k tea.KeyMsg) *Binding {
	boundTo := func(key string) *Binding {
		return km.Find(func(b *Binding) bool { return matches(b) && slices.Contains(b.keys, key) && b.ID != km.hidden })
	}
	if k.Type == tea.KeyCtrlJ { // until the program has started, the terminal turns enter into this key
		return cmp.Or(boundTo(k.String()), boundTo(tea.KeyEnter.String()))
	}
	return cmp.Or(boundTo(k.String()), boundTo(say.Narrow(k.String())))
}

// ActionIn returns the id of a key's action in a place, nil if it has none.
func (km *Keymap) ActionIn(p KeyPlace, k tea.KeyMsg) keyaction.ID {
	if b := km.boundIn(p, k); b != nil {
		return b.ID
	}
	return nil
}

// KeyText translates a text of the table of keys.
func (km *Keymap) KeyText(text string) string { return km.language.Within("key", text) }

// PlaceHints returns the keys of an overlay for the bottom line.
func (km *Keymap) PlaceHints(p KeyPlace) []frame.Hint {
	var hints []frame.Hint
	for _, b := range km.keys {
		if b.Place == p && b.hint.rank == usual {
			hints = append(hints, km.PlaceHint(&b))
		}
	}
	return hints
}

// PlaceHint returns the hint for a key of an overlay. In ASCII, an arrow key has its name, which its words must not repeat.
func (km *Keymap) PlaceHint(b *Binding) frame.Hint {
	h := frame.Hint{Key: km.Charset.Keys(b.Label), Does: km.KeyText(b.Does), Action: b.ID.Name()}
	switch {
	case h.Key != h.Does:
	case b.Place == InPager:
		h.Does = km.language.T("scroll")
	case b.ID == keyaction.MenuUp:
		h.Does = km.language.Within("item", "previous")
	default:
		h.Does = km.language.Within("item", "next")
	}
	return h
}

// remap gives actions the user's keys. keys has them by the name of the action. They must be valid.
// The other actions keep those of their default keys that the user has not taken, which may be none.
func (km *Keymap) remap(keys map[string][]string) {
	taken := map[KeyPlace][]string{}
	for _, b := range km.keys {
		for _, k := range keys[b.ID.Name()] {
			if !slices.Contains(b.keys, k) && b.ID != km.hidden {
				taken[b.Place] = append(taken[b.Place], k)
			}
		}
	}
	km.remapped = map[string]string{}
	for i := range km.keys {
		b := &km.keys[i]
		ks := keys[b.ID.Name()]
		if len(ks) == 0 {
			ks = slices.DeleteFunc(slices.Clone(b.keys), func(k string) bool {
				return slices.Contains(taken[b.Place], k) || b.yields && slices.Contains(taken[OnMain], k)
			})
			if len(ks) == len(b.keys) {
				continue
			}
		}
		b.keys, b.Label = ks, config.Shown(ks)
		km.remapped[b.ID.Name()] = km.Of(b.ID)
		if len(ks) == 0 {
			b.Label, b.hint = km.Of(b.ID), never
		}
	}
}

// FirstKey returns a list with the first key, which is empty if the action has no key.
func (b *Binding) FirstKey() []string { return b.keys[:min(len(b.keys), 1)] }

func (km *Keymap) pausedNote() string {
	return km.language.F("the cluster is paused; %s resumes it", km.Of(keyaction.Play))
}

// HintFor returns the hint for the key of an action, with another text than its usual one.
func (km *Keymap) HintFor(id keyaction.ID, does string) frame.Hint {
	return frame.Hint{Key: km.Of(id), Does: does, Action: id.Name()}
}
