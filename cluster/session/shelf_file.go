package session

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
)

// This file writes a Shelf as JSON, and reads it again. Later releases must read these names.

var errEmptyShelf = errors.New("the shelf has no cluster")

type storedShelf struct {
	Branches    []storedBranch `json:"branches"`
	Breakpoints [][2]string    `json:"breakpoints,omitempty"`
}

// storedBranch is a shelvedBranch. Setup is the command "cluster" with its settings.
type storedBranch struct {
	Name      string          `json:"name"`
	Number    int             `json:"number"`
	Parent    string          `json:"parent,omitempty"`
	Fork      int             `json:"fork"`
	Shown     int             `json:"shown"`
	Automatic bool            `json:"automatic,omitempty"`
	OfLesson  bool            `json:"ofLesson,omitempty"`
	IsAttempt bool            `json:"isAttempt,omitempty"`
	Setup     string          `json:"setup"`
	Given     []string        `json:"given,omitempty"`
	Commands  []storedCommand `json:"commands"`
	Total     int             `json:"total"`
	// NewerThan is missing in the files of 0.13.0.
	NewerThan string `json:"newerThan"`
}

// storedCommand is a shelvedCommand with its pins. Ending is a position in storedEndings.
type storedCommand struct {
	Text      string `json:"text"`
	End       int    `json:"end"`
	Ending    int    `json:"ending,omitempty"`
	Continued bool   `json:"continued,omitempty"`
	ByKey     bool   `json:"byKey,omitempty"`
	Steps     int    `json:"steps,omitempty"`
	Release   string `json:"release,omitempty"`
	Source    string `json:"source,omitempty"`
}

var storedEndings = []ending{completed, stoppedEarly, violating}

// CopyShelf returns the commands that Shelve would keep, and leaves the session open. Any goroutine may use the result.
func (s *Session) CopyShelf(maxBytes int) json.Marshaler { return s.fillShelf(maxBytes) }

// MarshalJSON returns the text for ReadShelf. It does not read the session.
func (sh *Shelf) MarshalJSON() ([]byte, error) {
	return json.Marshal(storedShelf{say.Each(sh.branches, shelvedBranch.store), sh.breakpoints})
}

func (b shelvedBranch) store() storedBranch {
	return storedBranch{
		Name: b.blank.name, Number: b.blank.number, Parent: b.parentName, Fork: b.blank.fork, Shown: b.blank.shown,
		Automatic: b.blank.automatic, OfLesson: b.blank.ofLesson, IsAttempt: b.blank.rules != nil,
		Setup: command.Setup(b.settings).Full(), Given: b.given, Commands: say.Each(b.commands, shelvedCommand.store), Total: b.total,
		NewerThan: string(b.newerThan),
	}
}

func (c shelvedCommand) store() storedCommand {
	stored := storedCommand{
		Text: c.text, End: c.end, Ending: slices.Index(storedEndings, c.ending), Continued: c.continued,
		ByKey: c.pin.ByKey, Steps: c.pin.Steps, Release: string(c.pin.Release),
	}
	if c.pin.Source != nil {
		stored.Source = c.pin.Source.Text
	}
	return stored
}

// ReadShelf returns a shelf that restores its commands into this session, which must be a new one from ForGuest. An attempt
// becomes a plain branch, unless the caller calls ResumeAttempt.
func (s *Session) ReadShelf(text []byte) (*Shelf, error) {
	var stored storedShelf
	if err := json.Unmarshal(text, &stored); err != nil {
		return nil, err
	}
	if len(stored.Branches) == 0 {
		return nil, errEmptyShelf
	}
	shelf := &Shelf{session: s, breakpoints: stored.Breakpoints}
	for _, from := range stored.Branches {
		b, err := from.read()
		if err != nil {
			return nil, err
		}
		shelf.branches = append(shelf.branches, b)
	}
	return shelf, nil
}

func (b storedBranch) read() (shelvedBranch, error) {
	setup, err := command.Parse(b.Setup)
	if err != nil {
		return shelvedBranch{}, err
	}
	if setup.Spec == nil || !setup.StartsCluster() {
		return shelvedBranch{}, errEmptyShelf
	}
	return shelvedBranch{
		blank:      branch{name: b.Name, number: b.Number, fork: b.Fork, automatic: b.Automatic, ofLesson: b.OfLesson, shown: b.Shown},
		parentName: b.Parent, settings: command.Settings(setup.Args), given: b.Given,
		commands: say.Each(b.Commands, storedCommand.read), awaitsRules: b.IsAttempt, total: b.Total,
		newerThan: cmp.Or(pin.Release(b.NewerThan), pin.Release10),
	}, nil
}

func (c storedCommand) read() shelvedCommand {
	read := shelvedCommand{
		text: c.Text, end: c.End, ending: stoppedEarly, continued: c.Continued,
		pin: pin.Pin{Steps: c.Steps, ByKey: c.ByKey, Release: pin.Release(c.Release)},
	}
	if 0 <= c.Ending && c.Ending < len(storedEndings) {
		read.ending = storedEndings[c.Ending]
	}
	if c.Source != "" {
		read.pin.Source = &pin.Source{Text: c.Source}
	}
	return read
}

// ResumeAttempt gives rules to the attempt in a shelf from ReadShelf. If there is one, rules gets its branch and its first step.
func (sh *Shelf) ResumeAttempt(rules func(branch string, start int) Rules) {
	if i := slices.IndexFunc(sh.branches, func(b shelvedBranch) bool { return b.awaitsRules }); i >= 0 {
		b := &sh.branches[i]
		b.blank.rules, b.awaitsRules = new(rules(b.blank.name, b.blank.fork)), false
	}
}
