package class

import (
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/internal/class/classfile"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// This file finds the saved classes that the teacher may have meant, although their command does not resume them.

// Start has the arguments of raftviz serve that identify a class. Its paths are absolute. Later releases must read these tags.
type Start struct {
	Lesson  string `json:"lesson"`
	Address string `json:"address"`
	Keys    string `json:"keys"`
	HandIn  string `json:"handIn"`
	// IsHomework and Due can differ when the class is resumed. Due is the deadline that students see, nil for none.
	IsHomework bool       `json:"isHomework"`
	Due        *time.Time `json:"due,omitempty"`
}

// formatCommand returns the command that resumes the class.
func (s Start) formatCommand() string {
	line := "raftviz serve"
	if s.IsHomework {
		line += " --homework"
	}
	if s.Due != nil {
		line += " --due " + s.Due.Format(time.RFC3339)
	}
	for _, argument := range [][2]string{{" --listen ", s.Address}, {" --keys ", s.Keys}, {" --hand-in ", s.HandIn}, {" ", s.Lesson}} {
		if argument[1] != "" {
			line += argument[0] + command.Quote(argument[1])
		}
	}
	return say.Printable(line)
}

// DescribeOthers returns two lines for each other saved class that has students and the same lessons. Call it after Keep.
func (h *Hall) DescribeOthers() (lines []*say.Text) {
	entries, _ := os.ReadDir(filepath.Dir(string(h.files))) // Keep reports a problem of this folder
	for _, entry := range entries {
		folder := classfile.Folder(filepath.Join(filepath.Dir(string(h.files)), entry.Name()))
		isSetAside := filepath.Ext(entry.Name()) != ""
		isOtherWithStudents := folder != h.files && !isSetAside && folder.Places() != nil
		var other storedClass
		if !isOtherWithStudents || folder.Class().Read(&other) != nil || !h.sharesLesson(other) {
			continue
		}
		resume := say.New("to resume it, give the same lesson, --listen, --keys and --hand-in as then")
		if other.Start != (Start{}) {
			resume = say.New("to resume it, keep its files at their paths, and run: %s", other.Start.formatCommand())
		}
		lines = append(lines, say.New("another class of this lesson was saved at %s in %s; places of students: %d",
			folder.Changed().Format("2006-01-02 15:04"), say.Printable(string(folder)), len(folder.Places())), say.New("  %s", resume))
	}
	return lines
}

// sharesLesson reports whether a saved class has had one of the teacher's lessons, or has had none like this class.
func (h *Hall) sharesLesson(other storedClass) bool {
	for key, outline := range other.listOutlines() {
		if slices.ContainsFunc(h.lessons, func(l *walkthrough.Lesson) bool { return isSameLesson(l, key, outline) }) {
			return true
		}
	}
	return len(h.lessons) == 0 && len(other.Outlines) == 0
}

// isSameLesson reports whether a lesson is a saved one. It can be in another folder now, or have another name.
func isSameLesson(l *walkthrough.Lesson, key string, saved lessonstate.Outline) bool {
	_, err := os.Stat(key)
	isGone := filepath.IsAbs(key) && err != nil
	return filepath.Base(key) == filepath.Base(l.Key()) || isGone && len(saved) > 0 && saved[0].Title == lessonstate.OutlineOf(l)[0].Title
}
