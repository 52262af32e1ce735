package lessonstate

import (
	"maps"
	"slices"

	"raftviz/cluster/grade"
	"raftviz/ui/frame"
)

// This file keeps a Walk in the file of a class. Later releases must read the names of these types and of their fields.

// Stored is the part of a Walk that belongs to a session. It shares nothing that the Walk changes.
type Stored struct {
	Position    Position             `json:"position"`
	Places      []storedPlace        `json:"places"`
	Latest      Position             `json:"latest"`
	Done        []Result             `json:"done"`
	Answers     map[int]int          `json:"answers"`
	Attempt     frame.Attempt        `json:"attempt"`
	Headers     map[int]grade.Header `json:"headers"`
	VisitedTask int                  `json:"visitedTask"`
	Withholds   bool                 `json:"withholds"`
	Running     bool                 `json:"running"`
}

type storedPlace struct {
	Position
	Location
}

// Store returns the state for Load. ok is false before Begin.
func (w *Walk) Store() (s Stored, ok bool) {
	if w.places == nil {
		return s, false
	}
	s = Stored{
		Position: w.Position, Latest: w.latest, Done: slices.Clone(w.Done), Answers: maps.Clone(w.Answers), Attempt: w.Attempt,
		Headers: map[int]grade.Header{}, VisitedTask: w.VisitedTask, Withholds: w.Withholds, Running: w.Running,
	}
	for p := (Position{-1, true}); len(s.Places) < len(w.places); p = w.After(p) {
		s.Places = append(s.Places, storedPlace{p, w.places[p]})
	}
	for step, header := range w.headers {
		s.Headers[step] = *header
	}
	return s, true
}

// Load continues a stored walk, instead of Begin. Its lesson must have the same steps.
func (w *Walk) Load(s Stored) {
	w.Position, w.latest, w.Done, w.Attempt = s.Position, s.Latest, s.Done, s.Attempt
	w.VisitedTask, w.Withholds, w.Running = s.VisitedTask, s.Withholds, s.Running
	maps.Copy(w.Answers, s.Answers)
	w.places = map[Position]Location{}
	for _, p := range s.Places {
		w.places[p.Position] = p.Location
	}
	for step, header := range s.Headers {
		w.headers[step] = &header
	}
}
