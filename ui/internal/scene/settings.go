package scene

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/paint"
)

// This file names the settings of a lab in the header.

// titles returns the titles of the header, the longest first. A lab gives up raft's usual version, then the seed, then the names
// of its settings, and for the reason of a warning also their count. A lesson tells its settings itself.
func titles(f *frame.Frame, columns int) (all [][]paint.Piece) {
	isOthers := f.Live || f.Recorded() || f.Copied || f.Kind() == view.SteppedProgram
	usual := title(f, columns)
	if isOthers || f.Lesson != nil || f.InClass || columns < frame.FullWidth || crowded(f, columns) {
		return [][]paint.Piece{usual}
	}
	const mostTitles = 7
	all, ofBranch := make([][]paint.Piece, 0, mostTitles), branch(f, columns/5)
	add := func(parts ...string) {
		text := strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " · ")
		all = append(all, append([]paint.Piece{paint.Label(text)}, ofBranch...))
	}
	names, version := nameSettings(f), strings.TrimPrefix(strings.TrimPrefix(about(f), f.About), " · ")
	settings, shownVersion := strings.Join(names, " "), version
	if version == "" && columns >= wideHeader {
		shownVersion = "raft " + view.Raft35.String()
	}
	if len(names) == 0 {
		if shownVersion != version {
			add(f.Title, f.About, shownVersion)
		}
		all = append(all, usual)
		add(about(f))
	} else {
		add(f.About, shownVersion, settings)
		add(f.About, version, settings)
		add(version, settings)
		count := f.Plural(len(names), "1 setting", "%d settings")
		add(f.About, version, count)
		add(version, count)
		add(count)
	}
	add(f.Title)
	return all
}

// nameSettings returns the settings that differ from the defaults, without those that stand elsewhere.
func nameSettings(f *frame.Frame) []string {
	type key struct{ ofLab *view.Step } // a lab keeps its settings
	return memo.Get(f.Memo, key{f.Step(f.At)}, func() []string {
		usual, s := setting.Defaults(), f.Settings
		s.Nodes, s.Seed, s.Names, s.Raft = usual.Nodes, usual.Seed, usual.Names, usual.Raft
		return strings.Fields(strings.ReplaceAll(command.Setup(s).String(), "=true", ""))[1:]
	})
}
