package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/viewer"
)

// Binding is the row of an action in the table of keys. The keys, the help, the bottom line, the configuration file, and the
// menus and buttons of a touch screen all come from it.
type Binding struct {
	ID    keyaction.ID
	Place KeyPlace
	// key has the default keys, with blanks between them. keys has the current ones as Bubble Tea names them, and
	// Label is how the screen writes them.
	key, Label string
	keys       []string
	// Group is the heading in the help. does, more and line are the usual texts: see help.
	Group            say.Word
	Does, more, Line string
	// Command is line with its placeholders. Its Spec is nil for a key without a command.
	Command command.Line
	// live replaces these texts for a live cluster. It is empty if they are the same.
	// notInLive is the reason why the key does nothing in a live cluster, "" if it works there.
	live      KeyTexts
	notInLive string
	// recorded replaces these texts while the key only shows recorded steps: see Model.replays. It
	// is empty if they are the same. replay is then the action. It is nil if do is the action for both.
	recorded KeyTexts
	replay   Action
	hint     hint
	// caption returns the words in the bottom line, if they change. It is nil for most keys.
	caption func(m *State) string
	// Synonyms are other words for the action. The help does not show them, but its search finds them.
	Synonyms say.Word
	// Do is the action. If it is nil, the key runs the command in line, or an overlay handles
	// the key.
	Do Action
	// items returns the items of the key's menu. It is nil for most keys.
	items func(*State) []Item
	// why has the reasons for which the key may do nothing.
	why []Reason
	// offeredIf is the condition for proposing the key, nil for none. The key also runs without it, so that raft gives its own reason.
	offeredIf func(m *State) bool
	// yields makes an action of a lesson lose a key that the user has given to an action of the main screen.
	// The keys without which nobody can go through a lesson do not yield.
	yields bool
	Taps   Taps
	// button is the label of the action's button on a touch screen. gesture is the word for an action that needs no button.
	button, gesture string
	// overlayButton is set if the action gets a button while an overlay offers it.
	overlayButton bool
}

// Action is what a key of the main screen does.
type Action func(m *Model)

// Reason returns why a key can do nothing now, "" if nothing prevents its action. The names of such
// functions begin with "why": WhyBusy, whyNotUp.
type Reason func(m *State) string

// KeyTexts has the texts about a key: its words in the bottom line, the sentence in the help, and the
// command line that it runs, "" for none.
type KeyTexts struct{ Does, More, Line string }

// KeyPlace is where a key works.
type KeyPlace uint8

// These are the places of keys.
const (
	OnMain KeyPlace = iota
	OnLesson
	InMenu
	InPager
	inSearch
	InForm
	inPrompt
	inFilter
	inLoop
	InProgram
)

// placeNames has the headings of the places in the help.
var placeNames = [...]say.Word{
	"", "in a lesson", "in a menu", "in a dialog", "in a dialog's search",
	"in a form", "in the : prompt", "in the / filter", "in the Ready loop", "in your program's lines",
}

func (p KeyPlace) String() string {
	if p == OnMain {
		return "on the main screen"
	}
	return string(placeNames[p])
}

// selectsEntry reports whether an entry of the logs is selected. The keys for places in a log then come before those for ticks.
func selectsEntry(m *State) bool { return m.Viewer.Pane() == frame.LogsPane && m.Viewer.HasSelected() }

func (b *Binding) isForEntries() bool {
	return b.ID == keyaction.NextPlace || b.ID == keyaction.PreviousPlace
}

// setDefaults fills the fields that a row of the table leaves out.
func (b *Binding) setDefaults() {
	b.keys, b.Command = strings.Fields(b.key), command.Read(b.Line)
	if i := slices.Index(b.keys, "space"); i >= 0 {
		b.keys[i] = " "
	}
	shown := b.keys
	if b.Place != OnMain {
		b.Group, shown = placeNames[b.Place], b.FirstKey()
	}
	b.Label = cmp.Or(b.Label, config.Shown(shown))
}

// fixed reports whether the action has the same keys for all users. These are the keys that quit
// or suspend the program anywhere.
func (b *Binding) fixed() bool {
	return b.Place == OnMain && b.Do == nil && b.Line == "" && b.why == nil
}

// replays reports whether a key only shows recorded steps now. The way to a node's next recorded tick has the ticks of all
// other nodes, so its key starts a branch where it can.
func (b *Binding) replays(m *State) bool {
	return m.replays() && (b.ID != keyaction.Tick || WhyNoChange(m) != "")
}

// Texts returns the texts about a key, in English.
func (b *Binding) Texts(m *State) KeyTexts {
	if b.replays(m) && b.recorded != (KeyTexts{}) {
		return b.recorded
	}
	if m.mode.Traits().RealTime && b.live != (KeyTexts{}) {
		return b.live
	}
	return KeyTexts{b.Does, b.more, b.Line}
}

// WhyNot returns why a key can do nothing now, "" if it can.
func (b *Binding) WhyNot(m *State) string {
	if why := b.whyHinting(m); why != "" {
		return why
	}
	if m.mode.Traits().RealTime && b.notInLive != "" {
		return m.Keys.KeyText(b.notInLive)
	}
	if b.replays(m) && b.replay != nil {
		return cmp.Or(WhyBusy(m), whyNoNewer(m))
	}
	for _, why := range b.why {
		if text := why(m); text != "" {
			return text
		}
	}
	return ""
}

// Impossible reports whether a key never does anything in this session.
func (b *Binding) Impossible(m *State) bool {
	switch t := m.mode.Traits(); {
	case !WorksHere(&m.Viewer, b.Command):
		return true
	case b.searchesProgram(m):
		return false
	case b.Place == InProgram:
		return !m.Viewer.RunsProgram()
	case b.ID == keyaction.NextTick || b.ID == keyaction.PreviousTick:
		return whyNoTicks(m) != ""
	case (b.Place == inLoop || b.ID == keyaction.ChangeLoop) && (t.ReadOnly || !m.Viewer.HasOwnLoop()):
		return true
	case t.ReadOnly && b.Place == OnMain:
		why := b.WhyNot(m)
		return why == whyFixed(m) || why != "" && why == whyNoReadies(m)
	case m.Viewer.Recorded():
		return b.Place == OnLesson
	case t.RealTime && b.notInLive != "":
		return true
	}
	return b.ID == m.Keys.hidden || b.ID == keyaction.Repair
}

// NodeTarget and MessageTarget stand for the selected node and message in the command lines of the table of keys.
const (
	NodeTarget    = " N"
	MessageTarget = " #ID"
)

// LineFor replaces the targets in a command line of the table of keys: "crash N" becomes "crash 3".
func LineFor(v *viewer.Viewer, line string) string {
	return strings.NewReplacer(MessageTarget, fmt.Sprintf(" #%d", selectedMessage(v)), NodeTarget, " "+v.View().Word(v.Selected())).Replace(line)
}

// Node returns the node on which a key acts. Only a restart can be for another node than the selected one.
func (b *Binding) Node(m *State) view.NodeID {
	if b.ID == keyaction.Restart {
		if down, isClear := targetOfRestart(&m.Viewer); isClear {
			return down
		}
	}
	return m.Viewer.Selected()
}

// ActsOnNode reports whether the key runs its line on the selected node. A line that ends with dots only describes a dialog.
func (b *Binding) ActsOnNode() bool {
	return strings.Contains(b.Line+" ", NodeTarget+" ") && !strings.HasSuffix(b.Line, "…")
}

// Target returns the node or message on which a key acts: "n3" or "#12". It returns "" for other
// keys.
func (b *Binding) Target(m *State) string {
	switch {
	case b.ActsOnNode():
		return m.Node(b.Node(m))
	case strings.HasSuffix(b.Line, MessageTarget):
		return fmt.Sprintf("#%d", selectedMessage(&m.Viewer))
	}
	return ""
}
