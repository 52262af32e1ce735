package diagnose

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// width is the maximum width of a line in the text of a report, in columns.
const width = 100

// In returns the report as text. It begins with the state at the end of the logs.
func (r *Report) In(p say.Printer) string {
	p.NodeName = r.nameOf(p.NodeName)
	parts := []string{paragraphs(r.State(), p)}
	if len(r.Incidents) == 0 || r.allClear() {
		parts = append(parts, p.Say(r.NoIncident())+"\n")
	}
	for _, in := range r.Folded().Incidents {
		parts = append(parts, in.In(p))
	}
	parts = append(parts, r.copiesText(p), r.evidenceText(p))
	return strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "\n")
}

func (r *Report) String() string { return r.In(say.Printer{}) }

// maxTimes is the maximum number of times that a folded incident lists.
const maxTimes = 5

// Folded returns a report in which the repeats of an incident are left out. The incident says how often and when they
// happened.
func (r *Report) Folded() *Report {
	folded, at := *r, map[likeness]int{}
	folded.Incidents = nil
	var times [][]string
	untimed := map[int]bool{}
	for _, in := range r.Incidents {
		k := in.likeness()
		if _, ok := at[k]; !ok {
			at[k], folded.Incidents, times = len(times), append(folded.Incidents, in), append(times, nil)
		}
		times[at[k]] = append(times[at[k]], r.state.clock(in.Begin))
		untimed[at[k]] = untimed[at[k]] || in.untimed
	}
	for i, list := range times {
		n := len(list)
		if list = slices.Compact(list); len(list) > maxTimes {
			list = append(list[:maxTimes-1], "…", list[len(list)-1])
		}
		if n > 1 && untimed[i] {
			folded.Incidents[i].repeats = say.New("%d times, at or after %s; --json lists them", n, strings.Join(list, ", "))
		} else if n > 1 {
			folded.Incidents[i].repeats = say.New("%d times, at %s; --json lists them", n, strings.Join(list, ", "))
		}
	}
	return &folded
}

// likeness is equal for the repeats of an incident.
type likeness struct {
	cause                Cause
	probable             bool
	weight               weight
	status               status
	members, explanation string
}

func (in *Incident) likeness() likeness {
	k := likeness{in.Cause, in.Probable, in.weight, in.status, fmt.Sprint(in.blamed()), cmp.Or(in.Explanation, in.Headline).Format}
	if in.Begin == 0 || in.recorded {
		k.explanation = in.Headline.String()
	} else if (in.Cause == Exited || in.Cause == Panicked) && len(in.Because) > 0 {
		k.explanation = digits.ReplaceAllString(in.Because[0].Text.String(), "")
	}
	return k
}

var digits = regexp.MustCompile(`[0-9]+`)

// nameOf returns a function that returns the name of a member. It asks `known` for members that the evidence does not
// name.
func (r *Report) nameOf(known func(uint64) string) func(uint64) string {
	names := r.Evidence.Names()
	return func(id uint64) string {
		if name := names[view.NodeID(id)]; name != "" || known == nil {
			return name
		}
		return known(id)
	}
}

// NoIncident says what was searched. It is the text for a report without incidents.
func (r *Report) NoIncident() *say.Text {
	if delays := r.shortDelays(); delays != nil {
		return say.New("%s; %s", r.searched(), delays)
	}
	return r.searched()
}

func (r *Report) searched() *say.Text {
	switch {
	case len(r.unexplained) > 0:
		return say.New("raftviz found no cause that it knows, but the logs have errors that it cannot explain: see below")
	case r.Evidence.Program != nil:
		return say.New("the recordings show no breach of the Ready contract, as far as it could be checked")
	case len(r.Evidence.Lines) > 0 && !r.allClear():
		return say.New("raftviz found no cause that it knows, but these lines do not show that the cluster works")
	case len(r.Evidence.Lines) > 0:
	case len(r.Copies) == 1:
		return say.New("the data directory of %v shows no problem; open the logs of the members to find out what happened", r.Copies[0].Member)
	default:
		return say.New("the data directories show no problem; open the logs of the members to find out what happened")
	}
	return say.New("the logs show no fault: no unplanned change of leader, no failed process, no alarm, and no unknown error")
}

// Section is a part of an incident with a label, such as "because".
type Section struct {
	Label say.Word
	// Items are the sentences of the section. Those that are evidence have the lines that prove them.
	Items []Reason
}

// Sections returns everything that the report says about the incident below the headline. No section is empty.
func (in *Incident) Sections() []Section {
	plain := func(texts ...*say.Text) []Reason {
		if len(texts) == 1 && texts[0] == nil {
			return nil
		}
		return say.Each(texts, func(t *say.Text) Reason { return Reason{Text: t} })
	}
	outcome := [...]*say.Text{over: say.New("over"), ongoing: say.New("not over at the end of the logs")}[in.status]
	if outcome == nil && in.Begin != 0 && !in.recorded {
		outcome = say.New("the logs do not show whether it is over")
	}
	all := []Section{
		{"state", plain(outcome)}, {"repeats", plain(in.repeats)}, {"cause", plain(in.Explanation)}, {"because", in.Because},
		{"look at", plain(in.LookAt...)}, {"to do", plain(in.Fix...)},
	}
	return slices.DeleteFunc(all, func(s Section) bool { return len(s.Items) == 0 })
}

// In returns the incident as a paragraph. The headline is one line, even if it is long, so that users can search for
// it.
func (in *Incident) In(p say.Printer) string {
	var b strings.Builder
	b.WriteString(in.Headline.In(p) + "\n")
	sections := in.Sections()
	column := 0
	for _, s := range sections {
		column = max(column, ansi.StringWidth(s.Label.In(p)))
	}
	indent := 2 + column + 2
	for _, s := range sections {
		label := s.Label.In(p)
		for _, item := range s.Items {
			first := "  " + label + strings.Repeat(" ", indent-2-ansi.StringWidth(label))
			b.WriteString(say.WrapHanging(first+item.In(p), width, indent) + "\n")
			label = ""
		}
	}
	return b.String()
}

// In returns the sentence with the places of its lines: "… (beta.log:85, gamma.log:100)".
func (r Reason) In(p say.Printer) string {
	text := r.Text.In(p)
	if len(r.Lines) == 0 {
		return text
	}
	return text + " (" + say.Join(say.Each(r.Lines, func(s view.Source) string { return s.String() }), ", ").In(p) + ")"
}

// copiesText says what the data directories show, "" if none was read.
func (r *Report) copiesText(p say.Printer) string {
	var lines strings.Builder
	lines.WriteString(paragraphs(r.DataNotes, p))
	for line := range strings.Lines(r.Table().In(p)) {
		lines.WriteString("  " + line)
	}
	return lines.String()
}

// evidenceText says what was read, and what is missing.
func (r *Report) evidenceText(p say.Printer) string {
	e := r.Evidence
	var b strings.Builder
	if n := len(e.Lines); n > 0 && e.Lines[0].Time != 0 {
		from, to := min(e.Lines[0].Time, e.Lines[n-1].Time), max(e.Lines[0].Time, e.Lines[n-1].Time)
		for _, f := range e.Files {
			to = max(to, f.Last) // also lines that were not kept
		}
		covered := period(time.Unix(0, from).UTC().Format(time.DateTime), time.Unix(0, to).UTC().Format(time.DateTime))
		b.WriteString(say.New("read: %s, %s; all times are UTC", files(r.FileCount()), covered).In(p) + "\n")
	}
	return b.String() + paragraphs(r.Notes(), p)
}

// paragraphs wraps each sentence, and ends it with a line break.
func paragraphs(all []*say.Text, p say.Printer) string {
	return strings.Join(say.Each(all, func(t *say.Text) string { return say.WrapHanging(t.In(p), width, 2) + "\n" }), "")
}

// FileCount returns the number of files that were read. Evidence.Files has an export once for each of its hosts.
func (r *Report) FileCount() int {
	paths := map[string]bool{}
	for _, f := range r.Evidence.Files {
		paths[f.Path] = true
	}
	return len(paths)
}

// files returns the count with its noun: "1 file", "3 files".
func files(n int) *say.Text {
	if n == 1 {
		return say.New("1 file")
	}
	return say.New("%d files", n)
}

// Notes returns what limits the report: missing logs, clocks that differ, files that could not be read, and errors that
// it cannot explain.
func (r *Report) Notes() (notes []*say.Text) {
	for _, m := range r.Evidence.Members {
		if !m.HasLog && m.Data != nil && len(r.Evidence.Lines) > 0 {
			notes = append(notes, say.New("There is no log of %v.", m.ID))
		}
		switch d := time.Duration(m.ClockAhead); {
		case d > time.Second:
			notes = append(notes, say.New("The clock of %v is %v ahead of the others. The report corrects this.", m.ID, rounded(d)))
		case d < -time.Second:
			notes = append(notes, say.New("The clock of %v is %v behind the others. The report corrects this.", m.ID, rounded(-d)))
		}
	}
	return slices.Concat(programNotes(r.Evidence.Program), notes, say.Each(r.Problems, sayProblem), r.warningNotes(), r.lineNotes())
}

// sayProblem returns a problem with its place in a file.
func sayProblem(problem evidence.Problem) *say.Text {
	switch {
	case problem.File == "":
		return problem.Text
	case problem.Offset == 0:
		return say.New("%s: %s", problem.File, problem.Text)
	}
	return say.New("%s: %s", &view.Source{File: problem.File, Offset: problem.Offset}, problem.Text)
}
