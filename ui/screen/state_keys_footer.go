package screen

import (
	"cmp"
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
)

// This file chooses the keys of the bottom line.

// maxHints is the number of keys that the bottom line offers before those at its end. The help has the others.
const maxHints = 7

// roomyLine is the width from which the bottom line has room for maxHints keys.
const roomyLine = 96

// hint says whether a key is in the bottom line.
type hint struct {
	rank rank
	// when limits the hint to some states of the screen. nil is no limit. A key that can do
	// nothing never has a hint.
	when func(m *State) bool
}

// rank is the order of the hints in the bottom line.
type rank uint8

const (
	unranked rank = iota // not in the bottom line
	urgent
	front
	usual
	spare // after all others, so often only in the help
	atEnd // always visible, at the right end
)

var (
	never         = hint{}
	always        = hint{rank: usual}
	first         = hint{rank: urgent}
	extra         = hint{rank: spare}
	last          = hint{rank: atEnd}
	whenPossible  = hint{rank: urgent}
	whenPaused    = hint{usual, paused}
	firstIfPaused = hint{urgent, paused}
	whenIdle      = hint{spare, paused}
	whilePlaying  = hint{usual, playing}
	whileRunning  = hint{urgent, func(m *State) bool { return m.running != nil }}
	onSelected    = hint{front, func(m *State) bool { return m.Viewer.HasSelected() }}
	onReadyView   = hint{urgent, offersBreak}
	onMessages    = hint{urgent, inFocus(frame.MessagesPane)}
	onEvents      = hint{urgent, inFocus(frame.EventsPane)}
	onLogs        = hint{urgent, selectsEntry}
	onMatches     = hint{urgent, func(m *State) bool { return m.Viewer.Found() != nil }}
	asWayBack     = hint{urgent, offersTickBack}
	inLessonPast  = hint{urgent, func(m *State) bool { return m.HasLesson() && m.Viewer.Past() }}                                // elsewhere the key "step" goes forward
	inLabPast     = hint{urgent, func(m *State) bool { return !m.Viewer.Recorded() && m.Width >= roomyLine && m.Viewer.Past() }} // a recording has other keys there
	onOtherViews  = hint{urgent, func(m *State) bool { return m.Viewer.Page() != frame.ReportPage }}
	toBeginWith   = hint{urgent, offersNextReady}
	forStudents   = hint{urgent, hasTry}
)

// hasTry reports whether a role has supplied the key "try it". Without this condition, each frame would build the members' menu
// for the sentence of whyNoPresenter.
func hasTry(m *State) bool { return m.Keys.Row(keyaction.Try).Do != nil }

func playing(m *State) bool { return m.Viewer.Playing() }

func paused(m *State) bool { return !m.Viewer.Playing() }

func inFocus(p frame.Pane) func(*State) bool {
	return func(m *State) bool { return m.Viewer.Pane() == p }
}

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
	ofLoop := loopHints(m)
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
		if b.Place != OnLesson || b.WhyNot(&m.State) != "" {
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
		if len(b.keys) > 0 && isUseful(&m.State, b) && b.WhyNot(&m.State) == "" && km.Allows(&m.State, action.Name()) {
			hints = append(hints, b.hintNow(m))
		}
	}
	return hints
}

// isUseful reports whether a key that a mode asks for is worth its hint now.
func isUseful(m *State, b *Binding) bool {
	switch b.ID {
	case keyaction.NextTick, keyaction.NextReady, keyaction.Stage, keyaction.Ready:
		return paused(m) && !(b.replay != nil && b.replays(m))
	}
	return b.hint.when == nil || b.hint.when(m)
}

// Allows reports whether the mode allows the action with this name. A menu is allowed if any of its commands is.
func (km *Keymap) Allows(m *State, action string) bool {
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
		if b.Place != OnMain || b.rank(&m.State) != r {
			continue
		}
		isHiddenByReplay := b.replay != nil && b.replays(&m.State)
		isUseful := !isHiddenByReplay && (h.when == nil || h.when(&m.State))
		if isUseful && b.isInBottomLine(&m.State) && !slices.Contains(taken, b.keys[0]) {
			hints = append(hints, b.hintNow(m))
		}
	}
	return hints
}

// isInBottomLine is offered, but keeps the keys for a put and for the members. Their dialogs name the next step if raft would refuse.
func (b *Binding) isInBottomLine(m *State) bool {
	if b.ID == keyaction.Put || b.ID == keyaction.Members {
		return b.WhyNot(m) == "" && WorksHere(&m.Viewer, b.Command)
	}
	return b.Offered(m)
}

// rank returns the rank of a key's hint. The key for a tick leaves the front to the keys of another view,
// unless the user goes by ticks. On a narrow screen, the key that restarts leaves it too, because the node's box names that key.
func (b *Binding) rank(m *State) rank {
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
func stepsByHand(m *State) bool { return m.mode.Traits().ByHand && paused(m) }

// offersTickBack reports whether the way back in the bottom line is a whole tick.
func offersTickBack(m *State) bool {
	return stepsByHand(m) && m.Viewer.GoesByTicks() && offersNextReady(m)
}

// offersStepBack reports whether the way back in the bottom line is one step.
func offersStepBack(m *State) bool { return (m.Viewer.Past() || stepsByHand(m)) && !offersTickBack(m) }

// hintNow returns the hint for a key of the main screen or of a lesson.
func (b *Binding) hintNow(m *Model) frame.Hint {
	does := m.Keys.KeyText(b.Texts(&m.State).Does)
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
		does = cmp.Or(b.caption(&m.State), does)
	}
	return frame.Hint{Key: m.Keys.Charset.Keys(b.Label), Does: does, Target: b.Target(&m.State), Action: b.ID.Name()}
}

// hasSteppedByHand reports whether the user steps by hand, sees the newest step, and has an earlier one.
func hasSteppedByHand(m *State) bool {
	return stepsByHand(m) && m.Viewer.At() > m.Viewer.Oldest() && !m.Viewer.Past()
}

// offersBreak reports whether the bottom line names the key of the menu.
func offersBreak(m *State) bool {
	return m.Viewer.Page() == frame.ReadyPage && paused(m) && !m.HasLesson() && whyNoReadies(m) == ""
}

// offersNextReady reports whether the bottom line has the key. A lesson, the report and a selected item need the room for
// their own keys.
func offersNextReady(m *State) bool {
	hasItem := m.Viewer.HasSelected() || m.Viewer.Pane() == frame.MessagesPane
	return paused(m) && !m.HasLesson() && m.Viewer.Page() != frame.ReportPage && !hasItem
}

// ranksInTable has the keys whose place in the bottom line changes while the table has the focus.
var ranksInTable = map[keyaction.ID]rank{
	keyaction.NextTick: urgent, keyaction.Filter: front, keyaction.Newest: front, keyaction.Play: usual,
	keyaction.Follow: spare, keyaction.Back: spare, keyaction.FirstStep: spare,
}

// QuitHint returns what quit does, for the bottom line.
func (m *Model) QuitHint() string {
	if m.quits() {
		return m.Within("key", "quit")
	}
	return m.Within("key", "leave")
}

// reportHint returns what the inspector does with the selected item.
func (m *State) reportHint() string {
	if m.Viewer.Cursor(frame.ReportPane).Kind == frame.Source {
		return m.Within("key", "show the line")
	}
	return m.Within("key", "show it step by step")
}
