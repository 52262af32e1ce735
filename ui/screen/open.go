package screen

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/userfile"
	"raftviz/ui/internal/link"
	"raftviz/walkthrough"
)

// openFiles opens what the command "raftviz open" would open, a script, a link, or a folder of lessons. The page also
// opens a single lesson.
func openFiles(m *Model, args []string) {
	if len(args) == 0 {
		m.ShowError(m.T("open: no files are given; give the log files or data directories of the members"))
		return
	}
	if fragment, ok := link.Fragment(args[0]); ok && len(args) == 1 {
		openLink(m, fragment)
		return
	}
	paths := say.Each(args, userfile.Local.WithHome)
	switch {
	case slices.ContainsFunc(paths, func(path string) bool { return !isScript(path) && !hasLessons(path) }):
		m.prepare("open "+strings.Join(args, " "), func(ctx context.Context) (Options, error) {
			if m.features.OpenFiles == nil {
				return Options{}, say.Errorf("this screen cannot read the files of a real cluster")
			}
			report, err := m.features.OpenFiles(ctx, paths)
			if err != nil {
				return Options{}, err
			}
			return Options{Recording: NewRecording(report)}, nil
		})
	case len(paths) > 1:
		m.ShowError(m.F("open: %d scripts or lessons are given; open one at a time", len(paths)))
	case isScript(paths[0]):
		m.Open(Options{Script: paths[0]})
	case filepath.IsAbs(paths[0]):
		runWalk(m, paths)
	default:
		runWalk(m, []string{"./" + paths[0]}) // the name of a folder can also be that of a lesson of the course
	}
}

// hasExtension reports whether a file has an extension. Editors and mail programs add ".txt" to one that they do not know.
func hasExtension(path, extension string) bool {
	return strings.HasSuffix(strings.TrimSuffix(strings.ToLower(path), ".txt"), extension)
}

// isScript reports whether a file has the extension of a script, or begins like a file of "save", which can have any name.
func isScript(path string) bool {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() || hasExtension(path, ".raft") {
		return hasExtension(path, ".raft") // a pipe can be read only once
	}
	_, text, _ := script.ReadFile(path, strings.NewReader("")) // after an error, it is empty
	for line := range strings.Lines(text) {
		if c, err := command.Parse(strings.TrimSpace(line)); err != nil || c.Spec != nil {
			return err == nil && c.Spec.StartsLab()
		}
	}
	return false
}

// hasLessons reports whether a path is a folder with a lesson, or a lesson that was dropped on the page. A folder of logs
// can have other Markdown.
func hasLessons(path string) bool {
	course, _ := walkthrough.OpenDir(path) // runWalk shows the errors
	return len(course.Lessons) > 0 || inPage && hasExtension(path, ".md")
}
