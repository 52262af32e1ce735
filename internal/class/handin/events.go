package handin

import (
	"cmp"
	"fmt"

	"raftviz/cluster/grade"
	"raftviz/ui/lessons/journal"
)

// This file tells the journal what a student has done. The caller of each method holds the lock of the folder.

func (s *Student) noteEvent(e journal.Event) {
	if s.number != 0 {
		e.Place = s.number
		s.folder.note(e)
	}
}

func (s *Student) noteName() {
	name := s.name
	if s.key != "" {
		name = cmp.Or(s.nameOfKey(), s.name, grade.NameOfKey(s.key))
	}
	s.noteEvent(journal.Event{Kind: journal.Named, Name: name, Key: s.key})
}

func (s *Student) noteHelp(h grade.Header) {
	if h.Hints > 0 {
		s.noteEvent(journal.Event{Kind: journal.HintShown, Task: nameTask(h.Task), Hints: h.Hints})
	}
	if h.SawSolution {
		s.noteEvent(journal.Event{Kind: journal.SolutionShown, Task: nameTask(h.Task)})
	}
}

// noteHandIn notes the new text of a file, unless that has only help.
func (s *Student) noteHandIn(file, text string) {
	if h := grade.ParseHeader(text); withoutHeader(text) != "" {
		s.noteEvent(journal.Event{Kind: journal.HandedIn, Time: timeIn(text), File: file, Task: nameTask(h.Task), Moves: h.Moves})
	}
}

// nameTask returns a text such as "week5 2", or "" for no task.
func nameTask(id grade.TaskID) string {
	if id.Number == 0 {
		return ""
	}
	return fmt.Sprint(id.Lesson, " ", id.Number)
}
