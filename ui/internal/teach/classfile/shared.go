package classfile

import (
	"raftviz/cluster/grade"
)

// This file has the stored forms of types that belong to other packages. The tags are those of release 0.13.0, and must stay.

// Header is a stored grade.Header.
type Header struct {
	Task        taskID `json:"Task"`
	Student     string `json:"Student"`
	Key         string `json:"Key"`
	Moves       int    `json:"Moves"`
	Hints       int    `json:"Hints"`
	SawSolution bool   `json:"SawSolution"`
}

type taskID struct {
	Lesson string `json:"Lesson"`
	Number int    `json:"Number"`
	Title  string `json:"Title"`
	Setup  string `json:"Setup"`
	Goal   string `json:"Goal"`
}

// StoreHeader is the reverse of Header.Load.
func StoreHeader(h grade.Header) Header {
	return Header{Task: taskID(h.Task), Student: h.Student, Key: h.Key, Moves: h.Moves, Hints: h.Hints, SawSolution: h.SawSolution}
}

// Load returns the header that was stored.
func (h Header) Load() grade.Header {
	return grade.Header{Task: grade.TaskID(h.Task), Student: h.Student, Key: h.Key, Moves: h.Moves, Hints: h.Hints, SawSolution: h.SawSolution}
}

// Reached is a stored walkthrough.Reached. A conversion turns one into the other.
type Reached struct {
	Step     int               `json:"Step"`
	Done     bool              `json:"Done"`
	Finished bool              `json:"Finished"`
	Chosen   map[string]string `json:"Chosen"`
	Right    int               `json:"Right"`
	Answers  map[string]int    `json:"Answers"`
	Solved   map[string]int    `json:"Solved"`
	Seen     []int             `json:"Seen"`
}
