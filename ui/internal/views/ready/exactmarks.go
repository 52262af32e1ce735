package ready

import (
	"slices"
	"strings"

	"raftviz/cluster/explain/exact"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/readystate"
	"raftviz/ui/paint"
)

// This file marks the rows of the exact Ready with what the stages do, and have done. It reads the same states as the summary.

// exactMarker makes the marks.
type exactMarker struct{ tracker }

// exactMark is the state of a row.
type exactMark struct {
	// sign stands before the row, and words after its gloss. Both can be empty.
	sign, words paint.Piece
	// isNext is set if the next stage handles the row, and isInsideNext for the rows that belong to such a row.
	isNext, isInsideNext bool
	// prefersGloss is set if the gloss says more than the words.
	prefersGloss bool
}

// besideGloss returns the gloss and the words, or the more important one if both are wider than width.
func (m exactMark) besideGloss(gloss string, width int) []paint.Piece {
	const separator = " · "
	switch {
	case m.words.Text == "":
	case grid.WidthUpTo(gloss+separator+m.words.Text, width) < width && m.prefersGloss:
		return []paint.Piece{paint.Label(gloss + separator), m.words}
	case !m.prefersGloss || !m.isNext:
		return []paint.Piece{m.words}
	}
	return []paint.Piece{paint.Label(gloss)}
}

// markRows returns the mark of each row.
func (v exactMarker) markRows(rows exact.Rows) (marks []exactMark) {
	marks = make([]exactMark, len(rows))
	if v.Value == nil || v.Walk != nil { // a walk stands within the step, and the marks are those after it
		return marks
	}
	const none = -1
	nextDepth := none
	for i := range rows {
		r := &rows[i]
		if r.Depth <= nextDepth {
			nextDepth = none
		}
		switch {
		case nextDepth != none:
			marks[i].isInsideNext = true
		case r.Part == view.PartReadStates && r.Depth == 0 && len(v.Value.ReadStates) > 0 && !v.Value.Foreign:
			marks[i] = v.markReads()
		case r.Stages != nil && v.Value.Foreign:
			marks[i] = v.markInProgram(r.Part)
		case r.Stages != nil:
			marks[i] = v.markInStages(r)
		}
		if marks[i].isNext {
			nextDepth = r.Depth
		}
	}
	return marks
}

// pendingSign marks what a stage has handled, and is not safe yet.
const pendingSign = "○"

func newMark(s readystate.State, words paint.Piece) exactMark {
	m := exactMark{words: words, isNext: s == readystate.Next}
	if s != readystate.ToCome {
		m.sign = paint.In(readystate.Looks[s].Mark, readystate.Looks[s].Glyph)
	}
	return m
}

// nextWords says what each stage will do with a field.
var nextWords = map[view.Stage]say.Word{
	view.SaveSnapshot: say.Word("next: save it to a file"), view.SaveWAL: say.Word("next: write to the WAL"),
	view.ApplySnapshot: say.Word("next: replace log and store"), view.AppendStorage: say.Word("next: to MemoryStorage"),
	view.Send: say.Word("next: send them"), view.Publish: say.Word("next: apply them"),
	view.SendResponses: say.Word("next: deliver them"), view.ReportApplied: say.Word("next: deliver them"),
}

func (v exactMarker) markInStages(r *exact.Row) (m exactMark) {
	stage, first := v.CurrentStage(), v.StateOf(r.Stages[0])
	hasRoute := r.Part != view.PartMustSync && r.Part != view.PartResponses
	if hasRoute {
		first = v.firstState(r.Part)
	}
	isLeftOut := stage == r.Stages[0] && first != readystate.Next
	switch {
	case slices.Contains(r.Stages, stage) && v.StateOf(stage) == readystate.Next && !isLeftOut:
		m = newMark(readystate.Next, paint.In(paint.Accent, v.Say(nextWords[stage])))
		if r.Part == view.PartMustSync {
			m.words = paint.Piece{}
		}
	case r.Part == view.PartMustSync:
	case first == readystate.Next || first == readystate.ToCome: // another lane runs first
	case !hasRoute:
		m = newMark(first, paint.Piece{})
	default:
		m = v.markOutcome(r.Part, first)
	}
	if m.prefersGloss = r.Part == view.PartHardState; r.Part == view.PartCommittedEntries {
		_, lastChange := v.Notation.Survey(v.Value.CommittedEntries)
		m.prefersGloss = lastChange > 0
	}
	return m
}

// wordsOf returns an outcome without its tick, which stands before the row.
func (v exactMarker) wordsOf(o outcome) paint.Piece {
	if o.words == "" {
		return paint.Piece{}
	}
	return paint.In(o.style, v.Say(o.words))
}

// markOutcome says what has become of a part whose first stage has run, or will never run. Only what is safe gets the
// usual sign of a stage that is done.
func (v exactMarker) markOutcome(part view.ReadyPart, s readystate.State) exactMark {
	words := v.wordsOf(v.outcome(part, s))
	_, isSafe := v.result(part)
	switch {
	case s == readystate.Done && !isSafe && v.Owner.Down():
		s = readystate.Lost
	case s == readystate.Done && words.Style == paint.Bad:
		s = readystate.Failed
	case s == readystate.Done && words.Style == paint.Warn:
		return exactMark{sign: paint.In(words.Style, pendingSign), words: words}
	}
	return newMark(s, words)
}

func (v exactMarker) markReads() exactMark {
	s := v.stateOfReadStates()
	words := v.wordsOf(v.outcomeOfReads(s))
	if s == readystate.ToCome && v.InProgress() && v.CurrentStage() == view.Publish {
		s = readystate.Next
	}
	return newMark(s, words)
}

// markInProgram marks a part of another program's Ready. It has no stages, but its next line can name the part.
func (v exactMarker) markInProgram(part view.ReadyPart) exactMark {
	if v.Owner.Kind != view.SteppedProgram {
		return exactMark{}
	}
	if v.InProgress() && strings.Contains(lineOf(*v.Value.Code.Text, v.Value.Code.Next()), "."+string(part)) {
		m := newMark(readystate.Next, paint.In(paint.Accent, v.T("the next line names it")))
		m.prefersGloss = part == view.PartHardState
		return m
	}
	switch isSaved := part == view.PartHardState || part == view.PartEntries; {
	case !isSaved && part != view.PartMessages || v.seenState(part) != readystate.Done:
		return exactMark{}
	case !isSaved:
		return newMark(readystate.Done, paint.In(paint.Good, v.T("sent")))
	case hasFsyncedWAL(v.Ready):
		return newMark(readystate.Done, paint.In(paint.Good, v.T("saved with an fsync")))
	}
	return exactMark{sign: paint.In(paint.Warn, pendingSign), words: paint.In(paint.Warn, v.T("saved without an fsync"))}
}

// hasFsyncedWAL reports whether the steps of a Ready have fsynced what they have saved. The record of a later snapshot does that too.
func hasFsyncedWAL(steps []*view.Step) bool {
	hasSaved := false
	for _, s := range steps {
		for _, e := range s.Events {
			hasSaved = hasSaved || e.Kind == view.SavedWAL
			isFsync := e.Synced && (e.Kind == view.SavedWAL || e.Kind == view.SavedSnapshot)
			if hasSaved && isFsync {
				return true
			}
		}
	}
	return false
}

// lineOf returns a line of a text, from 1.
func lineOf(text string, number int) string {
	for line := range strings.Lines(text) {
		if number--; number == 0 {
			return line
		}
	}
	return ""
}
