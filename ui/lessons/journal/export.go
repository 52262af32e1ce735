package journal

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"raftviz/cluster/grade"
)

// Heading returns a text such as "election 4: Who wins?".
func (q *Question) Heading() string {
	heading := fmt.Sprint(q.Name, " ", q.Step.Step+1)
	if q.Title != "" {
		heading += ": " + q.Title
	}
	return heading
}

// Exported returns the answer that an export has: the one that counts, or else the late one.
func (m Mark) Exported() Answer { return cmp.Or(m.Counted, m.Late) }

// Export returns the scores of one class as a table for a spreadsheet, with a row for each voter.
func (s Scores) Export() [][]string {
	headings, ofTimes, outOf := []string{"student", "place"}, []string{"score", "out of", "key"}, 0
	for _, q := range s.Questions {
		title := grade.AsText(q.Heading())
		headings = append(headings, fmt.Sprintf("%s (right: %s)", title, cmp.Or(FormatChoice(q.Right), "unknown")))
		ofTimes = append(ofTimes, title+" (time)")
		if q.Right != 0 {
			outOf++
		}
	}
	rows := [][]string{append(headings, ofTimes...)}
	for _, v := range s.Voters {
		choices, times, score := make([]string, len(s.Questions)), make([]string, len(s.Questions)), 0
		for i, q := range s.Questions {
			a := v.Marks[q].Exported()
			choices[i] = FormatChoice(a.Choice)
			if !a.Time.IsZero() {
				times[i] = a.Time.Format(time.RFC3339)
			}
			if v.Marks[q].Counted.IsRight {
				score++
			}
		}
		who := []string{grade.AsText(v.Name), strconv.Itoa(v.Places[0])}
		rows = append(rows, slices.Concat(who, choices, []string{strconv.Itoa(score), strconv.Itoa(outOf), v.Key}, times))
	}
	return rows
}
