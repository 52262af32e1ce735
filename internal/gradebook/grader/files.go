package grader

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/schollz/progressbar/v3"

	"raftviz/cluster/disk"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/office"
	"raftviz/walkthrough"
)

// homework is a file that a teacher has given to raftviz grade.
type homework struct {
	// path is where the file is on the disk. The teacher knows it by name().
	path string
	// in is the ZIP that has the file, nil for none.
	in *archive
	// skipped says why the file is not graded, "" if it is.
	skipped string
	// damage says why a ZIP cannot be unpacked. It is nil for other files.
	damage error
	// root is the name of the given folder, or of the folder of a given file.
	root string
	// The other fields are set by nameStudents. person is zero without a class list.
	person  gradebook.Person
	doubt   gradebook.Doubt
	header  grade.Header
	student string
}

func (f homework) name() string { return f.in.nameOf(f.path) }

func (f homework) isGraded() bool { return f.skipped == "" }

// collector finds the files in folders and ZIPs.
type collector struct {
	ctx context.Context
	// goal is the path of the lesson or the goal.
	goal string
	// encoding is that of the names in ZIPs.
	encoding  office.Encoding
	unpackZip Unpack
	newBar    NewBar
	// temp is the folder for unpacked files, "" before the first ZIP.
	temp  string
	bar   *progressbar.ProgressBar
	files []homework
	// answers has the journals and the exports, which are not among files. repeated counts those that were given again.
	answers  []answersFile
	repeated int
	// notes say what was renamed in the ZIPs.
	notes []*say.Text
}

// collect finds the given files, and all files in the given folders and ZIPs. They can be read until close.
func (c *collector) collect(paths []string) error {
	defer c.clearBar()
	for _, path := range paths {
		if filepath.Base(path) == macFolder {
			continue
		}
		before := c.count()
		if err := c.addGiven(path); err != nil {
			return say.Errorf("grade: %w", err)
		}
		if c.count() == before {
			return errNoScript(path)
		}
	}
	return nil
}

func (c *collector) count() int { return len(c.files) + len(c.answers) + c.repeated }

func (c *collector) addGiven(path string) error {
	info, err := os.Lstat(path)
	switch {
	case err == nil && info.IsDir():
		return c.addFolder(homework{path: path, root: path}, path)
	case err == nil && info.Mode().IsRegular() && gradebook.IsZip(path):
		return c.addZip(homework{path: path, root: filepath.Clean(path)})
	case c.addIfAnswers(homework{path: path, root: filepath.Dir(path)}, named):
		return nil
	case isSameFile(path, c.goal) && isLesson(path):
		c.files = append(c.files, homework{path: path, root: filepath.Dir(path), skipped: "it is the goal"})
		return nil
	case isLesson(path):
		return say.Errorf("%s is a lesson, and only the first argument can be one; put all lessons into one folder", Printable(path))
	}
	c.files = append(c.files, homework{path: path, root: filepath.Dir(path)}) // if it cannot be read, its line says so
	return nil
}

// isLesson reports whether a file is a lesson. It reads no pipe.
func isLesson(path string) bool {
	if isScript(path) || beginningOf(path) == "" || !isLessonFile(path) {
		return false
	}
	_, err := walkthrough.Open(path, nil)
	return err == nil
}

func isSameFile(a, b string) bool {
	infoOfA, _ := os.Stat(a)
	infoOfB, _ := os.Stat(b)
	return os.SameFile(infoOfA, infoOfB)
}

func isScript(name string) bool {
	return strings.HasSuffix(strings.TrimSuffix(strings.ToLower(name), ".txt"), ".raft")
}

// addFolder adds all files below a folder. top is the folder whose files only the teacher can have put there, "" for none.
func (c *collector) addFolder(folder homework, top string) error {
	return filepath.WalkDir(folder.path, func(path string, entry fs.DirEntry, err error) error {
		file := homework{path: path, in: folder.in, root: folder.root}
		from := inSubfolder
		if top != "" && filepath.Dir(path) == filepath.Clean(top) {
			from = atTop
		}
		switch {
		case path == folder.path, disk.IsMachineError(err):
			return err
		case err != nil:
			c.files = append(c.files, file) // its line says that it cannot be read
		case entry.Type().IsRegular() && gradebook.IsZip(path) && !isMacMetadata(entry.Name()):
			return c.addZip(file)
		case entry.Type().IsRegular() && !isMacMetadata(entry.Name()) && c.addIfAnswers(file, from):
		case !entry.IsDir():
			file.skipped = whySkipped(c.goal, path, entry)
			c.files = append(c.files, file)
		case entry.Name() == ".git":
			file.skipped = "it is git's own folder"
			c.files = append(c.files, file)
			return filepath.SkipDir
		case entry.Name() == macFolder:
			return filepath.SkipDir
		}
		return nil
	})
}

func isMacMetadata(name string) bool { return strings.HasPrefix(name, "._") }

// macFolder is the folder with metadata that macOS adds to zip files.
const macFolder = "__MACOSX"

func errNoScript(folder string) error {
	return say.Errorf("%s: the folder has no student's script; a script is a file that ends in .raft", folder)
}

// whySkipped says why a file in a folder is no student's script. It returns "" for a file that has the name of a
// script, or that begins with a command, perhaps below a title.
func whySkipped(goal, file string, entry fs.DirEntry) string {
	name := strings.ToLower(entry.Name())
	goalInfo, _ := os.Stat(goal)
	info, _ := os.Lstat(file)
	switch {
	case os.SameFile(info, goalInfo):
		return "it is the goal"
	case filepath.Base(filepath.Dir(file)) == "Feedback Attachment(s)":
		return "Sakai lists it as the teacher's feedback"
	case isMacMetadata(name):
		return "it has metadata of macOS"
	case strings.HasSuffix(name, "~"), strings.HasSuffix(name, ".bak"):
		return "it is an editor's backup"
	case isScript(name):
		return ""
	case slices.Contains([]string{".tar", ".gz", ".tgz", ".xz", ".bz2", ".7z", ".rar"}, filepath.Ext(name)):
		return "it is an archive, but no ZIP; unpack it"
	case !entry.Type().IsRegular():
		return "it is a link or a special file"
	}
	_, text, err := script.ReadAs(file, nil, "a script", grade.MaxBytes)
	if err != nil {
		return "it " + strings.TrimPrefix(err.Error(), file+": ")
	}
	const maxTitleLines = 3
	title := 0
	for line := range strings.Lines(text) {
		if title <= maxTitleLines && grade.BeginsWithCommand(line) {
			return ""
		}
		if word := grade.FirstWord(line); word != "" && word[0] != '#' {
			title++
		}
	}
	return beginsWithText
}

const beginsWithText = "it does not end in .raft, and does not begin with a command"
