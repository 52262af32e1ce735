package lessonstate

import "raftviz/ui/lang"

// Sheet has the data from which a reader's score in a lesson is computed. Both maps are by step, and have no zero choice.
type Sheet struct {
	// Right has the right answer to each question that was asked.
	Right   map[int]Choice
	Answers map[int]Choice
}

// Count returns the numbers of right answers, and of all answers to the questions that were asked.
func (s Sheet) Count() (right, answered int) {
	for step, want := range s.Right {
		if s.Answers[step] == want {
			right++
		}
		if s.Answers[step] != 0 {
			answered++
		}
	}
	return right, answered
}

// DescribeInClass returns the score out of the questions that were asked, so that skipping does not pay. It is "" without any.
func (s Sheet) DescribeInClass(in lang.Language) string {
	if len(s.Right) == 0 {
		return ""
	}
	right, answered := s.Count()
	return in.F("%d of %d questions answered right", right, len(s.Right)) + Skipped(in, len(s.Right)-answered)
}

// describeAlone returns the score out of the answers, because a reader can leave out a part of the lesson. It is "" without any.
func (s Sheet) describeAlone(in lang.Language) string {
	right, answered := s.Count()
	if answered == 0 {
		return ""
	}
	return in.F("%d of %d questions answered right", right, answered) + Skipped(in, len(s.Right)-answered)
}

// Skipped returns the end of a score that leaves out so many questions, "" for none.
func Skipped(in lang.Language, questions int) string {
	if questions <= 0 {
		return ""
	}
	return in.F(", %d skipped", questions)
}

// Sheet returns the reader's answers. Outside a class, each question that has run counts as asked. An answer counts only
// after the reader has seen its result, because a score would tell them whether to change it.
func (w *Walk) Sheet() Sheet {
	if w.Asked != nil {
		return Sheet{w.Asked, w.Answers}
	}
	right := map[int]Choice{}
	for step, result := range w.Done {
		if result.Right != 0 && (w.Answers[step] == 0 || w.Passed(step)) {
			right[step] = result.Right
		}
	}
	return Sheet{right, w.Answers}
}

// describeScore returns the score for the last page, "" for none.
func (w *Walk) describeScore(in lang.Language) string {
	switch {
	case w.Asked == nil:
		return w.Sheet().describeAlone(in)
	case w.isFollower():
		return w.Sheet().DescribeInClass(in)
	}
	return in.F("with your second try: %s", w.Sheet().DescribeInClass(in))
}

// IsMissed reports whether the reader has answered the question of a step wrongly. In a class, a skipped one counts too.
func (w *Walk) IsMissed(step int) bool {
	if w.Asked != nil {
		return w.Asked[step] != 0 && w.Answers[step] != w.Asked[step]
	}
	chosen := w.Answers[step]
	isJudged := step < len(w.Done) && w.Done[step].unsolved == 0
	return isJudged && chosen != 0 && chosen != w.Done[step].Right && w.Passed(step)
}
