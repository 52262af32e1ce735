package codepane

import (
	"slices"
	"strings"
	"time"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
)

// lowestPane is the height up to which a pane has no title, and only the marked line of a program.
const lowestPane = 2

// DrawRecorded draws what another program has done with its Ready. In a low pane, a stepped program has its marked line instead.
func DrawRecorded(f *frame.Frame, c grid.Canvas) {
	if f.Program != nil && c.H() <= lowestPane {
		codeView{readystate.Of(f)}.steppedCode().drawPresentLine(c)
		return
	}
	body := paint.Heading(c, paint.CellOf(paint.Title, f.T("what the program did")))
	list := actions{width: body.W(), labelWidth: len("+100.123ms ")}
	if f.Program != nil {
		list.labelWidth = len(":1000 ")
		codeView{readystate.Of(f)}.listStatements(&list)
	} else if rd := f.ShownReady(); rd != nil {
		listRecorded(f, rd, &list)
	}
	for y, r := range list.rows[max(len(list.rows)-body.H(), 0):] {
		paint.Write(body, 3, y, body.W(), r[0])
		paint.Write(body, 3+list.labelWidth, y, body.W(), r[1])
	}
}

// actions has the rows of DrawRecorded, each with a label and a text.
type actions struct {
	width, labelWidth int
	rows              [][2]paint.Piece
}

func (a *actions) add(label string, style grid.Style, text string) {
	for _, line := range grid.Wrap(text, a.width-a.labelWidth-4) {
		a.rows, label = append(a.rows, [2]paint.Piece{paint.Label(label), paint.In(style, line)}), ""
	}
}

// withoutNode returns the text of an event without the name of the node at its beginning.
func withoutNode(f *frame.Frame, e *view.Event, id view.NodeID) string {
	rest := strings.TrimPrefix(f.Say(e), f.Node(id))
	return strings.TrimLeft(strings.TrimPrefix(rest, "'s "), " :：")
}

// listRecorded adds what a recording shows of a Ready. Each action has the time since the one before it.
func listRecorded(f *frame.Frame, rd *view.Ready, to *actions) {
	var seen []view.Stage
	var before int64
	for _, s := range recordedSteps(f, rd) {
		e, took := &s.Events[0], ""
		if s.Stage != view.Send || e.Kind == view.Sent && !e.IsInferred() { // an inferred step has no time of its own
			if before != 0 {
				took = "+" + time.Duration(s.Time()-before).Round(time.Microsecond).String()
			}
			before = s.Time()
		}
		if s.Kind == view.KindStage {
			to.add(took, paint.Text, withoutNode(f, e, s.Node))
		}
		if e.Kind != view.ConfigChanged && e.Kind != view.Lost {
			seen = append(seen, s.Stage)
		}
		if last := &s.Events[len(s.Events)-1]; last.Kind == view.Breached {
			to.add("", paint.Warn, "! "+f.Say(last))
		}
	}
	listMissing(f, rd, seen, to)
}

// listMissing adds the calls that a recording does not have so far.
func listMissing(f *frame.Frame, rd *view.Ready, seen []view.Stage, to *actions) {
	var missing []string
	lacks := func(s view.Stage, call string, needed bool) {
		if needed && !slices.Contains(seen, s) {
			missing = append(missing, call)
		}
	}
	lacks(view.SaveWAL, "record.Saved", len(rd.Entries) > 0 || rd.Snapshot != nil || !raft.IsEmptyHardState(rd.Hard))
	lacks(view.Send, "record.Sent", len(rd.Messages) > 0)
	lacks(view.Publish, "record.Applied", len(rd.CommittedEntries) > 0)
	// An old Ready can have steps that are out of reach.
	if missing != nil && slices.Contains(seen, view.NoStage) {
		to.add(f.T("unknown"), paint.Dim, f.F("the stages inside the program: so far no call of %s", strings.Join(missing, ", ")))
	}
	if rd.Async {
		to.add("", paint.Dim, f.T("AsyncStorageWrites: storage threads save and apply, and there is no Advance"))
	} else if !slices.Contains(seen, view.Advance) {
		to.add("", paint.Accent, f.T("Advance has not been called"))
	}
}

// recordedSteps returns the steps of a Ready up to the shown one. Those of other Readies can be between them.
func recordedSteps(f *frame.Frame, rd *view.Ready) (steps []*view.Step) {
	committed := func(index uint64) bool {
		es := rd.CommittedEntries
		return len(es) > 0 && es[0].Index <= index && index <= es[len(es)-1].Index
	}
	for i := f.At; i >= max(f.Oldest, f.At-frame.LookBack) && (steps == nil || steps[len(steps)-1].Kind != view.KindTake); i-- {
		s := f.Step(i)
		if s.Node != f.ReadyNode() || s.Kind != view.KindStage && s.Kind != view.KindTake {
			continue
		}
		e := &s.Events[0]
		belongs := e.Index == uint64(rd.Number)
		if ready := e.Ready(); ready != nil {
			belongs = ready.Number == rd.Number
		}
		if m := e.Message(); m != nil {
			belongs = slices.Contains(rd.Messages, m)
		}
		if e.Kind == view.Published || e.Kind == view.ConfigChanged {
			belongs = committed(e.Index)
		}
		if belongs {
			steps = append(steps, s)
		}
	}
	slices.Reverse(steps)
	return steps
}
