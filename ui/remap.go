package ui

import (
	"slices"

	"raftviz/ui/config"
)

// remap gives actions the user's keys. keys has them by the name of the action. They must be valid.
// The other actions keep those of their default keys that the user has not taken, which may be none.
func (m *Model) remap(keys map[string][]string) {
	taken := map[place][]string{}
	for _, b := range m.keys {
		for _, k := range keys[b.name()] {
			if !slices.Contains(b.keys, k) && !m.otherView(&b) {
				taken[b.place] = append(taken[b.place], k)
			}
		}
	}
	m.remapped = map[string]string{}
	for i := range m.keys {
		b := &m.keys[i]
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
		m.remapped[b.name()] = m.keyOf(b.name())
		if len(ks) == 0 {
			b.label, b.hint = m.keyOf(b.name()), never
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
