package lessonstate

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// recommendAfter returns the rows at the end of a lesson, for a reader who has finished some others.
func recommendAfter(name string, finished ...string) string {
	course := walkthrough.Own("en")
	progress, _ := walkthrough.OpenProgress("")
	for _, other := range finished {
		progress.Set(course.Find(other), walkthrough.Reached{Finished: true})
	}
	w := New(course.Find(name), progress, course, nil)
	w.Step = len(w.Lesson.Steps)
	return strings.Join(w.Shown(lang.English, false).Recommended, "\n")
}

func TestTheEndRecommendsOnlyPracticeThatTheReaderCanDo(t *testing.T) {
	t.Parallel()
	var finished []string
	recommendations := 0
	for _, group := range walkthrough.Groups {
		for _, name := range group.Names {
			end := recommendAfter(name, finished...)
			finished = append(finished, name)
			for _, named := range regexp.MustCompile(`:walk (\S+)`).FindAllStringSubmatch(end, -1) {
				recommendations++
				for _, need := range walkthrough.OwnLesson("en", named[1]).Needs {
					if !slices.Contains(finished, need) {
						t.Errorf("%s recommends %s, which needs %s", name, named[1], need)
					}
				}
			}
		}
	}
	if recommendations < 3 {
		t.Errorf("the course has %d recommendations, want one for each practice lesson", recommendations)
	}
}

func TestTheEndSaysWhatTheNextLessonAlsoNeeds(t *testing.T) {
	t.Parallel()
	equal(t, "before the next lesson, take minority", recommendAfter("members"))
	equal(t, "", recommendAfter("members", "minority"))
	equal(t, "", recommendAfter("members", "reads")) // it needs minority too
	equal(t, "before the next lesson, take replication, figure8", recommendAfter("prevote", "ready"))
}

func TestTheEndDoesNotGuessWhatAnAudienceLacks(t *testing.T) {
	t.Parallel()
	progress, _ := walkthrough.OpenProgress("")
	w := New(walkthrough.OwnLesson("en", "members"), progress, walkthrough.Own("en"), nil)
	equal(t, "minority", strings.Join(w.findNeedsOfNext(), " "))
	w.HasClass = true
	equal(t, "", strings.Join(w.findNeedsOfNext(), " "))
	w.HasClass, w.Presents = false, &walkthrough.Presentation{}
	equal(t, "", strings.Join(w.findNeedsOfNext(), " "))
}

func TestALessonOfAFolderCanNeedItselfOrAnUnknownOne(t *testing.T) {
	t.Parallel()
	a := &walkthrough.Lesson{Name: "a", Needs: []string{"b", "nowhere"}}
	b := &walkthrough.Lesson{Name: "b", Needs: []string{"a", "b"}}
	progress, _ := walkthrough.OpenProgress("")
	missing := FindMissing(&walkthrough.Course{Lessons: []*walkthrough.Lesson{a, b}}, b, progress)
	if !slices.Equal(missing, []*walkthrough.Lesson{a}) {
		t.Errorf("b lacks %d lessons, want only a", len(missing))
	}
}
