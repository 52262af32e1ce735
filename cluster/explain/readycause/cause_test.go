package readycause_test

import (
	"cmp"
	"fmt"
	"slices"
	"testing"

	"github.com/cockroachdb/datadriven"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/history"
	"raftviz/cluster/internal/casetest"
	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// The flag -rewrite writes the present answers into the files.
func TestEachAnswerNamesItsCalls(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		t.Parallel()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var a asker
			return a.Run(t, d.Input, a.ask)
		})
	})
}

// asker answers the questions of one case.
type asker struct {
	casetest.Case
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
//	reasons STEPS            Reasons for so many steps
func (a *asker) ask(q casetest.Question) {
	h, at := a.Session.Lab().Kept().Since(a.oldest), a.Session.View().Step
	f, id := readycause.At(h, at), q.Node(1)
	switch q.Word(0) {
	case "forget":
		a.oldest = at - q.Number(1)
	case "ready":
		if q.Word(2) == "" {
			a.Print(say.English(readycause.WhyReady(h, at, id)))
		} else {
			a.Print(say.English(readycause.WhyNumberedReady(h, at, id, q.Number(2))))
		}
	case "message", "fate":
		a.message(h, q, q.Word(0) == "message")
	case "title":
		rd, steps := a.Session.View().Node(id).Ready, cmp.Or(q.Number(2), at)
		a.Println(say.English(say.Join(f.Line(id, rd, steps), " | ")) + ".")
		a.Println(say.English(say.Join(f.BriefLine(id, rd, steps), " | ")) + ".")
	case "field":
		if rd := a.Session.View().Node(id).Ready; q.Word(3) == "" {
			a.notes(f.Ready(id, rd, q.Word(2)))
		} else {
			a.notes(f.EntryOfReady(id, rd, q.Word(2), q.Index(3)))
		}
	case "entry":
		a.notes(f.Entry(id, q.Index(2)))
	case "step":
		a.notes(f.Step())
		a.Println("hint:", cmp.Or(say.English(readycause.StackHint(h, at)), "none"))
	case "reasons":
		for _, r := range f.Reasons(at - q.Number(1)) {
			a.Println(r.Text)
		}
	default:
		a.T.Fatalf("unknown question %q", q.Word(0))
	}
}

func (a *asker) notes(notes []readycause.Note) {
	for _, n := range notes {
		a.Println(fmt.Sprintf("[%d]", n.Step), say.English(say.Join(append([]say.Sayer{n.Heading}, n.Details...), "; ")))
	}
}

func (a *asker) message(h *history.Kept, q casetest.Question, withCalls bool) {
	which, at := q.Word(1), a.Session.View().Step
	id := q.Number(1)
	for step := range at + 1 {
		if s := a.Session.Lab().Step(step); s.Kind == view.KindTake {
			rd := s.Events[0].Ready()
			for _, m := range slices.Concat(rd.Messages, rd.PeerResponses()) {
				if m.Type.String() == which {
					id = m.ID
				}
			}
		}
	}
	e, err := readycause.WhyMessage(h, at, id)
	if err != nil {
		a.Println(err)
		return
	}
	a.Print(e.Summary.String())
	if withCalls {
		a.Print(e.Calls.String())
	} else if e.Sender != nil {
		a.Println("sender:", e.Sender)
	}
}
