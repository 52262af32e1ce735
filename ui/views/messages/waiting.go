package messages

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/trace"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// waiting names the oldest open request, and says how many other clients wait. It is nil for none.
func waiting(f *frame.Frame, room int) []paint.Piece {
	rs := f.View().Requests
	if len(rs) == 0 {
		return nil
	}
	text := grid.Clip(operation(f.Language, rs[0]), 32)
	switch others, lost := countWaiting(rs[1:], 0), loss(f, rs[0]); {
	case rs[0].NoWait:
		text = f.F("%s: %s", text, f.Summary.FateOfPut(f.View(), rs[0]).After204())
	case others > 0:
		text = f.F("%s and %d more wait", text, others)
	case lost != nil:
		text = grid.Fit(room-grid.Width(" · "), f.F("%s %s; its client still waits", text, lost), text+" "+f.Say(lost), f.F("%s waits", text))
	default:
		text = f.F("%s waits", text)
	}
	return []paint.Piece{paint.Label(" · "), paint.In(paint.Warn, text)}
}

// countWaiting returns the number of requests whose clients wait for a node. The ID 0 stands for any node.
func countWaiting(rs []*view.Request, id view.NodeID) (count int) {
	for _, r := range rs {
		if !r.NoWait && (id == 0 || r.Node == id) {
			count++
		}
	}
	return count
}

// loss says how a put is lost, as the end of a sentence. It returns nil for any other request.
func loss(f *frame.Frame, r *view.Request) *say.Text {
	switch fate := f.Summary.FateOfPut(f.View(), r); {
	case fate == trace.Gone:
		return say.New("is lost")
	case fate != trace.Impossible, f.HasOpenQuestion:
		return nil
	case isOverwritten(f, r):
		return say.New("is overwritten")
	}
	return say.New("can never be committed")
}

// isOverwritten reports whether the node that has appended an impossible put for its own client has another entry there now,
// and no log has the put.
func isOverwritten(f *frame.Frame, r *view.Request) bool {
	if r.Step < f.Oldest {
		return false
	}
	i, _ := f.Summary.Find(r.Step, r.ID)
	index, then := f.Summary.Operations[i].AppendedAt(), f.Step(r.Step).View.Node(r.Node)
	holds := func(n *view.Node) bool { return n.Log.Term(index) == then.Term }
	return then.Role == view.Leader && f.View().Node(r.Node).Log.Entry(index) != nil && !slices.ContainsFunc(f.View().Nodes, holds)
}
