package class

import (
	"encoding/json"
	"time"

	"raftviz/internal/class/classfile"
	"raftviz/internal/class/handin"
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file has the contents of the files of a class. Later releases must read these tags.

// outlines has the outline of each lesson whose steps a file names, by the lesson's key. The files of 0.13.0 have none.
type outlines map[string]lessonstate.Outline

// storedClass is the content of the file of the class.
type storedClass struct {
	Code     string         `json:"code,omitempty"`
	Position storedPosition `json:"position,omitzero"`
	Ballot   storedBallot   `json:"ballot,omitzero"`
	// Start is missing up to 0.17.0.
	Start Start `json:"start,omitzero"`
	// Known is that of the presenter's Audience. It is missing up to 0.17.0, and later it is there even if it is empty.
	Known []string `json:"known"`
	// Frozen has the questions whose answer was shown, from 0.16.0 to 0.18.0. It is there even if it is empty.
	Frozen []storedOutcome `json:"frozen,omitempty"`
	// Rounds has the repeated votes of a class up to 0.15.0. A vote stands in each round, so no round is used.
	Rounds   []storedRound `json:"rounds,omitempty"`
	Outlines outlines      `json:"outlines,omitempty"`
	// Guessed is for the places that 0.13.0 has saved, if the teacher has edited a lesson before a later release first ran.
	Guessed outlines    `json:"guessed,omitempty"`
	Answers answersFile `json:"answers,omitzero"`
}

// answersFile is the export in the folder of the hand-ins. It is zero for none.
type answersFile struct {
	Name string `json:"name"`
	// Sums has the checksums of its content before and after the last write. A file with another one is the teacher's.
	Sums [2]string `json:"sums"`
}

type storedPosition struct {
	Lesson string `json:"lesson"`
	lessonstate.StoredPosition
	Click int `json:"click"`
}

// storedStep is an asked.
type storedStep struct {
	Lesson string `json:"lesson"`
	Step   int    `json:"step"`
}

type storedBallot struct {
	Shown    storedStep                  `json:"shown"`
	Repeated storedStep                  `json:"repeated"`
	Earlier  [walkthrough.MaxOptions]int `json:"earlier"`
}

type storedRound struct {
	storedStep
	Round int `json:"round"`
}

type storedOutcome struct {
	storedStep
	// Right is a result of Outline.StoreChoice.
	Right int `json:"right"`
}

// storedPlace is the content of the file of a place. Shelf is the type of a screen's commands: they are written from a
// json.Marshaler, and read as json.RawMessage.
type storedPlace[Shelf any] struct {
	// Number is that of the guest. It is missing in the files of 0.13.0.
	Number  int          `json:"number,omitempty"`
	Student handin.Saved `json:"student"`
	// Progress is Progress.Lessons.
	Progress map[string]classfile.Reached `json:"progress,omitempty"`
	// Votes are there up to 0.18.0. The journal has the later ones.
	Votes []storedVote `json:"votes,omitempty"`
	// ToldEdit is the number in the journal of the last edit whose dropped votes the guest knows of.
	ToldEdit  int              `json:"toldEdit,omitempty"`
	Solutions []storedSolution `json:"solutions,omitempty"`
	Outlines  outlines         `json:"outlines,omitempty"`
	// Open has the screens that open when the guest returns, the visible one last. Closed has those that wait for :recover.
	Open   []storedScreen[Shelf] `json:"open,omitempty"`
	Closed []storedScreen[Shelf] `json:"closed,omitempty"`
	// LacksScreens is set if some screens did not fit into the file.
	LacksScreens bool `json:"lacksScreens,omitempty"`
	// replaces has the files of the places that the teacher has given to this one.
	replaces []classfile.File
}

// placeCopy is a place on its way to the file, and placeFile is one that was read from it.
type (
	placeCopy = storedPlace[json.Marshaler]
	placeFile = storedPlace[json.RawMessage]
)

type storedScreen[Shelf any] struct {
	Shelf  Shelf               `json:"shelf"`
	State  screen.ShelvedState `json:"state"`
	Lesson *lessons.Stored     `json:"lesson,omitempty"`
	// IsCopy is set for a copy of the presenter's lesson, which does not use the guest's progress. It is missing up to 0.14.0.
	IsCopy bool `json:"isCopy,omitempty"`
}

type storedVote struct {
	storedRound
	// Option is a result of Outline.StoreChoice.
	Option int `json:"option"`
	// Time is missing up to 0.17.0.
	Time time.Time `json:"time,omitzero"`
}

type storedSolution struct {
	storedStep
	Moves  int    `json:"moves"`
	Script string `json:"script"`
}
