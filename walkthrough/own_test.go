package walkthrough

import (
	"strconv"
	"testing"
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
