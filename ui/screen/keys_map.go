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

func newKeymap(in *lang.Language) Keymap {
	return Keymap{language: in, keys: keyTable(), hidden: keyaction.View(frame.ReportPage)}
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
func (km *Keymap) BindItems(id keyaction.ID, items func(*Model) []Item) { km.Row(id).items = items }

// Rows returns the whole table, in the order of the help. The caller must not change it.
func (km *Keymap) Rows() []Binding { return km.keys }

// Caption lets the words of an action in the bottom line change. If words returns "", the action has its usual ones.
func (km *Keymap) Caption(id keyaction.ID, words func(m *Model) string) { km.Row(id).caption = words }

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

// maxHints is the number of keys that the bottom line offers before those at its end. The help has the others.
const maxHints = 7

// roomyLine is the width from which the bottom line has room for maxHints keys.
const roomyLine = 96

// hints returns the hints for the bottom line: the first useful keys, and those that are always at its end. All keys that
// name a node or a message name the same one, except the key that restarts.
func (km *Keymap) hints(m *Model) (keys, end []frame.Hint) {
	useful, end := km.UsefulKeys(m)
	target := ""
	for _, h := range useful {
		isFree := h.Target == "" || h.Action == keyaction.Restart.Name()
		if !isFree {
			target = cmp.Or(target, h.Target)
		}
		if len(keys) < maxHints && (isFree || h.Target == target) {
			keys = append(keys, h)
		}
	}
	return keys, end
}

// UsefulKeys returns the keys for the current state, the most useful first, and those that are always at the end of the
// bottom line.
func (km *Keymap) UsefulKeys(m *Model) (keys, end []frame.Hint) {
	ofLesson, taken := km.lessonHints(m)
	keys, more := m.mode.FirstKeys(m, ofLesson)
	keys, taken = km.withLoopKeys(m, keys, taken)
	if !more {
		return keys, km.appendHints(m, nil, atEnd, taken)
	}
	return km.withMainKeys(m, keys, taken)
}

// withLoopKeys puts the keys of the loop before those of a mode, and adds them to the taken keys. Only the key that goes on in a lesson
// stays before them.
func (km *Keymap) withLoopKeys(m *Model, ofMode []frame.Hint, taken []string) (keys []frame.Hint, allTaken []string) {
	ofLoop := m.Editor.hints(m)
	if len(ofLoop) == 0 {
		return ofMode, taken
	}
	for _, h := range ofLoop {
		taken = append(taken, km.Named(h.Action).keys...)
	}
	ofMode = slices.DeleteFunc(ofMode, func(h frame.Hint) bool { return h.Action == keyaction.ChangeLoop.Name() })
	goesOn := slices.IndexFunc(ofMode, func(h frame.Hint) bool { return h.Action == keyaction.LessonNext.Name() })
	return slices.Insert(ofMode, goesOn+1, ofLoop...), taken
}

func (labMode) FirstKeys(*Model, []frame.Hint) (keys []frame.Hint, more bool) { return nil, true }

// lessonHints returns the hints of the lesson's keys that can do something now. taken has all these keys, also those
// without a hint.
func (km *Keymap) lessonHints(m *Model) (hints []frame.Hint, taken []string) {
	if !m.HasLesson() {
		return nil, nil
	}
	for i := range km.keys {
		b := &km.keys[i]
		if b.Place != OnLesson || b.WhyNot(m) != "" {
			continue
		}
		taken = append(taken, b.keys...)
		if b.hint.rank != unranked {
			hints = append(hints, b.hintNow(m))
		}
	}
	return hints, taken
}

// Hints returns the hints for those of the actions that the mode allows, and whose keys do something now. raft can still refuse
// a request.
func (km *Keymap) Hints(m *Model, actions ...keyaction.ID) (hints []frame.Hint) {
	for _, action := range actions {
		b := km.Row(action)
		if len(b.keys) > 0 && isUseful(m, b) && b.WhyNot(m) == "" && km.Allows(m, action.Name()) {
			hints = append(hints, b.hintNow(m))
		}
	}
	return hints
}

// isUseful reports whether a key that a mode asks for is worth its hint now.
func isUseful(m *Model, b *Binding) bool {
	switch b.ID {
	case keyaction.NextTick, keyaction.NextReady, keyaction.Stage, keyaction.Ready:
		return paused(m) && !(b.replay != nil && b.replays(m))
	}
	return b.hint.when == nil || b.hint.when(m)
}

// Allows reports whether the mode allows the action with this name. A menu is allowed if any of its commands is.
func (km *Keymap) Allows(m *Model, action string) bool {
	isAllowed := func(it Item) bool { return !it.IsHeading && m.mode.WhyForbidden(m, it.Line) == "" }
	switch b := km.Named(action); {
	case b.items != nil:
		return slices.ContainsFunc(b.items(m), isAllowed)
	case b.ID == keyaction.WhatBreaks: // a task allows the search together with the command "loop"
		return km.Allows(m, keyaction.ChangeLoop.Name())
	default:
		return isAllowed(Item{Line: b.Line})
	}
}

// withMainKeys returns the useful keys of the main screen after those of a mode, without the keys that it has taken.
func (km *Keymap) withMainKeys(m *Model, keys []frame.Hint, taken []string) (all, end []frame.Hint) {
	keys = slices.Grow(keys, 24)
	if m.Viewer.Pane() == frame.ReportPane && m.Viewer.HasSelected() {
		b := km.Row(keyaction.Inspect)
		keys, taken = append(keys, frame.Hint{Key: km.Charset.Keys(b.Label), Does: m.reportHint(), Action: b.ID.Name()}), append(taken, b.FirstKey()...)
	}
	for r := urgent; r < atEnd; r++ {
		keys = km.appendHints(m, keys, r, taken)
	}
	n := len(keys)
	keys = km.appendHints(m, keys, atEnd, taken)
	return keys[:n:n], keys[n:]
}

// appendHints appends the hints of a rank. It leaves out the keys that the mode has taken.
func (km *Keymap) appendHints(m *Model, hints []frame.Hint, r rank, taken []string) []frame.Hint {
	for i := range km.keys {
		b, h := &km.keys[i], km.keys[i].hint
		if b.Place != OnMain || b.rank(m) != r {
			continue
		}
		isHiddenByReplay := b.replay != nil && b.replays(m)
		isUseful := !isHiddenByReplay && (h.when == nil || h.when(m))
		if isUseful && b.isInBottomLine(m) && !slices.Contains(taken, b.keys[0]) {
			hints = append(hints, b.hintNow(m))
		}
	}
	return hints
}

// isInBottomLine is offered, but keeps the keys for a put and for the members. Their dialogs name the next step if raft would refuse.
func (b *Binding) isInBottomLine(m *Model) bool {
	if b.ID == keyaction.Put || b.ID == keyaction.Members {
		return b.WhyNot(m) == "" && WorksHere(&m.Viewer, b.Command)
	}
	return b.Offered(m)
}

// rank returns the rank of a key's hint. The key for a tick leaves the front to the keys of another view,
// unless the user goes by ticks. On a narrow screen, the key that restarts leaves it too, because the node's box names that key.
func (b *Binding) rank(m *Model) rank {
	if r, ok := ranksInTable[b.ID]; ok && b.hint.rank != unranked && IsInTable(m) {
		return r
	}
	isUrgentPlay := b.ID == keyaction.Play && b.hint.rank == urgent
	if isUrgentPlay && hasSteppedByHand(m) { // the key that goes back takes its place
		return spare
	}
	if b.ID == keyaction.Step && m.Viewer.GoesByTicks() && m.Width < roomyLine && offersNextReady(m) { // the key that crashes must name its node
		return spare
	}
	isUrgentRestart := b.ID == keyaction.Restart && b.hint.rank == urgent
	isNarrowClusterView := m.Width < roomyLine && m.Viewer.Page() == frame.ClusterPage
	if isUrgentRestart && isNarrowClusterView && canStep(m) {
		return usual
	}
	if b.ID == keyaction.NextTick && b.hint.rank == urgent && !m.Viewer.ByTicks() && m.Viewer.Page() != frame.ClusterPage {
		return usual
	}
	return b.hint.rank
}

// stepsByHand reports whether the user has chosen "Step by hand", and has paused. The bottom line then always has a way back.
func stepsByHand(m *Model) bool { return m.mode.Traits().ByHand && paused(m) }

// offersTickBack reports whether the way back in the bottom line is a whole tick.
func offersTickBack(m *Model) bool {
	return stepsByHand(m) && m.Viewer.GoesByTicks() && offersNextReady(m)
}

// offersStepBack reports whether the way back in the bottom line is one step.
func offersStepBack(m *Model) bool { return (m.Viewer.Past() || stepsByHand(m)) && !offersTickBack(m) }

// hintNow returns the hint for a key of the main screen or of a lesson.
func (b *Binding) hintNow(m *Model) frame.Hint {
	does := m.Keys.KeyText(b.Texts(m).Does)
	switch {
	case b.ID == keyaction.Leave:
		does = m.Within("key", "stop")
	case b.ID == keyaction.Step && m.Viewer.Playing():
		does = m.Within("key", "pause")
	case b.ID == keyaction.Down:
		return frame.Hint{Key: m.Keys.Of(keyaction.Up) + Unless(!m.Keys.Charset.ASCII, "/") + m.Keys.Of(keyaction.Down), Does: m.Within("key", "choose"), Action: keyaction.Up.Name()}
	case b.ID == keyaction.Quit:
		does = m.QuitHint()
	case b.caption != nil:
		does = cmp.Or(b.caption(m), does)
	}
	return frame.Hint{Key: m.Keys.Charset.Keys(b.Label), Does: does, Target: b.Target(m), Action: b.ID.Name()}
}

// hasSteppedByHand reports whether the user steps by hand, sees the newest step, and has an earlier one.
func hasSteppedByHand(m *Model) bool {
	return stepsByHand(m) && m.Viewer.At() > m.Viewer.Oldest() && !m.Viewer.Past()
}

// offersBreak reports whether the bottom line names the key of the menu.
func offersBreak(m *Model) bool {
	return m.Viewer.Page() == frame.ReadyPage && paused(m) && !m.HasLesson() && whyNoReadies(m) == ""
}
