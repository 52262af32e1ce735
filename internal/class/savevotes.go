package class

import (
	"maps"
	"slices"

	"raftviz/cluster/say"
	"raftviz/ui/lessons/lessonstate"
)

// This file saves the ledger, and reads it again. The file of a place has its votes, and that of the class has the outcomes.

// storeVotes returns the votes of a place. The caller holds h.mu.
func (h *Hall) storeVotes(place int) (votes []storedVote) {
	choices, times := h.votes.choicesOf(place)
	for _, q := range slices.SortedFunc(maps.Keys(choices), compareAsked) {
		votes = append(votes, storedVote{storedRound{storedStep: storedStep(q)}, h.outlines[q.Lesson].StoreChoice(q.Step, choices[q]), times[q]})
	}
	return votes
}

// storeOutcomes returns the frozen questions. The list is never nil. The caller holds h.mu.
func (h *Hall) storeOutcomes() []storedOutcome {
	stored, outcomes := []storedOutcome{}, h.votes.listOutcomes()
	for _, q := range slices.SortedFunc(maps.Keys(outcomes), compareAsked) {
		stored = append(stored, storedOutcome{storedStep(q), h.outlines[q.Lesson].StoreChoice(q.Step, outcomes[q].right)})
	}
	return stored
}

// restoreLedger fills the ledger from a saved class, also with the votes of students who never return. The hall must count
// in today's lessons.
func (h *Hall) restoreLedger(found foundClass) {
	for _, p := range found.places {
		for _, v := range p.votes {
			if q, choice := h.findVote(p.outlines, v); choice != 0 {
				h.votes.restoreVote(q, p.number, choice, v.Time)
			} else if h.wasCounted(found.stored, p, v) {
				h.answers = answersFile{} // the old file keeps this vote
			}
		}
	}
	for _, o := range found.stored.Frozen {
		if q, right := h.findVote(found.stored.Outlines, storedVote{storedRound: storedRound{storedStep: o.storedStep}, Option: o.Right}); q != (asked{}) {
			h.votes.setOutcome(q, outcome{isFrozen: true, right: right})
		}
	}
	if found.stored.Frozen == nil { // the class has gone on from each other question that has votes
		at := h.presented.get().position
		h.votes.freezeVoted(func(q asked) bool { return q != asked{at.Lesson, at.Step} })
	}
}

// wasCounted reports whether the last server had a vote. The file of an absent student keeps the votes that an edit has dropped.
func (h *Hall) wasCounted(last storedClass, p foundPlace, v storedVote) bool {
	saved := h.savedOutline(p.outlines, v.Lesson)
	_, isSame := lessonstate.Compare(saved, last.Outlines[v.Lesson]).Choice(v.Step, saved.LoadChoice(v.Step, v.Option))
	return isSame
}

// findVote returns a saved vote with today's numbers. The choice is zero if its question has changed.
func (h *Hall) findVote(saved outlines, v storedVote) (asked, lessonstate.Choice) {
	edit, before := h.editSince(saved, v.Lesson), asked(v.storedStep)
	q, _ := edit.findStep(before)
	return q, edit.findChoice(before, h.savedOutline(saved, v.Lesson).LoadChoice(v.Step, v.Option))
}

// tellDroppedVotes tells a guest which of their saved votes the ledger lacks.
func (g *guest) tellDroppedVotes(p placeFile) {
	for _, v := range p.Votes {
		if _, choice := g.hall.findVote(p.Outlines, v); choice == 0 {
			g.tell(say.New("Your vote in step %d is dropped, because the lesson has changed.", v.Step+1))
		}
	}
}
