package session

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/breakpoint"
	"raftviz/cluster/command"
	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/internal/linetext"
	"raftviz/cluster/internal/stoppoint"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the breakpoints at the lines that a program records, and the watches of its variables. A step cannot end at
// such a line, so they stop after the step that has run it.

func factsOfProgram(p *debuggee.Program) stoppoint.Cluster {
	facts := stoppoint.Cluster{IsProgram: true, File: p.File, Lines: p.Stops}
	for _, s := range linelog.Listed(p.Lines) {
		facts.Sites = append(facts.Sites, breakpoint.SiteOf(s))
	}
	return facts
}

// hitsAtLines returns a hit for each node that has reached a recorded point in a step.
func hitsAtLines(lab *cluster.Lab, s *view.Step, p *stoppoint.Point) (hits []stoppoint.Hit) {
	for _, n := range s.Nodes {
		lines := linesIn(lab, n.ID, s.Step)
		i := slices.IndexFunc(lines, func(l *linelog.Line) bool { return p.IsAtSite(n.ID, breakpoint.SiteOf(l.Site)) })
		switch {
		case i < 0:
		case lines[i].IsEntry:
			hits = append(hits, stoppoint.Hit{Text: say.New("%v reaches %s at %s", n.ID, lines[i].Function, linetext.Place(lines[i]))})
		default:
			hits = append(hits, stoppoint.Hit{Text: say.New("%v reaches %s", n.ID, linetext.Place(lines[i]))})
		}
	}
	return hits
}

// hitAtLines is hit for the oldest step, such as the start. Only the triggers of this file need no step before it.
func (ps *breakpoints) hitAtLines(lab *cluster.Lab, step int) error {
	s, st := lab.Step(step), stopTexts{}
	for _, p := range ps.set {
		if d := p.description; d.Variable != nil || d.Point != nil && d.Point.IsRecorded() {
			st.add(p, p.stopAt(s, reading{}, p.read(lab, s)))
		}
	}
	return st.breakAt(lab, s)
}

func linesIn(lab *cluster.Lab, id view.NodeID, step int) []*linelog.Line {
	if log := lab.Processes().Lines(id); log != nil {
		return log.In(step)
	}
	return nil
}

// onVariable stops when a variable of a program changes.
type onVariable struct{ *stoppoint.Variable }

func (onVariable) noun() say.Word { return say.Word("watch") }

func (t onVariable) read(lab *cluster.Lab, s *view.Step) (r reading) {
	for _, n := range s.Nodes {
		if log := lab.Processes().Lines(n.ID); log != nil && t.IsOf(n.ID) {
			if text := t.sayChange(n.ID, log, s.Step); text != nil {
				r.hits = append(r.hits, stoppoint.Hit{Text: text})
			}
		}
	}
	return r
}

// sayChange describes the first change in a step, nil for none. Its line is unknown if that was not recorded.
func (t onVariable) sayChange(id view.NodeID, log *linelog.Log, step int) *say.Text {
	for _, l := range log.In(step) {
		if v := linelog.ChangeBy(l, t.Name); v != nil {
			return say.New("%v changes %s %s at %s", id, v.Name, say.Cut(linetext.Change(*v), 2*maxShown), linetext.Place(l))
		}
	}
	if log.After(step) == log.After(step-1) {
		return nil
	}
	for _, v := range linelog.Named(t.Name, log.Variables(step)) {
		if v.IsChanged {
			return say.New("%v changes %s %s", id, v.Name, say.Cut(linetext.Change(v), 2*maxShown))
		}
	}
	return nil
}

func (onVariable) reason(before, after reading) *say.Text { return onPoint{}.reason(before, after) }

// watchVariable runs the command "watch" for a variable of a program.
func (s *Session) watchVariable(v *stoppoint.Variable) (say.Sayer, error) {
	if err := linetext.CheckName(s.program, v.Name); err != nil {
		return nil, say.Errorf("%s: %w", "watch", err)
	}
	if lab := s.Lab(); lab != nil {
		if err := command.CheckReadable("watch", lab, v.Name); err != nil {
			return nil, err
		}
	}
	return s.addBreakpoint(onVariable{v})
}

// watchedVariable is the watch of a variable in the processes of a lab.
type watchedVariable struct {
	onVariable
	lab *cluster.Lab
}

func (w watchedVariable) HasChanged(_, s *view.Step) bool { return w.read(w.lab, s).hits != nil }

// Value returns the values on the nodes after a step: "n1 4, n2 5".
func (w watchedVariable) Value(s *view.Step) say.Sayer {
	var values []*say.Text
	for _, n := range s.Nodes {
		if log := w.lab.Processes().Lines(n.ID); log != nil && w.IsOf(n.ID) {
			if found := linelog.Named(w.Name, log.Variables(s.Step)); len(found) > 0 {
				values = append(values, say.New("%v %s", n.ID, say.Cut(linetext.Value(found[0]), maxShown)))
			}
		}
	}
	if values == nil {
		return say.Word("no value")
	}
	return say.Join(values, ", ")
}
