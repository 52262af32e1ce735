package journal

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"raftviz/ui/lessons/lessonstate"
)

// Scores is the result of Score.
type Scores struct {
	// Questions has those that anybody has answered.
	Questions []*Question
	// Voters has each student of the classes, also without an answer.
	Voters []*Voter
}

// Voter is a student as the classes know them: a key, or else a place. Two places with one name are two voters.
type Voter struct {
	// Name and Key can be "".
	Name, Key string
	// Class is the ID of their last class. Places has their numbers in it.
	Class  string
	Places []int
	Marks  map[*Question]Mark

	seats []seat
}

// Mark is what a voter gets for a question.
type Mark struct {
	// Counted is the answer that counts. Late is the last one if that has come after the deadline. Each can be zero.
	Counted, Late Answer
	// Disputed is the place of an answer that would change the mark, but came after the voter had seen the result in
	// another place. It is zero for none.
	Disputed Place
}

// Place is the number of a student in a class.
type Place struct {
	Class  string
	Number int
}

// Answer is a judged choice. Choice is zero for none, and Time is zero if it is unknown.
type Answer struct {
	Choice  lessonstate.Choice
	Time    time.Time
	IsRight bool
}

// Score judges the answers of classes. For each voter and question, the answer counts that stood when they first saw the
// result, or when the deadline passed.
//
// If due is nil, no answer is late. But an answer that stood at the deadline of its class stays, as its student was told.
func Score(classes []*Class, due *time.Time) Scores {
	s := Scores{Questions: joinQuestions(classes), Voters: joinVoters(classes)}
	for _, v := range s.Voters {
		v.Marks = map[*Question]Mark{}
		for _, q := range s.Questions {
			seats := slices.Clone(v.seats)
			for i := range seats {
				seats[i].poll = q.pollIn(seats[i].class)
			}
			if m := mark(seats, due); m != (Mark{}) {
				v.Marks[q] = m
			}
		}
	}
	s.Questions = slices.DeleteFunc(s.Questions, func(q *Question) bool {
		return !slices.ContainsFunc(s.Voters, func(v *Voter) bool { return v.Marks[q].Exported().Choice != 0 })
	})
	return s
}

func joinVoters(classes []*Class) (voters []*Voter) {
	byKey := map[string]*Voter{}
	for _, c := range classes {
		for _, place := range c.listPlaces() {
			named := c.names[place]
			v := byKey[named.Key]
			if v == nil || named.Key == "" {
				v = &Voter{Key: named.Key}
				voters, byKey[named.Key] = append(voters, v), v
			}
			if v.Class != c.ID {
				v.Class, v.Places = c.ID, nil
			}
			v.Name, v.Places, v.seats = cmp.Or(named.Name, v.Name), append(v.Places, place), append(v.seats, seat{class: c, place: place})
		}
	}
	return voters
}

// listPlaces returns the sorted places that have a name or an answer.
func (c *Class) listPlaces() []int {
	places := slices.Collect(maps.Keys(c.names))
	for _, p := range c.polls {
		places = slices.AppendSeq(places, maps.Keys(p.answers))
	}
	slices.Sort(places)
	return slices.Compact(places)
}

// seat is one place of a voter at one question. poll is nil if the class has not had the question.
type seat struct {
	class *Class
	poll  *poll
	place int
}

// listAnswers returns the answers of the place. If due is nil, it leaves out the changes after the deadline of the class.
func (s seat) listAnswers(due *time.Time) []entry {
	answers := s.poll.answersOf(s.place)
	if due != nil {
		return answers
	}
	late := slices.IndexFunc(answers, func(a entry) bool { return IsLate(a.time, s.class.Due) })
	if late > 0 && answers[late-1].choice != 0 {
		return answers[:late]
	}
	return answers
}

func (s seat) judge(a entry) Answer {
	if a.choice == 0 {
		return Answer{}
	}
	return Answer{a.choice, a.time, a.choice == s.poll.right}
}

func (s seat) hasSeenBefore(at time.Time) bool {
	result, hasSeen := s.poll.seenBy(s.place)
	return hasSeen && result.time.Before(at)
}

// mark judges the places of one voter at one question.
func mark(seats []seat, due *time.Time) (m Mark) {
	var inTime []Answer
	var afterResult Answer
	for _, s := range seats {
		for _, a := range s.listAnswers(due) {
			judged := s.judge(a)
			judged.Time = a.time
			if slices.ContainsFunc(seats, func(other seat) bool { return other != s && other.hasSeenBefore(a.time) }) {
				afterResult, m.Disputed = judged, Place{s.class.ID, s.place}
			} else {
				inTime = append(inTime, judged)
			}
		}
	}
	if len(seats) > 1 { // the answers of one place are in order, whatever the clock has said
		slices.SortStableFunc(inTime, func(a, b Answer) int { return a.Time.Compare(b.Time) })
	}
	for _, a := range inTime {
		isLate := IsLate(a.Time, due)
		if a.Choice == 0 {
			a = Answer{}
		}
		if isLate {
			m.Late = a
		} else {
			m.Counted, m.Late = a, Answer{}
		}
	}
	if afterResult.IsRight == m.Counted.IsRight {
		m.Disputed = Place{}
	}
	return m
}

// IsLate reports whether a time is after the second of a deadline, which is nil for none. An unknown time is not late.
func IsLate(at time.Time, due *time.Time) bool {
	return due != nil && at.Truncate(time.Second).After(*due)
}

// Attempt is a hand-in, or the answer of one of several voters who are the same student.
type Attempt struct {
	Points int
	IsLate bool
}

// Best returns the index of the attempt that counts: the first of the punctual ones with the most points. costly is that of
// the first late attempt with the most points, if these are more. Each is -1 for none.
func Best(attempts []Attempt) (counted, costly int) {
	counted, costly = -1, -1
	for i, a := range attempts {
		if !a.IsLate && (counted < 0 || a.Points > attempts[counted].Points) {
			counted = i
		}
	}
	most := 0
	if counted >= 0 {
		most = attempts[counted].Points
	}
	for i, a := range attempts {
		if a.IsLate && a.Points > most {
			costly, most = i, a.Points
		}
	}
	return counted, costly
}
