package screen

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/internal/dialog"
	"raftviz/ui/internal/scene"
	"raftviz/ui/screen/keyaction"
)

// This file gives keys to the dialogs, and acts on their results.

// Pager is the overlay for a text.
type Pager struct {
	dialog.Pager
	// save is the action of the key s, nil for none.
	save Action
}

// OpenSavable is OpenText for a text of which a file can be made.
func (m *Model) OpenSavable(title, text string, save Action) {
	m.Overlay = &Pager{textPager(title, text).Pager, save}
}

// Size returns the room for the text.
func (p *Pager) Size(m *State) dialog.Size {
	width, rows := scene.DialogText(m.Width, m.Height)
	if p.Bare {
		width = max(m.Width, 1)
	}
	return dialog.Size{Width: width, Rows: rows}
}

func (p *Pager) place() KeyPlace {
	if p.Searching() {
		return inSearch
	}
	return InPager
}

// Press handles a key.
func (p *Pager) Press(m *Model, k tea.KeyMsg) {
	if p.Advice != "" && !p.Searching() && m.Keys.ActionIn(OnMain, k) == keyaction.Inspect {
		m.OpenPrompt(p.Advice)
		return
	}
	if !p.Searching() && p.followLink(&m.State, k) {
		return
	}
	if p.YieldsToKeys && !p.Searching() && m.Keys.ActionIn(OnMain, k) == keyaction.Faults { // else it would turn the page
		m.Perform(keyaction.Faults)
		return
	}
	switch p.Key(p.Size(&m.State), m.Keys.ActionIn(p.place(), k), k) {
	case dialog.Closed:
		m.Overlay = nil
	case dialog.Copy:
		m.CopyText(p.Plain())
	case dialog.Ignored:
		switch action := m.Keys.ActionIn(OnMain, k); {
		case p.save != nil && k.String() == "s":
			m.Overlay = nil
			p.save(m)
		case action == keyaction.Command: // the user may have typed on before the dialog opened
			m.OpenPrompt("")
		case action == keyaction.GoThere && p.Cause != nil:
			m.Overlay = nil
			m.LookAt(*p.Cause)
		case action != nil && p.YieldsToKeys, p.save == nil && m.Keys.askForLatin(m, k) != "": // the dialog would cover that answer
			m.Overlay = nil
			m.MainKey(k)
		}
	}
}

// noteCopy shows the result of a copy beside its key.
func (p *Pager) noteCopy(note string) { p.Copied = note }

// Choose opens a link.
func (p *Pager) Choose(_ *Model, link int) {
	if p.Open != nil {
		p.Open(link)
	}
}

// Scroll moves the text.
func (p *Pager) Scroll(m *Model, by int) { p.Move(p.Size(&m.State), by) }

// Show adds the dialog to a frame.
func (p *Pager) Show(m *Model, f *frame.Frame) {
	d, keys := p.Shown(p.Size(&m.State)), m.Keys.PlaceHints(p.place())
	for i := range keys {
		if keys[i].Action == keyaction.DialogCopy.Name() && p.Copied != "" {
			keys[i].Does = p.Copied
		}
	}
	switch {
	case d.Match != nil && d.Found < 0:
		d.Keys = []frame.Hint{{Key: "✗", Does: m.Within("key", "no match")}}
	case d.Match != nil && !p.Searching():
		d.Keys = []frame.Hint{{Key: m.Keys.Of(keyaction.DialogNextPlace), Does: m.Within("key", "next match")}}
	}
	if p.Cause != nil && !p.Searching() && p.Copied == "" { // that note needs the room
		d.Keys = append(d.Keys, m.Keys.HintFor(keyaction.GoThere, m.F("go to step %d", *p.Cause)))
	}
	if p.save != nil && !p.Searching() {
		d.Keys = append(d.Keys, frame.Hint{Key: "s", Does: m.Within("key", "save as CSV")})
	}
	if !p.Searching() {
		keys = p.withLinkKeys(&m.State, p.withAnswerKeys(m, keys))
	}
	d.Keys = append(d.Keys, keys...)
	f.Dialog = d
}

// followLink opens the chosen link, or goes back from one. It reports whether the key means that.
func (p *Pager) followLink(m *State, k tea.KeyMsg) bool {
	isInspect := m.Keys.ActionIn(OnMain, k) == keyaction.Inspect
	isFirstCloseKey := slices.Contains(m.Keys.Row(keyaction.DialogClose).FirstKey(), k.String())
	switch link := p.Chosen(p.Size(m)); {
	case isInspect && link >= 0:
		p.Open(link)
	case p.Back != nil && (isInspect || isFirstCloseKey):
		m.Overlay = &Pager{Pager: *p.Back}
	default:
		return false
	}
	return true
}

// withLinkKeys adds the hints for followLink.
func (p *Pager) withLinkKeys(m *State, keys []frame.Hint) []frame.Hint {
	for i := range keys {
		if p.Back != nil && keys[i].Action == keyaction.DialogClose.Name() {
			keys[i].Does = m.Within("key", "back")
		}
	}
	if p.Chosen(p.Size(m)) < 0 {
		return keys
	}
	return slices.Insert(keys, 0, m.Keys.HintFor(keyaction.Inspect, m.Within("key", "inspect")))
}
