package walkthrough

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/say"
)

func listPracticeLessons(language string) []*Lesson {
	return slices.DeleteFunc(slices.Clone(Own(language).Lessons), func(l *Lesson) bool { return !isPractice(l) })
}

// A step's title names its input. So neither the title nor the options tell the answer.
func TestEachInputHasTheSameOptionsAndEvenlySpreadAnswers(t *testing.T) {
	for _, l := range listPracticeLessons("en") {
		right, err := l.Answers(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		options, timesRight := map[string]string{}, map[string][]int{}
		for i, s := range l.Steps[1:] {
			texts := fmt.Sprintf("%q", say.Each(s.Question.Options, func(o Option) string { return plain(o.Text) }))
			if timesRight[s.Title] == nil {
				options[s.Title], timesRight[s.Title] = texts, make([]int, len(s.Question.Options))
			}
			if texts != options[s.Title] {
				t.Fatalf("%s, step %d has the options %s, and an earlier %q has %s", l.Name, i+2, texts, s.Title, options[s.Title])
			}
			timesRight[s.Title][right[i+1]]++
		}
		for input, counts := range timesRight {
			if slices.Min(counts) == 0 || slices.Max(counts) > slices.Min(counts)+1 {
				t.Errorf("%s: the options of %q are right %v times", l.Name, input, counts)
			}
		}
	}
}

func TestTheRealReadyDecidesEachPracticeQuestion(t *testing.T) {
	lessons := listPracticeLessons("en")
	if len(lessons) != 3 {
		t.Fatalf("there are %d practice lessons, want 3", len(lessons))
	}
	for _, l := range lessons {
		for i, s := range l.Steps[1:] {
			for _, o := range s.Question.Options {
				if want := fmt.Sprintf("ready(%d)", s.Looks.Node); !strings.Contains(o.Right, want) {
					t.Errorf("%s, step %d: %s does not read %s", l.Name, i+2, o.Right, want)
				}
			}
			if review := Own("en").Find(s.Question.Review); review == nil || isPractice(review) {
				t.Errorf("%s, step %d: review=%s is no lesson that explains it", l.Name, i+2, s.Question.Review)
			}
		}
	}
}

func TestPracticeMeansTheFirstUnfinishedPracticeLesson(t *testing.T) {
	for _, find := range []func(string, string, *Progress) (*Course, *Lesson, error){Find, FindOwn} {
		p, _ := OpenProgress("")
		for _, want := range []string{"practice-elections", "practice-replication", "practice-restarts", "practice-elections"} {
			for _, word := range []string{"practice", "Quiz"} {
				if _, l, err := find("en", word, p); err != nil || l.Name != want {
					t.Fatalf("%s does not find %s: %v", word, want, err)
				}
			}
			p.Set(Own("en").Find(want), Reached{Finished: true})
		}
	}
}

func TestAPracticeLessonTakesNoWordFromAnotherLesson(t *testing.T) {
	for _, language := range []string{"en", "zh"} {
		own := Own(language)
		others := &Course{Introduction: own.Introduction, Lessons: slices.DeleteFunc(slices.Clone(own.Lessons), isPractice)}
		for _, l := range listPracticeLessons(language) {
			for _, word := range wordsOf(l.Title + " " + l.In("en").Title) {
				if before := others.search(word); len(before) > 0 && !slices.Equal(own.search(word), before) {
					t.Errorf("%s: %q finds %s, and without the practice lessons %s", language, word, own.suggest(own.search(word)), own.suggest(before))
				}
			}
		}
	}
}

func TestReviewNeedsAName(t *testing.T) {
	_, err := Parse("a.md", frontMatter+"## A\n```question review=\nWho?\n- [x] n1\n- n2\n```\n")
	if err == nil || !strings.Contains(err.Error(), "review= needs the name of a lesson") {
		t.Errorf("the error is %v", err)
	}
}
