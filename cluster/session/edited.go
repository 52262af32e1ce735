package session

import (
	"strings"

	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/userfile"
)

// This file decides whether the pins of a session still hold if its checksum does not. The checksum of 0.13.0 includes the
// breakpoints, so only a replay can tell an edited breakpoint from an edited command in such a file.

// maxEditedSteps limits that replay, because the file itself says how many steps it has.
const maxEditedSteps = 1_000_000

// pinEdited is Pin for a script that is no intact session.
func (st *Stored) pinEdited(on *Session, pins map[int]pin.Pin) error {
	text, lines := st.script.Text(), st.script.Lines
	if !hasPins(text) {
		return nil
	}
	commands, end := savedPart(text)
	replaced := replacedLoop(lines, pins, on.files)
	edited := Stored{script: st.script, state: intactSession, commands: commands, end: end}
	saved := edited.savedLines()
	if commands != "" && replaced == nil && end.steps <= maxEditedSteps && pinsFit(lines[:saved], pins) {
		pinned := withPins(lines, func(line int) pin.Pin {
			p := pins[line]
			p.Steps = 0 // it would hide an edited condition
			return p
		})
		if same, err := on.endsAsSaved(edited, pinned[:saved]); same || err != nil {
			st.script.Lines = on.withMeaningOf016(edited, pinned)
			return err
		}
	}
	st.ignoresPins, st.edited = true, say.New(`the session was edited, so its pins (the comments "# line") are not used, and it runs as a plain script`)
	if commands == "" {
		st.edited = say.New(`the line "# end:" is damaged or missing, so the pins (the comments "# line") are not used, and the file runs as a plain script`)
	}
	if replaced != nil {
		st.edited = say.New("%s; %s", st.edited, replaced)
	}
	return nil
}

// hasPins reports whether a text has a pin, also if a mail program has put no-break spaces into it.
func hasPins(text string) bool {
	return len(readPinComments(strings.ReplaceAll(text, "\u00a0", " "))) > 0
}

// pinsFit reports whether each pin stands at a command that can have it. An added or deleted line moves the commands.
func pinsFit(lines []script.Line, pins map[int]pin.Pin) bool {
	fitting := 0
	for _, l := range lines {
		p, isPinned := pins[l.Number]
		fits := isUntil(l.Command)
		switch {
		case p.Source != nil:
			fits = loadsLoop(l.Command)
		case p.ByKey:
			fits = pinAsKey(l.Command).Pin().ByKey
		case p.Release != "":
			fits = true
		}
		if isPinned && fits {
			fitting++
		}
	}
	return fitting > 0 && fitting == len(pins)
}

// replacedLoop names a file of a loop whose text is none of those in the pins. It returns nil if there is none.
func replacedLoop(lines []script.Line, pins map[int]pin.Pin, files userfile.Access) *say.Text {
	saved := map[string]bool{}
	for _, p := range pins {
		if p.Source != nil {
			saved[p.Source.Text] = true
		}
	}
	for _, l := range lines {
		if len(saved) == 0 || !loadsLoop(l.Command) {
			continue
		}
		if now, err := files.Read(l.Command.File(), userfile.Script); err == nil && !saved[now] {
			return say.New("the nodes run the new text of %s", l.Command.File())
		}
	}
	return nil
}
