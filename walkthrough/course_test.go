package walkthrough

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"unicode"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func TestLessonsAreCorrectInBothLanguages(t *testing.T) {
	// Another test checks that both languages have the same commands.
	for _, language := range labtest.Sample([]string{"en", "zh"}, 2) {
		for _, l := range labtest.Sample(Own(language).All(), 4) {
			t.Run(language+"/"+l.Name, func(t *testing.T) {
				t.Parallel()
				right, err := l.RightChoices(context.Background())
				if err != nil {
					t.Fatal(err)
				}
				for i, s := range l.Steps {
					if s.Question == nil {
						continue
					}
					for n, o := range s.Question.Options {
						if isNeverWrong := n == right[i] && !s.Question.Several; isNeverWrong != (len(o.WhyNot) == 0) {
							t.Errorf("step %d: %q has the explanation %q; only a wrong answer must have one", i+1, plain(o.Text), plain(o.WhyNot))
						}
					}
				}
				if l.Language != language {
					t.Errorf("the language is %s, want %s", l.Language, language)
				}
				if l.Minutes < 5 || l.Minutes > 15 {
					t.Errorf("the lesson takes %d minutes, want 5 to 15", l.Minutes)
				}
			})
		}
	}
}

// TestRightAnswersAreEquallyOftenInEachPlace checks the order of the options for many seeds. With the seed that
// readers have, no key is the right one much more often than the others.
func TestRightAnswersAreEquallyOftenInEachPlace(t *testing.T) {
	labtest.OnlyLong(t)
	const seeds = 400
	type place struct{ options, number int }
	found, questions := map[place]int{}, map[int]int{}
	keys, all := map[int]int{}, 0
	for _, l := range ownCourse("en", readOwn).All() { // Own's lessons must not be shuffled
		right, err := l.RightChoices(context.Background())
		if err != nil {
			t.Fatal(err)
		}
		conditions := map[int]string{}
		for i, s := range l.Steps {
			if s.Question != nil && !s.Question.Several {
				if q := s.Question; !q.ordered && !q.numeric() {
					conditions[i] = q.Options[right[i]].Right
					questions[len(q.Options)]++
				}
				keys[right[i]]++
				all++
			}
		}
		for seed := range seeds {
			l.shuffle(seed)
			for i, condition := range conditions {
				options := l.Steps[i].Question.Options
				found[place{len(options), slices.IndexFunc(options, func(o Option) bool { return o.Right == condition })}]++
			}
		}
	}
	for options, n := range questions {
		for number := range options {
			share := float64(found[place{options, number}]) / float64(n*seeds)
			if want := 1 / float64(options); math.Abs(share-want) > 0.05 {
				t.Errorf("of %d options, number %d is right in %.2f of the cases, want %.2f", options, number+1, share, want)
			}
		}
	}
	for number, n := range keys {
		if n > all*45/100 {
			t.Errorf("the key %d answers %d of %d questions", number+1, n, all)
		}
	}
}

func TestLessonsDifferOnlyInTheirText(t *testing.T) {
	english, chinese := Own("en"), Own("zh")
	if len(english.All()) != courseLessons || len(chinese.All()) != courseLessons {
		t.Fatalf("there are %d English and %d Chinese lessons, want %d", len(english.All()), len(chinese.All()), courseLessons)
	}
	for i, en := range english.All() {
		zh := chinese.All()[i]
		if en.Name != zh.Name || en.Minutes != zh.Minutes || !slices.Equal(en.Needs, zh.Needs) {
			t.Errorf("lesson %d is %s (%d minutes, needs %v) in English and %s (%d minutes, needs %v) in Chinese", i, en.Name, en.Minutes, en.Needs, zh.Name, zh.Minutes, zh.Needs)
		}
		if a, b := withoutText(en), withoutText(zh); !slices.Equal(a, b) {
			for j := range min(len(a), len(b)) {
				if a[j] != b[j] {
					t.Errorf("%s: English has %q, Chinese %q", en.Name, a[j], b[j])
					break
				}
			}
		}
		if !slices.ContainsFunc([]rune(zh.Title), func(r rune) bool { return unicode.Is(unicode.Han, r) }) {
			t.Errorf("%s: the title in Chinese is %q", zh.Name, zh.Title)
		}
		for j, s := range zh.Steps {
			if (s.Notes == "") != (en.Steps[j].Notes == "") {
				t.Errorf("%s: step %d has notes in only one language", zh.Name, j+1)
			}
		}
	}
}

// courseLessons is the number of lessons in the course.
const courseLessons = 26

// withoutText returns all parts of a lesson that are not text.
func withoutText(l *Lesson) []string {
	all := []string{l.Cluster.Command.String()}
	for _, s := range l.Steps {
		all = append(all, fmt.Sprintf("step %s of n%d, detail %d, setup %d", s.Looks.View, s.Looks.Node, s.Looks.Detail, s.setup))
		if s.Looks.Zoom {
			all = append(all, "zoom")
		}
		marks := say.Each(slices.Concat(s.Marks(false), s.Marks(true)), Mark.String)
		slices.Sort(marks)
		all = append(all, fmt.Sprintf("marks %v, shows commands %t", marks, s.ShowsCommands()))
		for _, line := range s.Lines {
			all = append(all, line.Command.String())
		}
		if t := s.Task; t != nil {
			all = append(all, fmt.Sprint(t.Limits, t.Checks, t.Always, len(t.Hints), t.hintsDone))
		}
		if s.Question != nil {
			all = append(all, fmt.Sprint("review ", s.Question.Review, s.Question.ReviewStep, s.Question.Several))
			for _, o := range s.Question.Options {
				all = append(all, o.Right)
			}
		}
	}
	return all
}

func TestLessonsComeAfterThoseThatTheyNeed(t *testing.T) {
	c := Own("en")
	for i, l := range c.Lessons {
		for _, need := range l.Needs {
			if at := slices.IndexFunc(c.Lessons, func(o *Lesson) bool { return o.Name == need }); at < 0 || at >= i {
				t.Errorf("%s is lesson %d and needs %s, which is lesson %d (0: it does not exist)", l.Name, i+1, need, at+1)
			}
		}
		if c.Find(l.Name) != l || c.Find(fmt.Sprint(i+1)) != l {
			t.Errorf("Find does not return %s for its name and its number", l.Name)
		}
	}
	if c.After(c.Lessons[0]) != c.Lessons[1] || c.After(c.Lessons[len(c.Lessons)-1]) != nil {
		t.Error("After does not return the next lesson, or returns one after the last")
	}
}

func TestTheIntroductionComesFirstAndChangesNoNumber(t *testing.T) {
	c := Own("en")
	first, tour := c.Find("five-minutes"), c.Find("tour")
	if c.All()[0] != first || c.Find("0") != first || c.Number(first) != 0 || c.After(first) != tour {
		t.Errorf("five-minutes is not lesson 0, before the tour: %s", c.Names())
	}
	if c.Lessons[0] != tour || c.Number(tour) != 1 || c.Find("19").Name != "async" {
		t.Errorf("the released lessons have other numbers: %s", c.Names())
	}
	if folder := (&Course{Lessons: c.Lessons}); folder.Find("0") != nil || len(folder.All()) != len(c.Lessons) {
		t.Error("a course without an introduction has a lesson 0")
	}
}

// BenchmarkCheck runs lessons without a screen.
func BenchmarkCheck(b *testing.B) {
	for _, l := range Own("en").All() {
		b.Run(l.Name, func(b *testing.B) {
			for b.Loop() {
				if err := l.Check(context.Background()); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
	b.Run("all", func(b *testing.B) {
		for b.Loop() {
			for _, l := range Own("en").All() {
				if err := l.Check(context.Background()); err != nil {
					b.Fatal(err)
				}
			}
		}
	})
}

func TestEachLessonIsInOneGroupAfterThoseThatItNeeds(t *testing.T) {
	c := Own("en")
	var names []string
	for _, g := range Groups {
		for _, name := range g.Names {
			for _, need := range c.Find(name).Needs {
				if !slices.Contains(names, need) {
					t.Errorf("%s comes before %s, which it needs", name, need)
				}
			}
			names = append(names, name)
		}
	}
	want := say.Each(c.All(), func(l *Lesson) string { return l.Name })
	if !slices.Equal(slices.Sorted(slices.Values(names)), slices.Sorted(slices.Values(want))) {
		t.Errorf("the groups have %v, want each of %v once", names, want)
	}
}

func TestAWordOfItsTitleFindsALesson(t *testing.T) {
	for _, find := range []func(string, string, *Progress) (*Course, *Lesson, error){Find, FindOwn} {
		for _, c := range []struct{ language, word, want string }{
			{"en", "partition", "minority"}, {"en", "Partitions", "minority"}, {"en", "linearizable", "reads"}, {"en", "figure 8", "figure8"},
			{"en", "Election", "election"}, {"en", "read", "reads"}, {"en", "snapshots", "snapshot"},
			{"zh", "partition", "minority"}, {"zh", "分区", "minority"},
		} {
			if course, l, err := find(c.language, c.word, nil); err != nil || l != Own(c.language).Find(c.want) || course == nil {
				t.Errorf("%s: %q does not find %s: %v", c.language, c.word, c.want, err)
			}
		}
		for word, want := range map[string]string{
			"put": "did you mean shape (One PUT, three stores) or clients (A put without an answer)?",
			"art": "lessons are five-minutes, ",
			"99":  "lessons are five-minutes, ",
			"":    "lessons are five-minutes, ",
		} {
			if _, _, err := find("en", word, nil); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%q has the error %v, want %q", word, err, want)
			}
		}
	}
}
