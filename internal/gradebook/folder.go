package gradebook

import (
	"maps"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/say"
)

// This file has the facts about folders that the rules of layout.go ask for.

// folder is a folder that can be a person's, with all files below it.
type folder struct {
	name  string
	files []*File
	// inner has the next folders below it that can be a person's. stems has the names of the files outside of these,
	// without those that only say what they contain. Both are sorted.
	inner, stems []string
}

// foldersOf sorts files into their first folders that can be a person's.
func foldersOf(files []*File) []*folder {
	byPath := map[string]*folder{}
	for _, file := range files {
		persons := file.candidates()
		if len(persons) == 0 {
			continue
		}
		path := folded(strings.Join(file.groups, "/") + "/" + persons[0])
		if byPath[path] == nil {
			byPath[path] = &folder{name: persons[0]}
		}
		byPath[path].add(file)
	}
	return say.Each(slices.Sorted(maps.Keys(byPath)), func(path string) *folder { return byPath[path] })
}

func (f *folder) add(file *File) {
	f.files = append(f.files, file)
	_, stem := file.split()
	if persons := file.candidates(); len(persons) > 1 {
		f.inner = distinct(append(f.inner, persons[1]))
	} else if !isContent(stem) {
		f.stems = distinct(append(f.stems, stem))
	}
}

// path returns the path of the folder around its first file.
func (f *folder) path() string { return f.files[0].below([]string{f.name}).Root }

// halfOf reports whether a condition holds for at least half of some values, and for at least one.
func halfOf[T any](values []T, holds func(T) bool) bool {
	others := slices.DeleteFunc(slices.Clone(values), holds)
	return len(values) > 0 && 2*len(others) <= len(values)
}

// nameUses has the folders in which each folded name of a folder or a file stands, among those that can be a person's.
type nameUses sets[string, string]

func usesOf(files []File) nameUses {
	uses := sets[string, string]{}
	for _, f := range files {
		_, stem := f.split()
		names := say.Each(append(f.candidates(), stem), folded)
		for i := 1; i < len(names); i++ {
			uses.add(names[i], strings.Join(names[:i], "/"))
		}
	}
	return nameUses(uses)
}

func (u nameUses) isShared(name string) bool { return len(u[folded(name)]) > 1 }

// repeat reports whether the names below a folder also stand below other folders.
func (u nameUses) repeat(names []string) bool { return halfOf(names, u.isShared) }

func (f *folder) names() []string { return slices.Concat(f.inner, f.stems) }

// isNamedIn reports whether an inner name repeats that of the folder: "anna/anna-raft".
func (f *folder) isNamedIn(inner string) bool {
	words := func(name string) string { return " " + strings.Join(wordsOf(name), " ") + " " }
	return strings.Contains(words(inner), words(f.name))
}

// hasOwnFiles reports whether a file outside of the inner folders has a name that is no student's: it says what the file
// contains, or other files have it too.
func (f *folder) hasOwnFiles(uses nameUses) bool {
	var innerStems, ownStems []string
	for _, file := range f.files {
		if _, stem := file.split(); len(file.candidates()) > 1 {
			innerStems = append(innerStems, stem)
		} else {
			ownStems = append(ownStems, stem)
		}
	}
	return slices.ContainsFunc(ownStems, func(stem string) bool {
		return isContent(stem) || uses.isShared(stem) || slices.Contains(innerStems, stem)
	})
}

// hasTaskTwice reports whether files with different names are for the same task.
func (f *folder) hasTaskTwice() bool {
	stemOfTask := map[int]string{}
	for _, file := range f.files {
		_, stem := file.split()
		if file.Task == 0 || isContent(stem) {
			continue
		}
		if other, ok := stemOfTask[file.Task]; ok && other != stem {
			return true
		}
		stemOfTask[file.Task] = stem
	}
	return false
}

// areTasks reports whether each folder has all files for one task, with the same names as in the other folders.
func areTasks(level []*folder, uses nameUses) bool {
	folderOfTask, hasClass := map[int]*folder{}, false
	for _, f := range level {
		task := f.files[0].Task
		isForOtherTask := func(file *File) bool { return file.Task != task }
		if task == 0 || folderOfTask[task] != nil || slices.ContainsFunc(f.files, isForOtherTask) {
			return false
		}
		folderOfTask[task] = f
		hasClass = hasClass || len(f.names()) > 1 && uses.repeat(f.names())
	}
	return hasClass
}

// haveEachTaskOnce reports whether several folders have inner folders, and none has two files for a task. For two folders
// of groups, that can be chance.
func haveEachTaskOnce(level []*folder) bool {
	const minFolders = 3
	withInner := 0
	for _, f := range level {
		tasks := slices.Compact(slices.Sorted(slices.Values(say.Each(f.files, func(file *File) int { return file.Task }))))
		if tasks[0] == 0 || len(tasks) < len(f.files) {
			return false
		}
		if len(f.inner) > 1 {
			withInner++
		}
	}
	return withInner >= minFolders
}

// numberedStudents has the words that stand before the number of a student.
var numberedStudents = []string{"student", "user", "person", "stud", "s", "u", "p", "学生"}

// isSeries reports whether names count attempts: they differ only in a short number, or are days such as "20270321".
func isSeries(names []string) bool {
	bases := slices.Compact(say.Each(names, func(name string) string {
		if _, err := time.Parse("20060102", name); err == nil {
			return ""
		}
		return folded(shortNumber.ReplaceAllString(name, ""))
	}))
	hasLongNumber := strings.ContainsAny(bases[0], "0123456789")
	return len(bases) == 1 && !hasLongNumber && !slices.Contains(numberedStudents, bases[0])
}
