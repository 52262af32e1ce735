package handin

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/grade"
)

// Row is a student in the teacher's list.
type Row struct {
	// Name and Key can be "". Number is 0 for a student without a place.
	Name, Key string
	Number    int
	// Places has the number of each student of the row, because namesakes share one.
	Places []int
	Tasks  []Result
	// Sessions counts the files that name no task.
	Sessions int
}

// Result is what a header says about a task. Waits is set if it is not yet in a folder that accepts work.
type Result struct {
	grade.Header
	Waits bool
}

// List returns the students of this server and of the files, by name. It first tries again to write the work that waits.
func (f *Folder) List() (rows []Row) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.look()
	for _, s := range f.students {
		s.followKey()
		_ = s.flush() // the teacher is warned, and the row says it
	}
	f.look()
	places := map[string]int{}
	rowOf := func(name, key string) *Row {
		identity := cmp.Or(key, stemOf(name))
		if _, known := places[identity]; !known || name == "" {
			places[identity] = len(rows)
			rows = append(rows, Row{Name: name, Key: key})
		}
		return &rows[places[identity]]
	}
	for _, s := range f.students {
		row := rowOf(s.name, s.key)
		row.Number = max(row.Number, s.number)
		if s.number > 0 && !slices.Contains(row.Places, s.number) {
			row.Places = append(row.Places, s.number)
		}
		for _, t := range s.tasks {
			if t.waiting != nil {
				row.add(Result{t.waiting.Header, f.Accepts()})
			}
		}
	}
	for _, file := range f.files {
		rowOf(file.author(), file.Key).add(Result{Header: file.Header})
	}
	slices.SortStableFunc(rows, func(a, b Row) int { return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	return rows
}

// row returns the results in the student's files.
func (s *Student) row() (r Row) {
	for _, f := range s.folder.files {
		if s.isAuthor(f) {
			r.add(Result{Header: f.Header})
		}
	}
	return r
}

// add keeps the best result of each task.
func (r *Row) add(now Result) {
	at := slices.IndexFunc(r.Tasks, func(before Result) bool { return isSameTask(before.Task, now.Task) })
	switch {
	case now.Task.Number == 0:
		r.Sessions++
	case at < 0:
		r.Tasks = append(r.Tasks, now)
	case !isWorse(now.Header, r.Tasks[at].Header):
		r.Tasks[at] = now
	}
}

// CountFiles returns the number of the student's files with work, whose time fits.
func (s *Student) CountFiles(fits func(time.Time) bool) (count int) {
	defer s.lock()()
	for _, f := range s.folder.files {
		hasOnlyHelp := f.Task.Number > 0 && f.Moves == 0
		if s.owns(f) && !hasOnlyHelp && fits(f.handedIn) {
			count++
		}
	}
	return count
}

// Names returns the name and the key of each student who has a place, by its number. Both can be "". It reads no file.
func (f *Folder) Names() map[int]grade.Header {
	f.mu.Lock()
	defer f.mu.Unlock()
	names := map[int]grade.Header{}
	for _, s := range f.students {
		name := s.name
		if s.key != "" {
			name = cmp.Or(s.nameOfKey(), s.name, grade.NameOfKey(s.key))
		}
		names[s.number] = grade.Header{Student: name, Key: s.key}
	}
	delete(names, 0)
	return names
}
