package scene

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/paint"
)

// This file describes the cluster: its seed, its version of raft, its settings and its branch.

// maxBranch is the most columns for the name of a branch.
const maxBranch = 24

// describe returns the descriptions of the cluster, which begin with a title. A shorter one gives up raft's usual version, then
// the seed, and then the names of the settings. Each ends with the branch, if there are several.
func describe(f *frame.Frame, title string) (all forms) {
	add := func(parts ...string) {
		text := strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), " · ")
		all = append(all, append(paint.CellOf(paint.Dim, text), formatBranch(f)...))
	}
	about, version, names := f.About, otherVersion(f), nameSettings(f)
	if f.InClass { // the top row has it
		about = ""
	}
	settings, count := strings.Join(names, " "), ""
	if len(names) > 0 {
		count = f.Plural(len(names), "1 setting", "%d settings")
	}
	if version == "" && hasOwnSettings(f) && f.Branch == "" {
		add(title, about, "raft "+view.Raft35.String(), settings)
	}
	add(title, about, version, settings)
	add(title, version, settings)
	add(title, about, version, count)
	add(title, version, count)
	add(title, count)
	add(title, about)
	add(title)
	return all
}

// formatBranch returns a dot and the name of the branch, nil if there is only one.
func formatBranch(f *frame.Frame) []paint.Piece {
	if f.Branch == "" {
		return nil
	}
	return []paint.Piece{paint.Label(" · "), paint.In(paint.Accent, grid.Clip(f.Branch, maxBranch))}
}

// otherVersion names the versions of raft. It returns "" if all nodes run the default, and for a recording.
func otherVersion(f *frame.Frame) string {
	switch version, mixed := f.View().RaftVersion(); {
	case f.Recorded():
		return ""
	case mixed:
		return "raft " + strings.ReplaceAll(view.AllVersions().String(), ",", "+")
	case version != view.Raft35:
		return "raft " + version.String()
	}
	return ""
}

// hasOwnSettings reports whether the user has chosen the settings of the cluster. A lesson tells its settings itself.
func hasOwnSettings(f *frame.Frame) bool {
	isOthers := f.Live || f.Recorded() || f.Copied || f.Kind() == view.SteppedProgram
	return !isOthers && f.Lesson == nil
}

// nameSettings returns the user's settings that differ from the defaults, without those that stand elsewhere.
func nameSettings(f *frame.Frame) []string {
	if !hasOwnSettings(f) {
		return nil
	}
	type key struct{ ofLab *view.Step } // a lab keeps its settings
	return memo.Get(f.Memo, key{f.Step(f.At)}, func() []string {
		usual, s := setting.Defaults(), f.Settings
		s.Nodes, s.Seed, s.Names, s.Raft = usual.Nodes, usual.Seed, usual.Names, usual.Raft
		return strings.Fields(strings.ReplaceAll(command.Setup(s).String(), "=true", ""))[1:]
	})
}
