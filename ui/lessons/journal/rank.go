package journal

import (
	"cmp"
	"slices"
)

// maxRanked is the number of voters whose orders Rank tries. It takes those with the most right answers.
const maxRanked = 6

// Rank orders the voters who have one student's name. For each question, the answer of the first one who has any counts. The
// order gives the most right answers. So a second place takes no point, and gives no second guess at each question.
func Rank(voters []*Voter, questions []*Question) []*Voter {
	voters = slices.Clone(voters)
	slices.SortStableFunc(voters, func(a, b *Voter) int { return cmp.Compare(b.countRight(questions), a.countRight(questions)) })
	tried := min(len(voters), maxRanked)
	best, _ := findBestOrder(voters[:tried], questions)
	return append(best, voters[tried:]...)
}

func findBestOrder(voters []*Voter, questions []*Question) (best []*Voter, mostRight int) {
	for i, first := range voters {
		open := slices.DeleteFunc(slices.Clone(questions), func(q *Question) bool { return first.Marks[q].Counted.Choice != 0 })
		others, right := findBestOrder(slices.Concat(voters[:i], voters[i+1:]), open)
		right += first.countRight(questions)
		if best == nil || right > mostRight {
			best, mostRight = append([]*Voter{first}, others...), right
		}
	}
	return best, mostRight
}

func (v *Voter) countRight(questions []*Question) (right int) {
	for _, q := range questions {
		if v.Marks[q].Counted.IsRight {
			right++
		}
	}
	return right
}
