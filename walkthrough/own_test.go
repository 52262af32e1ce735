package walkthrough

import (
	"fmt"
	"strconv"
	"testing"

	"raftviz/cluster/say"
)

func TestOneLessonIsTheSameAsInTheWholeCourse(t *testing.T) {
	names := []string{"", "-1", "99", "elektion", "03-election", "election.md"}
	for number, l := range Own("en").All() {
		names = append(names, l.Name, strconv.Itoa(number))
	}
	for _, language := range []string{"en", "zh", "xx"} {
		for _, name := range names {
			if got, want := OwnLesson(language, name), Own(language).Find(name); got != want {
				t.Errorf("%s in %s: got the lesson %p, want %p", name, language, got, want)
			}
		}
	}
	if l := OwnLesson("zh", "3"); l == nil || l.Name != "election" || l.Language != "zh" || len(l.Steps) == 0 {
		t.Errorf("lesson 3 in zh is %+v, want election with its steps", l)
	}
}

func TestTheIndexSaysWhatTheLessonsSay(t *testing.T) {
	t.Parallel()
	for _, language := range []string{"en", "zh"} {
		index := OwnIndex(language)
		for i, l := range Own(language).All() {
			head := index.All()[i]
			describe := func(l *Lesson) string {
				reviews := say.Each(index.All(), func(other *Lesson) bool { return l.Reviews(other.Name) })
				return fmt.Sprint(l.Key(), l.Title, l.Language, l.Minutes, l.Needs, l.CountTasks(), index.Number(l), reviews)
			}
			if describe(head) != describe(l) || head.Read() != l || head.Steps != nil {
				t.Errorf("the index has %s, and the lesson %s", describe(head), describe(l))
			}
		}
	}
}
