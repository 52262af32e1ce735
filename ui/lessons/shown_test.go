package lessons

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// testdata/shown.txt lists the facts that the pictures of some lessons have. It is no golden file, so -update cannot change
// it. A new drawing must keep each fact. Change a line only together with its page. A minus marks a fact for which
// the frames leave no room.

// pictureFact matches a fact of a picture: a role, a term, a position, a pair, a message, a field, a stage, a call or a count.
var pictureFact = regexp.MustCompile(strings.Join([]string{
	`★ leader|\bcandidate|\bfollower|\blearner|\bcrashed|cut off|\bconflict|not saved|on disk|MemoryStorage|\bclient|\btimer`,
	`\b(term|tick|commit|applied) \d+|\b\d+ of \d+|needs \d+ more|\b(match|next|vote)\b`,
	`\b\d+/\d+|\b[a-z]+=\w+|Msg[A-Z]\w+|Ready #\d+`, fieldName, stageName, `\b\w+\(`,
}, "|"))

// shortTerm matches a term in the timeline that has no room for the word.
var shortTerm = regexp.MustCompile(`[ ━●★✗](\d+)[━●★✗]`)

// factsOfPicture returns the facts that a screen has outside the lesson's text and the keys.
func factsOfPicture(s *lessonScreen) []string {
	l := s.M.Layout()
	var picture strings.Builder
	for y, row := range strings.Split(s.M.View(), "\n")[:l.Keys.Y] {
		if l.Lesson.Y <= y && y < l.Lesson.Bottom() {
			end := l.Lesson.Right()
			if y == l.Clock.Y {
				end = min(end, l.Clock.X)
			}
			row = string([]rune(row)[end:])
		}
		picture.WriteString(row + "\n")
	}
	text := strings.ReplaceAll(picture.String(), "── Tick ", "── tick ")
	text = shortTerm.ReplaceAllString(text, " term $1 ")
	return slices.Compact(slices.Sorted(slices.Values(pictureFact.FindAllString(text, -1))))
}

// visitPictures calls visit for each page of a lesson after its commands, as a reader and a class see it.
func visitPictures(t *testing.T, lesson string, visit func(page string, s *lessonScreen)) {
	l := walkthrough.OwnLesson("en", lesson)
	progress, _ := walkthrough.OpenProgress("")
	reader := openWith(t, 80, 24, Walk{Lesson: l, Progress: progress}, screen.Appearance{NoMotion: true})
	for kind, s := range map[string]*lessonScreen{"page": reader, "slide": present(t, 80, 24, l)} {
		for step := range l.Steps {
			s.goTo(lessonstate.Position{Step: step, Ran: true})
			for _, size := range [][2]int{{80, 24}, {120, 35}} {
				s.Resize(size[0], size[1])
				visit(fmt.Sprintf("%s %d %s %dx%d", lesson, step+1, kind, size[0], size[1]), s)
			}
		}
	}
}

func TestWhatALessonShows(t *testing.T) {
	text, err := os.ReadFile("testdata/shown.txt")
	if err != nil {
		t.Fatal(err)
	}
	wanted := map[string][]string{}
	var lessons []string
	for line := range strings.Lines(string(text)) {
		page, facts, _ := strings.Cut(strings.TrimSpace(line), ": ")
		wanted[page] = strings.Split(facts, ", ")
		lessons = append(lessons, strings.Fields(page)[0])
	}
	for _, lesson := range labtest.Sample(slices.Compact(lessons), 7) {
		visitPictures(t, lesson, func(page string, s *lessonScreen) {
			has := factsOfPicture(s)
			wrong := slices.DeleteFunc(wanted[page], func(line string) bool {
				fact, isLost := strings.CutPrefix(line, "-")
				return slices.Contains(has, fact) != isLost
			})
			if len(wrong) > 0 {
				s.failf("%s lacks %q, or has those with a minus", page, wrong)
			}
		})
	}
}
