package handin

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftviz/cluster/grade"
)

// Work is an attempt at a task. Without a session, it only says which help the student has had.
type Work struct {
	grade.Header
	Session string
}

// Receipt says what has happened to a work, and under which name.
type Receipt struct {
	Effect Effect
	Name   string
}

// Effect is what has happened to a work.
type Effect int

// The effects of handing in.
const (
	Noted     Effect = iota // There is nothing to tell the student.
	NeedsName               // It waits until the student has a name.
	Created
	Replaced
	Kept // The earlier solution stays.
)

// task is what the server knows about a student's task besides the file.
type task struct {
	// help has the task's identity, and all help so far.
	help grade.Header
	// solved has the help up to the first solution, nil before it. Later help is in no file.
	solved *grade.Header
	// waiting is the best work that is not yet written, nil for none.
	waiting *Work
	// offered is the time of the waiting work. A better solution keeps the time of one that could not be written.
	offered time.Time
}

// isSameTask is strict, so that a solution never replaces that of an edited task.
func isSameTask(a, b grade.TaskID) bool {
	sameContent := a.Lesson == b.Lesson && a.Setup == b.Setup && a.Goal == b.Goal
	return sameContent && (a.Number == b.Number || a.Title == b.Title)
}

func withHelp(h, of grade.Header) grade.Header {
	h.Hints, h.SawSolution = max(h.Hints, of.Hints), h.SawSolution || of.SawSolution
	return h
}

// isWorse reports whether an attempt is worse than a solution: it is unsolved, longer, or has had more help.
func isWorse(now, before grade.Header) bool {
	hasMoreHelp := withHelp(before, now) != before
	return before.Moves > 0 && (now.Moves == 0 || now.Moves > before.Moves || hasMoreHelp)
}

// Offer hands in a work unless the student has a better solution. After an error, the work waits for Flush.
func (s *Student) Offer(w Work) (Receipt, error) {
	defer s.lock()()
	s.noteHelp(w.Header)
	t := s.task(&w)
	if t.waiting == nil || t.waiting.Moves == 0 {
		t.offered = s.folder.Now()
	}
	if t.waiting == nil || !isWorse(w.Header, t.waiting.Header) {
		t.waiting = &w
	}
	return s.save(t)
}

// Force hands in a work, also in place of a better one. The student must have a name.
func (s *Student) Force(w Work) (Receipt, error) {
	defer s.lock()()
	s.noteHelp(w.Header)
	t := s.task(&w)
	return s.write(t, w, s.folder.Now())
}

// Flush writes the work that waits for a name or for the folder. It returns the student's name, and the number of tasks
// whose solutions are handed in.
func (s *Student) Flush() (name string, solved int, err error) {
	defer s.lock()()
	err = s.flush()
	s.folder.look()
	for _, t := range s.row().Tasks {
		if t.Moves > 0 {
			solved++
		}
	}
	return s.name, solved, err
}

// Moves returns the length of the student's solution in the folder, 0 for none. It does not read the folder again,
// because a whole class asks at the same time.
func (s *Student) Moves(id grade.TaskID) int {
	s.folder.mu.Lock()
	defer s.folder.mu.Unlock()
	for _, f := range s.filesOf(id) {
		if f.Moves > 0 {
			return f.Moves
		}
	}
	return 0
}

// Waiting counts the solutions of all students that wait for a name or for the folder.
func (f *Folder) Waiting() (count int) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, s := range f.students {
		count += s.waiting()
	}
	return count
}

// Waiting is Folder.Waiting for one student.
func (s *Student) Waiting() int {
	s.folder.mu.Lock()
	defer s.folder.mu.Unlock()
	return s.waiting()
}

func (s *Student) waiting() (count int) {
	for _, t := range s.tasks {
		if s.folder.Accepts() && t.waiting != nil && t.waiting.Moves > 0 {
			count++
		}
	}
	return count
}

func (s *Student) flush() (first error) {
	for _, t := range s.tasks {
		_, err := s.save(t)
		first = cmp.Or(first, err)
	}
	return first
}

// task returns the task of a work, and adds the help in earlier attempts to the work.
func (s *Student) task(w *Work) *task {
	at := slices.IndexFunc(s.tasks, func(t *task) bool { return isSameTask(t.help.Task, w.Task) })
	if at < 0 {
		at = len(s.tasks)
		s.tasks = append(s.tasks, &task{})
	}
	t := s.tasks[at]
	w.Header = withHelp(w.Header, t.help)
	t.help = w.Header
	if t.solved == nil && w.Moves > 0 {
		t.solved = new(w.Header)
	}
	return t
}

func (s *Student) filesOf(id grade.TaskID) (files []file) {
	for _, f := range s.folder.files {
		if isSameTask(f.Task, id) && (s.owns(f) || s.isAuthor(f)) {
			files = append(files, f)
		}
	}
	return files
}

// save writes the waiting work of a task, unless a file has a better one, or it is only help after a solution.
func (s *Student) save(t *task) (r Receipt, err error) {
	w := t.waiting
	switch {
	case w == nil || !s.folder.Accepts():
		return r, nil
	case s.name == "":
		return Receipt{Effect: NeedsName}, nil
	case s.hasBetter(*w), t.solved != nil && w.Session == "":
		r = Receipt{Kept, s.name}
	default:
		r, err = s.write(t, *w, t.offered)
	}
	if err == nil {
		t.waiting = nil
		s.folder.endWarning()
	}
	return r, err
}

// hasBetter reports whether a file makes a work needless. Only a file of their own does that for a solution. Another place
// with the same name can be another person, who can replace their file later.
func (s *Student) hasBetter(w Work) bool {
	return slices.ContainsFunc(s.filesOf(w.Task), func(f file) bool {
		return isWorse(w.Header, f.Header) && (s.owns(f) || w.Moves == 0)
	})
}

// endWarning withdraws the warning unless a work still waits for the folder.
func (f *Folder) endWarning() {
	for _, s := range f.students {
		if s.name != "" && slices.ContainsFunc(s.tasks, func(t *task) bool { return t.waiting != nil }) {
			return
		}
	}
	f.warn(nil)
}

// write creates or replaces the student's file for a task. The help that their files name stays.
func (s *Student) write(t *task, w Work, offered time.Time) (Receipt, error) {
	if t.solved != nil {
		w.Hints, w.SawSolution = t.solved.Hints, t.solved.SawSolution
	}
	files := s.filesOf(w.Task)
	for _, f := range files {
		w.Header = withHelp(w.Header, f.Header)
	}
	w.Student, w.Key = s.name, s.key
	r := Receipt{Created, s.name}
	at := slices.IndexFunc(files, s.owns)
	if at < 0 {
		stem := fmt.Sprintf("%s-task%d", s.stemWith(w.Task.Lesson), w.Task.Number)
		return r, s.folder.create(s, stem, withTime(w.Header, offered, w.Session))
	}
	name := files[at].Name()
	old, err := s.folder.read(name)
	if err != nil {
		return r, s.folder.failed(err)
	}
	if withTime(w.Header, timeIn(old), cmp.Or(w.Session, old)) == old {
		return r, nil
	}
	if hasSession := withoutHeader(old) != ""; hasSession {
		r.Effect = Replaced
	}
	return r, s.update(name, old, w, offered)
}
