package lessonview

import (
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

func TestTheResultOfAVoteMarksTheRightAnswer(t *testing.T) {
	l := walkthrough.Own("en").Find("election")
	for i := range l.Steps {
		q := l.Steps[i].Question
		if q == nil {
			continue
		}
		votes := make([]int, len(q.Options))
		votes[0] = 3
		shown := &frame.Lesson{Step: &l.Steps[i], Ran: true, Chosen: -1, Right: 1, Votes: votes, Voters: 3}
		var rows []string
		for _, r := range text(lang.Language{}, shown, 80, false).rows {
			var row strings.Builder
			for _, p := range r.pieces {
				row.WriteString(p.Text)
			}
			rows = append(rows, row.String())
			if paint.Width(r.pieces) > 80-2*margin {
				t.Errorf("the row %q is too long", row.String())
			}
		}
		page, right := strings.Join(rows, "\n"), q.Options[1].Text[0].Text
		if !strings.Contains(page, "✓ 2 ") || !strings.Contains(page, "  "+right[:min(len(right), 10)]) {
			t.Errorf("the result does not mark the right answer %q:\n%s", right, page)
		}
	}
}
