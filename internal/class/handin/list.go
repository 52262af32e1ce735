package handin

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/ui/lessons/journal"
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

	// attempts has all results, by their task.
	attempts [][]Result
}

// Result is what a header says about a task. Waits is set if it is not yet in a folder that accepts work.
type Result struct {
	grade.Header
	Waits bool
	// IsLate is set if it was handed in after the deadline.
	IsLate bool
}

// List returns the students of this server and of the files, by name. It first tries again to write the work that waits.
// due is the deadline, nil for none.
func (f *Folder) List(due *time.Time) (rows []Row) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.look()
	for _, s := range f.students {
		s.followKey()
		s.noteName()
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
				row.add(Result{t.waiting.Header, f.Accepts(), journal.IsLate(t.offered, due)})
			}
		}
	}
	for _, file := range slices.Concat(f.files, f.listReplacedAttempts()) {
		rowOf(file.author(), file.Key).add(Result{Header: file.Header, IsLate: journal.IsLate(file.handedIn, due)})
	}
	for i := range rows {
		rows[i].Tasks = say.Each(rows[i].attempts, chooseResult)
	}
	slices.SortStableFunc(rows, func(a, b Row) int { return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	return rows
}

// row returns the results in the student's files.
func (s *Student) row() (r Row) {
	for _, f := range slices.Concat(s.folder.files, s.folder.listReplacedAttempts()) {
		if s.isAuthor(f) {
			r.add(Result{Header: f.Header})
		}
	}
	r.Tasks = say.Each(r.attempts, chooseResult)
	return r
}

// listReplacedAttempts returns the replaced files of tasks. Each has the name of the student in its newest file, which can be corrected.
func (f *Folder) listReplacedAttempts() (files []file) {
	for _, v := range f.versions() {
		newest := slices.IndexFunc(f.files, func(now file) bool { return now.Name() == v.original && now.Key == v.Key })
		if newest >= 0 {
			v.Student = f.files[newest].author()
		}
		if v.Task.Number > 0 {
			files = append(files, v.file)
		}
	}
	return files
}

func (r *Row) add(now Result) {
	at := slices.IndexFunc(r.attempts, func(before []Result) bool { return isSameTask(before[0].Task, now.Task) })
	switch {
	case now.Task.Number == 0:
		r.Sessions++
	case at < 0:
		r.attempts = append(r.attempts, []Result{now})
	default:
		r.attempts[at] = append(r.attempts[at], now)
	}
}

// chooseResult returns the attempt at a task that counts, or a late one that would have had the point. Among solutions, it
// prefers the shortest.
func chooseResult(all []Result) Result {
	slices.SortStableFunc(all, func(a, b Result) int { return cmp.Compare(a.Moves, b.Moves) })
	counted, costly := journal.Best(say.Each(all, func(r Result) journal.Attempt {
		return journal.Attempt{Points: min(r.Moves, 1), IsLate: r.IsLate}
	}))
	if costly >= 0 {
		return all[costly]
	}
	return all[max(counted, 0)]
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
