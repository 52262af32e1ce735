// Package inspect describes an item of the screen. It lists all fields of the item with their names
// in raft, and explains them.
package inspect

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"strings"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/glossary"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/views/ready"
	"raftviz/ui/lang"
	"raftviz/ui/screen/keyaction"
)

// Description is the description of one item. Titles, names and values are texts of package
// say, or plain values.
type Description struct {
	// Language is the language of Lines and Text.
	lang.Language
	Title any
	// Term is the glossary's name for the kind of the item, "" for none.
	Term string
	// sentences are about this item only. Term is for all items of its kind.
	sentences []any
	// causes are the calls into raft that have made the item.
	causes []readycause.Note
	groups []group
	// line is the line of a log that says all this, "" for none.
	line string
	// see has commands that show more about the item.
	see []string
}

// group is a list of fields. Its title can be nil.
type group struct {
	title any
	rows  []row
	// notes are sentences in place of rows.
	notes []readycause.Note
	// endsWithData is set if the last row has the bytes of an entry or a snapshot.
	endsWithData bool
}

// row is a field. means is the explanation of its name, nil for none.
type row struct {
	name, value, means any
	// write replaces value. It returns one line in the notation, with at most width columns.
	write func(w notation.Writer, width int) notation.Text
	// open returns the page with the fields of the row. It is nil if there is none.
	open func(*frame.Frame) *Description
}

// describers has a function for each kind of item that can be described. The function returns nil if
// the item does not exist.
var describers = map[frame.Kind]func(*frame.Frame, frame.Item) *Description{
	frame.Node:          describeNode,
	frame.Message:       describeMessage,
	frame.Entry:         describeEntry,
	frame.Stage:         describeStage,
	frame.ReadyField:    describeReadyField,
	frame.Member:        describeMember,
	frame.Configuration: describeConfiguration,
	frame.Key:           describeKey,
	frame.Operation:     describeOperation,
	frame.Record:        describeRecord,
	frame.File:          describeFile,
	frame.Event:         describeEvent,
	frame.Moment:        describeMoment,
	frame.Identifier:    describeIdentifier,
}

// Describe returns the description of an item at the step that the frame shows. It returns nil for
// items that have no description, such as the zero Item or a tab. If the item does not exist at that
// step, the description says so and has no Term.
func Describe(f *frame.Frame, item frame.Item) *Description {
	describe := describers[item.Kind]
	if item.Kind == frame.Code && f.Stack != nil {
		describe = describeStackRow
	} else if stage, _ := ready.Explain(f, item); stage != view.NoStage {
		describe = describeCall
	}
	if describe == nil {
		return nil
	}
	ofStep := item.Kind == frame.Event || item.Kind == frame.Moment || item.Kind == frame.Operation
	if ofStep && item.Step < f.Oldest {
		return &Description{Language: f.Language, Title: nameOf(item), sentences: []any{say.New("Step %d is not kept any more. Only the steps %d-%d are kept.", item.Step, f.Oldest, f.Newest)}}
	}
	var d *Description
	if !ofStep || item.Step <= f.Newest {
		d = describe(f, item)
	}
	if d == nil {
		d = &Description{Title: nameOf(item), sentences: []any{say.New("It does not exist at step %d. Press %s or %s to go back to an earlier step.", f.At, f.Key(keyaction.Back.Name(), "←"), f.Key(keyaction.Undo.Name(), "u"))}}
	} else if d.causes == nil {
		d.causes = causesOf(f, item)
	}
	return d.adaptTo(f)
}

// adaptTo gives the description the language of a frame, and removes what the frame's source does not know.
func (d *Description) adaptTo(f *frame.Frame) *Description {
	if f.Kind() == view.SteppedProgram {
		d.dropData()
	}
	d.Language = f.Language
	return d
}

// dropData removes the bytes of entries and snapshots. The steps of a program have only labels in their place.
func (d *Description) dropData() {
	for i, g := range d.groups {
		if g.endsWithData {
			d.groups[i].rows = g.rows[:len(g.rows)-1]
		}
	}
}

// nameOf returns a name for an item, which need not exist.
func nameOf(item frame.Item) any {
	var part any // the name of an item that belongs to a node
	switch item.Kind {
	case frame.Node:
		return item.Node
	case frame.Message:
		return say.New("message #%d", item.Number)
	case frame.Member:
		return say.New("progress of %v", view.NodeID(item.Number))
	case frame.Key:
		return say.New("key %s", item.Name)
	case frame.Operation:
		return say.New("request %d", item.Number)
	case frame.Entry:
		part = say.New("index %d", item.Number)
	case frame.Stage:
		part = say.Word("a stage")
	case frame.ReadyField:
		part = item.Name
	case frame.Configuration:
		part = say.Word("the configuration")
	case frame.Record:
		part = say.New("WAL record %d", item.Number)
	case frame.File:
		part = say.New("file %s", item.Name)
	default:
		return say.New("step %d", item.Step)
	}
	if item.Node == 0 {
		return part
	}
	return say.New("%s of %v", part, item.Node)
}

// add adds a field. Its explanation is the result of explained(terms...).
func (g *group) add(name, value any, terms ...string) {
	g.rows = append(g.rows, row{name: name, value: value, means: explained(terms...)})
}

// explained looks up the terms in the glossary, in their order. It returns the first explanation
// that it finds, with its source. It returns nil if the glossary has none of the terms.
func explained(terms ...string) any {
	for _, term := range terms {
		if t, ok := glossary.Of(term); ok {
			return say.New("%s (%s)", t.InFull(), t.Source)
		}
	}
	return nil
}

// fieldsOf returns the fields of a value of package record, without empty fields. kind is the title
// of the group. The explanation of a field comes from the glossary, which may have a special one
// for this kind: "message Term". For other fields, it is the comment of the field in package
// record.
func fieldsOf(kind say.Word, of any) group {
	g := group{title: kind}
	for _, f := range record.Fields(of) {
		if f.Value == "" {
			continue
		}
		means := cmp.Or[any](explained(string(kind)+" "+f.Name, f.Name), say.Word(f.Doc))
		g.rows = append(g.rows, row{name: f.Name, value: f.Value, means: means})
	}
	g.nameNodes(reflect.ValueOf(of))
	return g
}

// nameNodes replaces the numbers of nodes with their names, in the fields of a struct of package record. The field "id" keeps
// raft's number.
func (g *group) nameNodes(of reflect.Value) {
	toNode := func(id record.ID) view.NodeID { return view.NodeID(id) }
	for field, value := range of.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name == "" || name == "id" {
			continue
		}
		switch ids := value.Interface().(type) {
		case record.ID:
			g.set(name, toNode(ids))
		case []record.ID:
			g.set(name, say.Join(say.Each(ids, toNode), " "))
		}
	}
}

// set replaces the value of a field, if the group has the field.
func (g *group) set(name string, value any) {
	for i := range g.rows {
		if g.rows[i].name == name {
			g.rows[i].value = value
		}
	}
}

// rename gives a field the name and the explanation of a term, if the group has the field.
func (g *group) rename(name, term string) {
	for i := range g.rows {
		if g.rows[i].name == name {
			g.rows[i].name, g.rows[i].means = term, explained(term)
		}
	}
}

// add adds groups. It leaves out the empty ones.
func (d *Description) add(groups ...group) {
	for _, g := range groups {
		if len(g.rows)+len(g.notes) > 0 {
			d.groups = append(d.groups, g)
		}
	}
}

// paragraph returns the sentences of the description as one text.
func (d *Description) paragraph() string { return d.Say(say.Join(d.sentences, " ")) }

// About returns the sentences about the item. If there are none, it says in one sentence what the kind of the
// item is.
func (d *Description) About() string {
	if text := d.paragraph(); text != "" {
		return text
	}
	t, _ := glossary.Of(d.Term)
	text := d.Say(t.Says)
	for _, end := range []string{". ", "。"} {
		if first, _, more := strings.Cut(text, end); more {
			return first + strings.TrimSpace(end)
		}
	}
	return text
}

// Text returns the description as plain text for the clipboard, with whole values and without the explanations.
func (d *Description) Text() string {
	whole := *d
	whole.Language = d.Brief(false)
	return whole.text()
}

// long returns an argument for a key or a value.
func long(text string) any { return say.Long(text, view.BriefBytes) }

func (d *Description) text() string {
	var b strings.Builder
	b.WriteString(d.Say(d.Title) + "\n")
	if len(d.sentences) > 0 {
		b.WriteString(d.paragraph() + "\n")
	}
	if len(d.causes) > 0 {
		b.WriteString("\n" + d.T("cause") + "\n" + d.notesText(d.causes))
	}
	for _, g := range d.groups {
		b.WriteString("\n")
		if g.title != nil {
			b.WriteString(d.Say(g.title) + "\n" + d.notesText(g.notes))
		}
		name := "" // a row without a name continues the field above it
		for _, r := range g.rows {
			if r.write != nil {
				name = cmp.Or(d.Say(r.name), name)
				r.name, r.value = name, r.write(notate.In(d.Language), math.MaxInt32).String()
			}
			fmt.Fprintf(&b, "  %s: %s\n", d.Say(r.name), d.Say(r.value))
		}
	}
	if d.line != "" {
		b.WriteString("\n" + d.line + "\n")
	}
	return b.String()
}
