package transcript

import (
	"bufio"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// Format is the format in which Run writes. It returns a new writer. v is the state of a cluster that runs
// already, nil for none.
type Format func(to *bufio.Writer, v *view.View) writer

// writer writes a run in one format to a bufio.Writer. Its methods return no errors, because the Flush of the
// bufio.Writer returns the first one.
type writer interface {
	// begin is called with each command before it runs. The line's number is 0 for the command "cluster" that
	// Run adds if the script has none.
	begin(l script.Line)
	// step is called with each step and the view before it, which is nil for the first step. command is
	// the command that caused the step. It is "" for all steps of a command except its first.
	step(command string, before *view.View, s *view.Step)
	// options returns the options with which a command runs.
	options(c command.Command) []session.Option
	// done is called after each command with its result.
	done(output say.Sayer, err error)
	// after is called after done, if there is a cluster.
	after(lab *cluster.Lab)
	// end is called once with the result of the script. lab is nil if there is no cluster.
	end(lab *cluster.Lab, err error)
}

// Quiet writes nothing.
func Quiet(*bufio.Writer, *view.View) writer { return quietWriter{} }

type quietWriter struct{}

func (quietWriter) options(command.Command) []session.Option {
	return []session.Option{session.WithoutOutput}
}
func (quietWriter) begin(script.Line)                   {}
func (quietWriter) step(string, *view.View, *view.Step) {}
func (quietWriter) done(say.Sayer, error)               {}
func (quietWriter) after(*cluster.Lab)                  {}
func (quietWriter) end(*cluster.Lab, error)             {}

// JSON writes a record.Step for each step, a record.Seeds for each table of "seeds", and then a record.Final.
func JSON(to *bufio.Writer, _ *view.View) writer {
	enc := json.NewEncoder(to)
	enc.SetEscapeHTML(false)
	return jsonWriter{to: enc}
}

type jsonWriter struct {
	quietWriter
	to *json.Encoder
}

func (w jsonWriter) step(command string, before *view.View, s *view.Step) {
	_ = w.to.Encode(withNulls(record.StepOf(before, s, command), &s.View))
}

func (w jsonWriter) options(c command.Command) []session.Option {
	if c.Spec.Does(command.TriesSeeds) {
		return nil
	}
	return w.quietWriter.options(c)
}

func (w jsonWriter) done(output say.Sayer, _ error) {
	if tables, ok := output.(*session.Seeds); ok {
		for _, table := range tables.Records {
			_ = w.to.Encode(table)
		}
	}
}

func (w jsonWriter) end(lab *cluster.Lab, _ error) {
	var final any
	if lab != nil {
		final = withNulls(record.Of(lab.View()), lab.View())
	}
	_ = w.to.Encode(map[string]any{"final": final}) // a record.Final
}

// The trace is width columns wide. The first margin columns have the step, the tick and the node.
// A text of more than maxText columns is truncated.
const (
	width   = 100
	margin  = 17
	maxText = 800
)

// Trace writes each command, and a line for each step.
func Trace(to *bufio.Writer, v *view.View) writer { return new(newTraceWriter(to, v)) }

type traceWriter struct {
	quietWriter
	to *bufio.Writer
	// names are the names of the members of a lab that was started from data directories, nil for another one.
	names view.Names
	p     say.Printer
}

func newTraceWriter(to *bufio.Writer, v *view.View) traceWriter {
	w := traceWriter{to: to}
	if v != nil {
		w.names, w.p = v.Names, v.Names.Printer()
		w.p.Folds = v.HasFill()
	}
	return w
}

func (traceWriter) options(command.Command) []session.Option { return nil }

func (w traceWriter) begin(l script.Line) {
	text := l.Command.String()
	if l.Command.StartsCluster() {
		text = l.Command.Full()
	}
	fmt.Fprintln(w.to, wrap("", "> "+w.named(text)))
}

// named returns the text of a command with the members' names instead of their IDs.
func (w traceWriter) named(text string) string {
	for id, name := range w.names {
		text = strings.ReplaceAll(text, id.String(), name)
	}
	return say.Printable(text)
}

func (w traceWriter) done(output say.Sayer, _ error) {
	fmt.Fprint(w.to, say.Printable(w.p.Say(output)))
}

// step writes the events of the step in one line, and each message that raft logged in a line below.
func (w *traceWriter) step(_ string, before *view.View, s *view.Step) {
	w.p.Folds = s.HasFill()
	if before == nil {
		fmt.Fprintln(w.to, " step  tick  node")
	}
	node := ""
	if s.Node != 0 {
		node = s.Node.In(w.p)
	}
	events, raft := eventTexts(w.p, s.Events, node)
	// The step and the tick take 13 columns of the margin. A long name needs more.
	head := fmt.Sprintf("%5d %5d  %-*s", s.View.Step, s.Tick, margin-13, node+" ")
	fmt.Fprintln(w.to, wrap(head, strings.Join(events, " · ")))
	for _, line := range raft {
		fmt.Fprintln(w.to, wrap(strings.Repeat(" ", margin+2), line))
	}
}

// eventTexts returns the events of a step as texts. If a text begins with the name of node, it leaves out the
// name. raft has the messages that raft logged, and texts has all other events.
func eventTexts(p say.Printer, events []view.Event, node string) (texts, raft []string) {
	for _, e := range events {
		text := say.OneLine(e.In(p))
		if node != "" {
			text = strings.TrimPrefix(strings.TrimPrefix(text, node+"'s "), node+" ")
		}
		if e.Kind == view.Raft {
			raft = append(raft, text)
		} else {
			texts = append(texts, text)
		}
	}
	return texts, raft
}

// wrap returns head followed by text, broken into lines of at most width columns. In the first line, text
// begins after head. In the other lines, it begins two columns further to the right.
func wrap(head, text string) string {
	indent := ansi.StringWidth(head)
	return say.WrapHanging(head+ansi.Truncate(text, maxText, "…"), width, indent+2)
}
