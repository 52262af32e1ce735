package walkthrough

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// This file checks that the plans in docs/teaching.md, and the advice in the lessons, can be followed.

// A meeting takes 90 minutes, and the students need 5 of them to connect.
const meetingMinutes, connectMinutes = 90, 5

// classMinutes returns how long a class needs for a lesson: one and a half times as long as a reader.
func classMinutes(l *Lesson) int { return (3*l.Minutes + 1) / 2 }

// findLessons returns the lessons whose names a text has in backquotes.
func findLessons(t *testing.T, text string) (lessons []*Lesson) {
	t.Helper()
	for _, name := range regexp.MustCompile("`([^`]+)`").FindAllStringSubmatch(text, -1) {
		l := OwnLesson("en", name[1])
		if l == nil {
			t.Fatalf("there is no lesson %s", name[1])
		}
		lessons = append(lessons, l)
	}
	return lessons
}

// readPlan returns the first two cells of each row of the table below a heading.
func readPlan(t *testing.T, heading string) (numbers []int, lessons [][]*Lesson) {
	t.Helper()
	_, section, _ := strings.Cut(page(t, "teaching.md"), "\n### "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n#")
	for _, row := range regexp.MustCompile(`(?m)^\| (\d+) \|([^|]*)\|`).FindAllStringSubmatch(section, -1) {
		n, _ := strconv.Atoi(row[1])
		numbers, lessons = append(numbers, n), append(lessons, findLessons(t, row[2]))
	}
	return numbers, lessons
}

// checkOrder reports each lesson that comes twice, or before one that it needs.
func checkOrder(t *testing.T, lessons []*Lesson) {
	t.Helper()
	var known []string
	for _, l := range lessons {
		for _, need := range l.Needs {
			if !slices.Contains(known, need) {
				t.Errorf("%s comes before %s, which it needs", l.Name, need)
			}
		}
		if slices.Contains(known, l.Name) {
			t.Errorf("%s comes twice", l.Name)
		}
		known = append(known, l.Name)
	}
}

func TestThePlanForOneMeetingHasTheMinutesAndVotesOfItsLessons(t *testing.T) {
	minutes, rows := readPlan(t, "One meeting")
	total, votes := 0, 0
	for i, lessons := range rows {
		total += minutes[i]
		for _, l := range lessons {
			votes += l.Questions()
			if minutes[i] != classMinutes(l) {
				t.Errorf("%s has %d minutes, want %d", l.Name, minutes[i], classMinutes(l))
			}
		}
	}
	if total != meetingMinutes {
		t.Errorf("the meeting takes %d minutes, want %d", total, meetingMinutes)
	}
	if want := "votes on " + strconv.Itoa(votes) + " questions"; votes == 0 || !strings.Contains(page(t, "teaching.md"), want) {
		t.Errorf("the plan does not say %q", want)
	}
	all := slices.Concat(rows...)
	checkOrder(t, all)
	for _, l := range findLessons(t, "`five-minutes` `election` `ready`") {
		if !slices.Contains(all, l) {
			t.Errorf("the meeting lacks %s", l.Name)
		}
	}
}

func TestThePlansForSeveralMeetingsFitTheirLessons(t *testing.T) {
	_, six := readPlan(t, "Six meetings")
	if len(six) != 6 {
		t.Fatalf("the plan has %d meetings", len(six))
	}
	_, third, _ := strings.Cut(page(t, "teaching.md"), "For three meetings, take the first two")
	third, _, _ = strings.Cut(third, ".")
	for name, meetings := range map[string][][]*Lesson{"three": {six[0], six[1], findLessons(t, third)}, "six": six} {
		t.Run(name, func(t *testing.T) {
			checkOrder(t, slices.Concat(meetings...))
			for i, lessons := range meetings {
				total := connectMinutes
				for _, l := range lessons {
					total += classMinutes(l)
				}
				if total > meetingMinutes || total < meetingMinutes*2/3 {
					t.Errorf("meeting %d takes %d of %d minutes", i+1, total, meetingMinutes)
				}
			}
		})
	}
}

// advice matches the lesson that a text tells the reader to take next. :quiz opens a practice lesson.
var advice = regexp.MustCompile(`(?:[Nn]ext\s+lesson,|[Tt]ake\s+the\s+lessons?|下一课|学习)\s+\*\*([a-z0-9-]+)\*\*|:walk ([a-z0-9-]+)|:(quiz)`)

func TestNoTextRecommendsALessonThatNeedsALaterOne(t *testing.T) {
	for _, language := range []string{"en", "zh"} {
		var read []string
		for _, group := range Groups {
			for _, name := range group.Names {
				read = append(read, name)
				for _, found := range advice.FindAllStringSubmatch(OwnLesson(language, name).Source(), -1) {
					_, advised, err := FindOwn(language, found[1]+found[2]+found[3], nil)
					if err != nil {
						t.Fatalf("%s/%s: %v", language, name, err)
					}
					isUnread := func(need string) bool { return !slices.Contains(read, need) }
					if i := slices.IndexFunc(advised.Needs, isUnread); i >= 0 {
						t.Errorf("%s/%s recommends %s, which needs %s", language, name, advised.Name, advised.Needs[i])
					}
				}
			}
		}
	}
}
