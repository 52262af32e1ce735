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
		right, err := l.RightChoices(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		options, timesRight := map[string]string{}, map[string][]int{}
		for i, s := range l.Steps[1:] {
			if s.Question.Several {
				continue
			}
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
		}
	}
}

func TestAThirdOfThePracticeAsksForTheWholeReadyWithTheSameBoxes(t *testing.T) {
	whole, all := 0, 0
	for _, l := range listPracticeLessons("en") {
		right, err := l.RightChoices(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		boxes, answers := map[string]bool{}, map[int]bool{}
		for i, s := range l.Steps {
			if s.Question != nil && s.Question.Several {
				boxes[fmt.Sprint(say.Each(s.Question.Options, func(o Option) string { return plain(o.Text) }))], answers[right[i]] = true, true
				whole++
			}
		}
		if len(boxes) != 1 || len(answers) < 3 {
			t.Errorf("%s has %d different answers, and the boxes %v", l.Name, len(answers), boxes)
		}
		all += l.Questions()
	}
	if share := 100 * whole / all; share < 30 || share > 40 {
		t.Errorf("%d of %d questions ask for the whole Ready", whole, all)
	}
}

// reviewedRules has words of the rule for which the practice sends a reader to a step.
var reviewedRules = map[string]string{
	"election 3": "within its timeout becomes a candidate", "election 4": "its new term, its vote", "election 5": "when a quorum has voted",
	"election 6": "appends a no-op entry", "election 7": "sends heartbeats at each tick", "election 11": "compares the logs",
	"rules 3": "has voted for n1, so it refuses", "clients 1": "forwards the proposal", "minority 11": "refuses a proposal",
	"shape 4": "one entry to save", "shape 5": "saves an entry", "shape 6": "when a majority of the nodes has it",
	"ready 3": "SoftState has", "ready 5": "MustSync is true", "ready 6": "new commit index", "ready 9": "a HardState with commit",
	"ready 10": "replaced all entries", "replication 3": "accepts the message only if", "replication 4": "accepts 2/4",
	"replication 7": "lacks the entry before", "replication 9": "RejectHint", "replication 10": "deletes its own entry",
	"figure8 6": "milk has term 2", "snapshot 4": "loaded the snapshot", "members 2": "when the entry is applied",
	"members 8": "applied the previous one", "crash 4": "lost commit index", "crash 5": "has commit index 5", "crash 7": "commit index again",
}

func TestEachReviewOfThePracticeIsAStepThatHasItsRule(t *testing.T) {
	for _, l := range listPracticeLessons("en") {
		for i, s := range l.Steps[1:] {
			if s.Question.Review == "" {
				continue // no lesson teaches its rule
			}
			place := fmt.Sprint(s.Question.Review, " ", s.Question.ReviewStep)
			if reviewedRules[place] == "" {
				t.Fatalf("%s, step %d: the rule of %s is unknown", l.Name, i+2, place)
			}
			step := OwnLesson("en", s.Question.Review).Steps[s.Question.ReviewStep-1]
			blocks := slices.Concat(step.Before, step.After)
			if q := step.Question; q != nil {
				blocks = slices.Concat(blocks, q.Explanation, []Block{{Spans: q.Text}})
			}
			if text := strings.Join(strings.Fields(fmt.Sprint(blocks)), " "); !strings.Contains(text, reviewedRules[place]) {
				t.Errorf("%s, step %d: %s does not say %q: %s", l.Name, i+2, place, reviewedRules[place], text)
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
