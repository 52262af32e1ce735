// Package notation writes entries, messages, snapshots and quorums in the same way for each pane, and for "show readies".
// It knows nothing of panes: a caller gives a width, and gets the longest form that fits.
//
// A form is true of each item that it covers. A value that differs between these items is a range, such as "commit 5…11". A
// list that does not fit loses its least important items first, and says so: "MsgSnap → n5; 4 heartbeats", "MsgSnap → n5; …".
// A count has its noun, and a range covers the whole list.
//
// legend_test.go has each form.
package notation

import (
	"iter"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Writer writes in one language. All fields but Plain must be set.
type Writer struct {
	// Say prints a value, as a brief say.Printer does.
	Say func(value any) string
	// Data returns the content of an entry, as view.SayData describes it. A screen takes these texts from a cache.
	Data func(e *raftpb.Entry) string
	// Width returns the columns of a text. Clip cuts a text that has more, and ends it in "…".
	Width func(text string) int
	Clip  func(text string, width int) string
	// Plain returns the words that replace raft's name of a message in Name and in lists, from long to short. It returns nil for
	// a message that keeps its name.
	Plain func(m *view.Message) []string
}

// ForPrinter returns the writer for lines of text.
func ForPrinter(p say.Printer) Writer {
	p.Brief = true
	return Writer{
		Say:   p.Say,
		Data:  func(e *raftpb.Entry) string { return say.OneLine(p.Say(view.SayData(e))) },
		Width: ansi.StringWidth,
		Clip:  func(text string, width int) string { return ansi.Truncate(text, width, "…") },
	}
}

// Text is one form of something. It is nil for an empty list.
type Text []Piece

// Piece is a part of a Text, with what a screen needs to colour it.
type Piece struct {
	Text string
	// Term is the term of a log position, and 0 for other texts.
	Term uint64
	// IsRare is set for a membership change and for "replaces". IsMinor is set for counts and commit indexes.
	IsRare, IsMinor bool
	// Agrees and Refuses are set for an answer.
	Agrees, Refuses bool
}

func (t Text) String() string {
	var b strings.Builder
	for _, p := range t {
		b.WriteString(p.Text)
	}
	return b.String()
}

func plain(text string) Text { return Text{{Text: text}} }
func minor(text string) Text { return Text{{Text: text, IsMinor: true}} }
func rare(text string) Text  { return Text{{Text: text, IsRare: true}} }

// join puts a separator between the texts that are not empty.
func join(separator string, texts ...Text) (all Text) {
	for _, t := range texts {
		if len(all) > 0 && len(t) > 0 {
			all = append(all, Piece{Text: separator})
		}
		all = append(all, t...)
	}
	return all
}

// ladder has the forms of something, from long to short.
type ladder = iter.Seq[Text]

// fit returns the first form that has at most width columns, or else the last one. It cuts no form, because a cut number
// would be false.
func (w Writer) fit(width int, ladders ...ladder) (form Text) {
	for _, forms := range ladders {
		for form = range forms {
			if w.measure(form) <= width {
				return form
			}
		}
	}
	return form
}

func (w Writer) measure(t Text) (width int) {
	for _, p := range t {
		width += w.Width(p.Text)
	}
	return width
}

// phrase translates a format, and prints it.
func (w Writer) phrase(format say.Word, args ...any) string {
	return w.Say(say.New(string(format), args...))
}

func number(n uint64) string { return strconv.FormatUint(n, 10) }

// times counts the messages whose name stands before it: "×7".
func times(count int) string { return "×" + strconv.Itoa(count) }

// cutSign stands for items that a form leaves out without counting them.
var cutSign = minor("…")

func positionOf(e *raftpb.Entry) raftlog.Position { return raftlog.At(e.Term, e.Index) }

// writeRange returns "2/5…2/11", or "2/5" if both ends are the same.
func writeRange(first, last raftlog.Position) Text {
	if first == last {
		return Text{{Text: first.String(), Term: first.Term}}
	}
	return Text{{Text: first.String() + "…" + last.String(), Term: last.Term}}
}

// Position returns a place in a log: "2/5".
func (Writer) Position(term, index uint64) string { return raftlog.At(term, index).String() }

// Run returns the places of some entries of one term: "2/5…2/11", or "2/5".
func (Writer) Run(term uint64, s view.Span) string {
	return writeRange(raftlog.At(term, s.First), raftlog.At(term, s.Last)).String()
}

// Nodes returns "n1 n2 n3". The short form has a range for three or more consecutive nodes: "n1 n3…n7". A node with a name of
// its own is in no range.
func (w Writer) Nodes(ids []view.NodeID, isShort bool) string {
	const leastRange = 3
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = w.Say(id)
		isShort = isShort && id <= view.MaxNodes && names[i] == id.String()
	}
	if !isShort {
		return strings.Join(names, " ")
	}
	short := names[:0]
	for first := 0; first < len(ids); {
		end := first + 1
		for end < len(ids) && ids[end] == ids[end-1]+1 {
			end++
		}
		if end-first >= leastRange {
			short = append(short, names[first]+"…"+names[end-1])
		} else {
			short = append(short, names[first:end]...)
		}
		first = end
	}
	return strings.Join(short, " ")
}
