package inspect

import (
	"fmt"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/cluster/walltime"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/eventlook"
	"raftviz/ui/internal/summary"
)

// numberedByReady has the kinds of events whose Index is the number of a Ready, and no position in a log.
var numberedByReady = []view.EventKind{view.Took, view.Advanced, view.Breached, view.Queued, view.Responded, view.GotResponses}

func describeEvent(f *frame.Frame, item frame.Item) *Description {
	s := f.Step(item.Step)
	if item.Number >= uint64(len(s.Events)) {
		return nil
	}
	if rd := readyOfRow(f, item); rd != nil {
		return describeTaken(f, item, rd)
	}
	e := &s.Events[item.Number]
	d := &Description{Title: say.New("%s, step %d", e.Kind, item.Step), Term: eventlook.TermOf(e.Kind)}
	d.sentences = []any{say.New("%s.", e)}
	g := fieldsOf("event", record.EventWithoutText(*e)) // the text is one of the sentences
	if slices.Contains(numberedByReady, e.Kind) {
		g.rename("index", "Ready")
	}
	d.add(g)
	d.subject(f.View(), e)
	d.add(stepFields(f, s))
	d.quote(f, s)
	d.see = slices.Insert(d.see, 0, fmt.Sprintf("goto %d", item.Step))
	return d
}

// subject adds the fields of the event's subject.
func (d *Description) subject(v *view.View, e *view.Event) {
	if message := e.Message(); message != nil {
		m := aboutMessage(v, message)
		d.Term = m.Term
		d.sentences = append(d.sentences, m.sentences...)
		d.groups = append(d.groups, m.groups...)
	}
	if rd := e.Ready(); rd != nil {
		d.Term, d.see = "Ready", append(d.see, "exact")
		var g group
		g.add("Ready", rd, "Ready")
		d.add(g, numberMessages(rd))
	}
	if entry := e.Entry(); entry != nil {
		d.Term = "entry"
		d.add(entryFields(entry))
	}
	if r := e.Request(); r != nil {
		d.Term = "operation"
		d.add(requestFields(r))
	}
	if violation := e.Violation(); violation != nil {
		d.Term = violation.Property.String()
		g := fieldsOf("violation", record.ViolationOf(violation))
		g.set("text", violation.Text)
		g.set("cause", violation.Cause)
		d.add(g)
		d.see = append(d.see, fmt.Sprintf("goto %d", violation.Steps[0]))
	}
}

func requestFields(r *view.Request) group {
	g := fieldsOf("request", record.RequestOf(r.Brief()))
	g.set("key", long(r.Key))
	g.set("value", long(r.Value))
	return g
}

// quote adds the line of the log that a step of a recording comes from.
func (d *Description) quote(f *frame.Frame, s *view.Step) {
	if s.Source() == nil {
		return
	}
	line, err := f.Report.Line(*s.Source())
	if err != nil {
		line = f.Say(err)
	}
	d.line = line
}

// stepFields returns the fields of a step.
func stepFields(f *frame.Frame, s *view.Step) group {
	head := *s
	head.Events, head.Message = nil, nil // the events have their own group, and one has the message as its subject
	g := fieldsOf("step", record.StepOf(&s.View, &head, f.Commands(int(s.Command))))
	if s.Step == f.At && f.Upcoming != "" {
		g.add(say.Word("next step"), f.Upcoming)
	}
	if f.Recorded() {
		if s.Time() != 0 {
			g.add(say.Word("time"), walltime.String(s.Time()))
		}
		if s.Source() != nil {
			g.add(say.Word("place"), s.Source())
		}
	}
	return g
}

func describeMoment(f *frame.Frame, item frame.Item) *Description {
	s := f.Step(item.Step)
	d := &Description{Title: say.New("step %d", item.Step), Term: "step", see: []string{fmt.Sprintf("goto %d", item.Step)}}
	d.add(stepFields(f, s), eventsOf(s))
	d.quote(f, s)
	return d
}

// eventsOf returns the texts of a step's events.
func eventsOf(s *view.Step) group {
	g := group{title: say.New("events of step %d", s.View.Step)}
	for i := range s.Events {
		g.add(fmt.Sprint(i+1), &s.Events[i])
	}
	return g
}

func describeOperation(f *frame.Frame, item frame.Item) *Description {
	i, ok := f.Summary.Find(item.Step, item.Number)
	if !ok || item.Step > f.At {
		return nil
	}
	o := &f.Summary.Operations[i]
	d := &Description{Title: o.Request, Term: "operation", see: []string{fmt.Sprintf("goto %d", o.Asked)}}
	g := requestFields(o.Request)
	fate := o.FateAt(f.At)
	g.add(say.Word("outcome"), f.Summary.OutcomeOf(f.View(), o), "Fate")
	switch {
	case fate == summary.Overwritten:
		g.add(say.Word("ended in"), say.New("step %d", o.Overwritten))
	case fate != summary.Pending && !o.Has204() && !f.Summary.HasLate204(o.Request, f.At):
		g.add(say.Word("ended in"), say.New("step %d", o.End))
	}
	if why := o.ReasonIn(f.View()); why != nil && fate != summary.Overwritten {
		g.add(say.Word("why"), why)
	}
	if o.Stale != nil && fate != summary.Pending {
		g.add(say.Word("≠ stale"), o.Stale)
	}
	d.add(g)
	if o.Kind == view.PutRequest {
		d.see = append(d.see, fmt.Sprintf("trace %s %d", command.Quote(o.Brief().Key), o.Request.ID))
	}
	return d
}
