package cause_test

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/cause"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// TestEachAnswerNamesItsCalls runs each case in testdata on a new cluster. A line has commands, or else "?" and a question: see asker.ask.
// The flag -rewrite writes the present answers into the files.
func TestEachAnswerNamesItsCalls(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		t.Parallel()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			a := &asker{t: t, s: session.New("")}
			defer a.s.Close()
			for line := range strings.SplitSeq(d.Input, "\n") {
				if question, ok := strings.CutPrefix(line, "? "); ok {
					a.println(line)
					a.ask(append(strings.Fields(question), "", "", ""))
					continue
				}
				for command := range strings.SplitSeq(line, "; ") {
					if _, err := a.s.Do(command); err != nil {
						d.Fatalf(t, "%s: %v", command, err)
					}
				}
			}
			return a.out.String()
		})
	})
}

func (a *asker) println(values ...any) { fmt.Fprintln(&a.out, values...) }

// number returns 0 for a word that is no number.
func number(word string) int {
	n, _ := strconv.Atoi(word)
	return n
}

// asker answers the questions of one case.
type asker struct {
	t   *testing.T
	s   *session.Session
	out strings.Builder
	// oldest is the first step that the questions can see.
	oldest int
}

// ask answers a question about the shown step. Its words are one of:
//
//	forget STEPS             hide all but so many earlier steps from the next questions
//	ready [NODE] [NUMBER]    WhyReady, or WhyNumberedReady
//	message TYPE|NUMBER      WhyMessage; a type stands for the last such message
//	fate TYPE|NUMBER         the same, but only its summary
//	title NODE [STEPS]       Line and BriefLine for the node's Ready, or the one that waits
//	field NODE NAME [INDEX]  Ready, or EntryOfReady
//	entry NODE INDEX         Entry
//	step                     Step and StackHint
//	pending STEPS [INDEX]    PendingAt for each of so many earlier steps, if it differs from the one before
func (a *asker) ask(words []string) {
	h, at := a.s.Lab().Kept().Since(a.oldest), a.s.View().Step
	f, id := cause.At(h, at), view.NodeID(number(words[1]))
	switch words[0] {
	case "forget":
		a.oldest = at - number(words[1])
	case "ready":
		if words[2] == "" {
			a.out.WriteString(say.English(cause.WhyReady(h, at, id)))
		} else {
			a.out.WriteString(say.English(cause.WhyNumberedReady(h, at, id, number(words[2]))))
		}
	case "message", "fate":
		a.message(h, words[1], words[0] == "message")
	case "title":
		rd, steps := a.s.View().Node(id).Ready, cmp.Or(number(words[2]), at)
		a.println(say.English(say.Join(f.Line(id, rd, steps), " | ")) + ".")
		a.println(say.English(say.Join(f.BriefLine(id, rd, steps), " | ")) + ".")
	case "field":
		if rd := a.s.View().Node(id).Ready; words[3] == "" {
			a.notes(f.Ready(id, rd, words[2]))
		} else {
			a.notes(f.EntryOfReady(id, rd, words[2], uint64(number(words[3]))))
		}
	case "entry":
		a.notes(f.Entry(id, uint64(number(words[2]))))
	case "step":
		a.notes(f.Step())
		a.println("hint:", cmp.Or(say.English(cause.StackHint(h, at)), "none"))
	case "pending":
		a.pending(h, at-number(words[1]), uint64(number(words[2])))
	default:
		a.t.Fatalf("unknown question %q", words[0])
	}
}

func (a *asker) notes(notes []cause.Note) {
	for _, n := range notes {
		a.println(fmt.Sprintf("[%d]", n.Step), say.English(say.Join(append([]say.Sayer{n.Heading}, n.Details...), "; ")))
	}
}

func (a *asker) message(h *history.Kept, which string, withCalls bool) {
	id, at := number(which), a.s.View().Step
	for step := range at + 1 {
		if s := a.s.Lab().Step(step); s.Kind == view.KindTake {
			rd := s.Events[0].Subject.(*view.Ready)
			for _, m := range slices.Concat(rd.Messages, rd.PeerResponses()) {
				if m.Type.String() == which {
					id = m.ID
				}
			}
		}
	}
	e, err := cause.WhyMessage(h, at, id)
	if err != nil {
		a.println(err)
		return
	}
	a.out.WriteString(e.Summary.String())
	if withCalls {
		a.out.WriteString(e.Calls.String())
	} else if e.Sender != nil {
		a.println("sender:", e.Sender)
	}
}

func (a *asker) pending(h *history.Kept, first int, index uint64) {
	at, last := a.s.View().Step, ""
	for from := first; from < at; from++ {
		var text string
		switch p := cause.PendingAt(h, from, at, index); {
		case p.Message != nil:
			text = fmt.Sprintf("#%d %v->%v %v", p.Message.ID, p.Message.From, p.Message.To, p.Message.Type)
		case p.Timer != cause.Unknown:
			text = fmt.Sprintf("a timer of %v, as a leader: %t", p.Node, p.Timer == cause.LeaderTick)
		case p.Node != 0:
			text = fmt.Sprintf("Ready #%d of %v", p.Ready, p.Node)
		default:
			text = "nothing"
		}
		if text != last {
			a.println(fmt.Sprintf("after step %d: %s", from, text))
		}
		last = text
	}
}
