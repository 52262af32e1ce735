package scene

import (
	"fmt"
	"strings"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// This file names the settings of a lab in the header.

// settingsColumns is the room for the settings in a header of 80 columns, or of wideHeader. It holds "checkquorum +1".
const settingsColumns = 14

// nameSettings returns a title with the settings that differ from the defaults, "" for none. It takes the place of the usual
// title, so that the facts keep their room. A lesson tells its settings itself.
func nameSettings(f *frame.Frame, columns int) string {
	isOthers := f.Live || f.Recorded() || f.Copied || f.Kind() == view.SteppedProgram
	if isOthers || f.Lesson != nil || f.InClass || columns < frame.FullWidth {
		return ""
	}
	usual, s := cluster.Defaults(), f.Settings
	s.Nodes, s.Seed, s.Names, s.Raft = usual.Nodes, usual.Seed, usual.Names, usual.Raft // these stand elsewhere
	names := strings.Fields(strings.ReplaceAll(command.Setup(s).String(), "=true", ""))[1:]
	if len(names) == 0 {
		return ""
	}
	if columns >= wideHeader {
		return about(f) + " · " + fitNames(names, settingsColumns+(columns-wideHeader)/2)
	}
	if version := strings.TrimPrefix(about(f), f.About+" · "); version != f.About {
		names = append([]string{version}, names...)
	}
	return fitNames(names, settingsColumns+(columns-frame.FullWidth)/2)
}

// fitNames joins the first name and those that still fit, and counts the others.
func fitNames(names []string, width int) string {
	text := strings.Join(names, " ")
	for shown := len(names) - 1; shown > 0 && grid.Width(text) > width; shown-- {
		text = fmt.Sprintf("%s +%d", strings.Join(names[:shown], " "), len(names)-shown)
	}
	return text
}
