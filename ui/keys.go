package ui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/lang"
)

// binding is a row of the table of keys. The bindings, the help, the bottom line and the names in
// a configuration file all come from it.
type binding struct {
	// keys are the keys as Bubble Tea names them. label is how the screen writes them.
	keys  []string
	label string
	place place
	// id is the name of the action in its place. group is the heading in the help.
	id    string
	group say.Word
	help
	// live replaces the texts in help for a live cluster. It is empty if they are the same.
	// notInLive is the reason why the key does nothing in a live cluster, "" if it works there.
	live      help
	notInLive string
	// recorded replaces the texts in help while the key only shows recorded steps: see Model.replays. It
	// is empty if they are the same. replay is then the action. It is nil if do is the action for both.
	recorded help
	replay   action
	hint     hint
	// caption returns the words in the bottom line, if they change. It is nil for most keys.
	caption func(m *Model) string
	// synonyms are other words for the action. The help does not show them, but its search finds them.
	synonyms say.Word
	// do is the action. If it is nil, the key runs the command in help.line, or an overlay handles
	// the key.
	do action
	// why has the reasons for which the key may do nothing.
	why []reason
	// succeeds is set by offeredIf.
	succeeds func(m *Model) bool
	// yields is set by yielding.
	yields bool
	// brief is set by briefly.
	brief bool
}

// action is what a key of the main screen does.
type action func(m *Model)

// reason returns why a key can do nothing now, "" if nothing prevents its action. The names of such
// functions begin with "why": whyBusy, whyNotUp.
type reason func(m *Model) string

// help has the texts about a key: its words in the bottom line, the sentence in the help, and the
// command line that it runs, "" for none.
type help struct{ does, more, line string }

// place is where a key works.
type place uint8

const (
	onMain place = iota
	onLesson
	inMenu
	inPager
	inSearch
	inForm
	inPrompt
	inFilter
)

// placeNames has the headings of the places in the help. In a configuration file, the name of an
// action begins with the last word of its place: "menu-close".
var placeNames = [...]say.Word{
	"", "in a lesson", "in a menu", "in a dialog", "in a dialog's search",
	"in a form", "in the : prompt", "in the / filter",
}

func (p place) String() string {
	if p == onMain {
		return "on the main screen"
	}
	return string(placeNames[p])
}

// hint says whether a key is in the bottom line.
type hint struct {
	rank rank
	// when limits the hint to some states of the screen. nil is no limit. A key that can do
	// nothing never has a hint.
	when func(m *Model) bool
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
	whilePlaying  = hint{usual, (*Model).playing}
	whileRunning  = hint{urgent, func(m *Model) bool { return m.running != nil }}
	onSelected    = hint{front, (*Model).hasSelected}
	onOneNode     = hint{front, func(m *Model) bool { return paused(m) && m.showsOneNode() }}
	onMessages    = hint{urgent, inFocus(frame.MessagesPane)}
	onEvents      = hint{urgent, inFocus(frame.EventsPane)}
	onLogs        = hint{urgent, inFocus(frame.LogsPane)}
	onMatches     = hint{urgent, func(m *Model) bool { return m.found != nil }}
	inThePast     = hint{urgent, (*Model).past}
	inLessonPast  = hint{urgent, func(m *Model) bool { return m.mode.traits().hasText && m.past() }}   // elsewhere the key "step" goes forward
	inLabPast     = hint{urgent, func(m *Model) bool { return !m.mode.traits().recorded && m.past() }} // a recording has other keys there
	onOtherViews  = hint{urgent, func(m *Model) bool { return m.page != frame.ReportPage }}
	toBeginWith   = hint{urgent, offersNextReady}
	whenDown      = hint{urgent, func(m *Model) bool { return m.nodeToRestart() != 0 }}
)

func paused(m *Model) bool { return !m.playing() }

func inFocus(p frame.Pane) func(*Model) bool {
	return func(m *Model) bool { return m.pane() == p }
}

// in returns a binding. The keys are separated by blanks.
func in(p place, h hint, keys, does string) binding {
	ks := strings.Fields(keys)
	label := config.Shown(ks[:1])
	if p == onMain {
		label = config.Shown(ks)
	}
	for i, k := range ks {
		if k == "space" {
			ks[i] = " "
		}
	}
	return binding{keys: ks, label: label, place: p, id: hyphenated(does), group: placeNames[p], help: help{does: does}, hint: h}
}

// on returns a binding of the main screen.
func on(h hint, keys, does, more, line string, do action, why ...reason) binding {
	b := in(onMain, h, keys, does)
	b.more, b.line, b.do, b.why = more, line, do, why
	return b
}

// inLesson returns a binding of a lesson. While its action is impossible, its keys do the same as
// without a lesson. The mode supplies the action. why is for a mode that does not.
func inLesson(h hint, keys, does string, why ...reason) binding {
	b := in(onLesson, h, keys, does)
	b.why = why
	return b
}

// inLive sets the texts for a live cluster.
func (b binding) inLive(does, more, line string) binding {
	b.live = help{does, more, line}
	return b
}

// replaying sets the texts for recorded steps, and the action if it is another one than for new steps.
func (b binding) replaying(does, more, line string, do action) binding {
	b.recorded, b.replay = help{does, more, line}, do
	return b
}

// notLive sets the reason why the key does nothing in a live cluster.
func (b binding) notLive(why string) binding {
	b.notInLive = why
	return b
}

// as sets the name of the action. By default it is made of the words in the bottom line.
func (b binding) as(id string) binding {
	b.id = id
	return b
}

// also sets other words for the action, which a search in the help finds.
func (b binding) also(synonyms say.Word) binding {
	b.synonyms = synonyms
	return b
}

// captioned sets the function for the words in the bottom line.
func (b binding) captioned(caption func(m *Model) string) binding {
	b.caption = caption
	return b
}

// briefly lets a full bottom line offer the key without its node.
func (b binding) briefly() binding {
	b.brief = true
	return b
}

// shown sets how the screen writes the keys.
func (b binding) shown(keys string) binding {
	b.label = keys
	return b
}

// name returns the name of the action in a configuration file: "step", "menu-close".
func (b *binding) name() string {
	if b.place == onMain {
		return b.id
	}
	words := strings.Fields(b.place.String())
	return words[len(words)-1] + "-" + b.id
}

// hyphenated returns the words of a text in lower case, joined by hyphens.
func hyphenated(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) })
	return strings.ToLower(strings.Join(words, "-"))
}

// fixed reports whether the action has the same keys for all users. These are the keys that quit
// or suspend the program anywhere.
func (b *binding) fixed() bool {
	return b.place == onMain && b.do == nil && b.line == "" && b.why == nil
}

// Actions returns the actions of all keys, for the configuration file.
func Actions() []config.Action { return ActionsWith(nil) }

// ActionsWith returns the actions with the keys that they have if the user has configured these keys.
func ActionsWith(keys map[string][]string) []config.Action {
	m := newKeymap(&lang.English)
	m.remap(keys)
	var actions []config.Action
	for _, b := range m.keys {
		place := b.place.String()
		if b.name() == "view-report" {
			place = "in a recording" // there its key shows no other view: see keymap.hidden
		}
		actions = append(actions, config.Action{
			Name: b.name(), Place: place, Does: cmp.Or(b.more, b.does), Keys: b.keys,
			Fixed: b.fixed(),
			Typed: b.place == inSearch || b.place == inForm || b.place == inPrompt || b.place == inFilter,
		})
	}
	return actions
}

// texts returns the texts about a key, in English.
func (b *binding) texts(m *Model) help {
	if m.replays() && b.recorded != (help{}) {
		return b.recorded
	}
	if m.mode.traits().realTime && b.live != (help{}) {
		return b.live
	}
	return b.help
}

// whyNot returns why a key can do nothing now, "" if it can.
func (b *binding) whyNot(m *Model) string {
	if m.mode.traits().realTime && b.notInLive != "" {
		return m.keyText(b.notInLive)
	}
	if m.replays() && b.replay != nil {
		return cmp.Or(whyBusy(m), whyNoNewer(m))
	}
	for _, why := range b.why {
		if text := why(m); text != "" {
			return text
		}
	}
	return ""
}

// impossible reports whether a key never does anything in this session.
func (b *binding) impossible(m *Model) bool {
	switch t := m.mode.traits(); {
	case t.readOnly && b.place == onMain:
		why := b.whyNot(m)
		return why == whyFixed(m) || why != "" && why == whyNoReadies(m)
	case t.recorded:
		return b.place == onLesson
	case t.realTime && b.notInLive != "":
		return true
	}
	return b.name() == m.hidden || b.name() == "repair"
}

// typed handles a key message. If a terminal has put several key presses into one message, typed
// handles them one by one. It does not split a pasted text.
func (m *Model) typed(k tea.KeyMsg) {
	switch fragment, isLink := m.pastedLink(k); {
	case isLink:
		m.overlay = nil
		m.inTurn(func(m *Model) { openLink(m, fragment) })
	case k.Paste && m.trace.len > 0 && (m.overlay == nil || m.commandPrompt() != nil):
		m.paste(k)
	case k.Type != tea.KeyRunes || k.Paste:
		m.key(k)
	default:
		for _, r := range k.Runes {
			m.key(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}, Alt: k.Alt})
		}
	}
}

func (m *Model) key(k tea.KeyMsg) {
	m.transit.skip()
	switch {
	case k.Type == tea.KeyCtrlC:
		m.end()
	case k.Type == tea.KeyCtrlZ && !m.role.rights().suspend:
	case k.Type == tea.KeyCtrlZ:
		m.async(tea.Suspend)
	case m.trace.len == 0: // the cluster has not started
	case m.overlay != nil:
		m.overlay.key(m, k)
	default:
		m.mainKey(k)
	}
}

// mainKey handles a key press on the main screen.
func (m *Model) mainKey(k tea.KeyMsg) {
	if b := m.mode.bindingOf(m, k); b != nil {
		b.perform(m)
	} else {
		m.showError(m.F("%v does nothing here; %s shows the keys", k, m.keyOf("help")))
	}
}

func (labMode) bindingOf(m *Model, k tea.KeyMsg) *binding { return m.boundIn(onMain, k) }

// perform does the action of a key of the main screen, or says why it cannot.
func (b *binding) perform(m *Model) {
	switch why := b.whyNot(m); {
	case why != "":
		m.showError(m.F("%s %s: %s", cmp.Or(m.buttons[b.name()], b.label), m.keyText(b.does), why))
	case b.replay != nil && m.replays():
		b.replay(m)
	case b.do != nil:
		b.do(m)
	default:
		line := m.lineFor(b.line)
		if strings.HasSuffix(b.line, nodeTarget) && m.nodeFor(b.line) == m.selected && !command.SpecOf(line).OnlyRunsSchedule() {
			m.releaseNode()
		}
		m.run(line)
	}
}

// These stand for the selected node and message in the command lines of the table of keys.
const (
	nodeTarget    = " N"
	messageTarget = " #ID"
)

// lineFor replaces the targets in a command line of the table of keys: "crash N" becomes "crash 3".
func (v *viewer) lineFor(line string) string {
	return strings.NewReplacer(messageTarget, fmt.Sprintf(" #%d", v.message()), nodeTarget, " "+v.view().Word(v.nodeFor(line))).Replace(line)
}

// nodeFor returns the node on which a command line of the table of keys acts. This is the selected one, but a restart
// needs a node that is down, and stages belong to the Ready that is shown.
func (v *viewer) nodeFor(line string) view.NodeID {
	switch spec := command.SpecOf(line); {
	case spec.Does(command.Restarts):
		return v.nodeToRestart()
	case spec.Does(command.RunsStages, command.RunsReady):
		return v.readyNode()
	}
	return v.selected
}

// target returns the node or message on which a key acts: "n3" or "#12". It returns "" for other
// keys.
func (b *binding) target(m *Model) string {
	switch {
	case strings.HasSuffix(b.line, nodeTarget):
		return m.Node(m.nodeFor(b.line))
	case strings.HasSuffix(b.line, messageTarget):
		return fmt.Sprintf("#%d", m.message())
	}
	return ""
}

// maxHints is the number of keys that the bottom line offers before those at its end. The help has the others.
const maxHints = 7

// hints returns the hints for the bottom line: the first useful keys, and those that are always at its end. All keys that
// name a node or a message name the same one.
func (m *Model) hints() (keys, end []frame.Hint) {
	useful, end := m.mode.usefulKeys(m)
	target := ""
	for _, h := range useful {
		target = cmp.Or(target, h.Target)
		if len(keys) < maxHints && (h.Target == "" || h.Target == target) {
			keys = append(keys, h)
		}
	}
	return keys, end
}

func (labMode) usefulKeys(m *Model) (keys, end []frame.Hint) { return m.withMainKeys(nil, nil) }

// withMainKeys returns the useful keys of the main screen after those of a mode, without the keys that it has taken.
func (m *Model) withMainKeys(keys []frame.Hint, taken []string) (all, end []frame.Hint) {
	keys = slices.Grow(keys, 24)
	if m.pane() == frame.ReportPane && m.hasSelected() {
		b := m.named("inspect")
		keys, taken = append(keys, frame.Hint{Key: b.label, Does: m.reportHint(), Action: b.name()}), append(taken, b.firstKey()...)
	}
	for r := urgent; r < atEnd; r++ {
		keys = m.appendHints(keys, r, taken)
	}
	n := len(keys)
	keys = m.appendHints(keys, atEnd, taken)
	return keys[:n:n], keys[n:]
}

// appendHints appends the hints of a rank. It leaves out the keys that the mode has taken.
func (m *Model) appendHints(hints []frame.Hint, r rank, taken []string) []frame.Hint {
	for i := range m.keys {
		b, h := &m.keys[i], m.keys[i].hint
		if b.place != onMain || h.rank != r || b.replay != nil && m.replays() || h.when != nil && !h.when(m) || !b.offered(m) || slices.Contains(taken, b.keys[0]) {
			continue
		}
		hints = append(hints, b.hintNow(m))
	}
	return hints
}

// hintNow returns the hint for a key of the main screen.
func (b *binding) hintNow(m *Model) frame.Hint {
	does := m.keyText(b.texts(m).does)
	switch {
	case b.id == "leave":
		does = m.Within("key", "stop")
	case b.id == "step" && m.playing():
		does = m.Within("key", "pause")
	case b.id == "quit":
		does = m.quitHint()
	case b.caption != nil:
		does = b.caption(m)
	}
	return frame.Hint{Key: b.label, Does: does, Target: b.target(m), Action: b.name(), Brief: b.brief}
}
