package lessonstate

import (
	"raftviz/cluster/grade"
	"raftviz/ui/frame"
)

// This file keeps a Walk in the file of a class. Later releases must read these tags.

// Stored is the part of a Walk that belongs to a session. It shares nothing that the Walk changes.
type Stored struct {
	Position    StoredPosition             `json:"position"`
	Places      []storedPlace              `json:"places"`
	Latest      StoredPosition             `json:"latest"`
	Done        []storedResult             `json:"done"`
	Answers     map[int]int                `json:"answers"`
	Attempt     storedAttempt              `json:"attempt"`
	Headers     map[int]grade.StoredHeader `json:"headers"`
	VisitedTask int                        `json:"visitedTask"`
	Withholds   bool                       `json:"withholds"`
	Running     bool                       `json:"running"`
	// Known is that of the Audience. It is missing up to 0.17.0.
	Known []string `json:"known,omitempty"`
}

// StoredPosition is a Position in a file.
type StoredPosition struct {
	Step int  `json:"Step"`
	Ran  bool `json:"Ran"`
}

type storedPlace struct {
	StoredPosition
	Branch string `json:"Branch"`
	At     int    `json:"At"`
}

type storedResult struct {
	Right    int      `json:"Right"`
	Outputs  []string `json:"Outputs"`
	Unsolved int      `json:"BarredBy,omitempty"`
}

// storedAttempt is a frame.Attempt.
type storedAttempt struct {
	storedStanding
	Hints    int    `json:"Hints"`
	Searched bool   `json:"Searched"`
	Move     string `json:"Move"`
	Student  int    `json:"Student"`
	Held     uint64 `json:"Held"`
}

type storedStanding struct {
	Branch   string `json:"Branch"`
	Start    int    `json:"Start"`
	Newest   int    `json:"Newest"`
	Moves    int    `json:"Moves"`
	Faults   int    `json:"Faults"`
	Reached  bool   `json:"Reached"`
	Broken   string `json:"Broken"`
	Script   string `json:"Script"`
	IsUndone bool   `json:"IsUndone"`
}

func storeAttempt(a frame.Attempt) storedAttempt {
	return storedAttempt{
		storedStanding: storedStanding(a.Standing), Hints: a.Hints, Searched: a.Searched, Move: a.Move, Student: a.Student, Held: uint64(a.Held),
	}
}

func (a storedAttempt) load() frame.Attempt {
	return frame.Attempt{
		Standing: grade.Standing(a.storedStanding), Hints: a.Hints, Searched: a.Searched, Move: a.Move, Student: a.Student, Held: grade.Held(a.Held),
	}
}

// Store returns the state for Load. It has no places before Begin.
func (w *Walk) Store() Stored {
	s := Stored{
		Position: StoredPosition(w.Position), Latest: StoredPosition(w.latest), Answers: map[int]int{}, Attempt: storeAttempt(w.Attempt),
		Headers: map[int]grade.StoredHeader{}, VisitedTask: w.VisitedTask, Running: w.Running,
		Withholds: w.Lesson.Audience.Withholds, Known: w.Lesson.Audience.Known,
	}
	for step, answer := range w.Answers {
		s.Answers[step] = answer.Number(w.questionAt(step)) + 1
	}
	for step, r := range w.Done {
		s.Done = append(s.Done, storedResult{r.Right.Number(w.questionAt(step)), r.Outputs, r.unsolved})
	}
	for step := -1; step <= w.latest.Step; step++ {
		for _, p := range []Position{{step, false}, {step, true}} {
			if l, isReached := w.places[p]; isReached {
				s.Places = append(s.Places, storedPlace{StoredPosition(p), l.Branch, l.At})
			}
		}
	}
	for step, header := range w.headers {
		s.Headers[step] = grade.StoreHeader(*header)
	}
	return s
}

// Load continues a stored walk, instead of Begin. Its lesson must have the same steps.
func (w *Walk) Load(s Stored) {
	w.Position, w.latest, w.Attempt = Position(s.Position), Position(s.Latest), s.Attempt.load()
	for step, r := range s.Done {
		w.Done = append(w.Done, Result{ChoiceOfNumber(w.questionAt(step), r.Right), r.Outputs, r.Unsolved})
	}
	w.VisitedTask, w.Running = s.VisitedTask, s.Running
	for step, answer := range s.Answers {
		w.Answers[step] = ChoiceOfNumber(w.questionAt(step), answer-1)
	}
	w.places = s.loadPlaces()
	for step, header := range s.Headers {
		w.headers[step] = new(header.Load())
	}
}

func (s Stored) loadPlaces() map[Position]Location {
	places := map[Position]Location{}
	for _, p := range s.Places {
		places[Position(p.StoredPosition)] = Location{p.Branch, p.At}
	}
	return places
}
