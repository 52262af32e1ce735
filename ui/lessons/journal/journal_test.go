package journal

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/unicode"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

var first = Step{"quiz", 0}

func minute(n int) time.Time { return time.Date(2027, 3, 21, 12, n, 0, 0, time.UTC) }

// classOf returns a class whose first question has the right answer 1. Each word of the story is an event, one minute
// after the last: "2=1" is place 2 with the option 1, "2!" shows it the result, "!" shows that to all, "2>1" gives place 2
// to place 1, "2@k" gives it a key, "due" announces this minute as the deadline, and "." waits.
func classOf(id, story string) *Class {
	c := NewClass(id)
	c.Append(first.Event(RightAnswer, 0, lessonstate.ChoiceOf(0)))
	for i, word := range strings.Fields(story) {
		e := Event{Time: minute(i), Lesson: first.Lesson, Step: 1, Place: int(word[0] - '0')}
		switch {
		case word == ".":
			continue
		case word == "due":
			e = Event{Time: e.Time, Kind: DeadlineSet, Due: e.Time}
		case word == "!":
			e.Kind, e.Place = ResultShown, 0
		case word[1] == '!':
			e.Kind = ResultShown
		case word[1] == '=':
			e.Kind, e.Choice = Answered, word[2:]
		case word[1] == '@':
			e = Event{Time: e.Time, Kind: Named, Place: e.Place, Key: word[2:]}
		default:
			e = Event{Time: e.Time, Kind: Merged, From: e.Place, Place: int(word[2] - '0')}
		}
		c.Append(e)
	}
	return c
}

// describe returns the counted answer of each voter, then "/" and a late one, and "?" for a dispute.
func describe(s Scores) string {
	var words []string
	for _, v := range s.Voters {
		for _, q := range s.Questions {
			m, word := v.Marks[q], "-"
			if m.Counted.Choice != 0 {
				word = FormatChoice(m.Counted.Choice)
			}
			if m.Late.Choice != 0 {
				word += "/" + FormatChoice(m.Late.Choice)
			}
			if m.Disputed != (Place{}) {
				word += "?"
			}
			words = append(words, word)
		}
	}
	return strings.Join(words, " ")
}

func TestTheAnswerCountsThatStoodAtTheResultOrTheDeadline(t *testing.T) {
	const none = -1
	for name, tt := range map[string]struct {
		// classes has their stories, separated by "|".
		classes string
		due     int
		want    string
	}{
		"a change":                               {"1=2 1=1", none, "1"},
		"an answer that is taken back":           {"1=1 2=2 1=", none, "- 2"},
		"the only one is taken back":             {"1=1 1=", none, ""},
		"a change after the class's result":      {"1=2 ! 1=1 2=1", none, "2"},
		"a change after the own result":          {"1=2 1! 1=1 2=1", none, "2 1"},
		"a late change":                          {"1=1 1=2", 0, "1/2"},
		"a late withdrawal":                      {"1=1 1=", 0, "1"},
		"only a late answer":                     {". 1=1", 0, "-/1"},
		"a deadline that only the class has":     {"1=1 due 1=2 2=1", none, "1 1"},
		"a later deadline than the class's":      {"1=1 due 1=2", 5, "2"},
		"two places without keys":                {"1=2 1! 2=1", none, "2 1"},
		"merged places":                          {"1=2 2=1 1>2", none, "1"},
		"merged after a result":                  {"1=2 1! 2=1 1>2 2=3", none, "2"},
		"merged, and late in the second place":   {"1=1 2=2 1>2", 0, "1/2"},
		"a given place answers again":            {"1=1 2=1 1>2 1=3", none, "3"},
		"a key in a second class":                {"1@k 1=2 ! | . . . 2@k 2=1", none, "2?"},
		"the same, in the other order":           {". . . 2@k 2=1 | 1@k 1=2 !", none, "2?"},
		"a first class without a result":         {"1@k 1=2 | . . . 1@k 1=1", none, "1"},
		"absent from the first class":            {"1@k 2=2 ! | . . . 1@k 1=1", none, "1 2"},
		"the own result without an answer":       {"1@k 1! 2=2 | . . . 1@k 1=1", none, "-? 2"},
		"present in the first class":             {"1@k 2=2 ! 1! | . . . . 1@k 1=1", none, "-? 2"},
		"the same number of a place, other keys": {"1@a 1=2 ! | . . . 1@b 1=1", none, "2 1"},
	} {
		var classes []*Class
		for i, story := range strings.Split(tt.classes, "|") {
			classes = append(classes, classOf(fmt.Sprint(i), story))
		}
		due := new(minute(tt.due))
		if tt.due == none {
			due = nil
		}
		if got := describe(Score(classes, due)); got != tt.want {
			t.Errorf("%s: the marks are %q, want %q", name, got, tt.want)
		}
	}
}

func TestTheSecondOfTheDeadlineIsPunctual(t *testing.T) {
	due := minute(0)
	if IsLate(due.Add(999*time.Millisecond), &due) || !IsLate(due.Add(time.Second), &due) || IsLate(time.Time{}, &due) {
		t.Error("only the second after the deadline must be late")
	}
}

func TestAClockThatIsSetBackKeepsTheOrder(t *testing.T) {
	events := classOf("a", "1=2 1=1 !").Events
	events[2].Time, events[3].Time = minute(-5), minute(-9)
	if got := describe(Score(Replay(events), nil)); got != "1" {
		t.Errorf("the marks are %q, want the last answer", got)
	}
}

func TestCopiesOfEventsInAnyOrderGiveTheSameClass(t *testing.T) {
	events := classOf("a", "1=2 2=1 1=1 ! 2=2").Events
	mixed := slices.Concat(events[2:], events)
	slices.Reverse(mixed)
	if classes := Replay(mixed); len(classes) != 1 || len(classes[0].Events) != len(events) || describe(Score(classes, nil)) != "1 1" {
		t.Errorf("the classes are %+v", classes)
	}
}

func versionWith(t *testing.T, steps ...string) Event {
	l, err := walkthrough.Parse("quiz.md", "+++\ntitle = 'T'\nlang = 'en'\nminutes = 1\n+++\n"+strings.Join(steps, ""))
	if err != nil {
		t.Fatal(err)
	}
	return Event{Kind: LessonVersion, Lesson: "quiz", Name: "quiz", Outline: lessonstate.OutlineOf(l)}
}

const (
	intro    = "## Hello\nText.\n"
	who      = "## Who?\n```question ordered\nWho?\n- [x] a\n- b\n```\n"
	reversed = "## Who?\n```question ordered\nWho?\n- b\n- [x] a\n```\n"
	replaced = "## Why?\n```question ordered\nWhy?\n- [x] c\n- d\n- e\n```\n"
)

// classWith returns a class with the right answer of place 1, in a step of a lesson.
func classWith(id string, version Event, step int, option int) *Class {
	c, s := NewClass(id), Step{"quiz", step}
	c.Append(version)
	c.Append(s.Event(RightAnswer, 0, lessonstate.ChoiceOf(option)))
	c.Append(s.Event(Answered, 1, lessonstate.ChoiceOf(option)))
	return c
}

func TestAnAnswerFollowsItsQuestionThroughAnEdit(t *testing.T) {
	c := classWith("a", versionWith(t, who), 0, 0)
	c.Append(versionWith(t, intro, reversed))
	if a := c.Answer(Step{"quiz", 1}, 1); FormatChoice(a.Choice) != "2" || !a.IsRight {
		t.Errorf("the answer is %+v, want the right option 2", a)
	}
	c.Append(versionWith(t, intro, replaced))
	if want := []DroppedAnswer{{1, 1, "Who?", 5}}; !slices.Equal(c.ListDropped(), want) || len(Score([]*Class{c}, nil).Questions) != 0 {
		t.Errorf("the dropped answers are %v, want %v, and no question", c.ListDropped(), want)
	}
	c.Append(versionWith(t, who))
	if a := c.Answer(first, 1); FormatChoice(a.Choice) != "1" || !a.IsRight || c.ListDropped() != nil {
		t.Errorf("when the question returns, the answer is %+v, want the right option 1", a)
	}
}

func TestAMovedCheckCorrectsTheRightAnswer(t *testing.T) {
	for step, want := range map[string]string{
		who: "1", reversed: "1", replaced: "1",
		"## Who?\n```question ordered\nWho?\n- a\n- [x] b\n```\n": "2",
		"## Who?\n```question ordered\nWho?\n- [x] b\n- a\n```\n": "2",
	} {
		c := classWith("a", versionWith(t, who), 0, 0)
		corrected, changed := c.CorrectRightAnswers("quiz", versionWith(t, intro, step).Outline)
		if got := FormatChoice(c.Right(first)); got != want || (corrected != nil) != (want != "1") {
			t.Errorf("the right answer is %s, and %v is corrected, for\n%s", got, corrected, step)
		}
		if (changed != nil) != (step == replaced) {
			t.Errorf("%v has changed in\n%s", changed, step)
		}
		renamed := classWith("a", versionWith(t, who), 0, 0)
		_, changed = renamed.CorrectRightAnswers("renamed", versionWith(t, step).Outline)
		if got := FormatChoice(renamed.Right(first)); got != want || changed != nil {
			t.Errorf("under another name, the right answer is %s, and %v has changed, for\n%s", got, changed, step)
		}
	}
}

func TestTwoClassesShareAQuestionOnlyIfItIsTheSame(t *testing.T) {
	lecture := classWith("lecture", versionWith(t, who), 0, 0)
	for want, homework := range map[int]*Class{
		1: classWith("moved", versionWith(t, intro, reversed), 1, 1),
		2: classWith("replaced", versionWith(t, replaced), 0, 0),
	} {
		if got := len(Score([]*Class{lecture, homework}, nil).Questions); got != want {
			t.Errorf("with the %s question, there are %d, want %d", homework.ID, got, want)
		}
	}
}

func TestTheBestAttemptCountsAndOnlyABetterLateOneIsCostly(t *testing.T) {
	for name, tt := range map[string]struct {
		attempts        []Attempt
		counted, costly int
	}{
		"none":               {nil, -1, -1},
		"a worse second one": {[]Attempt{{3, false}, {0, false}}, 0, -1},
		"as good, but late":  {[]Attempt{{1, true}, {1, false}}, 1, -1},
		"better and late":    {[]Attempt{{1, false}, {2, true}, {3, true}, {3, true}}, 0, 2},
		"late and worthless": {[]Attempt{{0, true}}, -1, -1},
	} {
		if counted, costly := Best(tt.attempts); counted != tt.counted || costly != tt.costly {
			t.Errorf("%s: got %d and %d, want %d and %d", name, counted, costly, tt.counted, tt.costly)
		}
	}
}

func TestAFloodIsSlowedAndCostsNoOtherAnswer(t *testing.T) {
	c, at := NewClass("a"), minute(0)
	for week := at.Add(7 * 24 * time.Hour); at.Before(week); {
		e := first.Event(Answered, 1, lessonstate.ChoiceOf(len(c.Events)%2))
		e.Time = at
		if pause := c.Pause(e); pause > 0 {
			at = at.Add(pause)
		} else if c.Append(e); len(c.Events) > 1200 {
			t.Fatal("the share has more than 1,200 events")
		}
	}
	for _, other := range []Event{first.Event(Answered, 2, 1), Step{"quiz", 1}.Event(Answered, 1, 1), first.Event(ResultShown, 1, 0)} {
		other.Time = c.Events[len(c.Events)-1].Time
		if pause := c.Pause(other); pause != 0 {
			t.Errorf("%+v must wait for %v", other, pause)
		}
	}
}

func readFile(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestATornLineCostsOnlyItself(t *testing.T) {
	events, path := classOf("a", "1=2 2=1 1=1").Events, filepath.Join(t.TempDir(), FileName)
	whole := string(encode(events[:3]))
	for cut := len(whole) - len(encode(events[2:3])) + 1; cut < len(whole)-1; cut += 17 {
		_ = os.WriteFile(path, []byte(whole[:cut]), 0o600)
		kept, _, _ := Read(path)
		if err := (&File{Path: path}).CatchUp(append(kept, events[3])); err != nil {
			t.Fatal(err)
		}
		got, unread, err := Read(path)
		if len(got) != 3 || !slices.Equal(unread, []int{3}) || !strings.HasPrefix(readFile(t, path), whole[:cut]) {
			t.Errorf("cut at %d, the file has %d events, and the damaged lines %v (error: %v)", cut, len(got), unread, err)
		}
	}
}

func TestAFileGetsEachEventOnceAlsoBesideAnotherClassAndAfterItWasMoved(t *testing.T) {
	a, b := classOf("a", "1=2 2=1 1=1").Events, classOf("b", "1=1").Events
	path := filepath.Join(t.TempDir(), "folder", FileName)
	ofA, ofB := &File{Path: path}, &File{Path: path}
	for i, step := range []struct {
		do   func() error
		want int
	}{
		{func() error { return ofA.CatchUp(a[:2]) }, 2},
		{func() error { return ofB.CatchUp(b) }, 4},
		{func() error { return ofA.CatchUp(a[:3]) }, 5},
		{func() error { return (&File{Path: path}).CatchUp(a[:3]) }, 5},
		{func() error { _ = os.RemoveAll(filepath.Dir(path)); return ofA.CatchUp(a) }, 4},
		{func() error { _ = os.Truncate(path, 0); return ofA.CatchUp(a) }, 4},
	} {
		err := step.do()
		if got := strings.Count(readFile(t, path), "\n"); err != nil || got != step.want {
			t.Fatalf("after step %d, the file has %d lines, want %d (error: %v)", i, got, step.want, err)
		}
	}
}

func TestAJournalIsReadAsAnEditorSavesIt(t *testing.T) {
	text := string(encode(classOf("a", "1=2 2=1").Events))
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
	for name, saved := range map[string]string{"a mark": "\ufeff" + text, "CRLF": strings.ReplaceAll(text, "\n", "\r\n\r\n"), "UTF-16": utf16} {
		path := filepath.Join(t.TempDir(), FileName)
		_ = os.WriteFile(path, []byte(saved), 0o600)
		if events, unread, err := Read(path); describe(Score(Replay(events), nil)) != "2 1" || unread != nil {
			t.Errorf("with %s, the events are %v, and the damaged lines %v (error: %v)", name, events, unread, err)
		}
	}
}
