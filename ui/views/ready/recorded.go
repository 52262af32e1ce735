package ready

import (
	"slices"
	"strings"
	"time"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// DrawRecorded draws the Ready of another program: what the recording shows of its processing.
// Each action has the time since the one before it.
func DrawRecorded(f *frame.Frame, c grid.Canvas) {
	body := paint.Heading(c, f.Focus == frame.StagesPane, paint.CellOf(paint.Title, f.T("what the program did")))
	rd := f.ShownReady()
	if rd == nil {
		return
	}
	const labelWidth = 11
	var rows [][2]paint.Piece
	row := func(label string, style grid.Style, text string) {
		for _, line := range grid.Wrap(text, body.W()-labelWidth-4) {
			rows, label = append(rows, [2]paint.Piece{paint.Label(label), paint.In(style, line)}), ""
		}
	}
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
			row(took, paint.Text, strings.TrimLeft(strings.TrimPrefix(f.Say(e), f.Node(s.Node)), " :："))
		}
		if e.Kind != view.ConfigChanged && e.Kind != view.Lost {
			seen = append(seen, s.Stage)
		}
		if last := &s.Events[len(s.Events)-1]; last.Kind == view.Breached {
			row("", paint.Warn, "! "+f.Say(last))
		}
	}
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
		row(f.T("unknown"), paint.Dim, f.F("the stages inside the program: so far no call of %s", strings.Join(missing, ", ")))
	}
	if rd.Async {
		row("", paint.Dim, f.T("AsyncStorageWrites: storage threads save and apply, and there is no Advance"))
	} else if !slices.Contains(seen, view.Advance) {
		row("", paint.Accent, f.T("Advance has not been called"))
	}
	for y, r := range rows[max(len(rows)-body.H(), 0):] {
		paint.Write(body, 3, y, body.W(), r[0])
		paint.Write(body, 3+labelWidth, y, body.W(), r[1])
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
		switch x := e.Subject.(type) {
		case *view.Ready:
			belongs = x.Number == rd.Number
		case *view.Message:
			belongs = slices.Contains(rd.Messages, x)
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
