package screen

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/userfile"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/link"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/ui/screen/examples"
	"raftviz/walkthrough"
)

// openFiles opens what the command "raftviz open" would open, a script, a link, or a folder of lessons. The page also
// opens a single lesson.
func openFiles(m *Model, args []string) {
	if len(args) == 0 {
		m.Status.ShowError(m.T("open: no files are given; give the log files or data directories of the members"))
		return
	}
	if fragment, ok := link.Fragment(args[0]); ok && len(args) == 1 {
		openLink(m, fragment)
		return
	}
	paths := say.Each(args, userfile.Local.WithHome)
	switch {
	case slices.ContainsFunc(paths, func(path string) bool { return !isScript(path) && !hasLessons(path) }):
		m.Prepare("open "+strings.Join(args, " "), func(ctx context.Context) (Options, error) {
			if m.features.OpenFiles == nil {
				return Options{}, say.Errorf("this screen cannot read the files of a real cluster")
			}
			opened, err := m.features.OpenFiles(ctx, paths)
			return Options{Recording: opened}, err
		})
	case len(paths) > 1:
		m.Status.ShowError(m.F("open: %d scripts or lessons are given; open one at a time", len(paths)))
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
	return len(course.Lessons) > 0 || InPage && hasExtension(path, ".md")
}

// openLink opens the screen that the fragment of a link describes.
func openLink(m *Model, fragment string) {
	l, err := link.Parse(fragment)
	switch {
	case err != nil:
	case l.Lesson != "" || l.Markdown != "":
		err = m.Lessons.OpenLink(m, l)
	case l.Session != "":
		m.Prepare("", func(ctx context.Context) (Options, error) {
			o, err := replayLink(l, func(done, total int) error {
				m.Engine.SetReplay(&cmdrunner.Replay{Done: done, Total: total})
				yield()
				return ctx.Err()
			})
			return o, badLink(&m.State, err)
		})
	case examples.Named(l.Example) == nil:
		err = say.Errorf("there is no example %.30q", l.Example)
	default:
		m.Open(Options{example: examples.Named(l.Example), paused: m.appearance.NoMotion})
	}
	if err != nil {
		m.Status.ShowError(m.Say(badLink(&m.State, err)))
	}
}

// badLink returns the error of a link as one short line, nil for nil.
func badLink(m *State, err error) error {
	if err == nil {
		return nil
	}
	first, _, _ := strings.Cut(m.Say(err), "\n")
	return say.Errorf("bad link: %.200s", say.Printable(first))
}

// replayLink runs the session of a link, and returns the options for its screen.
func replayLink(l link.Link, progress func(done, total int) error) (Options, error) {
	page, ok := frame.ParsePage(l.View)
	if !ok && l.View != "" || page == frame.ReportPage {
		return Options{}, say.Errorf("there is no view %.30q", l.View)
	}
	s, compared, err := session.Shared(l.Session, LinkLimits(), progress)
	if err != nil {
		return Options{}, err
	}
	if l.Step != link.NoStep {
		_, err = s.Do(fmt.Sprintf("goto %d", l.Step))
	}
	node := view.NodeID(l.Node)
	if err == nil && node != 0 && s.View().Node(node) == nil {
		err = say.Errorf("there is no %v", node)
	}
	if err != nil {
		return Options{}, cmp.Or(err, s.Close())
	}
	s.Keep(KeptSteps)
	return Options{Session: s, Mode: &linkedMode{link: l, node: node, compared: compared}}, nil
}

// linkedMode is a lab that began as the session of a link.
type linkedMode struct {
	narrator
	link     link.Link
	node     view.NodeID
	compared *say.Text
}

func (l *linkedMode) Start(m *Model, lines []string) {
	m.Begin(lines[0], func(Outcome) {
		m.Viewer.SetView(cmp.Or(l.link.View, frame.ClusterPage.String()))
		m.Viewer.SelectNode(cmp.Or(l.node, m.Viewer.Situation().Acting()))
		m.Status.ShowNote(m.Status.Join(m.T("opened from a link"), m.Say(l.compared)))
		m.warnOfGivenTerms()
	})
}

func (l *linkedMode) Place(m *Model) (string, link.Link) { return m.T("a session from a link"), l.link }
