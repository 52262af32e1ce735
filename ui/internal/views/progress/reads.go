package progress

import (
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// rowsPerRead is the height that the pane needs for each listed read, so that the members keep their rows.
const rowsPerRead = 5

// readFacts lists the linearizable reads that wait in a leader's raft, at most so many of each queue.
func readFacts(f *frame.Frame, lead *view.Node, most int) (facts []fact) {
	list := func(q view.ReadQueue, waitsFor func(view.WaitingRead) []paint.Piece) {
		listed := q.Oldest[:min(len(q.Oldest), most)]
		for i, r := range listed {
			text := append([]paint.Piece{paint.Plain(readName(f, r))}, waitsFor(r)...)
			if more := q.Len - len(listed); more > 0 && i == len(listed)-1 {
				text = append(text, paint.Label(f.F("; %d more behind it", more)))
			}
			facts = append(facts, fact{text: text})
		}
	}
	reads := lead.WaitingReads()
	list(reads.Queued, func(r view.WaitingRead) []paint.Piece { return readAcks(f, lead.Config, r) })
	list(reads.Postponed, func(view.WaitingRead) []paint.Piece {
		return []paint.Piece{paint.Label(f.F(": postponed for the first commit of term %d", lead.Term))}
	})
	if lead.Backlog == nil {
		facts = []fact{{text: []paint.Piece{paint.Label(f.T("unknown"))}}}
	}
	if len(facts) > 0 {
		facts[0].label = paint.Label(f.T("reads"))
	}
	return facts
}

// maxReadName is the most columns for the key or the context of a read.
const maxReadName = 20

// readName names a read by its key, or by its context if no client waits for it.
func readName(f *frame.Frame, read view.WaitingRead) string {
	for _, r := range f.View().Requests {
		if r.Kind == view.ReadRequest && r.Node == read.From && strconv.FormatUint(r.ID, 10) == read.Context {
			return f.F("read %s via %v", grid.Clip(r.Key, maxReadName), read.From)
		}
	}
	return f.F("request %s via %v", grid.Clip(read.Context, maxReadName), read.From)
}

// readAcks says which voters have acknowledged a queued read, and which others can complete each majority.
func readAcks(f *frame.Frame, c *view.Config, r view.WaitingRead) []paint.Piece {
	voters := slices.DeleteFunc(slices.Clone(r.Acks), func(id view.NodeID) bool { return !c.IsVoter(id) })
	text := []paint.Piece{paint.Label(f.F(", index %d: acknowledged by %s", r.Index, names(f.Language, voters)))}
	for _, half := range [][]view.NodeID{c.Voters, c.Outgoing} {
		silent := slices.DeleteFunc(slices.Clone(half), func(id view.NodeID) bool { return slices.Contains(r.Acks, id) })
		needed, acknowledged := view.Quorum(len(half)), len(half)-len(silent)
		if len(half) > 0 && acknowledged < needed {
			text = append(text, paint.In(paint.Warn, f.F(", needs %d of %s", needed-acknowledged, names(f.Language, silent))))
		}
	}
	return text
}

// otherLeader names a second leader beside a title. It counts the reads that wait there, because they are not listed.
func otherLeader(f *frame.Frame, l *view.Node, title []paint.Piece, width int) []paint.Piece {
	name, reads := paint.In(paint.Warn, f.F("%v leads term %d: see below", l.ID, l.Term)), l.WaitingReads()
	if count := reads.Queued.Len + reads.Postponed.Len; count > 0 {
		if whole := paint.Beside(width, title, name, paint.In(paint.Warn, f.F("; reads: %d", count))); whole != nil {
			return whole
		}
	}
	return paint.Beside(width, title, name)
}
