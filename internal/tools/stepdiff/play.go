package main

import (
	"encoding/json"
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/record"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// outcome is what a line of a script has done.
type outcome struct {
	Line string
	// Steps has the JSON of each step.
	Steps [][]byte
	// IsViolated is set if a safety check has ended the line. Error describes any other error, and is "" for none.
	IsViolated bool
	Error      string
}

// step has what is compared. The JSON of `raftviz run` lacks the plan of a Ready, the disk, the store and more, so the
// step's node is there as a whole.
type step struct {
	record.Step
	Whole *view.Node
	Store map[string]string
}

// player runs the lines of one script.
type player struct {
	header
	session *session.Session
	// described is the number of steps that the outcomes so far have.
	described int
}

func newPlayer(h header) *player { return &player{header: h, session: session.New("")} }

// play runs a line. The first one must start a cluster.
func (p *player) play(line string) outcome {
	err := p.runAsSaved(line)
	o := outcome{Line: line, IsViolated: errors.As(err, new(*cluster.Violated))}
	if err != nil && !o.IsViolated {
		o.Error = p.reduceText(err.Error())
	}
	for lab := p.session.Lab(); lab != nil && p.described < lab.Len(); p.described++ {
		var before *view.View
		if p.described > 0 {
			before = new(asSaved(lab.Step(p.described - 1).View))
		}
		o.Steps = append(o.Steps, p.describe(before, *lab.Step(p.described)))
	}
	return o
}

// pinnedRelease is the old build's number if commands have changed since then, and "" otherwise.
const pinnedRelease = ""

// runAsSaved runs a line with the meaning that it has in a saved session of the old build.
func (p *player) runAsSaved(line string) error {
	var parser command.Parser
	if p.session.Lab() != nil {
		parser.View = p.session.View()
	}
	c, err := parser.Parse(line)
	if err != nil {
		return err
	}
	if pin := c.Pin(); c.DiffersIn(pinnedRelease, false) {
		pin.Release = pinnedRelease
		c = c.WithPin(pin)
	}
	_, err = p.session.Run(c, session.WithoutOutput)
	return err
}

// asSaved returns a view with the logs that the checksum of a saved session covers. In 0.17.0, each view has these.
func asSaved(v view.View) view.View {
	if newer, ok := any(v).(interface{ WithDropped() view.View }); ok {
		return newer.WithDropped()
	}
	return v
}

// describe returns the JSON of a step, without what a release may change.
func (p *player) describe(before *view.View, s view.Step) []byte {
	s.Events = slices.DeleteFunc(slices.Clone(s.Events), func(e view.Event) bool {
		isVerdict := e.Kind == view.Violated || e.Kind == view.Breached
		return isVerdict || int(e.Kind) >= p.EventKinds
	})
	s.View = asSaved(s.View)
	d := step{Step: record.StepOf(before, &s, "")}
	for i := range d.Events {
		d.Events[i].Text = p.reduceText(d.Events[i].Text)
	}
	for i := range d.Nodes {
		d.Nodes[i].Failure = p.reduceText(d.Nodes[i].Failure)
	}
	if n := s.View.Node(s.Node); n != nil {
		d.Whole, d.Store = new(*n), n.KV.Map()
		d.Whole.Failure = nil // d.Nodes has it
	}
	text, err := json.Marshal(d)
	if err != nil {
		panic(err)
	}
	return text
}

// reduceText keeps only whether there is a text, unless the texts are compared.
func (p *player) reduceText(text string) string {
	if p.Texts || text == "" {
		return text
	}
	return "a text"
}
