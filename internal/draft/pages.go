package draft

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// page has some actions of the teacher, and the commands that have run the cluster after them.
type page []script.Line

// maxPages keeps the draft of a long session readable. Its last page has all further commands.
const maxPages = 50

func runsSchedule(l script.Line) bool { return l.Command.Whole().Spec.OnlyRunsSchedule() }

func isAction(l script.Line) bool {
	spec := l.Command.Spec
	isSetup := l.Command.StartsCluster() || spec.Does(command.GivesState)
	return spec.Run != nil && !spec.Checks && !isSetup && !runsSchedule(l)
}

func isNote(l script.Line) bool { return l.Command.Spec.Does(command.AddsNote) }

// splitPages begins a page at each note, and at each action after the cluster has run.
func splitPages(lines []script.Line) (pages []page) {
	hasRun := false
	for _, l := range lines {
		changesSubject := isNote(l) || hasRun && isAction(l)
		if pages == nil || changesSubject && len(pages) < maxPages {
			pages, hasRun = append(pages, nil), false
		}
		pages[len(pages)-1] = append(pages[len(pages)-1], l)
		hasRun = hasRun || runsSchedule(l)
	}
	return pages
}

func (p page) commands() []string {
	return say.Each(p, func(l script.Line) string { return l.Command.String() })
}

// title returns the text of the page's note, or else its first action.
func (p page) title(in lang.Language, names view.Names) string {
	const width = 50
	title := ""
	if isNote(p[0]) {
		title = p[0].Command.Args.Text("TEXT")
	} else if i := slices.IndexFunc(p, isAction); i >= 0 {
		title = p[i].Command.Whole().Naming(names)
	}
	if words := strings.Fields(title); len(words) > 0 {
		return grid.Clip(strings.Join(words, " "), width)
	}
	return in.T("Time passes")
}

// folding returns the value of the option "commands". A slide has room for two rows of them.
func (p page) folding() string {
	const twoRows = 140
	if len(strings.Join(p.commands(), "; ")) > twoRows {
		return "fold"
	}
	return "show"
}

// escape keeps Markdown from reading a text as markup.
func escape(text string) string {
	if !strings.ContainsAny(text, "\\`*_<>#&[]") {
		return text
	}
	fence := strings.Repeat("`", 1+strings.Count(text, "`"))
	return fence + " " + text + " " + fence
}
